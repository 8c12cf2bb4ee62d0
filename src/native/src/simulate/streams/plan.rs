//! Everything that a seed decides: the configuration, the input and the faults.

use super::Guarantee;
use crate::simulate::class::pick;
use ottla_lab::{LabConfig, protocol::NodeAction};
use ottla_world::Rng;

pub(super) const BROKERS: u32 = 3;
pub(super) const SESSION_TIMEOUT_MS: u64 = 3000;
pub(super) const WORDS: [&str; 8] = ["ant", "bee", "cat", "dog", "eel", "fox", "gnu", "hen"];
pub(super) const LINE_INTERVAL_MS: u64 = 150;
const FAULT_PHASE_MS: u64 = 15_000;

/// The start or the end of a fault. Instances are numbered from 0.
#[derive(Clone, Copy, Debug)]
pub(super) enum Action {
    /// Sends the instance a signal that ends it.
    Stop(usize, &'static str),
    /// Kills the instance if it is still closing, and starts it again.
    Restart {
        instance: usize,
        loses_state: bool,
    },
    Pause(usize),
    Resume(usize),
    Broker(i32, NodeAction),
}

/// The description of a run.
#[derive(Debug)]
pub(super) struct Plan {
    pub(super) cluster: LabConfig,
    pub(super) partitions: u64,
    pub(super) instances: usize,
    pub(super) has_cache: bool,
    /// The application's `key=value` arguments.
    pub(super) properties: String,
    pub(super) lines: Vec<String>,
    /// The actions, sorted by their milliseconds since the first line.
    pub(super) actions: Vec<(u64, Action)>,
}

impl Plan {
    pub(super) fn draw(seed: u64, guarantee: Guarantee) -> Plan {
        let rng = &mut Rng::stream(seed, "simulate-streams", 0);
        let (partitions, instances, standbys) = (*pick(rng, &[1, 2, 3]), *pick(rng, &[2, 2, 3]), *pick(rng, &[0, 1]));
        let cache_bytes = *pick(rng, &[0, 0, 300, 1_000_000]);
        let mut properties = format!(
            "processing.guarantee={} statestore.cache.max.bytes={cache_bytes} commit.interval.ms={} num.stream.threads={} \
             transaction.timeout.ms={} replication.factor={BROKERS} ",
            guarantee.name(),
            pick(rng, &[100, 500, 1500]),
            pick(rng, &[1, 1, 2]),
            pick(rng, &[3000, 6000]),
        );
        properties += &match seed % 2 {
            0 => "group.protocol=streams".to_owned(),
            _ => format!(
                "session.timeout.ms={SESSION_TIMEOUT_MS} heartbeat.interval.ms=500 num.standby.replicas={standbys} \
                 acceptable.recovery.lag={}",
                pick(rng, &[5, 10_000])
            ),
        };
        let draw_line = |_| [*pick(rng, &WORDS), *pick(rng, &WORDS)].join(" ");
        let lines = (0..FAULT_PHASE_MS / LINE_INTERVAL_MS).map(draw_line).collect();
        let mut actions = broker_faults(rng, guarantee);
        for instance in 0..instances {
            actions.extend(instance_faults(rng, instance, guarantee));
        }
        actions.sort_by_key(|(at_ms, _)| *at_ms);
        Plan {
            cluster: cluster(seed, standbys),
            partitions,
            instances,
            has_cache: cache_bytes > 0,
            properties,
            lines,
            actions,
        }
    }
}

/// A cluster whose timeouts are short enough for a failover to take seconds.
fn cluster(seed: u64, standbys: u64) -> LabConfig {
    let settings = [
        ("broker.heartbeat.interval.ms", 400),
        ("broker.session.timeout.ms", 1200),
        ("min.insync.replicas", 2),
        ("offsets.topic.num.partitions", 1),
        ("transaction.state.log.num.partitions", 1),
        ("transaction.abort.timed.out.transaction.cleanup.interval.ms", 500),
        ("group.min.session.timeout.ms", SESSION_TIMEOUT_MS),
        ("group.initial.rebalance.delay.ms", 0),
        ("group.streams.initial.rebalance.delay.ms", 0),
        ("group.streams.min.session.timeout.ms", SESSION_TIMEOUT_MS),
        ("group.streams.session.timeout.ms", SESSION_TIMEOUT_MS),
        ("group.streams.min.heartbeat.interval.ms", 500),
        ("group.streams.heartbeat.interval.ms", 500),
        ("group.streams.num.standby.replicas", standbys),
    ];
    let settings = settings.map(|(name, value)| (name.to_owned(), value.to_string())).into();
    LabConfig { brokers: BROKERS, controllers: 1, seed, settings, ..LabConfig::default() }
}

/// Crashes one broker at a time, so that no acknowledged record may be lost.
fn broker_faults(rng: &mut Rng, guarantee: Guarantee) -> Vec<(u64, Action)> {
    // A power cut leaves heartbeats unanswered, so the session of a running instance can expire, as in a long pause.
    let worst = if guarantee == Guarantee::AtLeastOnce { NodeAction::Kill } else { NodeAction::PowerCut };
    schedule(rng, |rng, _| {
        let (broker, crash) = (*pick(rng, &[1, 2, 3]), *pick(rng, &[NodeAction::Kill, worst]));
        (Action::Broker(broker, crash), rng.between(200, 3000), Action::Broker(broker, NodeAction::Start))
    })
}

/// The faults of one instance. The first fault of instance 0 is a kill, so that every run has one.
fn instance_faults(rng: &mut Rng, instance: usize, guarantee: Guarantee) -> Vec<(u64, Action)> {
    // Without transactions, nothing fences an instance that resumes after its session has expired. As in Kafka, it can then
    // overwrite a count in the changelog with an older one.
    let max_pause_ms =
        if guarantee == Guarantee::AtLeastOnce { SESSION_TIMEOUT_MS / 3 } else { SESSION_TIMEOUT_MS * 3 };
    schedule(rng, |rng, is_first| {
        let signal = if is_first && instance == 0 { "KILL" } else { *pick(rng, &["KILL", "TERM", "STOP", "STOP"]) };
        if signal == "STOP" {
            return (Action::Pause(instance), rng.between(100, max_pause_ms), Action::Resume(instance));
        }
        let restart = Action::Restart { instance, loses_state: rng.below(3) == 0 };
        (Action::Stop(instance, signal), rng.between(100, SESSION_TIMEOUT_MS * 2), restart)
    })
}

/// Fills the fault phase with faults that do not overlap. `draw` is told whether a fault is the first, and returns its start, its
/// duration and its end.
fn schedule(rng: &mut Rng, draw: impl Fn(&mut Rng, bool) -> (Action, u64, Action)) -> Vec<(u64, Action)> {
    let (mut actions, mut at_ms) = (Vec::new(), rng.between(500, FAULT_PHASE_MS * 2 / 3));
    while at_ms < FAULT_PHASE_MS {
        let (start, duration_ms, end) = draw(rng, actions.is_empty());
        actions.extend([(at_ms, start), (at_ms + duration_ms, end)]);
        at_ms += duration_ms + rng.between(3000, 10_000);
    }
    actions
}
