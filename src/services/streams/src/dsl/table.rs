//! `KTable` and `GlobalKTable`.

use std::rc::Rc;

use super::{Grouped, JoinType, KGroupedTable, KStream, Lambda, Materialized, StreamsBuilder};
use crate::{
    processor::{Serdes, Value},
    state::StoreKind,
    topology::{Mapper, NodeId, Operator, Predicate, TableJoin},
};

/// A table: the latest value of each key. A null value deletes its key.
#[derive(Clone)]
pub struct KTable {
    pub(super) builder: StreamsBuilder,
    pub(super) node: NodeId,
    pub(super) serdes: Serdes,
}

/// A table that every instance holds completely.
#[derive(Clone, Debug)]
pub struct GlobalKTable {
    pub(super) node: NodeId,
}

impl KTable {
    /// The stream of the table's updates.
    pub fn to_stream(&self) -> KStream {
        let Self { builder, node, serdes } = self.then("KTABLE-TOSTREAM", "toStream", Operator::PassThrough);
        KStream { builder, node, serdes, needs_repartition: false }
    }

    /// Keeps the rows that match. A row that stops matching gives a tombstone.
    pub fn filter(&self, predicate: impl Lambda<bool>) -> Self {
        self.add_filter("filter", Rc::new(predicate), true)
    }

    /// Keeps the rows that do not match.
    pub fn filter_not(&self, predicate: impl Lambda<bool>) -> Self {
        self.add_filter("filterNot", Rc::new(predicate), false)
    }

    /// Replaces each value. Tombstones pass unchanged.
    pub fn map_values(&self, mapper: impl Lambda<Value>) -> Self {
        let operator = Operator::TableMap { mapper: Rc::new(mapper), is_filter: false };
        Self { serdes: self.serdes.key_only(), ..self.then("KTABLE-MAPVALUES", "mapValues", operator) }
    }

    /// Emits only the final result of each window, from an unbounded buffer.
    pub fn suppress_until_window_closes(&self) -> Self {
        self.suppress_with_name(None)
    }

    /// Like [`Self::suppress_until_window_closes`], with Kafka's `Suppressed.withName`.
    pub(crate) fn suppress_with_name(&self, name: Option<&str>) -> Self {
        const PREFIX: &str = "KTABLE-SUPPRESS";
        let mut draft = self.builder.draft();
        let (name, store_name) = match name {
            Some(name) => (name.to_owned(), format!("{name}-store")),
            None => (draft.name(PREFIX), draft.store_name(&Materialized::default(), PREFIX)),
        };
        let grace_ms = draft.grace_ms(self.node).unwrap_or_else(|| {
            draft.fail("Window close time is only defined for windowed computations.".to_owned());
            0
        });
        draft.send_old_values(self.node, true);
        let store = draft.add_store(store_name, StoreKind::Suppression, self.serdes.clone());
        let node = draft.add_node(name, Some("suppress"), &[self.node], Operator::Suppress { store, grace_ms });
        Self { node, ..self.clone() }
    }

    /// Joins the rows of two tables that have the same key.
    pub fn join(&self, other: &Self, kind: JoinType, joiner: impl Lambda<Value>, materialized: Materialized) -> Self {
        let mut draft = self.builder.draft();
        let store_name = (!materialized.is_omitted()).then(|| draft.store_name(&materialized, "KTABLE-MERGE"));
        let name = draft.name("KTABLE-MERGE");
        draft.copartition(self.node, other.node);
        let joiner: Mapper = Rc::new(joiner);
        let (keeps_left, keeps_right) = (kind.keeps_left(), kind.keeps_right());
        let left =
            TableJoin { other: other.node, joiner: joiner.clone(), keeps_this: keeps_left, keeps_other: keeps_right };
        let joiner: Mapper = Rc::new(move |right, left| joiner(left, right));
        let right = TableJoin { other: self.node, joiner, keeps_this: keeps_right, keeps_other: keeps_left };
        let sides = [("KTABLE-JOINTHIS", self.node, left), ("KTABLE-JOINOTHER", other.node, right)];
        let sides = sides.map(|(prefix, table, join)| {
            if join.keeps_this {
                draft.send_old_values(table, true);
            }
            let name = draft.name(prefix);
            draft.add_node(name, None, &[table], Operator::TableJoin(join))
        });
        let serdes = materialized.serdes.or(&self.serdes.key_only());
        let store = store_name.map(|name| draft.add_store(name, StoreKind::KeyValue, serdes.clone()));
        let node = draft.add_node(name, Some(kind.method()), &sides, Operator::TableMerge(store));
        Self { builder: self.builder.clone(), node, serdes }
    }

    /// Groups the rows by new keys, with new values.
    pub fn group_by(&self, selector: impl Lambda<(Value, Value)>, grouped: Grouped) -> KGroupedTable {
        let mut draft = self.builder.draft();
        draft.send_old_values(self.node, true);
        let name = draft.name_or(grouped.name.as_deref(), "KTABLE-SELECT");
        let node = draft.add_node(name, Some("groupBy"), &[self.node], Operator::TableSelect(Rc::new(selector)));
        let updates = KStream { builder: self.builder.clone(), node, serdes: grouped.serdes, needs_repartition: true };
        KGroupedTable::new(updates, grouped.name)
    }

    fn add_filter(&self, method: &'static str, predicate: Predicate, expected: bool) -> Self {
        let mapper: Mapper =
            Rc::new(move |key, value| Ok(if predicate(key, value)? == expected { value.clone() } else { Value::Null }));
        let table = self.then("KTABLE-FILTER", method, Operator::TableMap { mapper, is_filter: true });
        // With old values, the filter can omit the tombstones of rows that it never emitted.
        self.builder.draft().send_old_values(table.node, false);
        table
    }

    fn then(&self, prefix: &str, method: &'static str, operator: Operator) -> Self {
        Self { node: self.builder.add(prefix, method, &[self.node], operator), ..self.clone() }
    }
}
