//! A built topology: its graph of processors, its sub-topologies and its internal topics.

mod describe;
mod graph;
mod operator;
mod subtopology;
mod tree_set;

use std::{fmt, rc::Rc};

pub(crate) use graph::{Graph, Node, NodeId, StoreId};
pub(crate) use operator::{
    Aggregation, AggregationKind, Aggregator, Endpoint, Function, LookupJoin, Mapper, Operator, Predicate, Side,
    StreamJoin, TableJoin, TimestampExtractor,
};
use ottla_view::streams::SubtopologyRow;
pub use subtopology::{InternalTopic, StoreInfo, Subtopology};

use crate::{
    processor::{Exception, Serde, Serdes, Value},
    state::StoreKind,
};

/// The reason why a topology cannot be built.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TopologyError {
    /// An operator has an invalid argument, such as a window of size 0.
    #[error("{0}")]
    Argument(Exception),
    /// The operators do not fit together.
    #[error("org.apache.kafka.streams.errors.TopologyException: Invalid topology: {0}")]
    Invalid(String),
}

/// An immutable topology, which is cheap to clone.
#[derive(Clone)]
pub struct Topology {
    graph: Rc<Graph>,
    subtopologies: Rc<[Subtopology]>,
}

impl Topology {
    pub(crate) fn new(mut graph: Graph) -> Self {
        let count = graph.assign_subtopologies();
        let subtopologies = (0..count).map(|id| Subtopology::new(&graph, id)).collect();
        Self { graph: Rc::new(graph), subtopologies }
    }

    pub(crate) fn graph(&self) -> &Graph {
        &self.graph
    }

    /// Prefixes the names of the internal topics with an `application.id`.
    pub fn with_application_id(self, id: &str) -> Self {
        let mut graph = Rc::unwrap_or_clone(self.graph);
        for endpoint in graph.endpoints_mut().filter(|endpoint| endpoint.is_internal) {
            endpoint.full_topic = format!("{id}-{}", endpoint.topic).into();
        }
        for store in graph.stores.iter_mut().filter(|store| store.kind != StoreKind::Global) {
            store.changelog = format!("{id}-{}-changelog", store.name).into();
        }
        Self::new(graph)
    }

    /// Sets `default.key.serde` and `default.value.serde`, which are otherwise [`Serde::String`].
    pub fn with_default_serdes(self, key: Serde, value: Serde) -> Self {
        let defaults = Serdes::with(key, value);
        let mut graph = Rc::unwrap_or_clone(self.graph);
        graph.endpoints_mut().for_each(|endpoint| endpoint.serdes = endpoint.serdes.or(&defaults));
        graph.stores.iter_mut().for_each(|store| store.serdes = store.serdes.or(&defaults));
        Self::new(graph)
    }

    /// The text of Kafka's `TopologyDescription`.
    pub fn describe(&self) -> String {
        describe::describe(&self.graph, &self.subtopologies)
    }

    /// The sub-topologies by id, including those of global stores.
    pub fn subtopologies(&self) -> &[Subtopology] {
        &self.subtopologies
    }

    /// The views of the sub-topologies.
    pub fn rows(&self) -> Vec<SubtopologyRow> {
        self.subtopologies.iter().map(|subtopology| subtopology.row(&self.graph)).collect()
    }

    /// The key and value of a record as text, unless the topology does not use the topic or cannot deserialize the record.
    /// An update of a grouped table is shown as `-old +new`.
    pub fn record_text(
        &self,
        topic: &str,
        key: Option<&[u8]>,
        value: Option<&[u8]>,
    ) -> Option<(Option<String>, Option<String>)> {
        let text = |value: Value| (!value.is_null()).then(|| value.to_string());
        let mut endpoints = self.graph.nodes.iter().filter_map(|node| node.operator.endpoint());
        if let Some(endpoint) = endpoints.find(|endpoint| &*endpoint.full_topic == topic) {
            let (key, value, old_value) = endpoint.deserialize(key, value).ok()?;
            let value = match (text(old_value), text(value)) {
                (Some(old), Some(new)) => Some(format!("-{old} +{new}")),
                (Some(old), None) => Some(format!("-{old}")),
                (None, Some(new)) if endpoint.has_old_values => Some(format!("+{new}")),
                (None, value) => value,
            };
            return Some((text(key), value));
        }
        let store = self.graph.stores.iter().find(|store| store.is_materialized && &*store.changelog == topic)?;
        let key = store.record_key(&store.parse_changelog_key(key?).ok()?).ok()?;
        let value = value.map(|value| store.display_value(value)).transpose().ok()?;
        Some((text(key), value.map(|value| value.to_string())))
    }
}

impl fmt::Debug for Topology {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.describe())
    }
}
