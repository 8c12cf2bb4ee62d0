//! Configs of older versions that no longer exist in Kafka 4. The `by_version` module adds them to the 2.8 and 3.9 tables.

use super::{ConfigKey, ConfigType, Synonym, UpdateMode, Validator};
use ConfigType::{Boolean, Int, List, Long, Password, Short, String as Text};
use Validator::{Any, AtLeast};

const LONG_MAX: Option<&str> = Some("9223372036854775807");

const fn key(name: &'static str, ty: ConfigType, default: Option<&'static str>, doc: &'static str) -> ConfigKey {
    ConfigKey::new(name, ty, default, Any, doc)
}

const fn cluster_wide(key: ConfigKey) -> ConfigKey {
    ConfigKey { update: UpdateMode::ClusterWide, ..key }
}

const DOWNCONVERSION_DOC: &str = "Whether records are rewritten for consumers that know only an older format.";
const FORMAT_DOC: &str = "The format in which records are stored.";
const TIMESTAMP_DIFFERENCE_MAX: ConfigKey = ConfigKey::new(
    "message.timestamp.difference.max.ms",
    Long,
    LONG_MAX,
    AtLeast(0),
    "How far a record's timestamp may lie from the broker's clock, either way.",
);
const FORMAT_VERSION: ConfigKey = key("message.format.version", Text, None, FORMAT_DOC);
const TLS_DOC: &str = "For TLS between broker and ZooKeeper.";
const PASSWORD_ENCODER_DOC: &str = "For passwords among the settings that stand in ZooKeeper.";

#[rustfmt::skip]
pub(super) const TOPIC: &[ConfigKey] = &[
    ConfigKey { synonyms: &[Synonym::identity("log.message.downconversion.enable")],
        ..key("message.downconversion.enable", Boolean, Some("true"), DOWNCONVERSION_DOC) },
    ConfigKey { synonyms: &[Synonym::identity("log.message.format.version")], ..FORMAT_VERSION },
    ConfigKey { synonyms: &[Synonym::identity("log.message.timestamp.difference.max.ms")], ..TIMESTAMP_DIFFERENCE_MAX },
];

#[rustfmt::skip]
pub(super) const BROKER: &[ConfigKey] = &[
    key("broker.id.generation.enable", Boolean, Some("true"), "Whether a broker without an id gets one from ZooKeeper."),
    key("control.plane.listener.name", Text, None, "A listener of its own for the controller's orders."),
    key("controlled.shutdown.max.retries", Int, Some("3"), "How often a broker asks the controller for leave to stop."),
    key("controlled.shutdown.retry.backoff.ms", Long, Some("5000"), "How long it waits before it asks again."),
    key("delegation.token.master.key", Password, None, "The old name of delegation.token.secret.key."),
    key("inter.broker.protocol.version", Text, None, "The version that brokers speak to each other."),
    key("leader.imbalance.per.broker.percentage", Int, Some("10"),
        "Which share of a broker's partitions others may lead before it gets them back."),
    cluster_wide(key("log.message.downconversion.enable", Boolean, Some("true"), DOWNCONVERSION_DOC)),
    key("log.message.format.version", Text, None, FORMAT_DOC),
    cluster_wide(ConfigKey { name: "log.message.timestamp.difference.max.ms", ..TIMESTAMP_DIFFERENCE_MAX }),
    key("offsets.commit.required.acks", Short, Some("-1"), "How many replicas must have a commit before it counts."),
    key("password.encoder.cipher.algorithm", Text, Some("AES/CBC/PKCS5Padding"), PASSWORD_ENCODER_DOC),
    key("password.encoder.iterations", Int, Some("4096"), PASSWORD_ENCODER_DOC),
    key("password.encoder.key.length", Int, Some("128"), PASSWORD_ENCODER_DOC),
    key("password.encoder.keyfactory.algorithm", Text, None, PASSWORD_ENCODER_DOC),
    key("password.encoder.old.secret", Password, None, PASSWORD_ENCODER_DOC),
    key("password.encoder.secret", Password, None, PASSWORD_ENCODER_DOC),
    key("reserved.broker.max.id", Int, Some("1000"), "Ids above this one are given by ZooKeeper."),
    key("zookeeper.clientCnxnSocket", Text, None, TLS_DOC),
    key("zookeeper.connect", Text, None, "ZooKeeper's servers, as host:port with commas between."),
    key("zookeeper.connection.timeout.ms", Int, None, "How long a broker that starts looks for ZooKeeper."),
    key("zookeeper.max.in.flight.requests", Int, Some("10"), "How many questions to ZooKeeper may be open."),
    key("zookeeper.session.timeout.ms", Int, Some("18000"), "A broker that is silent for this long counts as dead."),
    key("zookeeper.set.acl", Boolean, Some("false"), "Whether only brokers may change what they wrote to ZooKeeper."),
    key("zookeeper.ssl.cipher.suites", List, None, TLS_DOC),
    key("zookeeper.ssl.client.enable", Boolean, Some("false"), TLS_DOC),
    key("zookeeper.ssl.crl.enable", Boolean, Some("false"), TLS_DOC),
    key("zookeeper.ssl.enabled.protocols", List, None, TLS_DOC),
    key("zookeeper.ssl.endpoint.identification.algorithm", Text, Some("HTTPS"), TLS_DOC),
    key("zookeeper.ssl.keystore.location", Text, None, TLS_DOC),
    key("zookeeper.ssl.keystore.password", Password, None, TLS_DOC),
    key("zookeeper.ssl.keystore.type", Text, None, TLS_DOC),
    key("zookeeper.ssl.ocsp.enable", Boolean, Some("false"), TLS_DOC),
    key("zookeeper.ssl.protocol", Text, Some("TLSv1.2"), TLS_DOC),
    key("zookeeper.ssl.truststore.location", Text, None, TLS_DOC),
    key("zookeeper.ssl.truststore.password", Password, None, TLS_DOC),
    key("zookeeper.ssl.truststore.type", Text, None, TLS_DOC),
];

#[rustfmt::skip]
pub(super) const BROKER_2_8: &[ConfigKey] = &[
    key("advertised.host.name", Text, None, "Without advertised.listeners: the host that clients are told."),
    key("advertised.port", Int, None, "Without advertised.listeners: the port that clients are told."),
    key("host.name", Text, Some(""), "Without listeners: the host to listen on."),
    key("port", Int, Some("9092"), "Without listeners: the port to listen on."),
    key("quota.consumer.default", Long, LONG_MAX, "Bytes a second for consumers without a quota of their own."),
    key("quota.producer.default", Long, LONG_MAX, "Bytes a second for producers without a quota of their own."),
    key("zookeeper.sync.time.ms", Int, Some("2000"), "How far a ZooKeeper server may be behind its leader."),
];

/// Shared by brokers and clients.
pub(super) const JMX_3_9: &[ConfigKey] =
    &[key("auto.include.jmx.reporter", Boolean, Some("true"), "Whether metrics are offered by JMX in any case.")];

#[rustfmt::skip]
pub(super) const BROKER_3_9: &[ConfigKey] = &[
    key("eligible.leader.replicas.enable", Boolean, Some("false"), "Whether KRaft's controllers keep eligible leaders."),
    key("group.share.max.groups", Short, Some("10"), "How many share groups there may be."),
    key("zookeeper.metadata.migration.enable", Boolean, Some("false"), "Whether the cluster is on its way to KRaft."),
];
