//! Raft requests and responses, independent of the wire format and API versions.
//!
//! Every response includes the responder's epoch and leader, so that a stale node discovers them.

use super::log::EpochAndOffset;
use bytes::Bytes;

/// A request to a voter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RaftRequest {
    /// `Vote`, or a non-binding pre-vote if `pre_vote` is set (KIP-996).
    Vote(VoteRequest),
    /// `BeginQuorumEpoch`: the leader of `epoch` announces itself.
    BeginQuorumEpoch {
        /// The leader's epoch.
        epoch: i32,
        /// The new leader's node ID.
        leader_id: i32,
    },
    /// `EndQuorumEpoch`: the leader of `epoch` resigns.
    EndQuorumEpoch {
        /// The leader's epoch.
        epoch: i32,
        /// The resigning leader's node ID.
        leader_id: i32,
        /// The other voters, by descending log end offset.
        preferred_successors: Vec<i32>,
    },
    /// `Fetch`: a replica requests records from the metadata log.
    Fetch(FetchRequest),
    /// `FetchSnapshot`: a replica requests a chunk of a snapshot.
    FetchSnapshot(FetchSnapshotRequest),
}

/// A request for a vote or pre-vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoteRequest {
    /// The candidate's new epoch, or its current epoch for a pre-vote.
    pub epoch: i32,
    /// The candidate's node ID.
    pub candidate_id: i32,
    /// The leader epoch of the candidate's last batch.
    pub last_epoch: i32,
    /// The candidate's log end offset.
    pub last_offset: i64,
    /// Whether this is a pre-vote.
    pub pre_vote: bool,
}

/// A replica's request for metadata log records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FetchRequest {
    /// The fetching replica's node ID.
    pub replica_id: i32,
    /// The replica's current leader epoch.
    pub epoch: i32,
    /// The replica's log end offset. A voter has flushed all earlier records.
    pub offset: i64,
    /// The leader epoch of the replica's last batch.
    pub last_fetched_epoch: i32,
    /// The replica's high watermark, or -1 if unknown (KIP-1166).
    pub high_watermark: i64,
    /// The soft limit on the number of record bytes to return.
    pub max_bytes: u64,
    /// How long the leader may wait for new data, in milliseconds.
    pub max_wait_ms: u64,
}

/// A request for a chunk of a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FetchSnapshotRequest {
    /// The fetching replica's node ID.
    pub replica_id: i32,
    /// The replica's current leader epoch.
    pub epoch: i32,
    /// The snapshot ID.
    pub id: EpochAndOffset,
    /// The byte position to read from.
    pub position: u64,
    /// The maximum number of bytes to return.
    pub max_bytes: u64,
}

/// The error code of a Raft response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RaftError {
    /// No error.
    None,
    /// The request's epoch is older than the responder's.
    FencedLeaderEpoch,
    /// The request's epoch is newer than the responder's.
    UnknownLeaderEpoch,
    /// The responder is not the leader.
    NotLeaderOrFollower,
    /// The request is invalid, such as a Vote from a non-voter (`INCONSISTENT_VOTER_SET`, `INVALID_REQUEST`).
    InvalidRequest,
    /// The cluster IDs do not match.
    InconsistentClusterId,
    /// The leader does not have the requested snapshot.
    SnapshotNotFound,
    /// The position is at or past the end of the snapshot.
    PositionOutOfRange,
    /// Any other error.
    Other,
}

/// A response to a [`RaftRequest`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RaftResponse {
    /// The error code.
    pub error: RaftError,
    /// The responder's epoch.
    pub epoch: i32,
    /// The leader of that epoch, if known.
    pub leader_id: Option<i32>,
    /// The API-specific fields.
    pub body: ResponseBody,
}

/// The API-specific part of a response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ResponseBody {
    /// A Vote response.
    Vote {
        /// Whether the vote was granted.
        granted: bool,
    },
    /// A BeginQuorumEpoch response.
    BeginQuorumEpoch,
    /// An EndQuorumEpoch response.
    EndQuorumEpoch,
    /// A Fetch response.
    Fetch(FetchedData),
    /// A FetchSnapshot response.
    FetchSnapshot(SnapshotChunk),
}

/// The body of a Fetch response.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FetchedData {
    /// The leader's high watermark, or -1 if unknown.
    pub high_watermark: i64,
    /// The (epoch, end offset) at which the replica's log diverges from the leader's.
    pub diverging: Option<(i32, i64)>,
    /// The snapshot to fetch instead, if the replica's log is empty or ends before the leader's log start offset.
    pub snapshot: Option<EpochAndOffset>,
    /// The fetched records, as complete batches.
    pub records: Bytes,
}

/// A chunk of a snapshot file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SnapshotChunk {
    /// The snapshot ID.
    pub id: EpochAndOffset,
    /// The size of the whole file.
    pub size_bytes: u64,
    /// The chunk's byte position in the file.
    pub position: u64,
    /// The chunk's contents.
    pub bytes: Bytes,
}
