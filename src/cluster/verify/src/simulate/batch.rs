//! Runs a range of seeds in parallel and summarizes the results, sorted by seed.

use super::{
    class, connect,
    harness::EventLogTail,
    knobs::Knobs,
    run::{Run, RunStats},
    streams::{self, Guarantee},
    transactions,
    violation::Violation,
};
use crate::messages::msg;
use ottla_lab::LabJournal;
use ottla_wire::KafkaVersion;
use ottla_world::mutation::{self, Mutation};
use std::{
    any::Any,
    cell::RefCell,
    panic::{self, AssertUnwindSafe},
    sync::{
        Mutex,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
    thread,
};

/// The number of runs between progress messages.
const PROGRESS_RUNS: u64 = 5000;
/// The maximum percentage of a batch's runs that may be unjudged, which means that their final checks were not completed.
pub(super) const MAX_UNJUDGED_PERCENT: u64 = 2;

/// A range of seeds and the options for running them.
#[derive(Clone, Copy, Debug)]
pub(super) struct Batch {
    pub(super) first: u64,
    pub(super) runs: u64,
    /// A time limit, after which no new run starts.
    pub(super) minutes: Option<u64>,
    pub(super) verbose: bool,
    /// A deliberate bug to enable in all runs. If it is set, no new run starts after the first failure.
    pub(super) mutation: Option<Mutation>,
    pub(super) workload: Workload,
}

/// What runs on the cluster.
#[derive(Clone, Copy, Debug)]
pub(super) enum Workload {
    /// Producers and consumers.
    Clients,
    Streams(Guarantee),
    Connect,
}

impl Workload {
    /// The option that selects the workload, if it is not the default.
    fn option(self) -> Option<String> {
        match self {
            Workload::Clients => None,
            Workload::Streams(guarantee) => Some(format!("--streams {}", guarantee.name())),
            Workload::Connect => Some("--connect".to_owned()),
        }
    }
}

/// The combined results of a batch.
#[derive(Debug, Default)]
pub(super) struct Summary {
    pub(super) passed: u64,
    /// The seeds of runs that cannot be judged. They count neither as passed nor as failed.
    pub(super) unjudged: Vec<u64>,
    /// The failed seeds and their violations.
    pub(super) failed: Vec<(u64, Violation)>,
    /// The number of Streams or Connect runs that processed a record more than once.
    pub(super) with_duplicates: u64,
    pub(super) totals: RunStats,
    pub(super) slowest_heal: (u64, u64),
    pub(super) millis: u64,
}

/// Measures elapsed real time.
#[derive(Clone, Copy)]
#[allow(clippy::disallowed_types, reason = "measures elapsed real time")]
struct Clock(std::time::Instant);

impl Clock {
    fn start() -> Clock {
        #[allow(clippy::disallowed_methods, clippy::disallowed_types, reason = "measures elapsed real time")]
        let now = std::time::Instant::now();
        Clock(now)
    }

    fn millis(self) -> u64 {
        u64::try_from(self.0.elapsed().as_millis()).unwrap_or(u64::MAX).max(1)
    }
}

impl Batch {
    /// Runs the batch with one thread per CPU.
    pub(super) fn run(self) -> Summary {
        let clock = Clock::start();
        let (next, stop) = (AtomicU64::new(0), AtomicBool::new(false));
        let summary = Mutex::new(Summary::default());
        let threads = thread::available_parallelism().map_or(1, |n| n.get() as u64).min(self.runs.max(1));
        thread::scope(|scope| {
            for _ in 0..threads {
                scope.spawn(|| self.work(clock, &next, &stop, &summary));
            }
        });
        let mut summary = summary.into_inner().unwrap_or_default();
        summary.millis = clock.millis();
        summary.unjudged.sort_unstable();
        summary.failed.sort_by_key(|(seed, _)| *seed);
        summary
    }

    fn work(self, clock: Clock, next: &AtomicU64, stop: &AtomicBool, summary: &Mutex<Summary>) {
        mutation::set(self.mutation);
        class::clear_cache();
        loop {
            let is_timed_out = self.minutes.is_some_and(|minutes| clock.millis() >= minutes * 60_000);
            let n = next.fetch_add(1, Ordering::Relaxed);
            if n >= self.runs || is_timed_out || stop.load(Ordering::Relaxed) {
                return;
            }
            let seed = self.first.wrapping_add(n);
            let (outcome, _) = match self.workload {
                Workload::Connect => catch_panic(|| (connect::execute(seed, self.verbose), None)),
                Workload::Streams(guarantee) => catch_panic(|| (streams::execute(seed, guarantee, self.verbose), None)),
                Workload::Clients => run_seed(seed, self.verbose),
            };
            let Ok(mut summary) = summary.lock() else { return };
            match outcome {
                Ok(stats) => summary.add(seed, &stats),
                Err(violation) => {
                    if self.mutation.is_some() {
                        stop.store(true, Ordering::Relaxed);
                    } else if let Some(option) = self.workload.option() {
                        let (seed, violation) = (seed.to_string(), violation.to_string());
                        println!(
                            "{}",
                            msg!(simulate_workload_failure, seed = seed, violation = violation, option = option)
                        );
                    } else {
                        print_failure(seed, &violation, "");
                    }
                    summary.failed.push((seed, violation));
                }
            }
            let done = summary.runs();
            if done.is_multiple_of(PROGRESS_RUNS) && self.mutation.is_none() {
                eprintln!(
                    "{done} of {} runs after {} s, {} failed",
                    self.runs,
                    clock.millis() / 1000,
                    summary.failed.len()
                );
            }
        }
    }
}

thread_local! {
    /// The message of this thread's last panic.
    static PANIC: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Installs a panic hook that stores the message instead of printing it.
pub(super) fn capture_panics() {
    panic::set_hook(Box::new(|info| PANIC.with_borrow_mut(|text| *text = info.to_string())));
}

/// Runs one seed of the default workload. Also returns the journal if a check fails after the cluster has booted.
pub(super) fn run_seed(seed: u64, verbose: bool) -> (Result<RunStats, Violation>, Option<LabJournal>) {
    let tail = RefCell::new(EventLogTail { verbose: true, ..EventLogTail::default() });
    catch_panic(|| Run::execute(Knobs::draw(seed), verbose.then_some(&tail)))
}

fn catch_panic(
    run: impl FnOnce() -> (Result<RunStats, Violation>, Option<LabJournal>),
) -> (Result<RunStats, Violation>, Option<LabJournal>) {
    panic::catch_unwind(AssertUnwindSafe(run))
        .unwrap_or_else(|_: Box<dyn Any + Send>| (Err(Violation::Panic(PANIC.with_borrow(Clone::clone))), None))
}

/// Prints a violation and the events that led to it. `options` are the extra flags needed to reproduce it.
fn print_failure(seed: u64, violation: &Violation, options: &str) {
    // Rerun the seed with the event log enabled.
    let tail = RefCell::new(EventLogTail::default());
    let rerun = catch_panic(|| Run::execute(Knobs::draw(seed), Some(&tail))).0;
    println!("seed {seed}: {violation}\n{}\n  the last lines of the event log:", Knobs::draw(seed));
    for line in &tail.borrow().lines {
        println!("    {line}");
    }
    if !tail.borrow().causes.is_empty() {
        println!("  why, newest first:");
        tail.borrow().causes.iter().for_each(|line| println!("    {line}"));
    }
    if rerun.err().as_ref() != Some(violation) {
        println!("  (with an event log it came out differently: looking at a run must not change it)");
    }
    let plain = if transactions::are_disabled() { " --plain" } else { "" };
    let version = match class::version() {
        KafkaVersion::V4_3 => String::new(),
        other => format!(" --version {other}"),
    };
    println!("  to repeat it: ottla simulate{plain}{version}{options} --runs 1 --seed {seed}");
    println!("  to shorten it: ottla simulate{plain}{version}{options} --shrink {seed} --out FILE\n");
}

/// Prints a failure that occurred with a mutation enabled.
pub(super) fn explain(seed: u64, violation: &Violation, (name, mutation): (&str, Mutation)) {
    mutation::set(Some(mutation));
    class::clear_cache();
    print_failure(seed, violation, &format!(" --mutation {name}"));
    mutation::set(None);
}

impl Summary {
    pub(super) fn runs(&self) -> u64 {
        self.passed + (self.unjudged.len() + self.failed.len()) as u64
    }

    /// Whether more than [`MAX_UNJUDGED_PERCENT`] percent of the runs are unjudged. One unjudged run is allowed in any batch in
    /// which another run passed.
    pub(super) fn has_too_many_unjudged(&self) -> bool {
        let allowed = (self.runs() * MAX_UNJUDGED_PERCENT / 100).max(self.passed.min(1));
        self.unjudged.len() as u64 > allowed
    }

    fn add(&mut self, seed: u64, stats: &RunStats) {
        if stats.is_unjudged {
            self.unjudged.push(seed);
        } else {
            self.passed += 1;
        }
        self.with_duplicates += u64::from(stats.has_duplicates);
        let totals = &mut self.totals;
        totals.virtual_ms += stats.virtual_ms;
        totals.events += stats.events;
        totals.faults += stats.faults;
        totals.sent += stats.sent;
        totals.acknowledged += stats.acknowledged;
        totals.written += stats.written;
        totals.delivered += stats.delivered;
        totals.hash ^= stats.hash;
        self.slowest_heal = self.slowest_heal.max((stats.healed_ms, seed));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unjudged_runs_do_not_pass_and_are_limited() {
        let table = [(1, 0, false), (1, 1, true), (20, 1, false), (20, 2, true), (1000, 20, false), (1000, 21, true)];
        for (runs, unjudged, fails) in table {
            let mut summary = Summary::default();
            (0..runs)
                .for_each(|seed| summary.add(seed, &RunStats { is_unjudged: seed < unjudged, ..RunStats::default() }));
            assert_eq!(
                (summary.runs(), summary.passed, summary.has_too_many_unjudged()),
                (runs, runs - unjudged, fails)
            );
        }
    }
}
