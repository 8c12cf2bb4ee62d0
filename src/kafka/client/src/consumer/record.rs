//! The records and events that a consumer returns. Records of one partition are returned in offset order.

use crate::{JavaError, TopicPartition, flow::FetchSource};
use bytes::Bytes;
use ottla_records::{Batch, Record, TimestampType};
use std::collections::BTreeMap;

/// The source of a record's timestamp (Kafka's `TimestampType`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordTimestampType {
    /// `NoTimestampType`.
    None,
    /// `CreateTime`.
    CreateTime,
    /// `LogAppendTime`.
    LogAppendTime,
}

/// A consumed record (Kafka's `ConsumerRecord`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsumerRecord {
    /// The topic name.
    pub topic: String,
    /// The partition index.
    pub partition: i32,
    /// The record's offset in the partition.
    pub offset: i64,
    /// The leader epoch of the record's batch, if the batch has one.
    pub leader_epoch: Option<i32>,
    /// The Unix timestamp in milliseconds.
    pub timestamp_ms: i64,
    /// The timestamp type.
    pub timestamp_type: RecordTimestampType,
    /// The key.
    pub key: Option<Bytes>,
    /// The value.
    pub value: Option<Bytes>,
    /// The headers, in order.
    pub headers: Vec<(String, Option<Bytes>)>,
    /// The delivery count, for records consumed through a share group.
    pub delivery_count: Option<i16>,
    /// The fetch that returned it.
    pub source: FetchSource,
}

impl ConsumerRecord {
    /// Converts a record from a fetched batch.
    pub(crate) fn read(partition: &TopicPartition, batch: &Batch, record: Record) -> ConsumerRecord {
        let headers = record.headers.into_iter();
        ConsumerRecord {
            topic: partition.topic.clone(),
            partition: partition.partition,
            offset: record.offset,
            leader_epoch: batch_leader_epoch(batch),
            timestamp_ms: record.timestamp,
            timestamp_type: match batch.header.timestamp_type() {
                TimestampType::CreateTime => RecordTimestampType::CreateTime,
                TimestampType::LogAppendTime => RecordTimestampType::LogAppendTime,
            },
            key: record.key,
            value: record.value,
            headers: headers.map(|h| (String::from_utf8_lossy(&h.key).into_owned(), h.value)).collect(),
            delivery_count: None,
            source: FetchSource::default(),
        }
    }
}

/// The leader epoch of a batch, if it has one.
pub(super) fn batch_leader_epoch(batch: &Batch) -> Option<i32> {
    Some(batch.header.partition_leader_epoch).filter(|epoch| *epoch >= 0)
}

/// A committed offset (Kafka's `OffsetAndMetadata`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OffsetAndMetadata {
    /// The next offset to read.
    pub offset: i64,
    /// The leader epoch of the last record read, if known.
    pub leader_epoch: Option<i32>,
    /// Application-defined metadata.
    pub metadata: String,
}

impl OffsetAndMetadata {
    /// An offset without a leader epoch or metadata.
    pub fn new(offset: i64) -> OffsetAndMetadata {
        OffsetAndMetadata { offset, leader_epoch: None, metadata: String::new() }
    }
}

/// An event that a consumer reports to the application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConsumerEvent {
    /// The group assigned new partitions (`onPartitionsAssigned`).
    Assigned {
        /// Added partitions, sorted.
        partitions: Vec<TopicPartition>,
    },
    /// Partitions were revoked (`onPartitionsRevoked`).
    Revoked {
        /// Revoked partitions, sorted.
        partitions: Vec<TopicPartition>,
    },
    /// Partitions were lost and may already belong to other members (`onPartitionsLost`).
    Lost {
        /// Lost partitions, sorted.
        partitions: Vec<TopicPartition>,
    },
    /// An explicit commit has completed.
    Committed {
        /// The offsets in the commit.
        offsets: BTreeMap<TopicPartition, OffsetAndMetadata>,
        /// The error, if the commit failed.
        error: Option<JavaError>,
    },
    /// The position is out of range and is being reset according to `auto.offset.reset`.
    OutOfRange {
        /// The affected partition.
        partition: TopicPartition,
    },
    /// An exception that Java's `poll` would throw, which terminates the tool.
    Failed {
        /// The exception.
        error: JavaError,
    },
}
