//! Timers for consumer, share and streams groups (`CoordinatorTimer`).
//!
//! A member has at most one timer of each kind. Leftover timers of removed members have no effect.

use ottla_collections::OrderedMap;
use ottla_world::Time;

/// The kind of timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum TimerKind {
    /// The session timeout.
    Session,
    /// The deadline for revoking partitions in this member epoch.
    Rebalance { epoch: i32 },
    /// The deadline for a classic member to rejoin.
    Join,
    /// The deadline for a classic member to send SyncGroup.
    Sync,
    /// A regex refresh. This timer belongs to the group, not to a member.
    Patterns,
    /// The end of a streams group's initial rebalance delay. This timer also belongs to the group.
    InitialRebalance,
}

impl TimerKind {
    /// The variant's part of the timer key. It ignores the epoch, so that timers of the same kind replace each other.
    fn kind(self) -> u8 {
        match self {
            TimerKind::Session => 0,
            TimerKind::Rebalance { .. } => 1,
            TimerKind::Join => 2,
            TimerKind::Sync => 3,
            TimerKind::Patterns => 4,
            TimerKind::InitialRebalance => 5,
        }
    }
}

/// A change to a member's timers.
#[derive(Clone, Debug)]
pub(crate) enum TimerChange {
    /// Starts or restarts a timer, with a delay in milliseconds.
    Start(String, TimerKind, i32),
    /// Starts a timer unless it is already running.
    StartIfNone(String, TimerKind, i32),
    Cancel(String, TimerKind),
    CancelAll(String),
}

/// The timers of a shard.
#[derive(Clone, Debug, Default)]
pub(crate) struct Timers {
    deadlines: OrderedMap<(String, String, u8), (Time, TimerKind)>,
}

impl Timers {
    pub(crate) fn apply(&mut self, group: &str, change: TimerChange, now: Time) {
        let key = |member: String, timer: TimerKind| (group.to_owned(), member, timer.kind());
        let at = |ms: i32| now.plus_millis(ms.max(0) as u64);
        match change {
            TimerChange::Start(member, timer, ms) => drop(self.deadlines.insert(key(member, timer), (at(ms), timer))),
            TimerChange::StartIfNone(member, timer, ms) => {
                self.deadlines.entry(key(member, timer)).or_insert((at(ms), timer));
            }
            TimerChange::Cancel(member, timer) => drop(self.deadlines.remove(&key(member, timer))),
            TimerChange::CancelAll(member) => {
                self.deadlines.retain(|(group_id, id, _), _| group_id != group || *id != member)
            }
        }
    }

    pub(crate) fn next(&self) -> Option<Time> {
        self.deadlines.values().map(|(at, _)| *at).min()
    }

    /// Removes the earliest expired timer and returns its group, member and kind. Timers are taken one at a time, because
    /// handling one may cancel others.
    pub(crate) fn take_due(&mut self, now: Time) -> Option<(String, String, TimerKind)> {
        let (key, _) = self.deadlines.iter().filter(|(_, (at, _))| *at <= now).min_by_key(|(_, (at, _))| *at)?;
        let ((group, member, kind), (_, timer)) = (key.clone(), self.deadlines[key]);
        self.deadlines.remove(&(group.clone(), member.clone(), kind));
        Some((group, member, timer))
    }

    /// Whether a timer that belongs to the group is running.
    pub(crate) fn is_scheduled(&self, group: &str, timer: TimerKind) -> bool {
        self.deadlines.contains_key(&(group.to_owned(), String::new(), timer.kind()))
    }

    /// Whether a regex refresh is scheduled for the group.
    pub(crate) fn is_regex_refresh_scheduled(&self, group: &str) -> bool {
        self.is_scheduled(group, TimerKind::Patterns)
    }

    pub(crate) fn cancel_group(&mut self, group: &str) {
        self.deadlines.retain(|(id, ..), _| id != group);
    }
}
