//! The range assignor (`RangeAssignor`). Each member gets a contiguous range of each topic, which keeps co-partitioned topics
//! together.

use super::{GroupSpec, Partitions};
use ottla_collections::{OrderedMap, StableSort};
use ottla_wire::Uuid;

/// A topic's unassigned partitions.
struct RemainingPartitions {
    next: i32,
    quota: i32,
    extra: i32,
}

/// Assigns ranges to static members first, in instance ID order, and then to dynamic members, in member ID order.
pub(super) fn assign(spec: &GroupSpec) -> OrderedMap<String, Partitions> {
    let mut members: Vec<_> = spec.members.iter().collect();
    members.stable_sort_by_key(|(id, m)| (m.instance_id.is_none(), m.instance_id.as_ref(), *id));
    let rest = |(topic, count): (&Uuid, &i32)| {
        let subscribers = spec.members.values().filter(|m| m.topics.contains(topic)).count().max(1) as i32;
        (*topic, RemainingPartitions { next: 0, quota: count / subscribers, extra: count % subscribers })
    };
    let mut remaining_by_topic: OrderedMap<Uuid, RemainingPartitions> = spec.counts.iter().map(rest).collect();
    let mut target = OrderedMap::new();
    for (id, member) in members {
        let mut assigned = Partitions::new();
        for topic in &member.topics {
            let Some(rest) = remaining_by_topic.get_mut(topic) else { continue };
            let end = rest.next + rest.quota + i32::from(rest.extra > 0);
            rest.extra = (rest.extra - 1).max(0);
            if rest.next < end {
                assigned.insert(*topic, (rest.next..end).collect());
            }
            rest.next = end;
        }
        target.insert(id.clone(), assigned);
    }
    target
}
