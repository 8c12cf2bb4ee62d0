//! Explains out-of-sync replicas, leaderless partitions, nodes that are down and a lost controller quorum. Only
//! conditions that still hold are reported.

use super::chain::Chain;
use crate::{NodeKind, activity::Place, protocol::NodeState, views};

impl Chain<'_> {
    pub(super) fn out_of_sync(&mut self, place: &Place, broker: i32) -> Option<()> {
        self.about = Some(place.clone());
        let out = self
            .past
            .decided(place, u64::MAX, |change| change.isr_before.contains(&broker) && !change.isr.contains(&broker))?;
        self.add_event(out);
        Some(())
    }

    /// Explains a leaderless partition: the last leader is gone, and the other replicas had already left the ISR.
    pub(super) fn leaderless(&mut self, place: &Place) -> Option<()> {
        self.about = Some(place.clone());
        let left = self.past.decided(place, u64::MAX, |change| change.leader.is_none())?;
        self.add_event(left);
        self.instead = self.suggest_more_replicas(place);
        self.missing(place);
        Some(())
    }

    /// Explains each out-of-sync replica of a partition.
    pub(super) fn missing(&mut self, place: &Place) {
        let image = views::metadata(self.lab);
        let Some(state) = image.as_ref().and_then(|image| image.partition(&place.0, place.1)) else { return };
        for broker in state.replicas.iter().filter(|id| !state.isr.contains(id)) {
            _ = self.out_of_sync(place, *broker);
        }
    }

    /// Explains a node that is down. For a controller of a quorum that has lost its majority, all missing controllers
    /// are explained.
    pub(super) fn down(&mut self, node: i32) -> Option<()> {
        let cluster = &self.lab.cluster;
        if cluster.ids(NodeKind::Controller).any(|id| id == node) && !self.is_majority() {
            return self.undecided();
        }
        let line = self.past.silence(node, node, self.now_us(), self.now_us())?;
        self.add_event(line);
        Some(())
    }

    /// Whether a majority of the controllers or ZooKeeper servers is running.
    fn is_majority(&self) -> bool {
        let cluster = &self.lab.cluster;
        let ids = || cluster.ids(NodeKind::Controller).chain(cluster.ids(NodeKind::ZooKeeper));
        ids().filter(|id| cluster.state(&self.lab.world, *id) == NodeState::Running).count() > ids().count() / 2
    }

    /// Explains a lost quorum: too few controllers are running or can reach each other.
    pub(super) fn undecided(&mut self) -> Option<()> {
        let cluster = &self.lab.cluster;
        let ids: Vec<i32> = cluster.ids(NodeKind::Controller).chain(cluster.ids(NodeKind::ZooKeeper)).collect();
        let is_majority = self.is_majority();
        let now_us = self.now_us();
        for id in &ids {
            // If a majority is running, the cause must be the links between them.
            let others = ids.iter().filter(|other| if is_majority { *other != id } else { *other == id });
            for line in others.filter_map(|other| self.past.silence(*id, *other, now_us, now_us)).collect::<Vec<_>>() {
                self.add_event(line);
            }
        }
        Some(())
    }
}
