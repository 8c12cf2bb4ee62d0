//! Resolves topic IDs in OffsetCommit and OffsetFetch requests, because the group coordinator uses names
//! (`KafkaApis.handleOffsetCommitRequest`). An unknown ID gets an empty name.

use ottla_controller::MetadataImage;
use ottla_wire::{RequestKind, TopicName, Uuid, later::TOPIC_ID, topic_name};

/// The first version of both APIs that uses topic IDs.
const BY_ID: i16 = 10;

/// Fills in each topic's `topic_id` and `name` from the ID in its tagged fields.
pub(crate) fn resolve_topic_names(image: &MetadataImage, version: i16, request: &mut RequestKind) {
    if version < BY_ID {
        return;
    }
    let name = |id: Uuid| image.topic_by_id(id).map_or_else(TopicName::default, |topic| topic_name(&topic.name));
    match request {
        RequestKind::OffsetCommit(request) => {
            for topic in &mut request.topics {
                topic.topic_id = TOPIC_ID.uuid(&topic.unknown_tagged_fields);
                topic.name = name(topic.topic_id);
            }
        }
        RequestKind::OffsetFetch(request) => {
            for topic in request.groups.iter_mut().filter_map(|group| group.topics.as_mut()).flatten() {
                topic.topic_id = TOPIC_ID.uuid(&topic.unknown_tagged_fields);
                topic.name = name(topic.topic_id);
            }
        }
        _ => {}
    }
}
