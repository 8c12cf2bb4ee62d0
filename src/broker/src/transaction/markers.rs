//! Bringing decided transactions to their end (`TransactionMarkerChannelManager`): a marker in each partition, then the last record.
//! Serves the broker's work; invariant: a transaction is complete when each of its partitions has its marker, or is no more.

use super::{
    TransactionCoordinator, Write,
    state::{Producer, TransactionState, TransactionVersion},
};
use ottla_wire::{ErrorCode, TopicPartition};
use ottla_world::Time;
use std::collections::BTreeMap;

/// Who can write a partition's marker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MarkerDestination {
    /// There is no such partition any more.
    Gone,
    /// It has no leader now.
    Nowhere,
    /// This broker leads it.
    At(i32),
}

/// Markers of one transaction, to be written by one broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TxnMarkers {
    /// The partition of `__transaction_state`.
    pub(crate) partition: i32,
    pub(crate) coordinator_epoch: i32,
    pub(crate) transactional_id: String,
    pub(crate) producer: Producer,
    pub(crate) commit: bool,
    pub(crate) version: TransactionVersion,
    pub(crate) places: Vec<TopicPartition>,
}

/// What became of a partition's marker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MarkerResult {
    /// It is there, or need not be.
    Done,
    /// It has to be asked for again.
    Again,
}

impl MarkerResult {
    /// What a leader's answer means (`TransactionMarkerRequestCompletionHandler`).
    pub(crate) fn from_error(error: ErrorCode) -> MarkerResult {
        match error {
            ErrorCode::None
            // The producer writes there in a newer epoch, which it got after this transaction had ended.
            | ErrorCode::InvalidProducerEpoch
            | ErrorCode::UnsupportedForMessageFormat
            | ErrorCode::UnsupportedVersion => MarkerResult::Done,
            _ => MarkerResult::Again,
        }
    }
}

/// Pause before a leader is asked again, in milliseconds.
const AGAIN_MS: u64 = 50;

impl TransactionCoordinator {
    /// What is to be done now for transactions that end: markers by broker, and records of those that have all theirs.
    pub(crate) fn next_steps(
        &mut self,
        now: Time,
        wall_ms: i64,
        home: impl Fn(&TopicPartition) -> MarkerDestination,
    ) -> (BTreeMap<i32, Vec<TxnMarkers>>, Vec<Write>) {
        if self.again_at.is_some_and(|at| at <= now) {
            self.again_at = None;
            self.due.append(&mut self.later);
        }
        let (mut markings, mut writes) = (BTreeMap::new(), Vec::new());
        for (partition, id) in std::mem::take(&mut self.due) {
            let Some(shard) = self.shards.get_mut(&partition) else { continue };
            let coordinator_epoch = shard.epoch;
            let Some(transaction) = shard.transactions.get_mut(&id).filter(|t| t.current.state.is_ending()) else {
                continue;
            };
            let mut homeless = false;
            let mut asked: BTreeMap<i32, Vec<TopicPartition>> = BTreeMap::new();
            transaction.unmarked.retain(|at, is_asked| {
                if *is_asked {
                    return true;
                }
                match home(at) {
                    MarkerDestination::Gone => return false,
                    MarkerDestination::Nowhere => homeless = true,
                    MarkerDestination::At(broker) => {
                        *is_asked = true;
                        asked.entry(broker).or_default().push(at.clone());
                    }
                }
                true
            });
            let current = &transaction.current;
            for (broker, places) in asked {
                let marking = TxnMarkers {
                    partition,
                    coordinator_epoch,
                    transactional_id: id.clone(),
                    producer: current.producer,
                    commit: current.state == TransactionState::PrepareCommit,
                    version: current.client_version,
                    places,
                };
                markings.entry(broker).or_insert_with(Vec::new).push(marking);
            }
            if transaction.unmarked.is_empty() && !transaction.is_writing {
                transaction.is_writing = true;
                let next = Some(current.complete(wall_ms));
                writes.push(Write { partition, coordinator_epoch, transactional_id: id.clone(), next });
            }
            if homeless {
                self.look_again(partition, &id, now);
            }
        }
        (markings, writes)
    }

    /// A broker answered for markers, or did not.
    pub(crate) fn marked(&mut self, marking: &TxnMarkers, now: Time, result: impl Fn(&TopicPartition) -> MarkerResult) {
        let shard = self.shards.get_mut(&marking.partition).filter(|s| s.epoch == marking.coordinator_epoch);
        let transaction = shard.and_then(|shard| shard.transactions.get_mut(&marking.transactional_id));
        let is_same = |producer: Producer| producer == marking.producer;
        let Some(transaction) = transaction.filter(|t| t.current.state.is_ending() && is_same(t.current.producer))
        else {
            return;
        };
        let mut again = false;
        for at in &marking.places {
            match result(at) {
                MarkerResult::Done => drop(transaction.unmarked.remove(at)),
                MarkerResult::Again => {
                    again = true;
                    transaction.unmarked.entry(at.clone()).and_modify(|is_asked| *is_asked = false);
                }
            }
        }
        if again {
            self.look_again(marking.partition, &marking.transactional_id, now);
        } else {
            self.due.insert((marking.partition, marking.transactional_id.clone()));
        }
    }

    /// Looks at a transaction that ends again in a while.
    pub(super) fn look_again(&mut self, partition: i32, id: &str, now: Time) {
        self.later.insert((partition, id.to_owned()));
        self.again_at.get_or_insert(now.plus_millis(AGAIN_MS));
    }
}
