//! Read-only snapshots of a broker's state, for the lab's diagram and for tests.

use ottla_controller::MetadataImage;
use std::{collections::BTreeMap, sync::Arc};
use uuid::Uuid;

/// A broker's own view of its lifecycle state (`BrokerState`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrokerStateName {
    /// Reads its logs, catches up with the metadata log; not registered.
    Starting,
    /// Registered, but fenced.
    Fenced,
    /// Registered and unfenced.
    Running,
    /// Transferring leadership before it stops.
    ControlledShutdown,
}

/// A replica's role in its partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicaRole {
    /// Accepts writes.
    Leader,
    /// Fetches from the leader.
    Follower,
    /// Knows no leader, or its disk failed.
    Offline,
}

/// A follower's replication progress, as seen by the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FollowerProgress {
    /// Its log end offset, -1 before its first fetch.
    pub log_end_offset: i64,
    /// Its log start offset, -1 before its first fetch.
    pub log_start_offset: i64,
    /// When it last had all of the leader's log, in microseconds of virtual time; 0 for never.
    pub last_caught_up_us: u64,
}

/// One replica on this broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionView {
    /// The topic's name.
    pub topic: String,
    /// The topic's id.
    pub topic_id: Uuid,
    /// The partition index.
    pub partition: i32,
    /// The replica's role.
    pub role: ReplicaRole,
    /// Leader as this broker knows it, -1 for none.
    pub leader: i32,
    /// Leader epoch as this broker knows it.
    pub leader_epoch: i32,
    /// Partition epoch as this broker knows it.
    pub partition_epoch: i32,
    /// Replicas, preferred leader first.
    pub replicas: Vec<i32>,
    /// In-sync replicas, as committed.
    pub isr: Vec<i32>,
    /// The ISR plus any replicas that the leader has proposed to add.
    pub maximal_isr: Vec<i32>,
    /// First offset that can be read.
    pub log_start_offset: i64,
    /// The offset up to which consumers can read.
    pub high_watermark: i64,
    /// The offset up to which `read_committed` consumers can read.
    pub last_stable_offset: i64,
    /// Offset of the next record.
    pub log_end_offset: i64,
    /// Bytes of the log.
    pub size_bytes: u64,
    /// Base offsets and sizes of its segments, oldest first.
    pub segments: Vec<(i64, u64)>,
    /// The other replicas' progress; known to the leader only.
    pub followers: BTreeMap<i32, FollowerProgress>,
}

/// A replica's offsets, as a cheap borrowed view.
#[derive(Clone, Copy, Debug)]
pub struct ReplicaMarks<'a> {
    /// The topic's name.
    pub topic: &'a str,
    /// The topic's id.
    pub topic_id: Uuid,
    /// The partition index.
    pub partition: i32,
    /// Whether this broker believes itself to be the leader.
    pub is_leader: bool,
    /// Leader epoch as this broker knows it.
    pub leader_epoch: i32,
    /// Whether this broker sees all replicas in the ISR and has not proposed shrinking it.
    pub is_whole: bool,
    /// The offset up to which consumers can read.
    pub high_watermark: i64,
    /// Offset of the next record.
    pub log_end_offset: i64,
    /// The replica's log.
    pub log: &'a ottla_log::PartitionLog,
}

/// The group type (`GroupType`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupKind {
    /// The group leader computes the assignment.
    Classic,
    /// The coordinator computes the assignment (KIP-848).
    Consumer,
    /// Members share partitions, record by record (KIP-932).
    Share,
}

impl GroupKind {
    /// Its name in requests and responses.
    pub fn name(self) -> &'static str {
        match self {
            GroupKind::Classic => "classic",
            GroupKind::Consumer => "consumer",
            GroupKind::Share => "share",
        }
    }
}

/// A group member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberView {
    /// Member id.
    pub member_id: String,
    /// `client.id`.
    pub client_id: String,
    /// `group.instance.id`, for static members.
    pub instance_id: Option<String>,
    /// Member epoch; classic members have none.
    pub epoch: Option<i32>,
    /// The current assignment.
    pub assignment: BTreeMap<String, Vec<i32>>,
    /// The target assignment; empty in classic groups.
    pub target: BTreeMap<String, Vec<i32>>,
}

/// A group this broker coordinates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupView {
    /// Group id.
    pub group_id: String,
    /// The group type.
    pub kind: GroupKind,
    /// Such as `Stable`.
    pub state: String,
    /// Generation (classic) or group epoch (the others).
    pub generation: i32,
    /// The group epoch that the target assignment was made for; classic groups have none.
    pub assignment_epoch: Option<i32>,
    /// Its members.
    pub members: Vec<MemberView>,
    /// Committed offsets by topic and partition.
    pub offsets: BTreeMap<(String, i32), i64>,
}

/// The delivery state of records in a share partition (`RecordState`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShareRecordState {
    /// Ready for delivery.
    Available,
    /// Locked by a member.
    Acquired,
    /// Processed successfully.
    Acknowledged,
    /// Rejected or at the delivery limit, and never delivered again.
    Archived,
}

impl ShareRecordState {
    /// Kafka's name for the state.
    pub fn name(self) -> &'static str {
        match self {
            ShareRecordState::Available => "available",
            ShareRecordState::Acquired => "acquired",
            ShareRecordState::Acknowledged => "acknowledged",
            ShareRecordState::Archived => "archived",
        }
    }
}

/// Consecutive records in a share partition that have the same state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShareRunView {
    /// The first offset.
    pub first: i64,
    /// The last offset.
    pub last: i64,
    /// The delivery state.
    pub state: ShareRecordState,
    /// The delivery count.
    pub deliveries: i16,
    /// The ID of the member that holds the lock.
    pub member: Option<String>,
}

/// A share partition on its leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharePartitionView {
    /// The share group.
    pub group: String,
    /// The topic's name.
    pub topic: String,
    /// The partition index.
    pub partition: i32,
    /// The first offset whose delivery is not complete.
    pub start_offset: i64,
    /// The first offset after the in-flight records.
    pub next_offset: i64,
    /// The records between the two.
    pub runs: Vec<ShareRunView>,
}

/// A snapshot of a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerView {
    /// Node id.
    pub node_id: i32,
    /// The lifecycle state.
    pub state: BrokerStateName,
    /// Broker epoch of its registration, -1 before.
    pub epoch: i64,
    /// The active controller it knows.
    pub controller_id: Option<i32>,
    /// Offset of the last metadata record it replayed, -1 for none.
    pub metadata_offset: i64,
    /// The broker's metadata image.
    pub metadata: Arc<MetadataImage>,
    /// Its replicas, by topic name and partition.
    pub partitions: Vec<PartitionView>,
    /// The groups it coordinates, by id.
    pub groups: Vec<GroupView>,
    /// The share partitions that it leads.
    pub shares: Vec<SharePartitionView>,
}
