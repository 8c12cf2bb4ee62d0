//! Batches that a log has lost while their producers waited for an answer. A consumer may have fetched one there, and gets
//! its records again at other offsets if the producer sends them again.

use super::{Fetch, Flow, Gone};
use crate::observers::{
    ledger::batches::{SendState, SentBatch},
    ranges::Ranges,
};
use ottla_client::flow::{Handling, RequestRef};
use ottla_collections::OrderedMap;
use ottla_view::{CountKind, Counts, Reader};
use ottla_world::{Pid, Time};
use std::ops::Range;

/// Beyond this many batches, the oldest one that no reader has processed is forgotten.
const MAX_WITHDRAWN: usize = 64;

/// Where a partition's batch was stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Place {
    /// The number of earlier topics with the same name.
    pub(super) generation: usize,
    pub(super) epoch: i32,
    pub(super) base: i64,
}

/// What a reader has done with a batch's records, by their positions in the batch.
#[derive(Clone, Debug, Default)]
struct Seen {
    processed: Ranges,
    repeated: Ranges,
}

#[derive(Clone, Debug)]
pub(super) struct Withdrawn {
    /// Its partition and its first request.
    id: (i32, RequestRef),
    pid: Pid,
    records: i64,
    /// Where it is no longer, and when its leader came back without it and with the same epoch.
    former: Vec<(Place, Option<Time>)>,
    /// Where a log has it again. Its records are then counted there.
    current: Option<Place>,
    is_refused: bool,
    readers: OrderedMap<Reader, Seen>,
}

fn id_of(partition: i32, sent: &SentBatch) -> (i32, RequestRef) {
    (partition, sent.attempts[0].request)
}

impl Flow {
    fn withdrawn_index(&self, partition: i32, sent: &SentBatch) -> Option<usize> {
        self.withdrawn.iter().position(|batch| batch.id == id_of(partition, sent))
    }

    /// Takes a batch out of the counts of a log, together with what its readers have done.
    pub(super) fn withdraw(&mut self, partition: i32, sent: &SentBatch, place: Place, reused_at: Option<Time>) {
        let mut batch = match self.withdrawn_index(partition, sent) {
            Some(index) => self.withdrawn.remove(index),
            None => Withdrawn {
                id: id_of(partition, sent),
                pid: sent.pid,
                records: sent.offsets_at(0).end,
                former: Vec::new(),
                current: None,
                is_refused: false,
                readers: OrderedMap::new(),
            },
        };
        batch.is_refused = sent.state == SendState::Failed;
        batch.current.take_if(|current| *current == place);
        batch.former.push((place, reused_at));
        let stored = self.log_mut(place.generation, partition);
        let offsets = stored.records.remove(sent.offsets_at(place.base)).without(&stored.aborted);
        for (reader, progress) in &mut stored.readers {
            let unread = progress.outstanding.take(&offsets);
            let processed = offsets.within(progress.start..i64::MAX).without(&unread);
            if !processed.is_empty() {
                progress.processed -= processed.len();
                let seen = batch.readers.entry(reader.clone()).or_default();
                seen.processed.add(&processed.shifted(-place.base));
                seen.repeated.add(&progress.repeated.take(&offsets).shifted(-place.base));
            }
        }
        if self.withdrawn.len() >= MAX_WITHDRAWN
            && let Some(index) = self.withdrawn.iter().position(|batch| batch.readers.is_empty())
        {
            self.withdrawn.remove(index);
        }
        self.withdrawn.push(batch);
    }

    /// Counts a withdrawn batch in the log that has it now.
    pub(super) fn restore(&mut self, partition: i32, sent: &SentBatch, place: Place) {
        let Some(index) = self.withdrawn_index(partition, sent) else { return };
        let batch = &mut self.withdrawn[index];
        batch.current = Some(place);
        batch.former.retain(|former| *former != (place, None));
        let has_moved = !batch.former.is_empty();
        for (reader, seen) in std::mem::take(&mut batch.readers) {
            let Some(reads_committed) = self.readers.get(&reader).map(|state| state.reads_committed) else { continue };
            let progress = self.log_mut(place.generation, partition).progress(&reader, reads_committed);
            let processed = progress.outstanding.take(&seen.processed.shifted(place.base));
            progress.processed += processed.len();
            progress.repeated.add(&seen.repeated.shifted(place.base));
            if has_moved {
                progress.resent.add(&processed);
            }
        }
    }

    /// Records the answer to a withdrawn batch that no log has again. An acknowledgement from a deleted topic puts it back there.
    pub(super) fn answer_withdrawn(&mut self, partition: i32, sent: &mut SentBatch) {
        let Some(index) = self.withdrawn_index(partition, sent) else { return };
        let batch = &mut self.withdrawn[index];
        batch.is_refused = sent.state == SendState::Failed;
        if let Some(&(place, _)) = batch.former.last()
            && place.generation < self.deleted.len()
            && !batch.is_refused
        {
            self.log_mut(place.generation, partition).add_records(sent.offsets_at(place.base));
            self.restore(partition, sent, place);
            sent.is_placed = true;
        }
    }

    /// Counts a batch as gone that a former leader has acknowledged.
    pub(in crate::observers::ledger) fn lose_late(&mut self, partition: i32, sent: &SentBatch, mut gone: Gone) {
        let batch = self.withdrawn_index(partition, sent).map(|index| self.withdrawn.remove(index));
        let (stored, base) = (self.stored(partition), gone.offsets.first().unwrap_or(0));
        for (reader, seen) in batch.into_iter().flat_map(|batch| batch.readers) {
            if let Some(progress) = stored.readers.get_mut(&reader) {
                progress.processed += seen.processed.len();
                progress.truncated_repeats += seen.repeated.len();
                gone.processed.insert(reader, seen.processed.shifted(base));
            }
        }
        stored.lose(gone, false);
    }

    /// Counts the records that a consumer had fetched from a log before they were withdrawn. Returns the other offsets.
    pub(super) fn process_withdrawn(
        &mut self,
        (reader, pid): (&Reader, Pid),
        (generation, partition): (usize, i32),
        (fetch, offsets): (Fetch, Range<i64>),
        handling: Handling,
    ) -> Ranges {
        let (mut others, mut moved) = (Ranges::from(offsets), Vec::new());
        let is_source = |(place, reused_at): &&(Place, Option<Time>)| {
            place.generation == generation && fetch.is_from(place.epoch, *reused_at)
        };
        for batch in self.withdrawn.iter_mut().filter(|batch| batch.id.0 == partition) {
            for (place, _) in batch.former.iter().filter(is_source) {
                let positions = others.remove(place.base..place.base + batch.records).shifted(-place.base);
                match batch.current {
                    _ if positions.is_empty() => {}
                    Some(current) => moved.push((current.generation, positions.shifted(current.base))),
                    None => batch.readers.entry(reader.clone()).or_default().process(&positions, handling),
                }
            }
        }
        let reads_committed = self.readers.get(reader).is_some_and(|state| state.reads_committed);
        for (generation, offsets) in moved {
            let stored = self.log_mut(generation, partition);
            stored.progress(reader, reads_committed).resent.add(&offsets);
            stored.process(reader, pid, &offsets, handling);
        }
        others
    }

    /// Forgets the batches that a log has got again, and now loses after their acknowledgement.
    pub(super) fn forget_restored(&mut self, partition: i32, from: i64) {
        let generation = self.deleted.len();
        let is_dropped = |place: Place| place.generation == generation && place.base >= from;
        self.withdrawn.retain(|batch| batch.id.0 != partition || !batch.current.is_some_and(is_dropped));
    }

    /// The number of records that a reader has processed, although only their producer `pid` has them.
    pub(crate) fn processed_in_producer(&self, reader: Option<&Reader>, pid: Pid) -> u64 {
        let batches = self.withdrawn.iter().filter(|batch| batch.pid == pid && !batch.is_refused);
        batches.filter_map(|batch| batch.readers.get(reader?)).map(|seen| seen.processed.len()).sum()
    }

    /// Moves the withdrawn records that a reader has processed out of their producers' columns.
    pub(super) fn count_withdrawn(&self, reader: &Reader, counts: &mut Counts) {
        for batch in &self.withdrawn {
            let Some(seen) = batch.readers.get(reader) else { continue };
            counts[CountKind::Processed] += seen.processed.len();
            counts[CountKind::Twice] += seen.repeated.len();
            if !batch.is_refused {
                let is_running = self.sends.senders.contains_key(&batch.pid);
                let column = &mut counts[if is_running { CountKind::Waiting } else { CountKind::Lost }];
                *column = column.saturating_sub(seen.processed.len());
            }
        }
    }
}

impl Seen {
    fn process(&mut self, positions: &Ranges, handling: Handling) {
        if handling != Handling::DoneOnce {
            self.repeated.add(&self.processed.take(positions));
        }
        self.processed.add(positions);
    }
}
