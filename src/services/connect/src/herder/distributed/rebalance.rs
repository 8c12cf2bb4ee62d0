//! Joins the group, and stops and starts the jobs that a rebalance moves.

use super::{DistributedHerder, LOGGER, Step, WRITE_TIMEOUT_MS};
use crate::herder::{AbstractHerder, Job, group::ConnectProtocol};
use crate::log;
use ottla_client::{GroupStep, JavaError, Level};
use ottla_java::Tool;

/// How many times a worker retries reading to the end of the config topic before it stops its jobs.
const BACKOFF_RETRIES: u64 = 5;

impl DistributedHerder {
    /// Handles the next step of the group protocol, or requests a rebalance that is due. Returns false if there is nothing to do.
    pub(super) fn advance_rebalance(&mut self, tool: &mut Tool<'_, '_>, base: &mut AbstractHerder) -> bool {
        let (now, coordinator) = (tool.cx.now(), &mut self.coordinator);
        match coordinator.member.take_step(now) {
            Some(GroupStep::Assigned(bytes)) => self.accept_assignment(tool, base, &bytes),
            Some(GroupStep::Assign(members)) => coordinator.lead(tool.cx, &base.state, &members),
            Some(GroupStep::Join)
                if coordinator.protocol() == ConnectProtocol::Eager && !coordinator.jobs().is_empty() =>
            {
                self.revoke_all(tool, base);
            }
            Some(GroupStep::Join) => coordinator.join(tool.cx, base.state.offset),
            None if coordinator.has_lost_coordinator(now) => self.revoke_all(tool, base),
            None if !coordinator.member.is_stable() => return false,
            None if self.updates.needs_rebalance => coordinator.member.request_rejoin("connect"),
            None if self.scheduled_rebalance.is_some_and(|at| at <= now) => {
                coordinator.member.request_rejoin("connect")
            }
            None => return false,
        }
        true
    }

    fn accept_assignment(&mut self, tool: &mut Tool<'_, '_>, base: &mut AbstractHerder, bytes: &[u8]) {
        let revoked = self.coordinator.accept(bytes);
        self.revoke(tool, base, &revoked);
        let Some(assignment) = self.coordinator.assignment() else { return };
        let now = tool.cx.now();
        self.scheduled_rebalance = (assignment.delay_ms > 0).then(|| now.plus_millis(assignment.delay_ms));
        if assignment.has_failed {
            log::warn(
                tool,
                "Join group completed, but assignment failed. Reading to end of config and retrying.",
                LOGGER,
            );
        }
        if base.state.offset < assignment.config_offset {
            self.steps.push_back(Step::CatchUp(now));
        }
        self.steps.push_back(Step::CompleteRebalance { must_rejoin: assignment.has_failed || !revoked.is_empty() });
    }

    fn revoke(&mut self, tool: &mut Tool<'_, '_>, base: &mut AbstractHerder, jobs: &[Job]) {
        if jobs.is_empty() {
            return;
        }
        base.stop(tool, jobs);
        for job in jobs {
            self.running.remove(job);
            if base.state.connector(job.connector()).is_none() {
                base.statuses.reset_topics(job.connector());
            }
        }
        self.steps.push_front(Step::FlushStatuses(tool.cx.now().plus_millis(WRITE_TIMEOUT_MS)));
    }

    /// Stops all jobs, because the group may have given them to other workers.
    fn revoke_all(&mut self, tool: &mut Tool<'_, '_>, base: &mut AbstractHerder) {
        let jobs = self.coordinator.abandon_assignment();
        self.scheduled_rebalance = None;
        self.revoke(tool, base, &jobs);
    }

    /// Starts the newly assigned jobs, unless the config topic has moved on since the leader read it.
    pub(super) fn complete_rebalance(&mut self, tool: &mut Tool<'_, '_>, base: &mut AbstractHerder, must_rejoin: bool) {
        base.generation = self.coordinator.generation();
        if self.coordinator.is_leader() {
            base.delete_stale_statuses();
        }
        let assignment = self.coordinator.assignment().filter(|_| !self.coordinator.member.member_id().is_empty());
        let is_current = assignment
            .is_some_and(|assignment| !assignment.has_failed && assignment.config_offset == base.state.offset);
        if is_current {
            // Outdated tasks must have stopped before their successors start.
            if self.apply_update(tool, base) {
                return self.steps.push_front(Step::CompleteRebalance { must_rejoin });
            }
            self.updates.needs_rebalance = false;
            let mut jobs = self.coordinator.jobs().to_vec();
            jobs.retain(|job| !self.running.contains(job));
            jobs.sort();
            jobs.iter().for_each(|job| _ = self.start(tool, base, job));
        }
        if must_rejoin || !is_current {
            self.coordinator.member.request_rejoin("connect");
        }
        if is_current && !std::mem::replace(&mut self.is_ready, true) {
            crate::herder::log_started(tool);
        }
    }

    /// Leaves the group after a failure to catch up, and waits before the next attempt.
    pub(super) fn back_off(&mut self, tool: &mut Tool<'_, '_>, base: &mut AbstractHerder, error: &JavaError) {
        tool.log_exception_at(Level::Warn, "Didn't reach end of config log quickly enough", error, LOGGER);
        self.coordinator.member.leave(tool.cx, "taking too long to read the log");
        let retries = BACKOFF_RETRIES - self.catch_up_failures;
        let backoff_ms = match self.coordinator.protocol() {
            ConnectProtocol::Eager => base.config.millis("worker.unsync.backoff.ms"),
            _ => (base.config.millis("scheduled.rebalance.max.delay.ms") / 10).checked_div(retries).unwrap_or(0),
        };
        self.steps.push_front(Step::CatchUp(tool.cx.now().plus_millis(backoff_ms)));
        self.catch_up_failures = (self.catch_up_failures + 1) % (BACKOFF_RETRIES + 1);
        if retries == 0 {
            self.revoke_all(tool, base);
        }
    }
}
