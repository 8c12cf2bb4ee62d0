//! Offsets that clients older than Kafka 0.8.2 store in ZooKeeper, through version 0 of `OffsetCommit` and
//! `OffsetFetch` (`KafkaApis.handleOffsetCommitRequest`, `fetchOffsetsFromZooKeeper`).
//!
//! They are independent of the offsets that the group coordinator stores.

use crate::{connections::RequestId, node::Broker};
use ottla_controller::znodes::Write;
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind,
    messages::{
        OffsetCommitRequest, OffsetCommitResponse, OffsetFetchRequest, OffsetFetchResponse,
        offset_commit_response::{OffsetCommitResponsePartition, OffsetCommitResponseTopic},
        offset_fetch_response::{OffsetFetchResponsePartition, OffsetFetchResponseTopic},
    },
    str_bytes,
};
use ottla_world::Context;
use ottla_zookeeper::Request as ZkRequest;

/// The path of the znode that stores a group's offset for a partition (`ConsumerOffset.path`).
fn path_of(group: &str, topic: &str, partition: i32) -> String {
    format!("/consumers/{group}/offsets/{topic}/{partition}")
}

impl Broker {
    /// Writes each offset to its own znode. The offset metadata is not stored.
    pub(crate) fn commit_in_zookeeper(&mut self, cx: &mut Context<'_>, id: RequestId, request: OffsetCommitRequest) {
        let max_metadata_bytes = self.config.number("offset.metadata.max.bytes");
        let mut zk_requests = Vec::new();
        let topics = request.topics.iter().map(|topic| {
            let rows = topic.partitions.iter().map(|row| {
                let metadata_bytes = row.committed_metadata.as_ref().map_or(0, |text| text.len() as u64);
                let error = if self.image.partition(&topic.name, row.partition_index).is_none() {
                    ErrorCode::UnknownTopicOrPartition
                } else if metadata_bytes > max_metadata_bytes {
                    ErrorCode::OffsetMetadataTooLarge
                } else {
                    let path = path_of(&request.group_id, &topic.name, row.partition_index);
                    zk_requests.push(super::to_zk_request(Write::Put { path, data: row.committed_offset.to_string() }));
                    ErrorCode::None
                };
                let result = OffsetCommitResponsePartition::default().with_partition_index(row.partition_index);
                result.with_error_code(error.code())
            });
            OffsetCommitResponseTopic::default().with_name(topic.name.clone()).with_partitions(rows.collect())
        });
        let response = OffsetCommitResponse::default().with_topics(topics.collect());
        self.begin_offsets(cx.now(), id, request.into(), response.into(), zk_requests);
    }

    /// Reads offsets from ZooKeeper. A partition without one gets `UNKNOWN_TOPIC_OR_PARTITION`.
    pub(crate) fn fetch_from_zookeeper(&mut self, cx: &mut Context<'_>, id: RequestId, request: OffsetFetchRequest) {
        let mut zk_requests = Vec::new();
        let topics = request.topics.iter().flatten().map(|topic| {
            let rows = topic.partition_indexes.iter().map(|index| {
                if self.image.partition(&topic.name, *index).is_some() {
                    zk_requests.push(ZkRequest::get(path_of(&request.group_id, &topic.name, *index), false));
                }
                OffsetFetchResponsePartition::default()
                    .with_partition_index(*index)
                    .with_committed_offset(-1)
                    .with_metadata(Some(str_bytes("")))
                    .with_error_code(ErrorCode::UnknownTopicOrPartition.code())
            });
            OffsetFetchResponseTopic::default().with_name(topic.name.clone()).with_partitions(rows.collect())
        });
        let response = OffsetFetchResponse::default().with_topics(topics.collect());
        self.begin_offsets(cx.now(), id, request.into(), response.into(), zk_requests);
    }
}

/// Copies the offset from a znode into the response.
pub(super) fn fill_offset(request: &RequestKind, response: &mut ResponseKind, path: &str, data: &[u8]) {
    let (RequestKind::OffsetFetch(request), ResponseKind::OffsetFetch(response)) = (request, response) else { return };
    let offset = std::str::from_utf8(data).ok().and_then(|text| text.trim().parse().ok());
    for topic in &mut response.topics {
        let matches_path = |row: &&mut OffsetFetchResponsePartition| {
            path_of(&request.group_id, &topic.name, row.partition_index) == path
        };
        if let (Some(row), Some(offset)) = (topic.partitions.iter_mut().find(matches_path), offset) {
            (row.committed_offset, row.error_code) = (offset, ErrorCode::None.code());
        }
    }
}

/// Builds the error response for an offset request that failed.
pub(super) fn error_response(response: &ResponseKind, error: ErrorCode) -> Option<ResponseKind> {
    let mut response = response.clone();
    let codes: Vec<&mut i16> = match &mut response {
        ResponseKind::OffsetCommit(body) => {
            body.topics.iter_mut().flat_map(|topic| &mut topic.partitions).map(|row| &mut row.error_code).collect()
        }
        ResponseKind::OffsetFetch(body) => {
            body.topics.iter_mut().flat_map(|topic| &mut topic.partitions).map(|row| &mut row.error_code).collect()
        }
        _ => return None,
    };
    codes.into_iter().filter(|code| **code == 0).for_each(|code| *code = error.code());
    Some(response)
}
