//! Compares a finished run with the run without faults.

use super::{
    Test, TestError,
    baseline::Baseline,
    output::{Output, Tally},
    run::Run,
    wire::Observer,
    words::{output_name, printable},
};
use crate::messages::msg;
use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

/// The history and output of a finished run.
#[derive(Default)]
pub struct Recording {
    pub seen: Observer,
    pub outputs: Vec<Output>,
    pub notes: Vec<String>,
    pub bad_record: Option<usize>,
    pub crashes: usize,
    pub in_transit: BTreeSet<usize>,
    pub after_fault: Range<usize>,
}

impl From<Run<'_>> for Recording {
    fn from(run: Run<'_>) -> Recording {
        let (crashes, in_transit) = (run.application.crashes.len(), run.in_transit());
        let Run { seen, outputs, notes, bad_record, after_fault, .. } = run;
        Recording { seen, outputs, notes, bad_record, crashes, in_transit, after_fault }
    }
}

impl Recording {
    /// Whether a topic has records for less than half of the input, unlike an audit or changelog topic.
    pub fn is_side_topic(&self, topic: &str) -> bool {
        self.outputs.iter().filter(|output| output.topic == topic).count() < self.seen.offsets.records.len() / 2
    }
}

/// The records that did not end as they do without faults, each with the topic concerned.
#[derive(Debug, Default)]
pub struct Verdict {
    pub tally: Tally,
    pub lost: BTreeMap<usize, String>,
    /// These have no output yet, but can still be delivered.
    pub waiting: BTreeMap<usize, String>,
    pub duplicated: BTreeMap<usize, String>,
    pub dead_letters: BTreeMap<usize, String>,
    /// Why the lost records may not be lost after all.
    pub doubt: Option<String>,
}

impl Verdict {
    pub fn new(test: &Test, baseline: &Baseline, recording: &Recording) -> Result<Verdict, TestError> {
        let (tally, mut verdict) = (baseline.matcher.tally(&recording.outputs), Verdict::default());
        let (seen, records) = (&recording.seen, 0..test.input.records.len());
        let has_tried = test.outputs().any(|topic| seen.written.contains(topic) || tally.records_in(topic) > 0);
        if !has_tried
            && records.clone().all(|record| seen.pace.deliveries(record) > 0 && seen.offsets.is_passed(record))
        {
            return Err(TestError::Options(msg!(test_remembers).to_owned()));
        }
        for record in records.filter(|record| Some(*record) != recording.bad_record) {
            let is_passed = seen.offsets.is_passed(record) && !recording.in_transit.contains(&record);
            match (baseline.shortfall(&tally, record), baseline.unexpected_topic(&tally, record)) {
                (Some(_), Some(topic)) => _ = verdict.dead_letters.insert(record, topic.to_owned()),
                (Some(topic), None) if is_passed => _ = verdict.lost.insert(record, topic.to_owned()),
                (Some(topic), None) => _ = verdict.waiting.insert(record, topic.to_owned()),
                (None, Some(topic))
                    if baseline.filtered.contains(&record)
                        && test.is_output(topic)
                        && baseline.tally.records_in(topic) > 0 =>
                {
                    let key = printable(&test.input.records[record].key);
                    verdict.doubt = Some(msg!(test_unstable, key, output = output_name(topic)));
                }
                (None, _) => {}
            }
            let is_repeated = |topic: &&str| tally.count(record, topic) > baseline.tally.count(record, topic).max(1);
            verdict.duplicated.extend(test.outputs().find(is_repeated).map(|topic| (record, topic.to_owned())));
        }
        // A record that was filtered without faults now has output. Unless the bad record can explain that, the application is
        // not deterministic and the runs cannot be compared.
        if let Some(reason) = verdict.doubt.take_if(|_| recording.bad_record.is_none()) {
            return Err(TestError::Incomparable(reason));
        }
        verdict.tally = tally;
        verdict.doubt = verdict
            .doubt
            .take()
            .or_else(|| verdict.unrecognized(baseline, recording))
            .filter(|_| !verdict.lost.is_empty());
        Ok(verdict)
    }

    /// Returns a reason to doubt the loss if a topic has enough unmatched new records to be the dead letters of the lost ones.
    fn unrecognized(&self, baseline: &Baseline, recording: &Recording) -> Option<String> {
        // The bad record's own dead letter explains no loss.
        let own = usize::from(recording.bad_record.is_some_and(|bad| !self.tally.counts.contains_key(&bad)));
        let (topic, _) = self.tally.unmatched.iter().find(|(topic, count)| {
            // In the run without faults, a dead-letter topic has at most one record per filtered input record. A topic with more
            // holds something else, such as metrics.
            let usual = baseline.tally.unmatched.get(*topic).copied().unwrap_or(0);
            usual <= baseline.filtered.len() && **count >= usual + own + self.lost.len()
        })?;
        Some(msg!(test_unrecognized, count = self.lost.len(), output = output_name(topic)))
    }

    /// Whether the application has dealt with every record up to the fault, and with some after it.
    pub fn has_recovered(&self, recording: &Recording) -> bool {
        self.waiting.keys().all(|record| recording.after_fault.contains(record))
            && self.tally.counts.range(recording.after_fault.clone()).next().is_some()
    }
}
