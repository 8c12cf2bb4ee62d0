//! Handles ListTransactions, DescribeTransactions and DescribeProducers (KIP-664). A broker reports only the transactions that
//! it coordinates and the replicas that it hosts.

use crate::{
    connections::RequestId,
    node::Broker,
    transaction::{Filter, compile_anchored, state::TransactionState},
};
use ottla_collections::OrderedMap;
use ottla_log::ProducerState as LogProducerState;
use ottla_wire::{
    ErrorCode, ProducerId, ResponseKind, StrBytes, TransactionalId, invalid_topic_name_message,
    messages::{
        DescribeProducersRequest, DescribeProducersResponse, DescribeTransactionsRequest, DescribeTransactionsResponse,
        ListTransactionsRequest, ListTransactionsResponse,
        describe_producers_response::{PartitionResponse, ProducerState, TopicResponse},
        describe_transactions_response::{TopicData, TransactionState as Described},
        list_transactions_response::TransactionState as Listed,
    },
    str_bytes, topic_name,
};
use ottla_world::Context;

/// State names that are valid in a filter but never stored.
const TRANSIENT_STATES: [&str; 2] = ["Dead", "PrepareEpochFence"];

impl Broker {
    pub(crate) fn list_transactions(&mut self, cx: &mut Context<'_>, id: RequestId, r: &ListTransactionsRequest) {
        let state_of = |name: &str| TransactionState::ALL.into_iter().find(|state| state.name() == name);
        let is_unknown = |name: &&StrBytes| state_of(name).is_none() && !TRANSIENT_STATES.contains(&&***name);
        let unknown: Vec<StrBytes> = r.state_filters.iter().filter(is_unknown).cloned().collect();
        let pattern = r.transactional_id_pattern.as_deref().filter(|pattern| !pattern.is_empty());
        let pattern = match pattern.map(compile_anchored).transpose() {
            Ok(pattern) => pattern,
            Err(error) => {
                let response = ListTransactionsResponse::default().with_error_code(error.code());
                return self.respond(cx, id, ResponseKind::ListTransactions(response));
            }
        };
        let filter = Filter {
            producer_ids: r.producer_id_filters.iter().map(|id| id.0).collect(),
            states: r.state_filters.iter().filter_map(|name| state_of(name)).collect(),
            by_state: !r.state_filters.is_empty(),
            running_longer_than_ms: r.duration_filter,
            pattern,
        };
        let row = |(id, metadata): (String, crate::transaction::state::Metadata)| {
            Listed::default()
                .with_transactional_id(TransactionalId(str_bytes(&id)))
                .with_producer_id(ProducerId(metadata.producer.id))
                .with_transaction_state(str_bytes(metadata.state.name()))
        };
        let found = self.transactions.coordinator.list(&filter, cx.wall_ms()).into_iter().map(row).collect();
        let response = ListTransactionsResponse::default().with_unknown_state_filters(unknown);
        self.respond(cx, id, ResponseKind::ListTransactions(response.with_transaction_states(found)));
    }

    pub(crate) fn describe_transactions(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        r: &DescribeTransactionsRequest,
    ) {
        let mut rows = Vec::new();
        for transactional_id in &r.transactional_ids {
            let row = Described::default().with_transactional_id(transactional_id.clone());
            rows.push(match self.transactions.coordinator.describe(transactional_id) {
                Ok(found) => {
                    let mut topics: OrderedMap<String, Vec<i32>> = OrderedMap::new();
                    found.partitions.into_iter().for_each(|tp| topics.entry(tp.topic).or_default().push(tp.partition));
                    let topic = |(name, partitions): (String, _)| {
                        TopicData::default().with_topic(topic_name(&name)).with_partitions(partitions)
                    };
                    row.with_transaction_state(str_bytes(found.state.name()))
                        .with_transaction_timeout_ms(found.timeout_ms)
                        .with_transaction_start_time_ms(found.start_ms)
                        .with_producer_id(ProducerId(found.producer.id))
                        .with_producer_epoch(found.producer.epoch)
                        .with_topics(topics.into_iter().map(topic).collect())
                }
                Err(error) => row.with_error_code(error.code()),
            });
        }
        let response = DescribeTransactionsResponse::default().with_transaction_states(rows);
        self.respond(cx, id, ResponseKind::DescribeTransactions(response));
    }

    pub(crate) fn describe_producers(&mut self, cx: &mut Context<'_>, id: RequestId, r: &DescribeProducersRequest) {
        let producer = |known: &LogProducerState| {
            ProducerState::default()
                .with_producer_id(ProducerId(known.producer_id))
                .with_producer_epoch(i32::from(known.producer_epoch))
                .with_last_sequence(known.last_sequence())
                .with_last_timestamp(known.last_timestamp)
                .with_coordinator_epoch(known.coordinator_epoch)
                .with_current_txn_start_offset(known.current_txn_first_offset.unwrap_or(-1))
        };
        let partition = |topic: &str, index: i32| {
            let row = PartitionResponse::default().with_partition_index(index);
            let error_row = |error: ErrorCode, text: &str| {
                row.clone().with_error_code(error.code()).with_error_message(Some(str_bytes(text)))
            };
            if let Some(fault) = invalid_topic_name_message(topic) {
                return error_row(ErrorCode::InvalidTopicException, &fault);
            }
            if self.image.topic(topic).is_none() {
                let error = ErrorCode::UnknownTopicOrPartition;
                return error_row(error, error.message());
            }
            if self.image.partition(topic, index).is_none() {
                return row.with_error_code(ErrorCode::UnknownTopicOrPartition.code());
            }
            match self.replicas.by_name(&self.image, topic, index) {
                Some(found) => row.with_active_producers(found.log.producers().producers().map(producer).collect()),
                None => row.with_error_code(ErrorCode::NotLeaderOrFollower.code()),
            }
        };
        let topics = r.topics.iter().map(|topic| {
            let rows = topic.partition_indexes.iter().map(|index| partition(&topic.name, *index)).collect();
            TopicResponse::default().with_name(topic.name.clone()).with_partitions(rows)
        });
        let response = DescribeProducersResponse::default().with_topics(topics.collect());
        self.respond(cx, id, ResponseKind::DescribeProducers(response));
    }
}
