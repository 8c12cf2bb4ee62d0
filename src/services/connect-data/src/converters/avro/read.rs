//! From an Avro value to a Connect value.

use crate::data::{DAY_MS, Decimal, LogicalType, Map, Schema, Struct, Type, Value, decimal_scale, time_from_millis};
use crate::error::{Result, data_exception};
use ottla_schema::{Schema as AvroSchema, Type as AvroType, Value as AvroValue};

/// Converts `data`, a value of `avro`. `schema` is the Connect schema for `avro`.
pub(super) fn value(schema: &Schema, avro: &AvroSchema, data: AvroValue) -> Result<Value> {
    let element = avro.element();
    match (data, &schema.key_schema, schema.value_schema.as_ref().zip(element.as_ref())) {
        (AvroValue::Union(index, data), ..) => branch(schema, avro, index, *data),
        (AvroValue::Record(fields), ..) => {
            let mut result = Struct::new(schema.clone());
            for ((field, avro_field), (_, data)) in schema.fields().iter().zip(avro.fields()).zip(fields) {
                result.put(&field.name, value(&field.schema, &avro_field.schema(), data)?)?;
            }
            Ok(Value::Struct(result))
        }
        (AvroValue::Array(items), None, Some((schema, avro))) => {
            Ok(Value::Array(items.into_iter().map(|item| value(schema, avro, item)).collect::<Result<_>>()?))
        }
        (AvroValue::Array(entries), Some(keys), Some((values, entry))) => {
            let part = |schema, name, data| {
                entry.field(name).map_or(Ok(Value::Null), |field| value(schema, &field.schema(), data))
            };
            let entries = entries.into_iter().filter_map(split_entry);
            map(entries.map(|(key, data)| Ok((part(keys, "key", key)?, part(values, "value", data)?))))
        }
        (AvroValue::Map(entries), _, Some((schema, avro))) => {
            map(entries.into_iter().map(|(key, data)| Ok((Value::String(key), value(schema, avro, data)?))))
        }
        (data, ..) => typed(schema, scalar(data)),
    }
}

fn map(entries: impl Iterator<Item = Result<(Value, Value)>>) -> Result<Value> {
    let entries: Vec<_> = entries.collect::<Result<_>>()?;
    Ok(Value::Map(Map::with_capacity(entries.len(), entries)))
}

fn branch(schema: &Schema, union: &AvroSchema, index: usize, data: AvroValue) -> Result<Value> {
    let branches = union.branches();
    let unmatched = || data_exception("Did not find matching union field for data");
    let avro = branches.get(index).ok_or_else(unmatched)?;
    if avro.kind() == AvroType::Null {
        return Ok(Value::Null);
    }
    let is_record = avro.kind() == AvroType::Record && avro.full_name() == super::names::UNION;
    if schema.ty != Type::Struct || schema.name.as_deref() != Some(super::names::UNION) || is_record {
        return value(schema, avro, data);
    }
    let position = branches[..index].iter().filter(|branch| branch.kind() != AvroType::Null).count();
    let field = schema.fields().get(position).ok_or_else(unmatched)?;
    let mut result = Struct::new(schema.clone());
    result.put(&field.name, value(&field.schema, avro, data)?)?;
    Ok(Value::Struct(result))
}

/// The key and value of a `MapEntry`.
pub(super) fn split_entry(entry: AvroValue) -> Option<(AvroValue, AvroValue)> {
    let AvroValue::Record(fields) = entry else { return None };
    let [(name, first), (_, second)] = <[_; 2]>::try_from(fields).ok()?;
    Some(if name == "key" { (first, second) } else { (second, first) })
}

/// Converts a scalar. Records, arrays, maps and unions become null.
pub(super) fn scalar(data: AvroValue) -> Value {
    match data {
        AvroValue::Boolean(value) => Value::Boolean(value),
        AvroValue::Int(number) => Value::Int32(number),
        AvroValue::Long(number) => Value::Int64(number),
        AvroValue::Float(number) => Value::Float32(number),
        AvroValue::Double(number) => Value::Float64(number),
        AvroValue::String(text) | AvroValue::Enum(text) => Value::String(text),
        AvroValue::Bytes(bytes) | AvroValue::Fixed(bytes) => Value::Bytes(bytes.into()),
        _ => Value::Null,
    }
}

/// Gives a scalar the width or logical type of its schema.
fn typed(schema: &Schema, value: Value) -> Result<Value> {
    Ok(match (schema.logical_type(), value) {
        (None, Value::Int32(number)) if schema.ty == Type::Int8 => Value::Int8(number as i8),
        (None, Value::Int32(number)) if schema.ty == Type::Int16 => Value::Int16(number as i16),
        (None, value) => value,
        (Some(LogicalType::Decimal), Value::Bytes(bytes)) => {
            Value::Decimal(Decimal::from_bytes(&bytes, decimal_scale(schema)?)?)
        }
        (Some(LogicalType::Date), Value::Int32(days)) => Value::Date(i64::from(days) * DAY_MS),
        (Some(LogicalType::Time), Value::Int32(millis)) => time_from_millis(millis)?,
        (Some(LogicalType::Timestamp), Value::Int64(unix_ms)) => Value::Date(unix_ms),
        (Some(logical), value) => {
            let (name, expected, class) = (logical.simple_name(), logical.builder().ty.name(), value.java_class());
            return Err(data_exception(format!(
                "Invalid type for {name}, underlying representation should be {expected} but was class {class}"
            )));
        }
    })
}
