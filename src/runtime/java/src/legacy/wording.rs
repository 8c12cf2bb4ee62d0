//! Rewrites tool messages to the wording of Kafka 2.8 and 3.9. Record contents are never rewritten.

use ottla_wire::KafkaVersion;
use std::borrow::Cow;

/// A tool name prefix, the current text and the old text.
type Rewrite = (&'static str, &'static str, &'static str);

const NOT_A_PAIR: &str = " or  \"key=[val1,val2]\" to group values which contain commas.";
const ENTITIES: &str = "users, brokers, ips, client-metrics, groups, broker-loggers with a";
const NO_SERVER: &str = "Either --bootstrap-server or --bootstrap-controller must be specified.";
const ABOUT_CONFIGS: &str = "broker, ip, client-metrics or group";
const ONE_SOURCE: &str = "Exactly one of the following arguments is required: [topic], [include]";
const PAIR: &str = "\"[[config], [bootstrap-server]]\"";
const FAILED: &str = "org.apache.kafka.tools.AdminCommandFailedException";

#[rustfmt::skip]
const COMMON_REWRITES: &[Rewrite] = &[
    ("kafka-", " isFenced: false)", ")"),
    ("kafka-", "batch creation. The request has not been sent, or no server response has been received yet.", "batch creation"),
    ("kafka-configs", NOT_A_PAIR, "."),
    ("kafka-configs", "An entity name must be specified with --", "an entity name must be specified with --"),
    ("kafka-configs", "An entity-name or default entity must", "an entity-name or default entity must"),
    ("kafka-console-producer", "host2:9092\n", "host2:9092\n "),
    ("kafka-consumer-groups", "--delete-offsets, --validate-regex", "--delete-offsets"),
    ("kafka-consumer-groups", "be deleted due to: ", "be deleted due to: java.util.concurrent.ExecutionException: "),
    ("kafka-consumer-groups", "Encountered some partition-level error, see the follow-up details.",
        "Encounter some partition level error, see the follow-up details:"),
    ("kafka-topics", "(To alter topic configurations, the kafka-configs tool can be used.)",
        "(the kafka-configs CLI supports altering topic configs with a --bootstrap-server option)"),
];

#[rustfmt::skip]
const REWRITES_2_8: &[Rewrite] = &[
    ("kafka-", "The metadata response from the cluster reported a recoverable issue with", "Error while fetching metadata with"),
    ("kafka-", "Node may not be available.", "Broker may not be available."),
    ("kafka-", "(1) Firewall blocking Kafka TLS traffic (eg it may only allow HTTPS traffic), (2)",
        "(1) Authentication failed due to invalid credentials with brokers older than 1.0.0, \
         (2) Firewall blocking Kafka TLS traffic (eg it may only allow HTTPS traffic), (3)"),
    ("kafka-", "org.apache.kafka.tools.AdminOperationException", "kafka.admin.AdminOperationException"),
    ("kafka-", FAILED, "kafka.common.AdminCommandFailedException"),
    ("kafka-broker-api-versions", "AlterPartition(56)", "AlterIsr(56)"),
    ("kafka-configs", ABOUT_CONFIGS, "broker or ip"),
    ("kafka-configs", NO_SERVER, "One of the required --bootstrap-server or --zookeeper arguments must be specified"),
    ("kafka-configs", "topics, clients, users, brokers, ips, client-metrics, groups, broker-loggers with a --bootstrap-server or --bootstrap-controller",
        "topics,clients,users,brokers,ips,broker-loggers with the --bootstrap-server"),
    ("kafka-console-consumer", ONE_SOURCE, "Exactly one of whitelist/topic is required."),
    ("kafka-console-consumer", "(org.apache.kafka.tools.consumer.ConsoleConsumer)", "(kafka.tools.ConsoleConsumer$)"),
    ("kafka-consumer-groups", "groups () was", "groups ('') was"),
    ("kafka-get-offsets", "getting topic-partition offsets.", "getting topic offsets."),
    ("kafka-reassign-partitions", " is completed.", " is complete."),
    ("kafka-topics", PAIR, "\"[bootstrap-server],[config]\""),
    ("kafka-topics", "(org.apache.kafka.tools.TopicCommand)", "(kafka.admin.TopicCommand$)"),
];

#[rustfmt::skip]
const REWRITES_3_9: &[Rewrite] = &[
    ("kafka-", FAILED, "org.apache.kafka.server.common.AdminCommandFailedException"),
    ("kafka-", "org.apache.kafka.tools.AdminOperationException", "org.apache.kafka.server.common.AdminOperationException"),
    ("kafka-", "Fatal error during metadata update", "Metadata update failed due to authentication error"),
    ("kafka-broker-api-versions", "ListConfigResources(74)", "ListClientMetricsResources(74)"),
    ("kafka-configs", ABOUT_CONFIGS, "broker, ip or client-metrics"),
    ("kafka-configs", ENTITIES, "users, brokers, ips, broker-loggers, client-metrics with a"),
    ("kafka-console-consumer", ONE_SOURCE, "Exactly one of --include/--topic is required. "),
    // Kafka 3.9 lists the actions here instead of the options that select groups.
    ("kafka-consumer-groups", "[describe] takes one of these options: [group], [all-groups]",
        "[describe] takes one of these options: [reset-offsets], [describe], [delete], [list]"),
    ("kafka-get-offsets", " / -6 or earliest-pending-upload", ""),
    ("kafka-topics", PAIR, "\"[[bootstrap-server], [config]]\""),
];

/// Rewrites a message for `version`.
pub(crate) fn versioned_text<'a>(version: KafkaVersion, tool: &str, text: &'a str) -> Cow<'a, str> {
    let tables: &[&[Rewrite]] = match version {
        KafkaVersion::V2_8 => &[COMMON_REWRITES, REWRITES_2_8],
        KafkaVersion::V3_9 => &[COMMON_REWRITES, REWRITES_3_9],
        KafkaVersion::V4_3 => &[],
    };
    let mut text = Cow::Borrowed(text);
    for (prefix, current, old) in tables.iter().copied().flatten() {
        if tool.starts_with(prefix) && text.contains(current) {
            text = Cow::Owned(text.replace(current, old));
        }
    }
    text
}

/// Whether the tools of `version` print messages from `logger`.
pub(crate) fn logs(version: KafkaVersion, logger: &str) -> bool {
    version > KafkaVersion::V2_8 || !logger.starts_with("org.apache.kafka.clients.admin.internals.")
}

/// The release string that `--version` prints.
pub const fn release(version: KafkaVersion) -> &'static str {
    match version {
        KafkaVersion::V2_8 => "2.8.2 (Commit:3146c6ff4a24cc24)",
        KafkaVersion::V3_9 => "3.9.1",
        KafkaVersion::V4_3 => crate::VERSION,
    }
}

/// The warning that older tools print when this topic config is set, if any.
pub(crate) fn warning(version: KafkaVersion, name: &str, value: &str) -> Option<String> {
    let suffix = match version {
        KafkaVersion::V2_8 => "",
        KafkaVersion::V3_9 => {
            " or if the inter.broker.protocol.version is 3.0 or newer. This configuration is deprecated and it will be removed in Apache Kafka 4.0"
        }
        KafkaVersion::V4_3 => return None,
    };
    (name == "message.format.version").then(|| {
        format!(
            "WARNING: The configuration {name}={value} is specified. This configuration will be ignored if the version is newer \
             than the inter.broker.protocol.version specified in the broker{suffix}."
        )
    })
}
