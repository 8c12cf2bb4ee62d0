//! `DropHeaders`, `InsertHeader` and `HeaderFrom`.

use super::shape::{Shape, copy, entry, map_fields};
use super::{Class, Operation, USE_DEFAULT, names_key, use_default_key};
use crate::config::{ConfigKey, ConfigType, ConfigValue, Importance, Validator, invalid_value};
use crate::converters::parse_string;
use crate::data::{ConnectRecord, Header, SchemaAndValue};
use crate::error::{Result, null_pointer};
use crate::java::or_null;
use ottla_client::JavaError;
use std::sync::Arc;

pub(super) const DROP_HEADERS: Class = Class {
    name: "DropHeaders",
    has_sides: false,
    keys: || vec![names_key("headers", "The headers to remove.")],
    configure: |config| Ok(Arc::new(DropHeaders(config.list("headers").to_vec()))),
};

#[derive(Debug)]
struct DropHeaders(Vec<String>);

impl Operation for DropHeaders {
    fn apply(&self, _: &mut SchemaAndValue, record: &mut ConnectRecord) -> Result<()> {
        record.headers.retain(|header| !self.0.contains(&header.key));
        Ok(())
    }
}

pub(super) const INSERT_HEADER: Class = Class {
    name: "InsertHeader",
    has_sides: false,
    keys: || {
        let key = |name, doc| {
            ConfigKey::required(name, ConfigType::String, Importance::High, doc).validator(Validator::NonNull)
        };
        vec![key("header", "The header's name."), key("value.literal", "The header's value.")]
    },
    configure: |config| {
        let header = Header { key: config.text("header").to_owned(), data: parse_string(config.text("value.literal")) };
        Ok(Arc::new(InsertHeader(header)))
    },
};

#[derive(Debug)]
struct InsertHeader(Header);

impl Operation for InsertHeader {
    fn apply(&self, _: &mut SchemaAndValue, record: &mut ConnectRecord) -> Result<()> {
        record.headers.push(self.0.clone());
        Ok(())
    }
}

pub(super) const HEADER_FROM: Class = Class {
    name: "HeaderFrom",
    has_sides: true,
    keys: || {
        let list = |name, doc| {
            ConfigKey::required(name, ConfigType::List, Importance::High, doc).validator(Validator::Custom(non_empty))
        };
        vec![
            list("fields", "The fields to copy or move."),
            list("headers", "The header for each field."),
            ConfigKey::required("operation", ConfigType::String, Importance::High, "Whether to move or copy.")
                .validator(Validator::OneOf(&["move", "copy"])),
            use_default_key(),
        ]
    },
    configure: |config| {
        let (fields, headers) = (config.list("fields").to_vec(), config.list("headers").to_vec());
        if fields.len() != headers.len() {
            return Err(JavaError::config(
                "'fields' config must have the same number of elements as 'headers' config.",
            ));
        }
        let is_move = config.text("operation") == "move";
        Ok(Arc::new(HeaderFrom { fields, headers, is_move, use_default: config.boolean(USE_DEFAULT) }))
    },
};

fn non_empty(name: &str, value: Option<&ConfigValue>) -> Result<()> {
    match value.and_then(ConfigValue::list) {
        Some([_, ..]) => Ok(()),
        _ => Err(invalid_value(name, or_null(value.map(ConfigValue::to_java_text)), "Empty list")),
    }
}

#[derive(Debug)]
struct HeaderFrom {
    fields: Vec<String>,
    headers: Vec<String>,
    is_move: bool,
    use_default: bool,
}

impl Operation for HeaderFrom {
    fn apply(&self, data: &mut SchemaAndValue, record: &mut ConnectRecord) -> Result<()> {
        let shape = Shape::of(data, if self.is_move { "header move" } else { "header copy" })?;
        for (name, key) in self.fields.iter().zip(&self.headers) {
            let data = match shape {
                Shape::Map(map) => SchemaAndValue::schemaless(entry(map, name).clone()),
                Shape::Struct(fields) => {
                    let field = fields.schema().field(name).ok_or_else(|| {
                        let lookup = "the return value of \"org.apache.kafka.connect.data.Schema.field(String)\"";
                        null_pointer("org.apache.kafka.connect.data.Field.schema()", lookup)
                    })?;
                    SchemaAndValue::new(field.schema.clone(), fields.lookup(name, self.use_default)?.clone())
                }
            };
            record.headers.push(Header { key: key.clone(), data });
        }
        let is_moved = |name: &str| self.is_move && self.fields.iter().any(|field| field == name);
        *data = match shape {
            Shape::Map(map) => {
                let mut map = map.with_entries(Vec::new());
                map.remove(|key| key.as_str().is_some_and(is_moved));
                map.into()
            }
            Shape::Struct(_) if !self.is_move => return Ok(()),
            Shape::Struct(fields) => {
                let schema = map_fields(fields.schema(), |field| {
                    Ok((!is_moved(&field.name)).then(|| (&*field.name, field.schema.clone())))
                })?;
                copy(schema.build(), fields, self.use_default)?.into()
            }
        };
        Ok(())
    }
}
