//! Derives the controller's next step from ZooKeeper's state and its image (`KafkaController.process`).
//!
//! A plan depends only on the current state, so a new controller continues wherever the previous one stopped.

use super::znode_cache::ZnodeCache;
use ottla_collections::OrderedSet;
use ottla_controller::{
    MetadataImage, MetadataRecord,
    controller::Controller,
    image::{PartitionState, TopicImage},
    record::{NO_LEADER, PartitionChange},
    znodes::{
        BROKER_IDS, BrokerNode, DELETED_TOPICS, PREFERRED_ELECTION, REASSIGNMENT, TOPICS, TopicNode, Write,
        named_partitions, topic_path,
    },
};
use ottla_fact::Reason;
use ottla_wire::{
    BrokerId, Uuid,
    messages::{
        AlterPartitionReassignmentsRequest, ElectLeadersRequest,
        alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic},
        elect_leaders_request::TopicPartitions,
    },
    topic_name,
};

/// A step for the controller to perform.
#[derive(Clone, Debug)]
pub(super) struct Plan {
    pub(super) reason: Reason,
    /// The changes to the image.
    pub(super) records: Vec<MetadataRecord>,
    /// Additional writes to ZooKeeper.
    pub(super) writes: Vec<Write>,
}

impl Plan {
    fn from_records(reason: Reason, records: Vec<MetadataRecord>) -> Option<Plan> {
        (!records.is_empty()).then_some(Plan { reason, records, writes: Vec::new() })
    }
}

/// The next step that ZooKeeper's state requires, if any. `new_id` generates a topic id.
pub(super) fn next(controller: &Controller, cache: &ZnodeCache, new_id: impl FnOnce() -> Uuid) -> Option<Plan> {
    broker_failure(controller, cache)
        .or_else(|| broker_startup(controller, cache))
        .or_else(|| Plan::from_records(Reason::SessionExpired, controller.remove_unregistered_brokers()))
        .or_else(|| Plan::from_records(Reason::Broker, elections(controller, cache)))
        .or_else(|| interrupted_reassignments(controller))
        .or_else(|| leftover_deletion(controller, cache))
        .or_else(|| topic_creation(controller, cache, new_id))
        .or_else(|| election(controller, cache))
        .or_else(|| reassignment(controller, cache))
}

/// Whether [`next`] still finds nothing to do after these records: they only change the ISR of partitions that have a leader
/// and no reassignment, to registered brokers. A broker's return takes one such step per partition, and planning reads all.
pub(super) fn is_unaffected(image: &MetadataImage, records: &[MetadataRecord]) -> bool {
    let changes_only_isr = |record: &MetadataRecord| {
        let MetadataRecord::PartitionChange(change) = record else { return false };
        let Some(state) = image.partition_by_id(change.topic_id, change.partition_id) else { return false };
        let changed = state.changed(change);
        let is_settled = |state: &PartitionState| state.has_leader() && !state.is_reassigning();
        (is_settled(state) && is_settled(&changed))
            && (changed.leader, &changed.replicas) == (state.leader, &state.replicas)
            && changed.isr.iter().all(|id| image.broker(*id).is_some())
    };
    !records.is_empty() && records.iter().all(changes_only_isr)
}

/// Removes a broker that has left. Brokers are handled one at a time, so that each election sees the previous one's
/// result.
fn broker_failure(controller: &Controller, cache: &ZnodeCache) -> Option<Plan> {
    let epoch =
        |id: i32| cache.child_nodes(BROKER_IDS).find(|(name, _)| name.parse() == Ok(id)).map(|(_, node)| node.1.czxid);
    let removed = controller.image().brokers().values().find(|broker| epoch(broker.id) != Some(broker.epoch))?;
    Plan::from_records(Reason::SessionExpired, controller.on_broker_failure(removed.id))
}

fn broker_startup(controller: &Controller, cache: &ZnodeCache) -> Option<Plan> {
    let new = |(name, (data, stat)): (&str, &super::znode_cache::Node)| {
        let id = name.parse().ok().filter(|id| controller.image().broker(*id).is_none())?;
        Some(BrokerNode::from_json(data)?.registration(id, stat.czxid))
    };
    let broker = cache.child_nodes(BROKER_IDS).find_map(new)?;
    Plan::from_records(Reason::Broker, controller.on_broker_startup(broker))
}

/// Whether all of a topic's replicas are online, and none is being reassigned (`TopicDeletionManager`).
fn is_deletable(image: &MetadataImage, topic: &TopicImage) -> bool {
    let is_online =
        |state: &PartitionState| state.replicas.iter().all(|id| image.is_active(*id)) && !state.is_reassigning();
    topic.partitions.values().all(is_online)
}

/// Deletes the znodes of a topic whose replicas are gone. Until then, a new controller finds the topic and repeats its deletion.
/// `has_answered` says whether a broker has answered all of the controller's requests.
pub(super) fn deletion(
    controller: &Controller,
    cache: &ZnodeCache,
    announced: &OrderedSet<Uuid>,
    has_answered: impl Fn(i32) -> bool,
) -> Option<Plan> {
    let image = controller.image();
    let topic = cache.names(DELETED_TOPICS).filter_map(|name| image.topic(name)).find(|topic| {
        let mut replicas = topic.partitions.values().flat_map(|state| &state.replicas);
        announced.contains(&topic.id) && is_deletable(image, topic) && replicas.all(|id| has_answered(*id))
    })?;
    Plan::from_records(Reason::Client, vec![MetadataRecord::RemoveTopic { topic_id: topic.id }])
}

/// Deletes the remaining znodes of a marked topic that is not in the image, and so has no replicas.
fn leftover_deletion(controller: &Controller, cache: &ZnodeCache) -> Option<Plan> {
    let name = cache.names(DELETED_TOPICS).find(|name| controller.image().topic(name).is_none())?;
    let assignment = Some(topic_path(name)).filter(|path| cache.node(path).is_some());
    let paths = assignment.into_iter().chain([format!("/config/topics/{name}"), format!("{DELETED_TOPICS}/{name}")]);
    let writes = paths.map(|path| Write::Delete { path }).collect();
    Some(Plan { reason: Reason::Client, records: Vec::new(), writes })
}

/// Finds a topic that is marked for deletion, and is not in `announced`. Clients see it as deleted immediately, but it
/// remains in ZooKeeper until its reassignments have finished and every broker has deleted its replicas.
pub(super) fn next_pending_deletion(
    controller: &Controller,
    cache: &ZnodeCache,
    announced: &OrderedSet<Uuid>,
) -> Option<Uuid> {
    let known = cache.names(DELETED_TOPICS).filter_map(|name| controller.image().topic(name));
    known.map(|topic| topic.id).find(|id| !announced.contains(id))
}

pub(super) fn is_marked_for_deletion(cache: &ZnodeCache, topic: &str) -> bool {
    cache.names(DELETED_TOPICS).any(|name| name == topic)
}

/// Elects leaders for partitions that have none, unless their topic is marked for deletion.
fn elections(controller: &Controller, cache: &ZnodeCache) -> Vec<MetadataRecord> {
    let mut records = controller.elect_missing();
    records.retain(|record| {
        let MetadataRecord::PartitionChange(change) = record else { return true };
        !controller.image().topic_by_id(change.topic_id).is_some_and(|topic| is_marked_for_deletion(cache, &topic.name))
    });
    records
}

/// Takes partitions offline while their topic's deletion is pending, except those being reassigned. Each loses its leader, and
/// its ISR keeps only the last member.
pub(super) fn take_offline(controller: &Controller, cache: &ZnodeCache, pending: &OrderedSet<Uuid>) -> Option<Plan> {
    let topics = pending.iter().filter_map(|id| controller.image().topic_by_id(*id));
    let mut records = Vec::new();
    let is_waiting =
        |topic: &TopicImage| is_marked_for_deletion(cache, &topic.name) && !is_deletable(controller.image(), topic);
    for topic in topics.filter(|topic| is_waiting(topic)) {
        for (index, state) in topic.partitions.iter().filter(|(_, state)| state.has_leader() && !state.is_reassigning())
        {
            let isr = state.isr.last().map(|last| vec![*last]);
            let change = PartitionChange { isr, leader: NO_LEADER, ..PartitionChange::new(topic.id, *index) };
            records.push(MetadataRecord::PartitionChange(change));
        }
    }
    Plan::from_records(Reason::Client, records)
}

/// Creates a topic or partitions that have been written to ZooKeeper.
fn topic_creation(controller: &Controller, cache: &ZnodeCache, new_id: impl FnOnce() -> Uuid) -> Option<Plan> {
    for (name, (data, stat)) in cache.child_nodes(TOPICS).filter(|(name, _)| !is_marked_for_deletion(cache, name)) {
        let Some(node) = TopicNode::from_json(data) else { continue };
        let Some(id) = node.id else {
            let data = TopicNode { id: Some(new_id()), ..node }.to_json();
            let writes = vec![Write::Set { path: topic_path(name), data, version: stat.version }];
            return Some(Plan { reason: Reason::Housekeeping, records: Vec::new(), writes });
        };
        let plan = Plan::from_records(Reason::Client, controller.partitions_written(name, id, &node.partitions));
        if plan.is_some() {
            return plan;
        }
    }
    None
}

/// Runs a preferred leader election that a tool requested (`processZkPreferredReplicaLeaderElection`).
fn election(controller: &Controller, cache: &ZnodeCache) -> Option<Plan> {
    let (data, _) = cache.node(PREFERRED_ELECTION)?;
    let requested = named_partitions(data).into_iter().map(|(topic, partition, _)| {
        TopicPartitions::default().with_topic(topic_name(&topic)).with_partitions(vec![partition])
    });
    let request = ElectLeadersRequest::default().with_topic_partitions(Some(requested.collect()));
    let records = controller.elect_leaders(&request).map(|result| result.records).unwrap_or_default();
    let writes = vec![Write::Delete { path: PREFERRED_ELECTION.to_owned() }];
    Some(Plan { reason: Reason::Client, records, writes })
}

/// Runs a reassignment that a tool requested (`processZkPartitionReassignment`). Its znode remains until all partitions
/// have moved.
fn reassignment(controller: &Controller, cache: &ZnodeCache) -> Option<Plan> {
    let (data, _) = cache.node(REASSIGNMENT)?;
    let requested = named_partitions(data);
    let mut is_done = true;
    let mut request = AlterPartitionReassignmentsRequest::default().with_allow_replication_factor_change(true);
    for (topic, partition, replicas) in requested {
        let Some(state) = controller.image().partition(&topic, partition) else { continue };
        is_done &= !state.is_reassigning();
        if target_replicas(state) != replicas {
            request.topics.push(reassignable(&topic, partition, replicas));
        }
    }
    let records = controller.add_reassignment_epoch_bumps(controller.alter_reassignments(&request).records);
    let writes = vec![Write::Delete { path: REASSIGNMENT.to_owned() }];
    match records.is_empty() {
        true => is_done.then_some(Plan { reason: Reason::Client, records, writes }),
        false => Plan::from_records(Reason::Client, records),
    }
}

/// Bumps the leader epoch of the partitions that are being reassigned (`maybeResumeReassignments`). The previous controller may
/// have written only their assignment, and brokers ignore a change that has no new epoch.
pub(super) fn resume_reassignments(image: &MetadataImage) -> Option<Plan> {
    let mut records = Vec::new();
    for topic in image.topics() {
        for (index, state) in topic.partitions.iter().filter(|(_, state)| state.is_reassigning()) {
            let change = PartitionChange { leader: state.leader, ..PartitionChange::new(topic.id, *index) };
            records.push(MetadataRecord::PartitionChange(change));
        }
    }
    Plan::from_records(Reason::Housekeeping, records)
}

/// Completes the reassignments whose new replicas are all in sync. The ISR change that would complete them has been handled by
/// an earlier controller.
fn interrupted_reassignments(controller: &Controller) -> Option<Plan> {
    let is_complete = |state: &PartitionState| {
        state.is_reassigning()
            && state.adding.iter().all(|id| state.isr.contains(id))
            && state.isr.iter().any(|id| !state.removing.contains(id))
    };
    let mut request = AlterPartitionReassignmentsRequest::default().with_allow_replication_factor_change(true);
    for topic in controller.image().topics() {
        let complete = topic.partitions.iter().filter(|(_, state)| is_complete(state));
        request.topics.extend(complete.map(|(index, state)| reassignable(&topic.name, *index, target_replicas(state))));
    }
    let records = controller.add_reassignment_epoch_bumps(controller.alter_reassignments(&request).records);
    Plan::from_records(Reason::Housekeeping, records)
}

/// A partition's replicas after its reassignment, if it has one.
fn target_replicas(state: &PartitionState) -> Vec<i32> {
    state.replicas.iter().copied().filter(|id| !state.removing.contains(id)).collect()
}

fn reassignable(topic: &str, index: i32, replicas: Vec<i32>) -> ReassignableTopic {
    let replicas = Some(replicas.into_iter().map(BrokerId).collect());
    let partition = ReassignablePartition::default().with_partition_index(index).with_replicas(replicas);
    ReassignableTopic::default().with_name(topic_name(topic)).with_partitions(vec![partition])
}

/// Generates a topic id from random bytes.
pub(super) fn topic_id(generate: impl FnMut() -> [u8; 16]) -> Uuid {
    ottla_wire::java::random_uuid(generate)
}
