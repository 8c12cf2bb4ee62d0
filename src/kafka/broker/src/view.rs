//! Read-only snapshots of a broker's state, for the lab's diagram and for tests.

use ottla_controller::MetadataImage;
use std::{collections::BTreeMap, sync::Arc};
use uuid::Uuid;

/// A broker's own view of its lifecycle state (`BrokerState`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrokerStateName {
    /// The broker has not registered yet.
    Starting,
    /// The broker is registered but fenced.
    Fenced,
    /// The broker is registered and unfenced.
    Running,
    /// The broker is transferring its partition leadership before it stops.
    ControlledShutdown,
}

/// A replica's role in its partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicaRole {
    /// The replica accepts writes.
    Leader,
    /// The replica fetches from the leader.
    Follower,
    /// The partition has no known leader, or the replica's log has failed.
    Offline,
}

/// A follower's replication progress, as seen by the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FollowerProgress {
    /// The follower's log end offset, or -1 before its first fetch.
    pub log_end_offset: i64,
    /// The follower's log start offset, or -1 before its first fetch.
    pub log_start_offset: i64,
    /// The last time at which the follower was caught up, in microseconds of virtual time, or 0 if unknown.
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
    /// The leader according to this broker, or -1 if there is none.
    pub leader: i32,
    /// The leader epoch according to this broker.
    pub leader_epoch: i32,
    /// The partition epoch according to this broker.
    pub partition_epoch: i32,
    /// The replicas, with the preferred leader first.
    pub replicas: Vec<i32>,
    /// The ISR that the controller has committed.
    pub isr: Vec<i32>,
    /// The ISR plus any replicas that the leader has proposed to add.
    pub maximal_isr: Vec<i32>,
    /// The first offset that can be read.
    pub log_start_offset: i64,
    /// The offset up to which consumers can read.
    pub high_watermark: i64,
    /// The offset up to which `read_committed` consumers can read.
    pub last_stable_offset: i64,
    /// The offset of the next record to be appended.
    pub log_end_offset: i64,
    /// The size of the log in bytes.
    pub size_bytes: u64,
    /// The base offset and size of each segment, oldest first.
    pub segments: Vec<(i64, u64)>,
    /// The progress of each follower. It is empty unless this replica is the leader.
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
    /// The leader epoch according to this broker.
    pub leader_epoch: i32,
    /// Whether this broker sees all replicas in the ISR and has not proposed shrinking it.
    pub is_whole: bool,
    /// The offset up to which consumers can read.
    pub high_watermark: i64,
    /// The offset of the next record to be appended.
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
    /// Members consume from the same partitions and acknowledge records individually (KIP-932).
    Share,
    /// The coordinator assigns the tasks of a Kafka Streams application (KIP-1071).
    Streams,
}

impl GroupKind {
    /// The group type's name in requests and responses.
    pub fn name(self) -> &'static str {
        match self {
            GroupKind::Classic => "classic",
            GroupKind::Consumer => "consumer",
            GroupKind::Share => "share",
            GroupKind::Streams => "streams",
        }
    }
}

/// A group member's session on its coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberSession {
    /// The member ID.
    pub member_id: String,
    /// `session.timeout.ms`.
    pub timeout_ms: u64,
    /// When the session expires. `None` while the member waits for a rebalance, during which it sends no heartbeats.
    pub deadline: Option<ottla_world::Time>,
}

/// A consumer's fetch whose response the broker is delaying.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeldFetch {
    /// `fetch.min.bytes`.
    pub min_bytes: u64,
    /// `fetch.max.wait.ms`.
    pub max_wait_ms: u64,
    /// When the broker responds at the latest.
    pub deadline: ottla_world::Time,
}

/// A transactional ID, as its coordinator has stored it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TransactionView {
    /// `transactional.id`.
    pub transactional_id: String,
    /// The ID of its producer.
    pub producer_id: i64,
    /// The current producer epoch. A producer with an older one is fenced.
    pub producer_epoch: i16,
    /// Kafka's name for its state, such as `Ongoing`.
    pub state: &'static str,
    /// `transaction.timeout.ms`.
    pub timeout_ms: u64,
    /// When its open transaction began, by the coordinator's clock.
    pub open_since_ms: Option<i64>,
}

/// A group member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberView {
    /// The member ID.
    pub member_id: String,
    /// `client.id`.
    pub client_id: String,
    /// `group.instance.id`, for static members.
    pub instance_id: Option<String>,
    /// The member epoch, or `None` in a classic group.
    pub epoch: Option<i32>,
    /// The current assignment.
    pub assignment: BTreeMap<String, Vec<i32>>,
    /// The target assignment; empty in classic groups.
    pub target: BTreeMap<String, Vec<i32>>,
}

/// A group this broker coordinates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupView {
    /// The group ID.
    pub group_id: String,
    /// The group type.
    pub kind: GroupKind,
    /// The name of the group's state, such as `Stable`.
    pub state: String,
    /// The generation of a classic group, or the group epoch of a consumer, share or streams group.
    pub generation: i32,
    /// The group epoch for which the target assignment was computed, or `None` for a classic group.
    pub assignment_epoch: Option<i32>,
    /// The group's members.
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
    /// Not eligible for further delivery, for example after being rejected or reaching the delivery limit.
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
    /// The share partition start offset (SPSO). No record before it will be delivered again.
    pub start_offset: i64,
    /// The first offset after the in-flight records.
    pub next_offset: i64,
    /// The in-flight records from `start_offset` up to `next_offset`.
    pub runs: Vec<ShareRunView>,
}

/// A snapshot of a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerView {
    /// The broker's node ID.
    pub node_id: i32,
    /// The lifecycle state.
    pub state: BrokerStateName,
    /// The broker epoch, or -1 before the broker has registered.
    pub epoch: i64,
    /// The ID of the active controller, if the broker knows it.
    pub controller_id: Option<i32>,
    /// The offset up to which the broker has replayed metadata, or -1 if it has none.
    pub metadata_offset: i64,
    /// The broker's metadata image.
    pub metadata: Arc<MetadataImage>,
    /// The broker's replicas, sorted by topic name and partition.
    pub partitions: Vec<PartitionView>,
    /// The groups that the broker coordinates, sorted by `__consumer_offsets` partition and then by group ID.
    pub groups: Vec<GroupView>,
    /// The share partitions that the broker leads and has loaded.
    pub shares: Vec<SharePartitionView>,
}

/// A leader's report that it has appended a producer's batch or a transaction marker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppendedBatch {
    /// The topic and partition.
    pub partition: ottla_fact::PartitionName,
    /// The topic's ID.
    pub topic_id: Uuid,
    /// The leader epoch.
    pub leader_epoch: i32,
    /// The batch's offsets.
    pub offsets: std::ops::Range<i64>,
    /// What it has.
    pub content: BatchContent,
}

/// What an appended batch has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BatchContent {
    /// A producer's records.
    Records {
        /// The connection and correlation ID of their request, unless the connection has closed.
        request: Option<(ottla_world::ConnectionId, i32)>,
        /// The checksum that the producer sent. The stored batch has another if the broker has rewritten it.
        crc: u32,
        /// The producer ID, if they are part of a transaction.
        transaction: Option<i64>,
    },
    /// The end of a transaction.
    Marker {
        /// Its producer ID.
        producer_id: i64,
        /// Whether it was committed.
        committed: bool,
    },
}

impl std::fmt::Display for AppendedBatch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}: appended at offset {}", self.partition, self.offsets.start)
    }
}

/// A leader's report that an idempotent producer has sent a batch that the log already has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DuplicateBatch {
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The offset of the stored batch's first record.
    pub base_offset: i64,
    /// The producer ID.
    pub producer_id: i64,
}

impl std::fmt::Display for DuplicateBatch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "duplicate of {}-{} offset {}", self.topic, self.partition, self.base_offset)
    }
}

/// A point in the history of one broker process's groups, for [`crate::BrokerNode::groups_changed_since`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GroupsRevision {
    pub(crate) loads: u64,
    /// The revision of each loaded shard, in partition order.
    pub(crate) shards: Vec<u64>,
}
