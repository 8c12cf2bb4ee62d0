//! The console clients' options in Kafka 2.8 and 3.9, expressed as changes to the current tables.

use crate::{consumer, messages::msg, producer};
use ottla_java::{
    legacy::{LegacyOptions, patch_table, with_old_name},
    options::{Kind, OptionSpec, required_arg},
};
use ottla_wire::KafkaVersion::{self, V2_8, V3_9};
use std::collections::BTreeMap;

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

const BROKER_LIST: OptionSpec = required_arg("broker-list", Kind::String, "broker-list", msg!(old_broker_list));

fn producer_names() -> [OptionSpec; 6] {
    let with_old_name = |name, old| with_old_name(producer::TABLE, name, old);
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
    let with_old_name = |name, old| with_old_name(consumer::TABLE, name, old);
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

fn producer_2_8() -> Vec<OptionSpec> {
    let with_kind = |name, kind| OptionSpec { kind, ..with_old_name(producer::TABLE, name, name) };
    let overrides = [
        required_arg("batch-size", Kind::Integer, "size", msg!(old_batch_size)).or("200"),
        OptionSpec { kind: Kind::Long, ..PARTITION_MEMORY },
        with_kind("request-required-acks", Kind::String).or("1"),
        with_kind("retry-backoff-ms", Kind::Integer),
        with_kind("timeout", Kind::Integer),
    ];
    patch_table(
        &patch_table(producer::TABLE, NEWER_PRODUCER_OPTIONS, &producer_names()),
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
    patch_table(consumer::TABLE, &removed, &[&consumer_names()[..], &overrides].concat())
}

fn consumer_3_9() -> Vec<OptionSpec> {
    let whitelist = "DEPRECATED: the old name of --include.";
    let overrides = [required_arg("whitelist", Kind::String, "Java regex (String)", whitelist)];
    patch_table(consumer::TABLE, NEWER_CONSUMER_OPTIONS, &[&consumer_names()[..], &overrides].concat())
}

#[rustfmt::skip]
pub(crate) static LEGACY_OPTIONS: [LegacyOptions; 4] = [
    LegacyOptions::new(V2_8, "kafka-console-producer", producer_2_8, PRODUCER_NAMES_2_8),
    LegacyOptions::new(V3_9, "kafka-console-producer", || patch_table(producer::TABLE, NEWER_PRODUCER_OPTIONS, &producer_names()), PRODUCER_NAMES),
    LegacyOptions::new(V2_8, "kafka-console-consumer", consumer_2_8, CONSUMER_NAMES),
    LegacyOptions::new(V3_9, "kafka-console-consumer", consumer_3_9, CONSUMER_NAMES),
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

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_java::legacy::translate_args;

    #[test]
    fn translates_option_names_but_not_values() {
        let args = ["--broker-list", "a:1", "--topic", "--property", "--batch-size", "1", "--property=x=y"];
        let actual = translate_args(&producer_2_8(), PRODUCER_NAMES_2_8, &args.map(str::to_owned));
        assert_eq!(actual, ["--bootstrap-server", "a:1", "--topic", "--property", "--reader-property=x=y"]);
    }
}
