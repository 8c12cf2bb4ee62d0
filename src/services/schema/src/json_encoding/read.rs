//! Reads Avro's JSON encoding, with the errors of Java's `JsonDecoder`.

use std::collections::BTreeMap;

use crate::schema::{Graph, Node};
use crate::value::Budget;
use crate::{Error, ErrorKind, Json, Schema, Type, Value};

/// Reads a value in Avro's JSON encoding. As in Java, an omitted field fails even if it has a default.
pub fn from_json(schema: &Schema, text: &str) -> Result<Value, Error> {
    if text.trim().is_empty() {
        return Err(Error::new(ErrorKind::Truncated, "The text has no JSON value"));
    }
    let mut reader = Reader { graph: schema.graph(), budget: Budget::default(), deferred: None };
    reader.read(schema.id(), Some(&Json::parse_first(text)?), 0)
}

struct Reader<'a> {
    graph: &'a Graph,
    budget: Budget,
    /// Java reports a record's unknown fields only when it reads the next token, so never for the outermost record.
    deferred: Option<Error>,
}

impl Reader<'_> {
    /// `json` is `None` where the enclosing object has ended.
    fn read(&mut self, id: usize, json: Option<&Json>, depth: usize) -> Result<Value, Error> {
        self.budget.item(depth)?;
        self.check_unknown_fields()?;
        let node = &self.graph[id];
        match (node.kind, json) {
            (Type::Record, Some(Json::Object(members))) => self.record(node, members, depth),
            (Type::Union, _) => self.union(node, json, depth),
            (Type::Array, Some(Json::Array(items))) => {
                let items = items.iter().map(|item| self.read(node.children[0], Some(item), depth + 1));
                let items = items.collect::<Result<_, _>>()?;
                self.check_unknown_fields().map(|()| Value::Array(items))
            }
            (Type::Map, Some(Json::Object(entries))) => {
                let mut values = Vec::new();
                for (key, json) in entries {
                    values.push((key.clone(), self.read(node.children[0], Some(json), depth + 1)?));
                }
                self.check_unknown_fields().map(|()| Value::Map(values))
            }
            _ => scalar(node, json),
        }
    }

    fn check_unknown_fields(&mut self) -> Result<(), Error> {
        self.deferred.take().map_or(Ok(()), Err)
    }

    fn record(&mut self, node: &Node, members: &[(String, Json)], depth: usize) -> Result<Value, Error> {
        let (mut ahead, mut skipped) = (members.iter(), BTreeMap::new());
        let mut fields = Vec::new();
        for field in &node.fields {
            self.check_unknown_fields()?;
            let mut json = skipped.remove(field.name.as_str());
            let has_ended = ahead.len() == 0;
            while json.is_none() && !has_ended {
                match ahead.next() {
                    Some((name, value)) if *name == field.name || field.aliases.contains(name) => json = Some(value),
                    Some((name, value)) => _ = skipped.insert(name.as_str(), value),
                    None => return Err(Error::mismatch(format!("Expected field name not found: {}", field.name))),
                }
            }
            fields.push((self.budget.copy(&field.name)?, self.read(field.schema, json, depth + 1)?));
        }
        if !skipped.is_empty() && self.deferred.is_none() {
            let names: Vec<_> = skipped.into_keys().collect();
            self.deferred = Some(expected(&format!("Unknown fields: [{}]", names.join(", ")), None));
        }
        Ok(Value::Record(fields))
    }

    fn union(&mut self, node: &Node, json: Option<&Json>, depth: usize) -> Result<Value, Error> {
        let (label, json) = match json {
            Some(Json::Null) => ("null", &Json::Null),
            Some(Json::Object(members)) => {
                let (label, json) = members.first().ok_or_else(|| expected("start-union", None))?;
                (label.as_str(), json)
            }
            _ => return Err(expected("start-union", json)),
        };
        let index =
            *node.positions.get(label).ok_or_else(|| Error::mismatch(format!("Unknown union branch {label}")))?;
        Ok(Value::Union(index, Box::new(self.read(node.children[index], Some(json), depth + 1)?)))
    }
}

fn scalar(node: &Node, json: Option<&Json>) -> Result<Value, Error> {
    let value = match (node.kind, json) {
        (Type::Null, Some(Json::Null)) => Some(Value::Null),
        (Type::Boolean, Some(Json::Boolean(value))) => Some(Value::Boolean(*value)),
        (Type::Int, Some(Json::Number(text))) => integer(text, "int", i32::MIN, i32::MAX)?.map(Value::Int),
        (Type::Long, Some(Json::Number(text))) => integer(text, "long", i64::MIN, i64::MAX)?.map(Value::Long),
        (Type::Float, Some(json)) => floating(json).map(|value| Value::Float(value as f32)),
        (Type::Double, Some(json)) => floating(json).map(Value::Double),
        (Type::String, Some(Json::String(text))) => Some(Value::String(text.clone())),
        (Type::Bytes, Some(json)) => json.as_bytes().map(Value::Bytes),
        (Type::Fixed, Some(json)) => match json.as_bytes() {
            Some(bytes) if bytes.len() != node.size => {
                return Err(Error::mismatch(format!("Expected fixed length {}, but got{}", node.size, bytes.len())));
            }
            bytes => bytes.map(Value::Fixed),
        },
        (Type::Enum, Some(Json::String(symbol))) if node.positions.contains_key(symbol) => {
            Some(Value::Enum(symbol.clone()))
        }
        (Type::Enum, Some(Json::String(symbol))) => {
            return Err(Error::mismatch(format!("Unknown symbol in enum {symbol}")));
        }
        _ => None,
    };
    value.ok_or_else(|| match node.kind {
        Type::Record | Type::Array | Type::Map => expected(&format!("{}-start", node.kind.name()), json),
        // Java's message names the wrong type.
        Type::Enum => expected("fixed", json),
        kind => expected(kind.name(), json),
    })
}

/// An integer, which may be written with a fraction of zero.
fn integer<T: TryFrom<i128> + std::fmt::Display>(text: &str, name: &str, min: T, max: T) -> Result<Option<T>, Error> {
    if text.contains('.') {
        let whole = text.parse::<f64>().ok().filter(|value| (*value as i128) as f64 == *value);
        return Ok(whole.and_then(|value| T::try_from(value as i128).ok()));
    }
    let value = text.parse::<i128>().ok().and_then(|value| T::try_from(value).ok());
    let problem = || format!("Numeric value ({text}) out of range of {name} ({min} - {max})");
    value.map(Some).ok_or_else(|| Error::mismatch(problem()))
}

fn floating(json: &Json) -> Option<f64> {
    match json.as_str() {
        Some("NaN") => Some(f64::NAN),
        Some("Infinity" | "INF") => Some(f64::INFINITY),
        Some("-Infinity" | "-INF") => Some(f64::NEG_INFINITY),
        _ => json.as_f64(),
    }
}

fn expected(what: &str, json: Option<&Json>) -> Error {
    let token = match json {
        None => "END_OBJECT",
        Some(Json::Null) => "VALUE_NULL",
        Some(Json::Boolean(true)) => "VALUE_TRUE",
        Some(Json::Boolean(false)) => "VALUE_FALSE",
        Some(Json::Number(text)) if text.contains('.') => "VALUE_NUMBER_FLOAT",
        Some(Json::Number(_)) => "VALUE_NUMBER_INT",
        Some(Json::String(_)) => "VALUE_STRING",
        Some(Json::Array(_)) => "START_ARRAY",
        Some(Json::Object(_)) => "START_OBJECT",
    };
    Error::mismatch(format!("Expected {what}. Got {token}"))
}
