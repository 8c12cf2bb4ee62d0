//! Transaction state for a producer with a `transactional.id` (Kafka's `TransactionManager`, KIP-98, KIP-890). Records can be
//! sent only inside a transaction. After an error, new sends fail until the application aborts.

mod calls;
mod errors;
mod poll;
mod request;
mod responses;
mod state;
#[cfg(test)]
mod tests;

pub(super) use calls::QueuedCall;
pub use calls::{TransactionCall, TransactionEvent};
pub(super) use poll::{CloseProgress, SenderAction};
pub use state::TransactionState;

use super::idempotence::IdempotenceState;
use crate::network::Features;
use crate::{JavaError, Node, TopicPartition};
use calls::{BlockingCall, PendingTransition};
use ottla_world::Time;
use request::{CoordinatorType, Offsets, RequestType, TransactionRequest};
use std::collections::BTreeSet;

/// A producer's transaction manager.
#[derive(Clone, Debug)]
pub(crate) struct Transaction {
    pub(super) id: String,
    timeout_ms: i32,
    retry_backoff_ms: u64,
    pub(super) state: TransactionState,
    last_error: Option<JavaError>,
    queue: Vec<TransactionRequest>,
    /// The single in-flight request and its tag.
    in_flight: Option<(u64, TransactionRequest)>,
    coordinator: Option<Node>,
    group_coordinator: Option<Node>,
    /// Whether the coordinator supports epoch bumps on request (InitProducerId v3, KIP-360).
    supports_epoch_bump: bool,
    /// Whether `transaction.version` is at least 2, so that brokers add partitions implicitly and each transaction bumps the
    /// epoch.
    pub(super) is_v2: bool,
    features_epoch: i64,
    /// Whether to request an epoch bump after this transaction.
    epoch_bump_required: bool,
    /// Partitions that still need an AddPartitionsToTxn request, under the older protocol. They move to `pending_partitions`
    /// when the request is queued, and to `partitions` when it succeeds.
    new_partitions: BTreeSet<TopicPartition>,
    pending_partitions: BTreeSet<TopicPartition>,
    partitions: BTreeSet<TopicPartition>,
    /// Whether the transaction may have started on the coordinator.
    is_started: bool,
    pending_offsets: Offsets,
    pending: Option<PendingTransition>,
    blocking_call: Option<BlockingCall>,
    next_call: u64,
    events: Vec<TransactionEvent>,
}

impl Transaction {
    pub(crate) fn new(id: &str, timeout_ms: i32, retry_backoff_ms: u64) -> Transaction {
        Transaction {
            id: id.to_owned(),
            timeout_ms,
            retry_backoff_ms,
            state: TransactionState::Uninitialized,
            last_error: None,
            queue: Vec::new(),
            in_flight: None,
            coordinator: None,
            group_coordinator: None,
            supports_epoch_bump: false,
            is_v2: false,
            features_epoch: -1,
            epoch_bump_required: false,
            new_partitions: BTreeSet::new(),
            pending_partitions: BTreeSet::new(),
            partitions: BTreeSet::new(),
            is_started: false,
            pending_offsets: Offsets::new(),
            pending: None,
            blocking_call: None,
            next_call: 0,
            events: Vec::new(),
        }
    }

    /// Whether a commit or abort is in progress.
    pub(super) fn is_completing(&self) -> bool {
        matches!(self.state, TransactionState::CommittingTransaction | TransactionState::AbortingTransaction)
    }

    /// Whether a transaction has begun and has neither completed nor failed fatally.
    pub(super) fn is_ongoing(&self) -> bool {
        matches!(self.state, TransactionState::InTransaction | TransactionState::AbortableError) || self.is_completing()
    }

    fn has_error(&self) -> bool {
        matches!(self.state, TransactionState::AbortableError | TransactionState::FatalError)
    }

    /// Whether batches for this partition may be sent.
    pub(super) fn is_send_allowed(&self, partition: &TopicPartition) -> bool {
        self.state != TransactionState::FatalError && self.partitions.contains(partition)
    }

    /// Checks that a record may be appended for this partition, as `maybeAddPartition` does.
    pub(super) fn check_send(
        &self,
        partition: &TopicPartition,
        idempotence: &IdempotenceState,
    ) -> Result<(), JavaError> {
        self.maybe_fail_with_error(idempotence)?;
        self.check_pending("send")?;
        let text = if idempotence.producer.is_none() {
            format!("Cannot add partition {partition} to transaction before completing a call to initTransactions")
        } else if self.state != TransactionState::InTransaction {
            format!("Cannot add partition {partition} to transaction while in state  {}", self.state.name())
        } else {
            return Ok(());
        };
        Err(JavaError::illegal_state(text))
    }

    /// Adds a partition to the transaction after a record was appended for it.
    pub(super) fn add_partition(&mut self, partition: &TopicPartition) {
        if self.partitions.contains(partition) {
            return;
        }
        if self.is_v2 {
            // The leader adds the partition at the coordinator when it receives the first batch (KIP-890).
            self.partitions.insert(partition.clone());
            self.is_started = true;
        } else if !self.pending_partitions.contains(partition) {
            self.new_partitions.insert(partition.clone());
        }
    }

    /// Keeps the older protocol regardless of the cluster's `transaction.version`.
    pub(super) fn disable_transaction_v2(&mut self) {
        self.features_epoch = i64::MAX;
    }

    /// Adopts the cluster's `transaction.version` if it has changed (`maybeUpdateTransactionV2Enabled`).
    pub(super) fn update_transaction_version(&mut self, features: &Features, is_first: bool) {
        if self.features_epoch >= features.epoch {
            return;
        }
        self.features_epoch = features.epoch;
        let was_v2 = self.is_v2;
        self.is_v2 = features.levels.get("transaction.version").is_some_and(|level| *level >= 2);
        if !is_first && !was_v2 && self.is_v2 {
            self.epoch_bump_required = true;
        }
    }

    fn enqueue(&mut self, request_type: RequestType, call: Option<u64>) {
        self.queue.push(TransactionRequest { request_type, call, not_before: Time::ZERO });
    }

    fn lookup_coordinator(&mut self, coordinator_type: CoordinatorType, key: String) {
        match coordinator_type {
            CoordinatorType::Group => self.group_coordinator = None,
            CoordinatorType::Transaction => self.coordinator = None,
        }
        self.enqueue(RequestType::FindCoordinator { coordinator_type, key }, None);
    }

    /// Starts a new lookup of the coordinator for this request.
    fn lookup_coordinator_for(&mut self, request_type: &RequestType) {
        match request_type {
            RequestType::CommitOffsets { group } => {
                self.lookup_coordinator(CoordinatorType::Group, group.group_id.clone())
            }
            request_type if request_type.coordinator().is_some() => {
                self.lookup_coordinator(CoordinatorType::Transaction, self.id.clone())
            }
            _ => {}
        }
    }

    /// Requeues a request to be retried after the backoff.
    fn retry(&mut self, mut request: TransactionRequest, now: Time, backoff_ms: u64) {
        request.not_before = now.plus_millis(backoff_ms);
        self.queue.push(request);
    }

    /// Resets the state after a transaction completes (`resetTransactionState`).
    fn reset(&mut self) {
        self.transition_or_fail(if self.epoch_bump_required {
            TransactionState::Initializing
        } else {
            TransactionState::Ready
        });
        self.epoch_bump_required = false;
        self.is_started = false;
        self.new_partitions.clear();
        self.pending_partitions.clear();
        self.partitions.clear();
    }
}
