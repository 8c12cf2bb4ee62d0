//! Verification that a partition was added to a transaction (`VerificationGuard`, `VerificationStateEntry`, KIP-890).
//!
//! The leader checks with the transaction coordinator before a transaction's first append. A guard is valid for one
//! transaction: any append for the producer, whether records or a marker, invalidates it.

use super::{ProducerState, ProducerStateManager};
use crate::LogError;
use ottla_collections::OrderedMap;
use ottla_records::BatchHeader;

/// Identifies one verification with the transaction coordinator.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct VerificationGuard(u64);

/// Whether transactional batches must be verified with the transaction coordinator.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verification {
    /// No verification, for example because `transaction.partition.verification.enable` is off or the batches come from
    /// replication.
    Off,
    /// Verification is required. Holds the guard, or `None` if no verification was started.
    Needed(Option<VerificationGuard>),
}

/// The pending verification of one producer.
#[derive(Debug, Clone, Copy)]
struct Entry {
    guard: VerificationGuard,
    /// The lowest sequence number seen since verification started.
    lowest_sequence: i32,
    producer_epoch: i16,
    /// Whether the epoch is bumped after each transaction (`transaction.version` 2).
    bumps_epoch: bool,
    started_ms: i64,
}

/// Pending verifications by producer ID.
#[derive(Debug, Clone, Default)]
pub(crate) struct Verifications {
    entries: OrderedMap<i64, Entry>,
    last_guard_id: u64,
}

/// The first batch of a producer in a transaction.
#[derive(Debug, Clone, Copy)]
pub struct FirstBatch {
    /// The producer ID.
    pub producer_id: i64,
    /// The producer epoch.
    pub producer_epoch: i16,
    /// The sequence of the first record.
    pub base_sequence: i32,
    /// Whether the epoch is bumped after each transaction (`transaction.version` 2).
    pub bumps_epoch: bool,
}

impl Verifications {
    /// Starts a verification or updates the pending one (`maybeCreateVerificationStateEntry`).
    pub(crate) fn begin(&mut self, batch: FirstBatch, wall_ms: i64) -> VerificationGuard {
        let FirstBatch { producer_id, producer_epoch, base_sequence, bumps_epoch } = batch;
        let last_guard_id = &mut self.last_guard_id;
        let entry = self.entries.entry(producer_id).or_insert_with(|| {
            *last_guard_id += 1;
            let guard = VerificationGuard(*last_guard_id);
            Entry { guard, lowest_sequence: base_sequence, producer_epoch, bumps_epoch, started_ms: wall_ms }
        });
        if producer_epoch > entry.producer_epoch {
            (entry.producer_epoch, entry.lowest_sequence) = (producer_epoch, base_sequence);
        } else if producer_epoch == entry.producer_epoch {
            entry.lowest_sequence = entry.lowest_sequence.min(base_sequence);
        }
        entry.guard
    }

    /// Clears the producer's verification after an append.
    pub(crate) fn clear(&mut self, producer_id: i64) {
        self.entries.remove(&producer_id);
    }

    pub(crate) fn remove_expired(&mut self, wall_ms: i64, expiration_ms: i64) {
        self.entries.retain(|_, entry| wall_ms.saturating_sub(entry.started_ms) < expiration_ms);
    }
}

/// An append's guard and the pending verifications to check it against.
#[derive(Debug, Clone, Copy)]
pub(crate) struct VerificationCheck<'a> {
    pub(crate) verifications: &'a Verifications,
    pub(crate) guard: Option<VerificationGuard>,
}

impl VerificationCheck<'_> {
    /// Checks that a transactional data batch has a valid guard or belongs to an ongoing transaction.
    pub(crate) fn check(&self, producers: &ProducerStateManager, header: &BatchHeader) -> Result<(), LogError> {
        if !header.is_transactional() || header.is_control() {
            return Ok(());
        }
        let pending = self.verifications.entries.get(&header.producer_id);
        let verified = self.guard.is_some() && pending.map(|entry| entry.guard) == self.guard;
        if verified || producers.is_in_transaction(header.producer_id, header.producer_epoch) {
            return Ok(());
        }
        Err(LogError::InvalidTxnState("Record was not part of an ongoing transaction".to_owned()))
    }

    /// Rejects a batch if an earlier batch of the transaction has not been appended yet (`ProducerAppendInfo.checkSequence`).
    pub(crate) fn check_sequence(
        &self,
        producer: Option<&ProducerState>,
        header: &BatchHeader,
        partition: &str,
    ) -> Result<(), LogError> {
        let Some(entry) = self.verifications.entries.get(&header.producer_id) else { return Ok(()) };
        let (id, offset, first) = (header.producer_id, header.base_offset, header.base_sequence);
        if entry.bumps_epoch && first != 0 && producer.is_none_or(|state| state.batches().is_empty()) {
            return Err(LogError::OutOfOrderSequence(format!(
                "Invalid sequence number for producer {id} at offset {offset} in partition {partition}: {first} (incoming \
                 seq. number). Expected sequence 0 for transactions v2 idempotent producer with no existing state."
            )));
        }
        if first > entry.lowest_sequence {
            return Err(LogError::OutOfOrderSequence(format!(
                "Out of order sequence number for producer {id} at offset {offset} in partition {partition}: {first} \
                 (incoming seq. number), {} (earliest seen sequence)",
                entry.lowest_sequence
            )));
        }
        Ok(())
    }
}
