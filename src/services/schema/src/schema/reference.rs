//! Named types that come from other schemas.

use super::parse::Parser;
use super::{FieldNode, Graph, Node, Schema};
use crate::Error;

impl Parser {
    /// Defines every named type that `reference` knows.
    pub(super) fn import(&mut self, reference: &Schema) -> Result<(), Error> {
        for &id in reference.graph.named.values() {
            let mut node = self.copy(&reference.graph, id)?;
            node.is_referenced |= id == reference.id;
            self.add(node)?;
        }
        Ok(())
    }

    /// Copies a type of another graph, with the unnamed types inside it.
    fn copy(&mut self, from: &Graph, id: usize) -> Result<Node, Error> {
        let mut node = from[id].clone();
        for child in node.children.iter_mut().chain(node.fields.iter_mut().map(|field| &mut field.schema)) {
            *child = match &from[*child].name {
                Some(name) => self.declare(name),
                None => self.copy(from, *child).and_then(|copy| self.add(copy))?,
            };
        }
        Ok(node)
    }
}

impl Graph {
    /// Whether two definitions are equal for Java, which ignores documentation and aliases.
    pub(super) fn same_definition(&self, a: &Node, b: &Node) -> bool {
        let same_type =
            |a: usize, b: usize| a == b || (self[a].name.is_none() && self.same_definition(&self[a], &self[b]));
        let same_field = |(a, b): (&FieldNode, &FieldNode)| {
            (&a.name, &a.default, &a.order, &a.props) == (&b.name, &b.default, &b.order, &b.props)
                && same_type(a.schema, b.schema)
        };
        (a.kind, &a.name, &a.symbols, a.size, &a.props) == (b.kind, &b.name, &b.symbols, b.size, &b.props)
            && (a.fields.len(), a.children.len()) == (b.fields.len(), b.children.len())
            && a.fields.iter().zip(&b.fields).all(same_field)
            && a.children.iter().zip(&b.children).all(|(&a, &b)| same_type(a, b))
    }
}
