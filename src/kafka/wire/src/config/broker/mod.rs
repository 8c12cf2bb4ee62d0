//! The settings of brokers and controllers: the complete table of Kafka 4.3 (Kafka: `AbstractKafkaConfig`, `DynamicBrokerConfig`).
//!
//! Used to read, describe and dynamically update broker configs. Each name appears in exactly one table.

mod coordinator;
mod log;
mod quorum;
mod remote;
mod replication;
mod security;
mod server;

use super::{ConfigKey, ConfigType, Importance, UpdateMode, Validator, client::SECURITY};

pub(super) const TABLES: &[&[ConfigKey]] = &[
    coordinator::COORDINATOR,
    log::LOG,
    quorum::QUORUM,
    remote::REMOTE,
    replication::REPLICATION,
    security::SECURITY,
    server::SERVER,
];

const fn key(
    name: &'static str,
    ty: ConfigType,
    default: Option<&'static str>,
    validator: Validator,
    importance: Importance,
    update: UpdateMode,
    doc: &'static str,
) -> ConfigKey {
    ConfigKey { importance, update, ..ConfigKey::new(name, ty, default, validator, doc) }
}

/// Reuses the definition of a client security config.
const fn from_client(name: &'static str, importance: Importance, update: UpdateMode) -> ConfigKey {
    let mut index = 0;
    while index < SECURITY.len() {
        if str_eq(SECURITY[index].name, name) {
            return ConfigKey { importance, update, ..SECURITY[index] };
        }
        index += 1;
    }
    panic!("unknown client security config")
}

const fn str_eq(left: &str, right: &str) -> bool {
    let (left, right) = (left.as_bytes(), right.as_bytes());
    let mut index = 0;
    while index < left.len() && index < right.len() && left[index] == right[index] {
        index += 1;
    }
    index == left.len() && index == right.len()
}

/// The synonyms of a broker config, in order of precedence (Kafka: `DynamicBrokerConfig.brokerConfigSynonyms`).
pub fn broker_synonyms(name: &str) -> &[&'static str] {
    match name {
        "log.roll.ms" | "log.roll.hours" => &["log.roll.ms", "log.roll.hours"],
        "log.roll.jitter.ms" | "log.roll.jitter.hours" => &["log.roll.jitter.ms", "log.roll.jitter.hours"],
        "log.flush.interval.ms" => &["log.flush.interval.ms", "log.flush.scheduler.interval.ms"],
        "log.retention.ms" | "log.retention.minutes" | "log.retention.hours" => {
            &["log.retention.ms", "log.retention.minutes", "log.retention.hours"]
        }
        _ => &[],
    }
}
