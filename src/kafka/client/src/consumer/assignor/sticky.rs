//! Kafka's `AbstractStickyAssignor`, without rack awareness. Balances the assignment while moving as few partitions as
//! possible. With equal subscriptions, members' partition counts differ by at most one.

use super::{Assignment, MemberSubscription};
use crate::TopicPartition;
use ottla_collections::{OrderedMap, StableSort};
use ottla_wire::java::hash_map_order;
use std::collections::{BTreeSet, VecDeque};

type Members = OrderedMap<String, MemberSubscription>;
type PartitionCounts = OrderedMap<String, i32>;

pub(super) fn assign(partitions: &PartitionCounts, members: &Members) -> Assignment {
    let subscribed_topics = |m: &MemberSubscription| m.topics.iter().cloned().collect::<BTreeSet<String>>();
    let mut subscriptions = members.values().map(subscribed_topics);
    let first = subscriptions.next().unwrap_or_default();
    let owned = valid_owned_partitions(partitions, members);
    if subscriptions.all(|other| other == first) {
        let subscribed_partitions = all_partitions(partitions, &first);
        constrained_assign(&subscribed_partitions, owned)
    } else {
        general_assign(partitions, members, owned)
    }
}

fn all_partitions(partitions: &PartitionCounts, topics: &BTreeSet<String>) -> Vec<TopicPartition> {
    let known = partitions.iter().filter(|(topic, _)| topics.contains(*topic));
    known.flat_map(|(topic, count)| (0..*count).map(|p| TopicPartition::new(topic.as_str(), p))).collect()
}

/// The owned partitions that each member may keep. If several members claim a partition, the highest generation wins; on a tie,
/// none keeps it (`allSubscriptionsEqual`).
pub(super) fn valid_owned_partitions(partitions: &PartitionCounts, members: &Members) -> Assignment {
    let mut claims: OrderedMap<&TopicPartition, (i32, u32)> = OrderedMap::new();
    for member in members.values() {
        for partition in &member.owned {
            let (max_generation, count) = claims.entry(partition).or_insert((member.generation, 0));
            if member.generation > *max_generation {
                (*max_generation, *count) = (member.generation, 0);
            }
            *count += u32::from(member.generation == *max_generation);
        }
    }
    let owned = |member: &MemberSubscription| {
        let is_valid = |p: &&TopicPartition| {
            let exists = partitions.get(&p.topic).is_some_and(|count| p.partition < *count);
            exists && member.topics.contains(&p.topic) && claims.get(p) == Some(&(member.generation, 1))
        };
        let mut owned: Vec<TopicPartition> = member.owned.iter().filter(is_valid).cloned().collect();
        owned.stable_sort_by(|a, b| (a.partition, &a.topic).cmp(&(b.partition, &b.topic)));
        owned
    };
    members.iter().map(|(id, m)| (id.clone(), owned(m))).collect()
}

/// Assigns partitions when all members have the same subscription (`ConstrainedAssignmentBuilder`).
fn constrained_assign(partitions: &[TopicPartition], owned: Assignment) -> Assignment {
    let members = owned.len().max(1);
    let (min_quota, extra) = (partitions.len() / members, partitions.len() % members);
    let max_quota = min_quota + usize::from(extra > 0);
    let mut at_max_quota = 0;
    let (mut under_min_quota, mut at_min_quota): (Vec<String>, Vec<String>) = (Vec::new(), Vec::new());
    let mut assignment: Assignment = owned.keys().map(|id| (id.clone(), Vec::new())).collect();
    for id in hash_map_order(owned.keys().map(String::as_str)) {
        let previous = &owned[id];
        let retained_count = if previous.len() < min_quota {
            under_min_quota.push(id.to_owned());
            previous.len()
        } else if previous.len() >= max_quota && at_max_quota < extra {
            at_max_quota += 1;
            if at_max_quota == extra {
                at_min_quota.clear();
            }
            max_quota
        } else {
            if at_max_quota < extra {
                at_min_quota.push(id.to_owned());
            }
            min_quota
        };
        assignment.insert(id.to_owned(), previous[..retained_count].to_vec());
    }
    under_min_quota.stable_sort();
    at_min_quota.stable_sort();
    let already_assigned: BTreeSet<TopicPartition> = assignment.values().flatten().cloned().collect();
    let unassigned = partitions.iter().filter(|p| !already_assigned.contains(p)).cloned();
    assign_round_robin(unassigned, &mut assignment, under_min_quota, at_min_quota.into(), min_quota);
    assignment
}

/// Assigns partitions round-robin to members below the minimum quota, then one each to members exactly at it.
fn assign_round_robin(
    unassigned: impl Iterator<Item = TopicPartition>,
    assignment: &mut Assignment,
    mut under_min_quota: Vec<String>,
    mut at_min_quota: VecDeque<String>,
    min_quota: usize,
) {
    let mut next = 0;
    for partition in unassigned {
        if under_min_quota.is_empty() {
            let Some(id) = at_min_quota.pop_front() else { return };
            assignment.entry(id).or_default().push(partition);
            continue;
        }
        next = if next >= under_min_quota.len() { 0 } else { next };
        let assigned = assignment.entry(under_min_quota[next].clone()).or_default();
        assigned.push(partition);
        if assigned.len() == min_quota {
            at_min_quota.push_back(under_min_quota.remove(next));
        } else {
            next += 1;
        }
    }
}

/// Assigns partitions when subscriptions differ (`GeneralAssignmentBuilder`).
fn general_assign(partitions: &PartitionCounts, members: &Members, owned: Assignment) -> Assignment {
    let is_subscribed = |id: &String, p: &TopicPartition| members[id].topics.contains(&p.topic);
    let subscribers = |p: &TopicPartition| members.keys().filter(|id| is_subscribed(id, p)).count();
    let topics: BTreeSet<String> = members.values().flat_map(|m| m.topics.iter().cloned()).collect();
    let mut sorted = all_partitions(partitions, &topics);
    sorted.stable_sort_by_key(|p| (subscribers(p), p.clone()));
    let mut assignment = owned;
    let already_assigned: BTreeSet<TopicPartition> = assignment.values().flatten().cloned().collect();
    for partition in sorted.iter().filter(|p| !already_assigned.contains(p)) {
        let least_loaded =
            members.keys().filter(|id| is_subscribed(id, partition)).min_by_key(|id| (assignment[*id].len(), *id));
        if let Some(assigned) = least_loaded.cloned().and_then(|id| assignment.get_mut(&id)) {
            assigned.push(partition.clone());
        }
    }
    let before = assignment.clone();
    balance(&mut assignment, &sorted, is_subscribed);
    let had_owners = members.values().any(|m| !m.owned.is_empty());
    if had_owners && balance_score(&assignment) >= balance_score(&before) { before } else { assignment }
}

/// Repeatedly moves a partition to a member that has at least two fewer than its owner.
fn balance(
    assignment: &mut Assignment,
    sorted: &[TopicPartition],
    is_subscribed: impl Fn(&String, &TopicPartition) -> bool,
) {
    let mut moved = true;
    while moved {
        moved = false;
        for partition in sorted {
            let Some(owner) =
                assignment.iter().find(|(_, assigned)| assigned.contains(partition)).map(|(id, _)| id.clone())
            else {
                continue;
            };
            let eligible = assignment.iter().filter(|(id, _)| is_subscribed(id, partition));
            let Some((least_loaded, size)) =
                eligible.map(|(id, assigned)| (id.clone(), assigned.len())).min_by_key(|(id, n)| (*n, id.clone()))
            else {
                continue;
            };
            if assignment[&owner].len() < size + 2 {
                continue;
            }
            if let Some(assigned) = assignment.get_mut(&owner) {
                assigned.retain(|p| p != partition);
            }
            assignment.entry(least_loaded).or_default().push(partition.clone());
            moved = true;
        }
    }
}

/// Sums the differences in partition count over all pairs of members. A lower score means a more balanced assignment.
fn balance_score(assignment: &Assignment) -> u64 {
    let sizes: Vec<u64> = assignment.values().map(|assigned| assigned.len() as u64).collect();
    let pairs = sizes.iter().enumerate().flat_map(|(i, a)| sizes[i + 1..].iter().map(move |b| a.abs_diff(*b)));
    pairs.sum()
}
