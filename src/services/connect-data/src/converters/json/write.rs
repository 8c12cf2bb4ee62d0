//! From a value to JSON, as Jackson writes it.

use super::JsonConverter;
use crate::data::{LogicalType, Map, SchemaBuilder, Type, Value, date_to_days, decimal_to_bytes, time_to_millis};
use crate::error::{Result, data_exception};
use base64::{Engine, prelude::BASE64_STANDARD};

impl JsonConverter {
    pub(super) fn write_value(&self, json: &mut String, schema: Option<&SchemaBuilder>, value: &Value) -> Result<()> {
        if let Some(schema) = schema.filter(|_| value.is_null()) {
            if self.replaces_null && !schema.default.is_null() {
                return self.write_value(json, Some(schema), &schema.default);
            }
            if !schema.is_optional {
                return Err(data_exception(
                    "Conversion error: null value for field that is required and has no default value",
                ));
            }
        }
        if !value.is_null() {
            if let Some((schema, logical)) = schema.and_then(|schema| Some((schema, schema.logical_type()?))) {
                json.push_str(&self.logical_json(logical, schema, value)?);
                return Ok(());
            }
            check_type(schema, value)?;
        }
        match value {
            Value::String(text) => quote(json, text),
            Value::Bytes(bytes) => quote(json, &BASE64_STANDARD.encode(bytes)),
            Value::Float32(number) if !number.is_finite() => quote(json, &value.to_string()),
            Value::Float64(number) if !number.is_finite() => quote(json, &value.to_string()),
            Value::Array(items) => {
                let schema = schema.and_then(|schema| schema.value_schema.as_deref());
                list(json, ['[', ']'], items.iter(), |json, item| self.write_value(json, schema, item))?;
            }
            Value::Map(map) => self.write_map(json, schema, map)?,
            Value::Struct(fields) => list(json, ['{', '}'], fields.iter(), |json, (field, value)| {
                quote(json, &field.name);
                json.push(':');
                self.write_value(json, Some(&field.schema), value)
            })?,
            _ => json.push_str(&value.to_string()),
        }
        Ok(())
    }

    /// A map with string keys is an object. Any other map is an array of pairs.
    fn write_map(&self, json: &mut String, schema: Option<&SchemaBuilder>, map: &Map) -> Result<()> {
        let keys = schema.and_then(|schema| schema.key_schema.as_deref());
        let values = schema.and_then(|schema| schema.value_schema.as_deref());
        if keys.map_or_else(|| map.iter().all(|(key, _)| key.as_str().is_some()), |keys| keys.ty == Type::String) {
            return list(json, ['{', '}'], map.iter(), |json, (key, value)| {
                quote(json, key.as_str().unwrap_or("null"));
                json.push(':');
                self.write_value(json, values, value)
            });
        }
        list(json, ['[', ']'], map.iter(), |json, (key, value)| {
            let pair = [(keys, key), (values, value)].into_iter();
            list(json, ['[', ']'], pair, |json, (schema, value)| self.write_value(json, schema, value))
        })
    }

    fn logical_json(&self, logical: LogicalType, schema: &SchemaBuilder, value: &Value) -> Result<String> {
        Ok(match (logical, value) {
            (LogicalType::Decimal, Value::Decimal(number)) if self.has_numeric_decimals => number.to_string(),
            (LogicalType::Decimal, Value::Decimal(number)) => {
                format!("\"{}\"", BASE64_STANDARD.encode(decimal_to_bytes(schema, number)?))
            }
            (LogicalType::Date, Value::Date(unix_ms)) => date_to_days(*unix_ms)?.to_string(),
            (LogicalType::Time, Value::Date(unix_ms)) => time_to_millis(*unix_ms)?.to_string(),
            (LogicalType::Timestamp, Value::Date(unix_ms)) => unix_ms.to_string(),
            _ => return Err(logical.wrong_class(value)),
        })
    }
}

fn check_type(schema: Option<&SchemaBuilder>, value: &Value) -> Result<()> {
    let class = value.java_class();
    Err(data_exception(match (schema.map(|schema| schema.ty), value.schema_type(), value) {
        (None, None, _) => format!("Java class class {class} does not have corresponding schema type."),
        (Some(Type::Bytes), actual, _) if actual != Some(Type::Bytes) => {
            format!("Invalid type for bytes type: class {class}")
        }
        (Some(expected), actual, _) if actual != Some(expected) => {
            format!("Invalid type for {expected}: class {class}")
        }
        (.., Value::Struct(fields)) if !schema.is_some_and(|schema| fields.has_schema(schema)) => {
            "Mismatching schema.".to_owned()
        }
        _ => return Ok(()),
    }))
}

/// Writes items between brackets, with commas.
fn list<T>(
    json: &mut String,
    [open, close]: [char; 2],
    items: impl Iterator<Item = T>,
    write: impl Fn(&mut String, T) -> Result<()>,
) -> Result<()> {
    json.push(open);
    for (index, item) in items.enumerate() {
        json.extend((index > 0).then_some(','));
        write(json, item)?;
    }
    json.push(close);
    Ok(())
}

/// Writes a string. Jackson escapes a character outside the Basic Multilingual Plane, such as an emoji, as two surrogates.
pub(super) fn quote(json: &mut String, text: &str) {
    json.push('"');
    for c in text.chars() {
        match c {
            '"' | '\\' => json.extend(['\\', c]),
            '\x08' | '\t' | '\n' | '\x0c' | '\r' => json.extend(['\\', char::from(b"btn fr"[c as usize - 8])]),
            ' '..='\u{ffff}' => json.push(c),
            _ => json.extend(c.encode_utf16(&mut [0; 2]).iter().map(|unit| format!("\\u{unit:04X}"))),
        }
    }
    json.push('"');
}
