//! Picks the consumers' processing times, which are always below `max.poll.interval.ms`. They use a separate random stream, so
//! they do not affect the seed's other knobs.

use super::{class::pick, knobs::Settings};
use ottla_world::Rng;

/// A group member that processes records slowly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Worker {
    pub(super) settings: Settings,
    /// The processing time per record, which exceeds the session timeout.
    pub(super) work_ms: u64,
}

/// The time that consumers spend between polls.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Work {
    /// Each consumer's processing time per poll during the fault phase.
    pub(super) consumers_ms: Vec<u64>,
    /// Slow members of a separate group, which run after the faults are healed.
    pub(super) workers: Vec<Worker>,
}

/// How long the workers run: enough to join the group, be removed if their heartbeats stopped, and notice the removal.
pub(super) const WORK_MS: u64 = 9000;
/// The workers' `max.poll.interval.ms`.
const MAX_POLL_INTERVAL_MS: &str = "5000";

/// Session settings, each with a processing time that exceeds the session timeout. With the consumer protocol, the brokers set
/// that timeout to at most three seconds.
const SESSIONS: [(&[(&str, &str)], u64); 3] = [
    (&[("session.timeout.ms", "600"), ("heartbeat.interval.ms", "200")], 900),
    (&[("session.timeout.ms", "3000"), ("heartbeat.interval.ms", "200")], 3500),
    (&[("group.protocol", "consumer")], 3500),
];

/// Picks the processing times for a seed. A quarter of the runs also have workers.
pub(super) fn draw(seed: u64, consumers: usize) -> Work {
    let rng = &mut Rng::stream(seed, "simulate-work", 0);
    let consumers_ms = (0..consumers).map(|_| *pick(rng, &[0, 0, 20, 300, 2000])).collect();
    let count = if rng.chance(1, 4) { rng.between(1, 2) } else { 0 };
    let (session_settings, work_ms) = *pick(rng, &SESSIONS);
    let auto_commit = *pick(rng, &["true", "false"]);
    let shared = [
        ("group.id", "workers"),
        ("max.poll.records", "1"),
        ("max.poll.interval.ms", MAX_POLL_INTERVAL_MS),
        ("enable.auto.commit", auto_commit),
    ];
    let settings = shared.iter().chain(session_settings).map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
    let worker = Worker { settings: settings.collect(), work_ms };
    Work { consumers_ms, workers: vec![worker; count as usize] }
}
