//! Compares the records that were produced to an application's input topic with those that it processed, to find its
//! backlog and the records that it skipped, repeated or reordered.

use super::HarmKind;
use crate::observers::ranges::Ranges;
use ottla_collections::OrderedMap;
use ottla_world::Time;
use std::collections::VecDeque;

/// A record's ID: the producer run (one start of the producer) and the record's sequence number in it.
pub(super) type RecordId = (u32, i64);

/// A queue counts as shrinking if its length fell over each of the last two periods of this many samples.
const TREND_SAMPLES: usize = 3;

/// The state of one application's input.
#[derive(Clone, Debug, Default)]
pub(super) struct InputTracker {
    /// The unprocessed records, by partition.
    pub(super) queues: OrderedMap<i32, Queue>,
    /// The sequence numbers of the processed records, by producer run.
    processed: OrderedMap<u32, Ranges>,
    /// The highest sequence number that was processed, by producer run and record key.
    highest_sequences: OrderedMap<(u32, String), i64>,
    /// The records that the application has skipped, and when. A record is removed if it is processed later, for
    /// example after an offset reset.
    pub(super) missing: OrderedMap<RecordId, Time>,
    /// How many records were ever skipped.
    pub(super) skipped: u64,
}

/// The unprocessed records of one partition, in the order of their acknowledgements.
#[derive(Clone, Debug, Default)]
pub(super) struct Queue {
    records: VecDeque<PendingRecord>,
    /// When the application last processed a record of this partition.
    progress_at: Time,
    /// The latest samples of its length, newest first.
    lengths: VecDeque<usize>,
}

#[derive(Clone, Copy, Debug)]
struct PendingRecord {
    id: RecordId,
    offset: i64,
    written_at: Time,
}

impl Queue {
    pub(super) fn len(&self) -> usize {
        self.records.len()
    }

    /// When its oldest record was written.
    pub(super) fn oldest(&self) -> Option<Time> {
        self.records.front().map(|record| record.written_at)
    }

    /// The time since which it has had records and made no progress.
    pub(super) fn stalled_since(&self) -> Option<Time> {
        Some(self.oldest()?.max(self.progress_at))
    }

    pub(super) fn sample(&mut self) {
        self.lengths.push_front(self.records.len());
        self.lengths.truncate(2 * TREND_SAMPLES + 1);
    }

    pub(super) fn is_shrinking(&self) -> bool {
        let length = |age| self.lengths.get(age);
        length(0) < length(TREND_SAMPLES) && length(TREND_SAMPLES) < length(2 * TREND_SAMPLES)
    }
}

impl InputTracker {
    /// Queues a record that was written, unless the application processed it before the producer received the acknowledgement.
    pub(super) fn add_written(&mut self, now: Time, partition: i32, offset: i64, id: RecordId) {
        if !self.is_processed(id) {
            self.queues.entry(partition).or_default().records.push_back(PendingRecord { id, offset, written_at: now });
        }
    }

    /// Records that the application processed a record. Returns the harm, if it is a repeat or follows a later one with its key.
    pub(super) fn process(
        &mut self,
        now: Time,
        place: (i32, i64),
        id: RecordId,
        key: Option<&str>,
    ) -> Option<HarmKind> {
        let (run, sequence) = id;
        let is_new =
            !self.processed.entry(run).or_default().insert_new(sequence..sequence.saturating_add(1)).is_empty();
        self.missing.remove(&id);
        self.advance_queue(now, place, id);
        if !is_new {
            return Some(HarmKind::Duplicated);
        }
        let highest = self.highest_sequences.entry((run, key?.to_owned())).or_default();
        *highest = sequence.max(*highest);
        (*highest > sequence).then_some(HarmKind::Reordered)
    }

    /// Removes a record from its queue, with those before it in the log, which the application has skipped.
    fn advance_queue(&mut self, now: Time, (partition, offset): (i32, i64), id: RecordId) {
        let Some(queue) = self.queues.get_mut(&partition) else { return };
        queue.progress_at = now;
        let position = queue.records.iter().position(|record| record.id == id);
        if let Some(position) = position {
            queue.records.remove(position);
        }
        // Offsets are reused after a truncation and unknown with `acks=0`, so a record also counts as earlier if it is
        // from the same producer run and ahead in the queue.
        let is_earlier = |(index, record): &(usize, &PendingRecord)| {
            (0..offset).contains(&record.offset) || (Some(*index) < position && record.id.0 == id.0)
        };
        let skipped = queue.records.iter().enumerate().take_while(is_earlier).count();
        for record in Vec::from_iter(queue.records.drain(..skipped)) {
            if !self.is_processed(record.id) && self.missing.insert(record.id, now).is_none() {
                self.skipped += 1;
            }
        }
    }

    fn is_processed(&self, (run, sequence): RecordId) -> bool {
        self.processed.get(&run).is_some_and(|sequences| sequences.contains(sequence))
    }
}
