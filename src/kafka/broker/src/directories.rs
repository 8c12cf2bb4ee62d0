//! Reports the log directory of this broker's replicas to the controller (`AssignmentsManager`, KIP-858).
//!
//! At most one request is in flight.

use crate::{controller_channel::Purpose, node::Broker, replica::Scope};
use ottla_collections::OrderedMap;
use ottla_wire::messages::assign_replicas_to_dirs_request::{DirectoryData, PartitionData, TopicData};
use ottla_wire::{BrokerId, RequestKind, Uuid, messages::AssignReplicasToDirsRequest};
use ottla_world::Time;

/// The request timeout in milliseconds (`request.timeout.ms`).
const TIMEOUT_MS: u64 = 60_000;

impl Broker {
    /// Sends AssignReplicasToDirs for replicas whose directory ID in the metadata is wrong, as it is after a disk replacement.
    pub(crate) fn report_directories(&mut self, now: Time, scope: &Scope) {
        let were_right = std::mem::take(&mut self.replicas.are_directories_right);
        if self.lifecycle.epoch < 0 || self.controller_client.has(&Purpose::Directories) {
            return;
        }
        let (me, directory_id) = (self.config.node_id, self.lifecycle.directory_id());
        let mut misassigned: OrderedMap<Uuid, Vec<PartitionData>> = OrderedMap::new();
        for ((topic, index), partition) in self.replicas.within(if were_right { scope } else { &Scope::All }) {
            if partition.state.directory(me).is_some_and(|directory| directory != directory_id) {
                misassigned.entry(*topic).or_default().push(PartitionData::default().with_partition_index(*index));
            }
        }
        if misassigned.is_empty() {
            self.replicas.are_directories_right = true;
            return;
        }
        let topic = |(id, list)| TopicData::default().with_topic_id(id).with_partitions(list);
        let directory =
            DirectoryData::default().with_id(directory_id).with_topics(misassigned.into_iter().map(topic).collect());
        let request = AssignReplicasToDirsRequest::default()
            .with_broker_id(BrokerId(me))
            .with_broker_epoch(self.lifecycle.epoch)
            .with_directories(vec![directory]);
        self.controller_client.call(
            now,
            Purpose::Directories,
            0,
            RequestKind::AssignReplicasToDirs(request),
            TIMEOUT_MS,
        );
    }
}
