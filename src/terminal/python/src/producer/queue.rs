//! A producer's records, from `produce()` until their delivery reports are served.
//!
//! A record waits here until its topic's partitions are known. Then librdkafka's partitioner places it and Ottla's producer
//! delivers it. It counts against the queue's limits until the program has polled its report.

use crate::{
    Outcome, Position,
    call::Exception,
    error::{KafkaError, Local},
    values::{Message, count},
};
use ottla_client::{
    ClientFailure, JavaError, Producer, ProducerEvent, ProducerRecord, SendId, TopicPartition, TopicState,
    flow::FlowFact,
};
use ottla_interpreter::Value;
use ottla_kafkatools::librdkafka::{Limits, Partitioner};
use ottla_wire::ErrorCode;
use ottla_world::{Context, Time};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// What librdkafka adds to a record's size when it checks `message.max.bytes`.
const RECORD_OVERHEAD_BYTES: usize = 36;
/// The maximum number of delivery reports, and the approximate maximum size of their values, in one reply to the interpreter.
const MAX_REPORTS: usize = 1000;
const MAX_REPORT_BYTES: u64 = 1 << 20;
/// How often librdkafka asks for the metadata of a topic that has an error.
const TOPIC_SCAN_MS: u64 = 1000;
/// The exception classes with which Ottla's producer fails purged batches.
const PURGED_IN_QUEUE: &str = "TransactionAbortedException";
const PURGED_IN_FLIGHT: &str = "PurgedInFlightException";

/// A record and what its report needs.
#[derive(Clone, Debug)]
struct Entry {
    record: ProducerRecord,
    /// The number of its delivery callback in the program.
    callback: Option<i64>,
    produced: Time,
}

impl Entry {
    fn value_bytes(&self) -> u64 {
        self.record.value.as_ref().map_or(0, |value| value.len() as u64)
    }
}

#[derive(Clone, Debug)]
struct Report {
    entry: Entry,
    /// The record's offset and timestamp, or its error.
    result: Result<(i64, i64), KafkaError>,
    /// When the result arrived. librdkafka has one event for all records of a batch, whose results arrive together.
    at: Time,
    starts_event: bool,
}

#[derive(Clone, Debug)]
struct Topic {
    /// The records that have no partition yet.
    unassigned: VecDeque<Entry>,
    /// When it was first used or last known to exist.
    seen: Time,
    /// The partition of records without a key, and until when.
    sticky: Option<(u32, Time)>,
    /// Until when `produce()` fails because the broker has refused a record for lack of an ACL.
    refused_until: Time,
}

/// The partition of the first record that was rejected or timed out in a batch, and how many of its records failed.
#[derive(Clone, Debug)]
pub(super) struct BatchFailure {
    pub partition: TopicPartition,
    pub records: u64,
}

/// The records of one producer.
#[derive(Clone, Debug)]
pub(super) struct RecordQueue {
    pub(super) limits: Limits,
    topics: BTreeMap<String, Topic>,
    /// The topics whose metadata librdkafka would already have.
    known: BTreeSet<String>,
    sent: BTreeMap<SendId, Entry>,
    reports: VecDeque<Report>,
    /// The number of librdkafka's events that the reports stand for.
    events: usize,
    records: usize,
    bytes: u64,
    /// The number of records that failed since [`RecordQueue::take_failed`].
    failed: u64,
    wakeup: Option<Time>,
}

impl RecordQueue {
    /// An empty queue.
    pub(super) fn new(limits: Limits) -> RecordQueue {
        let (topics, known, sent, reports) = Default::default();
        RecordQueue { limits, topics, known, sent, reports, events: 0, records: 0, bytes: 0, failed: 0, wakeup: None }
    }

    /// The number of records whose reports have not been served.
    pub(super) fn len(&self) -> usize {
        self.records
    }

    /// librdkafka's `rd_kafka_outq_len`, which counts the waiting events as well as their records.
    pub(super) fn outq_len(&self) -> usize {
        self.records + self.events
    }

    /// The size of the records' values.
    pub(super) fn bytes(&self) -> u64 {
        self.bytes
    }

    /// The number of records that have no report yet.
    pub(super) fn pending_count(&self) -> usize {
        self.records - self.reports.len()
    }

    /// Whether a report is ready.
    pub(super) fn has_reports(&self) -> bool {
        !self.reports.is_empty()
    }

    /// The number of records that failed since the last call.
    pub(super) fn take_failed(&mut self) -> u64 {
        std::mem::take(&mut self.failed)
    }

    /// When a record without a partition fails.
    pub(super) fn next_wakeup(&self) -> Option<Time> {
        self.wakeup
    }

    /// Notes that the topic's metadata has arrived.
    pub(super) fn mark_known(&mut self, topic: &str) {
        if !self.known.contains(topic) {
            self.known.insert(topic.to_owned());
        }
    }

    /// Queues a record, or raises what `produce()` raises.
    pub(super) fn push(
        &mut self,
        cx: &mut Context<'_>,
        client: &mut Producer,
        record: ProducerRecord,
        callback: Option<i64>,
    ) -> Result<(), Exception> {
        cx.note(FlowFact::Queued { topic: record.topic.clone(), count: 1 });
        self.try_push(cx, client, record.clone(), callback).inspect_err(|exception| {
            let error = match exception {
                Exception::Kafka(error) => java_error(error),
                _ => JavaError {
                    failure: (self.reports.len() > self.pending_count()).then_some(ClientFailure::UnservedReports),
                    ..JavaError::kafka("BufferExhaustedException", "Local: Queue full")
                },
            };
            note_refusal(cx, &record, error);
        })
    }

    fn try_push(
        &mut self,
        cx: &Context<'_>,
        client: &mut Producer,
        record: ProducerRecord,
        callback: Option<i64>,
    ) -> Result<(), Exception> {
        let length = |data: &Option<bytes::Bytes>| data.as_ref().map_or(0, bytes::Bytes::len);
        let headers: usize = record.headers.iter().map(|(name, value)| name.len() + length(value) + 2).sum();
        if (RECORD_OVERHEAD_BYTES + length(&record.key) + length(&record.value) + headers) as u64
            > self.limits.max_record_bytes
        {
            return Err(KafkaError::new(ErrorCode::MessageTooLarge).into());
        }
        let (now, entry) = (cx.now(), Entry { record, callback, produced: cx.now() });
        let is_full = self.limits.max_records > 0 && self.records as u64 >= self.limits.max_records;
        if is_full || self.bytes + entry.value_bytes() > self.limits.max_bytes {
            return Err(Exception::Builtin("BufferError", "Local: Queue full".to_owned()));
        }
        let name = &entry.record.topic;
        let topic = self.topics.entry(name.clone()).or_insert(Topic {
            unassigned: VecDeque::new(),
            seen: now,
            sticky: None,
            refused_until: Time::ZERO,
        });
        match client.look_up_topic(now, name) {
            state
                if now < topic.refused_until
                    || matches!(state, TopicState::Failed(ErrorCode::TopicAuthorizationFailed)) =>
            {
                return Err(KafkaError::new(ErrorCode::TopicAuthorizationFailed).into());
            }
            TopicState::Exists(leaders)
                if entry.record.partition.is_some_and(|partition| !has_partition(&leaders, partition)) =>
            {
                return Err(KafkaError::new(Local::UnknownPartition).into());
            }
            TopicState::Failed(code) if missing_at(topic, code, &self.limits) <= now => {
                return Err(KafkaError::new(Local::UnknownTopic).into());
            }
            _ => {}
        }
        self.records += 1;
        self.bytes += entry.value_bytes();
        topic.unassigned.push_back(entry);
        Ok(())
    }

    /// Hands the records of known topics to the client, and fails those that have waited too long for their topic.
    pub(super) fn assign_partitions(&mut self, cx: &mut Context<'_>, client: &mut Producer) {
        let now = cx.now();
        self.wakeup = None;
        let mut topics = std::mem::take(&mut self.topics);
        for (name, topic) in topics.iter_mut().filter(|(_, topic)| !topic.unassigned.is_empty()) {
            let missing = match client.look_up_topic(now, name) {
                TopicState::Exists(leaders) => {
                    topic.seen = now;
                    while let Some(entry) = topic.unassigned.pop_front() {
                        self.send(cx, client, topic, &leaders, entry);
                    }
                    self.mark_known(name);
                    continue;
                }
                TopicState::Failed(code) => Some((missing_at(topic, code, &self.limits), code)),
                TopicState::Unknown => None,
            };
            let timeout_ms = self.limits.timeout_ms;
            let failure = |entry: &Entry| {
                let expires = entry.produced.plus_millis(timeout_ms);
                let missing = missing.filter(|(at, _)| *at < expires);
                missing.map_or((expires, KafkaError::new(Local::MsgTimedOut)), |(at, code)| (at, KafkaError::new(code)))
            };
            while let Some(entry) = topic.unassigned.pop_front_if(|entry| failure(entry).0 <= now) {
                let (_, error) = failure(&entry);
                self.refuse(cx, entry, error);
            }
            self.wakeup = self.wakeup.into_iter().chain(topic.unassigned.front().map(|entry| failure(entry).0)).min();
        }
        self.topics = topics;
    }

    fn send(
        &mut self,
        cx: &mut Context<'_>,
        client: &mut Producer,
        topic: &mut Topic,
        leaders: &[bool],
        mut entry: Entry,
    ) {
        let chosen = entry.record.partition.unwrap_or_else(|| {
            let by_key = self.limits.partitioner.partition(entry.record.key.as_deref(), leaders.len() as u32);
            by_key.unwrap_or_else(|| self.any_partition(cx, &entry.record.topic, topic, leaders)).cast_signed()
        });
        entry.record.partition = Some(chosen);
        if !has_partition(leaders, chosen) {
            return self.refuse(cx, entry, KafkaError::new(Local::UnknownPartition));
        }
        let partition = TopicPartition::new(entry.record.topic.as_str(), chosen);
        let id =
            self.limits.batch(client, cx.now(), &partition, |client| client.send_counted(cx, entry.record.clone()));
        self.sent.insert(id, entry);
    }

    /// A random partition, preferably with a leader. It stays the same for `sticky.partitioning.linger.ms`.
    fn any_partition(&self, cx: &mut Context<'_>, name: &str, topic: &mut Topic, leaders: &[bool]) -> u32 {
        // librdkafka places the records that waited for the first metadata before its broker threads have taken the partitions.
        // The sticky partition counts as unavailable until then, so each of those records gets a new one.
        let is_available = leaders.len() == 1 || self.known.contains(name);
        let is_sticky = is_available && self.limits.partitioner != Partitioner::Random;
        if let Some((partition, until)) = topic.sticky
            && is_sticky
            && cx.now() < until
            && leaders.get(partition as usize) == Some(&true)
        {
            return partition;
        }
        let has_leader = leaders.contains(&true);
        let candidates: Vec<u32> =
            (0..).zip(leaders).filter(|(_, led)| **led || !has_leader).map(|(at, _)| at).collect();
        let partition = candidates[cx.rng().below(candidates.len() as u64) as usize];
        topic.sticky = Some((partition, cx.now().plus_millis(self.limits.sticky_ms)));
        partition
    }

    /// Fails a record that the client never got.
    fn refuse(&mut self, cx: &mut Context<'_>, entry: Entry, error: KafkaError) {
        note_refusal(cx, &entry.record, java_error(&error));
        self.fail(cx.now(), entry, error);
    }

    fn fail(&mut self, now: Time, entry: Entry, error: KafkaError) {
        self.failed += 1;
        self.report(now, entry, Err(error));
    }

    fn report(&mut self, at: Time, entry: Entry, result: Result<(i64, i64), KafkaError>) {
        let is_same_batch = |last: &Report| {
            let (own, other) = (&entry.record, &last.entry.record);
            last.at == at
                && own.topic == other.topic
                && own.partition == other.partition
                && last.result.as_ref().err() == result.as_ref().err()
        };
        let starts_event = !self.reports.back().is_some_and(is_same_batch);
        self.events += usize::from(starts_event);
        self.reports.push_back(Report { entry, result, at, starts_event });
    }

    /// Turns the client's events into reports.
    pub(super) fn collect(&mut self, cx: &Context<'_>, client: &mut Producer) -> Option<BatchFailure> {
        let mut first: Option<BatchFailure> = None;
        for event in client.take_events() {
            let Some(entry) = self.sent.remove(&event.send()) else { continue };
            match event {
                ProducerEvent::Delivered { offset, timestamp_ms, .. } => {
                    self.report(cx.now(), entry, Ok((offset, timestamp_ms)));
                }
                ProducerEvent::Failed { error, .. } => {
                    if let Some(topic) =
                        self.topics.get_mut(&entry.record.topic).filter(|_| error.is("TopicAuthorizationException"))
                    {
                        topic.refused_until = cx.now().plus_millis(TOPIC_SCAN_MS);
                    }
                    let partition =
                        TopicPartition::new(entry.record.topic.as_str(), entry.record.partition.unwrap_or(-1));
                    let failure = first.get_or_insert(BatchFailure { partition: partition.clone(), records: 0 });
                    failure.records += u64::from(failure.partition == partition);
                    self.fail(cx.now(), entry, delivery_error(&error));
                }
            }
        }
        first
    }

    /// Fails the records that are in flight, or else those that are queued.
    pub(super) fn purge(&mut self, cx: &mut Context<'_>, client: &mut Producer, in_flight: bool) {
        client.purge(cx, in_flight, &JavaError::kafka(if in_flight { PURGED_IN_FLIGHT } else { PURGED_IN_QUEUE }, ""));
        self.collect(cx, client);
        if !in_flight {
            let waiting: Vec<Entry> = self.topics.values_mut().flat_map(|topic| topic.unassigned.drain(..)).collect();
            waiting.into_iter().for_each(|entry| self.refuse(cx, entry, KafkaError::new(Local::PurgeQueue)));
            self.wakeup = None;
        }
    }

    /// Removes the next reports. The value is the number of events, and `[callback, message or None]` for each that has a callback.
    pub(super) fn take_reports(&mut self, now: Time) -> Option<(Value, Outcome)> {
        let (mut callbacks, mut delivered, mut failed, mut bytes) = (Vec::new(), Vec::new(), 0, 0);
        let events = self.events;
        while callbacks.len() < MAX_REPORTS
            && delivered.len() < MAX_REPORTS
            && bytes < MAX_REPORT_BYTES
            && let Some(Report { entry, result, starts_event, .. }) = self.reports.pop_front()
        {
            self.events -= usize::from(starts_event);
            self.records -= 1;
            self.bytes -= entry.value_bytes();
            let partition = entry.record.partition.unwrap_or(-1);
            match &result {
                Ok((offset, _)) => {
                    delivered.push(Position { topic: entry.record.topic.clone(), partition, offset: *offset })
                }
                Err(_) => failed += 1,
            }
            if let Some(callback) = entry.callback {
                bytes += entry.value_bytes();
                let is_wanted = result.is_err() || !self.limits.reports_only_errors;
                let message = if is_wanted { message(entry, result, now).to_value() } else { Value::None };
                callbacks.push(Value::List(vec![Value::Int(callback), message]));
            }
        }
        let total = delivered.len() + failed;
        let value = Value::List(vec![count(events - self.events), Value::List(callbacks)]);
        (total > 0).then_some((value, Outcome::Reported { delivered, failed: failed as u64 }))
    }
}

fn note_refusal(cx: &mut Context<'_>, record: &ProducerRecord, error: JavaError) {
    let (topic, records) = (record.topic.clone(), vec![(record.key.clone(), record.value.clone())]);
    cx.note(FlowFact::Failed { topic, batch: None, records, error });
}

/// The Java client's counterpart of an error that librdkafka raises before it sends a record.
fn java_error(error: &KafkaError) -> JavaError {
    if error.is(ErrorCode::MessageTooLarge) {
        return JavaError::kafka("RecordTooLargeException", "message.max.bytes");
    }
    if error.is(ErrorCode::TopicAuthorizationFailed) {
        return JavaError::from_error_code(ErrorCode::TopicAuthorizationFailed, None);
    }
    let failure = if error.is(Local::UnknownPartition) {
        ClientFailure::UnknownPartition
    } else {
        ClientFailure::MetadataTimeout
    };
    let failure = (!error.is(Local::PurgeQueue)).then_some(failure);
    JavaError { failure, ..JavaError::new("KafkaError", &error.reason) }
}

fn has_partition(leaders: &[bool], partition: i32) -> bool {
    usize::try_from(partition).is_ok_and(|partition| partition < leaders.len())
}

/// When a topic with this metadata error counts as missing. An unknown topic may have just been created.
fn missing_at(topic: &Topic, code: ErrorCode, limits: &Limits) -> Time {
    match code {
        ErrorCode::UnknownTopicOrPartition => topic.seen.plus_millis(limits.propagation_ms),
        code if code.is_retriable() => Time::MAX,
        _ => Time::ZERO,
    }
}

fn delivery_error(error: &JavaError) -> KafkaError {
    match error.simple_name() {
        "TimeoutException" => KafkaError::new(Local::MsgTimedOut),
        PURGED_IN_QUEUE => KafkaError::new(Local::PurgeQueue),
        PURGED_IN_FLIGHT => KafkaError::new(Local::PurgeInflight),
        // Java's exception for the other records of a batch with an invalid one.
        "KafkaException" => KafkaError::new(ErrorCode::InvalidRecord),
        _ => KafkaError::from_java(error),
    }
}

/// The message of a delivery report. As in `confluent_kafka`, it has no headers.
fn message(entry: Entry, result: Result<(i64, i64), KafkaError>, now: Time) -> Message {
    let ProducerRecord { topic, partition, key, value, timestamp_ms, .. } = entry.record;
    let (partition, latency_us) = (partition.unwrap_or(-1), Some(now.since(entry.produced)));
    let message = Message { topic: Some(topic), partition, key, value, latency_us, ..Message::default() };
    match result {
        Ok((offset, stored_ms)) => {
            Message { offset, timestamp: (if timestamp_ms == Some(stored_ms) { 1 } else { 2 }, stored_ms), ..message }
        }
        Err(error) => Message { error: Some(error), ..message },
    }
}
