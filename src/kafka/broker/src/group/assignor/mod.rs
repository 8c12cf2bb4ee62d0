//! Server-side partition assignors (`ConsumerGroupPartitionAssignor`).
//!
//! Every partition of a subscribed topic is assigned to exactly one of its subscribers.

mod heterogeneous;
mod range;
mod uniform;

use super::partitions::Partitions;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::Uuid;

/// The names of the built-in assignors. The first is the default (`group.consumer.assignors`).
pub(crate) const BUILT_IN: &[&str] = &["uniform", "range"];

/// The assignor's input for one member (`MemberSubscription`).
#[derive(Clone, Debug, Default)]
pub(crate) struct MemberSubscription {
    pub(crate) instance_id: Option<String>,
    /// The subscribed topics, all of which exist.
    pub(crate) topics: OrderedSet<Uuid>,
    /// The previous target assignment.
    pub(crate) previous_assignment: Partitions,
}

/// A group to assign (`GroupSpec`).
#[derive(Clone, Debug, Default)]
pub(crate) struct GroupSpec {
    pub(crate) members: OrderedMap<String, MemberSubscription>,
    /// The partition count of each subscribed topic.
    pub(crate) counts: OrderedMap<Uuid, i32>,
}

impl GroupSpec {
    /// Whether all members have the same subscription (`SubscriptionType.HOMOGENEOUS`).
    fn is_homogeneous(&self) -> bool {
        let mut topics = self.members.values().map(|m| &m.topics);
        topics.next().is_none_or(|first| topics.all(|other| other == first))
    }

    fn count(&self, topic: Uuid) -> i32 {
        self.counts.get(&topic).copied().unwrap_or(0)
    }
}

/// Computes each member's target assignment. An unknown name selects the default assignor.
pub(crate) fn assign(name: &str, spec: &GroupSpec) -> OrderedMap<String, Partitions> {
    match name {
        _ if spec.members.is_empty() => OrderedMap::new(),
        "range" => range::assign(spec),
        _ if spec.is_homogeneous() => uniform::assign(spec),
        _ => heterogeneous::assign(spec),
    }
}

#[cfg(test)]
mod tests;
