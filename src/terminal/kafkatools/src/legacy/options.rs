//! The option tables of Kafka 2.8 and 3.9, expressed as changes to the current tables.

use crate::tools::{
    acls, configs, console_consumer, console_producer, consumer_groups, dump_log, get_offsets, leader_election, perf,
    reassign, topics,
};
use crate::{
    java::{Kind, OptionSpec, flag, required_arg},
    messages::msg,
};
use ottla_collections::StableSort;
use ottla_wire::KafkaVersion::{self, V2_8, V3_9};
use std::{collections::BTreeMap, sync::LazyLock};

/// A tool's options in an old version.
pub(super) struct LegacyTool {
    pub(super) version: KafkaVersion,
    pub(super) tool: &'static str,
    pub(super) table: LazyLock<Vec<OptionSpec>>,
    /// Pairs of old and current option names. An empty current name means that the option is ignored.
    pub(super) renamed: &'static [(&'static str, &'static str)],
}

/// The current table with options removed, added or replaced, sorted by name.
fn patch_table(current: &[OptionSpec], removed: &[&str], added: &[OptionSpec]) -> Vec<OptionSpec> {
    let is_retained =
        |option: &&OptionSpec| !removed.contains(&option.name) && !added.iter().any(|o| o.name == option.name);
    let mut table: Vec<OptionSpec> = current.iter().filter(is_retained).chain(added).copied().collect();
    table.stable_sort_by_key(|option| option.name);
    table
}

const NEWER_PRODUCER_OPTIONS: &[&str] = &["command-config", "command-property", "reader-property"];
const PRODUCER_NAMES: &[(&str, &str)] = &[
    ("broker-list", "bootstrap-server"),
    ("max-partition-memory-bytes", "batch-size"),
    ("producer-property", "command-property"),
    ("producer.config", "command-config"),
    ("property", "reader-property"),
];
/// In 2.8, `--batch-size` was a record count and had no effect.
const PRODUCER_NAMES_2_8: &[(&str, &str)] = &[
    ("batch-size", ""),
    ("broker-list", "bootstrap-server"),
    ("max-partition-memory-bytes", "batch-size"),
    ("producer-property", "command-property"),
    ("producer.config", "command-config"),
    ("property", "reader-property"),
];
const NEWER_CONSUMER_OPTIONS: &[&str] = &["command-config", "command-property", "formatter-property"];
const CONSUMER_NAMES: &[(&str, &str)] = &[
    ("consumer-property", "command-property"),
    ("consumer.config", "command-config"),
    ("property", "formatter-property"),
    ("whitelist", "include"),
];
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
/// A current option under its old name.
fn with_old_name(current: &[OptionSpec], name: &'static str, old: &'static str) -> OptionSpec {
    let option = current.iter().find(|option| option.name == name).copied();
    OptionSpec { name: old, ..option.unwrap_or(flag(old, "")) }
}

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

fn producer_names() -> [OptionSpec; 6] {
    let with_old_name = |name, old| with_old_name(console_producer::TABLE, name, old);
    [
        BROKER_LIST,
        with_old_name("command-property", "producer-property"),
        with_old_name("command-config", "producer.config"),
        with_old_name("reader-property", "property"),
        PARTITION_MEMORY,
        with_old_name("line-reader", "line-reader").or("kafka.tools.ConsoleProducer$LineMessageReader"),
    ]
}

fn consumer_names() -> [OptionSpec; 4] {
    let with_old_name = |name, old| with_old_name(console_consumer::TABLE, name, old);
    [
        with_old_name("command-property", "consumer-property"),
        with_old_name("command-config", "consumer.config"),
        with_old_name("formatter-property", "property"),
        KEY_DESERIALIZER,
    ]
}

const KEY_DESERIALIZER: OptionSpec =
    required_arg("key-deserializer", Kind::String, "deserializer for key", msg!(option_key_deserializer));
const PARTITION_MEMORY: OptionSpec = required_arg(
    "max-partition-memory-bytes",
    Kind::Integer,
    "memory in bytes per partition",
    msg!(old_max_partition_memory_bytes),
)
.or("16384");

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

fn producer_2_8() -> Vec<OptionSpec> {
    let with_kind = |name, kind| OptionSpec { kind, ..with_old_name(console_producer::TABLE, name, name) };
    let overrides = [
        required_arg("batch-size", Kind::Integer, "size", msg!(old_batch_size)).or("200"),
        OptionSpec { kind: Kind::Long, ..PARTITION_MEMORY },
        with_kind("request-required-acks", Kind::String).or("1"),
        with_kind("retry-backoff-ms", Kind::Integer),
        with_kind("timeout", Kind::Integer),
    ];
    patch_table(
        &patch_table(console_producer::TABLE, NEWER_PRODUCER_OPTIONS, &producer_names()),
        &["reader-config"],
        &overrides,
    )
}

fn consumer_2_8() -> Vec<OptionSpec> {
    let formatter = required_arg("formatter", Kind::String, "class", msg!(option_formatter));
    let overrides = [
        formatter.or("kafka.tools.DefaultMessageFormatter"),
        required_arg("timeout-ms", Kind::Integer, "timeout_ms", msg!(option_timeout_ms)),
        required_arg("whitelist", Kind::String, "whitelist", msg!(option_include)),
    ];
    let removed = [NEWER_CONSUMER_OPTIONS, &["formatter-config", "include"]].concat();
    patch_table(console_consumer::TABLE, &removed, &[&consumer_names()[..], &overrides].concat())
}

fn consumer_3_9() -> Vec<OptionSpec> {
    let whitelist = "DEPRECATED: the old name of --include.";
    let overrides = [required_arg("whitelist", Kind::String, "Java regex (String)", whitelist)];
    patch_table(console_consumer::TABLE, NEWER_CONSUMER_OPTIONS, &[&consumer_names()[..], &overrides].concat())
}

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

const fn old(
    version: KafkaVersion,
    tool: &'static str,
    table: fn() -> Vec<OptionSpec>,
    renamed: &'static [(&'static str, &'static str)],
) -> LegacyTool {
    LegacyTool { version, tool, table: LazyLock::new(table), renamed }
}

/// The tools whose options differ from the current ones.
#[rustfmt::skip]
pub(super) static LEGACY_TOOLS: [LegacyTool; 22] = [
    old(V2_8, "kafka-console-producer", producer_2_8, PRODUCER_NAMES_2_8),
    old(V3_9, "kafka-console-producer", || patch_table(console_producer::TABLE, NEWER_PRODUCER_OPTIONS, &producer_names()), PRODUCER_NAMES),
    old(V2_8, "kafka-console-consumer", consumer_2_8, CONSUMER_NAMES),
    old(V3_9, "kafka-console-consumer", consumer_3_9, CONSUMER_NAMES),
    old(V2_8, "kafka-configs", || patch_table(&CONFIGS, &["bootstrap-controller"], &[]), &[("force", "")]),
    old(V3_9, "kafka-configs", || CONFIGS.clone(), &[("force", "")]),
    old(V2_8, "kafka-consumer-groups", || groups(&["type", "validate-regex"]), &[]),
    old(V3_9, "kafka-consumer-groups", || groups(&["validate-regex"]), &[]),
    old(V2_8, "kafka-consumer-perf-test", consumer_perf, PERF_NAMES),
    old(V3_9, "kafka-consumer-perf-test", consumer_perf, PERF_NAMES),
    old(V2_8, "kafka-dump-log", || patch_table(dump_log::TABLE, &["max-bytes", "remote-log-metadata-decoder", "share-group-state-decoder"], &[]), &[]),
    old(V3_9, "kafka-dump-log", || patch_table(dump_log::TABLE, &["share-group-state-decoder"], &[]), &[]),
    old(V2_8, "kafka-get-offsets", offsets_2_8, &[("broker-list", "bootstrap-server"), ("max-wait-ms", ""), ("offsets", "")]),
    old(V3_9, "kafka-get-offsets", offsets_3_9, &[("broker-list", "bootstrap-server")]),
    old(V2_8, "kafka-leader-election", election, &[("admin.config", "command-config")]),
    old(V3_9, "kafka-leader-election", election, &[("admin.config", "command-config")]),
    old(V2_8, "kafka-reassign-partitions", || REASSIGN.clone(), &[]),
    old(V3_9, "kafka-reassign-partitions", reassign_3_9, &[]),
    old(V2_8, "kafka-topics", || TOPICS_2_8.clone(), &[("disable-rack-aware", ""), ("force", "")]),
    old(V3_9, "kafka-topics", topics_3_9, &[]),
    old(V2_8, "kafka-acls", acls_2_8, &[]),
    old(V3_9, "kafka-acls", acls_3_9, &[]),
];

/// Removes the console reader and formatter properties that `version` does not know and therefore ignores.
pub(crate) fn remove_unsupported_properties(version: KafkaVersion, properties: &mut BTreeMap<String, String>) {
    let unsupported: &[&str] = match version {
        KafkaVersion::V2_8 => &["null.marker", "parse.headers", "print.delivery", "print.epoch"],
        KafkaVersion::V3_9 => &["print.delivery", "print.epoch"],
        KafkaVersion::V4_3 => &[],
    };
    properties.retain(|name, _| !unsupported.contains(&name.as_str()));
}
