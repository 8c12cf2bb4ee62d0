//! Tracks transactions during compaction to decide which batches can be discarded (`CleanedTransactionMetadata`).
//!
//! Used both when building the offset map and when copying segments. A marker is discarded only after all batches of its
//! transaction have been removed.

use crate::AbortedTransaction;
use crate::segment::end_transaction_marker;
use ottla_collections::{OrderedMap, OrderedSet, StableSort};
use ottla_records::Batch;
use std::collections::VecDeque;

/// Whether transaction state allows a batch to be discarded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum BatchStatus {
    /// The batch is subject to normal compaction.
    Needed,
    /// The batch belongs to an aborted transaction, or is the marker of a transaction with no remaining batches.
    Discardable,
}

/// The state of the transactions seen so far in a pass over the log.
#[derive(Debug, Default)]
pub(super) struct CleanedTransactions {
    /// Aborted transactions that the pass has not reached, sorted by first offset.
    pending_aborted: VecDeque<AbortedTransaction>,
    /// Ongoing aborted transactions by producer ID, each with a flag for whether one of its batches was seen.
    aborted: OrderedMap<i64, (AbortedTransaction, bool)>,
    /// The IDs of producers with a batch in an ongoing transaction that was not aborted.
    committed: OrderedSet<i64>,
    /// Aborted transactions that still had a batch. They stay in the transaction index for consumers.
    retained: Vec<AbortedTransaction>,
}

impl CleanedTransactions {
    /// Adds the aborted transactions of the next range to be read.
    pub(super) fn add_aborted_transactions(&mut self, transactions: impl Iterator<Item = AbortedTransaction>) {
        let pending_offsets: OrderedSet<i64> = self.pending_aborted.iter().map(|txn| txn.first_offset).collect();
        self.pending_aborted.extend(transactions.filter(|txn| !pending_offsets.contains(&txn.first_offset)));
        self.pending_aborted.make_contiguous().stable_sort_by_key(|txn| txn.first_offset);
    }

    /// Classifies a batch. Batches must be passed in offset order.
    pub(super) fn on_batch(&mut self, batch: &Batch) -> BatchStatus {
        let header = &batch.header;
        while let Some(next) = self.pending_aborted.front().filter(|txn| txn.first_offset <= header.last_offset()) {
            self.aborted.entry(next.producer_id).or_insert((*next, false));
            self.pending_aborted.pop_front();
        }
        if header.is_control() { self.on_control_batch(batch) } else { self.on_data_batch(batch) }
    }

    fn on_data_batch(&mut self, batch: &Batch) -> BatchStatus {
        if !batch.header.is_transactional() {
            return BatchStatus::Needed;
        }
        if let Some((_, seen)) = self.aborted.get_mut(&batch.header.producer_id) {
            *seen = true;
            return BatchStatus::Discardable;
        }
        self.committed.insert(batch.header.producer_id);
        BatchStatus::Needed
    }

    fn on_control_batch(&mut self, batch: &Batch) -> BatchStatus {
        if batch.header.records_count == 0 {
            // An earlier round already removed the marker record.
            return BatchStatus::Discardable;
        }
        let id = batch.header.producer_id;
        match end_transaction_marker(batch) {
            Some(marker) if marker.committed => {
                if self.committed.remove(&id) {
                    BatchStatus::Needed
                } else {
                    BatchStatus::Discardable
                }
            }
            Some(_) => match self.aborted.remove(&id) {
                Some((transaction, true)) => {
                    self.retained.push(transaction);
                    BatchStatus::Needed
                }
                _ => BatchStatus::Discardable,
            },
            None => BatchStatus::Needed,
        }
    }

    /// Takes the aborted transactions that ended since the last call and must stay in the transaction index.
    pub(super) fn take_retained(&mut self) -> Vec<AbortedTransaction> {
        std::mem::take(&mut self.retained)
    }
}
