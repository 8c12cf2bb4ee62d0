//! The cluster metadata built from the metadata log. It corresponds to Kafka's `MetadataImage` on brokers and to the
//! controller's timeline data structures.
//!
//! The image's contents depend only on the records replayed. `advance` changes only its offset.

mod cluster;
mod configs;
mod quota;
mod replay;
mod topic;
mod write;

#[cfg(test)]
mod tests;

pub use cluster::{BrokerRegistration, ControllerRegistration};
pub use configs::{ConfigResource, ConfigSource};
pub use quota::QuotaShare;
use topic::PartitionCounts;
pub use topic::{PartitionState, TopicImage};

use crate::{acls::AclsImage, record::UserScramCredential};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_security::acl::{AclBinding, Acls};
use ottla_wire::java::string_hash;
use std::{collections::BTreeMap, sync::Arc};
use uuid::Uuid;

/// A client quota entity: sorted pairs of entity type and name. A name of `None` means the default entity.
pub type QuotaEntity = Vec<(String, Option<String>)>;

/// Computes Java's `ClientQuotaEntity.hashCode`, which determines the order in which Kafka lists quotas.
pub fn quota_entity_hash(entity: &QuotaEntity) -> i32 {
    let part = |(entity_type, name): &(String, Option<String>)| {
        string_hash(entity_type) ^ name.as_deref().map_or(0, string_hash)
    };
    entity.iter().map(part).fold(31, i32::wrapping_add)
}

/// The metadata of a cluster. Clones share their topics, which are copied on write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MetadataImage {
    offset: i64,
    brokers: BTreeMap<i32, BrokerRegistration>,
    /// The brokers whose log directory is cordoned.
    cordoned: OrderedSet<i32>,
    controllers: BTreeMap<i32, ControllerRegistration>,
    topics: OrderedMap<Uuid, Arc<TopicImage>>,
    topic_ids: BTreeMap<String, Uuid>,
    partition_counts: PartitionCounts,
    configs: configs::Configs,
    features: BTreeMap<String, i16>,
    quotas: BTreeMap<QuotaEntity, BTreeMap<String, u64>>,
    /// SCRAM credentials, keyed by user and mechanism.
    credentials: BTreeMap<(String, i8), UserScramCredential>,
    /// `None` while there are no ACLs.
    acls: Option<Arc<AclsImage>>,
    next_producer_id: i64,
}

impl Default for MetadataImage {
    fn default() -> Self {
        MetadataImage {
            offset: -1,
            brokers: BTreeMap::new(),
            cordoned: OrderedSet::new(),
            controllers: BTreeMap::new(),
            topics: OrderedMap::new(),
            topic_ids: BTreeMap::new(),
            partition_counts: PartitionCounts::default(),
            configs: OrderedMap::new(),
            features: BTreeMap::new(),
            quotas: BTreeMap::new(),
            credentials: BTreeMap::new(),
            acls: None,
            next_producer_id: 0,
        }
    }
}

impl MetadataImage {
    /// The last log offset that the image reflects, or -1 for a new image.
    pub fn offset(&self) -> i64 {
        self.offset
    }

    /// Advances the offset without applying a record, as for a control batch.
    pub fn advance(&mut self, offset: i64) {
        self.offset = self.offset.max(offset);
    }

    /// All registered brokers, including fenced ones, keyed by ID.
    pub fn brokers(&self) -> &BTreeMap<i32, BrokerRegistration> {
        &self.brokers
    }

    /// Looks up a broker's registration.
    pub fn broker(&self, id: i32) -> Option<&BrokerRegistration> {
        self.brokers.get(&id)
    }

    /// The unfenced brokers, sorted by ID. These are the brokers that clients see.
    pub fn alive_brokers(&self) -> impl Iterator<Item = &BrokerRegistration> {
        self.brokers.values().filter(|broker| !broker.fenced)
    }

    /// Whether a broker is registered and unfenced.
    pub fn is_alive(&self, id: i32) -> bool {
        self.broker(id).is_some_and(|broker| !broker.fenced)
    }

    /// The host and port that a registered broker advertises for a listener.
    pub fn address(&self, broker: i32, listener: &str) -> Option<(&str, u16)> {
        self.broker(broker)?.address_on(listener)
    }

    /// Whether a broker can become a leader or join an ISR: it is unfenced and not in controlled shutdown
    /// (`ClusterControlManager.isActive`).
    pub fn is_active(&self, id: i32) -> bool {
        self.broker(id).is_some_and(|broker| !broker.fenced && !broker.in_controlled_shutdown)
    }

    /// Whether the broker has reported that its log directory is cordoned.
    pub fn is_cordoned(&self, id: i32) -> bool {
        self.cordoned.contains(&id)
    }

    /// All registered controllers, keyed by node ID.
    pub fn controllers(&self) -> &BTreeMap<i32, ControllerRegistration> {
        &self.controllers
    }

    /// All topics, sorted by topic ID.
    pub fn topics(&self) -> impl Iterator<Item = &TopicImage> {
        self.topics.values().map(Arc::as_ref)
    }

    /// Like [`MetadataImage::topics`]. A topic keeps its allocation until it changes, so observers can skip the others.
    pub fn shared_topics(&self) -> impl Iterator<Item = &Arc<TopicImage>> {
        self.topics.values()
    }

    /// All topics, sorted by name.
    pub fn topics_by_name(&self) -> impl Iterator<Item = &TopicImage> {
        self.topic_ids.values().filter_map(|id| self.topic_by_id(*id))
    }

    /// The topic IDs, keyed by topic name.
    pub fn topic_ids(&self) -> &BTreeMap<String, Uuid> {
        &self.topic_ids
    }

    /// The totals over all partitions, without visiting them.
    pub(crate) fn partition_counts(&self) -> PartitionCounts {
        self.partition_counts
    }

    /// Looks up a topic by name.
    pub fn topic(&self, name: &str) -> Option<&TopicImage> {
        self.topic_ids.get(name).and_then(|id| self.topic_by_id(*id))
    }

    /// Looks up a topic by ID.
    pub fn topic_by_id(&self, id: Uuid) -> Option<&TopicImage> {
        self.topics.get(&id).map(Arc::as_ref)
    }

    /// Looks up a partition by topic name and partition index.
    pub fn partition(&self, topic: &str, partition: i32) -> Option<&PartitionState> {
        self.topic(topic)?.partitions.get(&partition)
    }

    /// Looks up a partition by topic ID and partition index.
    pub fn partition_by_id(&self, topic: Uuid, partition: i32) -> Option<&PartitionState> {
        self.topic_by_id(topic)?.partitions.get(&partition)
    }

    /// A resource's config overrides.
    pub fn configs(&self, resource: &ConfigResource) -> Option<&BTreeMap<String, String>> {
        self.configs.get(resource)
    }

    /// The resources that have config overrides.
    pub fn configured_resources(&self) -> impl Iterator<Item = &ConfigResource> {
        self.configs.keys()
    }

    /// One config override of a resource, with no fallback.
    pub fn config(&self, resource: &ConfigResource, key: &str) -> Option<&str> {
        self.configs.get(resource)?.get(key).map(String::as_str)
    }

    /// A dynamic broker config and its source: the per-broker override, or else the cluster-wide default.
    pub fn broker_config(&self, broker: i32, key: &str) -> Option<(&str, ConfigSource)> {
        let override_value =
            self.config(&ConfigResource::Broker(broker), key).map(|v| (v, ConfigSource::DynamicBroker));
        let cluster = || self.config(&ConfigResource::DefaultBroker, key);
        override_value.or_else(|| cluster().map(|v| (v, ConfigSource::DynamicDefaultBroker)))
    }

    /// A dynamic topic config and its source: the topic override, or else the first of the synonyms in `broker_keys` that is
    /// set for `broker` or cluster-wide.
    pub fn topic_config(
        &self,
        topic: &str,
        key: &str,
        broker: Option<i32>,
        broker_keys: &[&str],
    ) -> Option<(&str, ConfigSource)> {
        let override_value =
            self.config(&ConfigResource::Topic(topic.to_owned()), key).map(|v| (v, ConfigSource::DynamicTopic));
        let brokers = || {
            let mut values = broker_keys.iter().filter_map(|key| match broker {
                Some(id) => self.broker_config(id, key),
                None => {
                    let value = self.config(&ConfigResource::DefaultBroker, key);
                    value.map(|v| (v, ConfigSource::DynamicDefaultBroker))
                }
            });
            values.next()
        };
        override_value.or_else(brokers)
    }

    /// The topic's `min.insync.replicas`, capped at its replication factor
    /// (`ReplicationControlManager.getTopicEffectiveMinIsr`).
    pub fn effective_min_isr(&self, topic: &str) -> i32 {
        let value = self.topic_config(topic, "min.insync.replicas", None, &["min.insync.replicas"]);
        let configured = value.and_then(|(value, _)| value.trim().parse().ok()).unwrap_or(1);
        let replicas = self.partition(topic, 0).map_or(i32::MAX, |partition| partition.replicas.len() as i32);
        configured.min(replicas)
    }

    /// Finalized feature levels.
    pub fn features(&self) -> &BTreeMap<String, i16> {
        &self.features
    }

    /// Whether eligible leader replicas are enabled (KIP-966).
    pub fn elr_enabled(&self) -> bool {
        self.features.get("eligible.leader.replicas.version").is_some_and(|level| *level >= 1)
    }

    /// The client quotas, keyed by entity and then by quota key. Values are stored as `f64::to_bits`.
    pub fn quotas(&self) -> &BTreeMap<QuotaEntity, BTreeMap<String, u64>> {
        &self.quotas
    }

    /// SCRAM credentials by user and mechanism.
    pub fn credentials(&self) -> &BTreeMap<(String, i8), UserScramCredential> {
        &self.credentials
    }

    /// The ACLs. In ZooKeeper mode, these are the ones that a broker's authorizer has read.
    pub fn acls(&self) -> &Acls {
        static EMPTY: Acls = Acls::EMPTY;
        self.acls.as_ref().map_or(&EMPTY, |acls| &acls.index)
    }

    /// The ACLs with the IDs of their records.
    pub fn acls_by_id(&self) -> impl Iterator<Item = (&Uuid, &Arc<AclBinding>)> {
        self.acls.iter().flat_map(|acls| &acls.by_id)
    }

    /// The first unallocated producer ID.
    pub fn next_producer_id(&self) -> i64 {
        self.next_producer_id
    }
}
