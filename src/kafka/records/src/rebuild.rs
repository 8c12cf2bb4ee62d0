//! Rebuilds a batch from the records that the log cleaner retains (`MemoryRecords.filterTo`).
//!
//! The base offset, last offset, producer state, and transactional and control flags are always preserved.

use bytes::Bytes;

use crate::builder::assemble;
use crate::header::{COMPRESSION_MASK, DELETE_HORIZON};
use crate::{BatchBuilder, BatchHeader, NO_TIMESTAMP, Record};

/// Rebuilds a batch with only the `retained` records and the same codec. `level` applies to gzip.
///
/// Sets the delete horizon to `delete_horizon_ms` if given, and otherwise keeps the existing one (KIP-534). With no records,
/// returns an empty batch that preserves the producer's last sequence, but has no compression or delete horizon.
#[must_use]
pub fn retain_records(
    header: &BatchHeader,
    retained: &[Record],
    delete_horizon_ms: Option<i64>,
    level: Option<i32>,
) -> Bytes {
    if retained.is_empty() {
        return empty_batch(header);
    }
    let mut builder = BatchBuilder::like(header, level);
    if let Some(horizon_ms) = delete_horizon_ms.or(header.delete_horizon_ms()) {
        builder.set_delete_horizon_ms(horizon_ms);
    }
    builder.build_with_offsets(header.base_offset, header.last_offset(), header.partition_leader_epoch, retained)
}

/// Builds a batch with a header and no records (`DefaultRecordBatch.writeEmptyHeader`).
fn empty_batch(header: &BatchHeader) -> Bytes {
    let attributes = header.attributes & !(COMPRESSION_MASK | DELETE_HORIZON);
    assemble(BatchHeader { attributes, base_timestamp: NO_TIMESTAMP, records_count: 0, ..*header }, &[])
}
