//! Converts metadata changes into requests to brokers (`ControllerBrokerRequestBatch`).
//!
//! When a partition change needs both requests, LeaderAndIsr is sent before UpdateMetadata.

use crate::image::{MetadataImage, PartitionState, TopicImage};
use crate::record::MetadataRecord;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::{
    TopicIdPartition, Uuid,
    zk::{
        LeaderAndIsrPartition, LeaderAndIsrRequest, LeaderAndIsrTopic, LiveLeader, Request, StopReplicaPartition,
        StopReplicaRequest, StopReplicaTopic, UpdateMetadataBroker, UpdateMetadataEndpoint, UpdateMetadataPartition,
        UpdateMetadataRequest, UpdateMetadataTopic,
    },
};
use std::collections::BTreeSet;

/// The sentinel leader ID and leader epoch of a partition that is being deleted (`LeaderAndIsr.LeaderDuringDelete`,
/// `EpochDuringDelete`).
pub(super) const DURING_DELETE: i32 = -2;

/// Requests in send order, each with the ID of the destination broker.
pub type BrokerRequests = Vec<(i32, Request)>;

/// The sending controller's metadata, ID and epoch.
#[derive(Clone, Copy, Debug)]
struct Sender<'a> {
    image: &'a MetadataImage,
    id: i32,
    epoch: i32,
}

/// The initial requests to `brokers`: a full UpdateMetadata, then LeaderAndIsr for each broker's replicas.
pub fn initial_requests(image: &MetadataImage, (id, epoch): (i32, i32), brokers: &[i32]) -> BrokerRequests {
    let sender = Sender { image, id, epoch };
    let partition_keys = |is_affected: &dyn Fn(&PartitionState) -> bool| -> OrderedSet<TopicIdPartition> {
        let states =
            image.topics().flat_map(|topic| topic.partitions.iter().map(move |(id, state)| (topic.id, *id, state)));
        states.filter(|(_, _, state)| is_affected(state)).map(|(topic, id, _)| (topic, id)).collect()
    };
    let all_partitions = partition_keys(&|_| true);
    let mut requests = Vec::new();
    for broker in brokers {
        requests.push((*broker, sender.update_metadata_request(*broker, &all_partitions)));
        let hosted = partition_keys(&|state| state.replicas.contains(broker));
        if !hosted.is_empty() {
            requests.push((*broker, sender.leader_and_isr_request(*broker, &hosted, false)));
        }
    }
    requests
}

/// The requests that propagate `records` to the brokers. `before` and `after` are the images before and after replaying them;
/// `before` needs only what is [affected](MetadataImage::affected_by).
pub fn requests_for_records(
    before: &MetadataImage,
    after: &MetadataImage,
    sender: (i32, i32),
    records: &[MetadataRecord],
) -> BrokerRequests {
    let mut changed: OrderedSet<TopicIdPartition> = OrderedSet::new();
    let (mut new, mut deleted) = (OrderedSet::new(), Vec::new());
    let (mut registered, mut broker_removed) = (Vec::new(), false);
    for record in records {
        match record {
            MetadataRecord::Partition(partition) => {
                changed.insert((partition.topic_id, partition.partition_id));
                new.insert((partition.topic_id, partition.partition_id));
            }
            MetadataRecord::PartitionChange(change) => drop(changed.insert((change.topic_id, change.partition_id))),
            MetadataRecord::RemoveTopic { topic_id } => deleted.extend(before.topic_by_id(*topic_id)),
            MetadataRecord::RegisterBroker(broker) => registered.push(broker.broker_id),
            MetadataRecord::UnregisterBroker(_) => broker_removed = true,
            _ => {}
        }
    }
    let (id, epoch) = sender;
    let sender = Sender { image: after, id, epoch };
    let mut requests =
        if registered.is_empty() { Vec::new() } else { initial_requests(after, (id, epoch), &registered) };
    for broker in after.brokers().keys() {
        let (mut hosted, mut created, mut stopped) = (OrderedSet::new(), OrderedSet::new(), OrderedMap::new());
        for partition_key in &changed {
            let state = |image: &MetadataImage| {
                image.partition_by_id(partition_key.0, partition_key.1).cloned().unwrap_or_default()
            };
            let (old, current) = (state(before), state(after));
            // A change to the ISR alone needs no LeaderAndIsr, because the leader proposed it.
            let is_affected = new.contains(partition_key)
                || old.leader_epoch != current.leader_epoch
                || old.replicas != current.replicas;
            let is_stopping = after.broker(*broker).is_some_and(|b| b.in_controlled_shutdown) && old.leader != *broker;
            match (current.replicas.contains(broker), old.replicas.contains(broker)) {
                (true, _) if is_affected && is_stopping => {
                    stopped.insert(*partition_key, (current.leader_epoch, false));
                }
                (true, _) if new.contains(partition_key) => drop(created.insert(*partition_key)),
                (true, _) if is_affected => drop(hosted.insert(*partition_key)),
                (false, true) => drop(stopped.insert(*partition_key, (current.leader_epoch, true))),
                _ => {}
            }
        }
        for (partition_keys, is_new) in [(&created, true), (&hosted, false)] {
            if !partition_keys.is_empty() {
                requests.push((*broker, sender.leader_and_isr_request(*broker, partition_keys, is_new)));
            }
        }
        if !changed.is_empty() || broker_removed || (!registered.is_empty() && !registered.contains(broker)) {
            requests.push((*broker, sender.update_metadata_request(*broker, &changed)));
        }
        if !stopped.is_empty() {
            requests.push((*broker, sender.stop_replica_request(*broker, after, &stopped)));
        }
        for topic in &deleted {
            requests.push((*broker, sender.topic_deletion_request(*broker, topic)));
            let hosted = topic.partitions.iter().filter(|(_, state)| state.replicas.contains(broker));
            let hosted: OrderedMap<TopicIdPartition, (i32, bool)> =
                hosted.map(|(index, _)| ((topic.id, *index), (DURING_DELETE, true))).collect();
            if !hosted.is_empty() {
                requests.push((*broker, sender.stop_replica_request(*broker, before, &hosted)));
            }
        }
    }
    requests
}

impl Sender<'_> {
    fn registered_epoch(&self, broker: i32) -> i64 {
        self.image.broker(broker).map_or(-1, |broker| broker.epoch)
    }

    /// Groups partitions by topic.
    fn by_topic(
        &self,
        partition_keys: &OrderedSet<TopicIdPartition>,
    ) -> Vec<(&TopicImage, Vec<(i32, &PartitionState)>)> {
        let mut topics: OrderedMap<Uuid, Vec<(i32, &PartitionState)>> = OrderedMap::new();
        for (topic, index) in partition_keys {
            if let Some(state) = self.image.partition_by_id(*topic, *index) {
                topics.entry(*topic).or_default().push((*index, state));
            }
        }
        topics.into_iter().filter_map(|(id, partitions)| Some((self.image.topic_by_id(id)?, partitions))).collect()
    }

    fn leader_and_isr_request(
        &self,
        broker: i32,
        partition_keys: &OrderedSet<TopicIdPartition>,
        is_new: bool,
    ) -> Request {
        let partition = |(index, state): (i32, &PartitionState)| LeaderAndIsrPartition {
            index,
            controller_epoch: self.epoch,
            leader: state.leader,
            leader_epoch: state.leader_epoch,
            isr: state.isr.clone(),
            partition_epoch: state.partition_epoch,
            replicas: state.replicas.clone(),
            adding: state.adding.clone(),
            removing: state.removing.clone(),
            is_new,
            leader_recovery_state: state.leader_recovery_state,
        };
        let topics = self.by_topic(partition_keys);
        let leaders: BTreeSet<i32> =
            topics.iter().flat_map(|(_, states)| states.iter().map(|(_, state)| state.leader)).collect();
        let live = |id: &i32| {
            let (host, port) = self.image.broker(*id)?.address()?;
            Some(LiveLeader { broker_id: *id, host: host.to_owned(), port: i32::from(port) })
        };
        Request::LeaderAndIsr(LeaderAndIsrRequest {
            controller_id: self.id,
            controller_epoch: self.epoch,
            broker_epoch: self.registered_epoch(broker),
            topics: topics
                .into_iter()
                .map(|(topic, states)| LeaderAndIsrTopic {
                    name: topic.name.clone(),
                    id: topic.id,
                    partitions: states.into_iter().map(partition).collect(),
                })
                .collect(),
            live_leaders: leaders.iter().filter_map(live).collect(),
            ..LeaderAndIsrRequest::default()
        })
    }

    fn update_metadata_request(&self, broker: i32, partition_keys: &OrderedSet<TopicIdPartition>) -> Request {
        let topics = self.by_topic(partition_keys).into_iter().map(|(topic, states)| UpdateMetadataTopic {
            name: topic.name.clone(),
            id: topic.id,
            partitions: states.into_iter().map(|(index, state)| self.partition(index, state, None)).collect(),
        });
        self.build_update_metadata(broker, topics.collect())
    }

    fn topic_deletion_request(&self, broker: i32, topic: &TopicImage) -> Request {
        let partition = |(index, state): (&i32, &PartitionState)| self.partition(*index, state, Some(DURING_DELETE));
        let partitions = topic.partitions.iter().map(partition).collect();
        self.build_update_metadata(
            broker,
            vec![UpdateMetadataTopic { name: topic.name.clone(), id: topic.id, partitions }],
        )
    }

    fn partition(&self, index: i32, state: &PartitionState, leader: Option<i32>) -> UpdateMetadataPartition {
        let is_offline = |id: &i32| self.image.broker(*id).is_none_or(|broker| broker.in_controlled_shutdown);
        UpdateMetadataPartition {
            index,
            controller_epoch: self.epoch,
            leader: leader.unwrap_or(state.leader),
            leader_epoch: state.leader_epoch,
            isr: state.isr.clone(),
            partition_epoch: state.partition_epoch,
            replicas: state.replicas.clone(),
            offline: state.replicas.iter().copied().filter(is_offline).collect(),
        }
    }

    fn build_update_metadata(&self, broker: i32, topics: Vec<UpdateMetadataTopic>) -> Request {
        let live = self.image.brokers().values().map(|broker| UpdateMetadataBroker {
            id: broker.id,
            endpoints: broker
                .endpoints
                .iter()
                .map(|endpoint| UpdateMetadataEndpoint {
                    port: i32::from(endpoint.port),
                    host: endpoint.host.clone(),
                    listener: endpoint.name.clone(),
                    security_protocol: endpoint.security_protocol,
                })
                .collect(),
            rack: broker.rack.clone(),
        });
        Request::UpdateMetadata(UpdateMetadataRequest {
            controller_id: self.id,
            controller_epoch: self.epoch,
            broker_epoch: self.registered_epoch(broker),
            topics,
            live_brokers: live.collect(),
            ..UpdateMetadataRequest::default()
        })
    }

    /// Builds a StopReplica request. Each partition maps to its leader epoch and delete flag; `names` resolves topic IDs.
    fn stop_replica_request(
        &self,
        broker: i32,
        names: &MetadataImage,
        partition_keys: &OrderedMap<TopicIdPartition, (i32, bool)>,
    ) -> Request {
        let mut topics: Vec<StopReplicaTopic> = Vec::new();
        for ((id, index), (leader_epoch, delete)) in partition_keys {
            let Some(topic) = names.topic_by_id(*id) else { continue };
            let partition = StopReplicaPartition { index: *index, leader_epoch: *leader_epoch, delete: *delete };
            match topics.last_mut().filter(|last| last.name == topic.name) {
                Some(last) => last.partitions.push(partition),
                None => topics.push(StopReplicaTopic { name: topic.name.clone(), partitions: vec![partition] }),
            }
        }
        Request::StopReplica(StopReplicaRequest {
            controller_id: self.id,
            controller_epoch: self.epoch,
            broker_epoch: self.registered_epoch(broker),
            topics,
            ..StopReplicaRequest::default()
        })
    }
}
