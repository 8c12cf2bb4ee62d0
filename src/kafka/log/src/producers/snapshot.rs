//! Producer state snapshots (`ProducerStateManager.writeSnapshot`, `ProducerSnapshot.json`). A file has an i16 version, a u32
//! CRC-32C of the remaining bytes, and the entries.
//!
//! Snapshots avoid a scan of the whole log after loading or truncation. A file with a bad checksum is treated as missing. As in
//! Kafka, a snapshot stores only each producer's last batch.

use super::ProducerState;
use bytes::{Buf, BufMut};
use ottla_records::crc32c;

const VERSION: i16 = 1;
/// The position of the first byte that the checksum covers.
const ENTRIES_OFFSET: usize = 6;
const ENTRY_BYTES: usize = 46;

/// One producer's entry in a snapshot.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SnapshotEntry {
    /// The producer ID.
    pub producer_id: i64,
    /// The producer epoch.
    pub producer_epoch: i16,
    /// The sequence number of the producer's last record, or -1 if there is none.
    pub last_sequence: i32,
    /// The offset of the producer's last record, or -1 if there is none.
    pub last_offset: i64,
    /// The difference between the last and first offsets of the producer's last batch.
    pub offset_delta: i32,
    /// The timestamp of the producer's last batch or marker, in milliseconds.
    pub timestamp: i64,
    /// The coordinator epoch of the producer's last transaction marker, or -1 if there is none.
    pub coordinator_epoch: i32,
    /// The first offset of the producer's open transaction, or -1 if there is none.
    pub current_txn_first_offset: i64,
}

impl SnapshotEntry {
    fn from_state(state: &ProducerState) -> Self {
        let last = state.batches().last();
        Self {
            producer_id: state.producer_id,
            producer_epoch: state.producer_epoch,
            last_sequence: state.last_sequence(),
            last_offset: last.map_or(-1, |batch| batch.last_offset),
            offset_delta: last.map_or(0, |batch| batch.offset_delta),
            timestamp: state.last_timestamp,
            coordinator_epoch: state.coordinator_epoch,
            current_txn_first_offset: state.current_txn_first_offset.unwrap_or(-1),
        }
    }

    fn read(mut input: &[u8]) -> Self {
        Self {
            producer_id: input.get_i64(),
            producer_epoch: input.get_i16(),
            last_sequence: input.get_i32(),
            last_offset: input.get_i64(),
            offset_delta: input.get_i32(),
            timestamp: input.get_i64(),
            coordinator_epoch: input.get_i32(),
            current_txn_first_offset: input.get_i64(),
        }
    }

    fn write(&self, out: &mut Vec<u8>) {
        out.put_i64(self.producer_id);
        out.put_i16(self.producer_epoch);
        out.put_i32(self.last_sequence);
        out.put_i64(self.last_offset);
        out.put_i32(self.offset_delta);
        out.put_i64(self.timestamp);
        out.put_i32(self.coordinator_epoch);
        out.put_i64(self.current_txn_first_offset);
    }
}

/// Encodes a snapshot file.
pub(super) fn encode<'a>(producers: impl ExactSizeIterator<Item = &'a ProducerState>) -> Vec<u8> {
    let mut bytes = vec![0; ENTRIES_OFFSET];
    bytes.put_i32(i32::try_from(producers.len()).unwrap_or(i32::MAX));
    producers.take(i32::MAX as usize).for_each(|state| SnapshotEntry::from_state(state).write(&mut bytes));
    let crc = crc32c(&bytes[ENTRIES_OFFSET..]);
    bytes[..2].copy_from_slice(&VERSION.to_be_bytes());
    bytes[2..ENTRIES_OFFSET].copy_from_slice(&crc.to_be_bytes());
    bytes
}

/// Parses a `.snapshot` file (`ProducerStateManager.readSnapshot`). Returns `None` if it is corrupt.
#[must_use]
pub fn read_producer_snapshot(mut bytes: &[u8]) -> Option<Vec<SnapshotEntry>> {
    if bytes.len() < ENTRIES_OFFSET + 4 || bytes.get_i16() != VERSION || bytes.get_u32() != crc32c(bytes) {
        return None;
    }
    let count = usize::try_from(bytes.get_i32()).ok()?;
    let (entries, rest) = bytes.as_chunks::<ENTRY_BYTES>();
    let is_complete = entries.len() == count && rest.is_empty();
    is_complete.then(|| entries.iter().map(|entry| SnapshotEntry::read(entry)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn round_trips_and_detects_corruption() {
        let mut state = ProducerState::new(7);
        (state.producer_epoch, state.coordinator_epoch, state.current_txn_first_offset) = (2, 5, Some(40));
        let bytes = encode([&state, &ProducerState::new(9)].into_iter());
        assert_eq!((bytes.len(), &bytes[..2], &bytes[6..10]), (10 + 2 * 46, &[0, 1][..], &[0, 0, 0, 2][..]));
        let entries = read_producer_snapshot(&bytes).unwrap();
        assert_eq!(entries, [SnapshotEntry::from_state(&state), SnapshotEntry::from_state(&ProducerState::new(9))]);
        assert_eq!((entries[0].current_txn_first_offset, entries[1].current_txn_first_offset), (40, -1));
        for position in 0..bytes.len() {
            let mut corrupted = bytes.clone();
            corrupted[position] ^= 1;
            assert_eq!(read_producer_snapshot(&corrupted), None, "byte {position}");
            assert_eq!(read_producer_snapshot(&bytes[..position]), None, "cut at {position}");
        }
    }
}
