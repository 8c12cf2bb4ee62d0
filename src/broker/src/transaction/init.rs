//! InitProducerId with a transactional id (`handleInitProducerId`). Serves producers that begin; invariant: whoever gets an epoch here
//! has fenced all before, and no transaction of theirs is open any more.

use super::{
    DecisionContext, Step, Transaction, TransactionCoordinator, Write,
    state::{LAST_EPOCH, Metadata, Producer, TransactionState},
};
use ottla_wire::ErrorCode;
use ottla_world::mutation::{self, Mutation};

/// What a producer that begins is told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum InitOutcome {
    /// Its id and epoch, once this is written.
    Write(Write),
    /// To ask again: an open transaction is aborted first, with this record.
    Fences(Write),
}

impl TransactionCoordinator {
    /// Gives the next epoch. `expected` is who the producer was, if it goes on after an error.
    pub(crate) fn init_producer(
        &mut self,
        moment: &mut DecisionContext<'_>,
        id: &str,
        timeout_ms: i32,
        expected: Option<Producer>,
    ) -> Result<InitOutcome, ErrorCode> {
        if id.is_empty() {
            return Err(ErrorCode::InvalidRequest);
        }
        if timeout_ms <= 0 || timeout_ms > self.settings.max_timeout_ms {
            return Err(ErrorCode::InvalidTransactionTimeout);
        }
        let wall_ms = moment.wall_ms;
        let (partition, _, known) = self.find(id)?;
        if known.is_none() {
            let new = Transaction::new(Metadata::new(moment.producer_id()?, timeout_ms, wall_ms));
            let shard = self.shards.get_mut(&partition).ok_or(ErrorCode::NotCoordinator)?;
            shard.transactions.insert(id.to_owned(), new);
        }
        let (_, coordinator_epoch, transaction) = self.find_known(id)?;
        if transaction.is_writing {
            return Err(ErrorCode::ConcurrentTransactions);
        }
        let current = &transaction.current;
        if expected.is_some_and(|expected| !may_go_on(current, expected)) {
            return Err(ErrorCode::ProducerFenced);
        }
        if current.state.is_ending() {
            return Err(ErrorCode::ConcurrentTransactions);
        }
        if current.state == TransactionState::Ongoing && !mutation::is(Mutation::OpenTransactionStays) {
            // The client asks again and gets an epoch behind the one that fences.
            return match self.abort_for_server(moment, id)? {
                Step::Write(write) => Ok(InitOutcome::Fences(write)),
                Step::Unchanged(_) => Err(ErrorCode::ConcurrentTransactions),
            };
        }
        let epoch = expected.map(|expected| expected.epoch);
        let next = if current.is_exhausted() && epoch.is_none_or(|epoch| epoch == current.producer.epoch) {
            current.with_producer_id(moment.producer_id()?, timeout_ms, expected.is_some(), wall_ms)
        } else {
            current.with_next_epoch(timeout_ms, epoch, wall_ms)?
        };
        transaction.is_writing = true;
        Ok(InitOutcome::Write(Write {
            partition,
            coordinator_epoch,
            transactional_id: id.to_owned(),
            next: Some(next),
        }))
    }
}

/// Whether a producer that was `expected` has not been replaced (`isValidProducerId`). Its epoch is looked at later.
fn may_go_on(current: &Metadata, expected: Producer) -> bool {
    current.producer.epoch == -1
        || expected.id == current.producer.id
        || (expected.id == current.previous_producer_id && expected.epoch >= LAST_EPOCH)
}
