//! One partition's account: what was sent to it and promised. Serves the ledger; invariant: what is remembered is bounded, and
//! the counts are kept as things happen.

use super::{
    Talked,
    entry::{Cause, Entry, Kind, Known, Moment},
};
use crate::{
    blocks::Blocks,
    messages::msg,
    protocol::{EventLine, LAPTOP},
};
use ottla_records::BatchHeader;
use ottla_world::{Pid, Time};
use std::{
    collections::{BTreeMap, VecDeque},
    sync::Arc,
};

/// So many acknowledged batches of a partition are remembered one by one.
pub(super) const PROMISES: usize = 2000;
/// So many batches that were sent are remembered by their check sums.
const SENT: usize = 2000;
/// So many acknowledged batches of one producer are looked at for their order: more than can be in flight.
const IN_FLIGHT: usize = 32;
/// So many producers are remembered at once.
const PRODUCERS: usize = 256;
/// So many losses, duplicates and disorders of a partition are described; the rest is counted.
pub(super) const ENTRIES: usize = 30;

/// Numbers of records.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Counts {
    /// Acknowledged with `acks=1`.
    pub(super) by_leader: u64,
    /// Acknowledged with `acks=all`.
    pub(super) by_all: u64,
    /// Sent with `acks=0`.
    pub(super) unconfirmed: u64,
    /// Refused, and not taken at a later attempt.
    pub(super) refused: u64,
    pub(super) lost: u64,
    pub(super) out_of_order: u64,
    pub(super) duplicated: u64,
}

/// An acknowledged batch.
#[derive(Clone, Debug)]
pub(super) struct Promise {
    /// Who was told.
    pub(super) pid: Pid,
    /// The offset behind its last record.
    pub(super) end: i64,
    pub(super) records: u64,
    pub(super) crc: u32,
    /// Producer id, epoch and first sequence; -1 without idempotence.
    pub(super) sequence: (i64, i16, i32),
    pub(super) acks: i16,
    pub(super) node: Option<i32>,
    /// The broker that was asked first.
    pub(super) first_asked: Option<i32>,
    /// The leader epoch it was appended in, once it was seen in the leader's log.
    pub(super) epoch: Option<i32>,
    /// When it was sent first, if that was seen.
    pub(super) asked: Option<Time>,
    pub(super) told: Time,
    pub(super) lost: bool,
}

impl Promise {
    /// Whether it is of this batch at its place in a log. If nobody sent the batch's sum, the broker has changed it: its codec, its time, or
    /// what compaction left of it.
    pub(super) fn is_of(&self, header: &BatchHeader, sent: &AllSent) -> bool {
        let is_same = || self.end == header.next_offset() && self.sequence == sequence_of(header);
        self.crc == header.crc || (is_same() && find(sent, header.crc).is_none())
    }

    /// When it was sent, or if that was not seen, when it was acknowledged.
    pub(super) fn asked_at(&self) -> Time {
        self.asked.unwrap_or(self.told)
    }

    /// How it was sent and acknowledged, in words. There are many promises, and few are asked for.
    pub(super) fn moments(&self, base_offset: i64) -> Vec<Moment> {
        let acks = if self.acks == 1 { "acks=1" } else { "acks=all" };
        let text = msg!(event_acknowledged_at, base_offset, acks);
        let told = Moment { at: self.told, node: self.node, text, line: None };
        let asked = self.asked.map(|at| arrival((at, self.first_asked), self.pid, self.records, false));
        vec![asked.unwrap_or_else(|| told.clone()), told]
    }
}

/// Batches that were sent, by a running number and their check sums. One looks for a sum among the newest first: what is asked for is
/// mostly there.
pub(super) type AllSent = Blocks<(u64, u32), Arc<Sent>>;

fn find(sent: &AllSent, crc: u32) -> Option<((u64, u32), &Sent)> {
    sent.iter().rev().find(|((_, sum), _)| *sum == crc).map(|(key, sent)| (key, &**sent))
}

/// A batch that was sent.
#[derive(Clone, Debug)]
pub(super) struct Sent {
    /// How many batches with this sum were meant: one, unless a producer sent the like again after an acknowledgement.
    pub(super) meant: u32,
    /// The places where it was seen in the log.
    pub(super) seen_at: Vec<i64>,
    pub(super) pid: Pid,
    pub(super) records: u64,
    /// When it arrived first.
    pub(super) asked: Time,
    /// The broker that it reached first.
    pub(super) first_node: Option<i32>,
    /// It came again before it was acknowledged.
    pub(super) came_again: bool,
    /// Its place in the order of first arrivals.
    pub(super) order: u64,
    pub(super) acknowledged: bool,
    /// It counts as refused.
    pub(super) is_refused: bool,
    /// When and where it arrived again.
    pub(super) again: Vec<(Time, Option<i32>)>,
}

impl Sent {
    /// Its arrivals, in words.
    pub(super) fn moments(&self) -> Vec<Moment> {
        let mut all = vec![arrival((self.asked, self.first_node), self.pid, self.records, false)];
        all.extend(self.again.iter().map(|again| arrival(*again, self.pid, self.records, true)));
        all
    }
}

fn arrival((at, node): (Time, Option<i32>), pid: Pid, records: u64, is_retry: bool) -> Moment {
    let whom = node.map_or_else(|| msg!(event_unknown_broker).to_owned(), |node| msg!(event_broker, node));
    let text = if is_retry {
        msg!(event_resent, pid = pid.0, count = records, broker = whom)
    } else {
        msg!(event_sent, pid = pid.0, count = records, broker = whom)
    };
    Moment { at, node: Some(LAPTOP), text, line: None }
}

/// What was sent to a partition and promised of it. A lab's past consists of clones, which share each batch that has not changed since.
#[derive(Clone, Debug, Default)]
pub(super) struct Account {
    pub(super) counts: Counts,
    /// By base offset and a running number: a lost batch and its successor stand at the same offset.
    pub(super) promises: Blocks<(i64, u64), Arc<Promise>>,
    /// Older promises that are only counted: how many records, and the offset behind the last.
    pub(super) folded: (u64, i64),
    pub(super) sent: AllSent,
    /// The newest acknowledgements of each producer: order and base offset.
    recent: BTreeMap<Pid, VecDeque<(u64, i64)>>,
    next_number: u64,
    /// How far the leader's log was read.
    pub(super) read_to: Option<i64>,
    pub(super) entries: VecDeque<Entry>,
    /// Entries that are no longer described.
    pub(super) forgotten_entries: u64,
}

impl Account {
    /// A batch has arrived at a broker, perhaps not for the first time.
    pub(super) fn asked(&mut self, by: Talked, header: &BatchHeader) {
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

    /// The batch with this check sum, to be changed.
    pub(super) fn sent_mut(&mut self, crc: u32) -> Option<&mut Sent> {
        let (key, _) = find(&self.sent, crc)?;
        self.sent.get_mut(&key).map(Arc::make_mut)
    }

    /// A producer was told that its batch is not wanted; it counts once, however often it is tried.
    pub(super) fn refused(&mut self, header: &BatchHeader) {
        if self.sent_mut(header.crc).is_some_and(|sent| !std::mem::replace(&mut sent.is_refused, true)) {
            self.counts.refused += records_of(header);
        }
    }

    /// A producer was told that its batch stands at `base_offset`.
    pub(super) fn acknowledged(&mut self, by: Talked, base_offset: i64, header: &BatchHeader) {
        if base_offset < 0 {
            return;
        }
        let records = records_of(header);
        match by.acks {
            1 => self.counts.by_leader += records,
            _ => self.counts.by_all += records,
        }
        let sent = self.sent_mut(header.crc);
        let promise = Promise {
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
            told: by.at,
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

    /// Who wrote a batch of a log, if that is known, and whether they were told that it stands there.
    pub(super) fn writer_of(&self, header: &BatchHeader) -> (Option<Pid>, bool) {
        let mut here = self.promises.range((header.base_offset, 0)..=(header.base_offset, u64::MAX));
        let promise = here.find_map(|(_, promise)| Some(promise).filter(|promise| promise.is_of(header, &self.sent)));
        let sender = || find(&self.sent, header.crc).map(|(_, sent)| sent.pid);
        (promise.map(|promise| promise.pid).or_else(sender), promise.is_some())
    }

    fn check_order(&mut self, order: u64, base_offset: i64, promise: &Promise) {
        let (pid, records) = (promise.pid, promise.records);
        if self.recent.len() >= PRODUCERS && !self.recent.contains_key(&pid) {
            self.recent.pop_first();
        }
        let recent = self.recent.entry(pid).or_default();
        let later_before = recent.iter().find(|(o, at)| *o > order && *at < base_offset).map(|(_, at)| *at);
        if recent.len() >= IN_FLIGHT {
            recent.pop_front();
        }
        recent.push_back((order, base_offset));
        let Some(other) = later_before else { return };
        self.counts.out_of_order += records;
        let mut events = promise.moments(base_offset);
        let text = msg!(event_overtaken, other);
        events.push(Moment { at: promise.told, node: promise.node, text, line: None });
        let known = Known {
            pid: Some(pid),
            node: promise.first_asked,
            acks: promise.acks,
            asked: promise.asked_at(),
            then: promise.told,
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

    /// A replica threw away the end of its log.
    pub(super) fn truncated(&mut self, line: &EventLine, from: i64, to: i64) {
        let hit = |entry: &&mut Entry| entry.kind == Kind::Lost && entry.first_offset < from && entry.end_offset > to;
        self.entries.iter_mut().filter(hit).for_each(|entry| entry.add(Moment::of(line)));
    }

    /// How many acknowledged records that are not lost stand below `offset`.
    pub(super) fn kept_below(&self, offset: i64) -> u64 {
        let kept = self.counts.by_leader + self.counts.by_all - self.counts.lost;
        // What stands at or behind an offset is little: high watermarks follow log ends.
        let newest =
            self.promises.iter().rev().take_while(|((base, _), promise)| *base >= offset || promise.end > offset);
        let behind: u64 = newest.filter(|(_, promise)| !promise.lost).map(|(_, promise)| promise.records).sum();
        kept.saturating_sub(behind)
    }
}

fn sequence_of(header: &BatchHeader) -> (i64, i16, i32) {
    (header.producer_id, header.producer_epoch, header.base_sequence)
}

/// How many records a batch says it holds.
pub(super) fn records_of(header: &BatchHeader) -> u64 {
    u64::from(header.records_count.max(0).unsigned_abs())
}

impl Moment {
    /// A moment that is a line of the event log.
    pub(super) fn of(line: &EventLine) -> Moment {
        let (at, node, text) = (Time::from_micros(line.at_us), line.node, line.text.clone());
        Moment { at, node, text, line: Some(line.id) }
    }
}
