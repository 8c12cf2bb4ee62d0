//! The producer ID, epoch and sequence numbers of an idempotent or transactional producer (Kafka's `TxnPartitionMap` and part
//! of `TransactionManager`). A partition's batches have consecutive sequence numbers in send order.

use super::batch::{BatchId, ProducerBatch};
use crate::TopicPartition;
use ottla_collections::OrderedMap;
use ottla_records::{decrement_sequence, increment_sequence};
use ottla_wire::ErrorCode;
use std::collections::BTreeSet;

type Batches = OrderedMap<BatchId, ProducerBatch>;

/// The sequence state of one partition.
#[derive(Clone, Debug)]
struct PartitionEntry {
    producer: (i64, i16),
    next_sequence: i32,
    last_acked: i32,
    /// The last acknowledged offset, or -1.
    last_acked_offset: i64,
    /// The incomplete batches that have a sequence number, in sequence order.
    in_flight: Vec<BatchId>,
}

impl PartitionEntry {
    fn new(producer: (i64, i16)) -> PartitionEntry {
        PartitionEntry { producer, next_sequence: 0, last_acked: -1, last_acked_offset: -1, in_flight: Vec::new() }
    }

    fn is_next(&self, sequence: i32) -> bool {
        sequence == increment_sequence(self.last_acked, 1)
    }
}

/// The state of an idempotent producer.
#[derive(Clone, Debug, Default)]
pub(crate) struct IdempotenceState {
    /// The producer ID and epoch, once assigned.
    pub(crate) producer: Option<(i64, i16)>,
    /// Whether the producer is transactional, in which case only the coordinator bumps its epoch.
    is_transactional: bool,
    partitions: OrderedMap<TopicPartition, PartitionEntry>,
    to_rewrite: BTreeSet<TopicPartition>,
    /// Partitions with an expired batch that may or may not have been written, and the sequence number after that batch.
    unresolved: OrderedMap<TopicPartition, i32>,
}

impl IdempotenceState {
    pub(crate) fn new(is_transactional: bool) -> IdempotenceState {
        IdempotenceState { is_transactional, ..IdempotenceState::default() }
    }

    /// Whether the first batch in a queue must wait for a producer ID, for batches of an older epoch, for an unresolved
    /// sequence, or for the retry of an earlier batch.
    pub(crate) fn should_stop_drain(&self, batch_id: BatchId, batch: &ProducerBatch) -> bool {
        let Some(producer) = self.producer else { return true };
        let entry = self.partitions.get(&batch.partition);
        let in_flight = entry.filter(|entry| !entry.in_flight.is_empty());
        if batch.producer.is_none() {
            return self.unresolved.contains_key(&batch.partition) || in_flight.is_some_and(|e| e.producer != producer);
        }
        in_flight.is_some_and(|entry| entry.in_flight.first() != Some(&batch_id))
    }

    /// Assigns a sequence number to a batch on its first send.
    pub(crate) fn assign(&mut self, batch_id: BatchId, batch: &mut ProducerBatch) {
        let Some(producer) = self.producer.filter(|_| batch.producer.is_none()) else { return };
        let entry = self.partitions.entry(batch.partition.clone()).or_insert_with(|| PartitionEntry::new(producer));
        if entry.in_flight.is_empty() && entry.producer != producer {
            *entry = PartitionEntry::new(producer);
        }
        batch.producer = Some((entry.producer.0, entry.producer.1, entry.next_sequence));
        entry.next_sequence = increment_sequence(entry.next_sequence, batch.count());
        entry.in_flight.push(batch_id);
    }

    /// Records an acknowledged batch. `base_offset` is negative if unknown.
    pub(crate) fn on_batch_completed(&mut self, batch_id: BatchId, batch: &ProducerBatch, base_offset: i64) {
        let Some(entry) = self.partitions.get_mut(&batch.partition) else { return };
        if let (Some((id, epoch, _)), Some(next)) = (batch.producer, batch.next_sequence())
            && (id, epoch) == entry.producer
        {
            entry.last_acked = entry.last_acked.max(decrement_sequence(next, 1));
        }
        if base_offset >= 0 {
            let last_offset = base_offset.saturating_add(i64::from(batch.count()) - 1);
            entry.last_acked_offset = entry.last_acked_offset.max(last_offset);
        }
        entry.in_flight.retain(|id| *id != batch_id);
    }

    /// Records a failed batch. `adjust` means that the batch was not written and left a sequence gap. A transactional producer
    /// then reuses its sequence numbers, and an idempotent producer bumps its epoch.
    pub(crate) fn on_batch_failed(
        &mut self,
        batch_id: BatchId,
        batch: &ProducerBatch,
        adjust: bool,
        batches: &mut Batches,
    ) {
        self.remove_in_flight(batch_id, batch);
        match self.is_transactional {
            _ if !adjust || batch.producer.is_none() => {}
            true => self.adjust_sequences(batch, batches),
            false => self.request_epoch_bump_for(batch.partition.clone()),
        }
    }

    /// Shifts later batches down to reuse the failed batch's sequence numbers (`adjustSequencesDueToFailedBatch`).
    fn adjust_sequences(&mut self, failed: &ProducerBatch, batches: &mut Batches) {
        let Some(entry) = self.partitions.get_mut(&failed.partition) else { return };
        let base = failed.base_sequence().unwrap_or(0);
        entry.next_sequence = decrement_sequence(entry.next_sequence, failed.count());
        for id in &entry.in_flight {
            let Some(batch) = batches.get_mut(id) else { continue };
            if let Some((_, _, sequence)) = batch.producer.as_mut().filter(|(_, _, sequence)| *sequence > base) {
                *sequence = decrement_sequence(*sequence, failed.count());
                batch.reset = true;
            }
        }
    }

    /// Requests an epoch bump so that the partition's sequence numbers restart after a gap
    /// (`TransactionManager.requestIdempotentEpochBumpForPartition`). Does nothing for a transactional producer.
    pub(crate) fn request_epoch_bump_for(&mut self, partition: TopicPartition) {
        if !self.is_transactional {
            self.to_rewrite.insert(partition);
        }
    }

    /// Resets all sequence numbers after an epoch bump. No batches may be in flight.
    pub(crate) fn reset_sequences(&mut self) {
        self.partitions.clear();
        self.unresolved.clear();
    }

    /// Replaces a split batch with its parts.
    pub(crate) fn split(&mut self, batch_id: BatchId, partition: &TopicPartition, parts: &[BatchId]) {
        let Some(entry) = self.partitions.get_mut(partition) else { return };
        if let Some(index) = entry.in_flight.iter().position(|id| *id == batch_id) {
            entry.in_flight.splice(index..=index, parts.iter().copied());
        }
    }

    /// Stops tracking an in-flight batch.
    pub(crate) fn remove_in_flight(&mut self, batch_id: BatchId, batch: &ProducerBatch) {
        if let Some(entry) = self.partitions.get_mut(&batch.partition) {
            entry.in_flight.retain(|id| *id != batch_id);
        }
    }

    /// Blocks new batches for the partition until it is known whether this expired batch was written.
    pub(crate) fn mark_unresolved(&mut self, batch: &ProducerBatch) {
        if let Some(next) = batch.next_sequence() {
            self.unresolved.insert(batch.partition.clone(), next);
        }
    }

    /// Returns whether a batch that failed with `error` can be retried, and requests an epoch bump or restarts the sequence
    /// numbers if the retry needs it (`TransactionManager.canRetry`). `log_start_offset` comes from the response, and is -1 if
    /// unknown.
    pub(crate) fn can_retry(
        &mut self,
        error: ErrorCode,
        log_start_offset: i64,
        batch: &BatchId,
        batches: &mut Batches,
    ) -> bool {
        let Some(batch) = batches.get(batch) else { return false };
        let (partition, was_reset) = (batch.partition.clone(), batch.reset);
        let sequence = batch.base_sequence().unwrap_or(-1);
        let entry = self.partitions.get(&partition);
        match error {
            ErrorCode::UnknownProducerId => {
                if log_start_offset == -1 || was_reset {
                    return true;
                }
                // If retention deleted the producer's records, the broker has also dropped its producer state.
                let is_state_deleted = entry.map_or(-1, |entry| entry.last_acked_offset) < log_start_offset;
                match (self.is_transactional, self.producer) {
                    (false, _) => self.request_epoch_bump_for(partition),
                    (true, Some(producer)) if is_state_deleted => self.restart_sequences(&partition, producer, batches),
                    _ => return false,
                }
                true
            }
            ErrorCode::OutOfOrderSequenceNumber => {
                let unresolved = self.unresolved.get(&partition).copied();
                let is_next = entry.is_some_and(|entry| entry.is_next(sequence));
                if unresolved.is_none() && (was_reset || !is_next) {
                    return true;
                }
                if !self.is_transactional && unresolved.is_none_or(|after_expired| after_expired == sequence) {
                    self.request_epoch_bump_for(partition);
                }
                !self.is_transactional
            }
            error => error.is_retriable(),
        }
    }

    /// Resolves the partitions that have no more batches in flight. Returns those with a sequence gap.
    fn resolve_drained_partitions(&mut self) -> Vec<TopicPartition> {
        let partitions = &self.partitions;
        let is_drained = |partition: &TopicPartition| partitions.get(partition).is_some_and(|e| e.in_flight.is_empty());
        let drained: Vec<TopicPartition> = self.unresolved.keys().filter(|p| is_drained(p)).cloned().collect();
        self.unresolved.retain(|partition, _| !drained.contains(partition));
        let has_gap =
            |partition: &TopicPartition| partitions.get(partition).is_some_and(|e| !e.is_next(e.next_sequence));
        drained.into_iter().filter(has_gap).collect()
    }

    /// Removes the partitions that have no more batches in flight from `unresolved`. Returns true if an expired batch left a
    /// sequence gap in any of them.
    pub(crate) fn resolve_and_check_gaps(&mut self) -> bool {
        !self.resolve_drained_partitions().is_empty()
    }

    /// Resolves expired batches, then bumps the epoch if any partition must restart its sequence numbers.
    pub(crate) fn resolve(&mut self, batches: &mut Batches) {
        let gaps = self.resolve_drained_partitions();
        self.to_rewrite.extend(gaps);
        if let Some((id, epoch)) = self.producer.filter(|_| !self.to_rewrite.is_empty()) {
            self.producer = epoch.checked_add(1).map(|epoch| (id, epoch));
            if let Some(producer) = self.producer {
                for partition in std::mem::take(&mut self.to_rewrite) {
                    self.restart_sequences(&partition, producer, batches);
                }
            }
        }
    }

    /// Sets a new producer ID and epoch, and restarts the sequences that were waiting for it.
    pub(crate) fn set_producer(&mut self, producer: (i64, i16), batches: &mut Batches) {
        self.producer = Some(producer);
        for partition in std::mem::take(&mut self.to_rewrite) {
            self.restart_sequences(&partition, producer, batches);
        }
    }

    fn restart_sequences(&mut self, partition: &TopicPartition, producer: (i64, i16), batches: &mut Batches) {
        self.unresolved.remove(partition);
        let Some(entry) = self.partitions.get_mut(partition) else { return };
        let mut sequence = 0;
        for id in &entry.in_flight {
            if let Some(batch) = batches.get_mut(id) {
                batch.producer = Some((producer.0, producer.1, sequence));
                batch.reset = true;
                sequence = increment_sequence(sequence, batch.count());
            }
        }
        let in_flight = std::mem::take(&mut entry.in_flight);
        let last_acked_offset = entry.last_acked_offset;
        *entry =
            PartitionEntry { next_sequence: sequence, last_acked_offset, in_flight, ..PartitionEntry::new(producer) };
    }
}
