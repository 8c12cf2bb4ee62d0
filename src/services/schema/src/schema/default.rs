//! The defaults of fields.

use super::{FieldNode, Graph, Node, Type, print};
use crate::value::Budget;
use crate::{Error, ErrorKind, Json, Value};

/// Checks the defaults of the types from the ID `first` on.
pub(super) fn check_all(graph: &Graph, first: usize) -> Result<(), Error> {
    let mut defaults = Defaults { graph, budget: &mut Budget::default(), is_check: true };
    for field in graph.nodes[first..].iter().flat_map(|node| &node.fields) {
        if let Some(Err(error)) = defaults.field(field, 0) {
            return Err(if error.kind == ErrorKind::Limit { error } else { Error::schema(error.message) });
        }
    }
    Ok(())
}

/// Reads a `float` or `double` that is written as a string.
pub(super) fn parse_double(text: &str) -> Option<f64> {
    let is_java = ["NaN", "Infinity", "-Infinity"].contains(&text) || text.contains(|c: char| c.is_ascii_digit());
    text.trim().parse().ok().filter(|_| is_java)
}

impl FieldNode {
    /// The field's default, if it has one.
    pub(crate) fn default_value(
        &self,
        graph: &Graph,
        budget: &mut Budget,
        depth: usize,
    ) -> Option<Result<Value, Error>> {
        Defaults { graph, budget, is_check: false }.field(self, depth)
    }
}

struct Defaults<'a> {
    graph: &'a Graph,
    budget: &'a mut Budget,
    /// Whether the parser is only validating. Java then takes any string for an enum or a fixed; an unknown symbol fails on use.
    is_check: bool,
}

impl Defaults<'_> {
    fn field(&mut self, field: &FieldNode, depth: usize) -> Option<Result<Value, Error>> {
        let json = field.default.as_ref()?;
        let value = self.own_default(field, json, depth);
        Some(value.and_then(|value| {
            value.ok_or_else(|| {
                let schema = print::print(self.graph, field.schema, print::Form::Complete);
                Error::mismatch(format!("Invalid default for field {}: {json} not a {schema}", field.name))
            })
        }))
    }

    /// Only a field's own default can be NaN or infinite, which JSON has as strings.
    fn own_default(&mut self, field: &FieldNode, json: &Json, depth: usize) -> Result<Option<Value>, Error> {
        match (self.graph[field.schema].kind, json.as_str().and_then(parse_double)) {
            (Type::Float, Some(value)) => Ok(Some(Value::Float(value as f32))),
            (Type::Double, Some(value)) => Ok(Some(Value::Double(value))),
            _ => self.value(field.schema, json, depth),
        }
    }

    /// `json` as a value of the type `id`, or `None` if it is not one.
    fn value(&mut self, id: usize, json: &Json, depth: usize) -> Result<Option<Value>, Error> {
        self.budget.item(depth)?;
        let node = &self.graph[id];
        match (node.kind, json) {
            (Type::Union, _) => {
                for (index, &branch) in node.children.iter().enumerate() {
                    if let Some(value) = self.value(branch, json, depth + 1)? {
                        return Ok(Some(Value::Union(index, Box::new(value))));
                    }
                }
                Ok(None)
            }
            (Type::Array, Json::Array(items)) => {
                let items = items.iter().map(|item| self.value(node.children[0], item, depth + 1));
                Ok(items.collect::<Result<Option<_>, _>>()?.map(Value::Array))
            }
            (Type::Map, Json::Object(entries)) => {
                let entries = entries.iter().map(|(key, value)| {
                    let key = self.budget.copy(key)?;
                    Ok(self.value(node.children[0], value, depth + 1)?.map(|value| (key, value)))
                });
                Ok(entries.collect::<Result<Option<_>, Error>>()?.map(Value::Map))
            }
            (Type::Record, Json::Object(members)) => self.record(node, members, depth),
            _ => self.scalar(node, json),
        }
    }

    fn record(&mut self, node: &Node, members: &[(String, Json)], depth: usize) -> Result<Option<Value>, Error> {
        self.budget.bytes(members.len() + node.fields.len())?;
        let mut given = vec![None; node.fields.len()];
        for (name, json) in members {
            if let Some(&position) = node.positions.get(name) {
                given[position] = Some(json);
            }
        }
        let mut fields = Vec::new();
        for (field, given) in node.fields.iter().zip(given) {
            let value = match (given, &field.default) {
                (Some(json), _) => self.value(field.schema, json, depth + 1)?,
                (None, Some(json)) => self.own_default(field, json, depth + 1)?,
                (None, None) => None,
            };
            let Some(value) = value else { return Ok(None) };
            fields.push((self.budget.copy(&field.name)?, value));
        }
        Ok(Some(Value::Record(fields)))
    }

    fn scalar(&mut self, node: &Node, json: &Json) -> Result<Option<Value>, Error> {
        self.budget.bytes(json.as_str().map_or(0, str::len))?;
        Ok(match (node.kind, json) {
            (Type::Null, Json::Null) => Some(Value::Null),
            (Type::Boolean, Json::Boolean(value)) => Some(Value::Boolean(*value)),
            (Type::Int, _) => json.as_i64().and_then(|value| value.try_into().ok()).map(Value::Int),
            (Type::Long, _) => json.as_i64().map(Value::Long),
            (Type::Float, _) => json.as_f64().map(|value| Value::Float(value as f32)),
            (Type::Double, _) => json.as_f64().map(Value::Double),
            (Type::Bytes, _) => json.as_bytes().map(Value::Bytes),
            (Type::String, Json::String(text)) => Some(Value::String(text.clone())),
            (Type::Enum, Json::String(symbol)) => {
                (self.is_check || node.positions.contains_key(symbol)).then(|| Value::Enum(symbol.clone()))
            }
            (Type::Fixed, Json::String(_)) => {
                let size = if self.is_check { 0 } else { node.size };
                self.budget.bytes(size)?;
                let mut bytes = json.as_bytes().unwrap_or_default();
                bytes.resize(size, 0);
                Some(Value::Fixed(bytes))
            }
            _ => None,
        })
    }
}
