//! Admin calls that go to partition leaders, such as ListOffsets and DeleteRecords (Kafka's `PartitionLeaderStrategy`). If a
//! leader is unknown or has changed, the lookup is retried.

use super::Admin;
use super::body::VersionedRequest;
use super::call::{Call, CallError, CallKind, CallResult, Target};
use super::cluster::by_topic;
use super::request::{AdminRequest, OffsetSpec};
use super::response::{AdminResponse, ListedOffset};
use crate::{JavaError, TopicPartition};
use ottla_collections::OrderedSet;
use ottla_wire::{
    BrokerId, ErrorCode, RequestKind, ResponseKind,
    messages::delete_records_request::{DeleteRecordsPartition, DeleteRecordsTopic},
    messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic},
    messages::metadata_request::MetadataRequestTopic,
    messages::{DeleteRecordsRequest, ListOffsetsRequest, MetadataRequest, MetadataResponse},
    topic_name,
};
use ottla_world::{Context, Time};
use std::collections::BTreeMap;

const LIST_OFFSETS_LOGGER: &str = "org.apache.kafka.clients.admin.internals.ListOffsetsHandler";
const LEADERS_LOGGER: &str = "org.apache.kafka.clients.admin.internals.PartitionLeaderStrategy";
const DELETE_RECORDS_LOGGER: &str = "org.apache.kafka.clients.admin.internals.DeleteRecordsHandler";

/// Builds the Metadata request that looks up the leaders.
pub(super) fn build_lookup_request(partitions: &[TopicPartition]) -> VersionedRequest {
    let topics = by_topic(partitions).into_keys();
    let topics = topics.map(|name| MetadataRequestTopic::default().with_name(Some(topic_name(name))));
    let body = MetadataRequest::default().with_topics(Some(topics.collect())).with_allow_auto_topic_creation(false);
    (RequestKind::Metadata(body), (4, 13))
}

fn base_name(call: &Call) -> &str {
    call.name.split('(').next().unwrap_or_default()
}

/// The log message and failure reason for a fatal topic error, or `None` if it is not fatal. An unknown topic is fatal only for
/// `listOffsets`.
fn topic_error(error: ErrorCode, topic: &str, lists_offsets: bool) -> Option<(String, String)> {
    match error {
        ErrorCode::None => None,
        ErrorCode::UnknownTopicOrPartition if lists_offsets => Some((
            format!("Received unknown topic error for topic {topic}"),
            format!("because metadata for topic `{topic}` could not be found"),
        )),
        ErrorCode::UnknownTopicOrPartition => None,
        error if error.is_retriable() => None,
        ErrorCode::TopicAuthorizationFailed => Some((
            format!("Received authorization failure for topic {topic} in `Metadata` response"),
            "due to topic authorization failure".to_owned(),
        )),
        ErrorCode::InvalidTopicException => Some((
            format!("Received invalid topic error for topic {topic} in `Metadata` response"),
            format!("due to invalid topic `{topic}`"),
        )),
        _ => Some((
            format!("Received unexpected error for topic {topic} in `Metadata` response"),
            format!("due to unexpected error for topic `{topic}`"),
        )),
    }
}

/// Handles the Metadata response and queues the pending request for each leader.
pub(super) fn handle_lookup_response(
    admin: &mut Admin,
    cx: &mut Context<'_>,
    call: &Call,
    partitions: &[TopicPartition],
    response: &MetadataResponse,
) -> CallResult {
    admin.network.metadata.add_nodes(response);
    let mut by_leader: BTreeMap<i32, Vec<TopicPartition>> = BTreeMap::new();
    let mut to_retry: Vec<TopicPartition> = Vec::new();
    let mut failed: OrderedSet<&str> = OrderedSet::new();
    let operation = call.operation.and_then(|id| admin.operations.get(&id));
    let lists_offsets = matches!(operation.map(|o| &o.request), Some(AdminRequest::ListOffsets { .. }));
    for partition in partitions {
        let topic = response.topics.iter().find(|t| t.name.as_ref().is_some_and(|n| n.as_str() == partition.topic));
        let error = topic.map_or(ErrorCode::UnknownTopicOrPartition, |t| ErrorCode::from_code(t.error_code));
        if let Some((log_message, reason)) = topic_error(error, &partition.topic, lists_offsets) {
            if failed.insert(partition.topic.as_str()) {
                let cause = JavaError::from_error_code(error, None);
                admin.network.log.error(LEADERS_LOGGER, format!("{log_message}\n{cause}"));
            }
            let text = format!("Failed to fetch metadata for partition {partition} {reason}");
            fail_partition(admin, call, partition, JavaError::from_error_code(error, Some(&text)));
            continue;
        }
        let found = topic.and_then(|t| t.partitions.iter().find(|p| p.partition_index == partition.partition));
        match found.map(|p| p.leader_id.0).filter(|id| *id >= 0) {
            Some(leader) => by_leader.entry(leader).or_default().push(partition.clone()),
            None => to_retry.push(partition.clone()),
        }
    }
    let Some(id) = call.operation else { return Ok(()) };
    let request = admin.operations.get(&id).map(|o| &o.request);
    let api = match request {
        Some(AdminRequest::DeleteRecords { .. }) => "DELETE_RECORDS",
        other => other.and_then(super::transactions::api_name).unwrap_or("LIST_OFFSETS"),
    };
    for (leader, partitions) in by_leader {
        let name = format!("{}(api={api})", base_name(call));
        admin.add_call(id, name, Target::Node(leader), CallKind::OnLeader(partitions), Time::ZERO);
    }
    retry_lookup(admin, cx, call, to_retry);
    Ok(())
}

/// Retries the leader lookup after a backoff.
pub(super) fn retry_lookup(admin: &mut Admin, cx: &mut Context<'_>, call: &Call, partitions: Vec<TopicPartition>) {
    let Some(id) = call.operation.filter(|_| !partitions.is_empty()) else { return };
    let Some(operation) = admin.operations.get_mut(&id) else { return };
    operation.tries = operation.tries.saturating_add(1);
    let backoff_ms = admin.retry.delay_ms(cx.rng(), operation.tries);
    let name = format!("{}(api=METADATA)", base_name(call));
    admin.add_call(id, name, Target::Any, CallKind::FindLeaders(partitions), cx.now().plus_millis(backoff_ms));
}

fn fail_partition(admin: &mut Admin, call: &Call, partition: &TopicPartition, error: JavaError) {
    match admin.partial_response(call) {
        Some((_, AdminResponse::Offsets(result_map))) => {
            result_map.insert(partition.clone(), Err(error));
        }
        Some((_, AdminResponse::RecordsDeleted(result_map))) => {
            result_map.insert(partition.clone(), Err(error));
        }
        Some((_, AdminResponse::Producers(result_map))) => {
            result_map.insert(partition.clone(), Err(error));
        }
        Some((_, AdminResponse::TransactionAborted(result_map))) => {
            result_map.insert(partition.clone(), Err(error));
        }
        _ => {}
    }
}

/// Builds the request for a leader.
pub(super) fn build_request(
    request: &AdminRequest,
    partitions: &[TopicPartition],
    timeout_ms: i32,
) -> VersionedRequest {
    let topics = by_topic(partitions).into_iter();
    let key = |topic: &str, partition: i32| TopicPartition::new(topic, partition);
    match request {
        AdminRequest::DeleteRecords { before } => {
            let topics = topics.map(|(topic, list)| {
                let partition = |p: i32| {
                    let offset = before.get(&key(topic, p)).copied().unwrap_or(0);
                    DeleteRecordsPartition::default().with_partition_index(p).with_offset(offset)
                };
                let list = list.into_iter().map(partition).collect();
                DeleteRecordsTopic::default().with_name(topic_name(topic)).with_partitions(list)
            });
            let body = DeleteRecordsRequest::default().with_topics(topics.collect()).with_timeout_ms(timeout_ms);
            (RequestKind::DeleteRecords(body), (0, 2))
        }
        AdminRequest::ListOffsets { partitions: specs, read_committed } => {
            let min_version = specs.values().map(|spec| min_version_for(*spec)).max().unwrap_or(1);
            let topics = topics.map(|(topic, list)| {
                let partition = |p: i32| {
                    let spec = specs.get(&key(topic, p)).copied().unwrap_or(OffsetSpec::Latest);
                    ListOffsetsPartition::default().with_partition_index(p).with_timestamp(spec.timestamp())
                };
                let list = list.into_iter().map(partition).collect();
                ListOffsetsTopic::default().with_name(topic_name(topic)).with_partitions(list)
            });
            let body = ListOffsetsRequest::default()
                .with_replica_id(BrokerId(-1))
                .with_isolation_level(i8::from(*read_committed))
                .with_topics(topics.collect());
            (RequestKind::ListOffsets(body), (min_version.max(2), min_version.max(10)))
        }
        _ => (RequestKind::ListOffsets(ListOffsetsRequest::default()), (1, 10)),
    }
}

/// The lowest ListOffsets version that supports `spec`.
fn min_version_for(spec: OffsetSpec) -> i16 {
    match spec {
        OffsetSpec::Latest | OffsetSpec::Earliest | OffsetSpec::Timestamp(_) => 1,
        OffsetSpec::MaxTimestamp => 7,
        OffsetSpec::EarliestLocal => 8,
        OffsetSpec::LatestTiered => 9,
        OffsetSpec::EarliestPendingUpload => 11,
    }
}

/// Handles a leader's response.
pub(super) fn handle_response(
    admin: &mut Admin,
    cx: &mut Context<'_>,
    call: &Call,
    partitions: &[TopicPartition],
    response: &ResponseKind,
) -> CallResult {
    let mut to_retry: Vec<TopicPartition> = Vec::new();
    for partition in partitions {
        let result = match response {
            ResponseKind::ListOffsets(response) => {
                let topic = response.topics.iter().find(|t| t.name.as_str() == partition.topic);
                let found = topic.and_then(|t| t.partitions.iter().find(|p| p.partition_index == partition.partition));
                found.map(|p| (p.error_code, p.offset, p.timestamp, p.leader_epoch))
            }
            ResponseKind::DeleteRecords(response) => {
                let topic = response.topics.iter().find(|t| t.name.as_str() == partition.topic);
                let found = topic.and_then(|t| t.partitions.iter().find(|p| p.partition_index == partition.partition));
                found.map(|p| (p.error_code, p.low_watermark, -1, -1))
            }
            _ => return Err(CallError::from_code(ErrorCode::UnknownServerError, None)),
        };
        let Some((code, offset, timestamp_ms, epoch)) = result else {
            let text = format!("The response from broker did not contain a result for topic partition {partition}");
            fail_partition(admin, call, partition, JavaError::kafka("ApiException", text));
            continue;
        };
        match ErrorCode::from_code(code) {
            ErrorCode::None => record_offset(admin, call, partition, offset, timestamp_ms, epoch),
            error if error.is_retriable() => to_retry.push(partition.clone()),
            error => {
                let (request, logger) = match response {
                    ResponseKind::ListOffsets(_) => ("ListOffsets", LIST_OFFSETS_LOGGER),
                    _ => ("DeleteRecords", DELETE_RECORDS_LOGGER),
                };
                let name = error.name();
                let is_expected = error == ErrorCode::TopicAuthorizationFailed && logger == DELETE_RECORDS_LOGGER;
                let kind = if is_expected { "an error" } else { "an unexpected error" };
                let text = format!("{request} request for topic partition {partition} failed due to {kind} {name}");
                admin.network.log.error(logger, text);
                fail_partition(admin, call, partition, JavaError::from_error_code(error, None));
            }
        }
    }
    retry_lookup(admin, cx, call, to_retry);
    Ok(())
}

fn record_offset(
    admin: &mut Admin,
    call: &Call,
    partition: &TopicPartition,
    offset: i64,
    timestamp_ms: i64,
    epoch: i32,
) {
    match admin.partial_response(call) {
        Some((_, AdminResponse::Offsets(result_map))) => {
            let leader_epoch = Some(epoch).filter(|epoch| *epoch >= 0);
            result_map.insert(partition.clone(), Ok(ListedOffset { offset, timestamp_ms, leader_epoch }));
        }
        Some((_, AdminResponse::RecordsDeleted(result_map))) => {
            result_map.insert(partition.clone(), Ok(offset));
        }
        _ => {}
    }
}
