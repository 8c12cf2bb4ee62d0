//! Deprecated aliases for public items that were renamed.

use crate::{KafkaVersion, ResponseKind, config::ConfigKind};
use std::collections::BTreeMap;

/// The former name of [`acl_ops`](crate::acl_ops).
#[deprecated(note = "renamed to `acl_ops`")]
pub mod allowed {
    pub use crate::acl_ops::*;
}

/// The former name of [`operations_if_requested`](crate::acl_ops::operations_if_requested()).
#[deprecated(note = "renamed to `operations_if_requested`")]
pub fn if_asked(requested: bool, operations: i32) -> i32 {
    crate::acl_ops::operations_if_requested(requested, operations)
}

/// The former name of [`advertised_in_zk_mode`](crate::api::advertised_in_zk_mode()).
#[deprecated(note = "renamed to `advertised_in_zk_mode`")]
pub fn advertised_beside_zookeeper(version: KafkaVersion) -> impl Iterator<Item = (i16, i16, i16)> {
    crate::api::advertised_in_zk_mode(version)
}

/// The former name of [`is_served_in_zk_mode`](crate::api::is_served_in_zk_mode()).
#[deprecated(note = "renamed to `is_served_in_zk_mode`")]
pub fn is_served_beside_zookeeper(version: KafkaVersion, api_key: i16, api_version: i16) -> bool {
    crate::api::is_served_in_zk_mode(version, api_key, api_version)
}

/// The former name of [`describe_sort_key`](crate::config::describe_sort_key()).
#[deprecated(note = "renamed to `describe_sort_key`")]
pub fn described_place(version: KafkaVersion, name: &str) -> (u32, usize) {
    crate::config::describe_sort_key(version, name)
}

/// The former name of [`unsupported_message`](crate::config::unsupported_message()).
#[deprecated(note = "renamed to `unsupported_message`")]
pub fn absence(kind: ConfigKind, name: &str, value: &str) -> Option<String> {
    crate::config::unsupported_message(kind, name, value)
}

/// The former name of [`unsupported_message_in`](crate::config::unsupported_message_in()).
#[deprecated(note = "renamed to `unsupported_message_in`")]
pub fn absence_in(version: KafkaVersion, kind: ConfigKind, name: &str, value: &str) -> Option<String> {
    crate::config::unsupported_message_in(version, kind, name, value)
}

/// The former name of [`unsupported_group_message`](crate::config::unsupported_group_message()).
#[deprecated(note = "renamed to `unsupported_group_message`")]
pub fn group_absence(name: &str, value: &str) -> Option<String> {
    crate::config::unsupported_group_message(name, value)
}

/// The former name of [`unsupported_server_messages`](crate::config::unsupported_server_messages()).
#[deprecated(note = "renamed to `unsupported_server_messages`")]
pub fn server_absences(configs: &BTreeMap<String, String>) -> impl Iterator<Item = String> {
    crate::config::unsupported_server_messages(configs)
}

/// The former name of [`unsupported_server_messages_in`](crate::config::unsupported_server_messages_in()).
#[deprecated(note = "renamed to `unsupported_server_messages_in`")]
pub fn server_absences_in(version: KafkaVersion, configs: &BTreeMap<String, String>) -> impl Iterator<Item = String> {
    crate::config::unsupported_server_messages_in(version, configs)
}

/// The former name of [`is_legacy_version`](crate::frame::is_legacy_version()).
#[deprecated(note = "renamed to `is_legacy_version`")]
pub fn is_early(api_key: i16, version: i16) -> bool {
    crate::frame::is_legacy_version(api_key, version)
}

/// The former name of [`upgrade_response`](crate::frame::upgrade_response()).
#[deprecated(note = "renamed to `upgrade_response`")]
pub fn lift_response(version: i16, body: &mut ResponseKind) {
    crate::frame::upgrade_response(version, body)
}

/// The former name of [`inter_broker_version`](crate::frame::zk::inter_broker_version()).
#[deprecated(note = "renamed to `inter_broker_version`")]
pub fn spoken(kafka: KafkaVersion, api_key: i16) -> Option<i16> {
    crate::frame::zk::inter_broker_version(kafka, api_key)
}

/// The former name of [`regex_error_message`](crate::java::regex_error_message()).
#[deprecated(note = "renamed to `regex_error_message`")]
pub fn regex_complaint(message: &str) -> &'static str {
    crate::java::regex_error_message(message)
}

/// The former name of [`invalid_topic_name_message`](crate::invalid_topic_name_message()).
#[deprecated(note = "renamed to `invalid_topic_name_message`")]
pub fn topic_name_fault(name: &str) -> Option<String> {
    crate::invalid_topic_name_message(name)
}
