//! Tracks the requests and responses on one connection. A response is decoded using its request's API key and version.
//! Frames that cannot be decoded are skipped.

use super::{
    Activity, FetchStart, OpenConnection, Refusal, TLS_FRAME, coordination::PendingCommit, members::MemberKey,
    streams::ClientRole, streams_groups,
};
use crate::{messages::msg, observers::ledger::ProduceExchange};
use bytes::Bytes;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_records::{Batch, Batches, Limits};
use ottla_security::tls_record_size;
use ottla_view::EventKind;
use ottla_wire::{
    ApiKey, ErrorCode, RequestKind, ResponseKind, TopicName, Uuid,
    messages::{FetchRequest, FetchResponse, MetadataResponse},
};
use ottla_world::{ConnectionId, Pid, Time};
use std::collections::BTreeSet;
use std::collections::VecDeque;

/// Whether a frame of Kafka's protocol is a request or a response.
#[derive(Clone, Copy, Debug)]
pub(crate) enum FrameKind {
    Request,
    /// A response can be decoded only with its request's API key and version.
    Response {
        api_key: i16,
        version: i16,
    },
}

/// A connection from `client` to `server`.
#[derive(Clone, Debug)]
pub(super) struct ObservedConnection {
    pub(super) client: Pid,
    pub(super) server: Pid,
    pub(super) open: OpenConnection,
    /// The role of the client, once it has sent a request.
    role: ClientRole,
    /// The group that a Connect worker is joining on this connection.
    service_group: Option<String>,
    /// The server's node id, until its first response.
    node_before_response: Option<i32>,
    /// The pending requests, in the order sent. Responses arrive in the same order.
    pending: VecDeque<PendingRequest>,
    /// The partitions being fetched. Within a fetch session, requests and responses list only what changed (KIP-227).
    fetch_states: OrderedMap<(String, i32), PartitionFetch>,
}

/// The fetch state of one partition.
#[derive(Clone, Copy, Debug)]
struct PartitionFetch {
    /// The fetch offset.
    offset: i64,
    /// The high watermark in the last response, or -1 before the first.
    high_watermark: i64,
}

/// A request that is waiting for its response.
#[derive(Clone, Debug)]
struct PendingRequest {
    correlation_id: i32,
    api_key: i16,
    version: i16,
    /// When it was sent.
    sent_at: Time,
    /// When it reached the broker.
    at: Time,
    acks: i16,
    /// For `Produce`: the topic, partition and batches.
    produced: Vec<(String, i32, Bytes)>,
    /// For `ListOffsets`: the requested timestamp of each partition.
    timestamps: OrderedMap<(String, i32), i64>,
    /// For an offset commit: the group and offsets.
    commit: Option<PendingCommit>,
}

impl PendingRequest {
    /// The batches that the request contains for a partition.
    fn batches(&self, topic_partition: (&str, i32)) -> impl Iterator<Item = Batch> {
        let produced =
            self.produced.iter().filter(move |(topic, partition, _)| (topic.as_str(), *partition) == topic_partition);
        produced.flat_map(|(_, _, bytes)| Batches::new(bytes.clone()).map_while(Result::ok))
    }
}

/// The maximum number of pending requests per connection. The oldest are dropped.
const MAX_PENDING_REQUESTS: usize = 1000;

/// How long a request may wait for its response before it counts as overdue. An empty fetch takes 500 ms by default.
const MAX_RESPONSE_MS: u64 = 1000;

impl ObservedConnection {
    pub(super) fn new(open: OpenConnection, server: Pid) -> ObservedConnection {
        ObservedConnection {
            client: open.client,
            server,
            open,
            role: ClientRole::Plain,
            service_group: None,
            node_before_response: open.is_from_laptop.then_some(open.node),
            pending: VecDeque::new(),
            fetch_states: OrderedMap::new(),
        }
    }

    fn member(&self) -> MemberKey {
        (self.client, self.role.thread())
    }

    fn pending_mut(&mut self, correlation_id: i32) -> Option<&mut PendingRequest> {
        self.pending.iter_mut().find(|pending| pending.correlation_id == correlation_id)
    }

    fn take(&mut self, correlation_id: i32) -> Option<PendingRequest> {
        let index = self.pending.iter().position(|pending| pending.correlation_id == correlation_id)?;
        self.pending.remove(index)
    }

    /// If a client on the laptop has an overdue request on this connection, returns the node and the time the request
    /// was sent.
    pub(super) fn overdue_request(&self, now: Time) -> Option<(i32, Time)> {
        let may_still_respond = |pending: &PendingRequest| {
            [ApiKey::JoinGroup as i16, ApiKey::SyncGroup as i16].contains(&pending.api_key)
                || now < pending.sent_at.plus_millis(MAX_RESPONSE_MS)
        };
        let since = self.pending.iter().find(|pending| !may_still_respond(pending))?.sent_at;
        Some((self.node()?, since))
    }

    /// When the oldest `Produce` request that has not reached its broker was sent.
    pub(super) fn produce_in_transit(&self) -> Option<Time> {
        let is_in_transit =
            |request: &&PendingRequest| request.api_key == ApiKey::Produce as i16 && request.at == Time::ZERO;
        self.pending.iter().find(is_in_transit).map(|request| request.sent_at)
    }

    /// The server's node id, if the client runs on the laptop.
    pub(super) fn node(&self) -> Option<i32> {
        self.open.is_from_laptop.then_some(self.open.node)
    }

    /// Removes and returns the pending request that a response frame belongs to.
    fn take_request_for(&mut self, frame: &Bytes) -> Option<PendingRequest> {
        ottla_wire::peek_correlation_id(frame).and_then(|id| self.take(id))
    }

    /// Returns the API key of a frame sent by `from` (-1 if unknown, or [`TLS_FRAME`]) and whether the frame is a response.
    pub(super) fn api_of(&mut self, at: Time, from: Pid, frame: &Bytes) -> (i16, bool) {
        if tls_record_size(frame).is_some() {
            return (TLS_FRAME, from != self.client);
        }
        if from == self.client {
            let Some((api_key, version, correlation_id)) = ottla_wire::peek_api(frame) else { return (-1, false) };
            let pending = PendingRequest {
                correlation_id,
                api_key,
                version,
                sent_at: at,
                at: Time::ZERO,
                acks: 0,
                produced: Vec::new(),
                timestamps: OrderedMap::new(),
                commit: None,
            };
            if self.pending.len() >= MAX_PENDING_REQUESTS {
                self.pending.pop_front();
            }
            self.pending.push_back(pending);
            return (api_key, false);
        }
        let pending = ottla_wire::peek_correlation_id(frame).and_then(|id| self.pending_mut(id));
        (pending.map_or(-1, |pending| pending.api_key), true)
    }
}

impl Activity {
    /// Classifies a frame that `from` has sent. `None` if it is not in Kafka's protocol.
    pub(crate) fn frame_kind(&self, connection: ConnectionId, from: Pid, frame: &Bytes) -> Option<FrameKind> {
        let observed = self.connections.get(&connection).filter(|_| tls_record_size(frame).is_none())?;
        if from == observed.client {
            return Some(FrameKind::Request);
        }
        let correlation_id = ottla_wire::peek_correlation_id(frame)?;
        let request = observed.pending.iter().find(|pending| pending.correlation_id == correlation_id)?;
        Some(FrameKind::Response { api_key: request.api_key, version: request.version })
    }

    pub(super) fn delivered(&mut self, at: Time, connection: ConnectionId, from: Pid, frame: &Bytes) {
        let Some(observed) = self.connections.get_mut(&connection).filter(|_| tls_record_size(frame).is_none()) else {
            return;
        };
        if !observed.open.is_from_laptop {
            // Frames between nodes are tracked while in flight but not decoded.
            if from != observed.client {
                observed.take_request_for(frame);
            }
            return;
        }
        let Some(mut observed) = self.connections.remove(&connection) else { return };
        if from == observed.client {
            match ottla_wire::peek_api(frame) {
                Some((streams_groups::HEARTBEAT_KEY, ..)) => {
                    streams_groups::request(self, at, observed.member(), frame)
                }
                _ => self.request(at, &mut observed, frame),
            }
        } else if let Some(pending) = observed.take_request_for(frame) {
            if let Some(node) = observed.node_before_response.take() {
                self.client_history.record_response(observed.client, node);
            }
            let is_read = matches!(ApiKey::try_from(pending.api_key), Ok(ApiKey::Fetch | ApiKey::ListOffsets));
            match pending.api_key {
                streams_groups::HEARTBEAT_KEY => streams_groups::response(self, at, observed.member(), frame),
                // Reading a changelog or a service's internal topic counts as neither a delivery nor an offset reset.
                _ if is_read && matches!(observed.role, ClientRole::Auxiliary | ClientRole::Service) => {}
                _ => self.response(at, &mut observed, pending, frame),
            }
        }
        self.connections.insert(connection, observed);
    }

    fn role_of(&self, pid: Pid, client_id: &str) -> ClientRole {
        if self.is_streams_instance(pid) {
            ClientRole::from_client_id(client_id)
        } else if self.is_service(pid) {
            ClientRole::from_service_client_id(client_id)
        } else {
            ClientRole::Plain
        }
    }

    fn request(&mut self, at: Time, observed: &mut ObservedConnection, frame: &Bytes) {
        let Ok(request) = ottla_wire::decode_request(frame) else { return };
        observed.role = self.role_of(observed.client, request.client_id.as_deref().unwrap_or_default());
        let seen = self.requests_seen.entry(observed.client).or_default();
        match &request.body {
            RequestKind::Produce(_) => seen.has_produced = true,
            RequestKind::Fetch(_) => seen.has_fetched = true,
            _ => {}
        }
        let (pid, node, id) = (observed.client, observed.node(), (observed.open.id, request.correlation_id));
        let commit = match &request.body {
            RequestKind::JoinGroup(join) if self.is_service(pid) => {
                observed.service_group = Some(join.group_id.to_string());
                None
            }
            RequestKind::ConsumerGroupHeartbeat(_) if self.is_service(pid) => None,
            body => self.group_request(at, observed.member(), body),
        };
        self.share_request(at, pid, &request.body);
        let Some(pending) = observed.pending_mut(request.correlation_id) else { return };
        (pending.at, pending.commit) = (at, commit);
        self.behaviors.record_request(pid, pending.api_key);
        match request.body {
            RequestKind::Produce(produce) => {
                pending.acks = produce.acks;
                let exchange = ProduceExchange { at, pid, node, acks: produce.acks, request: id };
                for topic in produce.topic_data {
                    let name = self.topic_names.get(topic.topic_id.as_bytes()).cloned();
                    let name = if topic.name.0.is_empty() { name.unwrap_or_default() } else { topic.name.to_string() };
                    for (index, records) in topic.partition_data.into_iter().filter_map(|p| Some((p.index, p.records?)))
                    {
                        for batch in Batches::new(records.clone()).map_while(Result::ok) {
                            self.ledger.arrived(exchange, (name.clone(), index), &batch.header);
                            self.behaviors.record_produced(at, pid, (&name, index), &batch);
                        }
                        pending.produced.push((name.clone(), index, records));
                    }
                }
                if produce.acks == 0 {
                    observed.take(request.correlation_id);
                }
            }
            RequestKind::Fetch(fetch) => {
                self.members.record_fetch_request(at, pid);
                self.record_fetch_request(observed, fetch);
            }
            RequestKind::ListOffsets(list) => {
                for topic in list.topics {
                    let timestamps =
                        topic.partitions.iter().map(|p| ((topic.name.to_string(), p.partition_index), p.timestamp));
                    pending.timestamps.extend(timestamps);
                }
            }
            RequestKind::InitProducerId(init) => {
                if let Some(id) = init.transactional_id {
                    self.client_history.record_transactional_id(at, pid, id.to_string());
                }
            }
            RequestKind::CreateTopics(create) => {
                let topics = create.topics.iter().map(|topic| topic.name.to_string()).collect();
                self.client_history.record_create_request(at, observed.client, topics);
            }
            _ => {}
        }
    }

    fn record_fetch_request(&mut self, observed: &mut ObservedConnection, fetch: FetchRequest) {
        if fetch.session_epoch <= 0 {
            observed.fetch_states.clear();
        }
        let names = &self.topic_names;
        let name_of =
            |id: &Uuid, name: &TopicName| names.get(id.as_bytes()).cloned().unwrap_or_else(|| name.to_string());
        for topic in fetch.forgotten_topics_data {
            let name = name_of(&topic.topic_id, &topic.topic);
            topic.partitions.iter().for_each(|n| _ = observed.fetch_states.remove(&(name.clone(), *n)));
        }
        for topic in fetch.topics {
            let name = name_of(&topic.topic_id, &topic.topic);
            for p in topic.partitions {
                let before = observed.fetch_states.get(&(name.clone(), p.partition));
                let high_watermark = before.map_or(-1, |state| state.high_watermark);
                let state = PartitionFetch { offset: p.fetch_offset, high_watermark };
                self.members.record_fetch_offset(observed.client, (&name, p.partition), p.fetch_offset);
                observed.fetch_states.insert((name.clone(), p.partition), state);
            }
        }
    }

    fn response(&mut self, at: Time, observed: &mut ObservedConnection, pending: PendingRequest, frame: &Bytes) {
        let client = observed.client;
        let Ok(api_key) = ApiKey::try_from(pending.api_key) else { return };
        let Ok((_, response)) = ottla_wire::decode_response(api_key, pending.version, frame) else { return };
        self.group_response(at, observed.member(), pending.commit.as_ref(), &response);
        self.record_transaction_result((at, client), &response);
        match response {
            ResponseKind::JoinGroup(r) if r.error_code == 0 => {
                self.service_joined(at, observed.service_group.take(), r.generation_id)
            }
            ResponseKind::Metadata(metadata) => self.metadata(observed, metadata),
            ResponseKind::Produce(produce) => {
                self.client_history.record_throttle(at, client, produce.throttle_time_ms);
                let (acks, request) = (pending.acks, (observed.open.id, pending.correlation_id));
                let exchange = ProduceExchange { at, pid: client, node: observed.node(), acks, request };
                for topic in produce.responses {
                    let name = self.topic_names.get(topic.topic_id.as_bytes()).cloned();
                    let name = if topic.name.0.is_empty() { name.unwrap_or_default() } else { topic.name.to_string() };
                    for partition in topic.partition_responses {
                        self.count_error(partition.error_code);
                        self.record_rejection(at, client, ("Produce", &name), partition.error_code);
                        self.log_produce_error((at, client), observed.node(), &name, partition.error_code);
                        self.record_produce_result((at, client), &name, partition.error_code);
                        if partition.error_code == 0 {
                            self.acknowledge(exchange, &pending, (&name, partition.index), partition.base_offset);
                        }
                    }
                }
            }
            ResponseKind::Fetch(fetch) if fetch.error_code == 0 => self.record_fetch_response(at, observed, fetch),
            ResponseKind::ShareFetch(fetch) => self.record_acquired((at, client), fetch),
            ResponseKind::ListOffsets(list) => {
                for topic in list.topics {
                    for p in topic.partitions.iter().filter(|p| p.error_code == 0) {
                        let topic_partition = (topic.name.to_string(), p.partition_index);
                        if let Some(time) = pending.timestamps.get(&topic_partition) {
                            self.members.record_offset_reset((at, client), &topic_partition, *time);
                            self.behaviors.record_offset_lookup(client, &topic_partition, *time, p.offset);
                            self.record_history.record_timestamp_lookup(
                                at,
                                (&topic_partition.0, topic_partition.1),
                                *time,
                                p.offset,
                            );
                        }
                    }
                }
            }
            ResponseKind::DeleteRecords(delete) => {
                for topic in delete.topics {
                    for p in topic.partitions.iter().filter(|p| p.error_code == 0) {
                        self.record_history.record_deletion(at, (&topic.name, p.partition_index), p.low_watermark);
                    }
                }
            }
            ResponseKind::CreateTopics(create) => {
                self.client_history.record_create_response(at, client);
                for topic in create.topics {
                    self.record_rejection(at, client, ("CreateTopics", &topic.name), topic.error_code);
                }
            }
            _ => {}
        }
    }

    fn metadata(&mut self, observed: &ObservedConnection, metadata: MetadataResponse) {
        self.routes.metadata(observed.client, &metadata.brokers);
        for topic in metadata.topics {
            let Some(name) = topic.name else { continue };
            if topic.error_code == ErrorCode::UnknownTopicOrPartition.code() && !observed.role.creates_topic(&name) {
                self.client_history.record_unknown_topic(observed.client, &name);
            }
            // A topic that is unknown or not authorized has no id.
            if !topic.topic_id.is_nil() {
                self.topic_names.insert(*topic.topic_id.as_bytes(), name.to_string());
            }
        }
    }

    fn record_fetch_response(&mut self, at: Time, observed: &mut ObservedConnection, fetch: FetchResponse) {
        self.client_history.record_throttle(at, observed.client, fetch.throttle_time_ms);
        let mut with_records: BTreeSet<(String, i32)> = BTreeSet::new();
        for topic in fetch.responses {
            let name = self.topic_names.get(topic.topic_id.as_bytes()).cloned();
            let name = name.unwrap_or_else(|| topic.topic.to_string());
            for partition in topic.partitions {
                self.count_error(partition.error_code);
                let topic_partition = (name.clone(), partition.partition_index);
                if partition.error_code == ErrorCode::OffsetOutOfRange.code() {
                    self.members.out_of_range((at, observed.client), &topic_partition);
                }
                let Some(state) = observed.fetch_states.get_mut(&topic_partition) else { continue };
                state.high_watermark = partition.high_watermark;
                if partition.error_code == 0 {
                    let PartitionFetch { offset, high_watermark } = *state;
                    let start = FetchStart { at, offset, log_start_offset: partition.log_start_offset, high_watermark };
                    self.behaviors.record_fetch_response(observed.client, &topic_partition, start);
                }
                if let Some(records) = partition.records.filter(|records| !records.is_empty()) {
                    let aborted = partition.aborted_transactions.unwrap_or_default();
                    let aborted_txns = aborted.iter().map(|txn| (txn.first_offset, txn.producer_id.0)).collect();
                    self.record_deliveries(
                        (at, observed.client),
                        state.offset,
                        topic_partition.clone(),
                        (records, aborted_txns),
                    );
                    with_records.insert(topic_partition);
                }
            }
        }
        // Partitions where the consumer is at the high watermark and received no records.
        let caught_up = observed
            .fetch_states
            .iter()
            .filter(|(topic_partition, r)| r.offset == r.high_watermark && !with_records.contains(*topic_partition));
        caught_up.for_each(|(topic_partition, state)| {
            self.client_history.record_empty_fetch(at, observed.client, topic_partition, state.high_watermark)
        });
    }

    fn record_rejection(&mut self, at: Time, pid: Pid, (api, topic): (&'static str, &str), code: i16) {
        // Lessons ask for the real cause of an error, so an injected one does not count.
        if code != 0 && self.injected_error(at, pid, ErrorCode::from_code(code).name()).is_none() {
            let (topic, error) = (topic.to_owned(), ErrorCode::from_code(code).name().to_owned());
            self.client_history.record_rejection(Refusal { at, pid, api, topic, error });
        }
    }

    pub(super) fn log_produce_error(&mut self, (at, pid): (Time, Pid), node: Option<i32>, topic: &str, code: i16) {
        let error = ErrorCode::from_code(code);
        // The broker reports `NOT_ENOUGH_REPLICAS` and injected errors itself.
        if !matches!(error, ErrorCode::None | ErrorCode::NotEnoughReplicas)
            && self.injected_error(at, pid, error.name()).is_none()
        {
            let (topic, error, pid) = (topic.to_owned(), error.name().to_owned(), pid.0);
            let text = msg!(
                event_produce_rejected,
                producer = crate::observers::ledger::producer_name(Pid(pid)),
                topic,
                error
            );
            self.events.add_event_throttled(at, node, EventKind::WriteRefused { topic, pid, error }, text);
        }
    }

    fn count_error(&mut self, code: i16) {
        if code != 0 {
            let name = ErrorCode::from_code(code).name().to_owned();
            *self.errors_seen.entry(name).or_default() += 1;
        }
    }

    fn acknowledge(
        &mut self,
        exchange: ProduceExchange,
        pending: &PendingRequest,
        topic_partition: (&str, i32),
        base_offset: i64,
    ) {
        // A broker accepts only one batch per partition.
        let Some(batch) = pending.batches(topic_partition).next() else { return };
        self.record_history.record_produced((exchange.at, exchange.pid), topic_partition, base_offset, &batch);
        self.ledger.acknowledge(
            exchange,
            (topic_partition.0.to_owned(), topic_partition.1),
            base_offset,
            &batch.header,
        );
    }

    /// Records the batches of a fetch response. `aborted_txns` are the aborted transactions that the response lists, as first
    /// offset and producer id. A `read_committed` consumer does not deliver their records.
    fn record_deliveries(
        &mut self,
        (at, pid): (Time, Pid),
        fetch_offset: i64,
        topic_partition: (String, i32),
        (records, mut aborted_txns): (Bytes, OrderedSet<(i64, i64)>),
    ) {
        self.record_history.record_start_offset(pid, &topic_partition, fetch_offset);
        let mut next = fetch_offset;
        for batch in Batches::new(records).map_while(Result::ok) {
            next = next.max(batch.header.next_offset());
            let (last_offset, producer) = (batch.header.last_offset(), batch.header.producer_id);
            let contains_batch = |txn: &(i64, i64)| txn.0 <= last_offset && txn.1 == producer;
            if batch.header.is_control() {
                // A marker ends the transaction.
                aborted_txns.retain(|txn| !contains_batch(txn));
                continue;
            }
            if batch.header.is_transactional() && aborted_txns.iter().any(contains_batch) {
                continue;
            }
            let Ok(records) = batch.records(&mut Limits::default()) else { continue };
            let records = &records[records.partition_point(|record| record.offset < fetch_offset)..];
            let new = self.ledger.fetch(pid, &topic_partition, fetch_offset..next, records.len() as u64);
            for record in records.iter().filter(|record| new.contains(record.offset)) {
                self.record_history.record_delivered((at, pid), &topic_partition, &batch, record);
            }
        }
        self.positions.entry(pid).or_default().insert(topic_partition, next);
    }
}
