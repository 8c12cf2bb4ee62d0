//! The transaction coordinator of a broker (`TransactionCoordinator`, `TransactionStateManager`; KIP-98, KIP-890). Serves
//! transactional producers; pure: it gets questions and moments, and gives records to write.
//!
//! Invariant: what is known of a transactional id changes by `replay` alone, once the record is committed; while a record is on its
//! way, nothing else is decided about that id.

mod add;
mod end;
mod expiry;
mod init;
mod list;
mod markers;
pub(crate) mod record;
pub(crate) mod state;
#[cfg(test)]
mod tests;

pub(crate) use init::InitOutcome;
pub(crate) use list::{Filter, whole};
pub(crate) use markers::{MarkerDestination, MarkerResult, TxnMarkers};

use crate::BrokerConfig;
use ottla_wire::{ErrorCode, TopicPartition, java};
use ottla_world::{
    Time,
    mutation::{self, Mutation},
};
use state::{Metadata, Producer, TransactionState, TransactionVersion};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// A record to write; what it says counts once it is committed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Write {
    /// The partition of `__transaction_state`.
    pub(crate) partition: i32,
    /// The leader epoch in which it was decided.
    pub(crate) coordinator_epoch: i32,
    pub(crate) transactional_id: String,
    /// `None` forgets the id.
    pub(crate) next: Option<Metadata>,
}

/// What a question leads to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    /// Nothing has to be written: the producer as it is.
    Unchanged(Producer),
    /// The answer waits for this record.
    Write(Write),
}

/// What a decision may need to know.
pub(crate) struct DecisionContext<'a> {
    pub(crate) wall_ms: i64,
    /// The cluster's `transaction.version`.
    pub(crate) version: TransactionVersion,
    /// Producer ids to give away.
    pub(crate) producer_ids: &'a mut Range<i64>,
}

impl DecisionContext<'_> {
    /// A new producer id; the client asks again while there is none (`ProducerIdManager.generateProducerId`).
    fn producer_id(&mut self) -> Result<i64, ErrorCode> {
        self.producer_ids.next().ok_or(ErrorCode::CoordinatorLoadInProgress)
    }
}

/// One transactional id.
#[derive(Clone, Debug)]
struct Transaction {
    /// As its last committed record has it.
    current: Metadata,
    /// A record of it is on its way.
    is_writing: bool,
    /// While it ends: the partitions without a marker yet, and whether their leader was asked for one.
    unmarked: BTreeMap<TopicPartition, bool>,
}

impl Transaction {
    fn new(current: Metadata) -> Transaction {
        Transaction { current, is_writing: false, unmarked: BTreeMap::new() }
    }

    /// Whether the client has to wait for what is going on.
    fn is_busy(&self) -> bool {
        self.is_writing || self.current.state.is_ending()
    }
}

/// A partition of `__transaction_state` that this broker leads.
#[derive(Clone, Debug, Default)]
struct Shard {
    epoch: i32,
    transactions: BTreeMap<String, Transaction>,
}

/// What the coordinator lives by (`TransactionConfig`).
#[derive(Clone, Debug)]
struct Settings {
    partitions: i32,
    max_timeout_ms: i32,
    id_expiration_ms: i64,
    abort_interval_ms: u64,
    expiry_interval_ms: u64,
}

/// The coordinator.
#[derive(Clone, Debug)]
pub(crate) struct TransactionCoordinator {
    settings: Settings,
    shards: BTreeMap<i32, Shard>,
    /// Transactions that end and have something to be done for, by partition and id.
    due: BTreeSet<(i32, String)>,
    /// Those that have to wait a little, and until when.
    later: BTreeSet<(i32, String)>,
    again_at: Option<Time>,
    /// When transactions that take too long, and ids that nobody uses, are looked for; `None` while there are none.
    next_abort: Option<Time>,
    next_expiry: Option<Time>,
}

impl TransactionCoordinator {
    pub(crate) fn new(config: &BrokerConfig) -> TransactionCoordinator {
        let settings = Settings {
            partitions: config.int("transaction.state.log.num.partitions").max(1),
            max_timeout_ms: config.int("transaction.max.timeout.ms"),
            id_expiration_ms: i64::from(config.int("transactional.id.expiration.ms")),
            abort_interval_ms: config.number("transaction.abort.timed.out.transaction.cleanup.interval.ms").max(1),
            expiry_interval_ms: config.number("transaction.remove.expired.transaction.cleanup.interval.ms").max(1),
        };
        TransactionCoordinator {
            settings,
            shards: BTreeMap::new(),
            due: BTreeSet::new(),
            later: BTreeSet::new(),
            again_at: None,
            next_abort: None,
            next_expiry: None,
        }
    }

    /// The partition whose leader coordinates a transactional id.
    pub(crate) fn partition_for(&self, transactional_id: &str) -> i32 {
        java::partition_for(transactional_id, self.settings.partitions)
    }

    /// The partitions that it coordinates, with the leader epochs in which it took them over.
    pub(crate) fn led(&self) -> BTreeMap<i32, i32> {
        self.shards.iter().map(|(partition, shard)| (*partition, shard.epoch)).collect()
    }

    /// Leads a partition from now on; its records are replayed next, then `loaded`.
    pub(crate) fn load(&mut self, partition: i32, epoch: i32) {
        self.unload(partition);
        self.shards.insert(partition, Shard { epoch, transactions: BTreeMap::new() });
    }

    /// Leads it no more.
    pub(crate) fn unload(&mut self, partition: i32) {
        self.shards.remove(&partition);
        self.due.retain(|(of, _)| *of != partition);
        self.later.retain(|(of, _)| *of != partition);
    }

    /// Takes over what a committed record says.
    pub(crate) fn replay(&mut self, partition: i32, transactional_id: &str, state: Option<Metadata>) {
        let Some(shard) = self.shards.get_mut(&partition) else { return };
        match state {
            Some(state) => {
                shard.transactions.insert(transactional_id.to_owned(), Transaction::new(state));
            }
            None => drop(shard.transactions.remove(transactional_id)),
        }
    }

    /// All records are replayed: decided transactions are brought to their end.
    pub(crate) fn loaded(&mut self, partition: i32, now: Time) {
        let Some(shard) = self.shards.get_mut(&partition) else { return };
        if mutation::is(Mutation::DecisionForgotten) {
            let decided =
                shard.transactions.values_mut().filter(|t| t.current.state == TransactionState::PrepareCommit);
            decided.for_each(|transaction| transaction.current.state = TransactionState::PrepareAbort);
        }
        let ids: Vec<String> = shard.transactions.keys().cloned().collect();
        ids.iter().for_each(|id| self.settle(partition, id, now));
    }

    /// A record is committed, or could not be. Who the producer is now, for the one who waits.
    pub(crate) fn written(
        &mut self,
        write: Write,
        result: Result<(), ErrorCode>,
        now: Time,
    ) -> Result<Producer, ErrorCode> {
        let Write { partition, coordinator_epoch, transactional_id: id, next } = write;
        let shard = self.shards.get_mut(&partition).filter(|shard| shard.epoch == coordinator_epoch);
        let shard = shard.ok_or(result.err().unwrap_or(ErrorCode::NotCoordinator))?;
        if let Err(error) = result {
            if let Some(transaction) = shard.transactions.get_mut(&id) {
                transaction.is_writing = false;
                if transaction.current.state.is_ending() {
                    self.look_again(partition, &id, now);
                }
            }
            return Err(error);
        }
        // What the client is told of an ended transaction is who it is after the end.
        let resulting = next.as_ref().map(|next| if next.state.is_ending() { next.complete(0) } else { next.clone() });
        self.replay(partition, &id, next);
        self.settle(partition, &id, now);
        Ok(resulting.map_or(Producer::NONE, |resulting| resulting.producer))
    }

    /// After a change of state: markers to write, timers to set.
    fn settle(&mut self, partition: i32, id: &str, now: Time) {
        let shard = self.shards.get_mut(&partition);
        let Some(transaction) = shard.and_then(|shard| shard.transactions.get_mut(id)) else { return };
        if transaction.current.state.is_ending() {
            let max = if mutation::is(Mutation::OneMarker) { 1 } else { usize::MAX };
            let partitions = transaction.current.partitions.iter().take(max);
            transaction.unmarked = partitions.map(|at| (at.clone(), false)).collect();
            self.due.insert((partition, id.to_owned()));
        }
        self.arm(now);
    }

    /// A transactional id that is here, if this broker coordinates it.
    fn find(&mut self, id: &str) -> Result<(i32, i32, Option<&mut Transaction>), ErrorCode> {
        let partition = self.partition_for(id);
        let shard = self.shards.get_mut(&partition).ok_or(ErrorCode::NotCoordinator)?;
        Ok((partition, shard.epoch, shard.transactions.get_mut(id)))
    }

    /// As [`Self::find`], for questions that only a known producer may ask.
    fn find_known(&mut self, id: &str) -> Result<(i32, i32, &mut Transaction), ErrorCode> {
        if id.is_empty() {
            return Err(ErrorCode::InvalidRequest);
        }
        let (partition, epoch, found) = self.find(id)?;
        Ok((partition, epoch, found.ok_or(ErrorCode::InvalidProducerIdMapping)?))
    }
}
