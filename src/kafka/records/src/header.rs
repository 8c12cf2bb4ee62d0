//! The 61-byte header of a v2 record batch (`DefaultRecordBatch`), which can be read without decoding the records.
//!
//! Parsing validates sizes and offsets, so the methods of a parsed header cannot overflow.

use bytes::{Buf, BufMut};

use crate::sequence::increment_sequence;
use crate::{Compression, RecordError, TimestampType};

/// The size of a batch header in bytes.
pub const BATCH_OVERHEAD: usize = 61;
/// The size of the base offset and length fields, which `batch_length` excludes.
pub const LOG_OVERHEAD: usize = 12;
/// The magic byte of the v2 batch format.
pub const MAGIC: i8 = 2;
/// Producer id of a batch whose producer is not idempotent.
pub const NO_PRODUCER_ID: i64 = -1;
/// Producer epoch of a batch whose producer is not idempotent.
pub const NO_PRODUCER_EPOCH: i16 = -1;
/// Sequence of a batch whose producer is not idempotent, and of control batches.
pub const NO_SEQUENCE: i32 = -1;
/// Timestamp of a record that has none.
pub const NO_TIMESTAMP: i64 = -1;
/// The leader epoch of a batch that no leader has appended yet.
pub const NO_PARTITION_LEADER_EPOCH: i32 = -1;

pub(crate) const CRC_OFFSET: usize = 17;
pub(crate) const ATTRIBUTES_OFFSET: usize = 21;
pub(crate) const MAX_TIMESTAMP_OFFSET: usize = 35;
const MAGIC_OFFSET: usize = 16;

pub(crate) const COMPRESSION_MASK: i16 = 0b111;
pub(crate) const LOG_APPEND_TIME: i16 = 1 << 3;
pub(crate) const TRANSACTIONAL: i16 = 1 << 4;
pub(crate) const CONTROL: i16 = 1 << 5;
pub(crate) const DELETE_HORIZON: i16 = 1 << 6;

/// The fields of a batch's header. Timestamps are milliseconds since 1970.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BatchHeader {
    /// The offset of the batch's original first record. Compaction preserves it.
    pub base_offset: i64,
    /// The number of bytes after this field. The full batch is 12 bytes longer.
    pub batch_length: i32,
    /// The epoch of the leader that appended the batch, or -1 until then. Not covered by the checksum.
    pub partition_leader_epoch: i32,
    /// The CRC-32C of the bytes from the attributes to the end of the batch.
    pub crc: u32,
    /// A bit field with the compression type, timestamp type and flags.
    pub attributes: i16,
    /// The offset of the batch's original last record, relative to the base offset. Compaction preserves it.
    pub last_offset_delta: i32,
    /// The base of the records' timestamp deltas. It is also the delete horizon if that flag is set (KIP-534).
    pub base_timestamp: i64,
    /// The largest record timestamp, or the append time if the batch uses `LogAppendTime`.
    pub max_timestamp: i64,
    /// The producer ID, or -1 if there is none.
    pub producer_id: i64,
    /// The producer epoch, or -1 if there is none.
    pub producer_epoch: i16,
    /// The sequence number at the base offset, or -1 if there is none.
    pub base_sequence: i32,
    /// The number of records in the batch.
    pub records_count: i32,
}

impl BatchHeader {
    /// Parses the header at the start of `bytes` and ignores the rest.
    ///
    /// # Errors
    /// The input is too short, or the magic, codec, size, record count or an offset is invalid.
    pub fn parse(bytes: &[u8]) -> Result<Self, RecordError> {
        if bytes.len() < BATCH_OVERHEAD {
            return Err(RecordError::Truncated { needed: BATCH_OVERHEAD as u64, available: bytes.len() as u64 });
        }
        let magic = bytes[MAGIC_OFFSET] as i8;
        if magic != MAGIC {
            return Err(RecordError::UnsupportedMagic(magic));
        }
        let mut input = bytes;
        let base_offset = input.get_i64();
        let batch_length = input.get_i32();
        let partition_leader_epoch = input.get_i32();
        input.advance(1);
        let header = Self {
            base_offset,
            batch_length,
            partition_leader_epoch,
            crc: input.get_u32(),
            attributes: input.get_i16(),
            last_offset_delta: input.get_i32(),
            base_timestamp: input.get_i64(),
            max_timestamp: input.get_i64(),
            producer_id: input.get_i64(),
            producer_epoch: input.get_i16(),
            base_sequence: input.get_i32(),
            records_count: input.get_i32(),
        };
        header.validate()?;
        Ok(header)
    }

    fn validate(&self) -> Result<(), RecordError> {
        let size = i64::from(self.batch_length) + LOG_OVERHEAD as i64;
        if size < BATCH_OVERHEAD as i64 {
            return Err(RecordError::TooSmall(size));
        }
        let last_offset = self.base_offset.checked_add(i64::from(self.last_offset_delta));
        let end_fits = last_offset.is_some_and(|last| last < i64::MAX);
        let checks = [
            ("baseOffset", self.base_offset, self.base_offset >= 0 && end_fits),
            ("lastOffsetDelta", i64::from(self.last_offset_delta), self.last_offset_delta >= 0),
            ("recordsCount", i64::from(self.records_count), self.records_count >= 0),
        ];
        if let Some((field, value, _)) = checks.into_iter().find(|(_, _, is_valid)| !is_valid) {
            return Err(RecordError::InvalidField { field, value });
        }
        Compression::from_id(self.attributes & COMPRESSION_MASK)?;
        Ok(())
    }

    /// Encodes the header.
    pub(crate) fn encode(&self) -> [u8; BATCH_OVERHEAD] {
        let mut bytes = [0; BATCH_OVERHEAD];
        let mut out = &mut bytes[..];
        out.put_i64(self.base_offset);
        out.put_i32(self.batch_length);
        out.put_i32(self.partition_leader_epoch);
        out.put_i8(MAGIC);
        out.put_u32(self.crc);
        out.put_i16(self.attributes);
        out.put_i32(self.last_offset_delta);
        out.put_i64(self.base_timestamp);
        out.put_i64(self.max_timestamp);
        out.put_i64(self.producer_id);
        out.put_i16(self.producer_epoch);
        out.put_i32(self.base_sequence);
        out.put_i32(self.records_count);
        bytes
    }

    /// Returns the batch's compression type.
    #[must_use]
    pub fn compression(&self) -> Compression {
        // `parse` rejects unknown IDs. A directly constructed header with one is treated as uncompressed.
        Compression::from_id(self.attributes & COMPRESSION_MASK).unwrap_or_default()
    }

    /// Whether the batch uses `CreateTime` or `LogAppendTime`.
    #[must_use]
    pub fn timestamp_type(&self) -> TimestampType {
        if self.has_flag(LOG_APPEND_TIME) { TimestampType::LogAppendTime } else { TimestampType::CreateTime }
    }

    /// Whether the batch belongs to a transaction (KIP-98).
    #[must_use]
    pub fn is_transactional(&self) -> bool {
        self.has_flag(TRANSACTIONAL)
    }

    /// Whether the batch holds control records, which consumers do not return to the application.
    #[must_use]
    pub fn is_control(&self) -> bool {
        self.has_flag(CONTROL)
    }

    /// Whether the base timestamp is a delete horizon (KIP-534).
    #[must_use]
    pub fn has_delete_horizon(&self) -> bool {
        self.has_flag(DELETE_HORIZON)
    }

    /// Returns the delete horizon in milliseconds, if set. After this time, the cleaner may remove the batch's tombstones and
    /// transaction markers.
    #[must_use]
    pub fn delete_horizon_ms(&self) -> Option<i64> {
        self.has_delete_horizon().then_some(self.base_timestamp)
    }

    /// Whether the batch has a producer ID.
    #[must_use]
    pub fn has_producer_id(&self) -> bool {
        self.producer_id > NO_PRODUCER_ID
    }

    /// Returns the batch's last offset, even if compaction has removed that record.
    #[must_use]
    pub fn last_offset(&self) -> i64 {
        self.base_offset + i64::from(self.last_offset_delta)
    }

    /// Returns the first offset after the batch.
    #[must_use]
    pub fn next_offset(&self) -> i64 {
        self.last_offset() + 1
    }

    /// Returns the sequence number at the last offset, or -1 if the batch has no sequence numbers.
    #[must_use]
    pub fn last_sequence(&self) -> i32 {
        if self.base_sequence == NO_SEQUENCE {
            return NO_SEQUENCE;
        }
        increment_sequence(self.base_sequence, self.last_offset_delta)
    }

    /// The batch's size in bytes, including the header.
    #[must_use]
    pub fn size_in_bytes(&self) -> u64 {
        (i64::from(self.batch_length) + LOG_OVERHEAD as i64) as u64
    }

    fn has_flag(&self, flag: i16) -> bool {
        self.attributes & flag != 0
    }
}
