//! Checks that every supported version of the common APIs gets a response. A response that cannot be encoded in an old version
//! would disconnect only old clients, and is easy to miss.

mod common;

use bytes::Bytes;
use common::Cluster;
use ottla_records::{BatchBuilder, Compression, TimestampType};
use ottla_wire::{
    ApiKey, RequestKind, Uuid,
    api::{self, Role},
    decode_response, encode_request, group_id,
    later::{TOPIC_ID, TaggedFields},
    messages::{
        AddRaftVoterRequest, AlterReplicaLogDirsRequest, AlterUserScramCredentialsRequest, ApiVersionsRequest,
        CreateDelegationTokenRequest, CreatePartitionsRequest, CreateTopicsRequest, DeleteGroupsRequest,
        DeleteRecordsRequest, DeleteTopicsRequest, DescribeClusterRequest, DescribeConfigsRequest,
        DescribeDelegationTokenRequest, DescribeGroupsRequest, DescribeLogDirsRequest,
        DescribeUserScramCredentialsRequest, ElectLeadersRequest, ExpireDelegationTokenRequest, FetchRequest,
        FindCoordinatorRequest, HeartbeatRequest, InitProducerIdRequest, JoinGroupRequest, LeaveGroupRequest,
        ListGroupsRequest, ListOffsetsRequest, MetadataRequest, OffsetCommitRequest, OffsetFetchRequest,
        OffsetForLeaderEpochRequest, ProduceRequest, RemoveRaftVoterRequest, RenewDelegationTokenRequest,
        SaslAuthenticateRequest, SaslHandshakeRequest, SyncGroupRequest,
        alter_replica_log_dirs_request::{AlterReplicaLogDir, AlterReplicaLogDirTopic},
        alter_user_scram_credentials_request::ScramCredentialUpsertion,
        create_topics_request::CreatableTopic,
        delete_topics_request::DeleteTopicState,
        describe_configs_request::DescribeConfigsResource,
        describe_user_scram_credentials_request::UserName,
        fetch_request::{FetchPartition, FetchTopic},
        join_group_request::JoinGroupRequestProtocol,
        leave_group_request::MemberIdentity,
        list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic},
        metadata_request::MetadataRequestTopic,
        offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic},
        offset_fetch_request::{OffsetFetchRequestGroup, OffsetFetchRequestTopic, OffsetFetchRequestTopics},
        offset_for_leader_epoch_request::{OffsetForLeaderPartition, OffsetForLeaderTopic},
        produce_request::{PartitionProduceData, TopicProduceData},
    },
    str_bytes,
    streams::{self, StreamsRequest},
    topic_name,
};

fn batch(timestamp: i64) -> Bytes {
    let mut builder = BatchBuilder::new(Compression::None, None, TimestampType::CreateTime);
    builder.append(timestamp, None, Some(b"v"), &[]);
    builder.build(0, -1)
}

/// Builds a request for an API version, or returns `None` if this suite does not cover the API. The topic `orders` must exist.
fn request(api_key: ApiKey, version: i16, topic: Uuid) -> Option<RequestKind> {
    record_request(api_key, version, topic)
        .or_else(|| group_request(api_key, version, topic))
        .or_else(|| cluster_request(api_key, version))
        .or_else(|| security_request(api_key))
}

/// Requests that are expected to get an error response, mostly for unsupported features.
fn security_request(api_key: ApiKey) -> Option<RequestKind> {
    Some(match api_key {
        ApiKey::SaslHandshake => SaslHandshakeRequest::default().into(),
        ApiKey::SaslAuthenticate => SaslAuthenticateRequest::default().into(),
        ApiKey::CreateDelegationToken => CreateDelegationTokenRequest::default().into(),
        ApiKey::RenewDelegationToken => RenewDelegationTokenRequest::default().into(),
        ApiKey::ExpireDelegationToken => ExpireDelegationTokenRequest::default().into(),
        ApiKey::DescribeDelegationToken => DescribeDelegationTokenRequest::default().into(),
        ApiKey::DescribeUserScramCredentials => {
            let user = UserName::default().with_name(str_bytes("alice"));
            DescribeUserScramCredentialsRequest::default().with_users(Some(vec![user])).into()
        }
        ApiKey::AlterUserScramCredentials => {
            let credential = ScramCredentialUpsertion::default().with_name(str_bytes("alice"));
            AlterUserScramCredentialsRequest::default().with_upsertions(vec![credential]).into()
        }
        ApiKey::AddRaftVoter => AddRaftVoterRequest::default().into(),
        ApiKey::RemoveRaftVoter => RemoveRaftVoterRequest::default().into(),
        _ => return None,
    })
}

fn record_request(api_key: ApiKey, version: i16, topic: Uuid) -> Option<RequestKind> {
    let orders = topic_name("orders");
    Some(match api_key {
        ApiKey::Produce => {
            let data = PartitionProduceData::default().with_records(Some(batch(1_767_225_600_000)));
            let entry = TopicProduceData::default().with_partition_data(vec![data]);
            let keyed_topic = entry.clone().with_name(topic_name("keyed"));
            let topics = if version >= 13 {
                vec![entry.with_topic_id(topic)]
            } else {
                vec![entry.with_name(orders), keyed_topic]
            };
            ProduceRequest::default().with_acks(1).with_timeout_ms(1000).with_topic_data(topics).into()
        }
        ApiKey::Fetch => {
            let requested = FetchPartition::default().with_partition_max_bytes(1 << 20);
            let entry = FetchTopic::default().with_partitions(vec![requested]);
            let entry = if version >= 13 { entry.with_topic_id(topic) } else { entry.with_topic(orders) };
            FetchRequest::default().with_max_bytes(1 << 20).with_topics(vec![entry]).into()
        }
        ApiKey::ListOffsets => {
            let entry = ListOffsetsTopic::default().with_name(orders);
            let entry = entry.with_partitions(vec![ListOffsetsPartition::default().with_timestamp(-1)]);
            ListOffsetsRequest::default().with_replica_id((-1).into()).with_topics(vec![entry]).into()
        }
        ApiKey::Metadata => {
            let entry = MetadataRequestTopic::default().with_name(Some(orders));
            MetadataRequest::default().with_topics(Some(vec![entry])).into()
        }
        ApiKey::OffsetForLeaderEpoch => {
            let entry = OffsetForLeaderTopic::default().with_topic(orders);
            let entry = entry.with_partitions(vec![OffsetForLeaderPartition::default()]);
            let request = OffsetForLeaderEpochRequest::default().with_topics(vec![entry]);
            if version >= 3 { request.with_replica_id((-1).into()).into() } else { request.into() }
        }
        _ => return None,
    })
}

/// The tagged field that carries a topic ID where the codec has only a name.
fn by_id(topic: Uuid) -> TaggedFields {
    let mut fields = TaggedFields::new();
    TOPIC_ID.set_uuid(&mut fields, topic);
    fields
}

fn group_request(api_key: ApiKey, version: i16, topic: Uuid) -> Option<RequestKind> {
    let (orders, group) = (topic_name("orders"), group_id("g"));
    Some(match api_key {
        ApiKey::OffsetCommit => {
            let partition = OffsetCommitRequestPartition::default().with_committed_offset(1);
            let entry = OffsetCommitRequestTopic::default().with_partitions(vec![partition]);
            let entry =
                if version >= 10 { entry.with_unknown_tagged_fields(by_id(topic)) } else { entry.with_name(orders) };
            OffsetCommitRequest::default().with_group_id(group).with_topics(vec![entry]).into()
        }
        ApiKey::OffsetFetch if version >= 8 => {
            let entry = OffsetFetchRequestTopics::default().with_partition_indexes(vec![0]);
            let entry =
                if version >= 10 { entry.with_unknown_tagged_fields(by_id(topic)) } else { entry.with_name(orders) };
            let entry = OffsetFetchRequestGroup::default().with_group_id(group).with_topics(Some(vec![entry]));
            OffsetFetchRequest::default().with_groups(vec![entry]).into()
        }
        ApiKey::OffsetFetch => {
            let entry = OffsetFetchRequestTopic::default().with_name(orders).with_partition_indexes(vec![0]);
            OffsetFetchRequest::default().with_group_id(group).with_topics(Some(vec![entry])).into()
        }
        ApiKey::FindCoordinator if version >= 4 => {
            FindCoordinatorRequest::default().with_coordinator_keys(vec![str_bytes("g")]).into()
        }
        ApiKey::FindCoordinator => FindCoordinatorRequest::default().with_key(str_bytes("g")).into(),
        ApiKey::JoinGroup => {
            let protocol = JoinGroupRequestProtocol::default().with_name(str_bytes("range"));
            let join = JoinGroupRequest::default().with_group_id(group_id(&format!("join-{version}")));
            join.with_session_timeout_ms(10_000)
                .with_protocol_type(str_bytes("consumer"))
                .with_protocols(vec![protocol])
                .into()
        }
        ApiKey::Heartbeat => HeartbeatRequest::default().with_group_id(group).into(),
        ApiKey::LeaveGroup if version >= 3 => {
            let member = MemberIdentity::default().with_member_id(str_bytes("m"));
            LeaveGroupRequest::default().with_group_id(group).with_members(vec![member]).into()
        }
        ApiKey::LeaveGroup => LeaveGroupRequest::default().with_group_id(group).with_member_id(str_bytes("m")).into(),
        ApiKey::SyncGroup => SyncGroupRequest::default().with_group_id(group).into(),
        ApiKey::DescribeGroups => DescribeGroupsRequest::default().with_groups(vec![group, group_id("none")]).into(),
        ApiKey::ListGroups => ListGroupsRequest::default().into(),
        _ => return None,
    })
}

fn cluster_request(api_key: ApiKey, version: i16) -> Option<RequestKind> {
    Some(match api_key {
        ApiKey::ApiVersions => ApiVersionsRequest::default().into(),
        ApiKey::CreateTopics => {
            let entry = |name: String| {
                CreatableTopic::default().with_name(topic_name(&name)).with_num_partitions(1).with_replication_factor(1)
            };
            let topics = vec![entry(format!("new-{version}")), entry("orders".to_owned())];
            CreateTopicsRequest::default().with_topics(topics).with_timeout_ms(5000).into()
        }
        ApiKey::DeleteTopics if version >= 6 => {
            let entry = DeleteTopicState::default().with_name(Some(topic_name("none")));
            DeleteTopicsRequest::default().with_topics(vec![entry]).with_timeout_ms(5000).into()
        }
        ApiKey::DeleteTopics => {
            DeleteTopicsRequest::default().with_topic_names(vec![topic_name("none")]).with_timeout_ms(5000).into()
        }
        ApiKey::DeleteRecords => DeleteRecordsRequest::default().into(),
        ApiKey::InitProducerId => InitProducerIdRequest::default().into(),
        ApiKey::DescribeConfigs => {
            let entry = |kind, name| {
                DescribeConfigsResource::default().with_resource_type(kind).with_resource_name(str_bytes(name))
            };
            DescribeConfigsRequest::default().with_resources(vec![entry(2, "orders"), entry(4, "1")]).into()
        }
        ApiKey::DescribeLogDirs => DescribeLogDirsRequest::default().into(),
        ApiKey::AlterReplicaLogDirs => {
            let entry = AlterReplicaLogDirTopic::default().with_name(topic_name("orders")).with_partitions(vec![0]);
            let dir = AlterReplicaLogDir::default().with_path(str_bytes("/elsewhere")).with_topics(vec![entry]);
            AlterReplicaLogDirsRequest::default().with_dirs(vec![dir]).into()
        }
        ApiKey::CreatePartitions => CreatePartitionsRequest::default().with_timeout_ms(5000).into(),
        ApiKey::DeleteGroups => DeleteGroupsRequest::default().with_groups_names(vec![group_id("none")]).into(),
        ApiKey::ElectLeaders => ElectLeadersRequest::default().with_timeout_ms(5000).into(),
        ApiKey::DescribeCluster => DescribeClusterRequest::default().into(),
        _ => return None,
    })
}

#[test]
fn every_version_of_the_covered_apis_gets_a_response() {
    let mut cluster = Cluster::start(1, 2, &[("offsets.topic.replication.factor", "1")]);
    let topic = cluster.create_at("orders", &[1]);
    // A compacted topic rejects the keyless test records.
    cluster.create("keyed", 1, 2, &[("cleanup.policy", "compact")]);
    let mut failures = Vec::new();
    for &(api_key, first, last) in api::table(Role::Broker) {
        for version in first..=last {
            let Some(request) = request(api_key, version, topic) else { continue };
            let frame = encode_request(version, 5, Some("old"), &request).expect("the request encodes");
            // Send to both the leader and a non-leader.
            for broker in [1, 2] {
                cluster.notes();
                let response = cluster.send_frame(broker, frame.clone());
                let response = response.map(|response| decode_response(api_key, version, &response));
                if !matches!(response, Some(Ok((5, _)))) {
                    failures.push(format!("{api_key:?} v{version}: {response:?}\n{}", cluster.notes()));
                }
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn streams_group_requests_get_a_response() {
    let mut cluster = Cluster::start(1, 1, &[("offsets.topic.replication.factor", "1")]);
    for body in [StreamsRequest::Heartbeat(Box::default()), StreamsRequest::Describe(Default::default())] {
        let frame = streams::encode_request(5, None, &body).unwrap();
        assert_eq!(cluster.send_until_closed(1, frame.slice(..frame.len() - 1)), 0, "a truncated request");
        let response = cluster.send_frame(1, frame).expect("a response, not a closed connection");
        assert_eq!(response[..4], [0, 0, 0, 5]);
    }
}
