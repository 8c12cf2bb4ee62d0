//! `StreamsBuilder`, which creates the sources of a topology.

use std::{
    cell::{RefCell, RefMut},
    rc::Rc,
};

use super::{Consumed, GlobalKTable, KStream, KTable, Materialized, draft::Draft};
use crate::{
    state::StoreKind,
    topology::{Endpoint, NodeId, Operator, Topology, TopologyError},
};

/// The entry point of the DSL. Its clones build the same topology.
#[derive(Clone, Default)]
pub struct StreamsBuilder(Rc<RefCell<Draft>>);

impl StreamsBuilder {
    /// Creates a builder with no sources.
    pub fn new() -> Self {
        Self::default()
    }

    /// Reads a topic as a stream.
    pub fn stream(&self, topic: &str, consumed: Consumed) -> KStream {
        let mut draft = self.draft();
        let (name, serdes) = (draft.name("KSTREAM-SOURCE"), consumed.serdes.clone());
        let shared = draft.graph.source(topic).map(|(node, _)| node).filter(|node| draft.stream_sources.contains(node));
        let node = shared.unwrap_or_else(|| draft.add_node(name, None, &[], source(topic, consumed)));
        draft.stream_sources.push(node);
        KStream { builder: self.clone(), node, serdes, needs_repartition: false }
    }

    /// Reads a topic as a table.
    pub fn table(&self, topic: &str, consumed: Consumed, materialized: Materialized) -> KTable {
        self.add_table(topic, consumed, &materialized, StoreKind::KeyValue)
    }

    /// Reads all partitions of a topic into a table on every instance.
    pub fn global_table(&self, topic: &str, consumed: Consumed, materialized: Materialized) -> GlobalKTable {
        GlobalKTable { node: self.add_table(topic, consumed, &materialized, StoreKind::Global).node }
    }

    /// Returns the topology, or the first error that a method of the DSL found.
    pub fn build(&self) -> Result<Topology, TopologyError> {
        let draft = self.draft();
        draft.error.clone().map_or_else(|| Ok(Topology::new(draft.graph.clone())), Err)
    }

    fn add_table(&self, topic: &str, consumed: Consumed, materialized: &Materialized, kind: StoreKind) -> KTable {
        let mut draft = self.draft();
        let serdes = consumed.serdes.or(&materialized.serdes);
        let store_name = draft.store_name(materialized, topic);
        let (source_name, name) = (draft.name("KSTREAM-SOURCE"), draft.name("KTABLE-SOURCE"));
        let source =
            draft.add_node(source_name, None, &[], source(topic, Consumed { serdes: serdes.clone(), ..consumed }));
        let store = draft.add_store(store_name, kind, serdes.clone());
        let method = if kind == StoreKind::Global {
            draft.graph.stores[store].changelog = topic.into();
            "globalTable"
        } else {
            draft.graph.stores[store].is_materialized = materialized.name.is_some();
            "table"
        };
        let node = draft.add_node(name, Some(method), &[source], Operator::TableSource(store));
        KTable { builder: self.clone(), node, serdes }
    }

    pub(super) fn draft(&self) -> RefMut<'_, Draft> {
        self.0.borrow_mut()
    }

    /// Adds a node with a generated name.
    pub(super) fn add(&self, prefix: &str, method: &'static str, parents: &[NodeId], operator: Operator) -> NodeId {
        let mut draft = self.draft();
        let name = draft.name(prefix);
        draft.add_node(name, Some(method), parents, operator)
    }
}

fn source(topic: &str, Consumed { serdes, timestamp_extractor }: Consumed) -> Operator {
    Operator::Source(Endpoint { timestamp_extractor, ..Endpoint::new(topic, serdes) })
}
