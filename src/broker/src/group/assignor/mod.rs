//! Who gets which partitions, decided by the coordinator (`ConsumerGroupPartitionAssignor`). Serves groups without a leader; invariant:
//! every partition of a subscribed topic goes to one member that subscribes to it.

mod heterogeneous;
mod range;
mod uniform;

use super::partitions::Partitions;
use ottla_wire::Uuid;
use std::collections::{BTreeMap, BTreeSet};

/// The names that clients and settings use; the first is the default (`group.consumer.assignors`).
pub(crate) const BUILT_IN: &[&str] = &["uniform", "range"];

/// What an assignor has to know of a member (`MemberSubscription`).
#[derive(Clone, Debug, Default)]
pub(crate) struct Candidate {
    pub(crate) instance_id: Option<String>,
    /// The topics it reads; all of them exist.
    pub(crate) topics: BTreeSet<Uuid>,
    /// Its target until now.
    pub(crate) had: Partitions,
}

/// A group to assign (`GroupSpec`).
#[derive(Clone, Debug, Default)]
pub(crate) struct GroupSpec {
    pub(crate) members: BTreeMap<String, Candidate>,
    /// How many partitions each subscribed topic has.
    pub(crate) counts: BTreeMap<Uuid, i32>,
}

impl GroupSpec {
    /// Whether all members read the same topics (`SubscriptionType.HOMOGENEOUS`).
    fn is_even(&self) -> bool {
        let mut topics = self.members.values().map(|m| &m.topics);
        topics.next().is_none_or(|first| topics.all(|other| other == first))
    }

    fn count(&self, topic: Uuid) -> i32 {
        self.counts.get(&topic).copied().unwrap_or(0)
    }
}

/// The new target of every member. An unknown name stands for the default.
pub(crate) fn assign(name: &str, spec: &GroupSpec) -> BTreeMap<String, Partitions> {
    match name {
        _ if spec.members.is_empty() => BTreeMap::new(),
        "range" => range::assign(spec),
        _ if spec.is_even() => uniform::assign(spec),
        _ => heterogeneous::assign(spec),
    }
}

#[cfg(test)]
mod tests;
