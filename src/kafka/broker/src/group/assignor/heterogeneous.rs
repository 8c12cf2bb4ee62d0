//! The uniform assignor for members with different subscriptions (`UniformHeterogeneousAssignmentBuilder`).
//!
//! A partition moves only if that reduces the load difference between its old and new owner.

use super::{GroupSpec, Partitions};
use ottla_collections::{OrderedMap, OrderedSet, StableSort};
use ottla_wire::Uuid;
use std::cmp::Reverse;

/// The maximum number of balancing rounds. Overlapping subscriptions can be slow to converge, so Kafka also has a limit.
const ROUNDS: usize = 16;

/// An assignment in progress. Members are indexed in member ID order.
struct Balance<'a> {
    spec: &'a GroupSpec,
    subscribers: OrderedMap<Uuid, Vec<usize>>,
    owners: OrderedMap<Uuid, Vec<Option<usize>>>,
    loads: Vec<usize>,
}

pub(super) fn assign(spec: &GroupSpec) -> OrderedMap<String, Partitions> {
    let mut balance = Balance::new(spec);
    let topics = balance.topics_in_order();
    for topic in &topics {
        balance.assign_unowned(*topic);
    }
    for _ in 0..ROUNDS {
        // Use `count` rather than `any`, so that every topic is balanced in each round.
        let moved = topics.iter().filter(|topic| balance.balance_topic(**topic)).count();
        if moved == 0 {
            break;
        }
    }
    balance.target()
}

impl Balance<'_> {
    /// Starts from the previous assignment, limited to topics that each member still subscribes to.
    fn new(spec: &GroupSpec) -> Balance<'_> {
        let mut subscribers: OrderedMap<Uuid, Vec<usize>> = OrderedMap::new();
        let mut owners: OrderedMap<Uuid, Vec<Option<usize>>> =
            spec.counts.iter().map(|(topic, count)| (*topic, vec![None; *count as usize])).collect();
        let mut loads = vec![0; spec.members.len()];
        for (index, member) in spec.members.values().enumerate() {
            for topic in &member.topics {
                subscribers.entry(*topic).or_default().push(index);
                let Some(owners) = owners.get_mut(topic) else { continue };
                for partition in member.previous_assignment.get(topic).into_iter().flatten() {
                    if let Some(owner) = owners.get_mut(*partition as usize).filter(|owner| owner.is_none()) {
                        *owner = Some(index);
                        loads[index] += 1;
                    }
                }
            }
        }
        Balance { spec, subscribers, owners, loads }
    }

    /// Sorts topics by most partitions per subscriber, then by fewest subscribers.
    fn topics_in_order(&self) -> Vec<Uuid> {
        let mut topics: Vec<(&Uuid, usize)> =
            self.subscribers.iter().map(|(topic, subscribers)| (topic, subscribers.len())).collect();
        topics.stable_sort_by(|(a, count_a), (b, count_b)| {
            // Cross-multiply to avoid fractions.
            let (left, right) = (self.spec.count(**a) as usize * count_b, self.spec.count(**b) as usize * count_a);
            Reverse(left).cmp(&Reverse(right)).then(count_a.cmp(count_b)).then(a.cmp(b))
        });
        topics.into_iter().map(|(topic, _)| *topic).collect()
    }

    fn least_loaded(&self, topic: Uuid) -> Option<usize> {
        self.subscribers.get(&topic)?.iter().copied().min_by_key(|subscriber| (self.loads[*subscriber], *subscriber))
    }

    fn assign_unowned(&mut self, topic: Uuid) {
        let unassigned: OrderedSet<usize> =
            (0..self.owners[&topic].len()).filter(|p| self.owners[&topic][*p].is_none()).collect();
        for partition in unassigned {
            if let Some(subscriber) = self.least_loaded(topic) {
                self.assign_partition(topic, partition, subscriber);
            }
        }
    }

    fn assign_partition(&mut self, topic: Uuid, partition: usize, subscriber: usize) {
        let Some(owner) = self.owners.get_mut(&topic).and_then(|owners| owners.get_mut(partition)) else { return };
        if let Some(before) = owner.replace(subscriber) {
            self.loads[before] -= 1;
        }
        self.loads[subscriber] += 1;
    }

    /// Moves a topic's partitions from the most loaded to the least loaded subscriber. Returns whether any moved.
    fn balance_topic(&mut self, topic: Uuid) -> bool {
        let mut moved = false;
        while let Some(min) = self.least_loaded(topic) {
            let owned =
                self.owners[&topic].iter().enumerate().filter_map(|(partition, owner)| Some((partition, (*owner)?)));
            let Some((partition, max)) =
                owned.max_by_key(|(partition, owner)| (self.loads[*owner], *owner, *partition))
            else {
                break;
            };
            if self.loads[max] <= self.loads[min] + 1 {
                break;
            }
            self.assign_partition(topic, partition, min);
            moved = true;
        }
        moved
    }

    fn target(&self) -> OrderedMap<String, Partitions> {
        let ids: Vec<&String> = self.spec.members.keys().collect();
        let mut target: OrderedMap<String, Partitions> =
            ids.iter().map(|id| ((*id).clone(), Partitions::new())).collect();
        for (topic, owners) in &self.owners {
            for (partition, owner) in owners.iter().enumerate() {
                let assigned = owner.and_then(|owner| target.get_mut(ids[owner]));
                assigned.map(|assigned| assigned.entry(*topic).or_default().insert(partition as i32));
            }
        }
        target
    }
}
