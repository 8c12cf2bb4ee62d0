//! Handles coordinator responses (`handleResponse` in Kafka's `TxnRequestHandler` subclasses). Each response completes its
//! request, retries it or fails the transaction.

use super::request::{CoordinatorType, RequestType, TransactionRequest};
use super::{Transaction, TransactionState};
use crate::producer::idempotence::IdempotenceState;
use crate::{JavaError, Node, TopicPartition, authorization};
use ottla_wire::{
    ErrorCode, ResponseKind,
    messages::{AddPartitionsToTxnResponse, EndTxnResponse, FindCoordinatorResponse, TxnOffsetCommitResponse},
};
use ottla_world::Time;

/// A shorter backoff for adding the first partition, while the previous transaction is still completing.
const FIRST_PARTITION_BACKOFF_MS: u64 = 20;

/// The action to take after a response.
#[derive(Clone, Debug, PartialEq, Eq)]
enum ResponseAction {
    /// Complete the request and its call.
    Done,
    /// The request succeeded, and a follow-up request completes the call.
    Continued,
    /// Retry after this many milliseconds, or after `retry.backoff.ms` if `None`.
    Retry(Option<u64>),
    /// Look up the coordinator again, then retry.
    FindAndRetry,
    Abortable(JavaError),
    /// Abortable if the epoch can be bumped, otherwise fatal.
    UnknownProducer(JavaError),
    Fatal(JavaError),
}

fn kafka_exception(text: String) -> JavaError {
    JavaError::new("org.apache.kafka.common.KafkaException", text)
}

/// Classifies the errors that most transaction coordinator responses handle alike. Returns `None` for other errors.
fn common_action(error: ErrorCode) -> Option<ResponseAction> {
    Some(match error {
        ErrorCode::None => ResponseAction::Done,
        ErrorCode::CoordinatorNotAvailable | ErrorCode::NotCoordinator => ResponseAction::FindAndRetry,
        error if error.is_retriable() => ResponseAction::Retry(None),
        // Older coordinators return INVALID_PRODUCER_EPOCH instead of PRODUCER_FENCED.
        ErrorCode::InvalidProducerEpoch | ErrorCode::ProducerFenced => {
            ResponseAction::Fatal(JavaError::from_error_code(ErrorCode::ProducerFenced, None))
        }
        ErrorCode::TransactionalIdAuthorizationFailed
        | ErrorCode::InvalidTxnState
        | ErrorCode::InvalidProducerIdMapping => ResponseAction::Fatal(JavaError::from_error_code(error, None)),
        ErrorCode::UnknownProducerId => ResponseAction::UnknownProducer(JavaError::from_error_code(error, None)),
        ErrorCode::TransactionAbortable => ResponseAction::Abortable(JavaError::from_error_code(error, None)),
        _ => return None,
    })
}

/// Like `common_action`, but any other error is fatal, with `unexpected` as the message prefix.
fn action_or_fatal(error: ErrorCode, unexpected: &str) -> ResponseAction {
    common_action(error).unwrap_or_else(|| unexpected_error(error, unexpected))
}

fn unexpected_error(error: ErrorCode, unexpected: &str) -> ResponseAction {
    ResponseAction::Fatal(kafka_exception(format!("{unexpected}{}", error.message())))
}

fn group_authorization_error(group: &str) -> ResponseAction {
    ResponseAction::Abortable(authorization::group_error(group))
}

impl Transaction {
    /// Handles the response to a transactional request.
    pub(super) fn on_response(
        &mut self,
        request: TransactionRequest,
        response: &ResponseKind,
        idempotence: &mut IdempotenceState,
        now: Time,
    ) {
        let action = match (&request.request_type, response) {
            (RequestType::FindCoordinator { coordinator_type, key }, ResponseKind::FindCoordinator(response)) => {
                self.handle_find_coordinator(*coordinator_type, key, response)
            }
            (RequestType::InitProducerId { is_epoch_bump }, ResponseKind::InitProducerId(response)) => {
                let error = ErrorCode::from_code(response.error_code);
                if error.is_none() {
                    idempotence.producer = Some((response.producer_id.0, response.producer_epoch));
                    if *is_epoch_bump {
                        idempotence.reset_sequences();
                    }
                    self.transition_or_fail(TransactionState::Ready);
                }
                init_producer_id_action(error)
            }
            (RequestType::AddPartitions, ResponseKind::AddPartitionsToTxn(response)) => {
                self.handle_add_partitions(response)
            }
            (RequestType::AddOffsets { group, offsets }, ResponseKind::AddOffsetsToTxn(response)) => {
                match ErrorCode::from_code(response.error_code) {
                    ErrorCode::None => {
                        self.is_started = true;
                        self.pending_offsets.extend(offsets.clone());
                        self.enqueue(RequestType::CommitOffsets { group: group.clone() }, request.call);
                        ResponseAction::Continued
                    }
                    ErrorCode::GroupAuthorizationFailed => group_authorization_error(&group.group_id),
                    error => action_or_fatal(error, "Unexpected error in AddOffsetsToTxnResponse: "),
                }
            }
            (RequestType::CommitOffsets { group }, ResponseKind::TxnOffsetCommit(response)) => {
                self.handle_txn_offset_commit(&group.group_id, response)
            }
            (RequestType::EndTransaction { is_commit, .. }, ResponseKind::EndTxn(response)) => {
                self.handle_end_txn(*is_commit, response, idempotence)
            }
            _ => ResponseAction::Fatal(kafka_exception(
                "Could not execute transactional request for unknown reasons".into(),
            )),
        };
        self.apply_action(action, request, now);
    }

    fn apply_action(&mut self, action: ResponseAction, request: TransactionRequest, now: Time) {
        match action {
            ResponseAction::Done => self.complete(request.call, Ok(())),
            ResponseAction::Continued => {}
            ResponseAction::Retry(backoff_ms) => self.retry(request, now, backoff_ms.unwrap_or(self.retry_backoff_ms)),
            ResponseAction::FindAndRetry => {
                self.lookup_coordinator_for(&request.request_type);
                self.retry(request, now, self.retry_backoff_ms);
            }
            ResponseAction::UnknownProducer(error) if !self.can_abort_safely() => {
                self.apply_action(ResponseAction::Fatal(error), request, now);
            }
            ResponseAction::UnknownProducer(error) => {
                self.epoch_bump_required |= self.needs_client_epoch_bump();
                self.apply_action(ResponseAction::Abortable(error), request, now);
            }
            ResponseAction::Abortable(error) => {
                self.complete(request.call, Err(error.clone()));
                self.transition_to_abortable_error(error);
            }
            ResponseAction::Fatal(error) => {
                self.complete(request.call, Err(error.clone()));
                self.transition_to_fatal_error(error);
            }
        }
    }

    fn handle_find_coordinator(
        &mut self,
        coordinator_type: CoordinatorType,
        key: &str,
        response: &FindCoordinatorResponse,
    ) -> ResponseAction {
        let [result] = response.coordinators.as_slice() else {
            let text = "Group coordinator lookup failed: Invalid response containing more than a single coordinator";
            return ResponseAction::Fatal(JavaError::illegal_state(text));
        };
        match ErrorCode::from_code(result.error_code) {
            ErrorCode::None => {
                let node = Node::new(result.node_id.0, result.host.as_str(), u16::try_from(result.port).unwrap_or(0));
                match coordinator_type {
                    CoordinatorType::Group => self.group_coordinator = Some(node),
                    CoordinatorType::Transaction => self.coordinator = Some(node),
                }
                ResponseAction::Done
            }
            error if error.is_retriable() => ResponseAction::Retry(None),
            ErrorCode::GroupAuthorizationFailed => group_authorization_error(key),
            error @ ErrorCode::TransactionalIdAuthorizationFailed => {
                ResponseAction::Fatal(JavaError::from_error_code(error, None))
            }
            error @ ErrorCode::TransactionAbortable => {
                ResponseAction::Abortable(JavaError::from_error_code(error, None))
            }
            _ => ResponseAction::Fatal(kafka_exception(format!(
                "Could not find a coordinator with type {} with key {key} due to unexpected error: {}",
                coordinator_type.name(),
                result.error_message.as_deref().unwrap_or("null")
            ))),
        }
    }

    fn handle_add_partitions(&mut self, response: &AddPartitionsToTxnResponse) -> ResponseAction {
        let results = response.results_by_topic_v3_and_below.iter().flat_map(|topic| {
            let partition = |index| TopicPartition::new(topic.name.as_str(), index);
            let results = topic.results_by_partition.iter();
            results.map(move |r| (partition(r.partition_index), ErrorCode::from_code(r.partition_error_code)))
        });
        let results: Vec<(TopicPartition, ErrorCode)> = results.collect();
        for (_, error) in &results {
            let action = match *error {
                ErrorCode::None => None,
                ErrorCode::ConcurrentTransactions if self.partitions.is_empty() => {
                    Some(ResponseAction::Retry(Some(FIRST_PARTITION_BACKOFF_MS.min(self.retry_backoff_ms))))
                }
                error => common_action(error),
            };
            if let Some(action) = action {
                return action;
            }
        }
        for (partition, _) in &results {
            self.pending_partitions.remove(partition);
        }
        let is_unauthorized = |(_, error): &&(TopicPartition, ErrorCode)| *error == ErrorCode::TopicAuthorizationFailed;
        if results.iter().any(|result| is_unauthorized(&result)) {
            let topics = results.iter().filter(is_unauthorized).map(|(partition, _)| partition.topic.as_str());
            return ResponseAction::Abortable(authorization::topic_error(topics));
        }
        if results.iter().any(|(_, error)| !error.is_none()) {
            let texts: Vec<String> = results.iter().map(|(partition, error)| format!("{partition}={error}")).collect();
            let text = format!("Could not add partitions to transaction due to errors: {{{}}}", texts.join(", "));
            return ResponseAction::Abortable(kafka_exception(text));
        }
        self.partitions.extend(results.into_iter().map(|(partition, _)| partition));
        self.is_started = true;
        ResponseAction::Done
    }

    fn handle_txn_offset_commit(&mut self, group: &str, response: &TxnOffsetCommitResponse) -> ResponseAction {
        let mut needs_lookup = false;
        for topic in &response.topics {
            for partition in &topic.partitions {
                match ErrorCode::from_code(partition.error_code) {
                    ErrorCode::None => {
                        let key = TopicPartition::new(topic.name.as_str(), partition.partition_index);
                        self.pending_offsets.remove(&key);
                    }
                    ErrorCode::CoordinatorNotAvailable | ErrorCode::NotCoordinator | ErrorCode::RequestTimedOut => {
                        needs_lookup = true;
                    }
                    error if error.is_retriable() => {}
                    error => {
                        self.pending_offsets.clear();
                        return offset_commit_action(group, error);
                    }
                }
            }
        }
        match (needs_lookup, self.pending_offsets.is_empty()) {
            (_, true) => ResponseAction::Done,
            (true, false) => ResponseAction::FindAndRetry,
            (false, false) => ResponseAction::Retry(None),
        }
    }

    fn handle_end_txn(
        &mut self,
        is_commit: bool,
        response: &EndTxnResponse,
        idempotence: &mut IdempotenceState,
    ) -> ResponseAction {
        match ErrorCode::from_code(response.error_code) {
            ErrorCode::None => {
                if response.producer_id.0 != -1 {
                    idempotence.producer = Some((response.producer_id.0, response.producer_epoch));
                    idempotence.reset_sequences();
                }
                self.reset();
                ResponseAction::Done
            }
            error @ ErrorCode::TransactionAbortable if !is_commit => {
                let text = "Failed to abort transaction".to_owned();
                ResponseAction::Fatal(kafka_exception(text).caused_by(JavaError::from_error_code(error, None)))
            }
            error => action_or_fatal(error, "Unhandled error in EndTxnResponse: "),
        }
    }
}

fn init_producer_id_action(error: ErrorCode) -> ResponseAction {
    let unexpected = "Unexpected error in InitProducerIdResponse; ";
    match error {
        ErrorCode::TransactionalIdAuthorizationFailed | ErrorCode::ClusterAuthorizationFailed => {
            ResponseAction::Abortable(JavaError::from_error_code(error, None))
        }
        ErrorCode::InvalidTxnState | ErrorCode::InvalidProducerIdMapping | ErrorCode::UnknownProducerId => {
            unexpected_error(error, unexpected)
        }
        error => action_or_fatal(error, unexpected),
    }
}

fn offset_commit_action(group: &str, error: ErrorCode) -> ResponseAction {
    let unexpected = "Unexpected error in TxnOffsetCommitResponse: ";
    match error {
        ErrorCode::GroupAuthorizationFailed => group_authorization_error(group),
        ErrorCode::FencedInstanceId => ResponseAction::Abortable(JavaError::from_error_code(error, None)),
        ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration => {
            let class = "org.apache.kafka.clients.consumer.CommitFailedException";
            let prefix = "Transaction offset Commit failed due to consumer group metadata mismatch: ";
            ResponseAction::Abortable(JavaError::new(class, format!("{prefix}{}", error.message())))
        }
        ErrorCode::UnsupportedForMessageFormat => ResponseAction::Fatal(JavaError::from_error_code(error, None)),
        ErrorCode::InvalidTxnState | ErrorCode::InvalidProducerIdMapping | ErrorCode::UnknownProducerId => {
            unexpected_error(error, unexpected)
        }
        error => action_or_fatal(error, unexpected),
    }
}
