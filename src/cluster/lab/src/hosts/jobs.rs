//! Starts, stops and signals units. A stop is a job that continues even if its `systemctl` is interrupted.
//!
//! A node's unit acts through the `fault` command, so that `systemctl stop` is recorded like `fault stop`.

use super::{
    Reply, services,
    state::{Job, Unit},
    unit,
};
use crate::{FaultCommand, FaultTarget, Lab, protocol::NodeAction};
use ottla_world::{Pid, Signal};

/// Runs a command of `client`. If that starts jobs, the response waits for them.
pub(super) fn respond(lab: &mut Lab, client: Pid, command: impl FnOnce(&mut Lab) -> Reply) -> Option<(u8, String)> {
    let (code, text) = command(lab).encode();
    if lab.hosts.jobs.iter().all(|job| job.client != client) {
        return Some((code, text));
    }
    lab.hosts.replies.push((client, code, text));
    None
}

/// Starts a unit, or waits until it has stopped and starts it then.
pub(super) fn start(lab: &mut Lab, client: Pid, unit: &Unit) {
    match unit::stopping_since(lab, unit) {
        Some(_) => stop(lab, client, unit, true),
        None => start_now(lab, unit),
    }
}

fn start_now(lab: &mut Lab, unit: &Unit) {
    let has_power = lab.cluster.host(unit.machine).is_some_and(|host| lab.world.host_is_up(host));
    match unit.machine {
        _ if !has_power || unit::pid(lab, unit).is_some() => {}
        0 => services::start(lab, unit),
        id => act(lab, id, NodeAction::Start),
    }
}

/// Applies an action to a node. As with `Type=simple`, a server that fails to start is not an error of the command. Its
/// status shows the failure.
fn act(lab: &mut Lab, id: i32, action: NodeAction) {
    _ = lab.apply_fault_command(&FaultCommand::Node(FaultTarget::Node(id), action));
}

/// Stops a unit, and starts it again if `then_starts` is set.
pub(super) fn stop(lab: &mut Lab, client: Pid, unit: &Unit, then_starts: bool) {
    let Some(pid) = unit::pid(lab, unit) else {
        return if then_starts { start_now(lab, unit) } else { services::cancel_restart(lab, unit) };
    };
    let since = lab.now();
    let kill_at = Some(since.plus_millis(unit::file(lab, unit).stop_timeout_ms()));
    if unit::stopping_since(lab, unit).is_none() {
        signal(lab, unit, Signal::Continue);
        signal(lab, unit, Signal::Terminate);
    }
    // The latest command decides whether the unit runs afterwards.
    lab.hosts.jobs.iter_mut().filter(|job| job.pid == pid).for_each(|job| job.then_starts = false);
    lab.hosts.jobs.push(Job { client, unit: unit.clone(), pid, since, kill_at, then_starts });
    set_alarm(lab);
}

/// Sends a signal to all processes of a unit.
pub(super) fn signal(lab: &mut Lab, unit: &Unit, signal: Signal) {
    let Some(main) = unit::pid(lab, unit) else { return };
    let action = match signal {
        Signal::Kill => Some(NodeAction::Kill),
        Signal::Terminate => Some(NodeAction::Stop),
        Signal::Stop => Some(NodeAction::Pause),
        Signal::Continue => Some(NodeAction::Resume),
        _ => None,
    };
    match action.filter(|_| unit.machine != 0) {
        Some(action) => act(lab, unit.machine, action),
        None => unit::processes(lab, main).into_iter().for_each(|pid| lab.world.signal(pid, signal)),
    }
}

/// Completes the jobs that waited for this process.
pub(super) fn exited(lab: &mut Lab, pid: Pid) {
    while let Some(index) = lab.hosts.jobs.iter().position(|job| job.pid == pid) {
        let job = lab.hosts.jobs.remove(index);
        if job.kill_at.is_none() {
            unit::set_failure(lab, &job.unit, Some("timeout"));
        }
        if let (true, 0) = (job.then_starts, job.unit.machine) {
            services::start_loaded(lab, &job.unit);
        } else if job.then_starts {
            start_now(lab, &job.unit);
        }
        let is_done = lab.hosts.jobs.iter().all(|other| other.client != job.client);
        if let Some(index) = lab.hosts.replies.iter().position(|(client, ..)| is_done && *client == job.client) {
            let (client, code, text) = lab.hosts.replies.remove(index);
            lab.world.answer(client, code, text);
        }
    }
}

/// Sets the world's alarm for the next service restart or stop timeout.
pub(super) fn set_alarm(lab: &mut Lab) {
    let restarts = lab.hosts.services.iter().filter_map(|service| service.restart_at);
    let next = restarts.chain(lab.hosts.jobs.iter().filter_map(|job| job.kill_at)).min();
    if let Some(at) = next.filter(|at| lab.hosts.alarm != Some(*at)) {
        lab.world.set_alarm(at);
    }
    lab.hosts.alarm = next;
}

/// Restarts the services that are due, and kills the units that have not stopped in time.
pub(super) fn handle_alarm(lab: &mut Lab) {
    services::restart_due(lab);
    let now = lab.now();
    for index in 0..lab.hosts.jobs.len() {
        let job = &mut lab.hosts.jobs[index];
        if job.kill_at.take_if(|at| *at <= now).is_some() {
            let unit = job.unit.clone();
            signal(lab, &unit, Signal::Kill);
        }
    }
    set_alarm(lab);
}
