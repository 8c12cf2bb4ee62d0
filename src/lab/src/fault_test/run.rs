//! One run of a test: a lab that is stepped until it has drained, and its verdict.

use super::{
    Guarantee, TestSpec,
    checker::{Breach, Checker},
    cluster_state::{ClusterState, Offsets},
    drain::Situation,
    effects::{Effects, writes_outside_kafka},
    injector::Injector,
    schedule::{FaultAction, PlannedFault},
    setup::Checkpoint,
    supervisor::Supervisor,
};
use crate::{
    Lab,
    protocol::{LabInput, Violation},
};
use ottla_world::Time;

/// The interval at which the cluster and the effects are sampled.
const SAMPLE_MS: u64 = 250;
/// A run that has not drained after this much virtual time, or this many events, is stuck.
const MAX_RUN_MS: u64 = 600_000;
const MAX_EVENTS: u64 = 300_000;
/// How often the programs may fail in a healthy cluster without getting any further.
const MAX_FAILURES: usize = 5;

/// How a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    Drained,
    /// This execution failed once too often.
    Crashed(usize),
    /// It reached [`MAX_RUN_MS`] or [`MAX_EVENTS`].
    Limit,
}

/// A run in progress, or a finished one.
#[derive(Debug)]
pub(super) struct Run {
    pub(super) seed: u32,
    pub(super) lab: Lab,
    pub(super) supervisor: Supervisor,
    pub(super) injector: Injector,
    pub(super) cluster: ClusterState,
    pub(super) effects: Effects,
    /// The committed offsets, each time that a sample found them changed.
    pub(super) commits: Vec<(Time, Offsets)>,
    pub(super) end: Option<End>,
    is_fault_free: bool,
    /// The number of records that have been fed to the input topic during the run.
    arrived: usize,
    next_arrival: Option<Time>,
    next_sample: Time,
    /// When something last changed, or a fault was active.
    last_activity: Time,
    outside_writes: u64,
    outstanding: usize,
}

impl Run {
    pub(super) fn new(checkpoint: &Checkpoint, spec: &TestSpec, seed: u32, faults: Vec<PlannedFault>) -> Run {
        let mut lab = checkpoint.lab.clone();
        lab.apply(&LabInput::Reseed { seed: seed.into() });
        let now = lab.now();
        Run {
            seed,
            supervisor: Supervisor::new(spec, now),
            is_fault_free: faults.is_empty(),
            injector: Injector::new(faults),
            cluster: ClusterState::default(),
            effects: Effects::default(),
            commits: Vec::new(),
            end: None,
            arrived: 0,
            next_arrival: spec
                .input
                .interval_ms
                .filter(|_| !checkpoint.arrivals.is_empty())
                .map(|ms| now.plus_millis(ms)),
            next_sample: now.plus_millis(SAMPLE_MS),
            last_activity: now,
            outside_writes: 0,
            outstanding: checkpoint.records.len(),
            lab,
        }
    }

    /// Runs up to `events` events. Returns whether the run has ended.
    pub(super) fn advance(&mut self, checkpoint: &Checkpoint, spec: &TestSpec, events: u32) -> bool {
        for _ in 0..events {
            let timers = [self.supervisor.next_timer(), self.injector.next_timer(), self.next_arrival];
            let due = timers.into_iter().flatten().fold(self.next_sample, Time::min).max(self.lab.now());
            if !self.lab.step(due) {
                self.lab.run_until(due);
                self.on_timer(checkpoint, spec);
            }
            self.observe(spec);
            if self.lab.world.events() - checkpoint.lab.world.events() > MAX_EVENTS {
                self.sample(checkpoint, spec);
                self.end.get_or_insert(End::Limit);
            }
            if self.end.is_some() {
                self.supervisor.save_status(&self.lab);
                return true;
            }
        }
        false
    }

    fn observe(&mut self, spec: &TestSpec) {
        for event in self.lab.take_tapped() {
            self.supervisor.observe(&self.lab, spec, &event);
            self.injector.observe(&self.lab, &self.supervisor, &event);
        }
        while let Some(execution) = self.supervisor.take_returned(&self.lab) {
            self.injector.trigger(&self.lab, &self.supervisor, execution, None);
        }
    }

    fn on_timer(&mut self, checkpoint: &Checkpoint, spec: &TestSpec) {
        let now = self.lab.now();
        self.injector.on_timer(&mut self.lab, spec, &mut self.supervisor);
        self.supervisor.on_timer(&mut self.lab, spec);
        if self.next_arrival.is_some_and(|at| at <= now) {
            self.lab.apply(&checkpoint.arrivals[self.arrived]);
            self.arrived += 1;
            let interval = spec.input.interval_ms.filter(|_| self.arrived < checkpoint.arrivals.len());
            self.next_arrival = interval.map(|ms| now.plus_millis(ms));
        }
        if self.next_sample <= now {
            self.next_sample = now.plus_millis(SAMPLE_MS);
            self.sample(checkpoint, spec);
            self.end = self.find_end(checkpoint, spec);
        }
    }

    /// Reads the cluster, and the effects if they can have changed.
    fn sample(&mut self, checkpoint: &Checkpoint, spec: &TestSpec) {
        let (now, cluster) = (self.lab.now(), ClusterState::read(&self.lab));
        let (outside_writes, committed) = (writes_outside_kafka(&self.lab, spec), cluster.committed());
        let has_written = outside_writes != self.outside_writes || cluster.ends != self.cluster.ends;
        if has_written || cluster.has_open_transaction != self.cluster.has_open_transaction {
            self.effects = Effects::read(&self.lab, spec, &checkpoint.records);
        }
        let has_committed = self.commits.last().map_or(!committed.is_empty(), |(_, last)| *last != committed);
        if has_committed {
            self.commits.push((now, committed));
        }
        self.injector.set_in_sync(cluster.is_in_sync);
        (self.cluster, self.outside_writes) = (cluster, outside_writes);
        let outstanding = self.checker(checkpoint).outstanding();
        let has_progressed = has_committed || outstanding < self.outstanding;
        self.outstanding = outstanding;
        if !self.injector.is_healthy() || (has_progressed && !self.is_fault_free) {
            self.supervisor.failures.clear();
        }
        if has_written || has_committed {
            self.last_activity = now;
        }
    }

    fn find_end(&mut self, checkpoint: &Checkpoint, spec: &TestSpec) -> Option<End> {
        let (now, supervisor) = (self.lab.now(), &self.supervisor);
        let services: u32 = spec.programs.iter().filter(|program| !program.once).map(|program| program.instances).sum();
        // Without faults nothing may fail, except that an instance can be surprised by the start of another.
        let max_failures = if self.is_fault_free { services.max(1) as usize } else { MAX_FAILURES };
        if let Some(execution) = supervisor.failed_job(spec).or(supervisor.failures.get(max_failures - 1).copied()) {
            return Some(End::Crashed(execution));
        }
        if now.millis_since(checkpoint.lab.now()) >= MAX_RUN_MS {
            return Some(End::Limit);
        }
        let is_complete = self.outstanding == 0 && self.lag(spec).is_empty();
        let is_strict = spec.guarantees.contains(&Guarantee::NoDuplicates)
            || spec.dead_letters.is_some()
            || spec.input.filtered.is_some();
        let is_caught_up = self.cluster.is_caught_up() && !self.cluster.has_open_transaction;
        let is_done = is_complete && (is_caught_up || !is_strict) && supervisor.are_jobs_finished(spec);
        let is_input_due =
            spec.input.topic.as_ref().is_some_and(|topic| self.cluster.records_in(topic) < checkpoint.total);
        let is_rebalancing = !is_done && !is_caught_up && self.cluster.is_rebalancing(supervisor.running().count());
        if self.injector.is_active() || self.next_arrival.is_some() || is_rebalancing {
            self.last_activity = now;
            return None;
        }
        let is_busy = supervisor.hanging(spec, now).is_some() || !supervisor.are_jobs_finished(spec);
        let situation = Situation {
            is_baseline: self.seed == 1,
            has_services: services > 0,
            is_strict,
            is_complete,
            is_caught_up,
            is_waiting: !is_done && (is_busy || is_input_due || self.cluster.has_open_transaction),
            had_cluster_fault: self
                .injector
                .injected
                .iter()
                .any(|fault| !fault.plan.action.is_on_program() && fault.plan.action != FaultAction::FreezeLedger),
        };
        (self.cluster.is_readable && now.millis_since(self.last_activity) >= situation.idle_timeout_ms())
            .then_some(End::Drained)
    }

    pub(super) fn checker<'a>(&'a self, checkpoint: &'a Checkpoint) -> Checker<'a> {
        Checker {
            records: &checkpoint.records,
            effects: &self.effects,
            accepts_reports: !self.injector.injected.is_empty(),
        }
    }

    /// The partitions of the input whose end the test's group has not committed.
    pub(super) fn lag(&self, spec: &TestSpec) -> Vec<(i32, Option<i64>, i64)> {
        spec.group
            .as_ref()
            .zip(spec.input.topic.as_ref())
            .map(|(group, topic)| self.cluster.lag(group, topic))
            .unwrap_or_default()
    }

    /// Everything that the finished run violates. The first breach names the run.
    pub(super) fn verdict(&self, checkpoint: &Checkpoint, spec: &TestSpec) -> Vec<Breach> {
        if let Some(End::Crashed(_)) = self.end {
            return vec![Breach::without_records(Violation::Crashed)];
        }
        let is_hanging = self.end == Some(End::Limit) || self.supervisor.hanging(spec, self.lab.now()).is_some();
        if !self.supervisor.are_jobs_finished(spec) || (is_hanging && self.outstanding > 0) {
            return vec![Breach::without_records(Violation::Stuck)];
        }
        let mut breaches = self.checker(checkpoint).check(&spec.guarantees);
        let statuses = self.supervisor.executions.iter().filter_map(|execution| execution.status.as_ref());
        let has_unsent = statuses.filter_map(|status| status.ending.as_ref()).any(|ending| ending.unsent > 0);
        if self.is_fault_free && self.effects.output.is_empty() && self.effects.dead_letters.is_empty() && !has_unsent {
            breaches.push(Breach::without_records(Violation::NoOutput));
        }
        if !self.lag(spec).is_empty() {
            breaches.push(Breach::without_records(Violation::Uncommitted));
        }
        breaches.sort_by_key(|breach| breach.violation);
        breaches
    }
}
