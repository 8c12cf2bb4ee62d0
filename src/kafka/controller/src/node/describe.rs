//! Read-only requests: ApiVersions, DescribeQuorum and DescribeCluster. Brokers share some of these handlers.

use crate::controller::FEATURES;
use crate::image::MetadataImage;
use crate::quorum::Quorum;
use crate::raft::Progress;
use crate::rpc::METADATA_TOPIC;
use ottla_collections::StableSort;
use ottla_wire::api::{Role, advertised, advertised_in_zk_mode, is_software_name};
use ottla_wire::java::{order_by_hash, string_hash, unsized_hash_map_order};
use ottla_wire::messages::api_versions_response::{ApiVersion, FinalizedFeatureKey, SupportedFeatureKey};
use ottla_wire::messages::describe_cluster_response::DescribeClusterBroker;
use ottla_wire::messages::describe_quorum_response::{Listener, Node, PartitionData, ReplicaState, TopicData};
use ottla_wire::messages::{
    ApiVersionsRequest, ApiVersionsResponse, DescribeClusterRequest, DescribeClusterResponse, DescribeQuorumRequest,
    DescribeQuorumResponse, describe_quorum_request,
};
use ottla_wire::{ApiKey, BrokerId, ErrorCode, KafkaVersion, acl_ops, str_bytes, topic_name};
use ottla_world::Time;

/// The first ApiVersions version with the client software name and version.
const CLIENT_SOFTWARE_SINCE: i16 = 3;
/// The first ApiVersions version that can list a feature whose minimum level is 0 (KAFKA-17492).
const ZERO_MIN_FEATURE_LEVEL_SINCE: i16 = 4;

/// Builds the ApiVersions response: the supported APIs and the cluster's features (KIP-584). `request` is the version and body,
/// or `None` if the version is unsupported (KIP-511).
pub fn api_versions(
    role: Role,
    image: &MetadataImage,
    request: Option<(i16, &ApiVersionsRequest)>,
) -> ApiVersionsResponse {
    let api = |(key, min, max)| ApiVersion::default().with_api_key(key).with_min_version(min).with_max_version(max);
    let Some((version, request)) = request else {
        let api_versions_key = advertised(role).filter(|(key, ..)| *key == ApiKey::ApiVersions as i16);
        let code = ErrorCode::UnsupportedVersion.code();
        return ApiVersionsResponse::default().with_error_code(code).with_api_keys(api_versions_key.map(api).collect());
    };
    let names = [&request.client_software_name, &request.client_software_version];
    if version >= CLIENT_SOFTWARE_SINCE && !names.into_iter().all(|name| is_software_name(name)) {
        return ApiVersionsResponse::default().with_error_code(ErrorCode::InvalidRequest.code());
    }
    let supported = |name: &str| {
        let (name, min, max, _) = FEATURES.iter().find(|feature| feature.0 == name)?;
        let key = SupportedFeatureKey::default().with_name(str_bytes(name));
        (version >= ZERO_MIN_FEATURE_LEVEL_SINCE || *min > 0).then(|| key.with_min_version(*min).with_max_version(*max))
    };
    let finalized = |(name, level): (&String, &i16)| {
        let key = FinalizedFeatureKey::default().with_name(str_bytes(name));
        key.with_min_version_level(*level).with_max_version_level(*level)
    };
    let names = unsized_hash_map_order(FEATURES.iter().map(|feature| feature.0));
    // Kafka inserts `metadata.version` last, into a `HashMap` with eight buckets.
    let is_last = |name: &str| name == "metadata.version";
    let mut levels: Vec<(&String, &i16)> = image.features().iter().filter(|(_, level)| **level != 0).collect();
    levels.stable_sort_by_key(|(name, _)| is_last(name));
    order_by_hash(&mut levels, |(name, _)| string_hash(name), 8);
    ApiVersionsResponse::default()
        .with_api_keys(advertised(role).map(api).collect())
        .with_supported_features(names.into_iter().filter_map(supported).collect())
        .with_finalized_features_epoch(image.offset())
        .with_finalized_features(levels.into_iter().map(finalized).collect())
}

/// Builds the ApiVersions response of a ZooKeeper-mode broker, which has no features.
pub fn zk_mode_api_versions(kafka: KafkaVersion, request: Option<(i16, &ApiVersionsRequest)>) -> ApiVersionsResponse {
    let api = |(key, min, max)| ApiVersion::default().with_api_key(key).with_min_version(min).with_max_version(max);
    let is_api_versions = |key: i16| key == ApiKey::ApiVersions as i16;
    let keys =
        advertised_in_zk_mode(kafka).filter(|row| request.is_some() || is_api_versions(row.0)).map(api).collect();
    let has_valid_software = |request: &ApiVersionsRequest| {
        is_software_name(&request.client_software_name) && is_software_name(&request.client_software_version)
    };
    let code = match request {
        None => ErrorCode::UnsupportedVersion,
        Some((version, request)) if version >= CLIENT_SOFTWARE_SINCE && !has_valid_software(request) => {
            ErrorCode::InvalidRequest
        }
        Some(_) => return ApiVersionsResponse::default().with_api_keys(keys).with_finalized_features_epoch(0),
    };
    let keys = if code == ErrorCode::InvalidRequest { Vec::new() } else { keys };
    ApiVersionsResponse::default().with_error_code(code.code()).with_api_keys(keys)
}

/// Converts a virtual time to wall-clock milliseconds, or -1 for `None`.
pub(super) fn to_wall_ms(instant: Option<Time>, now: Time, wall_ms: i64) -> i64 {
    instant.map_or(-1, |instant| wall_ms - now.millis_since(instant) as i64)
}

/// Fails every requested partition. A valid request names only the metadata partition (`hasValidTopicPartition`).
fn unknown_partition_response(request: &DescribeQuorumRequest) -> DescribeQuorumResponse {
    let error = ErrorCode::UnknownTopicOrPartition;
    let row = |partition: &describe_quorum_request::PartitionData| {
        PartitionData::default()
            .with_partition_index(partition.partition_index)
            .with_error_code(error.code())
            .with_error_message(Some(str_bytes(error.message())))
    };
    let topic = |topic: &describe_quorum_request::TopicData| {
        let rows = topic.partitions.iter().map(row).collect();
        TopicData::default().with_topic_name(topic.topic_name.clone()).with_partitions(rows)
    };
    DescribeQuorumResponse::default().with_topics(request.topics.iter().map(topic).collect())
}

/// Handles DescribeQuorum, which succeeds only on the leader (`handleDescribeQuorumRequest`).
pub(super) fn describe_quorum(
    request: &DescribeQuorumRequest,
    quorum: &Quorum,
    now: Time,
    wall_ms: i64,
) -> DescribeQuorumResponse {
    match request.topics.as_slice() {
        [topic]
            if *topic.topic_name.0 == *METADATA_TOPIC
                && matches!(topic.partitions.as_slice(), [only] if only.partition_index == 0) => {}
        _ => return unknown_partition_response(request),
    }
    let raft = quorum.raft();
    let partition = match raft.leader() {
        None => {
            let error = ErrorCode::NotLeaderOrFollower;
            let row = PartitionData::default().with_error_code(error.code());
            row.with_error_message(Some(str_bytes(error.message())))
        }
        Some(leader) => {
            let state = |(id, progress): (&i32, &Progress)| {
                let is_local = *id == raft.node_id();
                let time = |instant| if is_local { wall_ms } else { to_wall_ms(instant, now, wall_ms) };
                ReplicaState::default()
                    .with_replica_id(BrokerId(*id))
                    .with_replica_directory_id(quorum.directory_of(*id))
                    .with_log_end_offset(if is_local {
                        raft.log().end_offset()
                    } else {
                        progress.end_offset.unwrap_or(-1)
                    })
                    .with_last_fetch_timestamp(time(progress.last_fetch))
                    .with_last_caught_up_timestamp(time(progress.last_caught_up))
            };
            PartitionData::default()
                .with_leader_id(BrokerId(raft.node_id()))
                .with_leader_epoch(raft.epoch())
                .with_high_watermark(leader.high_watermark.unwrap_or(-1))
                .with_current_voters(leader.voters.iter().map(state).collect())
                .with_observers(leader.observers.iter().map(state).collect())
        }
    };
    let topic = TopicData::default().with_topic_name(topic_name(METADATA_TOPIC)).with_partitions(vec![partition]);
    // Unlike in Kafka, followers also return the nodes, so that brokers can discover the quorum from any controller.
    let node = |(id, port): &(i32, u16)| {
        let listener =
            Listener::default().with_name(str_bytes("CONTROLLER")).with_host(str_bytes(quorum.voter_host(*id)));
        Node::default().with_node_id(BrokerId(*id)).with_listeners(vec![listener.with_port(*port)])
    };
    DescribeQuorumResponse::default()
        .with_topics(vec![topic])
        .with_nodes(quorum.config().voters.iter().map(node).collect())
}

/// The DescribeCluster error response if the requested `EndpointType` (1 broker, 2 controller) does not match this server.
pub fn wrong_endpoint(role: Role, version: i16, request: &DescribeClusterRequest) -> Option<DescribeClusterResponse> {
    let name = |endpoint_type| if endpoint_type == 1 { "BROKER" } else { "CONTROLLER" };
    let local_type = if role == Role::Broker { 1 } else { 2 };
    let (code, text) = match request.endpoint_type {
        requested if requested == local_type => return None,
        requested @ 1..=2 => {
            let (local_type, requested) = (name(local_type), name(requested));
            let text = format!(
                "The request was sent to an endpoint of type {local_type}, but we wanted an endpoint of type {requested}"
            );
            (ErrorCode::MismatchedEndpointType, text)
        }
        other => (ErrorCode::UnsupportedEndpointType, format!("Unsupported endpoint type {other}")),
    };
    // Version 0 predates endpoint types and their error codes.
    let code = if version == 0 { ErrorCode::InvalidRequest } else { code };
    Some(DescribeClusterResponse::default().with_error_code(code.code()).with_error_message(Some(str_bytes(&text))))
}

/// Handles DescribeCluster. A controller lists the registered controllers instead of the brokers.
pub(super) fn describe_cluster(
    version: i16,
    request: &DescribeClusterRequest,
    quorum: &Quorum,
    image: &MetadataImage,
) -> DescribeClusterResponse {
    if let Some(error_response) = wrong_endpoint(Role::Controller, version, request) {
        return error_response;
    }
    let operations =
        acl_ops::operations_if_requested(request.include_cluster_authorized_operations, acl_ops::ON_CLUSTER);
    let response = DescribeClusterResponse::default()
        .with_endpoint_type(2)
        .with_error_message(None)
        .with_cluster_authorized_operations(operations);
    let controllers = image.controllers().values().filter_map(|controller| {
        let endpoint = controller.endpoints.first()?;
        let broker = DescribeClusterBroker::default().with_broker_id(BrokerId(controller.id));
        Some(broker.with_host(str_bytes(&endpoint.host)).with_port(i32::from(endpoint.port)))
    });
    response
        .with_cluster_id(str_bytes(&quorum.config().cluster_id))
        .with_controller_id(BrokerId(quorum.raft().leader_id().unwrap_or(-1)))
        .with_brokers(controllers.collect())
}
