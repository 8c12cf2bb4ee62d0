//! Checks a value against a schema (`ConnectSchema.validateValue`).

use super::{LogicalType, SchemaBuilder, Value};
use crate::error::{Result, data_exception};

impl SchemaBuilder {
    /// Checks `value`, which belongs to the named field, if any.
    pub(crate) fn validate(&self, field: Option<&str>, value: &Value) -> Result<()> {
        self.validate_at(value, &|| field.map_or_else(|| "value".to_owned(), |name| format!("field: \"{name}\"")))
    }

    fn validate_at(&self, value: &Value, location: &dyn Fn() -> String) -> Result<()> {
        if value.is_null() {
            let message = || format!("Invalid value: null used for required {}, schema type: {}", location(), self.ty);
            return if self.is_optional { Ok(()) } else { Err(data_exception(message())) };
        }
        let matches = match self.logical_type() {
            Some(LogicalType::Decimal) => matches!(value, Value::Decimal(_)),
            Some(_) => matches!(value, Value::Date(_)),
            None => value.schema_type() == Some(self.ty),
        };
        if !matches {
            let name = self.name.as_ref().map(|name| format!(" \"{name}\"")).unwrap_or_default();
            let (ty, class, location) = (self.ty, value.java_class(), location());
            return Err(data_exception(format!(
                "Invalid Java object for schema{name} with type {ty}: class {class} for {location}"
            )));
        }
        match (value, &self.key_schema, &self.value_schema) {
            (Value::Struct(value), ..) if !value.has_schema(self) => {
                Err(data_exception("Struct schemas do not match."))
            }
            (Value::Struct(value), ..) => value.validate(),
            (Value::Array(items), _, Some(schema)) => items
                .iter()
                .try_for_each(|item| schema.validate_at(item, &|| format!("element of array {}", location()))),
            (Value::Map(map), Some(keys), Some(values)) => map.iter().try_for_each(|(key, value)| {
                keys.validate_at(key, &|| format!("key of map {}", location()))?;
                values.validate_at(value, &|| format!("value of map {}", location()))
            }),
            (Value::Array(_), ..) => {
                Err(data_exception(format!("No schema defined for element of array {}", location())))
            }
            (Value::Map(_), keys, _) => {
                let part = if keys.is_none() { "key" } else { "value" };
                Err(data_exception(format!("No schema defined for {part} of map {}", location())))
            }
            _ => Ok(()),
        }
    }
}
