//! The persisted state of a share partition: its start offset and the delivery states of later records (KIP-932). State batches
//! are sorted by offset and do not overlap.

pub(crate) use crate::refusal::RequestError;

use crate::replica::TopicIdPartition;
use ottla_collections::{OrderedSet, StableSort};
use ottla_wire::java::uuid_text;

/// Identifies a share partition by its group and topic partition (`SharePartitionKey`).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ShareKey {
    pub(crate) group: String,
    pub(crate) topic_partition: TopicIdPartition,
}

impl ShareKey {
    pub(crate) fn new(group: &str, topic_partition: TopicIdPartition) -> ShareKey {
        ShareKey { group: group.to_owned(), topic_partition }
    }

    /// The key that is hashed to choose the `__share_group_state` partition (`asCoordinatorKey`).
    pub(crate) fn coordinator_key(&self) -> String {
        format!("{}:{}:{}", self.group, uuid_text(self.topic_partition.0), self.topic_partition.1)
    }
}

/// A persisted delivery state (`RecordState.id`). Locks are not persisted, so acquired records are available after a failover.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum DeliveryState {
    Available = 0,
    Acknowledged = 2,
    Archived = 4,
}

impl DeliveryState {
    pub(crate) fn from_id(id: i8) -> Option<DeliveryState> {
        [DeliveryState::Available, DeliveryState::Acknowledged, DeliveryState::Archived]
            .into_iter()
            .find(|delivery_state| *delivery_state as i8 == id)
    }

    /// Whether the record will never be delivered again.
    pub(crate) fn is_final(self) -> bool {
        self != DeliveryState::Available
    }
}

/// Consecutive records with the same state and delivery count (`PersisterStateBatch`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct StateBatch {
    pub(crate) first: i64,
    pub(crate) last: i64,
    pub(crate) delivery_state: DeliveryState,
    pub(crate) deliveries: i16,
}

/// An unknown start offset.
pub(crate) const UNKNOWN: i64 = -1;

/// A share partition's state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ShareState {
    /// The group epoch at which the state was last initialized.
    pub(crate) state_epoch: i32,
    pub(crate) leader_epoch: i32,
    /// The share partition start offset, or -1 until it has been set.
    pub(crate) start_offset: i64,
    /// The number of acknowledged or archived records from the start offset on, or -1 if unknown.
    pub(crate) complete: i32,
    pub(crate) batches: Vec<StateBatch>,
}

impl Default for ShareState {
    fn default() -> ShareState {
        ShareState { state_epoch: 0, leader_epoch: 0, start_offset: UNKNOWN, complete: -1, batches: Vec::new() }
    }
}

/// A share coordinator operation on one share partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StateOp {
    /// Initializes or resets the state.
    Initialize {
        state_epoch: i32,
        start_offset: i64,
    },
    /// Reads the state on behalf of the partition leader with this leader epoch.
    Read {
        leader_epoch: i32,
    },
    /// Applies an update.
    Write(ShareState),
    Delete,
    /// Reads the state without its batches.
    Summary,
}

/// Merges existing and new batches from `start_offset` on. Where they overlap, the higher delivery count wins, then the more
/// advanced state (`PersisterStateBatchCombiner`).
pub(crate) fn combine(known: &[StateBatch], new: &[StateBatch], start_offset: i64) -> Vec<StateBatch> {
    let mut batches: Vec<StateBatch> = known.iter().chain(new).copied().collect();
    batches.retain(|batch| batch.last >= start_offset && batch.first <= batch.last);
    batches.iter_mut().for_each(|batch| batch.first = batch.first.max(start_offset));
    let edges: OrderedSet<i64> = batches.iter().flat_map(|batch| [batch.first, batch.last.saturating_add(1)]).collect();
    let edges: Vec<i64> = edges.into_iter().collect();
    batches.stable_sort_by_key(|batch| batch.first);
    let (mut merged, mut overlapping): (Vec<StateBatch>, Vec<StateBatch>) = (Vec::new(), Vec::new());
    let mut remaining = batches.into_iter().peekable();
    for pair in edges.windows(2) {
        let (first, last) = (pair[0], pair[1] - 1);
        overlapping.retain(|batch| batch.last >= first);
        overlapping.extend(std::iter::from_fn(|| remaining.next_if(|batch| batch.first <= first)));
        let Some(latest) = overlapping.iter().max_by_key(|batch| (batch.deliveries, batch.delivery_state)) else {
            continue;
        };
        match merged.last_mut() {
            Some(before)
                if before.last + 1 == first
                    && (before.deliveries, before.delivery_state) == (latest.deliveries, latest.delivery_state) =>
            {
                before.last = last;
            }
            _ => merged.push(StateBatch { first, last, ..*latest }),
        }
    }
    merged
}

#[cfg(test)]
mod tests {
    use super::*;

    fn batch(first: i64, last: i64, delivery_state: DeliveryState, deliveries: i16) -> StateBatch {
        StateBatch { first, last, delivery_state, deliveries }
    }

    #[test]
    fn overlapping_state_batches_are_combined() {
        use DeliveryState::{Acknowledged, Archived, Available};
        let known = [batch(0, 9, Available, 1), batch(10, 19, Acknowledged, 1)];
        let new = [batch(5, 12, Available, 2), batch(20, 24, Acknowledged, 1)];
        let expected = [batch(3, 4, Available, 1), batch(5, 12, Available, 2), batch(13, 24, Acknowledged, 1)];
        assert_eq!(combine(&known, &new, 3), expected);
        assert_eq!(combine(&[batch(0, 4, Available, 5)], &[batch(2, 2, Archived, 5)], UNKNOWN).len(), 3);
        assert_eq!(combine(&known, &[], 100), []);
    }
}
