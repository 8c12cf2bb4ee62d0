//! The state of one producer on a partition (`ProducerStateEntry`): its epoch and its last five batches.
//!
//! All retained batches belong to the current epoch.

use super::SnapshotEntry;
use ottla_records::{BatchHeader, NO_PRODUCER_EPOCH, NO_SEQUENCE, NO_TIMESTAMP, decrement_sequence};

/// The number of batches retained per producer, which equals an idempotent producer's limit on in-flight requests
/// (`NUM_BATCHES_TO_RETAIN`).
const BATCHES_TO_RETAIN: usize = 5;

/// Metadata of an appended batch, used to detect duplicates (`BatchMetadata`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BatchMetadata {
    /// The sequence number of the batch's last record.
    pub last_sequence: i32,
    /// The offset of the batch's last record.
    pub last_offset: i64,
    /// The difference between the batch's last and first offsets.
    pub offset_delta: i32,
    /// The batch's maximum timestamp in milliseconds.
    pub timestamp: i64,
}

impl BatchMetadata {
    /// The sequence number of the batch's first record.
    #[must_use]
    pub fn first_sequence(&self) -> i32 {
        decrement_sequence(self.last_sequence, self.offset_delta)
    }

    /// The offset of the batch's first record.
    #[must_use]
    pub fn first_offset(&self) -> i64 {
        self.last_offset - i64::from(self.offset_delta)
    }
}

/// The state of one producer on a partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProducerState {
    /// The producer ID.
    pub producer_id: i64,
    /// The latest producer epoch, or -1 before the first batch.
    pub producer_epoch: i16,
    /// Epoch of the transaction coordinator that wrote the last marker, -1 for none.
    pub coordinator_epoch: i32,
    /// The timestamp of the producer's last batch or marker in milliseconds, or -1 if there is none.
    pub last_timestamp: i64,
    /// The first offset of the producer's open transaction, if any.
    pub current_txn_first_offset: Option<i64>,
    /// An upper bound on the last offset of the producer's latest batch or marker.
    last_touched_offset: i64,
    batches: Vec<BatchMetadata>,
}

impl ProducerState {
    pub(crate) fn new(producer_id: i64) -> Self {
        Self {
            producer_id,
            producer_epoch: NO_PRODUCER_EPOCH,
            coordinator_epoch: -1,
            last_timestamp: NO_TIMESTAMP,
            current_txn_first_offset: None,
            last_touched_offset: -1,
            batches: Vec::new(),
        }
    }

    /// Restores the state from a snapshot taken at `offset` (`ProducerStateManager.readSnapshot`).
    pub(crate) fn from_snapshot(entry: &SnapshotEntry, offset: i64) -> Self {
        let batch = BatchMetadata {
            last_sequence: entry.last_sequence,
            last_offset: entry.last_offset,
            offset_delta: entry.offset_delta,
            timestamp: entry.timestamp,
        };
        Self {
            producer_id: entry.producer_id,
            producer_epoch: entry.producer_epoch,
            coordinator_epoch: entry.coordinator_epoch,
            last_timestamp: entry.timestamp,
            current_txn_first_offset: Some(entry.current_txn_first_offset).filter(|offset| *offset >= 0),
            // Snapshots do not store this offset, so assume the latest possible one.
            last_touched_offset: offset - 1,
            batches: if entry.last_offset >= 0 { vec![batch] } else { Vec::new() },
        }
    }

    /// The last batches of the current epoch, at most five, oldest first.
    #[must_use]
    pub fn batches(&self) -> &[BatchMetadata] {
        &self.batches
    }

    /// Sequence of the last record, or -1 if there is none in this epoch.
    #[must_use]
    pub fn last_sequence(&self) -> i32 {
        self.batches.last().map_or(NO_SEQUENCE, |batch| batch.last_sequence)
    }

    /// Finds the retained batch that `header` duplicates (`findDuplicateBatch`).
    #[must_use]
    pub fn find_duplicate(&self, header: &BatchHeader) -> Option<BatchMetadata> {
        let (first, last) = (header.base_sequence, header.last_sequence());
        let has_same_sequences =
            |batch: &&BatchMetadata| batch.first_sequence() == first && batch.last_sequence == last;
        let same_epoch = header.producer_epoch == self.producer_epoch;
        self.batches.iter().find(has_same_sequences).filter(|_| same_epoch).copied()
    }

    pub(crate) fn last_touched_offset(&self) -> i64 {
        self.last_touched_offset
    }

    pub(crate) fn add_batch(&mut self, header: &BatchHeader) {
        self.update_epoch(header.producer_epoch);
        if self.batches.len() == BATCHES_TO_RETAIN {
            self.batches.remove(0);
        }
        self.batches.push(BatchMetadata {
            last_sequence: header.last_sequence(),
            last_offset: header.last_offset(),
            offset_delta: header.last_offset_delta,
            timestamp: header.max_timestamp,
        });
        self.last_timestamp = header.max_timestamp;
        self.last_touched_offset = header.last_offset();
    }

    /// Records the marker that ends the producer's transaction.
    pub(crate) fn add_marker(&mut self, header: &BatchHeader, coordinator_epoch: i32) {
        self.update_epoch(header.producer_epoch);
        self.coordinator_epoch = coordinator_epoch;
        self.current_txn_first_offset = None;
        self.last_timestamp = header.max_timestamp;
        self.last_touched_offset = header.last_offset();
    }

    /// Sets the epoch. A change clears the retained batches, because duplicates are only detected within an epoch.
    fn update_epoch(&mut self, producer_epoch: i16) {
        if self.producer_epoch != producer_epoch {
            self.batches.clear();
            self.producer_epoch = producer_epoch;
        }
    }
}
