//! Compares a finished run with the run without faults.

use super::{
    Test, TestError,
    baseline::Baseline,
    output::{Output, Tally},
    run::Run,
    wire::Observer,
    words::{place, printable},
};
use crate::messages::msg;
use std::collections::BTreeMap;

/// What remains of a run when its cluster is gone.
#[derive(Default)]
pub struct Recording {
    pub seen: Observer,
    pub outputs: Vec<Output>,
    pub notes: Vec<String>,
    pub bad_record: Option<usize>,
    pub crashes: usize,
    pub has_internal_lag: bool,
}

impl From<Run<'_>> for Recording {
    fn from(run: Run<'_>) -> Recording {
        let (crashes, has_internal_lag) = (run.application.crashes.len(), run.has_internal_lag());
        let Run { seen, outputs, notes, bad_record, .. } = run;
        Recording { seen, outputs, notes, bad_record, crashes, has_internal_lag }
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
    /// A topic with enough unrecognized new records to be the dead letters of the lost ones.
    pub unrecognized: Option<String>,
}

impl Verdict {
    pub fn new(test: &Test, baseline: &Baseline, recording: &Recording) -> Result<Verdict, TestError> {
        let (tally, mut verdict) = (baseline.matcher.tally(&recording.outputs), Verdict::default());
        for record in (0..test.input.records.len()).filter(|record| Some(*record) != recording.bad_record) {
            let is_passed = recording.seen.offsets.is_passed(record) && !recording.has_internal_lag;
            match (baseline.shortfall(&tally, record), baseline.diversion(&tally, record)) {
                (Some(_), Some(topic)) => _ = verdict.dead_letters.insert(record, topic.to_owned()),
                (Some(topic), None) if is_passed => _ = verdict.lost.insert(record, topic.to_owned()),
                (Some(topic), None) => _ = verdict.waiting.insert(record, topic.to_owned()),
                // Leaving out one value can change what a filter with state lets through.
                (None, Some(topic))
                    if recording.bad_record.is_none()
                        && !baseline.required.counts.contains_key(&record)
                        && test.is_output(topic)
                        && baseline.tally.records_in(topic) > 0 =>
                {
                    let key = printable(&test.input.records[record].key);
                    return Err(TestError::Incomparable(msg!(test_unstable, key, output = place(topic))));
                }
                (None, _) => {}
            }
            let is_repeated = |topic: &&str| tally.count(record, topic) > baseline.tally.count(record, topic).max(1);
            verdict.duplicated.extend(test.outputs().find(is_repeated).map(|topic| (record, topic.to_owned())));
        }
        // The bad record's own dead letter explains no loss.
        let needed =
            verdict.lost.len() + usize::from(recording.bad_record.is_some_and(|bad| !tally.counts.contains_key(&bad)));
        let could_explain = |(topic, count): &(&String, &usize)| {
            let usual = baseline.tally.unmatched.get(*topic).copied().unwrap_or(0);
            !verdict.lost.is_empty() && usual < test.input.records.len() / 2 && **count >= usual + needed
        };
        verdict.unrecognized = tally.unmatched.iter().find(could_explain).map(|(topic, _)| topic.clone());
        Ok(Verdict { tally, ..verdict })
    }
}
