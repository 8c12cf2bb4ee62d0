//! `Cast`: changes the type of fields, or of the whole key or value.

use super::shape::{Shape, entry, fill, map_fields};
use super::{Class, Operation, USE_DEFAULT, use_default_key};
use crate::config::{ConfigKey, ConfigType, ConfigValue, Importance, Validator, invalid_value};
use crate::data::{
    ConnectRecord, LogicalType, Schema, SchemaAndValue, SchemaBuilder, Type, Value, date_to_days, time_to_millis,
};
use crate::error::{Result, data_exception, lang_error};
use crate::java::{iso_text, parse_double, parse_integer, split_at_colons, trim};
use base64::{Engine, prelude::BASE64_STANDARD};
use ottla_client::JavaError;
use std::sync::Arc;

const PURPOSE: &str = "cast types";
const TARGETS: &str = "INT8, INT16, INT32, INT64, FLOAT32, FLOAT64, BOOLEAN, STRING";

pub(super) const CAST: Class = Class {
    name: "Cast",
    has_sides: true,
    keys: || {
        let check = |_: &str, spec: Option<&ConfigValue>| {
            parse_spec(spec.and_then(ConfigValue::list).unwrap_or_default()).map(drop)
        };
        let spec = ConfigKey::required("spec", ConfigType::List, Importance::High, "Pairs of field:type, or one type.");
        vec![spec.validator(Validator::Custom(check)), use_default_key()]
    },
    configure: |config| {
        Ok(Arc::new(Cast { spec: parse_spec(config.list("spec"))?, use_default: config.boolean(USE_DEFAULT) }))
    },
};

#[derive(Debug)]
enum Spec {
    Whole(Type),
    Fields(Vec<(String, Type)>),
}

fn parse_spec(items: &[String]) -> Result<Spec> {
    let (mut whole, mut fields) = (None, Vec::new());
    for item in items {
        match split_at_colons(item)[..] {
            [ty] => whole = Some(target(trim(ty))?),
            [field, ty] => fields.push((trim(field).to_owned(), target(trim(ty))?)),
            _ => {
                return Err(invalid_value(
                    "renames",
                    format!("[{}]", items.join(", ")),
                    format!("Invalid rename mapping: {item}"),
                ));
            }
        }
    }
    match (whole, items.len()) {
        (_, 0) => Err(JavaError::config("Must specify at least one field to cast.")),
        (None, _) => Ok(Spec::Fields(fields)),
        (Some(ty), 1) => Ok(Spec::Whole(ty)),
        _ => Err(JavaError::config(
            "Cast transformations that specify a type to cast the entire value to may only specify a single cast in their spec",
        )),
    }
}

fn target(name: &str) -> Result<Type> {
    // Kafka passes its message as the name of the setting, and the cause as the value.
    Err(JavaError::config(match Type::ALL.into_iter().find(|ty| ty.name().eq_ignore_ascii_case(name)) {
        Some(ty @ (Type::Bytes | Type::Array | Type::Map | Type::Struct)) => {
            format!("Cast transformation does not support casting to {ty}; supported types are [{TARGETS}]")
        }
        Some(ty) => return Ok(ty),
        None => format!(
            "Invalid value java.lang.IllegalArgumentException: No enum constant org.apache.kafka.connect.data.Schema.Type.{} for \
             configuration Invalid type found in casting spec: {name}",
            name.to_uppercase()
        ),
    }))
}

#[derive(Debug)]
struct Cast {
    spec: Spec,
    use_default: bool,
}

impl Operation for Cast {
    fn apply(&self, data: &mut SchemaAndValue, _: &mut ConnectRecord) -> Result<()> {
        *data = match (&self.spec, &data.schema) {
            _ if data.value.is_null() => return Ok(()),
            (Spec::Whole(ty), schema) => SchemaAndValue {
                schema: schema.as_ref().map(|schema| finish(schema.basics(*ty), schema)).transpose()?,
                value: cast(schema.as_ref(), &data.value, *ty)?,
            },
            (Spec::Fields(casts), _) => self.cast_fields(casts, data)?,
        };
        Ok(())
    }
}

impl Cast {
    fn cast_fields(&self, casts: &[(String, Type)], data: &SchemaAndValue) -> Result<SchemaAndValue> {
        let target = |name: &str| casts.iter().rfind(|(field, _)| field == name).map(|(_, ty)| *ty);
        let cast_schema = |schema: &Schema| {
            let builder = map_fields(schema, |field| {
                let changed =
                    target(&field.name).map(|ty| finish(SchemaBuilder::new(ty), &field.schema)).transpose()?;
                Ok(Some((&field.name, changed.unwrap_or_else(|| field.schema.clone()))))
            });
            finish(builder?, schema)
        };
        let schema = data.schema.as_ref().map(cast_schema).transpose()?;
        Ok(match Shape::of(data, PURPOSE)? {
            Shape::Map(map) => {
                let entries =
                    casts.iter().map(|(name, ty)| Ok((name.as_str().into(), cast(None, entry(map, name), *ty)?)));
                map.with_entries(entries.collect::<Result<_>>()?).into()
            }
            Shape::Struct(fields) => fill(schema.unwrap_or_else(|| fields.schema().clone()), |name| {
                let (value, field) = (fields.lookup(name, self.use_default)?, fields.schema().field(name));
                target(name).map_or_else(|| Ok(value.clone()), |ty| cast(field.map(|field| &field.schema), value, ty))
            })?
            .into(),
        })
    }
}

/// Gives `builder` the optionality of `original`, and its default in the new type.
fn finish(builder: SchemaBuilder, original: &Schema) -> Result<Schema> {
    let mut builder = builder.optional(original.is_optional);
    if !original.default.is_null() {
        builder.set_default(cast(Some(original), &original.default, builder.ty)?)?;
    }
    Ok(builder.build())
}

fn cast(schema: Option<&Schema>, value: &Value, ty: Type) -> Result<Value> {
    let class = value.java_class();
    match schema.map(|schema| schema.ty).or(value.schema_type()) {
        _ if value.is_null() => return Ok(Value::Null),
        None => {
            return Err(data_exception(format!(
                "Cast transformation was passed a value of type class {class} which is not supported by Connect's data API"
            )));
        }
        Some(from @ (Type::Array | Type::Map | Type::Struct)) => {
            return Err(data_exception(format!(
                "Cast transformation does not support casting from {from}; supported types are [{TARGETS}, BYTES]"
            )));
        }
        Some(_) => {}
    }
    let number = match (value, ty, schema.and_then(|schema| schema.logical_type())) {
        (Value::Date(unix_ms), Type::String, _) => return Ok(Value::String(iso_text(*unix_ms))),
        (Value::Bytes(bytes), Type::String, _) => return Ok(Value::String(BASE64_STANDARD.encode(bytes))),
        (_, Type::String, _) => return Ok(Value::String(value.to_string())),
        (Value::String(text), Type::Boolean, _) => return Ok(Value::Boolean(text.eq_ignore_ascii_case("true"))),
        (Value::String(text), ..) => parse(text, ty).map_err(|error| {
            data_exception(format!("Value ({text}) was out of range for requested data type")).caused_by(error)
        })?,
        (Value::Boolean(value), ..) => Value::Int8(i8::from(*value)),
        (Value::Date(unix_ms), _, Some(LogicalType::Date)) => Value::Int32(date_to_days(*unix_ms)?),
        (Value::Date(unix_ms), _, Some(LogicalType::Time)) => Value::Int32(time_to_millis(*unix_ms)?),
        (Value::Date(unix_ms), _, Some(LogicalType::Timestamp)) => Value::Int64(*unix_ms),
        _ => value.clone(),
    };
    let result = match ty {
        Type::Boolean => number.to_number(Type::Int64).map(|long| Value::Boolean(long != Value::Int64(0))),
        _ => number.to_number(ty),
    };
    result.ok_or_else(|| data_exception(format!("Unexpected type in Cast transformation: class {class}")))
}

/// Parses a number that fits into `ty`.
fn parse(text: &str, ty: Type) -> Result<Value> {
    match ty {
        Type::Float32 | Type::Float64 => parse_double(text).map(Value::Float64),
        Type::Int64 => parse_integer(text).map(Value::Int64),
        _ => {
            let number = Value::Int32(parse_integer(text)?);
            let fits = number.to_number(ty).and_then(|narrow| narrow.as_i64()) == number.as_i64();
            let out_of_range =
                || lang_error("NumberFormatException", format!("Value out of range. Value:\"{text}\" Radix:10"));
            fits.then_some(number).ok_or_else(out_of_range)
        }
    }
}
