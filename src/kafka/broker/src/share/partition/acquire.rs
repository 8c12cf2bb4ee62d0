//! Acquires records for a member (`SharePartition.acquire`). Only one member holds a record at a time.
//!
//! To isolate poison pills, repeatedly redelivered records are sent in ever smaller batches, and finally alone.

use super::{AcquisitionLock, DeliveryLimits, RecordState, Run, SharePartition};
use std::ops::ControlFlow;

/// A range of acquired records (`AcquiredRecords`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Acquired {
    pub(crate) first: i64,
    pub(crate) last: i64,
    pub(crate) deliveries: i16,
}

/// The parameters of an acquisition.
#[derive(Clone, Debug)]
pub(crate) struct AcquireParams {
    /// The lock to place on the acquired records.
    pub(crate) lock: AcquisitionLock,
    /// The record limit. Unless `exact` is set, it is rounded up to a batch boundary.
    pub(crate) records: i64,
    pub(crate) exact: bool,
    /// The target number of records per acquired batch.
    pub(crate) batch_size: i64,
}

/// The fetch offset, and the first and last offset of each batch that was read.
#[derive(Clone, Debug)]
pub(crate) struct Fetched {
    pub(crate) offset: i64,
    pub(crate) batches: Vec<(i64, i64)>,
}

/// An acquisition in progress.
struct Acquisition<'a> {
    params: &'a AcquireParams,
    limits: &'a DeliveryLimits,
    /// The first and last offset that may be acquired.
    range: (i64, i64),
    capacity: i64,
    taken: i64,
    acquired: Vec<Acquired>,
}

/// The delivery count at which batches start to shrink (`throttleRecordsDeliveryLimit`).
fn throttled_from(limit: i16) -> i16 {
    ((limit + 1) / 2).max(2)
}

impl SharePartition {
    /// Acquires as many of the fetched records as the limits allow.
    pub(crate) fn acquire(
        &mut self,
        params: &AcquireParams,
        limits: &DeliveryLimits,
        fetched: &Fetched,
    ) -> Vec<Acquired> {
        let (Some((base, _)), Some((_, last))) = (fetched.batches.first(), fetched.batches.last()) else {
            return Vec::new();
        };
        let (capacity, last) = self.capacity(params, limits, fetched.offset, *last);
        if capacity <= 0 || last < self.start_offset {
            return Vec::new();
        }
        self.archive_missing(fetched.offset, *base);
        let mut progress =
            Acquisition { params, limits, range: (*base, last), capacity, taken: 0, acquired: Vec::new() };
        let mut batches: Vec<(i64, i64)> = self.runs.values().map(|run| run.batch).collect();
        batches.dedup();
        let within = batches.into_iter().filter(|batch| batch.0 <= last && batch.1 >= *base);
        let flow = within.into_iter().try_for_each(|batch| self.reacquire(batch, &mut progress));
        if flow.is_continue() && progress.taken < progress.capacity && self.next_offset <= last {
            self.acquire_new(&mut progress, &fetched.batches);
        }
        self.join();
        progress.acquired
    }

    /// The maximum record count and last offset to acquire (`lastOffsetAndMaxRecordsToAcquire`).
    fn capacity(&self, params: &AcquireParams, limits: &DeliveryLimits, offset: i64, last: i64) -> (i64, i64) {
        let capacity = params.records.min(limits.in_flight - self.in_flight());
        match capacity {
            1.. => (capacity, last),
            // At the in-flight limit, only redeliveries are allowed.
            _ if offset < self.next_offset => {
                (params.records.min(self.next_offset - offset), last.min(self.next_offset - 1))
            }
            _ => (0, last),
        }
    }

    /// Archives offsets between the fetch offset and the first fetched batch, which compaction has removed
    /// (`maybeArchiveStaleBatches`).
    fn archive_missing(&mut self, from: i64, base: i64) {
        if from < base {
            for (_, run) in self.split_range(from, base - 1).filter(|(_, run)| run.state == RecordState::Available) {
                run.state = RecordState::Archived;
            }
            self.advance();
        }
    }

    /// Reacquires the available records of an in-flight batch.
    fn reacquire(&mut self, batch: (i64, i64), progress: &mut Acquisition<'_>) -> ControlFlow<()> {
        if progress.taken >= progress.capacity {
            return ControlFlow::Break(());
        }
        let (first, last) = (batch.0.max(progress.range.0), batch.1.min(progress.range.1));
        let ready: Vec<(i64, i64, i16)> = self
            .split_range(first, last)
            .filter(|(_, run)| run.state == RecordState::Available && run.batch == batch)
            .map(|(first, run)| (first, run.last, run.deliveries))
            .collect();
        let Some(max) = ready.iter().map(|(_, _, deliveries)| *deliveries).max() else {
            return ControlFlow::Continue(());
        };
        let throttled = max >= throttled_from(progress.limits.deliveries);
        if throttled && progress.taken > 0 {
            return ControlFlow::Break(());
        }
        let before = progress.taken;
        for (first, last, deliveries) in redelivery_ranges(&ready, batch, progress) {
            for (_, run) in self.split_range(first, last) {
                run.deliveries = deliveries + 1;
                run.state = RecordState::Acquired(progress.params.lock.clone());
            }
            progress.take(Acquired { first, last, deliveries: deliveries + 1 }, before == progress.taken);
        }
        if throttled && progress.taken > before { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    }

    /// Acquires records for their first delivery (`acquireNewBatchRecords`).
    fn acquire_new(&mut self, progress: &mut Acquisition<'_>, fetched: &[(i64, i64)]) {
        let first = progress.range.0.max(self.next_offset).max(self.start_offset);
        let (capacity, mut last) = (progress.capacity - progress.taken, progress.range.1);
        if capacity < last - first + 1 {
            // Round up to the end of the batch that contains the last record.
            let requested = first + capacity - 1;
            last = fetched
                .iter()
                .find(|(base, end)| (*base..=*end).contains(&requested))
                .map_or(requested, |(_, end)| *end);
        }
        if self.runs.is_empty() {
            self.start_offset = first;
        }
        let mut from = first;
        if !progress.params.exact && last - first + 1 > progress.params.batch_size {
            for (base, _) in fetched.iter().filter(|(base, _)| *base <= last) {
                if base - from >= progress.params.batch_size {
                    self.acquire_batch(from, base - 1, progress);
                    from = *base;
                }
            }
        }
        self.acquire_batch(from, last, progress);
        self.next_offset = last + 1;
        if progress.params.exact && last - first + 1 > capacity {
            // The whole batch is in flight, but records beyond the limit stay available.
            for (_, run) in self.split_range(first + capacity, last) {
                (run.state, run.deliveries) = (RecordState::Available, 0);
            }
            if let Some(acquired) = progress.acquired.last_mut() {
                acquired.last = first + capacity - 1;
            }
        }
    }

    fn acquire_batch(&mut self, first: i64, last: i64, progress: &mut Acquisition<'_>) {
        let state = RecordState::Acquired(progress.params.lock.clone());
        self.runs.insert(first, Run { last, deliveries: 1, state, batch: (first, last) });
        progress.take(Acquired { first, last, deliveries: 1 }, true);
    }
}

impl Acquisition<'_> {
    /// Adds an acquired range, merging adjacent ranges of the same batch (`accumulateAcquiredRecords`).
    fn take(&mut self, acquired: Acquired, starts_batch: bool) {
        self.taken += acquired.last - acquired.first + 1;
        match self.acquired.last_mut() {
            Some(before)
                if !starts_batch && before.last + 1 == acquired.first && before.deliveries == acquired.deliveries =>
            {
                before.last = acquired.last;
            }
            _ => self.acquired.push(acquired),
        }
    }
}

/// Selects which of a batch's available records to redeliver together (`acquireSubsetBatchRecords`). From the delivery count
/// given by `throttled_from`, the batch size halves with each delivery. If the delivery limit is above 2, a record is sent
/// alone on its final delivery.
fn redelivery_ranges(ready: &[(i64, i64, i16)], batch: (i64, i64), progress: &Acquisition<'_>) -> Vec<(i64, i64, i16)> {
    let (limit, throttled) = (progress.limits.deliveries, throttled_from(progress.limits.deliveries));
    let (mut out, mut taken, mut max) = (Vec::new(), 0, i64::MAX);
    if progress.params.exact {
        max = progress.capacity - progress.taken;
    }
    let mut is_reduced = false;
    for (first, last, deliveries) in ready.iter().copied() {
        let alone = limit > 2 && deliveries == limit - 1;
        if alone && taken > 0 {
            break;
        }
        if deliveries >= throttled && !is_reduced {
            is_reduced = true;
            let size = batch.1 - batch.0 + 1;
            let reduced_size = (size >> u32::from((deliveries - throttled + 1).unsigned_abs()).min(62)).max(1);
            if reduced_size > taken {
                max = max.min(reduced_size);
            }
        }
        let size = (last - first + 1).min(max - taken).min(if alone { 1 } else { i64::MAX });
        out.push((first, first + size - 1, deliveries));
        taken += size;
        if alone || taken >= max {
            break;
        }
    }
    out
}
