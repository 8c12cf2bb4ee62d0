//! Leader election (`FastLeaderElection`). Each server votes for the most up-to-date server that it knows of, and switches when
//! it receives a better vote, until a majority agrees.
//!
//! Votes count only within one round. A server in an older round moves to the newer round before voting.

use crate::jute::{Malformed, Reader, Record, Writer};
use ottla_world::Time;
use std::collections::BTreeMap;

/// The time to wait for a better vote after reaching a majority, in milliseconds.
const FINALIZE_WAIT_MS: u64 = 200;
/// The upper limit of the exponential backoff between notifications.
const MAX_NOTIFICATION_INTERVAL_MS: u64 = 60_000;

/// A vote for a leader. Votes compare by epoch, then zxid, then server ID, and the greatest wins.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Vote {
    pub(crate) epoch: i64,
    pub(crate) zxid: i64,
    pub(crate) leader: u32,
}

/// The state that a server reports with its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PeerState {
    Looking,
    Following,
    Leading,
}

/// A message that announces a server's vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Notification {
    pub(crate) from: u32,
    pub(crate) peer_state: PeerState,
    pub(crate) round: i64,
    pub(crate) vote: Vote,
}

/// One server's election state.
#[derive(Clone, Debug)]
pub(crate) struct Election {
    id: u32,
    majority: usize,
    round: i64,
    /// The server's initial vote for itself.
    own: Vote,
    vote: Vote,
    /// The votes of this round.
    votes: BTreeMap<u32, Vote>,
    /// Notifications from servers that are already leading or following.
    out_of_election: BTreeMap<u32, Notification>,
    decided_at: Option<Time>,
    notify_at: Time,
    backoff_ms: u64,
}

impl Election {
    /// Starts a round in which the server votes for itself.
    pub(crate) fn new(now: Time, round: i64, own: Vote, members: usize) -> Election {
        Election {
            id: own.leader,
            majority: members / 2 + 1,
            round,
            own,
            vote: own,
            votes: [(own.leader, own)].into(),
            out_of_election: BTreeMap::new(),
            decided_at: None,
            notify_at: now,
            backoff_ms: FINALIZE_WAIT_MS,
        }
    }

    /// The notification with this server's current vote.
    pub(crate) fn notification(&self) -> Notification {
        Notification { from: self.id, peer_state: PeerState::Looking, round: self.round, vote: self.vote }
    }

    /// Processes a peer's vote. Returns the peers to which this server must send its own vote, if any.
    pub(crate) fn handle_notification(&mut self, now: Time, received: &Notification) -> Option<Recipients> {
        if received.peer_state != PeerState::Looking {
            self.out_of_election.insert(received.from, *received);
            return None;
        }
        let before = (self.round, self.vote);
        if received.round < self.round {
            return Some(Recipients::Sender);
        }
        if received.round > self.round {
            self.round = received.round;
            self.votes.clear();
            self.vote = self.own;
        }
        self.vote = self.vote.max(received.vote);
        self.votes.insert(self.id, self.vote);
        self.votes.insert(received.from, received.vote);
        let vote_count = self.votes.values().filter(|vote| **vote == self.vote).count();
        match vote_count >= self.majority {
            true if before != (self.round, self.vote) => self.decided_at = Some(now.plus_millis(FINALIZE_WAIT_MS)),
            true => _ = self.decided_at.get_or_insert(now.plus_millis(FINALIZE_WAIT_MS)),
            false => self.decided_at = None,
        }
        (before != (self.round, self.vote)).then_some(Recipients::All)
    }

    /// Returns whether the vote must be broadcast again, and if so advances the backoff.
    pub(crate) fn poll_notification_timer(&mut self, now: Time) -> bool {
        let is_due = self.notify_at <= now;
        if is_due {
            self.notify_at = now.plus_millis(self.backoff_ms);
            self.backoff_ms = (self.backoff_ms * 2).min(MAX_NOTIFICATION_INTERVAL_MS);
        }
        is_due
    }

    /// The leader and the election round, once the election is decided.
    pub(crate) fn outcome(&self, now: Time) -> Option<(u32, i64)> {
        if self.decided_at.is_some_and(|at| at <= now) {
            return Some((self.vote.leader, self.round));
        }
        // Join an existing quorum if its leader confirms that it is leading.
        self.out_of_election.values().find_map(|received| {
            let leader = received.vote.leader;
            let vote_count = self.out_of_election.values().filter(|other| other.vote.leader == leader).count();
            let is_leading = self.out_of_election.get(&leader).is_some_and(|own| own.peer_state == PeerState::Leading);
            (is_leading && vote_count >= self.majority && leader != self.id).then_some((leader, received.round))
        })
    }

    pub(crate) fn next_wakeup(&self) -> Time {
        self.decided_at.into_iter().chain([self.notify_at]).min().unwrap_or(self.notify_at)
    }
}

/// The peers to which a server sends its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Recipients {
    All,
    Sender,
}

impl Record for Notification {
    fn write(&self, to: &mut Writer) {
        to.int(self.peer_state as i32).int(self.from as i32).long(self.round);
        to.int(self.vote.leader as i32).long(self.vote.zxid).long(self.vote.epoch);
    }

    fn read(from: &mut Reader) -> Result<Notification, Malformed> {
        let peer_state = match from.int()? {
            0 => PeerState::Looking,
            1 => PeerState::Following,
            2 => PeerState::Leading,
            _ => return Err(Malformed),
        };
        let (sender, round) = (from.int()? as u32, from.long()?);
        let vote = Vote { leader: from.int()? as u32, zxid: from.long()?, epoch: from.long()? };
        Ok(Notification { from: sender, peer_state, round, vote })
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
    fn the_highest_zxid_wins() {
        let mut servers = elections();
        for _ in 0..3 {
            let sent: Vec<Notification> = servers.iter().map(Election::notification).collect();
            for server in &mut servers {
                let own = server.id;
                for received in sent.iter().filter(|received| received.from != own) {
                    server.handle_notification(Time::ZERO, received);
                }
            }
        }
        let now = Time::from_millis(FINALIZE_WAIT_MS);
        assert!(servers.iter().all(|server| server.outcome(Time::ZERO).is_none()));
        assert!(servers.iter().all(|server| server.outcome(now) == Some((2, 1))));
    }

    #[test]
    fn a_late_server_joins_the_existing_leader() {
        let mut late = elections().remove(0);
        let vote = Vote { epoch: 2, zxid: 7, leader: 3 };
        let sent = |from, peer_state| Notification { from, peer_state, round: 8, vote };
        late.handle_notification(Time::ZERO, &sent(2, PeerState::Following));
        assert_eq!(late.outcome(Time::ZERO), None);
        late.handle_notification(Time::ZERO, &sent(3, PeerState::Leading));
        assert_eq!(late.outcome(Time::ZERO), Some((3, 8)));
    }
}
