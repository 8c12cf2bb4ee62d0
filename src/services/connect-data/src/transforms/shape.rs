//! What transforms require of a key or value, and how they rebuild it.

use crate::data::{Field, Map, Schema, SchemaAndValue, SchemaBuilder, Struct, Type, Value};
use crate::error::{Result, data_exception};

/// Data with fields: a map without a schema, or a struct with one.
pub(super) enum Shape<'d> {
    Map(&'d Map),
    Struct(&'d Struct),
}

impl<'d> Shape<'d> {
    /// `requireMap` or `requireStruct`, depending on whether there is a schema. `purpose` is for the error message.
    pub(super) fn of(data: &'d SchemaAndValue, purpose: &str) -> Result<Shape<'d>> {
        Shape::require(&data.value, data.schema.is_some(), purpose)
    }

    pub(super) fn require(value: &'d Value, has_schema: bool, purpose: &str) -> Result<Shape<'d>> {
        let supported = match (value, has_schema) {
            (Value::Map(map), false) => return Ok(Shape::Map(map)),
            (Value::Struct(fields), true) => return Ok(Shape::Struct(fields)),
            (_, false) => "Map objects supported in absence of schema",
            (_, true) => "Struct objects supported",
        };
        Err(data_exception(format!("Only {supported} for [{purpose}], found: {}", value.java_class())))
    }
}

impl From<Map> for SchemaAndValue {
    fn from(map: Map) -> SchemaAndValue {
        SchemaAndValue::schemaless(Value::Map(map))
    }
}

impl From<Struct> for SchemaAndValue {
    fn from(fields: Struct) -> SchemaAndValue {
        SchemaAndValue::new(fields.schema().clone(), Value::Struct(fields))
    }
}

/// The value of a key, or null.
pub(super) fn entry<'m>(map: &'m Map, key: &str) -> &'m Value {
    const NULL: &Value = &Value::Null;
    map.get(key).unwrap_or(NULL)
}

/// `Schema.fields()`.
pub(super) fn fields_of(schema: &Schema) -> Result<&[Field]> {
    if schema.ty == Type::Struct {
        Ok(schema.fields())
    } else {
        Err(data_exception("Cannot list fields on non-struct type"))
    }
}

/// A required struct schema with the name, version and parameters of `schema`. `change` maps each field to a name and a
/// schema, or drops it.
pub(super) fn map_fields<'s>(
    schema: &'s Schema,
    change: impl Fn(&'s Field) -> Result<Option<(&'s str, Schema)>>,
) -> Result<SchemaBuilder> {
    let mut builder = schema.basics(Type::Struct);
    for field in fields_of(schema)? {
        if let Some((name, schema)) = change(field)? {
            builder.add_field(name, schema)?;
        }
    }
    Ok(builder)
}

/// A struct whose fields get their values from `value_of`.
pub(super) fn fill(schema: Schema, value_of: impl Fn(&str) -> Result<Value>) -> Result<Struct> {
    let mut fields = Struct::new(schema.clone());
    for field in schema.fields() {
        fields.put(&field.name, value_of(&field.name)?)?;
    }
    Ok(fields)
}

/// A struct that copies the fields of `schema` from `source`.
pub(super) fn copy(schema: Schema, source: &Struct, use_default: bool) -> Result<Struct> {
    fill(schema, |name| source.lookup(name, use_default).cloned())
}
