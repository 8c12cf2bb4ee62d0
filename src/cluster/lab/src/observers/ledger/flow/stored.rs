//! The records in one partition's log, those that a new leader lacked, and each reader's progress through them.

use super::{MAX_SAMPLES, Progress, samples_of};
use crate::observers::{
    ledger::{EntryDetails, batches::SentBatch},
    ranges::Ranges,
};
use ottla_broker::BatchContent;
use ottla_client::flow::Handling;
use ottla_collections::OrderedMap;
use ottla_view::{CountedRecord, Reader};
use ottla_world::{Pid, Time};
use std::{ops::Range, sync::Arc};

/// What tells fetched records from others with the same offsets.
#[derive(Clone, Copy, Debug)]
pub(super) struct Fetch {
    pub(super) epoch: Option<i32>,
    pub(super) requested_at: Time,
}

impl Fetch {
    pub(super) fn is_from(self, epoch: i32, reused_at: Option<Time>) -> bool {
        self.epoch == Some(epoch) && reused_at.is_none_or(|reused_at| self.requested_at < reused_at)
    }
}

/// Records that a leader had, and a later one does not.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gone {
    pub(crate) offsets: Ranges,
    /// The offsets of further records, which their producers have sent again or refused.
    pub(crate) withdrawn: Ranges,
    /// The leader epoch in which they were appended.
    pub(crate) epoch: i32,
    /// When their leader came back without them, if it kept its epoch. Later records have the same epoch and offsets.
    pub(super) reused_at: Option<Time>,
    pub(crate) details: EntryDetails,
    pub(crate) samples: Vec<CountedRecord>,
    /// The offsets that each reader had processed by then.
    pub(crate) processed: OrderedMap<Reader, Ranges>,
}

impl Gone {
    pub(in crate::observers::ledger) fn of_batch(
        sent: &SentBatch,
        partition: i32,
        (base, epoch): (i64, i32),
        details: EntryDetails,
    ) -> Gone {
        let samples = sent.contents.iter().flat_map(|batch| samples_of(batch, Some((partition, base)))).collect();
        Gone { offsets: sent.offsets_at(base).into(), epoch, details, samples, ..Gone::default() }
    }

    pub(crate) fn lost_for(&self, reader: Option<&Reader>) -> Ranges {
        let processed = reader.and_then(|reader| self.processed.get(reader));
        self.offsets.clone().without(processed.unwrap_or(&Ranges::default()))
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Stored {
    /// The offsets of the records, without transaction markers and second copies.
    pub(crate) records: Ranges,
    /// The log end offset.
    pub(super) end: i64,
    pub(crate) aborted: Ranges,
    /// The number of aborted records that the log no longer has.
    pub(super) truncated_aborts: u64,
    /// The records that are not lost if a reader skips them: their producer has reported an error, or has sent them again.
    pub(super) excused: Ranges,
    /// The records of each producer ID's open transaction.
    pub(super) open: OrderedMap<i64, Ranges>,
    /// The offsets of each batch that a retry has stored again, with the first offset of the original.
    copies: Vec<(Range<i64>, i64)>,
    /// When its topic was deleted.
    pub(crate) deleted_at: Option<Time>,
    pub(crate) gone: Vec<Arc<Gone>>,
    pub(crate) readers: OrderedMap<Reader, Progress>,
}

impl Stored {
    pub(in crate::observers::ledger) fn add_copy(&mut self, offsets: Range<i64>, original: i64) {
        self.end = offsets.end;
        self.copies.push((offsets, original));
    }

    /// Adds a batch of a leader epoch. An earlier leader can return with records that were gone.
    pub(super) fn add(&mut self, (epoch, offsets): (i32, Range<i64>), content: BatchContent) {
        self.end = offsets.end;
        match content {
            BatchContent::Marker { producer_id, committed } => return self.end_transaction(producer_id, committed),
            BatchContent::Records { transaction: Some(id), .. } => {
                self.open.entry(id).or_default().insert(offsets.clone())
            }
            BatchContent::Records { .. } => {}
        }
        self.add_records(offsets.clone());
        let has_them = |gone: &&mut Arc<Gone>| {
            (gone.epoch, gone.reused_at) == (epoch, None) && gone.offsets.contains(offsets.start)
        };
        let Some(gone) = self.gone.iter_mut().find(has_them).map(Arc::make_mut) else { return };
        gone.offsets.remove(offsets.clone());
        for (reader, processed) in &mut gone.processed {
            if let Some(progress) = self.readers.get_mut(reader) {
                processed.remove(offsets.clone()).iter().for_each(|range| drop(progress.outstanding.remove(range)));
            }
        }
    }

    pub(super) fn add_records(&mut self, offsets: Range<i64>) {
        self.readers.values_mut().for_each(|progress| progress.outstanding.insert(offsets.clone()));
        self.records.insert(offsets);
    }

    fn end_transaction(&mut self, producer_id: i64, committed: bool) {
        let Some(offsets) = self.open.remove(&producer_id).filter(|_| !committed) else { return };
        self.aborted.add(&offsets);
        for progress in self.readers.values_mut().filter(|progress| progress.reads_committed) {
            progress.outstanding = std::mem::take(&mut progress.outstanding).without(&offsets);
        }
    }

    /// Adds records to those that are gone. If the known log has them, `is_known` says so, and readers may have processed them.
    pub(in crate::observers::ledger) fn lose(&mut self, mut new: Gone, is_known: bool) {
        for (reader, progress) in self.readers.iter().filter(|_| is_known) {
            let processed = new
                .offsets
                .iter()
                .map(|range| Ranges::from(range.clone()).without(&progress.outstanding.within(range)));
            processed.for_each(|offsets| new.processed.entry(reader.clone()).or_default().add(&offsets));
        }
        let cause =
            |gone: &Gone| (gone.epoch, gone.reused_at, gone.details.acks, gone.details.leader, gone.details.is_stale);
        match self.gone.iter_mut().rfind(|old| cause(old) == cause(&new)).map(Arc::make_mut) {
            Some(old) => {
                old.offsets.add(&new.offsets);
                old.withdrawn.add(&new.withdrawn);
                old.samples.extend(new.samples.into_iter().take(MAX_SAMPLES.saturating_sub(old.samples.len())));
                for (reader, offsets) in new.processed {
                    old.processed.entry(reader).or_default().add(&offsets);
                }
            }
            None => self.gone.push(Arc::new(new)),
        }
    }

    /// Forgets the log from `end` on.
    pub(super) fn truncate(&mut self, end: i64) {
        self.end = self.end.min(end);
        self.truncated_aborts += self.aborted.remove(end..i64::MAX).len();
        for offsets in [&mut self.records, &mut self.excused].into_iter().chain(self.open.values_mut()) {
            offsets.remove(end..i64::MAX);
        }
        self.open.retain(|_, offsets| !offsets.is_empty());
        self.copies.retain(|(offsets, _)| offsets.start < end);
        self.readers.values_mut().for_each(|progress| progress.truncate(end));
    }

    /// What a reader has to process before it has read anything.
    pub(crate) fn unread(&self, reads_committed: bool) -> Ranges {
        if reads_committed { self.records.clone().without(&self.aborted) } else { self.records.clone() }
    }

    pub(super) fn progress(&mut self, reader: &Reader, reads_committed: bool) -> &mut Progress {
        if !self.readers.contains_key(reader) {
            self.readers.insert(reader.clone(), Progress::new(self.unread(reads_committed)));
        }
        let progress = self.readers.get_mut(reader).expect("the reader was just added");
        progress.reads_committed = reads_committed;
        progress
    }

    /// Counts the records that a consumer had fetched before they were gone. Returns the offsets that the log still has.
    pub(super) fn process_gone(&mut self, reader: &Reader, fetch: Fetch, offsets: Range<i64>) -> Range<i64> {
        let mut end = offsets.end;
        for gone in self.gone.iter_mut().filter(|gone| fetch.is_from(gone.epoch, gone.reused_at)) {
            let Some(first) = gone.offsets.within(offsets.clone()).first() else { continue };
            end = end.min(first);
            let new = gone.lost_for(Some(reader)).within(offsets.clone());
            if let Some(progress) = self.readers.get_mut(reader) {
                progress.processed += new.len();
            }
            Arc::make_mut(gone).processed.entry(reader.clone()).or_default().add(&new);
        }
        offsets.start..end
    }

    pub(super) fn process(&mut self, reader: &Reader, pid: Pid, offsets: &Ranges, handling: Handling) {
        offsets.iter().for_each(|range| self.process_range(reader, pid, range, handling));
    }

    fn process_range(&mut self, reader: &Reader, pid: Pid, offsets: Range<i64>, handling: Handling) {
        let Some(progress) = self.readers.get_mut(reader) else { return };
        for range in self.records.within(offsets.start.max(progress.start)..offsets.end).iter() {
            progress.process(pid, range, handling, None);
        }
        let first = self.copies.partition_point(|(copy, _)| copy.end <= offsets.start);
        for (copy, original) in self.copies[first..].iter().take_while(|(copy, _)| copy.start < offsets.end) {
            let [start, end] =
                [offsets.start.max(copy.start), offsets.end.min(copy.end)].map(|at| at - copy.start + original);
            progress.process(pid, start..end, handling, Some(copy.start));
        }
    }
}
