//! The Raft state machine of one quorum member (`KafkaRaftClient`, KIP-595, KIP-996). It does no network I/O: the caller passes
//! in requests, responses and the time, and polls for requests to send.
//!
//! Controllers are voters and brokers are observers. Invariants:
//!
//! - Each epoch has at most one leader.
//! - A vote or epoch is persisted before any message that depends on it is sent.
//! - The high watermark never decreases, and a majority of voters has flushed every record below it.

mod election;
mod fetch;
mod leader;
mod log;
mod message;
mod poll;
mod role;
mod snapshot;
mod store;
mod transition;

#[cfg(test)]
mod tests;

pub use fetch::FetchAnswer;
pub use log::{Comparison, EpochAndOffset, LogSettings, MetadataLog, MetadataLogError, Snapshot};
pub use message::{
    FetchRequest, FetchSnapshotRequest, FetchedData, RaftError, RaftRequest, RaftResponse, ResponseBody, SnapshotChunk,
    VoteRequest,
};
pub use role::{Follower, Leader, Progress, Role, SnapshotFetch, Votes};
pub use store::ElectionState;

use crate::view::RoleName;
use ottla_fact::QuorumFact;
use ottla_world::{Disk, Rng, Time};
use std::collections::BTreeSet;

/// The quorum's settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RaftConfig {
    /// This node's ID.
    pub node_id: i32,
    /// The voters' node IDs (`controller.quorum.voters`).
    pub voters: BTreeSet<i32>,
    /// The directory of the log and quorum state, such as `node-11/__cluster_metadata-0`.
    pub dir: String,
    /// The election timeout before random jitter is added (`controller.quorum.election.timeout.ms`).
    pub election_timeout_ms: u64,
    /// The maximum time that a follower waits for a successful fetch (`controller.quorum.fetch.timeout.ms`).
    pub fetch_timeout_ms: u64,
    /// The limit on the election backoff after a leader resigns (`controller.quorum.election.backoff.max.ms`).
    pub election_backoff_max_ms: u64,
    /// Segment size and retention limits.
    pub log: LogSettings,
}

/// A member of the quorum.
#[derive(Clone, Debug)]
pub struct Raft {
    config: RaftConfig,
    epoch: i32,
    voted_id: Option<i32>,
    role: Role,
    log: MetadataLog,
    /// The offset below which the log is known to be flushed.
    flushed_offset: i64,
    high_watermark: i64,
    /// The high watermark in the leader's last fetch response. It may be past the end of this node's log.
    leader_high_watermark: Option<i64>,
    rng: Rng,
    notes: Vec<QuorumFact>,
    /// Whether `quorum-state` was written since the last call to `take_stored`.
    stored: bool,
}

type RaftResult<T> = Result<T, MetadataLogError>;

impl Raft {
    /// Recovers the log and election state from disk. `seed` randomizes the election timeouts.
    ///
    /// # Errors
    /// A disk write fails, or a voter's log lacks a required snapshot.
    pub fn open(disk: &mut Disk, config: RaftConfig, seed: u64, now: Time) -> RaftResult<Raft> {
        let log = match MetadataLog::open(disk, &config.dir, config.log) {
            // Commits never depend on an observer, so it can safely discard its log and fetch it again.
            Err(MetadataLogError::NoSnapshot(_)) if !config.voters.contains(&config.node_id) => {
                MetadataLog::wipe(disk, &config.dir);
                MetadataLog::open(disk, &config.dir, config.log)?
            }
            opened => opened?,
        };
        // A snapshot contains only committed records.
        let high_watermark = log.latest_snapshot().map_or(-1, |latest| latest.id.offset);
        let state = store::load(disk, &config.dir);
        let flushed_offset = 0;
        let mut raft = Raft {
            config,
            epoch: 0,
            voted_id: None,
            role: Role::Unattached { election_at: None },
            log,
            flushed_offset,
            high_watermark,
            leader_high_watermark: None,
            rng: Rng::new(seed),
            notes: Vec::new(),
            stored: false,
        };
        raft.recover(disk, now, state)?;
        Ok(raft)
    }

    /// This node's ID.
    pub fn node_id(&self) -> i32 {
        self.config.node_id
    }

    /// Whether this node is a voter.
    pub fn is_voter(&self) -> bool {
        self.config.voters.contains(&self.config.node_id)
    }

    /// The Raft configuration.
    pub fn config(&self) -> &RaftConfig {
        &self.config
    }

    /// The current epoch.
    pub fn epoch(&self) -> i32 {
        self.epoch
    }

    /// The candidate that this node voted for in the current epoch.
    pub fn voted_id(&self) -> Option<i32> {
        self.voted_id
    }

    /// The current role.
    pub fn role(&self) -> &Role {
        &self.role
    }

    /// The current role's name, as shown in the diagram.
    pub fn role_name(&self) -> RoleName {
        if self.is_voter() { self.role.name() } else { RoleName::Observer }
    }

    /// The leader of the current epoch, if known.
    pub fn leader_id(&self) -> Option<i32> {
        match &self.role {
            Role::Leader(_) => Some(self.config.node_id),
            Role::Follower(follower) => Some(follower.leader_id),
            Role::Prospective { leader_id, .. } => *leader_id,
            Role::Unattached { .. } | Role::Candidate { .. } | Role::Resigned { .. } => None,
        }
    }

    /// The leader state, if this node is the leader.
    pub fn leader(&self) -> Option<&Leader> {
        match &self.role {
            Role::Leader(leader) => Some(leader),
            _ => None,
        }
    }

    /// The local log.
    pub fn log(&self) -> &MetadataLog {
        &self.log
    }

    /// The last known high watermark, or -1. All records below it are committed.
    pub fn high_watermark(&self) -> i64 {
        self.high_watermark
    }

    /// Whether the caller must flush [`Raft::unflushed_paths`] and then call [`Raft::handle_flushed`]. Always false for an
    /// observer, whose fetches do not count toward commits.
    pub fn needs_flush(&self) -> bool {
        self.is_voter() && self.flushed_offset < self.log.end_offset()
    }

    /// The paths of the segments with unflushed data.
    pub fn unflushed_paths(&self) -> Vec<String> {
        self.log.paths_from(self.flushed_offset)
    }

    /// Returns and clears the flag that says the election state was written. If it was set, outgoing messages must wait for a
    /// flush of [`Raft::state_path`].
    pub fn take_stored(&mut self) -> bool {
        std::mem::take(&mut self.stored)
    }

    /// The path of the `quorum-state` file.
    pub fn state_path(&self) -> String {
        store::path(&self.config.dir)
    }

    /// The offset below which the quorum is known to have committed records, if a leader has reported it since this node started.
    pub(crate) fn leader_high_watermark(&self) -> Option<i64> {
        self.leader().map_or(self.leader_high_watermark, |leader| leader.high_watermark)
    }

    /// Drains the facts recorded since the last call.
    pub fn take_facts(&mut self) -> Vec<QuorumFact> {
        std::mem::take(&mut self.notes)
    }

    /// The time of the next timeout.
    pub fn next_wakeup(&self) -> Option<Time> {
        self.role.next_wakeup()
    }

    fn random_election_timeout_ms(&mut self) -> u64 {
        let base = self.config.election_timeout_ms;
        base + self.rng.below(base)
    }

    fn majority(&self) -> usize {
        self.config.voters.len() / 2 + 1
    }

    fn other_voters(&self) -> impl Iterator<Item = i32> {
        self.config.voters.iter().copied().filter(|id| *id != self.config.node_id)
    }

    /// Advances the high watermark but never lowers it, because a new leader's can be behind its followers'.
    fn raise_high_watermark(&mut self, offset: i64) {
        self.high_watermark = self.high_watermark.max(offset.min(self.log.end_offset()));
    }
}
