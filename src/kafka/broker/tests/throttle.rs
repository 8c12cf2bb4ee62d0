//! Checks that a throttled reassignment runs at the configured rate and does not block the replication of another topic.

mod common;

use bytes::Bytes;
use common::Cluster;
use ottla_records::{BatchBuilder, Compression, TimestampType};
use ottla_wire::{
    RequestKind, ResponseKind,
    messages::{
        AlterPartitionReassignmentsRequest, IncrementalAlterConfigsRequest,
        alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic},
        incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig},
    },
    str_bytes, topic_name,
};

const BATCH: usize = 500_000;
const BATCHES: u64 = 16;

fn set(cluster: &mut Cluster, kind: i8, name: &str, configs: &[(&str, &str)]) {
    let config = |(key, value): &(&str, &str)| {
        let config = AlterableConfig::default().with_name(str_bytes(key)).with_config_operation(0);
        config.with_value(Some(str_bytes(value)))
    };
    let resource = AlterConfigsResource::default()
        .with_resource_type(kind)
        .with_resource_name(str_bytes(name))
        .with_configs(configs.iter().map(config).collect());
    let request = IncrementalAlterConfigsRequest::default().with_resources(vec![resource]);
    let node = if kind == 4 { name.parse().unwrap() } else { 1 };
    match cluster.call(node, 1, &RequestKind::IncrementalAlterConfigs(request)) {
        ResponseKind::IncrementalAlterConfigs(response) => {
            assert_eq!(response.responses[0].error_code, 0, "{response:?}");
        }
        other => panic!("{other:?}"),
    }
}

fn batch() -> Bytes {
    let mut builder = BatchBuilder::new(Compression::None, None, TimestampType::CreateTime);
    builder.append(0, None, Some(&vec![7; BATCH]), &[]);
    builder.build(0, -1)
}

/// The time in milliseconds to replicate 8 MB from broker 1 to broker 2 at the given rates.
fn reassignment_ms(leader_rate: &str, follower_rate: &str) -> u64 {
    let mut cluster = Cluster::start(1, 2, &[]);
    cluster.create_at("orders", &[1]);
    cluster.create_at("others", &[1, 2]);
    for _ in 0..BATCHES {
        assert_eq!(cluster.produce_batch(1, "orders", 0, batch(), 1).error_code, 0);
    }
    let lists = [("leader.replication.throttled.replicas", "0:1"), ("follower.replication.throttled.replicas", "0:2")];
    set(&mut cluster, 2, "orders", &lists);
    let rates =
        [("leader.replication.throttled.rate", leader_rate), ("follower.replication.throttled.rate", follower_rate)];
    let rates: Vec<_> = rates.into_iter().filter(|(_, rate)| !rate.is_empty()).collect();
    for broker in ["1", "2"] {
        if !rates.is_empty() {
            set(&mut cluster, 4, broker, &rates);
        }
    }
    let target = ReassignablePartition::default().with_replicas(Some(vec![1.into(), 2.into()]));
    let topic = ReassignableTopic::default().with_name(topic_name("orders")).with_partitions(vec![target]);
    let request = AlterPartitionReassignmentsRequest::default().with_topics(vec![topic]).with_timeout_ms(5000);
    let from = cluster.world.now();
    cluster.call(1, 0, &RequestKind::AlterPartitionReassignments(request));
    cluster.run_ms(200);
    // Another topic's replicas are not throttled.
    let sent_at = cluster.world.now();
    assert_eq!(cluster.produce(1, "others", 0, &["a"], -1).error_code, 0);
    assert!(cluster.world.now().millis_since(sent_at) < 1000);
    cluster.until("the reassignment completes", 60_000, |c| c.partition(1, "orders", 0).isr == [1, 2]);
    cluster.world.now().millis_since(from)
}

#[test]
fn throttled_reassignment_runs_at_the_configured_rate() {
    let unthrottled = reassignment_ms("", "");
    assert!(unthrottled < 1500, "{unthrottled}");
    for rates in [("500000", ""), ("", "500000"), ("500000", "500000")] {
        let took = reassignment_ms(rates.0, rates.1);
        // The reassignment takes about 16 seconds, or slightly less because no throttling follows the last fetch.
        assert!((13_600..=17_600).contains(&took), "{rates:?}: {took}");
    }
}
