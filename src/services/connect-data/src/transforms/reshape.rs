//! `HoistField`, `SetSchemaMetadata` and `ValueToKey`.

use super::shape::{Shape, copy, entry, fields_of, fill};
use super::{Class, Operation, USE_DEFAULT, names_key, use_default_key};
use crate::config::{ConfigKey, ConfigType, ConfigValue, Importance};
use crate::data::{ConnectRecord, Map, SchemaAndValue, SchemaBuilder, Type, Value};
use crate::error::{Result, data_exception};
use ottla_client::JavaError;
use std::sync::Arc;

pub(super) const HOIST_FIELD: Class = Class {
    name: "HoistField",
    has_sides: true,
    keys: || vec![ConfigKey::required("field", ConfigType::String, Importance::Medium, "The name of the only field.")],
    configure: |config| Ok(Arc::new(HoistField(config.text("field").to_owned()))),
};

#[derive(Debug)]
struct HoistField(String);

impl Operation for HoistField {
    fn apply(&self, data: &mut SchemaAndValue, _: &mut ConnectRecord) -> Result<()> {
        *data = match data.schema.clone() {
            None => Map::hashed(vec![(self.0.as_str().into(), std::mem::take(&mut data.value))]).into(),
            Some(schema) => {
                let mut builder = SchemaBuilder::new(Type::Struct);
                builder.add_field(&self.0, schema)?;
                fill(builder.build(), |_| Ok(data.value.clone()))?.into()
            }
        };
        Ok(())
    }
}

pub(super) const SET_SCHEMA_METADATA: Class = Class {
    name: "SetSchemaMetadata",
    has_sides: true,
    keys: || {
        vec![
            ConfigKey::optional("schema.name", ConfigType::String, None, Importance::High, "The schema's new name."),
            ConfigKey::optional("schema.version", ConfigType::Int, None, Importance::High, "The schema's new version."),
            use_default_key(),
        ]
    },
    configure: |config| {
        let name = config.string("schema.name").map(str::to_owned);
        let version = config.get("schema.version").and_then(ConfigValue::number).map(|version| version as i32);
        if name.is_none() && version.is_none() {
            return Err(JavaError::config("Neither schema name nor version configured"));
        }
        Ok(Arc::new(SetSchemaMetadata { name, version, use_default: config.boolean(USE_DEFAULT) }))
    },
};

#[derive(Debug)]
struct SetSchemaMetadata {
    name: Option<String>,
    version: Option<i32>,
    use_default: bool,
}

impl Operation for SetSchemaMetadata {
    fn apply(&self, data: &mut SchemaAndValue, _: &mut ConnectRecord) -> Result<()> {
        let Some(schema) = &data.schema else {
            let missing = || data_exception("Schema required for [updating schema metadata]");
            return if data.value.is_null() { Ok(()) } else { Err(missing()) };
        };
        // Kafka lists the fields, so only a struct schema can be changed.
        fields_of(schema)?;
        let mut builder = schema.to_builder();
        builder.name = self.name.clone().or(builder.name);
        builder.version = self.version.or(builder.version);
        *data = match &data.value {
            Value::Struct(fields) => copy(builder.build(), fields, self.use_default)?.into(),
            value => SchemaAndValue::new(builder.build(), value.clone()),
        };
        Ok(())
    }
}

pub(super) const VALUE_TO_KEY: Class = Class {
    name: "ValueToKey",
    has_sides: false,
    keys: || vec![names_key("fields", "The value's fields that form the key."), use_default_key()],
    configure: |config| {
        Ok(Arc::new(ValueToKey { fields: config.list("fields").to_vec(), use_default: config.boolean(USE_DEFAULT) }))
    },
};

#[derive(Debug)]
struct ValueToKey {
    fields: Vec<String>,
    use_default: bool,
}

impl Operation for ValueToKey {
    fn apply(&self, data: &mut SchemaAndValue, record: &mut ConnectRecord) -> Result<()> {
        record.key = match Shape::of(data, "copying fields from value to key")? {
            Shape::Map(map) => {
                let entries = self.fields.iter().map(|name| (name.as_str().into(), entry(map, name).clone()));
                Map::with_capacity(self.fields.len(), entries.collect()).into()
            }
            Shape::Struct(fields) => {
                let mut builder = SchemaBuilder::new(Type::Struct);
                for name in &self.fields {
                    let field = fields
                        .schema()
                        .field(name)
                        .ok_or_else(|| data_exception(format!("Field does not exist: {name}")))?;
                    builder.add_field(name, field.schema.clone())?;
                }
                copy(builder.build(), fields, self.use_default)?.into()
            }
        };
        Ok(())
    }
}
