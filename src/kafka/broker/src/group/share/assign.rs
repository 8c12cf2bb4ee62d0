//! The share group assignor (`SimpleAssignor`). Partitions are shared when there are more members than partitions.
//!
//! Members are spread over partitions as evenly as possible, and keep their previous partitions where they can.

use super::{super::partitions::Partitions, ShareGroup};
use crate::{group::TopicLookup, replica::TopicIdPartition};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::Uuid;

/// Assigned partitions by member ID.
type Assignments<'a> = OrderedMap<&'a str, OrderedSet<TopicIdPartition>>;

/// Computes each member's target assignment. Only partitions with initialized state are assigned.
pub(crate) fn assign(group: &ShareGroup, lookup: &dyn TopicLookup) -> OrderedMap<String, Partitions> {
    let mut subscribers: OrderedMap<Uuid, Vec<&str>> = OrderedMap::new();
    for (id, member) in &group.members {
        for topic in member.metadata.topics.iter().filter_map(|name| lookup.topic_id(name)) {
            subscribers.entry(topic).or_default().push(id);
        }
    }
    let partitions_of = |topic: &Uuid| {
        let initialized = group.states.initialized.get(topic).into_iter().flat_map(|topic| &topic.partitions);
        initialized.map(|partition| (*topic, *partition)).collect::<Vec<TopicIdPartition>>()
    };
    // With identical subscriptions, all partitions are balanced together. Otherwise each topic is balanced separately.
    let is_homogeneous = subscribers.values().all(|ids| ids.len() == group.members.len());
    let rounds: Vec<(Vec<&str>, Vec<TopicIdPartition>)> = match is_homogeneous {
        true => {
            vec![(
                group.members.keys().map(String::as_str).collect(),
                subscribers.keys().flat_map(partitions_of).collect(),
            )]
        }
        false => subscribers.iter().map(|(topic, ids)| (ids.clone(), partitions_of(topic))).collect(),
    };
    let mut target: OrderedMap<String, Partitions> =
        group.members.keys().map(|id| (id.clone(), Partitions::new())).collect();
    for (members, partitions) in rounds {
        for (id, topic_partitions) in distribute(&members, &partitions, &group.target.members) {
            let assignment = target.entry(id.to_owned()).or_default();
            topic_partitions.into_iter().for_each(|(topic, partition)| {
                assignment.entry(topic).or_default().insert(partition);
            });
        }
    }
    target
}

/// Distributes partitions over members, aiming for the same number of members on each partition.
fn distribute<'a>(
    members: &[&'a str],
    partitions: &[TopicIdPartition],
    previous: &OrderedMap<String, Partitions>,
) -> Assignments<'a> {
    if members.is_empty() || partitions.is_empty() {
        return Assignments::new();
    }
    let members_per_partition = members.len().div_ceil(partitions.len());
    let quota = |index: usize| {
        let cumulative_quota =
            |index: usize| (members_per_partition * partitions.len() * index).div_ceil(members.len());
        cumulative_quota(index + 1) - cumulative_quota(index)
    };
    let quota: OrderedMap<&str, usize> = members.iter().enumerate().map(|(index, id)| (*id, quota(index))).collect();
    let mut count: OrderedMap<TopicIdPartition, usize> =
        partitions.iter().map(|topic_partition| (*topic_partition, 0)).collect();
    let mut assignments = Assignments::new();
    // Keep previous assignments while both the member and the partition are within their quotas.
    for id in members {
        let assignment = assignments.entry(id).or_default();
        let old =
            previous.get(*id).into_iter().flatten().flat_map(|(topic, entries)| entries.iter().map(|p| (*topic, *p)));
        for topic_partition in old {
            if let Some(count) = count.get_mut(&topic_partition).filter(|count| **count < members_per_partition)
                && assignment.len() < quota[id]
            {
                *count += 1;
                assignment.insert(topic_partition);
            }
        }
    }
    // Assign the rest round-robin.
    let mut cursor = 0;
    for (topic_partition, count) in &mut count {
        let mut members_tried = 0;
        while *count < members_per_partition && members_tried < members.len() {
            let id = members[cursor % members.len()];
            cursor += 1;
            members_tried += 1;
            let assignment = assignments.entry(id).or_default();
            if assignment.len() < quota[id] && assignment.insert(*topic_partition) {
                *count += 1;
                members_tried = 0;
            }
        }
    }
    assignments
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assignments(members: &[&str], partitions: i32, previous: &[(&str, &[i32])]) -> Vec<(String, Vec<i32>)> {
        let topic = Uuid::from_u128(7);
        let topic_partitions: Vec<TopicIdPartition> = (0..partitions).map(|partition| (topic, partition)).collect();
        let old = |(id, partitions): &(&str, &[i32])| {
            ((*id).to_owned(), Partitions::from([(topic, partitions.iter().copied().collect())]))
        };
        let previous = previous.iter().map(old).collect();
        let row = |(id, topic_partitions): (&str, OrderedSet<TopicIdPartition>)| {
            (id.to_owned(), topic_partitions.into_iter().map(|(_, p)| p).collect())
        };
        distribute(members, &topic_partitions, &previous).into_iter().map(row).collect()
    }

    #[test]
    fn partitions_are_assigned_evenly() {
        let expected = |rows: &[(&str, &[i32])]| -> Vec<(String, Vec<i32>)> {
            rows.iter().map(|(id, partitions)| ((*id).to_owned(), partitions.to_vec())).collect()
        };
        assert_eq!(assignments(&["a"], 3, &[]), expected(&[("a", &[0, 1, 2])]));
        assert_eq!(assignments(&["a", "b"], 2, &[]), expected(&[("a", &[0]), ("b", &[1])]));
        // With more members than partitions, several members share a partition.
        assert_eq!(assignments(&["a", "b", "c"], 1, &[]), expected(&[("a", &[0]), ("b", &[0]), ("c", &[0])]));
        // A new member takes partitions from a member that is over its quota.
        assert_eq!(assignments(&["a", "b"], 2, &[("b", &[0, 1])]), expected(&[("a", &[1]), ("b", &[0])]));
    }
}
