//! Connect schemas.

use super::{LogicalType, Value};
use crate::error::{Result, connect_error};
use std::{collections::BTreeMap, fmt, ops::Deref, sync::Arc};

/// The type of a schema (`Schema.Type`).
#[allow(missing_docs)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Type {
    Int8,
    Int16,
    Int32,
    Int64,
    Float32,
    Float64,
    Boolean,
    String,
    Bytes,
    Array,
    Map,
    Struct,
}

impl Type {
    pub(crate) const ALL: [Type; 12] = {
        use Type::*;
        [Int8, Int16, Int32, Int64, Float32, Float64, Boolean, String, Bytes, Array, Map, Struct]
    };

    /// The name in lowercase, such as `int32`. `Display` gives it in uppercase.
    pub fn name(self) -> &'static str {
        [
            "int8", "int16", "int32", "int64", "float32", "float64", "boolean", "string", "bytes", "array", "map",
            "struct",
        ][self as usize]
    }
}

impl fmt::Display for Type {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name().to_ascii_uppercase())
    }
}

/// A field of a struct schema.
#[derive(Clone, Debug, PartialEq)]
pub struct Field {
    /// The name.
    pub name: String,
    /// The schema of the field's values.
    pub schema: Schema,
}

/// The properties of a schema. [`SchemaBuilder::build`] freezes them.
#[derive(Clone, Debug, PartialEq)]
pub struct SchemaBuilder {
    /// The type.
    pub ty: Type,
    /// Whether null is a valid value.
    pub is_optional: bool,
    /// The default value, or null.
    pub default: Value,
    /// The name, which also marks a [`LogicalType`].
    pub name: Option<String>,
    /// The version.
    pub version: Option<i32>,
    /// The description.
    pub doc: Option<String>,
    /// The parameters, in order.
    pub parameters: Vec<(String, String)>,
    /// The schema of a map's keys.
    pub key_schema: Option<Schema>,
    /// The schema of a map's values or an array's items.
    pub value_schema: Option<Schema>,
    fields: Vec<Field>,
    field_indexes: BTreeMap<String, usize>,
}

impl SchemaBuilder {
    /// A required schema without a name.
    pub fn new(ty: Type) -> SchemaBuilder {
        SchemaBuilder {
            ty,
            is_optional: false,
            default: Value::Null,
            name: None,
            version: None,
            doc: None,
            parameters: Vec::new(),
            key_schema: None,
            value_schema: None,
            fields: Vec::new(),
            field_indexes: BTreeMap::new(),
        }
    }

    /// An array schema.
    pub fn array(items: Schema) -> SchemaBuilder {
        SchemaBuilder { value_schema: Some(items), ..SchemaBuilder::new(Type::Array) }
    }

    /// A map schema.
    pub fn map(keys: Schema, values: Schema) -> SchemaBuilder {
        SchemaBuilder { key_schema: Some(keys), value_schema: Some(values), ..SchemaBuilder::new(Type::Map) }
    }

    /// A schema of type `ty` with this one's name, version, description and parameters (`SchemaUtil.copySchemaBasics`).
    pub(crate) fn basics(&self, ty: Type) -> SchemaBuilder {
        let (name, doc, parameters) = (self.name.clone(), self.doc.clone(), self.parameters.clone());
        SchemaBuilder { name, version: self.version, doc, parameters, ..SchemaBuilder::new(ty) }
    }

    /// Sets whether null is a valid value.
    #[must_use]
    pub fn optional(mut self, is_optional: bool) -> SchemaBuilder {
        self.is_optional = is_optional;
        self
    }

    /// Sets the name.
    #[must_use]
    pub fn named(mut self, name: impl Into<String>) -> SchemaBuilder {
        self.name = Some(name.into());
        self
    }

    /// Adds a field to a struct schema.
    ///
    /// # Errors
    /// The name is empty or already used.
    pub fn add_field(&mut self, name: &str, schema: Schema) -> Result<()> {
        if name.is_empty() {
            return Err(connect_error("SchemaBuilderException", "fieldName cannot be null."));
        }
        if self.field_indexes.contains_key(name) {
            let message = format!("Cannot create field because of field name duplication {name}");
            return Err(connect_error("SchemaBuilderException", message));
        }
        self.field_indexes.insert(name.to_owned(), self.fields.len());
        self.fields.push(Field { name: name.to_owned(), schema });
        Ok(())
    }

    /// Sets the default value, after checking it.
    pub(crate) fn set_default(&mut self, value: Value) -> Result<()> {
        self.validate(None, &value)
            .map_err(|error| connect_error("SchemaBuilderException", "Invalid default value").caused_by(error))?;
        self.default = value;
        Ok(())
    }

    /// Returns the finished schema.
    pub fn build(self) -> Schema {
        Schema(Arc::new(self))
    }

    /// The fields of a struct schema, in order.
    pub fn fields(&self) -> &[Field] {
        &self.fields
    }

    /// The position of the field with this name.
    pub fn field_index(&self, name: &str) -> Option<usize> {
        self.field_indexes.get(name).copied()
    }

    /// The field with this name.
    pub fn field(&self, name: &str) -> Option<&Field> {
        self.field_index(name).map(|index| &self.fields[index])
    }

    /// The value of a parameter.
    pub fn parameter(&self, name: &str) -> Option<&str> {
        self.parameters.iter().find(|(key, _)| key == name).map(|(_, value)| value.as_str())
    }

    /// The logical type that the schema's name denotes.
    pub fn logical_type(&self) -> Option<LogicalType> {
        LogicalType::from_name(self.name.as_deref()?)
    }
}

/// An immutable schema that is cheap to clone. It dereferences to its properties.
#[derive(Clone, Debug)]
pub struct Schema(Arc<SchemaBuilder>);

impl Schema {
    /// A required schema of a primitive type, such as `Schema.STRING_SCHEMA`.
    pub fn required(ty: Type) -> Schema {
        SchemaBuilder::new(ty).build()
    }

    /// An optional schema of a primitive type, such as `Schema.OPTIONAL_STRING_SCHEMA`.
    pub fn nullable(ty: Type) -> Schema {
        SchemaBuilder::new(ty).optional(true).build()
    }

    /// A copy of the properties, to change and build again.
    pub(crate) fn to_builder(&self) -> SchemaBuilder {
        SchemaBuilder::clone(self)
    }
}

impl Deref for Schema {
    type Target = SchemaBuilder;

    fn deref(&self) -> &SchemaBuilder {
        &self.0
    }
}

impl PartialEq for Schema {
    fn eq(&self, other: &Schema) -> bool {
        Arc::ptr_eq(&self.0, &other.0) || self.0 == other.0
    }
}

impl fmt::Display for Schema {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.name {
            Some(name) => write!(f, "Schema{{{name}:{}}}", self.ty),
            None => write!(f, "Schema{{{}}}", self.ty),
        }
    }
}
