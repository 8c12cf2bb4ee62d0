//! Explains out-of-sync replicas, leaderless partitions, nodes that are down and a lost controller quorum. The causes
//! are the latest matching controller decisions and the faults that are still active.

use super::{chain::Chain, verdict::Verdict};
use crate::{machines::NodeKind, messages::msg, observers::activity::PartitionKey};
use ottla_view::{Diagnosis, NodeState, PartitionChange};
use ottla_world::Time;

impl Chain<'_> {
    /// Adds the decision that removed a replica from the ISR.
    pub(super) fn add_isr_shrink(&mut self, topic_partition: &PartitionKey, broker: i32) {
        self.partition = Some(topic_partition.clone());
        let is_removal =
            |change: &PartitionChange| change.isr_before.contains(&broker) && !change.isr.contains(&broker);
        if let Some(line) = self.log.last_decision(topic_partition, u64::MAX, is_removal) {
            self.add_event(line);
        }
    }

    /// Explains a leaderless partition: the last leader is gone, and the other replicas had already left the ISR.
    pub(super) fn explain_leaderless_at(&mut self, topic_partition: &PartitionKey, at: Time) -> Option<Verdict> {
        self.partition = Some(topic_partition.clone());
        let leader_loss = self.log.last_decision(topic_partition, at.as_micros(), |change| change.leader.is_none())?;
        self.add_event(leader_loss);
        self.suggestion = self.suggest_more_replicas(topic_partition);
        self.add_missing_replicas(topic_partition);
        let replicas = self.lab.metadata()?.partition(&topic_partition.0, topic_partition.1)?.replicas.len();
        let verdict = Verdict::new(Diagnosis::Leaderless);
        Some(if replicas == 1 { verdict.detail(msg!(cause_only_replica)) } else { verdict })
    }

    /// Adds why each replica of a partition that is out of sync left the ISR.
    pub(super) fn add_missing_replicas(&mut self, topic_partition: &PartitionKey) {
        let image = self.lab.metadata();
        let Some(state) = image.as_ref().and_then(|image| image.partition(&topic_partition.0, topic_partition.1))
        else {
            return;
        };
        for broker in state.replicas.iter().filter(|id| !state.isr.contains(id)) {
            self.add_isr_shrink(topic_partition, *broker);
        }
    }

    /// Adds why a node is down. For a controller of a quorum that has lost its majority, it adds all missing controllers.
    pub(super) fn add_node_faults(&mut self, node: i32) {
        let cluster = self.lab.cluster();
        if cluster.ids(NodeKind::Controller).any(|id| id == node) && !self.has_majority() {
            self.add_quorum_faults();
        } else if let Some(line) = self.log.unreachable_cause(node, node, self.now_us(), self.now_us()) {
            self.add_event(line);
        }
    }

    /// Whether a majority of the controllers or ZooKeeper servers is running.
    fn has_majority(&self) -> bool {
        let cluster = self.lab.cluster();
        let ids = || cluster.ids(NodeKind::Controller).chain(cluster.ids(NodeKind::ZooKeeper));
        ids().filter(|id| cluster.state(self.lab.world(), *id) == NodeState::Running).count() > ids().count() / 2
    }

    /// Adds why a quorum is lost: too few controllers are running or can reach each other.
    pub(super) fn add_quorum_faults(&mut self) {
        let cluster = self.lab.cluster();
        let ids: Vec<i32> = cluster.ids(NodeKind::Controller).chain(cluster.ids(NodeKind::ZooKeeper)).collect();
        let has_majority = self.has_majority();
        let now_us = self.now_us();
        for id in &ids {
            // If a majority is running, the cause must be the links between them.
            let others = ids.iter().filter(|other| if has_majority { *other != id } else { *other == id });
            for line in
                others.filter_map(|other| self.log.unreachable_cause(*id, *other, now_us, now_us)).collect::<Vec<_>>()
            {
                self.add_event(line);
            }
        }
    }
}
