//! What a client reports about the records that its application sends and gets. The lab counts records from these facts, because
//! frames show neither a producer's buffer nor what a consumer's application has taken.

use crate::{ConsumerRecord, JavaError, TopicPartition};
use bytes::Bytes;
use ottla_wire::Uuid;
use ottla_world::{ConnectionId, Time};
use std::{fmt, ops::Range};

/// A record's key and value.
pub type KeyAndValue = (Option<Bytes>, Option<Bytes>);

/// A request's connection and correlation ID. Producers and brokers both name a batch by its partition and this.
pub type RequestRef = (ConnectionId, i32);

/// The fetch that returned a record. It tells a deleted topic's records from those of a later topic with the same name.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FetchSource {
    /// The topic's ID, or nil if the request used its name.
    pub topic_id: Uuid,
    /// When the request was sent.
    pub requested_at: Time,
}

/// One attempt to send a batch.
#[derive(Clone, Copy, Debug)]
pub struct Dispatch {
    /// The producer's first connection, which tells the producers of one process apart.
    pub producer: ConnectionId,
    /// The request.
    pub request: RequestRef,
    /// The request of the previous attempt, if this is a retry.
    pub retry_of: Option<RequestRef>,
    /// The request's `acks`.
    pub acks: i16,
}

/// A step of some records between two applications.
#[derive(Clone, Debug)]
pub enum FlowFact {
    /// The application has called `send`.
    Queued {
        /// The topic.
        topic: String,
        /// The number of records.
        count: u64,
    },
    /// The producer has put a batch into a request.
    Dispatched {
        /// Its partition.
        partition: TopicPartition,
        /// The attempt.
        dispatch: Dispatch,
        /// The encoded batch.
        batch: Bytes,
    },
    /// The producer has told the application that a batch was sent.
    Delivered {
        /// Its partition.
        partition: TopicPartition,
        /// Its latest request.
        request: Option<RequestRef>,
        /// The number of records.
        count: u64,
        /// How long the batch's first record had waited in the producer.
        age_ms: u64,
        /// The encoded batch, if `acks=0` let the producer assume that it arrived.
        unconfirmed: Option<Bytes>,
    },
    /// The producer has given the application an error for these records.
    Failed {
        /// Their topic.
        topic: String,
        /// Their partition and their batch's latest request, if they were in a batch.
        batch: Option<(i32, Option<RequestRef>)>,
        /// The records.
        records: Vec<KeyAndValue>,
        /// The error.
        error: JavaError,
    },
    /// A consumer continues at another offset.
    Positioned {
        /// The consumer.
        reader: ReaderInfo,
        /// The partition.
        partition: TopicPartition,
        /// The next offset that it reads.
        offset: i64,
        /// Where that offset comes from.
        origin: Origin,
    },
    /// The application has got consecutive records.
    Read {
        /// The consumer.
        reader: ReaderInfo,
        /// Their partition.
        partition: TopicPartition,
        /// Their offsets.
        offsets: Range<i64>,
        /// The leader epoch in which they were appended.
        epoch: Option<i32>,
        /// Their fetch.
        source: FetchSource,
        /// The time since the first one's timestamp, in milliseconds.
        age_ms: u64,
        /// What the application did with them.
        handling: Handling,
    },
}

/// What the counts need to know about a consumer.
#[derive(Clone, Debug)]
pub struct ReaderInfo {
    /// Its `group.id`.
    pub group: Option<String>,
    /// Whether `isolation.level` is `read_committed`.
    pub reads_committed: bool,
    /// Whether its application reports its work on each record.
    pub reports_processing: bool,
}

/// Where a consumer's position comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The group's committed offset.
    Committed,
    /// `auto.offset.reset`, because the group has no committed offset.
    NoCommit,
    /// `auto.offset.reset`, because the log does not have the previous position.
    OutOfRange,
    /// The application.
    Seek,
    /// The point at which the new leader's log differs.
    Truncation,
}

/// What an application did with a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handling {
    /// It took the record from its consumer, or did its work on it.
    Done,
    /// It did its work in a way that has no effect the second time.
    DoneOnce,
    /// It dropped the record as malformed.
    Skipped,
    /// It dropped the record after its work on it had failed this many times.
    GivenUp(u32),
}

impl Handling {
    /// Whether the application did not drop the record.
    pub fn is_done(self) -> bool {
        matches!(self, Handling::Done | Handling::DoneOnce)
    }
}

/// Who reports the records of a consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reporting {
    /// The consumer, when a poll returns them.
    Polled,
    /// The application, when it prints them. It may print only a part of a poll.
    Printed,
    /// The application, when it has worked on them.
    Processed,
}

impl fmt::Display for FlowFact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FlowFact::Queued { topic, count } => write!(f, "{topic}: {count} queued"),
            FlowFact::Dispatched { partition, .. } => write!(f, "{partition}: batch dispatched"),
            FlowFact::Delivered { partition, count, .. } => write!(f, "{partition}: {count} delivered"),
            FlowFact::Failed { topic, records, .. } => write!(f, "{topic}: {} failed", records.len()),
            FlowFact::Positioned { partition, offset, .. } => write!(f, "{partition}: position {offset}"),
            FlowFact::Read { partition, offsets, .. } => write!(f, "{partition}: read up to {}", offsets.end),
        }
    }
}

/// Groups records into runs of consecutive offsets from one fetch and leader epoch. Each has its first record.
pub(crate) fn runs<'a>(records: impl IntoIterator<Item = &'a ConsumerRecord>) -> Vec<(&'a ConsumerRecord, Range<i64>)> {
    let mut runs: Vec<(&ConsumerRecord, Range<i64>)> = Vec::new();
    let log = |record: &'a ConsumerRecord| (record.partition, record.leader_epoch, record.source, &record.topic);
    for record in records {
        match runs.last_mut() {
            Some((first, offsets)) if offsets.end == record.offset && log(first) == log(record) => offsets.end += 1,
            _ => runs.push((record, record.offset..record.offset + 1)),
        }
    }
    runs
}
