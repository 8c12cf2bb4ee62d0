//! Configs shared by the producer, consumer and admin client.

use super::key;
use crate::config::{ConfigKey, ConfigType, Importance, Validator};
use ConfigType::{Int, List, Long, String as Text};
use Importance::{Low, Medium};
use Validator::{Any, AtLeast, ListOf, NonEmptyList, OneOf, OneOfIgnoringCase};

#[rustfmt::skip]
pub(super) const COMMON: &[ConfigKey] = &[
    key("client.dns.lookup", Text, Some("use_all_dns_ips"), OneOf(&["use_all_dns_ips", "resolve_canonical_bootstrap_servers_only"]), Medium,
        "How the client resolves broker hostnames."),
    key("config.providers", List, Some(""), ListOf(&[]), Low,
        "The providers that resolve config values from external sources, such as secret stores."),
    key("metadata.max.age.ms", Long, Some("300000"), AtLeast(0), Low,
        "The maximum age of cached metadata before the client refreshes it."),
    key("metadata.recovery.rebootstrap.trigger.ms", Long, Some("300000"), AtLeast(0), Low,
        "How long metadata can be unavailable before the client returns to the bootstrap servers."),
    key("metadata.recovery.strategy", Text, Some("rebootstrap"), OneOfIgnoringCase(&["REBOOTSTRAP", "NONE"]), Low,
        "Whether the client bootstraps again when no known broker is reachable."),
    key("metric.reporters", List, Some("org.apache.kafka.common.metrics.JmxReporter"), NonEmptyList, Low,
        "The classes that report metrics."),
    key("metrics.num.samples", Int, Some("2"), AtLeast(1), Low,
        "The number of samples used to compute a metric."),
    key("metrics.recording.level", Text, Some("INFO"), OneOf(&["INFO", "DEBUG", "TRACE"]), Low,
        "The level of detail at which metrics are recorded."),
    key("metrics.sample.window.ms", Long, Some("30000"), AtLeast(0), Low,
        "The length of each metrics sample window."),
    key("reconnect.backoff.max.ms", Long, Some("1000"), AtLeast(0), Low,
        "The maximum delay before reconnecting to a broker."),
    key("reconnect.backoff.ms", Long, Some("50"), AtLeast(0), Low,
        "The initial delay before reconnecting to a broker."),
    key("request.timeout.ms", Int, Some("30000"), AtLeast(0), Medium,
        "How long the client waits for a response before the request times out."),
    key("retry.backoff.max.ms", Long, Some("1000"), AtLeast(0), Low,
        "The maximum delay before retrying a failed request."),
    key("retry.backoff.ms", Long, Some("100"), AtLeast(0), Low,
        "The initial delay before retrying a failed request."),
    key("send.buffer.bytes", Int, Some("131072"), AtLeast(-1), Medium,
        "The client's socket send buffer size; -1 uses the OS default."),
    key("socket.connection.setup.timeout.max.ms", Long, Some("30000"), Any, Medium,
        "The maximum connection setup timeout after repeated failures."),
    key("socket.connection.setup.timeout.ms", Long, Some("10000"), Any, Medium,
        "The initial timeout for establishing a connection."),
];
