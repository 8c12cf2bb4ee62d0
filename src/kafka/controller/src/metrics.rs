//! The controller's metrics (`kafka.controller`), for KRaft and for the ZooKeeper controller.

use crate::{MetadataImage, MetadataRecord, Meter};

/// The current values of a controller's metrics.
#[derive(Clone, Copy, Debug)]
pub struct ControllerMetrics {
    /// Whether this is the active controller.
    pub is_active: bool,
    /// The number of unfenced brokers.
    pub active_brokers: u64,
    /// The number of fenced brokers.
    pub fenced_brokers: u64,
    /// The number of topics in the cluster.
    pub topics: u64,
    /// The number of partitions in the cluster.
    pub partitions: u64,
    /// The number of partitions without a leader.
    pub offline_partitions: u64,
    /// The number of partitions whose leader is not the preferred replica.
    pub imbalanced_partitions: u64,
    /// The count and rate of unclean leader elections.
    pub unclean_elections: Meter,
}

impl ControllerMetrics {
    /// Computes the metrics from a metadata image. In ZooKeeper mode, a broker that is not the controller passes `None`, and
    /// its gauges are zero.
    pub fn new(is_active: bool, image: Option<&MetadataImage>, unclean_elections: Meter) -> ControllerMetrics {
        let brokers = || image.into_iter().flat_map(|image| image.brokers().values());
        let partitions = image.map(MetadataImage::partition_counts).unwrap_or_default();
        ControllerMetrics {
            is_active,
            active_brokers: brokers().filter(|broker| !broker.fenced).count() as u64,
            fenced_brokers: brokers().filter(|broker| broker.fenced).count() as u64,
            topics: image.map_or(0, |image| image.topic_ids().len() as u64),
            partitions: partitions.all,
            offline_partitions: partitions.offline,
            imbalanced_partitions: partitions.imbalanced,
            unclean_elections,
        }
    }
}

/// Whether a record elects a leader from outside the ISR and the eligible leader replicas, other than by completing a
/// reassignment. `image` is the state before the record.
pub fn is_unclean_election(image: &MetadataImage, record: &MetadataRecord) -> bool {
    let MetadataRecord::PartitionChange(change) = record else { return false };
    let Some(before) = image.partition_by_id(change.topic_id, change.partition_id) else { return false };
    // A reassignment may add a replica to the ISR and elect it in one record.
    let was_added = before.has_leader() && before.adding.contains(&change.leader);
    change.leader >= 0 && !before.isr.contains(&change.leader) && !before.elr.contains(&change.leader) && !was_added
}
