//! The last picture with what scenes ask of it. Serves every scene; invariant: reading only.

use crate::{
    model::marks::is_reader,
    state::{action::Action, picture::Picture},
};
use ottla_prose::{Mark, Place, Scene};
use ottla_view::{
    BrokerCard, ClientCard, EndedClient, EventLine, GroupRow, LedgerEntryKind, NodeState, PartitionRow, ReplicaStrip,
    TopicRow,
};
use std::{collections::BTreeMap, ops::Range};
use yew::Callback;

/// A picture, a scene, and the room for it.
#[derive(Clone, Copy)]
pub struct Scenery<'a> {
    /// The last picture.
    pub picture: &'a Picture,
    /// What is told of the past, oldest first.
    pub events: &'a [EventLine],
    /// What is shown of it.
    pub scene: &'a Scene,
    /// Where clicks go.
    pub act: &'a Callback<Action>,
    /// The stage's width, in CSS pixels.
    pub width: f64,
    /// The page has one column: names stand above or are left out.
    pub is_narrow: bool,
    /// Places that are covered until a question has its answer.
    pub hidden: &'a [Place],
    /// Places that the open step mentions.
    pub mentioned: &'a [Place],
    /// No lesson has chosen a scene.
    pub is_overview: bool,
    /// The lane that was opened among many.
    pub open: Option<&'a str>,
}

impl<'a> Scenery<'a> {
    /// The topics on stage, in the scene's order. Kafka's own are not among them.
    pub fn topics(&self) -> Vec<&'a TopicRow> {
        let all = || self.picture.topics.iter().filter(|topic| !topic.internal);
        if self.scene.topics.is_empty() {
            return all().collect();
        }
        self.scene.topics.iter().filter_map(|name| all().find(|topic| topic.name == *name)).collect()
    }

    /// The same for one of several topics that may stand side by side.
    pub fn beside(self, topics: usize) -> Scenery<'a> {
        const LEAST: f64 = 400.0;
        const GAP: f64 = 20.0;
        let columns = ((self.width - 48.0 + GAP) / (LEAST + GAP)).floor().clamp(1.0, topics.max(1) as f64);
        // What stands beside the stage's edge is taken off once more by whoever counts records.
        Scenery { width: (self.width + (columns - 1.0) * 28.0) / columns, ..self }
    }

    /// A broker.
    pub fn broker(&self, id: i32) -> Option<&'a BrokerCard> {
        self.picture.brokers.iter().find(|broker| broker.id == id).map(|broker| &**broker)
    }

    /// How a broker is.
    pub fn state(&self, id: i32) -> NodeState {
        self.broker(id).map_or(NodeState::Down, |broker| broker.state)
    }

    /// The copy of a partition on a broker.
    pub fn copy(&self, id: i32, topic: &str, partition: i32) -> Option<&'a ReplicaStrip> {
        self.broker(id)?.replicas.iter().find(|strip| strip.topic == topic && strip.partition == partition)
    }

    /// A partition as its leader has it.
    pub fn leader(&self, topic: &str, row: &PartitionRow) -> Option<&'a ReplicaStrip> {
        self.copy(row.leader?, topic, row.partition)
    }

    /// Whether two nodes can't hear each other.
    pub fn is_cut(&self, one: i32, other: i32) -> bool {
        self.picture.links.iter().any(|link| link.cut && [(one, other), (other, one)].contains(&(link.from, link.to)))
    }

    /// The programs that write to a topic.
    pub fn writers(&self, topic: &str) -> Vec<&'a ClientCard> {
        let writes = |client: &&ClientCard| {
            client.writes.iter().any(|name| name == topic) || written(client).any(|name| name == topic)
        };
        self.clients().filter(writes).collect()
    }

    /// The programs that ended because they were refused to write to a topic, until another one runs in their terminal.
    pub fn refused(&self, topic: &str) -> impl Iterator<Item = &'a EndedClient> {
        let is_taken = |terminal| self.clients().any(|client| client.terminal == terminal);
        let ended = self.picture.ended.iter().filter(|ended| ended.refused.is_some() && ended.terminal.is_some());
        let of = ended.filter(|ended| ended.wrote.iter().any(|name| name == topic) && !is_taken(ended.terminal));
        // Of several that ended in one terminal the last one counts.
        let last: BTreeMap<Option<u32>, &EndedClient> = of.map(|ended| (ended.terminal, ended)).collect();
        last.into_values()
    }

    /// The programs that read a topic.
    pub fn readers(&self, topic: &str) -> Vec<&'a ClientCard> {
        let reads = |client: &&ClientCard| {
            client.reads.iter().any(|name| name == topic) || client.positions.iter().any(|row| row.topic == topic)
        };
        self.clients().filter(|client| is_reader(client)).filter(reads).collect()
    }

    /// All programs.
    pub fn clients(&self) -> impl Iterator<Item = &'a ClientCard> + use<'a> {
        self.picture.clients.iter().map(|client| &**client)
    }

    /// The groups on stage.
    pub fn groups(&self) -> impl Iterator<Item = &'a GroupRow> + use<'a> {
        let wanted = &self.scene.groups;
        self.picture
            .groups
            .iter()
            .map(|group| &**group)
            .filter(move |group| wanted.is_empty() || wanted.contains(&group.id))
    }

    /// Whether something is marked besides.
    pub fn marks(&self, mark: Mark) -> bool {
        self.scene.marks.contains(&mark)
    }

    /// The offsets of a partition whose records were acknowledged and then lost.
    pub fn lost(&self, topic: &str, partition: i32) -> impl Iterator<Item = Range<i64>> {
        let entries = self.picture.ledger.entries.iter().filter(|entry| entry.kind == LedgerEntryKind::Lost);
        let here = entries.filter(move |entry| entry.topic == topic && entry.partition == partition);
        here.map(|entry| entry.first_offset..entry.first_offset + i64::try_from(entry.records).unwrap_or(0))
    }

    /// The number of lost records to show for a partition. A lesson's scene reveals losses in its own way.
    pub fn lost_count(&self, topic: &str, partition: i32) -> u64 {
        let mut rows = self.picture.ledger.partitions.iter().filter(|_| self.is_overview);
        rows.find(|row| row.topic == topic && row.partition == partition).map_or(0, |row| row.lost)
    }

    /// Whether the open step mentions the record at an offset of a partition, such as `orders-0`.
    pub fn mentions(&self, partition: &str, offset: i64) -> bool {
        self.mentioned.iter().any(|place| place.as_str() == format!("record:{partition}@{offset}"))
    }

    /// Whether a place is covered.
    pub fn hides(&self, place: &str) -> bool {
        self.hidden.iter().any(|hidden| hidden.as_str() == place)
    }
}

/// The topics of the partitions that a producer holds records for.
fn written(client: &ClientCard) -> impl Iterator<Item = &str> {
    let rows = client.producer.iter().flat_map(|producer| &producer.partitions);
    rows.filter_map(|row| row.partition.rsplit_once('-').map(|(topic, _)| topic))
}
