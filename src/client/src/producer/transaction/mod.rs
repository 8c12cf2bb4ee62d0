//! Transactions. Serves a producer with a `transactional.id`; invariant: no record leaves outside a transaction, and
//! after an error nothing is sent before the application has aborted (Kafka's `TransactionManager`, KIP-98, KIP-890).

mod calls;
mod errors;
mod poll;
mod request;
mod responses;
mod state;
#[cfg(test)]
mod tests;

pub(super) use calls::PlannedCall;
pub use calls::{TransactionCall, TransactionEvent};
pub(super) use poll::{Leaving, SenderAction};
pub use state::TransactionState;

use super::idempotence::IdempotenceState;
use crate::network::Features;
use crate::{JavaError, Node, TopicPartition};
use calls::{Awaited, Pending};
use ottla_world::Time;
use request::{Coordinator, Offsets, RequestType, TransactionRequest};
use std::collections::BTreeSet;

/// The transactional half of a producer.
#[derive(Clone, Debug)]
pub(crate) struct Transaction {
    pub(super) id: String,
    timeout_ms: i32,
    retry_backoff_ms: u64,
    pub(super) state: TransactionState,
    last_error: Option<JavaError>,
    queue: Vec<TransactionRequest>,
    /// The request in flight and the network's number of it; there is one at most.
    in_flight: Option<(u64, TransactionRequest)>,
    coordinator: Option<Node>,
    group_coordinator: Option<Node>,
    /// The coordinator can raise the epoch when asked (InitProducerId v3, KIP-360).
    coordinator_bumps: bool,
    /// transaction.version is 2 or more: brokers add partitions by themselves, and every transaction has an epoch.
    pub(super) is_v2: bool,
    features_epoch: i64,
    /// The next epoch has to be asked for after this transaction.
    needs_bump: bool,
    /// Partitions to add, being added and added (only with the older protocol are the first two used).
    new_partitions: BTreeSet<TopicPartition>,
    pending_partitions: BTreeSet<TopicPartition>,
    partitions: BTreeSet<TopicPartition>,
    /// The coordinator knows of the transaction.
    is_started: bool,
    pending_offsets: Offsets,
    pending: Option<Pending>,
    awaited: Option<Awaited>,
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
            coordinator_bumps: false,
            is_v2: false,
            features_epoch: -1,
            needs_bump: false,
            new_partitions: BTreeSet::new(),
            pending_partitions: BTreeSet::new(),
            partitions: BTreeSet::new(),
            is_started: false,
            pending_offsets: Offsets::new(),
            pending: None,
            awaited: None,
            next_call: 0,
            events: Vec::new(),
        }
    }

    /// The end was asked for and is not there yet.
    pub(super) fn is_completing(&self) -> bool {
        matches!(self.state, TransactionState::CommittingTransaction | TransactionState::AbortingTransaction)
    }

    /// Begun, and neither ended nor lost.
    pub(super) fn is_ongoing(&self) -> bool {
        matches!(self.state, TransactionState::InTransaction | TransactionState::AbortableError) || self.is_completing()
    }

    fn has_error(&self) -> bool {
        matches!(self.state, TransactionState::AbortableError | TransactionState::FatalError)
    }

    /// Whether batches of this partition may leave.
    pub(super) fn allows(&self, partition: &TopicPartition) -> bool {
        self.state != TransactionState::FatalError && self.partitions.contains(partition)
    }

    /// Whether a record may be appended for this partition (the checks of `maybeAddPartition`).
    pub(super) fn check_send(&self, partition: &TopicPartition, identity: &IdempotenceState) -> Result<(), JavaError> {
        self.fail_with_error(identity)?;
        self.check_pending("send")?;
        let text = if identity.producer.is_none() {
            format!("Cannot add partition {partition} to transaction before completing a call to initTransactions")
        } else if self.state != TransactionState::InTransaction {
            format!("Cannot add partition {partition} to transaction while in state  {}", self.state.name())
        } else {
            return Ok(());
        };
        Err(JavaError::illegal_state(text))
    }

    /// A record was appended for this partition: it belongs to the transaction.
    pub(super) fn add_partition(&mut self, partition: &TopicPartition) {
        if self.partitions.contains(partition) {
            return;
        }
        if self.is_v2 {
            // The partition's leader tells the coordinator when the first batch comes (KIP-890).
            self.partitions.insert(partition.clone());
            self.is_started = true;
        } else if !self.pending_partitions.contains(partition) {
            self.new_partitions.insert(partition.clone());
        }
    }

    /// Never takes the cluster's newer protocol.
    pub(super) fn keep_older_protocol(&mut self) {
        self.features_epoch = i64::MAX;
    }

    /// Takes the transaction protocol of the cluster, if it changed (`maybeUpdateTransactionV2Enabled`).
    pub(super) fn learn_protocol(&mut self, features: &Features, is_first: bool) {
        if self.features_epoch >= features.epoch {
            return;
        }
        self.features_epoch = features.epoch;
        let was_v2 = self.is_v2;
        self.is_v2 = features.levels.get("transaction.version").is_some_and(|level| *level >= 2);
        if !is_first && !was_v2 && self.is_v2 {
            self.needs_bump = true;
        }
    }

    fn enqueue(&mut self, ask: RequestType, call: Option<u64>) {
        self.queue.push(TransactionRequest { ask, call, not_before: Time::ZERO });
    }

    fn look_up(&mut self, which: Coordinator, key: String) {
        match which {
            Coordinator::Group => self.group_coordinator = None,
            Coordinator::Transaction => self.coordinator = None,
        }
        self.enqueue(RequestType::FindCoordinator { which, key }, None);
    }

    /// Asks for the coordinator of this request anew.
    fn look_up_for(&mut self, ask: &RequestType) {
        match ask {
            RequestType::CommitOffsets { group } => self.look_up(Coordinator::Group, group.group_id.clone()),
            ask if ask.coordinator().is_some() => self.look_up(Coordinator::Transaction, self.id.clone()),
            _ => {}
        }
    }

    /// Puts a request back for another attempt after the back-off.
    fn retry(&mut self, mut request: TransactionRequest, now: Time, backoff_ms: u64) {
        request.not_before = now.plus_millis(backoff_ms);
        self.queue.push(request);
    }

    /// The transaction is over (`resetTransactionState`).
    fn reset(&mut self) {
        self.enter(if self.needs_bump { TransactionState::Initializing } else { TransactionState::Ready });
        self.needs_bump = false;
        self.is_started = false;
        self.new_partitions.clear();
        self.pending_partitions.clear();
        self.partitions.clear();
    }
}
