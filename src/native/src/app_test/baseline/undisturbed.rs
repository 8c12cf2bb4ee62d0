//! Runs the application without faults, and says why it has no output if it has none.

use super::Behavior;
use crate::{
    app_test::{
        TestError,
        history::WriteOutcome,
        log,
        output::{Output, RESULTS},
        run::Run,
        wire::Library,
        words::{list, output_name, printable},
    },
    messages::msg,
};
use std::{cell::OnceCell, collections::BTreeSet, time::Duration};

/// How long to wait for an idle application's first commit. It exceeds the default `commit.interval.ms` of Kafka Streams.
const FIRST_COMMIT_TIMEOUT: Duration = Duration::from_secs(35);
const QUIET_TIME: Duration = Duration::from_secs(1);
/// With `--send`, the requests that have not started after this time are left out.
const REQUEST_TIME: Duration = Duration::from_secs(20);
/// This much of the log's end is searched for input keys.
const LOG_BYTES: u64 = 64 << 10;

/// Starts the application, gives it the whole input, and stops it.
pub(super) fn process_all(run: &mut Run<'_>) -> Result<(), TestError> {
    let test = run.test;
    run.launch()?;
    if run.seen.clients.libraries.contains(&Library::Goka) && test.options.partitioner.is_none() && !test.sends() {
        return Err(TestError::Options(msg!(test_goka).to_owned()));
    }
    if test.sends() {
        request_all(run)?
    } else {
        consume_all(run)?
    }
    let is_empty = |topic: &&str| run.outputs.iter().all(|output| output.topic != *topic);
    let mut empty: Vec<&str> = test.outputs().filter(is_empty).collect();
    if empty.len() < test.outputs().count() {
        // With `--send`, every event needs its result.
        empty.retain(|topic| *topic == RESULTS && test.sends());
    }
    if empty.is_empty() { Ok(()) } else { Err(TestError::Application(why_no_output(run, &empty))) }
}

/// Gives the application the input in parts, as the other scenarios do, and waits until it has nothing left to do.
fn consume_all(run: &mut Run<'_>) -> Result<(), TestError> {
    let (test, total) = (run.test, run.test.input.records.len());
    let idle_timeout = run.baseline.behavior.idle_timeout.max(run.startup / 2);
    let is_fetched = |run: &Run<'_>| run.sent().rev().all(|record| run.seen.pace.deliveries(record) > 0);
    let is_committed = |run: &Run<'_>| run.sent().rev().all(|record| run.seen.offsets.is_passed(record));
    let is_complete = |run: &Run<'_>| test.outputs().all(|topic| run.tally.records_in(topic) == total);
    // The log is read once, when the application has been idle without any output.
    let has_errors = OnceCell::new();
    let has_failed = |run: &Run<'_>| {
        run.seen.pace.idle() >= idle_timeout
            && run.outputs.is_empty()
            && *has_errors.get_or_init(|| !log::first_errors(&run.log_path)[1].is_empty())
    };
    let mut is_consuming = true;
    for quarter in 1..=4 {
        run.send(run.sent().end..total * quarter / 4)?;
        if is_consuming {
            run.wait_while_active(test.options.timeout(), |run| is_fetched(run) || has_failed(run))?;
            is_consuming = is_fetched(run);
            if test.options.compares_totals() && test.options.results.is_some() {
                run.sample_results()?;
            }
        }
    }
    run.wait_while_active(FIRST_COMMIT_TIMEOUT.min(test.options.timeout()).max(idle_timeout), |run| {
        let idle = run.seen.pace.idle();
        let is_quiet = idle >= idle_timeout.max(run.seen.pace.longest_gap * 3 / 2);
        let has_commits = || run.sent().any(|record| run.seen.offsets.is_passed(record));
        !is_consuming
            || has_failed(run)
            || (is_quiet && is_committed(run) && run.seen.written.is_empty() && !test.options.has_results())
            || (idle >= QUIET_TIME && is_committed(run) && is_complete(run))
            || (is_quiet && has_commits() && !run.outputs.is_empty() && run.in_transit().is_empty())
    })?;
    run.stop(!is_complete(run))
}

fn request_all(run: &mut Run<'_>) -> Result<(), TestError> {
    run.send(run.sent().end..run.test.input.records.len())?;
    run.requests.allow(REQUEST_TIME);
    run.wait_for_events(0)?;
    run.requests.failure = None;
    run.wait(QUIET_TIME, |_| false)?;
    let is_incomplete = run.missing().next().is_some();
    run.stop(is_incomplete)
}

fn why_no_output(run: &Run<'_>, empty: &[&str]) -> String {
    let (output, first) = (list(empty.iter().map(|topic| output_name(topic))), &run.test.input.records[0]);
    let (options, errors) = (&run.test.options, log::first_errors(&run.log_path).concat().join(" "));
    let log = log::tail(&run.log_path, LOG_BYTES);
    let is_logged = run.baseline.matcher.sources(&Output::result(&log)).len() > 1;
    let is_committed = run.sent().rev().all(|record| run.seen.offsets.is_passed(record));
    let others: BTreeSet<&str> = run.outputs.iter().map(|output| output_name(&output.topic)).collect();
    let last_write = run.seen.writes().filter(|write| run.test.is_output(&write.topic)).last();
    let cause = match last_write.map(|write| write.outcome) {
        Some(WriteOutcome::Refused(error)) => msg!(test_empty_refused, error = error.name()),
        Some(WriteOutcome::Aborted) => msg!(test_empty_aborted).to_owned(),
        _ if let Some(reason) = run.removed_version() => reason,
        _ if empty.contains(&RESULTS) && options.results_from_log.is_some() && errors.is_empty() => {
            msg!(test_empty_pattern).to_owned()
        }
        _ if empty == [RESULTS] && run.test.sends() => msg!(test_empty_results).to_owned(),
        _ if errors.contains("LongDeserializer") => msg!(test_empty_number, format = "long"),
        _ if errors.contains("IntegerDeserializer") => msg!(test_empty_number, format = "int"),
        _ if !others.is_empty() => msg!(test_empty_other_topics, others = list(others)),
        _ if errors.is_empty() && is_logged && !options.has_results() => msg!(test_empty_logged).to_owned(),
        _ if errors.is_empty() && is_committed && !options.has_results() => msg!(test_empty_elsewhere).to_owned(),
        _ => msg!(test_empty_input, key = printable(&first.key), value = printable(&first.text)),
    };
    run.with_missing_producer(msg!(test_empty, output, cause))
}

pub(super) fn behavior(run: &Run<'_>) -> Behavior {
    let seen = &run.seen;
    Behavior {
        // A slow start suggests a busy machine.
        idle_timeout: run.baseline.behavior.idle_timeout.max(run.startup / 2).max(seen.pace.longest_gap * 3 / 2),
        commits: seen.offsets.has_commits(run.test.options.input()),
        commits_early: seen.has_written_late,
        has_group: seen.clients.joins > 0,
        writes: seen.written.iter().any(|topic| topic != run.test.options.input()),
        is_transactional: seen.writes().any(|write| write.transactional_id.is_some()),
        asks_for_acks: seen.writes().any(|write| write.acks != 0),
        topics: seen.written.clone(),
        internal_topics: seen.written.iter().filter(|topic| seen.offsets.has_commits(topic)).cloned().collect(),
    }
}
