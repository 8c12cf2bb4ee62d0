//! Tracks which of a share group's partitions have state in a share coordinator (`ShareGroupStatePartitionMetadataInfo`). Only
//! initialized partitions are assigned.

use crate::{group::TopicLookup, replica::TopicIdPartition};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::Uuid;
use std::collections::BTreeSet;

/// A topic's name and a set of its partitions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Topic {
    pub(crate) name: String,
    pub(crate) partitions: BTreeSet<i32>,
}

/// Partitions by topic ID.
pub(crate) type Topics = OrderedMap<Uuid, Topic>;

/// The partitions whose state is initializing, initialized or being deleted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct States {
    pub(crate) initializing: Topics,
    pub(crate) initialized: Topics,
    /// Names of topics whose states are being deleted.
    pub(crate) deleting: OrderedMap<Uuid, String>,
}

fn has(topics: &Topics, topic_partition: TopicIdPartition) -> bool {
    topics.get(&topic_partition.0).is_some_and(|topic| topic.partitions.contains(&topic_partition.1))
}

fn add(topics: &mut Topics, topic_partition: TopicIdPartition, name: &str) {
    let topic =
        topics.entry(topic_partition.0).or_insert_with(|| Topic { name: name.to_owned(), partitions: BTreeSet::new() });
    topic.partitions.insert(topic_partition.1);
}

fn take(topics: &mut Topics, topic_partition: TopicIdPartition) {
    if let Some(topic) = topics.get_mut(&topic_partition.0) {
        topic.partitions.remove(&topic_partition.1);
        if topic.partitions.is_empty() {
            topics.remove(&topic_partition.0);
        }
    }
}

/// All partitions of these topics.
pub(crate) fn topic_partitions(topics: &Topics) -> impl Iterator<Item = TopicIdPartition> {
    topics.iter().flat_map(|(id, topic)| topic.partitions.iter().map(|partition| (*id, *partition)))
}

impl States {
    /// The partitions of these topics that have no state yet. With `retries`, includes those still initializing
    /// (`subscribedTopicsChangeMap`).
    pub(crate) fn missing(&self, topics: &BTreeSet<String>, lookup: &dyn TopicLookup, retries: bool) -> Topics {
        let mut missing = Topics::new();
        for (name, id) in topics.iter().filter_map(|name| Some((name, lookup.topic_id(name)?))) {
            for topic_partition in (0..lookup.partition_count(id)).map(|partition| (id, partition)) {
                if !has(&self.initialized, topic_partition) && (retries || !has(&self.initializing, topic_partition)) {
                    add(&mut missing, topic_partition, name);
                }
            }
        }
        missing
    }

    /// Marks partitions as initializing.
    pub(crate) fn begin(&mut self, topics: &Topics) {
        for topic_partition in topic_partitions(topics) {
            add(
                &mut self.initializing,
                topic_partition,
                topics.get(&topic_partition.0).map_or("", |topic| &topic.name),
            );
            self.deleting.remove(&topic_partition.0);
        }
    }

    /// Ends initialization, and marks the partitions as initialized if it succeeded.
    pub(crate) fn end(&mut self, partitions: impl IntoIterator<Item = TopicIdPartition>, succeeded: bool) {
        for topic_partition in partitions {
            let name = self.initializing.get(&topic_partition.0).map(|topic| topic.name.clone());
            take(&mut self.initializing, topic_partition);
            if let Some(name) = name.filter(|_| succeeded) {
                add(&mut self.initialized, topic_partition, &name);
            }
        }
    }

    /// Marks all state for deletion and returns the partitions that may have any (`shareGroupBuildPartitionDeleteRequest`).
    pub(crate) fn delete_all(&mut self, lookup: &dyn TopicLookup) -> Vec<TopicIdPartition> {
        let mut removed: OrderedSet<TopicIdPartition> =
            topic_partitions(&self.initialized).chain(topic_partitions(&self.initializing)).collect();
        for topic in self.deleting.keys() {
            removed.extend((0..lookup.partition_count(*topic)).map(|partition| (*topic, partition)));
        }
        let topics = self.initialized.iter().chain(&self.initializing);
        let mut deleting: OrderedMap<Uuid, String> = topics.map(|(id, topic)| (*id, topic.name.clone())).collect();
        deleting
            .extend(std::mem::take(&mut self.deleting).into_iter().filter(|(id, _)| lookup.partition_count(*id) > 0));
        *self = States { deleting, ..States::default() };
        removed.into_iter().collect()
    }

    /// Removes deleted topics (`maybeCleanupShareGroupState`).
    pub(crate) fn retain(&mut self, exists: impl Fn(Uuid) -> bool) {
        self.initializing.retain(|id, _| exists(*id));
        self.initialized.retain(|id, _| exists(*id));
        self.deleting.retain(|id, _| exists(*id));
    }
}
