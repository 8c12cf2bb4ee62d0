//! What happened in a scenario, in order. Except in a [`Write`], partitions and offsets are those of the input topic.

use ottla_wire::ErrorCode;
use std::{collections::BTreeSet, ops::RangeInclusive};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Event {
    Fetched {
        partition: i32,
        offsets: RangeInclusive<i64>,
    },
    Produced(Write),
    Committed {
        partition: i32,
        offset: i64,
        kind: CommitKind,
    },
    /// A new instance fetches a partition for the first time.
    Resumed {
        partition: i32,
        offset: i64,
        committed: Option<i64>,
    },
    /// The command of `--send` has ended.
    Answered {
        record: usize,
        is_accepted: bool,
    },
    Incident(Incident),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CommitKind {
    Plain,
    Transactional,
    /// In a transaction, but without the member ID that lets the coordinator reject a zombie.
    Unfenced,
}

/// The part of a Produce request for one partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Write {
    pub topic: String,
    pub partition: i32,
    /// The input records whose output this write contains.
    pub records: BTreeSet<usize>,
    pub acks: i16,
    pub is_idempotent: bool,
    pub transactional_id: Option<String>,
    pub outcome: WriteOutcome,
    pub transaction_end: Option<TransactionEnd>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum TransactionEnd {
    Aborted,
    /// With the partitions and offsets of the input that the transaction has committed.
    Committed(Vec<(i32, i64)>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WriteOutcome {
    Unanswered,
    Acknowledged,
    AcknowledgementLost,
    Refused(ErrorCode),
    Aborted,
}

/// A fault, or a change in the application's processes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Incident {
    Restarted,
    SecondStarted,
    SecondJoined,
    /// An instance exited by itself, with this status.
    Exited(String),
    Killed,
    KilledBeforeCommit,
    KilledBeforeWrite,
    KilledAfterWrite,
    Terminated,
    /// SIGTERM after the fault, because the application may send its missing output when it stops or restarts.
    LastChance,
    Paused,
    Continued,
    /// The brokers start to refuse writes to this topic, or to all topics for `None`.
    WritesRefused(Option<String>),
    WritesAccepted,
    BadRecord {
        partition: i32,
        offset: i64,
    },
    AcknowledgementLost,
    BrokerCutOff(i32),
    BrokerKilled(i32),
    /// Input is timed so that a commit on a timer is due during its processing.
    TimedDelivery {
        /// Whether commits were seen to come long after the work, which only a timer explains.
        has_timer: bool,
    },
    Outage,
    Restored,
}
