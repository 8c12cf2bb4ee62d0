//! The result of one scenario, in the words that all three forms of the report use.

use super::{records::Records, table::Table};
use crate::{
    app_test::{
        Test, TestError,
        baseline::Baseline,
        explain::{ExampleRecord, Explanation, Lesson, Step, advice, incident_step},
        faults::Trigger,
        log,
        options::Guarantee,
        output::RESULTS,
        scenario::Scenario,
        verdict::{Recording, Verdict},
        words::output_name,
    },
    messages::msg,
};
use ottla_causes::Diagnosis;
use ottla_lab::fault_test::Conclusion;
use serde::Serialize;
use std::{collections::BTreeSet, mem::take};

const MAX_LOG_BYTES: u64 = 128 << 10;
const MAX_INCIDENTS: usize = 8;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Status {
    Passed,
    Failed,
    #[default]
    NotTested,
    /// The test ended here without a verdict.
    Error,
}

#[derive(Debug, Default, Serialize)]
pub(crate) struct Outcome {
    pub name: &'static str,
    pub title: &'static str,
    pub description: &'static str,
    pub status: Status,
    /// Whether the application stopped working until it was restarted, or for good.
    pub is_stuck: bool,
    /// Whether the scenario was not tested because its fault cannot happen to this application.
    pub is_inapplicable: bool,
    /// Whether the scenario applies but was not tested, and so prevents a pass. The report sets it.
    pub is_gap: bool,
    /// The number of records whose fate the scenario does not show.
    pub unchecked: usize,
    /// The kind of failure in `junit.xml`.
    pub failure: &'static str,
    /// A short count, such as "3 lost". Empty if there is nothing to count.
    pub count: String,
    /// The result in one line, such as "3 of 200 records lost".
    pub headline: String,
    /// The mistake and its consequence, or why there is no verdict.
    pub explanation: String,
    pub diagnosis: Option<Diagnosis>,
    pub fix: String,
    pub lesson: Option<Lesson>,
    pub notes: Vec<String>,
    pub steps: Vec<Step>,
    pub records: Option<Records>,
    /// In place of `records`, for keys that have no offset in the input.
    pub table: Option<Table>,
    pub repeat: Vec<String>,
    pub log_path: String,
    /// `None` if the application was not started.
    pub log: Option<String>,
    /// Whether the end of the log is likely to say why there is no verdict.
    pub quotes_log: bool,
    /// The first errors in the log, if they may say why the application is stuck or has no verdict.
    pub errors: Vec<String>,
    pub seconds: u64,
}

impl Outcome {
    pub(crate) fn not_tested(test: &Test, scenario: Scenario, reason: &str) -> Outcome {
        let path = test.options.log_path(scenario);
        Outcome {
            name: scenario.name(),
            title: scenario.title(),
            description: scenario.description(),
            headline: msg!(test_headline_not_tested).to_owned(),
            explanation: reason.to_owned(),
            repeat: test.options.repeat(scenario),
            log: path.exists().then(|| log::tail(&path, MAX_LOG_BYTES)),
            log_path: path.display().to_string(),
            ..Outcome::default()
        }
    }

    pub(crate) fn error(test: &Test, scenario: Scenario, error: &TestError) -> Outcome {
        let headline = msg!(test_headline_no_verdict).to_owned();
        let quotes_log = matches!(error, TestError::Application(_));
        let [at_start, after_input] = log::first_errors(&test.options.log_path(scenario));
        let errors = if after_input.is_empty() { at_start } else { after_input };
        Outcome {
            errors: if quotes_log { errors } else { Vec::new() },
            status: Status::Error,
            headline,
            quotes_log,
            ..Outcome::not_tested(test, scenario, &error.to_string())
        }
    }

    pub(crate) fn judge(
        test: &Test,
        scenario: Scenario,
        baseline: &Baseline,
        recording: &Recording,
        trigger: Trigger,
    ) -> Result<Outcome, TestError> {
        let mut outcome = Outcome::not_tested(test, scenario, "");
        let incidents = recording.seen.incidents().take(MAX_INCIDENTS);
        outcome.steps = incidents.map(|incident| incident_step(incident, test.options.input())).collect();
        (outcome.notes, outcome.is_stuck) = (recording.notes.clone(), recording.is_stuck);
        let missed = match (trigger, recording.retried_for) {
            (Trigger::Missed(reason), _) => Some(reason),
            (_, Some(time)) if !recording.is_stuck => Some(msg!(test_missed_still_retrying, seconds = time.as_secs())),
            _ => None,
        };
        if test.options.compares_totals() {
            outcome.judge_totals(test, baseline, recording, missed)?;
        } else {
            outcome.judge_records(test, baseline, recording, missed)?;
        }
        if scenario == Scenario::NoFaults && outcome.status == Status::Passed {
            outcome.unchecked = baseline.unchecked(test, recording);
        }
        outcome.note_unknown_topic(test, scenario, recording);
        outcome.finish(test, scenario);
        Ok(outcome)
    }

    fn judge_records(
        &mut self,
        test: &Test,
        baseline: &Baseline,
        recording: &Recording,
        missed: Option<String>,
    ) -> Result<(), TestError> {
        let verdict = Verdict::new(test, baseline, recording)?;
        let records = 0..test.input.records.len();
        let total = records.filter(|record| !test.sends() || recording.seen.requests(*record) > 0).count();
        self.note_fates(test, recording, &verdict);
        let example = |affected| ExampleRecord::choose(test, recording, affected);
        let forbids_duplicates = test.options.guarantee == Guarantee::ExactlyOnce;
        let waiting =
            example(&verdict.waiting).filter(|_| recording.bad_record.is_none() && !verdict.has_recovered(recording));
        // A retry topic can hold a record back on purpose.
        let is_blocked = waiting.is_some_and(|example| !recording.in_transit.contains(&example.record));
        self.is_stuck |= (is_blocked && missed.is_none()) || recording.refusal.is_some();
        let no_verdict = missed.or_else(|| waiting.map(|example| unfinished(test, example, recording, &verdict)));
        let no_verdict = no_verdict.or_else(|| undeclared_dead_letters(test, &verdict));
        if let Some(reason) = &verdict.doubt {
            self.explanation.clone_from(reason);
        } else if let Some(example) = example(&verdict.lost) {
            let count = verdict.lost.len();
            (self.count, self.headline) = (msg!(test_count_lost, count), msg!(test_headline_lost, count, total));
            if test.sends() && verdict.lost.values().all(|topic| topic == RESULTS) {
                (self.count, self.headline) =
                    (msg!(test_count_not_stored, count), msg!(test_headline_not_stored, count, total));
            }
            self.show(test, recording, &verdict, example, example.explain_loss());
        } else if let Some(reason) = no_verdict.filter(|_| !forbids_duplicates || verdict.duplicated.is_empty()) {
            self.explanation = reason;
        } else if self.has_lower_totals(test, baseline, recording, &verdict) {
            return Ok(());
        } else if let Some(example) = example(&verdict.duplicated) {
            let count = verdict.duplicated.len();
            (self.count, self.headline) =
                (msg!(test_count_duplicates, count), msg!(test_headline_duplicated, count, total));
            let outputs = verdict.tally.count(example.record, example.topic());
            self.show(test, recording, &verdict, example, example.explain_duplicate(outputs));
            self.allow_duplicates(test);
        } else {
            if test.sends() {
                self.count = msg!(test_count_accepted, count = recording.seen.offsets.left_behind.len());
            }
            let filtered = if test.sends() { 0 } else { total - baseline.required.counts.len() };
            (self.status, self.headline) =
                (Status::Passed, msg!(test_headline_passed, filtered, checked = total - filtered));
        }
        Ok(())
    }

    fn show(
        &mut self,
        test: &Test,
        recording: &Recording,
        verdict: &Verdict,
        example: ExampleRecord<'_>,
        explanation: Explanation,
    ) {
        self.steps = example.steps(explanation.culprit);
        self.fail(!verdict.lost.is_empty(), explanation, recording);
        match test.sends() {
            true => self.table = Some(Table::of_requests(test, recording, verdict)),
            false => self.records = Some(Records::new(test, recording, verdict, example)),
        }
    }

    pub(super) fn fail(&mut self, is_loss: bool, explanation: Explanation, recording: &Recording) {
        let Explanation { evidence, diagnosis, .. } = explanation;
        (self.status, self.explanation) = (Status::Failed, format!("{} {}", evidence.join(" "), diagnosis.sentence()));
        (self.fix, self.lesson) = (advice(diagnosis, recording), Lesson::about(diagnosis));
        self.diagnosis = Some(diagnosis);
        self.failure = if is_loss { "lost" } else { "duplicated" };
    }

    /// Turns a failure because of duplicates into a pass, unless the guarantee forbids them.
    pub(super) fn allow_duplicates(&mut self, test: &Test) {
        if test.options.guarantee == Guarantee::AtLeastOnce {
            (self.status, self.fix) = (Status::Passed, msg!(test_duplicates_allowed).to_owned());
            self.headline = msg!(test_headline_passed_with, count = &self.count);
        }
    }

    /// Allows for a write to a topic that does not exist. Some clients neither create a topic nor name it in a request, so only
    /// the log shows that.
    fn note_unknown_topic(&mut self, test: &Test, scenario: Scenario, recording: &Recording) {
        let has_created_topic = recording.seen.written.iter().any(|topic| !test.is_output(topic));
        let log = self.log.as_deref().unwrap_or_default().to_lowercase().replace('_', " ");
        if has_created_topic || !log.contains("unknown topic") {
            return;
        }
        if self.failure == "lost" {
            self.notes.push(msg!(test_unknown_topic).to_owned());
        } else if self.is_stuck && self.status != Status::Failed {
            *self = Outcome {
                steps: take(&mut self.steps),
                ..Outcome::not_tested(test, scenario, msg!(test_unknown_topic))
            };
        }
    }

    /// Puts what a plain pass would hide into the count and the headline.
    fn finish(&mut self, test: &Test, scenario: Scenario) {
        self.is_stuck &= self.status != Status::Failed;
        if self.is_stuck {
            [_, self.errors] = log::first_errors(&test.options.log_path(scenario));
            self.count = msg!(test_count_stuck).to_owned();
            self.headline = match self.status {
                Status::Passed => msg!(test_headline_stuck).to_owned(),
                _ => msg!(test_headline_stuck_for_good).to_owned(),
            };
            if self.status == Status::Passed {
                (self.explanation, self.fix) = Default::default();
                (self.diagnosis, self.lesson, self.records, self.table) = (None, None, None, None);
            }
            if test.options.is_strict() {
                (self.status, self.failure) = (Status::Failed, "stuck");
            }
        } else if self.unchecked > 0 && self.count.is_empty() {
            self.count = msg!(test_count_unchecked, count = self.unchecked);
        }
    }

    /// Adds notes on the records that are neither lost nor in their usual output.
    fn note_fates(&mut self, test: &Test, recording: &Recording, verdict: &Verdict) {
        let accepted =
            verdict.dead_letters.values().filter(|topic| test.is_declared(topic) || !test.options.is_strict());
        for topic in accepted.collect::<BTreeSet<_>>() {
            let count = verdict.dead_letters.values().filter(|other| *other == topic).count();
            self.notes.push(msg!(test_note_diverted, count, topic = output_name(topic)));
        }
        let lost_topics = verdict.lost.keys().flat_map(|record| verdict.tally.topics(*record));
        for topic in lost_topics.filter(|topic| recording.seen.consumed.contains(*topic)).collect::<BTreeSet<_>>() {
            self.notes.push(msg!(test_note_consumed, topic));
        }
        let count = verdict.waiting.len();
        if count > 0 && verdict.has_recovered(recording) {
            self.notes.retain(|note| note != msg!(test_note_restarted));
            self.notes.push(msg!(test_note_tail, count));
            (self.is_stuck, self.unchecked) = (false, count);
        } else if count > 0 && recording.bad_record.is_some() {
            self.note_blocked(count);
        }
        let topics = recording.bad_record.into_iter().flat_map(|bad| verdict.tally.topics(bad));
        for topic in topics.filter(|topic| recording.is_side_topic(topic)) {
            self.notes.push(msg!(test_note_bad_record_in, topic = output_name(topic)));
        }
    }

    pub(super) fn note_blocked(&mut self, count: usize) {
        self.notes.retain(|note| note != msg!(test_note_restarted));
        self.notes.push(msg!(test_note_blocked, count));
        self.is_stuck = true;
    }
}

fn unfinished(test: &Test, example: ExampleRecord<'_>, recording: &Recording, verdict: &Verdict) -> String {
    let (topic, ExampleRecord { partition, offset, .. }) = (test.options.input(), example);
    let whereabouts = match recording.in_transit.contains(&example.record) {
        true => msg!(test_internal_lag).to_owned(),
        false => Conclusion::StillWaiting { id: &example.key(), topic, partition, offset }.to_string(),
    };
    msg!(test_unfinished, count = verdict.waiting.len(), whereabouts)
}

/// Records that have reached only a topic that no option names may be dead letters, or just be mentioned in a log.
fn undeclared_dead_letters(test: &Test, verdict: &Verdict) -> Option<String> {
    let topic = verdict.dead_letters.values().find(|topic| test.options.is_strict() && !test.is_declared(topic))?;
    let count = verdict.dead_letters.values().filter(|other| *other == topic).count();
    Some(msg!(test_undeclared_topic, count, topic = output_name(topic)))
}
