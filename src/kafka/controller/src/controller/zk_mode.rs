//! Controller operations in ZooKeeper mode (`KafkaController` and its state machines).
//!
//! Used by Kafka 2.8 and 3.9 clusters. The election rules are shared with KRaft, but the triggers are ZooKeeper events, and
//! every ISR change by the controller bumps the leader epoch.

use super::active::Controller;
use super::isr_updates::BrokerChange;
use crate::image::PartitionState;
use crate::record::{MetadataRecord, NO_LEADER, NO_LEADER_CHANGE, PartitionChange, RegisterBroker, Topic};
use std::collections::BTreeMap;
use uuid::Uuid;

impl Controller {
    /// Registers a broker whose znode appeared, and retries elections for leaderless partitions (`onBrokerStartup`).
    pub fn on_broker_startup(&self, broker: RegisterBroker) -> Vec<MetadataRecord> {
        let broker_change = BrokerChange { add: Some(broker.broker_id), ..BrokerChange::default() };
        let mut records = vec![MetadataRecord::RegisterBroker(broker)];
        self.leader_and_isr_updates(&mut records, broker_change, |partition| !partition.has_leader());
        self.bump_leader_epochs(records)
    }

    /// Unregisters a broker whose znode was deleted (`onBrokerFailure`).
    pub fn on_broker_failure(&self, id: i32) -> Vec<MetadataRecord> {
        let mut records = Vec::new();
        if let Some(broker) = self.image.broker(id) {
            self.unregister(id, broker.epoch, &mut records);
        }
        self.bump_leader_epochs(records)
    }

    /// Moves leadership away from a stopping broker and removes it from ISRs (`doControlledShutdown`). After replay, the image
    /// shows the partitions that no other replica could take over.
    pub fn on_controlled_shutdown(&self, id: i32) -> Vec<MetadataRecord> {
        let mut records = Vec::new();
        self.handle_controlled_shutdown(id, &mut records);
        self.bump_leader_epochs(records)
    }

    /// After a controller failover, removes unregistered brokers from leadership and ISRs (`ReplicaStateMachine.startup`). An
    /// ISR that would become empty is left unchanged.
    pub fn remove_unregistered_brokers(&self) -> Vec<MetadataRecord> {
        let is_registered = |id: &i32| self.image.broker(*id).is_some();
        let change = |topic: Uuid, index: i32, state: &PartitionState| {
            let leader = if is_registered(&state.leader) { state.leader } else { NO_LEADER };
            let isr: Vec<i32> = state.isr.iter().copied().filter(is_registered).collect();
            let isr = if isr.is_empty() { state.isr.clone() } else { isr };
            let isr = (isr != state.isr).then_some(isr);
            let is_changed = isr.is_some() || leader != state.leader;
            is_changed.then(|| PartitionChange { isr, leader, ..PartitionChange::new(topic, index) })
        };
        let partitions =
            self.image.topics().flat_map(|topic| topic.partitions.iter().map(|(id, state)| (topic.id, *id, state)));
        partitions
            .filter_map(|(topic, id, state)| change(topic, id, state))
            .map(MetadataRecord::PartitionChange)
            .collect()
    }

    /// Elects leaders for leaderless partitions (`triggerOnlinePartitionStateChange`).
    pub fn elect_missing(&self) -> Vec<MetadataRecord> {
        let mut records = Vec::new();
        self.leader_and_isr_updates(&mut records, BrokerChange::default(), |partition| !partition.has_leader());
        self.bump_leader_epochs(records)
    }

    /// Creates the partitions whose assignment was written to ZooKeeper, and the topic if it is new (`onNewPartitionCreation`).
    /// Skips partitions with no live replica.
    pub fn partitions_written(
        &self,
        topic: &str,
        id: Uuid,
        partitions: &BTreeMap<i32, Vec<i32>>,
    ) -> Vec<MetadataRecord> {
        let existing = self.image.topic_by_id(id);
        let new = partitions
            .iter()
            .filter(|(index, _)| existing.is_none_or(|existing| !existing.partitions.contains_key(*index)));
        let created: Vec<_> = new.filter_map(|(index, replicas)| self.new_partition(id, *index, replicas)).collect();
        let topic = MetadataRecord::Topic(Topic { name: topic.to_owned(), topic_id: id });
        existing.is_none().then_some(topic).into_iter().chain(created).collect()
    }

    /// Adds leader epoch bumps to reassignment records (`onPartitionReassignment`). Starting a reassignment bumps the epoch
    /// once. Removing replicas bumps it twice: for the leader and for the ISR shrink.
    pub fn add_reassignment_epoch_bumps(&self, records: Vec<MetadataRecord>) -> Vec<MetadataRecord> {
        let mut result = Vec::new();
        for record in records {
            let before = match &record {
                MetadataRecord::PartitionChange(change) => {
                    let replica_changes = [&change.replicas, &change.adding_replicas, &change.removing_replicas];
                    let before = self.image.partition_by_id(change.topic_id, change.partition_id);
                    before.filter(|_| replica_changes.into_iter().any(Option::is_some))
                }
                _ => None,
            };
            let Some(before) = before else {
                result.push(record);
                continue;
            };
            result.extend(self.bump_leader_epochs(vec![record]));
            let Some(MetadataRecord::PartitionChange(change)) = result.last() else { continue };
            let after = before.changed(change);
            if before.replicas.iter().any(|id| !after.replicas.contains(id)) {
                let epoch_bump = PartitionChange::new(change.topic_id, change.partition_id);
                result.push(MetadataRecord::PartitionChange(PartitionChange { leader: after.leader, ..epoch_bump }));
            }
        }
        result
    }

    /// Sets the leader in every partition change, which bumps the leader epoch.
    fn bump_leader_epochs(&self, mut records: Vec<MetadataRecord>) -> Vec<MetadataRecord> {
        for record in &mut records {
            if let MetadataRecord::PartitionChange(change) = record
                && change.leader == NO_LEADER_CHANGE
                && let Some(before) = self.image.partition_by_id(change.topic_id, change.partition_id)
            {
                change.leader = before.leader;
            }
        }
        records
    }
}
