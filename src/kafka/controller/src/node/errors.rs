//! Error responses for controller requests (`AbstractRequest.getErrorResponse`). The error is set at the top level or per item,
//! as each API requires.

use crate::controller::{ApiError, update_features_error_response};
use ottla_wire::messages::{
    AllocateProducerIdsResponse, AlterPartitionResponse, AssignReplicasToDirsResponse, BrokerHeartbeatResponse,
    BrokerRegistrationResponse, ControllerRegistrationResponse, CreatePartitionsResponse, CreateTopicsResponse,
    DeleteTopicsResponse, IncrementalAlterConfigsResponse, ListPartitionReassignmentsResponse,
    UnregisterBrokerResponse, alter_client_quotas_response as quotas, alter_configs_response as legacy,
    alter_partition_reassignments_response as reassign, alter_user_scram_credentials_response as scram,
    create_partitions_response::CreatePartitionsTopicResult, create_topics_response::CreatableTopicResult,
    delete_topics_response::DeletableTopicResult, elect_leaders_response as elect,
    incremental_alter_configs_response::AlterConfigsResourceResponse,
};
use ottla_wire::{RequestKind, ResponseKind};

/// Builds a response that fails the whole request with `error`. Returns `None` for APIs handled elsewhere, such as Raft's.
pub fn error_response(request: &RequestKind, error: &ApiError) -> Option<ResponseKind> {
    let (code, text) = (error.code.code(), error.text());
    Some(match request {
        RequestKind::BrokerRegistration(_) => BrokerRegistrationResponse::default().with_error_code(code).into(),
        RequestKind::BrokerHeartbeat(_) => BrokerHeartbeatResponse::default().with_error_code(code).into(),
        RequestKind::AlterPartition(_) => AlterPartitionResponse::default().with_error_code(code).into(),
        RequestKind::AllocateProducerIds(_) => AllocateProducerIdsResponse::default().with_error_code(code).into(),
        RequestKind::ControllerRegistration(_) => {
            ControllerRegistrationResponse::default().with_error_code(code).with_error_message(text).into()
        }
        RequestKind::UnregisterBroker(_) => {
            UnregisterBrokerResponse::default().with_error_code(code).with_error_message(text).into()
        }
        RequestKind::AssignReplicasToDirs(_) => AssignReplicasToDirsResponse::default().with_error_code(code).into(),
        RequestKind::UpdateFeatures(_) => update_features_error_response(error).into(),
        RequestKind::ListPartitionReassignments(_) => {
            ListPartitionReassignmentsResponse::default().with_error_code(code).with_error_message(text).into()
        }
        RequestKind::AlterPartitionReassignments(_) => reassign::AlterPartitionReassignmentsResponse::default()
            .with_error_code(code)
            .with_error_message(text)
            .into(),
        RequestKind::ElectLeaders(request) => {
            let row = |id: &i32| {
                elect::PartitionResult::default()
                    .with_partition_id(*id)
                    .with_error_code(code)
                    .with_error_message(text.clone())
            };
            let topics = request.topic_partitions.iter().flatten().map(|topic| {
                let rows = topic.partitions.iter().map(row).collect();
                elect::ReplicaElectionResult::default().with_topic(topic.topic.clone()).with_partition_result(rows)
            });
            let response = elect::ElectLeadersResponse::default().with_error_code(code);
            response.with_replica_election_results(topics.collect()).into()
        }
        RequestKind::CreateAcls(_) | RequestKind::DeleteAcls(_) | RequestKind::DescribeAcls(_) => {
            return crate::acls::error_response(request, error);
        }
        _ => return per_item_error_response(request, error),
    })
}

/// Builds the error response for an API that reports errors per item. Returns `None` for other APIs.
fn per_item_error_response(request: &RequestKind, error: &ApiError) -> Option<ResponseKind> {
    let (code, text) = (error.code.code(), error.text());
    Some(match request {
        RequestKind::CreateTopics(request) => {
            let result = |topic: &ottla_wire::messages::create_topics_request::CreatableTopic| {
                let result = CreatableTopicResult::default().with_name(topic.name.clone()).with_error_code(code);
                result.with_error_message(text.clone())
            };
            CreateTopicsResponse::default().with_topics(request.topics.iter().map(result).collect()).into()
        }
        RequestKind::DeleteTopics(request) => {
            let named = request.topic_names.iter().map(|name| (Some(name.clone()), Default::default()));
            let states = request.topics.iter().map(|topic| (topic.name.clone(), topic.topic_id));
            let result = |(name, id)| {
                let result = DeletableTopicResult::default().with_name(name).with_topic_id(id).with_error_code(code);
                result.with_error_message(text.clone())
            };
            DeleteTopicsResponse::default().with_responses(named.chain(states).map(result).collect()).into()
        }
        RequestKind::CreatePartitions(request) => {
            let result = |topic: &ottla_wire::messages::create_partitions_request::CreatePartitionsTopic| {
                let result = CreatePartitionsTopicResult::default().with_name(topic.name.clone()).with_error_code(code);
                result.with_error_message(text.clone())
            };
            CreatePartitionsResponse::default().with_results(request.topics.iter().map(result).collect()).into()
        }
        RequestKind::IncrementalAlterConfigs(request) => {
            let result = |resource: &ottla_wire::messages::incremental_alter_configs_request::AlterConfigsResource| {
                AlterConfigsResourceResponse::default()
                    .with_resource_type(resource.resource_type)
                    .with_resource_name(resource.resource_name.clone())
                    .with_error_code(code)
                    .with_error_message(text.clone())
            };
            let responses = request.resources.iter().map(result).collect();
            IncrementalAlterConfigsResponse::default().with_responses(responses).into()
        }
        RequestKind::AlterConfigs(request) => {
            let result = |resource: &ottla_wire::messages::alter_configs_request::AlterConfigsResource| {
                legacy::AlterConfigsResourceResponse::default()
                    .with_resource_type(resource.resource_type)
                    .with_resource_name(resource.resource_name.clone())
                    .with_error_code(code)
                    .with_error_message(text.clone())
            };
            let responses = request.resources.iter().map(result).collect();
            legacy::AlterConfigsResponse::default().with_responses(responses).into()
        }
        RequestKind::AlterClientQuotas(request) => {
            let result = |_: &ottla_wire::messages::alter_client_quotas_request::EntryData| {
                quotas::EntryData::default().with_error_code(code).with_error_message(text.clone())
            };
            let entries = request.entries.iter().map(result).collect();
            quotas::AlterClientQuotasResponse::default().with_entries(entries).into()
        }
        RequestKind::AlterUserScramCredentials(request) => {
            let deleted = request.deletions.iter().map(|deletion| &deletion.name);
            let users = deleted.chain(request.upsertions.iter().map(|upsertion| &upsertion.name));
            let result = |user: &ottla_wire::StrBytes| {
                let result = scram::AlterUserScramCredentialsResult::default().with_user(user.clone());
                result.with_error_code(code).with_error_message(text.clone())
            };
            let results = users.map(result).collect();
            scram::AlterUserScramCredentialsResponse::default().with_results(results).into()
        }
        _ => return None,
    })
}
