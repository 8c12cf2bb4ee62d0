//! The topics, groups and members that requests and responses are about.

use ottla_controller::MetadataImage;
use ottla_wire::{ApiKey, ErrorCode, RequestKind, ResponseKind, StrBytes, Uuid};

/// The APIs whose requests can have a fault.
pub const CLIENT_APIS: &[ApiKey] = {
    use ApiKey::*;
    &[
        Produce,
        Fetch,
        ListOffsets,
        Metadata,
        FindCoordinator,
        JoinGroup,
        SyncGroup,
        Heartbeat,
        LeaveGroup,
        ConsumerGroupHeartbeat,
        OffsetCommit,
        OffsetFetch,
        InitProducerId,
        AddPartitionsToTxn,
        AddOffsetsToTxn,
        TxnOffsetCommit,
        EndTxn,
        ShareGroupHeartbeat,
        ShareFetch,
        ShareAcknowledge,
        CreateTopics,
        DeleteTopics,
    ]
};

/// The first AddPartitionsToTxn version that brokers send.
const BROKERS_VERSION: i16 = 4;

/// Whether a fault for this API can be limited to a topic.
pub fn names_topic(api: ApiKey) -> bool {
    use ApiKey::*;
    matches!(api, Produce | Fetch | ListOffsets | Metadata | OffsetCommit | TxnOffsetCommit | CreateTopics)
}

/// Whether a fault for this API can be limited to a group.
pub fn names_group(api: ApiKey) -> bool {
    use ApiKey::*;
    matches!(api, FindCoordinator | JoinGroup | SyncGroup | Heartbeat | LeaveGroup | ConsumerGroupHeartbeat)
        || matches!(api, OffsetCommit | OffsetFetch | AddOffsetsToTxn | TxnOffsetCommit)
        || matches!(api, ShareGroupHeartbeat | ShareFetch | ShareAcknowledge)
}

pub(super) fn is_from_broker(version: i16, request: &RequestKind) -> bool {
    crate::RequestType::for_fetch(request) == Some(crate::RequestType::FetchFollower)
        || matches!(request, RequestKind::ListOffsets(request) if request.replica_id.0 >= 0)
        || (matches!(request, RequestKind::AddPartitionsToTxn(_)) && version >= BROKERS_VERSION)
}

/// Newer versions of a message have only the topic's ID.
fn name_of<'a>(image: &'a MetadataImage, name: &'a str, id: Uuid) -> &'a str {
    image.topic_by_id(id).map_or(name, |topic| &topic.name)
}

pub(super) fn has_topic(image: &MetadataImage, request: &RequestKind, topic: &str) -> bool {
    let is_match = |name: &str, id| name_of(image, name, id) == topic;
    match request {
        RequestKind::Produce(r) => r.topic_data.iter().any(|row| is_match(&row.name, row.topic_id)),
        RequestKind::Fetch(r) => r.topics.iter().any(|row| is_match(&row.topic, row.topic_id)),
        RequestKind::Metadata(r) => {
            r.topics.iter().flatten().any(|row| is_match(row.name.as_ref().map_or("", |name| name), row.topic_id))
        }
        RequestKind::ListOffsets(r) => r.topics.iter().any(|row| row.name.as_str() == topic),
        RequestKind::OffsetCommit(r) => r.topics.iter().any(|row| row.name.as_str() == topic),
        RequestKind::TxnOffsetCommit(r) => r.topics.iter().any(|row| row.name.as_str() == topic),
        RequestKind::CreateTopics(r) => r.topics.iter().any(|row| row.name.as_str() == topic),
        _ => false,
    }
}

pub(super) fn has_group(request: &RequestKind, group: &str) -> bool {
    let is_match = |id: &StrBytes| id.as_str() == group;
    match request {
        RequestKind::FindCoordinator(r) => {
            r.key_type == 0 && (is_match(&r.key) || r.coordinator_keys.iter().any(is_match))
        }
        RequestKind::OffsetFetch(r) => is_match(&r.group_id) || r.groups.iter().any(|row| is_match(&row.group_id)),
        RequestKind::ShareFetch(r) => r.group_id.as_deref().is_some_and(is_match),
        RequestKind::ShareAcknowledge(r) => r.group_id.as_deref().is_some_and(is_match),
        RequestKind::ShareGroupHeartbeat(r) => is_match(&r.group_id),
        RequestKind::JoinGroup(r) => is_match(&r.group_id),
        RequestKind::LeaveGroup(r) => is_match(&r.group_id),
        RequestKind::AddOffsetsToTxn(r) => is_match(&r.group_id),
        RequestKind::TxnOffsetCommit(r) => is_match(&r.group_id),
        RequestKind::ConsumerGroupHeartbeat(r) => is_match(&r.group_id),
        _ => member(request).is_some_and(|(id, _)| id == group),
    }
}

/// The group and member ID of a request that only a current member may send.
pub(super) fn member(request: &RequestKind) -> Option<(&str, &str)> {
    Some(match request {
        RequestKind::OffsetCommit(r) => (&r.group_id, &r.member_id),
        RequestKind::Heartbeat(r) => (&r.group_id, &r.member_id),
        RequestKind::SyncGroup(r) => (&r.group_id, &r.member_id),
        RequestKind::ConsumerGroupHeartbeat(r) if r.member_epoch > 0 => (&r.group_id, &r.member_id),
        _ => return None,
    })
}

/// The topics of a response that a fault applies to.
#[derive(Clone, Copy)]
pub(super) struct Topics<'a> {
    pub(super) image: &'a MetadataImage,
    pub(super) only: Option<&'a str>,
}

impl Topics<'_> {
    fn has(self, name: &str, id: Uuid) -> bool {
        self.only.is_none_or(|topic| name_of(self.image, name, id) == topic)
    }

    /// The topic, partition and base offset of the first acknowledged batch.
    pub(super) fn first_stored_batch(self, response: &ResponseKind) -> Option<(String, i32, i64)> {
        let ResponseKind::Produce(response) = response else { return None };
        response.responses.iter().filter(|topic| self.has(&topic.name, topic.topic_id)).find_map(|topic| {
            let row = topic.partition_responses.iter().find(|row| row.error_code == 0)?;
            Some((name_of(self.image, &topic.name, topic.topic_id).to_owned(), row.index, row.base_offset))
        })
    }

    /// Whether a response has a result to lose. A rejected batch and an idle fetch would use up a fault to no effect.
    pub(super) fn has_result(self, response: &ResponseKind) -> bool {
        match response {
            ResponseKind::Produce(_) => self.first_stored_batch(response).is_some(),
            ResponseKind::Fetch(r) => {
                let topics = r.responses.iter().filter(|topic| self.has(&topic.topic, topic.topic_id));
                topics
                    .flat_map(|topic| &topic.partitions)
                    .any(|row| row.records.as_ref().is_some_and(|records| !records.is_empty()))
            }
            _ => true,
        }
    }

    pub(super) fn replace_result(self, version: i16, response: &mut ResponseKind, error: ErrorCode) {
        /// The first FindCoordinator version that has several keys.
        const BATCHED_VERSION: i16 = 4;
        match response {
            // As after a failed wait for the followers, the offsets stay in the response.
            ResponseKind::Produce(r) => {
                let topics = r.responses.iter_mut().filter(|topic| self.has(&topic.name, topic.topic_id));
                let rows = topics.flat_map(|topic| &mut topic.partition_responses).filter(|row| row.error_code == 0);
                rows.for_each(|row| row.error_code = error.code());
            }
            ResponseKind::Fetch(r) => {
                let topics = r.responses.iter_mut().filter(|topic| self.has(&topic.topic, topic.topic_id));
                for row in topics.flat_map(|topic| &mut topic.partitions) {
                    (row.error_code, row.records, row.aborted_transactions) =
                        (error.code(), Some(bytes::Bytes::new()), None);
                    (row.high_watermark, row.last_stable_offset, row.log_start_offset) = (-1, -1, -1);
                }
            }
            ResponseKind::FindCoordinator(r) if version < BATCHED_VERSION => {
                (r.error_code, r.node_id.0, r.host, r.port) = (error.code(), -1, StrBytes::default(), -1);
            }
            ResponseKind::FindCoordinator(r) => {
                for row in &mut r.coordinators {
                    (row.error_code, row.node_id.0, row.host, row.port) = (error.code(), -1, StrBytes::default(), -1);
                }
            }
            _ => {}
        }
    }
}
