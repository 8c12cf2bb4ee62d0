//! Admin calls for groups and log directories, sent to coordinators or to each broker (Kafka's `CoordinatorStrategy`,
//! `AllBrokersStrategy`). If a coordinator has moved, the lookup is retried.

use super::Admin;
use super::body::VersionedRequest;
use super::call::{Call, CallError, CallKind, CallResult, Target};
use super::describe;
use super::log_dirs;
use super::remove_members;
use super::request::AdminRequest;
use super::response::{AdminResponse, GroupListing};
use super::share_groups;
use crate::{JavaError, Node, OffsetAndMetadata, TopicPartition};
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind, group_id,
    java::hash_map_order,
    messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic},
    messages::offset_delete_request::{OffsetDeleteRequestPartition, OffsetDeleteRequestTopic},
    messages::offset_fetch_request::{OffsetFetchRequestGroup, OffsetFetchRequestTopics},
    messages::{
        ConsumerGroupDescribeRequest, DeleteGroupsRequest, DescribeGroupsRequest, DescribeLogDirsRequest,
        FindCoordinatorRequest, FindCoordinatorResponse, ListGroupsRequest, ListGroupsResponse, MetadataResponse,
        OffsetCommitRequest, OffsetDeleteRequest, OffsetFetchRequest, OffsetFetchResponse,
    },
    str_bytes, topic_name,
};
use ottla_world::{Context, Time};
use std::collections::BTreeMap;

/// Builds a FindCoordinator request.
pub(super) fn build_lookup_request(request: &AdminRequest, ids: &[String]) -> VersionedRequest {
    let is_transactional =
        matches!(request, AdminRequest::DescribeTransactions { .. } | AdminRequest::FenceProducers { .. });
    let key_type = i8::from(is_transactional);
    let keys = ids.iter().map(|id| str_bytes(id)).collect();
    (
        RequestKind::FindCoordinator(
            FindCoordinatorRequest::default().with_key_type(key_type).with_coordinator_keys(keys),
        ),
        (1, 6),
    )
}

fn base_name(call: &Call) -> &str {
    call.name.split('(').next().unwrap_or_default()
}

fn api_name(request: &AdminRequest) -> &'static str {
    match request {
        AdminRequest::ListConsumerGroupOffsets { .. } => "OFFSET_FETCH",
        AdminRequest::AlterConsumerGroupOffsets { .. } => "OFFSET_COMMIT",
        AdminRequest::DeleteConsumerGroupOffsets { .. } => "OFFSET_DELETE",
        AdminRequest::DeleteConsumerGroups { .. } | AdminRequest::DeleteShareGroups { .. } => "DELETE_GROUPS",
        AdminRequest::RemoveMembersFromConsumerGroup { .. } => "LEAVE_GROUP",
        AdminRequest::DescribeStreamsGroup { .. } => "STREAMS_GROUP_DESCRIBE",
        AdminRequest::DescribeShareGroups { .. } => "SHARE_GROUP_DESCRIBE",
        AdminRequest::ListShareGroupOffsets { .. } => "DESCRIBE_SHARE_GROUP_OFFSETS",
        AdminRequest::AlterShareGroupOffsets { .. } => "ALTER_SHARE_GROUP_OFFSETS",
        AdminRequest::DeleteShareGroupOffsets { .. } => "DELETE_SHARE_GROUP_OFFSETS",
        _ => "CONSUMER_GROUP_DESCRIBE",
    }
}

/// Handles the FindCoordinator response and queues the pending request for each coordinator.
pub(super) fn handle_lookup_response(
    admin: &mut Admin,
    cx: &mut Context<'_>,
    call: &Call,
    requested: &[String],
    response: &FindCoordinatorResponse,
) -> CallResult {
    let mut by_node: BTreeMap<i32, Vec<String>> = BTreeMap::new();
    let mut to_retry: Vec<String> = Vec::new();
    for id in requested {
        // Older brokers look up only the first key and do not echo it. The other keys are retried.
        let is_first = requested.first() == Some(id);
        let lookup = response.coordinators.iter().find(|c| c.key.as_str() == id || (c.key.is_empty() && is_first));
        let error = lookup.map_or(ErrorCode::CoordinatorNotAvailable, |c| ErrorCode::from_code(c.error_code));
        match (lookup, error) {
            (Some(coordinator), ErrorCode::None) => {
                let port = u16::try_from(coordinator.port).unwrap_or(0);
                let node = Node::new(coordinator.node_id.0, coordinator.host.to_string(), port);
                by_node.entry(node.id).or_default().push(id.clone());
                admin.network.metadata.nodes.entry(node.id).or_insert(node);
            }
            (_, error) if error.is_retriable() => to_retry.push(id.clone()),
            (_, ErrorCode::GroupAuthorizationFailed | ErrorCode::TransactionalIdAuthorizationFailed) => {
                let is_group = error == ErrorCode::GroupAuthorizationFailed;
                let (name, key_type) = if is_group { ("groupId", "GROUP") } else { ("transactionalId", "TRANSACTION") };
                let text = format!(
                    "FindCoordinator request for {name} `CoordinatorKey(idValue='{id}', type={key_type})` failed due to \
                     authorization failure"
                );
                fail_group(admin, call, id, CallError::from_code(error, Some(&text)))?;
            }
            (lookup, error) => {
                let message = lookup.and_then(|c| c.error_message.as_deref());
                fail_group(admin, call, id, CallError::from_code(error, message))?;
            }
        }
    }
    let Some(operation) = call.operation else { return Ok(()) };
    let request = admin.operations.get(&operation).map(|o| &o.request);
    let api = request.map_or("", |r| super::transactions::api_name(r).unwrap_or_else(|| api_name(r)));
    let is_unbatched = matches!(request, Some(AdminRequest::FenceProducers { .. }));
    let batch_size = if is_unbatched { 1 } else { usize::MAX };
    let batches = by_node.iter().flat_map(|(node, ids)| ids.chunks(batch_size).map(|ids| (*node, ids.to_vec())));
    for (node, ids) in batches {
        let name = format!("{}(api={api})", base_name(call));
        admin.add_call(operation, name, Target::Node(node), CallKind::OnCoordinator(ids, false), Time::ZERO);
    }
    retry_lookup(admin, cx, call, to_retry);
    Ok(())
}

/// Retries the coordinator lookup after a backoff.
pub(super) fn retry_lookup(admin: &mut Admin, cx: &mut Context<'_>, call: &Call, ids: Vec<String>) {
    let Some(id) = call.operation.filter(|_| !ids.is_empty()) else { return };
    let Some(operation) = admin.operations.get_mut(&id) else { return };
    operation.tries = operation.tries.saturating_add(1);
    let backoff_ms = admin.retry.delay_ms(cx.rng(), operation.tries);
    let name = format!("{}(api=FIND_COORDINATOR)", base_name(call));
    admin.add_call(id, name, Target::Any, CallKind::FindCoordinators(ids), cx.now().plus_millis(backoff_ms));
}

/// Records the error for one group, or fails the call if the operation has no per-group results.
pub(super) fn fail_group(admin: &mut Admin, call: &Call, id: &str, error: CallError) -> CallResult {
    match admin.partial_response(call) {
        Some((_, AdminResponse::GroupDescriptions(result_map))) => {
            result_map.insert(id.to_owned(), Err(error.error));
        }
        Some((_, AdminResponse::GroupsDeleted(result_map) | AdminResponse::ProducersFenced(result_map))) => {
            result_map.insert(id.to_owned(), Err(error.error));
        }
        Some((_, AdminResponse::TransactionDescriptions(result_map))) => {
            result_map.insert(id.to_owned(), Err(error.error));
        }
        _ => return Err(CallError { retriable: false, ..error }),
    }
    Ok(())
}

/// Builds the request for a coordinator.
pub(super) fn build_request(request: &AdminRequest, ids: &[String], classic: bool) -> VersionedRequest {
    if let Some(body) = share_groups::build_request(request, ids) {
        return body;
    }
    let group_ids = || ids.iter().map(|id| group_id(id)).collect::<Vec<_>>();
    match request {
        AdminRequest::ListConsumerGroupOffsets { group, partitions, require_stable } => {
            let topics = partitions.as_ref().map(|list| {
                let topics = super::cluster::by_topic(list).into_iter();
                let topic = |(name, list)| {
                    OffsetFetchRequestTopics::default().with_name(topic_name(name)).with_partition_indexes(list)
                };
                topics.map(topic).collect()
            });
            let requested = OffsetFetchRequestGroup::default().with_group_id(group_id(group)).with_topics(topics);
            let body = OffsetFetchRequest::default().with_groups(vec![requested]).with_require_stable(*require_stable);
            (RequestKind::OffsetFetch(body), (1, 9))
        }
        AdminRequest::AlterConsumerGroupOffsets { group, offsets } => {
            (RequestKind::OffsetCommit(build_commit_request(group, offsets)), (2, 9))
        }
        AdminRequest::DeleteConsumerGroupOffsets { group, partitions } => {
            let topics = super::cluster::by_topic(partitions).into_iter().map(|(name, list)| {
                let list = list.into_iter().map(|p| OffsetDeleteRequestPartition::default().with_partition_index(p));
                OffsetDeleteRequestTopic::default().with_name(topic_name(name)).with_partitions(list.collect())
            });
            let body = OffsetDeleteRequest::default().with_group_id(group_id(group)).with_topics(topics.collect());
            (RequestKind::OffsetDelete(body), (0, 0))
        }
        AdminRequest::DeleteConsumerGroups { .. } | AdminRequest::DeleteShareGroups { .. } => {
            (RequestKind::DeleteGroups(DeleteGroupsRequest::default().with_groups_names(group_ids())), (0, 2))
        }
        AdminRequest::RemoveMembersFromConsumerGroup { group, members } => {
            remove_members::build_request(group, members)
        }
        _ if classic => {
            (RequestKind::DescribeGroups(DescribeGroupsRequest::default().with_groups(group_ids())), (0, 6))
        }
        _ => {
            let body = ConsumerGroupDescribeRequest::default().with_group_ids(group_ids());
            (RequestKind::ConsumerGroupDescribe(body), (0, 1))
        }
    }
}

fn build_commit_request(group: &str, offsets: &BTreeMap<TopicPartition, OffsetAndMetadata>) -> OffsetCommitRequest {
    let mut topics: BTreeMap<&str, Vec<OffsetCommitRequestPartition>> = BTreeMap::new();
    for (partition, offset) in offsets {
        let committed = OffsetCommitRequestPartition::default()
            .with_partition_index(partition.partition)
            .with_committed_offset(offset.offset)
            .with_committed_leader_epoch(offset.leader_epoch.unwrap_or(-1))
            .with_committed_metadata(Some(str_bytes(&offset.metadata)));
        topics.entry(&partition.topic).or_default().push(committed);
    }
    let topics = topics
        .into_iter()
        .map(|(name, list)| OffsetCommitRequestTopic::default().with_name(topic_name(name)).with_partitions(list));
    OffsetCommitRequest::default()
        .with_group_id(group_id(group))
        .with_generation_id_or_member_epoch(-1)
        .with_topics(topics.collect())
}

/// Handles a coordinator's response.
pub(super) fn handle_response(
    admin: &mut Admin,
    cx: &mut Context<'_>,
    call: &Call,
    requested: &[String],
    response: &ResponseKind,
) -> CallResult {
    let error = group_error(requested, response);
    if is_coordinator_moved(error) || super::transactions::is_coordinator_moved(response) {
        retry_lookup(admin, cx, call, requested.to_vec());
        return Ok(());
    }
    if error == ErrorCode::CoordinatorLoadInProgress {
        return Err(CallError::from_code(error, None));
    }
    match response {
        ResponseKind::ConsumerGroupDescribe(response) => {
            describe::handle_consumer_group_describe(admin, call, requested, response)
        }
        ResponseKind::DescribeGroups(response) => describe::handle_describe_groups(admin, call, response),
        ResponseKind::OffsetFetch(response) => handle_offsets_response(admin, call, response),
        ResponseKind::LeaveGroup(response) => remove_members::handle_response(response),
        ResponseKind::DeleteGroups(response) => {
            let Some((_, AdminResponse::GroupsDeleted(result_map))) = admin.partial_response(call) else {
                return Ok(());
            };
            for result in &response.results {
                let error = JavaError::from_code(result.error_code, None);
                result_map.insert(result.group_id.to_string(), error.map_or(Ok(()), Err));
            }
            Ok(())
        }
        ResponseKind::OffsetCommit(response) => {
            let Some((_, AdminResponse::GroupOffsetsAltered(result_map))) = admin.partial_response(call) else {
                return Ok(());
            };
            for topic in &response.topics {
                for p in &topic.partitions {
                    let key = TopicPartition::new(topic.name.to_string(), p.partition_index);
                    result_map.insert(key, JavaError::from_code(p.error_code, None).map_or(Ok(()), Err));
                }
            }
            Ok(())
        }
        ResponseKind::OffsetDelete(response) => {
            if !error.is_none() {
                return Err(CallError { retriable: false, ..CallError::from_code(error, None) });
            }
            let Some((_, AdminResponse::GroupOffsetsDeleted(result_map))) = admin.partial_response(call) else {
                return Ok(());
            };
            for topic in &response.topics {
                for p in &topic.partitions {
                    let key = TopicPartition::new(topic.name.to_string(), p.partition_index);
                    result_map.insert(key, JavaError::from_code(p.error_code, None).map_or(Ok(()), Err));
                }
            }
            Ok(())
        }
        response => share_groups::handle_response(admin, call, response),
    }
}

pub(super) fn is_coordinator_moved(error: ErrorCode) -> bool {
    matches!(error, ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable)
}

/// Returns the first error in a response that reports a moved, unavailable or loading coordinator. For OffsetDelete, returns
/// the top-level error, whatever it is.
fn group_error(requested: &[String], response: &ResponseKind) -> ErrorCode {
    let transient = |code: i16| {
        let error = ErrorCode::from_code(code);
        is_coordinator_moved(error) || error == ErrorCode::CoordinatorLoadInProgress
    };
    let codes: Vec<i16> = match response {
        ResponseKind::ConsumerGroupDescribe(r) => r.groups.iter().map(|g| g.error_code).collect(),
        ResponseKind::DescribeGroups(r) => r.groups.iter().map(|g| g.error_code).collect(),
        ResponseKind::OffsetFetch(r) => r.groups.iter().map(|g| g.error_code).collect(),
        ResponseKind::DeleteGroups(r) => r.results.iter().map(|g| g.error_code).collect(),
        ResponseKind::LeaveGroup(r) => vec![r.error_code],
        ResponseKind::OffsetDelete(r) => return ErrorCode::from_code(r.error_code),
        ResponseKind::OffsetCommit(r) => r.topics.iter().flat_map(|t| &t.partitions).map(|p| p.error_code).collect(),
        response => share_groups::errors(response),
    };
    // All groups in a request share a coordinator, so a coordinator error for one applies to all.
    debug_assert!(!requested.is_empty());
    codes.into_iter().find(|code| transient(*code)).map_or(ErrorCode::None, ErrorCode::from_code)
}

fn handle_offsets_response(admin: &mut Admin, call: &Call, response: &OffsetFetchResponse) -> CallResult {
    let Some(group) = response.groups.first() else { return Ok(()) };
    let error = ErrorCode::from_code(group.error_code);
    if !error.is_none() {
        return Err(CallError::from_code(error, None));
    }
    for topic in &group.topics {
        for p in topic.partitions.iter().filter(|p| p.error_code == ErrorCode::TopicAuthorizationFailed.code()) {
            let partition = TopicPartition::new(topic.name.to_string(), p.partition_index);
            let text = format!("Skipping return offset for {partition} due to error TOPIC_AUTHORIZATION_FAILED.");
            admin.network.log.warn("org.apache.kafka.clients.admin.internals.ListConsumerGroupOffsetsHandler", text);
        }
    }
    let Some((_, AdminResponse::GroupOffsets(offsets))) = admin.partial_response(call) else { return Ok(()) };
    for topic in &group.topics {
        for p in &topic.partitions {
            if p.error_code != 0 {
                continue;
            }
            let committed = OffsetAndMetadata {
                offset: p.committed_offset,
                leader_epoch: Some(p.committed_leader_epoch).filter(|epoch| *epoch >= 0),
                metadata: p.metadata.as_ref().map(ToString::to_string).unwrap_or_default(),
            };
            let key = TopicPartition::new(topic.name.to_string(), p.partition_index);
            offsets.insert(key, (p.committed_offset >= 0).then_some(committed));
        }
    }
    Ok(())
}

/// Handles the Metadata response and queues a call for each broker.
pub(super) fn handle_broker_list(admin: &mut Admin, call: &Call, response: &MetadataResponse) -> CallResult {
    admin.network.metadata.add_nodes(response);
    if response.brokers.is_empty() {
        return Err(CallError::from_code(
            ErrorCode::BrokerNotAvailable,
            Some("Metadata fetch failed due to missing broker list"),
        ));
    }
    let Some(id) = call.operation else { return Ok(()) };
    let api = admin.operations.get(&id).and_then(|o| super::transactions::api_name(&o.request));
    let name = api.map_or_else(|| "listGroups".to_owned(), |api| format!("{}(api={api})", base_name(call)));
    for broker in &response.brokers {
        let node = broker.node_id.0;
        admin.add_call(id, name.clone(), Target::Node(node), CallKind::OnBroker(node), Time::ZERO);
    }
    Ok(())
}

/// Builds the request that is sent to each broker.
pub(super) fn build_broker_request(request: &AdminRequest) -> VersionedRequest {
    match request {
        AdminRequest::ListGroups { states, types, .. } => {
            let mut body = ListGroupsRequest::default();
            let mut min_version = 0;
            if !states.is_empty() {
                body = body.with_states_filter(states.iter().map(|s| str_bytes(s)).collect());
                min_version = 4;
            }
            if !types.is_empty() {
                body = body.with_types_filter(types.iter().map(|t| str_bytes(t)).collect());
                min_version = 5;
            }
            (RequestKind::ListGroups(body), (min_version, 5))
        }
        AdminRequest::AlterReplicaLogDirs { dirs, .. } => log_dirs::build_alter_request(dirs),
        _ => (RequestKind::DescribeLogDirs(DescribeLogDirsRequest::default().with_topics(None)), (1, 4)),
    }
}

/// Handles one broker's response.
pub(super) fn handle_broker_response(
    admin: &mut Admin,
    call: &Call,
    broker: i32,
    response: &ResponseKind,
) -> CallResult {
    match response {
        ResponseKind::ListGroups(response) => handle_list_groups_response(admin, call, response),
        ResponseKind::AlterReplicaLogDirs(response) => {
            if let Some((_, AdminResponse::ReplicaLogDirsAltered(result_map))) = admin.partial_response(call) {
                result_map.extend(log_dirs::parse_alter_response(response));
            }
            Ok(())
        }
        ResponseKind::DescribeLogDirs(response) => {
            // Before version 3, an empty result list means that authorization failed.
            let is_unauthorized = response.error_code == 0 && response.results.is_empty();
            let code = if is_unauthorized { ErrorCode::ClusterAuthorizationFailed.code() } else { response.error_code };
            let error = JavaError::from_code(code, None);
            let dirs = error.map_or_else(|| Ok(log_dirs::parse_describe_response(response)), Err);
            if let Some((_, AdminResponse::LogDirs(result_map))) = admin.partial_response(call) {
                result_map.insert(broker, dirs);
            }
            Ok(())
        }
        _ => Err(CallError::from_code(ErrorCode::UnknownServerError, None)),
    }
}

fn handle_list_groups_response(admin: &mut Admin, call: &Call, response: &ListGroupsResponse) -> CallResult {
    let error = ErrorCode::from_code(response.error_code);
    if matches!(error, ErrorCode::CoordinatorLoadInProgress | ErrorCode::CoordinatorNotAvailable) {
        return Err(CallError::from_code(error, None));
    }
    let Some((AdminRequest::ListGroups { protocol_types, .. }, AdminResponse::Groups { groups, errors })) =
        admin.partial_response(call)
    else {
        return Ok(());
    };
    if !error.is_none() {
        errors.push(JavaError::from_error_code(error, None));
        return Ok(());
    }
    let matches_filter = |g: &&ottla_wire::messages::list_groups_response::ListedGroup| {
        protocol_types.is_empty() || protocol_types.iter().any(|t| *t == g.protocol_type.as_str())
    };
    groups.extend(response.groups.iter().filter(matches_filter).map(|g| GroupListing {
        group_id: g.group_id.to_string(),
        protocol_type: g.protocol_type.to_string(),
        state: g.group_state.to_string(),
        group_type: group_type(g.group_type.as_str()).to_owned(),
    }));
    // Match the iteration order of Java's `HashMap`.
    let by_id: BTreeMap<String, GroupListing> = groups.drain(..).map(|g| (g.group_id.clone(), g)).collect();
    let order = hash_map_order(by_id.keys().map(String::as_str));
    groups.extend(order.into_iter().filter_map(|id| by_id.get(id).cloned()));
    Ok(())
}

/// Converts the broker's lowercase group type to its `GroupType` name.
fn group_type(type_name: &str) -> &'static str {
    match type_name.to_ascii_lowercase().as_str() {
        "consumer" => "Consumer",
        "classic" => "Classic",
        "share" => "Share",
        "streams" => "Streams",
        _ => "Unknown",
    }
}
