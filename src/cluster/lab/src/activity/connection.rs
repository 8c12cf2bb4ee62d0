//! Tracks the requests and responses on one connection. A response is decoded using its request's API key and version.
//! Frames that cannot be decoded are skipped.

use super::{
    Acknowledged, Activity, FetchStart, OpenConnection, Refusal, TLS_FRAME, coordination::PendingCommit,
    members::MemberKey, refused::is_refusal, streams::ClientRole, streams_groups,
};
use crate::{ledger::ProduceExchange, messages::msg, protocol::EventKind};
use bytes::Bytes;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_records::{Batch, Batches, Limits};
use ottla_security::tls_record_size;
use ottla_wire::{
    ApiKey, ErrorCode, RequestKind, ResponseKind, TopicName, Uuid,
    messages::{FetchRequest, FetchResponse, MetadataResponse},
};
use ottla_world::{ConnectionId, Pid, Time};
use std::collections::BTreeSet;
use std::collections::VecDeque;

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
    unheard: Option<i32>,
    /// The pending requests with their correlation ids, in the order sent. Responses arrive in the same order.
    waiting: VecDeque<(i32, PendingRequest)>,
    /// The partitions being fetched. Within a fetch session, requests and responses list only what changed (KIP-227).
    readings: OrderedMap<(String, i32), PartitionFetch>,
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
    api_key: i16,
    version: i16,
    /// When it was sent.
    sent: Time,
    /// When it reached the broker.
    at: Time,
    acks: i16,
    /// For `Produce`: the topic, partition and batches.
    written: Vec<(String, i32, Bytes)>,
    /// For `ListOffsets`: the requested timestamp of each partition.
    times: OrderedMap<(String, i32), i64>,
    /// For an offset commit: the group and offsets.
    committing: Option<PendingCommit>,
}

impl PendingRequest {
    /// The batches that the request contains for a partition.
    fn batches(&self, place: (&str, i32)) -> impl Iterator<Item = Batch> {
        let written = self.written.iter().filter(move |(topic, partition, _)| (topic.as_str(), *partition) == place);
        written.flat_map(|(_, _, bytes)| Batches::new(bytes.clone()).map_while(Result::ok))
    }
}

/// The maximum number of pending requests per connection. The oldest are dropped.
const MAX_PENDING_REQUESTS: usize = 1000;

/// The time within which a healthy broker responds, even to an empty fetch, in milliseconds.
const ANSWER_MS: u64 = 1000;

impl ObservedConnection {
    pub(super) fn new(open: OpenConnection, server: Pid) -> ObservedConnection {
        ObservedConnection {
            client: open.client,
            server,
            open,
            role: ClientRole::Plain,
            service_group: None,
            unheard: open.is_from_laptop.then_some(open.node),
            waiting: VecDeque::new(),
            readings: OrderedMap::new(),
        }
    }

    fn member(&self) -> MemberKey {
        (self.client, self.role.thread())
    }

    fn asked(&mut self, correlation_id: i32) -> Option<&mut PendingRequest> {
        self.waiting.iter_mut().find(|(id, _)| *id == correlation_id).map(|(_, asked)| asked)
    }

    fn take(&mut self, correlation_id: i32) -> Option<PendingRequest> {
        let at = self.waiting.iter().position(|(id, _)| *id == correlation_id)?;
        self.waiting.remove(at).map(|(_, asked)| asked)
    }

    /// If a client on the laptop has an overdue request on this connection, returns the node and the time the request
    /// was sent.
    pub(super) fn is_silent(&self, now: Time) -> Option<(i32, Time)> {
        let takes_long = |asked: &PendingRequest| {
            [ApiKey::JoinGroup as i16, ApiKey::SyncGroup as i16].contains(&asked.api_key)
                || now < asked.sent.plus_millis(ANSWER_MS)
        };
        let since = self.waiting.iter().find(|(_, asked)| !takes_long(asked)).map(|(_, asked)| asked.sent)?;
        Some((self.node()?, since))
    }

    /// The server's node id, if the client runs on the laptop.
    pub(super) fn node(&self) -> Option<i32> {
        self.open.is_from_laptop.then_some(self.open.node)
    }

    /// Removes and returns the pending request that a response frame belongs to.
    fn answered(&mut self, frame: &Bytes) -> Option<PendingRequest> {
        ottla_wire::peek_correlation_id(frame).and_then(|id| self.take(id))
    }

    /// Returns the API key of a frame sent by `from` (-1 if unknown, or [`TLS_FRAME`]) and whether the frame is a response.
    pub(super) fn api_of(&mut self, at: Time, from: Pid, frame: &Bytes) -> (i16, bool) {
        if tls_record_size(frame).is_some() {
            return (TLS_FRAME, from != self.client);
        }
        if from == self.client {
            let Some((api_key, version, correlation_id)) = ottla_wire::peek_api(frame) else { return (-1, false) };
            let asked = PendingRequest {
                api_key,
                version,
                sent: at,
                at: Time::ZERO,
                acks: 0,
                written: Vec::new(),
                times: OrderedMap::new(),
                committing: None,
            };
            if self.waiting.len() >= MAX_PENDING_REQUESTS {
                self.waiting.pop_front();
            }
            self.waiting.push_back((correlation_id, asked));
            return (api_key, false);
        }
        let asked = ottla_wire::peek_correlation_id(frame).and_then(|id| self.asked(id));
        (asked.map_or(-1, |a| a.api_key), true)
    }
}

impl Activity {
    pub(super) fn delivered(&mut self, at: Time, connection: ConnectionId, from: Pid, frame: &Bytes) {
        let Some(talk) = self.talks.get_mut(&connection).filter(|_| tls_record_size(frame).is_none()) else { return };
        if !talk.open.is_from_laptop {
            // Frames between nodes are tracked while in flight but not decoded.
            if from != talk.client {
                talk.answered(frame);
            }
            return;
        }
        let Some(mut talk) = self.talks.remove(&connection) else { return };
        if from == talk.client {
            match ottla_wire::peek_api(frame) {
                Some((streams_groups::HEARTBEAT_KEY, ..)) => streams_groups::request(self, at, talk.member(), frame),
                _ => self.request(at, &mut talk, frame),
            }
        } else if let Some(asked) = talk.answered(frame) {
            if let Some(node) = talk.unheard.take() {
                self.client_history.answer(talk.client, node);
            }
            let is_read = matches!(ApiKey::try_from(asked.api_key), Ok(ApiKey::Fetch | ApiKey::ListOffsets));
            match asked.api_key {
                streams_groups::HEARTBEAT_KEY => streams_groups::response(self, at, talk.member(), frame),
                // Restoring a store is neither a delivery nor an offset reset.
                _ if is_read && matches!(talk.role, ClientRole::Auxiliary | ClientRole::Service) => {}
                _ => self.response(at, &mut talk, asked, frame),
            }
        }
        self.talks.insert(connection, talk);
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

    fn request(&mut self, at: Time, talk: &mut ObservedConnection, frame: &Bytes) {
        let Ok(request) = ottla_wire::decode_request(frame) else { return };
        talk.role = self.role_of(talk.client, request.client_id.as_deref().unwrap_or_default());
        let kind = self.kinds.entry(talk.client).or_default();
        match &request.body {
            RequestKind::Produce(_) => kind.0 = true,
            RequestKind::Fetch(_) => kind.1 = true,
            _ => {}
        }
        let (pid, node) = (talk.client, talk.node());
        let committing = match &request.body {
            RequestKind::JoinGroup(join) if self.is_service(pid) => {
                talk.service_group = Some(join.group_id.to_string());
                None
            }
            RequestKind::ConsumerGroupHeartbeat(_) if self.is_service(pid) => None,
            body => self.group_request(at, talk.member(), body),
        };
        self.share_request(at, pid, &request.body);
        let Some(asked) = talk.asked(request.correlation_id) else { return };
        (asked.at, asked.committing) = (at, committing);
        self.behaviors.requested(pid, asked.api_key);
        match request.body {
            RequestKind::Produce(produce) => {
                asked.acks = produce.acks;
                let by = ProduceExchange { at, pid, node, acks: produce.acks };
                for topic in produce.topic_data {
                    let name = self.topic_names.get(topic.topic_id.as_bytes()).cloned();
                    let name = if topic.name.0.is_empty() { name.unwrap_or_default() } else { topic.name.to_string() };
                    for (index, records) in topic.partition_data.into_iter().filter_map(|p| Some((p.index, p.records?)))
                    {
                        for batch in Batches::new(records.clone()).map_while(Result::ok) {
                            self.ledger.asked(by, (&name, index), &batch.header);
                            self.behaviors.produced(at, pid, &name, &batch);
                        }
                        asked.written.push((name.clone(), index, records));
                    }
                }
                if produce.acks == 0 {
                    talk.take(request.correlation_id);
                }
            }
            RequestKind::Fetch(fetch) => {
                self.members.fetches(at, pid);
                self.fetches(talk, fetch);
            }
            RequestKind::ListOffsets(list) => {
                for topic in list.topics {
                    let times =
                        topic.partitions.iter().map(|p| ((topic.name.to_string(), p.partition_index), p.timestamp));
                    asked.times.extend(times);
                }
            }
            RequestKind::InitProducerId(init) => {
                if let Some(id) = init.transactional_id {
                    self.client_history.name(at, pid, id.to_string());
                }
            }
            RequestKind::CreateTopics(create) => {
                let topics = create.topics.iter().map(|topic| topic.name.to_string()).collect();
                self.client_history.create(at, talk.client, topics);
            }
            _ => {}
        }
    }

    fn fetches(&mut self, talk: &mut ObservedConnection, fetch: FetchRequest) {
        if fetch.session_epoch <= 0 {
            talk.readings.clear();
        }
        let names = &self.topic_names;
        let name_of =
            |id: &Uuid, name: &TopicName| names.get(id.as_bytes()).cloned().unwrap_or_else(|| name.to_string());
        for topic in fetch.forgotten_topics_data {
            let name = name_of(&topic.topic_id, &topic.topic);
            topic.partitions.iter().for_each(|n| _ = talk.readings.remove(&(name.clone(), *n)));
        }
        for topic in fetch.topics {
            let name = name_of(&topic.topic_id, &topic.topic);
            for p in topic.partitions {
                let before = talk.readings.get(&(name.clone(), p.partition));
                let high_watermark = before.map_or(-1, |reading| reading.high_watermark);
                let reading = PartitionFetch { offset: p.fetch_offset, high_watermark };
                self.members.reads_from(talk.client, (&name, p.partition), p.fetch_offset);
                talk.readings.insert((name.clone(), p.partition), reading);
            }
        }
    }

    fn response(&mut self, at: Time, talk: &mut ObservedConnection, asked: PendingRequest, frame: &Bytes) {
        let client = talk.client;
        let Ok(api_key) = ApiKey::try_from(asked.api_key) else { return };
        let Ok((_, response)) = ottla_wire::decode_response(api_key, asked.version, frame) else { return };
        self.group_response(at, talk.member(), asked.committing.as_ref(), &response);
        self.transaction_answered((at, client), &response);
        match response {
            ResponseKind::JoinGroup(r) if r.error_code == 0 => {
                self.service_joined(at, talk.service_group.take(), r.generation_id)
            }
            ResponseKind::Metadata(metadata) => self.metadata(talk, metadata),
            ResponseKind::Produce(produce) => {
                for topic in produce.responses {
                    let name = self.topic_names.get(topic.topic_id.as_bytes()).cloned();
                    let name = if topic.name.0.is_empty() { name.unwrap_or_default() } else { topic.name.to_string() };
                    for partition in topic.partition_responses {
                        self.saw_error(partition.error_code);
                        self.refused(at, client, ("Produce", &name), partition.error_code);
                        self.write_refused((at, client), talk.node(), &name, partition.error_code);
                        self.write_answered((at, client), &name, partition.error_code);
                        if partition.error_code == 0 {
                            let by = ProduceExchange { at, pid: client, node: talk.node(), acks: asked.acks };
                            self.acknowledge(by, &asked, (&name, partition.index), partition.base_offset);
                        } else if is_refusal(ErrorCode::from_code(partition.error_code)) {
                            let place = (name.as_str(), partition.index);
                            asked.batches(place).for_each(|batch| self.ledger.refused(place, &batch.header));
                        }
                    }
                }
            }
            ResponseKind::Fetch(fetch) if fetch.error_code == 0 => self.fetched(at, talk, fetch),
            ResponseKind::ShareFetch(fetch) => self.acquired_by((at, client), fetch),
            ResponseKind::ListOffsets(list) => {
                for topic in list.topics {
                    for p in topic.partitions.iter().filter(|p| p.error_code == 0) {
                        let place = (topic.name.to_string(), p.partition_index);
                        if let Some(time) = asked.times.get(&place) {
                            self.members.resets((at, client), &place, *time);
                            self.behaviors.looked_up(client, &place, *time, p.offset);
                            self.story.time(at, (&place.0, place.1), *time, p.offset);
                        }
                    }
                }
            }
            ResponseKind::DeleteRecords(delete) => {
                for topic in delete.topics {
                    for p in topic.partitions.iter().filter(|p| p.error_code == 0) {
                        self.story.delete(at, (&topic.name, p.partition_index), p.low_watermark);
                    }
                }
            }
            ResponseKind::CreateTopics(create) => {
                self.client_history.created(at, client);
                for topic in create.topics {
                    self.refused(at, client, ("CreateTopics", &topic.name), topic.error_code);
                }
            }
            _ => {}
        }
    }

    fn metadata(&mut self, talk: &ObservedConnection, metadata: MetadataResponse) {
        self.routes.metadata(talk.client, &metadata.brokers);
        for topic in metadata.topics {
            let Some(name) = topic.name else { continue };
            if topic.error_code == ErrorCode::UnknownTopicOrPartition.code() && !talk.role.creates(&name) {
                self.client_history.is_unknown(talk.client, &name);
            }
            // A topic that is unknown or not authorized has no id.
            if !topic.topic_id.is_nil() {
                self.topic_names.insert(*topic.topic_id.as_bytes(), name.to_string());
            }
        }
    }

    fn fetched(&mut self, at: Time, talk: &mut ObservedConnection, fetch: FetchResponse) {
        let mut got: BTreeSet<(String, i32)> = BTreeSet::new();
        for topic in fetch.responses {
            let name = self.topic_names.get(topic.topic_id.as_bytes()).cloned();
            let name = name.unwrap_or_else(|| topic.topic.to_string());
            for partition in topic.partitions {
                self.saw_error(partition.error_code);
                let place = (name.clone(), partition.partition_index);
                if partition.error_code == ErrorCode::OffsetOutOfRange.code() {
                    self.members.out_of_range((at, talk.client), &place);
                }
                let Some(reading) = talk.readings.get_mut(&place) else { continue };
                reading.high_watermark = partition.high_watermark;
                if partition.error_code == 0 {
                    let PartitionFetch { offset, high_watermark } = *reading;
                    let start = FetchStart { at, offset, log_start_offset: partition.log_start_offset, high_watermark };
                    self.behaviors.fetched(talk.client, &place, start);
                }
                if let Some(records) = partition.records.filter(|records| !records.is_empty()) {
                    let aborted = partition.aborted_transactions.unwrap_or_default();
                    let hidden = aborted.iter().map(|txn| (txn.first_offset, txn.producer_id.0)).collect();
                    self.read((at, talk.client), reading.offset, place.clone(), (records, hidden));
                    got.insert(place);
                }
            }
        }
        // Partitions where the consumer is at the high watermark and received no records.
        let waits = talk.readings.iter().filter(|(place, r)| r.offset == r.high_watermark && !got.contains(*place));
        waits.for_each(|(place, reading)| self.client_history.wait(at, talk.client, place, reading.high_watermark));
    }

    fn refused(&mut self, at: Time, pid: Pid, (api, topic): (&'static str, &str), code: i16) {
        // Lessons ask for the real cause of an error, so an injected one does not count.
        if code != 0 && self.injected_error(at, pid, ErrorCode::from_code(code).name()).is_none() {
            let (topic, error) = (topic.to_owned(), ErrorCode::from_code(code).name().to_owned());
            self.client_history.refuse(Refusal { at, pid, api, topic, error });
        }
    }

    pub(super) fn write_refused(&mut self, (at, pid): (Time, Pid), node: Option<i32>, topic: &str, code: i16) {
        let error = ErrorCode::from_code(code);
        // The broker reports `NOT_ENOUGH_REPLICAS` and injected errors itself.
        if !matches!(error, ErrorCode::None | ErrorCode::NotEnoughReplicas)
            && self.injected_error(at, pid, error.name()).is_none()
        {
            let (topic, error, pid) = (topic.to_owned(), error.name().to_owned(), pid.0);
            let text = msg!(event_produce_rejected, producer = crate::ledger::producer_name(Pid(pid)), topic, error);
            self.events.add_event_throttled(at, node, EventKind::WriteRefused { topic, pid, error }, text);
        }
    }

    fn saw_error(&mut self, code: i16) {
        if code != 0 {
            let name = ErrorCode::from_code(code).name().to_owned();
            *self.errors_seen.entry(name).or_default() += 1;
        }
    }

    fn acknowledge(&mut self, by: ProduceExchange, asked: &PendingRequest, place: (&str, i32), base_offset: i64) {
        let ProduceExchange { at, pid, .. } = by;
        let mut base_offset = base_offset;
        for batch in asked.batches(place) {
            self.story.wrote((at, pid), place, base_offset, &batch);
            self.ledger.acknowledged(by, place, base_offset, &batch.header);
            let records = batch.header.records_count.max(0) as u32;
            self.acknowledged_records += u64::from(records);
            *self.records_of.entry(pid).or_default() += u64::from(records);
            let (acks, crc, asked_at) = (asked.acks, batch.header.crc, asked.at);
            let (bytes, codec) = (batch.header.size_in_bytes(), batch.header.compression().name());
            let acknowledged = Acknowledged { asked_at, at, pid, base_offset, records, crc, acks, bytes, codec };
            self.acknowledged.push(place, acknowledged);
            base_offset += i64::from(batch.header.last_offset_delta) + 1;
        }
    }

    /// Records the batches of a fetch response. `hidden` are the aborted transactions that the response lists, as first
    /// offset and producer id. A `read_committed` consumer does not deliver their records.
    fn read(
        &mut self,
        (at, pid): (Time, Pid),
        wanted: i64,
        place: (String, i32),
        (records, mut hidden): (Bytes, OrderedSet<(i64, i64)>),
    ) {
        self.story.begin(pid, &place, wanted);
        let mut next = wanted;
        let furthest = self.groups.get(&pid).and_then(|group| self.ledger.furthest(group, &place));
        let had_another = furthest.filter(|(_, by)| *by != pid).map_or(0, |(end, _)| end);
        for batch in Batches::new(records).map_while(Result::ok) {
            next = next.max(batch.header.next_offset());
            let (last_offset, producer) = (batch.header.last_offset(), batch.header.producer_id);
            let is_of = |txn: &(i64, i64)| txn.0 <= last_offset && txn.1 == producer;
            if batch.header.is_control() {
                // A marker ends the transaction.
                hidden.retain(|txn| !is_of(txn));
                continue;
            }
            if batch.header.is_transactional() && hidden.iter().any(is_of) {
                continue;
            }
            let Ok(records) = batch.records(&Limits::default()) else { continue };
            for record in records.iter().filter(|r| r.offset >= wanted) {
                self.read_records += 1;
                self.fetched_again += u64::from(record.offset < had_another);
                self.ledger.handed(1);
                *self.records_of.entry(pid).or_default() += 1;
                if self.reads.insert(pid, &place, record.offset) {
                    self.story.was_handed((at, pid), &place, &batch, record);
                }
            }
        }
        if let Some(group) =
            self.groups.get(&pid).filter(|_| next > wanted && furthest.is_none_or(|(end, _)| end <= next))
        {
            self.ledger.fetched(group, &place, (next, pid));
        }
        self.positions.entry(pid).or_default().insert(place, next);
    }
}
