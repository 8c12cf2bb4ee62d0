//! Handles InitProducerId, AddPartitionsToTxn, AddOffsetsToTxn and EndTxn (`KafkaApis`). A state change is acknowledged only
//! after its record is committed.

use super::super::producer_ids;
use crate::{
    connections::RequestId,
    node::Broker,
    transaction::{
        InitOutcome, Step,
        state::{Producer, TransactionVersion},
    },
};
use ottla_collections::OrderedMap;
use ottla_wire::{
    ErrorCode, ProducerId, ResponseKind, TopicPartition, TransactionalId,
    java::{order_by_hash, string_hash},
    messages::{
        AddOffsetsToTxnRequest, AddOffsetsToTxnResponse, AddPartitionsToTxnRequest, AddPartitionsToTxnResponse,
        EndTxnRequest, EndTxnResponse, InitProducerIdRequest,
        add_partitions_to_txn_request::{AddPartitionsToTxnTopic, AddPartitionsToTxnTransaction},
        add_partitions_to_txn_response::{
            AddPartitionsToTxnPartitionResult, AddPartitionsToTxnResult, AddPartitionsToTxnTopicResult,
        },
    },
    topic_name,
};
use ottla_world::Context;
use std::collections::BTreeSet;

/// The request that is waiting for a write.
#[derive(Clone, Debug)]
pub(crate) enum Waiter {
    InitProducerId(RequestId),
    /// An InitProducerId that must abort a transaction first. The client then retries.
    Fencing(RequestId),
    /// One transaction in an AddPartitionsToTxn request, with its partitions.
    AddPartitions(RequestId, TransactionalId, BTreeSet<TopicPartition>),
    AddOffsets(RequestId),
    EndTransaction(RequestId),
    NoRequest,
}

/// Collects the results of an AddPartitionsToTxn request, which may contain several transactions.
#[derive(Clone, Debug)]
pub(crate) struct PendingAddPartitions {
    expected_results: usize,
    results: Vec<AddPartitionsToTxnResult>,
}

/// The first inter-broker version of AddPartitionsToTxn, which batches transactions.
const BROKERS_VERSION: i16 = 4;

impl Broker {
    /// Handles InitProducerId for a transactional producer.
    pub(crate) fn init_transactional(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        transactional_id: &str,
        r: &InitProducerIdRequest,
    ) {
        let expected = match (r.producer_id.0, r.producer_epoch) {
            (-1, -1) => Ok(None),
            (-1, _) | (_, -1) => Err(ErrorCode::InvalidRequest),
            (id, epoch) => Ok(Some(Producer { id, epoch })),
        };
        let outcome = expected.and_then(|expected| {
            self.with_decision_context(cx, |coordinator, context| {
                coordinator.init_producer(context, transactional_id, r.transaction_timeout_ms, expected)
            })
        });
        match outcome {
            Ok(InitOutcome::Write(write)) => self.append_transaction_record(cx, write, Waiter::InitProducerId(id)),
            Ok(InitOutcome::AbortFirst(write)) => self.append_transaction_record(cx, write, Waiter::Fencing(id)),
            Err(error) => self.notify_waiter(cx, Waiter::InitProducerId(id), Err(error)),
        }
    }

    /// Responds to a waiting request with the result.
    pub(super) fn notify_waiter(&mut self, cx: &mut Context<'_>, waiter: Waiter, result: Result<Producer, ErrorCode>) {
        let producer = result.unwrap_or(Producer::NONE);
        let error = result.err().unwrap_or(ErrorCode::None);
        let response = match waiter {
            Waiter::NoRequest => return,
            Waiter::InitProducerId(id) => {
                let code = self.error_for_version(id, 4, error);
                return self.respond(cx, id, producer_ids::init_response(code, producer.id, producer.epoch));
            }
            Waiter::Fencing(id) => {
                let code = if error.is_none() {
                    ErrorCode::ConcurrentTransactions
                } else {
                    self.error_for_version(id, 4, error)
                };
                return self.respond(cx, id, producer_ids::init_response(code, -1, -1));
            }
            Waiter::AddPartitions(id, transactional_id, partitions) => {
                let error = self.error_for_version(id, 2, error);
                let results = partitions.into_iter().map(|tp| (tp, error));
                return self.add_transaction_result(cx, id, result_of(transactional_id, results));
            }
            Waiter::AddOffsets(id) => {
                let response =
                    AddOffsetsToTxnResponse::default().with_error_code(self.error_for_version(id, 2, error).code());
                (id, ResponseKind::AddOffsetsToTxn(response))
            }
            Waiter::EndTransaction(id) => {
                let mut response =
                    EndTxnResponse::default().with_error_code(self.error_for_version(id, 2, error).code());
                if self.connections.version_of(id).is_some_and(|version| version >= 5) {
                    response = response.with_producer_id(ProducerId(producer.id)).with_producer_epoch(producer.epoch);
                }
                (id, ResponseKind::EndTxn(response))
            }
        };
        self.respond(cx, response.0, response.1);
    }

    /// Maps `PRODUCER_FENCED` to `INVALID_PRODUCER_EPOCH` if the request's version is below `known_since`.
    fn error_for_version(&self, id: RequestId, known_since: i16, error: ErrorCode) -> ErrorCode {
        let is_old = self.connections.version_of(id).is_some_and(|version| version < known_since);
        if is_old && error == ErrorCode::ProducerFenced { ErrorCode::InvalidProducerEpoch } else { error }
    }

    pub(crate) fn add_partitions_to_txn(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        version: i16,
        request: AddPartitionsToTxnRequest,
    ) {
        let transactions = match version {
            BROKERS_VERSION.. => request.transactions,
            _ => vec![
                AddPartitionsToTxnTransaction::default()
                    .with_transactional_id(request.v3_and_below_transactional_id)
                    .with_producer_id(request.v3_and_below_producer_id)
                    .with_producer_epoch(request.v3_and_below_producer_epoch)
                    .with_topics(request.v3_and_below_topics),
            ],
        };
        if transactions.is_empty() {
            return self.respond(cx, id, ResponseKind::AddPartitionsToTxn(AddPartitionsToTxnResponse::default()));
        }
        let pending_adds = PendingAddPartitions { expected_results: transactions.len(), results: Vec::new() };
        self.transactions.pending_adds.insert(id, pending_adds);
        for transaction in transactions {
            self.add_partitions_for_transaction(cx, id, transaction);
        }
    }

    fn add_partitions_for_transaction(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        r: AddPartitionsToTxnTransaction,
    ) {
        let partitions_of = |topic: &AddPartitionsToTxnTopic| {
            let name = topic.name.to_string();
            topic.partitions.iter().map(move |index| TopicPartition::new(name.clone(), *index)).collect::<Vec<_>>()
        };
        let partitions: BTreeSet<TopicPartition> = r.topics.iter().flat_map(partitions_of).collect();
        let exists = |tp: &TopicPartition| self.image.partition(&tp.topic, tp.partition).is_some();
        if !partitions.iter().all(exists) {
            let validation = |tp: &TopicPartition| match exists(tp) {
                true => ErrorCode::OperationNotAttempted,
                false => ErrorCode::UnknownTopicOrPartition,
            };
            let results: Vec<_> = partitions.iter().map(|tp| (tp.clone(), validation(tp))).collect();
            return self.add_transaction_result(cx, id, result_of(r.transactional_id, results.into_iter()));
        }
        let producer = Producer { id: r.producer_id.0, epoch: r.producer_epoch };
        let coordinator = &mut self.transactions.coordinator;
        if r.verify_only {
            let validation = coordinator.verify_partitions(&r.transactional_id, producer, &partitions);
            let results = validation.unwrap_or_else(|error| partitions.into_iter().map(|tp| (tp, error)).collect());
            return self.add_transaction_result(cx, id, result_of(r.transactional_id, results.into_iter()));
        }
        // Under `transaction.version` 2, brokers send this request on behalf of clients.
        let by_broker = self.connections.version_of(id).is_none_or(|version| version >= BROKERS_VERSION);
        let version = if by_broker { TransactionVersion::V2 } else { TransactionVersion::V0 };
        let step = coordinator.add_partitions(cx.wall_ms(), &r.transactional_id, producer, &partitions, version);
        self.apply_transaction_step(cx, step, Waiter::AddPartitions(id, r.transactional_id, partitions));
    }

    /// Appends the step's record, or responds immediately if there is none.
    fn apply_transaction_step(&mut self, cx: &mut Context<'_>, step: Result<Step, ErrorCode>, waiter: Waiter) {
        match step {
            Ok(Step::Write(write)) => self.append_transaction_record(cx, write, waiter),
            Ok(Step::Unchanged(producer)) => self.notify_waiter(cx, waiter, Ok(producer)),
            Err(error) => self.notify_waiter(cx, waiter, Err(error)),
        }
    }

    /// Adds one transaction's result to an AddPartitionsToTxn response, and sends it after the last one.
    fn add_transaction_result(&mut self, cx: &mut Context<'_>, id: RequestId, result: AddPartitionsToTxnResult) {
        let Some(pending_adds) = self.transactions.pending_adds.get_mut(&id) else { return };
        pending_adds.results.push(result);
        if pending_adds.results.len() < pending_adds.expected_results {
            return;
        }
        let pending_adds = self.transactions.pending_adds.remove(&id);
        let mut results = pending_adds.map(|pending_adds| pending_adds.results).unwrap_or_default();
        for result in &mut results {
            order_by_hash(&mut result.topic_results, |topic| string_hash(&topic.name), 16);
        }
        let is_old = self.connections.version_of(id).is_some_and(|version| version < BROKERS_VERSION);
        let response = AddPartitionsToTxnResponse::default();
        let response = match is_old {
            true => {
                response.with_results_by_topic_v3_and_below(results.into_iter().flat_map(|r| r.topic_results).collect())
            }
            false => response.with_results_by_transaction(results),
        };
        self.respond(cx, id, ResponseKind::AddPartitionsToTxn(response));
    }

    /// Adds the group's `__consumer_offsets` partition to the transaction.
    pub(crate) fn add_offsets_to_txn(&mut self, cx: &mut Context<'_>, id: RequestId, r: &AddOffsetsToTxnRequest) {
        let partitions =
            BTreeSet::from([TopicPartition::new(super::OFFSETS_TOPIC, self.groups.partition_for(&r.group_id))]);
        let producer = Producer { id: r.producer_id.0, epoch: r.producer_epoch };
        let (coordinator, version) = (&mut self.transactions.coordinator, TransactionVersion::V0);
        let step = coordinator.add_partitions(cx.wall_ms(), &r.transactional_id, producer, &partitions, version);
        self.apply_transaction_step(cx, step, Waiter::AddOffsets(id));
    }

    pub(crate) fn end_txn(&mut self, cx: &mut Context<'_>, id: RequestId, version: i16, r: &EndTxnRequest) {
        let producer = Producer { id: r.producer_id.0, epoch: r.producer_epoch };
        // From version 5, ending a transaction bumps the producer epoch, and the client adopts the new epoch (KIP-890).
        let version = if version >= 5 { TransactionVersion::V2 } else { TransactionVersion::V0 };
        let step = self.with_decision_context(cx, |coordinator, context| {
            coordinator.end(context, &r.transactional_id, producer, r.committed, version)
        });
        self.apply_transaction_step(cx, step, Waiter::EndTransaction(id));
    }
}

fn result_of(
    transactional_id: TransactionalId,
    results: impl Iterator<Item = (TopicPartition, ErrorCode)>,
) -> AddPartitionsToTxnResult {
    let mut topics: OrderedMap<String, Vec<AddPartitionsToTxnPartitionResult>> = OrderedMap::new();
    for (TopicPartition { topic, partition }, error) in results {
        let row = AddPartitionsToTxnPartitionResult::default().with_partition_index(partition);
        topics.entry(topic).or_default().push(row.with_partition_error_code(error.code()));
    }
    let topic = |(name, rows): (String, _)| {
        AddPartitionsToTxnTopicResult::default().with_name(topic_name(&name)).with_results_by_partition(rows)
    };
    AddPartitionsToTxnResult::default()
        .with_transactional_id(transactional_id)
        .with_topic_results(topics.into_iter().map(topic).collect())
}
