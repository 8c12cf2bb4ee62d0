//! Kafka's `RangeAssignor`, without rack awareness. Splits each topic into contiguous ranges. With n partitions and m
//! subscribers, the first n mod m subscribers get one extra partition.

use super::{Assignment, MemberSubscription, sorted_members};
use crate::TopicPartition;
use ottla_collections::OrderedMap;

pub(super) fn assign(
    partitions: &OrderedMap<String, i32>,
    members: &OrderedMap<String, MemberSubscription>,
) -> Assignment {
    let sorted = sorted_members(members);
    let mut assignment: Assignment = members.keys().map(|id| (id.clone(), Vec::new())).collect();
    for (topic, count) in partitions {
        let subscribers: Vec<&&String> = sorted.iter().filter(|id| members[**id].topics.contains(topic)).collect();
        let Ok(subscriber_count) = i32::try_from(subscribers.len()) else { continue };
        if subscriber_count == 0 {
            continue;
        }
        let (quota, extra) = (count / subscriber_count, count % subscriber_count);
        let mut next = 0;
        for (index, id) in (0..).zip(subscribers) {
            let range_len = quota + i32::from(index < extra);
            if let Some(assigned) = assignment.get_mut(*id) {
                assigned.extend((next..next + range_len).map(|p| TopicPartition::new(topic.as_str(), p)));
            }
            next += range_len;
        }
    }
    assignment
}
