//! Views of groups: their members, offsets and assignment history.

use serde::{Deserialize, Serialize};

/// The delivery state of a record in a share group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ShareDeliveryState {
    /// The record can be delivered to the next member that fetches.
    Available,
    /// A member holds the record's acquisition lock.
    Acquired,
    /// A member has processed the record.
    Acknowledged,
    /// The record will not be delivered again.
    Archived,
}

/// A range of consecutive records with the same state in a share group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShareRecordRange {
    /// The first offset in the range.
    pub first: i64,
    /// The last offset in the range.
    pub last: i64,
    /// Their delivery state.
    pub state: ShareDeliveryState,
    /// Their delivery count.
    pub deliveries: i16,
    /// The client id of the member that has acquired them.
    pub member: Option<String>,
}

/// How a share group member acknowledged a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ShareAcknowledgement {
    /// The record was processed successfully.
    Accepted,
    /// The record was released for redelivery.
    Released,
    /// The record was rejected and will not be redelivered.
    Rejected,
}

/// The most recent delivery of a record in a share group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShareDeliveryRow {
    /// The record's offset.
    pub offset: i64,
    /// The member's process id.
    pub pid: u32,
    /// The member's acknowledgement, if it has sent one.
    pub verdict: Option<ShareAcknowledgement>,
}

/// A share group's state for one partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SharePartitionRow {
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The offset of the first record that is neither acknowledged nor archived.
    pub start_offset: i64,
    /// The offset of the first record that has never been delivered.
    pub next_offset: i64,
    /// The records between those two offsets.
    pub runs: Vec<ShareRecordRange>,
    /// The most recent delivery of each of the newest records, whatever its state.
    #[serde(default)]
    pub dealt: Vec<ShareDeliveryRow>,
}

/// The state of a group whose coordinator is down and whose new coordinator has not loaded it yet.
pub const UNAVAILABLE: &str = "Unavailable";

/// A group. While it is [`UNAVAILABLE`], the other fields hold the last coordinator's view.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupRow {
    /// Its id.
    pub id: String,
    /// Its protocol: `classic`, `consumer` or `share`.
    pub kind: String,
    /// Its state. Any group can be `Empty`, `Stable` or [`UNAVAILABLE`]. Classic groups can also be
    /// `PreparingRebalance` or `CompletingRebalance`, and the others `Assigning` or `Reconciling`.
    pub state: String,
    /// Its generation, or the group epoch.
    pub generation: i32,
    /// The group epoch of the target assignment. Classic groups have none.
    pub assignment_epoch: Option<i32>,
    /// Its current or most recent coordinator.
    pub coordinator: i32,
    /// Its members, by member id.
    pub members: Vec<GroupMemberRow>,
    /// Committed offsets: topic, partition, next offset to read.
    pub committed: Vec<(String, i32, i64)>,
    /// The history of its offsets, by partition.
    #[serde(default)]
    pub past: Vec<OffsetHistory>,
    /// The recent history of its partition assignments.
    #[serde(default)]
    pub holds: Vec<AssignmentSpanRow>,
    /// Its most recent generations.
    #[serde(default)]
    pub generations: Vec<GenerationRow>,
    /// For a share group, the partitions whose leaders are serving it.
    #[serde(default)]
    pub shared: Vec<SharePartitionRow>,
}

/// The coordinator's view of a member. Partitions are written like `orders-0`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupMemberRow {
    /// Its `client.id`.
    pub client: String,
    /// Its member epoch; members of classic groups have none.
    pub epoch: Option<i32>,
    /// The partitions it owns, including those it has yet to revoke.
    pub assigned: Vec<String>,
    /// The partitions it has yet to receive.
    pub awaited: Vec<String>,
}

/// A period during which one member owned a partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AssignmentSpanRow {
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The member's process id.
    pub pid: u32,
    /// The start of the period, in microseconds of virtual time.
    pub from_us: u64,
    /// The end of the period; `None` if the member still owns the partition.
    pub to_us: Option<u64>,
    /// The offset of the member's first fetch; `None` until then.
    #[serde(default)]
    pub began: Option<i64>,
}

/// A group's generation (or group epoch).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GenerationRow {
    /// When the first member learned of it, in microseconds of virtual time.
    pub at_us: u64,
    /// Its number.
    pub number: i32,
    /// The assignment strategy, such as `range`; empty for server-side assignment.
    pub assignor: String,
}

/// A group's offsets in a partition over time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OffsetHistory {
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// Virtual times in microseconds, oldest first, each with the offsets from then on.
    pub points: Vec<(u64, OffsetsAt)>,
}

/// A group's offsets in a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OffsetsAt {
    /// The end of the range that consumers can read.
    pub end: i64,
    /// The next offset that the assigned member will fetch.
    pub position: Option<i64>,
    /// The committed offset.
    pub committed: Option<i64>,
}
