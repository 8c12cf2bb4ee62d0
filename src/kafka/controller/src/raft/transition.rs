//! Raft role transitions.
//!
//! The epoch never decreases. A new epoch, vote or leader is written to `quorum-state` before the transition returns.

use super::role::{Follower, Leader, Progress, Role, Votes};
use super::store::{self, ElectionState};
use super::{Raft, RaftResult};
use ottla_collections::StableSort;
use ottla_fact::QuorumFact;
use ottla_world::mutation::{self, Mutation};
use ottla_world::{Disk, Time};
use std::collections::BTreeMap;
use std::collections::BTreeSet;

impl Raft {
    /// Restores the role at startup (`QuorumState.initialize`).
    pub(super) fn recover(&mut self, disk: &mut Disk, now: Time, state: ElectionState) -> RaftResult<()> {
        self.epoch = state.epoch.max(self.log.last_epoch());
        let current = state.epoch == self.epoch;
        self.voted_id = state.voted_id.filter(|_| current);
        let local_id = self.config.node_id;
        if self.is_voter() && self.config.voters.len() == 1 {
            return self.become_candidate(disk, now);
        }
        match state.leader_id.filter(|_| current) {
            Some(leader) if leader == local_id && self.is_voter() => {
                self.become_resigned(now);
            }
            Some(leader) if self.config.voters.contains(&leader) => self.enter_follower(disk, now, leader)?,
            _ if self.voted_id == Some(local_id) => self.enter_candidate(now),
            _ => self.enter_unattached(disk, now)?,
        }
        Ok(())
    }

    fn save(&mut self, disk: &mut Disk) -> RaftResult<()> {
        let leader_id = self.leader_id().filter(|_| !matches!(self.role, Role::Prospective { .. }));
        let state = ElectionState { epoch: self.epoch, leader_id, voted_id: self.voted_id };
        self.stored = true;
        store::save(disk, &self.config.dir, state, self.config.voters.iter().copied())
    }

    fn report_role(&mut self) {
        if self.is_voter() {
            let (role, epoch, leader) = (self.role.name(), self.epoch, self.leader_id());
            self.notes.push(QuorumFact::Role { role, epoch, leader });
        }
    }

    fn advance_epoch(&mut self, epoch: i32) {
        assert!(epoch >= self.epoch, "the epoch must not decrease");
        if epoch > self.epoch {
            self.epoch = epoch;
            self.voted_id = None;
        }
    }

    fn enter_unattached(&mut self, disk: &mut Disk, now: Time) -> RaftResult<()> {
        let election_at = self.is_voter().then(|| now.plus_millis(self.random_election_timeout_ms()));
        self.role = Role::Unattached { election_at };
        self.report_role();
        self.save(disk)
    }

    /// Becomes unattached in `epoch`, keeping any vote cast in that epoch.
    pub(super) fn become_unattached(&mut self, disk: &mut Disk, now: Time, epoch: i32) -> RaftResult<()> {
        self.advance_epoch(epoch);
        self.enter_unattached(disk, now)
    }

    /// Persists a vote for another node in the current epoch.
    pub(super) fn vote_for(&mut self, disk: &mut Disk, candidate: i32) -> RaftResult<()> {
        let can_vote = self.voted_id.is_none_or(|voted| voted == candidate);
        assert!(can_vote || mutation::is(Mutation::VotesTwice), "already voted in this epoch");
        self.voted_id = Some(candidate);
        self.save(disk)
    }

    fn enter_follower(&mut self, disk: &mut Disk, now: Time, leader_id: i32) -> RaftResult<()> {
        self.role = Role::Follower(Follower {
            leader_id,
            fetch_timeout_at: now.plus_millis(self.config.fetch_timeout_ms),
            has_fetched: false,
            ask_another: false,
            snapshot: None,
        });
        self.report_role();
        self.save(disk)
    }

    /// Becomes a follower of `leader_id` in `epoch`, unless it already is one.
    pub(super) fn become_follower(&mut self, disk: &mut Disk, now: Time, epoch: i32, leader_id: i32) -> RaftResult<()> {
        let already_following =
            epoch == self.epoch && matches!(&self.role, Role::Follower(f) if f.leader_id == leader_id);
        if already_following {
            return Ok(());
        }
        self.advance_epoch(epoch);
        self.enter_follower(disk, now, leader_id)
    }

    pub(super) fn become_prospective(&mut self, disk: &mut Disk, now: Time) -> RaftResult<()> {
        let leader_id = match &self.role {
            Role::Follower(follower) => Some(follower.leader_id),
            Role::Prospective { leader_id, .. } => *leader_id,
            _ => None,
        };
        let election_at = now.plus_millis(self.random_election_timeout_ms());
        let votes = Votes::of_candidate(&self.config.voters, self.config.node_id);
        let is_only_voter = votes.is_granted();
        self.role = Role::Prospective { leader_id, votes, election_at };
        self.report_role();
        self.save(disk)?;
        if is_only_voter { self.become_candidate(disk, now) } else { Ok(()) }
    }

    /// After a failed pre-vote, follows the last known leader again or becomes unattached.
    pub(super) fn handle_pre_vote_loss(&mut self, disk: &mut Disk, now: Time) -> RaftResult<()> {
        match self.role {
            Role::Prospective { leader_id: Some(leader), .. } => self.enter_follower(disk, now, leader),
            _ => self.enter_unattached(disk, now),
        }
    }

    pub(super) fn become_candidate(&mut self, disk: &mut Disk, now: Time) -> RaftResult<()> {
        self.advance_epoch(self.epoch + 1);
        self.voted_id = Some(self.config.node_id);
        self.enter_candidate(now);
        self.save(disk)?;
        self.become_leader_if_elected(disk, now)
    }

    /// Enters the candidate role without bumping the epoch, as a candidate does after a restart.
    fn enter_candidate(&mut self, now: Time) {
        let election_at = now.plus_millis(self.random_election_timeout_ms());
        let votes = Votes::of_candidate(&self.config.voters, self.config.node_id);
        self.role = Role::Candidate { votes, election_at };
        self.report_role();
    }

    /// Becomes the leader. The caller must append the `LeaderChangeMessage` next.
    pub(super) fn become_leader(&mut self, disk: &mut Disk, now: Time, granting_voters: Vec<i32>) -> RaftResult<()> {
        let local_id = self.config.node_id;
        let progress = |id: &i32| (*id, Progress { acknowledged: *id == local_id, ..Progress::default() });
        let voters: BTreeMap<i32, Progress> = self.config.voters.iter().map(progress).collect();
        let check_quorum_at = (voters.len() > 1).then(|| now.plus_millis(self.check_quorum_ms()));
        self.role = Role::Leader(Box::new(Leader {
            epoch_start_offset: self.log.end_offset(),
            granting_voters,
            voters,
            observers: BTreeMap::new(),
            high_watermark: None,
            begin_quorum_at: now.plus_millis(self.config.fetch_timeout_ms / 2),
            fetched: BTreeSet::new(),
            check_quorum_at,
        }));
        self.report_role();
        self.save(disk)
    }

    /// The check quorum timeout, which is 1.5 times the fetch timeout (`LeaderState.CHECK_QUORUM_TIMEOUT_FACTOR`). A leader
    /// resigns if a majority does not fetch within it.
    pub(super) fn check_quorum_ms(&self) -> u64 {
        self.config.fetch_timeout_ms * 3 / 2
    }

    /// Resigns without updating `quorum-state`. After a crash, the node must still know that it led this epoch, or it could be
    /// elected in the same epoch again (`QuorumState.transitionToResigned`).
    pub(super) fn become_resigned(&mut self, now: Time) {
        let unacknowledged: BTreeSet<i32> = self.other_voters().collect();
        let preferred_successors = self.successors();
        let election_at = now.plus_millis(self.random_election_timeout_ms());
        self.role = Role::Resigned { unacknowledged, preferred_successors, election_at };
        self.report_role();
    }

    /// The other voters, by descending log end offset.
    fn successors(&self) -> Vec<i32> {
        let end = |id: &i32| self.leader().and_then(|leader| leader.voters.get(id)?.end_offset).unwrap_or(-1);
        let mut others: Vec<i32> = self.other_voters().collect();
        others.stable_sort_by_key(|id| (std::cmp::Reverse(end(id)), *id));
        others
    }

    /// Resigns if this node is the leader, as in a graceful shutdown.
    pub fn resign(&mut self, now: Time) {
        if matches!(self.role, Role::Leader(_)) {
            self.become_resigned(now);
        }
    }
}
