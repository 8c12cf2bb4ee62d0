//! A run's random parameters, called knobs, which are all derived from its seed.
//!
//! Each feature is disabled in many runs, so that runs exercise different combinations of features (swarm testing).

use super::{
    class::{self, pick},
    kinds::{ActionKind, FaultKind, weights},
    transactions::{self, Transactions},
    work::{self, Work},
};
use ottla_world::Rng;
use std::{collections::BTreeMap, fmt};

/// The minimum and maximum of a duration, in milliseconds.
pub(super) type SpanMs = (u64, u64);
/// Settings by name.
pub(super) type Settings = BTreeMap<String, String>;

/// A producer's knobs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ProducerKnobs {
    /// The number of distinct keys, or 0 for null keys.
    pub(super) keys: u64,
    /// Records per second.
    pub(super) rate: u64,
    pub(super) settings: Settings,
}

/// One run's knobs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Knobs {
    pub(super) seed: u64,
    /// The cluster class.
    pub(super) class: u64,
    pub(super) partitions: i32,
    /// Settings of the topic.
    pub(super) topic: Settings,
    pub(super) producers: Vec<ProducerKnobs>,
    pub(super) consumers: Vec<Settings>,
    pub(super) work: Work,
    pub(super) transactions: Transactions,
    /// The duration of the fault phase.
    pub(super) fault_phase_ms: u64,
    /// The interval between faults.
    pub(super) gap_ms: SpanMs,
    /// The enabled faults and their weights.
    pub(super) faults: Vec<(FaultKind, u64)>,
    /// The enabled admin operations and their weights.
    pub(super) actions: Vec<(ActionKind, u64)>,
    /// The interval between admin operations.
    pub(super) action_gap_ms: SpanMs,
    /// How long a node stays down.
    pub(super) down_ms: SpanMs,
    /// How long a process is paused.
    pub(super) pause_ms: SpanMs,
    /// The duration of link, disk and clock faults.
    pub(super) degraded_ms: SpanMs,
    /// The extra delay of a slow link or disk.
    pub(super) slow_ms: SpanMs,
    /// The latency that is added to every link.
    pub(super) latency_ms: u64,
    /// Allows faults that may lose acknowledged records, such as overlapping power cuts. The other guarantees must still hold.
    pub(super) allows_risky_faults: bool,
    /// Whether to keep a broker and a controller down at the start of healing, to check that the other nodes serve requests
    /// alone.
    pub(super) heals_majority_first: bool,
}

impl Knobs {
    /// Derives the knobs from a seed.
    pub(super) fn draw(seed: u64) -> Knobs {
        let rng = &mut Rng::stream(seed, "simulate-knobs", 0);
        let long = rng.chance(1, 40);
        let group = rng.chance(1, 3).then(|| consumer_group(rng));
        let topic = topic(rng);
        let compacted = topic.contains_key("cleanup.policy");
        let transactions = transactions::draw(seed, !compacted && !topic.contains_key("retention.ms"));
        Knobs {
            seed,
            class: class::choose(rng),
            partitions: *pick(rng, &[1, 1, 2, 3]),
            topic,
            producers: (0..*pick(rng, &[1, 1, 2, 3])).map(|_| producer(rng, compacted)).collect(),
            consumers: (0..*pick(rng, &[0, 1, 1, 2])).map(|_| consumer(rng, group.as_ref())).collect(),
            fault_phase_ms: if long { rng.between(15_000, 60_000) } else { rng.between(1500, 8000) },
            gap_ms: *pick(rng, &[(20, 300), (100, 1000), (500, 3000)]),
            faults: weights(rng, &FaultKind::ALL),
            actions: if rng.chance(1, 2) { weights(rng, &ActionKind::ALL) } else { Vec::new() },
            action_gap_ms: *pick(rng, &[(50, 500), (500, 3000)]),
            down_ms: *pick(rng, &[(0, 300), (0, 2000), (1000, 5000)]),
            pause_ms: *pick(rng, &[(10, 300), (100, 2000), (1000, 6000)]),
            degraded_ms: *pick(rng, &[(10, 300), (100, 2000), (1000, 6000)]),
            slow_ms: *pick(rng, &[(1, 20), (20, 200), (200, 1500)]),
            latency_ms: *pick(rng, &[0, 0, 0, 1, 5]),
            allows_risky_faults: rng.chance(1, 12),
            heals_majority_first: rng.chance(1, 4),
            transactions,
            work: Work::default(),
        }
        .with_protocols()
    }

    /// Picks the consumers' processing time, isolation level and group protocol. Separate random streams keep the seed's other
    /// knobs unchanged.
    fn with_protocols(mut self) -> Knobs {
        let rng = &mut Rng::stream(self.seed, "simulate-protocols", 0);
        let uses_consumer_protocol = rng.chance(1, 2) && !class::version().has_zookeeper();
        self.work = work::draw(self.seed, self.consumers.len());
        for config_map in &mut self.consumers {
            if self.transactions.committed {
                config_map.insert("isolation.level".to_owned(), "read_committed".to_owned());
            }
            if uses_consumer_protocol && config_map.contains_key("group.id") {
                // With the consumer protocol (KIP-848), the broker controls these settings.
                config_map.retain(|name, _| !["session.timeout.ms", "heartbeat.interval.ms"].contains(&name.as_str()));
                config_map.insert("group.protocol".to_owned(), "consumer".to_owned());
            }
        }
        if class::version().has_zookeeper() {
            let copiers = self.transactions.copiers.iter_mut().map(|(consumer_settings, _)| consumer_settings);
            copiers
                .chain(self.work.workers.iter_mut().map(|worker| &mut worker.settings))
                .for_each(use_classic_protocol);
        }
        self
    }

    /// Whether the topic is compacted, and so rejects null keys.
    pub(super) fn is_compacted(&self) -> bool {
        self.topic.contains_key("cleanup.policy")
    }

    /// `min.insync.replicas` of the topic.
    pub(super) fn min_isr(&self) -> usize {
        self.topic.get("min.insync.replicas").and_then(|n| n.parse().ok()).unwrap_or(1)
    }
}

/// Switches a member to the classic protocol, because ZooKeeper-mode brokers do not support the consumer protocol. The session
/// timeout matches the longest `group.consumer.session.timeout.ms` in use.
fn use_classic_protocol(member: &mut Settings) {
    if member.remove("group.protocol").is_some() {
        member.insert("session.timeout.ms".to_owned(), "3000".to_owned());
        member.insert("heartbeat.interval.ms".to_owned(), "200".to_owned());
    }
}

/// Includes each setting with a probability of one half, with a random value.
fn random_settings(rng: &mut Rng, choices: &[(&str, &[&str])]) -> Settings {
    let mut config_map = Settings::new();
    for (name, values) in choices {
        let value = *pick(rng, values);
        if rng.chance(1, 2) {
            config_map.insert((*name).to_owned(), value.to_owned());
        }
    }
    config_map
}

fn topic(rng: &mut Rng) -> Settings {
    let mut config_map = random_settings(rng, &[("message.timestamp.type", &["CreateTime", "LogAppendTime"])]);
    config_map.insert("min.insync.replicas".to_owned(), pick(rng, &["1", "2", "2", "2", "3"]).to_string());
    if rng.chance(1, 12) {
        config_map.insert("unclean.leader.election.enable".to_owned(), "true".to_owned());
    }
    let cleanup: &[(&str, &str)] = match rng.below(16) {
        0 => &[("retention.ms", "1000"), ("segment.ms", "200")],
        1 => &[("cleanup.policy", "compact"), ("segment.ms", "200"), ("min.cleanable.dirty.ratio", "0.01")],
        _ => &[],
    };
    config_map.extend(cleanup.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())));
    config_map
}

fn producer(rng: &mut Rng, compacted: bool) -> ProducerKnobs {
    let mut settings = random_settings(
        rng,
        &[
            ("linger.ms", &["0", "20", "100"]),
            ("batch.size", &["1", "100", "1000"]),
            ("max.in.flight.requests.per.connection", &["1", "2", "5"]),
            ("retry.backoff.ms", &["10", "300"]),
            ("metadata.max.age.ms", &["1000", "30000"]),
            ("compression.type", &["gzip", "snappy", "lz4", "zstd"]),
        ],
    );
    settings.insert("request.timeout.ms".to_owned(), pick(rng, &["300", "1000", "2000"]).to_string());
    settings.insert("delivery.timeout.ms".to_owned(), pick(rng, &["2500", "4000", "10000"]).to_string());
    settings.insert("max.block.ms".to_owned(), pick(rng, &["1000", "5000"]).to_string());
    match rng.below(12) {
        0 => drop(settings.insert("acks".to_owned(), "1".to_owned())),
        1 => drop(settings.insert("acks".to_owned(), "0".to_owned())),
        2 => drop(settings.insert("enable.idempotence".to_owned(), "false".to_owned())),
        _ => {}
    }
    // A compacted topic rejects null keys.
    let keys = if !compacted && rng.chance(1, 2) { 0 } else { rng.between(1, 20) };
    ProducerKnobs { keys, rate: *pick(rng, &[3, 10, 25, 60]), settings }
}

/// The group members' `max.poll.interval.ms`. The default would exceed the run's timeouts.
///
/// If a JoinGroup request gets no response, for example after the coordinator lost power, the member retries only after this
/// interval plus five seconds (`AbstractCoordinator.sendJoinGroupRequest`), and sends no heartbeats meanwhile.
const MAX_POLL_INTERVAL_MS: &str = "5000";

fn consumer_group(rng: &mut Rng) -> Settings {
    let session = *pick(rng, &["600", "1500", "3000"]);
    [
        ("group.id", "readers"),
        ("session.timeout.ms", session),
        ("heartbeat.interval.ms", "200"),
        ("max.poll.interval.ms", MAX_POLL_INTERVAL_MS),
        ("auto.commit.interval.ms", *pick(rng, &["200", "1000", "5000"])),
    ]
    .into_iter()
    .map(|(name, value)| (name.to_owned(), value.to_owned()))
    .collect()
}

fn consumer(rng: &mut Rng, group: Option<&Settings>) -> Settings {
    let mut config_map = random_settings(
        rng,
        &[
            ("fetch.max.wait.ms", &["20", "100", "500"]),
            ("max.poll.records", &["1", "10"]),
            ("max.partition.fetch.bytes", &["200", "2000", "10000"]),
            ("metadata.max.age.ms", &["500", "2000"]),
            ("retry.backoff.ms", &["10", "300"]),
        ],
    );
    config_map.insert("request.timeout.ms".to_owned(), pick(rng, &["1000", "2000"]).to_string());
    config_map.extend(group.cloned().unwrap_or_default());
    // Consumers must discover new partitions before the run ends.
    config_map.entry("metadata.max.age.ms".to_owned()).or_insert_with(|| "3000".to_owned());
    config_map
}

impl fmt::Display for Knobs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let config = class::config(self.class);
        writeln!(f, "  {} brokers, {} controllers, {:?}", config.brokers, config.controllers, config.settings)?;
        writeln!(f, "  {} partitions, {:?}", self.partitions, self.topic)?;
        for producer in &self.producers {
            let ProducerKnobs { keys, rate, settings } = producer;
            writeln!(f, "  producer: {keys} keys, {rate} records/s, {settings:?}")?;
        }
        for (consumer, work_ms) in self.consumers.iter().zip(&self.work.consumers_ms) {
            writeln!(f, "  consumer: {consumer:?}, works for {work_ms} ms")?;
        }
        for worker in &self.work.workers {
            writeln!(f, "  afterwards {worker:?}")?;
        }
        writeln!(
            f,
            "  faults for {} ms, each {:?} ms after the last; down {:?} ms, paused {:?} ms, ill {:?} ms, slower by {:?} ms; \
             latency {} ms{}{}",
            self.fault_phase_ms,
            self.gap_ms,
            self.down_ms,
            self.pause_ms,
            self.degraded_ms,
            self.slow_ms,
            self.latency_ms,
            if self.allows_risky_faults { "; reckless" } else { "" },
            if self.heals_majority_first { "; a core heals first" } else { "" },
        )?;
        write!(f, "  faults {:?}\n  commands {:?} every {:?} ms", self.faults, self.actions, self.action_gap_ms)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn knobs_are_determined_by_the_seed() {
        assert_eq!(Knobs::draw(5), Knobs::draw(5));
        assert_ne!(Knobs::draw(5), Knobs::draw(6));
    }
}
