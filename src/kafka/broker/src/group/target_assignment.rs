//! The target assignment of a consumer, share or streams group.

use super::partitions::Partitions;
use ottla_collections::OrderedMap;

/// The partitions or tasks that each member should have.
#[derive(Clone, Debug)]
pub(crate) struct TargetAssignment<T = Partitions> {
    /// The group epoch for which the assignment was computed.
    pub(crate) epoch: i32,
    /// The wall-clock time at which the assignment was computed, or 0 if unknown.
    computed_at_ms: i64,
    pub(crate) members: OrderedMap<String, T>,
}

impl<T> Default for TargetAssignment<T> {
    fn default() -> Self {
        TargetAssignment { epoch: 1, computed_at_ms: 0, members: OrderedMap::new() }
    }
}

impl<T> TargetAssignment<T> {
    /// Applies the record with the epoch and the timestamp, or its tombstone.
    pub(super) fn replay_epoch(&mut self, value: Option<(i32, i64)>) {
        (self.epoch, self.computed_at_ms) = value.unwrap_or((-1, 0));
    }

    /// Applies a member's record, or its tombstone.
    pub(super) fn replay_member(&mut self, id: String, assignment: Option<T>) {
        match assignment {
            Some(assignment) => self.members.insert(id, assignment),
            None => self.members.remove(&id),
        };
    }

    /// Whether a new assignment is due: this one is behind the group epoch, and the assignment interval has passed.
    pub(super) fn is_due(&self, group_epoch: i32, interval_ms: i32, wall_ms: i64) -> bool {
        let is_recent =
            self.computed_at_ms != 0 && wall_ms < self.computed_at_ms.saturating_add(i64::from(interval_ms));
        self.epoch < group_epoch && (interval_ms == 0 || !is_recent)
    }
}
