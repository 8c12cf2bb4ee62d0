//! Data without a schema, as the recursive record `Anything`. One of its fields is set, or none for null.

use super::write::entry;
use crate::data::{Map, Value};
use crate::error::{Result, data_exception};
use ottla_registry::client::avro_exception;
use ottla_schema::{Schema as AvroSchema, Value as AvroValue};

pub(super) fn schema() -> Result<AvroSchema> {
    let field = |name: &str, ty: &str| format!(r#"{{"name":"{name}","type":["null",{ty}],"default":null}}"#);
    let array = |items: &str| format!(r#"{{"type":"array","items":{items}}}"#);
    let entry = r#"{"type":"record","name":"MapEntry","fields":[{"name":"key","type":"Anything"},{"name":"value","type":"Anything"}]}"#;
    let scalars = ["boolean", "bytes", "double", "float", "int", "long", "string"];
    let scalars = scalars.map(|name| field(name, &format!("\"{name}\""))).join(",");
    let (items, entries) = (field("array", &array("\"Anything\"")), field("map", &array(entry)));
    let text = format!(
        r#"{{"type":"record","name":"Anything","namespace":"io.confluent.connect.avro","fields":[{scalars},{items},{entries}]}}"#
    );
    AvroSchema::parse(&text).map_err(|error| avro_exception(&error))
}

/// The fields that are left out get their default, which is null.
pub(super) fn write(value: &Value) -> Result<AvroValue> {
    let (name, field) = match value {
        Value::Null => return Ok(AvroValue::Record(Vec::new())),
        Value::Array(items) => ("array", AvroValue::Array(items.iter().map(write).collect::<Result<_>>()?)),
        Value::Map(map) => {
            let entries = map.iter().map(|(key, value)| Ok(entry(write(key)?, write(value)?)));
            ("map", AvroValue::Array(entries.collect::<Result<_>>()?))
        }
        _ => {
            let unknown = || format!("Unknown Java type for schemaless data: class {}", value.java_class());
            let scalar = super::write::scalar(value).filter(|_| !matches!(value, Value::Bytes(_)));
            let scalar = scalar.ok_or_else(|| data_exception(unknown()))?;
            (scalar.kind().name(), scalar)
        }
    };
    Ok(AvroValue::Record(vec![(name.to_owned(), field)]))
}

pub(super) fn read(record: AvroValue) -> Value {
    let AvroValue::Record(fields) = record else { return Value::Null };
    let set = fields.into_iter().find_map(|(name, field)| match field {
        AvroValue::Union(1, value) => Some((name, *value)),
        _ => None,
    });
    match set {
        Some((name, AvroValue::Array(items))) if name == "array" => Value::Array(items.into_iter().map(read).collect()),
        Some((_, AvroValue::Array(entries))) => {
            let entries: Vec<_> = entries.into_iter().filter_map(super::read::split_entry).collect();
            Value::Map(Map::with_capacity(
                entries.len(),
                entries.into_iter().map(|(key, value)| (read(key), read(value))).collect(),
            ))
        }
        Some((_, scalar)) => super::read::scalar(scalar),
        None => Value::Null,
    }
}
