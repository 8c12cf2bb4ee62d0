//! The metadata cache (Kafka's `Metadata`, `ProducerMetadata` and `ConsumerMetadata`). The network client refreshes it, and
//! producers and consumers use it to find leaders.
//!
//! An update with an older leader epoch is ignored, unless the topic was recreated or dropped from the cache (KIP-320,
//! KIP-516).

use super::backoff::Backoff;
use crate::{JavaError, Node, TopicPartition, authorization, log::Log};
use ottla_collections::OrderedMap;
use ottla_wire::{
    ErrorCode, Uuid,
    messages::metadata_request::MetadataRequestTopic,
    messages::metadata_response::{MetadataResponsePartition, MetadataResponseTopic},
    messages::{MetadataRequest, MetadataResponse},
    topic_name,
};
use ottla_world::{Rng, Time};
use std::collections::BTreeSet;

const LOGGER: &str = "org.apache.kafka.clients.Metadata";

/// A partition's cached metadata.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PartitionInfo {
    pub(crate) leader: Option<i32>,
    pub(crate) leader_epoch: Option<i32>,
    pub(crate) replicas: Vec<i32>,
}

/// A topic's cached metadata.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct TopicInfo {
    pub(crate) id: Uuid,
    pub(crate) is_internal: bool,
    pub(crate) partitions: OrderedMap<i32, PartitionInfo>,
}

/// The topics to request in a refresh.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TrackedTopics {
    /// All topics, as needed for a pattern subscription.
    All,
    /// These topics, each with its expiry time (`metadata.max.idle.ms`).
    Topics(OrderedMap<String, Time>),
}

/// The context of an in-flight Metadata request, passed to `update` with the response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MetadataRequestContext {
    version: u64,
    is_partial: bool,
}

/// The cached metadata and its refresh state.
#[derive(Clone, Debug)]
pub(crate) struct Metadata {
    backoff: Backoff,
    max_age_ms: u64,
    allow_auto_creation: bool,
    bootstrap: Vec<Node>,
    pub(crate) is_bootstrap: bool,
    pub(crate) nodes: OrderedMap<i32, Node>,
    pub(crate) controller: Option<i32>,
    pub(crate) cluster_id: Option<String>,
    pub(crate) topics: OrderedMap<String, TopicInfo>,
    pub(crate) tracked: TrackedTopics,
    new_topics: BTreeSet<String>,
    epochs: OrderedMap<TopicPartition, i32>,
    /// Whether the cache ever accepted an older leader epoch. This can happen after a rebootstrap, because a topic that is no
    /// longer cached is treated as new (`Metadata.updateLatestMetadata`).
    pub(crate) epoch_regressed: bool,
    /// Invalid topic names that have not been reported to the application yet.
    invalid_topics: BTreeSet<String>,
    /// Topics that the client is not authorized to describe, and that have not been reported to the application yet.
    unauthorized_topics: BTreeSet<String>,
    /// The error of each topic in the last response.
    pub(crate) errors: OrderedMap<String, ErrorCode>,
    /// A non-retriable metadata error.
    pub(crate) fatal: Option<JavaError>,
    need_full: bool,
    need_partial: bool,
    request_version: u64,
    /// Incremented on each update, so that callers can wait for the next one.
    pub(crate) update_version: u64,
    pub(super) last_success: Option<Time>,
    attempts: u32,
    equivalent_responses: u32,
    refresh_backoff_until: Time,
    equivalent_backoff_until: Time,
}

impl Metadata {
    pub(crate) fn new(bootstrap: Vec<Node>, backoff: Backoff, max_age_ms: u64, allow_auto_creation: bool) -> Metadata {
        let mut metadata = Metadata {
            backoff,
            max_age_ms,
            allow_auto_creation,
            bootstrap,
            is_bootstrap: true,
            nodes: OrderedMap::new(),
            controller: None,
            cluster_id: None,
            topics: OrderedMap::new(),
            tracked: TrackedTopics::Topics(OrderedMap::new()),
            new_topics: BTreeSet::new(),
            epochs: OrderedMap::new(),
            epoch_regressed: false,
            invalid_topics: BTreeSet::new(),
            unauthorized_topics: BTreeSet::new(),
            errors: OrderedMap::new(),
            fatal: None,
            need_full: true,
            need_partial: false,
            request_version: 0,
            update_version: 0,
            last_success: None,
            attempts: 0,
            equivalent_responses: 0,
            refresh_backoff_until: Time::ZERO,
            equivalent_backoff_until: Time::ZERO,
        };
        metadata.rebootstrap();
        metadata
    }

    /// Forgets the cluster and starts over from the bootstrap servers (KIP-899).
    pub(crate) fn rebootstrap(&mut self) {
        self.need_full = true;
        self.update_version += 1;
        self.is_bootstrap = true;
        self.nodes = self.bootstrap.iter().map(|node| (node.id, node.clone())).collect();
        self.controller = None;
        self.topics.clear();
    }

    /// Requests a full refresh as soon as the backoff allows. Returns the current update version.
    pub(crate) fn request_update(&mut self) -> u64 {
        self.need_full = true;
        self.update_version
    }

    /// Requests an update, and resets the backoff that unchanged responses have built up.
    pub(crate) fn request_update_without_backoff(&mut self) -> u64 {
        self.equivalent_responses = 0;
        self.equivalent_backoff_until = Time::ZERO;
        self.request_update()
    }

    /// Tracks a topic until `until`, and requests an immediate update if it is new (`ProducerMetadata.add`).
    pub(crate) fn add_topic(&mut self, topic: &str, until: Time) {
        let TrackedTopics::Topics(topics) = &mut self.tracked else { return };
        if topics.insert(topic.to_owned(), until).is_none() {
            self.new_topics.insert(topic.to_owned());
            self.request_update_for_new_topics();
        }
    }

    /// Requests a partial update if the topic is new, and a full update otherwise (`ProducerMetadata.requestUpdateForTopic`).
    pub(crate) fn request_update_for_topic(&mut self, topic: &str) -> u64 {
        if self.new_topics.contains(topic) { self.request_update_for_new_topics() } else { self.request_update() }
    }

    fn request_update_for_new_topics(&mut self) -> u64 {
        self.refresh_backoff_until = Time::ZERO;
        self.equivalent_backoff_until = Time::ZERO;
        self.equivalent_responses = 0;
        self.need_partial = true;
        self.request_version += 1;
        self.update_version
    }

    /// The time at which the next refresh is due, which may be in the past.
    pub(crate) fn next_update_at(&self) -> Time {
        let expires = self.last_success.map_or(Time::ZERO, |at| at.plus_millis(self.max_age_ms));
        let due_at = if self.need_full || self.need_partial { Time::ZERO } else { expires };
        // The backoff for unchanged responses does not delay a refresh caused only by `metadata.max.age.ms`.
        let equivalent = if due_at == expires && !self.need_full { Time::ZERO } else { self.equivalent_backoff_until };
        due_at.max(self.refresh_backoff_until).max(equivalent)
    }

    /// Builds the next Metadata request.
    pub(crate) fn new_request(&mut self, now: Time) -> (MetadataRequest, MetadataRequestContext) {
        let fresh = self.last_success.is_some_and(|at| at.plus_millis(self.max_age_ms) > now);
        let is_partial = !self.need_full && self.need_partial && fresh;
        let pending = MetadataRequestContext { version: self.request_version, is_partial };
        let names: Option<Vec<&String>> = match &self.tracked {
            _ if is_partial => Some(self.new_topics.iter().collect()),
            TrackedTopics::All => None,
            TrackedTopics::Topics(topics) => Some(topics.keys().collect()),
        };
        let topics = names.map(|names| {
            names.iter().map(|name| MetadataRequestTopic::default().with_name(Some(topic_name(name)))).collect()
        });
        let request = MetadataRequest::default()
            .with_allow_auto_topic_creation(self.allow_auto_creation || topics.is_none())
            .with_topics(topics);
        (request, pending)
    }

    /// Records a failed refresh and increases the backoff.
    pub(crate) fn failed_update(&mut self, now: Time, rng: &mut Rng) {
        self.attempts += 1;
        self.equivalent_responses = 0;
        self.equivalent_backoff_until = Time::ZERO;
        self.refresh_backoff_until = now.plus_millis(self.backoff.delay_ms(rng, self.attempts - 1));
    }

    /// Updates the cache from a response (`Metadata.update`).
    pub(crate) fn update(
        &mut self,
        log: &mut Log,
        now: Time,
        rng: &mut Rng,
        pending: MetadataRequestContext,
        response: &MetadataResponse,
    ) {
        self.need_partial = pending.version < self.request_version;
        self.attempts = 0;
        self.update_version += 1;
        if !pending.is_partial {
            self.need_full = false;
            self.last_success = Some(now);
        }
        self.equivalent_responses += 1;
        self.is_bootstrap = false;
        self.cluster_id = response.cluster_id.as_ref().map(ToString::to_string);
        self.controller = (response.controller_id.0 >= 0).then_some(response.controller_id.0);
        self.nodes = broker_nodes(response);
        self.update_topics(now, pending.is_partial, &response.topics);
        if !self.invalid_topics.is_empty() {
            let names: Vec<&str> = self.invalid_topics.iter().map(String::as_str).collect();
            log.error(LOGGER, format!("Metadata response reported invalid topics [{}]", names.join(", ")));
        }
        if !self.unauthorized_topics.is_empty() {
            let names = authorization::format_topics(self.unauthorized_topics.iter().map(String::as_str));
            log.error(LOGGER, format!("Topic authorization failed for topics {names}"));
        }
        self.refresh_backoff_until = now.plus_millis(self.backoff.delay_ms(rng, 0));
        self.equivalent_backoff_until = match self.equivalent_responses {
            0 => Time::ZERO,
            n => now.plus_millis(self.backoff.delay_ms(rng, n - 1)),
        };
    }

    fn update_topics(&mut self, now: Time, is_partial: bool, topics: &[MetadataResponseTopic]) {
        let mut updated_topics: OrderedMap<String, TopicInfo> = OrderedMap::new();
        self.errors.clear();
        self.invalid_topics.clear();
        self.unauthorized_topics.clear();
        for topic in topics {
            let Some(name) = topic.name.as_ref().map(|name| name.to_string()) else { continue };
            if !self.should_retain(&name, now) {
                continue;
            }
            let error = ErrorCode::from_code(topic.error_code);
            if error.is_none() {
                updated_topics.insert(name.clone(), self.update_topic(&name, topic));
                continue;
            }
            self.need_full |= error.is_invalid_metadata();
            if error == ErrorCode::InvalidTopicException {
                self.invalid_topics.insert(name.clone());
            } else if error == ErrorCode::TopicAuthorizationFailed {
                self.unauthorized_topics.insert(name.clone());
            }
            self.errors.insert(name, error);
        }
        for topic in topics {
            if let Some(name) = &topic.name {
                self.new_topics.remove(name.as_str());
            }
        }
        if is_partial {
            let errors = &self.errors;
            self.topics.retain(|name, _| !errors.contains_key(name));
            self.topics.extend(updated_topics);
        } else {
            self.topics = updated_topics;
        }
        let topics = &self.topics;
        self.epochs.retain(|partition, _| topics.contains_key(&partition.topic));
    }

    fn update_topic(&mut self, name: &str, topic: &MetadataResponseTopic) -> TopicInfo {
        let old = self.topics.get(name).cloned();
        let is_new_id = old.as_ref().is_none_or(|old| old.id != topic.topic_id) && !topic.topic_id.is_nil();
        let mut info = TopicInfo { id: topic.topic_id, is_internal: topic.is_internal, partitions: OrderedMap::new() };
        for partition in &topic.partitions {
            let old = old.as_ref().and_then(|old| old.partitions.get(&partition.partition_index));
            let latest = self.update_partition(name, is_new_id, old, partition);
            info.partitions.insert(partition.partition_index, latest);
            self.need_full |= ErrorCode::from_code(partition.error_code).is_invalid_metadata();
        }
        info
    }

    /// Records the received leader epoch and returns the partition metadata to cache. The old metadata is retained if the
    /// received epoch is stale and the topic ID is unchanged.
    fn update_partition(
        &mut self,
        topic: &str,
        is_new_id: bool,
        old: Option<&PartitionInfo>,
        received: &MetadataResponsePartition,
    ) -> PartitionInfo {
        let epoch = (received.leader_epoch >= 0).then_some(received.leader_epoch);
        let new = PartitionInfo {
            leader: (received.leader_id.0 >= 0).then_some(received.leader_id.0),
            leader_epoch: epoch,
            replicas: received.replica_nodes.iter().map(|id| id.0).collect(),
        };
        let key = TopicPartition::new(topic, received.partition_index);
        let Some(epoch) = epoch else {
            self.epochs.remove(&key);
            self.equivalent_responses = 0;
            return new;
        };
        match self.epochs.get(&key) {
            Some(cached_epoch) if !is_new_id && epoch == *cached_epoch => new,
            Some(cached_epoch) if !is_new_id && epoch < *cached_epoch => old.cloned().unwrap_or(new),
            cached_epoch => {
                self.epoch_regressed |= cached_epoch.is_some_and(|cached_epoch| epoch < *cached_epoch);
                self.epochs.insert(key, epoch);
                self.equivalent_responses = 0;
                new
            }
        }
    }

    fn should_retain(&self, topic: &str, now: Time) -> bool {
        match &self.tracked {
            TrackedTopics::All => true,
            TrackedTopics::Topics(topics) => {
                topics.get(topic).is_some_and(|until| *until > now) || self.new_topics.contains(topic)
            }
        }
    }

    /// Stops tracking topics that have been unused for `metadata.max.idle.ms`.
    pub(crate) fn expire(&mut self, now: Time) {
        if let TrackedTopics::Topics(topics) = &mut self.tracked {
            topics.retain(|_, until| *until > now);
        }
    }

    /// Applies the leader hint from an error response (KIP-951) if the partition is cached and the hint names a leader with a
    /// newer epoch. Returns whether it was applied.
    pub(crate) fn update_leader(
        &mut self,
        partition: &TopicPartition,
        leader: i32,
        epoch: i32,
        nodes: &[Node],
    ) -> bool {
        let cached_epoch = self.epochs.get(partition).copied().unwrap_or(-1);
        let info = self.topics.get_mut(&partition.topic).and_then(|t| t.partitions.get_mut(&partition.partition));
        let Some(info) = info.filter(|_| epoch > cached_epoch && leader >= 0) else { return false };
        info.leader = Some(leader);
        info.leader_epoch = Some(epoch);
        self.epochs.insert(partition.clone(), epoch);
        for node in nodes {
            self.nodes.entry(node.id).or_insert_with(|| node.clone());
        }
        true
    }

    pub(crate) fn last_seen_epoch(&self, partition: &TopicPartition) -> Option<i32> {
        self.epochs.get(partition).copied()
    }

    /// Stores a leader epoch and requests a refresh, if the epoch is newer than the cached one.
    pub(crate) fn update_last_seen_epoch(&mut self, partition: &TopicPartition, epoch: i32) {
        if self.epochs.get(partition).is_some_and(|cached_epoch| epoch > *cached_epoch) {
            self.epochs.insert(partition.clone(), epoch);
            self.need_full = true;
        }
    }

    /// The partition's leader and leader epoch, or `None` if the leader is unknown or a newer epoch has been seen.
    pub(crate) fn leader(&self, partition: &TopicPartition) -> Option<(&Node, Option<i32>)> {
        let info = self.topics.get(&partition.topic)?.partitions.get(&partition.partition)?;
        let is_current = match (info.leader_epoch, self.epochs.get(partition)) {
            (Some(epoch), Some(cached_epoch)) => epoch == *cached_epoch,
            _ => true,
        };
        let node = self.nodes.get(&info.leader?)?;
        is_current.then_some((node, info.leader_epoch))
    }

    /// The partition's last seen leader epoch.
    pub(crate) fn last_epoch(&self, partition: &TopicPartition) -> Option<i32> {
        self.epochs.get(partition).copied()
    }

    /// The topic's partition count, if known.
    pub(crate) fn partition_count(&self, topic: &str) -> Option<i32> {
        let count = self.topics.get(topic)?.partitions.len();
        i32::try_from(count).ok().filter(|count| *count > 0)
    }

    /// Looks up a topic name by ID.
    pub(crate) fn topic_name_by_id(&self, id: Uuid) -> Option<&str> {
        self.topics.iter().find(|(_, topic)| topic.id == id).map(|(name, _)| name.as_str())
    }

    /// Replaces the brokers and controller with those from the admin client's Metadata response.
    pub(crate) fn set_cluster(&mut self, response: &MetadataResponse) {
        if !response.brokers.is_empty() {
            self.is_bootstrap = false;
            self.nodes = broker_nodes(response);
            self.controller = (response.controller_id.0 >= 0).then_some(response.controller_id.0);
        }
    }

    /// Sets the controllers and the active controller, for a client that uses `bootstrap.controllers` (KIP-919).
    pub(crate) fn set_controllers(&mut self, nodes: Vec<Node>, active: Option<i32>) {
        if !nodes.is_empty() {
            self.is_bootstrap = false;
            self.nodes = nodes.into_iter().map(|node| (node.id, node)).collect();
            self.controller = active;
        }
    }

    /// Adds the brokers from the admin client's Metadata response.
    pub(crate) fn add_nodes(&mut self, response: &MetadataResponse) {
        self.nodes.extend(broker_nodes(response));
    }

    /// Returns and clears the exception for invalid topics (`Metadata.maybeThrowExceptionForTopics`).
    pub(crate) fn take_invalid_topics(&mut self) -> Option<JavaError> {
        let names = std::mem::take(&mut self.invalid_topics);
        if names.is_empty() {
            return None;
        }
        let names: Vec<String> = names.into_iter().collect();
        Some(JavaError::kafka("InvalidTopicException", format!("Invalid topics: [{}]", names.join(", "))))
    }

    /// Returns and clears the exception that a consumer's `poll` throws (`Metadata.maybeThrowAnyException`).
    pub(crate) fn take_any_error(&mut self) -> Option<JavaError> {
        if self.fatal.is_some() {
            return self.fatal.take();
        }
        if self.unauthorized_topics.is_empty() {
            return self.take_invalid_topics();
        }
        Some(authorization::topic_error(std::mem::take(&mut self.unauthorized_topics).iter().map(String::as_str)))
    }

    /// Returns and clears the exception for a topic that the client is not authorized to describe.
    pub(crate) fn take_authorization_error(&mut self, topic: &str) -> Option<JavaError> {
        self.unauthorized_topics.remove(topic).then(|| authorization::topic_error([topic]))
    }

    /// Whether the broker rejected this topic name as invalid.
    pub(crate) fn is_invalid(&self, topic: &str) -> bool {
        self.invalid_topics.contains(topic)
    }
}

fn broker_nodes(response: &MetadataResponse) -> OrderedMap<i32, Node> {
    let node = |b: &ottla_wire::messages::metadata_response::MetadataResponseBroker| {
        let port = u16::try_from(b.port).unwrap_or(0);
        let rack = b.rack.as_ref().map(ToString::to_string);
        Node { id: b.node_id.0, host: b.host.to_string(), port, rack, is_fenced: false }
    };
    response.brokers.iter().map(|b| (b.node_id.0, node(b))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_wire::messages::{BrokerId, metadata_response::MetadataResponseBroker};

    /// A Metadata response for a topic with one partition.
    fn response_with_leader(leader: i32, epoch: i32) -> MetadataResponse {
        let partition = MetadataResponsePartition::default().with_leader_id(BrokerId(leader)).with_leader_epoch(epoch);
        let topic = MetadataResponseTopic::default()
            .with_name(Some(topic_name("t")))
            .with_topic_id(Uuid::from_u128(7))
            .with_partitions(vec![partition]);
        let broker = |id| MetadataResponseBroker::default().with_node_id(BrokerId(id)).with_port(9092);
        MetadataResponse::default().with_brokers(vec![broker(1), broker(2)]).with_topics(vec![topic])
    }

    #[test]
    fn stale_leader_is_accepted_only_after_rebootstrap() {
        let backoff = Backoff { initial_ms: 100, max_ms: 1000 };
        let (mut metadata, mut rng) = (Metadata::new(Vec::new(), backoff, 300_000, true), Rng::new(1));
        let now = Time::ZERO.plus_millis(1);
        metadata.add_topic("t", now.plus_millis(300_000));
        let partition = TopicPartition::new("t", 0);
        let mut apply = |metadata: &mut Metadata, response: &MetadataResponse| {
            let (_, pending) = metadata.new_request(now);
            metadata.update(&mut Log::new(String::new()), now, &mut rng, pending, response);
            metadata.leader(&partition).map(|(node, epoch)| (node.id, epoch))
        };
        assert_eq!(apply(&mut metadata, &response_with_leader(2, 1)), Some((2, Some(1))));
        assert_eq!(apply(&mut metadata, &response_with_leader(1, 0)), Some((2, Some(1))), "stale epoch");
        assert!(!metadata.epoch_regressed);
        metadata.rebootstrap();
        assert_eq!(apply(&mut metadata, &response_with_leader(1, 0)), Some((1, Some(0))), "topic is not cached");
        assert!(metadata.epoch_regressed);
    }
}
