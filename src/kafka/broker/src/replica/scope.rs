//! The partitions that a metadata update concerns. A broker visits only their replicas, so that the cost of an update does not
//! grow with the number of topics or partitions.

use super::TopicIdPartition;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_controller::{
    MetadataImage, MetadataRecord,
    image::{ConfigResource, PartitionState, TopicImage},
};
use ottla_wire::Uuid;
use std::ops::RangeInclusive;

const ALL_INDEXES: RangeInclusive<i32> = i32::MIN..=i32::MAX;

#[derive(Clone, Debug)]
pub(crate) enum Scope {
    All,
    /// Each topic with the indexes of some partitions, or with `None` for all of them.
    Topics(OrderedMap<Uuid, Option<OrderedSet<i32>>>),
}

impl Scope {
    pub(crate) fn none() -> Scope {
        Scope::Topics(OrderedMap::new())
    }

    /// Widens the scope to what `record` changes. The record must already be applied to `image`.
    pub(crate) fn add(&mut self, record: &MetadataRecord, image: &MetadataImage) {
        let Scope::Topics(topics) = self else { return };
        let mut add_partition = |topic_id, index| {
            if let Some(indexes) = topics.entry(topic_id).or_insert(Some(OrderedSet::new())) {
                indexes.insert(index);
            }
        };
        match record {
            MetadataRecord::Partition(partition) => add_partition(partition.topic_id, partition.partition_id),
            MetadataRecord::PartitionChange(change) => add_partition(change.topic_id, change.partition_id),
            MetadataRecord::Topic(topic) => _ = topics.insert(topic.topic_id, None),
            MetadataRecord::RemoveTopic { topic_id } => _ = topics.insert(*topic_id, None),
            MetadataRecord::Config(config) => {
                match ConfigResource::from_parts(config.resource_type, &config.resource_name) {
                    ConfigResource::Topic(name) => topics.extend(image.topic(&name).map(|topic| (topic.id, None))),
                    _ => *self = Scope::All,
                }
            }
            MetadataRecord::NoOp
            | MetadataRecord::AccessControlEntry { .. }
            | MetadataRecord::RemoveAccessControlEntry { .. } => {}
            _ => *self = Scope::All,
        }
    }

    /// The topics that still exist, by ID.
    pub(crate) fn topics<'a>(&self, image: &'a MetadataImage) -> Vec<&'a TopicImage> {
        match self {
            Scope::All => image.topics().collect(),
            Scope::Topics(topics) => topics.keys().filter_map(|id| image.topic_by_id(*id)).collect(),
        }
    }

    /// The partitions of one of its topics, by index.
    pub(crate) fn partitions<'a>(&self, topic: &'a TopicImage) -> impl Iterator<Item = (&'a i32, &'a PartitionState)> {
        self.indexes(topic.id).into_iter().flat_map(|indexes| topic.partitions.range(indexes))
    }

    /// The partitions, as ascending ranges.
    pub(crate) fn ranges(&self) -> Vec<RangeInclusive<TopicIdPartition>> {
        let Scope::Topics(topics) = self else { return vec![(Uuid::nil(), i32::MIN)..=(Uuid::max(), i32::MAX)] };
        let mut ranges = Vec::new();
        for id in topics.keys() {
            ranges.extend(self.indexes(*id).iter().map(|indexes| (*id, *indexes.start())..=(*id, *indexes.end())));
        }
        ranges
    }

    fn indexes(&self, topic_id: Uuid) -> Vec<RangeInclusive<i32>> {
        match self {
            Scope::Topics(topics) if let Some(Some(indexes)) = topics.get(&topic_id) => {
                indexes.iter().map(|index| *index..=*index).collect()
            }
            _ => vec![ALL_INDEXES],
        }
    }
}
