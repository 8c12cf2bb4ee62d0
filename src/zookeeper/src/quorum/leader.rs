//! A server that leads (`Leader`): who follows it, how far each is, and what is committed by that. Invariant: nothing is committed that is not
//! flushed by a majority, and nothing before the epoch is known to a majority.

use super::{Packet, first_zxid};
use crate::jute::Writer;
use crate::server::Primary;
use ottla_world::{ConnectionId, Context, Time};
use std::collections::BTreeMap;

/// How far a follower is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stage {
    /// It is connected and has said nothing.
    Silent,
    /// It has said who it is, and the last epoch it knows.
    Known { epoch: i64 },
    /// It was told the leader's epoch.
    EpochSent,
    /// It has agreed, and said how far its log is.
    Agreed { epoch: i64, zxid: i64 },
    /// It was sent what it lacks.
    Syncing,
    /// It has all that.
    Synced,
}

/// A follower.
#[derive(Clone, Debug)]
pub(crate) struct Learner {
    pub(crate) id: u32,
    pub(crate) stage: Stage,
    /// Flushed up to here.
    pub(crate) acked: i64,
    pub(crate) heard: Time,
}

/// What a leader knows.
#[derive(Clone, Debug)]
pub(crate) struct Leader {
    /// It decides once a majority has agreed to its epoch.
    pub(crate) primary: Option<Primary>,
    /// 0 before there is one.
    pub(crate) epoch: i64,
    majority: usize,
    pub(crate) learners: BTreeMap<ConnectionId, Learner>,
    pub(crate) serves: bool,
    pub(crate) committed: i64,
    pub(crate) since: Time,
    pub(crate) tick_at: Time,
}

impl Leader {
    /// Leads from now on, if enough follow.
    pub(crate) fn new(members: usize, now: Time) -> Leader {
        Leader {
            primary: None,
            epoch: 0,
            majority: members / 2 + 1,
            learners: BTreeMap::new(),
            serves: false,
            committed: 0,
            since: now,
            tick_at: now,
        }
    }

    /// Whether it and so many followers that are thus far are a majority.
    pub(crate) fn has_majority(&self, is_so: impl Fn(&Learner) -> bool) -> bool {
        self.learners.values().filter(|learner| is_so(learner)).count() + 1 >= self.majority
    }

    /// Up to where a majority has flushed, when it has so itself up to `own`.
    pub(crate) fn flushed_by_majority(&self, own: i64) -> i64 {
        let synced = self.learners.values().filter(|learner| learner.stage == Stage::Synced);
        let mut acked: Vec<i64> = synced.map(|learner| learner.acked).chain([own]).collect();
        acked.sort_unstable_by(|a, b| b.cmp(a));
        acked.get(self.majority - 1).copied().unwrap_or(0)
    }

    /// Whether it leads in its epoch and has told a majority all that was before.
    pub(crate) fn is_established(&self) -> bool {
        self.epoch > 0 && self.has_majority(|learner| learner.stage == Stage::Synced)
    }

    /// The number before its first transaction.
    pub(crate) fn first_zxid(&self) -> i64 {
        first_zxid(self.epoch)
    }

    /// Tells all followers that have been sent what they lacked.
    pub(crate) fn tell_all(&self, cx: &mut Context<'_>, packet: &Packet) {
        let frame = Writer::record(packet);
        for (connection, _) in self.learners.iter().filter(|(_, learner)| learner.stage >= Stage::Syncing) {
            cx.send(*connection, frame.clone());
        }
    }
}
