//! Deprecated aliases for public items that were renamed.

use std::collections::{BTreeMap, BTreeSet};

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
    /// The former name of [`Activity::share_history`](crate::Activity::share_history()).
    #[deprecated(note = "renamed to `Activity::share_history`")]
    pub fn sharing(&self) -> &crate::ShareHistory {
        self.share_history()
    }

    /// The former name of [`Activity::record_history`](crate::Activity::record_history()).
    #[deprecated(note = "renamed to `Activity::record_history`")]
    pub fn story(&self) -> &crate::RecordHistory {
        self.record_history()
    }

    /// The former name of [`Activity::client_history`](crate::Activity::client_history()).
    #[deprecated(note = "renamed to `Activity::client_history`")]
    pub fn dealings(&self) -> &crate::ClientHistory {
        self.client_history()
    }

    /// The former name of [`Activity::error_like_lines`](crate::Activity::error_like_lines()).
    #[deprecated(note = "renamed to `Activity::error_like_lines`")]
    pub fn complaints(&self) -> &[crate::LoggedDiagnostic] {
        self.error_like_lines()
    }
}

impl crate::Lab {
    /// The former name of [`Lab::is_zookeeper_port`](crate::Lab::is_zookeeper_port()).
    #[deprecated(note = "renamed to `Lab::is_zookeeper_port`")]
    pub fn takes_words_at(&self, port: u16) -> bool {
        self.is_zookeeper_port(port)
    }

    /// The former name of [`Lab::recreate`](crate::Lab::recreate()).
    ///
    /// # Errors
    /// As `Lab::recreate`.
    #[deprecated(note = "renamed to `Lab::recreate`")]
    pub fn again(&self, change: impl FnOnce(&mut crate::LabConfig)) -> Result<crate::Lab, crate::LabError> {
        self.recreate(change)
    }

    /// The former name of [`Lab::continue_journal`](crate::Lab::continue_journal()).
    #[deprecated(note = "renamed to `Lab::continue_journal`")]
    pub fn went_on_from(&mut self, run: &str) {
        self.continue_journal(run);
    }

    /// The former name of [`Lab::disable_tracing`](crate::Lab::disable_tracing()).
    #[deprecated(note = "renamed to `Lab::disable_tracing`")]
    pub fn be_quiet(&mut self) {
        self.disable_tracing();
    }

    /// The former name of [`Lab::enable_tracing`](crate::Lab::enable_tracing()).
    #[deprecated(note = "renamed to `Lab::enable_tracing`")]
    pub fn be_loud(&mut self) {
        self.enable_tracing();
    }

    /// The former name of [`Lab::has_diverged`](crate::Lab::has_diverged()).
    #[deprecated(note = "renamed to `Lab::has_diverged`")]
    pub fn is_astray(&self) -> bool {
        self.has_diverged()
    }

    /// The former name of [`Lab::completions`](crate::Lab::completions()).
    #[deprecated(note = "renamed to `Lab::completions`")]
    pub fn offers(&self, terminal: u32, before: &str, view: &ottla_view::LabView) -> ottla_view::Completions {
        self.completions(terminal, before, view)
    }

    /// The former name of [`Lab::order_ledger`](crate::Lab::order_ledger()).
    #[deprecated(note = "renamed to `Lab::order_ledger`")]
    pub fn book(&self) -> Option<&crate::OrderLedger> {
        self.order_ledger()
    }

    /// The former name of [`Lab::focused_view`](crate::Lab::focused_view()).
    #[deprecated(note = "renamed to `Lab::focused_view`")]
    pub fn picture(&self, focused: &BTreeSet<String>) -> ottla_view::LabView {
        self.focused_view(focused)
    }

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
    /// The former name of [`Members::assignment_spans`](crate::Members::assignment_spans()).
    #[deprecated(note = "renamed to `Members::assignment_spans`")]
    pub fn holds(&self) -> &[crate::AssignmentSpan] {
        self.assignment_spans()
    }

    /// The former name of [`Members::get`](crate::Members::get()).
    #[deprecated(note = "renamed to `Members::get`")]
    pub fn of(&self, pid: ottla_world::Pid) -> Option<&crate::Member> {
        self.get(pid)
    }
}

impl crate::ClientHistory {
    /// The former name of [`ClientHistory::empty_fetches`](crate::ClientHistory::empty_fetches()).
    #[deprecated(note = "renamed to `ClientHistory::empty_fetches`")]
    pub fn waits(&self) -> &BTreeMap<(String, i32), BTreeMap<i64, crate::EmptyFetch>> {
        self.empty_fetches()
    }
}

impl crate::RecordHistory {
    /// The former name of [`RecordHistory::deleted_segments`](crate::RecordHistory::deleted_segments()).
    #[deprecated(note = "renamed to `RecordHistory::deleted_segments`")]
    pub fn retired(&self) -> &crate::BoundedLog<crate::SegmentDeletion> {
        self.deleted_segments()
    }

    /// The former name of [`RecordHistory::timestamp_lookups`](crate::RecordHistory::timestamp_lookups()).
    #[deprecated(note = "renamed to `RecordHistory::timestamp_lookups`")]
    pub fn times(&self) -> &crate::BoundedLog<crate::TimestampLookup> {
        self.timestamp_lookups()
    }

    /// The former name of [`RecordHistory::start_offsets`](crate::RecordHistory::start_offsets()).
    #[deprecated(note = "renamed to `RecordHistory::start_offsets`")]
    pub fn began(&self) -> &BTreeMap<(ottla_world::Pid, String, i32), i64> {
        self.start_offsets()
    }

    /// The former name of [`RecordHistory::delivered`](crate::RecordHistory::delivered()).
    #[deprecated(note = "renamed to `RecordHistory::delivered`")]
    pub fn handed(&self) -> &crate::BoundedLog<crate::ObservedRecord> {
        self.delivered()
    }
}

impl crate::ShareHistory {
    /// The former name of [`ShareHistory::acquired`](crate::ShareHistory::acquired()).
    #[deprecated(note = "renamed to `ShareHistory::acquired`")]
    pub fn lent(&self) -> &crate::BoundedLog<crate::AcquiredRecord> {
        self.acquired()
    }

    /// The former name of [`ShareHistory::acknowledged`](crate::ShareHistory::acknowledged()).
    #[deprecated(note = "renamed to `ShareHistory::acknowledged`")]
    pub fn judged(&self) -> &crate::BoundedLog<crate::AcknowledgedRecord> {
        self.acknowledged()
    }

    /// The former name of [`ShareHistory::last_deliveries`](crate::ShareHistory::last_deliveries()).
    #[deprecated(note = "renamed to `ShareHistory::last_deliveries`")]
    pub fn dealt(&self, group: &str, topic: &str, partition: i32) -> impl Iterator<Item = (i64, crate::LastDelivery)> {
        self.last_deliveries(group, topic, partition)
    }
}

impl crate::Ledger {
    /// The former name of [`Ledger::failover_batches`](crate::Ledger::failover_batches()).
    #[deprecated(note = "renamed to `Ledger::failover_batches`")]
    pub fn handed_over(&self, topic: &str) -> impl Iterator<Item = crate::FailoverBatch> {
        self.failover_batches(topic)
    }

    /// The former name of [`Ledger::lost_with_acks`](crate::Ledger::lost_with_acks()).
    #[deprecated(note = "renamed to `Ledger::lost_with_acks`")]
    pub fn lost_with(&self, topic: &str, acks: i16) -> u64 {
        self.lost_with_acks(topic, acks)
    }

    /// The former name of [`Ledger::retries_without_duplicates`](crate::Ledger::retries_without_duplicates()).
    #[deprecated(note = "renamed to `Ledger::retries_without_duplicates`")]
    pub fn repeated_without_harm(&self, topic: &str) -> u64 {
        self.retries_without_duplicates(topic)
    }
}

impl crate::load::LoadConsumer {
    /// The former name of [`LoadConsumer::lost_partitions_unexpectedly`](crate::load::LoadConsumer::lost_partitions_unexpectedly()).
    #[deprecated(note = "renamed to `LoadConsumer::lost_partitions_unexpectedly`")]
    pub fn was_thrown_out(&self) -> bool {
        self.lost_partitions_unexpectedly()
    }
}

impl crate::load::LoadProducer {
    /// The former name of [`LoadProducer::has_used_stale_leader`](crate::load::LoadProducer::has_used_stale_leader()).
    #[deprecated(note = "renamed to `LoadProducer::has_used_stale_leader`")]
    pub fn went_back(&self) -> bool {
        self.has_used_stale_leader()
    }
}
