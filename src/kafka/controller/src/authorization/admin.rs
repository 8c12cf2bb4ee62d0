//! Authorizes the requests that change topics, or read or change configurations. Both controllers and brokers serve them.

use super::{Check, Screening, authorization_error, refuse_items};
use crate::answers::{NO_TIMESTAMP, can_request_tokens, token_error};
use ottla_security::{
    acl::{CLUSTER_NAME, ResourceType},
    authorization::Server,
};
use ottla_wire::{
    ApiKey, ErrorCode, RequestKind, ResponseKind, StrBytes, TopicName, Uuid,
    acl_ops::NOT_ASKED_FOR,
    messages::{
        self as m, alter_configs_response as legacy, create_partitions_response::CreatePartitionsTopicResult,
        create_topics_response::CreatableTopicResult, delete_topics_response::DeletableTopicResult,
        describe_configs_response::DescribeConfigsResult, incremental_alter_configs_response as incremental,
    },
    str_bytes, topic_name,
};

const TOPIC_DENIED: ErrorCode = ErrorCode::TopicAuthorizationFailed;

/// The codes of `ConfigResource.Type`.
const TOPIC: i8 = 2;
const BROKER: i8 = 4;
const BROKER_LOGGER: i8 = 8;
const CLIENT_METRICS: i8 = 16;
const GROUP: i8 = 32;

/// Removes unauthorized topics and config resources from a request, and authorizes CreateDelegationToken. Allows all other
/// APIs.
pub fn screen(check: &mut Check<'_>, version: i16, body: &mut RequestKind) -> Screening {
    match body {
        RequestKind::CreateTopics(request) => {
            let errors = refuse_items(&mut request.topics, |topic| {
                (!check.allows(ResourceType::Topic, &topic.name)).then(|| {
                    let mut row = CreatableTopicResult::default().with_name(topic.name.clone());
                    if check.server.has_zookeeper() && !may_describe_configs(check, &topic.name) {
                        row.topic_config_error_code = TOPIC_DENIED.code();
                    }
                    row.with_error_code(TOPIC_DENIED.code())
                        .with_error_message(Some(str_bytes("Authorization failed.")))
                })
            });
            Screening::except(errors, |rows| m::CreateTopicsResponse::default().with_topics(rows))
        }
        RequestKind::CreatePartitions(request) => {
            let text = check.server.has_zookeeper().then(|| str_bytes("The topic authorization is failed."));
            let errors = refuse_items(&mut request.topics, |topic| {
                (!check.allows(ResourceType::Topic, &topic.name)).then(|| {
                    let row = CreatePartitionsTopicResult::default().with_name(topic.name.clone());
                    row.with_error_code(TOPIC_DENIED.code()).with_error_message(text.clone())
                })
            });
            Screening::except(errors, |rows| m::CreatePartitionsResponse::default().with_results(rows))
        }
        RequestKind::DeleteTopics(request) => {
            let mut errors =
                refuse_items(&mut request.topic_names, |name| deletion_error(check, Some(name), Uuid::nil()));
            errors.extend(refuse_items(&mut request.topics, |t| deletion_error(check, t.name.as_ref(), t.topic_id)));
            Screening::except(errors, |rows| m::DeleteTopicsResponse::default().with_responses(rows))
        }
        RequestKind::CreateDelegationToken(request) => {
            let Some(principal) = check.caller.principal.as_ref().filter(|principal| can_request_tokens(principal))
            else {
                return Screening::Allowed;
            };
            let name = request.owner_principal_name.as_deref().unwrap_or_default();
            let owner = format!("{}:{name}", request.owner_principal_type.as_deref().unwrap_or_default());
            if name.is_empty() || owner == principal.as_str() || check.allows(ResourceType::User, &owner) {
                return Screening::Allowed;
            }
            Screening::refused(token_error(
                version,
                body,
                principal.name(),
                (ErrorCode::DelegationTokenAuthorizationFailed, NO_TIMESTAMP),
            ))
        }
        _ => screen_configs(check, body),
    }
}

fn may_describe_configs(check: &Check<'_>, topic: &str) -> bool {
    check.would_allow(ApiKey::DescribeConfigs, ResourceType::Topic, topic)
}

fn deletion_error(check: &mut Check<'_>, name: Option<&TopicName>, id: Uuid) -> Option<DeletableTopicResult> {
    let image = check.image;
    // The handler rejects a topic that has both a name and an ID, or neither, or an unknown ID.
    let topic = name.map(|name| name.as_str()).or_else(|| Some(image.topic_by_id(id)?.name.as_str()))?;
    let is_visible = check.reveals(topic);
    let has_zookeeper = check.server.has_zookeeper();
    // A KRaft controller reports an unknown topic to any client with Describe permission, even without Delete permission.
    let is_missing = is_visible && !has_zookeeper && image.topic(topic).is_none();
    if is_missing || (check.allows(ResourceType::Topic, topic) && (is_visible || has_zookeeper || name.is_none())) {
        return None;
    }
    let name = (is_visible || name.is_some()).then(|| topic_name(topic));
    let row = DeletableTopicResult::default().with_name(name).with_topic_id(id).with_error_code(TOPIC_DENIED.code());
    Some(row.with_error_message(message(check, TOPIC_DENIED)))
}

/// The error message for an unauthorized change. Only controllers send one.
fn message(check: &Check<'_>, error: ErrorCode) -> Option<StrBytes> {
    (check.server == Server::Controller).then(|| str_bytes(error.message()))
}

/// The error for a configuration resource that the client may not use. The handlers reject resources of unknown types.
fn config_error(check: &mut Check<'_>, config_type: i8, name: &str) -> Option<ErrorCode> {
    let (resource_type, name) = match config_type {
        TOPIC => (ResourceType::Topic, name),
        GROUP => (ResourceType::Group, name),
        BROKER | BROKER_LOGGER | CLIENT_METRICS => (ResourceType::Cluster, CLUSTER_NAME),
        _ => return None,
    };
    (!check.allows(resource_type, name)).then(|| authorization_error(resource_type))
}

/// The error for a resource whose configuration the client may not change.
fn change_error(check: &mut Check<'_>, config_type: i8, name: &str) -> Option<ErrorCode> {
    match (check.server, config_type) {
        (Server::Controller, BROKER_LOGGER) => {
            let is_allowed = check.allows_as(ApiKey::Envelope, ResourceType::Cluster, CLUSTER_NAME);
            (!is_allowed).then_some(ErrorCode::ClusterAuthorizationFailed)
        }
        // A KRaft broker changes only its own loggers, and forwards the rest.
        (Server::Broker(version), _) if config_type != BROKER_LOGGER && !version.has_zookeeper() => None,
        _ => config_error(check, config_type, name),
    }
}

fn screen_configs(check: &mut Check<'_>, body: &mut RequestKind) -> Screening {
    /// Authorizes AlterConfigs or IncrementalAlterConfigs. Their types differ only in name.
    macro_rules! changes {
        ($request:ident, $module:ident, $response:ident) => {{
            let errors = refuse_items(&mut $request.resources, |resource| {
                let error = change_error(check, resource.resource_type, &resource.resource_name)?;
                let row = $module::AlterConfigsResourceResponse::default().with_resource_type(resource.resource_type);
                let row = row.with_resource_name(resource.resource_name.clone());
                Some(row.with_error_code(error.code()).with_error_message(message(check, error)))
            });
            Screening::except(errors, |rows| m::$response::default().with_responses(rows))
        }};
    }
    match body {
        RequestKind::AlterConfigs(request) => changes!(request, legacy, AlterConfigsResponse),
        RequestKind::IncrementalAlterConfigs(request) => {
            changes!(request, incremental, IncrementalAlterConfigsResponse)
        }
        RequestKind::DescribeConfigs(request) => {
            let errors = refuse_items(&mut request.resources, |resource| {
                let error = config_error(check, resource.resource_type, &resource.resource_name)?;
                let row = DescribeConfigsResult::default().with_resource_type(resource.resource_type);
                let row = row.with_resource_name(resource.resource_name.clone());
                Some(row.with_error_code(error.code()).with_error_message(Some(str_bytes(error.message()))))
            });
            Screening::except(errors, |rows| m::DescribeConfigsResponse::default().with_results(rows))
        }
        _ => Screening::Allowed,
    }
}

/// Clears the response fields that the client is not authorized to see, and sets the cluster's authorized operations.
pub fn filter(check: &mut Check<'_>, response: &mut ResponseKind) {
    match response {
        ResponseKind::CreateTopics(response) => {
            for topic in response.topics.iter_mut().filter(|topic| topic.error_code == 0) {
                if !may_describe_configs(check, &topic.name) {
                    (topic.num_partitions, topic.replication_factor, topic.configs) = (-1, -1, Some(Vec::new()));
                    topic.topic_config_error_code = TOPIC_DENIED.code();
                    if check.server.has_zookeeper() {
                        topic.topic_id = Uuid::nil();
                    }
                }
            }
        }
        ResponseKind::DescribeCluster(response) if response.cluster_authorized_operations != NOT_ASKED_FOR => {
            response.cluster_authorized_operations = check.cluster_operations();
        }
        _ => {}
    }
}

/// Adds the errors from [`screen`] to a handler's response.
pub fn merge(response: &mut ResponseKind, errors: ResponseKind) {
    use ResponseKind as R;
    match (response, errors) {
        (R::CreateTopics(response), R::CreateTopics(errors)) => response.topics.extend(errors.topics),
        (R::CreatePartitions(response), R::CreatePartitions(errors)) => response.results.extend(errors.results),
        (R::DeleteTopics(response), R::DeleteTopics(errors)) => response.responses.extend(errors.responses),
        (R::DescribeConfigs(response), R::DescribeConfigs(errors)) => response.results.extend(errors.results),
        (R::AlterConfigs(response), R::AlterConfigs(errors)) => response.responses.extend(errors.responses),
        (R::IncrementalAlterConfigs(response), R::IncrementalAlterConfigs(errors)) => {
            response.responses.extend(errors.responses);
        }
        _ => {}
    }
}
