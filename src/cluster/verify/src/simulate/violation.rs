//! Violations of Kafka's guarantees. Each variant names a guarantee and holds the evidence.

use thiserror::Error;

/// A broken guarantee.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub(crate) enum Violation {
    #[error("a committed record is lost: {0}")]
    Lost(String),
    #[error("an acknowledged record is not committed: {0}")]
    AckedUncommitted(String),
    #[error("a member of ISR or ELR lacks committed records: {0}")]
    IsrBehind(String),
    #[error("replicas differ within a leader epoch: {0}")]
    LogMatching(String),
    #[error("records of one producer are reordered or duplicated in a partition: {0}")]
    Order(String),
    #[error("the log has a record that no producer sent: {0}")]
    PhantomRecord(String),
    #[error("a consumer read above the high watermark: {0}")]
    ReadUncommitted(String),
    #[error("a consumer skipped records: {0}")]
    Skipped(String),
    #[error("a transaction is partly visible or has the wrong outcome: {0}")]
    Transaction(String),
    #[error("a record was not processed exactly once: {0}")]
    ExactlyOnce(String),
    #[error("a partition has two owners in one generation: {0}")]
    Owners(String),
    #[error("a healthy member was removed from its group: {0}")]
    MemberEvicted(String),
    #[error("a committed offset decreased: {0}")]
    Offsets(String),
    #[error("a high watermark decreased: {0}")]
    HighWatermark(String),
    #[error("two leaders of one epoch: {0}")]
    TwoLeaders(String),
    #[error("committed metadata differs: {0}")]
    Metadata(String),
    #[error("the metadata quorum relies on data that is not flushed: {0}")]
    Unflushed(String),
    #[error("replicas did not converge: {0}")]
    Replicas(String),
    #[error("a log can't be read: {0}")]
    Unreadable(String),
    #[error("a client failed unexpectedly: {0}")]
    Client(String),
    #[error("no progress: {0}")]
    Liveness(String),
    #[error("the engine panicked: {0}")]
    Panic(String),
}

impl Violation {
    /// The guarantee's name, used in reports and to compare the failures of two runs.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Violation::Lost(_) => "record durability",
            Violation::AckedUncommitted(_) => "acknowledged is committed",
            Violation::IsrBehind(_) => "ISR and ELR completeness",
            Violation::LogMatching(_) => "log matching",
            Violation::Order(_) => "ordering and idempotence",
            Violation::PhantomRecord(_) => "no invented record",
            Violation::ReadUncommitted(_) => "no read above the high watermark",
            Violation::Skipped(_) => "every record read",
            Violation::Transaction(_) => "transaction atomicity",
            Violation::ExactlyOnce(_) => "processed exactly once",
            Violation::Owners(_) => "one owner per generation",
            Violation::MemberEvicted(_) => "stable group membership",
            Violation::Offsets(_) => "offset durability",
            Violation::HighWatermark(_) => "monotonic high watermark",
            Violation::TwoLeaders(_) => "one leader per epoch",
            Violation::Metadata(_) => "metadata agreement",
            Violation::Unflushed(_) => "metadata durability",
            Violation::Replicas(_) => "replicas converge",
            Violation::Unreadable(_) => "logs can be read",
            Violation::Client(_) => "no unexpected client error",
            Violation::Liveness(_) => "progress",
            Violation::Panic(_) => "engine assertions",
        }
    }
}
