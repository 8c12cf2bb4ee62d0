//! The views of topics.

use crate::lab::Lab;
use ottla_controller::MetadataImage;
use ottla_view::{PartitionRow, TopicRow};

pub(super) fn rows(lab: &Lab, image: &MetadataImage) -> Vec<TopicRow> {
    let row = |topic: &ottla_controller::image::TopicImage| TopicRow {
        name: topic.name.clone(),
        internal: lab.is_internal_topic(&topic.name),
        partitions: topic
            .partitions
            .iter()
            .map(|(partition, state)| PartitionRow {
                partition: *partition,
                leader: state.has_leader().then_some(state.leader),
                leader_epoch: state.leader_epoch,
                replicas: state.replicas.clone(),
                isr: state.isr.clone(),
                elr: state.elr.clone(),
            })
            .collect(),
    };
    image.topics_by_name().map(row).collect()
}
