//! A read-only copy of a controller's state, for the diagram and for tests.

use crate::image::MetadataImage;
pub use ottla_fact::RoleName;
use std::sync::Arc;

/// A quorum member's replication progress, as tracked by the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaProgress {
    /// The replica's node ID.
    pub node_id: i32,
    /// The replica's log end offset, or -1 if unknown.
    pub log_end_offset: i64,
    /// The time of the replica's last fetch in Unix milliseconds, or -1 if unknown.
    pub last_fetch_ms: i64,
    /// The last time that the replica was caught up with the leader in Unix milliseconds, or -1 if unknown.
    pub last_caught_up_ms: i64,
}

/// A controller's state as shown in the diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ControllerView {
    /// The controller's node ID.
    pub node_id: i32,
    /// The controller's Raft role.
    pub role: RoleName,
    /// The current leader epoch.
    pub epoch: i32,
    /// The current leader, if known.
    pub leader_id: Option<i32>,
    /// The candidate that this node voted for in the current epoch.
    pub voted_for: Option<i32>,
    /// The end offset of the local metadata log.
    pub log_end_offset: i64,
    /// The high watermark, or -1 if unknown.
    pub high_watermark: i64,
    /// The voters, including this node. Only the leader knows the other voters' progress.
    pub voters: Vec<ReplicaProgress>,
    /// The brokers that fetch the metadata log. The list is empty unless this node is the leader.
    pub observers: Vec<ReplicaProgress>,
    /// The metadata as of the last committed record this node has replayed.
    pub committed: Arc<MetadataImage>,
    /// The metadata including uncommitted records, or `None` if this is not the active controller.
    pub active: Option<Arc<MetadataImage>>,
}
