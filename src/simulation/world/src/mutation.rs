//! Deliberate bugs that check whether the simulator detects broken guarantees.
//!
//! Without the cargo feature `mutations`, the checks compile to `false`, so the site never contains these bugs.

/// A deliberate bug. Each one breaks a Kafka guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mutation {
    /// A leader's high watermark does not wait for the slowest in-sync follower.
    HighWatermarkIgnoresSlowest,
    /// A follower does not truncate when the leader reports a diverging epoch.
    FollowerKeepsDivergence,
    /// A follower truncates to its own high watermark on every leader change, as before KIP-101.
    TruncatesToHighWatermark,
    /// `acks=all` is answered once the leader has appended.
    AcksAllAfterLeaderAppend,
    /// A leader removes a lagging follower from the ISR without asking the controller.
    ShrinkWithoutController,
    /// A follower joins the ISR before it has caught up.
    ExpandsBeforeCaughtUp,
    /// The leader epoch is not bumped when the leader changes.
    LeaderEpochStands,
    /// The controller accepts ISR changes from former leaders and with stale partition epochs.
    StaleLeaderAltersIsr,
    /// The controller elects any live replica although unclean elections are off.
    UncleanWithoutPermission,
    /// A broker that crashed stays in ISR and ELR when it registers again.
    UncleanShutdownForgiven,
    /// Replicas stay in the ELR although the ISR commits records without them.
    ElrIgnoresMinIsr,
    /// A leader's high watermark moves although its ISR is smaller than `min.insync.replicas`.
    HighWatermarkIgnoresMinIsr,
    /// Consumers can read up to the log end offset.
    ReadsAboveHighWatermark,
    /// A leader does not compare a follower's last epoch with its own log.
    FetchIgnoresLeaderEpoch,
    /// A controller votes for every candidate of an epoch.
    VotesTwice,
    /// A controller votes for candidates whose log is behind its own.
    VotesForShorterLog,
    /// The active controller commits records without a majority.
    CommitsWithoutMajority,
    /// A controller acknowledges metadata that is not on its disk yet.
    NoFlushBeforeFetch,
    /// A controller sends its vote before flushing it.
    NoFlushBeforeVote,
    /// Log recovery skips CRC checks and keeps a corrupt tail.
    RecoverySkipsCrc,
    /// A leader appends whatever sequence number an idempotent producer sends.
    SequenceUnchecked,
    /// Followers do not update producer state from replicated batches.
    FollowersForgetProducers,
    /// `read_committed` consumers read up to the high watermark instead of the last stable offset.
    StableOffsetIgnored,
    /// Fetch responses omit the aborted transactions.
    AbortedNotListed,
    /// A leader accepts transactional records without adding the partition to the transaction.
    PartitionsNotAdded,
    /// InitProducerId does not abort the previous producer's open transaction.
    OpenTransactionStays,
    /// InitProducerId does not bump the producer epoch.
    ProducerEpochStands,
    /// Transactions never time out.
    TransactionsNeverTimeOut,
    /// A new coordinator aborts a transaction that its predecessor had prepared to commit.
    DecisionForgotten,
    /// Only one partition of a transaction gets a marker.
    OneMarker,
    /// A group accepts offset commits from earlier generations.
    GenerationUnchecked,
    /// A rebalance does not begin a new generation.
    GenerationStands,
    /// Members that stop sending heartbeats keep their partitions.
    SessionsNeverEnd,
    /// Members send no heartbeats while the application processes records.
    SilentAtWork,
    /// A new coordinator loads groups but not their committed offsets.
    OffsetsNotLoaded,
    /// Offsets committed in a transaction take effect even if it aborts.
    OffsetsIgnoreAbort,
    /// A partition's new owner does not wait for pending transactional offsets.
    PendingOffsetsIgnored,
}

/// All mutations, with their names on the simulator's command line.
pub const MUTATIONS: [(&str, Mutation); 37] = [
    ("hw-ignores-slowest", Mutation::HighWatermarkIgnoresSlowest),
    ("follower-keeps-divergence", Mutation::FollowerKeepsDivergence),
    ("truncates-to-hw", Mutation::TruncatesToHighWatermark),
    ("acks-all-after-leader-append", Mutation::AcksAllAfterLeaderAppend),
    ("shrink-without-controller", Mutation::ShrinkWithoutController),
    ("expands-before-caught-up", Mutation::ExpandsBeforeCaughtUp),
    ("leader-epoch-stands", Mutation::LeaderEpochStands),
    ("stale-leader-alters-isr", Mutation::StaleLeaderAltersIsr),
    ("unclean-without-permission", Mutation::UncleanWithoutPermission),
    ("unclean-shutdown-forgiven", Mutation::UncleanShutdownForgiven),
    ("elr-ignores-min-isr", Mutation::ElrIgnoresMinIsr),
    ("hw-ignores-min-isr", Mutation::HighWatermarkIgnoresMinIsr),
    ("reads-above-hw", Mutation::ReadsAboveHighWatermark),
    ("fetch-ignores-leader-epoch", Mutation::FetchIgnoresLeaderEpoch),
    ("votes-twice", Mutation::VotesTwice),
    ("votes-for-shorter-log", Mutation::VotesForShorterLog),
    ("commits-without-majority", Mutation::CommitsWithoutMajority),
    ("no-flush-before-fetch", Mutation::NoFlushBeforeFetch),
    ("no-flush-before-vote", Mutation::NoFlushBeforeVote),
    ("recovery-skips-crc", Mutation::RecoverySkipsCrc),
    ("sequence-unchecked", Mutation::SequenceUnchecked),
    ("followers-forget-producers", Mutation::FollowersForgetProducers),
    ("stable-offset-ignored", Mutation::StableOffsetIgnored),
    ("aborted-not-listed", Mutation::AbortedNotListed),
    ("partitions-not-added", Mutation::PartitionsNotAdded),
    ("open-transaction-stays", Mutation::OpenTransactionStays),
    ("producer-epoch-stands", Mutation::ProducerEpochStands),
    ("transactions-never-time-out", Mutation::TransactionsNeverTimeOut),
    ("decision-forgotten", Mutation::DecisionForgotten),
    ("one-marker", Mutation::OneMarker),
    ("generation-unchecked", Mutation::GenerationUnchecked),
    ("generation-stands", Mutation::GenerationStands),
    ("sessions-never-end", Mutation::SessionsNeverEnd),
    ("silent-at-work", Mutation::SilentAtWork),
    ("offsets-not-loaded", Mutation::OffsetsNotLoaded),
    ("offsets-ignore-abort", Mutation::OffsetsIgnoreAbort),
    ("pending-offsets-ignored", Mutation::PendingOffsetsIgnored),
];

#[cfg(feature = "mutations")]
thread_local! {
    static ACTIVE: std::cell::Cell<Option<Mutation>> = const { std::cell::Cell::new(None) };
}

/// Whether `mutation` is active on this thread.
#[cfg(feature = "mutations")]
#[inline]
pub fn is(mutation: Mutation) -> bool {
    ACTIVE.get() == Some(mutation)
}

/// Always false, because the `mutations` feature is disabled.
#[cfg(not(feature = "mutations"))]
#[inline(always)]
pub const fn is(_mutation: Mutation) -> bool {
    false
}

/// Sets or clears this thread's active mutation.
#[cfg(feature = "mutations")]
pub fn set(mutation: Option<Mutation>) {
    ACTIVE.set(mutation);
}

#[cfg(all(test, feature = "mutations"))]
mod tests {
    use super::*;

    #[test]
    fn only_one_mutation_is_active() {
        set(Some(Mutation::VotesTwice));
        assert!(is(Mutation::VotesTwice) && !is(Mutation::SequenceUnchecked));
        set(None);
        assert!(MUTATIONS.iter().all(|(_, mutation)| !is(*mutation)));
    }
}
