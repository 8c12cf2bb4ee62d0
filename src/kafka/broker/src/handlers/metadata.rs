//! Handles Metadata requests and automatic topic creation. The broker list in a response omits fenced brokers.

use super::transactions::TRANSACTION_TOPIC;
use crate::{connections::RequestId, controller_channel::Purpose, node::Broker};
use ottla_collections::StableSort;
use ottla_controller::image::{PartitionState, TopicImage};
use ottla_fact::{BrokerFact, Fact};
use ottla_wire::{
    BrokerId, ErrorCode, RequestKind, ResponseKind, TopicName, Uuid,
    acl_ops::{self, NOT_ASKED_FOR},
    indexmap::IndexSet,
    java::unsized_hash_map_order,
    messages::{
        CreateTopicsRequest, MetadataRequest, MetadataResponse,
        create_topics_request::{CreatableTopic, CreatableTopicConfig},
        create_topics_response::CreatableTopicResult,
        metadata_request::MetadataRequestTopic,
        metadata_response::{MetadataResponseBroker, MetadataResponsePartition, MetadataResponseTopic},
    },
    str_bytes, topic_name,
};
use ottla_world::{Context, Time};

/// Whether this is one of Kafka's internal topics.
pub fn is_internal(name: &str) -> bool {
    matches!(name, "__consumer_offsets" | "__transaction_state" | "__share_group_state")
}

/// Whether a topic may have this name (`Topic.isValid`).
pub(crate) fn is_valid_name(name: &str) -> bool {
    let is_legal = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
    !name.is_empty() && name != "." && name != ".." && name.len() <= 249 && name.chars().all(is_legal)
}

/// The first Metadata version that supports the error `LISTENER_NOT_FOUND`.
const LISTENER_NOT_FOUND_VERSION: i16 = 6;

/// The first version that supports topic IDs in the request.
const TOPIC_ID_VERSION: i16 = 12;

/// Validates the requested topics and returns any error.
fn validation_error(version: i16, topics: &[MetadataRequestTopic]) -> Option<ErrorCode> {
    let has_id = |topic: &MetadataRequestTopic| !topic.topic_id.is_nil();
    if version < TOPIC_ID_VERSION {
        return topics.iter().any(|topic| topic.name.is_none() || has_id(topic)).then_some(ErrorCode::InvalidRequest);
    }
    // Kafka throws an unexpected exception for a topic with neither a name nor an ID.
    let is_unidentified = !topics.iter().any(has_id) && topics.iter().any(|topic| topic.name.is_none());
    is_unidentified.then_some(ErrorCode::UnknownServerError)
}

/// Builds an error response (`MetadataRequest.getErrorResponse`).
fn error_response(version: i16, request: &MetadataRequest, error: ErrorCode) -> ResponseKind {
    let row = |topic: &MetadataRequestTopic| {
        MetadataResponseTopic::default()
            .with_error_code(error.code())
            .with_name(Some(topic.name.clone().unwrap_or_default()))
            .with_topic_id(topic.topic_id)
            .with_topic_authorized_operations(NOT_ASKED_FOR)
    };
    MetadataResponse::default()
        .with_cluster_id(None)
        .with_controller_id(BrokerId(-1))
        .with_cluster_authorized_operations(NOT_ASKED_FOR)
        .with_topics(request.topics.iter().flatten().map(row).collect())
        .with_error_code(if version >= ERROR_CODE_VERSION { error.code() } else { 0 })
        .into()
}

/// Replaces `LISTENER_NOT_FOUND` with the error that older clients understand.
fn hide_missing_listeners(topics: &mut [MetadataResponseTopic]) {
    let partitions = topics.iter_mut().flat_map(|topic| &mut topic.partitions);
    for partition in partitions.filter(|partition| partition.error_code == ErrorCode::ListenerNotFound.code()) {
        partition.error_code = ErrorCode::LeaderNotAvailable.code();
    }
}

/// The first version with a top-level error code.
const ERROR_CODE_VERSION: i16 = 13;

/// An ID's slot in a Scala `LongMap` with eight slots, which orders brokers as 2, 3, 1.
fn long_map_slot(id: i32) -> u32 {
    let id = id.cast_unsigned();
    let mixed = (id ^ (id >> 16)).wrapping_mul(0x85eb_ca6b);
    (mixed ^ (mixed >> 13)) & 7
}

/// The version of the CreateTopics request for automatically created topics.
pub(super) const CREATE_TOPICS_VERSION: i16 = 7;

impl Broker {
    pub(crate) fn metadata(&mut self, cx: &mut Context<'_>, id: RequestId, version: i16, request: &MetadataRequest) {
        let listener = &self.listener_of(id);
        let broker = |b: &ottla_controller::image::BrokerRegistration| {
            let (host, port) = b.address_on(listener)?;
            let row = MetadataResponseBroker::default().with_node_id(BrokerId(b.id)).with_host(str_bytes(host));
            Some(row.with_port(i32::from(port)).with_rack(b.rack.as_deref().map(str_bytes)))
        };
        let mut brokers: Vec<MetadataResponseBroker> = self.image.alive_brokers().filter_map(broker).collect();
        if self.config.version.has_zookeeper() && brokers.len() <= 3 {
            brokers.stable_sort_by_key(|broker| long_map_slot(broker.node_id.0));
        }
        let all_topics =
            request.topics.is_none() || (version == 0 && request.topics.as_ref().is_some_and(Vec::is_empty));
        if version == 0 && request.topics.is_none() {
            // The topic list is not nullable in version 0.
            return self.connections.reject(cx, id);
        }
        if let Some(error) = validation_error(version, request.topics.as_deref().unwrap_or_default()) {
            return self.respond(cx, id, error_response(version, request, error));
        }
        let auto_create = request.allow_auto_topic_creation && self.config.flag("auto.create.topics.enable");
        let mut missing = Vec::new();
        let mut topics: Vec<MetadataResponseTopic> = match &request.topics {
            Some(requested) if !all_topics => self.requested_topics(requested, listener, &mut missing),
            _ => {
                // Match the iteration order of Java's hash map.
                let names = unsized_hash_map_order(self.image.topic_ids().keys().map(String::as_str));
                names
                    .into_iter()
                    .filter_map(|name| self.image.topic(name))
                    .map(|topic| self.topic_row(topic, listener))
                    .collect()
            }
        };
        if version < LISTENER_NOT_FOUND_VERSION {
            hide_missing_listeners(&mut topics);
        }
        if request.include_topic_authorized_operations {
            let known = topics.iter_mut().filter(|topic| topic.name.is_some());
            known.for_each(|topic| topic.topic_authorized_operations = acl_ops::ON_TOPIC);
        }
        if auto_create {
            // Invalid topics come before topics that are being created.
            topics.stable_sort_by_key(|topic| match ErrorCode::from_code(topic.error_code) {
                ErrorCode::InvalidTopicException => 1,
                ErrorCode::UnknownTopicOrPartition => 2,
                _ => 0,
            });
            for name in missing {
                // In ZooKeeper mode, a newly created topic returns `LEADER_NOT_AVAILABLE`.
                let is_new = self.observer.zookeeper().is_some() && !self.creating.contains(&name);
                if let Some(row) =
                    topics.iter_mut().find(|row| is_new && row.name.as_ref().is_some_and(|n| **n == *name))
                {
                    row.error_code = ErrorCode::LeaderNotAvailable.code();
                }
                self.auto_create(cx.now(), &name, Some(id));
            }
        }
        let operations =
            acl_ops::operations_if_requested(request.include_cluster_authorized_operations, acl_ops::ON_CLUSTER);
        let controller = self.reported_controller(cx, brokers.iter().map(|broker| broker.node_id));
        let response = MetadataResponse::default()
            .with_brokers(brokers)
            .with_cluster_id(Some(str_bytes(&self.config.cluster_id)))
            .with_controller_id(controller)
            .with_cluster_authorized_operations(operations)
            .with_topics(topics);
        self.respond(cx, id, ResponseKind::Metadata(response));
    }

    /// The controller ID reported to clients. In KRaft mode it is a random live broker.
    pub(super) fn reported_controller(
        &self,
        cx: &mut Context<'_>,
        mut live: impl ExactSizeIterator<Item = BrokerId>,
    ) -> BrokerId {
        if self.observer.zookeeper().is_some() {
            let controller = self.controller_id().map(BrokerId);
            return live.find(|id| Some(*id) == controller).unwrap_or(BrokerId(-1));
        }
        let n = live.len() as u64;
        live.nth(cx.rng().below(n) as usize).unwrap_or(BrokerId(-1))
    }

    /// Describes each requested topic once. Uses IDs if the request has any; otherwise uses names and lists existing topics
    /// first.
    fn requested_topics(
        &self,
        requested: &[MetadataRequestTopic],
        listener: &str,
        missing: &mut Vec<String>,
    ) -> Vec<MetadataResponseTopic> {
        let ids: IndexSet<Uuid> = requested.iter().map(|topic| topic.topic_id).filter(|id| !id.is_nil()).collect();
        if !ids.is_empty() {
            let unknown = |id: &Uuid| {
                MetadataResponseTopic::default()
                    .with_error_code(ErrorCode::UnknownTopicId.code())
                    .with_name(None)
                    .with_topic_id(*id)
                    .with_topic_authorized_operations(NOT_ASKED_FOR)
            };
            let not_found = ids.iter().filter(|id| self.image.topic_by_id(**id).is_none()).map(unknown);
            let known =
                ids.iter().filter_map(|id| self.image.topic_by_id(*id)).map(|topic| self.topic_row(topic, listener));
            return not_found.chain(known).collect();
        }
        let names: IndexSet<&TopicName> = requested.iter().filter_map(|topic| topic.name.as_ref()).collect();
        let (known, not_found): (Vec<_>, Vec<_>) = names.into_iter().partition(|name| self.image.topic(name).is_some());
        let known =
            known.into_iter().filter_map(|name| self.image.topic(name)).map(|topic| self.topic_row(topic, listener));
        known.chain(not_found.into_iter().map(|name| missing_row(name, missing))).collect()
    }

    fn topic_row(&self, topic: &TopicImage, listener: &str) -> MetadataResponseTopic {
        MetadataResponseTopic::default()
            .with_name(Some(topic_name(&topic.name)))
            .with_topic_id(topic.id)
            .with_is_internal(is_internal(&topic.name))
            .with_topic_authorized_operations(NOT_ASKED_FOR)
            .with_partitions(
                topic.partitions.iter().map(|(n, state)| self.partition_row(*n, state, listener)).collect(),
            )
    }

    fn partition_row(&self, index: i32, state: &PartitionState, listener: &str) -> MetadataResponsePartition {
        let has_live_leader = state.has_leader() && self.is_reachable(state.leader, listener);
        let error = match has_live_leader {
            true => ErrorCode::None,
            false if state.has_leader() && self.image.is_alive(state.leader) => ErrorCode::ListenerNotFound,
            false => ErrorCode::LeaderNotAvailable,
        };
        MetadataResponsePartition::default()
            .with_error_code(error.code())
            .with_partition_index(index)
            .with_leader_id(BrokerId(if has_live_leader { state.leader } else { -1 }))
            .with_leader_epoch(state.leader_epoch)
            .with_replica_nodes(ids(&state.replicas))
            .with_isr_nodes(ids(&state.isr))
            .with_offline_replicas(self.offline(state, listener))
    }

    pub(super) fn offline(&self, state: &PartitionState, listener: &str) -> Vec<BrokerId> {
        state.replicas.iter().filter(|id| !self.is_reachable(**id, listener)).map(|id| BrokerId(*id)).collect()
    }

    /// Requests automatic creation of a topic (`AutoTopicCreationManager`), for a client's request or for the broker itself.
    pub(crate) fn auto_create(&mut self, now: Time, name: &str, requester: Option<RequestId>) {
        if !self.creating.insert(name.to_owned()) {
            return;
        }
        let mut topic = CreatableTopic::default().with_name(topic_name(name));
        let config = |key: &str, value: &str| {
            CreatableTopicConfig::default().with_name(str_bytes(key)).with_value(Some(str_bytes(value)))
        };
        if name == TRANSACTION_TOPIC {
            let setting = |key: &str| self.config.setting(key).unwrap_or_default();
            topic = topic
                .with_num_partitions(self.config.int("transaction.state.log.num.partitions"))
                .with_replication_factor(self.config.int("transaction.state.log.replication.factor") as i16)
                .with_configs(vec![
                    config("compression.type", "uncompressed"),
                    config("cleanup.policy", "compact"),
                    config("min.insync.replicas", setting("transaction.state.log.min.isr")),
                    config("segment.bytes", setting("transaction.state.log.segment.bytes")),
                    config("unclean.leader.election.enable", "false"),
                ]);
        } else if name == "__consumer_offsets" {
            topic = topic
                .with_num_partitions(self.config.int("offsets.topic.num.partitions"))
                .with_replication_factor(self.config.int("offsets.topic.replication.factor") as i16)
                .with_configs(vec![
                    config("compression.type", "producer"),
                    config("cleanup.policy", "compact"),
                    config("segment.bytes", self.config.setting("offsets.topic.segment.bytes").unwrap_or("104857600")),
                ]);
        } else if name == crate::share::STATE_TOPIC {
            let settings = crate::share::topic_settings(&self.config);
            let config = |(key, value): (&str, String)| {
                CreatableTopicConfig::default().with_name(str_bytes(key)).with_value(Some(str_bytes(&value)))
            };
            topic = topic
                .with_num_partitions(self.config.int("share.coordinator.state.topic.num.partitions"))
                .with_replication_factor(self.config.int("share.coordinator.state.topic.replication.factor") as i16)
                .with_configs(settings.into_iter().map(config).collect());
        } else {
            topic = topic
                .with_num_partitions(self.config.int("num.partitions"))
                .with_replication_factor(self.config.int("default.replication.factor") as i16);
        }
        let request = CreateTopicsRequest::default().with_topics(vec![topic]).with_timeout_ms(30_000);
        let request = RequestKind::CreateTopics(request);
        let (purpose, version) = (Purpose::AutoCreate, CREATE_TOPICS_VERSION);
        match (self.observer.zookeeper_mut(), requester) {
            (Some(zk_broker), _) => zk_broker.queue_creation(request),
            (None, Some(id)) => self.send_forwarded(now, (purpose, id), (version, None), &request, 30_000),
            (None, None) => self.send_as_broker(now, purpose, version, request, 30_000),
        }
    }

    /// Handles the response to automatic topic creation, and reports any error other than `TOPIC_ALREADY_EXISTS`.
    pub(crate) fn handle_auto_create_response(&mut self, cx: &mut Context<'_>, response: &ResponseKind) {
        self.creating.clear();
        for result in creation_failures(response) {
            let (topic, error) = (result.name.as_str().to_owned(), ErrorCode::from_code(result.error_code).name());
            let message = result.error_message.as_deref().unwrap_or("null").to_owned();
            cx.note(Fact::Broker(BrokerFact::AutoCreationFailed { topic, error, message }));
        }
    }
}

/// The results in a CreateTopics response, which may be in an Envelope, that have an error other than `TOPIC_ALREADY_EXISTS`.
pub(super) fn creation_failures(response: &ResponseKind) -> Vec<CreatableTopicResult> {
    if let ResponseKind::Envelope(envelope) = response {
        let data = envelope.response_data.clone().unwrap_or_default();
        let response = ottla_wire::decode_response(ottla_wire::ApiKey::CreateTopics, CREATE_TOPICS_VERSION, &data);
        return response.map(|(_, response)| creation_failures(&response)).unwrap_or_default();
    }
    let ResponseKind::CreateTopics(response) = response else { return Vec::new() };
    let is_failure = |code| !matches!(ErrorCode::from_code(code), ErrorCode::None | ErrorCode::TopicAlreadyExists);
    response.topics.iter().filter(|result| is_failure(result.error_code)).cloned().collect()
}

pub(super) fn ids(broker_ids: &[i32]) -> Vec<BrokerId> {
    broker_ids.iter().map(|id| BrokerId(*id)).collect()
}

fn missing_row(name: &TopicName, missing: &mut Vec<String>) -> MetadataResponseTopic {
    let valid = is_valid_name(name);
    if valid {
        missing.push(name.to_string());
    }
    let error = if valid { ErrorCode::UnknownTopicOrPartition } else { ErrorCode::InvalidTopicException };
    MetadataResponseTopic::default()
        .with_error_code(error.code())
        .with_name(Some(name.clone()))
        .with_is_internal(is_internal(name))
        .with_topic_authorized_operations(NOT_ASKED_FOR)
}
