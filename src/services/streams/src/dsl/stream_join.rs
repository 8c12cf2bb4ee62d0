//! The joins of a `KStream`.

use std::rc::Rc;

use super::{GlobalKTable, JoinType, JoinWindows, KStream, KTable, Lambda, StreamJoined};
use crate::{
    processor::{Exception, Serdes, Value},
    state::StoreKind,
    topology::{LookupJoin, Mapper, NodeId, Operator, Side, StreamJoin, TopologyError},
};

impl KStream {
    /// Joins the records of two streams that have the same key and close timestamps.
    pub fn join(
        &self,
        other: &Self,
        kind: JoinType,
        joiner: impl Lambda<Value>,
        windows: JoinWindows,
        joined: StreamJoined,
    ) -> Self {
        let inputs = [self, other].map(|stream| stream.repartition_for_join(&joined.serdes).node);
        let mut draft = self.builder.draft();
        draft.copartition(inputs[0], inputs[1]);
        let [left_window, right_window] = inputs.map(|input| (input, draft.name("KSTREAM-WINDOWED")));
        let left_name = draft.name(if kind.keeps_right() { "KSTREAM-OUTERTHIS" } else { "KSTREAM-JOINTHIS" });
        let right_name = draft.name(if kind.keeps_left() { "KSTREAM-OUTEROTHER" } else { "KSTREAM-JOINOTHER" });
        let merge_name = draft.name("KSTREAM-MERGE");
        let [left_store, right_store, outer_store] = store_names(joined.name.as_deref(), kind, &left_name, &right_name);

        let [(left, left_store), (right, right_store)] =
            [(left_window, left_store), (right_window, right_store)].map(|((input, name), store_name)| {
                let store = draft.add_store(store_name, StoreKind::JoinWindow(windows), joined.serdes.clone());
                (draft.add_node(name, None, &[input], Operator::JoinWindow(store)), store)
            });
        let outer_store =
            kind.keeps_left().then(|| draft.add_store(outer_store, StoreKind::NonJoined, joined.serdes.clone()));
        let joiner: Mapper = Rc::new(joiner);
        let side = |side, keeps_unmatched| {
            let joiner = joiner.clone();
            Operator::StreamJoin(StreamJoin {
                side,
                keeps_unmatched,
                windows,
                joiner,
                left_store,
                right_store,
                outer_store,
            })
        };
        let left = draft.add_node(left_name, None, &[left], side(Side::Left, kind.keeps_left()));
        let right = draft.add_node(right_name, None, &[right], side(Side::Right, kind.keeps_right()));
        let merge = draft.add_node(merge_name, Some(kind.method()), &[left, right], Operator::PassThrough);
        if kind.keeps_left() {
            draft.keep_null_keys(merge);
        }
        self.partitioned(merge, joined.serdes.key_only())
    }

    /// Joins each record with the table's current row for its key. An outer join is an error.
    pub fn join_table(&self, table: &KTable, kind: JoinType, joiner: impl Lambda<Value>) -> Self {
        let stream = self.repartition_for_join(&Serdes::default());
        self.builder.draft().copartition(stream.node, table.node);
        let prefix = if kind.keeps_left() { "KSTREAM-LEFTJOIN" } else { "KSTREAM-JOIN" };
        stream.look_up(prefix, table.node, kind, Rc::new(|key, _| Ok(key.clone())), Rc::new(joiner))
    }

    /// Joins each record with the global table's current row for a computed key. An outer join is an error.
    pub fn join_global(
        &self,
        table: &GlobalKTable,
        kind: JoinType,
        key: impl Lambda<Value>,
        joiner: impl Lambda<Value>,
    ) -> Self {
        // Kafka uses this prefix for inner joins too.
        self.look_up("KSTREAM-LEFTJOIN", table.node, kind, Rc::new(key), Rc::new(joiner))
    }

    fn look_up(&self, prefix: &str, table: NodeId, kind: JoinType, key: Mapper, joiner: Mapper) -> Self {
        match kind {
            JoinType::Inner => {}
            JoinType::Left => self.builder.draft().keep_null_keys(self.node),
            JoinType::Outer => {
                let exception = Exception::new("java.lang.UnsupportedOperationException", kind.method());
                self.builder.draft().error.get_or_insert(TopologyError::Argument(exception));
            }
        }
        let join = LookupJoin { table, key, joiner, is_left: kind.keeps_left() };
        self.then(prefix, kind.method(), Operator::LookupJoin(join)).with_new_values()
    }

    fn repartition_for_join(&self, serdes: &Serdes) -> Self {
        if !self.needs_repartition {
            return self.clone();
        }
        let mut draft = self.builder.draft();
        let (name, serdes) = (draft.graph.nodes[self.node].name.clone(), serdes.or(&self.serdes));
        self.partitioned(draft.repartition(self.node, &name, serdes.clone(), None), serdes)
    }
}

/// The names of the left store, the right store, and the store of non-joined records.
fn store_names(given: Option<&str>, kind: JoinType, left_node: &str, right_node: &str) -> [String; 3] {
    let Some(given) = given else {
        let index = left_node.rsplit('-').next().unwrap_or_default();
        return [left_node, right_node, &format!("KSTREAM-OUTERSHARED-{index}")].map(|name| format!("{name}-store"));
    };
    let roles = match kind {
        JoinType::Inner => ["this", "other", "shared"],
        JoinType::Left => ["this", "outer-other", "left-shared"],
        JoinType::Outer => ["outer-this", "outer-other", "outer-shared"],
    };
    roles.map(|role| format!("{given}-{role}-join-store"))
}
