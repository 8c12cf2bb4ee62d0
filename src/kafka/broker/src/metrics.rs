//! The broker's metrics (`kafka.server`). Requests mark the meters, and the gauges are computed when they are read.

use crate::{
    node::Broker,
    replica::{Partition, ReplicaManager, Role, Scope, TopicIdPartition},
};
use ottla_collections::OrderedMap;
use ottla_controller::{ControllerMetrics, Meter};
use ottla_wire::{ErrorCode, Uuid};
use ottla_world::Time;

/// A meter of Kafka's `BrokerTopicMetrics`. Each meter has a broker-wide instance, and a per-topic instance that is created on
/// the topic's first event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TopicMeter {
    /// Records appended as leader.
    MessagesIn,
    /// Bytes appended as leader.
    BytesIn,
    /// Bytes of records sent to consumers.
    BytesOut,
    /// Bytes of batches that were rejected with `MESSAGE_TOO_LARGE`.
    BytesRejected,
    /// Attempts to append to a partition.
    TotalProduceRequests,
    /// Failed append attempts, excluding expected errors such as `NOT_LEADER_OR_FOLLOWER`.
    FailedProduceRequests,
}

/// A broker's meters, which count events since it started.
#[derive(Clone, Debug)]
pub struct BrokerMeters {
    all_topics: [Meter; 6],
    by_topic: OrderedMap<(Uuid, TopicMeter), Meter>,
    /// Bytes fetched from leaders.
    pub replication_bytes_in: Meter,
    /// Bytes sent to followers.
    pub replication_bytes_out: Meter,
    /// ISR changes by this leader that removed followers.
    pub isr_shrinks: Meter,
    /// ISR changes by this leader that added a follower.
    pub isr_expands: Meter,
    /// Unclean leader elections that this broker performed as the ZooKeeper controller.
    pub(crate) unclean_elections: Meter,
    /// The lag of each follower replica behind its leader's high watermark at its last fetch. Replicas with no lag are omitted.
    follower_lag: OrderedMap<TopicIdPartition, i64>,
}

impl BrokerMeters {
    pub(crate) fn new(now: Time) -> BrokerMeters {
        let meter = Meter::new(now);
        BrokerMeters {
            all_topics: [meter; 6],
            by_topic: OrderedMap::new(),
            replication_bytes_in: meter,
            replication_bytes_out: meter,
            isr_shrinks: meter,
            isr_expands: meter,
            unclean_elections: meter,
            follower_lag: OrderedMap::new(),
        }
    }

    /// Returns the broker-wide instance of a meter.
    pub fn all_topics(&self, meter: TopicMeter) -> Meter {
        self.all_topics[meter as usize]
    }

    /// Returns the per-topic instances of a meter, with their topic IDs.
    pub fn by_topic(&self, meter: TopicMeter) -> impl Iterator<Item = (Uuid, Meter)> {
        self.by_topic.iter().filter(move |((_, kind), _)| *kind == meter).map(|((topic, _), meter)| (*topic, *meter))
    }

    pub(crate) fn mark(&mut self, now: Time, topic: Uuid, meter: TopicMeter, events: u64) {
        self.all_topics[meter as usize].mark(now, events);
        self.by_topic.entry((topic, meter)).or_insert_with(|| Meter::new(now)).mark(now, events);
    }

    /// Records an attempt to append `bytes` as leader. `outcome` is the number of records appended, or the error.
    pub(crate) fn record_append(&mut self, now: Time, topic: Uuid, bytes: u64, outcome: Result<i64, ErrorCode>) {
        self.mark(now, topic, TopicMeter::TotalProduceRequests, 1);
        match outcome {
            Ok(records) => {
                self.mark(now, topic, TopicMeter::BytesIn, bytes);
                self.mark(now, topic, TopicMeter::MessagesIn, records.unsigned_abs());
            }
            Err(ErrorCode::MessageTooLarge) => self.mark(now, topic, TopicMeter::BytesRejected, bytes),
            // Kafka does not count these as failures (`ReplicaManager.appendToLocalLog`).
            Err(
                ErrorCode::UnknownTopicOrPartition
                | ErrorCode::NotLeaderOrFollower
                | ErrorCode::RecordListTooLarge
                | ErrorCode::CorruptMessage
                | ErrorCode::KafkaStorageError,
            ) => {}
            Err(_) => self.mark(now, topic, TopicMeter::FailedProduceRequests, 1),
        }
    }

    /// Records the bytes that the replica fetcher received for a partition, and the remaining lag.
    pub(crate) fn record_replication(&mut self, now: Time, topic_partition: TopicIdPartition, bytes: u64, lag: i64) {
        self.replication_bytes_in.mark(now, bytes);
        if lag > 0 {
            self.follower_lag.insert(topic_partition, lag);
        } else {
            self.follower_lag.remove(&topic_partition);
        }
    }

    /// Counts an ISR change if `isr` matches the leader's pending proposal. Changes initiated by the controller are not
    /// counted.
    pub(crate) fn record_isr(&mut self, now: Time, partition: &Partition, isr: &[i32]) {
        let Role::Leader(leader_state) = &partition.role else { return };
        let Some(proposed) = leader_state.proposal.as_ref().map(|proposal| &proposal.isr) else { return };
        if proposed.len() == isr.len() && proposed.iter().all(|id| isr.contains(id)) {
            self.record_isr_change(now, &partition.state.isr, isr);
        }
    }

    /// Counts an ISR change that this leader proposed.
    pub(crate) fn record_isr_change(&mut self, now: Time, before: &[i32], after: &[i32]) {
        let meter = if after.len() < before.len() { &mut self.isr_shrinks } else { &mut self.isr_expands };
        meter.mark(now, 1);
    }
}

/// The current values of a broker's metrics.
#[derive(Clone, Copy, Debug)]
pub struct BrokerMetrics<'a> {
    /// The broker's meters.
    pub meters: &'a BrokerMeters,
    /// The number of replicas on the broker.
    pub partitions: u64,
    /// The total size of their logs.
    pub log_size_bytes: u64,
    /// The number of partitions that the broker leads. The next four fields count only these partitions.
    pub leaders: u64,
    /// Partitions with fewer in-sync replicas than their replication factor.
    pub under_replicated: u64,
    /// Partitions with fewer in-sync replicas than `min.insync.replicas`.
    pub under_min_isr: u64,
    /// Partitions with exactly `min.insync.replicas` in-sync replicas.
    pub at_min_isr: u64,
    /// Partitions that are being reassigned.
    pub reassigning: u64,
    /// The largest lag among the broker's follower replicas, in records.
    pub max_follower_lag: u64,
}

impl ReplicaManager {
    /// Removes the meters of topics that have no replica here, and the produce meters of those that have no leader here.
    pub(crate) fn remove_stale_meters(&mut self, scope: &Scope) {
        let partitions = &self.partitions;
        self.meters.by_topic.retain(|(topic, meter), _| {
            let mut replicas = partitions.range((*topic, 0)..=(*topic, i32::MAX));
            replicas.any(|(_, partition)| partition.is_leader() || *meter == TopicMeter::BytesOut)
        });
        let lags = scope.ranges().into_iter().flat_map(|range| self.meters.follower_lag.range(range));
        let is_stale = |key: &TopicIdPartition| partitions.get(key).is_none_or(Partition::is_leader);
        for key in lags.map(|(key, _)| *key).filter(is_stale).collect::<Vec<_>>() {
            self.meters.follower_lag.remove(&key);
        }
    }
}

impl Broker {
    pub(crate) fn metrics(&self) -> BrokerMetrics<'_> {
        let meters = &self.replicas.meters;
        let mut metrics = BrokerMetrics {
            meters,
            partitions: self.replicas.partitions.len() as u64,
            log_size_bytes: 0,
            leaders: 0,
            under_replicated: 0,
            under_min_isr: 0,
            at_min_isr: 0,
            reassigning: 0,
            max_follower_lag: meters.follower_lag.values().max().map_or(0, |lag| lag.unsigned_abs()),
        };
        for partition in self.replicas.partitions.values() {
            metrics.log_size_bytes += partition.log.size_bytes();
            if !partition.is_leader() {
                continue;
            }
            let (state, min_isr) = (&partition.state, partition.min_isr(self.config.version));
            metrics.leaders += 1;
            metrics.under_replicated += u64::from(state.isr.len() + state.adding.len() < state.replicas.len());
            metrics.under_min_isr += u64::from(state.isr.len() < min_isr);
            metrics.at_min_isr += u64::from(state.isr.len() == min_isr);
            metrics.reassigning += u64::from(state.is_reassigning());
        }
        metrics
    }

    pub(crate) fn controller_metrics(&self) -> Option<ControllerMetrics> {
        let image = self.observer.zookeeper()?.zk_controller_metadata().map(|(_, image)| &**image);
        Some(ControllerMetrics::new(image.is_some(), image, self.replicas.meters.unclean_elections))
    }
}
