//! Tests for client quotas, throttle times and connection muting.
//!
//! The expected values follow from Kafka's window of eleven 1-second samples, which allows an initial burst of ten seconds'
//! quota.

mod common;

use bytes::Bytes;
use common::Cluster;
use ottla_records::{BatchBuilder, Compression, TimestampType};
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind, Uuid, decode_response, encode_request,
    messages::{
        AlterClientQuotasRequest, ApiVersionsRequest, CreateTopicsRequest, FetchRequest, HeartbeatRequest,
        ProduceRequest,
        alter_client_quotas_request::{EntityData, EntryData, OpData},
        create_topics_request::CreatableTopic,
        fetch_request::{FetchPartition, FetchTopic},
        produce_request::{PartitionProduceData, TopicProduceData},
    },
    request_api_key, str_bytes, throttle_time_ms, topic_name,
};
use ottla_world::Time;

fn set_quota(cluster: &mut Cluster, entity: &[(&str, Option<&str>)], key: &str, value: f64) {
    let part = |(kind, name): &(&str, Option<&str>)| {
        EntityData::default().with_entity_type(str_bytes(kind)).with_entity_name(name.map(str_bytes))
    };
    let op = OpData::default().with_key(str_bytes(key)).with_value(value);
    let entry = EntryData::default().with_entity(entity.iter().map(part).collect()).with_ops(vec![op]);
    let request = AlterClientQuotasRequest::default().with_entries(vec![entry]);
    match cluster.call(1, 1, &RequestKind::AlterClientQuotas(request)) {
        ResponseKind::AlterClientQuotas(response) => assert_eq!(response.entries[0].error_code, 0, "{response:?}"),
        other => panic!("{other:?}"),
    }
    cluster.run_ms(600);
}

/// Pipelines requests on one connection, and returns each response's latency and throttle time in milliseconds.
fn measure(cluster: &mut Cluster, client: &str, version: i16, requests: &[RequestKind]) -> Vec<(u64, i32)> {
    let frame = |request| encode_request(version, 1, Some(client), request).unwrap();
    let from = cluster.world.now();
    let responses = cluster.send_pipelined(1, requests.iter().map(frame).collect());
    let time = |(request, (at, result)): (&RequestKind, &(Time, Bytes))| {
        let (_, mut response) = decode_response(request_api_key(request), version, result).unwrap();
        (at.millis_since(from), *throttle_time_ms(&mut response).unwrap())
    };
    requests.iter().zip(&responses).map(time).collect()
}

fn produce(bytes: usize) -> RequestKind {
    let mut builder = BatchBuilder::new(Compression::None, None, TimestampType::CreateTime);
    builder.append(0, None, Some(&vec![7; bytes]), &[]);
    let data = PartitionProduceData::default().with_records(Some(builder.build(0, -1)));
    let data = TopicProduceData::default().with_name(topic_name("orders")).with_partition_data(vec![data]);
    ProduceRequest::default().with_acks(1).with_timeout_ms(1500).with_topic_data(vec![data]).into()
}

fn fetch(topic: Uuid) -> RequestKind {
    let requested = FetchPartition::default().with_partition_max_bytes(1 << 20);
    let topic = FetchTopic::default().with_topic_id(topic).with_partitions(vec![requested]);
    let request = FetchRequest::default().with_max_wait_ms(0).with_max_bytes(1 << 20).with_session_epoch(-1);
    request.with_topics(vec![topic]).into()
}

/// Whether the latencies and throttle times match the expected values, allowing for network latency.
fn approx_eq(found: &[(u64, i32)], expected: &[(u64, i32)]) -> bool {
    let near = |a: i64, b: i64| (a - b).abs() <= 20 + b / 50;
    found.len() == expected.len()
        && found
            .iter()
            .zip(expected)
            .all(|(found, expected)| near(found.0 as i64, expected.0 as i64) && near(found.1.into(), expected.1.into()))
}

#[test]
fn producer_over_quota_is_throttled() {
    let mut cluster = Cluster::start(1, 1, &[]);
    cluster.create_at("orders", &[1]);
    let requests = [produce(60_000), produce(60_000), produce(60_000), produce(10)];
    let unthrottled = measure(&mut cluster, "app", 9, &requests);
    assert!(approx_eq(&unthrottled, &[(0, 0); 4]), "{unthrottled:?}");
    set_quota(&mut cluster, &[("client-id", Some("app"))], "producer_byte_rate", 10_000.0);
    let found = measure(&mut cluster, "app", 9, &requests);
    assert!(approx_eq(&found, &[(0, 0), (0, 2000), (2000, 8000), (10_000, 8000)]), "{found:?}");
    let other = measure(&mut cluster, "other", 9, &requests);
    assert!(approx_eq(&other, &[(0, 0); 4]), "{other:?}");
}

#[test]
fn window_length_follows_the_configuration() {
    let settings = [("quota.window.num", "3"), ("quota.window.size.seconds", "2")];
    let mut cluster = Cluster::start(1, 1, &settings);
    cluster.create_at("orders", &[1]);
    set_quota(&mut cluster, &[("user", None)], "producer_byte_rate", 10_000.0);
    // The initial burst allowance is two samples of two seconds.
    let found = measure(&mut cluster, "app", 9, &[produce(39_000), produce(21_000), produce(10)]);
    assert!(approx_eq(&found, &[(0, 0), (0, 2000), (2000, 2000)]), "{found:?}");
}

#[test]
fn consumer_over_quota_gets_empty_responses() {
    let mut cluster = Cluster::start(1, 1, &[]);
    let topic = cluster.create_at("orders", &[1]);
    measure(&mut cluster, "app", 9, &[produce(70_000)]);
    set_quota(&mut cluster, &[("user", Some("ANONYMOUS")), ("client-id", None)][..], "consumer_byte_rate", 10_000.0);
    let found = measure(&mut cluster, "reader", 17, &[fetch(topic), fetch(topic), fetch(topic)]);
    // The second response is empty and is not charged.
    assert!(approx_eq(&found, &[(0, 0), (0, 4000), (4000, 4000)]), "{found:?}");
    cluster.run_ms(11_000);
    let found = measure(&mut cluster, "reader", 17, &[fetch(topic)]);
    assert!(approx_eq(&found, &[(0, 0)]), "{found:?}");
}

#[test]
fn request_throttle_is_capped_at_one_window() {
    let mut cluster = Cluster::start(1, 1, &[]);
    set_quota(&mut cluster, &[("client-id", None)], "request_percentage", 0.01);
    let heartbeat: RequestKind = HeartbeatRequest::default().into();
    // Each request is charged 0.01% of a second.
    let found = measure(&mut cluster, "app", 4, &vec![heartbeat; 13]);
    assert!(approx_eq(&found[..9], &[(0, 0); 9]) && found[12].1 == 1000 && found[12].0 >= 1000, "{found:?}");
}

#[test]
fn mutation_quota_rejects_requests_until_it_recovers() {
    let mut cluster = Cluster::start(1, 1, &[]);
    set_quota(&mut cluster, &[("client-id", Some("test"))], "controller_mutation_rate", 1.0);
    let mut create = |name: &str, partitions: i32| {
        let topic = CreatableTopic::default().with_name(topic_name(name)).with_replication_factor(1);
        let request = CreateTopicsRequest::default().with_topics(vec![topic.with_num_partitions(partitions)]);
        match cluster.call(1, 7, &request.with_timeout_ms(5000).into()) {
            ResponseKind::CreateTopics(response) => {
                let error = ErrorCode::from_code(response.topics[0].error_code);
                let held_ms = response.throttle_time_ms;
                cluster.run_ms(5000);
                (error, (held_ms + 500) / 1000)
            }
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(create("a", 18), (ErrorCode::None, 0));
    assert_eq!(create("b", 1), (ErrorCode::ThrottlingQuotaExceeded, 2));
    assert_eq!(create("b", 1), (ErrorCode::None, 0));
}

#[test]
fn connections_over_the_creation_rate_are_closed() {
    let mut cluster = Cluster::start(1, 1, &[]);
    set_quota(&mut cluster, &[("ip", None)], "connection_creation_rate", 5.0);
    let frame = || encode_request(4, 1, Some("app"), &HeartbeatRequest::default().into()).unwrap();
    // The initial burst allowance is ten seconds' quota.
    assert!((0..50).all(|_| !cluster.send_pipelined(1, vec![frame()]).is_empty()));
    let from = cluster.world.now();
    assert_eq!(cluster.send_pipelined(1, vec![frame()]).len(), 0);
    let waited_ms = cluster.world.now().millis_since(from);
    assert!((100..=200).contains(&waited_ms), "closed after {waited_ms} ms");
    assert_eq!(cluster.send_pipelined(1, vec![frame()]).len(), 1);
    // A quota for a specific address overrides the default.
    cluster.run_ms(11_000);
    set_quota(&mut cluster, &[("ip", Some("127.0.0.1"))], "connection_creation_rate", 1000.0);
    assert!((0..60).all(|_| !cluster.send_pipelined(1, vec![frame()]).is_empty()));
}

#[test]
fn idle_connections_and_oversized_requests_are_disconnected() {
    let settings = [("connections.max.idle.ms", "5000"), ("socket.request.max.bytes", "2000")];
    let mut cluster = Cluster::start(1, 1, &settings);
    let heartbeat: RequestKind = HeartbeatRequest::default().into();
    let frame = |request: &RequestKind| encode_request(4, 1, Some("app"), request).unwrap();
    for (node, request) in [(1, &heartbeat), (11, &ApiVersionsRequest::default().into())] {
        assert_eq!(cluster.send_pipelined(node, vec![frame(request)]).len(), 1);
        // After one response, the idle connection is closed.
        let from = cluster.world.now();
        assert_eq!(cluster.send_until_closed(node, frame(request)), 1, "node {node}");
        let waited_ms = cluster.world.now().millis_since(from);
        assert!((5000..5100).contains(&waited_ms), "node {node}: {waited_ms}");
        // Pad the client ID to control the request size.
        for (length, responses) in [(1900, 1), (2000, 0)] {
            let named = encode_request(4, 1, Some(&"a".repeat(length)), request).unwrap();
            assert_eq!(cluster.send_pipelined(node, vec![named]).len(), responses, "node {node}: {length}");
        }
    }
}
