//! Decides when a run is over.
//!
//! A run that has done all its work ends almost at once. If work is missing, the run goes on for as long as a correct program
//! could need to finish it, so that a slow recovery is never reported as a loss.

/// The time after which nothing more is expected of a run that has done all its work.
const DONE_MS: u64 = 250;
/// The same if a late duplicate would be a violation, and in the run without faults, where an idle program must keep running.
const DONE_STRICT_MS: u64 = 1_500;
const DONE_BASELINE_MS: u64 = 3_000;
/// How long a program may hold on to records whose offsets it has already committed.
const CAUGHT_UP_MS: u64 = 6_000;
/// How long an idle consumer may take to commit. `auto.commit.interval.ms` is 5 s.
const IDLE_MS: u64 = 12_000;
/// Longer than the defaults of `socket.timeout.ms` and `transaction.timeout.ms`, plus the longest backoff.
const RETRYING_MS: u64 = 75_000;

/// What a run knows at one moment after its faults are healed and its input has arrived.
#[derive(Clone, Copy, Debug, Default)]
#[allow(clippy::struct_excessive_bools, reason = "independent observations")]
pub(super) struct Situation {
    pub(super) is_baseline: bool,
    /// Whether the test has long-running programs.
    pub(super) has_services: bool,
    /// Whether an effect that comes late could be a violation.
    pub(super) is_strict: bool,
    /// Whether every record has reached the place where it belongs, and the required offsets are committed.
    pub(super) is_complete: bool,
    /// Whether the groups have committed everything, so that no record will be delivered again.
    pub(super) is_caught_up: bool,
    /// Whether a program has not finished or does not poll, or a transaction is open.
    pub(super) is_waiting: bool,
    /// Whether a client may still be waiting for a timeout after a network or broker fault.
    pub(super) had_cluster_fault: bool,
}

impl Situation {
    /// For how long nothing must have happened for the run to be over, in milliseconds.
    pub(super) fn idle_timeout_ms(self) -> u64 {
        match self {
            Situation { is_waiting: true, .. } => RETRYING_MS,
            Situation { has_services: false, is_complete: true, .. } => DONE_MS,
            Situation { has_services: false, .. } => DONE_STRICT_MS,
            Situation { is_complete: true, is_strict: true, is_caught_up: false, .. } => IDLE_MS,
            Situation { is_complete: true, is_baseline: true, .. } => DONE_BASELINE_MS,
            Situation { is_complete: true, is_strict: true, .. } => DONE_STRICT_MS,
            Situation { is_complete: true, .. } => DONE_MS,
            Situation { is_caught_up: true, .. } => CAUGHT_UP_MS,
            Situation { had_cluster_fault: true, .. } => RETRYING_MS,
            Situation { .. } => IDLE_MS,
        }
    }
}
