//! Errors of transactions. Serves the transaction; invariant: an abortable error lets the application abort and go on, a
//! fatal one leaves nothing but closing the producer.

use super::{Transaction, TransactionState};
use crate::JavaError;
use crate::producer::idempotence::IdempotenceState;
use ottla_wire::ErrorCode;

const KAFKA_EXCEPTION: &str = "org.apache.kafka.common.KafkaException";

impl Transaction {
    /// The last error, unless it was overcome.
    pub(in crate::producer) fn last_error(&self) -> Option<&JavaError> {
        self.last_error.as_ref()
    }

    /// What every call throws after an error (`maybeFailWithError`).
    pub(super) fn fail_with_error(&self, identity: &IdempotenceState) -> Result<(), JavaError> {
        let Some(last) = self.last_error.as_ref().filter(|_| self.has_error()) else { return Ok(()) };
        let (producer_id, epoch) = identity.producer.unwrap_or((-1, -1));
        let who = format!("Producer with transactionalId '{}' and (producerId={producer_id}, epoch={epoch})", self.id);
        Err(match last.simple_name() {
            "ProducerFencedException" => {
                let text = format!("{who} has been fenced by another producer with the same transactionalId");
                JavaError::new(last.class.as_str(), text)
            }
            "InvalidProducerEpochException" => {
                JavaError::new(last.class.as_str(), format!("{who} attempted to produce with an old epoch"))
            }
            "IllegalStateException" => {
                let text = "cannot execute transactional method because of previous invalid state transition attempt";
                JavaError::illegal_state(format!("{who} {text}")).caused_by(last.clone())
            }
            _ => {
                let text = "Cannot execute transactional method because we are in an error state";
                JavaError::new(KAFKA_EXCEPTION, text).caused_by(last.clone())
            }
        })
    }

    /// Enters a state because of what a broker said. A transition that is not allowed is a fatal error.
    pub(super) fn enter(&mut self, target: TransactionState) {
        match self.transition(target) {
            Ok(()) => {}
            Err(error) => self.fail_for_good(error),
        }
    }

    /// Enters a state because of a call; an error if it is not allowed, and then nothing changes.
    pub(super) fn transition(&mut self, target: TransactionState) -> Result<(), JavaError> {
        if !self.state.may_become(target) {
            let (id, from, to) = (&self.id, self.state.name(), target.name());
            let text = format!("TransactionalId {id}: Invalid transition attempted from state {from} to state {to}");
            return Err(JavaError::illegal_state(text));
        }
        self.state = target;
        self.last_error = None;
        Ok(())
    }

    /// Nothing but closing helps (`transitionToFatalError`).
    pub(super) fn fail_for_good(&mut self, error: JavaError) {
        self.state = TransactionState::FatalError;
        self.last_error = Some(error.clone());
        if let Some(number) = self.pending.as_ref().map(|pending| pending.number) {
            self.complete(Some(number), Err(error));
        }
    }

    /// The transaction has to be aborted (`transitionToAbortableError`).
    pub(super) fn fail_until_abort(&mut self, error: JavaError) {
        let has_nothing_to_abort = matches!(
            self.state,
            TransactionState::AbortingTransaction | TransactionState::Ready | TransactionState::Uninitialized
        );
        if has_nothing_to_abort {
            return;
        }
        self.enter(TransactionState::AbortableError);
        if self.state == TransactionState::AbortableError {
            self.last_error = Some(error);
        }
    }

    /// The epoch has to be raised by asking, since the protocol does not raise it with every transaction.
    pub(super) fn wants_client_bump(&self) -> bool {
        self.coordinator_bumps && !self.is_v2
    }

    /// After an abort, the epoch makes sure that nothing of the aborted transaction comes late.
    pub(super) fn can_abort_safely(&self) -> bool {
        self.coordinator_bumps || self.is_v2
    }

    /// The fate of records that were sent is not known and never will be.
    pub(in crate::producer) fn lost_sequences(&mut self) {
        let text = "The client hasn't received acknowledgment for some previously sent messages and can no longer retry \
                    them. ";
        if self.can_abort_safely() {
            self.needs_bump |= self.wants_client_bump();
            let text = format!("{text}It is safe to abort the transaction and continue.");
            self.fail_until_abort(JavaError::new(KAFKA_EXCEPTION, text));
        } else {
            self.fail_for_good(JavaError::new(KAFKA_EXCEPTION, format!("{text}It isn't safe to continue.")));
        }
    }

    /// A record or a batch was given up (`maybeTransitionToErrorState`).
    pub(in crate::producer) fn record_failed(&mut self, error: &JavaError) {
        let is_fatal = matches!(
            error.simple_name(),
            "ClusterAuthorizationException"
                | "TransactionalIdAuthorizationException"
                | "ProducerFencedException"
                | "UnsupportedVersionException"
                | "InvalidPidMappingException"
        );
        if is_fatal {
            return self.fail_for_good(error.clone());
        }
        let is_abortable = error.is_retriable() || error.is("InvalidTxnStateException");
        let error = if is_abortable {
            let text = "Transaction Request was aborted after exhausting retries.";
            JavaError::from_error_code(ErrorCode::TransactionAbortable, Some(text)).caused_by(error.clone())
        } else {
            error.clone()
        };
        self.needs_bump |= self.wants_client_bump() && !self.is_completing();
        self.fail_until_abort(error);
    }
}
