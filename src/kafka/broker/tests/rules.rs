//! Tests for individual replication rules: epoch validation, high watermark advancement, follower fetching and topic deletion.

mod common;

use common::Cluster;
use ottla_broker::ReplicaRole;
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind, Uuid,
    messages::{
        DeleteTopicsRequest, FetchRequest, IncrementalAlterConfigsRequest, ListOffsetsRequest,
        OffsetForLeaderEpochRequest,
        delete_topics_request::DeleteTopicState,
        fetch_request::{FetchPartition, FetchTopic, ReplicaState},
        fetch_response::PartitionData,
        incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig},
        list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic},
        offset_for_leader_epoch_request::{OffsetForLeaderPartition, OffsetForLeaderTopic},
    },
    str_bytes, topic_name,
};
use ottla_world::Signal;

/// Fetches one partition without a session, as a follower if a replica ID and broker epoch are given.
fn fetch(
    cluster: &mut Cluster,
    node: i32,
    topic: Uuid,
    requested: FetchPartition,
    (replica, rack): (Option<(i32, i64)>, &str),
) -> PartitionData {
    let mut request = FetchRequest::default()
        .with_max_wait_ms(0)
        .with_max_bytes(1 << 20)
        .with_session_epoch(-1)
        .with_rack_id(str_bytes(rack))
        .with_topics(vec![FetchTopic::default().with_topic_id(topic).with_partitions(vec![requested])]);
    if let Some((id, epoch)) = replica {
        request.replica_state = ReplicaState::default().with_replica_id(id.into()).with_replica_epoch(epoch);
    }
    match cluster.call(node, 17, &RequestKind::Fetch(request)) {
        ResponseKind::Fetch(response) => response.responses[0].partitions[0].clone(),
        other => panic!("{other:?}"),
    }
}

fn from(offset: i64, leader_epoch: i32) -> FetchPartition {
    FetchPartition::default()
        .with_fetch_offset(offset)
        .with_partition_max_bytes(1 << 20)
        .with_current_leader_epoch(leader_epoch)
}

fn list_offsets(cluster: &mut Cluster, node: i32, leader_epoch: i32) -> i16 {
    let requested = ListOffsetsPartition::default().with_timestamp(-1).with_current_leader_epoch(leader_epoch);
    let topic = ListOffsetsTopic::default().with_name(topic_name("orders")).with_partitions(vec![requested]);
    let request = ListOffsetsRequest::default().with_replica_id((-1).into()).with_topics(vec![topic]);
    match cluster.call(node, 7, &RequestKind::ListOffsets(request)) {
        ResponseKind::ListOffsets(response) => response.topics[0].partitions[0].error_code,
        other => panic!("{other:?}"),
    }
}

/// Sends OffsetForLeaderEpoch, and returns the error code, leader epoch and end offset.
fn epoch_end(cluster: &mut Cluster, node: i32, known: i32, requested: i32) -> (i16, i32, i64) {
    let requested = OffsetForLeaderPartition::default().with_current_leader_epoch(known).with_leader_epoch(requested);
    let topic = OffsetForLeaderTopic::default().with_topic(topic_name("orders")).with_partitions(vec![requested]);
    let request = OffsetForLeaderEpochRequest::default().with_replica_id((-1).into()).with_topics(vec![topic]);
    match cluster.call(node, 4, &RequestKind::OffsetForLeaderEpoch(request)) {
        ResponseKind::OffsetForLeaderEpoch(response) => {
            let row = &response.topics[0].partitions[0];
            (row.error_code, row.leader_epoch, row.end_offset)
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn epochs_are_validated() {
    let mut cluster = Cluster::start(1, 3, &[]);
    let topic = cluster.create("orders", 1, 2, &[]);
    let first = cluster.leader("orders", 0);
    cluster.produce(first, "orders", 0, &["a", "b"], -1);
    cluster.signal(first, Signal::Terminate);
    cluster.until("leadership moves", 5000, |c| ![first, -1].contains(&c.leader("orders", 0)));
    let leader = cluster.leader("orders", 0);
    cluster.start_node(first);
    cluster.until("both are in sync", 10_000, |c| c.partition(leader, "orders", 0).isr.len() == 2);
    cluster.produce(leader, "orders", 0, &["c"], -1);
    let epoch = cluster.partition(leader, "orders", 0).leader_epoch;
    let broker_epoch = cluster.view(first).unwrap().epoch;
    let outsider = 6 - first - leader;
    let outsider_epoch = cluster.view(outsider).unwrap().epoch;
    let no_partition = from(0, epoch).with_partition(9);
    let consumer = (None, "");
    let follower = (Some((first, broker_epoch)), "");
    let fetches = [
        ("the current epoch", leader, topic, from(3, epoch), consumer, ErrorCode::None),
        ("no epoch at all", leader, topic, from(3, -1), consumer, ErrorCode::None),
        ("an old epoch", leader, topic, from(3, epoch - 1), consumer, ErrorCode::FencedLeaderEpoch),
        ("a future epoch", leader, topic, from(3, epoch + 1), consumer, ErrorCode::UnknownLeaderEpoch),
        ("past the log end", leader, topic, from(4, epoch), consumer, ErrorCode::OffsetOutOfRange),
        ("no such partition", leader, topic, no_partition, consumer, ErrorCode::UnknownTopicOrPartition),
        ("no such topic", leader, Uuid::from_u128(1), from(0, epoch), consumer, ErrorCode::UnknownTopicId),
        ("no replica there", outsider, topic, from(0, epoch), consumer, ErrorCode::NotLeaderOrFollower),
        ("a follower of the leader", leader, topic, from(3, epoch), follower, ErrorCode::None),
        ("a follower of a follower", first, topic, from(3, epoch), follower, ErrorCode::NotLeaderOrFollower),
        (
            "not a replica of this partition",
            leader,
            topic,
            from(0, epoch),
            (Some((outsider, outsider_epoch)), ""),
            ErrorCode::UnknownLeaderEpoch,
        ),
        (
            "a stale broker epoch",
            leader,
            topic,
            from(3, epoch),
            (Some((first, broker_epoch - 1)), ""),
            ErrorCode::NotLeaderOrFollower,
        ),
    ];
    for (what, node, id, requested, reader, expected) in fetches {
        let row = fetch(&mut cluster, node, id, requested, reader);
        assert_eq!(ErrorCode::from_code(row.error_code), expected, "{what}");
    }
    for (known, expected) in [
        (epoch, ErrorCode::None),
        (epoch - 1, ErrorCode::FencedLeaderEpoch),
        (epoch + 1, ErrorCode::UnknownLeaderEpoch),
    ] {
        assert_eq!(ErrorCode::from_code(list_offsets(&mut cluster, leader, known)), expected);
        assert_eq!(ErrorCode::from_code(epoch_end(&mut cluster, leader, known, 0).0), expected);
    }
    let elsewhere = ErrorCode::from_code(list_offsets(&mut cluster, first, epoch));
    assert_eq!(elsewhere, ErrorCode::NotLeaderOrFollower);
    // The leader returns the end offset of each epoch, and -1 for a future one.
    let ends: Vec<_> = (0..=epoch + 1).map(|n| epoch_end(&mut cluster, leader, epoch, n)).collect();
    assert_eq!(ends.first(), Some(&(0, 0, 2)));
    assert_eq!(ends[epoch as usize..], [(0, epoch, 3), (0, -1, -1)]);
}

#[test]
fn diverging_follower_gets_the_diverging_epoch() {
    let mut cluster = Cluster::start(1, 2, &[]);
    let topic = cluster.create("orders", 1, 2, &[]);
    let old = cluster.leader("orders", 0);
    cluster.produce(old, "orders", 0, &["a", "b"], -1);
    cluster.signal(old, Signal::Terminate);
    cluster.until("leadership moves", 5000, |c| c.leader("orders", 0) == 3 - old);
    let leader = 3 - old;
    cluster.until("the broker is the leader", 1000, |c| c.partition(leader, "orders", 0).role == ReplicaRole::Leader);
    cluster.produce(leader, "orders", 0, &["c"], 1);
    let epoch = cluster.partition(leader, "orders", 0).leader_epoch;
    let broker_epoch = cluster.view(leader).unwrap().metadata.broker(old).unwrap().epoch;
    // Maps (fetch offset, last fetched epoch) to the expected diverging epoch or error.
    let table = [
        ((2, 0), Ok(None)),
        ((3, epoch), Ok(None)),
        ((5, 0), Ok(Some((0, 2)))),
        ((3, 0), Ok(Some((0, 2)))),
        ((4, epoch), Ok(Some((epoch, 3)))),
        ((0, epoch + 1), Err(ErrorCode::OffsetOutOfRange)),
    ];
    for ((offset, last_epoch), expected) in table {
        let requested = from(offset, epoch).with_last_fetched_epoch(last_epoch);
        let row = fetch(&mut cluster, leader, topic, requested, (Some((old, broker_epoch)), ""));
        let diverging = row.diverging_epoch.end_offset >= 0;
        let diverging = diverging.then_some((row.diverging_epoch.epoch, row.diverging_epoch.end_offset));
        let found = if row.error_code == 0 { Ok(diverging) } else { Err(ErrorCode::from_code(row.error_code)) };
        assert_eq!(found, expected, "offset {offset}, epoch {last_epoch}");
        if expected != Ok(None) {
            assert!(row.records.is_none_or(|records| records.is_empty()));
        }
    }
}

#[test]
fn lowering_min_isr_alone_does_not_advance_the_high_watermark() {
    let mut cluster = Cluster::start(1, 3, &[]);
    cluster.create("orders", 1, 3, &[("min.insync.replicas", "3")]);
    let leader = cluster.leader("orders", 0);
    cluster.signal(leader % 3 + 1, Signal::Kill);
    cluster.until("the ISR shrinks", 12_000, |c| c.partition(leader, "orders", 0).isr.len() == 2);
    assert_eq!(cluster.produce(leader, "orders", 0, &["a"], 1).error_code, 0);
    cluster.run_ms(2000);
    assert_eq!(cluster.offset(leader, "orders", 0, -1), Ok(0));
    let set = AlterableConfig::default()
        .with_name(str_bytes("min.insync.replicas"))
        .with_config_operation(0)
        .with_value(Some(str_bytes("2")));
    let resource = AlterConfigsResource::default()
        .with_resource_type(2)
        .with_resource_name(str_bytes("orders"))
        .with_configs(vec![set]);
    let request = IncrementalAlterConfigsRequest::default().with_resources(vec![resource]);
    cluster.call(leader, 1, &RequestKind::IncrementalAlterConfigs(request));
    cluster.run_ms(90_000);
    assert_eq!(cluster.offset(leader, "orders", 0, -1), Ok(0), "the high watermark is unchanged");
    assert_eq!(cluster.produce(leader, "orders", 0, &["b"], -1).error_code, 0);
    assert_eq!(cluster.offset(leader, "orders", 0, -1), Ok(2), "the next append advances the high watermark");
}

#[test]
fn rack_aware_selector_prefers_a_replica_in_the_same_rack() {
    let settings = [("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector")];
    let mut cluster = Cluster::start_in_racks(3, &settings, &["a", "b", "b"]);
    let topic = cluster.create_at("orders", &[1, 2, 3]);
    cluster.produce(1, "orders", 0, &["x"], -1);
    cluster.run_ms(1000);
    for (rack, expected) in [("", [-1, -1]), ("a", [-1, -1]), ("nowhere", [-1, -1]), ("b", [2, 3])] {
        let row = fetch(&mut cluster, 1, topic, from(0, -1), (None, rack));
        assert_eq!(row.error_code, 0);
        assert!(expected.contains(&row.preferred_read_replica.0), "rack {rack:?}: {row:?}");
        assert_eq!(row.records.is_some_and(|records| !records.is_empty()), expected[0] < 0, "rack {rack:?}");
    }
    let near = fetch(&mut cluster, 3, topic, from(0, -1), (None, "b"));
    assert_eq!(common::values_of(near.records.unwrap_or_default()), ["x"]);
    // A replica outside the ISR is never preferred.
    cluster.signal(3, Signal::Kill);
    cluster.until("the broker is removed", 12_000, |c| c.partition(1, "orders", 0).isr == [1, 2]);
    assert_eq!(fetch(&mut cluster, 1, topic, from(0, -1), (None, "b")).preferred_read_replica.0, 2);
}

#[test]
fn deleted_topic_directory_is_renamed_and_removed_after_a_delay() {
    let mut cluster = Cluster::start(1, 1, &[]);
    cluster.create("orders", 1, 1, &[]);
    cluster.produce(1, "orders", 0, &["a"], -1);
    let topic = DeleteTopicState::default().with_name(Some(topic_name("orders")));
    let request = DeleteTopicsRequest::default().with_topics(vec![topic]).with_timeout_ms(5000);
    cluster.call(1, 6, &RequestKind::DeleteTopics(request));
    let dirs = |c: &Cluster| {
        let disk = c.world.disk(c.host(1));
        let dirs = disk.list("node-1/orders-0").filter_map(|path| path.split('/').nth(1));
        dirs.map(str::to_owned).collect::<std::collections::BTreeSet<_>>()
    };
    cluster.until("the directory is renamed", 2000, |c| !dirs(c).contains("orders-0"));
    let left = dirs(&cluster);
    assert!(left.len() == 1 && left.iter().all(|dir| dir.ends_with("-delete")), "{left:?}");
    // The directory is still deleted after a restart.
    cluster.run_ms(30_000);
    cluster.signal(1, Signal::Kill);
    cluster.start_node(1);
    cluster.run_ms(40_000);
    assert_eq!(dirs(&cluster), left);
    cluster.until("the deletion completes", 40_000, |c| dirs(c).is_empty());
}

#[test]
fn broker_settings_bound_streams_group_configs() {
    use ottla_wire::messages::incremental_alter_configs_request::{
        AlterConfigsResource, AlterableConfig, IncrementalAlterConfigsRequest,
    };
    // Each row has a bound, the config that it limits, the bound's value, and the nearest value beyond it.
    let rows = [
        ("group.streams.min.assignment.interval.ms", "streams.assignment.interval.ms", "500", "499"),
        ("group.streams.max.assignment.interval.ms", "streams.assignment.interval.ms", "2000", "2001"),
        ("group.streams.min.heartbeat.interval.ms", "streams.heartbeat.interval.ms", "100", "99"),
        ("group.streams.max.heartbeat.interval.ms", "streams.heartbeat.interval.ms", "6000", "6001"),
        ("group.streams.min.session.timeout.ms", "streams.session.timeout.ms", "9000", "8999"),
        ("group.streams.max.session.timeout.ms", "streams.session.timeout.ms", "90000", "90001"),
        ("group.streams.max.standby.replicas", "streams.num.standby.replicas", "4", "5"),
    ];
    let mut cluster = Cluster::start(1, 1, &rows.map(|(bound, _, limit, _)| (bound, limit)));
    for (bound, name, limit, beyond) in rows {
        let errors = [limit, beyond].map(|value| {
            let config = AlterableConfig::default().with_name(name.into()).with_value(Some(value.into()));
            let group = AlterConfigsResource::default().with_resource_type(32).with_resource_name("app".into());
            let request =
                IncrementalAlterConfigsRequest::default().with_resources(vec![group.with_configs(vec![config])]);
            match cluster.call(1, 1, &request.into()) {
                ResponseKind::IncrementalAlterConfigs(r) => ErrorCode::from_code(r.responses[0].error_code),
                other => panic!("{other:?}"),
            }
        });
        assert_eq!(errors, [ErrorCode::None, ErrorCode::InvalidConfig], "{bound}");
    }
}
