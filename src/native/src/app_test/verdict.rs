//! Compares a finished run with the run without faults.

use super::{
    Test, TestError,
    baseline::Baseline,
    output::{Output, Tally},
    run::Run,
    totals::Totals,
    wire::Observer,
    words::{output_name, printable},
};
use crate::messages::msg;
use ottla_lab::Delivery;
use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
    time::Duration,
};

/// The history and output of a finished run.
#[derive(Default)]
pub(super) struct Recording {
    pub seen: Observer,
    pub outputs: Vec<Output>,
    pub earlier_results: Vec<Output>,
    pub notes: Vec<String>,
    pub bad_record: Option<usize>,
    pub crashes: usize,
    pub in_transit: BTreeSet<usize>,
    pub after_fault: Range<usize>,
    pub is_stuck: bool,
    pub retried_for: Option<Duration>,
    /// Whether the application commits offsets in the run without faults.
    pub usually_commits: bool,
    /// With `--send`, why the last request failed, if the application accepted none after the fault.
    pub refusal: Option<String>,
}

impl From<Run<'_>> for Recording {
    fn from(run: Run<'_>) -> Recording {
        let (crashes, in_transit) = (run.application.crashes.len(), run.in_transit());
        let (usually_commits, retried_for) = (run.baseline.behavior.commits, run.retried_for);
        let Run { seen, outputs, earlier_results, notes, bad_record, after_fault, is_stuck, requests, .. } = run;
        let refusal = requests.failure;
        Recording {
            seen,
            outputs,
            earlier_results,
            notes,
            bad_record,
            crashes,
            in_transit,
            after_fault,
            is_stuck,
            retried_for,
            usually_commits,
            refusal,
        }
    }
}

impl Recording {
    pub(super) fn totals(&self, test: &Test) -> Totals {
        let totals = Totals::new(self.outputs.iter().filter(|output| test.is_output(&output.topic)));
        totals.after(Totals::new(self.earlier_results.iter()))
    }

    /// Whether a topic has records for less than half of the input, unlike an audit or changelog topic.
    pub(super) fn is_side_topic(&self, topic: &str) -> bool {
        self.outputs.iter().filter(|output| output.topic == topic).count() < self.seen.offsets.records.len() / 2
    }
}

/// The records that did not end as they do without faults, each with the topic concerned.
#[derive(Debug, Default)]
pub(super) struct Verdict {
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
    pub(super) fn new(test: &Test, baseline: &Baseline, recording: &Recording) -> Result<Verdict, TestError> {
        if test.sends() {
            return Ok(Verdict::of_requests(test, baseline, recording));
        }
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
            match (baseline.shortfall(&tally, record), baseline.dead_letter_topic(&tally, seen, record)) {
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
            verdict.add_repeat(test, &tally, record, |topic| baseline.tally.count(record, topic).max(1));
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

    fn of_requests(test: &Test, baseline: &Baseline, recording: &Recording) -> Verdict {
        let (tally, mut verdict) = (baseline.matcher.tally(&recording.outputs), Verdict::default());
        for record in 0..test.input.records.len() {
            let gap = baseline.request_gap(test, &tally, &recording.seen, record);
            verdict.lost.extend(gap.map(|topic| (record, topic.to_owned())));
            // A request that the test has repeated may have output each time.
            let requests = recording.seen.requests(record).max(1);
            let usual = |topic: &str| match baseline.tally.count(record, topic) {
                0 => baseline.tally.counts.keys().map(|other| baseline.tally.count(*other, topic)).max().unwrap_or(0),
                count => count,
            };
            verdict.add_repeat(test, &tally, record, |topic| usual(topic).max(1) * requests);
        }
        // An outbox can still deliver once the application works again.
        verdict.doubt = recording.refusal.as_ref().map(|reason| msg!(test_never_accepts_again, reason));
        Verdict { tally, ..verdict }
    }

    /// Counts a record as duplicated in the first topic that has more of its outputs than `allowed`.
    fn add_repeat(&mut self, test: &Test, tally: &Tally, record: usize, allowed: impl Fn(&str) -> usize) {
        let is_repeated =
            |topic: &&str| Delivery::of(tally.count(record, topic), 0..=allowed(topic)) == Delivery::Repeated;
        self.duplicated.extend(test.outputs().find(is_repeated).map(|topic| (record, topic.to_owned())));
    }

    /// Returns a reason to doubt the loss if a topic has enough unmatched new records to be the dead letters of the lost ones.
    fn unrecognized(&self, baseline: &Baseline, recording: &Recording) -> Option<String> {
        // The bad record's own dead letter explains no loss.
        let own = usize::from(recording.bad_record.is_some_and(|bad| !self.tally.counts.contains_key(&bad)));
        let (topic, _) = self.tally.unmatched.iter().find(|(topic, count)| {
            // In the run without faults, a dead-letter topic has at most one record per filtered input record. A topic with more
            // holds something else, such as metrics.
            let usual = baseline.tally.unmatched.get(*topic).copied().unwrap_or(0);
            let has_own_input = recording.seen.written.contains(&recording.seen.offsets.input);
            let may_be_dead_letters = !has_own_input && !recording.seen.consumed.contains(*topic);
            may_be_dead_letters && usual <= baseline.filtered.len() && **count >= usual + own + self.lost.len()
        })?;
        Some(msg!(test_unrecognized, count = self.lost.len(), output = output_name(topic)))
    }

    /// Whether the application has dealt with every record up to the fault, and with some after it.
    pub(super) fn has_recovered(&self, recording: &Recording) -> bool {
        self.waiting.keys().all(|record| recording.after_fault.contains(record))
            && self.tally.counts.range(recording.after_fault.clone()).next().is_some()
    }
}
