//! Grouped streams and tables, and their aggregations.

use std::rc::Rc;

use super::{AggregateLambda, KStream, KTable, Lambda, Materialized, SessionWindows, TimeWindows};
use crate::{
    processor::{Serde, Serdes, Value},
    state::StoreKind,
    topology::{Aggregation, AggregationKind, Aggregator, Operator},
};

/// The method that creates an aggregation, with its arguments.
enum Method {
    Count,
    Reduce(Aggregator),
    Aggregate(Value, Aggregator),
}

fn counter(step: i64) -> Aggregator {
    Rc::new(move |_, _, count| Ok(count.long()?.wrapping_add(step).into()))
}

/// An aggregator whose first value becomes the aggregate.
fn reducing(reducer: impl Lambda<Value>) -> Aggregator {
    Rc::new(move |_, value, aggregate| if aggregate.is_null() { Ok(value.clone()) } else { reducer(aggregate, value) })
}

/// Grouped records, and the name of their repartition topic if the application sets one.
#[derive(Clone)]
struct Grouping {
    input: KStream,
    name: Option<String>,
}

impl Grouping {
    fn aggregate(&self, kind: AggregationKind, method: Method, materialized: &Materialized) -> KTable {
        let input = &self.input;
        let mut draft = input.builder.draft();
        let is_table = matches!(kind, AggregationKind::Table { .. });
        let is_reduce = matches!(method, Method::Reduce(_));
        let prefix = format!(
            "{}-{}",
            if is_table { "KTABLE" } else { "KSTREAM" },
            if is_reduce { "REDUCE" } else { "AGGREGATE" }
        );
        if matches!(method, Method::Count) && !is_table && !materialized.is_omitted() {
            // Kafka's `count(Materialized)` skips an index if the store has no name.
            draft.store_name(materialized, &prefix);
        }
        let store_name = draft.store_name(materialized, if is_table { "KTABLE-AGGREGATE" } else { &prefix });
        let topic = self.name.as_ref().unwrap_or(&store_name);
        let (name, parent) = if is_table {
            let source = draft.repartition_table(input.node, topic, input.serdes.clone());
            (draft.name(&prefix), source)
        } else if input.needs_repartition {
            (draft.name(&prefix), draft.repartition(input.node, topic, input.serdes.clone(), None))
        } else {
            (draft.name(&prefix), input.node)
        };

        let (method, initial, adder, value_serde) = match method {
            Method::Count => ("count", Value::Long(0), counter(1), Some(Serde::Long)),
            Method::Reduce(adder) => ("reduce", Value::Null, adder, input.serdes.value.clone()),
            Method::Aggregate(initial, adder) => ("aggregate", initial, adder, None),
        };
        let serdes = materialized.serdes.or(&Serdes { value: value_serde, ..input.serdes.clone() });
        let key = serdes.key.clone();
        let (store_kind, key) = match kind {
            AggregationKind::Stream | AggregationKind::Table { .. } => (StoreKind::KeyValue, key),
            AggregationKind::Time(windows) => {
                (StoreKind::Window(windows), key.map(|key| Serde::TimeWindowed(key.into(), windows.size_ms)))
            }
            AggregationKind::Session { windows, .. } => {
                (StoreKind::Session(windows), key.map(|key| Serde::SessionWindowed(key.into())))
            }
        };
        let store = draft.add_store(store_name, store_kind, serdes.clone());
        let operator = Operator::Aggregate(store, Aggregation { kind, initial, adder, is_reduce });
        let node = draft.add_node(name, Some(method), &[parent], operator);
        KTable { builder: input.builder.clone(), node, serdes: Serdes { key, ..serdes } }
    }
}

/// A stream that is grouped by key, and optionally by time window.
#[derive(Clone)]
pub struct KGroupedStream {
    grouping: Grouping,
    kind: AggregationKind,
}

impl KGroupedStream {
    pub(super) fn new(input: KStream, name: Option<String>) -> Self {
        Self { grouping: Grouping { input, name }, kind: AggregationKind::Stream }
    }

    /// Divides each group into tumbling or hopping windows.
    pub fn windowed_by(&self, windows: TimeWindows) -> Self {
        Self { grouping: self.grouping.clone(), kind: AggregationKind::Time(windows) }
    }

    /// Divides each group into sessions.
    pub fn windowed_by_session(&self, windows: SessionWindows) -> SessionWindowedKStream {
        SessionWindowedKStream { grouping: self.grouping.clone(), windows }
    }

    /// Counts the records of each group.
    pub fn count(&self, materialized: Materialized) -> KTable {
        self.grouping.aggregate(self.kind.clone(), Method::Count, &materialized)
    }

    /// Combines the values of each group with a function of the aggregate and the next value.
    pub fn reduce(&self, reducer: impl Lambda<Value>, materialized: Materialized) -> KTable {
        self.grouping.aggregate(self.kind.clone(), Method::Reduce(reducing(reducer)), &materialized)
    }

    /// Adds the values of each group to an initial aggregate.
    pub fn aggregate(&self, initial: Value, adder: impl AggregateLambda, materialized: Materialized) -> KTable {
        self.grouping.aggregate(self.kind.clone(), Method::Aggregate(initial, Rc::new(adder)), &materialized)
    }
}

/// A stream that is grouped by key and session.
#[derive(Clone)]
pub struct SessionWindowedKStream {
    grouping: Grouping,
    windows: SessionWindows,
}

impl SessionWindowedKStream {
    /// Counts the records of each session.
    pub fn count(&self, materialized: Materialized) -> KTable {
        self.add(Method::Count, Rc::new(|_, a, b| Ok(a.long()?.wrapping_add(b.long()?).into())), &materialized)
    }

    /// Combines the values of each session, and the aggregates of sessions that merge.
    pub fn reduce(&self, reducer: impl Lambda<Value>, materialized: Materialized) -> KTable {
        let adder = reducing(reducer);
        self.add(
            Method::Reduce(adder.clone()),
            Rc::new(move |key, first, second| adder(key, second, first)),
            &materialized,
        )
    }

    /// Adds the values of each session to an initial aggregate.
    pub fn aggregate(
        &self,
        initial: Value,
        adder: impl AggregateLambda,
        merger: impl AggregateLambda,
        materialized: Materialized,
    ) -> KTable {
        self.add(Method::Aggregate(initial, Rc::new(adder)), Rc::new(merger), &materialized)
    }

    fn add(&self, method: Method, merger: Aggregator, materialized: &Materialized) -> KTable {
        self.grouping.aggregate(AggregationKind::Session { windows: self.windows, merger }, method, materialized)
    }
}

/// A table that is grouped by new keys. An update subtracts the old row from its group and adds the new row to its group.
#[derive(Clone)]
pub struct KGroupedTable(Grouping);

impl KGroupedTable {
    pub(super) fn new(input: KStream, name: Option<String>) -> Self {
        Self(Grouping { input, name })
    }

    /// Counts the rows of each group.
    pub fn count(&self, materialized: Materialized) -> KTable {
        self.0.aggregate(AggregationKind::Table { subtractor: counter(-1) }, Method::Count, &materialized)
    }

    /// Combines the rows of each group with functions of the aggregate and a value.
    pub fn reduce(
        &self,
        adder: impl Lambda<Value>,
        subtractor: impl Lambda<Value>,
        materialized: Materialized,
    ) -> KTable {
        let kind = AggregationKind::Table { subtractor: reducing(subtractor) };
        self.0.aggregate(kind, Method::Reduce(reducing(adder)), &materialized)
    }

    /// Adds the rows of each group to an initial aggregate.
    pub fn aggregate(
        &self,
        initial: Value,
        adder: impl AggregateLambda,
        subtractor: impl AggregateLambda,
        materialized: Materialized,
    ) -> KTable {
        let kind = AggregationKind::Table { subtractor: Rc::new(subtractor) };
        self.0.aggregate(kind, Method::Aggregate(initial, Rc::new(adder)), &materialized)
    }
}
