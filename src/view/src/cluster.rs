//! What the picture shows of the cluster: nodes, their disks, links. Serves page and lessons; invariant: plain data, the last that the
//! engine said.

use crate::{BookCard, ClientCard, EndedClient, GroupRow, Happened, LedgerRow, SearchCard, WriterPast};
use serde::{Deserialize, Serialize};

/// How a node is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NodeState {
    /// Its process runs.
    Running,
    /// SIGSTOP.
    Paused,
    /// SIGTERM was sent, it is not yet gone.
    Stopping,
    /// Its process is gone.
    Down,
    /// Its host has no power.
    NoPower,
}

/// What is wrong with a node's host, apart from its process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HostFaults {
    /// Flushes take so many milliseconds longer.
    pub disk_extra_ms: u64,
    /// Nothing more fits on the disk.
    pub disk_full: bool,
    /// The disk refuses every write.
    pub disk_failing: bool,
    /// The wall clock is off by so many milliseconds, ahead or behind.
    pub clock_skew_ms: i64,
}

/// The most replicas that are pictured with their last records. Of more than that nobody reads each record, and to look for
/// them would cost the page its calm.
pub const MOST_STRIPS: usize = 40;

/// The most records that are shown of a replica.
pub const MOST_CELLS: usize = 32;

/// How many replicas topics have, Kafka's own left out.
pub fn replicas(topics: &[TopicRow]) -> usize {
    let partitions = topics.iter().filter(|topic| !topic.internal).flat_map(|topic| &topic.partitions);
    partitions.map(|partition| partition.replicas.len()).sum()
}

/// Everything the picture shows.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LabView {
    /// Virtual time, in microseconds.
    pub now_us: u64,
    /// The wall clock of the run, in milliseconds since 1970.
    pub wall_ms: i64,
    /// Brokers, by id.
    pub brokers: Vec<BrokerCard>,
    /// Controllers, by id, or the ZooKeeper servers in their place.
    pub controllers: Vec<ControllerCard>,
    /// What a cluster with ZooKeeper knows of its brokers by it; `None` without ZooKeeper.
    #[serde(default)]
    pub znodes: Option<Vec<ZnodeRow>>,
    /// Topics as the cluster's metadata has them, by name.
    pub topics: Vec<TopicRow>,
    /// Running client programs, oldest first.
    pub clients: Vec<ClientCard>,
    /// Client programs that have ended, oldest first; the last ones.
    #[serde(default)]
    pub ended: Vec<EndedClient>,
    /// Consumer groups, by id.
    pub groups: Vec<GroupRow>,
    /// Producers over time, those that have ended too.
    #[serde(default)]
    pub writers: Vec<WriterPast>,
    /// Frames under way, for the marks on links.
    pub flights: Vec<Flight>,
    /// Cut, slow or lossy links.
    pub links: Vec<LinkRow>,
    /// What was promised, what is there.
    pub ledger: LedgerRow,
    /// The ledger outside Kafka, if one runs.
    #[serde(default)]
    pub book: Option<BookCard>,
    /// The search index outside Kafka, if one runs.
    #[serde(default)]
    pub search: Option<SearchCard>,
    /// The containers and the clients' addresses, in a Docker lab.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub network: Option<crate::NetworkView>,
}

/// A broker.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BrokerCard {
    /// Node id.
    pub id: i32,
    /// Its port on `localhost`.
    pub port: u16,
    /// Its process id, while it has one.
    pub pid: Option<u32>,
    /// How it is.
    pub state: NodeState,
    /// What is wrong with its host.
    #[serde(default)]
    pub faults: HostFaults,
    /// Whether the controller lets it serve: registered and not fenced.
    pub unfenced: bool,
    /// The partitions on its disk.
    pub replicas: Vec<ReplicaStrip>,
}

/// A replica: one partition on one broker's disk.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ReplicaStrip {
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// Whether this broker believes itself to be the leader.
    pub is_leader: bool,
    /// Whether this replica is in the ISR, as the cluster's metadata has it.
    pub in_sync: bool,
    /// The leader epoch this broker knows.
    pub leader_epoch: i32,
    /// First offset in the log.
    pub log_start_offset: i64,
    /// What consumers may read up to.
    pub high_watermark: i64,
    /// The next offset to be written.
    pub log_end_offset: i64,
    /// The last records, oldest first; fewer than the log holds when it is long.
    pub cells: Vec<RecordCell>,
    /// How many records precede `cells`. In a long log this is the number of offsets, some of which compaction may have removed.
    #[serde(default)]
    pub earlier_records: u64,
    /// It left the ISR and may lead all the same (KIP-966), as the cluster's metadata has it.
    #[serde(default)]
    pub eligible: bool,
    /// From this offset on its records are not the leader's, as far as the last records of both tell.
    #[serde(default)]
    pub diverges_at: Option<i64>,
    /// Its last segments, oldest first; the last one is active.
    #[serde(default)]
    pub segments: Vec<SegmentBar>,
    /// Segments before those.
    #[serde(default)]
    pub older_segments: u64,
    /// Read from the disk of a broker that is not running, or has not loaded it yet.
    #[serde(default)]
    pub at_rest: bool,
    /// What consumers may read up to that want committed data only, where a transaction holds them back.
    #[serde(default)]
    pub last_stable_offset: Option<i64>,
    /// Offsets of the markers that end transactions among the last records, and whether they say committed.
    #[serde(default)]
    pub markers: Vec<(i64, bool)>,
    /// Records that this broker threw away a moment ago because they were not the leader's.
    #[serde(default)]
    pub thrown_away: Vec<RecordCell>,
}

/// What became of the transaction that a record was written in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fate {
    /// It is not decided yet.
    Open,
    /// Its marker says committed.
    Committed,
    /// Its marker says aborted.
    Aborted,
}

/// A segment of a log: a file on the broker's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SegmentBar {
    /// The offset it is named by.
    pub base_offset: i64,
    /// Bytes of its records.
    pub size_bytes: u64,
}

/// A record in a strip.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordCell {
    /// Its offset.
    pub offset: i64,
    /// The leader epoch it was written under.
    pub leader_epoch: i32,
    /// Its key as text, if it has one; cut to 40 characters.
    pub key: Option<String>,
    /// Its value as text, if it has one; cut to 40 characters.
    pub value: Option<String>,
    /// The fate of its transaction, if it was written in one.
    #[serde(default)]
    pub fate: Option<Fate>,
    /// Its timestamp, in milliseconds since 1970.
    #[serde(default)]
    pub timestamp_ms: i64,
    /// The process that wrote it, if that is known.
    #[serde(default)]
    pub writer: Option<u32>,
    /// Its writer was told that it is written. If the writer is not known, nor is this: the record may be older than the run.
    #[serde(default)]
    pub confirmed: bool,
}

/// A controller.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ControllerCard {
    /// Node id.
    pub id: i32,
    /// Its port on `localhost`.
    pub port: u16,
    /// Its process id, while it has one.
    pub pid: Option<u32>,
    /// How it is.
    pub state: NodeState,
    /// What is wrong with its host.
    #[serde(default)]
    pub faults: HostFaults,
    /// Its Raft role: `Leader`, `Follower`, `Candidate`, `Prospective`, `Unattached`, `Resigned`; empty while down. Of a ZooKeeper server what it
    /// calls itself: `standalone`, `leader`, `follower`, `looking`.
    pub role: String,
    /// Its epoch.
    pub epoch: i32,
    /// The end of its metadata log, or the transactions of its ZooKeeper epoch.
    pub log_end_offset: i64,
    /// How far the metadata log is committed, as it knows.
    pub high_watermark: i64,
    /// Whom it voted for in this epoch.
    #[serde(default)]
    pub voted_for: Option<i32>,
    /// How far the others are with the metadata log; the active controller knows.
    #[serde(default)]
    pub followers: Vec<QuorumRow>,
}

/// An entry in ZooKeeper.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ZnodeRow {
    /// Its path.
    pub path: String,
    /// The broker that it speaks of, or a number.
    pub value: i32,
    /// It ends with a session whose client is silent, in so many seconds.
    #[serde(default)]
    pub ends_s: Option<u32>,
}

/// A copy of the metadata log, as the active controller knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuorumRow {
    /// Node id.
    pub id: i32,
    /// A controller, which votes; a broker only follows.
    pub votes: bool,
    /// The end of its copy; -1 before its first fetch.
    pub log_end_offset: i64,
}

/// A topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TopicRow {
    /// Its name.
    pub name: String,
    /// Kafka's own topic, such as `__consumer_offsets`.
    pub internal: bool,
    /// Its partitions, in order.
    pub partitions: Vec<PartitionRow>,
}

/// A partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartitionRow {
    /// Its number.
    pub partition: i32,
    /// Its leader; `None` if it has none.
    pub leader: Option<i32>,
    /// The leader epoch.
    pub leader_epoch: i32,
    /// Its replicas, preferred leader first.
    pub replicas: Vec<i32>,
    /// The in-sync replicas.
    pub isr: Vec<i32>,
    /// Eligible leader replicas (KIP-966).
    pub elr: Vec<i32>,
}

/// Stands where a node could, for a program of the laptop: nodes have numbers from 0 on. Between hosts, as for links, 0 is the laptop, where
/// a server of that number runs, too.
pub const LAPTOP: i32 = -1;

/// A frame on its way.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Flight {
    /// The sending node, or [`LAPTOP`].
    pub from: i32,
    /// The receiving node, or [`LAPTOP`].
    pub to: i32,
    /// What it is: `Produce`, `Fetch`, …
    pub api: String,
    /// Whether it is an answer.
    pub is_response: bool,
    /// When it left, in microseconds.
    pub sent_us: u64,
    /// When it arrives, in microseconds.
    pub arrives_us: u64,
}

/// A link that is not as it should be.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LinkRow {
    /// From this node; 0 is the laptop.
    pub from: i32,
    /// To this node; 0 is the laptop.
    pub to: i32,
    /// Nothing gets through.
    pub cut: bool,
    /// Every frame takes so many milliseconds longer.
    pub extra_ms: u64,
    /// Of a hundred segments so many are lost.
    #[serde(default)]
    pub lossy_percent: u8,
}

/// A line of the event log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventLine {
    /// Its number in the event log, from 0.
    #[serde(default)]
    pub id: u64,
    /// When, in microseconds.
    pub at_us: u64,
    /// Which node, if it was one, or [`LAPTOP`].
    pub node: Option<i32>,
    /// What happened, in the words of Kafka's people.
    pub text: String,
    /// What happened, as data.
    #[serde(default)]
    pub what: Happened,
    /// The number of the line that tells why, if one does.
    #[serde(default)]
    pub because: Option<u64>,
    /// Worth stopping at ([`Happened::is_interesting`]).
    pub interesting: bool,
}
