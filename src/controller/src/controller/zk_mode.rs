//! Decisions of a controller that is a broker and learns of brokers and topics from ZooKeeper (`KafkaController` and its state machines).
//!
//! Serves clusters of version 2.8 and 3.9. The rules are those of every controller here; what differs is what they are asked, and that each
//! change of an ISR by the controller begins a leader epoch.

use super::active::Controller;
use super::isr_updates::BrokerMove;
use crate::image::PartitionState;
use crate::record::{MetadataRecord, NO_LEADER, NO_LEADER_CHANGE, PartitionChange, RegisterBroker, Topic};
use std::collections::BTreeMap;
use uuid::Uuid;

impl Controller {
    /// A broker's node is there: what waited for its replicas gets a leader (`onBrokerStartup`).
    pub fn broker_came(&self, broker: RegisterBroker) -> Vec<MetadataRecord> {
        let moved = BrokerMove { add: Some(broker.broker_id), ..BrokerMove::default() };
        let mut records = vec![MetadataRecord::RegisterBroker(broker)];
        self.leader_and_isr_updates(&mut records, moved, |partition| !partition.has_leader());
        self.with_epochs(records)
    }

    /// A broker's node is gone (`onBrokerFailure`).
    pub fn broker_went(&self, id: i32) -> Vec<MetadataRecord> {
        let mut records = Vec::new();
        if let Some(broker) = self.image.broker(id) {
            self.unregister(id, broker.epoch, &mut records);
        }
        self.with_epochs(records)
    }

    /// A broker is about to stop: others lead what it led, and do not wait for it (`doControlledShutdown`). The partitions that it still
    /// leads, since nobody else can, are in the image afterwards.
    pub fn broker_stops(&self, id: i32) -> Vec<MetadataRecord> {
        let mut records = Vec::new();
        self.shut_broker_down(id, &mut records);
        self.with_epochs(records)
    }

    /// What a new controller finds: replicas on brokers that went while nobody looked (`ReplicaStateMachine.startup`).
    pub fn forget_the_absent(&self) -> Vec<MetadataRecord> {
        let is_here = |id: &i32| self.image.broker(*id).is_some();
        let change = |topic: Uuid, index: i32, state: &PartitionState| {
            let leader = if is_here(&state.leader) { state.leader } else { NO_LEADER };
            let isr: Vec<i32> = state.isr.iter().copied().filter(is_here).collect();
            let isr = if isr.is_empty() { state.isr.clone() } else { isr };
            let isr = (isr != state.isr).then_some(isr);
            let changes = isr.is_some() || leader != state.leader;
            changes.then(|| PartitionChange { isr, leader, ..PartitionChange::new(topic, index) })
        };
        let all =
            self.image.topics().flat_map(|topic| topic.partitions.iter().map(|(id, state)| (topic.id, *id, state)));
        all.filter_map(|(topic, id, state)| change(topic, id, state)).map(MetadataRecord::PartitionChange).collect()
    }

    /// Elects leaders where there is none (`triggerOnlinePartitionStateChange`).
    pub fn elect_missing(&self) -> Vec<MetadataRecord> {
        let mut records = Vec::new();
        self.leader_and_isr_updates(&mut records, BrokerMove::default(), |partition| !partition.has_leader());
        self.with_epochs(records)
    }

    /// Partitions whose replicas somebody has written down (`onNewPartitionCreation`); the topic, too, if it is new. One without a living
    /// replica waits.
    pub fn partitions_written(
        &self,
        topic: &str,
        id: Uuid,
        partitions: &BTreeMap<i32, Vec<i32>>,
    ) -> Vec<MetadataRecord> {
        let known = self.image.topic_by_id(id);
        let new =
            partitions.iter().filter(|(index, _)| known.is_none_or(|known| !known.partitions.contains_key(*index)));
        let made: Vec<_> = new.filter_map(|(index, replicas)| self.new_partition(id, *index, replicas)).collect();
        let topic = MetadataRecord::Topic(Topic { name: topic.to_owned(), topic_id: id });
        known.is_none().then_some(topic).into_iter().chain(made).collect()
    }

    /// Moves of replicas, with their epochs: one begins when a move begins, and two when replicas go: one for the leader, one for the smaller
    /// ISR (`onPartitionReassignment`).
    pub fn with_moves(&self, records: Vec<MetadataRecord>) -> Vec<MetadataRecord> {
        let mut all = Vec::new();
        for record in records {
            let before = match &record {
                MetadataRecord::PartitionChange(change) => {
                    let moves = [&change.replicas, &change.adding_replicas, &change.removing_replicas];
                    let before = self.image.partition_by_id(change.topic_id, change.partition_id);
                    before.filter(|_| moves.into_iter().any(Option::is_some))
                }
                _ => None,
            };
            let Some(before) = before else {
                all.push(record);
                continue;
            };
            all.extend(self.with_epochs(vec![record]));
            let Some(MetadataRecord::PartitionChange(change)) = all.last() else { continue };
            let after = before.changed(change);
            if before.replicas.iter().any(|id| !after.replicas.contains(id)) {
                let again = PartitionChange::new(change.topic_id, change.partition_id);
                all.push(MetadataRecord::PartitionChange(PartitionChange { leader: after.leader, ..again }));
            }
        }
        all
    }

    /// The same changes, each of which names its leader.
    fn with_epochs(&self, mut records: Vec<MetadataRecord>) -> Vec<MetadataRecord> {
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
