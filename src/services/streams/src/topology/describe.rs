//! The text of `Topology.describe()`, with Kafka's order of nodes.

use std::cmp::Ordering;

use ottla_wire::java::unsized_hash_map_order;

use super::{Graph, NodeId, Operator, Subtopology, tree_set::TreeSet};

pub(super) fn describe(graph: &Graph, subtopologies: &[Subtopology]) -> String {
    let mut text = String::from("Topologies:\n ");
    for Subtopology { id, is_global, .. } in subtopologies {
        let (note, end) = if *is_global { (" for global store (will not generate tasks)", "") } else { ("", "\n") };
        let layout = Layout::new(graph, *id);
        let mut nodes = TreeSet::default();
        for (node, _) in graph.nodes_of(*id) {
            nodes.insert(node, &heaviest_first(graph, &layout.weights));
        }
        text += &format!("  Sub-topology: {id}{note}\n");
        text.extend(nodes.items().into_iter().map(|node| layout.describe(node)));
        text += end;
    }
    text
}

fn heaviest_first(graph: &Graph, weights: &[u64]) -> impl Fn(NodeId, NodeId) -> Ordering {
    |a, b| weights[b].cmp(&weights[a]).then_with(|| graph.nodes[a].name.cmp(&graph.nodes[b].name))
}

/// The edges of a sub-topology in Kafka's order, by node id.
struct Layout<'a> {
    graph: &'a Graph,
    /// The number of paths that start at each node, including the empty one.
    weights: Vec<u64>,
    parents: Vec<TreeSet>,
    children: Vec<TreeSet>,
}

impl<'a> Layout<'a> {
    /// Adds the edges in the hash order of the nodes' names. Each is sorted by the weights at that moment.
    fn new(graph: &'a Graph, subtopology: u32) -> Self {
        let empty = vec![TreeSet::default(); graph.nodes.len()];
        let mut layout = Self { graph, weights: vec![1; empty.len()], parents: empty.clone(), children: empty };
        let names = unsized_hash_map_order(graph.nodes_of(subtopology).map(|(_, node)| node.name.as_str()));
        for child in names.into_iter().filter_map(|name| graph.nodes.iter().position(|node| node.name == name)) {
            for &parent in &graph.nodes[child].parents {
                layout.parents[child].insert(parent, &heaviest_first(graph, &layout.weights));
                layout.children[parent].insert(child, &heaviest_first(graph, &layout.weights));
                let mut ancestors = vec![parent];
                while let Some(ancestor) = ancestors.pop() {
                    layout.weights[ancestor] += layout.weights[child];
                    ancestors.extend(layout.parents[ancestor].items());
                }
            }
        }
        layout
    }

    fn describe(&self, id: NodeId) -> String {
        let node = &self.graph.nodes[id];
        let name = &node.name;
        let (children, parents) = (self.edges("-->", &self.children[id]), self.edges("<--", &self.parents[id]));
        match &node.operator {
            Operator::Source(endpoint) => format!("    Source: {name} (topics: [{}])\n{children}", endpoint.topic),
            Operator::Sink(endpoint) => format!("    Sink: {name} (topic: {})\n{parents}", endpoint.topic),
            _ => {
                let stores = node.stores.iter().map(|id| &self.graph.stores[*id]).filter(|store| store.is_materialized);
                let stores = unsized_hash_map_order(stores.map(|store| store.name.as_str())).join(", ");
                format!("    Processor: {name} (stores: [{stores}])\n{children}{parents}")
            }
        }
    }

    fn edges(&self, arrow: &str, nodes: &TreeSet) -> String {
        let names: Vec<&str> = nodes.items().into_iter().map(|id| self.graph.nodes[id].name.as_str()).collect();
        format!("      {arrow} {}\n", if names.is_empty() { "none".to_owned() } else { names.join(", ") })
    }
}
