//! One application, across its restarts: its counters, its status and the harm done to it, such as lost records or an outage.

use super::{
    SAMPLE_MS,
    harm::{Harm, HarmKind, Periods},
    input::{InputTracker, Queue, RecordId},
};
use ottla_collections::StableSort;
use ottla_shell::ServiceEvent;
use ottla_view::messages::ApplicationStatus;
use ottla_world::{Pid, Time, World};
use std::collections::VecDeque;

/// An application that makes no progress for longer than this has an outage.
const OUTAGE_MS: u64 = 60_000;
/// A record that waits longer than this is late.
const LATE_MS: u64 = 20_000;
const SAMPLES_PER_MINUTE: usize = (60_000 / SAMPLE_MS) as usize;
/// The number of recent samples that determine latency and the status of a producer.
const RECENT_SAMPLES: usize = 3;

/// The monitored state of an application.
#[derive(Clone, Debug, Default)]
pub(super) struct Application {
    pub(super) team: String,
    pub(super) input: Option<String>,
    pub(super) tracker: InputTracker,
    pids: Vec<Pid>,
    is_idempotent: bool,
    is_finished: bool,
    /// The pause between its runs, during which it is not expected to make progress.
    interval_ms: u64,
    acknowledged_at: Time,
    /// The time until which its output counts as late.
    late_until: Time,
    harm: Periods,
    counters: Counters,
    /// The samples of the last minute, newest first.
    samples: VecDeque<Counters>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Counters {
    processed: u64,
    acknowledged: u64,
    failed: u64,
    mismatched: u64,
    /// The highest latency since the previous sample.
    latency_ms: u64,
}

impl Application {
    pub(super) fn new(now: Time) -> Application {
        Application { acknowledged_at: now, ..Application::default() }
    }

    pub(super) fn observe(&mut self, now: Time, pid: Pid, event: &ServiceEvent, id: Option<RecordId>) {
        match event {
            ServiceEvent::Started { team, input, is_idempotent, interval_ms } => {
                if std::mem::take(&mut self.is_finished) {
                    self.acknowledged_at = now;
                }
                self.pids.push(pid);
                (self.team, self.input) = (team.clone(), input.clone());
                (self.is_idempotent, self.interval_ms) = (*is_idempotent, *interval_ms);
            }
            ServiceEvent::Acknowledged { latency_ms } => {
                self.acknowledged_at = now;
                self.counters.acknowledged += 1;
                self.counters.latency_ms = self.counters.latency_ms.max(*latency_ms);
            }
            ServiceEvent::Failed(records) => {
                self.counters.failed += records;
                self.harm.add(HarmKind::Failed, (now, now), *records);
            }
            ServiceEvent::Processed { partition, offset, id: text, key } => {
                // A key that equals the record's ID is unique, so tracking its order would only use memory.
                let key = key.as_deref().filter(|key| key != text);
                if let Some(id) = id {
                    self.process(now, (*partition, *offset), id, key);
                }
            }
            ServiceEvent::Waiting { oldest_ms } if *oldest_ms > LATE_MS => {
                self.late_until = now.plus_millis(SAMPLE_MS + self.interval_ms);
            }
            ServiceEvent::Finished => self.is_finished = true,
            _ => {}
        }
    }

    fn process(&mut self, now: Time, location: (i32, i64), id: RecordId, key: Option<&str>) {
        let skipped = self.tracker.skipped;
        let kind = self.tracker.process(now, location, id, key).filter(|_| !self.is_idempotent);
        if let Some(kind) = kind {
            self.harm.add(kind, (now, now), 1);
        }
        self.counters.processed += 1;
        self.counters.mismatched += self.tracker.skipped - skipped + u64::from(kind == Some(HarmKind::Duplicated));
    }

    pub(super) fn sample(&mut self, world: &World) {
        let now = world.now();
        self.pids.retain(|pid| world.is_alive(*pid));
        self.samples.push_front(self.counters);
        self.samples.truncate(SAMPLES_PER_MINUTE + 1);
        self.counters.latency_ms = 0;
        self.tracker.queues.values_mut().for_each(Queue::sample);
        let is_generating = self.input.is_none() && !self.is_finished;
        let stalls = self.tracker.queues.values().filter_map(Queue::stalled_since);
        let since = stalls.chain(is_generating.then_some(self.acknowledged_at)).min();
        // An outage starts when the next work was due.
        let since = since.map(|since| since.plus_millis(self.interval_ms.max(1_000)));
        if let Some(since) = since.filter(|since| now > since.plus_millis(OUTAGE_MS)) {
            self.harm.add(HarmKind::Outage, (since, now), 0);
        }
    }

    /// How much a counter has grown over the latest samples.
    fn increase(&self, samples: usize, counter: fn(&Counters) -> u64) -> u64 {
        counter(&self.counters) - self.samples.get(samples).map_or(0, counter)
    }

    pub(super) fn status(&self, world: &World) -> ApplicationStatus {
        let is_late = |since: Time| world.now().millis_since(since) > LATE_MS + self.interval_ms;
        let late = || self.tracker.queues.values().filter(|queue| queue.oldest().is_some_and(is_late));
        let is_blocked = self.input.is_none() && is_late(self.acknowledged_at);
        if self.is_finished {
            ApplicationStatus::Healthy
        } else if !self.pids.iter().any(|pid| world.is_alive(*pid)) {
            ApplicationStatus::Down
        } else if is_blocked || self.increase(RECENT_SAMPLES, |counters| counters.failed) > 0 {
            ApplicationStatus::Failing
        } else if world.now() < self.late_until || !late().all(Queue::is_shrinking) {
            ApplicationStatus::Late
        } else if self.increase(SAMPLES_PER_MINUTE, |counters| counters.mismatched) > 0 {
            ApplicationStatus::Mismatch
        } else if late().next().is_some() {
            ApplicationStatus::CatchingUp
        } else {
            ApplicationStatus::Healthy
        }
    }

    /// The current value of a metric. `docs/reference/challenge-format.md` lists the names.
    pub(super) fn number(&self, now: Time, metric: &str) -> Option<i64> {
        let queues = || self.tracker.queues.values();
        let number = match metric {
            "processed" => self.counters.processed,
            "acknowledged" => self.counters.acknowledged,
            "failed" => self.counters.failed,
            "missing" => self.tracker.missing.len() as u64,
            "duplicated" => self.harm.records(HarmKind::Duplicated),
            "waiting" => queues().map(Queue::len).sum::<usize>() as u64,
            "delay" => queues().filter_map(Queue::oldest).min().map_or(0, |since| now.millis_since(since) / 1000),
            "acknowledgements" => self.increase(SAMPLES_PER_MINUTE, |counters| counters.acknowledged),
            "failures" => self.increase(SAMPLES_PER_MINUTE, |counters| counters.failed),
            "mismatches" => self.increase(SAMPLES_PER_MINUTE, |counters| counters.mismatched),
            "latency" => self.samples.iter().take(RECENT_SAMPLES).map(|sample| sample.latency_ms).max().unwrap_or(0),
            _ => return None,
        };
        i64::try_from(number).ok()
    }

    pub(super) fn harm(&self, name: &str) -> Vec<Harm> {
        let (mut periods, mut losses) = (self.harm.clone(), Vec::from_iter(self.tracker.missing.values().copied()));
        losses.stable_sort();
        losses.into_iter().for_each(|at| periods.add(HarmKind::Lost, (at, at), 1));
        periods.into_harms(name, &self.team)
    }
}
