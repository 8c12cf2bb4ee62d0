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

const DOWNCONVERSION_DOC: &str = "Whether records are down-converted for consumers that need an older format.";
const FORMAT_DOC: &str = "The format in which records are stored.";
const TIMESTAMP_DIFFERENCE_MAX: ConfigKey = ConfigKey::new(
    "message.timestamp.difference.max.ms",
    Long,
    LONG_MAX,
    AtLeast(0),
    "The maximum difference between a record's timestamp and the broker's clock.",
);
const FORMAT_VERSION: ConfigKey = key("message.format.version", Text, None, FORMAT_DOC);
const TLS_DOC: &str = "A TLS setting for the broker's connection to ZooKeeper.";
const PASSWORD_ENCODER_DOC: &str = "A setting for encrypting the password configs stored in ZooKeeper.";

#[rustfmt::skip]
pub(super) const TOPIC: &[ConfigKey] = &[
    ConfigKey { synonyms: &[Synonym::identity("log.message.downconversion.enable")],
        ..key("message.downconversion.enable", Boolean, Some("true"), DOWNCONVERSION_DOC) },
    ConfigKey { synonyms: &[Synonym::identity("log.message.format.version")], ..FORMAT_VERSION },
    ConfigKey { synonyms: &[Synonym::identity("log.message.timestamp.difference.max.ms")], ..TIMESTAMP_DIFFERENCE_MAX },
];

#[rustfmt::skip]
pub(super) const BROKER: &[ConfigKey] = &[
    key("broker.id.generation.enable", Boolean, Some("true"), "Whether a broker without an ID generates one through ZooKeeper."),
    key("control.plane.listener.name", Text, None, "A dedicated listener for requests from the controller."),
    key("controlled.shutdown.max.retries", Int, Some("3"), "The maximum number of controlled shutdown retries."),
    key("controlled.shutdown.retry.backoff.ms", Long, Some("5000"), "The delay before retrying a controlled shutdown."),
    key("delegation.token.master.key", Password, None, "The old name of delegation.token.secret.key."),
    key("inter.broker.protocol.version", Text, None, "The protocol version used between brokers."),
    key("leader.imbalance.per.broker.percentage", Int, Some("10"),
        "The leader imbalance per broker above which preferred leaders are re-elected."),
    cluster_wide(key("log.message.downconversion.enable", Boolean, Some("true"), DOWNCONVERSION_DOC)),
    key("log.message.format.version", Text, None, FORMAT_DOC),
    cluster_wide(ConfigKey { name: "log.message.timestamp.difference.max.ms", ..TIMESTAMP_DIFFERENCE_MAX }),
    key("offsets.commit.required.acks", Short, Some("-1"), "The acknowledgements that an offset commit requires."),
    key("password.encoder.cipher.algorithm", Text, Some("AES/CBC/PKCS5Padding"), PASSWORD_ENCODER_DOC),
    key("password.encoder.iterations", Int, Some("4096"), PASSWORD_ENCODER_DOC),
    key("password.encoder.key.length", Int, Some("128"), PASSWORD_ENCODER_DOC),
    key("password.encoder.keyfactory.algorithm", Text, None, PASSWORD_ENCODER_DOC),
    key("password.encoder.old.secret", Password, None, PASSWORD_ENCODER_DOC),
    key("password.encoder.secret", Password, None, PASSWORD_ENCODER_DOC),
    key("reserved.broker.max.id", Int, Some("1000"), "The highest configurable broker ID; generated IDs are above it."),
    key("zookeeper.clientCnxnSocket", Text, None, TLS_DOC),
    key("zookeeper.connect", Text, None, "The ZooKeeper servers, as comma-separated `host:port` pairs."),
    key("zookeeper.connection.timeout.ms", Int, None, "The timeout for connecting to ZooKeeper."),
    key("zookeeper.max.in.flight.requests", Int, Some("10"), "The maximum number of pending ZooKeeper requests."),
    key("zookeeper.session.timeout.ms", Int, Some("18000"), "How long a broker's ZooKeeper session lasts without a heartbeat."),
    key("zookeeper.set.acl", Boolean, Some("false"), "Whether brokers protect their znodes with ACLs."),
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
    key("advertised.host.name", Text, None, "The advertised hostname, if no listeners are configured."),
    key("advertised.port", Int, None, "The advertised port, if no listeners are configured."),
    key("host.name", Text, Some(""), "The host to listen on, if `listeners` is not set."),
    key("port", Int, Some("9092"), "The port to listen on, if `listeners` is not set."),
    key("quota.consumer.default", Long, LONG_MAX, "The default consumer quota, in bytes per second."),
    key("quota.producer.default", Long, LONG_MAX, "The default producer quota, in bytes per second."),
    key("zookeeper.sync.time.ms", Int, Some("2000"), "How far a ZooKeeper server may be behind its leader."),
];

/// The JMX reporter config of 3.9, which both brokers and clients have.
pub(super) const JMX_3_9: &[ConfigKey] =
    &[key("auto.include.jmx.reporter", Boolean, Some("true"), "Whether the JMX reporter is added automatically.")];

#[rustfmt::skip]
pub(super) const BROKER_3_9: &[ConfigKey] = &[
    key("eligible.leader.replicas.enable", Boolean, Some("false"), "Whether KRaft controllers track eligible leader replicas."),
    key("group.share.max.groups", Short, Some("10"), "The maximum number of share groups."),
    key("zookeeper.metadata.migration.enable", Boolean, Some("false"), "Whether migration from ZooKeeper to KRaft is enabled."),
];
