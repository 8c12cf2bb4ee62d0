//! A leader's state: its followers, their progress and the commit point (`Leader`).
//!
//! A transaction commits only after a majority has accepted the epoch and flushed the transaction.

use super::{Packet, first_zxid};
use crate::jute::Writer;
use crate::server::Primary;
use ottla_collections::StableSort;
use ottla_world::{ConnectionId, Context, Time};
use std::collections::BTreeMap;

/// A follower's progress through discovery and synchronization.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stage {
    /// Connected, with no packet received yet.
    Initial,
    /// The follower sent `FollowerInfo` with its accepted epoch.
    InfoReceived { epoch: i64 },
    /// The leader sent `LeaderInfo` with the new epoch.
    EpochSent,
    /// The follower sent `AckEpoch` with its current epoch and last zxid.
    EpochAcked { epoch: i64, zxid: i64 },
    /// The leader sent the missing transactions and `NewLeader`.
    Syncing,
    /// The follower acknowledged `NewLeader`.
    Synced,
}

/// The leader's state for one follower.
#[derive(Clone, Debug)]
pub(crate) struct Learner {
    pub(crate) id: u32,
    pub(crate) stage: Stage,
    /// The last zxid that the follower has flushed.
    pub(crate) acked: i64,
    pub(crate) last_received: Time,
}

/// The state of a leader.
#[derive(Clone, Debug)]
pub(crate) struct Leader {
    /// The write processor, created once a majority has accepted the epoch.
    pub(crate) primary: Option<Primary>,
    /// The leader's epoch, or 0 until it is chosen.
    pub(crate) epoch: i64,
    majority: usize,
    pub(crate) learners: BTreeMap<ConnectionId, Learner>,
    pub(crate) is_serving: bool,
    pub(crate) committed: i64,
    pub(crate) since: Time,
    pub(crate) tick_at: Time,
}

impl Leader {
    /// Creates a newly elected leader with no followers yet.
    pub(crate) fn new(members: usize, now: Time) -> Leader {
        Leader {
            primary: None,
            epoch: 0,
            majority: members / 2 + 1,
            learners: BTreeMap::new(),
            is_serving: false,
            committed: 0,
            since: now,
            tick_at: now,
        }
    }

    /// Whether the leader and the followers that match `predicate` form a majority.
    pub(crate) fn has_majority(&self, predicate: impl Fn(&Learner) -> bool) -> bool {
        self.learners.values().filter(|learner| predicate(learner)).count() + 1 >= self.majority
    }

    /// The highest zxid flushed by a majority, given that the leader has flushed up to `own`.
    pub(crate) fn flushed_by_majority(&self, own: i64) -> i64 {
        let synced = self.learners.values().filter(|learner| learner.stage == Stage::Synced);
        let mut acked: Vec<i64> = synced.map(|learner| learner.acked).chain([own]).collect();
        acked.stable_sort_by(|a, b| b.cmp(a));
        acked.get(self.majority - 1).copied().unwrap_or(0)
    }

    /// Whether the epoch is chosen and a majority is synchronized.
    pub(crate) fn is_established(&self) -> bool {
        self.epoch > 0 && self.has_majority(|learner| learner.stage == Stage::Synced)
    }

    /// The zxid that precedes the epoch's first transaction.
    pub(crate) fn first_zxid(&self) -> i64 {
        first_zxid(self.epoch)
    }

    /// Sends a packet to all followers that are syncing or synced.
    pub(crate) fn broadcast(&self, cx: &mut Context<'_>, packet: &Packet) {
        let frame = Writer::record(packet);
        for (connection, _) in self.learners.iter().filter(|(_, learner)| learner.stage >= Stage::Syncing) {
            cx.send(*connection, frame.clone());
        }
    }
}
