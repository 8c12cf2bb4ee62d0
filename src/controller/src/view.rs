//! A read-only copy of a controller's state, for the diagram and for tests.

use crate::image::MetadataImage;
pub use ottla_fact::RoleName;
use std::sync::Arc;

/// A quorum member's replication progress, as tracked by the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaProgress {
    /// Node id.
    pub node_id: i32,
    /// Its log end offset; -1 before its first fetch.
    pub log_end_offset: i64,
    /// The time of its last fetch in Unix milliseconds, or -1.
    pub last_fetch_ms: i64,
    /// When it was last caught up with the leader in Unix milliseconds, or -1.
    pub last_caught_up_ms: i64,
}

/// A controller's state as shown in the diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ControllerView {
    /// Node id.
    pub node_id: i32,
    /// Its Raft role.
    pub role: RoleName,
    /// Its epoch.
    pub epoch: i32,
    /// The current leader, if known.
    pub leader_id: Option<i32>,
    /// The candidate that it voted for in this epoch.
    pub voted_for: Option<i32>,
    /// Its log end offset.
    pub log_end_offset: i64,
    /// Its high watermark; -1 if unknown.
    pub high_watermark: i64,
    /// The voters, this node among them; progress is known to the leader only.
    pub voters: Vec<ReplicaProgress>,
    /// Brokers that fetch the metadata log; known to the leader only.
    pub observers: Vec<ReplicaProgress>,
    /// The metadata as of the last committed record this node has replayed.
    pub committed: Arc<MetadataImage>,
    /// The active controller's metadata, uncommitted records included.
    pub active: Option<Arc<MetadataImage>>,
}
