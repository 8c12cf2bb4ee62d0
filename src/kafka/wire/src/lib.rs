//! Kafka protocol messages and framing, API versions, error codes and configuration definitions.
//!
//! All other crates use Kafka's protocol through this one: they import [`messages`] from here rather than from the codec crate.
//! This crate does no I/O, reads no clock and never panics on untrusted bytes.
//!
//! - [`frame`]: encodes and decodes requests and responses.
//! - [`guide`]: explains frames field by field, for display.
//! - [`acl_ops`]: the authorized operations that responses report.
//! - [`api`]: the APIs and versions that brokers and controllers support.
//! - [`error_code`]: Kafka's errors by number, name, exception and message.
//! - [`config`]: definitions and validation of configuration keys, with Kafka's own messages.
//! - [`scram`]: hashing of users' passwords.
//! - [`KafkaVersion`]: the Kafka version of a cluster.
//! - [`java`]: the Java library behavior that shows in Kafka's output (hash codes, hash order, UUID text).

pub mod acl_ops;
pub mod api;
pub mod config;
pub mod error_code;
pub mod frame;
pub mod guide;
pub mod java;
pub mod schema;
pub mod scram;
pub mod text;
mod topic_names;
mod version;

// The message catalogue is named `catalog` here, because `messages` holds the protocol's request and response types.
mod catalog {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use error_code::ErrorCode;
pub use frame::{
    FrameSplitter, MAX_FRAME_BYTES, Request, WireError, decode_request, decode_response, encode_message,
    encode_request, encode_response, fit_request, fit_response, later, length_prefixed, peek_api, peek_correlation_id,
    refuse_streams, request_api_key, response_api_key, streams, throttle_time_ms, upgrade_response, zk,
};
pub use text::{group_id, str_bytes, topic_name, transactional_id};
pub use topic_names::{invalid_topic_name_message, topic_names_collide};
pub use version::{KafkaVersion, UnknownVersion};

pub use indexmap;
pub use kafka_protocol::messages;
pub use kafka_protocol::messages::{
    ApiKey, BrokerId, GroupId, ProducerId, RequestKind, ResponseKind, TopicName, TransactionalId,
};
pub use kafka_protocol::protocol;
pub use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Message, StrBytes};
pub use ottla_fact::TopicPartition;
pub use uuid;
pub use uuid::Uuid;

/// A topic ID and a partition index (Kafka: `TopicIdPartition`).
pub type TopicIdPartition = (Uuid, i32);
