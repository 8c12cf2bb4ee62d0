//! Values of a struct schema.

use super::{Field, Schema, SchemaBuilder, Value};
use crate::error::{Result, data_exception};
use std::fmt;

/// A value with named fields that a schema describes.
#[derive(Clone, Debug, PartialEq)]
pub struct Struct {
    schema: Schema,
    values: Vec<Value>,
}

impl Struct {
    /// A struct whose fields are all null.
    pub fn new(schema: Schema) -> Struct {
        Struct { values: vec![Value::Null; schema.fields().len()], schema }
    }

    /// The schema.
    pub fn schema(&self) -> &Schema {
        &self.schema
    }

    /// The fields and their values, in order. Defaults are not applied.
    pub fn iter(&self) -> impl Iterator<Item = (&Field, &Value)> {
        self.schema.fields().iter().zip(&self.values)
    }

    /// The fields and their values. A null becomes the field's default if `use_default` is set.
    pub(crate) fn values(&self, use_default: bool) -> impl Iterator<Item = (&Field, &Value)> {
        self.iter().map(move |(field, value)| {
            (field, if use_default && value.is_null() { &field.schema.default } else { value })
        })
    }

    pub(crate) fn has_schema(&self, schema: &SchemaBuilder) -> bool {
        std::ptr::eq(&*self.schema, schema) || *self.schema == *schema
    }

    /// The value of a field, or its default if the value is null.
    ///
    /// # Errors
    /// The schema has no such field.
    pub fn get(&self, name: &str) -> Result<&Value> {
        self.lookup(name, true)
    }

    /// The value of a field. A null becomes the field's default if `use_default` is set.
    pub(crate) fn lookup(&self, name: &str, use_default: bool) -> Result<&Value> {
        let index = self.index(name)?;
        Ok(match &self.values[index] {
            Value::Null if use_default => &self.schema.fields()[index].schema.default,
            value => value,
        })
    }

    /// Sets a field.
    ///
    /// # Errors
    /// The schema has no such field, or the value does not match the field's schema.
    pub fn put(&mut self, name: &str, value: Value) -> Result<()> {
        let index = self.index(name)?;
        self.schema.fields()[index].schema.validate(Some(name), &value)?;
        self.values[index] = value;
        Ok(())
    }

    /// Checks that every required field has a value or a default. [`Struct::put`] has checked the values themselves.
    pub(crate) fn validate(&self) -> Result<()> {
        let mut unset = self.iter().filter(|(field, value)| value.is_null() && field.schema.default.is_null());
        unset.try_for_each(|(field, value)| field.schema.validate(Some(&field.name), value))
    }

    fn index(&self, name: &str) -> Result<usize> {
        self.schema.field_index(name).ok_or_else(|| data_exception(format!("{name} is not a valid field name")))
    }
}

impl fmt::Display for Struct {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Struct{")?;
        for (index, (field, value)) in self.iter().filter(|(_, value)| !value.is_null()).enumerate() {
            write!(f, "{}{}={value}", if index == 0 { "" } else { "," }, field.name)?;
        }
        f.write_str("}")
    }
}
