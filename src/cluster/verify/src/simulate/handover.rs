//! Injects a fault that random timing almost never produces. A copier (a consume-transform-produce client) is paused between
//! `TxnOffsetCommit` and `EndTxn`, until the group reassigns its partitions. The new owner must wait for the pending offsets
//! (KIP-447), or it copies the record again.

use super::{
    faults::signal_client,
    harness::Harness,
    inspect::{self, OFFSETS},
    replicas::{self, TransactionOutcome},
    violation::Violation,
};
use ottla_lab::{Lab, load::LoadCopier};
use ottla_world::Pid;

/// How long to wait for a copier to send its offsets.
const COMMIT_LIMIT_MS: u64 = 3000;
/// The duration of the pause. It exceeds the copiers' session timeouts, but not their longest `transaction.timeout.ms`.
const PAUSE_MS: u64 = 4500;

fn copiers(lab: &Lab) -> impl Iterator<Item = (Pid, &LoadCopier)> {
    lab.world().processes().filter_map(|info| Some((info.pid, lab.world().process(info.pid)?)))
}

/// Whether the run has a second copier to take over, and no earlier fault may have left a transaction hanging.
pub(super) fn is_possible(harness: &Harness<'_>) -> bool {
    copiers(&harness.lab).count() > 1 && !harness.watch.may_hang()
}

/// Waits up to [`COMMIT_LIMIT_MS`] for pending offsets in `__consumer_offsets`, and then pauses a copier that is in a
/// transaction for [`PAUSE_MS`].
pub(super) fn pause_next_commit(harness: &mut Harness<'_>) -> Result<(), Violation> {
    let limit = harness.lab.now().plus_millis(COMMIT_LIMIT_MS);
    while harness.step(limit)? {
        let busy = copiers(&harness.lab).find(|(_, copier)| !copier.is_idle());
        if let Some((pid, _)) = busy.filter(|_| has_pending_offsets(&harness.lab)) {
            harness.apply(signal_client("STOP", pid.0))?;
            harness.advance(harness.lab.now().plus_millis(PAUSE_MS))?;
            return harness.apply(signal_client("CONT", pid.0));
        }
    }
    Ok(())
}

/// Whether `__consumer_offsets` has an open transaction. Unreadable logs are skipped; the final checks report them.
fn has_pending_offsets(lab: &Lab) -> bool {
    let Some(topic) = inspect::metadata(lab).and_then(|image| image.topic(OFFSETS)) else { return false };
    let logs =
        topic.partitions.iter().flat_map(|(index, state)| replicas::records(lab, state.leader, (OFFSETS, *index)));
    logs.flatten().any(|entry| entry.txn_outcome == TransactionOutcome::Open)
}
