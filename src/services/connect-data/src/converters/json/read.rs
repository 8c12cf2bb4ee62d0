//! From JSON to a value. A primitive of the wrong type becomes 0, false or null, as in Kafka.

use super::{JsonConverter, binary, node::Node};
use crate::data::{DAY_MS, Decimal, LogicalType, Map, Schema, Struct, Type, Value, decimal_scale, time_from_millis};
use crate::error::{Result, data_exception};
use ottla_java::jackson::Scalar;

/// The most values that absent fields may add to one record. Defaults could otherwise make a small record huge.
const MAX_ADDED_VALUES: usize = 1_000_000;

pub(super) struct Reader {
    replaces_null: bool,
    added_values: usize,
}

impl Reader {
    pub(super) fn new(converter: &JsonConverter) -> Reader {
        Reader { replaces_null: converter.replaces_null, added_values: 0 }
    }

    pub(super) fn value(&mut self, schema: Option<&Schema>, node: &Node) -> Result<Value> {
        let Some(schema) = schema else { return Ok(schemaless(node)) };
        if node.is_null() {
            return self.null(schema);
        }
        if let Some(logical) = schema.logical_type() {
            return logical_value(logical, schema, node);
        }
        Ok(match schema.ty {
            Type::Boolean => Value::Boolean(node.is_true()),
            Type::Int8 => Value::Int8(node.long() as i8),
            Type::Int16 => Value::Int16(node.long() as i16),
            Type::Int32 => Value::Int32(node.long() as i32),
            Type::Int64 => Value::Int64(node.long()),
            Type::Float32 => Value::Float32(node.float()),
            Type::Float64 => Value::Float64(node.float()),
            Type::String => node.text().map_or(Value::Null, Value::from),
            Type::Bytes => {
                let bytes = node.text().map(binary::decode).transpose();
                let bytes = bytes.map_err(|error| data_exception("Invalid bytes field").caused_by(error))?;
                bytes.map_or(Value::Null, |bytes| Value::Bytes(bytes.into()))
            }
            Type::Array => {
                let items = node.children().iter().map(|item| self.value(schema.value_schema.as_ref(), item));
                Value::Array(items.collect::<Result<_>>()?)
            }
            Type::Map => Value::Map(Map::hashed(self.entries(schema, node)?)),
            Type::Struct => Value::Struct(self.fields(schema, node)?),
        })
    }

    fn null(&mut self, schema: &Schema) -> Result<Value> {
        self.added_values += schema.default.weight();
        match &schema.default {
            _ if self.added_values > MAX_ADDED_VALUES => Err(data_exception(format!(
                "Nulls and defaults exceed the maximum allowed ({MAX_ADDED_VALUES} values)"
            ))),
            default if self.replaces_null && !default.is_null() => Ok(default.clone()),
            _ if schema.is_optional => Ok(Value::Null),
            _ => Err(data_exception(format!("Invalid null value for required {} field", schema.ty))),
        }
    }

    fn fields(&mut self, schema: &Schema, node: &Node) -> Result<Struct> {
        require(node, "OBJECT", "Structs should be encoded as JSON objects, but found")?;
        let mut fields = Struct::new(schema.clone());
        for field in schema.fields() {
            let child = node.get(&field.name);
            self.added_values += if child.is_none() { field.name.len() / 32 } else { 0 };
            fields.put(&field.name, self.value(Some(&field.schema), child.unwrap_or(Node::NULL))?)?;
        }
        Ok(fields)
    }

    fn entries(&mut self, schema: &Schema, node: &Node) -> Result<Vec<(Value, Value)>> {
        let (keys, values) = (schema.key_schema.as_ref(), schema.value_schema.as_ref());
        if keys.is_some_and(|keys| keys.ty == Type::String) {
            require(node, "OBJECT", "Maps with string fields should be encoded as JSON objects, but found")?;
            return node
                .fields()
                .into_iter()
                .map(|(name, value)| Ok((name.into(), self.value(values, value)?)))
                .collect();
        }
        require(node, "ARRAY", "Maps with non-string fields should be encoded as JSON array of tuples, but found")?;
        let entry = |entry: &Node| {
            require(entry, "ARRAY", "Found invalid map entry instead of array tuple:")?;
            match entry.children() {
                [key, value] => Ok((self.value(keys, key)?, self.value(values, value)?)),
                other => Err(data_exception(format!(
                    "Found invalid map entry, expected length 2 but found :{}",
                    other.len()
                ))),
            }
        };
        node.children().iter().map(entry).collect()
    }
}

fn require(node: &Node, kind: &str, message: &str) -> Result<()> {
    if node.kind() == kind { Ok(()) } else { Err(data_exception(format!("{message} {}", node.kind()))) }
}

fn schemaless(node: &Node) -> Value {
    match node {
        Node::Missing | Node::Scalar(Scalar::Null) => Value::Null,
        Node::Scalar(Scalar::Boolean(value)) => Value::Boolean(*value),
        Node::Scalar(Scalar::Number(_)) if node.is_integral() => Value::Int64(node.long()),
        Node::Scalar(Scalar::Number(_)) => Value::Float64(node.float()),
        Node::Scalar(Scalar::String(text)) => Value::String(text.clone()),
        Node::Array(items) => Value::Array(items.iter().map(schemaless).collect()),
        Node::Object(..) => Value::Map(Map::hashed(
            node.fields().into_iter().map(|(name, value)| (name.into(), schemaless(value))).collect(),
        )),
    }
}

fn logical_value(logical: LogicalType, schema: &Schema, node: &Node) -> Result<Value> {
    let invalid = |expected: &str| {
        let (name, kind) = (logical.simple_name(), node.kind());
        data_exception(format!(
            "Invalid type for {name}, underlying representation should be {expected} but was {kind}"
        ))
    };
    let int = || node.number().and_then(|text| text.parse::<i32>().ok()).ok_or_else(|| invalid("integer"));
    match (logical, node.text()) {
        (LogicalType::Decimal, Some(text)) => binary::decode(text)
            .and_then(|bytes| Decimal::from_bytes(&bytes, decimal_scale(schema)?))
            .map(Value::Decimal)
            .map_err(|error| data_exception("Invalid bytes for Decimal field").caused_by(error)),
        (LogicalType::Decimal, None) => {
            node.number().and_then(Decimal::parse).map(Value::Decimal).ok_or_else(|| invalid("numeric or bytes"))
        }
        (LogicalType::Date, _) => Ok(Value::Date(i64::from(int()?) * DAY_MS)),
        (LogicalType::Time, _) => time_from_millis(int()?),
        (LogicalType::Timestamp, _) if node.is_integral() => Ok(Value::Date(node.long())),
        (LogicalType::Timestamp, _) => Err(invalid("integral")),
    }
}
