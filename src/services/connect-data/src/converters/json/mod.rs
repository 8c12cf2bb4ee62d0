//! `JsonConverter`: JSON, with or without an envelope that carries the schema.

mod binary;
mod node;
mod read;
mod schema;
mod write;

use crate::config::{ConfigDef, ConfigKey, ConfigType, Importance, Props, Validator, Width};
use crate::data::{Schema, SchemaAndValue};
use crate::error::{Result, data_exception};
use bytes::Bytes;
use node::Node;

const NO_ENVELOPE: &str = "JsonConverter with schemas.enable requires \"schema\" and \"payload\" fields and may not contain \
    additional fields. If you are trying to deserialize plain JSON data, set schemas.enable=false in your converter configuration.";

pub(super) fn config_keys() -> Vec<ConfigKey> {
    use ConfigType::{Boolean, Int, String};
    use Importance::{High, Low};
    vec![
        ConfigKey::optional("schemas.enable", Boolean, Some("true"), High, "Whether each record carries its schema.")
            .in_group("Schemas", 0, Width::Medium, "Enable Schemas"),
        ConfigKey::optional("schemas.cache.size", Int, Some("1000"), High, "The number of cached schemas.").in_group(
            "Schemas",
            1,
            Width::Medium,
            "Schema Cache Size",
        ),
        ConfigKey::optional("schema.content", String, None, High, "The schema of all records that a sink reads.")
            .in_group("Schemas", 2, Width::Medium, "Schema Content"),
        ConfigKey::optional("decimal.format", String, Some("BASE64"), Low, "How decimals are written.")
            .validator(Validator::OneOfIgnoreCase(&["BASE64", "NUMERIC"]))
            .in_group("Serialization", 0, Width::Medium, "Decimal Format"),
        ConfigKey::optional(
            "replace.null.with.default",
            Boolean,
            Some("true"),
            Low,
            "Whether a null becomes the default.",
        )
        .in_group("Serialization", 1, Width::Medium, "Replace null with default"),
    ]
}

/// Kafka's `JsonConverter`.
#[derive(Clone, Debug)]
pub struct JsonConverter {
    has_schemas: bool,
    has_numeric_decimals: bool,
    replaces_null: bool,
    /// The schema from `schema.content`.
    pub(super) fixed_schema: Option<Schema>,
}

impl JsonConverter {
    /// A converter with `schemas.enable=false`, as Connect uses for its offsets.
    pub fn schemaless() -> JsonConverter {
        JsonConverter { has_schemas: false, has_numeric_decimals: false, replaces_null: true, fixed_schema: None }
    }

    /// A converter with these settings.
    ///
    /// # Errors
    /// A setting is invalid.
    pub fn new(props: &Props) -> Result<JsonConverter> {
        let config = ConfigDef::new(config_keys()).parse(props)?;
        let mut converter = JsonConverter {
            has_schemas: config.boolean("schemas.enable"),
            has_numeric_decimals: config.text("decimal.format").eq_ignore_ascii_case("NUMERIC"),
            replaces_null: config.boolean("replace.null.with.default"),
            fixed_schema: None,
        };
        if let Some(text) = config.string("schema.content").filter(|text| !text.is_empty()) {
            let node = Node::parse(text.as_bytes()).map_err(|error| {
                data_exception("Failed to parse schema in converter config due to serialization error: ")
                    .caused_by(error)
            })?;
            converter.fixed_schema = converter.read_schema(&node)?;
        }
        Ok(converter)
    }

    /// `fromConnectData`. A null without a schema stays null.
    ///
    /// # Errors
    /// The value does not match its schema, or has no JSON form.
    pub fn serialize(&self, data: &SchemaAndValue) -> Result<Option<Bytes>> {
        let schema = data.schema.as_deref();
        if schema.is_none() && data.value.is_null() {
            return Ok(None);
        }
        let mut json = String::new();
        if self.has_schemas {
            json.push_str("{\"schema\":");
            self.write_schema(&mut json, schema, None)?;
            json.push_str(",\"payload\":");
        }
        self.write_value(&mut json, schema, &data.value)?;
        json.extend(self.has_schemas.then_some('}'));
        Ok(Some(json.into()))
    }

    /// `toConnectData`.
    ///
    /// # Errors
    /// The bytes are not JSON, lack the envelope, or do not match their schema.
    pub fn deserialize(&self, bytes: Option<&[u8]>) -> Result<SchemaAndValue> {
        let Some(bytes) = bytes else { return Ok(SchemaAndValue::default()) };
        let node = Node::parse(bytes).map_err(|error| {
            data_exception("Converting byte[] to Kafka Connect data failed due to serialization error: ")
                .caused_by(error)
        })?;
        let (schema, payload) = match (node.get("schema"), node.get("payload")) {
            _ if !self.has_schemas => (None, &node),
            _ if self.fixed_schema.is_some() => (self.fixed_schema.clone(), &node),
            (Some(schema), Some(payload)) if node.children().len() == 2 => (self.read_schema(schema)?, payload),
            _ => return Err(data_exception(NO_ENVELOPE)),
        };
        Ok(SchemaAndValue { value: read::Reader::new(self).value(schema.as_ref(), payload)?, schema })
    }
}
