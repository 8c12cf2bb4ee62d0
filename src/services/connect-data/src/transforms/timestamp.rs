//! `TimestampConverter`: converts between Unix time, text and Connect's logical types.

use super::shape::{Shape, entry, fill, map_fields};
use super::{Class, Operation, USE_DEFAULT, use_default_key};
use crate::config::{Config, ConfigKey, ConfigType, Importance, Validator};
use crate::data::{ConnectRecord, DAY_MS, LogicalType, Schema, SchemaAndValue, SchemaBuilder, Type, Value};
use crate::error::{Result, connect_exception, data_exception, null_pointer};
use ottla_client::JavaError;
use ottla_java::{format_date, parse_date};
use std::sync::Arc;

pub(super) const TIMESTAMP_CONVERTER: Class = Class {
    name: "TimestampConverter",
    has_sides: true,
    keys: || {
        let key = |name, default, importance, doc| {
            ConfigKey::optional(name, ConfigType::String, Some(default), importance, doc)
        };
        vec![
            key("field", "", Importance::High, "The field to convert; empty for the whole key or value."),
            ConfigKey::required("target.type", ConfigType::String, Importance::High, "The type of the result.")
                .validator(Validator::OneOf(&["string", "unix", "Date", "Time", "Timestamp"])),
            key("format", "", Importance::Medium, "A SimpleDateFormat pattern, for reading and writing strings."),
            key("unix.precision", "milliseconds", Importance::Low, "The unit of Unix time.")
                .validator(Validator::OneOf(&["nanoseconds", "microseconds", "milliseconds", "seconds"])),
            use_default_key(),
        ]
    },
    configure,
};

fn configure(config: &Config) -> Result<Arc<dyn Operation>> {
    let pattern = config.text("format");
    let target = match config.text("target.type") {
        "string" if pattern.is_empty() => {
            return Err(JavaError::config(
                "TimestampConverter requires format option to be specified when using string timestamps",
            ));
        }
        "string" => SchemaBuilder::new(Type::String),
        "unix" => SchemaBuilder::new(Type::Int64),
        "Date" => LogicalType::Date.builder(),
        "Time" => LogicalType::Time.builder(),
        _ => LogicalType::Timestamp.builder(),
    };
    // Kafka passes its message as the name of the setting, and the cause as the value.
    format_date(pattern, 0).map_err(|error| {
        JavaError::config(format!(
            "Invalid value {error} for configuration TimestampConverter requires a SimpleDateFormat-compatible pattern for string \
             timestamps: {pattern}"
        ))
    })?;
    let units_per_second = match config.text("unix.precision") {
        "seconds" => 1,
        "microseconds" => 1_000_000,
        "nanoseconds" => 1_000_000_000,
        _ => 1000,
    };
    let (field, pattern, use_default) =
        (config.text("field").to_owned(), pattern.to_owned(), config.boolean(USE_DEFAULT));
    Ok(Arc::new(TimestampConverter { field, target, pattern, units_per_second, use_default }))
}

#[derive(Debug)]
struct TimestampConverter {
    field: String,
    target: SchemaBuilder,
    pattern: String,
    units_per_second: i64,
    use_default: bool,
}

impl Operation for TimestampConverter {
    fn apply(&self, data: &mut SchemaAndValue, _: &mut ConnectRecord) -> Result<()> {
        if self.field.is_empty() {
            data.value = self.convert(data.schema.as_ref(), &data.value)?;
            data.schema = data.schema.as_ref().map(|schema| self.target_for(schema));
        } else if data.value.is_null() {
            data.schema = data.schema.as_ref().map(|schema| self.struct_schema(schema)).transpose()?;
        } else {
            *data = match Shape::of(data, "converting timestamp formats")? {
                Shape::Map(map) => map
                    .with_entries(vec![(self.field.as_str().into(), self.convert(None, entry(map, &self.field))?)])
                    .into(),
                Shape::Struct(fields) => fill(self.struct_schema(fields.schema())?, |name| {
                    let value = fields.lookup(name, self.use_default)?;
                    let field = fields.schema().field(name).filter(|_| name == self.field);
                    field.map_or_else(|| Ok(value.clone()), |field| self.convert(Some(&field.schema), value))
                })?
                .into(),
            };
        }
        Ok(())
    }
}

impl TimestampConverter {
    fn target_for(&self, schema: &Schema) -> Schema {
        self.target.clone().optional(schema.is_optional).build()
    }

    fn struct_schema(&self, schema: &Schema) -> Result<Schema> {
        let builder = map_fields(schema, |field| {
            Ok(Some((
                &field.name,
                if field.name == self.field { self.target_for(&field.schema) } else { field.schema.clone() },
            )))
        });
        Ok(builder?.optional(schema.is_optional).build())
    }

    fn convert(&self, schema: Option<&Schema>, value: &Value) -> Result<Value> {
        let is_time = |schema: &Schema| schema.logical_type().is_some_and(|logical| logical != LogicalType::Decimal);
        if let Some(schema) =
            schema.filter(|schema| !is_time(schema) && !matches!(schema.ty, Type::String | Type::Int64))
        {
            return Err(connect_exception(format!(
                "Schema {schema} does not correspond to a known timestamp type format"
            )));
        }
        let unix_ms = match value {
            Value::Null => return Ok(Value::Null),
            Value::Date(unix_ms) => *unix_ms,
            Value::Int64(time) => rescale(*time, self.units_per_second, 1000),
            Value::String(text) => self.parse(text)?,
            _ => {
                let class = value.java_class();
                return Err(data_exception(format!(
                    "TimestampConverter does not support class {class} objects as timestamps"
                )));
            }
        };
        Ok(match self.target.logical_type() {
            None if self.target.ty == Type::String => Value::String(format_date(&self.pattern, unix_ms)?),
            None => Value::Int64(rescale(unix_ms, 1000, self.units_per_second)),
            Some(LogicalType::Date) => Value::Date(unix_ms.wrapping_sub(unix_ms.rem_euclid(DAY_MS))),
            Some(LogicalType::Time) => Value::Date(unix_ms.rem_euclid(DAY_MS)),
            Some(_) => Value::Date(unix_ms),
        })
    }

    fn parse(&self, text: &str) -> Result<i64> {
        let pattern = &self.pattern;
        if pattern.is_empty() {
            return Err(null_pointer("java.text.SimpleDateFormat.parse(String)", "\"config.format\""));
        }
        parse_date(pattern, text).ok_or_else(|| {
            data_exception(format!("Could not parse timestamp: value ({text}) does not match pattern ({pattern})"))
                .caused_by(JavaError::new("java.text.ParseException", format!("Unparseable date: \"{text}\"")))
        })
    }
}

/// Converts between two units, given as units per second. Like `TimeUnit`, it truncates and saturates.
fn rescale(time: i64, from: i64, to: i64) -> i64 {
    if to > from { time.saturating_mul(to / from) } else { time / (from / to) }
}
