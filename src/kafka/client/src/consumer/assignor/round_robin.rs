//! Kafka's `RoundRobinAssignor`. Assigns partitions to members in turn, skipping members that are not subscribed to the topic.

use super::{Assignment, MemberSubscription, sorted_members};
use crate::TopicPartition;
use ottla_collections::OrderedMap;

pub(super) fn assign(
    partitions: &OrderedMap<String, i32>,
    members: &OrderedMap<String, MemberSubscription>,
) -> Assignment {
    let sorted = sorted_members(members);
    let mut assignment: Assignment = members.keys().map(|id| (id.clone(), Vec::new())).collect();
    let mut next = 0;
    for (topic, count) in partitions {
        if !members.values().any(|m| m.topics.contains(topic)) {
            continue;
        }
        for partition in 0..*count {
            while !members[sorted[next % sorted.len()]].topics.contains(topic) {
                next += 1;
            }
            if let Some(assigned) = assignment.get_mut(sorted[next % sorted.len()]) {
                assigned.push(TopicPartition::new(topic.as_str(), partition));
            }
            next += 1;
        }
    }
    assignment
}
