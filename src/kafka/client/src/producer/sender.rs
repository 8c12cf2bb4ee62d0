//! Sends ready batches to their leaders (Kafka's `Sender`). A batch is in at most one request at a time, after which it is
//! delivered, failed or requeued.

use super::Producer;
use super::accumulator::DrainContext;
use super::batch::BatchId;
use super::transaction::Transaction;
use crate::TopicPartition;
use crate::flow::{Dispatch, FlowFact};
use crate::network::{Outcome, Outgoing};
use bytes::Bytes;
use ottla_collections::OrderedMap;
use ottla_records::Compression;
use ottla_wire::{
    ApiKey, ErrorCode, ProducerId, RequestKind, ResponseKind, Uuid,
    messages::produce_request::{PartitionProduceData, TopicProduceData},
    messages::{InitProducerIdRequest, ProduceRequest},
    topic_name, transactional_id,
};
use ottla_world::{Context, Time};

/// The highest Produce version used, which identifies topics by ID.
const PRODUCE_VERSION: i16 = 13;
/// The highest Produce version that identifies topics by name.
const PRODUCE_BY_NAME_VERSION: i16 = 12;
/// The highest Produce version for the older transaction protocol, in which the producer sends AddPartitionsToTxn.
const PRODUCE_VERSION_BEFORE_TRANSACTION_V2: i16 = 11;

/// A produce request in flight.
#[derive(Clone, Debug)]
pub(super) struct InFlightProduce {
    pub(super) node: i32,
    pub(super) sent: Time,
    pub(super) batches: OrderedMap<TopicPartition, BatchId>,
}

/// The state of the InitProducerId request.
#[derive(Clone, Debug, Default)]
pub(super) struct InitProducer {
    /// The request's tag while it is in flight.
    pub(super) tag: Option<u64>,
    pub(super) attempts: u32,
    /// The earliest time for a retry.
    pub(super) retry_at: Time,
    /// Whether the last request failed with `CLUSTER_AUTHORIZATION_FAILED` while no batch was waiting for it.
    pub(super) is_unauthorized: bool,
}

impl Producer {
    /// Requests a producer ID if one is needed. Returns true while batches must wait for it.
    pub(super) fn maybe_request_producer_id(&mut self, cx: &mut Context<'_>) -> bool {
        let Some(idempotence) = &mut self.idempotence else { return false };
        idempotence.resolve(&mut self.accumulator.batches);
        if idempotence.producer.is_some() {
            return false;
        }
        let now = cx.now();
        if self.init.tag.is_some() || self.init.retry_at > now {
            return true;
        }
        let Some(node) = self.network.least_loaded(cx) else { return true };
        if !self.network.ready(cx, &node) {
            return true;
        }
        let version = self.network.version(node.id, ApiKey::InitProducerId, 0, 5).unwrap_or(0);
        let body = InitProducerIdRequest::default()
            .with_transactional_id(None)
            .with_transaction_timeout_ms(i32::MAX)
            .with_producer_id(ProducerId(-1))
            .with_producer_epoch(-1);
        let request = Outgoing {
            body: RequestKind::InitProducerId(body),
            version,
            correlation_id: None,
            timeout_ms: self.config.request_timeout_ms,
            expects_response: true,
        };
        self.init.tag = Some(self.network.send(cx, node.id, request));
        true
    }

    /// Handles the outcome of an InitProducerId request.
    pub(super) fn handle_init_producer_id(&mut self, cx: &mut Context<'_>, outcome: &Outcome) {
        self.init.tag = None;
        self.init.is_unauthorized = false;
        if let Outcome::Response(response) = outcome
            && let ResponseKind::InitProducerId(response) = response.as_ref()
            && let Some(idempotence) = &mut self.idempotence
        {
            match ErrorCode::from_code(response.error_code) {
                ErrorCode::None => {
                    let producer = (response.producer_id.0, response.producer_epoch);
                    idempotence.set_producer(producer, &mut self.accumulator.batches);
                    self.init.attempts = 0;
                    return;
                }
                // The request is retried, so the producer recovers once it is authorized to write to a topic.
                error @ ErrorCode::ClusterAuthorizationFailed => {
                    self.init.is_unauthorized = self.accumulator.batches.is_empty();
                    self.abort_all_batches(&crate::JavaError::from_error_code(error, None));
                    self.init.retry_at = cx.now().plus_millis(self.config.retry.max_ms.max(1));
                    return;
                }
                _ => {}
            }
        }
        let backoff_ms = self.config.retry.delay_ms(cx.rng(), self.init.attempts);
        self.init.attempts += 1;
        self.init.retry_at = cx.now().plus_millis(backoff_ms);
        self.network.metadata.request_update();
    }

    /// Sends ready batches and fails expired ones (`Sender.sendProducerData`). Returns the next wakeup time.
    pub(super) fn send_producer_data(&mut self, cx: &mut Context<'_>) -> Option<Time> {
        let now = cx.now();
        self.accumulator.completing = self.transaction.as_ref().is_some_and(Transaction::is_completing);
        let ready = self.accumulator.ready(&self.config, &self.network.metadata, now);
        if !ready.unknown_leaders.is_empty() {
            let until = now.plus_millis(self.config.metadata_max_idle_ms);
            ready.unknown_leaders.iter().for_each(|topic| self.network.metadata.add_topic(topic, until));
            self.network.metadata.request_update();
        }
        let mut wakeup = ready.next;
        for id in ready.nodes {
            let Some(node) = self.network.metadata.nodes.get(&id).cloned() else { continue };
            if self.network.ready(cx, &node) {
                self.send_produce_request(cx, id);
            } else if let Some(at) = self.network.can_connect_at(id).filter(|at| *at > now) {
                wakeup = [wakeup, Some(at)].into_iter().flatten().min();
            }
        }
        self.expire_batches(cx);
        [wakeup, self.accumulator.next_expiry(&self.config)].into_iter().flatten().min()
    }

    fn send_produce_request(&mut self, cx: &mut Context<'_>, node: i32) {
        let now = cx.now();
        let metadata = &self.network.metadata;
        let drain_context =
            DrainContext { idempotence: self.idempotence.as_mut(), transaction: self.transaction.as_ref() };
        let drained = self.accumulator.drain(&self.config, metadata, drain_context, node, now);
        if drained.is_empty() {
            return;
        }
        let mut batches = OrderedMap::new();
        let mut topics: OrderedMap<String, Vec<(i32, Bytes)>> = OrderedMap::new();
        let mut records = 0;
        let (connection, correlation_id) = (self.network.connection_to(node), self.network.next_correlation_id());
        self.first_connection = self.first_connection.or(connection);
        for id in drained {
            let Some(batch) = self.accumulator.batches.get_mut(&id) else { continue };
            let bytes = batch.build(self.transaction.is_some());
            let partition = batch.partition.clone();
            let (uncompressed, size) = (batch.builder.estimated_size() as u64, bytes.len() as u64);
            let waited_ms = (batch.attempts == 0).then(|| now.millis_since(batch.created));
            self.metrics.batch_sent(batch.records.len() as u64, size, uncompressed, waited_ms);
            super::metrics::record_batch(&mut self.network.sensors, batch, size, uncompressed, now);
            records += batch.records.len();
            let retry_of = std::mem::replace(&mut batch.request, connection.map(|id| (id, correlation_id)));
            if self.config.compression != Compression::None {
                self.accumulator.update_compression_ratio(&partition.topic, uncompressed, size);
            }
            if let (Some(producer), Some(connection)) = (self.first_connection, connection) {
                let (request, acks) = ((connection, correlation_id), self.config.acks);
                let dispatch = Dispatch { producer, request, retry_of, acks };
                self.flow.push(FlowFact::Dispatched { partition: partition.clone(), dispatch, batch: bytes.clone() });
            }
            topics.entry(partition.topic.clone()).or_default().push((partition.partition, bytes));
            if self.config.max_in_flight == 1 {
                self.accumulator.muted.insert(partition.clone());
            }
            batches.insert(partition, id);
        }
        let request = Outgoing { correlation_id: Some(correlation_id), ..self.produce_request(node, topics) };
        let tag = self.network.send(cx, node, request);
        self.metrics.produce_requests += 1;
        self.network.sensors.record(crate::Sensor::RecordsPerRequest, records as f64);
        self.in_flight.insert(tag, InFlightProduce { node, sent: now, batches });
    }

    fn produce_request(&self, node: i32, topics: OrderedMap<String, Vec<(i32, Bytes)>>) -> Outgoing {
        let topic_id_for = |topic: &str| self.network.metadata.topics.get(topic).map_or(Uuid::nil(), |t| t.id);
        // Older versions tell the broker that partitions are added to the transaction beforehand (KIP-890).
        let is_transaction_v1 = self.transaction.as_ref().is_some_and(|transaction| !transaction.is_v2);
        let by_id = topics.keys().all(|topic| !topic_id_for(topic).is_nil());
        let max_version = match by_id {
            _ if is_transaction_v1 => PRODUCE_VERSION_BEFORE_TRANSACTION_V2,
            true => PRODUCE_VERSION,
            false => PRODUCE_BY_NAME_VERSION,
        };
        let version = self.network.version(node, ApiKey::Produce, 3, max_version).unwrap_or(3);
        let data = topics.into_iter().map(|(topic, partitions)| {
            let partitions = partitions
                .into_iter()
                .map(|(index, records)| PartitionProduceData::default().with_index(index).with_records(Some(records)));
            let data = TopicProduceData::default().with_partition_data(partitions.collect());
            if version >= PRODUCE_VERSION {
                data.with_topic_id(topic_id_for(&topic))
            } else {
                data.with_name(topic_name(&topic))
            }
        });
        let body = ProduceRequest::default()
            .with_transactional_id(self.transaction.as_ref().map(|transaction| transactional_id(&transaction.id)))
            .with_acks(self.config.acks)
            .with_timeout_ms(i32::try_from(self.config.request_timeout_ms).unwrap_or(i32::MAX))
            .with_topic_data(data.collect());
        Outgoing {
            body: RequestKind::Produce(body),
            version,
            correlation_id: None,
            timeout_ms: self.config.request_timeout_ms,
            expects_response: self.config.acks != 0,
        }
    }

    fn expire_batches(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        for id in self.accumulator.expired(&self.config, now) {
            let Some(batch) = self.accumulator.batches.get(&id) else { continue };
            let (age_ms, allowed_ms) = (now.millis_since(batch.created), self.config.delivery_timeout_ms);
            cx.explain(|| ottla_fact::Rule::BatchExpired { age_ms, allowed_ms });
            let error = crate::JavaError::batch_expired(batch.count(), &batch.partition, age_ms);
            let was_sent = batch.producer.is_some();
            if let Some(idempotence) = self.idempotence.as_mut().filter(|_| was_sent) {
                idempotence.mark_unresolved(batch);
            }
            self.fail_batch(id, &error, false);
        }
    }

    /// Handles the outcome of a Produce request.
    pub(super) fn handle_produce_completion(
        &mut self,
        cx: &mut Context<'_>,
        request: &InFlightProduce,
        completion: &crate::network::Completion,
    ) {
        let node = completion.node;
        let correlation_id = completion.correlation_id;
        // Unmute every partition here, including those whose batch expired in flight.
        for partition in request.batches.keys() {
            self.accumulator.muted.remove(partition);
        }
        match &completion.outcome {
            Outcome::Response(response) => {
                if let ResponseKind::Produce(response) = response.as_ref() {
                    let throttle_ms = u64::try_from(response.throttle_time_ms).unwrap_or(0);
                    self.metrics.on_response(cx.now().millis_since(request.sent), throttle_ms);
                    self.handle_produce_response(cx, request, correlation_id, response);
                }
            }
            Outcome::Sent => self.complete_all_batches(cx, request, correlation_id, ErrorCode::None, None),
            Outcome::TimedOut => {
                let text = format!("Disconnected from node {node} due to timeout");
                self.complete_all_batches(cx, request, correlation_id, ErrorCode::RequestTimedOut, Some(&text));
            }
            Outcome::Disconnected => {
                let text = format!("Disconnected from node {node}");
                self.complete_all_batches(cx, request, correlation_id, ErrorCode::NetworkException, Some(&text));
            }
            Outcome::Unsupported | Outcome::Streams(_) => {
                self.complete_all_batches(cx, request, correlation_id, ErrorCode::UnsupportedVersion, None);
            }
        }
    }

    fn complete_all_batches(
        &mut self,
        cx: &mut Context<'_>,
        request: &InFlightProduce,
        correlation_id: i32,
        error: ErrorCode,
        message: Option<&str>,
    ) {
        for id in request.batches.values() {
            let batch_response =
                super::responses::BatchResponse { error, message, ..super::responses::BatchResponse::default() };
            self.complete_batch(cx, *id, correlation_id, &batch_response);
        }
    }
}
