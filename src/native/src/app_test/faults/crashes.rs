//! The faults that end the application: SIGKILL around a commit, and SIGTERM.

use super::{
    FAULT_PERCENT, ROUND_PERCENT, Trigger, WARM_UP_PERCENT, catch, catch_at_work, is_write, missed, send_for_writes,
    timer::{self, Finding},
};
use crate::{
    app_test::{
        TestError,
        baseline::Baseline,
        history::{Incident, WriteOutcome},
        hook::Outage,
        output::RESULTS,
        process::Signal,
        run::Run,
        wire::{Call, Observer},
    },
    messages::msg,
};
use std::time::Duration;

/// How long the writes on one connection are held, in the attempts to catch an early commit.
const SHORT_DELAY: Duration = Duration::from_millis(700);
const LONG_DELAY: Duration = Duration::from_secs(6);
/// After SIGTERM, writes stay delayed for this time. An application that does not wait for them has exited by then.
const SHUTDOWN_DELAY: Duration = Duration::from_secs(2);
const COMMIT_TIMEOUT: Duration = Duration::from_secs(5);
/// The number of kills with `--results`. Requests do not show whether a commit is ahead of a database write, so the test tries
/// several commits.
const KILLS_WITH_RESULTS: usize = 3;

/// Whether a request would give a partition its first committed offset, or would commit past any record. A commit before the
/// first fetch does not count: that is how Spring makes `auto.offset.reset=latest` safe.
pub(super) fn is_first_commit(call: &Call, seen: &Observer) -> bool {
    matches!(call, Call::Commit(commits) if commits.iter().any(|commit| seen.offsets.is_first_after_fetch(commit)))
        || !seen.committed_by(call).is_empty()
}

/// Kills the application at its first commit, before that reaches the broker. If the commit covers no record, the application is
/// killed again at one that does.
pub(super) fn kill_before_commit(run: &mut Run<'_>) -> Result<Trigger, TestError> {
    run.send_part(WARM_UP_PERCENT)?;
    if !wait_for_commit(run)? {
        return missed(msg!(test_missed_no_commit));
    }
    let is_empty = run.gate.held().all(|(_, call)| run.seen.committed_by(call).is_empty());
    run.record(Incident::KilledBeforeCommit);
    run.kill()?;
    run.application.wanted = 1;
    if is_empty && catch_commit(run)? {
        run.record(Incident::KilledBeforeCommit);
        run.kill()?;
    }
    Ok(Trigger::Fired)
}

/// Kills an application that never commits in the middle of its work.
pub(super) fn kill_at_work(run: &mut Run<'_>) -> Result<Trigger, TestError> {
    if !catch_at_work(run, FAULT_PERCENT, |_| false)? {
        return missed(msg!(test_missed_no_work));
    }
    run.record(Incident::Killed);
    run.kill().map(|()| Trigger::Fired)
}

/// Produces more input, and holds the first commit that covers any of it.
fn catch_commit(run: &mut Run<'_>) -> Result<bool, TestError> {
    let first = run.send_part(ROUND_PERCENT)?.start;
    run.gate.hold(move |_, call, seen| seen.committed_by(call).iter().any(|record| *record >= first));
    wait_for_commit(run)
}

fn wait_for_commit(run: &mut Run<'_>) -> Result<bool, TestError> {
    // An application that commits full batches needs more input.
    Ok(catch(run, |_| true)? || (!run.send_part(100)?.is_empty() && catch(run, |_| true)?))
}

/// Whether a request commits a record whose output is not acknowledged.
fn is_ahead(call: &Call, seen: &Observer, baseline: &Baseline) -> bool {
    seen.committed_by(call).into_iter().any(|record| {
        // No output is required of a record that only changes a total, so any of its writes counts.
        if baseline.required.counts.is_empty() {
            let mut writes = seen.writes().filter(|write| write.records.contains(&record)).peekable();
            return writes.peek().is_none() || writes.any(|write| write.outcome == WriteOutcome::Unanswered);
        }
        baseline.required.topics(record).any(|topic| topic != RESULTS && !seen.pace.is_acknowledged(record, topic))
    })
}

pub(super) fn kill_after_commit(run: &mut Run<'_>) -> Result<Trigger, TestError> {
    let has_results = run.test.options.has_results();
    if run.baseline.behavior.writes && catch_early_commit(run)? {
        return commit_and_kill(run).map(after_commit);
    }
    let mut finding = if has_results { timer::catch_commit_during_work(run)? } else { Finding::NoEarlyCommit };
    if finding == Finding::NeverAtWork
        && let Some(commands) = run.test.options.outage_commands()
    {
        run.record(Incident::Outage);
        let outage = Outage::begin(run, commands)?;
        finding = timer::catch_commit_during_outage(run)?;
        if finding == Finding::EarlyCommit {
            // A write that is waiting would succeed if the outage ended first.
            let has_committed = commit_and_kill(run)?;
            outage.end(run)?;
            return Ok(after_commit(has_committed));
        }
        outage.end(run)?;
        run.record(Incident::Restored);
    }
    if finding == Finding::EarlyCommit {
        return commit_and_kill(run).map(after_commit);
    }
    let mut has_committed = false;
    for _ in 0..if has_results { KILLS_WITH_RESULTS } else { 1 } {
        run.gate.open();
        run.application.wanted = 1;
        if run.next_part(ROUND_PERCENT).is_empty() || !catch_commit(run)? {
            break;
        }
        has_committed |= commit_and_kill(run)?;
    }
    if finding == Finding::NeverAtWork {
        missed(msg!(test_missed_never_at_work))
    } else {
        Ok(after_commit(has_committed))
    }
}

fn after_commit(has_committed: bool) -> Trigger {
    if has_committed { Trigger::Fired } else { Trigger::Missed(msg!(test_missed_no_commit).to_owned()) }
}

/// Delays writes, and holds a commit that overtakes them. Only one connection is slow, so parallel work finishes out of order.
fn catch_early_commit(run: &mut Run<'_>) -> Result<bool, TestError> {
    let baseline = run.baseline;
    let has_commit = |run: &Run<'_>| run.gate.held().any(|(_, call)| !is_write(call));
    // The last delay is longer than `auto.commit.interval.ms`, which the idle timeout exceeds by half.
    for delay in [SHORT_DELAY, SHORT_DELAY, LONG_DELAY.max(baseline.behavior.idle_timeout * 3 / 4)] {
        if !send_for_writes(run, ROUND_PERCENT, None)?.1 {
            continue;
        }
        let has_output =
            |call: &Call| matches!(call, Call::Produce(writes) if writes.iter().any(|it| !it.records.is_empty()));
        run.gate.hold(move |_, call, seen| has_output(call) || is_ahead(call, seen, baseline));
        catch(run, |_| true)?;
        let slow = run.gate.held().next().map(|(connection, _)| connection);
        if has_commit(run) {
            return Ok(true);
        }
        run.gate.hold(move |from, call, seen| (is_write(call) && Some(from) == slow) || is_ahead(call, seen, baseline));
        if run.wait(delay, has_commit)? {
            return Ok(true);
        }
        run.gate.hold(move |_, call, seen| is_ahead(call, seen, baseline));
        run.wait_while_active(baseline.behavior.idle_timeout, |run| has_commit(run) || run.missing().next().is_none())?;
        if has_commit(run) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Lets the held commit take effect while the application is frozen, and kills it. Returns whether the commit succeeded.
fn commit_and_kill(run: &mut Run<'_>) -> Result<bool, TestError> {
    run.application.signal_all(Signal::Stop);
    run.gate.hold(|_, call, _| is_write(call));
    let commits = run.seen.commits;
    let has_committed = run.wait(COMMIT_TIMEOUT, |run| run.seen.commits > commits)?;
    run.record(Incident::Killed);
    run.kill().map(|()| has_committed)
}

pub(super) fn terminate(run: &mut Run<'_>) -> Result<Trigger, TestError> {
    if !catch_at_work(run, FAULT_PERCENT, |_| false)? {
        return missed(msg!(test_missed_no_work));
    }
    run.record(Incident::Terminated);
    run.terminate();
    // With acks=0, there is no response that the application could wait for.
    run.gate.hold(|_, call, _| matches!(call, Call::Produce(writes) if writes.iter().any(|write| write.acks != 0)));
    if !run.wait(SHUTDOWN_DELAY, |run| run.application.running() == 0)? {
        run.gate.open();
    }
    run.wait_for_shutdown().map(|()| Trigger::Fired)
}
