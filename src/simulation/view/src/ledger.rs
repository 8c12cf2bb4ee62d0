//! Views of the delivery ledger, which tracks what happened to acknowledged records.

use serde::{Deserialize, Serialize};

/// A summary of the delivery ledger. The terms are defined in the ledger module of `ottla_lab`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct LedgerRow {
    /// The number of records acknowledged to producers.
    pub acknowledged: u64,
    /// The number of acknowledged records that are no longer in any leader's log.
    pub lost: u64,
    /// The number of records delivered to consumers.
    pub read: u64,
    /// The number of records stored after ones that their producer sent later.
    pub out_of_order: u64,
    /// The number of records stored more often than they were sent.
    pub duplicated: u64,
    /// The counts for each partition, by topic and partition.
    pub partitions: Vec<LedgerPartitionRow>,
    /// The anomalies, oldest first. If there are many, only the newest are included.
    pub entries: Vec<LedgerEntryRow>,
}

/// The ledger's record counts for one partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LedgerPartitionRow {
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// Acknowledged with `acks=1`.
    pub by_leader: u64,
    /// Acknowledged with `acks=all`.
    pub by_all: u64,
    /// Sent with `acks=0`, so never acknowledged.
    pub unconfirmed: u64,
    /// Acknowledged, and on `min.insync.replicas` replicas.
    pub durable: u64,
    /// Acknowledged, and below the high watermark.
    pub readable: u64,
    /// Acknowledged, then lost.
    pub lost: u64,
    /// Stored after records that their producer sent later.
    pub out_of_order: u64,
    /// Stored more often than they were sent.
    pub duplicated: u64,
    /// Whether the partition has a leader. Without one, nothing is readable.
    pub has_leader: bool,
}

/// The kind of a delivery anomaly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LedgerEntryKind {
    /// The records were lost.
    Lost,
    /// The records are stored after ones that were sent later.
    OutOfOrder,
    /// The records are stored more often than they were sent.
    Duplicated,
}

/// A delivery anomaly that affects records in one partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LedgerEntryRow {
    /// The kind of anomaly.
    pub kind: LedgerEntryKind,
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The offset of the first affected record.
    pub first_offset: i64,
    /// The number of affected records.
    pub records: u64,
    /// A sentence that explains the cause.
    pub reason: String,
    /// Whether a later leader turned out to have the records.
    pub found_again: bool,
    /// The events that led to it, in order.
    pub events: Vec<LedgerEventRow>,
}

/// An event in the history of a ledger entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LedgerEventRow {
    /// When it happened, in microseconds.
    pub at_us: u64,
    /// The node involved, if any, or [`crate::LAPTOP`].
    pub node: Option<i32>,
    /// What happened.
    pub text: String,
    /// The id of its entry in the event log, if it has one.
    pub line: Option<u64>,
}
