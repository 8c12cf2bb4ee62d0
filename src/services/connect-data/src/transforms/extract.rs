//! `ExtractField`: replaces the key or value with one of its fields.

use super::shape::{Shape, entry};
use super::{Class, Operation, USE_DEFAULT, use_default_key};
use crate::config::{ConfigKey, ConfigType, Importance, Validator};
use crate::data::{ConnectRecord, Schema, SchemaAndValue, Type, Value};
use crate::error::{Result, data_exception, illegal_argument};
use ottla_client::JavaError;
use std::sync::Arc;

const SYNTAX: &str = "field.syntax.version";

pub(super) const EXTRACT_FIELD: Class = Class {
    name: "ExtractField",
    has_sides: true,
    keys: || {
        vec![
            ConfigKey::required("field", ConfigType::String, Importance::Medium, "The field to extract."),
            use_default_key(),
            ConfigKey::optional(
                SYNTAX,
                ConfigType::String,
                Some("V1"),
                Importance::High,
                "With V2, dots select nested fields.",
            )
            .validator(Validator::OneOfIgnoreCase(&["V1", "V2"])),
        ]
    },
    configure: |config| {
        let path = config.text("field").to_owned();
        let steps =
            if config.text(SYNTAX).eq_ignore_ascii_case("V2") { split_path(&path)? } else { vec![path.clone()] };
        Ok(Arc::new(ExtractField { path, steps, use_default: config.boolean(USE_DEFAULT) }))
    },
};

/// Splits a path at its dots. Backticks quote a name, and a backslash escapes a backtick that a dot follows.
fn split_path(path: &str) -> Result<Vec<String>> {
    let mut steps = Vec::new();
    let mut rest = Some(path);
    while let Some(text) = rest {
        let (step, after) = match text.strip_prefix('`') {
            None => {
                text.split_once('.').map_or((text.to_owned(), None), |(step, after)| (step.to_owned(), Some(after)))
            }
            Some(quoted) => {
                let closes = |end: &usize| {
                    !quoted[..*end].ends_with('\\') && matches!(quoted.as_bytes().get(end + 1), None | Some(b'.'))
                };
                let end = quoted.match_indices('`').map(|(end, _)| end).find(closes).ok_or_else(|| {
                    JavaError::config(format!(
                        "Incomplete backtick pair in path: [{path}], consider adding a backslash before backtick at position {} to \
                         escape it",
                        path.len() - text.len()
                    ))
                })?;
                (quoted[..end].replace("\\`.", "`."), quoted.get(end + 2..))
            }
        };
        steps.push(step);
        rest = after;
    }
    Ok(steps)
}

#[derive(Debug)]
struct ExtractField {
    path: String,
    steps: Vec<String>,
    use_default: bool,
}

impl Operation for ExtractField {
    fn apply(&self, data: &mut SchemaAndValue, _: &mut ConnectRecord) -> Result<()> {
        if !data.value.is_null() {
            Shape::of(data, "field extraction")?;
        }
        let schema = data.schema.as_ref().map(|schema| self.schema_in(schema)).transpose()?;
        let mut value = &data.value;
        for (index, step) in self.steps.iter().enumerate() {
            value = match value {
                Value::Null => break,
                _ => match Shape::require(value, schema.is_some(), "nested field access")? {
                    Shape::Map(map) => entry(map, step),
                    Shape::Struct(fields) => fields.lookup(step, self.use_default || index + 1 < self.steps.len())?,
                },
            };
        }
        *data = SchemaAndValue { schema, value: value.clone() };
        Ok(())
    }
}

impl ExtractField {
    fn schema_in(&self, schema: &Schema) -> Result<Schema> {
        self.steps.iter().try_fold(schema.clone(), |schema, step| match schema.field(step) {
            Some(field) => Ok(field.schema.clone()),
            None if schema.ty == Type::Struct => Err(illegal_argument(format!("Unknown field: {}", self.path))),
            None => Err(data_exception("Cannot look up fields on non-struct type")),
        })
    }
}
