//! From a Connect value to an Avro value.

use super::{names, settings::Settings};
use crate::data::{LogicalType, Map, SchemaBuilder, Struct, Value, date_to_days, decimal_to_bytes, time_to_millis};
use crate::error::{Result, data_exception};
use ottla_schema::Value as AvroValue;

impl Settings {
    pub(super) fn write_value(self, schema: &SchemaBuilder, value: &Value) -> Result<AvroValue> {
        let invalid = || data_exception(format!("Invalid type for {}: class {}", schema.ty, value.java_class()));
        match (value, schema.logical_type(), &schema.key_schema, &schema.value_schema) {
            (Value::Null, ..) if schema.is_optional => Ok(AvroValue::Null),
            (Value::Null, ..) => Err(data_exception("Found null value for non-optional schema")),
            (_, Some(logical), ..) => logical_value(logical, schema, value),
            _ if value.schema_type() != Some(schema.ty) => Err(invalid()),
            (Value::Array(items), .., Some(item_schema)) => Ok(AvroValue::Array(
                items.iter().map(|item| self.write_value(item_schema, item)).collect::<Result<_>>()?,
            )),
            (Value::Map(map), _, Some(keys), Some(values)) => {
                self.write_map(self.is_avro_map(schema), keys, values, map)
            }
            (Value::Struct(fields), ..) => self.write_struct(schema, fields),
            _ => scalar(value).ok_or_else(invalid),
        }
    }

    fn write_map(
        self,
        is_avro_map: bool,
        keys: &SchemaBuilder,
        values: &SchemaBuilder,
        map: &Map,
    ) -> Result<AvroValue> {
        if is_avro_map {
            let entries = map.iter().map(|(key, value)| Ok((key.to_string(), self.write_value(values, value)?)));
            return Ok(AvroValue::Map(entries.collect::<Result<_>>()?));
        }
        let entries =
            map.iter().map(|(key, value)| Ok(entry(self.write_value(keys, key)?, self.write_value(values, value)?)));
        Ok(AvroValue::Array(entries.collect::<Result<_>>()?))
    }

    fn write_struct(self, schema: &SchemaBuilder, fields: &Struct) -> Result<AvroValue> {
        if !fields.has_schema(schema) {
            return Err(data_exception("Mismatching struct schema"));
        }
        let fields = fields.values(self.uses_defaults);
        if schema.name.as_deref() != Some(names::UNION) {
            let fields =
                fields.map(|(field, value)| Ok((self.avro_name(&field.name), self.write_value(&field.schema, value)?)));
            return Ok(AvroValue::Record(fields.collect::<Result<_>>()?));
        }
        let Some((index, (field, value))) = fields.enumerate().find(|(_, (_, value))| !value.is_null()) else {
            return self.write_value(schema, &Value::Null);
        };
        // The null of an optional union is its first branch.
        let branch = index + usize::from(schema.is_optional);
        Ok(AvroValue::Union(branch, Box::new(self.write_value(&field.schema, value)?)))
    }
}

pub(super) fn entry(key: AvroValue, value: AvroValue) -> AvroValue {
    AvroValue::Record(vec![("key".to_owned(), key), ("value".to_owned(), value)])
}

pub(super) fn scalar(value: &Value) -> Option<AvroValue> {
    Some(match value {
        Value::Boolean(value) => AvroValue::Boolean(*value),
        Value::Int8(_) | Value::Int16(_) | Value::Int32(_) => AvroValue::Int(value.as_i64()? as i32),
        Value::Int64(number) => AvroValue::Long(*number),
        Value::Float32(number) => AvroValue::Float(*number),
        Value::Float64(number) => AvroValue::Double(*number),
        Value::String(text) => AvroValue::String(text.clone()),
        Value::Bytes(bytes) => AvroValue::Bytes(bytes.to_vec()),
        _ => return None,
    })
}

fn logical_value(logical: LogicalType, schema: &SchemaBuilder, value: &Value) -> Result<AvroValue> {
    Ok(match (logical, value) {
        (LogicalType::Decimal, Value::Decimal(number)) => AvroValue::Bytes(decimal_to_bytes(schema, number)?),
        (LogicalType::Date, Value::Date(unix_ms)) => AvroValue::Int(date_to_days(*unix_ms)?),
        (LogicalType::Time, Value::Date(unix_ms)) => AvroValue::Int(time_to_millis(*unix_ms)?),
        (LogicalType::Timestamp, Value::Date(unix_ms)) => AvroValue::Long(*unix_ms),
        _ => return Err(logical.wrong_class(value)),
    })
}
