//! Handing records out (`SharePartition.acquire`). Serves share fetches; invariant: a record has one member at a time, and one that may
//! be the reason why members fail is handed out in ever smaller company, at last alone.

use super::{AcquisitionLock, RecordState, Rules, Run, SharePartition};
use std::ops::ControlFlow;

/// Records that a member got (`AcquiredRecords`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Acquired {
    pub(crate) first: i64,
    pub(crate) last: i64,
    pub(crate) deliveries: i16,
}

/// What a member wishes.
#[derive(Clone, Debug)]
pub(crate) struct AcquireParams {
    /// The member, and when its lock would end.
    pub(crate) hold: AcquisitionLock,
    /// So many records; a batch that goes beyond comes whole, unless `exact`.
    pub(crate) records: i64,
    pub(crate) exact: bool,
    /// About so many records in one batch of acquired ones.
    pub(crate) batch_size: i64,
}

/// What was read from the log for it: first and last offset of each batch, from `offset` on.
#[derive(Clone, Debug)]
pub(crate) struct Fetched {
    pub(crate) offset: i64,
    pub(crate) batches: Vec<(i64, i64)>,
}

/// How far handing out has come.
struct Acquisition<'a> {
    params: &'a AcquireParams,
    rules: &'a Rules,
    /// First and last record that may be handed out.
    range: (i64, i64),
    room: i64,
    taken: i64,
    acquired: Vec<Acquired>,
}

/// From which delivery on a record comes in smaller company (`throttleRecordsDeliveryLimit`).
fn throttled_from(limit: i16) -> i16 {
    ((limit + 1) / 2).max(2)
}

impl SharePartition {
    /// Hands out what can be of what was read.
    pub(crate) fn acquire(&mut self, params: &AcquireParams, rules: &Rules, fetched: &Fetched) -> Vec<Acquired> {
        let (Some((base, _)), Some((_, last))) = (fetched.batches.first(), fetched.batches.last()) else {
            return Vec::new();
        };
        let (room, last) = self.room(params, rules, fetched.offset, *last);
        if room <= 0 || last < self.start_offset {
            return Vec::new();
        }
        self.archive_missing(fetched.offset, *base);
        let mut taking = Acquisition { params, rules, range: (*base, last), room, taken: 0, acquired: Vec::new() };
        let mut batches: Vec<(i64, i64)> = self.runs.values().map(|run| run.batch).collect();
        batches.dedup();
        let within = batches.into_iter().filter(|batch| batch.0 <= last && batch.1 >= *base);
        let taken = within.into_iter().try_for_each(|batch| self.take_again(batch, &mut taking));
        if taken.is_continue() && taking.taken < taking.room && self.next_offset <= last {
            self.take_new(&mut taking, &fetched.batches);
        }
        self.join();
        taking.acquired
    }

    /// How many records may be handed out, and up to which (`lastOffsetAndMaxRecordsToAcquire`).
    fn room(&self, params: &AcquireParams, rules: &Rules, offset: i64, last: i64) -> (i64, i64) {
        let room = params.records.min(rules.in_flight - self.in_flight());
        match room {
            1.. => (room, last),
            // What came back may go out again, new records may not.
            _ if offset < self.next_offset => {
                (params.records.min(self.next_offset - offset), last.min(self.next_offset - 1))
            }
            _ => (0, last),
        }
    }

    /// The log has no records between where it was read from and what came: compaction took them (`maybeArchiveStaleBatches`).
    fn archive_missing(&mut self, from: i64, base: i64) {
        if from < base {
            for (_, run) in self.cut_out(from, base - 1).filter(|(_, run)| run.state == RecordState::Available) {
                run.state = RecordState::Archived;
            }
            self.advance();
        }
    }

    /// Hands out what is available again of records that once went out together.
    fn take_again(&mut self, batch: (i64, i64), taking: &mut Acquisition<'_>) -> ControlFlow<()> {
        if taking.taken >= taking.room {
            return ControlFlow::Break(());
        }
        let (first, last) = (batch.0.max(taking.range.0), batch.1.min(taking.range.1));
        let ready: Vec<(i64, i64, i16)> = self
            .cut_out(first, last)
            .filter(|(_, run)| run.state == RecordState::Available && run.batch == batch)
            .map(|(first, run)| (first, run.last, run.deliveries))
            .collect();
        let Some(max) = ready.iter().map(|(_, _, deliveries)| *deliveries).max() else {
            return ControlFlow::Continue(());
        };
        let throttled = max >= throttled_from(taking.rules.deliveries);
        if throttled && taking.taken > 0 {
            return ControlFlow::Break(());
        }
        let before = taking.taken;
        for (first, last, deliveries) in company(&ready, batch, taking) {
            for (_, run) in self.cut_out(first, last) {
                run.deliveries = deliveries + 1;
                run.state = RecordState::Acquired(taking.params.hold.clone());
            }
            taking.take(Acquired { first, last, deliveries: deliveries + 1 }, before == taking.taken);
        }
        if throttled && taking.taken > before { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    }

    /// Hands out records for the first time (`acquireNewBatchRecords`).
    fn take_new(&mut self, taking: &mut Acquisition<'_>, fetched: &[(i64, i64)]) {
        let first = taking.range.0.max(self.next_offset).max(self.start_offset);
        let (room, mut last) = (taking.room - taking.taken, taking.range.1);
        if room < last - first + 1 {
            // To the end of the batch in which the last record stands.
            let wanted = first + room - 1;
            last = fetched.iter().find(|(base, end)| (*base..=*end).contains(&wanted)).map_or(wanted, |(_, end)| *end);
        }
        if self.runs.is_empty() {
            self.start_offset = first;
        }
        let mut from = first;
        if !taking.params.exact && last - first + 1 > taking.params.batch_size {
            for (base, _) in fetched.iter().filter(|(base, _)| *base <= last) {
                if base - from >= taking.params.batch_size {
                    self.hand_out(from, base - 1, taking);
                    from = *base;
                }
            }
        }
        self.hand_out(from, last, taking);
        self.next_offset = last + 1;
        if taking.params.exact && last - first + 1 > room {
            // The batch is in flight as a whole; what was not asked for waits for the next member.
            for (_, run) in self.cut_out(first + room, last) {
                (run.state, run.deliveries) = (RecordState::Available, 0);
            }
            if let Some(acquired) = taking.acquired.last_mut() {
                acquired.last = first + room - 1;
            }
        }
    }

    fn hand_out(&mut self, first: i64, last: i64, taking: &mut Acquisition<'_>) {
        let state = RecordState::Acquired(taking.params.hold.clone());
        self.runs.insert(first, Run { last, deliveries: 1, state, batch: (first, last) });
        taking.take(Acquired { first, last, deliveries: 1 }, true);
    }
}

impl Acquisition<'_> {
    /// Notes what was handed out; neighbours of one batch are told of together (`accumulateAcquiredRecords`).
    fn take(&mut self, acquired: Acquired, apart: bool) {
        self.taken += acquired.last - acquired.first + 1;
        match self.acquired.last_mut() {
            Some(before) if !apart && before.last + 1 == acquired.first && before.deliveries == acquired.deliveries => {
                before.last = acquired.last;
            }
            _ => self.acquired.push(acquired),
        }
    }
}

/// Which of the available records of a batch go out together (`acquireSubsetBatchRecords`): half of the batch after half of the
/// deliveries, then half of that, and in its last delivery a record goes alone.
fn company(ready: &[(i64, i64, i16)], batch: (i64, i64), taking: &Acquisition<'_>) -> Vec<(i64, i64, i16)> {
    let (limit, throttled) = (taking.rules.deliveries, throttled_from(taking.rules.deliveries));
    let (mut out, mut taken, mut max) = (Vec::new(), 0, i64::MAX);
    if taking.params.exact {
        max = taking.room - taking.taken;
    }
    let mut is_small = false;
    for (first, last, deliveries) in ready.iter().copied() {
        let alone = limit > 2 && deliveries == limit - 1;
        if alone && taken > 0 {
            break;
        }
        if deliveries >= throttled && !is_small {
            is_small = true;
            let size = batch.1 - batch.0 + 1;
            let half = (size >> u32::from((deliveries - throttled + 1).unsigned_abs()).min(62)).max(1);
            if half > taken {
                max = max.min(half);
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
