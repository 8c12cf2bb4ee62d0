//! Follows a topic's records from `send` to each reader. [`ottla_view::CountKind`] defines the counts.

mod backlog;
mod logs;
mod progress;
mod sends;
mod stored;
mod withdrawn;

pub(crate) use backlog::{Backlog, Sample};
pub(crate) use logs::Unprocessed;
pub(crate) use progress::{Commit, Jump, JumpKind, Progress, Repeat};
pub(crate) use sends::{Failure, FailureKind, MAX_SAMPLES, samples_of};
pub(crate) use stored::{Gone, Stored};

use logs::DeletedTopic;
use ottla_client::flow::{FlowFact, ReaderInfo};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_records::Batch;
use ottla_view::{CountKind, CountRow, Counts, Reader};
use ottla_wire::Uuid;
use ottla_world::{Pid, Time};
use sends::Sends;
use std::sync::Arc;
use stored::Fetch;
use withdrawn::Withdrawn;

/// The start of the group ID that a console consumer makes up.
const GENERATED_GROUP: &str = "console-consumer-";
/// A topic is busy after two seconds with this many records each, and stays so for `BUSY_MS`.
const BUSY_PER_S: u64 = 8;
const BUSY_MS: u64 = 30_000;
/// A reader's rate is the mean of this many seconds, because slow replication delivers records in bursts.
const RATE_WINDOW_S: usize = 4;

/// How far a commit request has got.
#[derive(Clone, Copy, Debug)]
pub(crate) enum CommitStage {
    Sent,
    Acknowledged,
}

/// Counts events in each of the latest seconds.
#[derive(Clone, Copy, Debug, Default)]
struct Meter {
    second: u64,
    /// The current second's count, and then those of the whole seconds before it.
    counts: [u64; 1 + RATE_WINDOW_S],
}

impl Meter {
    fn at(self, now: Time) -> Meter {
        let second = now.as_millis() / 1000;
        let count =
            |age: usize| (age as u64).checked_sub(second - self.second).map_or(0, |at| self.counts[at as usize]);
        Meter { second, counts: std::array::from_fn(count) }
    }

    /// The mean of the whole seconds, which is zero only if they had no event.
    fn mean_per_s(self) -> u64 {
        self.counts[1..].iter().sum::<u64>().div_ceil(RATE_WINDOW_S as u64)
    }

    fn add(&mut self, now: Time, count: u64) {
        *self = self.at(now);
        self.counts[0] += count;
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ReaderState {
    pub(crate) reads_committed: bool,
    pub(crate) sees_processing: bool,
    /// How many partitions the topic had when the reader started.
    pub(super) first_partition_count: Option<usize>,
    /// Its running consumers.
    pub(crate) pids: OrderedSet<Pid>,
    meter: Meter,
    pub(crate) backlog: Backlog,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Flow {
    pub(crate) sends: Sends,
    pub(crate) partitions: OrderedMap<i32, Arc<Stored>>,
    /// The ID of the topic with these partitions, or nil before its first record.
    pub(super) topic_id: Uuid,
    /// The earlier topics with this name, oldest first.
    deleted: Vec<DeletedTopic>,
    withdrawn: Vec<Withdrawn>,
    pub(crate) readers: OrderedMap<Reader, ReaderState>,
    meter: Meter,
    busy_until: Time,
    next_sample_at: Time,
}

impl Flow {
    pub(super) fn stored(&mut self, partition: i32) -> &mut Stored {
        Arc::make_mut(self.partitions.entry(partition).or_default())
    }

    pub(super) fn observe(&mut self, at: Time, pid: Pid, fact: &FlowFact) {
        self.sample_backlogs(at);
        match fact {
            FlowFact::Queued { count, .. } => {
                self.sends.sent += count;
                self.sends.senders.entry(pid).or_default().buffered += count;
                self.meter.add(at, *count);
                if self.meter.counts[0].min(self.meter.counts[1]) >= BUSY_PER_S {
                    self.busy_until = at.plus_millis(BUSY_MS);
                }
            }
            FlowFact::Dispatched { .. } => {}
            FlowFact::Delivered { partition, request, count, age_ms, unconfirmed } => {
                self.sends.longest_wait_ms = self.sends.longest_wait_ms.max(*age_ms);
                let batch = unconfirmed.clone().and_then(|bytes| Batch::parse(bytes).ok());
                let unconfirmed = batch.map(|batch| (at, (partition.partition, *request), batch));
                self.sends.complete(pid, *count).unconfirmed.extend(unconfirmed);
            }
            FlowFact::Failed { batch, records, error, .. } => {
                let samples = records.iter().take(MAX_SAMPLES).map(|record| sends::sample(None, record)).collect();
                let (kind, records) = (FailureKind::Refused(error.clone()), records.len() as u64);
                self.sends.complete(pid, records);
                self.sends.fail(Failure { at, pid, partition: batch.map(|it| it.0), kind, records, samples });
            }
            FlowFact::Positioned { reader: info, partition, offset, origin } => {
                let (reader, state) = self.join(pid, info);
                state.backlog.samples.clear();
                let is_new = state
                    .first_partition_count
                    .is_some_and(|count| partition.partition.unsigned_abs() as usize >= count);
                self.move_on(&reader, partition.partition);
                let progress = self.stored(partition.partition).progress(&reader, info.reads_committed);
                progress.is_in_new_partition = is_new;
                // Someone who only looks at a topic has not lost what came before.
                if matches!(reader, Reader::Program(_)) && progress.cursor.is_none() && !progress.predates_topic {
                    progress.outstanding.remove(0..*offset);
                    progress.start = *offset;
                }
                progress.position(at, pid, *offset, *origin);
            }
            FlowFact::Read { reader: info, partition, offsets, epoch, source, age_ms, handling } => {
                let (reader, state) = self.join(pid, info);
                state.meter.add(at, offsets.end.abs_diff(offsets.start));
                let log = (self.read_from(&reader, partition.partition, *source), partition.partition);
                let stored = self.log_mut(log.0, log.1);
                let progress = stored.progress(&reader, info.reads_committed);
                progress.advance(at, pid, offsets, *handling);
                if handling.is_done() {
                    let is_new = progress.outstanding.contains(offsets.start);
                    if is_new {
                        progress.longest_delay_ms = progress.longest_delay_ms.max(*age_ms);
                    }
                    let fetch = Fetch { epoch: *epoch, requested_at: source.requested_at };
                    let kept = stored.process_gone(&reader, fetch, offsets.clone());
                    let kept = self.process_withdrawn((&reader, pid), log, (fetch, kept), *handling);
                    self.log_mut(log.0, log.1).process(&reader, pid, &kept, *handling);
                    if !is_new && let Some(state) = self.readers.get_mut(&reader) {
                        state.backlog.samples.clear();
                    }
                }
            }
        }
    }

    fn join(&mut self, pid: Pid, info: &ReaderInfo) -> (Reader, &mut ReaderState) {
        let group = info.group.clone().filter(|group| !group.starts_with(GENERATED_GROUP));
        let reader = group.map_or(Reader::Program(pid.0), Reader::Group);
        let state = self
            .readers
            .entry(reader.clone())
            .or_insert_with(|| ReaderState { sees_processing: true, ..ReaderState::default() });
        state.pids.insert(pid);
        state.sees_processing &= info.reports_processing;
        state.reads_committed = info.reads_committed;
        (reader, state)
    }

    pub(super) fn commit(
        &mut self,
        group: &str,
        partition: i32,
        (at, pid): (Time, Pid),
        offset: i64,
        stage: CommitStage,
    ) {
        if group.starts_with(GENERATED_GROUP) {
            return;
        }
        let reader = Reader::Group(group.to_owned());
        let state = self.readers.get(&reader);
        let is_reset = state.is_none_or(|state| !state.pids.contains(&pid));
        let reads_committed = state.is_some_and(|state| state.reads_committed);
        let commit =
            Commit { at, pid, offset, is_reset, is_used: false, is_one_short: false, is_for_deleted_topic: false };
        match stage {
            // The coordinator may still reject this commit, so it starts no count for its group.
            CommitStage::Sent => {
                let stored = self.partitions.get_mut(&partition).map(Arc::make_mut);
                if let Some(progress) = stored.and_then(|stored| stored.readers.get_mut(&reader)) {
                    progress.unconfirmed = Some(commit);
                }
            }
            CommitStage::Acknowledged => self.stored(partition).progress(&reader, reads_committed).committed(commit),
        }
    }

    pub(super) fn has_consumer(&self, pid: Pid) -> bool {
        self.readers.values().any(|state| state.pids.contains(&pid))
    }

    /// Of the readers without a group, only the one that exited last is kept.
    pub(super) fn consumer_exited(&mut self, at: Time, pid: Pid) {
        if self.readers.contains_key(&Reader::Program(pid.0)) {
            self.readers.retain(|reader, state| matches!(reader, Reader::Group(_)) || !state.pids.is_empty());
        }
        self.readers.values_mut().for_each(|state| _ = state.pids.remove(&pid));
        let deleted = self.deleted.iter_mut().flat_map(|topic| topic.partitions.values_mut());
        for stored in self.partitions.values_mut().chain(deleted).map(Arc::make_mut) {
            stored.readers.retain(|reader, _| matches!(reader, Reader::Group(_)) || self.readers.contains_key(reader));
            stored.readers.values_mut().filter(|it| it.holder == Some(pid)).for_each(|it| it.holder_exited(at));
        }
    }

    /// The counts for a reader.
    pub(super) fn row(&self, now: Time, reader: Option<&Reader>, log_start_offset: impl Fn(i32) -> i64) -> CountRow {
        let mut counts = Counts::default();
        counts[CountKind::Sent] = self.sends.sent;
        counts[CountKind::Waiting] = self.sends.waiting();
        counts[CountKind::Aborted] = self.aborted();
        for failure in &self.sends.failures {
            let is_refused = matches!(failure.kind, FailureKind::Refused(_));
            counts[if is_refused { CountKind::Refused } else { CountKind::Lost }] += failure.records;
        }
        for (partition, stored) in self.logs() {
            let Unprocessed { lost, waiting } = self.unprocessed(stored, reader, log_start_offset(partition));
            counts[CountKind::Waiting] += waiting.len();
            counts[CountKind::Lost] +=
                lost.len() + stored.gone.iter().map(|gone| gone.lost_for(reader).len()).sum::<u64>();
            if let Some(progress) = reader.and_then(|reader| stored.readers.get(reader)) {
                counts[CountKind::Processed] += progress.processed;
                counts[CountKind::Twice] += progress.repeated.len() + progress.truncated_repeats;
            }
        }
        if let Some(reader) = reader {
            self.count_withdrawn(reader, &mut counts);
        }
        let state = reader.and_then(|reader| self.readers.get(reader));
        CountRow {
            topic: String::new(),
            reader: reader.cloned(),
            sees_processing: state.is_some_and(|state| state.sees_processing),
            counts,
            sent_per_s: self.meter.at(now).counts[1],
            read_per_s: state.map_or(0, |state| state.meter.at(now).mean_per_s()),
            is_busy: now < self.busy_until,
            warnings: Vec::new(),
        }
    }
}
