//! The settings of clients: the complete tables of Kafka 4.3 (Kafka: `ProducerConfig`, `ConsumerConfig`, `AdminClientConfig`).
//!
//! Clients validate their configuration against these tables. Configs that are identical for all three clients are in the
//! shared tables.

mod admin;
mod common;
mod consumer;
mod producer;
mod security;

pub(super) use security::SECURITY;

use super::{ConfigKey, ConfigType, Importance, Validator};

pub(super) const PRODUCER: &[&[ConfigKey]] = &[common::COMMON, security::SECURITY, producer::PRODUCER];
pub(super) const CONSUMER: &[&[ConfigKey]] = &[common::COMMON, security::SECURITY, consumer::CONSUMER];
pub(super) const ADMIN: &[&[ConfigKey]] = &[common::COMMON, security::SECURITY, admin::ADMIN];

const fn key(
    name: &'static str,
    ty: ConfigType,
    default: Option<&'static str>,
    validator: Validator,
    importance: Importance,
    doc: &'static str,
) -> ConfigKey {
    ConfigKey { importance, ..ConfigKey::new(name, ty, default, validator, doc) }
}
