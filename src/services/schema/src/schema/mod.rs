//! The schema model: a graph of types that keeps every attribute in the order of the text.

mod default;
mod name;
mod parse;
mod print;
mod reference;
mod validate;

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

pub use name::{Name, Type};
pub use validate::Validation;

use crate::value::Budget;
use crate::{Error, Json, Value};

/// An Avro schema, or a type inside one. It is cheap to clone.
///
/// A use of a named type leads to its definition, so a walk over a recursive schema must remember the names it has
/// seen, and a chain of names can be longer than any nesting limit. The schema displays as Java's `Schema.toString()`,
/// and two schemas are equal if they display alike.
#[derive(Clone)]
pub struct Schema {
    graph: Arc<Graph>,
    id: usize,
}

/// A field of a record. It is cheap to clone.
#[derive(Clone)]
pub struct Field {
    record: Schema,
    position: usize,
}

/// All types of a schema and of the schemas that it references.
#[derive(Default)]
pub(crate) struct Graph {
    nodes: Vec<Node>,
    /// The named types, by full name.
    named: BTreeMap<String, usize>,
}

/// One type. The members that its kind does not have are empty.
#[derive(Clone, Default)]
pub(crate) struct Node {
    pub(crate) kind: Type,
    pub(crate) name: Option<Name>,
    pub(crate) aliases: Vec<Name>,
    doc: Option<String>,
    props: Vec<(String, Json)>,
    /// A union's branches, or the one type of an array's items or a map's values.
    pub(crate) children: Vec<usize>,
    pub(crate) fields: Vec<FieldNode>,
    pub(crate) symbols: Vec<String>,
    /// The positions of the fields, symbols or branches, by name.
    pub(crate) positions: BTreeMap<String, usize>,
    pub(crate) enum_default: Option<String>,
    pub(crate) size: usize,
    /// The record was declared with the type `error`.
    is_error: bool,
    /// The type is the top of a referenced schema.
    is_referenced: bool,
}

#[derive(Clone)]
pub(crate) struct FieldNode {
    pub(crate) name: String,
    pub(crate) schema: usize,
    pub(crate) default: Option<Json>,
    pub(crate) aliases: Vec<String>,
    doc: Option<String>,
    /// `descending` or `ignore`.
    order: Option<String>,
    props: Vec<(String, Json)>,
}

impl std::ops::Index<usize> for Graph {
    type Output = Node;

    fn index(&self, id: usize) -> &Node {
        &self.nodes[id]
    }
}

impl Node {
    /// The name that identifies the type in a union.
    pub(crate) fn full_name(&self) -> &str {
        self.name.as_ref().map_or(self.kind.name(), Name::full)
    }
}

impl Schema {
    /// Parses and validates a schema, including its defaults.
    pub fn parse(text: &str) -> Result<Self, Error> {
        Self::parse_with(text, &[])
    }

    /// Parses a schema that may use the named types of `references`, and of their references.
    pub fn parse_with(text: &str, references: &[Schema]) -> Result<Self, Error> {
        Self::parse_as(text, references, Validation::Default)
    }

    /// Like [`Schema::parse_with`], with stricter or looser rules for names and defaults.
    ///
    /// # Errors
    /// Same as [`Schema::parse_with`].
    pub fn parse_as(text: &str, references: &[Schema], validation: Validation) -> Result<Self, Error> {
        parse::parse(text, references, validation)
    }

    /// The text that the registry stores: as `to_string()`, but a type from a reference appears only by name.
    pub fn canonical(&self) -> String {
        print::print(&self.graph, self.id, print::Form::Canonical).to_string()
    }

    /// The text for `normalize=true`: as [`canonical`](Self::canonical), with properties and aliases sorted.
    pub fn normalized(&self) -> String {
        print::print(&self.graph, self.id, print::Form::Normalized).to_string()
    }

    /// The schema as the JSON that `to_string()` prints, with every named type defined at its first use.
    pub fn to_json(&self) -> Json {
        print::print(&self.graph, self.id, print::Form::Complete)
    }

    /// The type.
    pub fn kind(&self) -> Type {
        self.node().kind
    }

    /// The name of a record, enum or fixed.
    pub fn name(&self) -> Option<&Name> {
        self.node().name.as_ref()
    }

    /// The name with its namespace. For an unnamed type it is the type's name, such as `string` or `array`.
    pub fn full_name(&self) -> &str {
        self.node().full_name()
    }

    /// The aliases of a named type.
    pub fn aliases(&self) -> &[Name] {
        &self.node().aliases
    }

    /// The `doc` of a named type.
    pub fn doc(&self) -> Option<&str> {
        self.node().doc.as_deref()
    }

    /// The attributes that Avro does not reserve, such as `logicalType`, `scale` and `connect.name`.
    pub fn props(&self) -> &[(String, Json)] {
        &self.node().props
    }

    /// One of the [`props`](Self::props).
    pub fn prop(&self, name: &str) -> Option<&Json> {
        crate::json::member(self.props(), name)
    }

    /// The `logicalType` property. It is not checked against the type.
    pub fn logical_type(&self) -> Option<&str> {
        self.prop("logicalType")?.as_str()
    }

    /// A record's fields. Other types have none.
    pub fn fields(&self) -> impl ExactSizeIterator<Item = Field> + '_ {
        (0..self.node().fields.len()).map(|position| Field { record: self.clone(), position })
    }

    /// A record's field `name`.
    pub fn field(&self, name: &str) -> Option<Field> {
        let position = *self.node().positions.get(name).filter(|_| self.kind() == Type::Record)?;
        Some(Field { record: self.clone(), position })
    }

    /// A union's branches. Other types have none.
    pub fn branches(&self) -> Vec<Schema> {
        let branches = self.node().children.iter().filter(|_| self.kind() == Type::Union);
        branches.map(|&id| self.at(id)).collect()
    }

    /// The type of an array's items or of a map's values.
    pub fn element(&self) -> Option<Schema> {
        matches!(self.kind(), Type::Array | Type::Map).then(|| self.at(self.node().children[0]))
    }

    /// An enum's symbols. Other types have none.
    pub fn symbols(&self) -> &[String] {
        &self.node().symbols
    }

    /// The symbol that an enum reads in place of one that it does not have.
    pub fn enum_default(&self) -> Option<&str> {
        self.node().enum_default.as_deref()
    }

    /// The size of a fixed, in bytes. It is 0 for other types.
    pub fn size(&self) -> usize {
        self.node().size
    }

    pub(crate) fn graph(&self) -> &Graph {
        &self.graph
    }

    pub(crate) fn id(&self) -> usize {
        self.id
    }

    fn node(&self) -> &Node {
        &self.graph[self.id]
    }

    fn at(&self, id: usize) -> Schema {
        Schema { graph: Arc::clone(&self.graph), id }
    }
}

impl Field {
    /// The field's name.
    pub fn name(&self) -> &str {
        &self.node().name
    }

    /// The field's type.
    pub fn schema(&self) -> Schema {
        self.record.at(self.node().schema)
    }

    /// The field's `doc`.
    pub fn doc(&self) -> Option<&str> {
        self.node().doc.as_deref()
    }

    /// The other names under which a reader finds the field.
    pub fn aliases(&self) -> &[String] {
        &self.node().aliases
    }

    /// The field's `default`, as the schema has it.
    pub fn default_json(&self) -> Option<&Json> {
        self.node().default.as_ref()
    }

    /// The field's `default`, as a value of its type.
    pub fn default(&self) -> Option<Value> {
        self.node().default_value(&self.record.graph, &mut Budget::default(), 0)?.ok()
    }

    /// The field's attributes that Avro does not reserve.
    pub fn props(&self) -> &[(String, Json)] {
        &self.node().props
    }

    fn node(&self) -> &FieldNode {
        &self.record.node().fields[self.position]
    }
}

impl fmt::Display for Schema {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_json().fmt(f)
    }
}

impl fmt::Debug for Schema {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Debug for Field {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl PartialEq for Schema {
    fn eq(&self, other: &Self) -> bool {
        (Arc::ptr_eq(&self.graph, &other.graph) && self.id == other.id) || self.to_json() == other.to_json()
    }
}

impl Eq for Schema {}
