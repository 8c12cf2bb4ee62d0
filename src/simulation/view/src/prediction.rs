//! Evaluates a prediction question against a view of the lab.
//!
//! The engine uses this to look ahead and the page to detect the outcome, so the two always agree.

use crate::{
    BrokerCard, ControllerCard, GroupRow, LabView, NodeState, PartitionRow, PredictionKind, Question, ReplicaStrip,
    TopicRow,
};

/// Access to a view of the lab, independent of how its lists are stored.
pub trait ClusterState {
    /// See [`LabView::brokers`].
    fn brokers(&self) -> impl Iterator<Item = &BrokerCard>;
    /// See [`LabView::controllers`].
    fn controllers(&self) -> impl Iterator<Item = &ControllerCard>;
    /// See [`LabView::groups`].
    fn groups(&self) -> impl Iterator<Item = &GroupRow>;
    /// See [`LabView::topics`].
    fn topics(&self) -> &[TopicRow];

    /// The leader replica of a partition.
    fn led(&self, topic: &str, row: &PartitionRow) -> Option<&ReplicaStrip> {
        let leader = self.brokers().find(|broker| Some(broker.id) == row.leader)?;
        leader.replicas.iter().find(|strip| strip.topic == topic && strip.partition == row.partition)
    }
}

impl ClusterState for LabView {
    fn brokers(&self) -> impl Iterator<Item = &BrokerCard> {
        self.brokers.iter()
    }

    fn controllers(&self) -> impl Iterator<Item = &ControllerCard> {
        self.controllers.iter()
    }

    fn groups(&self) -> impl Iterator<Item = &GroupRow> {
        self.groups.iter()
    }

    fn topics(&self) -> &[TopicRow] {
        &self.topics
    }
}

impl Question {
    /// The partition that the question is about.
    pub fn row<'s>(&self, seen: &'s impl ClusterState) -> Option<&'s PartitionRow> {
        let topic = seen.topics().iter().find(|topic| topic.name == self.topic)?;
        topic.partitions.iter().find(|row| row.partition == self.partition)
    }

    /// The current value of what the question asks about; `None` if there is none, such as no leader.
    pub fn value(&self, seen: &impl ClusterState) -> Option<i64> {
        match self.asks {
            PredictionKind::Controller => {
                let mut leads = seen.controllers().filter(|card| card.role == "Leader");
                leads.find(|card| card.state == NodeState::Running).map(|card| card.id.into())
            }
            PredictionKind::Leader => self.row(seen)?.leader.map(i64::from),
            PredictionKind::Readable => seen.led(&self.topic, self.row(seen)?).map(|strip| strip.high_watermark),
            PredictionKind::Again => {
                let last = self.reader.as_ref()?;
                let group = seen.groups().find(|group| group.id == last.group)?;
                let mut next = group.holds.iter().filter(|hold| hold.from_us > last.since_us);
                next.find_map(|hold| {
                    hold.began.filter(|_| hold.topic == self.topic && hold.partition == self.partition)
                })
            }
        }
    }
}
