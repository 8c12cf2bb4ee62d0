//! What is kept of a share partition: where it starts, and which records behind that have which fate (KIP-932). Serves leaders
//! and share coordinators; invariant: batches of one state do not overlap and stand in the order of their offsets.

pub(crate) use crate::refusal::Refusal;

use crate::replica::TopicIdPartition;
use ottla_wire::java::uuid_text;
use std::collections::BTreeSet;

/// A partition as one share group sees it (`SharePartitionKey`).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ShareKey {
    pub(crate) group: String,
    pub(crate) place: TopicIdPartition,
}

impl ShareKey {
    pub(crate) fn new(group: &str, place: TopicIdPartition) -> ShareKey {
        ShareKey { group: group.to_owned(), place }
    }

    /// The text whose hash names the partition of `__share_group_state` (`asCoordinatorKey`).
    pub(crate) fn coordinator_key(&self) -> String {
        format!("{}:{}:{}", self.group, uuid_text(self.place.0), self.place.1)
    }
}

/// What became of records, as it is stored (`RecordState.id`). Who holds a record is not: after a failover it is available.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum DeliveryState {
    Available = 0,
    Acknowledged = 2,
    Archived = 4,
}

impl DeliveryState {
    pub(crate) fn of_id(id: i8) -> Option<DeliveryState> {
        [DeliveryState::Available, DeliveryState::Acknowledged, DeliveryState::Archived]
            .into_iter()
            .find(|fate| *fate as i8 == id)
    }

    /// Whether nobody will get the record any more.
    pub(crate) fn is_final(self) -> bool {
        self != DeliveryState::Available
    }
}

/// Records one after the other with the same fate (`PersisterStateBatch`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct StateBatch {
    pub(crate) first: i64,
    pub(crate) last: i64,
    pub(crate) fate: DeliveryState,
    pub(crate) deliveries: i16,
}

/// Nothing is known of where the group starts, or of how much is done.
pub(crate) const UNKNOWN: i64 = -1;

/// A share partition's state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ShareState {
    /// Rises when the state is begun anew.
    pub(crate) state_epoch: i32,
    pub(crate) leader_epoch: i32,
    /// -1 as long as nobody has read.
    pub(crate) start_offset: i64,
    /// Records from there on that are done with; -1 if that is not known.
    pub(crate) complete: i32,
    pub(crate) batches: Vec<StateBatch>,
}

impl Default for ShareState {
    fn default() -> ShareState {
        ShareState { state_epoch: 0, leader_epoch: 0, start_offset: UNKNOWN, complete: -1, batches: Vec::new() }
    }
}

/// Something asked of a share coordinator about one share partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StateOp {
    /// Begins the state, or begins it anew.
    Initialize {
        state_epoch: i32,
        start_offset: i64,
    },
    /// Reads it for the leader of this epoch.
    Read {
        leader_epoch: i32,
    },
    /// Takes over what changed.
    Write(ShareState),
    Delete,
    /// Reads it without the batches.
    Summary,
}

/// Joins what was known with what is new, from `start_offset` on. Where both speak of a record, the later state counts: that with
/// more deliveries, or the further one (`PersisterStateBatchCombiner`).
pub(crate) fn combine(known: &[StateBatch], new: &[StateBatch], start_offset: i64) -> Vec<StateBatch> {
    let mut all: Vec<StateBatch> = known.iter().chain(new).copied().collect();
    all.retain(|batch| batch.last >= start_offset && batch.first <= batch.last);
    all.iter_mut().for_each(|batch| batch.first = batch.first.max(start_offset));
    let edges: BTreeSet<i64> = all.iter().flat_map(|batch| [batch.first, batch.last.saturating_add(1)]).collect();
    let edges: Vec<i64> = edges.into_iter().collect();
    all.sort_by_key(|batch| batch.first);
    let (mut joined, mut here): (Vec<StateBatch>, Vec<StateBatch>) = (Vec::new(), Vec::new());
    let mut coming = all.into_iter().peekable();
    for pair in edges.windows(2) {
        let (first, last) = (pair[0], pair[1] - 1);
        here.retain(|batch| batch.last >= first);
        here.extend(std::iter::from_fn(|| coming.next_if(|batch| batch.first <= first)));
        let Some(latest) = here.iter().max_by_key(|batch| (batch.deliveries, batch.fate)) else { continue };
        match joined.last_mut() {
            Some(before)
                if before.last + 1 == first && (before.deliveries, before.fate) == (latest.deliveries, latest.fate) =>
            {
                before.last = last;
            }
            _ => joined.push(StateBatch { first, last, ..*latest }),
        }
    }
    joined
}

#[cfg(test)]
mod tests {
    use super::*;

    fn batch(first: i64, last: i64, fate: DeliveryState, deliveries: i16) -> StateBatch {
        StateBatch { first, last, fate, deliveries }
    }

    #[test]
    fn states_are_joined() {
        use DeliveryState::{Acknowledged, Archived, Available};
        let known = [batch(0, 9, Available, 1), batch(10, 19, Acknowledged, 1)];
        let new = [batch(5, 12, Available, 2), batch(20, 24, Acknowledged, 1)];
        let expected = [batch(3, 4, Available, 1), batch(5, 12, Available, 2), batch(13, 24, Acknowledged, 1)];
        assert_eq!(combine(&known, &new, 3), expected);
        assert_eq!(combine(&[batch(0, 4, Available, 5)], &[batch(2, 2, Archived, 5)], UNKNOWN).len(), 3);
        assert_eq!(combine(&known, &[], 100), []);
    }
}
