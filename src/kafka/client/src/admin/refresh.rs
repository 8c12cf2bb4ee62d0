//! Schedules the admin client's metadata refreshes (Kafka's `AdminMetadataManager`). Only one refresh runs at a time.

use crate::JavaError;
use ottla_world::Time;

/// The metadata refresh state.
#[derive(Clone, Debug, Default)]
pub(super) struct Refresh {
    /// Whether to refresh as soon as the backoff allows.
    pub(super) update_requested: bool,
    /// Whether a refresh is in progress.
    pub(super) pending: bool,
    /// When the current metadata expires.
    pub(super) expires: Time,
    /// The earliest time for the next attempt.
    pub(super) retry_at: Time,
    /// The fatal error that prevents fetching metadata, if any.
    pub(super) fatal: Option<JavaError>,
}

impl Refresh {
    /// The time of the next refresh.
    pub(super) fn next_at(&self) -> Time {
        let due_at = if self.update_requested { Time::ZERO } else { self.expires };
        due_at.max(self.retry_at)
    }
}
