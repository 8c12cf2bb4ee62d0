//! The faults that move partitions to a second instance.

use super::{FAULT_PERCENT, Trigger, catch_at_work, is_write, missed};
use crate::{
    app_test::{TestError, history::Incident, process::Signal, run::Run, wire::Call},
    messages::msg,
};
use std::time::Duration;

/// A member learns of a rebalance from its next heartbeat, which by default comes within 3 seconds.
const REBALANCE_TIME: Duration = Duration::from_secs(4);
/// After this idle time, the second instance is assumed to have finished the paused instance's work.
const TAKEOVER_IDLE_TIMEOUT: Duration = Duration::from_secs(2);

fn is_join(call: &Call) -> bool {
    matches!(call, Call::Join(_))
}

/// Starts a second instance, and waits until `is_up`. Returns the reason if it does not get there.
fn start_second(run: &mut Run<'_>, is_up: impl Fn(&Run<'_>) -> bool) -> Result<Option<String>, TestError> {
    let (starts, crashes) = (run.application.starts, run.application.crashes.len());
    let is_up = |run: &Run<'_>| run.application.starts > starts && is_up(run);
    run.application.wanted = 2;
    run.wait_for_start(|run| is_up(run) || run.application.crashes.len() > crashes)?;
    // If either exits, the other continues alone.
    run.application.wanted = 1;
    Ok(match run.application.crashes.get(crashes) {
        _ if is_up(run) => None,
        Some(status) => Some(msg!(test_second_exited, status)),
        None => Some(msg!(test_second_silent, seconds = run.application.started_at.elapsed().as_secs())),
    })
}

pub(super) fn add_instance(run: &mut Run<'_>) -> Result<Trigger, TestError> {
    let older = run.seen.clients.open.clone();
    run.gate.hold(move |connection, call, _| is_join(call) && !older.contains(&connection));
    if let Some(reason) = start_second(run, |run| run.gate.held().next().is_some())? {
        return missed(&reason);
    }
    // If both have the same `transactional.id` or `group.instance.id`, the test kills the first, so it has no work to interrupt.
    let has_both = run.application.serving() > 1 && run.seen.clients.shared_id.is_none();
    if has_both && !catch_at_work(run, FAULT_PERCENT, is_join)? {
        return missed(msg!(test_missed_no_work));
    }
    run.record(Incident::SecondJoined);
    run.gate.hold(|_, call, _| is_write(call));
    run.wait(REBALANCE_TIME, |run| run.seen.offsets.has_newest_instance_fetched())?;
    run.gate.open();
    run.wait_while_active(run.test.options.timeout(), |run| !run.seen.is_rebalancing())?;
    match run
        .wait_while_active(run.baseline.behavior.idle_timeout, |run| run.seen.offsets.has_newest_instance_fetched())?
    {
        true => Ok(Trigger::Fired),
        false => missed(msg!(test_missed_no_partition)),
    }
}

/// Pauses the application with SIGSTOP, lets a second instance take over, and resumes the first. A transactional application is
/// paused before it adds offsets to its transaction, because pending offsets would block the second instance.
pub(super) fn pause(run: &mut Run<'_>) -> Result<Trigger, TestError> {
    if !catch_at_work(run, FAULT_PERCENT, |call| matches!(call, Call::CommitInTransaction(..)))? {
        return missed(msg!(test_missed_no_work));
    }
    run.application.signal_oldest(Signal::Stop);
    run.record(Incident::Paused);
    let paused = run.seen.clients.open.clone();
    run.gate.hold(move |connection, call, _| paused.contains(&connection) && !is_write(call));
    run.expire_members(true)?;
    let obstacle = start_second(run, |run| run.seen.offsets.has_newest_instance_fetched())?;
    let is_committed = |run: &Run<'_>| run.sent().rev().all(|record| run.seen.offsets.is_passed(record));
    run.wait_while_active(TAKEOVER_IDLE_TIMEOUT, is_committed)?;
    let (joins, running) = (run.seen.clients.joins, run.application.running());
    run.application.signal_oldest(Signal::Continue);
    run.record(Incident::Continued);
    run.gate.open();
    run.wait_while_active(REBALANCE_TIME, |run| run.seen.clients.joins > joins || run.application.running() < running)?;
    Ok(obstacle.map_or(Trigger::Fired, |reason| Trigger::Missed(msg!(test_missed_no_takeover, reason))))
}
