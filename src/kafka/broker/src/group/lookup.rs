//! The group coordinator's read-only view of cluster metadata.

use ottla_collections::StableSort;
use ottla_controller::{MetadataImage, image::ConfigResource};
use ottla_wire::Uuid;

/// The config resource type for groups (`ConfigResource.Type.GROUP`).
const GROUP_RESOURCE: i8 = 32;

/// Looks up topics, replica racks and group configurations.
pub(crate) trait TopicLookup {
    /// The ID of a topic, if it exists.
    fn topic_id(&self, topic: &str) -> Option<Uuid>;
    /// The name of a topic, if it exists.
    fn topic_name(&self, id: Uuid) -> Option<String>;
    /// Whether the partition exists.
    fn has_partition(&self, topic: &str, partition: i32) -> bool;
    /// A topic's partition count, or 0 if the topic does not exist.
    fn partition_count(&self, id: Uuid) -> i32;
    /// The names of the topics that a group's regex subscriptions may match, sorted.
    fn subscribable_topics(&self, group: &str) -> Vec<String>;
    /// The racks of a partition's replicas, sorted by name.
    fn racks(&self, id: Uuid, partition: i32) -> Vec<String>;
    /// The metadata offset.
    fn version(&self) -> i64;
    /// A group-level configuration override.
    fn group_setting(&self, group: &str, key: &str) -> Option<String>;
}

impl TopicLookup for MetadataImage {
    fn topic_id(&self, topic: &str) -> Option<Uuid> {
        self.topic(topic).map(|t| t.id)
    }

    fn topic_name(&self, id: Uuid) -> Option<String> {
        self.topic_by_id(id).map(|t| t.name.clone())
    }

    fn has_partition(&self, topic: &str, partition: i32) -> bool {
        self.partition(topic, partition).is_some()
    }

    fn partition_count(&self, id: Uuid) -> i32 {
        self.topic_by_id(id).map_or(0, |t| t.partitions.len() as i32)
    }

    fn subscribable_topics(&self, _: &str) -> Vec<String> {
        self.topic_ids().keys().cloned().collect()
    }

    fn racks(&self, id: Uuid, partition: i32) -> Vec<String> {
        let replicas = self.partition_by_id(id, partition).map(|state| state.replicas.as_slice()).unwrap_or_default();
        let mut racks: Vec<String> = replicas.iter().filter_map(|id| self.broker(*id)?.rack.clone()).collect();
        racks.stable_sort();
        racks
    }

    fn version(&self) -> i64 {
        self.offset()
    }

    fn group_setting(&self, group: &str, key: &str) -> Option<String> {
        let resource = ConfigResource::Other(GROUP_RESOURCE, group.to_owned());
        self.config(&resource, key).map(str::to_owned)
    }
}
