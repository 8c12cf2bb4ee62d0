//! Prints a schema with the attributes in the order of Java's `Schema.toString()`.

use std::collections::BTreeSet;

use super::{FieldNode, Graph, Name, Node, Type};
use crate::Json;
use crate::limits::MAX_JSON_DEPTH;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Form {
    Complete,
    /// Referenced schemas appear only by name.
    Canonical,
    /// As `Canonical`, with properties and aliases sorted.
    Normalized,
}

/// Prints the type `id`. A named type that would be nested too deeply appears only by name.
pub(super) fn print(graph: &Graph, id: usize, form: Form) -> Json {
    Printer::new(graph, form).print(id, None, 0)
}

/// Whether the type `id` can be printed in full, and then parsed again.
pub(super) fn is_printable(graph: &Graph, id: usize) -> bool {
    let mut printer = Printer::new(graph, Form::Complete);
    printer.print(id, None, 0);
    !printer.is_too_deep
}

type Members = Vec<(String, Json)>;

struct Printer<'a> {
    graph: &'a Graph,
    form: Form,
    printed: BTreeSet<usize>,
    is_too_deep: bool,
}

impl<'a> Printer<'a> {
    fn new(graph: &'a Graph, form: Form) -> Self {
        Self { graph, form, printed: BTreeSet::new(), is_too_deep: false }
    }

    /// `depth` counts the JSON arrays and objects around the type.
    fn print(&mut self, id: usize, namespace: Option<&str>, depth: usize) -> Json {
        let node = &self.graph[id];
        if let Some(name) = &node.name {
            let is_known = (node.is_referenced && self.form != Form::Complete) || !self.printed.insert(id);
            let is_too_deep = !is_known && depth >= MAX_JSON_DEPTH;
            self.is_too_deep |= is_too_deep;
            if is_known || is_too_deep {
                return name.relative_to(namespace).into();
            }
        }
        let mut members = Members::new();
        put(&mut members, "type", Some(if node.is_error { "error" } else { node.kind.name() }));
        match (node.kind, &node.name) {
            (_, Some(name)) => self.named(&mut members, node, name, namespace, depth),
            (Type::Union, _) => {
                return Json::Array(node.children.iter().map(|&id| self.print(id, namespace, depth + 1)).collect());
            }
            (Type::Array | Type::Map, _) => {
                let element = self.print(node.children[0], namespace, depth + 1);
                put(&mut members, if node.kind == Type::Array { "items" } else { "values" }, Some(element));
            }
            _ if node.props.is_empty() => return node.kind.name().into(),
            _ => {}
        }
        self.props(&mut members, &node.props);
        let own_namespace = node.name.as_ref().and_then(Name::namespace);
        self.aliases(&mut members, node.aliases.iter().map(|alias| alias.relative_to(own_namespace)).collect());
        Json::Object(members)
    }

    fn named(&mut self, members: &mut Members, node: &Node, name: &Name, namespace: Option<&str>, depth: usize) {
        put(members, "name", Some(name.simple()));
        put(members, "namespace", (name.namespace() != namespace).then(|| name.namespace().unwrap_or_default()));
        put(members, "doc", node.doc.as_deref());
        match node.kind {
            Type::Record => {
                let fields = node.fields.iter().map(|field| self.field(field, name.namespace(), depth + 3));
                put(members, "fields", Some(Json::Array(fields.collect())));
            }
            Type::Enum => {
                put(members, "symbols", Some(Json::Array(node.symbols.iter().cloned().map(Json::String).collect())));
                put(members, "default", node.enum_default.as_deref());
            }
            _ => put(members, "size", Some(Json::Number(node.size.to_string()))),
        }
    }

    fn field(&mut self, field: &FieldNode, namespace: Option<&str>, depth: usize) -> Json {
        let mut members = Members::new();
        put(&mut members, "name", Some(field.name.as_str()));
        put(&mut members, "type", Some(self.print(field.schema, namespace, depth)));
        put(&mut members, "doc", field.doc.as_deref());
        put(&mut members, "default", field.default.clone());
        put(&mut members, "order", field.order.as_deref());
        self.aliases(&mut members, field.aliases.iter().map(String::as_str).collect());
        self.props(&mut members, &field.props);
        Json::Object(members)
    }

    fn props(&self, members: &mut Members, props: &[(String, Json)]) {
        let start = members.len();
        members.extend_from_slice(props);
        if self.form == Form::Normalized {
            members[start..].sort_by(|a, b| a.0.cmp(&b.0));
        }
    }

    fn aliases(&self, members: &mut Members, mut aliases: Vec<&str>) {
        if self.form == Form::Normalized {
            aliases.sort_unstable();
        }
        put(
            members,
            "aliases",
            (!aliases.is_empty()).then(|| Json::Array(aliases.into_iter().map(Json::from).collect())),
        );
    }
}

fn put(members: &mut Members, name: &str, value: Option<impl Into<Json>>) {
    members.extend(value.map(|value| (name.to_owned(), value.into())));
}
