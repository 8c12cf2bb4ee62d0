//! Admin calls that list, describe, create and delete topics, and that add partitions.

use super::Admin;
use super::body::VersionedRequest;
use super::call::{Call, CallError, CallKind, CallResult, Operation, Target};
use super::request::{AdminRequest, NewPartitions, NewTopic};
use super::response::{AdminResponse, CreatedTopic, PartitionDescription, TopicDescription, TopicListing};
use crate::JavaError;
use ottla_collections::StableSort;
use ottla_wire::{
    BrokerId, ErrorCode, RequestKind, ResponseKind, Uuid,
    messages::create_partitions_request::{CreatePartitionsAssignment, CreatePartitionsTopic},
    messages::create_topics_request::{CreatableReplicaAssignment, CreatableTopic, CreatableTopicConfig},
    messages::delete_topics_request::DeleteTopicState,
    messages::describe_topic_partitions_request::{Cursor, TopicRequest},
    messages::metadata_request::MetadataRequestTopic,
    messages::metadata_response::MetadataResponseTopic,
    messages::{
        CreatePartitionsRequest, CreateTopicsRequest, DeleteTopicsRequest, DescribeTopicPartitionsRequest,
        DescribeTopicPartitionsResponse, MetadataRequest,
    },
    str_bytes, topic_name,
};

/// The maximum number of partitions per DescribeTopicPartitions response.
const RESPONSE_PARTITION_LIMIT: i32 = 2000;

fn to_broker_ids(brokers: &[i32]) -> Vec<BrokerId> {
    brokers.iter().map(|id| BrokerId(*id)).collect()
}

pub(super) fn from_broker_ids(brokers: &[BrokerId]) -> Vec<i32> {
    brokers.iter().map(|id| id.0).collect()
}

/// Builds the request for a single-request topic operation. Returns `None` for other operations.
pub(super) fn build_request(request: &AdminRequest, timeout_ms: i32) -> Option<VersionedRequest> {
    Some(match request {
        AdminRequest::ListTopics { .. } => {
            (RequestKind::Metadata(MetadataRequest::default().with_topics(None)), (1, 13))
        }
        AdminRequest::DescribeTopicIds { ids } => {
            let topics = ids.iter().map(|id| MetadataRequestTopic::default().with_topic_id(*id).with_name(None));
            let body =
                MetadataRequest::default().with_topics(Some(topics.collect())).with_allow_auto_topic_creation(false);
            (RequestKind::Metadata(body), (12, 13))
        }
        AdminRequest::DescribeTopics { topics } => {
            let topics = topics.iter().map(|name| MetadataRequestTopic::default().with_name(Some(topic_name(name))));
            let body =
                MetadataRequest::default().with_topics(Some(topics.collect())).with_allow_auto_topic_creation(false);
            (RequestKind::Metadata(body), (4, 13))
        }
        AdminRequest::CreateTopics { topics, validate_only } => {
            let body = CreateTopicsRequest::default()
                .with_topics(topics.iter().map(new_topic).collect())
                .with_timeout_ms(timeout_ms)
                .with_validate_only(*validate_only);
            (RequestKind::CreateTopics(body), (4, 7))
        }
        AdminRequest::DeleteTopics { topics } => {
            let state = |name: &String| DeleteTopicState::default().with_name(Some(topic_name(name)));
            let body = DeleteTopicsRequest::default()
                .with_topics(topics.iter().map(state).collect())
                .with_timeout_ms(timeout_ms);
            (RequestKind::DeleteTopics(body), (6, 6))
        }
        AdminRequest::CreatePartitions { topics, validate_only } => {
            let body = CreatePartitionsRequest::default()
                .with_topics(topics.iter().map(|(name, new)| new_partitions(name, new)).collect())
                .with_timeout_ms(timeout_ms)
                .with_validate_only(*validate_only);
            (RequestKind::CreatePartitions(body), (0, 3))
        }
        _ => return None,
    })
}

fn new_topic(topic: &NewTopic) -> CreatableTopic {
    let assignments = topic.assignments.iter().map(|(partition, brokers)| {
        CreatableReplicaAssignment::default().with_partition_index(*partition).with_broker_ids(to_broker_ids(brokers))
    });
    let configs = topic.configs.iter().map(|(name, value)| {
        CreatableTopicConfig::default().with_name(str_bytes(name)).with_value(Some(str_bytes(value)))
    });
    CreatableTopic::default()
        .with_name(topic_name(&topic.name))
        .with_num_partitions(topic.partitions.unwrap_or(-1))
        .with_replication_factor(topic.replication_factor.unwrap_or(-1))
        .with_assignments(assignments.collect())
        .with_configs(configs.collect())
}

fn new_partitions(name: &str, new: &NewPartitions) -> CreatePartitionsTopic {
    let assignments = new.assignments.as_ref().map(|list| {
        list.iter()
            .map(|brokers| CreatePartitionsAssignment::default().with_broker_ids(to_broker_ids(brokers)))
            .collect()
    });
    CreatePartitionsTopic::default()
        .with_name(topic_name(name))
        .with_count(new.total_count)
        .with_assignments(assignments)
}

/// Handles the response to a topic operation. Returns `None` for other operations.
pub(super) fn handle_response(operation: &mut Operation, response: &ResponseKind) -> Option<CallResult> {
    let result = |code: i16, message: Option<&str>| JavaError::from_code(code, message).map_or(Ok(()), Err);
    let Operation { request, pending_response, .. } = operation;
    match (pending_response, response) {
        (AdminResponse::Topics(topics), ResponseKind::Metadata(response)) => {
            let include_internal = matches!(request, AdminRequest::ListTopics { list_internal: true });
            let listed = response.topics.iter().filter(|t| include_internal || !t.is_internal);
            topics.extend(listed.filter_map(|t| {
                let listing = TopicListing { id: t.topic_id, is_internal: t.is_internal };
                Some((t.name.as_ref()?.to_string(), listing))
            }));
        }
        (AdminResponse::TopicDescriptionsById(result_map), ResponseKind::Metadata(response)) => {
            for topic in &response.topics {
                result_map.insert(topic.topic_id, to_topic_description(topic));
            }
        }
        (AdminResponse::TopicDescriptions(result_map), ResponseKind::Metadata(response)) => {
            for topic in &response.topics {
                let name = topic.name.as_ref().map(|name| name.to_string()).unwrap_or_default();
                result_map.insert(name, to_topic_description(topic));
            }
        }
        (AdminResponse::TopicsCreated(result_map), ResponseKind::CreateTopics(response)) => {
            if response.topics.iter().any(|t| t.error_code == ErrorCode::NotController.code()) {
                return Some(Err(CallError::from_code(ErrorCode::NotController, None)));
            }
            for t in &response.topics {
                let created = CreatedTopic {
                    id: t.topic_id,
                    partitions: t.num_partitions,
                    replication_factor: t.replication_factor,
                };
                let outcome = result(t.error_code, t.error_message.as_deref()).map(|()| created);
                result_map.insert(t.name.to_string(), outcome);
            }
        }
        (AdminResponse::TopicsDeleted(result_map), ResponseKind::DeleteTopics(response)) => {
            if response.responses.iter().any(|t| t.error_code == ErrorCode::NotController.code()) {
                return Some(Err(CallError::from_code(ErrorCode::NotController, None)));
            }
            for t in &response.responses {
                let name = t.name.as_ref().map(|name| name.to_string()).unwrap_or_default();
                result_map.insert(name, result(t.error_code, t.error_message.as_deref()));
            }
        }
        (AdminResponse::PartitionsCreated(result_map), ResponseKind::CreatePartitions(response)) => {
            if response.results.iter().any(|t| t.error_code == ErrorCode::NotController.code()) {
                return Some(Err(CallError::from_code(ErrorCode::NotController, None)));
            }
            for t in &response.results {
                result_map.insert(t.name.to_string(), result(t.error_code, t.error_message.as_deref()));
            }
        }
        _ => return None,
    }
    Some(Ok(()))
}

fn to_topic_description(topic: &MetadataResponseTopic) -> Result<TopicDescription, JavaError> {
    if let Some(error) = JavaError::from_code(topic.error_code, None) {
        return Err(error);
    }
    let partition = |p: &ottla_wire::messages::metadata_response::MetadataResponsePartition| PartitionDescription {
        partition: p.partition_index,
        leader: Some(p.leader_id.0).filter(|id| *id >= 0),
        replicas: from_broker_ids(&p.replica_nodes),
        isr: from_broker_ids(&p.isr_nodes),
        elr: None,
        last_known_elr: None,
        offline: from_broker_ids(&p.offline_replicas),
    };
    let mut partitions: Vec<PartitionDescription> = topic.partitions.iter().map(partition).collect();
    partitions.stable_sort_by_key(|p| p.partition);
    let name = topic.name.as_ref().map(|name| name.to_string()).unwrap_or_default();
    Ok(TopicDescription { name, id: topic.topic_id, is_internal: topic.is_internal, partitions })
}

/// Builds a DescribeTopicPartitions request that starts at the cursor `from`.
pub(super) fn build_page_request(request: &AdminRequest, from: Option<&(String, i32)>) -> VersionedRequest {
    let AdminRequest::DescribeTopics { topics } = request else {
        return (RequestKind::DescribeTopicPartitions(DescribeTopicPartitionsRequest::default()), (0, 0));
    };
    let mut names: Vec<&String> = topics.iter().filter(|name| from.is_none_or(|(first, _)| *name >= first)).collect();
    names.stable_sort();
    names.dedup();
    let cursor = from.map(|(topic, partition)| {
        Cursor::default().with_topic_name(topic_name(topic)).with_partition_index(*partition)
    });
    let body = DescribeTopicPartitionsRequest::default()
        .with_topics(names.iter().map(|name| TopicRequest::default().with_name(topic_name(name))).collect())
        .with_response_partition_limit(RESPONSE_PARTITION_LIMIT)
        .with_cursor(cursor);
    (RequestKind::DescribeTopicPartitions(body), (0, 0))
}

/// Handles a page of topic descriptions and requests the next page, if any.
pub(super) fn handle_page_response(
    admin: &mut Admin,
    call: &Call,
    response: &DescribeTopicPartitionsResponse,
) -> CallResult {
    let Some((_, AdminResponse::TopicDescriptions(result_map))) = admin.partial_response(call) else { return Ok(()) };
    for topic in &response.topics {
        let name = topic.name.as_ref().map(|name| name.to_string()).unwrap_or_default();
        if let Some(error) = JavaError::from_code(topic.error_code, None) {
            result_map.insert(name, Err(error));
            continue;
        }
        let new_description = || empty_description(&name, topic.topic_id, topic.is_internal);
        let entry = result_map.entry(name.clone()).or_insert_with(|| Ok(new_description()));
        let Ok(topic_description) = entry else { continue };
        topic_description.partitions.extend(topic.partitions.iter().map(|p| PartitionDescription {
            partition: p.partition_index,
            leader: Some(p.leader_id.0).filter(|id| *id >= 0),
            replicas: from_broker_ids(&p.replica_nodes),
            isr: from_broker_ids(&p.isr_nodes),
            elr: p.eligible_leader_replicas.as_deref().map(from_broker_ids),
            last_known_elr: p.last_known_elr.as_deref().map(from_broker_ids),
            offline: from_broker_ids(&p.offline_replicas),
        }));
        topic_description.partitions.stable_sort_by_key(|p| p.partition);
        topic_description.partitions.dedup_by_key(|p| p.partition);
    }
    if let (Some(cursor), Some(id)) = (&response.next_cursor, call.operation) {
        let from = Some((cursor.topic_name.to_string(), cursor.partition_index));
        admin.add_call(id, call.name.clone(), Target::Any, CallKind::TopicPage(from), ottla_world::Time::ZERO);
    }
    Ok(())
}

fn empty_description(name: &str, id: Uuid, is_internal: bool) -> TopicDescription {
    TopicDescription { name: name.to_owned(), id, is_internal, partitions: Vec::new() }
}
