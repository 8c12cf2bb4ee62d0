//! Applies metadata records to the image. Registration changes for an unknown broker and changes to an unknown partition are
//! ignored.

use super::{BrokerRegistration, ConfigResource, ControllerRegistration, MetadataImage, PartitionState, TopicImage};
use crate::acls::AclsImage;
use crate::record::{ClientQuota, Config, MetadataRecord, Partition, PartitionChange, Topic};
use std::collections::BTreeMap;
use std::sync::Arc;
use uuid::Uuid;

impl MetadataImage {
    /// Applies the record at `offset`.
    pub fn replay(&mut self, offset: i64, record: &MetadataRecord) {
        self.advance(offset);
        match record {
            MetadataRecord::RegisterBroker(broker) => {
                self.brokers.insert(broker.broker_id, BrokerRegistration::new(broker));
                self.cordoned.remove(&broker.broker_id);
            }
            MetadataRecord::UnregisterBroker(broker) => {
                self.brokers.remove(&broker.broker_id);
                self.cordoned.remove(&broker.broker_id);
            }
            MetadataRecord::BrokerRegistrationChange(change) => {
                let broker = self.brokers.get_mut(&change.broker_id);
                if let Some(broker) = broker.filter(|broker| broker.epoch == change.broker_epoch) {
                    broker.change(change);
                    match change.cordoned_log_dirs.as_deref() {
                        None => {}
                        Some([]) => _ = self.cordoned.remove(&broker.id),
                        Some(_) => _ = self.cordoned.insert(broker.id),
                    }
                }
            }
            MetadataRecord::RegisterController(controller) => {
                let registration = ControllerRegistration {
                    id: controller.controller_id,
                    incarnation_id: controller.incarnation_id,
                    endpoints: controller.endpoints.clone().into(),
                    features: controller.features.clone().into(),
                };
                self.controllers.insert(controller.controller_id, registration);
            }
            MetadataRecord::Topic(topic) => self.add_topic(topic),
            MetadataRecord::Partition(partition) => self.add_partition(partition),
            MetadataRecord::PartitionChange(change) => self.change_partition(change),
            MetadataRecord::RemoveTopic { topic_id } => self.remove_topic(*topic_id),
            MetadataRecord::Config(config) => self.set_config(config),
            MetadataRecord::FeatureLevel(feature) if feature.feature_level == 0 => {
                self.features.remove(&feature.name);
            }
            MetadataRecord::FeatureLevel(feature) => {
                self.features.insert(feature.name.clone(), feature.feature_level);
            }
            MetadataRecord::ClientQuota(quota) => self.set_quota(quota),
            MetadataRecord::UserScramCredential(credential) => {
                self.credentials.insert((credential.name.clone(), credential.mechanism), credential.clone());
            }
            MetadataRecord::RemoveUserScramCredential { name, mechanism } => {
                self.credentials.remove(&(name.clone(), *mechanism));
            }
            MetadataRecord::AccessControlEntry { .. } | MetadataRecord::RemoveAccessControlEntry { .. } => {
                AclsImage::replay(&mut self.acls, record);
            }
            MetadataRecord::ProducerIds(ids) => self.next_producer_id = ids.next_producer_id,
            MetadataRecord::ClearElr { topic_name } => self.clear_elr(topic_name),
            // The only metadata transaction is the bootstrap one, which is a single batch.
            MetadataRecord::NoOp
            | MetadataRecord::BeginTransaction { .. }
            | MetadataRecord::EndTransaction
            | MetadataRecord::AbortTransaction { .. } => {}
        }
    }

    /// An image with only the existing partitions that `records` change, and the topics that they remove. Unlike a clone, it does
    /// not make the next replay copy whole topics. It is only for lookups.
    pub fn affected_by(&self, records: &[MetadataRecord]) -> MetadataImage {
        let mut affected = MetadataImage::default();
        for record in records {
            let (id, index) = match record {
                MetadataRecord::Partition(partition) => (partition.topic_id, partition.partition_id),
                MetadataRecord::PartitionChange(change) => (change.topic_id, change.partition_id),
                MetadataRecord::RemoveTopic { topic_id } => {
                    affected.topics.extend(self.topics.get(topic_id).map(|topic| (*topic_id, topic.clone())));
                    continue;
                }
                _ => continue,
            };
            let Some(topic) = self.topics.get(&id) else { continue };
            let empty = || Arc::new(TopicImage { name: topic.name.clone(), id, partitions: BTreeMap::new() });
            let copy = Arc::make_mut(affected.topics.entry(id).or_insert_with(empty));
            copy.partitions.extend(topic.partitions.get(&index).map(|state| (index, state.clone())));
        }
        affected
    }

    fn add_topic(&mut self, topic: &Topic) {
        let image = TopicImage { name: topic.name.clone(), id: topic.topic_id, partitions: BTreeMap::new() };
        if let Some(replaced) = self.topics.insert(topic.topic_id, Arc::new(image)) {
            self.uncount(&replaced);
        }
        self.topic_ids.insert(topic.name.clone(), topic.topic_id);
    }

    fn uncount(&mut self, topic: &TopicImage) {
        topic.partitions.values().for_each(|partition| self.partition_counts.remove(partition));
    }

    fn add_partition(&mut self, record: &Partition) {
        self.set_partition(record.topic_id, record.partition_id, PartitionState::new(record));
    }

    fn change_partition(&mut self, change: &PartitionChange) {
        if let Some(partition) = self.partition_by_id(change.topic_id, change.partition_id) {
            self.set_partition(change.topic_id, change.partition_id, partition.changed(change));
        }
    }

    fn set_partition(&mut self, topic_id: Uuid, index: i32, partition: PartitionState) {
        let Some(topic) = self.topics.get_mut(&topic_id) else { return };
        self.partition_counts.add(&partition);
        if let Some(replaced) = Arc::make_mut(topic).partitions.insert(index, partition) {
            self.partition_counts.remove(&replaced);
        }
    }

    fn remove_topic(&mut self, id: Uuid) {
        let Some(topic) = self.topics.remove(&id) else { return };
        self.uncount(&topic);
        self.topic_ids.remove(&topic.name);
        self.configs.remove(&ConfigResource::Topic(topic.name.clone()));
    }

    /// Clears ELRs as an ordinary partition change, skipping partitions that have none (`clearTopicElr`).
    fn clear_elr(&mut self, topic_name: &str) {
        let has_elr = |p: &PartitionState| !p.elr.is_empty() || !p.last_known_elr.is_empty();
        for topic in self.topics.values_mut().filter(|topic| topic_name.is_empty() || topic.name == topic_name) {
            if !topic.partitions.values().any(has_elr) {
                continue;
            }
            let topic = Arc::make_mut(topic);
            for (id, partition) in topic.partitions.iter_mut().filter(|(_, partition)| has_elr(partition)) {
                let change = PartitionChange {
                    eligible_leader_replicas: Some(Vec::new()),
                    last_known_elr: Some(Vec::new()),
                    ..PartitionChange::new(topic.id, *id)
                };
                *partition = partition.changed(&change);
            }
        }
    }

    fn set_config(&mut self, config: &Config) {
        let resource = ConfigResource::from_parts(config.resource_type, &config.resource_name);
        let entries = self.configs.entry(resource.clone()).or_default();
        match &config.value {
            Some(value) => entries.insert(config.name.clone(), value.clone()),
            None => entries.remove(&config.name),
        };
        if entries.is_empty() {
            self.configs.remove(&resource);
        }
    }

    fn set_quota(&mut self, quota: &ClientQuota) {
        let entries = self.quotas.entry(quota.entity.clone()).or_default();
        if quota.remove {
            entries.remove(&quota.key);
        } else {
            entries.insert(quota.key.clone(), quota.value_bits);
        }
        if entries.is_empty() {
            self.quotas.remove(&quota.entity);
        }
    }
}
