//! Converts the engine's facts to the events that the window receives. The conversion adds no information and parses no
//! text. An event stays small however many partitions change at once.

use crate::protocol::{
    Change, Fault as Done, FaultKind, Happened, LAPTOP, Missed, PartitionChange, QuorumRole, Reason,
};
use ottla_fact::{self as fact, BrokerFact, ControllerFact, Decision, Fact, LogFact, MemberFact, QuorumFact, RoleName};
use ottla_world::{Fault, HostId, Signal};

/// The maximum number of changes reported for one controller decision.
const CHANGES: usize = 100;

/// Converts a fact that a broker or controller reported.
pub(super) fn of(fact: &Fact) -> Happened {
    match fact {
        Fact::Log(name, what) => of_log(name.topic.clone(), name.partition, what),
        Fact::Broker(BrokerFact::Registered { .. }) => Happened::Registered,
        Fact::Broker(BrokerFact::Fenced) => Happened::Fenced,
        Fact::Broker(BrokerFact::Unfenced) => Happened::Unfenced,
        Fact::Broker(BrokerFact::NoDirLeft { .. }) | Fact::Fatal(_) => Happened::Failed,
        Fact::Broker(_) => Happened::Other,
        Fact::Member(late) => of_member(late),
        Fact::Controller(_, ControllerFact::Active { epoch }) => Happened::ControllerActive { epoch: *epoch },
        Fact::Controller(_, ControllerFact::NoLongerActive) => Happened::ControllerInactive,
        Fact::Quorum(_, QuorumFact::Role { role, epoch, leader }) => {
            Happened::Quorum { role: of_role(*role), epoch: *epoch, leader: *leader }
        }
        Fact::Quorum(..) => Happened::Other,
        Fact::SessionOver { broker, allowed_ms } => Happened::SessionOver { broker: *broker, allowed_ms: *allowed_ms },
        Fact::Decided(decision) => of_decision(decision),
    }
}

fn of_log(topic: String, partition: i32, what: &LogFact) -> Happened {
    match what {
        LogFact::Leads { epoch } => Happened::Leads { topic, partition, epoch: *epoch },
        LogFact::InSync { isr } => Happened::InSync { topic, partition, isr: isr.clone() },
        &LogFact::FollowerLate { follower, behind_ms, allowed_ms } => {
            Happened::FollowerLate { topic, partition, follower, behind_ms, allowed_ms }
        }
        LogFact::TooFewInSync { isr, needed } => {
            Happened::TooFewInSync { topic, partition, isr: isr.clone(), needed: *needed as u32 }
        }
        &LogFact::Truncated { from, to, .. } => Happened::Truncated { topic, partition, from, to },
        LogFact::SegmentsDeleted { segments, log_start_offset, .. } => Happened::SegmentsDeleted {
            topic,
            partition,
            segments: segments.len() as u32,
            log_start_offset: *log_start_offset,
        },
        LogFact::Compacted { end_offset, .. } => Happened::Compacted { topic, partition, end_offset: *end_offset },
        LogFact::Loaded(_) => Happened::Loaded { topic, partition },
        LogFact::InSyncRefused { .. } | LogFact::BegunAnew { .. } | LogFact::TornTail { .. } => Happened::Other,
    }
}

fn of_member(late: &MemberFact) -> Happened {
    let missed = match late.missed {
        fact::Missed::Heartbeat => Missed::Heartbeat,
        fact::Missed::Poll => Missed::Poll,
        fact::Missed::Rebalance => Missed::Rebalance,
    };
    let (group, member) = (late.group.clone(), late.member.clone());
    Happened::MemberLate { group, member, missed, allowed_ms: late.allowed_ms }
}

fn of_role(role: RoleName) -> QuorumRole {
    match role {
        RoleName::Unattached | RoleName::Prospective => QuorumRole::Looking,
        RoleName::Candidate => QuorumRole::Candidate,
        RoleName::Leader => QuorumRole::Leader,
        RoleName::Follower | RoleName::Observer => QuorumRole::Follower,
        RoleName::Resigned => QuorumRole::Resigned,
    }
}

fn of_decision(decision: &Decision) -> Happened {
    let reason = match decision.reason {
        fact::Reason::Own => Reason::Own,
        fact::Reason::Client => Reason::Client,
        fact::Reason::Broker => Reason::Broker,
        fact::Reason::Leader => Reason::Leader,
        fact::Reason::SessionOver => Reason::SessionOver,
        fact::Reason::Balance => Reason::Balance,
        fact::Reason::Unclean => Reason::Unclean,
    };
    Happened::Decided { reason, changes: decision.changes.iter().take(CHANGES).filter_map(of_change).collect() }
}

fn of_change(change: &fact::Change) -> Option<Change> {
    use fact::BrokerChange;
    Some(match change {
        fact::Change::Broker(id, BrokerChange::Registered(_)) => Change::BrokerRegistered(*id),
        fact::Change::Broker(id, BrokerChange::Unregistered) => Change::BrokerGone(*id),
        fact::Change::Broker(id, BrokerChange::Fenced) => Change::BrokerFenced(*id),
        fact::Change::Broker(id, BrokerChange::Unfenced) => Change::BrokerUnfenced(*id),
        fact::Change::Broker(id, BrokerChange::Stopping) => Change::BrokerStopping(*id),
        fact::Change::Broker(_, BrokerChange::Other) => return None,
        fact::Change::TopicCreated(name) => Change::TopicCreated(name.clone()),
        fact::Change::TopicDeleted(name) => Change::TopicDeleted(name.clone()),
        fact::Change::Partition(change) => Change::Partition(PartitionChange {
            topic: change.name.topic.clone(),
            partition: change.name.partition,
            leader_before: change.leader_before,
            leader: change.leader,
            epoch: change.epoch,
            isr_before: change.isr_before.clone(),
            isr: change.isr.clone(),
        }),
    })
}

/// Converts a fault. `node` maps a host to its node; `hit` is the node that a signal was sent to, if any.
pub(super) fn of_fault(fault: &Fault, hit: Option<i32>, node: impl Fn(HostId) -> i32) -> Done {
    let on = |host: &HostId, what| Done { node: node(*host), pid: None, what };
    match fault {
        Fault::Signal { pid, signal } => {
            let what = match signal {
                Signal::Kill => FaultKind::Killed,
                Signal::Terminate => FaultKind::ToldToStop,
                Signal::Stop => FaultKind::Paused,
                Signal::Continue => FaultKind::Resumed,
                other => FaultKind::Signalled(other.number()),
            };
            Done { node: hit.unwrap_or(LAPTOP), pid: hit.is_none().then_some(pid.0), what }
        }
        Fault::PowerCut { host } => on(host, FaultKind::PowerLost),
        Fault::PowerOn { host } => on(host, FaultKind::PowerBack),
        Fault::CutLink { from, to } => on(from, FaultKind::LinkCut { to: node(*to) }),
        Fault::HealLink { from, to } => on(from, FaultKind::LinkHealed { to: node(*to) }),
        Fault::SlowLink { from, to, extra_us } => {
            on(from, FaultKind::LinkSlowed { to: node(*to), ms: extra_us / 1000 })
        }
        Fault::LossyLink { from, to, percent } => on(from, FaultKind::LinkLoses { to: node(*to), percent: *percent }),
        Fault::LoseNext { from, to, segments } => {
            on(from, FaultKind::LinkLosesNext { to: node(*to), segments: *segments })
        }
        Fault::FullDisk { host } => on(host, FaultKind::DiskFull),
        Fault::FailDisk { host } => on(host, FaultKind::DiskFails),
        Fault::HealDisk { host } => on(host, FaultKind::DiskWell),
        Fault::SlowDisk { host, extra_us } => on(host, FaultKind::DiskSlowed { ms: extra_us / 1000 }),
        Fault::SkewClock { host, skew_ms } => on(host, FaultKind::ClockOff { ms: *skew_ms }),
    }
}
