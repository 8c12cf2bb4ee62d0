//! The topics that a metadata update concerns. A broker visits only their replicas, so that the cost of creating a topic does
//! not grow with the number of topics.

use super::TopicIdPartition;
use ottla_collections::OrderedSet;
use ottla_controller::{
    MetadataImage, MetadataRecord,
    image::{ConfigResource, TopicImage},
};
use ottla_wire::Uuid;
use std::ops::RangeInclusive;

#[derive(Clone, Debug)]
pub(crate) enum Scope {
    All,
    Topics(OrderedSet<Uuid>),
}

impl Scope {
    pub(crate) fn none() -> Scope {
        Scope::Topics(OrderedSet::new())
    }

    /// Widens the scope to what `record` changes. The record must already be applied to `image`.
    pub(crate) fn add(&mut self, record: &MetadataRecord, image: &MetadataImage) {
        let Scope::Topics(topics) = self else { return };
        match record {
            MetadataRecord::Topic(topic) => _ = topics.insert(topic.topic_id),
            MetadataRecord::Partition(partition) => _ = topics.insert(partition.topic_id),
            MetadataRecord::PartitionChange(change) => _ = topics.insert(change.topic_id),
            MetadataRecord::RemoveTopic { topic_id } => _ = topics.insert(*topic_id),
            MetadataRecord::Config(config) => {
                match ConfigResource::from_parts(config.resource_type, &config.resource_name) {
                    ConfigResource::Topic(name) => topics.extend(image.topic(&name).map(|topic| topic.id)),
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
            Scope::Topics(ids) => ids.iter().filter_map(|id| image.topic_by_id(*id)).collect(),
        }
    }

    /// The partitions, as ascending ranges.
    pub(crate) fn ranges(&self) -> Vec<RangeInclusive<TopicIdPartition>> {
        match self {
            Scope::All => vec![(Uuid::nil(), i32::MIN)..=(Uuid::from_u128(u128::MAX), i32::MAX)],
            Scope::Topics(ids) => ids.iter().map(|id| (*id, i32::MIN)..=(*id, i32::MAX)).collect(),
        }
    }
}
