//! The run without faults. It shows which output each record should have, and how the application works.

use super::{
    Test, TestError,
    history::WriteOutcome,
    input::ADVISED_RECORDS,
    output::{Matcher, Output, Part, RESULTS, Tally},
    run::Run,
    scenario::Scenario,
    tracing,
    verdict::Recording,
    words::{list, output_name, printable},
};
use crate::messages::msg;
use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
    time::Duration,
};

/// How long to wait for an idle application's first commit. It exceeds the default `commit.interval.ms` of Kafka Streams.
const FIRST_COMMIT_TIMEOUT: Duration = Duration::from_secs(35);
const QUIET_TIME: Duration = Duration::from_secs(1);
/// A record that is fetched this often without any result is being retried.
const RETRY_DELIVERIES: usize = 4;

/// How the application behaved in the run without faults.
#[derive(Clone, Debug, Default)]
pub struct Behavior {
    /// After this idle time, no more work is expected.
    pub idle_timeout: Duration,
    pub commits: bool,
    /// Whether it commits records before it sends their output, as it would with an outbox.
    pub commits_early: bool,
    pub has_group: bool,
    pub writes: bool,
    pub asks_for_acks: bool,
    /// The topics that it both writes and consumes.
    pub internal_topics: BTreeSet<String>,
}

/// The expected output, against which each scenario is judged. Input records are identified by their index.
pub struct Baseline {
    pub matcher: Matcher,
    pub behavior: Behavior,
    /// The number of distinct outputs of each record in each topic. A scenario with more in an output topic has duplicates.
    pub tally: Tally,
    /// With fewer outputs than these, a record is missing.
    pub required: Tally,
    /// The records that were committed without any required output.
    pub filtered: BTreeSet<usize>,
}

impl Baseline {
    /// A baseline without any expected output, for use during the run without faults.
    pub fn empty(test: &Test) -> Baseline {
        let behavior = Behavior { idle_timeout: Duration::from_secs(test.options.idle_s), ..Behavior::default() };
        Baseline {
            matcher: Matcher::new(&test.input.records),
            behavior,
            tally: Tally::default(),
            required: Tally::default(),
            filtered: BTreeSet::new(),
        }
    }

    pub fn measure(test: &Test) -> Result<(Baseline, Recording), TestError> {
        let mut baseline = Baseline::empty(test);
        let mut run = Run::new(test, &baseline, Scenario::NoFaults)?;
        run.launch()?;
        process_all(&mut run)?;
        let (behavior, mut recording) = (behavior(&run), Recording::from(run));
        baseline.behavior = behavior;
        let opaque = tracing::opaque_topics(test, &baseline.matcher, &recording.outputs);
        if !opaque.is_empty() {
            baseline.matcher.traced = tracing::trace(test, &baseline, &opaque, &recording.outputs)?;
            recording.notes.push(msg!(test_note_traced, output = list(opaque.iter().map(|topic| output_name(topic)))));
        }
        baseline.expect(test, &recording);
        baseline.check_finished(test, &recording)?;
        recording.notes.extend(baseline.notes(test, &recording));
        Ok((baseline, recording))
    }

    /// Derives the expected output from the run without faults.
    pub fn expect(&mut self, test: &Test, recording: &Recording) {
        let mut known = BTreeSet::new();
        let is_new = |output: &&Output| {
            known.insert((output.topic.clone(), Part::Both.of(output), self.matcher.sources(output)))
        };
        self.tally = self.matcher.tally(&recording.outputs.iter().filter(is_new).cloned().collect::<Vec<_>>());
        self.required = self.tally.clone();
        // A topic outside `--output` is required only if records go there instead of to an output topic, as dead letters do.
        let with_output = self.tally.counts.values().filter(|topics| topics.keys().any(|topic| test.is_output(topic)));
        let optional: BTreeSet<_> =
            with_output.flat_map(BTreeMap::keys).chain(&self.behavior.internal_topics).collect();
        for (record, topics) in &mut self.required.counts {
            topics.retain(|topic, _| test.is_output(topic) || !optional.contains(topic));
            for (topic, count) in topics {
                if recording.seen.pace.deliveries(*record) > 1 || !test.is_output(topic) {
                    *count = 1;
                }
            }
        }
        self.required.counts.retain(|_, topics| !topics.is_empty());
        // A record whose output the application tried to write was not filtered.
        let refused = recording.seen.writes().filter(|write| matches!(write.outcome, WriteOutcome::Refused(_)));
        for write in refused.filter(|write| test.is_output(&write.topic)) {
            for record in &write.records {
                self.required.counts.entry(*record).or_insert_with(|| BTreeMap::from([(write.topic.clone(), 1)]));
            }
        }
        let without_output = (0..test.input.records.len()).filter(|record| !self.required.counts.contains_key(record));
        self.filtered = without_output.filter(|record| recording.seen.offsets.is_passed(*record)).collect();
    }

    /// The first of these records that has output in this topic, or in any.
    pub fn first_with_writes(&self, mut records: Range<usize>, topic: Option<&str>) -> Option<usize> {
        records.find(|record| {
            self.tally.topics(*record).any(|name| name != RESULTS && topic.is_none_or(|topic| topic == name))
        })
    }

    /// A topic that a record has reached, although it did not without faults.
    pub fn unexpected_topic<'t>(&self, tally: &'t Tally, record: usize) -> Option<&'t str> {
        tally.topics(record).find(|topic| self.tally.count(record, topic) + self.required.count(record, topic) == 0)
    }

    /// A topic that has too little of a record's output.
    pub fn shortfall(&self, tally: &Tally, record: usize) -> Option<&str> {
        self.required.topics(record).find(|topic| tally.count(record, topic) < self.required.count(record, topic))
    }

    /// Like [`Baseline::shortfall`], but `None` if the record went to an unexpected topic, such as a dead-letter topic.
    pub fn missing_output_topic(&self, tally: &Tally, record: usize) -> Option<&str> {
        self.shortfall(tally, record).filter(|_| self.unexpected_topic(tally, record).is_none())
    }

    /// Fails if records lack output because the application got stuck, and not because it filters them.
    fn check_finished(&self, test: &Test, recording: &Recording) -> Result<(), TestError> {
        let seen = &recording.seen;
        let is_unfinished =
            |record: &usize| !self.tally.counts.contains_key(record) && !seen.offsets.is_passed(*record);
        let unfinished: Vec<usize> = (0..test.input.records.len()).filter(is_unfinished).collect();
        let is_stuck = |record: &usize| !(1..RETRY_DELIVERIES).contains(&seen.pace.deliveries(*record));
        match unfinished.first() {
            Some(first) if recording.crashes > 0 || unfinished.iter().any(is_stuck) => {
                let key = printable(&test.input.records[*first].key);
                Err(TestError::Application(msg!(test_stuck_without_faults, count = unfinished.len(), key)))
            }
            _ => Ok(()),
        }
    }

    fn notes(&self, test: &Test, recording: &Recording) -> Vec<String> {
        let total = test.input.records.len();
        let count = total - self.required.counts.len();
        let mut notes = Vec::from_iter((count > 0).then(|| msg!(test_note_filtered, count, total)));
        notes.extend((total < ADVISED_RECORDS).then(|| msg!(test_note_few_records, least = ADVISED_RECORDS)));
        for topic in
            recording.seen.written.difference(&self.behavior.internal_topics).filter(|topic| !test.is_output(topic))
        {
            notes.push(match self.required.records_in(topic) {
                0 => msg!(test_note_other_topic, topic = printable(topic)),
                count => msg!(test_note_dead_letters, count, topic),
            });
        }
        let empty = test.outputs().filter(|topic| self.tally.records_in(topic) == 0);
        notes.extend(empty.map(|topic| msg!(test_note_empty_output, output = output_name(topic))));
        notes.extend((recording.crashes > 0).then(|| msg!(test_note_crashes, count = recording.crashes)));
        notes
    }
}

/// Gives the application the input in parts, as the other scenarios do, and waits until it has nothing left to do.
fn process_all(run: &mut Run<'_>) -> Result<(), TestError> {
    let (test, total) = (run.test, run.test.input.records.len());
    let idle_timeout = run.baseline.behavior.idle_timeout.max(run.startup / 2);
    let is_fetched = |run: &Run<'_>| run.sent().rev().all(|record| run.seen.pace.deliveries(record) > 0);
    let is_committed = |run: &Run<'_>| run.sent().rev().all(|record| run.seen.offsets.is_passed(record));
    let is_complete = |run: &Run<'_>| test.outputs().all(|topic| run.tally.records_in(topic) == total);
    let has_output = |run: &Run<'_>| run.outputs.iter().any(|output| test.is_output(&output.topic));
    let mut is_consuming = true;
    for quarter in 1..=4 {
        run.send(run.sent().end..total * quarter / 4)?;
        is_consuming = is_consuming && run.wait_while_active(test.options.timeout(), is_fetched)?;
    }
    run.wait_while_active(FIRST_COMMIT_TIMEOUT.min(test.options.timeout()).max(idle_timeout), |run| {
        let idle = run.seen.pace.idle();
        let is_quiet = idle >= idle_timeout.max(run.seen.pace.longest_gap * 3 / 2);
        let has_commits = || run.sent().any(|record| run.seen.offsets.is_passed(record));
        !is_consuming
            || (idle >= QUIET_TIME && is_committed(run) && is_complete(run))
            || (is_quiet && has_commits() && !run.outputs.is_empty() && run.in_transit().is_empty())
    })?;
    run.stop(!is_complete(run))?;
    if has_output(run) { Ok(()) } else { Err(TestError::Application(why_no_output(run))) }
}

fn why_no_output(run: &Run<'_>) -> String {
    let (output, first) = (list(run.test.outputs().map(output_name)), &run.test.input.records[0]);
    let others: BTreeSet<&str> = run.outputs.iter().map(|output| output_name(&output.topic)).collect();
    let last_write = run.seen.writes().filter(|write| run.test.is_output(&write.topic)).last();
    let cause = match last_write.map(|write| write.outcome) {
        Some(WriteOutcome::Refused(error)) => msg!(test_empty_refused, error = error.name()),
        Some(WriteOutcome::Aborted) => msg!(test_empty_aborted).to_owned(),
        _ if !others.is_empty() => msg!(test_empty_other_topics, others = list(others)),
        _ => msg!(test_empty_input, key = printable(&first.key), value = printable(&first.text)),
    };
    msg!(test_empty, output, cause)
}

fn behavior(run: &Run<'_>) -> Behavior {
    let seen = &run.seen;
    Behavior {
        // A slow start suggests a busy machine.
        idle_timeout: run.baseline.behavior.idle_timeout.max(run.startup / 2).max(seen.pace.longest_gap * 3 / 2),
        commits: seen.offsets.has_commits(run.test.options.input()),
        commits_early: seen.has_written_late,
        has_group: seen.clients.joins > 0,
        writes: !seen.written.is_empty(),
        asks_for_acks: seen.writes().any(|write| write.acks != 0),
        internal_topics: seen.written.iter().filter(|topic| seen.offsets.has_commits(topic)).cloned().collect(),
    }
}
