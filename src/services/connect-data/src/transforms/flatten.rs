//! `Flatten`: moves nested fields to the top, and joins their names.

use super::shape::Shape;
use super::{Class, Operation};
use crate::config::{ConfigKey, ConfigType, Importance};
use crate::data::{ConnectRecord, Map, Schema, SchemaAndValue, SchemaBuilder, Struct, Type, Value};
use crate::error::{Result, data_exception};
use std::sync::Arc;

/// The longest joined name. Every nested field repeats its prefix, so a small record could otherwise become huge.
const MAX_NAME_BYTES: usize = 1000;

pub(super) const FLATTEN: Class = Class {
    name: "Flatten",
    has_sides: true,
    keys: || {
        vec![ConfigKey::optional(
            "delimiter",
            ConfigType::String,
            Some("."),
            Importance::Medium,
            "The text between names.",
        )]
    },
    configure: |config| Ok(Arc::new(Flatten { delimiter: config.text("delimiter").to_owned() })),
};

#[derive(Debug)]
struct Flatten {
    delimiter: String,
}

impl Operation for Flatten {
    fn apply(&self, data: &mut SchemaAndValue, _: &mut ConnectRecord) -> Result<()> {
        if data.value.is_null() {
            return Ok(());
        }
        *data = match Shape::of(data, "flattening")? {
            Shape::Map(map) => {
                let mut entries = Vec::new();
                self.add_entries(&mut entries, "", map)?;
                Map::linked(entries).into()
            }
            Shape::Struct(fields) => {
                let schema = fields.schema();
                let mut builder = schema.basics(Type::Struct);
                self.add_fields(&mut builder, "", schema, schema.is_optional)?;
                let mut flat = Struct::new(builder.build());
                self.add_values(&mut flat, "", fields)?;
                flat.into()
            }
        };
        Ok(())
    }
}

impl Flatten {
    fn join(&self, prefix: &str, name: &str) -> Result<String> {
        match prefix.len() + self.delimiter.len() + name.len() {
            _ if prefix.is_empty() => Ok(name.to_owned()),
            ..=MAX_NAME_BYTES => Ok([prefix, &self.delimiter, name].concat()),
            length => Err(data_exception(format!(
                "Field name length ({length}) exceeds the maximum allowed ({MAX_NAME_BYTES})"
            ))),
        }
    }

    fn add_entries(&self, entries: &mut Vec<(Value, Value)>, prefix: &str, map: &Map) -> Result<()> {
        for (key, value) in map.iter() {
            let (name, class) = (self.join(prefix, &key.to_string())?, value.java_class());
            match value {
                Value::Map(nested) => self.add_entries(entries, &name, nested)?,
                Value::Decimal(_) | Value::Date(_) => {
                    return Err(data_exception(format!(
                        "Flatten transformation was passed a value of type class {class} which is not supported by Connect's data API"
                    )));
                }
                _ => entries.push((Value::String(name), value.clone())),
            }
        }
        Ok(())
    }

    /// A field is optional if any struct around it is.
    fn add_fields(&self, flat: &mut SchemaBuilder, prefix: &str, schema: &Schema, is_optional: bool) -> Result<()> {
        for field in schema.fields() {
            let (name, is_optional) = (self.join(prefix, &field.name)?, is_optional || field.schema.is_optional);
            match field.schema.ty {
                Type::Struct => self.add_fields(flat, &name, &field.schema, is_optional)?,
                Type::Map => {
                    return Err(data_exception(format!(
                        "Flatten transformation does not support MAP for record with schemas (for field {name})."
                    )));
                }
                _ => flat.add_field(&name, field.schema.to_builder().optional(is_optional).build())?,
            }
        }
        Ok(())
    }

    fn add_values(&self, flat: &mut Struct, prefix: &str, fields: &Struct) -> Result<()> {
        for (field, value) in fields.values(true) {
            let name = self.join(prefix, &field.name)?;
            match value {
                Value::Struct(nested) => self.add_values(flat, &name, nested)?,
                _ if field.schema.ty == Type::Struct => {}
                _ => flat.put(&name, value.clone())?,
            }
        }
        Ok(())
    }
}
