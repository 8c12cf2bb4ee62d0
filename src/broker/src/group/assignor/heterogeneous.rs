//! Balance among members that read different topics (`UniformHeterogeneousAssignmentBuilder`). Serves `assignor`; invariant: a partition
//! moves only if that brings its old and its new member closer together.

use super::{GroupSpec, Partitions};
use ottla_wire::Uuid;
use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

/// Overlapping subscriptions can take long to settle; Kafka stops here, too.
const ROUNDS: usize = 16;

/// Members by number, in the order of their ids.
struct Balance<'a> {
    spec: &'a GroupSpec,
    readers: BTreeMap<Uuid, Vec<usize>>,
    owners: BTreeMap<Uuid, Vec<Option<usize>>>,
    loads: Vec<usize>,
}

pub(super) fn assign(spec: &GroupSpec) -> BTreeMap<String, Partitions> {
    let mut balance = Balance::new(spec);
    let topics = balance.topics_in_order();
    for topic in &topics {
        balance.give_free(*topic);
    }
    for _ in 0..ROUNDS {
        // All topics have to be tried, not only those before the first that moved.
        let moved = topics.iter().filter(|topic| balance.even_out(**topic)).count();
        if moved == 0 {
            break;
        }
    }
    balance.target()
}

impl Balance<'_> {
    /// Everybody keeps what it still reads.
    fn new(spec: &GroupSpec) -> Balance<'_> {
        let mut readers: BTreeMap<Uuid, Vec<usize>> = BTreeMap::new();
        let mut owners: BTreeMap<Uuid, Vec<Option<usize>>> =
            spec.counts.iter().map(|(topic, count)| (*topic, vec![None; *count as usize])).collect();
        let mut loads = vec![0; spec.members.len()];
        for (index, member) in spec.members.values().enumerate() {
            for topic in &member.topics {
                readers.entry(*topic).or_default().push(index);
                let Some(owners) = owners.get_mut(topic) else { continue };
                for partition in member.had.get(topic).into_iter().flatten() {
                    if let Some(owner) = owners.get_mut(*partition as usize).filter(|owner| owner.is_none()) {
                        *owner = Some(index);
                        loads[index] += 1;
                    }
                }
            }
        }
        Balance { spec, readers, owners, loads }
    }

    /// Most partitions a reader first, then those with fewer readers.
    fn topics_in_order(&self) -> Vec<Uuid> {
        let mut topics: Vec<(&Uuid, usize)> =
            self.readers.iter().map(|(topic, readers)| (topic, readers.len())).collect();
        topics.sort_by(|(a, of_a), (b, of_b)| {
            // Compared crosswise: no fractions.
            let (left, right) = (self.spec.count(**a) as usize * of_b, self.spec.count(**b) as usize * of_a);
            Reverse(left).cmp(&Reverse(right)).then(of_a.cmp(of_b)).then(a.cmp(b))
        });
        topics.into_iter().map(|(topic, _)| *topic).collect()
    }

    fn least_loaded(&self, topic: Uuid) -> Option<usize> {
        self.readers.get(&topic)?.iter().copied().min_by_key(|reader| (self.loads[*reader], *reader))
    }

    fn give_free(&mut self, topic: Uuid) {
        let free: BTreeSet<usize> =
            (0..self.owners[&topic].len()).filter(|p| self.owners[&topic][*p].is_none()).collect();
        for partition in free {
            if let Some(reader) = self.least_loaded(topic) {
                self.give(topic, partition, reader);
            }
        }
    }

    fn give(&mut self, topic: Uuid, partition: usize, reader: usize) {
        let Some(owner) = self.owners.get_mut(&topic).and_then(|owners| owners.get_mut(partition)) else { return };
        if let Some(before) = owner.replace(reader) {
            self.loads[before] -= 1;
        }
        self.loads[reader] += 1;
    }

    /// Moves partitions of a topic from who has most to who has least; whether any moved.
    fn even_out(&mut self, topic: Uuid) -> bool {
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
            self.give(topic, partition, min);
            moved = true;
        }
        moved
    }

    fn target(&self) -> BTreeMap<String, Partitions> {
        let ids: Vec<&String> = self.spec.members.keys().collect();
        let mut target: BTreeMap<String, Partitions> =
            ids.iter().map(|id| ((*id).clone(), Partitions::new())).collect();
        for (topic, owners) in &self.owners {
            for (partition, owner) in owners.iter().enumerate() {
                let given = owner.and_then(|owner| target.get_mut(ids[owner]));
                given.map(|given| given.entry(*topic).or_default().insert(partition as i32));
            }
        }
        target
    }
}
