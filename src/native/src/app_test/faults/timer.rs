//! Aims at an application that commits on a timer, as librdkafka does by default.
//!
//! Such a commit is early only if the timer fires while a record is being processed. The brokers cannot delay a database write,
//! so the test freezes the application in the middle of a batch until the timer is due. That misses a consumer of single records,
//! which gets input just before a commit instead. Work that is too quick for both is made to wait by the command of `--outage`.

use crate::app_test::{
    TestError,
    history::Incident,
    process::Signal,
    run::Run,
    wire::{Call, Library},
};
use std::{
    collections::BTreeSet,
    ops::Range,
    time::{Duration, Instant},
};

/// Commits that are closer together than this follow the work, and not a timer.
const MIN_INTERVAL: Duration = Duration::from_millis(500);
/// A commit that comes this long after the results of its records does not follow the work.
const MIN_COMMIT_DELAY: Duration = Duration::from_millis(250);
/// The share of the input that makes the timer commit something, and the share for each attempt.
const PROBE_PERCENT: usize = 1;
const ATTEMPT_PERCENT: usize = 6;
const MAX_ATTEMPTS: usize = 6;
/// The share of the input for the application that runs in slices, their length and their number.
const BATCH_PERCENT: usize = 18;
const SLICE: Duration = Duration::from_millis(5);
const MAX_SLICES: usize = 6;
/// An application that finishes more records than this in a slice could outrun a commit that was due at its start.
const MAX_RECORDS_IN_SLICE: usize = 2;
/// An application that has committed this often between its slices without a mistake is not frozen again.
const ENOUGH_COMMITS: usize = 2;
/// How long before the commit the input is first delivered. Each attempt corrects this.
const FIRST_LEAD: Duration = Duration::from_millis(30);
/// The time for a fetch that is waiting at a broker to return, which is the default of `fetch.max.wait.ms` and a margin.
const FETCH_WAIT: Duration = Duration::from_millis(700);
/// A frozen application may hold a lock that `--results` needs.
const RESULTS_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Finding {
    /// The application is frozen, and a commit is held that may cover a record without a result.
    EarlyCommit,
    NoEarlyCommit,
    /// The timer was never due while the application was known to be at work, so an early commit had no chance to show.
    NeverAtWork,
}

struct Timer {
    last_commit: Instant,
    interval: Duration,
    /// Whether a commit came long after its results. One that follows each batch can be as regular as a timer.
    is_apart_from_work: bool,
}

/// Holds every commit that covers any of the records from `first`.
fn hold_commits(run: &mut Run<'_>, first: usize) {
    run.gate.hold(move |_, call, seen| seen.committed_by(call).iter().any(|record| *record >= first));
}

fn has_commit(run: &Run<'_>) -> bool {
    run.gate.held().any(|(_, call)| !matches!(call, Call::Fetch(_)))
}

/// Holds the next commit that covers any of the records from `first`, and returns when it arrived.
fn next_commit(run: &mut Run<'_>, first: usize) -> Result<Option<Instant>, TestError> {
    hold_commits(run, first);
    Ok(run.wait_while_active(run.baseline.behavior.idle_timeout, has_commit)?.then(Instant::now))
}

/// Lets the held commit through, and waits until the application has committed everything.
fn release(run: &mut Run<'_>, limit: Duration) -> Result<(), TestError> {
    run.gate.open();
    run.wait(limit, |run| run.sent().rev().all(|record| run.seen.offsets.is_passed(record))).map(drop)
}

/// Returns `None` unless the application seems to commit on a timer.
fn measure(run: &mut Run<'_>) -> Result<Option<Timer>, TestError> {
    let (mut times, mut is_apart_from_work) = (Vec::new(), false);
    for _ in 0..2 {
        let first = run.send_part(PROBE_PERCENT)?.start;
        let (has_work, mut stored_at) = (run.missing().next().is_some(), None);
        hold_commits(run, first);
        let has_committed = run.wait_while_active(run.baseline.behavior.idle_timeout, |run| {
            if has_work && run.missing().next().is_none() {
                stored_at.get_or_insert_with(Instant::now);
            }
            has_commit(run)
        })?;
        times.extend(has_committed.then(Instant::now));
        is_apart_from_work |= stored_at.is_some_and(|at| at.elapsed() >= MIN_COMMIT_DELAY);
        release(run, MIN_INTERVAL / 2)?;
    }
    let [first, last_commit] = times[..] else { return Ok(None) };
    let interval = last_commit - first;
    Ok((interval >= MIN_INTERVAL).then_some(Timer { last_commit, interval, is_apart_from_work }))
}

/// The records of a part that have their results, if the application has begun one of its partitions and not finished it. A
/// partition's records arrive together, so the application is then at work, and not waiting for input.
fn progress_at_work(run: &Run<'_>, part: Range<usize>) -> Option<BTreeSet<usize>> {
    let missing: BTreeSet<usize> = run.missing().filter(|record| part.contains(record)).collect();
    let has_result = |record: &usize| run.baseline.required.counts.contains_key(record) && !missing.contains(record);
    let done: BTreeSet<usize> = part.filter(has_result).collect();
    let partition = |record: &usize| run.test.input.records[*record].partition;
    let is_at_work = done.iter().any(|finished| missing.iter().any(|open| partition(open) == partition(finished)));
    is_at_work.then_some(done)
}

/// Whether a held commit may cover a record without a result. The application must be frozen.
fn is_commit_early(run: &mut Run<'_>) -> Result<bool, TestError> {
    let covered: Vec<usize> = run.gate.held().flat_map(|(_, call)| run.seen.committed_by(call)).collect();
    Ok(!covered.is_empty()
        && (!run.try_refresh_output(RESULTS_TIMEOUT)? || run.missing().any(|record| covered.contains(&record))))
}

/// Lets the application run for a few milliseconds once in each interval. Its timers and timeouts expire while it is frozen, so it
/// fetches in one slice, starts its batch in the next, and commits at the start of each later one, however quick its work is.
fn catch_commit_in_batch(run: &mut Run<'_>, interval: Duration) -> Result<Finding, TestError> {
    run.application.signal_all(Signal::Stop);
    let (part, commits) = (run.send_part(BATCH_PERCENT)?, run.seen.commits);
    let (mut finding, mut done_before) = (Finding::NeverAtWork, None);
    for _ in 0..MAX_SLICES {
        hold_commits(run, part.start);
        run.application.signal_all(Signal::Continue);
        run.wait(SLICE, has_commit)?;
        run.application.signal_all(Signal::Stop);
        run.wait(MIN_INTERVAL / 5, |_| false)?;
        if is_commit_early(run)? {
            return Ok(Finding::EarlyCommit);
        }
        run.gate.open();
        let has_results = run.try_refresh_output(RESULTS_TIMEOUT)?;
        let done = progress_at_work(run, part.clone()).filter(|_| has_results).map(|done| done.len());
        if done.zip(done_before).is_some_and(|(now, before)| now <= before + MAX_RECORDS_IN_SLICE) {
            finding = Finding::NoEarlyCommit;
        }
        done_before = done;
        let has_enough = finding == Finding::NoEarlyCommit && run.seen.commits >= commits + ENOUGH_COMMITS;
        if has_enough || run.missing().next().is_none() {
            break;
        }
        run.wait(interval, |_| false)?;
    }
    run.application.signal_all(Signal::Continue);
    run.catch_up().map(|_| finding)
}

pub(super) fn catch_commit_during_work(run: &mut Run<'_>) -> Result<Finding, TestError> {
    let Some(timer) = measure(run)? else { return Ok(Finding::NoEarlyCommit) };
    run.record(Incident::TimedDelivery { has_timer: timer.is_apart_from_work });
    let at_record = catch_commit_at_record(run, timer.last_commit, timer.interval)?;
    if at_record == Finding::EarlyCommit {
        return Ok(at_record);
    }
    let in_batch = catch_commit_in_batch(run, timer.interval)?;
    // Other clients commit inside `poll()`, or only what the application has marked.
    let libraries = &run.seen.clients.libraries;
    let is_librdkafka = libraries.contains(&Library::Librdkafka) || libraries.contains(&Library::DotNet);
    let is_in_doubt = at_record == Finding::NeverAtWork && is_librdkafka && timer.is_apart_from_work;
    Ok(if in_batch == Finding::NeverAtWork && !is_in_doubt { Finding::NoEarlyCommit } else { in_batch })
}

/// Gives the application input that it cannot finish, and waits for longer than its timer.
pub(super) fn catch_commit_during_outage(run: &mut Run<'_>) -> Result<Finding, TestError> {
    run.record(Incident::TimedDelivery { has_timer: true });
    let (part, crashes) = (run.send_part(PROBE_PERCENT)?, run.application.crashes.len());
    if next_commit(run, part.start)?.is_some() {
        run.application.signal_all(Signal::Stop);
        if is_commit_early(run)? {
            return Ok(Finding::EarlyCommit);
        }
        run.application.signal_all(Signal::Continue);
    }
    let is_unfinished = run.missing().any(|record| part.contains(&record) && run.seen.pace.deliveries(record) > 0);
    let has_waited = is_unfinished && !has_commit(run) && run.application.crashes.len() == crashes;
    run.gate.open();
    Ok(if has_waited { Finding::NoEarlyCommit } else { Finding::NeverAtWork })
}

/// Delivers input just before the commits that follow the one at `last`.
fn catch_commit_at_record(run: &mut Run<'_>, mut last: Instant, interval: Duration) -> Result<Finding, TestError> {
    let (mut finding, mut lead) = (Finding::NeverAtWork, FIRST_LEAD);
    for _ in 0..MAX_ATTEMPTS {
        run.gate.hold(|_, call, _| matches!(call, Call::Fetch(_)));
        let mut due = last + interval;
        while due < Instant::now() + FETCH_WAIT * 2 + lead {
            due += interval;
        }
        run.wait(FETCH_WAIT, |_| false)?;
        let part = run.send_part(ATTEMPT_PERCENT)?;
        run.wait((due - lead).saturating_duration_since(Instant::now()), |_| false)?;
        let Some(arrival) = next_commit(run, part.start)?.filter(|_| !part.is_empty()) else { break };
        run.application.signal_all(Signal::Stop);
        let covered: Vec<usize> = run.gate.held().flat_map(|(_, call)| run.seen.committed_by(call)).collect();
        if is_commit_early(run)? {
            return Ok(Finding::EarlyCommit);
        }
        // A result that the commit does not cover shows that the application got further before it was frozen.
        if progress_at_work(run, part.clone()).is_some_and(|done| done.iter().all(|record| covered.contains(record))) {
            finding = Finding::NoEarlyCommit;
        }
        run.application.signal_all(Signal::Continue);
        if arrival > due + interval / 2 {
            // The timer fired before the first record had arrived.
            lead = (lead * 3).min(interval / 2);
        } else if part.clone().all(|record| covered.contains(&record)) {
            lead /= 2;
        }
        last = arrival;
        release(run, MIN_INTERVAL / 2)?;
    }
    run.gate.open();
    Ok(finding)
}
