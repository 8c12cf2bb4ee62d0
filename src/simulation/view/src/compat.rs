//! Deprecated names, for code that was written against earlier releases.
#![allow(deprecated)]

/// The former name of [`AssignmentSpanRow`](crate::AssignmentSpanRow).
#[deprecated(note = "renamed to `AssignmentSpanRow`")]
pub type HoldRow = crate::AssignmentSpanRow;

/// The former name of [`BranchDifference`](crate::BranchDifference).
#[deprecated(note = "renamed to `BranchDifference`")]
pub type Unlike = crate::BranchDifference;

/// The former name of [`Branch`](crate::Branch).
#[deprecated(note = "renamed to `Branch`")]
pub type OtherRun = crate::Branch;

/// The former name of [`ChangeKind`](crate::ChangeKind).
#[deprecated(note = "renamed to `ChangeKind`")]
pub type Changed = crate::ChangeKind;

/// The former name of [`ClientEvent`](crate::ClientEvent).
#[deprecated(note = "renamed to `ClientEvent`")]
pub type Deed = crate::ClientEvent;

/// The former name of [`ClusterState`](crate::ClusterState).
#[deprecated(note = "renamed to `ClusterState`")]
pub use crate::ClusterState as Seen;

/// The former name of [`Completions`](crate::Completions).
#[deprecated(note = "renamed to `Completions`")]
pub type Offers = crate::Completions;

/// The former name of [`EditRequest`](crate::EditRequest).
#[deprecated(note = "renamed to `EditRequest`")]
pub type Editing = crate::EditRequest;

/// The former name of [`EventKind`](crate::EventKind).
#[deprecated(note = "renamed to `EventKind`")]
pub type Happened = crate::EventKind;

/// The former name of [`Explanation`](crate::Explanation).
#[deprecated(note = "renamed to `Explanation`")]
pub type Why = crate::Explanation;

/// The former name of [`InFlightFrame`](crate::InFlightFrame).
#[deprecated(note = "renamed to `InFlightFrame`")]
pub type Flight = crate::InFlightFrame;

/// The former name of [`LeaderChange`](crate::messages::LeaderChange).
#[deprecated(note = "renamed to `LeaderChange`")]
pub type OtherLeader = crate::messages::LeaderChange;

/// The former name of [`LinkRefusal`](crate::messages::LinkRefusal).
#[deprecated(note = "renamed to `LinkRefusal`")]
pub type NoLink = crate::messages::LinkRefusal;

/// The former name of [`MAX_CELLS`](crate::MAX_CELLS).
#[deprecated(note = "renamed to `MAX_CELLS`")]
pub const MOST_CELLS: usize = crate::MAX_CELLS;

/// The former name of [`MAX_STRIPS`](crate::MAX_STRIPS).
#[deprecated(note = "renamed to `MAX_STRIPS`")]
pub const MOST_STRIPS: usize = crate::MAX_STRIPS;

/// The former name of [`MissedDeadline`](crate::MissedDeadline).
#[deprecated(note = "renamed to `MissedDeadline`")]
pub type Missed = crate::MissedDeadline;

/// The former name of [`OffsetHistory`](crate::OffsetHistory).
#[deprecated(note = "renamed to `OffsetHistory`")]
pub type OffsetsPast = crate::OffsetHistory;

/// The former name of [`OrderLedgerCard`](crate::OrderLedgerCard).
#[deprecated(note = "renamed to `OrderLedgerCard`")]
pub type BookCard = crate::OrderLedgerCard;

/// The former name of [`OrderLedgerRow`](crate::OrderLedgerRow).
#[deprecated(note = "renamed to `OrderLedgerRow`")]
pub type BookRow = crate::OrderLedgerRow;

/// The former name of [`PauseReason`](crate::messages::PauseReason).
#[deprecated(note = "renamed to `PauseReason`")]
pub type WaitsFor = crate::messages::PauseReason;

/// The former name of [`PredictionKind`](crate::PredictionKind).
#[deprecated(note = "renamed to `PredictionKind`")]
pub type Guess = crate::PredictionKind;

/// The former name of [`ProducerHistory`](crate::ProducerHistory).
#[deprecated(note = "renamed to `ProducerHistory`")]
pub type WriterPast = crate::ProducerHistory;

/// The former name of [`ProducerPartitionRow`](crate::ProducerPartitionRow).
#[deprecated(note = "renamed to `ProducerPartitionRow`")]
pub type WritingRow = crate::ProducerPartitionRow;

/// The former name of [`RewindPosition`](crate::RewindPosition).
#[deprecated(note = "renamed to `RewindPosition`")]
pub type Visit = crate::RewindPosition;

/// The former name of [`RunOutcome`](crate::RunOutcome).
#[deprecated(note = "renamed to `RunOutcome`")]
pub type Bill = crate::RunOutcome;

/// The former name of [`SavedLab`](crate::messages::SavedLab).
#[deprecated(note = "renamed to `SavedLab`")]
pub type KeptLab = crate::messages::SavedLab;

/// The former name of [`ShareAcknowledgement`](crate::ShareAcknowledgement).
#[deprecated(note = "renamed to `ShareAcknowledgement`")]
pub type SharedVerdict = crate::ShareAcknowledgement;

/// The former name of [`ShareDeliveryRow`](crate::ShareDeliveryRow).
#[deprecated(note = "renamed to `ShareDeliveryRow`")]
pub type DealtRow = crate::ShareDeliveryRow;

/// The former name of [`ShareDeliveryState`](crate::ShareDeliveryState).
#[deprecated(note = "renamed to `ShareDeliveryState`")]
pub type SharedState = crate::ShareDeliveryState;

/// The former name of [`SharePartitionRow`](crate::SharePartitionRow).
#[deprecated(note = "renamed to `SharePartitionRow`")]
pub type SharedPartition = crate::SharePartitionRow;

/// The former name of [`ShareRecordRange`](crate::ShareRecordRange).
#[deprecated(note = "renamed to `ShareRecordRange`")]
pub type SharedRun = crate::ShareRecordRange;

/// The former name of [`Symptom`](crate::Symptom).
#[deprecated(note = "renamed to `Symptom`")]
pub type Trouble = crate::Symptom;

/// The former name of [`TimelineEntry`](crate::TimelineEntry).
#[deprecated(note = "renamed to `TimelineEntry`")]
pub type Moment = crate::TimelineEntry;

/// The former name of [`TimelineEvent`](crate::TimelineEvent).
#[deprecated(note = "renamed to `TimelineEvent`")]
pub type Told = crate::TimelineEvent;

/// The former name of [`TransactionOutcome`](crate::TransactionOutcome).
#[deprecated(note = "renamed to `TransactionOutcome`")]
pub type Fate = crate::TransactionOutcome;

impl crate::FaultKind {
    /// The former name of [`FaultKind::is_link_fault`](crate::FaultKind::is_link_fault()).
    #[deprecated(note = "renamed to `FaultKind::is_link_fault`")]
    pub fn is_of_link(self) -> bool {
        self.is_link_fault()
    }
}
