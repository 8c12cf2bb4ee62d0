//! Deprecated aliases for public items that were renamed.

/// The former name of [`AssignmentSpan`](crate::AssignmentSpan).
#[deprecated(note = "renamed to `AssignmentSpan`")]
pub type Hold = crate::AssignmentSpan;

/// The former name of [`BoundedLog`](crate::BoundedLog).
#[deprecated(note = "renamed to `BoundedLog`")]
pub type Remembered<T> = crate::BoundedLog<T>;

/// The former name of [`ClientHistory`](crate::ClientHistory).
#[deprecated(note = "renamed to `ClientHistory`")]
pub type Dealings = crate::ClientHistory;

/// The former name of [`EmptyFetch`](crate::EmptyFetch).
#[deprecated(note = "renamed to `EmptyFetch`")]
pub type Waited = crate::EmptyFetch;

/// The former name of [`FailoverBatch`](crate::FailoverBatch).
#[deprecated(note = "renamed to `FailoverBatch`")]
pub type HandedOver = crate::FailoverBatch;

/// The former name of [`FaultCommand`](crate::FaultCommand).
#[deprecated(note = "renamed to `FaultCommand`")]
pub type FaultOrder = crate::FaultCommand;

/// The former name of [`FaultTarget`](crate::FaultTarget).
#[deprecated(note = "renamed to `FaultTarget`")]
pub type Whom = crate::FaultTarget;

/// The former name of [`FetchStats`](crate::FetchStats).
#[deprecated(note = "renamed to `FetchStats`")]
pub type Fetching = crate::FetchStats;

/// The former name of [`LastDelivery`](crate::LastDelivery).
#[deprecated(note = "renamed to `LastDelivery`")]
pub type Dealt = crate::LastDelivery;

/// The former name of [`LoggedDiagnostic`](crate::LoggedDiagnostic).
#[deprecated(note = "renamed to `LoggedDiagnostic`")]
pub type Complaint = crate::LoggedDiagnostic;

/// The former name of [`MAX_EXPORTED_BYTES`](crate::MAX_EXPORTED_BYTES).
#[deprecated(note = "renamed to `MAX_EXPORTED_BYTES`")]
pub const MOST_EXPORTED_BYTES: usize = crate::MAX_EXPORTED_BYTES;

/// The former name of [`MemberEvent`](crate::MemberEvent).
#[deprecated(note = "renamed to `MemberEvent`")]
pub type MemberDeed = crate::MemberEvent;

/// The former name of [`ObservedRecord`](crate::ObservedRecord).
#[deprecated(note = "renamed to `ObservedRecord`")]
pub type RecordSeen = crate::ObservedRecord;

/// The former name of [`RecordHistory`](crate::RecordHistory).
#[deprecated(note = "renamed to `RecordHistory`")]
pub type Story = crate::RecordHistory;

/// The former name of [`SegmentDeletionReason`](crate::SegmentDeletionReason).
#[deprecated(note = "renamed to `SegmentDeletionReason`")]
pub type RetiredBy = crate::SegmentDeletionReason;

/// The former name of [`SegmentDeletion`](crate::SegmentDeletion).
#[deprecated(note = "renamed to `SegmentDeletion`")]
pub type Retired = crate::SegmentDeletion;

/// The former name of [`ShareHistory`](crate::ShareHistory).
#[deprecated(note = "renamed to `ShareHistory`")]
pub type Sharing = crate::ShareHistory;

/// The former name of [`TimestampLookup`](crate::TimestampLookup).
#[deprecated(note = "renamed to `TimestampLookup`")]
pub type TimeAsked = crate::TimestampLookup;

/// The former name of [`TopicCreation`](crate::TopicCreation).
#[deprecated(note = "renamed to `TopicCreation`")]
pub type Creation = crate::TopicCreation;

impl crate::Activity {
    /// The former name of [`Activity::client_history`](crate::Activity::client_history()).
    #[deprecated(note = "renamed to `Activity::client_history`")]
    pub fn dealings(&self) -> &crate::ClientHistory {
        self.client_history()
    }
}

impl crate::Lab {
    /// The former name of [`Lab::symptoms`](crate::Lab::symptoms()).
    #[deprecated(note = "renamed to `Lab::symptoms`")]
    pub fn troubles(&self) -> Vec<ottla_view::Symptom> {
        self.symptoms()
    }
}

impl crate::LabConfig {
    /// The former name of [`LabConfig::for_version`](crate::LabConfig::for_version()).
    #[deprecated(note = "renamed to `LabConfig::for_version`")]
    pub fn of(version: ottla_wire::KafkaVersion) -> crate::LabConfig {
        Self::for_version(version)
    }
}

impl crate::Members {
    /// The former name of [`Members::get`](crate::Members::get()).
    #[deprecated(note = "renamed to `Members::get`")]
    pub fn of(&self, pid: ottla_world::Pid) -> Option<&crate::Member> {
        self.get(pid)
    }
}
