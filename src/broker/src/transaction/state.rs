//! One transactional id as its records have it (`TransactionMetadata`), and what each step makes of it. Serves the coordinator;
//! invariant: a step gives the next state and changes nothing; the coordinator takes it over once its record is committed.

use ottla_wire::{ErrorCode, TopicPartition};
use ottla_world::mutation::{self, Mutation};
use std::collections::BTreeSet;

/// Where a transaction stands (`TransactionState`). Kafka's `Dead` and `PrepareEpochFence` are never stored: here they are steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum TransactionState {
    Empty,
    Ongoing,
    PrepareCommit,
    PrepareAbort,
    CompleteCommit,
    CompleteAbort,
}

impl TransactionState {
    /// All of them, by their number in the log.
    pub(crate) const ALL: [TransactionState; 6] = [
        TransactionState::Empty,
        TransactionState::Ongoing,
        TransactionState::PrepareCommit,
        TransactionState::PrepareAbort,
        TransactionState::CompleteCommit,
        TransactionState::CompleteAbort,
    ];

    /// Kafka's name.
    pub(crate) fn name(self) -> &'static str {
        match self {
            TransactionState::Empty => "Empty",
            TransactionState::Ongoing => "Ongoing",
            TransactionState::PrepareCommit => "PrepareCommit",
            TransactionState::PrepareAbort => "PrepareAbort",
            TransactionState::CompleteCommit => "CompleteCommit",
            TransactionState::CompleteAbort => "CompleteAbort",
        }
    }

    /// Whether its end is decided and its markers are being written.
    pub(crate) fn is_ending(self) -> bool {
        matches!(self, TransactionState::PrepareCommit | TransactionState::PrepareAbort)
    }
}

/// How the epoch of a producer changes (`transaction.version`, KIP-890).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum TransactionVersion {
    /// With each InitProducerId.
    V0,
    /// The same, with a newer form of the records.
    V1,
    /// With each end of a transaction, too.
    V2,
}

impl TransactionVersion {
    pub(crate) fn from_level(level: i16) -> TransactionVersion {
        match level {
            ..1 => TransactionVersion::V0,
            1 => TransactionVersion::V1,
            _ => TransactionVersion::V2,
        }
    }

    pub(crate) fn level(self) -> i16 {
        self as i16
    }

    pub(crate) fn bumps_epoch(self) -> bool {
        self == TransactionVersion::V2
    }
}

/// A producer: its id and the epoch that fences those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Producer {
    pub(crate) id: i64,
    pub(crate) epoch: i16,
}

impl Producer {
    /// No producer.
    pub(crate) const NONE: Producer = Producer { id: -1, epoch: -1 };
}

/// The last epoch that a client gets: one is left to fence it.
pub(crate) const LAST_EPOCH: i16 = i16::MAX - 1;

/// What is known of a transactional id.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Metadata {
    pub(crate) producer: Producer,
    /// The producer id before the last change of state.
    pub(crate) previous_producer_id: i64,
    /// The producer id that follows once the transaction has ended, because the epochs are used up; -1 for none.
    pub(crate) next_producer_id: i64,
    /// The epoch before the current one, by which a repeated request is known; -1 for none. It is not stored.
    pub(crate) last_epoch: i16,
    pub(crate) timeout_ms: i32,
    pub(crate) state: TransactionState,
    pub(crate) partitions: BTreeSet<TopicPartition>,
    /// When the transaction began; -1 without one.
    pub(crate) start_ms: i64,
    pub(crate) last_update_ms: i64,
    /// What the client spoke that brought it here.
    pub(crate) client_version: TransactionVersion,
}

impl Metadata {
    /// An id that nobody has used yet.
    pub(crate) fn new(producer_id: i64, timeout_ms: i32, wall_ms: i64) -> Metadata {
        Metadata {
            producer: Producer { id: producer_id, epoch: -1 },
            previous_producer_id: -1,
            next_producer_id: -1,
            last_epoch: -1,
            timeout_ms,
            state: TransactionState::Empty,
            partitions: BTreeSet::new(),
            start_ms: -1,
            last_update_ms: wall_ms,
            client_version: TransactionVersion::V0,
        }
    }

    /// Whether no client may get another epoch of this producer id.
    pub(crate) fn is_exhausted(&self) -> bool {
        self.producer.epoch >= LAST_EPOCH
    }

    /// As it is, in another state.
    fn step(&self, state: TransactionState, wall_ms: i64) -> Metadata {
        let previous_producer_id = self.producer.id;
        Metadata { state, previous_producer_id, last_update_ms: wall_ms, ..self.clone() }
    }

    /// The next epoch, for a producer that begins or, naming what it `expected`, begins anew
    /// (`prepareIncrementProducerEpoch`).
    pub(crate) fn with_next_epoch(
        &self,
        timeout_ms: i32,
        expected: Option<i16>,
        wall_ms: i64,
    ) -> Result<Metadata, ErrorCode> {
        let current = self.producer.epoch;
        let (epoch, last_epoch) = match expected {
            None if current >= 0 && mutation::is(Mutation::ProducerEpochStands) => (current, -1),
            None => (current + 1, -1),
            Some(expected) if current == -1 || expected == current => (current + 1, current),
            // It was told so before, and the answer was lost.
            Some(expected) if expected == self.last_epoch => (current, self.last_epoch),
            Some(_) => return Err(ErrorCode::ProducerFenced),
        };
        let producer = Producer { epoch, ..self.producer };
        Ok(Metadata { producer, last_epoch, ..self.reinitialized(timeout_ms, wall_ms) })
    }

    /// Another producer id, because the epochs of this one are used up (`prepareProducerIdRotation`).
    pub(crate) fn with_producer_id(&self, id: i64, timeout_ms: i32, keeps_last: bool, wall_ms: i64) -> Metadata {
        let last_epoch = if keeps_last { self.producer.epoch } else { -1 };
        Metadata { producer: Producer { id, epoch: 0 }, last_epoch, ..self.reinitialized(timeout_ms, wall_ms) }
    }

    fn reinitialized(&self, timeout_ms: i32, wall_ms: i64) -> Metadata {
        let next = self.step(TransactionState::Empty, wall_ms);
        Metadata { timeout_ms, partitions: BTreeSet::new(), start_ms: -1, ..next }
    }

    /// With more partitions in its transaction, which begins if there was none (`prepareAddPartitions`).
    pub(crate) fn with_partitions(
        &self,
        added: &BTreeSet<TopicPartition>,
        version: TransactionVersion,
        wall_ms: i64,
    ) -> Metadata {
        let mut next = self.step(TransactionState::Ongoing, wall_ms);
        if self.state != TransactionState::Ongoing {
            next.start_ms = wall_ms;
        }
        next.partitions.extend(added.iter().cloned());
        next.client_version = version;
        next
    }

    /// Decided: to be committed or aborted (`prepareAbortOrCommit`). `next_producer_id` follows if the epochs are used up.
    pub(crate) fn ending(
        &self,
        commit: bool,
        version: TransactionVersion,
        next_producer_id: Option<i64>,
        wall_ms: i64,
    ) -> Metadata {
        let state = if commit { TransactionState::PrepareCommit } else { TransactionState::PrepareAbort };
        let mut next = self.step(state, wall_ms);
        if version.bumps_epoch() {
            next.last_epoch = self.producer.epoch;
            next.producer.epoch = self.producer.epoch.saturating_add(1);
        }
        if self.state != TransactionState::Ongoing {
            // Nothing was written: it begins and ends now.
            next.start_ms = wall_ms;
        }
        next.next_producer_id = next_producer_id.unwrap_or(-1);
        next.client_version = version;
        next
    }

    /// With all its markers written (`prepareComplete`).
    pub(crate) fn complete(&self, wall_ms: i64) -> Metadata {
        let committed = self.state == TransactionState::PrepareCommit;
        let state = if committed { TransactionState::CompleteCommit } else { TransactionState::CompleteAbort };
        let mut next = self.step(state, wall_ms);
        if self.client_version.bumps_epoch() && self.next_producer_id != -1 {
            next.producer = Producer { id: self.next_producer_id, epoch: 0 };
        }
        next.next_producer_id = -1;
        next.partitions.clear();
        next
    }
}
