//! Views of client programs, for the diagram and for lessons.

use serde::{Deserialize, Serialize};

/// The kind of a client program.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ClientKind {
    /// Produces records.
    Producer,
    /// Consumes records.
    Consumer,
    /// Consumes records and produces others.
    Processor,
    /// Inspects or administers the cluster.
    Admin,
}

/// A client program.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClientCard {
    /// Its process id.
    pub pid: u32,
    /// Its command line.
    pub command: String,
    /// The name and arguments of a Java program. Unlike `command`, they show where an argument with spaces ends.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub words: Vec<String>,
    /// Its kind.
    pub kind: ClientKind,
    /// The zero-based index of its terminal.
    pub terminal: Option<u32>,
    /// Its consumer group, if any.
    pub group: Option<String>,
    /// The brokers it is connected to.
    pub connected_to: Vec<i32>,
    /// Its position in each partition that it consumes.
    pub positions: Vec<PositionRow>,
    /// Its group membership, if any.
    #[serde(default)]
    pub member: Option<MemberRow>,
    /// Its producer's internal state, if available.
    #[serde(default)]
    pub producer: Option<ProducerRow>,
    /// The number of records produced and acknowledged, or consumed.
    pub records: u64,
    /// The part of `records` that it produced.
    #[serde(default)]
    pub produced: u64,
    /// The names of the topics it produces to.
    #[serde(default)]
    pub writes: Vec<String>,
    /// The names of the topics it consumes or is about to consume.
    #[serde(default)]
    pub reads: Vec<String>,
    /// Whether it uses `isolation.level=read_committed`.
    #[serde(default)]
    pub reads_committed: bool,
    /// The name of the Kafka error with which brokers are rejecting its records.
    #[serde(default)]
    pub refused: Option<String>,
    /// Whether its process is stopped by a signal.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_suspended: bool,
}

/// A producer's internal state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProducerRow {
    /// `acks`; -1 for all.
    pub acks: i16,
    /// `linger.ms`.
    pub linger_ms: u64,
    /// Whether idempotence is enabled, so that brokers can detect retried batches.
    pub is_idempotent: bool,
    /// The producer id and epoch, once assigned.
    pub producer: Option<(i64, i16)>,
    /// Its `transactional.id` and Kafka's name for the transaction state.
    pub transaction: Option<(String, String)>,
    /// `buffer.memory`.
    pub buffer_bytes: u64,
    /// The unused part of `buffer.memory`.
    pub free_bytes: u64,
    /// The number of sends blocked on metadata or buffer memory.
    pub blocked: u64,
    /// The partitions it produces to.
    pub partitions: Vec<ProducerPartitionRow>,
}

/// A producer's state for one partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProducerPartitionRow {
    /// The partition, as `orders-0`.
    pub partition: String,
    /// How full each of the first queued batches is, in send order.
    pub filled_percent: Vec<u8>,
    /// The number of records in queued batches.
    pub waiting: u64,
    /// The number of records sent and awaiting a response.
    pub in_flight: u64,
    /// The number of failed attempts to send the first batch.
    pub attempts: u64,
}

/// A producer's metrics over time. Each point is a virtual time in microseconds and the value from then on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProducerHistory {
    /// Its process id.
    pub pid: u32,
    /// Its label in a plot.
    pub name: String,
    /// Produce requests per second.
    pub requests: Vec<(u64, Option<i64>)>,
    /// Record bytes per second.
    pub bytes: Vec<(u64, Option<i64>)>,
    /// The average time from send to response, in milliseconds.
    pub latency_ms: Vec<(u64, Option<i64>)>,
}

/// A consumer's position in a partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PositionRow {
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The offset of the next record that the application will receive; `None` until known.
    pub position: Option<i64>,
    /// The group's committed offset.
    #[serde(default)]
    pub committed: Option<i64>,
    /// The end of the range that consumers can read.
    #[serde(default)]
    pub end: Option<i64>,
    /// The broker that it fetches from: the leader, or the follower that the leader referred it to.
    #[serde(default)]
    pub fetches_from: Option<i32>,
}

/// A consumer's group membership.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberRow {
    /// Its generation or member epoch; -1 before it has one.
    pub generation: i32,
    /// Its `group.instance.id`.
    pub instance: Option<String>,
    /// When its last heartbeat reached the coordinator, in microseconds of virtual time.
    pub heartbeat_us: Option<u64>,
    /// The session timeout in milliseconds; 0 if the coordinator sets it.
    pub session_timeout_ms: u64,
    /// When the application last polled, in microseconds of virtual time.
    pub polled_us: Option<u64>,
    /// Its `max.poll.interval.ms`.
    pub max_poll_interval_ms: u64,
}

/// One series in a plot: a value over virtual time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Series {
    /// Its label, such as `orders-0`.
    pub name: String,
    /// Virtual times in microseconds, oldest first, each with the value from then on. `None` is a gap.
    pub points: Vec<(u64, Option<i64>)>,
}
