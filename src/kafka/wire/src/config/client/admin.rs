//! The admin client configs that are not in the shared client tables (Kafka: `AdminClientConfig`).

use super::key;
use crate::config::{ConfigKey, ConfigType, Importance, Validator};
use ConfigType::{Boolean, Int, List, Long, String as Text};
use Importance::{High, Low, Medium};
use Validator::{Any, AtLeast, Between, ListOf};

#[rustfmt::skip]
pub(super) const ADMIN: &[ConfigKey] = &[
    key("bootstrap.controllers", List, Some(""), ListOf(&[]), High,
        "The controllers to connect to first, as an alternative to `bootstrap.servers`."),
    key("bootstrap.servers", List, Some(""), ListOf(&[]), High,
        "The brokers that the client first connects to, to discover the cluster."),
    key("client.id", Text, Some(""), Any, Medium,
        "The name that identifies the client in broker logs and quotas."),
    key("connections.max.idle.ms", Long, Some("300000"), Any, Medium,
        "How long a connection can be idle before the client closes it."),
    key("default.api.timeout.ms", Int, Some("60000"), AtLeast(0), Medium,
        "The timeout for API calls that do not specify one."),
    key("enable.metrics.push", Boolean, Some("false"), Any, Low,
        "Whether the client sends its metrics to brokers that ask for them."),
    key("receive.buffer.bytes", Int, Some("65536"), AtLeast(-1), Medium,
        "The client's socket receive buffer size; -1 uses the OS default."),
    key("retries", Int, Some("2147483647"), Between(0, 2_147_483_647), Low,
        "The maximum number of retries for a failed request."),
];
