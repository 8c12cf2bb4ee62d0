//! Releases acquired records and completes state writes. A released record that has reached the delivery limit is archived.

use super::{DeliveryLimits, RecordState, SharePartition};
use crate::share::state::StateBatch;
use ottla_world::Time;

impl SharePartition {
    /// Releases a departed member's records (`releaseAcquiredRecords`). Once the write succeeds, they become available, or are
    /// archived if they have reached the delivery limit.
    pub(crate) fn release(&mut self, member: &str, limits: &DeliveryLimits, write: u64) -> Vec<StateBatch> {
        let mut changed = Vec::new();
        for (first, run) in &mut self.runs {
            let delivery_state = run.state_after_release(limits.deliveries);
            if let RecordState::Acquired(lock) = &run.state
                && *lock.member == *member
            {
                changed.push(StateBatch { first: *first, last: run.last, delivery_state, deliveries: run.deliveries });
                run.state = RecordState::Changing { to: delivery_state, lock: lock.clone(), write };
            }
        }
        changed
    }

    /// Releases records whose locks have expired, without waiting for the share coordinator
    /// (`releaseAcquisitionLockOnTimeout`).
    pub(crate) fn expire(&mut self, now: Time, limits: &DeliveryLimits) -> Vec<StateBatch> {
        let mut changed = Vec::new();
        for (first, run) in &mut self.runs {
            if matches!(&run.state, RecordState::Acquired(lock) if lock.until <= now) {
                let delivery_state = run.state_after_release(limits.deliveries);
                changed.push(StateBatch { first: *first, last: run.last, delivery_state, deliveries: run.deliveries });
                run.state = delivery_state.into();
            }
        }
        self.join();
        changed
    }

    /// Completes a state write. If it failed, the member keeps the records unless its lock has expired.
    pub(crate) fn complete_write(&mut self, write: u64, succeeded: bool, now: Time, limits: &DeliveryLimits) {
        for run in self.runs.values_mut() {
            let returned = run.state_after_release(limits.deliveries);
            if let RecordState::Changing { to, lock, write: write_id } = &run.state
                && *write_id == write
            {
                run.state = match (succeeded, lock.until <= now) {
                    (true, _) => (*to).into(),
                    (false, true) => returned.into(),
                    (false, false) => RecordState::Acquired(lock.clone()),
                };
            }
        }
        self.advance();
        self.join();
    }

    /// Archives acquired records that belong to an aborted transaction (`filterAbortedTransactionalAcquiredRecords`).
    pub(crate) fn archive_aborted(&mut self, first: i64, last: i64) {
        for (_, run) in self.split_range(first, last) {
            if matches!(run.state, RecordState::Acquired(_)) {
                run.state = RecordState::Archived;
            }
        }
        self.join();
    }
}
