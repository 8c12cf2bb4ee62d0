//! Tests for config and quota requests in ZooKeeper mode. As in Kafka 2.8.2 and 3.9.1, brokers read topic configurations and
//! quotas from ZooKeeper for each such request, but describe broker configurations from memory.

mod common;

use common::{Cluster, ZOOKEEPER};
use ottla_wire::{
    KafkaVersion, RequestKind, ResponseKind,
    messages::{
        AlterClientQuotasRequest, AlterConfigsRequest, DescribeClientQuotasRequest, DescribeConfigsRequest,
        IncrementalAlterConfigsRequest,
        alter_client_quotas_request::{EntityData, EntryData, OpData},
        alter_configs_request as legacy,
        describe_configs_request::DescribeConfigsResource,
        incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig},
    },
    str_bytes,
};
use ottla_world::Fault;

const VERSIONS: [KafkaVersion; 2] = [KafkaVersion::V2_8, KafkaVersion::V3_9];

/// A config resource's type and name.
type Resource = (i8, &'static str);
const ORDERS: Resource = (2, "orders");
const ALL_BROKERS: Resource = (4, "");

/// The broker whose link from ZooKeeper is delayed by `DELAY_MS`.
const SLOW_BROKER: i32 = 2;
const DELAY_MS: u64 = 500;

fn cluster(version: KafkaVersion) -> Cluster {
    let mut c = Cluster::start_with_zookeeper(version, 2, &[("zookeeper.session.timeout.ms", "6000")]);
    c.create("orders", 1, 2, &[]);
    c.run_ms(100);
    c.world.cause(&Fault::SlowLink { from: c.host(ZOOKEEPER), to: c.host(SLOW_BROKER), extra_us: DELAY_MS * 1000 });
    c
}

fn set(c: &mut Cluster, broker: i32, (kind, name): Resource, key: &str, value: &str) {
    let config = AlterableConfig::default().with_name(str_bytes(key)).with_value(Some(str_bytes(value)));
    let resource = AlterConfigsResource::default().with_resource_type(kind).with_resource_name(str_bytes(name));
    let request = IncrementalAlterConfigsRequest::default().with_resources(vec![resource.with_configs(vec![config])]);
    match c.call(broker, 1, &request.into()) {
        ResponseKind::IncrementalAlterConfigs(r) => assert_eq!(r.responses[0].error_code, 0, "{r:?}"),
        other => panic!("{other:?}"),
    }
}

/// A resource's dynamic settings, as `key=value`.
fn settings(c: &mut Cluster, broker: i32, (kind, name): Resource) -> Vec<String> {
    let resource = DescribeConfigsResource::default().with_resource_type(kind).with_resource_name(str_bytes(name));
    let request = DescribeConfigsRequest::default().with_resources(vec![resource.with_configuration_keys(None)]);
    let ResponseKind::DescribeConfigs(r) = c.call(broker, 4, &request.into()) else { panic!("unexpected response") };
    assert_eq!(r.results[0].error_code, 0, "{r:?}");
    let set = r.results[0].configs.iter().filter(|config| config.config_source <= 3);
    let mut set: Vec<_> = set.map(|it| format!("{}={}", it.name, it.value.as_deref().unwrap_or_default())).collect();
    set.sort();
    set
}

fn set_quota(c: &mut Cluster, broker: i32, entity: &[(&str, &str)], key: &str, value: Option<f64>) {
    let part = |(kind, name): &(&str, &str)| {
        EntityData::default().with_entity_type(str_bytes(kind)).with_entity_name(Some(str_bytes(name)))
    };
    let op = OpData::default().with_key(str_bytes(key)).with_value(value.unwrap_or(0.0)).with_remove(value.is_none());
    let entry = EntryData::default().with_entity(entity.iter().map(part).collect()).with_ops(vec![op]);
    match c.call(broker, 1, &AlterClientQuotasRequest::default().with_entries(vec![entry]).into()) {
        ResponseKind::AlterClientQuotas(r) => assert_eq!(r.entries[0].error_code, 0, "{r:?}"),
        other => panic!("{other:?}"),
    }
}

/// All quotas, as `key=value`.
fn quotas(c: &mut Cluster, broker: i32) -> Vec<String> {
    let request = RequestKind::DescribeClientQuotas(DescribeClientQuotasRequest::default());
    let ResponseKind::DescribeClientQuotas(r) = c.call(broker, 1, &request) else { panic!("unexpected response") };
    let values = r.entries.iter().flatten().flat_map(|entry| &entry.values);
    values.map(|it| format!("{}={}", it.key, it.value)).collect()
}

#[test]
fn config_change_is_visible_through_another_broker() {
    for version in VERSIONS {
        let mut c = cluster(version);
        set(&mut c, 1, ORDERS, "retention.ms", "1234");
        assert_eq!(settings(&mut c, SLOW_BROKER, ORDERS), ["retention.ms=1234"]);
    }
}

#[test]
fn incremental_alter_keeps_a_recent_change() {
    let cases =
        [(ORDERS, ["retention.bytes", "retention.ms"]), (ALL_BROKERS, ["log.retention.bytes", "log.retention.ms"])];
    for version in VERSIONS {
        for (resource, keys) in cases {
            let mut c = cluster(version);
            set(&mut c, 1, resource, keys[0], "1234");
            set(&mut c, SLOW_BROKER, resource, keys[1], "1234");
            c.run_ms(100);
            assert_eq!(settings(&mut c, 1, resource), keys.map(|key| format!("{key}=1234")));
        }
    }
}

#[test]
fn legacy_alter_replaces_a_recent_change() {
    for version in VERSIONS {
        let mut c = cluster(version);
        set(&mut c, 1, ORDERS, "retention.ms", "1234");
        let empty = legacy::AlterConfigsResource::default().with_resource_type(ORDERS.0);
        let empty = empty.with_resource_name(str_bytes(ORDERS.1));
        c.call(SLOW_BROKER, 2, &AlterConfigsRequest::default().with_resources(vec![empty]).into());
        assert_eq!(settings(&mut c, 1, ORDERS), [""; 0]);
    }
}

#[test]
fn quota_change_is_visible_through_another_broker() {
    let entities: [&[_]; 3] = [&[("client-id", "shop")], &[("user", "me")], &[("user", "me"), ("client-id", "shop")]];
    for version in VERSIONS {
        for entity in entities {
            let mut c = cluster(version);
            set_quota(&mut c, 1, entity, "producer_byte_rate", Some(1000.0));
            assert_eq!(quotas(&mut c, SLOW_BROKER), ["producer_byte_rate=1000"]);
            c.run_ms(10 * DELAY_MS);
            set_quota(&mut c, 1, entity, "producer_byte_rate", None);
            set_quota(&mut c, SLOW_BROKER, entity, "consumer_byte_rate", Some(2000.0));
            assert_eq!(quotas(&mut c, 1), ["consumer_byte_rate=2000"]);
        }
    }
}

#[test]
fn only_broker_configs_are_described_without_zookeeper() {
    let mut c = cluster(KafkaVersion::V3_9);
    for (resource, waits) in [(ORDERS, true), (ALL_BROKERS, false), ((4, "2"), false)] {
        let from = c.world.now();
        settings(&mut c, SLOW_BROKER, resource);
        assert_eq!(c.world.now().millis_since(from) >= DELAY_MS, waits, "{resource:?}");
    }
}

#[test]
fn reads_succeed_after_a_zookeeper_outage() {
    let mut c = cluster(KafkaVersion::V3_9);
    let links = [(c.host(SLOW_BROKER), c.host(ZOOKEEPER)), (c.host(ZOOKEEPER), c.host(SLOW_BROKER))];
    links.iter().for_each(|(from, to)| c.world.cause(&Fault::CutLink { from: *from, to: *to }));
    c.run_ms(15_000);
    set(&mut c, 1, ORDERS, "retention.ms", "1234");
    links.iter().for_each(|(from, to)| c.world.cause(&Fault::HealLink { from: *from, to: *to }));
    assert_eq!(settings(&mut c, SLOW_BROKER, ORDERS), ["retention.ms=1234"]);
}
