//! The records that a producer sends and the events that it returns. Each send completes with exactly one event.

use crate::JavaError;
use bytes::Bytes;

/// A record to be sent (Kafka's `ProducerRecord`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProducerRecord {
    /// The destination topic.
    pub topic: String,
    /// The partition, if the caller chooses it.
    pub partition: Option<i32>,
    /// The Unix timestamp in milliseconds, or `None` for the current time.
    pub timestamp_ms: Option<i64>,
    /// The key.
    pub key: Option<Bytes>,
    /// The value; `None` is a tombstone.
    pub value: Option<Bytes>,
    /// The headers, in order.
    pub headers: Vec<(String, Option<Bytes>)>,
}

/// Identifies a call to [`Producer::send`](crate::Producer::send). IDs count up from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct SendId(pub u64);

/// The result of a send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProducerEvent {
    /// The record was acknowledged or, with `acks=0`, sent.
    Delivered {
        /// The ID of the send.
        send: SendId,
        /// The record's topic.
        topic: String,
        /// The partition that the record was sent to.
        partition: i32,
        /// The record's offset, or -1 if it is unknown, as with `acks=0`.
        offset: i64,
        /// The record's timestamp, which the broker sets if the topic uses `LogAppendTime`.
        timestamp_ms: i64,
    },
    /// The send failed permanently.
    Failed {
        /// The ID of the send.
        send: SendId,
        /// The record's topic.
        topic: String,
        /// The size of the key, if any.
        key_bytes: Option<u64>,
        /// The size of the value, if any.
        value_bytes: Option<u64>,
        /// The cause of the failure.
        error: JavaError,
    },
}

impl ProducerEvent {
    /// The ID of the completed send.
    pub fn send(&self) -> SendId {
        match self {
            ProducerEvent::Delivered { send, .. } | ProducerEvent::Failed { send, .. } => *send,
        }
    }
}
