//! The settings, results and errors of [`RdConsumer`](super::RdConsumer).

use crate::{ConsumerRecord, JavaError, TopicPartition};
use ottla_wire::ErrorCode;

/// librdkafka's settings that Java's consumer does not have, or that work differently there.
#[derive(Clone, Copy, Debug)]
pub struct RdOptions {
    /// `enable.auto.commit`.
    pub auto_commit: bool,
    /// `auto.commit.interval.ms`. Zero disables the timer, but not the commits on revocation and on close.
    pub auto_commit_interval_ms: u64,
    /// `enable.auto.offset.store`.
    pub auto_offset_store: bool,
    /// `enable.partition.eof`.
    pub partition_eof: bool,
}

/// A partition with an offset (`rd_kafka_topic_partition_t`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionOffset {
    /// The partition.
    pub partition: TopicPartition,
    /// An offset, or one of the logical offsets below.
    pub offset: i64,
    /// The leader epoch of the record before the offset.
    pub leader_epoch: Option<i32>,
    /// The metadata string that is committed with the offset.
    pub metadata: Option<String>,
    /// The error for this partition, if the operation failed.
    pub error: Option<RdError>,
}

impl PartitionOffset {
    /// The start of the log.
    pub const BEGINNING: i64 = -2;
    /// The end of the log.
    pub const END: i64 = -1;
    /// The group's committed offset.
    pub const STORED: i64 = -1000;
    /// No offset.
    pub const INVALID: i64 = -1001;

    /// Creates an entry with no leader epoch, metadata or error.
    pub fn new(partition: &TopicPartition, offset: i64) -> PartitionOffset {
        PartitionOffset { partition: partition.clone(), offset, leader_epoch: None, metadata: None, error: None }
    }
}

/// The error code of a failed call. All variants except `Broker` are librdkafka's local errors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RdError {
    /// An error code returned by a broker.
    Broker(ErrorCode),
    /// `_ASSIGNMENT_LOST`: the partitions may already belong to another member.
    AssignmentLost,
    /// `_CONFLICT`: the partition is already assigned.
    Conflict,
    /// `_FATAL`: the consumer cannot be used any more.
    Fatal,
    /// `_INVALID_ARG`.
    InvalidArgument,
    /// `_NO_OFFSET`: there is nothing to commit.
    NoOffset,
    /// `_STATE`: the call is not possible in the current state.
    State,
    /// `_UNKNOWN_PARTITION`.
    UnknownPartition,
    /// `_WAIT_COORD`: the group coordinator could not be reached.
    WaitCoordinator,
}

/// The error from a failed assignment change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AssignError {
    /// The error code.
    pub error: RdError,
    /// librdkafka's error message.
    pub reason: String,
}

/// A record or error returned by a poll.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RdMessage {
    /// A record.
    Record(ConsumerRecord),
    /// An error, or the end of a partition.
    Error(ConsumeError),
}

/// An error that a poll returns in place of a record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConsumeError {
    /// The consumer reached the end of a partition (`enable.partition.eof`).
    EndOfPartition {
        /// The partition and its position.
        at: PartitionOffset,
        /// The high watermark. With `read_committed`, it can be beyond the position while a transaction is open.
        high_watermark: i64,
        /// The broker that responded.
        broker: i32,
    },
    /// A subscribed topic does not exist or cannot be used, or a pattern matches no topic.
    TopicUnavailable(String, ErrorCode),
    /// The group has no committed offset, and `auto.offset.reset` is `error`.
    NoCommittedOffset(TopicPartition),
    /// The position is out of range on the given broker, and `auto.offset.reset` is `error`.
    OutOfRange(PartitionOffset, i32),
    /// The user is not authorized to read the partition from the given broker. The consumer retries.
    FetchRefused(PartitionOffset, i32),
    /// The user is not authorized to describe the topic, so the named group's committed offset is unknown. The consumer stops
    /// fetching the partition.
    OffsetFetchRefused(TopicPartition, String),
    /// The application exceeded `max.poll.interval.ms` by this many milliseconds.
    MaxPollExceeded(u64),
    /// The coordinator rejected the join. The consumer retries.
    JoinFailed(ErrorCode),
    /// The coordinator rejected the member permanently.
    Fatal(ErrorCode),
    /// Another failure, such as a corrupt batch.
    Other(JavaError),
}

/// An event that librdkafka logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RdWarning {
    /// The application exceeded `max.poll.interval.ms` by this many milliseconds.
    MaxPollExceeded(u64),
    /// No heartbeat succeeded for `session.timeout.ms`.
    SessionTimedOut {
        /// The time since the last successful heartbeat.
        after_ms: u64,
        /// The coordinator's broker ID, or -1.
        coordinator: i32,
    },
    /// The position is out of range on the given broker, so `auto.offset.reset` applies.
    OffsetReset(PartitionOffset, i32),
    /// The coordinator rejected the member permanently.
    Fatal(ErrorCode),
}

/// A callback that the application must run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RdCallback {
    /// The rebalance callback. The rebalance waits for [`finish_rebalance`](super::RdConsumer::finish_rebalance).
    Rebalance(Rebalance),
    /// The result of an automatic or asynchronous commit.
    Commit(CommitResult),
}

/// An assignment change that is passed to the rebalance callback.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rebalance {
    /// Whether the partitions are assigned, revoked or lost.
    pub kind: RebalanceKind,
    /// The whole assignment in an eager rebalance, or only the affected partitions in a cooperative rebalance.
    pub partitions: Vec<TopicPartition>,
}

/// The type of a rebalance callback.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RebalanceKind {
    /// The partitions are assigned to this member.
    Assign,
    /// The partitions are revoked. The member can still commit their offsets.
    Revoke,
    /// The partitions are lost and may already belong to another member.
    Lost,
}

/// The result of a commit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommitResult {
    /// The offsets in the commit. Entries with a logical (negative) offset were not sent.
    pub offsets: Vec<PartitionOffset>,
    /// The error of the commit, or of its last failed partition.
    pub error: Option<RdError>,
}
