//! A batch of records being produced (Kafka's `ProducerBatch`). Records stay in order, and each completes exactly once.

use super::record::SendId;
use crate::TopicPartition;
use bytes::Bytes;
use ottla_records::{BatchBuilder, RecordHeader};
use ottla_world::Time;

/// Identifies a batch within its producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct BatchId(pub(crate) u64);

/// The details of a record that its completion event needs.
#[derive(Clone, Debug)]
pub(crate) struct SentRecord {
    pub(crate) send: SendId,
    pub(crate) timestamp_ms: i64,
    pub(crate) key_bytes: Option<u64>,
    pub(crate) value_bytes: Option<u64>,
}

/// Records for one partition that are sent together.
#[derive(Clone, Debug)]
pub(crate) struct ProducerBatch {
    pub(crate) partition: TopicPartition,
    pub(crate) builder: BatchBuilder,
    pub(crate) records: Vec<SentRecord>,
    /// The size limit in bytes.
    pub(crate) limit_bytes: u64,
    /// The number of bytes of `buffer.memory` allocated to the batch.
    pub(crate) memory_bytes: u64,
    pub(crate) created: Time,
    /// Whether the batch is closed for appends.
    pub(crate) closed: bool,
    pub(crate) attempts: i64,
    /// The request of the last attempt.
    pub(crate) request: Option<crate::flow::RequestRef>,
    /// The earliest time for a retry.
    pub(crate) retry_at: Time,
    /// The leader epoch of the last attempt. A leader change skips the retry backoff.
    pub(crate) leader_epoch: Option<i32>,
    /// The producer ID, epoch and base sequence, assigned on the first send.
    pub(crate) producer: Option<(i64, i16, i32)>,
    /// Whether the sequence number was reassigned after the batch was sent.
    pub(crate) reset: bool,
    /// Whether the batch came from splitting an oversized batch.
    pub(crate) is_split: bool,
    /// The uncompressed size of the largest record, in bytes.
    pub(crate) largest_record_bytes: u64,
    /// The estimated compression ratio, in parts per million.
    pub(crate) ratio_ppm: u64,
}

/// A compression ratio of 1, in parts per million.
pub(crate) const UNCOMPRESSED_PPM: u64 = 1_000_000;

impl ProducerBatch {
    /// The number of records in the batch.
    pub(crate) fn count(&self) -> i32 {
        i32::try_from(self.records.len()).unwrap_or(i32::MAX)
    }

    /// The sequence number after the last record.
    pub(crate) fn next_sequence(&self) -> Option<i32> {
        self.producer.map(|(_, _, base)| ottla_records::increment_sequence(base, self.count()))
    }

    /// The sequence number of the first record.
    pub(crate) fn base_sequence(&self) -> Option<i32> {
        self.producer.map(|(_, _, base)| base)
    }

    /// The estimated size after compression (`MemoryRecordsBuilder.estimatedBytesWritten`).
    pub(crate) fn size_bytes(&self) -> u64 {
        let header = ottla_records::BATCH_OVERHEAD as u64;
        header + (self.builder.estimated_size() as u64 - header) * self.ratio_ppm / UNCOMPRESSED_PPM
    }

    /// Whether the batch is closed or has reached its size limit.
    pub(crate) fn is_full(&self) -> bool {
        self.closed || (!self.records.is_empty() && self.size_bytes() >= self.limit_bytes)
    }

    /// Whether the record fits in the batch. An open, empty batch accepts a record of any size.
    pub(crate) fn has_room(
        &self,
        timestamp_ms: i64,
        key: Option<&[u8]>,
        value: Option<&[u8]>,
        headers: &[RecordHeader],
    ) -> bool {
        !self.is_full()
            && (self.records.is_empty()
                || self.size_bytes() + self.record_bytes(timestamp_ms, key, value, headers) <= self.limit_bytes)
    }

    /// The uncompressed bytes that this record would add.
    pub(crate) fn record_bytes(
        &self,
        timestamp_ms: i64,
        key: Option<&[u8]>,
        value: Option<&[u8]>,
        headers: &[RecordHeader],
    ) -> u64 {
        let size_with_record = self.builder.estimated_size_with(timestamp_ms, key, value, headers);
        (size_with_record - self.builder.estimated_size()) as u64
    }

    /// Appends a record.
    pub(crate) fn append(
        &mut self,
        sent: SentRecord,
        key: Option<&[u8]>,
        value: Option<&[u8]>,
        headers: &[RecordHeader],
    ) {
        let bytes = self.record_bytes(sent.timestamp_ms, key, value, headers);
        self.largest_record_bytes = self.largest_record_bytes.max(bytes);
        self.builder.append(sent.timestamp_ms, key, value, headers);
        self.records.push(sent);
    }

    /// Closes the batch and encodes it for a Produce request.
    pub(crate) fn build(&mut self, is_transactional: bool) -> Bytes {
        if let Some((id, epoch, sequence)) = self.producer {
            self.builder.set_producer(id, epoch, sequence);
            self.builder.set_transactional(is_transactional);
        }
        self.closed = true;
        self.encode()
    }

    /// The batch as it was last sent, or would be.
    pub(crate) fn encode(&self) -> Bytes {
        self.builder.build(0, ottla_records::NO_PARTITION_LEADER_EPOCH)
    }
}
