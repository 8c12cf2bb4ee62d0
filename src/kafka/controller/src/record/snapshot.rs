//! The metadata snapshot file format (KIP-630, `RecordsSnapshotWriter`): a header, the image's records and a footer.
//!
//! Reading succeeds only if the header and footer are present and every checksum is valid.

use super::batch::{BatchContent, read_batch, records_batch};
use super::{MetadataRecord, MetadataRecordError};
use bytes::{BufMut, Bytes, BytesMut};
use ottla_records::{BatchBuilder, Batches, Compression, ControlType, RecordError, TimestampType};

/// The maximum number of records in a snapshot batch (`RaftSnapshotWriter.batchSize`).
const RECORDS_PER_BATCH: usize = 1024;

/// The contents of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapshotContent {
    /// The timestamp of the last log record covered, in Unix milliseconds.
    pub last_contained_ms: i64,
    /// The records that rebuild the image.
    pub records: Vec<MetadataRecord>,
}

/// Encodes a snapshot whose last record was written in `epoch`. `now_ms` is in Unix milliseconds.
pub fn write_snapshot(content: &SnapshotContent, epoch: i32, now_ms: i64) -> Bytes {
    let mut file = BytesMut::new();
    let mut header = Vec::new();
    header.put_i16(0);
    header.put_i64(content.last_contained_ms);
    header.put_u8(0);
    file.put(control_batch(ControlType::SnapshotHeader, &header, 0, epoch, now_ms));
    let mut offset = 1;
    for records in content.records.chunks(RECORDS_PER_BATCH) {
        file.put(records_batch(records, offset, epoch, now_ms));
        offset += records.len() as i64;
    }
    file.put(control_batch(ControlType::SnapshotFooter, &[0, 0, 0], offset, epoch, now_ms));
    file.freeze()
}

fn control_batch(kind: ControlType, value: &[u8], offset: i64, epoch: i32, now_ms: i64) -> Bytes {
    let mut builder = BatchBuilder::new(Compression::None, None, TimestampType::CreateTime);
    builder.set_control(true);
    builder.append(now_ms, Some(&kind.key()), Some(value), &[]);
    builder.build(offset, epoch)
}

/// Reads a snapshot.
///
/// # Errors
/// The snapshot is incomplete or corrupt, or has an unknown record type or version.
pub fn read_snapshot(file: Bytes) -> Result<SnapshotContent, MetadataRecordError> {
    let mut content = SnapshotContent { last_contained_ms: -1, records: Vec::new() };
    let (mut offset, mut has_header, mut has_footer) = (0, false, false);
    for batch in Batches::strict(file) {
        let batch = batch?;
        batch.verify_crc()?;
        if has_footer || batch.header.base_offset != offset {
            return Err(MetadataRecordError::Snapshot("batches do not follow each other"));
        }
        offset = batch.header.next_offset();
        match read_batch(&batch)? {
            BatchContent::SnapshotHeader(last_contained_ms) if !has_header => {
                content.last_contained_ms = last_contained_ms;
                has_header = true;
            }
            BatchContent::Records(records) if has_header => {
                content.records.extend(records.into_iter().map(|(_, record)| record));
            }
            BatchContent::SnapshotFooter if has_header => has_footer = true,
            // Skip other control records, such as the KRaft version and voter set, which a static quorum does not use.
            BatchContent::OtherControl if has_header => {}
            _ => return Err(MetadataRecordError::Snapshot("a batch where it does not belong")),
        }
    }
    if has_footer { Ok(content) } else { Err(MetadataRecordError::Snapshot("no footer")) }
}

/// Reads the timestamp from a snapshot header record.
pub(super) fn read_header(value: &[u8]) -> Result<i64, MetadataRecordError> {
    let bytes = value.get(2..10).and_then(|bytes| bytes.try_into().ok());
    bytes
        .map(i64::from_be_bytes)
        .ok_or(MetadataRecordError::Batch(RecordError::Truncated { needed: 10, available: value.len() as u64 }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn snapshots_round_trip_and_corruption_is_detected() {
        let records = vec![MetadataRecord::EndTransaction; 3000];
        let content = SnapshotContent { last_contained_ms: 77, records };
        let file = write_snapshot(&content, 4, 99);
        assert_eq!(read_snapshot(file.clone()), Ok(content));
        for cut in [0, 1, 60, 90, file.len() / 2, file.len() - 1] {
            assert!(read_snapshot(file.slice(..cut)).is_err(), "cut at {cut}");
        }
        let mut damaged = file.to_vec();
        damaged[200] ^= 1;
        assert!(read_snapshot(damaged.into()).is_err());
        assert!(read_snapshot([&file[..], &file[..]].concat().into()).is_err());
    }
}
