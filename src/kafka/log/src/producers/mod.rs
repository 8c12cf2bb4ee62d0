//! A partition's state for idempotent and transactional producers (`ProducerStateManager`, KIP-98).
//!
//! Appends use it to detect duplicates, sequence gaps and fenced producers. Reads use it for the last stable offset and aborted
//! transactions. The state is derived from the log's batches, and is rebuilt after loading and truncation.

pub(crate) mod aborted_index;
mod append;
mod snapshot;
mod state;
mod verification;

pub use aborted_index::read_transaction_index;
pub(crate) use append::{AppendValidator, PreparedAppend, ProducerUpdates};
pub use snapshot::{SnapshotEntry, read_producer_snapshot};
pub use state::{BatchMetadata, ProducerState};
pub use verification::{FirstBatch, Verification, VerificationGuard};
pub(crate) use verification::{VerificationCheck, Verifications};

use ottla_collections::OrderedMap;
use std::sync::Arc;

/// An aborted transaction, whose records `read_committed` consumers skip (`AbortedTxn`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AbortedTransaction {
    /// The producer ID.
    pub producer_id: i64,
    /// The offset of the transaction's first record.
    pub first_offset: i64,
    /// The offset of the abort marker.
    pub last_offset: i64,
    /// The last stable offset at the time of the abort.
    pub last_stable_offset: i64,
}

/// A transaction whose marker has been written (`CompletedTxn`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct CompletedTransaction {
    pub(crate) producer_id: i64,
    pub(crate) first_offset: i64,
    pub(crate) last_offset: i64,
    pub(crate) aborted: bool,
}

/// The producer state of one partition. Clones share their data until it is modified.
#[derive(Debug, Clone, Default)]
pub struct ProducerStateManager {
    producers: Arc<OrderedMap<i64, ProducerState>>,
    /// First offset of each open transaction, with its producer.
    ongoing: Arc<OrderedMap<i64, i64>>,
    /// First and last offset of transactions whose marker is not below the high watermark yet.
    unreplicated: Arc<OrderedMap<i64, i64>>,
    aborted: Arc<Vec<AbortedTransaction>>,
}

impl ProducerStateManager {
    /// Returns the state of a producer, if it is known.
    #[must_use]
    pub fn get(&self, producer_id: i64) -> Option<&ProducerState> {
        self.producers.get(&producer_id)
    }

    /// Whether a producer has an open transaction on this partition in the given epoch (`hasOngoingTransaction`).
    #[must_use]
    pub fn is_in_transaction(&self, producer_id: i64, producer_epoch: i16) -> bool {
        let open = |state: &&ProducerState| state.current_txn_first_offset.is_some();
        self.get(producer_id).filter(open).is_some_and(|state| state.producer_epoch == producer_epoch)
    }

    /// All producers, by id (DescribeProducers).
    pub fn producers(&self) -> impl Iterator<Item = &ProducerState> {
        self.producers.values()
    }

    /// The first offset of the oldest transaction that is open or whose marker is not replicated yet (`firstUnstableOffset`).
    #[must_use]
    pub fn first_unstable_offset(&self) -> Option<i64> {
        let oldest = [self.ongoing.first_key_value(), self.unreplicated.first_key_value()];
        oldest.into_iter().flatten().map(|(first_offset, _)| *first_offset).min()
    }

    /// The aborted transactions that overlap `offset..upper_bound` (`TransactionIndex.collectAbortedTxns`).
    pub fn aborted_transactions(&self, offset: i64, upper_bound: i64) -> impl Iterator<Item = AbortedTransaction> {
        let overlaps = move |txn: &&AbortedTransaction| txn.last_offset >= offset && txn.first_offset < upper_bound;
        self.aborted.iter().filter(overlaps).copied()
    }

    /// Marks transactions whose marker is below the high watermark as stable (`onHighWatermarkUpdated`).
    pub(crate) fn on_high_watermark(&mut self, high_watermark: i64) {
        if self.unreplicated.values().any(|last_offset| *last_offset < high_watermark) {
            Arc::make_mut(&mut self.unreplicated).retain(|_, last_offset| *last_offset >= high_watermark);
        }
    }

    /// Removes transactions that ended before the log start offset.
    pub(crate) fn on_log_start(&mut self, log_start_offset: i64) {
        self.on_high_watermark(log_start_offset);
        if self.aborted.iter().any(|txn| txn.last_offset < log_start_offset) {
            Arc::make_mut(&mut self.aborted).retain(|txn| txn.last_offset >= log_start_offset);
        }
    }

    /// Removes producers that have no open transaction and have been idle for `expiration_ms` (`removeExpiredProducers`,
    /// `producer.id.expiration.ms`). Returns how many were removed.
    pub fn remove_expired(&mut self, wall_ms: i64, expiration_ms: i64) -> u64 {
        let expired = |state: &ProducerState| {
            state.current_txn_first_offset.is_none() && wall_ms.saturating_sub(state.last_timestamp) >= expiration_ms
        };
        let count = self.producers.values().filter(|state| expired(state)).count() as u64;
        if count > 0 {
            Arc::make_mut(&mut self.producers).retain(|_, state| !expired(state));
        }
        count
    }

    /// Removes the aborted transactions that ended in the compacted range `range`, except those in `retained` (the cleaned segment's
    /// `TransactionIndex`).
    pub(crate) fn retain_aborted(&mut self, range: std::ops::Range<i64>, retained: &[AbortedTransaction]) {
        let should_remove = |txn: &AbortedTransaction| range.contains(&txn.last_offset) && !retained.contains(txn);
        if self.aborted.iter().any(should_remove) {
            Arc::make_mut(&mut self.aborted).retain(|txn| !should_remove(txn));
        }
    }

    /// All aborted transactions that are known, in the order of their markers.
    pub(crate) fn all_aborted(&self) -> &[AbortedTransaction] {
        &self.aborted
    }

    /// Encodes a producer state snapshot.
    pub(crate) fn snapshot(&self) -> Vec<u8> {
        snapshot::encode(self.producers.values())
    }

    /// Restores the state from a snapshot at `offset` and the transactions aborted before it.
    pub(crate) fn from_snapshot(entries: &[SnapshotEntry], offset: i64, aborted: Vec<AbortedTransaction>) -> Self {
        let states = entries.iter().map(|entry| (entry.producer_id, ProducerState::from_snapshot(entry, offset)));
        let open = entries.iter().filter(|entry| entry.current_txn_first_offset >= 0);
        Self {
            producers: Arc::new(states.collect()),
            ongoing: Arc::new(open.map(|entry| (entry.current_txn_first_offset, entry.producer_id)).collect()),
            unreplicated: Arc::default(),
            aborted: Arc::new(aborted),
        }
    }

    /// Whether all tracked batches and markers are below `offset`, so that truncating to it does not affect the state.
    pub(crate) fn ends_before(&self, offset: i64) -> bool {
        let below = |last_offset: i64| last_offset < offset;
        let producers = self.producers.values().all(|state| below(state.last_touched_offset()));
        producers && self.aborted.iter().all(|txn| below(txn.last_offset))
    }
}
