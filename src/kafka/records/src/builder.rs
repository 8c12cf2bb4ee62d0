//! Collects records into a batch (`MemoryRecordsBuilder`), for producers, coordinators and the controller.
//!
//! The output is deterministic.

use bytes::{Bytes, BytesMut};

use crate::header::{
    ATTRIBUTES_OFFSET, BATCH_OVERHEAD, BatchHeader, CONTROL, CRC_OFFSET, DELETE_HORIZON, LOG_APPEND_TIME, LOG_OVERHEAD,
    NO_PRODUCER_EPOCH, NO_PRODUCER_ID, NO_SEQUENCE, NO_TIMESTAMP, TRANSACTIONAL,
};
use crate::record::{RecordParts, as_length};
use crate::{Compression, Record, RecordHeader, TimestampType, crc32c};

/// Builds a record batch. Cloning copies only the open batch, so it is cheap enough for checkpoints.
#[derive(Debug, Clone)]
pub struct BatchBuilder {
    compression: Compression,
    level: Option<i32>,
    timestamp_type: TimestampType,
    producer_id: i64,
    producer_epoch: i16,
    base_sequence: i32,
    flags: i16,
    base_timestamp: Option<i64>,
    max_timestamp: i64,
    count: i32,
    last_offset_delta: i32,
    body: BytesMut,
}

impl BatchBuilder {
    /// Creates an empty builder. `level` applies only to gzip (1 to 9, or -1 for the default).
    #[must_use]
    pub fn new(compression: Compression, level: Option<i32>, timestamp_type: TimestampType) -> Self {
        Self {
            compression,
            level,
            timestamp_type,
            producer_id: NO_PRODUCER_ID,
            producer_epoch: NO_PRODUCER_EPOCH,
            base_sequence: NO_SEQUENCE,
            flags: 0,
            base_timestamp: None,
            max_timestamp: NO_TIMESTAMP,
            count: 0,
            last_offset_delta: -1,
            body: BytesMut::new(),
        }
    }

    /// Creates an empty builder with the codec, timestamp type, producer state and flags of `header`, but no delete horizon.
    #[must_use]
    pub fn like(header: &BatchHeader, level: Option<i32>) -> Self {
        let mut builder = Self::new(header.compression(), level, header.timestamp_type());
        builder.set_producer(header.producer_id, header.producer_epoch, header.base_sequence);
        builder.set_transactional(header.is_transactional());
        builder.set_control(header.is_control());
        builder
    }

    /// Sets the producer ID, producer epoch and base sequence (KIP-98).
    pub fn set_producer(&mut self, producer_id: i64, producer_epoch: i16, base_sequence: i32) {
        self.producer_id = producer_id;
        self.producer_epoch = producer_epoch;
        self.base_sequence = base_sequence;
    }

    /// Marks the batch as part of a transaction.
    pub fn set_transactional(&mut self, transactional: bool) {
        self.set_flag(TRANSACTIONAL, transactional);
    }

    /// Marks the batch as holding control records.
    pub fn set_control(&mut self, control: bool) {
        self.set_flag(CONTROL, control);
    }

    /// Stores the delete horizon as the base timestamp (KIP-534). Panics if a record has already been appended.
    pub fn set_delete_horizon_ms(&mut self, delete_horizon_ms: i64) {
        assert!(self.is_empty(), "the delete horizon must be set before appending records");
        self.set_flag(DELETE_HORIZON, true);
        self.base_timestamp = Some(delete_horizon_ms);
    }

    /// Changes the codec before the batch is built.
    pub fn set_compression(&mut self, compression: Compression, level: Option<i32>) {
        self.compression = compression;
        self.level = level;
    }

    /// Appends a record at the next offset. `timestamp` is in milliseconds, or -1.
    pub fn append(&mut self, timestamp: i64, key: Option<&[u8]>, value: Option<&[u8]>, headers: &[RecordHeader]) {
        self.append_at(self.last_offset_delta + 1, timestamp, key, value, headers);
    }

    /// Appends a record at `offset_delta` from the base offset. The delta must be greater than the previous record's.
    pub fn append_at(
        &mut self,
        offset_delta: i32,
        timestamp: i64,
        key: Option<&[u8]>,
        value: Option<&[u8]>,
        headers: &[RecordHeader],
    ) {
        assert!(offset_delta > self.last_offset_delta, "offsets must increase");
        self.parts(offset_delta, timestamp, key, value, headers).encode(&mut self.body);
        self.base_timestamp.get_or_insert(timestamp);
        self.max_timestamp = self.max_timestamp.max(timestamp);
        self.last_offset_delta = offset_delta;
        self.count += 1;
    }

    /// The batch's current uncompressed size in bytes, including the header.
    #[must_use]
    pub fn estimated_size(&self) -> usize {
        BATCH_OVERHEAD + self.body.len()
    }

    /// Returns the batch's uncompressed size in bytes if this record were appended.
    #[must_use]
    pub fn estimated_size_with(
        &self,
        timestamp: i64,
        key: Option<&[u8]>,
        value: Option<&[u8]>,
        headers: &[RecordHeader],
    ) -> usize {
        self.estimated_size() + self.parts(self.last_offset_delta + 1, timestamp, key, value, headers).size()
    }

    /// Returns the number of records appended.
    #[must_use]
    pub fn len(&self) -> usize {
        self.count as usize
    }

    /// Whether no record was appended.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// Returns the largest record timestamp in milliseconds, or -1 if there is none.
    #[must_use]
    pub fn max_timestamp(&self) -> i64 {
        self.max_timestamp
    }

    /// Encodes the batch. A producer passes base offset 0 and leader epoch -1, and the leader sets the real values
    /// ([`crate::stamp`]). The builder is not consumed, so the batch can be rebuilt with a different producer state.
    #[must_use]
    pub fn build(&self, base_offset: i64, leader_epoch: i32) -> Bytes {
        self.build_with_last_delta(base_offset, self.last_offset_delta.max(0), leader_epoch)
    }

    /// Builds a compacted batch that spans `base_offset` to `last_offset` (`MemoryRecords.filterTo`). The offsets of `records`
    /// may have gaps. The builder must be empty.
    #[must_use]
    pub fn build_with_offsets(
        &self,
        base_offset: i64,
        last_offset: i64,
        leader_epoch: i32,
        records: &[Record],
    ) -> Bytes {
        assert!(self.is_empty(), "build_with_offsets requires an empty builder");
        let mut builder = self.clone();
        for record in records {
            let delta = offset_delta(base_offset, record.offset);
            builder.append_at(delta, record.timestamp, record.key.as_deref(), record.value.as_deref(), &record.headers);
        }
        builder.build_with_last_delta(base_offset, offset_delta(base_offset, last_offset), leader_epoch)
    }

    fn build_with_last_delta(&self, base_offset: i64, last_offset_delta: i32, leader_epoch: i32) -> Bytes {
        assert!(last_offset_delta >= self.last_offset_delta, "a record is past the batch's last offset");
        // An empty batch has nothing to compress (`DefaultRecordBatch.writeEmptyHeader`).
        let compression = if self.is_empty() { Compression::None } else { self.compression };
        let header = BatchHeader {
            base_offset,
            batch_length: 0,
            partition_leader_epoch: leader_epoch,
            crc: 0,
            attributes: self.attributes(compression),
            last_offset_delta,
            base_timestamp: self.base_timestamp.unwrap_or(NO_TIMESTAMP),
            max_timestamp: self.max_timestamp,
            producer_id: self.producer_id,
            producer_epoch: self.producer_epoch,
            base_sequence: self.base_sequence,
            records_count: self.count,
        };
        match compression {
            Compression::None => assemble(header, &self.body),
            other => assemble(header, &other.codec().compress(&self.body, self.level)),
        }
    }

    fn attributes(&self, compression: Compression) -> i16 {
        let timestamp_type = match self.timestamp_type {
            TimestampType::CreateTime => 0,
            TimestampType::LogAppendTime => LOG_APPEND_TIME,
        };
        compression.id() | timestamp_type | self.flags
    }

    fn parts<'a>(
        &self,
        offset_delta: i32,
        timestamp: i64,
        key: Option<&'a [u8]>,
        value: Option<&'a [u8]>,
        headers: &'a [RecordHeader],
    ) -> RecordParts<'a> {
        let timestamp_delta = timestamp.wrapping_sub(self.base_timestamp.unwrap_or(timestamp));
        RecordParts { timestamp_delta, offset_delta, key, value, headers }
    }

    fn set_flag(&mut self, flag: i16, on: bool) {
        self.flags = if on { self.flags | flag } else { self.flags & !flag };
    }
}

fn offset_delta(base_offset: i64, offset: i64) -> i32 {
    let delta = i32::try_from(offset.wrapping_sub(base_offset));
    assert!(delta.is_ok_and(|delta| delta >= 0), "offset {offset} does not fit a batch that starts at {base_offset}");
    delta.unwrap_or(0)
}

/// Joins a header and body into a batch, and sets its length and checksum.
pub(crate) fn assemble(header: BatchHeader, body: &[u8]) -> Bytes {
    let batch_length = as_length(BATCH_OVERHEAD - LOG_OVERHEAD + body.len());
    let mut bytes = BytesMut::with_capacity(BATCH_OVERHEAD + body.len());
    bytes.extend_from_slice(&BatchHeader { batch_length, ..header }.encode());
    bytes.extend_from_slice(body);
    write_crc(&mut bytes);
    bytes.freeze()
}

/// Recomputes a batch's checksum in place.
pub(crate) fn write_crc(batch: &mut [u8]) {
    let crc = crc32c(&batch[ATTRIBUTES_OFFSET..]);
    batch[CRC_OFFSET..ATTRIBUTES_OFFSET].copy_from_slice(&crc.to_be_bytes());
}
