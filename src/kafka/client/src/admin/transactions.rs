//! Admin calls for kafka-transactions (Kafka's `DescribeTransactionsHandler`, `ListTransactionsHandler`,
//! `DescribeProducersHandler`, `AbortTransactionHandler`, `FenceProducersHandler`).
//!
//! Requests for transactional IDs go to their coordinators. Requests for a partition's producers go to its leader, unless the
//! caller names a broker.

use super::Admin;
use super::body::VersionedRequest;
use super::call::{Call, CallError, CallKind, CallResult, Target};
use super::cluster::by_topic;
use super::leaders::retry_lookup;
use super::request::{AdminRequest, AdminRequest as Q};
use super::response::{AdminResponse, AdminResponse as A, ProducerState, TransactionDescription, TransactionListing};
use crate::{JavaError, TopicPartition};
use ottla_wire::{
    ErrorCode, ProducerId, RequestKind, ResponseKind,
    messages::{
        DescribeProducersRequest, DescribeProducersResponse, DescribeTransactionsRequest, DescribeTransactionsResponse,
        InitProducerIdRequest, ListTransactionsRequest, ListTransactionsResponse, WriteTxnMarkersRequest,
        describe_producers_request::TopicRequest,
        write_txn_markers_request::{WritableTxnMarker, WritableTxnMarkerTopic},
    },
    str_bytes, topic_name, transactional_id,
};
use ottla_world::Context;
use std::collections::BTreeMap;

type PlannedCall = (String, Target, CallKind);

/// Returns the initial calls and an empty response for a transaction operation, or `None` for other operations.
pub(super) fn plan(request: &AdminRequest) -> Option<(Vec<PlannedCall>, AdminResponse)> {
    let coordinators = |name: &str, ids: &[String]| {
        vec![(format!("{name}(api=FIND_COORDINATOR)"), Target::Any, CallKind::FindCoordinators(ids.to_vec()))]
    };
    let leaders = |name: &str, partitions: Vec<TopicPartition>| {
        vec![(format!("{name}(api=METADATA)"), Target::Any, CallKind::FindLeaders(partitions))]
    };
    Some(match request {
        Q::ListTransactions { .. } => {
            let call = ("listTransactions(api=METADATA)".to_owned(), Target::Any, CallKind::FindBrokers);
            (vec![call], A::Transactions(BTreeMap::new()))
        }
        Q::DescribeTransactions { ids } => {
            (coordinators("describeTransactions", ids), A::TransactionDescriptions(BTreeMap::new()))
        }
        Q::FenceProducers { ids, .. } => (coordinators("fenceProducers", ids), A::ProducersFenced(BTreeMap::new())),
        Q::DescribeProducers { partitions, broker: Some(broker) } => {
            let name = "describeProducers(api=DESCRIBE_PRODUCERS)".to_owned();
            let call = (name, Target::Node(*broker), CallKind::OnLeader(partitions.clone()));
            (vec![call], A::Producers(BTreeMap::new()))
        }
        Q::DescribeProducers { partitions, broker: None } => {
            (leaders("describeProducers", partitions.clone()), A::Producers(BTreeMap::new()))
        }
        Q::AbortTransaction { partition, .. } => {
            (leaders("abortTransaction", vec![partition.clone()]), A::TransactionAborted(BTreeMap::new()))
        }
        _ => return None,
    })
}

/// Kafka's name for the API that is called after the lookup.
pub(super) fn api_name(request: &AdminRequest) -> Option<&'static str> {
    match request {
        Q::DescribeTransactions { .. } => Some("DESCRIBE_TRANSACTIONS"),
        Q::FenceProducers { .. } => Some("INIT_PRODUCER_ID"),
        Q::DescribeProducers { .. } => Some("DESCRIBE_PRODUCERS"),
        Q::AbortTransaction { .. } => Some("WRITE_TXN_MARKERS"),
        Q::ListTransactions { .. } => Some("LIST_TRANSACTIONS"),
        _ => None,
    }
}

/// Builds a transaction operation's request for a coordinator, leader or broker. Returns `None` for lookups and for other
/// operations.
pub(super) fn build_request(request: &AdminRequest, kind: &CallKind) -> Option<VersionedRequest> {
    match (request, kind) {
        (Q::ListTransactions { running_longer_than_ms, producer_ids, pattern }, CallKind::OnBroker(_)) => {
            let mut body = ListTransactionsRequest::default()
                .with_producer_id_filters(producer_ids.iter().map(|id| ProducerId(*id)).collect());
            let mut min_version = 0;
            if let Some(ms) = running_longer_than_ms.filter(|ms| *ms >= 0) {
                body = body.with_duration_filter(ms);
                min_version = 1;
            }
            if let Some(pattern) = pattern {
                body = body.with_transactional_id_pattern(Some(str_bytes(pattern)));
                min_version = 2;
            }
            Some((RequestKind::ListTransactions(body), (min_version, 2)))
        }
        (Q::DescribeTransactions { .. }, CallKind::OnCoordinator(ids, _)) => {
            let ids = ids.iter().map(|id| transactional_id(id)).collect();
            let body = DescribeTransactionsRequest::default().with_transactional_ids(ids);
            Some((RequestKind::DescribeTransactions(body), (0, 0)))
        }
        (Q::FenceProducers { timeout_ms, .. }, CallKind::OnCoordinator(ids, _)) => {
            // InitProducerId takes one transactional ID, so each ID has its own call.
            let body = InitProducerIdRequest::default()
                .with_transactional_id(ids.first().map(|id| transactional_id(id)))
                .with_transaction_timeout_ms(*timeout_ms)
                .with_producer_id(ProducerId(-1))
                .with_producer_epoch(-1);
            Some((RequestKind::InitProducerId(body), (3, 5)))
        }
        (Q::DescribeProducers { .. }, CallKind::OnLeader(partitions)) => {
            let topic = |(name, list)| TopicRequest::default().with_name(topic_name(name)).with_partition_indexes(list);
            let topics = by_topic(partitions).into_iter().map(topic).collect();
            let body = DescribeProducersRequest::default().with_topics(topics);
            Some((RequestKind::DescribeProducers(body), (0, 0)))
        }
        (Q::AbortTransaction { partition, producer_id, producer_epoch, coordinator_epoch }, CallKind::OnLeader(_)) => {
            let topic = WritableTxnMarkerTopic::default()
                .with_name(topic_name(&partition.topic))
                .with_partition_indexes(vec![partition.partition]);
            let marker = WritableTxnMarker::default()
                .with_producer_id(ProducerId(*producer_id))
                .with_producer_epoch(*producer_epoch)
                .with_coordinator_epoch(*coordinator_epoch)
                .with_transaction_result(false)
                .with_topics(vec![topic]);
            let body = WriteTxnMarkersRequest::default().with_markers(vec![marker]);
            Some((RequestKind::WriteTxnMarkers(body), (1, 1)))
        }
        _ => None,
    }
}

/// Whether the transaction coordinator has moved and must be looked up again.
pub(super) fn is_coordinator_moved(response: &ResponseKind) -> bool {
    let code = match response {
        ResponseKind::DescribeTransactions(r) => r.transaction_states.first().map_or(0, |state| state.error_code),
        ResponseKind::InitProducerId(r) => r.error_code,
        _ => 0,
    };
    matches!(ErrorCode::from_code(code), ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable)
}

/// Handles the response to a transaction operation. Returns `None` for other responses.
pub(super) fn handle_response(
    admin: &mut Admin,
    cx: &mut Context<'_>,
    call: &Call,
    response: &ResponseKind,
) -> Option<CallResult> {
    Some(match (response, &call.kind) {
        (ResponseKind::ListTransactions(response), CallKind::OnBroker(broker)) => {
            handle_list_response(admin, call, *broker, response)
        }
        (ResponseKind::DescribeTransactions(response), _) => handle_describe_response(admin, call, response),
        (ResponseKind::InitProducerId(response), CallKind::OnCoordinator(ids, _)) => {
            let error = ErrorCode::from_code(response.error_code);
            // CONCURRENT_TRANSACTIONS means that the producer's open transaction is still being aborted.
            if error.is_retriable() {
                return Some(Err(CallError::from_code(error, None)));
            }
            let message = ids.first().filter(|_| error == ErrorCode::TransactionalIdAuthorizationFailed).map(|id| {
                format!("InitProducerId request for transactionalId `{id}` failed due to transactional ID authorization failure")
            });
            let result = JavaError::from_code(response.error_code, message.as_deref()).map_or(Ok(()), Err);
            if let (Some((_, A::ProducersFenced(result_map))), Some(id)) = (admin.partial_response(call), ids.first()) {
                result_map.insert(id.clone(), result);
            }
            Ok(())
        }
        (ResponseKind::DescribeProducers(response), _) => handle_describe_producers_response(admin, cx, call, response),
        (ResponseKind::WriteTxnMarkers(response), CallKind::OnLeader(partitions)) => {
            let rows = response.markers.iter().flat_map(|m| &m.topics).flat_map(|t| &t.partitions);
            let code = rows.map(|row| row.error_code).next().unwrap_or(ErrorCode::UnknownServerError.code());
            if ErrorCode::from_code(code).is_retriable() {
                retry_lookup(admin, cx, call, partitions.clone());
                return Some(Ok(()));
            }
            let result = JavaError::from_code(code, None).map_or(Ok(()), Err);
            if let Some((_, A::TransactionAborted(result_map))) = admin.partial_response(call) {
                result_map.extend(partitions.iter().map(|partition| (partition.clone(), result.clone())));
            }
            Ok(())
        }
        _ => return None,
    })
}

const LIST_LOGGER: &str = "org.apache.kafka.clients.admin.internals.ListTransactionsHandler";
const PRODUCERS_LOGGER: &str = "org.apache.kafka.clients.admin.internals.DescribeProducersHandler";

fn handle_list_response(
    admin: &mut Admin,
    call: &Call,
    broker: i32,
    response: &ListTransactionsResponse,
) -> CallResult {
    let error = ErrorCode::from_code(response.error_code);
    if matches!(error, ErrorCode::CoordinatorLoadInProgress | ErrorCode::CoordinatorNotAvailable) {
        return Err(CallError::from_code(error, None));
    }
    let listing = |state: &ottla_wire::messages::list_transactions_response::TransactionState| TransactionListing {
        transactional_id: state.transactional_id.to_string(),
        producer_id: state.producer_id.0,
        state: state.transaction_state.to_string(),
    };
    let result = match error {
        ErrorCode::None => Ok(response.transaction_states.iter().map(listing).collect()),
        error => {
            let name = error.name();
            admin.network.log.error(LIST_LOGGER, format!(
                "The `ListTransactions` request sent to broker {broker} failed because of an unexpected error {name}"
            ));
            let text = format!("ListTransactions request sent to broker {broker} failed with an unexpected exception");
            Err(JavaError::from_error_code(error, Some(&text)))
        }
    };
    if let Some((_, A::Transactions(result_map))) = admin.partial_response(call) {
        result_map.insert(broker, result);
    }
    Ok(())
}

fn handle_describe_response(admin: &mut Admin, call: &Call, response: &DescribeTransactionsResponse) -> CallResult {
    let Target::Node(coordinator_id) = call.target else { return Ok(()) };
    for state in &response.transaction_states {
        let id = state.transactional_id.to_string();
        let error = ErrorCode::from_code(state.error_code);
        let result = match error {
            ErrorCode::None => {
                let partitions = state.topics.iter().flat_map(|topic| {
                    let partition = |index: &i32| TopicPartition::new(topic.topic.to_string(), *index);
                    topic.partitions.iter().map(partition)
                });
                Ok(TransactionDescription {
                    coordinator_id,
                    state: state.transaction_state.to_string(),
                    producer_id: state.producer_id.0,
                    producer_epoch: state.producer_epoch,
                    timeout_ms: state.transaction_timeout_ms,
                    start_ms: Some(state.transaction_start_time_ms).filter(|ms| *ms >= 0),
                    partitions: partitions.collect(),
                })
            }
            ErrorCode::CoordinatorLoadInProgress => return Err(CallError::from_code(error, None)),
            ErrorCode::TransactionalIdNotFound => {
                let text = format!(
                    "DescribeTransactions request for transactionalId `{id}` failed because the ID could not be found"
                );
                Err(JavaError::from_error_code(error, Some(&text)))
            }
            error => {
                let is_unauthorized = error == ErrorCode::TransactionalIdAuthorizationFailed;
                let reason = if is_unauthorized { "authorization failure" } else { "unexpected error" };
                let text = format!("DescribeTransactions request for transactionalId `{id}` failed due to {reason}");
                Err(JavaError::from_error_code(error, Some(&text)))
            }
        };
        if let Some((_, A::TransactionDescriptions(result_map))) = admin.partial_response(call) {
            result_map.insert(id, result);
        }
    }
    Ok(())
}

fn handle_describe_producers_response(
    admin: &mut Admin,
    cx: &mut Context<'_>,
    call: &Call,
    response: &DescribeProducersResponse,
) -> CallResult {
    let named_broker = match admin.partial_response(call) {
        Some((Q::DescribeProducers { broker, .. }, _)) => *broker,
        _ => None,
    };
    let mut moved = Vec::new();
    for topic in &response.topics {
        for row in &topic.partitions {
            let partition = TopicPartition::new(topic.name.to_string(), row.partition_index);
            let error = ErrorCode::from_code(row.error_code);
            let mut message = row.error_message.as_deref().map(str::to_owned);
            match (error, named_broker) {
                (ErrorCode::NotLeaderOrFollower, None) => {
                    moved.push(partition);
                    continue;
                }
                (ErrorCode::NotLeaderOrFollower, Some(broker)) => {
                    let cause = JavaError::from_error_code(error, message.as_deref());
                    admin.network.log.error(PRODUCERS_LOGGER, format!(
                        "Not leader error in `DescribeProducers` response for partition {partition} for brokerId {broker} \
                         set in options\n{cause}"
                    ));
                    message = Some(format!(
                        "Failed to describe active producers for partition {partition} on brokerId {broker}"
                    ));
                }
                _ if error.is_retriable() => return Err(CallError::from_code(error, None)),
                _ => {}
            }
            let producer = |p: &ottla_wire::messages::describe_producers_response::ProducerState| ProducerState {
                producer_id: p.producer_id.0,
                producer_epoch: p.producer_epoch,
                last_sequence: p.last_sequence,
                last_timestamp_ms: p.last_timestamp,
                coordinator_epoch: Some(p.coordinator_epoch).filter(|epoch| *epoch >= 0),
                transaction_start_offset: Some(p.current_txn_start_offset).filter(|offset| *offset >= 0),
            };
            let active = row.active_producers.iter().map(producer).collect();
            let result = JavaError::from_code(row.error_code, message.as_deref()).map_or(Ok(active), Err);
            if let Some((_, A::Producers(result_map))) = admin.partial_response(call) {
                result_map.insert(partition, result);
            }
        }
    }
    retry_lookup(admin, cx, call, moved);
    Ok(())
}

/// Records a failed call's error for each ID, partition or broker in the call. Returns false for the broker lookup and for
/// other operations.
pub(super) fn record_errors(partial: &mut AdminResponse, kind: &CallKind, error: &JavaError) -> bool {
    match (kind, partial) {
        (CallKind::FindCoordinators(ids) | CallKind::OnCoordinator(ids, _), A::TransactionDescriptions(result_map)) => {
            result_map.extend(ids.iter().map(|id| (id.clone(), Err(error.clone()))));
        }
        (CallKind::FindCoordinators(ids) | CallKind::OnCoordinator(ids, _), A::ProducersFenced(result_map)) => {
            result_map.extend(ids.iter().map(|id| (id.clone(), Err(error.clone()))));
        }
        (CallKind::FindLeaders(partitions) | CallKind::OnLeader(partitions), A::Producers(result_map)) => {
            result_map.extend(partitions.iter().map(|partition| (partition.clone(), Err(error.clone()))));
        }
        (CallKind::FindLeaders(partitions) | CallKind::OnLeader(partitions), A::TransactionAborted(result_map)) => {
            result_map.extend(partitions.iter().map(|partition| (partition.clone(), Err(error.clone()))));
        }
        (CallKind::OnBroker(id), A::Transactions(result_map)) => drop(result_map.insert(*id, Err(error.clone()))),
        _ => return false,
    }
    true
}
