//! The result of one scenario, in the words that all three forms of the report use.

use super::records::Records;
use crate::{
    app_test::{
        Test, TestError,
        baseline::Baseline,
        explain::{ExampleRecord, Explanation, Lesson, Step, incident_step},
        faults::Trigger,
        log,
        options::Guarantee,
        scenario::Scenario,
        verdict::{Recording, Verdict},
        words::output_name,
    },
    messages::msg,
};
use ottla_lab::fault_test::Conclusion;
use serde::Serialize;
use std::collections::BTreeSet;

const MAX_LOG_BYTES: u64 = 128 << 10;
const MAX_INCIDENTS: usize = 8;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Status {
    Passed,
    Failed,
    #[default]
    NotTested,
    /// The test ended here without a verdict.
    Error,
}

#[derive(Debug, Default, Serialize)]
pub struct Outcome {
    pub name: &'static str,
    pub title: &'static str,
    pub description: &'static str,
    pub status: Status,
    /// A short count, such as "3 lost". Empty if there is nothing to count.
    pub count: String,
    /// The result in one line, such as "3 of 200 records lost".
    pub headline: String,
    /// The mistake and its consequence, or why there is no verdict.
    pub explanation: String,
    pub fix: &'static str,
    pub lesson: Option<Lesson>,
    pub notes: Vec<String>,
    pub steps: Vec<Step>,
    pub records: Option<Records>,
    pub repeat: Vec<String>,
    pub log_path: String,
    /// `None` if the application was not started.
    pub log: Option<String>,
    /// Whether the end of the log is likely to say why there is no verdict.
    pub quotes_log: bool,
    pub seconds: u64,
}

impl Outcome {
    pub fn not_tested(test: &Test, scenario: Scenario, reason: &str) -> Outcome {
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

    pub fn error(test: &Test, scenario: Scenario, error: &TestError) -> Outcome {
        let headline = msg!(test_headline_no_verdict).to_owned();
        let quotes_log = matches!(error, TestError::Application(_));
        Outcome {
            status: Status::Error,
            headline,
            quotes_log,
            ..Outcome::not_tested(test, scenario, &error.to_string())
        }
    }

    pub fn judge(
        test: &Test,
        scenario: Scenario,
        baseline: &Baseline,
        recording: &Recording,
        trigger: Trigger,
    ) -> Result<Outcome, TestError> {
        let (verdict, total) = (Verdict::new(test, baseline, recording)?, test.input.records.len());
        let mut outcome = Outcome::not_tested(test, scenario, "");
        let incidents = recording.seen.incidents().take(MAX_INCIDENTS);
        outcome.steps = incidents.map(|incident| incident_step(incident, test.options.input())).collect();
        outcome.notes = notes(recording, &verdict);
        let example = |affected| ExampleRecord::choose(test, recording, affected);
        let forbids_duplicates = test.options.guarantee == Guarantee::ExactlyOnce;
        let duplicate = example(&verdict.duplicated);
        let no_verdict = match (trigger, example(&verdict.waiting).filter(|_| recording.bad_record.is_none())) {
            (Trigger::Missed(reason), _) => Some(reason),
            (_, Some(example)) if !verdict.has_recovered(recording) => {
                Some(unfinished(test, example, recording, &verdict))
            }
            _ => None,
        };
        if let Some(reason) = &verdict.doubt {
            outcome.explanation.clone_from(reason);
        } else if let Some(example) = example(&verdict.lost) {
            let count = verdict.lost.len();
            (outcome.count, outcome.headline) = (msg!(test_count_lost, count), msg!(test_headline_lost, count, total));
            outcome.fail(example, example.explain_loss());
            outcome.records = Some(Records::new(test, recording, &verdict, example));
        } else if let Some(reason) = no_verdict.filter(|_| !(forbids_duplicates && duplicate.is_some())) {
            outcome.explanation = reason;
        } else if let Some(example) = duplicate {
            let count = verdict.duplicated.len();
            (outcome.count, outcome.headline) =
                (msg!(test_count_duplicates, count), msg!(test_headline_duplicated, count, total));
            outcome.fail(example, example.explain_duplicate(verdict.tally.count(example.record, example.topic())));
            outcome.records = Some(Records::new(test, recording, &verdict, example));
            if !forbids_duplicates {
                (outcome.status, outcome.fix) = (Status::Passed, msg!(test_duplicates_allowed));
                outcome.headline = msg!(test_headline_passed_with, count = &outcome.count);
            }
        } else {
            let checked = baseline.required.counts.len();
            (outcome.status, outcome.headline) =
                (Status::Passed, msg!(test_headline_passed, filtered = total - checked, checked));
            if scenario == Scenario::NoFaults && checked < total {
                outcome.count = msg!(test_count_unchecked, count = total - checked);
            }
        }
        Ok(outcome)
    }

    fn fail(&mut self, example: ExampleRecord<'_>, explanation: Explanation) {
        let Explanation { sentences, fix, lesson, culprit } = explanation;
        (self.status, self.explanation) = (Status::Failed, sentences.join(" "));
        (self.fix, self.lesson, self.steps) = (fix, Some(lesson), example.steps(culprit));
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

fn notes(recording: &Recording, verdict: &Verdict) -> Vec<String> {
    let mut notes = recording.notes.clone();
    for topic in verdict.dead_letters.values().collect::<BTreeSet<_>>() {
        let count = verdict.dead_letters.values().filter(|other| *other == topic).count();
        notes.push(msg!(test_note_diverted, count, topic = output_name(topic)));
        notes.extend(recording.seen.offsets.has_commits(topic).then(|| msg!(test_note_consumed, topic)));
    }
    let count = verdict.waiting.len();
    if count > 0 && (recording.bad_record.is_some() || verdict.has_recovered(recording)) {
        notes.retain(|note| note != msg!(test_note_restarted));
        notes.push(if verdict.has_recovered(recording) {
            msg!(test_note_tail, count)
        } else {
            msg!(test_note_blocked, count)
        });
    }
    let topics = recording.bad_record.into_iter().flat_map(|bad| verdict.tally.topics(bad));
    notes.extend(
        topics
            .filter(|topic| recording.is_side_topic(topic))
            .map(|topic| msg!(test_note_bad_record_in, topic = output_name(topic))),
    );
    notes
}
