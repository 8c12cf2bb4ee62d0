//! Responses that refuse a whole request of an API that controllers serve (`AbstractRequest.getErrorResponse`).

use crate::controller::ApiError;
use ottla_security::acl::ResourceType;
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind,
    messages::{
        self as m, alter_client_quotas_request as quota_request, alter_client_quotas_response as quotas,
        alter_partition_reassignments_response as reassigned, fetch_response as fetched,
        list_partition_reassignments_response as ongoing,
    },
};

/// The first Fetch version whose error response has no partitions.
const FETCH_BY_ID_VERSION: i16 = 13;

/// The error for a resource of this type that a client may not use.
pub fn authorization_error(resource_type: ResourceType) -> ErrorCode {
    match resource_type {
        ResourceType::Topic => ErrorCode::TopicAuthorizationFailed,
        ResourceType::Group => ErrorCode::GroupAuthorizationFailed,
        ResourceType::TransactionalId => ErrorCode::TransactionalIdAuthorizationFailed,
        _ => ErrorCode::ClusterAuthorizationFailed,
    }
}

/// Builds the response that refuses a request. Returns `None` for an API that only brokers serve.
pub fn error_response(version: i16, request: &RequestKind, error: &ApiError) -> Option<ResponseKind> {
    // Several APIs send the code's own message in place of the exception's.
    let generic = ApiError::from(error.code);
    let (code, text) = (error.code.code(), generic.text());
    Some(match request {
        RequestKind::Envelope(_) => m::EnvelopeResponse::default().with_error_code(code).into(),
        RequestKind::Fetch(request) => fetch_error(version, request, code).into(),
        RequestKind::FetchSnapshot(_) => m::FetchSnapshotResponse::default().with_error_code(code).into(),
        RequestKind::Vote(_) => m::VoteResponse::default().with_error_code(code).into(),
        RequestKind::BeginQuorumEpoch(_) => m::BeginQuorumEpochResponse::default().with_error_code(code).into(),
        RequestKind::EndQuorumEpoch(_) => m::EndQuorumEpochResponse::default().with_error_code(code).into(),
        RequestKind::UpdateRaftVoter(_) => m::UpdateRaftVoterResponse::default().with_error_code(code).into(),
        RequestKind::DescribeQuorum(_) => {
            m::DescribeQuorumResponse::default().with_error_code(code).with_error_message(text).into()
        }
        RequestKind::AddRaftVoter(_) => {
            m::AddRaftVoterResponse::default().with_error_code(code).with_error_message(text).into()
        }
        RequestKind::RemoveRaftVoter(_) => {
            m::RemoveRaftVoterResponse::default().with_error_code(code).with_error_message(text).into()
        }
        RequestKind::DescribeCluster(_) => {
            m::DescribeClusterResponse::default().with_error_code(code).with_error_message(error.text()).into()
        }
        RequestKind::AlterClientQuotas(request) => quotas_error(request, &generic).into(),
        RequestKind::AlterPartitionReassignments(request) => reassignments_error(request, error).into(),
        RequestKind::ListPartitionReassignments(request) => ongoing_reassignments_error(request, error).into(),
        RequestKind::ControllerRegistration(_) => return crate::error_response(request, &generic),
        _ => return crate::error_response(request, error),
    })
}

fn fetch_error(version: i16, request: &m::FetchRequest, code: i16) -> m::FetchResponse {
    let topics = request.topics.iter().filter(|_| version < FETCH_BY_ID_VERSION).map(|topic| {
        let rows = topic.partitions.iter().map(|partition| {
            let row = fetched::PartitionData::default().with_partition_index(partition.partition);
            row.with_error_code(code).with_high_watermark(-1)
        });
        fetched::FetchableTopicResponse::default().with_topic(topic.topic.clone()).with_partitions(rows.collect())
    });
    m::FetchResponse::default()
        .with_error_code(code)
        .with_session_id(request.session_id)
        .with_responses(topics.collect())
}

fn quotas_error(request: &m::AlterClientQuotasRequest, error: &ApiError) -> m::AlterClientQuotasResponse {
    let part = |part: &quota_request::EntityData| {
        let row = quotas::EntityData::default().with_entity_type(part.entity_type.clone());
        row.with_entity_name(part.entity_name.clone())
    };
    let entries = request.entries.iter().map(|entry| {
        let row = quotas::EntryData::default().with_entity(entry.entity.iter().map(part).collect());
        row.with_error_code(error.code.code()).with_error_message(error.text())
    });
    m::AlterClientQuotasResponse::default().with_entries(entries.collect())
}

fn reassignments_error(
    request: &m::AlterPartitionReassignmentsRequest,
    error: &ApiError,
) -> m::AlterPartitionReassignmentsResponse {
    let topics = request.topics.iter().map(|topic| {
        let rows = topic.partitions.iter().map(|partition| {
            let row =
                reassigned::ReassignablePartitionResponse::default().with_partition_index(partition.partition_index);
            row.with_error_code(error.code.code()).with_error_message(error.text())
        });
        reassigned::ReassignableTopicResponse::default().with_name(topic.name.clone()).with_partitions(rows.collect())
    });
    let response = m::AlterPartitionReassignmentsResponse::default().with_responses(topics.collect());
    response.with_error_code(error.code.code()).with_error_message(error.text())
}

fn ongoing_reassignments_error(
    request: &m::ListPartitionReassignmentsRequest,
    error: &ApiError,
) -> m::ListPartitionReassignmentsResponse {
    let topics = request.topics.iter().flatten().map(|topic| {
        let row = |index: &i32| ongoing::OngoingPartitionReassignment::default().with_partition_index(*index);
        let rows = topic.partition_indexes.iter().map(row).collect();
        ongoing::OngoingTopicReassignment::default().with_name(topic.name.clone()).with_partitions(rows)
    });
    let response = m::ListPartitionReassignmentsResponse::default().with_topics(topics.collect());
    response.with_error_code(error.code.code()).with_error_message(error.text())
}
