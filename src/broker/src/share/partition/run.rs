//! Records in flight that stand side by side and have the same fate. Serves the share partition.

use crate::share::state::DeliveryState;
use ottla_world::Time;
use std::sync::Arc;

/// Who has a record, and until when nobody else gets it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AcquisitionLock {
    pub(crate) member: Arc<str>,
    pub(crate) until: Time,
}

/// What is with a record (`RecordState`, and `InFlightState` with its transitions).
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RecordState {
    Available,
    Acquired(AcquisitionLock),
    /// Its member said what is to become of it; the share coordinator has not confirmed it yet.
    Changing {
        to: DeliveryState,
        hold: AcquisitionLock,
        write: u64,
    },
    Acknowledged,
    Archived,
}

impl From<DeliveryState> for RecordState {
    fn from(fate: DeliveryState) -> RecordState {
        match fate {
            DeliveryState::Available => RecordState::Available,
            DeliveryState::Acknowledged => RecordState::Acknowledged,
            DeliveryState::Archived => RecordState::Archived,
        }
    }
}

/// Records with the same fate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Run {
    pub(crate) last: i64,
    /// How often they were handed out.
    pub(crate) deliveries: i16,
    pub(crate) state: RecordState,
    /// First and last record of those that were first handed out together (`InFlightBatch`).
    pub(crate) batch: (i64, i64),
}

impl Run {
    /// What became of the records, or will if the share coordinator confirms it; nothing while somebody has them.
    pub(crate) fn fate(&self) -> Option<DeliveryState> {
        match self.state {
            RecordState::Available => Some(DeliveryState::Available),
            RecordState::Acquired(_) => None,
            RecordState::Changing { to, .. } => Some(to),
            RecordState::Acknowledged => Some(DeliveryState::Acknowledged),
            RecordState::Archived => Some(DeliveryState::Archived),
        }
    }

    /// Whether nobody will get the records any more.
    pub(super) fn is_final(&self) -> bool {
        matches!(self.state, RecordState::Acknowledged | RecordState::Archived)
    }

    pub(super) fn goes_on_with(&self, first: i64, next: &Run) -> bool {
        self.last + 1 == first
            && (&self.state, self.deliveries, self.batch) == (&next.state, next.deliveries, next.batch)
    }

    /// What becomes of records that come back: they are given up after so many deliveries.
    pub(super) fn fate_of_returned(&self, limit: i16) -> DeliveryState {
        if self.deliveries >= limit { DeliveryState::Archived } else { DeliveryState::Available }
    }
}
