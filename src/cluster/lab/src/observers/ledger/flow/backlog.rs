//! The recent history of a reader's backlog, from which Why? tells a slow group from one that is recovering.

use super::Flow;
use ottla_view::Reader;
use ottla_world::Time;
use std::{collections::VecDeque, ops::Range};

const SAMPLE_INTERVAL_MS: u64 = 1_000;
const MAX_SAMPLES: usize = 120;

/// A reader's counts at one time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sample {
    pub(crate) at: Time,
    pub(crate) sent: u64,
    pub(crate) processed: u64,
    pub(crate) waiting: u64,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Backlog {
    /// The samples since a consumer last changed its position or repeated a record, oldest first.
    pub(crate) samples: VecDeque<Sample>,
    /// From the last sample with a usual backlog to the next one. The end is `Time::MAX` if there is no next one.
    pub(crate) onset: Option<Range<Time>>,
    /// The largest backlog since then.
    pub(crate) peak: u64,
}

impl Flow {
    /// The backlog of a reader that keeps pace: a second's work, and the record that each consumer is working on.
    pub(crate) fn usual_backlog(&self, now: Time, reader: &Reader) -> u64 {
        self.readers.get(reader).map_or(0, |state| state.meter.at(now).mean_per_s().max(1) + state.pids.len() as u64)
    }

    pub(crate) fn sample(&self, at: Time, reader: &Reader) -> Sample {
        let in_producers = self.sends.senders.values().map(|sender| sender.buffered).sum();
        let mut sample = Sample { at, sent: self.sends.sent, processed: 0, waiting: in_producers };
        for (_, stored) in self.logs() {
            sample.waiting += self.unprocessed(stored, Some(reader), 0).waiting.len();
            sample.processed += stored.readers.get(reader).map_or(0, |progress| progress.processed);
        }
        sample
    }

    /// Adds a sample for each reader, if one is due.
    pub(super) fn sample_backlogs(&mut self, now: Time) {
        if now < self.next_sample_at {
            return;
        }
        self.next_sample_at = now.plus_millis(SAMPLE_INTERVAL_MS);
        let measure = |reader| (self.sample(now, reader), self.usual_backlog(now, reader));
        let measured = Vec::from_iter(self.readers.keys().map(measure));
        for (state, (sample, usual)) in self.readers.values_mut().zip(measured) {
            state.backlog.add(sample, usual);
        }
    }
}

impl Backlog {
    fn add(&mut self, sample: Sample, usual: u64) {
        if self.samples.len() == MAX_SAMPLES {
            self.samples.pop_front();
        }
        self.samples.push_back(sample);
        if sample.waiting <= usual {
            (self.onset, self.peak) = (Some(sample.at..Time::MAX), 0);
        } else if let Some(onset) = &mut self.onset {
            onset.end = onset.end.min(sample.at);
        }
        self.peak = self.peak.max(sample.waiting);
    }
}
