//! Who leads (`FastLeaderElection`): each server votes for the one that has most, and changes its vote whenever it hears of a better one, until a
//! majority votes alike.
//!
//! Invariant: votes count within a round only; a server that is behind in rounds catches up before it votes.

use crate::jute::{Malformed, Reader, Record, Writer};
use ottla_world::Time;
use std::collections::BTreeMap;

/// How long a majority is given to hear of somebody better, in milliseconds.
const SETTLE_MS: u64 = 200;
/// Between two calls into the silence: twice as long each time, up to this.
const MAX_NOTIFICATION_INTERVAL_MS: u64 = 60_000;

/// Whom a server wants to lead. The better one is the greater one: the later epoch, then the longer log, then the higher number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Vote {
    pub(crate) epoch: i64,
    pub(crate) zxid: i64,
    pub(crate) leader: u32,
}

/// What a server does while it says how it votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PeerState {
    Looking,
    Following,
    Leading,
}

/// How a server votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Notification {
    pub(crate) from: u32,
    pub(crate) standing: PeerState,
    pub(crate) round: i64,
    pub(crate) vote: Vote,
}

/// An election as one server has it.
#[derive(Clone, Debug)]
pub(crate) struct Election {
    id: u32,
    majority: usize,
    round: i64,
    /// For itself, as it began.
    own: Vote,
    vote: Vote,
    /// The votes of this round.
    votes: BTreeMap<u32, Vote>,
    /// Those who have a leader already.
    settled: BTreeMap<u32, Notification>,
    decided_at: Option<Time>,
    call_at: Time,
    pause_ms: u64,
}

impl Election {
    /// A new round, in which it votes for itself.
    pub(crate) fn new(now: Time, round: i64, own: Vote, members: usize) -> Election {
        Election {
            id: own.leader,
            majority: members / 2 + 1,
            round,
            own,
            vote: own,
            votes: [(own.leader, own)].into(),
            settled: BTreeMap::new(),
            decided_at: None,
            call_at: now,
            pause_ms: SETTLE_MS,
        }
    }

    /// What it says to the others.
    pub(crate) fn notification(&self) -> Notification {
        Notification { from: self.id, standing: PeerState::Looking, round: self.round, vote: self.vote }
    }

    /// Hears how another votes; whether it is to say so in its turn: to all, or only to that one.
    pub(crate) fn hear(&mut self, now: Time, heard: &Notification) -> Option<Recipients> {
        if heard.standing != PeerState::Looking {
            self.settled.insert(heard.from, *heard);
            return None;
        }
        let before = (self.round, self.vote);
        if heard.round < self.round {
            return Some(Recipients::Sender);
        }
        if heard.round > self.round {
            self.round = heard.round;
            self.votes.clear();
            self.vote = self.own;
        }
        self.vote = self.vote.max(heard.vote);
        self.votes.insert(self.id, self.vote);
        self.votes.insert(heard.from, heard.vote);
        let agree = self.votes.values().filter(|vote| **vote == self.vote).count();
        match agree >= self.majority {
            true if before != (self.round, self.vote) => self.decided_at = Some(now.plus_millis(SETTLE_MS)),
            true => _ = self.decided_at.get_or_insert(now.plus_millis(SETTLE_MS)),
            false => self.decided_at = None,
        }
        (before != (self.round, self.vote)).then_some(Recipients::All)
    }

    /// Whether it is time to call into the silence.
    pub(crate) fn is_call_due(&mut self, now: Time) -> bool {
        let is_due = self.call_at <= now;
        if is_due {
            self.call_at = now.plus_millis(self.pause_ms);
            self.pause_ms = (self.pause_ms * 2).min(MAX_NOTIFICATION_INTERVAL_MS);
        }
        is_due
    }

    /// Who leads, and in which round that was decided, once it is.
    pub(crate) fn outcome(&self, now: Time) -> Option<(u32, i64)> {
        if self.decided_at.is_some_and(|at| at <= now) {
            return Some((self.vote.leader, self.round));
        }
        // A majority has a leader already, and that one says so itself.
        self.settled.values().find_map(|heard| {
            let leader = heard.vote.leader;
            let agree = self.settled.values().filter(|other| other.vote.leader == leader).count();
            let leads = self.settled.get(&leader).is_some_and(|own| own.standing == PeerState::Leading);
            (leads && agree >= self.majority && leader != self.id).then_some((leader, heard.round))
        })
    }

    pub(crate) fn next_wakeup(&self) -> Time {
        self.decided_at.into_iter().chain([self.call_at]).min().unwrap_or(self.call_at)
    }
}

/// Whom a server tells how it votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Recipients {
    All,
    Sender,
}

impl Record for Notification {
    fn write(&self, to: &mut Writer) {
        to.int(self.standing as i32).int(self.from as i32).long(self.round);
        to.int(self.vote.leader as i32).long(self.vote.zxid).long(self.vote.epoch);
    }

    fn read(from: &mut Reader) -> Result<Notification, Malformed> {
        let standing = match from.int()? {
            0 => PeerState::Looking,
            1 => PeerState::Following,
            2 => PeerState::Leading,
            _ => return Err(Malformed),
        };
        let (sender, round) = (from.int()? as u32, from.long()?);
        let vote = Vote { leader: from.int()? as u32, zxid: from.long()?, epoch: from.long()? };
        Ok(Notification { from: sender, standing, round, vote })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn elections() -> Vec<Election> {
        let own = |leader: u32| Vote { epoch: 1, zxid: if leader == 2 { 9 } else { 5 }, leader };
        (1..=3).map(|id| Election::new(Time::ZERO, 1, own(id), 3)).collect()
    }

    #[test]
    fn the_longest_log_wins() {
        let mut servers = elections();
        for _ in 0..3 {
            let said: Vec<Notification> = servers.iter().map(Election::notification).collect();
            for server in &mut servers {
                let own = server.id;
                for heard in said.iter().filter(|heard| heard.from != own) {
                    server.hear(Time::ZERO, heard);
                }
            }
        }
        let now = Time::from_millis(SETTLE_MS);
        assert!(servers.iter().all(|server| server.outcome(Time::ZERO).is_none()));
        assert!(servers.iter().all(|server| server.outcome(now) == Some((2, 1))));
    }

    #[test]
    fn who_comes_late_finds_the_leader_there_is() {
        let mut late = elections().remove(0);
        let vote = Vote { epoch: 2, zxid: 7, leader: 3 };
        let said = |from, standing| Notification { from, standing, round: 8, vote };
        late.hear(Time::ZERO, &said(2, PeerState::Following));
        assert_eq!(late.outcome(Time::ZERO), None);
        late.hear(Time::ZERO, &said(3, PeerState::Leading));
        assert_eq!(late.outcome(Time::ZERO), Some((3, 8)));
    }
}
