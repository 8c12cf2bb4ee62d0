//! Assignment of replicas to log directories, and directory failures (KIP-858; `handleAssignReplicasToDirs`,
//! `handleDirectoriesOffline`).
//!
//! A replica in an offline directory is removed from the ISR and cannot be the leader.

use super::active::Controller;
use super::isr_updates::BrokerChange;
use super::result::{ApiError, ControllerResult};
use crate::image::PartitionState;
use crate::record::{BrokerRegistrationChange, MetadataRecord};
use ottla_wire::messages::assign_replicas_to_dirs_response as response;
use ottla_wire::messages::{AssignReplicasToDirsRequest, AssignReplicasToDirsResponse};
use ottla_wire::{ErrorCode, Uuid};

/// The reserved ID for a replica that has no directory yet. Kafka's `DirectoryId` also reserves IDs for lost and migrating
/// replicas, but numbers the three differently. A broker has one log directory here, so it never reports them.
const UNASSIGNED: Uuid = Uuid::nil();
const LOST: Uuid = Uuid::from_u128(1);
const MIGRATING: Uuid = Uuid::from_u128(2);

impl Controller {
    /// Whether a replica can be the leader: its broker is active and its directory is online (`LeaderAcceptor`).
    pub(super) fn is_acceptable_leader(&self, partition: &PartitionState, id: i32) -> bool {
        self.image.is_active(id) && self.has_online_dir(partition, id)
    }

    /// Whether the replica's log directory is online (`BrokerRegistration.hasOnlineDir`).
    pub(super) fn has_online_dir(&self, partition: &PartitionState, id: i32) -> bool {
        let directory = partition.directory(id);
        match directory {
            None | Some(UNASSIGNED | MIGRATING) => true,
            Some(LOST) => false,
            Some(directory) => {
                self.image.broker(id).is_none_or(|b| b.log_dirs.is_empty() || b.log_dirs.contains(&directory))
            }
        }
    }

    /// Handles the failed directories that a broker reports, ignoring those already offline.
    pub(super) fn handle_directories_offline(&self, id: i32, offline: &[Uuid], records: &mut Vec<MetadataRecord>) {
        let Some(broker) = self.image.broker(id) else { return };
        let failed_dirs: Vec<Uuid> = broker.log_dirs.iter().copied().filter(|dir| offline.contains(dir)).collect();
        if failed_dirs.is_empty() {
            return;
        }
        let broker_change = BrokerChange { remove: Some(id), ..BrokerChange::default() };
        let is_affected = |p: &PartitionState| p.directory(id).is_some_and(|dir| failed_dirs.contains(&dir));
        self.leader_and_isr_updates(records, broker_change, |p| {
            is_affected(p) && (p.isr.contains(&id) || p.leader == id)
        });
        let online_dirs = broker.log_dirs.iter().copied().filter(|dir| !failed_dirs.contains(dir)).collect();
        records.push(MetadataRecord::BrokerRegistrationChange(BrokerRegistrationChange {
            broker_id: id,
            broker_epoch: broker.epoch,
            fenced: 0,
            in_controlled_shutdown: 0,
            log_dirs: online_dirs,
            cordoned_log_dirs: None,
        }));
    }

    /// Handles AssignReplicasToDirs, in which a broker reports the log directory of each replica.
    ///
    /// # Errors
    /// Returns `STALE_BROKER_EPOCH` if the broker epoch does not match the broker's registration.
    pub fn assign_replicas_to_dirs(
        &self,
        request: &AssignReplicasToDirsRequest,
    ) -> Result<ControllerResult<AssignReplicasToDirsResponse>, ApiError> {
        let broker = request.broker_id.0;
        self.check_broker_epoch(broker, request.broker_epoch)?;
        let mut records = Vec::new();
        let mut directories = Vec::new();
        for directory in &request.directories {
            let mut topics = Vec::new();
            for topic in &directory.topics {
                let assign = |partition: i32| {
                    let outcome = self.assign(broker, directory.id, (topic.topic_id, partition), &mut records);
                    response::PartitionData::default()
                        .with_partition_index(partition)
                        .with_error_code(outcome.err().map_or(0, |code| code.code()))
                };
                let partitions = topic.partitions.iter().map(|p| p.partition_index).map(assign).collect();
                topics.push(response::TopicData::default().with_topic_id(topic.topic_id).with_partitions(partitions));
            }
            directories.push(response::DirectoryData::default().with_id(directory.id).with_topics(topics));
        }
        Ok(ControllerResult::new(records, AssignReplicasToDirsResponse::default().with_directories(directories)))
    }

    fn assign(
        &self,
        broker: i32,
        directory: Uuid,
        (topic_id, index): (Uuid, i32),
        records: &mut Vec<MetadataRecord>,
    ) -> Result<(), ErrorCode> {
        let topic = self.image.topic_by_id(topic_id).ok_or(ErrorCode::UnknownTopicId)?;
        let partition = topic.partitions.get(&index).ok_or(ErrorCode::UnknownTopicOrPartition)?;
        let replica_index =
            partition.replicas.iter().position(|id| *id == broker).ok_or(ErrorCode::NotLeaderOrFollower)?;
        let mut directories = partition.directories.clone();
        directories.resize(partition.replicas.len(), UNASSIGNED);
        directories[replica_index] = directory;
        let online = self.image.broker(broker).is_some_and(|registration| registration.log_dirs.contains(&directory));
        let is_retained = |id: &i32| online || *id != broker;
        let change = self
            .change(topic, index, partition)
            .directories(directories)
            .target_isr(partition.isr.iter().copied().filter(is_retained).collect())
            .build(|id| is_retained(&id) && self.is_acceptable_leader(partition, id));
        records.extend(change.map(MetadataRecord::PartitionChange));
        Ok(())
    }
}
