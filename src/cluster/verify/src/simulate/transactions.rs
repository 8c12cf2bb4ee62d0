//! Picks a run's transactional clients. They use a separate random stream, so they do not affect the seed's other knobs.

use super::{class::pick, inspect::OUTPUT_TOPIC, inspect::TOPIC, knobs::Settings};
use ottla_lab::load::Load;
use ottla_world::{Rng, Time};
use std::sync::atomic::{AtomicBool, Ordering};

/// Whether transactional clients are disabled. Set before the first run.
static DISABLED: AtomicBool = AtomicBool::new(false);

/// Disables transactional clients in all runs (`--plain`), which more than halves the running time.
pub(super) fn disable() {
    DISABLED.store(true, Ordering::Relaxed);
}

/// Whether transactional clients are disabled.
pub(super) fn are_disabled() -> bool {
    DISABLED.load(Ordering::Relaxed)
}

/// The parameters of a transactional producer.
#[derive(Clone, Debug, PartialEq, Eq)]
struct TransactionalProducer {
    /// Records per second.
    rate: u64,
    /// Records per transaction.
    size: u64,
    /// Aborts every nth transaction, or none if 0.
    abort_every: u64,
    settings: Settings,
}

/// A run's transactional clients and its consumers' isolation level.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Transactions {
    producers: Vec<TransactionalProducer>,
    /// The consumer and producer settings of each copier, a consume-transform-produce client.
    pub(super) copiers: Vec<(Settings, Settings)>,
    /// Whether consumers use `read_committed`.
    pub(super) committed: bool,
}

/// Picks the transactional clients. Unless they are disabled, half of the runs without compaction or short retention get at
/// least one.
pub(super) fn draw(seed: u64, retains_records: bool) -> Transactions {
    let rng = &mut Rng::stream(seed, "simulate-transactions", 0);
    if !retains_records || rng.chance(1, 2) || DISABLED.load(Ordering::Relaxed) {
        return Transactions::default();
    }
    let copiers = *pick(rng, &[0, 1, 1, 2]);
    let producers = if copiers == 0 { rng.between(1, 2) } else { rng.between(0, 2) };
    let group = match rng.chance(1, 2) {
        true => settings(rng, &[("group.protocol", &["consumer"])]),
        false => {
            let sessions: [&[&str]; 2] = [&["600", "1500", "3000"], &["200"]];
            settings(rng, &[("session.timeout.ms", sessions[0]), ("heartbeat.interval.ms", sessions[1])])
        }
    };
    Transactions {
        producers: (0..producers).map(|_| producer(rng)).collect(),
        copiers: (0..copiers).map(|_| (consumer_settings(rng, &group), producer_settings(rng))).collect(),
        committed: rng.chance(1, 2),
    }
}

fn settings(rng: &mut Rng, choices: &[(&str, &[&str])]) -> Settings {
    choices.iter().map(|(name, values)| ((*name).to_owned(), pick(rng, values).to_string())).collect()
}

fn producer(rng: &mut Rng) -> TransactionalProducer {
    let (rate, size) = (*pick(rng, &[3, 10, 25, 60]), *pick(rng, &[1, 2, 5, 12]));
    TransactionalProducer { rate, size, abort_every: *pick(rng, &[0, 2, 3, 5]), settings: producer_settings(rng) }
}

fn producer_settings(rng: &mut Rng) -> Settings {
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

fn consumer_settings(rng: &mut Rng, group: &Settings) -> Settings {
    let choices: [(&str, &[&str]); 6] = [
        ("group.id", &["copiers"]),
        ("max.poll.interval.ms", &["5000"]),
        ("max.poll.records", &["10", "50", "500"]),
        ("metadata.max.age.ms", &["500", "2000"]),
        ("request.timeout.ms", &["1000", "2000"]),
        ("retry.backoff.ms", &["10", "300"]),
    ];
    let mut merged = settings(rng, &choices);
    merged.extend(group.clone());
    merged
}

impl Transactions {
    /// Whether the run has no transactional clients.
    pub(super) fn is_empty(&self) -> bool {
        self.producers.is_empty() && self.copiers.is_empty()
    }

    /// Whether the run has a copier.
    pub(super) fn has_copiers(&self) -> bool {
        !self.copiers.is_empty()
    }

    /// The loads that start the clients. Producers begin no transaction after `until`.
    pub(super) fn loads(&self, bootstrap: &str, until: Time) -> Vec<Load> {
        let with_settings = |settings: &Settings, extra: &[(&str, &str)]| {
            let extra = extra.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
            settings.clone().into_iter().chain(extra).collect::<Settings>()
        };
        let producers = (1..).zip(&self.producers).map(|(n, producer)| {
            let name = format!("t{n}");
            Load::Transact {
                settings: with_settings(
                    &producer.settings,
                    &[("bootstrap.servers", bootstrap), ("transactional.id", &name)],
                ),
                name,
                topic: TOPIC.to_owned(),
                interval_us: 1_000_000 / producer.rate.max(1),
                until_us: until.as_micros(),
                size: producer.size,
                abort_every: producer.abort_every,
            }
        });
        let copiers = (1..).zip(&self.copiers).map(|(n, (reading, writing))| {
            let name = format!("k{n}");
            Load::Copy {
                reading: with_settings(reading, &[("bootstrap.servers", bootstrap)]),
                writing: with_settings(writing, &[("bootstrap.servers", bootstrap), ("transactional.id", &name)]),
                name,
                from: TOPIC.to_owned(),
                to: OUTPUT_TOPIC.to_owned(),
            }
        });
        producers.chain(copiers).collect()
    }
}
