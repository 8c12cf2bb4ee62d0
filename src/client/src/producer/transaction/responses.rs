//! Handles coordinator responses (`handleResponse` in Kafka's `TxnRequestHandler` subclasses). Each response completes its
//! request, retries it or fails the transaction.

use super::request::{Coordinator, RequestType, TransactionRequest};
use super::{Transaction, TransactionState};
use crate::producer::idempotence::IdempotenceState;
use crate::{JavaError, Node, TopicPartition};
use ottla_wire::{
    ErrorCode, ResponseKind,
    messages::{AddPartitionsToTxnResponse, EndTxnResponse, FindCoordinatorResponse, TxnOffsetCommitResponse},
};
use ottla_world::Time;

/// A shorter backoff for adding the first partition, while the previous transaction is still completing.
const FIRST_PARTITION_BACKOFF_MS: u64 = 20;

/// The action to take after a response.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Verdict {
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

/// Classifies the errors common to all transaction coordinator responses. Returns `None` for other errors.
fn known_verdict(error: ErrorCode) -> Option<Verdict> {
    Some(match error {
        ErrorCode::None => Verdict::Done,
        ErrorCode::CoordinatorNotAvailable | ErrorCode::NotCoordinator => Verdict::FindAndRetry,
        error if error.is_retriable() => Verdict::Retry(None),
        // Older coordinators return INVALID_PRODUCER_EPOCH instead of PRODUCER_FENCED.
        ErrorCode::InvalidProducerEpoch | ErrorCode::ProducerFenced => {
            Verdict::Fatal(JavaError::from_error_code(ErrorCode::ProducerFenced, None))
        }
        ErrorCode::TransactionalIdAuthorizationFailed
        | ErrorCode::InvalidTxnState
        | ErrorCode::InvalidProducerIdMapping => Verdict::Fatal(JavaError::from_error_code(error, None)),
        ErrorCode::UnknownProducerId => Verdict::UnknownProducer(JavaError::from_error_code(error, None)),
        ErrorCode::TransactionAbortable => Verdict::Abortable(JavaError::from_error_code(error, None)),
        _ => return None,
    })
}

/// Like `known_verdict`, but any other error is fatal, with `unexpected` as the message prefix.
fn verdict(error: ErrorCode, unexpected: &str) -> Verdict {
    known_verdict(error).unwrap_or_else(|| unexpected_error(error, unexpected))
}

fn unexpected_error(error: ErrorCode, unexpected: &str) -> Verdict {
    Verdict::Fatal(kafka_exception(format!("{unexpected}{}", error.message())))
}

fn group_authorization(group: &str) -> Verdict {
    let text = format!("Not authorized to access group: {group}");
    Verdict::Abortable(JavaError::from_error_code(ErrorCode::GroupAuthorizationFailed, Some(&text)))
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
        let verdict = match (&request.request_type, response) {
            (RequestType::FindCoordinator { which, key }, ResponseKind::FindCoordinator(response)) => {
                self.handle_find_coordinator(*which, key, response)
            }
            (RequestType::InitProducerId { bumps }, ResponseKind::InitProducerId(response)) => {
                let error = ErrorCode::from_code(response.error_code);
                if error.is_none() {
                    idempotence.producer = Some((response.producer_id.0, response.producer_epoch));
                    if *bumps {
                        idempotence.forget_sequences();
                    }
                    self.enter(TransactionState::Ready);
                }
                init_verdict(error)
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
                        Verdict::Continued
                    }
                    ErrorCode::GroupAuthorizationFailed => group_authorization(&group.group_id),
                    error => verdict(error, "Unexpected error in AddOffsetsToTxnResponse: "),
                }
            }
            (RequestType::CommitOffsets { group }, ResponseKind::TxnOffsetCommit(response)) => {
                self.handle_txn_offset_commit(&group.group_id, response)
            }
            (RequestType::EndTransaction { commits, .. }, ResponseKind::EndTxn(response)) => {
                self.handle_end_txn(*commits, response, idempotence)
            }
            _ => Verdict::Fatal(kafka_exception("Could not execute transactional request for unknown reasons".into())),
        };
        self.apply_verdict(verdict, request, now);
    }

    fn apply_verdict(&mut self, verdict: Verdict, request: TransactionRequest, now: Time) {
        match verdict {
            Verdict::Done => self.complete(request.call, Ok(())),
            Verdict::Continued => {}
            Verdict::Retry(backoff_ms) => self.retry(request, now, backoff_ms.unwrap_or(self.retry_backoff_ms)),
            Verdict::FindAndRetry => {
                self.look_up_for(&request.request_type);
                self.retry(request, now, self.retry_backoff_ms);
            }
            Verdict::UnknownProducer(error) if !self.can_abort_safely() => {
                self.apply_verdict(Verdict::Fatal(error), request, now);
            }
            Verdict::UnknownProducer(error) => {
                self.needs_bump |= self.wants_client_bump();
                self.apply_verdict(Verdict::Abortable(error), request, now);
            }
            Verdict::Abortable(error) => {
                self.complete(request.call, Err(error.clone()));
                self.transition_to_abortable_error(error);
            }
            Verdict::Fatal(error) => {
                self.complete(request.call, Err(error.clone()));
                self.transition_to_fatal_error(error);
            }
        }
    }

    fn handle_find_coordinator(
        &mut self,
        which: Coordinator,
        key: &str,
        response: &FindCoordinatorResponse,
    ) -> Verdict {
        let [found] = response.coordinators.as_slice() else {
            let text = "Group coordinator lookup failed: Invalid response containing more than a single coordinator";
            return Verdict::Fatal(JavaError::illegal_state(text));
        };
        match ErrorCode::from_code(found.error_code) {
            ErrorCode::None => {
                let node = Node::new(found.node_id.0, found.host.as_str(), u16::try_from(found.port).unwrap_or(0));
                match which {
                    Coordinator::Group => self.group_coordinator = Some(node),
                    Coordinator::Transaction => self.coordinator = Some(node),
                }
                Verdict::Done
            }
            error if error.is_retriable() => Verdict::Retry(None),
            ErrorCode::GroupAuthorizationFailed => group_authorization(key),
            error @ ErrorCode::TransactionalIdAuthorizationFailed => {
                Verdict::Fatal(JavaError::from_error_code(error, None))
            }
            error @ ErrorCode::TransactionAbortable => Verdict::Abortable(JavaError::from_error_code(error, None)),
            _ => Verdict::Fatal(kafka_exception(format!(
                "Could not find a coordinator with type {} with key {key} due to unexpected error: {}",
                which.name(),
                found.error_message.as_deref().unwrap_or("null")
            ))),
        }
    }

    fn handle_add_partitions(&mut self, response: &AddPartitionsToTxnResponse) -> Verdict {
        let results = response.results_by_topic_v3_and_below.iter().flat_map(|topic| {
            let partition = |index| TopicPartition::new(topic.name.as_str(), index);
            let results = topic.results_by_partition.iter();
            results.map(move |r| (partition(r.partition_index), ErrorCode::from_code(r.partition_error_code)))
        });
        let results: Vec<(TopicPartition, ErrorCode)> = results.collect();
        for (_, error) in &results {
            let verdict = match *error {
                ErrorCode::None => None,
                ErrorCode::ConcurrentTransactions if self.partitions.is_empty() => {
                    Some(Verdict::Retry(Some(FIRST_PARTITION_BACKOFF_MS.min(self.retry_backoff_ms))))
                }
                error => known_verdict(error),
            };
            if let Some(verdict) = verdict {
                return verdict;
            }
        }
        for (partition, _) in &results {
            self.pending_partitions.remove(partition);
        }
        if results.iter().any(|(_, error)| !error.is_none()) {
            let texts: Vec<String> = results.iter().map(|(partition, error)| format!("{partition}={error}")).collect();
            let text = format!("Could not add partitions to transaction due to errors: {{{}}}", texts.join(", "));
            return Verdict::Abortable(kafka_exception(text));
        }
        self.partitions.extend(results.into_iter().map(|(partition, _)| partition));
        self.is_started = true;
        Verdict::Done
    }

    fn handle_txn_offset_commit(&mut self, group: &str, response: &TxnOffsetCommitResponse) -> Verdict {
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
                        return offsets_verdict(group, error);
                    }
                }
            }
        }
        match (needs_lookup, self.pending_offsets.is_empty()) {
            (_, true) => Verdict::Done,
            (true, false) => Verdict::FindAndRetry,
            (false, false) => Verdict::Retry(None),
        }
    }

    fn handle_end_txn(
        &mut self,
        commits: bool,
        response: &EndTxnResponse,
        idempotence: &mut IdempotenceState,
    ) -> Verdict {
        match ErrorCode::from_code(response.error_code) {
            ErrorCode::None => {
                if response.producer_id.0 != -1 {
                    idempotence.producer = Some((response.producer_id.0, response.producer_epoch));
                    idempotence.forget_sequences();
                }
                self.reset();
                Verdict::Done
            }
            error @ ErrorCode::TransactionAbortable if !commits => {
                let text = "Failed to abort transaction".to_owned();
                Verdict::Fatal(kafka_exception(text).caused_by(JavaError::from_error_code(error, None)))
            }
            error => verdict(error, "Unhandled error in EndTxnResponse: "),
        }
    }
}

fn init_verdict(error: ErrorCode) -> Verdict {
    let unexpected = "Unexpected error in InitProducerIdResponse; ";
    match error {
        ErrorCode::TransactionalIdAuthorizationFailed | ErrorCode::ClusterAuthorizationFailed => {
            Verdict::Abortable(JavaError::from_error_code(error, None))
        }
        ErrorCode::InvalidTxnState | ErrorCode::InvalidProducerIdMapping | ErrorCode::UnknownProducerId => {
            unexpected_error(error, unexpected)
        }
        error => verdict(error, unexpected),
    }
}

fn offsets_verdict(group: &str, error: ErrorCode) -> Verdict {
    let unexpected = "Unexpected error in TxnOffsetCommitResponse: ";
    match error {
        ErrorCode::GroupAuthorizationFailed => group_authorization(group),
        ErrorCode::FencedInstanceId => Verdict::Abortable(JavaError::from_error_code(error, None)),
        ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration => {
            let class = "org.apache.kafka.clients.consumer.CommitFailedException";
            let why = "Transaction offset Commit failed due to consumer group metadata mismatch: ";
            Verdict::Abortable(JavaError::new(class, format!("{why}{}", error.message())))
        }
        ErrorCode::UnsupportedForMessageFormat => Verdict::Fatal(JavaError::from_error_code(error, None)),
        ErrorCode::InvalidTxnState | ErrorCode::InvalidProducerIdMapping | ErrorCode::UnknownProducerId => {
            unexpected_error(error, unexpected)
        }
        error => verdict(error, unexpected),
    }
}
