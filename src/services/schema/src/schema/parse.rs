//! Builds the model from a schema's JSON, and checks each definition as it reads it.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::{FieldNode, Graph, Name, Node, Schema, Type, Validation, default, print};
use crate::limits::{MAX_JSON_DEPTH, MAX_SCHEMA_BYTES, MAX_UNION_BRANCHES};
use crate::{Error, ErrorKind, Json};

const TYPE_ATTRIBUTES: &[&str] =
    &["doc", "fields", "items", "name", "namespace", "size", "symbols", "values", "type", "aliases"];
const FIELD_ATTRIBUTES: &[&str] = &["default", "doc", "name", "order", "type", "aliases"];

pub(super) fn parse(text: &str, references: &[Schema], validation: Validation) -> Result<Schema, Error> {
    if text.len() > MAX_SCHEMA_BYTES {
        return Err(Error::new(ErrorKind::Limit, format!("The schema is larger than {MAX_SCHEMA_BYTES} bytes")));
    }
    if text.trim().is_empty() {
        return Err(Error::schema("Cannot parse <null> schema"));
    }
    let json = Json::parse_with_comments(text)?;
    let mut parser = Parser { validation, ..Parser::default() };
    for reference in references {
        parser.import(reference)?;
    }
    let first_new = parser.graph.nodes.len();
    let id = parser.read(&json, None)?;
    let Parser { graph, defined, deferred_error, .. } = parser;
    if let Some((name, _)) = graph.named.iter().find(|(_, id)| !defined.contains(id)) {
        return Err(Error::schema(format!("Undefined schema: {name}")));
    }
    if let Some(error) = deferred_error {
        return Err(error);
    }
    if !print::is_printable(&graph, id) {
        return Err(Error::too_deep("schema", MAX_JSON_DEPTH));
    }
    if validation != Validation::None {
        default::check_all(&graph, first_new)?;
    }
    Ok(Schema { graph: Arc::new(graph), id })
}

#[derive(Default)]
pub(super) struct Parser {
    pub(super) graph: Graph,
    /// The named types whose definition is complete. A name may be used before that.
    defined: BTreeSet<usize>,
    /// An error that Java finds only when it resolves the names, after all others.
    deferred_error: Option<Error>,
    validation: Validation,
}

impl Parser {
    fn read(&mut self, json: &Json, namespace: Option<&str>) -> Result<usize, Error> {
        let mut node = match json {
            Json::String(name) => match Type::primitive(name) {
                Some(kind) => Node { kind, ..Node::default() },
                None => return Ok(self.find(name, namespace)),
            },
            Json::Array(branches) => self.union(json, branches, namespace)?,
            Json::Object(_) => self.object(json, namespace)?,
            _ => return Err(Error::schema(format!("Schema not yet supported: {json}"))),
        };
        self.validation.aliases_and_namespace(&node)?;
        node.props = props(json, TYPE_ATTRIBUTES);
        if node.kind == Type::Enum {
            node.props.retain(|(name, _)| name != "default");
        }
        self.add(node)
    }

    fn object(&mut self, json: &Json, namespace: Option<&str>) -> Result<Node, Error> {
        let mut container = |kind, attribute, problem| {
            let element = json.get(attribute).ok_or_else(|| invalid(problem, json))?;
            Ok(Node { kind, children: vec![self.read(element, namespace)?], ..Node::default() })
        };
        match required_text(json, "type", "No type")? {
            "array" => container(Type::Array, "items", "Array has no items type"),
            "map" => container(Type::Map, "values", "Map has no values type"),
            "record" => self.record(json, namespace),
            "error" => Ok(Node { is_error: true, ..self.record(json, namespace)? }),
            "enum" => enumeration(json, namespace, self.validation),
            "fixed" => fixed(json, namespace, self.validation),
            name => Type::primitive(name).map(|kind| Node { kind, ..Node::default() }).ok_or_else(|| {
                Error::schema(
                    "A schema \"type\" MUST be a primitive type or one of \"enum\", \"fixed\", \"record\", \"error\", \
                     \"array\" or \"map\".",
                )
            }),
        }
    }

    fn union(&mut self, json: &Json, branches: &[Json], namespace: Option<&str>) -> Result<Node, Error> {
        if branches.len() > MAX_UNION_BRANCHES {
            return Err(Error::new(ErrorKind::Limit, format!("A union has more than {MAX_UNION_BRANCHES} branches")));
        }
        let mut node = Node { kind: Type::Union, ..Node::default() };
        for branch in branches {
            if branch.as_array().is_some() {
                return Err(invalid("Nested union", json));
            }
            node.children.push(self.read(branch, namespace)?);
        }
        for (position, &id) in node.children.iter().enumerate() {
            let name = self.graph[id].full_name();
            if node.positions.insert(name.to_owned(), position).is_some() {
                let error = Error::schema(format!("Duplicate in union:{name}"));
                if !self.is_placeholder(id) {
                    return Err(error);
                }
                self.deferred_error.get_or_insert(error);
            }
        }
        Ok(node)
    }

    fn record(&mut self, json: &Json, namespace: Option<&str>) -> Result<Node, Error> {
        let mut node = named(Type::Record, json, namespace, self.validation)?;
        let fields =
            json.get("fields").and_then(Json::as_array).ok_or_else(|| invalid("Record has no fields", json))?;
        for field in fields {
            node.fields.push(self.field(field, node.name.as_ref().and_then(Name::namespace))?);
        }
        for (position, field) in node.fields.iter().enumerate() {
            if let Some(earlier) = node.positions.insert(field.name.clone(), position) {
                return Err(self.duplicate_field(&node, earlier, position));
            }
        }
        Ok(node)
    }

    fn duplicate_field(&self, record: &Node, earlier: usize, later: usize) -> Error {
        let name = &record.fields[later].name;
        let [earlier, later] = [earlier, later].map(|position| {
            let id = record.fields[position].schema;
            // Java's placeholder for a name that is not yet defined is a record.
            let kind = if self.is_placeholder(id) { Type::Record } else { self.graph[id].kind };
            format!("{name} type:{} pos:{position}", kind.java_name())
        });
        Error::schema(format!("Duplicate field {name} in record {}: {later} and {earlier}.", record.full_name()))
    }

    fn field(&mut self, json: &Json, namespace: Option<&str>) -> Result<FieldNode, Error> {
        let name = required_text(json, "name", "No field name")?.to_owned();
        let schema = self.read(json.get("type").ok_or_else(|| invalid("No field type", json))?, namespace)?;
        let order = match json.get("order").map(|order| order.as_str().unwrap_or_default().to_ascii_lowercase()) {
            Some(order) if order == "descending" || order == "ignore" => Some(order),
            Some(order) if order != "ascending" => return Err(invalid("Invalid order", json)),
            _ => None,
        };
        let mut default = json.get("default").cloned();
        if let (Type::Float | Type::Double, Some(Json::String(text))) = (self.graph[schema].kind, &default) {
            default = default::parse_double(text).map(Json::from).or(default);
        }
        self.validation.name(&name)?;
        let aliases = aliases(json)?.into_iter().map(str::to_owned).collect();
        let (doc, props) = (text(json, "doc").map(str::to_owned), props(json, FIELD_ATTRIBUTES));
        Ok(FieldNode { name, schema, default, aliases, doc, order, props })
    }

    /// The type that `name` means in `namespace`. Like Java, it falls back to a type without a namespace.
    fn find(&mut self, name: &str, namespace: Option<&str>) -> usize {
        let full = Name::new(name, namespace);
        let defined = |name| self.graph.named.get(name).copied().filter(|id| self.defined.contains(id));
        defined(full.full()).or_else(|| defined(name)).unwrap_or_else(|| self.declare(&full))
    }

    fn is_placeholder(&self, id: usize) -> bool {
        self.graph[id].name.is_some() && !self.defined.contains(&id)
    }

    /// The ID of the type `name`, which is a placeholder until the type is defined.
    pub(super) fn declare(&mut self, name: &Name) -> usize {
        let Graph { nodes, named } = &mut self.graph;
        *named.entry(name.full().to_owned()).or_insert_with(|| {
            nodes.push(Node { name: Some(name.clone()), ..Node::default() });
            nodes.len() - 1
        })
    }

    /// Adds a type. A name may be defined again only in the same way.
    pub(super) fn add(&mut self, node: Node) -> Result<usize, Error> {
        let Some(name) = &node.name else {
            self.graph.nodes.push(node);
            return Ok(self.graph.nodes.len() - 1);
        };
        let id = self.declare(name);
        if self.defined.insert(id) {
            self.graph.nodes[id] = node;
        } else if self.graph.same_definition(&self.graph[id], &node) {
            self.graph.nodes[id].is_referenced |= node.is_referenced;
        } else {
            return Err(Error::schema(format!("Can't redefine: {}", name.full())));
        }
        Ok(id)
    }
}

fn named(kind: Type, json: &Json, namespace: Option<&str>, validation: Validation) -> Result<Node, Error> {
    let name = Name::new(required_text(json, "name", "No name in schema")?, text(json, "namespace").or(namespace));
    validation.name(name.simple())?;
    if Type::primitive(name.full()).is_some() {
        return Err(Error::schema(format!("Schemas may not be named after primitives: {}", name.full())));
    }
    let mut seen = BTreeSet::new();
    let aliases = aliases(json)?.into_iter().map(|alias| Name::new(alias, name.namespace()));
    let aliases = aliases.filter(|alias| seen.insert(alias.clone())).collect();
    Ok(Node { kind, name: Some(name), aliases, doc: text(json, "doc").map(str::to_owned), ..Node::default() })
}

fn enumeration(json: &Json, namespace: Option<&str>, validation: Validation) -> Result<Node, Error> {
    let mut node = named(Type::Enum, json, namespace, validation)?;
    let symbols = json.get("symbols").and_then(Json::as_array).ok_or_else(|| invalid("Enum has no symbols", json))?;
    for (position, symbol) in symbols.iter().enumerate() {
        let symbol = symbol.as_str().ok_or_else(|| Error::schema("Null name"))?;
        validation.name(symbol)?;
        if node.positions.insert(symbol.to_owned(), position).is_some() {
            return Err(Error::schema(format!("Duplicate enum symbol: {symbol}")));
        }
        node.symbols.push(symbol.to_owned());
    }
    node.enum_default = text(json, "default").map(str::to_owned);
    if let Some(default) = node.enum_default.as_ref().filter(|default| !node.positions.contains_key(*default)) {
        let symbols = node.symbols.join(", ");
        return Err(Error::schema(format!("The Enum Default: {default} is not in the enum symbol set: [{symbols}]")));
    }
    Ok(node)
}

fn fixed(json: &Json, namespace: Option<&str>, validation: Validation) -> Result<Node, Error> {
    let node = named(Type::Fixed, json, namespace, validation)?;
    let size = json.get("size").and_then(Json::as_i64).and_then(|size| i32::try_from(size).ok());
    let size = size.ok_or_else(|| invalid("Invalid or no size", json))?;
    let size = size.try_into().map_err(|_| Error::schema(format!("Malformed data. Length is negative: {size}")))?;
    Ok(Node { size, ..node })
}

fn aliases(json: &Json) -> Result<Vec<&str>, Error> {
    let Some(aliases) = json.get("aliases") else { return Ok(Vec::new()) };
    let aliases = aliases.as_array().ok_or_else(|| invalid("aliases not an array", json))?;
    let mut seen = BTreeSet::new();
    let distinct = aliases.iter().filter(|alias| alias.as_str().is_none_or(|alias| seen.insert(alias)));
    distinct.map(|alias| alias.as_str().ok_or_else(|| invalid("alias not a string", alias))).collect()
}

fn props(json: &Json, reserved: &[&str]) -> Vec<(String, Json)> {
    let Json::Object(members) = json else { return Vec::new() };
    members.iter().filter(|(name, _)| !reserved.contains(&name.as_str())).cloned().collect()
}

fn text<'a>(json: &'a Json, attribute: &str) -> Option<&'a str> {
    json.get(attribute)?.as_str()
}

fn required_text<'a>(json: &'a Json, attribute: &str, problem: &str) -> Result<&'a str, Error> {
    text(json, attribute).ok_or_else(|| invalid(problem, json))
}

fn invalid(problem: &str, json: &Json) -> Error {
    Error::schema(format!("{problem}: {json}"))
}
