//! The topics and stores of each sub-topology.

use ottla_view::streams::{StreamsTopic, SubtopologyRow};

use super::{Graph, NodeId, Operator};
use crate::state::{StoreKind, StoreSpec};

/// The default of `windowstore.changelog.additional.retention.ms`.
const ADDITIONAL_RETENTION_MS: i64 = 86_400_000;

/// A connected part of a topology. It has one task for each partition of its input topics.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Subtopology {
    /// The first number of its tasks' ids.
    pub id: u32,
    /// Whether it fills a global store.
    pub is_global: bool,
    /// The topics that it consumes, except repartition topics.
    pub source_topics: Vec<String>,
    /// The repartition topics that it consumes.
    pub repartition_source_topics: Vec<InternalTopic>,
    /// The topics that it produces to, except internal topics.
    pub sink_topics: Vec<String>,
    /// The repartition topics that it produces to.
    pub repartition_sink_topics: Vec<String>,
    /// The changelog topics of its stores.
    pub changelog_topics: Vec<InternalTopic>,
    /// Groups of input topics that need the same number of partitions.
    pub copartition_groups: Vec<Vec<String>>,
    /// Its stores.
    pub stores: Vec<StoreInfo>,
}

/// A repartition or changelog topic.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InternalTopic {
    /// Its name.
    pub name: String,
    /// Its number of partitions, if the application sets one.
    pub partitions: Option<i32>,
    /// The configuration that Streams creates it with, sorted by name.
    pub configs: Vec<(String, String)>,
}

/// A state store.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoreInfo {
    /// Its name.
    pub name: String,
    /// The topic that it is restored from.
    pub changelog: String,
    /// Whether it is saved in `state.dir`. A suppression buffer is not.
    pub is_persistent: bool,
}

impl InternalTopic {
    fn new(name: &str, cleanup_policy: &str, retention_ms: Option<i64>) -> Self {
        let mut configs = vec![
            ("cleanup.policy".to_owned(), cleanup_policy.to_owned()),
            ("message.timestamp.type".to_owned(), "CreateTime".to_owned()),
        ];
        configs.extend(retention_ms.map(|ms| ("retention.ms".to_owned(), ms.to_string())));
        Self { name: name.to_owned(), partitions: None, configs }
    }

    fn repartition(name: &str, partitions: Option<i32>) -> Self {
        let mut topic = Self { partitions, ..Self::new(name, "delete", Some(-1)) };
        topic.configs.push(("segment.bytes".to_owned(), "52428800".to_owned()));
        topic
    }

    fn changelog(store: &StoreSpec) -> Option<Self> {
        let cleanup_policy = match store.kind {
            StoreKind::Global => return None,
            StoreKind::KeyValue | StoreKind::NonJoined | StoreKind::Suppression => "compact",
            StoreKind::Window(_) | StoreKind::Session(_) => "compact,delete",
            StoreKind::JoinWindow(_) => "delete",
        };
        let retention_ms = store.kind.retention_ms().map(|ms| ms.saturating_add(ADDITIONAL_RETENTION_MS));
        Some(Self::new(&store.changelog, cleanup_policy, retention_ms))
    }
}

impl Subtopology {
    pub(super) fn new(graph: &Graph, id: u32) -> Self {
        let mut this = Self { id, ..Self::default() };
        for (_, node) in graph.nodes_of(id) {
            let Some(endpoint) = node.operator.endpoint() else { continue };
            let topic = &*endpoint.full_topic;
            match (&node.operator, endpoint.is_internal) {
                (Operator::Source(_), true) => {
                    this.repartition_source_topics.push(InternalTopic::repartition(topic, endpoint.partitions));
                }
                (Operator::Source(_), false) => push_unique(&mut this.source_topics, topic),
                (_, true) => push_unique(&mut this.repartition_sink_topics, topic),
                (_, false) => push_unique(&mut this.sink_topics, topic),
            }
        }
        for (_, store) in graph.stores_of(id) {
            this.is_global |= store.kind == StoreKind::Global;
            this.changelog_topics.extend(InternalTopic::changelog(store));
            let is_persistent = store.kind != StoreKind::Suppression;
            this.stores.push(StoreInfo {
                name: store.name.clone(),
                changelog: store.changelog.to_string(),
                is_persistent,
            });
        }
        let topic = |node: &NodeId| Some(graph.nodes[*node].operator.endpoint()?.full_topic.to_string());
        this.copartition_groups = (graph.copartition_groups.iter())
            .filter(|group| group.iter().any(|node| graph.nodes[*node].subtopology == id))
            .map(|group| group.iter().filter_map(topic).collect())
            .collect();
        this
    }

    /// All topics that it consumes.
    pub fn input_topics(&self) -> impl Iterator<Item = &str> {
        let internal = self.repartition_source_topics.iter().map(|topic| &topic.name);
        self.source_topics.iter().chain(internal).map(String::as_str)
    }

    pub(super) fn row(&self, graph: &Graph) -> SubtopologyRow {
        let external = |name: &String| StreamsTopic { name: name.clone(), is_internal: false };
        let internal = |name: &String| StreamsTopic { name: name.clone(), is_internal: true };
        let repartitioned = self.repartition_source_topics.iter().map(|topic| internal(&topic.name));
        let mut operators = Vec::new();
        for method in graph.nodes_of(self.id).filter_map(|(_, node)| node.method) {
            push_unique(&mut operators, method);
        }
        SubtopologyRow {
            id: self.id,
            is_global: self.is_global,
            operators,
            sources: self.source_topics.iter().map(external).chain(repartitioned).collect(),
            sinks: self
                .sink_topics
                .iter()
                .map(external)
                .chain(self.repartition_sink_topics.iter().map(internal))
                .collect(),
            changelogs: self.changelog_topics.iter().map(|topic| internal(&topic.name)).collect(),
        }
    }
}

fn push_unique(names: &mut Vec<String>, name: &str) {
    if !names.iter().any(|known| known == name) {
        names.push(name.to_owned());
    }
}
