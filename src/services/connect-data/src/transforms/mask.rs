//! `MaskField`: replaces fields with an empty value of their type, or with a given one.

use super::shape::{Shape, entry, fill};
use super::{Class, Operation, USE_DEFAULT, names_key, use_default_key};
use crate::config::{ConfigKey, ConfigType, Importance, Validator};
use crate::data::{ConnectRecord, Decimal, Map, SchemaAndValue, Type, Value};
use crate::error::{Result, data_exception, lang_error};
use ottla_client::JavaError;
use std::sync::Arc;

pub(super) const MASK_FIELD: Class = Class {
    name: "MaskField",
    has_sides: true,
    keys: || {
        let replacement = ConfigKey::optional(
            "replacement",
            ConfigType::String,
            None,
            Importance::Low,
            "The value for masked fields.",
        );
        vec![
            names_key("fields", "The fields to mask."),
            replacement.validator(Validator::NonEmptyString),
            use_default_key(),
        ]
    },
    configure: |config| {
        let (fields, replacement) = (config.list("fields").to_vec(), config.string("replacement").map(str::to_owned));
        Ok(Arc::new(MaskField { fields, replacement, use_default: config.boolean(USE_DEFAULT) }))
    },
};

#[derive(Debug)]
struct MaskField {
    fields: Vec<String>,
    replacement: Option<String>,
    use_default: bool,
}

impl Operation for MaskField {
    fn apply(&self, data: &mut SchemaAndValue, _: &mut ConnectRecord) -> Result<()> {
        *data = match Shape::of(data, "mask fields")? {
            Shape::Map(map) => {
                let entries = self.fields.iter().map(|name| Ok((name.as_str().into(), self.mask(entry(map, name))?)));
                map.with_entries(entries.collect::<Result<_>>()?).into()
            }
            Shape::Struct(fields) => fill(fields.schema().clone(), |name| {
                let value = fields.lookup(name, self.use_default)?;
                if self.fields.iter().any(|field| field == name) { self.mask(value) } else { Ok(value.clone()) }
            })?
            .into(),
        };
        Ok(())
    }
}

impl MaskField {
    fn mask(&self, value: &Value) -> Result<Value> {
        let class = value.java_class();
        let in_same_type = |number: Decimal| match value.schema_type() {
            Some(ty) => Value::Decimal(number).to_number(ty).unwrap_or_default(),
            None => Value::Decimal(number),
        };
        let is_number = value.to_number(Type::Int64).is_some();
        Ok(match (value, self.replacement.as_deref()) {
            (Value::Null, _) => Value::Null,
            (Value::String(_), text) => text.unwrap_or_default().into(),
            (_, None) if is_number => in_same_type(Decimal::default()),
            (_, Some(text)) if is_number => {
                in_same_type(Decimal::parse(text).ok_or_else(|| not_a_number(text, value))?)
            }
            (_, Some(_)) => {
                return Err(data_exception(format!(
                    "Cannot mask value of type class {class} with custom replacement."
                )));
            }
            (Value::Boolean(_), _) => Value::Boolean(false),
            (Value::Date(_), _) => Value::Date(0),
            (Value::Array(_), _) => Value::Array(Vec::new()),
            (Value::Map(_), _) => Value::Map(Map::hashed(Vec::new())),
            _ => return Err(data_exception(format!("Cannot mask value of type: class {class}"))),
        })
    }
}

fn not_a_number(text: &str, masked: &Value) -> JavaError {
    let target = if matches!(masked, Value::Decimal(_)) { "number" } else { "a number" };
    let c = text.chars().find(|c| !c.is_ascii_digit() && !"+-.".contains(*c)).unwrap_or('.');
    let reason =
        format!("Character {c} is neither a decimal digit number, decimal point, nor \"e\" notation exponential mark.");
    data_exception(format!("Unable to convert {text} (class java.lang.String) to {target}"))
        .caused_by(lang_error("NumberFormatException", reason))
}
