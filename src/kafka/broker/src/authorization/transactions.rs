//! Screens the requests of idempotent and transactional producers, and those about transactions.

use crate::handlers::is_internal;
use ottla_controller::authorization::{Check, Screening, refuse_items};
use ottla_security::acl::ResourceType::{Topic, TransactionalId};
use ottla_wire::{
    ErrorCode, ProducerId, RequestKind, ResponseKind,
    messages::{
        self as m, add_partitions_to_txn_response as added, describe_transactions_response::TransactionState,
        txn_offset_commit_request::TxnOffsetCommitRequestTopic, txn_offset_commit_response as committed,
        write_txn_markers_response as written,
    },
};

/// The first AddPartitionsToTxn version that brokers send.
const BROKERS_VERSION: i16 = 4;

/// Removes the topics and transactional IDs that the client may not use. Returns `None` for the requests of other modules.
pub(super) fn screen(check: &mut Check<'_>, version: i16, body: &mut RequestKind) -> Option<Screening> {
    let cluster_refused = ErrorCode::ClusterAuthorizationFailed;
    Some(match body {
        RequestKind::InitProducerId(request) if request.transactional_id.is_none() && !check.allows_idempotence() => {
            Screening::refused(error_response(body, cluster_refused))
        }
        RequestKind::AddPartitionsToTxn(request) if version < BROKERS_VERSION => {
            screen_added_partitions(check, request)
        }
        RequestKind::AddPartitionsToTxn(_) if !check.allows_cluster() => Screening::refused(Some(
            m::AddPartitionsToTxnResponse::default().with_error_code(cluster_refused.code()).into(),
        )),
        RequestKind::TxnOffsetCommit(request) => {
            let errors = refuse_items(&mut request.topics, |topic| {
                (!check.allows(Topic, &topic.name)).then(|| commit_error(topic, ErrorCode::TopicAuthorizationFailed))
            });
            Screening::except(errors, |rows| m::TxnOffsetCommitResponse::default().with_topics(rows))
        }
        RequestKind::DescribeTransactions(request) => {
            let row = TransactionState::default().with_error_code(ErrorCode::TransactionalIdAuthorizationFailed.code());
            let errors = refuse_items(&mut request.transactional_ids, |id| {
                (!check.allows(TransactionalId, id)).then(|| row.clone().with_transactional_id(id.clone()))
            });
            Screening::except(errors, |rows| m::DescribeTransactionsResponse::default().with_transaction_states(rows))
        }
        _ => return None,
    })
}

/// Adds no partition if any is refused.
fn screen_added_partitions(check: &mut Check<'_>, request: &m::AddPartitionsToTxnRequest) -> Screening {
    let is_id_allowed = check.allows(TransactionalId, &request.v3_and_below_transactional_id);
    let mut topic_error = |name: &str, partitions: usize| match is_id_allowed {
        false => Some(ErrorCode::TransactionalIdAuthorizationFailed),
        true if is_internal(name) || !check.allows_partitions(name, partitions) => {
            Some(ErrorCode::TopicAuthorizationFailed)
        }
        true => None,
    };
    let topics = &request.v3_and_below_topics;
    let errors: Vec<_> = topics.iter().map(|topic| topic_error(&topic.name, topic.partitions.len())).collect();
    if is_id_allowed && errors.iter().all(Option::is_none) {
        return Screening::Allowed;
    }
    let results = topics.iter().zip(errors).map(|(topic, error)| {
        let row = |index: &i32| {
            let error = error.unwrap_or(match check.image.partition(&topic.name, *index) {
                Some(_) => ErrorCode::OperationNotAttempted,
                None => ErrorCode::UnknownTopicOrPartition,
            });
            let row = added::AddPartitionsToTxnPartitionResult::default().with_partition_index(*index);
            row.with_partition_error_code(error.code())
        };
        let result = added::AddPartitionsToTxnTopicResult::default().with_name(topic.name.clone());
        result.with_results_by_partition(topic.partitions.iter().map(row).collect())
    });
    let response = m::AddPartitionsToTxnResponse::default().with_results_by_topic_v3_and_below(results.collect());
    Screening::refused(Some(response.into()))
}

fn commit_error(topic: &TxnOffsetCommitRequestTopic, error: ErrorCode) -> committed::TxnOffsetCommitResponseTopic {
    let row = committed::TxnOffsetCommitResponsePartition::default().with_error_code(error.code());
    let rows = topic.partitions.iter().map(|partition| row.clone().with_partition_index(partition.partition_index));
    committed::TxnOffsetCommitResponseTopic::default().with_name(topic.name.clone()).with_partitions(rows.collect())
}

/// The response that refuses a whole request. Returns `None` for the requests of other modules.
pub(super) fn error_response(request: &RequestKind, error: ErrorCode) -> Option<ResponseKind> {
    let code = error.code();
    Some(match request {
        RequestKind::InitProducerId(_) => {
            let response = m::InitProducerIdResponse::default().with_error_code(code);
            response.with_producer_id(ProducerId(-1)).with_producer_epoch(-1).into()
        }
        RequestKind::AddOffsetsToTxn(_) => m::AddOffsetsToTxnResponse::default().with_error_code(code).into(),
        RequestKind::EndTxn(_) => m::EndTxnResponse::default().with_error_code(code).into(),
        RequestKind::TxnOffsetCommit(request) => {
            let topics = request.topics.iter().map(|topic| commit_error(topic, error));
            m::TxnOffsetCommitResponse::default().with_topics(topics.collect()).into()
        }
        RequestKind::WriteTxnMarkers(request) => {
            let row = written::WritableTxnMarkerPartitionResult::default().with_error_code(code);
            let markers = request.markers.iter().map(|marker| {
                let topics = marker.topics.iter().map(|topic| {
                    let rows = topic.partition_indexes.iter().map(|index| row.clone().with_partition_index(*index));
                    let result = written::WritableTxnMarkerTopicResult::default().with_name(topic.name.clone());
                    result.with_partitions(rows.collect())
                });
                let result = written::WritableTxnMarkerResult::default().with_producer_id(marker.producer_id);
                result.with_topics(topics.collect())
            });
            m::WriteTxnMarkersResponse::default().with_markers(markers.collect()).into()
        }
        _ => return None,
    })
}
