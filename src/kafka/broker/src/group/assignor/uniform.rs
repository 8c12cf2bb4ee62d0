//! The uniform assignor for members with identical subscriptions (`UniformHomogeneousAssignmentBuilder`).
//!
//! Partition counts differ by at most one, and each member keeps its previous partitions up to its quota.

use super::{GroupSpec, Partitions};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::Uuid;

pub(super) fn assign(spec: &GroupSpec) -> OrderedMap<String, Partitions> {
    let Some(topics) = spec.members.values().next().map(|m| &m.topics).filter(|topics| !topics.is_empty()) else {
        return OrderedMap::new();
    };
    let all_partitions: Vec<(Uuid, i32)> =
        topics.iter().flat_map(|t| (0..spec.count(*t)).map(move |p| (*t, p))).collect();
    let previous_assignment: OrderedSet<(Uuid, i32)> =
        spec.members.values().flat_map(|m| topic_partitions(&m.previous_assignment)).collect();
    let mut unassigned: Vec<(Uuid, i32)> = all_partitions
        .iter()
        .filter(|topic_partition| !previous_assignment.contains(*topic_partition))
        .copied()
        .collect();
    let quota = all_partitions.len() / spec.members.len();
    // The number of members that get an extra partition.
    let mut extras = all_partitions.len() % spec.members.len();
    let (mut target, mut unfilled) = (OrderedMap::new(), Vec::new());
    for (index, (id, member)) in spec.members.iter().enumerate() {
        let mut takes_extra = extras > 0;
        let mut remaining = quota + usize::from(takes_extra);
        let mut retained = Partitions::new();
        for (topic, partition) in
            topic_partitions(&member.previous_assignment).filter(|(t, p)| topics.contains(t) && *p < spec.count(*t))
        {
            if remaining > 0 {
                remaining -= 1;
                retained.entry(topic).or_default().insert(partition);
            } else {
                unassigned.push((topic, partition));
            }
        }
        // A member below its quota leaves the extra partition to later members, unless they all have to take one.
        if remaining > 0 && takes_extra && spec.members.len() - index > extras {
            remaining -= 1;
            takes_extra = false;
        }
        extras -= usize::from(takes_extra);
        unfilled.push((id, remaining));
        target.insert(id.clone(), retained);
    }
    let mut unassigned = unassigned.into_iter();
    for (id, remaining) in unfilled {
        let assigned = target.entry(id.clone()).or_default();
        for (topic, partition) in unassigned.by_ref().take(remaining) {
            assigned.entry(topic).or_default().insert(partition);
        }
    }
    target
}

fn topic_partitions(all_partitions: &Partitions) -> impl Iterator<Item = (Uuid, i32)> {
    all_partitions.iter().flat_map(|(topic, partitions)| partitions.iter().map(move |p| (*topic, *p)))
}
