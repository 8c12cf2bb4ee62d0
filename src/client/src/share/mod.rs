//! The consumer of share groups (`KafkaShareConsumer`, KIP-932). Serves the console share consumer and its kin; invariant: of each record that
//! it was lent the broker hears once what became of it, or the record goes back when the session ends.

mod close;
mod config;
mod fetcher;
mod in_flight;
mod membership;
mod session;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod work_tests;

pub use in_flight::AcknowledgeType;

use crate::network::{Completion, NetworkClient, unsent::UnsentRequests};
use crate::{ConsumerRecord, JavaError, LogLine, Node, TopicPartition, log::Log};
use close::Closing;
use config::ShareConfig;
use in_flight::InFlight;
use membership::Membership;
use ottla_wire::RequestKind;
use ottla_world::{Context, Input, Resolver, Time};
use session::NodeSession;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// A question that is on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PendingRequest {
    FindCoordinator,
    /// In this stay in the group.
    Heartbeat(u64),
    Leave,
    /// Of this node.
    Fetch(i32),
    /// Of this node.
    Acknowledge(i32),
}

/// What happened to a share consumer besides records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShareConsumerEvent {
    /// The broker heard what became of records (`AcknowledgementCommitCallback`).
    Acknowledged {
        /// Where they stand.
        partition: TopicPartition,
        /// Their offsets.
        offsets: Vec<i64>,
        /// Why it does not count, if so.
        error: Option<JavaError>,
    },
    /// `poll` would have thrown this: the tool ends with it.
    Failed {
        /// Why.
        error: JavaError,
    },
}

/// A share consumer inside a process.
///
/// The owner gives it every [`Input`] (`handle`), lets it work (`poll`), takes records ([`ShareConsumer::poll_records`]), says what became
/// of them ([`ShareConsumer::acknowledge`], unless `share.acknowledgement.mode` is `implicit`), and takes events and log lines.
#[derive(Clone, Debug)]
pub struct ShareConsumer {
    config: ShareConfig,
    network: NetworkClient,
    mailbox: UnsentRequests,
    asked: BTreeMap<u64, PendingRequest>,
    topics: BTreeSet<String>,
    membership: Membership,
    sessions: BTreeMap<i32, NodeSession>,
    /// Records that came and were not handed out.
    buffered: VecDeque<ConsumerRecord>,
    in_flight: InFlight,
    /// The owner waits for records: brokers are asked until some come.
    wants_more: bool,
    closing: Closing,
    events: Vec<ShareConsumerEvent>,
    log: Vec<LogLine>,
    wakeup: Option<Time>,
}

impl ShareConsumer {
    /// A share consumer with these settings (Kafka's names). Nothing happens before it subscribes.
    ///
    /// # Errors
    /// `ConfigException` for a bad value; `InvalidGroupIdException` without a group id; `KafkaException: Failed to construct Kafka share
    /// consumer` with a cause for bootstrap servers that cannot be resolved.
    pub fn new(config: &BTreeMap<String, String>) -> Result<ShareConsumer, JavaError> {
        ShareConsumer::with_resolver(config, Resolver::default())
    }

    /// Like [`ShareConsumer::new`], for a process that may run in a container.
    ///
    /// # Errors
    /// As [`ShareConsumer::new`].
    pub fn with_resolver(
        config: &BTreeMap<String, String>,
        resolver: Resolver<'_>,
    ) -> Result<ShareConsumer, JavaError> {
        let (config, common, nodes) = ShareConfig::read(config, resolver)?;
        let mut network = common.network(&config.client_id, 100, true);
        network.telemetry = true;
        let metadata = common.metadata(nodes, config.allow_auto_create_topics);
        let prefix = format!("[ShareConsumer clientId={}, groupId={}] ", config.client_id, config.group_id);
        Ok(ShareConsumer {
            network: NetworkClient::new(network, metadata, Log::new(prefix)),
            mailbox: UnsentRequests::default(),
            asked: BTreeMap::new(),
            topics: BTreeSet::new(),
            membership: Membership::default(),
            sessions: BTreeMap::new(),
            buffered: VecDeque::new(),
            in_flight: InFlight::default(),
            wants_more: false,
            closing: Closing::Open,
            events: Vec::new(),
            log: common.log,
            wakeup: None,
            config,
        })
    }

    /// Reads these topics as a member of its group.
    pub fn subscribe(&mut self, topics: &[String]) {
        self.topics = topics.iter().cloned().collect();
        topics.iter().for_each(|topic| self.network.metadata.add_topic(topic, Time::MAX));
    }

    /// The topics it reads.
    pub fn topics(&self) -> BTreeSet<&str> {
        self.topics.iter().map(String::as_str).collect()
    }

    /// Its group.
    pub fn group(&self) -> &str {
        &self.config.group_id
    }

    /// The partitions that it reads now.
    pub fn assignment(&self) -> Vec<TopicPartition> {
        self.assigned_partitions().map(|(partition, _)| partition).collect()
    }

    /// Its member id in the group, empty before it has one.
    pub fn member_id(&self) -> &str {
        &self.membership.member_id
    }

    /// Up to about `max.poll.records` records that are lent to this member. With implicit acknowledgement those of the last call are
    /// accepted by this one.
    ///
    /// # Errors
    /// `IllegalStateException` if records of the last call are not acknowledged where they have to be.
    pub fn poll_records(&mut self, cx: &mut Context<'_>) -> Result<Vec<ConsumerRecord>, JavaError> {
        if self.closing != Closing::Open {
            return Ok(Vec::new());
        }
        if self.config.explicit {
            if self.in_flight.has_unacknowledged() {
                let text = "All records must be acknowledged in explicit acknowledgement mode.";
                return Err(JavaError::new("java.lang.IllegalStateException", text));
            }
        } else {
            self.in_flight.accept_all();
        }
        self.rejoin_if_stale(cx.now());
        self.take_acknowledgements();
        let count = self.buffered.len().min(self.config.max_poll_records);
        let records: Vec<ConsumerRecord> = self.buffered.drain(..count).collect();
        self.in_flight.lend(&records);
        self.wants_more = records.is_empty();
        // Who waits for records polls; who has some works until the next call.
        let works = !records.is_empty();
        self.membership.poll_deadline = works.then(|| cx.now().plus_millis(self.config.max_poll_interval_ms));
        self.poll(cx);
        Ok(records)
    }

    /// Says what became of a record; the broker hears it with the next poll or commit.
    ///
    /// # Errors
    /// `IllegalStateException` if the record is not lent to this member, or acknowledgement is implicit.
    pub fn acknowledge(&mut self, record: &ConsumerRecord, how: AcknowledgeType) -> Result<(), JavaError> {
        if !self.config.explicit {
            let text = "Implicit acknowledgement of delivery is being used.";
            return Err(JavaError::new("java.lang.IllegalStateException", text));
        }
        let partition = TopicPartition::new(record.topic.as_str(), record.partition);
        match self.in_flight.acknowledge(&partition, record.offset, how) {
            true => Ok(()),
            false => {
                let text = "The record cannot be acknowledged.";
                Err(JavaError::new("java.lang.IllegalStateException", text))
            }
        }
    }

    /// Tells the brokers now what became of records (`commitAsync`); each partition is answered by
    /// [`ShareConsumerEvent::Acknowledged`].
    pub fn commit(&mut self, cx: &mut Context<'_>) {
        if !self.config.explicit {
            self.in_flight.accept_all();
        }
        self.take_acknowledgements();
        self.poll(cx);
    }

    /// Takes an input; true if it was for one of its connections. `Wake` may be passed too.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        self.network.handle(cx, input)
    }

    /// Does what is due; to be called after each input and each call.
    pub fn poll(&mut self, cx: &mut Context<'_>) {
        if self.is_closed() {
            return;
        }
        loop {
            self.take_answers(cx);
            let error = self.network.take_fatal().or_else(|| self.network.metadata.take_invalid_topics());
            if let Some(error) = error {
                self.fail(error);
            }
            match self.closing {
                Closing::Open => {
                    self.beat(cx);
                    self.send(cx);
                }
                _ => self.advance_close(cx),
            }
            self.mailbox.poll(cx, &mut self.network);
            self.network.poll(cx);
            self.mailbox.poll(cx, &mut self.network);
            if !self.mailbox.has_ended() && !self.network.has_completions() {
                break;
            }
        }
        if !self.is_closed() {
            self.network.poll(cx);
            self.wakeup = self.compute_wakeup(cx.now());
        }
    }

    /// When the client itself has something to do next: `poll` is to be called then at the latest, whatever the owner does. Records
    /// that wait to be taken have no part in it.
    pub fn next_wakeup(&self) -> Option<Time> {
        self.wakeup
    }

    /// When an owner that waits for records is to call `poll` and `poll_records` next: at once if there are some.
    pub fn next_poll(&self) -> Option<Time> {
        let has_records = self.closing == Closing::Open && !self.buffered.is_empty();
        if has_records { Some(Time::ZERO) } else { self.next_wakeup() }
    }

    fn compute_wakeup(&self, now: Time) -> Option<Time> {
        let sessions = self.sessions.values().map(|session| session.retry_at);
        let own = sessions.chain(self.membership.wakeups()).chain(self.closing.deadline());
        let own = own.filter(|at| *at > now && *at < Time::MAX).min();
        [own, self.mailbox.next_wakeup(&self.network, now), self.network.next_wakeup()].into_iter().flatten().min()
    }

    /// The events since the last call.
    pub fn take_events(&mut self) -> Vec<ShareConsumerEvent> {
        std::mem::take(&mut self.events)
    }

    /// The log lines since the last call.
    pub fn take_log(&mut self) -> Vec<LogLine> {
        let mut lines = std::mem::take(&mut self.log);
        lines.append(&mut self.network.log.take());
        lines
    }

    fn fail(&mut self, error: JavaError) {
        self.events.push(ShareConsumerEvent::Failed { error });
    }

    fn ask(
        &mut self,
        cx: &mut Context<'_>,
        node: &Node,
        body: RequestKind,
        versions: (i16, i16),
        asked: PendingRequest,
    ) {
        let tag = self.mailbox.send(cx, &mut self.network, node, body, versions, self.config.request_timeout_ms);
        self.asked.insert(tag, asked);
    }

    fn take_answers(&mut self, cx: &mut Context<'_>) {
        for Completion { tag, outcome, .. } in self.mailbox.take(&mut self.network) {
            match self.asked.remove(&tag) {
                Some(PendingRequest::FindCoordinator) => self.coordinator_found(cx, &outcome),
                Some(PendingRequest::Heartbeat(stay)) => self.heartbeat_answered(cx, stay, &outcome),
                Some(PendingRequest::Fetch(node)) => self.fetched(cx, node, &outcome),
                Some(PendingRequest::Acknowledge(node)) => self.acknowledged(cx, node, &outcome),
                Some(PendingRequest::Leave) | None => {}
            }
        }
    }
}
