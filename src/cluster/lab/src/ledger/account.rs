//! The ledger's state for one partition: the batches sent to it and those acknowledged. The stored details are bounded,
//! and the counts are updated incrementally.

use super::{
    ProduceExchange,
    entry::{Cause, Entry, EntryDetails, EntryEvent, Kind},
};
use crate::{
    blocks::Blocks,
    messages::msg,
    protocol::{EventLine, LAPTOP},
};
use ottla_collections::OrderedMap;
use ottla_records::BatchHeader;
use ottla_world::{Pid, Time};
use std::{collections::VecDeque, sync::Arc};

/// The maximum number of acknowledged batches stored individually per partition.
pub(super) const PROMISES: usize = 2000;
/// The maximum number of sent batches stored by checksum.
const SENT: usize = 2000;
/// The number of a producer's recent acknowledgements that are checked for ordering. It exceeds the number that can be
/// in flight.
const IN_FLIGHT: usize = 32;
/// The maximum number of producers to track at once.
const PRODUCERS: usize = 256;
/// The maximum number of losses, duplicates and reorderings described per partition. The rest are only counted.
pub(super) const ENTRIES: usize = 30;

/// Record counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Counts {
    /// Acknowledged with `acks=1`.
    pub(super) by_leader: u64,
    /// Acknowledged with `acks=all`.
    pub(super) by_all: u64,
    /// Sent with `acks=0`.
    pub(super) unconfirmed: u64,
    /// Rejected, and not accepted on a retry.
    pub(super) refused: u64,
    pub(super) lost: u64,
    pub(super) out_of_order: u64,
    pub(super) duplicated: u64,
}

/// An acknowledged batch.
#[derive(Clone, Debug)]
pub(super) struct AcknowledgedBatch {
    /// The producer.
    pub(super) pid: Pid,
    /// The offset after its last record.
    pub(super) end: i64,
    pub(super) records: u64,
    pub(super) crc: u32,
    /// Producer id, epoch and first sequence; -1 without idempotence.
    pub(super) sequence: (i64, i16, i32),
    pub(super) acks: i16,
    pub(super) node: Option<i32>,
    /// The broker that received the first attempt.
    pub(super) first_asked: Option<i32>,
    /// The leader epoch it was appended in, once it was seen in the leader's log.
    pub(super) epoch: Option<i32>,
    /// When the first attempt arrived, if that was observed.
    pub(super) asked: Option<Time>,
    pub(super) acked: Time,
    pub(super) lost: bool,
}

impl AcknowledgedBatch {
    /// Whether this acknowledgement is for the batch found at its offset in a log. If no producer sent that checksum,
    /// the broker has rewritten the batch through recompression, timestamping or compaction.
    pub(super) fn is_of(&self, header: &BatchHeader, sent: &AllSent) -> bool {
        let is_same = || self.end == header.next_offset() && self.sequence == sequence_of(header);
        self.crc == header.crc || (is_same() && find(sent, header.crc).is_none())
    }

    /// When the first attempt arrived, or the time of the acknowledgement if that is unknown.
    pub(super) fn asked_at(&self) -> Time {
        self.asked.unwrap_or(self.acked)
    }

    /// Describes the send and the acknowledgement. The text is built on demand because few batches ever need it.
    pub(super) fn moments(&self, base_offset: i64) -> Vec<EntryEvent> {
        let acks = if self.acks == 1 { "acks=1" } else { "acks=all" };
        let text = msg!(event_acknowledged_at, base_offset, acks);
        let acked = EntryEvent { at: self.acked, node: self.node, text, line: None };
        let asked = self.asked.map(|at| arrival((at, self.first_asked), self.pid, self.records, false));
        vec![asked.unwrap_or_else(|| acked.clone()), acked]
    }
}

/// Sent batches, keyed by arrival order and checksum. Lookups by checksum start with the newest, where the match
/// usually is.
pub(super) type AllSent = Blocks<(u64, u32), Arc<Sent>>;

pub(super) fn find(sent: &AllSent, crc: u32) -> Option<((u64, u32), &Sent)> {
    sent.iter().rev().find(|((_, sum), _)| *sum == crc).map(|(key, sent)| (key, &**sent))
}

/// A batch that was sent.
#[derive(Clone, Debug)]
pub(super) struct Sent {
    /// The number of intended batches with this checksum: one, unless a producer sent an identical batch after an
    /// acknowledgement.
    pub(super) meant: u32,
    /// The offsets at which it was seen in the log.
    pub(super) seen_at: Vec<i64>,
    pub(super) pid: Pid,
    pub(super) records: u64,
    /// When the first attempt arrived.
    pub(super) asked: Time,
    /// The broker that received the first attempt.
    pub(super) first_node: Option<i32>,
    /// Whether it was retried before it was acknowledged.
    pub(super) came_again: bool,
    /// Its position in the order of first attempts.
    pub(super) order: u64,
    pub(super) acknowledged: bool,
    /// Whether it is counted as rejected.
    pub(super) is_refused: bool,
    /// The arrival time and broker of each retry.
    pub(super) again: Vec<(Time, Option<i32>)>,
}

impl Sent {
    /// Describes each attempt.
    pub(super) fn moments(&self) -> Vec<EntryEvent> {
        let mut all = vec![arrival((self.asked, self.first_node), self.pid, self.records, false)];
        all.extend(self.again.iter().map(|again| arrival(*again, self.pid, self.records, true)));
        all
    }
}

fn arrival((at, node): (Time, Option<i32>), pid: Pid, records: u64, is_retry: bool) -> EntryEvent {
    let broker = node.map_or_else(|| msg!(event_unknown_broker).to_owned(), |node| msg!(event_broker, node));
    let text = if is_retry {
        msg!(event_resent, producer = super::producer_name(pid), count = records, broker)
    } else {
        msg!(event_sent, producer = super::producer_name(pid), count = records, broker)
    };
    EntryEvent { at, node: Some(LAPTOP), text, line: None }
}

/// The batches sent to one partition and their acknowledgements. Checkpoints share the batches that have not changed.
#[derive(Clone, Debug, Default)]
pub(super) struct Account {
    pub(super) counts: Counts,
    /// Keyed by base offset and a counter, because a lost batch and its replacement have the same offset.
    pub(super) promises: Blocks<(i64, u64), Arc<AcknowledgedBatch>>,
    /// Older acknowledged batches that are only counted: the number of records and their end offset.
    pub(super) folded: (u64, i64),
    pub(super) sent: AllSent,
    /// The arrival order and base offset of each producer's most recently acknowledged batches, by process and producer
    /// id. The producers of one process have no order among each other.
    recent: OrderedMap<(Pid, i64), VecDeque<(u64, i64)>>,
    next_number: u64,
    /// The offset up to which the leader's log has been scanned.
    pub(super) read_to: Option<i64>,
    pub(super) entries: VecDeque<Entry>,
    /// The number of entries that have been evicted.
    pub(super) forgotten_entries: u64,
}

impl Account {
    /// Records that a batch, or a retry of it, reached a broker.
    pub(super) fn asked(&mut self, by: ProduceExchange, header: &BatchHeader) {
        let records = records_of(header);
        if by.acks == 0 {
            self.counts.unconfirmed += records;
        }
        let order = self.next_number;
        self.next_number += 1;
        if let Some(sent) = self.sent_mut(header.crc) {
            if sent.pid == by.pid && !sent.acknowledged {
                sent.came_again = true;
                if sent.again.len() < ENTRIES {
                    sent.again.push((by.at, by.node));
                }
            } else {
                sent.meant += 1;
                (sent.pid, sent.order, sent.acknowledged, sent.is_refused) = (by.pid, order, false, false);
                (sent.asked, sent.first_node, sent.came_again, sent.again) = (by.at, by.node, false, Vec::new());
            }
            return;
        }
        if self.sent.len() >= SENT {
            self.sent.pop_first();
        }
        let sent = Sent {
            meant: 1,
            seen_at: Vec::new(),
            pid: by.pid,
            records,
            asked: by.at,
            first_node: by.node,
            came_again: false,
            order,
            acknowledged: false,
            is_refused: false,
            again: Vec::new(),
        };
        self.sent.insert((order, header.crc), Arc::new(sent));
    }

    /// Returns a mutable reference to the sent batch with this checksum.
    pub(super) fn sent_mut(&mut self, crc: u32) -> Option<&mut Sent> {
        let (key, _) = find(&self.sent, crc)?;
        self.sent.get_mut(&key).map(Arc::make_mut)
    }

    /// Records that a batch was rejected. It is counted once, however often it is retried.
    pub(super) fn refused(&mut self, header: &BatchHeader) {
        if self.sent_mut(header.crc).is_some_and(|sent| !std::mem::replace(&mut sent.is_refused, true)) {
            self.counts.refused += records_of(header);
        }
    }

    /// Records that a batch was acknowledged at `base_offset`.
    pub(super) fn acknowledged(&mut self, by: ProduceExchange, base_offset: i64, header: &BatchHeader) {
        if base_offset < 0 {
            return;
        }
        let records = records_of(header);
        match by.acks {
            1 => self.counts.by_leader += records,
            _ => self.counts.by_all += records,
        }
        let sent = self.sent_mut(header.crc);
        let promise = AcknowledgedBatch {
            pid: by.pid,
            end: base_offset + i64::from(header.last_offset_delta) + 1,
            records,
            crc: header.crc,
            sequence: sequence_of(header),
            acks: by.acks,
            node: by.node,
            first_asked: sent.as_ref().map_or(by.node, |sent| sent.first_node),
            epoch: None,
            asked: sent.as_ref().map(|sent| sent.asked),
            acked: by.at,
            lost: false,
        };
        if let Some(sent) = sent {
            sent.acknowledged = true;
            let order = sent.order;
            if std::mem::take(&mut sent.is_refused) {
                self.counts.refused = self.counts.refused.saturating_sub(records);
            }
            self.check_order(order, base_offset, &promise);
        }
        self.promises.insert((base_offset, self.next_number), Arc::new(promise));
        self.next_number += 1;
        if self.promises.len() > PROMISES
            && let Some((_, old)) = self.promises.pop_first()
            && !old.lost
        {
            self.folded = (self.folded.0 + old.records, self.folded.1.max(old.end));
        }
    }

    /// Returns the producer of a batch in a log, if known, and whether the batch was acknowledged at that offset.
    pub(super) fn producer_of(&self, header: &BatchHeader) -> (Option<Pid>, bool) {
        let mut here = self.promises.range((header.base_offset, 0)..=(header.base_offset, u64::MAX));
        let promise = here.find_map(|(_, promise)| Some(promise).filter(|promise| promise.is_of(header, &self.sent)));
        let sender = || find(&self.sent, header.crc).map(|(_, sent)| sent.pid);
        (promise.map(|promise| promise.pid).or_else(sender), promise.is_some())
    }

    pub(super) fn is_sequence_taken(&self, base_offset: i64, header: &BatchHeader) -> bool {
        let mut here = self.promises.range((base_offset, 0)..=(base_offset, u64::MAX));
        here.any(|(_, promise)| !promise.lost && promise.sequence == sequence_of(header) && promise.crc != header.crc)
    }

    fn check_order(&mut self, order: u64, base_offset: i64, promise: &AcknowledgedBatch) {
        let (pid, records) = (promise.pid, promise.records);
        let producer = (pid, promise.sequence.0);
        if self.recent.len() >= PRODUCERS && !self.recent.contains_key(&producer) {
            self.recent.pop_first();
        }
        let recent = self.recent.entry(producer).or_default();
        let later_before = recent.iter().find(|(o, at)| *o > order && *at < base_offset).map(|(_, at)| *at);
        if recent.len() >= IN_FLIGHT {
            recent.pop_front();
        }
        recent.push_back((order, base_offset));
        let Some(other) = later_before else { return };
        self.counts.out_of_order += records;
        let mut events = promise.moments(base_offset);
        let text = msg!(event_overtaken, other);
        events.push(EntryEvent { at: promise.acked, node: promise.node, text, line: None });
        let known = EntryDetails {
            pid: Some(pid),
            node: promise.first_asked,
            acks: promise.acks,
            asked: promise.asked_at(),
            then: promise.acked,
            leader: None,
        };
        self.describe(Entry::new(Kind::OutOfOrder, base_offset, records, Cause::SentAgainLater, events).with(known));
    }

    pub(super) fn describe(&mut self, entry: Entry) {
        if self.entries.len() >= ENTRIES {
            self.entries.pop_front();
            self.forgotten_entries += 1;
        }
        self.entries.push_back(entry);
    }

    /// Adds a log truncation to the losses that it overlaps.
    pub(super) fn truncated(&mut self, line: &EventLine, from: i64, to: i64) {
        let hit = |entry: &&mut Entry| entry.kind == Kind::Lost && entry.first_offset < from && entry.end_offset > to;
        self.entries.iter_mut().filter(hit).for_each(|entry| entry.add(EntryEvent::from_event(line)));
    }

    /// The number of acknowledged records below `offset` that are not lost.
    pub(super) fn surviving_below(&self, offset: i64) -> u64 {
        let kept = self.counts.by_leader + self.counts.by_all - self.counts.lost;
        // Scan from the end: the high watermark trails the log end closely, so few batches are above it.
        let newest =
            self.promises.iter().rev().take_while(|((base, _), promise)| *base >= offset || promise.end > offset);
        let behind: u64 = newest.filter(|(_, promise)| !promise.lost).map(|(_, promise)| promise.records).sum();
        kept.saturating_sub(behind)
    }
}

fn sequence_of(header: &BatchHeader) -> (i64, i16, i32) {
    (header.producer_id, header.producer_epoch, header.base_sequence)
}

/// The record count in a batch's header.
pub(super) fn records_of(header: &BatchHeader) -> u64 {
    u64::from(header.records_count.max(0).unsigned_abs())
}

impl EntryEvent {
    /// Converts an event log line.
    pub(super) fn from_event(line: &EventLine) -> EntryEvent {
        let (at, node, text) = (Time::from_micros(line.at_us), line.node, line.text.clone());
        EntryEvent { at, node, text, line: Some(line.id) }
    }
}
