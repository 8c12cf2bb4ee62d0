//! A share partition on its leader (`SharePartition`), which tracks in-flight records, their locks and their delivery counts.
//!
//! Every delivered record between `start_offset` and `next_offset` is in exactly one run. An acknowledgement becomes final once
//! the share coordinator has stored it.

mod acknowledge;
mod acquire;
mod release;
mod run;
#[cfg(test)]
mod tests;

pub(crate) use acknowledge::Acknowledgement;
pub(crate) use acquire::{AcquireParams, Acquired, Fetched};
pub(crate) use run::{AcquisitionLock, RecordState, Run};

use super::state::{DeliveryState, ShareState, StateBatch};
use ottla_world::Time;
use std::collections::BTreeMap;

/// A group's lock and delivery limits (`ShareGroupConfigProvider`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct DeliveryLimits {
    /// `share.record.lock.duration.ms`.
    pub(crate) lock_ms: u64,
    /// `share.delivery.count.limit`.
    pub(crate) deliveries: i16,
    /// `share.partition.max.record.locks`.
    pub(crate) in_flight: i64,
    /// `share.renew.acknowledge.enable`.
    pub(crate) may_renew: bool,
}

/// The delivery state of one partition for one share group.
#[derive(Clone, Debug)]
pub(crate) struct SharePartition {
    /// The leader epoch for which the state was read.
    pub(crate) leader_epoch: i32,
    state_epoch: i32,
    /// The share partition start offset (SPSO). No record before it will be delivered again.
    start_offset: i64,
    /// The first offset after the in-flight records.
    next_offset: i64,
    /// The in-flight runs, by first offset.
    runs: BTreeMap<i64, Run>,
}

impl SharePartition {
    /// Restores a share partition from its persisted state and resolved `start_offset`. Records in gaps between state batches
    /// were never acknowledged, so they become available.
    pub(crate) fn load(leader_epoch: i32, state: &ShareState, start_offset: i64) -> SharePartition {
        let mut partition = SharePartition {
            leader_epoch,
            state_epoch: state.state_epoch,
            start_offset,
            next_offset: start_offset,
            runs: BTreeMap::new(),
        };
        for batch in state.batches.iter().filter(|batch| batch.last >= start_offset) {
            let first = batch.first.max(partition.next_offset);
            if first > partition.next_offset {
                partition.insert(partition.next_offset, first - 1, 0, RecordState::Available);
            }
            if first <= batch.last {
                partition.insert(first, batch.last, batch.deliveries, batch.delivery_state.into());
                partition.next_offset = batch.last + 1;
            }
        }
        partition.advance();
        partition
    }

    fn insert(&mut self, first: i64, last: i64, deliveries: i16, state: RecordState) {
        self.runs.insert(first, Run { last, deliveries, state, batch: (first, last) });
    }

    /// The first available in-flight offset, or else the first new one.
    pub(crate) fn next_fetch_offset(&self) -> i64 {
        let available = self.runs.iter().find(|(_, run)| run.state == RecordState::Available);
        available.map_or(self.next_offset, |(first, _)| *first)
    }

    fn in_flight(&self) -> i64 {
        if self.runs.is_empty() { 0 } else { self.next_offset - self.start_offset }
    }

    /// Whether records await redelivery or the in-flight limit allows new ones (`canAcquireRecords`).
    pub(crate) fn can_acquire(&self, limits: &DeliveryLimits) -> bool {
        self.next_fetch_offset() != self.next_offset || self.in_flight() < limits.in_flight
    }

    /// The earliest lock expiry.
    pub(crate) fn next_deadline(&self) -> Option<Time> {
        let deadlines = self.runs.values().filter_map(|run| match &run.state {
            RecordState::Acquired(lock) => Some(lock.until),
            _ => None,
        });
        deadlines.min()
    }

    /// Advances the start offset past completed records (`maybeUpdateCachedStateAndOffsets`).
    fn advance(&mut self) {
        while let Some(first) = self.runs.first_entry().filter(|first| first.get().is_final()) {
            first.remove();
            self.start_offset = self.runs.first_key_value().map_or(self.next_offset, |(first, _)| *first);
        }
    }

    /// Drops records before a new log start offset (`updateCacheAndOffsets`).
    pub(crate) fn advance_to_log_start(&mut self, offset: i64) {
        if offset > self.start_offset {
            self.split(offset);
            self.runs = self.runs.split_off(&offset);
            self.start_offset = offset;
            self.next_offset = self.next_offset.max(offset);
            self.advance();
        }
    }

    /// Builds the state update that persists these batches.
    pub(crate) fn change(&self, batches: Vec<StateBatch>) -> ShareState {
        let done = self.runs.iter().filter(|(_, run)| run.delivery_state().is_some_and(DeliveryState::is_final));
        let complete: i64 = done.map(|(first, run)| run.last - first + 1).sum();
        ShareState {
            state_epoch: self.state_epoch,
            leader_epoch: self.leader_epoch,
            start_offset: self.start_offset,
            complete: i32::try_from(complete).unwrap_or(i32::MAX),
            batches,
        }
    }

    /// The start offset, the next new offset and the runs between them.
    pub(crate) fn view(&self) -> (i64, i64, impl Iterator<Item = (i64, &Run)>) {
        (self.start_offset, self.next_offset, self.runs.iter().map(|(first, run)| (*first, run)))
    }

    /// Splits the run that contains `offset`, so that a run starts there.
    fn split(&mut self, offset: i64) {
        if let Some((_, run)) = self.runs.range_mut(..offset).next_back()
            && run.last >= offset
        {
            let rest = run.clone();
            run.last = offset - 1;
            self.runs.insert(offset, rest);
        }
    }

    /// Splits runs at the bounds of `first..=last`, and returns those inside with their first offsets.
    fn split_range(&mut self, first: i64, last: i64) -> impl Iterator<Item = (i64, &mut Run)> {
        self.split(first);
        self.split(last.saturating_add(1));
        let range = if first <= last { first..last.saturating_add(1) } else { 0..0 };
        self.runs.range_mut(range).map(|(first, run)| (*first, run))
    }

    /// Merges adjacent runs of the same batch that have the same state and delivery count.
    fn join(&mut self) {
        let mut joined: Vec<(i64, Run)> = Vec::new();
        for (first, run) in std::mem::take(&mut self.runs) {
            match joined.last_mut() {
                Some((_, before)) if before.can_merge_with(first, &run) => before.last = run.last,
                _ => joined.push((first, run)),
            }
        }
        self.runs = joined.into_iter().collect();
    }
}
