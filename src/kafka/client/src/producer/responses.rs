//! Completes, retries, splits or fails batches according to the Produce response (Kafka's `Sender.completeBatch`, `failBatch`).
//! Responses for expired batches are ignored.

use super::Producer;
use super::batch::{BatchId, ProducerBatch};
use super::record::ProducerEvent;
use super::sender::InFlightProduce;
use crate::{JavaError, Node, Scope, Sensor, TopicPartition, authorization, flow::FlowFact};
use ottla_records::{Batch, Limits};
use ottla_wire::{
    ErrorCode,
    messages::ProduceResponse,
    messages::produce_response::{NodeEndpoint, PartitionProduceResponse},
};
use ottla_world::Context;

pub(super) const LOGGER: &str = "org.apache.kafka.clients.producer.internals.Sender";
pub(super) const TRANSACTION_MANAGER_LOGGER: &str = "org.apache.kafka.clients.producer.internals.TransactionManager";

/// The part of a Produce response that applies to one batch.
#[derive(Clone, Debug)]
pub(super) struct BatchResponse<'a> {
    pub(super) error: ErrorCode,
    pub(super) message: Option<&'a str>,
    pub(super) base_offset: i64,
    pub(super) log_append_time_ms: i64,
    /// The log start offset, or -1 if unknown.
    pub(super) log_start_offset: i64,
    /// The batch index and error message of each rejected record.
    pub(super) record_errors: Vec<(i32, Option<String>)>,
}

impl Default for BatchResponse<'_> {
    fn default() -> Self {
        BatchResponse {
            error: ErrorCode::None,
            message: None,
            base_offset: -1,
            log_append_time_ms: -1,
            log_start_offset: -1,
            record_errors: Vec::new(),
        }
    }
}

impl BatchResponse<'_> {
    fn log_text(&self) -> String {
        match self.message.filter(|m| !m.is_empty()) {
            Some(message) => format!("{}. Error Message: {message}", self.error),
            None => self.error.to_string(),
        }
    }

    /// The exception of the record at `index`.
    fn record_error(&self, topic: &str, index: i32) -> JavaError {
        if self.record_errors.is_empty() {
            return match self.error {
                ErrorCode::TopicAuthorizationFailed => authorization::topic_error([topic]),
                ErrorCode::ClusterAuthorizationFailed => JavaError::from_error_code(
                    self.error,
                    Some("The producer is not authorized to do idempotent sends"),
                ),
                error => JavaError::from_error_code(error, self.message),
            };
        }
        let Some((_, text)) = self.record_errors.iter().find(|(at, _)| *at == index) else {
            return JavaError::new(
                "org.apache.kafka.common.KafkaException",
                "Failed to append record because it was part of a batch which had one more more invalid records",
            );
        };
        let text = text.as_deref().or(self.message).unwrap_or_else(|| self.error.message());
        let error = if self.record_errors.len() == 1 { self.error } else { ErrorCode::InvalidRecord };
        JavaError::from_error_code(error, Some(text))
    }
}

impl Producer {
    /// Handles a Produce response.
    pub(super) fn handle_produce_response(
        &mut self,
        cx: &mut Context<'_>,
        request: &InFlightProduce,
        correlation_id: i32,
        response: &ProduceResponse,
    ) {
        let nodes: Vec<Node> = response.node_endpoints.iter().map(to_node).collect();
        for topic in &response.responses {
            let name = if topic.name.is_empty() {
                let cached_name = self.network.metadata.topic_name_by_id(topic.topic_id).map(str::to_owned);
                // The topic may have been deleted since. Fall back to the request's first topic, which is usually the only one.
                cached_name.or_else(|| request.batches.keys().next().map(|p| p.topic.clone()))
            } else {
                Some(topic.name.to_string())
            };
            let Some(name) = name else { continue };
            for partition in &topic.partition_responses {
                let key = TopicPartition::new(name.as_str(), partition.index);
                if let Some(id) = request.batches.get(&key) {
                    self.complete_batch(cx, *id, correlation_id, &to_batch_response(partition));
                }
                let leader = &partition.current_leader;
                self.network.metadata.update_leader(&key, leader.leader_id.0, leader.leader_epoch, &nodes);
            }
        }
    }

    /// Handles the response for one batch.
    pub(super) fn complete_batch(
        &mut self,
        cx: &mut Context<'_>,
        id: BatchId,
        correlation_id: i32,
        batch_response: &BatchResponse<'_>,
    ) {
        let Some(batch) = self.accumulator.batches.get(&id) else { return };
        let partition = batch.partition.clone();
        let attempts_left = self.config.retries - batch.attempts;
        let error = batch_response.error;
        if error.is_none() || error == ErrorCode::DuplicateSequenceNumber {
            self.deliver_batch(cx, id, batch_response);
        } else if error == ErrorCode::MessageTooLarge && batch.records.len() > 1 && !self.config.is_librdkafka() {
            self.network.log.warn(
                LOGGER,
                format!(
                    "Got error produce response in correlation id {correlation_id} on topic-partition {partition}, \
                     splitting and retrying ({attempts_left} attempts left). Error: {}",
                    batch_response.log_text()
                ),
            );
            self.metrics.batches_split += 1;
            self.network.sensors.record(Sensor::BatchSplit, 1.0);
            let parts = self.accumulator.split(&self.config, id);
            if let Some(idempotence) = &mut self.idempotence {
                idempotence.split(id, &partition, &parts);
            }
        } else if self.can_retry(cx, id, batch_response) {
            self.network.log.warn(
                LOGGER,
                format!(
                    "Got error produce response with correlation id {correlation_id} on topic-partition {partition}, \
                     retrying ({} attempts left). Error: {}",
                    attempts_left - 1,
                    batch_response.log_text()
                ),
            );
            let attempts = self.accumulator.batches.get(&id).map_or(0, |b| b.attempts);
            let backoff_ms = self.config.retry.delay_ms(cx.rng(), u32::try_from(attempts).unwrap_or(u32::MAX));
            let records = self.accumulator.batches.get(&id).map_or(0, |b| b.records.len() as u64);
            self.metrics.records_retried += records;
            self.network.sensors.record_in(
                || Scope::Topic(partition.topic.clone()),
                Sensor::RecordRetries,
                records as f64,
            );
            self.accumulator.reenqueue(id, backoff_ms, cx.now());
        } else {
            self.fail_rejected_batch(id, batch_response, attempts_left > 0);
        }
        if error.is_invalid_metadata() {
            self.handle_invalid_metadata(&partition, batch_response);
        }
    }

    fn can_retry(&mut self, cx: &Context<'_>, id: BatchId, batch_response: &BatchResponse<'_>) -> bool {
        let Some(batch) = self.accumulator.batches.get(&id) else { return false };
        let is_before_deadline = batch.created.plus_millis(self.config.delivery_timeout_ms) > cx.now();
        is_before_deadline
            && batch.attempts < self.config.retries
            && match &mut self.idempotence {
                Some(idempotence) => idempotence.can_retry(
                    batch_response.error,
                    batch_response.log_start_offset,
                    &id,
                    &mut self.accumulator.batches,
                ),
                None => batch_response.error.is_retriable(),
            }
    }

    fn handle_invalid_metadata(&mut self, partition: &TopicPartition, batch_response: &BatchResponse<'_>) {
        let text = if batch_response.error == ErrorCode::UnknownTopicOrPartition {
            format!(
                "Received unknown topic or partition error in produce request on partition {partition}. The \
                 topic-partition may not exist or the user may not have Describe access to it"
            )
        } else {
            let error = JavaError::from_error_code(batch_response.error, batch_response.message);
            format!(
                "Received invalid metadata error in produce request on partition {partition} due to {error} Going to \
                 request metadata update now"
            )
        };
        self.network.log.warn(LOGGER, text);
        self.network.metadata.request_update();
    }

    fn deliver_batch(&mut self, cx: &Context<'_>, id: BatchId, batch_response: &BatchResponse<'_>) {
        let Some(batch) = self.accumulator.remove(id) else { return };
        if let Some(idempotence) = &mut self.idempotence {
            idempotence.on_batch_completed(id, &batch, batch_response.base_offset);
        }
        let unconfirmed = (self.config.acks == 0).then(|| batch.encode());
        let ProducerBatch { partition, records, created, request, .. } = batch;
        let (count, age_ms) = (records.len() as u64, cx.now().millis_since(created));
        self.flow.push(FlowFact::Delivered { partition: partition.clone(), request, count, age_ms, unconfirmed });
        self.metrics.records_delivered += records.len() as u64;
        let mut offset = batch_response.base_offset;
        for record in records {
            self.events.push(ProducerEvent::Delivered {
                send: record.send,
                topic: partition.topic.clone(),
                partition: partition.partition,
                offset,
                timestamp_ms: if batch_response.log_append_time_ms < 0 {
                    record.timestamp_ms
                } else {
                    batch_response.log_append_time_ms
                },
            });
            offset = if offset < 0 { offset } else { offset + 1 };
        }
    }

    fn fail_rejected_batch(&mut self, id: BatchId, batch_response: &BatchResponse<'_>, adjust: bool) {
        let batch = self.accumulator.batches.get(&id).map(|batch| (batch.partition.clone(), batch.producer));
        let topic = batch.as_ref().map_or("", |(partition, _)| &partition.topic);
        self.fail_records(id, adjust, |index| batch_response.record_error(topic, index));
        // No later batch can fill the gap, so bump the epoch and restart this partition's sequence numbers
        // (`TransactionManager.handleFailedBatch`).
        if batch_response.error == ErrorCode::OutOfOrderSequenceNumber
            && self.transaction.is_none()
            && let Some(idempotence) = &mut self.idempotence
            && let Some((partition, Some((producer_id, epoch, sequence)))) = batch
        {
            let error = JavaError::from_error_code(batch_response.error, batch_response.message);
            self.deferred_error_logs.push(format!(
                "The broker returned {error} for topic-partition {partition} with producerId {producer_id}, epoch {epoch}, \
                 and sequence number {sequence}"
            ));
            idempotence.request_epoch_bump_for(partition);
        }
    }

    /// Fails a batch permanently.
    pub(super) fn fail_batch(&mut self, id: BatchId, error: &JavaError, adjust: bool) {
        self.fail_records(id, adjust, |_| error.clone());
    }

    fn fail_records(&mut self, id: BatchId, adjust: bool, record_error: impl Fn(i32) -> JavaError) {
        let Some(batch) = self.accumulator.remove(id) else { return };
        if let Some(transaction) = &mut self.transaction {
            transaction.record_failed(&record_error(0));
        }
        if let Some(idempotence) = &mut self.idempotence {
            idempotence.on_batch_failed(id, &batch, adjust, &mut self.accumulator.batches);
        }
        self.emit_failures(&batch, record_error);
    }

    /// Fails all batches after a fatal error, which is logged if there are any (`Sender.maybeAbortBatches`).
    pub(super) fn abort_all_batches(&mut self, error: &JavaError) {
        let ids: Vec<BatchId> = self.accumulator.batches.keys().copied().collect();
        if !ids.is_empty() {
            self.network
                .log
                .error(LOGGER, format!("Aborting producer batches due to fatal error\n{}", error.with_causes()));
        }
        ids.into_iter().for_each(|id| self.abort_batch(id, error));
    }

    /// Fails a batch without changing the transaction state or adjusting sequence numbers.
    pub(super) fn abort_batch(&mut self, id: BatchId, error: &JavaError) {
        let Some(batch) = self.accumulator.remove(id) else { return };
        if let Some(idempotence) = &mut self.idempotence {
            idempotence.remove_in_flight(id, &batch);
        }
        self.emit_failures(&batch, |_| error.clone());
    }

    fn emit_failures(&mut self, batch: &ProducerBatch, record_error: impl Fn(i32) -> JavaError) {
        self.metrics.records_failed += batch.records.len() as u64;
        let topic = || Scope::Topic(batch.partition.topic.clone());
        self.network.sensors.record_in(topic, Sensor::RecordErrors, batch.records.len() as f64);
        if let Ok(encoded) = Batch::parse(batch.encode()) {
            let records = encoded.records(&mut Limits::default()).unwrap_or_default();
            self.flow.push(FlowFact::Failed {
                topic: batch.partition.topic.clone(),
                batch: Some((batch.partition.partition, batch.request)),
                records: records.into_iter().map(|record| (record.key, record.value)).collect(),
                error: record_error(0),
            });
        }
        for (index, record) in batch.records.iter().enumerate() {
            self.events.push(ProducerEvent::Failed {
                send: record.send,
                topic: batch.partition.topic.clone(),
                key_bytes: record.key_bytes,
                value_bytes: record.value_bytes,
                error: record_error(i32::try_from(index).unwrap_or(i32::MAX)),
            });
        }
    }
}

fn to_batch_response(partition: &PartitionProduceResponse) -> BatchResponse<'_> {
    BatchResponse {
        error: ErrorCode::from_code(partition.error_code),
        message: partition.error_message.as_deref(),
        base_offset: partition.base_offset,
        log_append_time_ms: partition.log_append_time_ms,
        log_start_offset: partition.log_start_offset,
        record_errors: partition
            .record_errors
            .iter()
            .map(|e| (e.batch_index, e.batch_index_error_message.as_ref().map(ToString::to_string)))
            .collect(),
    }
}

fn to_node(endpoint: &NodeEndpoint) -> Node {
    let rack = endpoint.rack.as_ref().map(ToString::to_string);
    let port = u16::try_from(endpoint.port).unwrap_or(0);
    Node { id: endpoint.node_id.0, host: endpoint.host.to_string(), port, rack, is_fenced: false }
}
