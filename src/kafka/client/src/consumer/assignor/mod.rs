//! The partition assignors that the leader of a classic group runs. They follow Kafka's assignors, without rack awareness.

mod range;
mod round_robin;
mod sticky;
#[cfg(test)]
mod tests;

use crate::TopicPartition;
use ottla_collections::{OrderedMap, StableSort};

/// The assigned partitions, keyed by member ID.
pub(crate) type Assignment = OrderedMap<String, Vec<TopicPartition>>;

/// The subscription that a member sent in JoinGroup.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct MemberSubscription {
    pub(crate) instance_id: Option<String>,
    pub(crate) topics: Vec<String>,
    /// The partitions that the member owned before the rebalance.
    pub(crate) owned: Vec<TopicPartition>,
    /// The generation in which the member owned those partitions, or -1 if unknown.
    pub(crate) generation: i32,
}

/// The assignors of the Java client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Assignor {
    Range,
    RoundRobin,
    Sticky,
    CooperativeSticky,
}

impl Assignor {
    const ALL: [(Assignor, &'static str, &'static str); 4] = [
        (Assignor::Range, "range", "RangeAssignor"),
        (Assignor::RoundRobin, "roundrobin", "RoundRobinAssignor"),
        (Assignor::Sticky, "sticky", "StickyAssignor"),
        (Assignor::CooperativeSticky, "cooperative-sticky", "CooperativeStickyAssignor"),
    ];

    /// Looks up an assignor by its Java class name.
    pub(crate) fn from_class_name(class: &str) -> Option<Assignor> {
        let name = class.strip_prefix("org.apache.kafka.clients.consumer.")?;
        Assignor::ALL.into_iter().find(|(_, _, class)| *class == name).map(|(assignor, _, _)| assignor)
    }

    /// Looks up an assignor by its protocol name.
    pub(crate) fn from_protocol_name(name: &str) -> Option<Assignor> {
        Assignor::ALL.into_iter().find(|(_, n, _)| *n == name).map(|(assignor, _, _)| assignor)
    }

    /// The assignor's name in the group protocol.
    pub(crate) fn name(self) -> &'static str {
        Assignor::ALL.into_iter().find(|(a, _, _)| *a == self).map_or("", |(_, name, _)| name)
    }

    /// Whether the assignor supports cooperative rebalancing (KIP-429).
    pub(crate) fn is_cooperative(self) -> bool {
        self == Assignor::CooperativeSticky
    }

    /// Assigns partitions to members. `partitions` has each topic's partition count; topics missing from it are skipped.
    pub(crate) fn assign(
        self,
        partitions: &OrderedMap<String, i32>,
        members: &OrderedMap<String, MemberSubscription>,
    ) -> Assignment {
        match self {
            Assignor::Range => range::assign(partitions, members),
            Assignor::RoundRobin => round_robin::assign(partitions, members),
            Assignor::Sticky => sticky::assign(partitions, members),
            Assignor::CooperativeSticky => adjust_assignment(
                sticky::assign(partitions, members),
                &sticky::valid_owned_partitions(partitions, members),
            ),
        }
    }
}

/// Returns the member IDs in the order of `MemberInfo.compareTo`: static members by instance ID, then dynamic members by member
/// ID.
fn sorted_members(members: &OrderedMap<String, MemberSubscription>) -> Vec<&String> {
    let mut ids: Vec<&String> = members.keys().collect();
    ids.stable_sort_by_key(|id| match &members[*id].instance_id {
        Some(instance) => (false, instance.clone()),
        None => (true, (*id).clone()),
    });
    ids
}

/// Removes partitions that another member still owns. They move in the next rebalance
/// (`CooperativeStickyAssignor.adjustAssignment`).
fn adjust_assignment(mut assignment: Assignment, owned: &Assignment) -> Assignment {
    let owners: OrderedMap<&TopicPartition, &String> =
        owned.iter().flat_map(|(id, partitions)| partitions.iter().map(move |partition| (partition, id))).collect();
    for (id, partitions) in &mut assignment {
        partitions.retain(|partition| owners.get(partition).is_none_or(|owner| *owner == id));
    }
    assignment
}
