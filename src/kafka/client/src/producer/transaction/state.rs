//! The states and valid transitions of a transactional producer (Kafka's `TransactionManager.State`).

/// The state of a transactional producer, named as in Kafka.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TransactionState {
    /// `init_transactions` has not been called yet.
    Uninitialized,
    /// The producer is waiting for a producer ID or an epoch bump.
    Initializing,
    /// A transaction can begin.
    Ready,
    /// Records can be sent.
    InTransaction,
    /// A commit is in progress. EndTxn is sent once all batches have completed.
    CommittingTransaction,
    /// An abort is in progress.
    AbortingTransaction,
    /// The transaction can only be aborted.
    AbortableError,
    /// The producer can only be closed.
    FatalError,
}

use TransactionState::*;

impl TransactionState {
    /// The name of Kafka's enum constant, such as `IN_TRANSACTION`.
    pub const fn name(self) -> &'static str {
        match self {
            Uninitialized => "UNINITIALIZED",
            Initializing => "INITIALIZING",
            Ready => "READY",
            InTransaction => "IN_TRANSACTION",
            CommittingTransaction => "COMMITTING_TRANSACTION",
            AbortingTransaction => "ABORTING_TRANSACTION",
            AbortableError => "ABORTABLE_ERROR",
            FatalError => "FATAL_ERROR",
        }
    }

    /// Whether the transition to `target` is valid.
    pub(super) fn can_transition_to(self, target: TransactionState) -> bool {
        match target {
            Uninitialized => matches!(self, Ready | AbortableError),
            Initializing => matches!(self, Uninitialized | CommittingTransaction | AbortingTransaction),
            Ready => matches!(self, Initializing | CommittingTransaction | AbortingTransaction),
            InTransaction => self == Ready,
            CommittingTransaction => self == InTransaction,
            AbortingTransaction => matches!(self, InTransaction | AbortableError),
            AbortableError => matches!(self, InTransaction | CommittingTransaction | AbortableError | Initializing),
            FatalError => true,
        }
    }
}
