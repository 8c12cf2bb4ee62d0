//! Sets the header fields that the leader assigns on append: base offset, leader epoch, timestamp type and log append time.
//!
//! The producer's records are not modified.

use bytes::{Bytes, BytesMut};

use crate::builder::write_crc;
use crate::header::{ATTRIBUTES_OFFSET, BATCH_OVERHEAD, LOG_APPEND_TIME, LOG_OVERHEAD, MAX_TIMESTAMP_OFFSET};

/// Sets a batch's base offset and leader epoch, which the checksum does not cover. Copies the bytes only if they are shared.
/// Panics if `batch` is shorter than a header, so parse it first.
#[must_use]
pub fn stamp(batch: Bytes, base_offset: i64, leader_epoch: i32) -> Bytes {
    let mut bytes = writable(batch);
    bytes[..8].copy_from_slice(&base_offset.to_be_bytes());
    bytes[LOG_OVERHEAD..16].copy_from_slice(&leader_epoch.to_be_bytes());
    bytes.freeze()
}

/// Switches a batch to `LogAppendTime` with `max_timestamp` in milliseconds, and recomputes the checksum
/// (`DefaultRecordBatch.setMaxTimestamp`). Panics if `batch` is shorter than a header, so parse it first.
#[must_use]
pub fn set_log_append_time(batch: Bytes, max_timestamp: i64) -> Bytes {
    let mut bytes = writable(batch);
    // The attributes' low byte holds the flag.
    bytes[ATTRIBUTES_OFFSET + 1] |= LOG_APPEND_TIME as u8;
    bytes[MAX_TIMESTAMP_OFFSET..MAX_TIMESTAMP_OFFSET + 8].copy_from_slice(&max_timestamp.to_be_bytes());
    write_crc(&mut bytes);
    bytes.freeze()
}

/// Switches a batch to `CreateTime`, so that its records have the producer's timestamps, and recomputes the checksum. Panics if
/// `batch` is shorter than a header, so parse it first.
#[must_use]
pub fn set_create_time(batch: Bytes) -> Bytes {
    let mut bytes = writable(batch);
    bytes[ATTRIBUTES_OFFSET + 1] &= !(LOG_APPEND_TIME as u8);
    write_crc(&mut bytes);
    bytes.freeze()
}

fn writable(batch: Bytes) -> BytesMut {
    assert!(batch.len() >= BATCH_OVERHEAD, "the batch is shorter than a header");
    batch.try_into_mut().unwrap_or_else(|shared| BytesMut::from(&shared[..]))
}
