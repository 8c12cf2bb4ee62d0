//! Links each event to its cause. The cause is the most recent earlier event whose fact matches. If no cause is
//! certain, the event has none.

use crate::protocol::{Change, EventKind, EventLine, Fault, FaultKind, PartitionChange, QuorumRole, Reason};
use std::{collections::VecDeque, sync::Arc};

/// The maximum number of candidate causes to store.
const LINES: usize = 200;
/// The maximum delay between a controller decision or a member timeout and its effects, in microseconds.
const SOON_US: u64 = 10_000_000;

/// The link delay below which a node still counts as reachable, in milliseconds.
const LATE_MS: u64 = 1000;

/// The most recent events that can cause later ones. Checkpoints share them, copy-on-write.
#[derive(Clone, Debug, Default)]
pub(super) struct Causes(Arc<VecDeque<EventLine>>);

impl Causes {
    /// Returns the id of the event that caused `line`.
    pub(super) fn cause_of(&self, line: &EventLine) -> Option<u64> {
        let since_us = line.at_us.saturating_sub(max_cause_age_us(&line.what));
        let mut recent = self.0.iter().rev().take_while(|before| before.at_us >= since_us);
        recent.find(|before| is_caused_by(line, before)).map(|before| before.id)
    }

    /// Stores `line` if it can cause later events.
    pub(super) fn remember(&mut self, line: &EventLine) {
        let nothing_comes_of_it = matches!(
            line.what,
            EventKind::Other
                | EventKind::InSync { .. }
                | EventKind::TooFewInSync { .. }
                | EventKind::WriteRefused { .. }
                | EventKind::Compacted { .. }
                | EventKind::SegmentsDeleted { .. }
                | EventKind::Loaded { .. }
                | EventKind::Committed { .. }
                | EventKind::Rebalanced { .. }
                | EventKind::Streams { .. }
                | EventKind::Service(_)
                | EventKind::Security(_)
        );
        if nothing_comes_of_it {
            return;
        }
        let lines = Arc::make_mut(&mut self.0);
        if lines.len() == LINES {
            lines.pop_front();
        }
        lines.push_back(line.clone());
    }
}

/// How far back to search for the cause, in microseconds.
fn max_cause_age_us(what: &EventKind) -> u64 {
    match what {
        EventKind::SessionOver { allowed_ms: ms, .. } | EventKind::FollowerLate { behind_ms: ms, .. } => {
            ms * 1000 + SOON_US
        }
        EventKind::Decided { .. }
        | EventKind::Leads { .. }
        | EventKind::Rebalanced { .. }
        | EventKind::Quorum { .. }
        | EventKind::ControllerActive { .. } => SOON_US,
        // No limit: a log is truncated when its broker returns, and a write is rejected for as long as the ISR is too
        // small.
        _ => u64::MAX,
    }
}

fn is_caused_by(line: &EventLine, before: &EventLine) -> bool {
    let is_same_node = line.node.is_some() && line.node == before.node;
    match (&line.what, &before.what) {
        (EventKind::Ended { .. }, EventKind::Failed) => is_same_node,
        (EventKind::Ended { .. } | EventKind::Failed, EventKind::Fault(fault)) => {
            fault.pid.is_none() && Some(fault.node) == line.node && ends(fault.what)
        }
        (EventKind::SessionOver { broker, .. }, _) => silences(before, *broker, line.node),
        (EventKind::FollowerLate { follower, .. }, _) => silences(before, *follower, line.node),
        (EventKind::Decided { reason, changes }, _) => decided_for(*reason, changes, before),
        (EventKind::Leads { topic, partition, .. }, EventKind::Decided { changes, .. }) => {
            let made = Change::TopicCreated(topic.clone());
            changes.contains(&made) || change_of(changes, topic, *partition).is_some_and(|c| c.leader == line.node)
        }
        (EventKind::InSync { topic, partition, .. }, EventKind::Decided { changes, .. }) => {
            change_of(changes, topic, *partition).is_some()
        }
        (EventKind::TooFewInSync { topic, partition, .. }, EventKind::Decided { changes, .. }) => {
            change_of(changes, topic, *partition).is_some_and(|change| change.isr.len() < change.isr_before.len())
        }
        (EventKind::Truncated { topic, partition, .. }, EventKind::Leads { topic: of, partition: index, .. }) => {
            (topic, partition) == (of, index) && !is_same_node
        }
        (EventKind::Rebalanced { group, .. }, EventKind::MemberLate { group: of, .. }) => group == of,
        (EventKind::ControllerActive { epoch }, EventKind::Quorum { role: QuorumRole::Leader, epoch: of, .. }) => {
            is_same_node && epoch == of
        }
        (EventKind::Quorum { role: QuorumRole::Leader, epoch, .. }, EventKind::Quorum { role, epoch: of, .. }) => {
            is_same_node && *role == QuorumRole::Candidate && epoch == of
        }
        _ => false,
    }
}

/// Whether this fault makes a server exit.
fn ends(what: FaultKind) -> bool {
    use FaultKind::{DiskFails, DiskFull, Killed, PowerLost, Signalled, ToldToStop};
    matches!(what, Killed | ToldToStop | PowerLost | Signalled(_) | DiskFull | DiskFails)
}

/// Whether the event `before` makes `node` unreachable from `by`.
fn silences(before: &EventLine, node: i32, by: Option<i32>) -> bool {
    match &before.what {
        EventKind::Ended { .. } => before.node == Some(node),
        EventKind::Fault(Fault { node: on, pid: None, what }) => match *what {
            FaultKind::Paused => *on == node,
            what => link(what).is_some_and(|(to, is_well)| {
                !is_well && ((*on == node && Some(to) == by) || (Some(*on) == by && to == node))
            }),
        },
        _ => false,
    }
}

/// Returns the destination of a link fault and whether the link is healthy afterwards.
pub(crate) fn link(what: FaultKind) -> Option<(i32, bool)> {
    match what {
        FaultKind::LinkCut { to } => Some((to, false)),
        FaultKind::LinkHealed { to } => Some((to, true)),
        FaultKind::LinkSlowed { to, ms } => Some((to, ms < LATE_MS)),
        FaultKind::LinkLoses { to, percent } => Some((to, percent == 0)),
        FaultKind::LinkLosesNext { to, segments } => Some((to, segments == 0)),
        _ => None,
    }
}

fn decided_for(reason: Reason, changes: &[Change], before: &EventLine) -> bool {
    match (reason, &before.what) {
        (Reason::SessionOver, EventKind::SessionOver { broker, .. }) => {
            changes.contains(&Change::BrokerFenced(*broker))
        }
        (Reason::Leader, EventKind::FollowerLate { topic, partition, follower, .. }) => {
            let is_out = |c: &PartitionChange| c.isr_before.contains(follower) && !c.isr.contains(follower);
            change_of(changes, topic, *partition).is_some_and(is_out)
        }
        (Reason::Broker, EventKind::Started) => before.node.is_some_and(|id| {
            changes.contains(&Change::BrokerRegistered(id)) || changes.contains(&Change::BrokerUnfenced(id))
        }),
        (Reason::Broker, EventKind::Fault(Fault { node, what: FaultKind::ToldToStop, .. })) => {
            changes.contains(&Change::BrokerStopping(*node)) || changes.contains(&Change::BrokerFenced(*node))
        }
        _ => false,
    }
}

fn change_of<'c>(changes: &'c [Change], topic: &str, partition: i32) -> Option<&'c PartitionChange> {
    changes.iter().find_map(|change| match change {
        Change::Partition(change) if change.topic == topic && change.partition == partition => Some(change),
        _ => None,
    })
}
