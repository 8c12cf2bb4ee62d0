//! Which programs with transactions a run has. Serves the knobs; invariant: they are drawn from a stream of their own, so that the
//! rest of a seed's knobs does not depend on them.

use super::{class::pick, inspect::COPIES, inspect::TOPIC, knobs::Settings};
use ottla_lab::load::Load;
use ottla_world::{Rng, Time};
use std::sync::atomic::{AtomicBool, Ordering};

/// Set once, before the first run: no run has such programs.
static LEFT_OUT: AtomicBool = AtomicBool::new(false);

/// Leaves them out of all runs of this process, which then take less than half the time (`--plain`).
pub(super) fn leave_out() {
    LEFT_OUT.store(true, Ordering::Relaxed);
}

/// Whether they are left out.
pub(super) fn are_left_out() -> bool {
    LEFT_OUT.load(Ordering::Relaxed)
}

/// A program that writes transactions.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Writer {
    /// Records a second.
    rate: u64,
    /// Records of a transaction.
    size: u64,
    /// Each so-many-th transaction is aborted; 0 for none.
    abort_every: u64,
    settings: Settings,
}

/// The programs of a run, and how its consumers read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Transactions {
    writers: Vec<Writer>,
    /// How the programs read and write that copy the topic in transactions.
    pub(super) copiers: Vec<(Settings, Settings)>,
    /// Consumers read committed records only.
    pub(super) committed: bool,
}

/// Half of the runs whose topic keeps its records have some.
pub(super) fn draw(seed: u64, keeps: bool) -> Transactions {
    let rng = &mut Rng::stream(seed, "simulate-transactions", 0);
    if !keeps || rng.chance(1, 2) || LEFT_OUT.load(Ordering::Relaxed) {
        return Transactions::default();
    }
    let copiers = *pick(rng, &[0, 1, 1, 2]);
    let writers = if copiers == 0 { rng.between(1, 2) } else { rng.between(0, 2) };
    let group = match rng.chance(1, 2) {
        true => settings(rng, &[("group.protocol", &["consumer"])]),
        false => {
            let sessions: [&[&str]; 2] = [&["600", "1500", "3000"], &["200"]];
            settings(rng, &[("session.timeout.ms", sessions[0]), ("heartbeat.interval.ms", sessions[1])])
        }
    };
    Transactions {
        writers: (0..writers).map(|_| writer(rng)).collect(),
        copiers: (0..copiers).map(|_| (reading(rng, &group), writing(rng))).collect(),
        committed: rng.chance(1, 2),
    }
}

fn settings(rng: &mut Rng, choices: &[(&str, &[&str])]) -> Settings {
    choices.iter().map(|(name, values)| ((*name).to_owned(), pick(rng, values).to_string())).collect()
}

fn writer(rng: &mut Rng) -> Writer {
    let (rate, size) = (*pick(rng, &[3, 10, 25, 60]), *pick(rng, &[1, 2, 5, 12]));
    Writer { rate, size, abort_every: *pick(rng, &[0, 2, 3, 5]), settings: writing(rng) }
}

fn writing(rng: &mut Rng) -> Settings {
    let choices: [(&str, &[&str]); 7] = [
        ("transaction.timeout.ms", &["1000", "3000", "10000"]),
        ("request.timeout.ms", &["300", "1000", "2000"]),
        ("delivery.timeout.ms", &["2500", "4000", "10000"]),
        ("max.block.ms", &["1000", "5000"]),
        ("retry.backoff.ms", &["10", "300"]),
        ("batch.size", &["1", "100", "16384"]),
        ("linger.ms", &["0", "5", "100"]),
    ];
    settings(rng, &choices)
}

fn reading(rng: &mut Rng, group: &Settings) -> Settings {
    let choices: [(&str, &[&str]); 6] = [
        ("group.id", &["copiers"]),
        ("max.poll.interval.ms", &["5000"]),
        ("max.poll.records", &["10", "50", "500"]),
        ("metadata.max.age.ms", &["500", "2000"]),
        ("request.timeout.ms", &["1000", "2000"]),
        ("retry.backoff.ms", &["10", "300"]),
    ];
    let mut all = settings(rng, &choices);
    all.extend(group.clone());
    all
}

impl Transactions {
    /// Whether there are any.
    pub(super) fn is_empty(&self) -> bool {
        self.writers.is_empty() && self.copiers.is_empty()
    }

    /// Whether the topic is copied.
    pub(super) fn copies(&self) -> bool {
        !self.copiers.is_empty()
    }

    /// The programs. Writers begin no transaction after `until`.
    pub(super) fn loads(&self, bootstrap: &str, until: Time) -> Vec<Load> {
        let with = |settings: &Settings, more: &[(&str, &str)]| {
            let more = more.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
            settings.clone().into_iter().chain(more).collect::<Settings>()
        };
        let writers = (1..).zip(&self.writers).map(|(n, writer)| {
            let name = format!("t{n}");
            Load::Transact {
                settings: with(&writer.settings, &[("bootstrap.servers", bootstrap), ("transactional.id", &name)]),
                name,
                topic: TOPIC.to_owned(),
                interval_us: 1_000_000 / writer.rate.max(1),
                until_us: until.as_micros(),
                size: writer.size,
                abort_every: writer.abort_every,
            }
        });
        let copiers = (1..).zip(&self.copiers).map(|(n, (reading, writing))| {
            let name = format!("k{n}");
            Load::Copy {
                reading: with(reading, &[("bootstrap.servers", bootstrap)]),
                writing: with(writing, &[("bootstrap.servers", bootstrap), ("transactional.id", &name)]),
                name,
                from: TOPIC.to_owned(),
                to: COPIES.to_owned(),
            }
        });
        writers.chain(copiers).collect()
    }
}
