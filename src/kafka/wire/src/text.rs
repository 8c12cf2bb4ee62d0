//! Conversions from `&str` to the protocol's string types.
//!
//! Each call copies the string once.

use kafka_protocol::messages::{GroupId, TopicName, TransactionalId};
use kafka_protocol::protocol::StrBytes;

/// Converts a string to [`StrBytes`].
pub fn str_bytes(text: &str) -> StrBytes {
    StrBytes::from_string(text.to_owned())
}

/// Converts a string to a [`TopicName`].
pub fn topic_name(name: &str) -> TopicName {
    TopicName(str_bytes(name))
}

/// Converts a string to a [`GroupId`].
pub fn group_id(id: &str) -> GroupId {
    GroupId(str_bytes(id))
}

/// Converts a string to a [`TransactionalId`].
pub fn transactional_id(id: &str) -> TransactionalId {
    TransactionalId(str_bytes(id))
}
