//! The group coordinator's read-only view of cluster metadata.

use ottla_controller::{MetadataImage, image::ConfigResource};
use ottla_wire::Uuid;

/// The type id of a group's settings (`ConfigResource.Type.GROUP`).
const GROUP_RESOURCE: i8 = 32;

/// Topics, racks and settings of groups.
pub(crate) trait TopicLookup {
    /// The id of a topic, if there is such a topic.
    fn topic_id(&self, topic: &str) -> Option<Uuid>;
    /// The name of a topic, if there is such a topic.
    fn topic_name(&self, id: Uuid) -> Option<String>;
    /// Whether there is such a partition.
    fn has_partition(&self, topic: &str, partition: i32) -> bool;
    /// How many partitions a topic has; 0 if there is no such topic.
    fn partition_count(&self, id: Uuid) -> i32;
    /// The names of all topics, in order.
    fn topic_names(&self) -> Vec<String>;
    /// The racks of a partition's replicas, in order.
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

    fn topic_names(&self) -> Vec<String> {
        self.topic_ids().keys().cloned().collect()
    }

    fn racks(&self, id: Uuid, partition: i32) -> Vec<String> {
        let replicas = self.partition_by_id(id, partition).map(|state| state.replicas.as_slice()).unwrap_or_default();
        let mut racks: Vec<String> = replicas.iter().filter_map(|id| self.broker(*id)?.rack.clone()).collect();
        racks.sort();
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
