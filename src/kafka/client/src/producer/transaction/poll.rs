//! Sends transactional requests from the sender loop (`Sender.maybeSendAndPollTransactionalRequest`). At most one is in flight,
//! and no records are sent until it completes.

use super::request::{CoordinatorType, RequestType, TransactionRequest};
use super::{Transaction, TransactionCall, TransactionState};
use crate::JavaError;
use crate::network::{Completion, Outcome, Outgoing};
use crate::producer::Producer;
use crate::producer::batch::BatchId;
use crate::producer::responses::LOGGER;
use ottla_wire::{ApiKey, ErrorCode, request_api_key};
use ottla_world::{Context, Time};

/// The sender's next step after polling the transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::producer) enum SenderAction {
    /// Send records.
    SendRecords,
    /// Wait for a response, or until the given time.
    Wait(Option<Time>),
}

/// The result of trying to send a transactional request.
enum SendOutcome {
    Sent,
    Deferred(Option<Time>),
    /// The request was not sent. Check the queue again.
    NotSent,
}

impl Producer {
    /// Sends the next transactional request, which takes priority over records.
    pub(in crate::producer) fn poll_transaction(&mut self, cx: &mut Context<'_>) -> SenderAction {
        let (Some(transaction), Some(idempotence)) = (&mut self.transaction, &mut self.idempotence) else {
            return SenderAction::SendRecords;
        };
        if idempotence.resolve_and_check_gaps() {
            transaction.handle_sequence_gap();
        }
        loop {
            self.abort_batches();
            let Some(transaction) = &mut self.transaction else { return SenderAction::SendRecords };
            if transaction.state == TransactionState::FatalError || transaction.in_flight.is_some() {
                return SenderAction::Wait(None);
            }
            let has_batches = !self.accumulator.batches.is_empty();
            let Some(request) = transaction.next_request(has_batches) else { return SenderAction::SendRecords };
            match self.try_send_transactional(cx, request) {
                SendOutcome::Sent => return SenderAction::Wait(None),
                SendOutcome::Deferred(at) => return SenderAction::Wait(at),
                SendOutcome::NotSent => {}
            }
        }
    }

    /// Fails all batches after a fatal error, or only the unsent ones after an abortable error or an abort.
    fn abort_batches(&mut self) {
        let Some(transaction) = &self.transaction else { return };
        let is_fatal = transaction.state == TransactionState::FatalError;
        let aborts =
            matches!(transaction.state, TransactionState::AbortableError | TransactionState::AbortingTransaction);
        if !is_fatal && !aborts {
            return;
        }
        let aborted = || JavaError::kafka("TransactionAbortedException", "Failing batch since transaction was aborted");
        let error = transaction.last_error().filter(|_| !self.config.is_librdkafka()).cloned().unwrap_or_else(aborted);
        let batches = self.accumulator.batches.iter().filter(|(_, batch)| is_fatal || batch.producer.is_none());
        let ids: Vec<BatchId> = batches.map(|(id, _)| *id).collect();
        if is_fatal && !ids.is_empty() {
            self.network.log.error(LOGGER, "Aborting producer batches due to fatal error");
        }
        ids.into_iter().for_each(|id| self.abort_batch(id, &error));
    }

    fn try_send_transactional(&mut self, cx: &mut Context<'_>, request: TransactionRequest) -> SendOutcome {
        let (Some(transaction), Some(idempotence)) = (&mut self.transaction, &self.idempotence) else {
            return SendOutcome::NotSent;
        };
        let now = cx.now();
        let backoff_ms = transaction.retry_backoff_ms;
        if request.not_before > now {
            let at = request.not_before;
            transaction.queue.push(request);
            return SendOutcome::Deferred(Some(at));
        }
        let node = match request.request_type.coordinator() {
            Some(CoordinatorType::Transaction) => transaction.coordinator.clone(),
            Some(CoordinatorType::Group) => transaction.group_coordinator.clone(),
            None => self.network.least_loaded(cx),
        };
        if let Some(error) = self.network.authentication_error(node.as_ref().map(|node| node.id)) {
            transaction.queue.push(request);
            transaction.fail_queued_requests(error.clone());
            return SendOutcome::NotSent;
        }
        let Some(node) = node else {
            let uses_any_broker = request.request_type.coordinator().is_none();
            transaction.lookup_coordinator_for(&request.request_type);
            transaction.retry(request, now, if uses_any_broker { backoff_ms } else { 0 });
            return if uses_any_broker {
                SendOutcome::Deferred(Some(now.plus_millis(backoff_ms)))
            } else {
                SendOutcome::NotSent
            };
        };
        if !self.network.ready(cx, &node) {
            if !self.network.has_failed(node.id) {
                transaction.queue.push(request);
                return SendOutcome::Deferred(None);
            }
            // Java repeats the coordinator lookup until the node is reachable. This client also backs off between attempts.
            transaction.lookup_coordinator_for(&request.request_type);
            self.network.metadata.request_update();
            transaction.retry(request, now, backoff_ms);
            return SendOutcome::NotSent;
        }
        if request.request_type.coordinator() == Some(CoordinatorType::Transaction) {
            let version = self.network.version(node.id, ApiKey::InitProducerId, 3, i16::MAX);
            transaction.supports_epoch_bump = version.is_some();
        }
        let (body, (min, max)) = transaction.body(&request.request_type, idempotence.producer.unwrap_or((-1, -1)));
        let Some(version) = self.network.version(node.id, request_api_key(&body), min, max) else {
            let text = format!("The node does not support {:?}", request_api_key(&body));
            let error = JavaError::from_error_code(ErrorCode::UnsupportedVersion, Some(&text));
            transaction.complete(request.call, Err(error.clone()));
            transaction.transition_to_fatal_error(error);
            return SendOutcome::NotSent;
        };
        let timeout_ms = self.config.request_timeout_ms;
        let outgoing = Outgoing { body, version, correlation_id: None, timeout_ms, expects_response: true };
        let tag = self.network.send(cx, node.id, outgoing);
        transaction.in_flight = Some((tag, request));
        SendOutcome::Sent
    }

    /// Handles the outcome of a transactional request.
    pub(in crate::producer) fn handle_transaction_completion(&mut self, cx: &Context<'_>, completion: &Completion) {
        let (Some(transaction), Some(idempotence)) = (&mut self.transaction, &mut self.idempotence) else { return };
        let Some((_, request)) = transaction.in_flight.take_if(|(tag, _)| *tag == completion.tag) else { return };
        match &completion.outcome {
            Outcome::Response(response) => transaction.on_response(request, response, idempotence, cx.now()),
            _ => {
                transaction.lookup_coordinator_for(&request.request_type);
                transaction.retry(request, cx.now(), transaction.retry_backoff_ms);
            }
        }
        let is_initialized =
            |event: &super::TransactionEvent| event.call == TransactionCall::Init && event.result.is_ok();
        if transaction.events.iter().any(is_initialized) {
            transaction.update_transaction_version(&self.network.features, true);
        }
    }
}

/// The state of the transaction while the producer is closing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::producer) enum CloseProgress {
    /// No transaction is open.
    Finished,
    /// An abort has just started.
    AbortStarted,
    /// A commit or abort is already in progress.
    Completing,
}

impl Producer {
    /// Aborts any open transaction when the producer closes.
    pub(in crate::producer) fn abort_on_close(&mut self) -> CloseProgress {
        let (Some(transaction), Some(idempotence)) = (&mut self.transaction, &self.idempotence) else {
            return CloseProgress::Finished;
        };
        if !transaction.is_ongoing() {
            return CloseProgress::Finished;
        }
        if transaction.is_completing() {
            return CloseProgress::Completing;
        }
        match transaction.begin_abort(idempotence, &self.network.features) {
            Ok(_) => CloseProgress::AbortStarted,
            Err(_) => {
                transaction.close_now();
                CloseProgress::Finished
            }
        }
    }
}

impl Transaction {
    /// Dequeues the highest-priority request. EndTxn waits until all batches have completed.
    fn next_request(&mut self, has_batches: bool) -> Option<TransactionRequest> {
        if !self.new_partitions.is_empty() {
            self.pending_partitions.append(&mut self.new_partitions);
            self.enqueue(RequestType::AddPartitions, None);
        }
        loop {
            let order = |(index, request): &(usize, &TransactionRequest)| (request.request_type.priority(), *index);
            let (index, request) = self.queue.iter().enumerate().min_by_key(order)?;
            let is_end_txn = matches!(request.request_type, RequestType::EndTransaction { .. });
            if is_end_txn && has_batches {
                return None;
            }
            let request = self.queue.remove(index);
            let is_lookup = matches!(request.request_type, RequestType::FindCoordinator { .. });
            if let Some(error) = self.last_error.clone().filter(|_| self.has_error() && !is_lookup) {
                self.complete(request.call, Err(error));
            } else if is_end_txn && !self.is_started {
                // The transaction never started on the coordinator, so EndTxn is unnecessary.
                self.reset();
                self.complete(request.call, Ok(()));
            } else {
                return Some(request);
            }
        }
    }

    /// Fails all pending requests when the producer is closed forcibly.
    pub(in crate::producer) fn close_now(&mut self) {
        let error = JavaError::new("org.apache.kafka.common.KafkaException", "The producer closed forcefully");
        self.queue.extend(self.in_flight.take().map(|(_, request)| request));
        self.fail_queued_requests(error);
    }

    /// Fails the requests that have not been sent, and enters the fatal error state.
    fn fail_queued_requests(&mut self, error: JavaError) {
        for request in std::mem::take(&mut self.queue) {
            self.complete(request.call, Err(error.clone()));
        }
        self.transition_to_fatal_error(error);
    }
}
