//! The ledger's state for one partition: the batches that were sent to it, appended and acknowledged. The stored details are
//! bounded, and the counts are updated incrementally.

use super::{
    ProduceExchange,
    batches::{Acknowledged, Attempt, SendState, SentBatch, record_count, sequence_of},
    entry::{Cause, Entry, EntryDetails, EntryEvent, Kind},
};
use crate::{messages::msg, observers::blocks::Blocks};
use ottla_broker::BatchContent;
use ottla_client::flow::{Dispatch, RequestRef};
use ottla_collections::OrderedMap;
use ottla_records::{Batch, BatchHeader};
use ottla_view::EventLine;
use ottla_world::{ConnectionId, Pid, Time};
use std::{collections::VecDeque, ops::Range, sync::Arc};

/// The number of sent and of appended batches that are stored individually.
pub(super) const MAX_BATCHES: usize = 2000;
/// The number of attempts that are stored for a batch.
const MAX_ATTEMPTS: usize = 30;
/// The size of the largest sent batch whose records are stored.
const MAX_KEPT_BYTES: usize = 2048;
/// The number of a producer's recent acknowledgements that are checked for ordering. It exceeds the number that can be
/// in flight.
const ORDER_WINDOW: usize = 32;
/// The maximum number of producers to track at once.
const MAX_PRODUCERS: usize = 256;
/// The maximum number of losses, duplicates and reorderings described per partition. The rest are only counted.
const MAX_ENTRIES: usize = 30;

/// Record counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Counts {
    /// Acknowledged with `acks=1`.
    pub(super) acks_1: u64,
    /// Acknowledged with `acks=all`.
    pub(super) acks_all: u64,
    /// Sent with `acks=0`.
    pub(super) acks_0: u64,
    pub(super) lost: u64,
    pub(super) out_of_order: u64,
    pub(super) duplicated: u64,
}

/// A batch's first offset and leader epoch, which identify it in every replica's log.
pub(super) type Place = (i64, i32);

/// A batch that a leader has appended.
#[derive(Clone, Copy, Debug)]
pub(super) struct Append {
    pub(super) end: i64,
    pub(super) content: BatchContent,
    /// The number of the sent batch.
    pub(super) sent: Option<u64>,
    /// Whether the current leader has it.
    pub(super) is_in_log: bool,
}

/// The batches of one partition. Checkpoints share the batches that have not changed.
#[derive(Clone, Debug, Default)]
pub(super) struct PartitionLedger {
    pub(super) counts: Counts,
    /// By number, in the order of their first attempts.
    pub(super) sent: Blocks<u64, Arc<SentBatch>>,
    pub(super) appends: Blocks<Place, Append>,
    /// The offsets of each leader epoch in the leader's log.
    pub(super) epochs: Vec<(i32, Range<i64>)>,
    /// By number, in the order of their acknowledgements.
    pub(super) acknowledged: Blocks<u64, Acknowledged>,
    /// Batches that were acknowledged before this number went to a deleted topic.
    pub(super) first_number: u64,
    /// Older acknowledged batches that are only counted: the number of records and their end offset.
    pub(super) evicted: (u64, i64),
    /// The numbers and base offsets of each producer's most recently acknowledged batches.
    recent: OrderedMap<(Pid, ConnectionId), VecDeque<(u64, i64)>>,
    next_number: u64,
    pub(super) entries: VecDeque<Entry>,
}

impl PartitionLedger {
    fn take_number(&mut self) -> u64 {
        self.next_number += 1;
        self.next_number - 1
    }

    /// The number of the newest batch with a matching attempt. It is usually one of the last few.
    pub(super) fn find_sent(&self, is_wanted: impl Fn(&Attempt) -> bool) -> Option<u64> {
        self.sent.iter().rev().find(|(_, sent)| sent.attempts.iter().any(&is_wanted)).map(|(number, _)| number)
    }

    pub(super) fn sent_mut(&mut self, number: u64) -> Option<&mut SentBatch> {
        self.sent.get_mut(&number).map(Arc::make_mut)
    }

    /// The batch that a request has, and its number.
    pub(super) fn sent_in(&mut self, request: RequestRef) -> Option<(u64, &mut SentBatch)> {
        let number = self.find_sent(|attempt| attempt.request == request)?;
        Some((number, self.sent_mut(number)?))
    }

    /// The newest batch with this checksum that has reached a broker.
    pub(super) fn with_checksum(&self, crc: u32) -> Option<&SentBatch> {
        self.sent.get(&self.find_sent(|attempt| attempt.crc == crc && attempt.arrival.is_some())?).map(Arc::as_ref)
    }

    /// The producer of a stored batch, if it is known, and whether the batch was acknowledged at its offset.
    pub(super) fn producer_of(&self, header: &BatchHeader) -> (Option<Pid>, bool) {
        let (base, epoch) = (header.base_offset, header.partition_leader_epoch);
        let sent = self.appends.get(&(base, epoch)).and_then(|append| self.sent.get(&append.sent?));
        let since = sent.and_then(|sent| sent.arrivals().next()).map_or(Time::ZERO, |(at, _)| at);
        let mut later = self.current().take(MAX_BATCHES).take_while(|batch| batch.at >= since);
        let acknowledged = later.find(|batch| (batch.base_offset, batch.epoch) == (base, Some(epoch)));
        (acknowledged.map(|batch| batch.pid).or(sent.map(|sent| sent.pid)), acknowledged.is_some())
    }

    /// Records an attempt to send a batch. `bytes` is the encoded batch, if its records are to be listed.
    pub(super) fn dispatched(&mut self, pid: Pid, dispatch: Dispatch, header: &BatchHeader, bytes: Option<&[u8]>) {
        let attempt = Attempt { request: dispatch.request, crc: header.crc, arrival: None };
        if let Some((_, sent)) = dispatch.retry_of.and_then(|request| self.sent_in(request)) {
            if sent.attempts.len() == MAX_ATTEMPTS {
                sent.attempts.remove(MAX_ATTEMPTS / 2);
            }
            return sent.attempts.push(attempt);
        }
        if self.sent.len() >= MAX_BATCHES {
            self.sent.pop_first();
        }
        let bytes = bytes.filter(|bytes| bytes.len() <= MAX_KEPT_BYTES);
        let sent = SentBatch {
            pid,
            producer: dispatch.producer,
            records: record_count(header),
            acks: dispatch.acks,
            state: SendState::Open,
            attempts: vec![attempt],
            log_offsets: Vec::new(),
            is_placed: false,
            was_in_deleted_topic: false,
            // A copy does not keep the producer's whole buffer in memory.
            contents: bytes.map(|bytes| Batch { header: *header, bytes: bytes.to_vec().into() }),
        };
        let number = self.take_number();
        self.sent.insert(number, Arc::new(sent));
    }

    /// Records that an attempt has reached a broker.
    pub(super) fn arrived(&mut self, exchange: ProduceExchange, header: &BatchHeader) {
        if exchange.acks == 0 {
            self.counts.acks_0 += record_count(header);
        }
        if let Some((_, sent)) = self.sent_in(exchange.request)
            && let Some(attempt) = sent.attempts.iter_mut().rfind(|attempt| attempt.request == exchange.request)
        {
            attempt.arrival = Some((exchange.at, exchange.node));
        }
    }

    /// The batches that leaders have appended at an offset, with their leader epochs.
    pub(super) fn appends_at(&self, base: i64) -> impl Iterator<Item = (i32, &Append)> {
        self.appends.range((base, i32::MIN)..=(base, i32::MAX)).map(|((_, epoch), append)| (epoch, append))
    }

    /// Records an acknowledgement. Returns it if the leader does not have its batch.
    pub(super) fn acknowledge(
        &mut self,
        exchange: ProduceExchange,
        (partition, base_offset): (i32, i64),
        header: &BatchHeader,
    ) -> Option<Acknowledged> {
        let number = self.find_sent(|attempt| attempt.request == exchange.request);
        let sent = number.and_then(|number| self.sent.get(&number));
        let own = self.appends_at(base_offset).filter(|(_, append)| append.sent == number);
        // A real client may encode a retry differently. The broker then answers with the offset of the first attempt.
        let append = own.max_by_key(|(_, it)| it.is_in_log).or_else(|| self.appends_at(base_offset).last());
        let mut arrivals = sent.into_iter().flat_map(|sent| sent.arrivals());
        let first_arrival = arrivals.next().unwrap_or((exchange.at, exchange.node));
        let is_deleted = sent.is_some_and(|sent| sent.was_in_deleted_topic && sent.log_offsets.is_empty());
        let batch = Acknowledged {
            asked_at: arrivals.next_back().unwrap_or(first_arrival).0,
            at: exchange.at,
            pid: exchange.pid,
            partition,
            base_offset,
            records: record_count(header),
            acks: exchange.acks,
            bytes: header.size_in_bytes(),
            codec: header.compression().name(),
            node: exchange.node,
            first_arrival,
            epoch: append.filter(|_| !is_deleted).map(|(epoch, _)| epoch),
            identity: (sequence_of(header), header.crc),
            is_lost: !is_deleted && append.is_some_and(|(_, append)| !append.is_in_log),
        };
        drop(arrivals);
        if let Some((number, producer)) = number.zip(sent.map(|sent| sent.producer)).filter(|_| !is_deleted) {
            self.check_order((exchange.pid, producer), number, &batch);
        }
        match exchange.acks {
            1 => self.counts.acks_1 += batch.records,
            _ => self.counts.acks_all += batch.records,
        }
        let number = self.take_number();
        self.acknowledged.insert(number, batch);
        batch.is_lost.then_some(batch)
    }

    /// Keeps at most `limit` acknowledged batches individually.
    pub(super) fn evict(&mut self, limit: usize) {
        while self.acknowledged.len() > limit
            && let Some((number, old)) = self.acknowledged.pop_first()
        {
            if !old.is_lost && number >= self.first_number {
                self.evicted = (self.evicted.0 + old.records, self.evicted.1.max(old.end()));
            }
        }
    }

    /// The acknowledged batches of the topic as it is now, newest first.
    pub(super) fn current(&self) -> impl Iterator<Item = &Acknowledged> {
        self.acknowledged.iter().rev().take_while(|(number, _)| *number >= self.first_number).map(|(_, batch)| batch)
    }

    /// Whether a batch has reached a broker since the topic was created.
    pub(super) fn is_in_use(&self) -> bool {
        let mut sent = self.sent.iter().rev().take_while(|(number, _)| *number >= self.first_number);
        self.counts != Counts::default() || sent.any(|(_, sent)| sent.arrivals().next().is_some())
    }

    /// Forgets the log of a deleted topic.
    pub(super) fn close(&mut self) {
        (self.appends, self.epochs, self.recent) = Default::default();
        (self.first_number, self.evicted) = (self.next_number, (0, 0));
    }

    /// Records that the leader's log has a sent batch at `base`. If that is a second copy, returns the offset of the first.
    pub(super) fn record_in_log(&mut self, number: u64, base: i64) -> Option<i64> {
        let sent = self.sent_mut(number)?;
        // Most batches appear only once.
        sent.log_offsets.reserve_exact(1);
        sent.log_offsets.push(base);
        let first = Some(sent.log_offsets[0]).filter(|first| *first != base)?;
        let (records, mut events) = (sent.records, sent.events());
        let details = EntryDetails { node: sent.arrivals().next().and_then(|(_, node)| node), ..sent.details() };
        let text = msg!(event_duplicated, first, second = base);
        events.push(EntryEvent { at: details.outcome_at, node: None, text, line: None });
        self.counts.duplicated += records;
        self.add_entry(
            Entry::new(Kind::Duplicated, base, records, Cause::DuplicateRetry, events).with_details(details),
        );
        Some(first)
    }

    fn check_order(&mut self, producer: (Pid, ConnectionId), number: u64, batch: &Acknowledged) {
        if self.recent.len() >= MAX_PRODUCERS && !self.recent.contains_key(&producer) {
            self.recent.pop_first();
        }
        let (recent, base_offset) = (self.recent.entry(producer).or_default(), batch.base_offset);
        let overtaken_by = recent.iter().copied().find(|(other, offset)| *other > number && *offset < base_offset);
        if recent.len() >= ORDER_WINDOW {
            recent.pop_front();
        }
        recent.push_back((number, base_offset));
        let Some((_, other)) = overtaken_by else { return };
        self.counts.out_of_order += batch.records;
        let mut events = batch.events();
        events.push(EntryEvent { at: batch.at, node: batch.node, text: msg!(event_overtaken, other), line: None });
        let details = EntryDetails { node: batch.first_arrival.1, ..batch.details() };
        let entry = Entry::new(Kind::OutOfOrder, base_offset, batch.records, Cause::ReorderedRetry, events);
        self.add_entry(entry.with_details(details));
    }

    pub(super) fn add_entry(&mut self, entry: Entry) {
        if self.entries.len() >= MAX_ENTRIES {
            self.entries.pop_front();
        }
        self.entries.push_back(entry);
    }

    /// Adds a log truncation to the losses that it overlaps.
    pub(super) fn truncated(&mut self, line: &EventLine, from: i64, to: i64) {
        let overlaps =
            |entry: &&mut Entry| entry.kind == Kind::Lost && entry.first_offset < from && entry.end_offset > to;
        self.entries.iter_mut().filter(overlaps).for_each(|entry| entry.add(EntryEvent::from_event(line)));
    }

    /// The number of acknowledged records below `offset` that are not lost.
    pub(super) fn surviving_below(&self, offset: i64) -> u64 {
        let surviving = self.counts.acks_1 + self.counts.acks_all - self.counts.lost;
        // The high watermark trails the log end closely, and acknowledgements arrive almost in the order of their offsets.
        let mut below = 0;
        let newest = self.current().take_while(|batch| {
            below += usize::from(batch.end() <= offset);
            below <= ORDER_WINDOW
        });
        let above = newest.filter(|batch| !batch.is_lost && batch.end() > offset);
        surviving.saturating_sub(above.map(|batch| batch.records).sum())
    }
}

impl EntryEvent {
    /// Converts an event log line.
    pub(super) fn from_event(line: &EventLine) -> EntryEvent {
        let (at, node, text) = (Time::from_micros(line.at_us), line.node, line.text.clone());
        EntryEvent { at, node, text, line: Some(line.id) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_records::{BatchBuilder, Compression, TimestampType};

    #[test]
    fn two_producers_of_one_process_neither_repeat_nor_overtake_each_other() {
        let (mut ledger, pid) = (PartitionLedger::default(), Pid(7));
        let mut builder = BatchBuilder::new(Compression::None, None, TimestampType::CreateTime);
        builder.append(0, None, Some(b"equal"), &[]);
        let header = BatchHeader::parse(&builder.build(0, -1)).unwrap();
        let request = |producer| (ConnectionId(producer), 0);
        for producer in [0, 1] {
            let dispatch =
                Dispatch { producer: ConnectionId(producer), request: request(producer), retry_of: None, acks: 1 };
            ledger.dispatched(pid, dispatch, &header, None);
        }
        for (offset, producer) in [(0, 1), (1, 0)] {
            let exchange = ProduceExchange { at: Time::ZERO, pid, node: Some(1), acks: 1, request: request(producer) };
            let (number, _) = ledger.sent_in(exchange.request).unwrap();
            assert_eq!(ledger.record_in_log(number, offset), None);
            ledger.acknowledge(exchange, (0, offset), &header);
        }
        assert_eq!(ledger.entries, []);
    }
}
