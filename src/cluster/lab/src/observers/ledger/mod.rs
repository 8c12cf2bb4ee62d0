//! The delivery ledger, which compares the acknowledgements that producers received with what the logs contain.
//! A producer reports each attempt to send a batch, and a leader reports where it has appended that request's batch.
//! Acknowledgements and fetched records are taken from the wire.
//!
//! Each of these terms applies per partition:
//! - **acknowledged**: the producer received a successful response with `acks=1` or `acks=all`. Records sent with
//!   `acks=0` have no guarantee and are counted separately, as `unconfirmed`.
//! - **durable**: acknowledged, in the leader's log, and known by the leader to be on `min.insync.replicas` replicas,
//!   including itself. Kafka's durability comes from replication, so a durable record may not be flushed anywhere.
//! - **readable**: acknowledged and below the leader's high watermark.
//! - **lost**: acknowledged, but a later leader's log ends before the record or has a different one at its offset.
//!   Records below the log start offset were deleted on purpose and are not lost. A record stops being lost if a leader
//!   has it again.
//! - **duplicated**: a retried batch is in the log more than once.
//! - **out of order**: a batch is in the log after one that the same producer sent later.
//!
//! Its [`flow`] follows the records on to each consumer group.
//!
//! The ledger does little work per `Produce` request, and reads no log. It stores each partition's newest batches
//! individually and only counts older ones.

mod batches;
mod counting;
mod entry;
pub(crate) mod flow;
mod log;
mod partition;
mod rows;

use crate::{
    machines::{Cluster, metadata::is_being_deleted},
    messages::msg,
    observers::{
        activity::{PartitionKey, PartitionStep},
        ranges::Ranges,
    },
};
pub use batches::Acknowledged;
use batches::{SendState, record_count, sequence_of};
pub(crate) use entry::{EntryDetails, is_unclean};
use ottla_broker::ReplicaMarks;
use ottla_client::flow::{Dispatch, RequestRef};
use ottla_collections::OrderedMap;
use ottla_records::BatchHeader;
use ottla_view::{Change, EventKind, EventLine, LedgerEntryKind, live::FIRST_OUTSIDE_PID};
use ottla_world::{Pid, Time, World};
use partition::{MAX_BATCHES, PartitionLedger};
use std::{
    collections::{BTreeSet, VecDeque},
    ops::Range,
    sync::Arc,
};

/// The number of acknowledged batches that all partitions share, for the lessons. Each has at least [`MAX_BATCHES`].
const MAX_ACKNOWLEDGED: usize = 100_000;
/// The number of recent event log lines stored to explain later losses.
const MAX_RECENT_EVENTS: usize = 128;

/// The acknowledged records and their outcomes.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    /// Shared with checkpoints, copy-on-write.
    partitions: OrderedMap<PartitionKey, Arc<PartitionLedger>>,
    /// The number of records that each process has produced successfully.
    produced: OrderedMap<Pid, u64>,
    /// The number of records that each process has fetched, repeats included.
    fetched: OrderedMap<Pid, u64>,
    /// What each running consumer has fetched of a partition.
    fetches: OrderedMap<(Pid, PartitionKey), Fetches>,
    /// By topic. Shared with checkpoints, copy-on-write.
    flows: OrderedMap<String, Arc<flow::Flow>>,
    next_settle_at: Time,
    /// Each partition's latest election.
    elections: OrderedMap<PartitionKey, Arc<Election>>,
    /// The topics whose deletion the controller has decided, and may not have committed yet.
    pending_deletions: BTreeSet<String>,
    /// The most recent controller decisions and faults in the event log.
    lines: Arc<VecDeque<EventLine>>,
    /// Partitions with a loss whose cause is not known yet.
    unexplained: BTreeSet<PartitionKey>,
}

/// What a consumer has fetched of a partition.
#[derive(Clone, Debug, Default)]
struct Fetches {
    offsets: Ranges,
    /// The offset after the latest record.
    next: i64,
}

/// A batch that was first sent to one broker and acknowledged by another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailoverBatch {
    /// The number of records.
    pub records: u64,
    /// The request's `acks`: 1, or -1 for all.
    pub acks: i16,
    /// The broker that received the first attempt.
    pub first_asked: i32,
    /// When the first attempt arrived.
    pub asked_at: Time,
    /// When the producer received the acknowledgement.
    pub told_at: Time,
}

/// The election of a partition's new leader.
#[derive(Clone, Debug)]
struct Election {
    node: i32,
    epoch: i32,
    line: EventLine,
}

/// The context of a `Produce` request or its response.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ProduceExchange {
    /// When it arrived.
    pub(crate) at: Time,
    /// The producer.
    pub(crate) pid: Pid,
    /// The broker.
    pub(crate) node: Option<i32>,
    /// The request's `acks`.
    pub(crate) acks: i16,
    pub(crate) request: RequestRef,
}

impl Ledger {
    /// The number of a topic's acknowledged records that are no longer in their leader's log. A partition is not
    /// re-evaluated while it has no leader.
    pub fn lost_in(&self, topic: &str) -> u64 {
        self.partitions_of(topic).map(|ledger| ledger.counts.lost).sum()
    }

    /// The number of duplicate records in a topic.
    pub fn duplicated_in(&self, topic: &str) -> u64 {
        self.partitions_of(topic).map(|ledger| ledger.counts.duplicated).sum()
    }

    /// The number of records in a topic that were appended after records that their producer sent later.
    pub fn out_of_order_in(&self, topic: &str) -> u64 {
        self.partitions_of(topic).map(|ledger| ledger.counts.out_of_order).sum()
    }

    /// The number of a topic's lost records that were acknowledged with this `acks`. Only individually stored batches
    /// are counted.
    pub fn lost_with_acks(&self, topic: &str, acks: i16) -> u64 {
        let batches = self.partitions_of(topic).flat_map(PartitionLedger::current);
        batches.filter(|batch| batch.is_lost && batch.acks == acks).map(|batch| batch.records).sum()
    }

    /// The number of a topic's batches that were retried before their acknowledgement and did not cause a duplicate.
    pub fn retries_without_duplicates(&self, topic: &str) -> u64 {
        let sent = self.partitions_of(topic).flat_map(|ledger| ledger.sent.values());
        sent.filter(|sent| sent.arrivals().count() > 1 && sent.log_offsets.len() == 1).count() as u64
    }

    /// A topic's batches that were first sent to one broker, were acknowledged by another, and are not lost.
    pub fn failover_batches(&self, topic: &str) -> impl Iterator<Item = FailoverBatch> {
        let batches = self.partitions_of(topic).flat_map(PartitionLedger::current);
        batches.filter(|batch| !batch.is_lost && batch.first_arrival.1 != batch.node).filter_map(|batch| {
            let (asked_at, first_asked) = (batch.first_arrival.0, batch.first_arrival.1?);
            Some(FailoverBatch { records: batch.records, acks: batch.acks, first_asked, asked_at, told_at: batch.at })
        })
    }

    /// The acknowledged batches of a topic and of deleted ones with its name, by partition and then by time.
    pub fn acknowledged<'a>(&'a self, topic: &str) -> impl DoubleEndedIterator<Item = &'a Acknowledged> {
        self.partitions_of(topic).flat_map(|ledger| ledger.acknowledged.values())
    }

    /// Like [`Ledger::acknowledged`], for one partition.
    pub fn acknowledged_in(
        &self,
        topic: &str,
        partition: i32,
    ) -> impl DoubleEndedIterator<Item = &Acknowledged> + use<'_> {
        self.partitions.get(&(topic.to_owned(), partition)).into_iter().flat_map(|ledger| ledger.acknowledged.values())
    }

    /// The batches that were acknowledged to a process, each with its topic.
    pub fn acknowledged_to(&self, pid: Pid) -> impl DoubleEndedIterator<Item = (&str, &Acknowledged)> {
        self.partitions.iter().flat_map(move |((topic, _), ledger)| {
            ledger.acknowledged.values().filter(move |batch| batch.pid == pid).map(|batch| (topic.as_str(), batch))
        })
    }

    /// The topics with an acknowledged batch.
    pub fn acknowledged_topics(&self) -> BTreeSet<&str> {
        let partitions = self.partitions.iter().filter(|(_, ledger)| ledger.acknowledged.len() > 0);
        partitions.map(|((topic, _), _)| topic.as_str()).collect()
    }

    /// The number of records for which a process's producers have reported a success.
    pub fn produced_by(&self, pid: Pid) -> u64 {
        self.produced.get(&pid).copied().unwrap_or(0)
    }

    /// The number of records that a process has fetched, repeats included.
    pub fn fetched_by(&self, pid: Pid) -> u64 {
        self.fetched.get(&pid).copied().unwrap_or(0)
    }

    /// The details of the newest entry of this kind that starts at `first_offset`.
    pub(crate) fn details(
        &self,
        kind: LedgerEntryKind,
        topic_partition: &PartitionKey,
        first_offset: i64,
    ) -> Option<EntryDetails> {
        let mut entries = self.partitions.get(topic_partition)?.entries.iter().rev();
        entries.find(|entry| entry.kind.row() == kind && entry.first_offset == first_offset).map(|entry| entry.details)
    }

    /// Returns a function that gives a stored batch's producer, if known, and whether the batch was acknowledged at its
    /// offset.
    pub(crate) fn producers_of(
        &self,
        topic: &str,
        partition: i32,
    ) -> impl Fn(&BatchHeader) -> (Option<Pid>, bool) + use<'_> {
        let ledger = self.partitions.get(&(topic.to_owned(), partition));
        move |header| ledger.map(|ledger| ledger.producer_of(header)).unwrap_or_default()
    }

    fn partitions_of<'a>(&'a self, topic: &str) -> impl DoubleEndedIterator<Item = &'a PartitionLedger> {
        self.partitions.iter().filter(move |((name, _), _)| name == topic).map(|(_, ledger)| &**ledger)
    }

    fn partition_mut(&mut self, key: PartitionKey) -> &mut PartitionLedger {
        Arc::make_mut(self.partitions.entry(key).or_default())
    }

    /// Records that a batch has reached a broker.
    pub(crate) fn arrived(&mut self, exchange: ProduceExchange, key: PartitionKey, header: &BatchHeader) {
        self.partition_mut(key).arrived(exchange, header);
    }

    /// Records that a real client's batch has reached a broker. Such a client reports nothing, so a batch that `may_be_retry`
    /// is taken for one if the client still lacks the acknowledgement of an equal batch.
    pub(crate) fn arrived_from_outside(
        &mut self,
        exchange: ProduceExchange,
        key: PartitionKey,
        header: &BatchHeader,
        may_be_retry: bool,
    ) {
        let ProduceExchange { pid, request, acks, .. } = exchange;
        let ledger = self.partition_mut(key);
        let equal = ledger.with_checksum(header.crc).filter(|it| it.pid == pid && it.state == SendState::Open);
        let retry_of = equal.filter(|_| may_be_retry).map(|sent| sent.attempts[0].request);
        // Each real producer has a process ID of its own.
        let dispatch = Dispatch { producer: ottla_world::ConnectionId(0), request, retry_of, acks };
        ledger.dispatched(pid, dispatch, header, None);
        ledger.arrived(exchange, header);
    }

    /// Records that a batch was acknowledged at `base_offset`.
    pub(crate) fn acknowledge(
        &mut self,
        exchange: ProduceExchange,
        key: PartitionKey,
        base_offset: i64,
        header: &BatchHeader,
    ) {
        let is_outside = exchange.pid.0 >= FIRST_OUTSIDE_PID;
        let share = if is_outside { 0 } else { MAX_ACKNOWLEDGED / self.partitions.len().max(1) };
        let Some(ledger) = self.partitions.get_mut(&key).map(Arc::make_mut).filter(|_| base_offset >= 0) else {
            return;
        };
        let lost = ledger.acknowledge(exchange, (key.1, base_offset), header);
        if let Some((batch, election)) = lost.zip(self.elections.get(&key)) {
            ledger.add_late_loss(&batch, election);
        }
        ledger.evict(share.max(MAX_BATCHES));
        if is_outside && let Some((_, sent)) = ledger.sent_in(exchange.request) {
            sent.state = SendState::Delivered;
        }
    }

    /// Whether a different batch with the same producer ID and sequence was acknowledged at `base_offset`.
    pub(crate) fn is_sequence_taken(&self, key: &PartitionKey, base_offset: i64, header: &BatchHeader) -> bool {
        let batches = self.partitions.get(key).into_iter().flat_map(|ledger| ledger.current());
        let mut at_offset = batches.filter(|batch| batch.base_offset == base_offset && !batch.is_lost);
        at_offset.any(|Acknowledged { identity: (sequence, crc), .. }| {
            *sequence == sequence_of(header) && *crc != header.crc
        })
    }

    /// Records that an idempotent producer's batch was acknowledged, but never stored.
    pub(crate) fn discarded(&mut self, topic_partition: &PartitionKey, header: &BatchHeader) {
        if let Some(ledger) = self.partitions.get_mut(topic_partition).map(Arc::make_mut) {
            ledger.counts.acks_all += record_count(header);
            ledger.counts.lost += record_count(header);
        }
    }

    /// Counts records that a process has fetched.
    pub(crate) fn count_fetched(&mut self, pid: Pid, records: u64) {
        *self.fetched.entry(pid).or_default() += records;
    }

    /// Counts `records` that a consumer has fetched from `offsets`. Returns the offsets that it had not fetched before.
    pub(crate) fn fetch(&mut self, pid: Pid, key: &PartitionKey, offsets: Range<i64>, records: u64) -> Ranges {
        self.count_fetched(pid, records);
        let fetches = self.fetches.entry((pid, key.clone())).or_default();
        fetches.next = offsets.end;
        fetches.offsets.insert_new(offsets)
    }

    /// Drops what is known about a topic.
    pub(crate) fn forget(&mut self, name: &str) {
        self.partitions.retain(|(topic, _), _| topic != name);
    }

    /// The producer whose batch with this checksum has reached a broker most recently.
    pub(crate) fn sender_of(&self, key: &PartitionKey, crc: u32) -> Option<Pid> {
        Some(self.partitions.get(key)?.with_checksum(crc)?.pid)
    }

    /// Processes an event log line.
    pub(crate) fn handle_event(&mut self, world: &World, cluster: &Cluster, line: &EventLine) {
        match &line.what {
            EventKind::BecameLeader { topic, partition, epoch } if let Some(node) = line.node => {
                let marks = cluster.broker(world, node).and_then(|broker| broker.replica_marks(topic, *partition));
                let (key, election) =
                    ((topic.clone(), *partition), Election { node, epoch: *epoch, line: line.clone() });
                // A broker that is behind the metadata log takes part in elections that are over.
                let is_over = self.elections.get(&key).is_some_and(|latest| latest.epoch > *epoch);
                let is_deleted = |marks: &ReplicaMarks<'_>| {
                    self.flow(topic).is_some_and(|it| it.is_deleted(marks.topic_id))
                        || is_being_deleted(world, cluster, topic)
                };
                if let Some(marks) = marks.filter(|marks| !is_over && !is_deleted(marks)) {
                    self.follow_leader(&key, &election, &marks);
                    self.elections.insert(key, Arc::new(election));
                }
            }
            EventKind::Truncated { topic, partition, from, to } => {
                if let Some(ledger) = self.partitions.get_mut(&(topic.clone(), *partition)) {
                    Arc::make_mut(ledger).truncated(line, *from, *to);
                }
            }
            EventKind::MetadataChanged { changes, .. } => {
                for change in changes {
                    match change {
                        Change::TopicCreated(name) => self.topic_created(world.now(), name),
                        Change::TopicDeleted(name) => _ = self.pending_deletions.insert(name.clone()),
                        _ => {}
                    }
                }
            }
            _ => {}
        }
        if matches!(line.what, EventKind::MetadataChanged { .. } | EventKind::Fault(_)) {
            let lines = Arc::make_mut(&mut self.lines);
            if lines.len() == MAX_RECENT_EVENTS {
                lines.pop_front();
            }
            lines.push_back(line.clone());
        }
    }

    /// Looks for the causes of new losses in the partitions' recent changes.
    pub(crate) fn explain(&mut self, steps: &[PartitionStep]) {
        self.unexplained.retain(|key| {
            self.partitions.get_mut(key).is_some_and(|ledger| !Arc::make_mut(ledger).explain(key, steps))
        });
    }
}

/// A producer's name in an event. The id of a real client would mean nothing to its user.
pub(crate) fn producer_name(Pid(pid): Pid) -> String {
    if pid < FIRST_OUTSIDE_PID { msg!(event_process, pid) } else { msg!(event_outside_producer).to_owned() }
}
