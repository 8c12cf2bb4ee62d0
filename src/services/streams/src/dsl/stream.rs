//! `KStream` and its stateless operators.

use std::rc::Rc;

use super::{Grouped, KGroupedStream, KTable, Lambda, Materialized, Produced, Repartitioned, StreamsBuilder};
use crate::{
    processor::{Serdes, Value},
    state::StoreKind,
    topology::{Endpoint, NodeId, Operator, Predicate},
};

/// A stream of independent records.
#[derive(Clone)]
pub struct KStream {
    pub(super) builder: StreamsBuilder,
    pub(super) node: NodeId,
    pub(super) serdes: Serdes,
    /// Whether an operator may have changed the keys since the records were consumed.
    pub(super) needs_repartition: bool,
}

fn flat_map(mapper: impl Lambda<Vec<(Value, Value)>>) -> Operator {
    Operator::FlatMap(Rc::new(mapper))
}

fn filter(predicate: Predicate, expected: bool) -> Operator {
    flat_map(move |key, value| {
        Ok(if predicate(key, value)? == expected { vec![(key.clone(), value.clone())] } else { Vec::new() })
    })
}

fn select_key(selector: impl Lambda<Value>) -> Operator {
    flat_map(move |key, value| Ok(vec![(selector(key, value)?, value.clone())]))
}

impl KStream {
    /// Keeps the records that match.
    pub fn filter(&self, predicate: impl Lambda<bool>) -> Self {
        self.then("KSTREAM-FILTER", "filter", filter(Rc::new(predicate), true))
    }

    /// Drops the records that match.
    pub fn filter_not(&self, predicate: impl Lambda<bool>) -> Self {
        self.then("KSTREAM-FILTER", "filterNot", filter(Rc::new(predicate), false))
    }

    /// Replaces each key and value.
    pub fn map(&self, mapper: impl Lambda<(Value, Value)>) -> Self {
        let operator = flat_map(move |key, value| Ok(vec![mapper(key, value)?]));
        self.then("KSTREAM-MAP", "map", operator).with_new_keys().with_new_values()
    }

    /// Replaces each value.
    pub fn map_values(&self, mapper: impl Lambda<Value>) -> Self {
        let operator = flat_map(move |key, value| Ok(vec![(key.clone(), mapper(key, value)?)]));
        self.then("KSTREAM-MAPVALUES", "mapValues", operator).with_new_values()
    }

    /// Replaces each key.
    pub fn select_key(&self, selector: impl Lambda<Value>) -> Self {
        self.then("KSTREAM-KEY-SELECT", "selectKey", select_key(selector)).with_new_keys()
    }

    /// Replaces each record with any number of records.
    pub fn flat_map(&self, mapper: impl Lambda<Vec<(Value, Value)>>) -> Self {
        self.then("KSTREAM-FLATMAP", "flatMap", flat_map(mapper)).with_new_keys().with_new_values()
    }

    /// Replaces each record with any number of records that have the same key.
    pub fn flat_map_values(&self, mapper: impl Lambda<Vec<Value>>) -> Self {
        let operator =
            flat_map(move |key, value| Ok(mapper(key, value)?.into_iter().map(|value| (key.clone(), value)).collect()));
        self.then("KSTREAM-FLATMAPVALUES", "flatMapValues", operator).with_new_values()
    }

    /// Prints a line for each record, and forwards the record.
    pub fn peek(&self, line: impl Lambda<String>) -> Self {
        self.then("KSTREAM-PEEK", "peek", Operator::Print(Rc::new(line)))
    }

    /// Prints a line for each record.
    pub fn foreach(&self, line: impl Lambda<String>) {
        self.then("KSTREAM-FOREACH", "foreach", Operator::Print(Rc::new(line)));
    }

    /// Combines the records of two streams.
    pub fn merge(&self, other: &Self) -> Self {
        let node = self.builder.add("KSTREAM-MERGE", "merge", &[self.node, other.node], Operator::PassThrough);
        let needs_repartition = self.needs_repartition || other.needs_repartition;
        Self { needs_repartition, ..self.partitioned(node, Serdes::default()) }
    }

    /// Starts a list of branches. Each record goes to the first branch that matches.
    pub fn split(&self, name: Option<&str>) -> BranchedKStream {
        BranchedKStream(self.then_named(name, "KSTREAM-BRANCH", Some("split"), Operator::Branch(Vec::new())))
    }

    /// Sends the records through a repartition topic.
    pub fn repartition(&self, repartitioned: Repartitioned) -> Self {
        let mut draft = self.builder.draft();
        let name = repartitioned.name.unwrap_or_else(|| draft.name("KSTREAM-REPARTITION"));
        // In Kafka, the topic inherits only the value's serde.
        let serdes = repartitioned.serdes.or(&self.serdes.value_only());
        let source = draft.repartition(self.node, &name, serdes, repartitioned.partitions);
        let sink = source - 1;
        draft.graph.nodes[sink].method = Some("repartition");
        self.partitioned(source, repartitioned.serdes.or(&self.serdes))
    }

    /// Produces the records to a topic.
    pub fn to(&self, topic: &str, produced: Produced) {
        self.then_named(None, "KSTREAM-SINK", None, Operator::Sink(Endpoint::new(topic, produced.or(&self.serdes))));
    }

    /// Treats each record as an update of its key.
    pub fn to_table(&self, materialized: Materialized) -> KTable {
        const PREFIX: &str = "KSTREAM-TOTABLE";
        let mut draft = self.builder.draft();
        let (name, store_name) = (draft.name(PREFIX), draft.store_name(&materialized, PREFIX));
        let serdes = materialized.serdes.or(&self.serdes);
        let parent =
            if self.needs_repartition { draft.repartition(self.node, &name, serdes.clone(), None) } else { self.node };
        let store = draft.add_store(store_name, StoreKind::KeyValue, serdes.clone());
        draft.graph.stores[store].is_materialized = materialized.name.is_some();
        let node = draft.add_node(name, Some("toTable"), &[parent], Operator::TableSource(store));
        KTable { builder: self.builder.clone(), node, serdes }
    }

    /// Groups the records by their keys.
    pub fn group_by_key(&self, grouped: Grouped) -> KGroupedStream {
        let serdes = if grouped.is_omitted() { self.serdes.clone() } else { grouped.serdes };
        KGroupedStream::new(Self { serdes, ..self.clone() }, grouped.name)
    }

    /// Groups the records by new keys.
    pub fn group_by(&self, selector: impl Lambda<Value>, grouped: Grouped) -> KGroupedStream {
        let selected =
            self.then_named(grouped.name.as_deref(), "KSTREAM-KEY-SELECT", Some("groupBy"), select_key(selector));
        selected.with_new_keys().group_by_key(grouped)
    }

    pub(super) fn then(&self, prefix: &str, method: &'static str, operator: Operator) -> Self {
        self.then_named(None, prefix, Some(method), operator)
    }

    fn then_named(&self, name: Option<&str>, prefix: &str, method: Option<&'static str>, operator: Operator) -> Self {
        let mut draft = self.builder.draft();
        let name = draft.name_or(name, prefix);
        Self { node: draft.add_node(name, method, &[self.node], operator), ..self.clone() }
    }

    /// The stream of another node, whose records are partitioned by their keys.
    pub(super) fn partitioned(&self, node: NodeId, serdes: Serdes) -> Self {
        Self { builder: self.builder.clone(), node, serdes, needs_repartition: false }
    }

    fn with_new_keys(self) -> Self {
        Self { serdes: self.serdes.value_only(), needs_repartition: true, ..self }
    }

    pub(super) fn with_new_values(self) -> Self {
        Self { serdes: self.serdes.key_only(), ..self }
    }
}

/// A stream that is split into branches.
#[derive(Clone)]
pub struct BranchedKStream(KStream);

impl BranchedKStream {
    /// Adds a branch for the remaining records that match.
    pub fn branch(&self, name: Option<&str>, predicate: impl Lambda<bool>) -> KStream {
        self.add(name, Rc::new(predicate))
    }

    /// Adds a branch for all remaining records.
    pub fn default_branch(&self, name: Option<&str>) -> KStream {
        self.add(name.or(Some("0")), Rc::new(|_, _| Ok(true)))
    }

    fn add(&self, suffix: Option<&str>, predicate: Predicate) -> KStream {
        let mut draft = self.0.builder.draft();
        let splitter = &mut draft.graph.nodes[self.0.node];
        if let Operator::Branch(predicates) = &mut splitter.operator {
            predicates.push(predicate);
        }
        let number = (splitter.children.len() + 1).to_string();
        let name = format!("{}{}", splitter.name, suffix.unwrap_or(&number));
        drop(draft);
        self.0.then_named(Some(&name), "", None, Operator::PassThrough)
    }
}
