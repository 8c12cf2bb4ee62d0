//! The uniform assignor for members with identical subscriptions (`UniformHomogeneousAssignmentBuilder`).
//!
//! Partition counts differ by at most one, and each member keeps its previous partitions up to its quota.

use super::{GroupSpec, Partitions};
use ottla_wire::Uuid;
use std::collections::{BTreeMap, BTreeSet};

pub(super) fn assign(spec: &GroupSpec) -> BTreeMap<String, Partitions> {
    let Some(topics) = spec.members.values().next().map(|m| &m.topics).filter(|topics| !topics.is_empty()) else {
        return BTreeMap::new();
    };
    let all: Vec<(Uuid, i32)> = topics.iter().flat_map(|t| (0..spec.count(*t)).map(move |p| (*t, p))).collect();
    let had: BTreeSet<(Uuid, i32)> = spec.members.values().flat_map(|m| places(&m.had)).collect();
    let mut free: Vec<(Uuid, i32)> = all.iter().filter(|place| !had.contains(*place)).copied().collect();
    let quota = all.len() / spec.members.len();
    // The number of members that get an extra partition.
    let mut extras = all.len() % spec.members.len();
    let (mut target, mut unfilled) = (BTreeMap::new(), Vec::new());
    for (index, (id, member)) in spec.members.iter().enumerate() {
        let mut takes_extra = extras > 0;
        let mut room = quota + usize::from(takes_extra);
        let mut kept = Partitions::new();
        for (topic, partition) in places(&member.had).filter(|(t, p)| topics.contains(t) && *p < spec.count(*t)) {
            if room > 0 {
                room -= 1;
                kept.entry(topic).or_default().insert(partition);
            } else {
                free.push((topic, partition));
            }
        }
        // A member below its quota leaves the extra partition to later members, unless they all have to take one.
        if room > 0 && takes_extra && spec.members.len() - index > extras {
            room -= 1;
            takes_extra = false;
        }
        extras -= usize::from(takes_extra);
        unfilled.push((id, room));
        target.insert(id.clone(), kept);
    }
    let mut free = free.into_iter();
    for (id, room) in unfilled {
        let given = target.entry(id.clone()).or_default();
        for (topic, partition) in free.by_ref().take(room) {
            given.entry(topic).or_default().insert(partition);
        }
    }
    target
}

fn places(all: &Partitions) -> impl Iterator<Item = (Uuid, i32)> {
    all.iter().flat_map(|(topic, partitions)| partitions.iter().map(move |p| (*topic, *p)))
}
