//! Explains records that a producer refused, and those of aborted transactions.

use super::{CLIENTS, chain::Chain, verdict::Verdict};
use crate::{
    machines::NodeKind,
    messages::msg,
    observers::{
        activity::PartitionKey,
        ledger::flow::{Failure, FailureKind},
    },
};
use ottla_broker::faults::RequestEffect;
use ottla_client::{ClientFailure, JavaError};
use ottla_view::{ClientEvent, Diagnosis, Reader};
use ottla_wire::ApiKey;
use ottla_world::{Pid, Time};

/// Kafka's default for `max.message.bytes`.
const DEFAULT_MESSAGE_BYTES: u64 = 1_048_588;
/// The longest wait before a retry: the default `retry.backoff.max.ms`, and room for its jitter and the response.
const MAX_BACKOFF_MS: u64 = 1_500;
/// A program can print the error of a send this much later.
const MAX_ERROR_AGE_MS: u64 = 60_000;
/// A client counts as throttled for this long after a delay, because the next one follows with its next request.
const THROTTLE_GAP_MS: u64 = 2_000;

impl Chain<'_> {
    pub(super) fn explain_refusals(&mut self, topic: &str) {
        for failure in self.lab.ledger().flow(topic).iter().flat_map(|flow| &flow.sends.failures) {
            if let FailureKind::Refused(error) = &failure.kind {
                let verdict = self.explain_refusal(topic, failure, error).unwrap_or_else(|| {
                    let message = error.text().replace('\n', " ");
                    let seen = msg!(
                        cause_error_seen,
                        exception = error.simple_name(),
                        message = message.trim_end_matches('.')
                    );
                    Verdict::new(Diagnosis::Unknown).variant(error.simple_name()).example(seen)
                });
                self.conclude(failure.records, verdict);
            }
        }
    }

    /// Explains the latest error that a producer's application got for a record, if that was up to a minute before `at`.
    pub(super) fn explain_failed_send(&mut self, pid: Pid, at: Time) -> Option<Verdict> {
        let failures =
            self.lab.ledger().counted().flat_map(|(topic, flow)| flow.sends.failures.iter().map(move |it| (topic, it)));
        let recent =
            failures.filter(|(_, it)| it.pid == pid && it.at <= at && at.millis_since(it.at) <= MAX_ERROR_AGE_MS);
        let (topic, failure) = recent.max_by_key(|(_, failure)| failure.at)?;
        let FailureKind::Refused(error) = &failure.kind else { return None };
        self.explain_refusal(topic, failure, error)
    }

    fn explain_refusal(&mut self, topic: &str, failure: &Failure, error: &JavaError) -> Option<Verdict> {
        let (at, pid, cause) = (failure.at, failure.pid, ottla_shell::Cause::from_exception(error));
        let has = |name: &str| cause.exceptions.iter().any(|exception| exception == name);
        let key = failure.partition.map(|partition| (topic.to_owned(), partition));
        if key.is_some()
            && let Some(verdict) = self.explain_injected_refusal(failure, has)
        {
            Some(verdict)
        } else if has("RecordTooLargeException") && key.is_none() {
            // A program can fail like this before its first request, which would show its library.
            Some(if error.text().contains("message.max.bytes") {
                Verdict::new(Diagnosis::RequestTooLarge).for_client(ottla_causes::Client::Librdkafka)
            } else if error.text().contains("buffer.memory") {
                Verdict::new(Diagnosis::LargerThanBuffer)
            } else {
                self.verdict_for(pid, Diagnosis::RequestTooLarge)
            })
        } else if has("RecordTooLargeException") {
            self.explain_error(at, pid, "MESSAGE_TOO_LARGE", topic)
        } else if has("InvalidRecordException") && failure.samples.iter().any(|record| record.key.is_none()) {
            self.is_compacted(topic).then(|| Verdict::new(Diagnosis::KeyRequired))
        } else if has("ProducerFencedException") || has("InvalidProducerEpochException") {
            self.explain_error(at, pid, "PRODUCER_FENCED", topic)
        } else if has("TransactionAbortedException") {
            Some(Verdict::new(Diagnosis::TransactionAborted))
        } else if has("KafkaStorageException") {
            self.explain_error(at, pid, "KAFKA_STORAGE_ERROR", topic)
        } else if error.is_authorization_error() {
            self.explain_denial(pid, at)
        } else if error.failure == Some(ClientFailure::UnknownPartition) {
            Some(Verdict::new(Diagnosis::UnknownPartition))
        } else if error.failure == Some(ClientFailure::UnservedReports) {
            Some(Verdict::new(Diagnosis::UnservedReports))
        } else if error.failure == Some(ClientFailure::MetadataTimeout) {
            self.explain_missing_metadata(pid, at)
        } else if let Some(key) = key {
            let stalled = self.explain_stalled_write(pid, &key, at);
            if has("NotEnoughReplicasException") {
                return stalled.or_else(|| self.explain_small_isr(&key, at));
            }
            stalled.or_else(|| has("TimeoutException").then(|| self.verdict_for(pid, Diagnosis::DeliveryTimeout)))
        } else if has("BufferExhaustedException") {
            Some(self.explain_full_buffer(topic, pid, at))
        } else {
            None
        }
    }

    /// A buffer fills up if the records in it are not acknowledged, or else because the application is too fast.
    fn explain_full_buffer(&mut self, topic: &str, pid: Pid, at: Time) -> Verdict {
        let partitions = self.lab.metadata().and_then(|image| Some(image.topic(topic)?.partitions.len()));
        let mut keys = (0..).take(partitions.unwrap_or(0)).map(|partition| (topic.to_owned(), partition));
        (keys.find_map(|key| self.explain_stalled_write(pid, &key, at)))
            .or_else(|| self.explain_missing_metadata(pid, at))
            .or_else(|| {
                self.explain_injected_delay(
                    pid,
                    Time::from_millis(at.as_millis().saturating_sub(MAX_ERROR_AGE_MS))..=at,
                )
            })
            .unwrap_or_else(|| self.verdict_for(pid, Diagnosis::BufferFull))
    }

    /// Explains a batch that failed with a request fault's error, or that was retried because of it until it expired.
    fn explain_injected_refusal(&mut self, failure: &Failure, has_exception: impl Fn(&str) -> bool) -> Option<Verdict> {
        let lab = self.lab;
        let mut hits =
            lab.activity.fault_hits().filter(|it| it.api == ApiKey::Produce && it.client == Some(failure.pid));
        let hit = hits.find(|hit| (hit.at..hit.at.plus_millis(MAX_BACKOFF_MS)).contains(&failure.at))?;
        let RequestEffect::Error(code) = hit.effect else { return None };
        let has_expired = code.is_retriable() && has_exception("TimeoutException");
        if !has_exception(code.exception()) && !has_expired {
            return None;
        }
        if let Some(line) = self.log.line(hit.event_id) {
            self.add_event(line);
        }
        Some(Verdict::new(Diagnosis::Injected).detail(msg!(cause_injected, error = code.name())))
    }

    /// Explains a rejection from the partition's history. A flood of rejections pushes the first ones out of the event log.
    fn explain_small_isr(&mut self, key: &PartitionKey, at: Time) -> Option<Verdict> {
        let (isr, needed) = (self.state_at(key, at)?.isr.len(), self.lab.metadata()?.effective_min_isr(&key.0));
        (isr < usize::try_from(needed).ok()?)
            .then(|| Verdict::new(Diagnosis::MinIsr).example(msg!(cause_min_isr, isr, needed)))
    }

    /// Explains why a client does not know a topic's leaders.
    pub(super) fn explain_missing_metadata(&mut self, pid: Pid, at: Time) -> Option<Verdict> {
        (self.explain_denial(pid, at))
            .or_else(|| self.explain_unknown_topic(at, pid))
            .or_else(|| self.explain_unreachable(pid, self.bootstrap_node(pid)?, at))
    }

    pub(super) fn explain_unreachable(&mut self, pid: Pid, broker: i32, at: Time) -> Option<Verdict> {
        let Some(line) = self.log.unreachable_cause(broker, CLIENTS, at.as_micros(), at.as_micros()) else {
            return self.explain_wrong_address(pid, broker);
        };
        self.add_no_response(at, pid, &self.lab.activity.unresponsive_nodes(at, pid), broker);
        self.add_event(line);
        Some(Verdict::new(Diagnosis::BrokerUnreachable).detail(msg!(cause_unreachable, broker)))
    }

    /// The client's listener is the one that works for it on another broker. Without one, every listener must fail.
    fn explain_wrong_address(&mut self, pid: Pid, broker: i32) -> Option<Verdict> {
        let (world, cluster, image) = (self.lab.world(), self.lab.cluster(), self.lab.metadata()?);
        let server = cluster.pid(world, broker)?;
        if !world.is_alive(pid) || self.lab.activity.peers_of(pid).contains(&server) {
            return None;
        }
        let works = |id: i32, host: &str, port: u16| {
            let listens =
                |(host, port)| Some(host) == cluster.host(id) && world.listening_ports(host).any(|it| it == port);
            world.destination(pid, host, port).is_ok_and(listens)
        };
        let works_elsewhere = |name: &str| {
            let mut others = image.brokers().values();
            others.any(|other| other.endpoints.iter().any(|it| it.name == name && works(other.id, &it.host, it.port)))
        };
        let registration = image.brokers().get(&broker).filter(|it| !it.fenced)?;
        let broken = Vec::from_iter(registration.endpoints.iter().filter(|it| !works(broker, &it.host, it.port)));
        let is_all = broken.len() == registration.endpoints.len();
        let endpoint = broken.into_iter().find(|it| is_all || works_elsewhere(&it.name))?;
        let address = format!("{}:{}", endpoint.host, endpoint.port);
        Some(Verdict::new(Diagnosis::WrongAddress).detail(msg!(cause_wrong_address, broker, address)))
    }

    pub(super) fn explain_throttling(&mut self, pid: Pid, at: Time) -> Option<Verdict> {
        self.lab
            .activity
            .client_history()
            .throttled_until(pid)
            .filter(|until| until.plus_millis(THROTTLE_GAP_MS) >= at)?;
        let setups = self.lab.activity.behavior(pid).into_iter().flat_map(|it| it.producer.iter().chain(&it.consumer));
        let id =
            setups.flat_map(|setup| &setup.settings).find(|(name, _)| *name == "client.id").map_or("", |(_, id)| id);
        Some(Verdict::new(Diagnosis::Throttled).detail(msg!(cause_client_id, id)))
    }

    /// Explains a producer that was fenced: by a successor, or else by its coordinator.
    pub(super) fn explain_fencing(&mut self, pid: Pid, at: Time) -> Option<Verdict> {
        let producers = self.lab.activity.client_history().transactional_producers();
        let own = producers.iter().rfind(|producer| producer.pid == pid && producer.at <= at)?;
        if let Some(other) = producers.iter().rfind(|it| it.id == own.id && it.at > own.at && it.at <= at) {
            self.add_client_event(other.at, None, other.pid, ClientEvent::TookOver, (&other.id, 0));
            return Some(Verdict::new(Diagnosis::Fenced).detail(msg!(cause_transactional_id, id = own.id)));
        }
        let timeout_ms = self.transactions().find(|it| it.transactional_id == own.id)?.timeout_ms;
        (at.millis_since(own.at) >= timeout_ms)
            .then(|| self.verdict_for(pid, Diagnosis::TransactionTimeout).detail(msg!(cause_timeout, timeout_ms)))
    }

    pub(super) fn transactions(&self) -> impl Iterator<Item = ottla_broker::TransactionView> + use<> {
        let (world, cluster) = (self.lab.world(), self.lab.cluster());
        let brokers = cluster.ids(NodeKind::Broker).filter_map(|id| cluster.broker(world, id));
        Vec::from_iter(brokers.flat_map(|broker| broker.transactions())).into_iter()
    }

    pub(super) fn is_transactional(&self, pid: Pid) -> bool {
        self.lab.activity.client_history().transactional_producers().iter().any(|producer| producer.pid == pid)
    }

    pub(super) fn explain_aborts(&mut self, topic: &str, reader: Option<&Reader>) {
        let Some(flow) = self.lab.ledger().flow(topic) else { return };
        let records = flow.aborted();
        match reader.and_then(|reader| flow.readers.get(reader)) {
            _ if records == 0 => {}
            Some(state) if !state.reads_committed => {
                let client = state.pids.iter().next().map(|pid| self.client_of(*pid)).unwrap_or_default();
                self.conclude(records, Verdict::new(Diagnosis::ReadAborted).for_client(client));
            }
            _ => self.conclude(records, Verdict::new(Diagnosis::TransactionAborted)),
        }
    }

    pub(super) fn is_compacted(&self, topic: &str) -> bool {
        self.topic_config(topic, "cleanup.policy", &["log.cleanup.policy"]).is_some_and(|it| it.contains("compact"))
    }

    /// A topic's setting, or the brokers' default for it.
    fn topic_config(&self, topic: &str, key: &str, broker_keys: &[&str]) -> Option<String> {
        let own = self.lab.metadata()?.topic_config(topic, key, None, broker_keys).map(|(value, _)| value.to_owned());
        own.or_else(|| broker_keys.iter().find_map(|key| self.lab.config().settings.get(*key).cloned()))
    }

    pub(super) fn size_limit(&self, topic: &str) -> Option<u64> {
        self.topic_config(topic, "max.message.bytes", &["message.max.bytes"])
            .map_or(Some(DEFAULT_MESSAGE_BYTES), |it| it.parse().ok())
    }
}
