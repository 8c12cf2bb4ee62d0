//! Encodes a value as binary data.

use crate::schema::{Graph, Node};
use crate::value::{Budget, check_depth};
use crate::{Error, Json, Schema, Type, Value};

/// Encodes `value`. A number may have a narrower type than the schema's, an enum's symbol may be a string, and a fixed
/// may be bytes. A record's missing field gets its default, and an extra field is ignored.
pub fn encode(schema: &Schema, value: &Value) -> Result<Vec<u8>, Error> {
    let mut encoder = Encoder { graph: schema.graph(), out: Vec::new(), defaults: Budget::default(), path: Vec::new() };
    encoder.write(schema.id(), value, 0)?;
    Ok(encoder.out)
}

struct Encoder<'a> {
    graph: &'a Graph,
    out: Vec<u8>,
    defaults: Budget,
    /// The fields that lead to the current value.
    path: Vec<&'a str>,
}

impl<'a> Encoder<'a> {
    fn write(&mut self, id: usize, value: &Value, depth: usize) -> Result<(), Error> {
        check_depth(depth)?;
        let node = &self.graph[id];
        match (node.kind, value) {
            (Type::Union, _) => {
                let (index, value) = self.branch(node, value).ok_or_else(|| self.mismatch(node, value))?;
                self.length(index);
                self.write(node.children[index], value, depth + 1)
            }
            (Type::Record, Value::Record(fields)) => self.record(node, fields, depth),
            (Type::Array, Value::Array(items)) => {
                self.length(items.len());
                items.iter().try_for_each(|item| self.write(node.children[0], item, depth + 1))?;
                self.out.extend((!items.is_empty()).then_some(0));
                Ok(())
            }
            (Type::Map, Value::Map(entries)) => {
                self.length(entries.len());
                for (key, value) in entries {
                    self.bytes(key.as_bytes());
                    self.write(node.children[0], value, depth + 1)?;
                }
                self.out.extend((!entries.is_empty()).then_some(0));
                Ok(())
            }
            _ => self.scalar(node, value).ok_or_else(|| self.mismatch(node, value)),
        }
    }

    fn record(&mut self, node: &'a Node, fields: &[(String, Value)], depth: usize) -> Result<(), Error> {
        let mut given = vec![None; node.fields.len()];
        for (name, value) in fields {
            if let Some(&position) = node.positions.get(name) {
                given[position] = Some(value);
            }
        }
        for (field, value) in node.fields.iter().zip(given) {
            self.path.push(&field.name);
            if let Some(value) = value {
                self.write(field.schema, value, depth + 1)?;
            } else {
                let default = field.default_value(self.graph, &mut self.defaults, depth + 1);
                self.write(field.schema, &default.ok_or_else(|| self.missing())??, depth + 1)?;
            }
            self.path.pop();
        }
        Ok(())
    }

    /// The branch that `value` names. For a bare value it is the first of its own type, or else the first that fits.
    fn branch<'v>(&self, union: &Node, value: &'v Value) -> Option<(usize, &'v Value)> {
        if let Value::Union(index, value) = value {
            return (*index < union.children.len()).then_some((*index, value));
        }
        let branches = || union.children.iter().map(|&id| &self.graph[id]);
        let exact = branches().position(|branch| branch.kind == value.kind() && fits(branch, value));
        exact.or_else(|| branches().position(|branch| fits(branch, value))).map(|index| (index, value))
    }

    fn scalar(&mut self, node: &Node, value: &Value) -> Option<()> {
        match (node.kind, value) {
            _ if !fits(node, value) => return None,
            (_, Value::Boolean(value)) => self.out.push(u8::from(*value)),
            (kind, Value::Int(value)) => self.integer(kind, i64::from(*value)),
            (kind, Value::Long(value)) => self.integer(kind, *value),
            (Type::Float, Value::Float(value)) => self.out.extend(value.to_le_bytes()),
            (_, Value::Float(value)) => self.out.extend(f64::from(*value).to_le_bytes()),
            (_, Value::Double(value)) => self.out.extend(value.to_le_bytes()),
            (Type::Enum, Value::Enum(symbol) | Value::String(symbol)) => self.length(*node.positions.get(symbol)?),
            (Type::Fixed, Value::Fixed(bytes) | Value::Bytes(bytes)) => self.out.extend(bytes),
            (_, Value::Bytes(bytes)) => self.bytes(bytes),
            (_, Value::String(text)) => self.bytes(text.as_bytes()),
            _ => {}
        }
        Some(())
    }

    fn integer(&mut self, kind: Type, value: i64) {
        match kind {
            Type::Float => self.out.extend((value as f32).to_le_bytes()),
            Type::Double => self.out.extend((value as f64).to_le_bytes()),
            _ => ottla_varint::put_signed(&mut self.out, value),
        }
    }

    fn length(&mut self, length: usize) {
        self.integer(Type::Long, length as i64);
    }

    fn bytes(&mut self, bytes: &[u8]) {
        self.length(bytes.len());
        self.out.extend(bytes);
    }

    fn missing(&self) -> Error {
        Error::mismatch(format!("Field {} has no value and no default", self.path.join(".")))
    }

    fn mismatch(&self, node: &Node, value: &Value) -> Error {
        let shown = match value {
            Value::Record(_) | Value::Array(_) | Value::Map(_) | Value::Union(..) => Json::Number("...".to_owned()),
            scalar => scalar.to_plain_json(),
        };
        let place = if self.path.is_empty() { String::new() } else { format!(" at {}", self.path.join(".")) };
        let (found, expected) = (value.kind().name(), node.full_name());
        Error::mismatch(format!("value {shown} (a {found}) cannot be cast to expected type {expected}{place}"))
    }
}

/// Whether `value` can be written as the type `node`, apart from the values inside it.
fn fits(node: &Node, value: &Value) -> bool {
    match (node.kind, value) {
        (Type::Enum, Value::Enum(symbol) | Value::String(symbol)) => node.positions.contains_key(symbol),
        (Type::Fixed, Value::Fixed(bytes) | Value::Bytes(bytes)) => bytes.len() == node.size,
        (Type::Record, Value::Record(fields)) => node
            .fields
            .iter()
            .all(|field| field.default.is_some() || fields.iter().any(|(name, _)| *name == field.name)),
        (kind, Value::Int(_) | Value::Long(_) | Value::Float(_)) => kind == value.kind() || kind.promotes(value.kind()),
        (kind, _) => kind == value.kind(),
    }
}
