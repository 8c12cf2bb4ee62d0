//! What happens to a partition's replica. Serves brokers, who say it; invariant: the sentences are those that recordings have.

use super::{PartitionName, listed};
use crate::messages::msg;
use std::fmt::{Display, Formatter, Result};

/// Something that happened to a replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LogFact {
    /// The broker leads the partition from now on.
    Leads {
        /// The leader epoch.
        epoch: i32,
    },
    /// The controller took the in-sync replicas that the leader proposed.
    InSync {
        /// They.
        isr: Vec<i32>,
    },
    /// The controller did not take them.
    InSyncRefused {
        /// What was proposed.
        isr: Option<Vec<i32>>,
        /// The error's Kafka name.
        error: &'static str,
    },
    /// A follower's fetch up to the end of the log was due and did not come: it can't count as in sync.
    FollowerLate {
        /// The follower.
        follower: i32,
        /// How long ago it last had all there was, in milliseconds.
        behind_ms: u64,
        /// How long it may be behind (`replica.lag.time.max.ms`).
        allowed_ms: u64,
    },
    /// A producer with `acks=all` was refused: too few replicas are in sync.
    TooFewInSync {
        /// Those that are.
        isr: Vec<i32>,
        /// How many are needed (`min.insync.replicas`).
        needed: usize,
    },
    /// The end of the log was not the leader's and was cut off.
    Truncated {
        /// The log ended here.
        from: i64,
        /// It ends here now.
        to: i64,
        /// The epoch in which the leader's log differs.
        epoch: i32,
    },
    /// The leader has nothing of what would come next here: the log begins anew.
    BegunAnew {
        /// The log ended here.
        end: i64,
        /// It begins here now.
        start: i64,
    },
    /// What a crash left half written at the end of the log was cut off.
    TornTail {
        /// How much that was.
        bytes: u64,
    },
    /// Old segments were let go.
    SegmentsDeleted {
        /// They.
        segments: Vec<DeletedSegment>,
        /// The newest was among them, so that a new one was begun.
        rolled: bool,
        /// The log begins here now.
        log_start_offset: i64,
    },
    /// Of each key the newest record stays.
    Compacted {
        /// Up to here.
        end_offset: i64,
        /// Records before and after.
        records: [u64; 2],
        /// Bytes before and after.
        bytes: [u64; 2],
    },
    /// A coordinator has read what its partition holds, and serves.
    Loaded(CoordinatorState),
}

/// Whose state a partition of one of Kafka's own topics holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CoordinatorState {
    /// That of groups.
    Groups,
    /// That of transactions, in this epoch of the coordinator.
    Transactions(i32),
    /// That of share partitions.
    ShareStates,
}

/// A segment that went.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DeletedSegment {
    /// Its first offset.
    pub base_offset: i64,
    /// Why.
    pub because: DeletionCause,
}

/// Why a segment went.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeletionCause {
    /// It lay before the log start offset.
    LogStart,
    /// The log was larger than this (`retention.bytes`).
    Size(i64),
    /// Its records were older than this (`retention.ms`).
    Time(i64),
}

impl Display for LogFact {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            LogFact::Leads { epoch } => f.write_str(&msg!(event_leader, epoch)),
            LogFact::InSync { isr } => f.write_str(&msg!(event_isr_updated, isr = listed(isr))),
            LogFact::InSyncRefused { isr: Some(isr), error } => {
                f.write_str(&msg!(event_isr_rejected, isr = listed(isr), error))
            }
            LogFact::InSyncRefused { isr: None, error } => f.write_str(&msg!(event_isr_change_rejected, error)),
            LogFact::FollowerLate { follower, behind_ms, allowed_ms } => {
                f.write_str(&msg!(event_follower_lagging, follower, behind_ms, allowed_ms))
            }
            LogFact::TooFewInSync { isr, needed } => f.write_str(&msg!(event_isr_too_small, isr = listed(isr), needed)),
            LogFact::Truncated { from, to, epoch } => f.write_str(&msg!(event_truncated, from, to, epoch)),
            LogFact::BegunAnew { end, start } => f.write_str(&msg!(event_log_restarted, end, start)),
            LogFact::TornTail { bytes } => f.write_str(&msg!(event_torn_tail, count = bytes)),
            LogFact::SegmentsDeleted { segments, rolled, log_start_offset } => {
                let segments: Vec<String> = segments.iter().map(DeletedSegment::to_string).collect();
                let segments = segments.join(", ");
                f.write_str(&if *rolled {
                    msg!(event_segments_deleted_rolled, segments, log_start_offset)
                } else {
                    msg!(event_segments_deleted, segments, log_start_offset)
                })
            }
            LogFact::Compacted { end_offset, records, bytes } => f.write_str(&msg!(
                event_compacted,
                end_offset,
                records_after = records[1],
                records_before = records[0],
                bytes_after = bytes[1],
                bytes_before = bytes[0]
            )),
            LogFact::Loaded(CoordinatorState::Groups) => f.write_str(msg!(event_groups_loaded)),
            LogFact::Loaded(CoordinatorState::Transactions(epoch)) => {
                f.write_str(&msg!(event_transactions_loaded, epoch))
            }
            LogFact::Loaded(CoordinatorState::ShareStates) => f.write_str(msg!(event_share_state_loaded)),
        }
    }
}

impl Display for DeletedSegment {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let offset = self.base_offset;
        f.write_str(&match self.because {
            DeletionCause::LogStart => msg!(event_segment_below_start, offset),
            DeletionCause::Size(bytes) => msg!(event_segment_over_size, offset, bytes),
            DeletionCause::Time(ms) => msg!(event_segment_expired, offset, ms),
        })
    }
}

pub(super) fn too_few(f: &mut Formatter<'_>, place: &PartitionName, isr: &[i32], needed: usize) -> Result {
    let ids: Vec<String> = isr.iter().map(i32::to_string).collect();
    write!(
        f,
        "The size of the current ISR : {} is insufficient to satisfy the min.isr requirement of {needed} for partition \
         {place}, live replica(s) broker.id are : Set({})",
        isr.len(),
        ids.join(", ")
    )
}
