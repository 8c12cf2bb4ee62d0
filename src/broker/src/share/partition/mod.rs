//! A share partition on its leader (`SharePartition`): which records are in flight, who holds them, how often they were handed out.
//! Serves share fetches and acknowledgements.
//!
//! Invariant: from the start offset to the next new one, each record that was ever handed out is in exactly one run. What is
//! final counts once the share coordinator has it.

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

/// What a group lets its members do (`ShareGroupConfigProvider`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Rules {
    /// `share.record.lock.duration.ms`.
    pub(crate) lock_ms: u64,
    /// `share.delivery.count.limit`.
    pub(crate) deliveries: i16,
    /// `share.partition.max.record.locks`.
    pub(crate) in_flight: i64,
    /// `share.renew.acknowledge.enable`.
    pub(crate) may_renew: bool,
}

/// A share partition.
#[derive(Clone, Debug)]
pub(crate) struct SharePartition {
    /// The leader epoch for which the state was read.
    pub(crate) leader_epoch: i32,
    state_epoch: i32,
    /// The first record that is not done with.
    start_offset: i64,
    /// The first record that was never handed out.
    next_offset: i64,
    /// By their first offset.
    runs: BTreeMap<i64, Run>,
}

impl SharePartition {
    /// A share partition as its coordinator knows it. `start_offset` stands for a start that the state does not have. Records between
    /// its batches were handed out, but nobody said what became of them: they are available.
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
                partition.insert(first, batch.last, batch.deliveries, batch.fate.into());
                partition.next_offset = batch.last + 1;
            }
        }
        partition.advance();
        partition
    }

    fn insert(&mut self, first: i64, last: i64, deliveries: i16, state: RecordState) {
        self.runs.insert(first, Run { last, deliveries, state, batch: (first, last) });
    }

    /// The record to fetch next: one that came back, or the first new one.
    pub(crate) fn next_fetch_offset(&self) -> i64 {
        let available = self.runs.iter().find(|(_, run)| run.state == RecordState::Available);
        available.map_or(self.next_offset, |(first, _)| *first)
    }

    fn in_flight(&self) -> i64 {
        if self.runs.is_empty() { 0 } else { self.next_offset - self.start_offset }
    }

    /// Whether a member may get records: some came back, or there may be more in flight (`canAcquireRecords`).
    pub(crate) fn has_room(&self, rules: &Rules) -> bool {
        self.next_fetch_offset() != self.next_offset || self.in_flight() < rules.in_flight
    }

    /// When the first lock ends.
    pub(crate) fn next_deadline(&self) -> Option<Time> {
        let holds = self.runs.values().filter_map(|run| match &run.state {
            RecordState::Acquired(hold) => Some(hold.until),
            _ => None,
        });
        holds.min()
    }

    /// Takes what is done with off the front (`maybeUpdateCachedStateAndOffsets`).
    fn advance(&mut self) {
        while let Some(first) = self.runs.first_entry().filter(|first| first.get().is_final()) {
            first.remove();
            self.start_offset = self.runs.first_key_value().map_or(self.next_offset, |(first, _)| *first);
        }
    }

    /// Records before `offset` are gone from the log (`updateCacheAndOffsets`).
    pub(crate) fn log_starts_at(&mut self, offset: i64) {
        if offset > self.start_offset {
            self.split(offset);
            self.runs = self.runs.split_off(&offset);
            self.start_offset = offset;
            self.next_offset = self.next_offset.max(offset);
            self.advance();
        }
    }

    /// What the share coordinator is to take over, with these batches.
    pub(crate) fn change(&self, batches: Vec<StateBatch>) -> ShareState {
        let done = self.runs.iter().filter(|(_, run)| run.fate().is_some_and(DeliveryState::is_final));
        let complete: i64 = done.map(|(first, run)| run.last - first + 1).sum();
        ShareState {
            state_epoch: self.state_epoch,
            leader_epoch: self.leader_epoch,
            start_offset: self.start_offset,
            complete: i32::try_from(complete).unwrap_or(i32::MAX),
            batches,
        }
    }

    /// Start offset, next new offset, and the runs between them, for pictures.
    pub(crate) fn view(&self) -> (i64, i64, impl Iterator<Item = (i64, &Run)>) {
        (self.start_offset, self.next_offset, self.runs.iter().map(|(first, run)| (*first, run)))
    }

    /// Makes a run begin at `offset`, if one stands there.
    fn split(&mut self, offset: i64) {
        if let Some((_, run)) = self.runs.range_mut(..offset).next_back()
            && run.last >= offset
        {
            let rest = run.clone();
            run.last = offset - 1;
            self.runs.insert(offset, rest);
        }
    }

    /// The runs that make up just these records, with their first offsets.
    fn cut_out(&mut self, first: i64, last: i64) -> impl Iterator<Item = (i64, &mut Run)> {
        self.split(first);
        self.split(last.saturating_add(1));
        let range = if first <= last { first..last.saturating_add(1) } else { 0..0 };
        self.runs.range_mut(range).map(|(first, run)| (*first, run))
    }

    /// Joins neighbours that do not differ, so that there are few runs.
    fn join(&mut self) {
        let mut joined: Vec<(i64, Run)> = Vec::new();
        for (first, run) in std::mem::take(&mut self.runs) {
            match joined.last_mut() {
                Some((_, before)) if before.goes_on_with(first, &run) => before.last = run.last,
                _ => joined.push((first, run)),
            }
        }
        self.runs = joined.into_iter().collect();
    }
}
