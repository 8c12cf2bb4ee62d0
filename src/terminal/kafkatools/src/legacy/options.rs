//! The option tables of Kafka 2.8 and 3.9, expressed as changes to the current tables.

use crate::messages::msg;
use crate::tools::{acls, configs, consumer_groups, dump_log, get_offsets, leader_election, perf, reassign, topics};
use ottla_java::{
    legacy::{LegacyOptions, patch_table, with_old_name},
    options::{Kind, OptionSpec, flag, required_arg},
};
use ottla_wire::KafkaVersion::{V2_8, V3_9};
use std::sync::LazyLock;

const PERF_NAMES: &[(&str, &str)] = &[
    ("broker-list", "bootstrap-server"),
    ("consumer.config", "command-config"),
    ("messages", "num-records"),
    ("num-fetch-threads", ""),
    ("threads", ""),
];
/// The renamed options of kafka-producer-perf-test and the verifiable clients.
pub(super) const TEST_NAMES: &[(&str, &str)] = &[
    ("broker-list", "bootstrap-server"),
    ("consumer.config", "command-config"),
    ("producer-props", "command-property"),
    ("producer.config", "command-config"),
];

const BROKER_LIST: OptionSpec = required_arg("broker-list", Kind::String, "broker-list", msg!(old_broker_list));

/// The options of `kafka-reassign-partitions` in Kafka 2.8.
pub(super) static REASSIGN: LazyLock<Vec<OptionSpec>> = LazyLock::new(|| {
    let newer = ["bootstrap-controller", "disallow-replication-factor-change"];
    let shown = "Server(s) to use for bootstrapping";
    let server = required_arg("bootstrap-server", Kind::String, shown, msg!(option_bootstrap));
    patch_table(reassign::TABLE, &newer, &[server, ZOOKEEPER_URLS])
});

/// The options of `kafka-preferred-replica-election`.
pub(super) static PREFERRED: LazyLock<Vec<OptionSpec>> = LazyLock::new(|| {
    let text = |name, shown, what| required_arg(name, Kind::String, shown, what);
    vec![
        text("admin.config", "config file", msg!(option_admin_config)),
        text("bootstrap-server", "host:port", msg!(option_bootstrap)),
        flag("help", msg!(option_help)),
        text(
            "path-to-json-file",
            "list of partitions for which preferred replica leader election needs to be triggered",
            msg!(old_path_to_json_file),
        ),
        flag("version", msg!(option_version)),
        ZOOKEEPER_URLS,
    ]
});

const ZOOKEEPER_URLS: OptionSpec = required_arg("zookeeper", Kind::String, "urls", msg!(old_zookeeper));

/// The options of `kafka-topics` in Kafka 2.8.
pub(super) static TOPICS_2_8: LazyLock<Vec<OptionSpec>> = LazyLock::new(|| {
    let added = [
        flag("disable-rack-aware", msg!(old_disable_rack_aware)),
        flag("force", msg!(option_force)),
        required_arg("zookeeper", Kind::String, "hosts", msg!(old_zookeeper_2)),
    ];
    patch_table(topics::TABLE, &["partition-size-limit-per-response", "topic-id"], &added)
});

/// The options of `kafka-configs` in versions that support ZooKeeper.
pub(super) static CONFIGS: LazyLock<Vec<OptionSpec>> = LazyLock::new(|| {
    let added = [
        required_arg("zk-tls-config-file", Kind::String, "ZooKeeper TLS configuration", msg!(old_zk_tls_config_file)),
        required_arg("zookeeper", Kind::String, "urls", msg!(old_zookeeper_3)),
    ];
    patch_table(
        configs::TABLE,
        &["client-metrics", "group"],
        &[&added[..], &[flag("force", msg!(option_force))]].concat(),
    )
});

fn groups(removed: &[&str]) -> Vec<OptionSpec> {
    let server =
        required_arg("bootstrap-server", Kind::String, "server to connect to", msg!(option_bootstrap_required));
    patch_table(
        consumer_groups::TABLE,
        removed,
        &[server, with_old_name(consumer_groups::TABLE, "timeout", "timeout").or("5000")],
    )
}

fn consumer_perf() -> Vec<OptionSpec> {
    let ignored = |name| required_arg(name, Kind::Integer, "count", msg!(option_ignored));
    let added = [
        BROKER_LIST,
        with_old_name(perf::TABLE, "command-config", "consumer.config"),
        with_old_name(perf::TABLE, "num-records", "messages"),
        ignored("num-fetch-threads").or("1"),
        ignored("threads").or("10"),
        required_arg("topic", Kind::String, "topic", msg!(old_topic)),
    ];
    patch_table(perf::TABLE, &["command-config", "command-property", "include", "num-records"], &added)
}

fn offsets_2_8() -> Vec<OptionSpec> {
    let ignored = |name, shown| required_arg(name, Kind::Integer, shown, msg!(option_ignored));
    vec![
        required_arg("broker-list", Kind::String, "hostname:port,...,hostname:port", msg!(option_bootstrap_required)),
        ignored("max-wait-ms", "ms").or("1000"),
        ignored("offsets", "count").or("1"),
        required_arg("partitions", Kind::String, "partition ids", msg!(option_partitions)),
        required_arg("time", Kind::Long, "timestamp/-1(latest)/-2(earliest)", msg!(old_time)).or("-1"),
        required_arg("topic", Kind::String, "topic", msg!(old_topic_2)),
    ]
}

fn offsets_3_9() -> Vec<OptionSpec> {
    let shown = "<timestamp> / -1 or latest / -2 or earliest / -3 or max-timestamp / -4 or earliest-local / -5 or latest-tiered";
    let time = OptionSpec { shown, ..with_old_name(get_offsets::TABLE, "time", "time") };
    patch_table(get_offsets::TABLE, &[], &[OptionSpec { shown: "HOST1:PORT1,...,HOST3:PORT3", ..BROKER_LIST }, time])
}

fn reassign_3_9() -> Vec<OptionSpec> {
    let server = with_old_name(&REASSIGN, "bootstrap-server", "bootstrap-server");
    patch_table(&REASSIGN, &["zookeeper"], &[OptionSpec { description: msg!(option_bootstrap_required), ..server }])
}

fn topics_3_9() -> Vec<OptionSpec> {
    let name = "partition-size-limit-per-response";
    let limit = OptionSpec {
        shown: "maximum number of partitions in one response.",
        ..with_old_name(topics::TABLE, name, name)
    };
    patch_table(topics::TABLE, &[], &[limit])
}

fn election() -> Vec<OptionSpec> {
    let file = required_arg("admin.config", Kind::String, "config file", msg!(option_admin_config));
    patch_table(leader_election::TABLE, &["command-config"], &[file])
}

fn acls_2_8() -> Vec<OptionSpec> {
    let added = [
        required_arg("authorizer", Kind::String, "authorizer", msg!(old_authorizer)),
        required_arg("authorizer-properties", Kind::String, "authorizer-properties", msg!(old_authorizer_properties)),
        required_arg(
            "zk-tls-config-file",
            Kind::String,
            "Authorizer ZooKeeper TLS configuration",
            msg!(old_zk_tls_config_file),
        ),
    ];
    patch_table(acls::TABLE, &["bootstrap-controller", "user-principal"], &added)
}

fn acls_3_9() -> Vec<OptionSpec> {
    let mut deprecated = acls_2_8();
    deprecated.retain(|option| !acls::TABLE.iter().any(|current| current.name == option.name));
    deprecated.iter_mut().for_each(|option| option.description = msg!(old_authorizer_deprecated));
    patch_table(acls::TABLE, &["bootstrap-controller"], &deprecated)
}

/// The tools whose options differ from the current ones. The console clients have their own table.
#[rustfmt::skip]
pub(crate) static LEGACY_OPTIONS: [LegacyOptions; 18] = [
    LegacyOptions::new(V2_8, "kafka-configs", || patch_table(&CONFIGS, &["bootstrap-controller"], &[]), &[("force", "")]),
    LegacyOptions::new(V3_9, "kafka-configs", || CONFIGS.clone(), &[("force", "")]),
    LegacyOptions::new(V2_8, "kafka-consumer-groups", || groups(&["type", "validate-regex"]), &[]),
    LegacyOptions::new(V3_9, "kafka-consumer-groups", || groups(&["validate-regex"]), &[]),
    LegacyOptions::new(V2_8, "kafka-consumer-perf-test", consumer_perf, PERF_NAMES),
    LegacyOptions::new(V3_9, "kafka-consumer-perf-test", consumer_perf, PERF_NAMES),
    LegacyOptions::new(V2_8, "kafka-dump-log", || patch_table(dump_log::TABLE, &["max-bytes", "remote-log-metadata-decoder", "share-group-state-decoder"], &[]), &[]),
    LegacyOptions::new(V3_9, "kafka-dump-log", || patch_table(dump_log::TABLE, &["share-group-state-decoder"], &[]), &[]),
    LegacyOptions::new(V2_8, "kafka-get-offsets", offsets_2_8, &[("broker-list", "bootstrap-server"), ("max-wait-ms", ""), ("offsets", "")]),
    LegacyOptions::new(V3_9, "kafka-get-offsets", offsets_3_9, &[("broker-list", "bootstrap-server")]),
    LegacyOptions::new(V2_8, "kafka-leader-election", election, &[("admin.config", "command-config")]),
    LegacyOptions::new(V3_9, "kafka-leader-election", election, &[("admin.config", "command-config")]),
    LegacyOptions::new(V2_8, "kafka-reassign-partitions", || REASSIGN.clone(), &[]),
    LegacyOptions::new(V3_9, "kafka-reassign-partitions", reassign_3_9, &[]),
    LegacyOptions::new(V2_8, "kafka-topics", || TOPICS_2_8.clone(), &[("disable-rack-aware", ""), ("force", "")]),
    LegacyOptions::new(V3_9, "kafka-topics", topics_3_9, &[]),
    LegacyOptions::new(V2_8, "kafka-acls", acls_2_8, &[]),
    LegacyOptions::new(V3_9, "kafka-acls", acls_3_9, &[]),
];
