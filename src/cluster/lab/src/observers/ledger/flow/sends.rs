//! A topic's records before they reach a log: those in producers, those that were refused, and those that vanished.

use crate::observers::ledger::batches::{SendState, SentBatch, record_count};
use ottla_client::{
    JavaError,
    flow::{KeyAndValue, RequestRef},
};
use ottla_collections::OrderedMap;
use ottla_records::{Batch, Limits};
use ottla_view::CountedRecord;
use ottla_world::{Pid, Time};
use std::{collections::VecDeque, sync::Arc};

/// How many records are kept or shown for one count.
pub(crate) const MAX_SAMPLES: usize = 200;
/// How much of a key or value is kept.
const MAX_FIELD_BYTES: usize = 100;
/// Further failures are added to the latest one with their exception.
const MAX_FAILURES: usize = 100;

/// Records of one producer that no log has.
#[derive(Clone, Debug)]
pub(crate) struct Failure {
    pub(crate) at: Time,
    pub(crate) pid: Pid,
    pub(crate) partition: Option<i32>,
    pub(crate) kind: FailureKind,
    pub(crate) records: u64,
    pub(crate) samples: Vec<CountedRecord>,
}

#[derive(Clone, Debug)]
pub(crate) enum FailureKind {
    /// The application got this error.
    Refused(JavaError),
    /// They were sent with `acks=0`, and their first batch had this many bytes.
    Unconfirmed(u64),
    /// They were in the producer when its process ended.
    Buffered,
}

impl FailureKind {
    fn is_like(&self, other: &FailureKind) -> bool {
        match (self, other) {
            (FailureKind::Refused(a), FailureKind::Refused(b)) => a.class == b.class && a.failure == b.failure,
            _ => std::mem::discriminant(self) == std::mem::discriminant(other),
        }
    }
}

/// The records of one process whose fate is open.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sender {
    /// The number of sends that have not completed.
    pub(super) buffered: u64,
    /// How many of them the leader's log has.
    pub(super) stored: u64,
    /// The batches sent with `acks=0` that no log has yet, with their times, partitions and requests.
    pub(super) unconfirmed: VecDeque<(Time, (i32, Option<RequestRef>), Batch)>,
}

impl Sender {
    /// The number of records that only the producer has.
    pub(crate) fn unstored(&self) -> u64 {
        self.buffered.saturating_sub(self.stored)
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Sends {
    pub(super) sent: u64,
    /// The longest time from a send to its acknowledgement.
    pub(crate) longest_wait_ms: u64,
    pub(crate) senders: OrderedMap<Pid, Sender>,
    pub(crate) failures: Vec<Arc<Failure>>,
}

impl Sends {
    pub(super) fn complete(&mut self, pid: Pid, count: u64) -> &mut Sender {
        let sender = self.senders.entry(pid).or_default();
        sender.buffered = sender.buffered.saturating_sub(count);
        sender
    }

    /// Adds a failure to a similar one of the last minute, which is likely to have the same cause.
    pub(super) fn fail(&mut self, mut new: Failure) {
        let is_full = self.failures.len() >= MAX_FAILURES;
        let is_near = |old: &Failure| old.pid == new.pid && new.at.millis_since(old.at) < 60_000;
        new.samples.truncate(MAX_SAMPLES);
        match self.failures.iter_mut().rfind(|old| old.kind.is_like(&new.kind) && (is_full || is_near(old))) {
            Some(old) => {
                let old = Arc::make_mut(old);
                old.records += new.records;
                old.samples.extend(new.samples.into_iter().take(MAX_SAMPLES - old.samples.len()));
            }
            None => self.failures.push(Arc::new(new)),
        }
    }

    /// A log no longer has a batch whose send is open, or that send has completed.
    pub(super) fn unstore(&mut self, sent: &SentBatch) {
        if let Some(sender) = self.senders.get_mut(&sent.pid) {
            sender.stored = sender.stored.saturating_sub(sent.records);
        }
    }

    /// A log has the batch of a request with `acks=0`. Returns whether the batch was still expected.
    pub(super) fn confirm(&mut self, partition: i32, request: Option<RequestRef>) -> bool {
        self.senders.values_mut().any(|sender| {
            let index = sender.unconfirmed.iter().position(|(_, id, _)| *id == (partition, request));
            index.and_then(|index| sender.unconfirmed.remove(index)).is_some()
        })
    }

    /// A broker has held a batch for so long that it was taken for lost.
    pub(super) fn recover(&mut self, sent: &SentBatch) {
        let kind = if sent.state == SendState::Abandoned { FailureKind::Buffered } else { FailureKind::Unconfirmed(0) };
        let failures = self.failures.iter_mut().filter(|it| it.kind.is_like(&kind) && it.records >= sent.records);
        if let Some(failure) = failures.max_by_key(|failure| failure.pid == sent.pid).map(Arc::make_mut) {
            failure.records -= sent.records;
            failure.samples.clear();
        }
    }

    /// Counts what only an ended process had as lost.
    pub(in crate::observers::ledger) fn abandon(&mut self, at: Time, pid: Pid) {
        self.give_up(pid, Time::MAX);
        let records = self.senders.remove(&pid).map_or(0, |sender| sender.unstored());
        if records > 0 {
            self.fail(Failure { at, pid, partition: None, kind: FailureKind::Buffered, records, samples: Vec::new() });
        }
    }

    /// Counts the batches that a process sent with `acks=0` before `until` as lost.
    pub(in crate::observers::ledger) fn give_up(&mut self, pid: Pid, until: Time) {
        let next = |sends: &mut Sends| sends.senders.get_mut(&pid)?.unconfirmed.pop_front_if(|(at, ..)| *at < until);
        while let Some((at, (partition, _), batch)) = next(self) {
            let samples = Vec::from_iter(samples_of(&batch, None));
            let (partition, records) = (Some(partition), samples.len() as u64);
            self.fail(Failure {
                at,
                pid,
                partition,
                kind: FailureKind::Unconfirmed(batch.header.size_in_bytes()),
                records,
                samples,
            });
        }
    }

    /// The number of records that are on their way to a log.
    pub(super) fn waiting(&self) -> u64 {
        let batches = self.senders.values().flat_map(|sender| &sender.unconfirmed);
        let unconfirmed = batches.map(|(.., batch)| record_count(&batch.header));
        unconfirmed.chain(self.senders.values().map(Sender::unstored)).sum()
    }
}

pub(crate) fn sample(place: Option<(i32, i64)>, (key, value): &KeyAndValue) -> CountedRecord {
    let text = |field: &bytes::Bytes| String::from_utf8_lossy(&field[..field.len().min(MAX_FIELD_BYTES)]).into_owned();
    CountedRecord { place, key: key.as_ref().map(text), value: value.as_ref().map(text) }
}

/// The records of a batch. `place` is its partition and first offset.
pub(crate) fn samples_of(batch: &Batch, place: Option<(i32, i64)>) -> impl Iterator<Item = CountedRecord> + use<> {
    let own_base = batch.header.base_offset;
    batch.records(&mut Limits::default()).unwrap_or_default().into_iter().map(move |record| {
        let place = place.map(|(partition, base)| (partition, base + record.offset - own_base));
        sample(place, &(record.key, record.value))
    })
}
