//! The controller's metrics (`kafka.controller`), for KRaft and for the ZooKeeper controller.

use crate::{MetadataImage, MetadataRecord, Meter};

/// The current values of a controller's metrics.
#[derive(Clone, Copy, Debug)]
pub struct ControllerMetrics {
    /// Whether this is the active controller.
    pub is_active: bool,
    /// Registered brokers that are not fenced.
    pub active_brokers: u64,
    /// Registered brokers that are fenced.
    pub fenced_brokers: u64,
    /// All topics.
    pub topics: u64,
    /// All partitions.
    pub partitions: u64,
    /// Partitions without a leader.
    pub offline_partitions: u64,
    /// Partitions that their preferred replica does not lead.
    pub imbalanced_partitions: u64,
    /// Elections of a replica that may lack committed records.
    pub unclean_elections: Meter,
}

impl ControllerMetrics {
    /// Counts what an image holds. A broker that is not the ZooKeeper controller has no image, and reports zeros.
    pub fn new(is_active: bool, image: Option<&MetadataImage>, unclean_elections: Meter) -> ControllerMetrics {
        let mut metrics = ControllerMetrics {
            is_active,
            active_brokers: 0,
            fenced_brokers: 0,
            topics: 0,
            partitions: 0,
            offline_partitions: 0,
            imbalanced_partitions: 0,
            unclean_elections,
        };
        let Some(image) = image else { return metrics };
        for broker in image.brokers().values() {
            metrics.active_brokers += u64::from(!broker.fenced);
            metrics.fenced_brokers += u64::from(broker.fenced);
        }
        for topic in image.topics() {
            metrics.topics += 1;
            for partition in topic.partitions.values() {
                metrics.partitions += 1;
                metrics.offline_partitions += u64::from(!partition.has_leader());
                metrics.imbalanced_partitions += u64::from(!partition.has_preferred_leader());
            }
        }
        metrics
    }
}

/// Whether a record elects a leader from outside the ISR and the eligible leader replicas. `image` is the state before it.
pub fn is_unclean_election(image: &MetadataImage, record: &MetadataRecord) -> bool {
    let MetadataRecord::PartitionChange(change) = record else { return false };
    let Some(before) = image.partition_by_id(change.topic_id, change.partition_id) else { return false };
    // A reassignment may add a replica to the ISR and elect it in one record.
    let was_added = before.has_leader() && before.adding.contains(&change.leader);
    change.leader >= 0 && !before.isr.contains(&change.leader) && !before.elr.contains(&change.leader) && !was_added
}
