//! Consumer lag over virtual time, for charts. End offsets are the leaders' high watermarks, and committed offsets come
//! from the coordinators. Nothing is sampled if there is no group.

use super::{
    samples::{Sampled, Samples},
    share_groups::GroupPartition,
};
use crate::{
    Cluster, NodeKind,
    protocol::{OffsetHistory, OffsetsAt},
    views::readable_end,
};
use ottla_broker::BrokerNode;
use ottla_collections::OrderedMap;
use ottla_world::{Pid, Time, World};
use std::sync::Arc;

/// The sampling interval, in milliseconds.
const LOOK_MS: u64 = 200;
/// The maximum number of (group, partition) pairs to track.
const MAX_PARTITIONS: usize = 100;

impl Sampled for OffsetsAt {
    fn height(&self) -> i64 {
        self.end - self.committed.unwrap_or(self.end)
    }
}

/// Each consumer's group and fetch positions.
pub(super) struct GroupPositions<'a> {
    pub(super) groups: &'a OrderedMap<Pid, String>,
    pub(super) positions: &'a OrderedMap<Pid, OrderedMap<(String, i32), i64>>,
}

/// The offsets of all groups over time. Checkpoints share them, copy-on-write.
#[derive(Clone, Debug, Default)]
pub(super) struct Lags {
    look_at: Time,
    past: Arc<OrderedMap<GroupPartition, Samples<OffsetsAt>>>,
}

impl Lags {
    /// Makes the next poll take a sample, to capture the final position of a consumer that has exited.
    pub(super) fn force_sample(&mut self) {
        self.look_at = Time::ZERO;
    }

    /// Samples the groups if the interval has elapsed.
    pub(super) fn poll(&mut self, world: &World, cluster: &Cluster, readers: &GroupPositions<'_>) {
        let now = world.now();
        if now < self.look_at {
            return;
        }
        self.look_at = now.plus_millis(LOOK_MS);
        let brokers = || cluster.ids(NodeKind::Broker).filter_map(|id| cluster.broker(world, id));
        // Position and committed offset.
        let mut found: OrderedMap<GroupPartition, (Option<i64>, Option<i64>)> = OrderedMap::new();
        for (group, (topic, partition), offset) in brokers().flat_map(BrokerNode::committed_offsets) {
            found.entry((group.to_owned(), topic.clone(), *partition)).or_default().1 = Some(offset);
        }
        for (pid, group) in readers.groups {
            for ((topic, partition), position) in readers.positions.get(pid).into_iter().flatten() {
                found.entry((group.clone(), topic.clone(), *partition)).or_default().0 = Some(*position);
            }
        }
        for (place, (position, committed)) in found {
            let Some(end) = readable_end(world, cluster, &place.1, place.2) else { continue };
            let offsets = OffsetsAt { end, position, committed };
            let known = self.past.get(&place);
            let is_old = known.is_some_and(|past| past.last() == Some(&offsets));
            if !is_old && (known.is_some() || self.past.len() < MAX_PARTITIONS) {
                Arc::make_mut(&mut self.past).entry(place).or_default().push(now, offsets);
            }
        }
    }

    /// A group's committed offset for a partition, as of the last sample.
    pub(super) fn committed(&self, group: &str, place: &(String, i32)) -> Option<i64> {
        self.past.get(&(group.to_owned(), place.0.clone(), place.1))?.last()?.committed
    }

    /// A group's offsets over time, by partition.
    pub(super) fn for_group(&self, group: &str) -> Vec<OffsetHistory> {
        let mine = self.past.iter().filter(|((id, ..), _)| id == group);
        let row = |((_, topic, partition), samples): (&GroupPartition, &Samples<OffsetsAt>)| OffsetHistory {
            topic: topic.clone(),
            partition: *partition,
            points: samples.iter().map(|(at, offsets)| (at.as_micros(), *offsets)).collect(),
        };
        mine.map(row).collect()
    }
}
