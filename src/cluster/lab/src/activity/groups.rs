//! The last known state of each group, so that the diagram can show it during a coordinator failover. A group is
//! removed only when a coordinator has loaded its partition and does not have the group.

use crate::{Cluster, NodeKind};
use ottla_broker::{BrokerNode, GroupView};
use ottla_collections::OrderedMap;
use ottla_world::{Time, World};
use std::sync::Arc;

/// The sampling interval, in milliseconds.
const SAMPLE_INTERVAL_MS: u64 = 200;

/// A group and its coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CoordinatedGroup {
    /// The coordinator's broker id, or the last coordinator's if there is none now.
    pub(crate) coordinator: i32,
    /// Whether the group has no coordinator. Its state is then the last coordinator's.
    pub(crate) is_unavailable: bool,
    pub(crate) group: GroupView,
}

/// The last known state of all groups. Checkpoints share it, copy-on-write.
#[derive(Clone, Debug, Default)]
pub(super) struct Groups {
    next_sample_at: Time,
    all: Arc<OrderedMap<String, CoordinatedGroup>>,
}

impl Groups {
    /// Samples the groups if the interval has elapsed.
    pub(super) fn poll(&mut self, world: &World, cluster: &Cluster) {
        if world.now() < self.next_sample_at {
            return;
        }
        self.next_sample_at = world.now().plus_millis(SAMPLE_INTERVAL_MS);
        let all = self.current(world, cluster);
        if all != *self.all {
            self.all = Arc::new(all);
        }
    }

    /// The groups as of the last sample.
    pub(super) fn sampled(&self) -> Arc<OrderedMap<String, CoordinatedGroup>> {
        self.all.clone()
    }

    /// Returns the current groups, with the last known state for those that have no coordinator.
    pub(super) fn current(&self, world: &World, cluster: &Cluster) -> OrderedMap<String, CoordinatedGroup> {
        let brokers = || cluster.ids(NodeKind::Broker).filter_map(|id| Some((id, cluster.broker(world, id)?)));
        // A broker that was paused may still consider itself the coordinator after another has taken over.
        let epoch = |group: &str, coordinator: i32| {
            cluster.broker(world, coordinator).and_then(|broker| broker.coordinates(group))
        };
        let mut all: OrderedMap<String, CoordinatedGroup> = OrderedMap::new();
        for (coordinator, group) in
            brokers().flat_map(|(id, broker)| broker.groups().into_iter().map(move |group| (id, group)))
        {
            let id = group.group_id.clone();
            if all.get(&id).is_none_or(|other| epoch(&id, other.coordinator) < epoch(&id, coordinator)) {
                all.insert(id, CoordinatedGroup { coordinator, is_unavailable: false, group });
            }
        }
        let has_coordinator =
            |id: &str| brokers().any(|(_, broker): (i32, &BrokerNode)| broker.coordinates(id).is_some());
        for (id, last_known) in &*self.all {
            if !all.contains_key(id) && !has_coordinator(id) {
                all.insert(id.clone(), CoordinatedGroup { is_unavailable: true, ..last_known.clone() });
            }
        }
        all
    }
}
