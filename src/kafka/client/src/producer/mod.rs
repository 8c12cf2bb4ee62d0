//! The producer, used by the console producer and similar tools. With idempotence (the default), each partition's records are
//! delivered in the order they were sent.

mod accumulator;
mod batch;
mod config;
mod idempotence;
mod librdkafka;
mod metrics;
mod partitioner;
mod record;
mod responses;
mod sender;
mod sends;
#[cfg(test)]
mod tests;
mod transaction;
mod view;

pub use librdkafka::TopicState;
pub use metrics::ProducerMetrics;
pub use record::{ProducerEvent, ProducerRecord, SendId};
pub use transaction::{TransactionCall, TransactionEvent, TransactionState};
pub use view::{BatchView, ProducerView, QueueView, RequestView};

use crate::network::NetworkClient;
use crate::{JavaError, Jvm, LogLine, flow::FlowFact, log::Log};
use accumulator::Accumulator;
use config::ProducerConfig;
use idempotence::IdempotenceState;
use ottla_collections::OrderedMap;
use ottla_world::{Context, Input, Time};
use sender::{InFlightProduce, InitProducer};
use sends::WaitingSend;
use std::collections::{BTreeMap, VecDeque};
use transaction::{CloseProgress, QueuedCall, SenderAction, Transaction};

/// A producer inside a process (Kafka's `KafkaProducer` with its `Sender`).
///
/// The owning process passes every [`Input`] to `handle`, calls `poll`, and then drains the events and log lines. Java's `send`
/// blocks while it waits for metadata or buffer memory. [`Producer::is_blocked`] reports that state, and a tool that emulates a
/// Java tool must not read input or prompt until it is false.
#[derive(Clone, Debug)]
pub struct Producer {
    config: ProducerConfig,
    network: NetworkClient,
    accumulator: Accumulator,
    /// The producer ID and sequence numbers, or `None` without idempotence.
    idempotence: Option<IdempotenceState>,
    /// The transaction state, or `None` without a `transactional.id`.
    transaction: Option<Transaction>,
    queued_calls: VecDeque<QueuedCall>,
    /// Failure events for transactional calls on a non-transactional producer.
    rejected_calls: Vec<TransactionEvent>,
    init: InitProducer,
    waiting: VecDeque<WaitingSend>,
    in_flight: OrderedMap<u64, InFlightProduce>,
    next_send: u64,
    metrics: ProducerMetrics,
    events: Vec<ProducerEvent>,
    /// The facts that the next `poll` reports.
    flow: Vec<FlowFact>,
    /// The connection of its first `Produce` request.
    first_connection: Option<ottla_world::ConnectionId>,
    /// Errors to log after the events have been delivered.
    deferred_error_logs: Vec<String>,
    log: Vec<LogLine>,
    state: State,
    wakeup: Option<Time>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Open,
    Closing,
    Closed,
}

impl Producer {
    /// Creates a producer from Kafka configuration properties. It does not connect until the first `poll`.
    ///
    /// # Errors
    /// Returns a `ConfigException` for an invalid value or combination. Returns `KafkaException: Failed to construct kafka
    /// producer`, with a cause, if `delivery.timeout.ms` is too low or the bootstrap servers are invalid.
    pub fn new(config: &BTreeMap<String, String>, jvm: &dyn Jvm) -> Result<Producer, JavaError> {
        let (config, common, nodes) = ProducerConfig::read(config, jvm)?;
        let mut network = common.network(&config.client_id, config.max_in_flight, true);
        network.telemetry = true;
        network.thread = Some("kafka-producer-network-thread");
        let transactional_id = config.transactional_id.iter().map(|id| format!(", transactionalId={id}"));
        let log =
            Log::new(format!("[Producer clientId={}{}] ", config.client_id, transactional_id.collect::<String>()));
        let network = NetworkClient::new(network, common.metadata(nodes, true), log);
        let transaction = config.transactional_id.as_deref();
        let transaction =
            transaction.map(|id| Transaction::new(id, config.transaction_timeout_ms, config.retry.initial_ms));
        Ok(Producer {
            idempotence: config.idempotent.then(|| IdempotenceState::new(transaction.is_some())),
            transaction,
            queued_calls: VecDeque::new(),
            rejected_calls: Vec::new(),
            config,
            network,
            accumulator: Accumulator::default(),
            init: InitProducer::default(),
            waiting: VecDeque::new(),
            in_flight: OrderedMap::new(),
            next_send: 0,
            metrics: ProducerMetrics::default(),
            events: Vec::new(),
            flow: Vec::new(),
            first_connection: None,
            deferred_error_logs: Vec::new(),
            log: common.log,
            state: State::Open,
            wakeup: None,
        })
    }

    /// Uses the older transaction protocol, like clients that do not support `transaction.version` 2 (librdkafka).
    #[must_use]
    pub fn with_older_transactions(mut self) -> Producer {
        self.transaction.iter_mut().for_each(Transaction::disable_transaction_v2);
        self
    }

    /// Uses the default partitioner of Kafka 3.2 and earlier, unless `partitioner.class` is set.
    #[must_use]
    pub fn with_older_partitioner(mut self) -> Producer {
        if self.config.partitioner == config::PartitionerKind::BuiltIn {
            self.config.partitioner = config::PartitionerKind::StickyPerBatch;
        }
        self
    }

    /// Sends a record, which completes with one [`ProducerEvent`]. Sends are queued while the producer is blocked.
    pub fn send(&mut self, cx: &mut Context<'_>, record: ProducerRecord) -> SendId {
        self.count_send(&record.topic);
        self.send_counted(cx, record)
    }

    /// Like `send`, for a library that has its own queue and has already reported [`FlowFact::Queued`].
    pub fn send_counted(&mut self, cx: &mut Context<'_>, record: ProducerRecord) -> SendId {
        let id = self.add_send(record, None);
        if self.state == State::Open {
            self.poll(cx);
        }
        id
    }

    /// Queues a send until the next `poll`, so that one `poll` can process many sends. If the record has no partition, the hash
    /// of `partition_key` selects it, as with a `StreamPartitioner`.
    pub fn enqueue(&mut self, record: ProducerRecord, partition_key: Option<bytes::Bytes>) -> SendId {
        self.count_send(&record.topic);
        self.add_send(record, partition_key)
    }

    fn count_send(&mut self, name: &str) {
        match self.flow.last_mut() {
            Some(FlowFact::Queued { topic, count }) if topic == name => *count += 1,
            _ => self.flow.push(FlowFact::Queued { topic: name.to_owned(), count: 1 }),
        }
    }

    fn add_send(&mut self, record: ProducerRecord, partition_key: Option<bytes::Bytes>) -> SendId {
        let id = SendId(self.next_send);
        self.next_send += 1;
        let send =
            WaitingSend { id, record, partition_key, since: None, metadata_version: None, needs_memory_since: None };
        if self.state == State::Open {
            self.waiting.push_back(send);
        } else {
            let text = "Cannot perform operation after producer has been closed";
            self.fail_send(&send, JavaError::new("java.lang.IllegalStateException", text));
        }
        id
    }

    /// Whether a Java application would still be blocked, either in `send` (waiting for metadata or memory) or in a
    /// transactional call.
    pub fn is_blocked(&self) -> bool {
        !self.waiting.is_empty() || !self.queued_calls.is_empty() || self.is_in_call()
    }

    fn is_in_call(&self) -> bool {
        self.transaction.as_ref().is_some_and(Transaction::has_blocking_call)
    }

    /// Makes the batches in the accumulator ready to send, ignoring `linger.ms`. Sends that are still blocked are not included.
    /// All sends have completed when [`Producer::pending`] is 0.
    pub fn flush(&mut self, cx: &mut Context<'_>) {
        self.accumulator.flush();
        self.poll(cx);
    }

    /// The number of sends that have not completed.
    pub fn pending(&self) -> u64 {
        self.waiting.len() as u64 + self.accumulator.pending()
    }

    /// Sends the queued batches and then closes the connections. Blocked sends fail. See [`Producer::is_closed`].
    pub fn close(&mut self, cx: &mut Context<'_>) {
        if self.state != State::Open {
            return;
        }
        self.state = State::Closing;
        self.accumulator.closing = true;
        self.fail_waiting();
        self.poll(cx);
    }

    /// Fails all incomplete sends and closes the connections immediately.
    pub fn close_now(&mut self, cx: &mut Context<'_>) {
        self.fail_waiting();
        if let Some(transaction) = &mut self.transaction {
            transaction.close_now();
        }
        let error = JavaError::new("org.apache.kafka.common.KafkaException", "Producer is closed forcefully.");
        let ids: Vec<batch::BatchId> = self.accumulator.batches.keys().copied().collect();
        ids.into_iter().for_each(|id| self.fail_batch(id, &error, false));
        self.shut_down(cx);
        self.poll(cx);
    }

    /// Whether the producer has finished closing.
    pub fn is_closed(&self) -> bool {
        self.state == State::Closed
    }

    /// Sets the security configuration when emulating librdkafka or kafka-python. A failed login is then retried instead of
    /// being logged and thrown; see [`Producer::take_connection_failures`].
    #[must_use]
    pub fn with_security(mut self, security: Option<ottla_security::ClientSecurity>) -> Producer {
        self.network.set_security(security);
        self
    }

    /// Removes and returns the most recent connection failures, if [`Producer::with_security`] was called.
    pub fn take_connection_failures(&mut self) -> Vec<crate::ConnectionFailure> {
        self.network.take_failures()
    }

    /// Handles an input, which may be `Wake`. Returns true if it belongs to one of this client's connections.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        self.network.handle(cx, input)
    }

    /// Performs pending work. Call this after each input and each API call.
    pub fn poll(&mut self, cx: &mut Context<'_>) {
        if self.state != State::Closed {
            self.advance(cx);
        }
        self.flow.drain(..).for_each(|fact| cx.note(fact));
    }

    fn advance(&mut self, cx: &mut Context<'_>) {
        loop {
            self.handle_completions(cx);
            let block_deadline = self.advance_sends(cx);
            let in_call = self.is_in_call();
            self.network.poll(cx);
            let action = if self.transaction.is_some() {
                self.poll_transaction(cx)
            } else if self.maybe_request_producer_id(cx) {
                SenderAction::Wait(Some(self.init.retry_at).filter(|at| *at > cx.now()))
            } else {
                SenderAction::SendRecords
            };
            let (init, data) = match action {
                SenderAction::Wait(until) => (until, None),
                SenderAction::SendRecords => (None, self.send_producer_data(cx)),
            };
            let connect = self.init_connect_at(cx.now());
            self.network.poll(cx);
            self.wakeup = [block_deadline, init, data, connect, self.network.next_wakeup()].into_iter().flatten().min();
            // A transactional call can complete without a request. If so, loop again to run the work queued behind it.
            if !self.network.has_completions() && in_call == self.is_in_call() {
                break;
            }
        }
        if self.state == State::Closing && self.accumulator.batches.is_empty() && self.network.caller_in_flight() == 0 {
            match self.abort_on_close() {
                CloseProgress::Finished => {
                    self.log_failed_abort();
                    self.shut_down(cx);
                }
                CloseProgress::AbortStarted => self.poll(cx),
                CloseProgress::Completing => {}
            }
        }
    }

    /// Whether the producer ever switched to a leader with an older epoch. Kafka's client does this when a topic has dropped
    /// out of its cache and a broker returns stale metadata.
    pub fn has_used_stale_leader(&self) -> bool {
        self.network.metadata.epoch_regressed
    }

    /// The latest time at which `poll` must be called again.
    pub fn next_wakeup(&self) -> Option<Time> {
        self.wakeup
    }

    /// Removes and returns the queued events. This may add log lines, because Java logs some errors after the callbacks.
    pub fn take_events(&mut self) -> Vec<ProducerEvent> {
        let deferred_error_logs = std::mem::take(&mut self.deferred_error_logs);
        deferred_error_logs
            .into_iter()
            .for_each(|text| self.network.log.error(responses::TRANSACTION_MANAGER_LOGGER, text));
        std::mem::take(&mut self.events)
    }

    /// Removes and returns the queued log lines.
    pub fn take_log(&mut self) -> Vec<LogLine> {
        let mut lines = std::mem::take(&mut self.log);
        lines.append(&mut self.network.log.take());
        lines
    }

    fn handle_completions(&mut self, cx: &mut Context<'_>) {
        for completion in self.network.take_completions() {
            if self.init.tag == Some(completion.tag) {
                self.handle_init_producer_id(cx, &completion.outcome);
            } else if let Some(request) = self.in_flight.remove(&completion.tag) {
                self.handle_produce_completion(cx, &request, &completion);
            } else {
                self.handle_transaction_completion(cx, &completion);
            }
        }
    }

    /// The next reconnect time, if the producer is waiting to request a producer ID.
    fn init_connect_at(&self, now: Time) -> Option<Time> {
        let needs_producer_id = self.idempotence.as_ref().is_some_and(|i| i.producer.is_none());
        let is_waiting = needs_producer_id && self.transaction.is_none() && self.init.tag.is_none();
        let nodes = self.network.metadata.nodes.keys();
        nodes.filter_map(|id| self.network.can_connect_at(*id)).filter(|at| is_waiting && *at > now).min()
    }

    /// Logs Java's error for a failed abort. An unauthorized InitProducerId leaves Java's producer in the abortable state, so
    /// it tries to abort a transaction when it closes.
    fn log_failed_abort(&mut self) {
        if self.init.is_unauthorized {
            self.network.log.error(
                responses::LOGGER,
                "Error in kafka producer I/O thread while aborting transaction when during closing: \n\
                 java.lang.IllegalStateException: Transactional method invoked on a non-transactional producer.",
            );
        }
    }

    fn fail_waiting(&mut self) {
        let class = "org.apache.kafka.common.KafkaException";
        for send in std::mem::take(&mut self.waiting) {
            let cause = JavaError::new(class, "Requested metadata update after close");
            self.fail_send(&send, JavaError::new(class, "Producer closed while send in progress").caused_by(cause));
        }
    }

    fn shut_down(&mut self, cx: &mut Context<'_>) {
        self.network.close(cx);
        self.in_flight.clear();
        self.wakeup = None;
        self.state = State::Closed;
    }
}
