//! Runs of consecutive in-flight records with the same state and delivery count.

use crate::share::state::DeliveryState;
use ottla_world::Time;
use std::sync::Arc;

/// The member that holds a record, and when its lock expires.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AcquisitionLock {
    pub(crate) member: Arc<str>,
    pub(crate) until: Time,
}

/// A record's delivery state (`RecordState`, and `InFlightState` with its transitions).
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RecordState {
    Available,
    Acquired(AcquisitionLock),
    /// A transition that is waiting for the share coordinator's write.
    Changing {
        to: DeliveryState,
        lock: AcquisitionLock,
        write: u64,
    },
    Acknowledged,
    Archived,
}

impl From<DeliveryState> for RecordState {
    fn from(delivery_state: DeliveryState) -> RecordState {
        match delivery_state {
            DeliveryState::Available => RecordState::Available,
            DeliveryState::Acknowledged => RecordState::Acknowledged,
            DeliveryState::Archived => RecordState::Archived,
        }
    }
}

/// Consecutive records with the same state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Run {
    pub(crate) last: i64,
    /// The delivery count.
    pub(crate) deliveries: i16,
    pub(crate) state: RecordState,
    /// The offset range of the batch in which the records were first acquired (`InFlightBatch`).
    pub(crate) batch: (i64, i64),
}

impl Run {
    /// The current or pending delivery state, or `None` while acquired.
    pub(crate) fn delivery_state(&self) -> Option<DeliveryState> {
        match self.state {
            RecordState::Available => Some(DeliveryState::Available),
            RecordState::Acquired(_) => None,
            RecordState::Changing { to, .. } => Some(to),
            RecordState::Acknowledged => Some(DeliveryState::Acknowledged),
            RecordState::Archived => Some(DeliveryState::Archived),
        }
    }

    /// Whether the records are acknowledged or archived.
    pub(super) fn is_final(&self) -> bool {
        matches!(self.state, RecordState::Acknowledged | RecordState::Archived)
    }

    pub(super) fn can_merge_with(&self, first: i64, next: &Run) -> bool {
        self.last + 1 == first
            && (&self.state, self.deliveries, self.batch) == (&next.state, next.deliveries, next.batch)
    }

    /// The state after a release: archived at the delivery limit, otherwise available.
    pub(super) fn state_after_release(&self, limit: i16) -> DeliveryState {
        if self.deliveries >= limit { DeliveryState::Archived } else { DeliveryState::Available }
    }
}
