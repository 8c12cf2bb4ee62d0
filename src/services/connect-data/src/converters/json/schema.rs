//! The `schema` of an envelope, in both directions.

use super::{JsonConverter, node::Node, read::Reader, write::quote};
use crate::data::{Schema, SchemaBuilder, Type, Value};
use crate::error::{Result, connect_error, data_exception};

fn type_name(ty: Type) -> &'static str {
    match ty {
        Type::Float32 => "float",
        Type::Float64 => "double",
        _ => ty.name(),
    }
}

impl JsonConverter {
    /// `asConnectSchema`. A JSON null is no schema.
    pub(super) fn read_schema(&self, node: &Node) -> Result<Option<Schema>> {
        (!node.is_null()).then(|| Reader::new(self).schema(node)).transpose()
    }

    /// `asJsonSchema`. `field` is the name of the struct's field that has this schema.
    pub(super) fn write_schema(
        &self,
        json: &mut String,
        schema: Option<&SchemaBuilder>,
        field: Option<&str>,
    ) -> Result<()> {
        let Some(schema) = schema else {
            json.push_str("null");
            return Ok(());
        };
        json.extend(["{\"type\":\"", type_name(schema.ty), "\""]);
        let members = match schema.ty {
            Type::Array => &[(",\"items\":", &schema.value_schema)][..],
            Type::Map => &[(",\"keys\":", &schema.key_schema), (",\"values\":", &schema.value_schema)],
            _ => &[],
        };
        for (name, member) in members {
            json.push_str(name);
            self.write_schema(json, member.as_deref(), None)?;
        }
        if schema.ty == Type::Struct {
            json.push_str(",\"fields\":[");
            for (index, field) in schema.fields().iter().enumerate() {
                json.extend((index > 0).then_some(','));
                self.write_schema(json, Some(&field.schema), Some(&field.name))?;
            }
            json.push(']');
        }
        json.push_str(if schema.is_optional { ",\"optional\":true" } else { ",\"optional\":false" });
        text_member(json, "name", schema.name.as_deref());
        json.extend(schema.version.map(|version| format!(",\"version\":{version}")));
        text_member(json, "doc", schema.doc.as_deref());
        for (index, (name, value)) in schema.parameters.iter().enumerate() {
            json.push_str(if index == 0 { ",\"parameters\":{" } else { "," });
            quote(json, name);
            json.push(':');
            quote(json, value);
        }
        json.extend(schema.parameters.first().map(|_| '}'));
        if !schema.default.is_null() {
            json.push_str(",\"default\":");
            self.write_value(json, Some(schema), &schema.default)?;
        }
        text_member(json, "field", field);
        json.push('}');
        Ok(())
    }
}

fn text_member(json: &mut String, name: &str, text: Option<&str>) {
    if let Some(text) = text {
        json.extend([",\"", name, "\":"]);
        quote(json, text);
    }
}

impl Reader {
    fn schema(&mut self, node: &Node) -> Result<Schema> {
        let text = |name: &str| node.get(name).and_then(Node::text);
        let name = text("type").ok_or_else(|| data_exception("Schema must contain 'type' field"))?;
        let ty = Type::ALL.into_iter().find(|ty| type_name(*ty) == name);
        let mut builder =
            self.structure(ty.ok_or_else(|| data_exception(format!("Unknown schema type: {name}")))?, node)?;
        builder.is_optional = node.get("optional").is_some_and(Node::is_true);
        builder.name = text("name").map(str::to_owned);
        builder.version =
            node.get("version").filter(|version| version.is_integral()).map(|version| version.long() as i32);
        builder.doc = text("doc").map(str::to_owned);
        for (name, value) in node.get("parameters").map(Node::fields).unwrap_or_default() {
            let value = value.text().ok_or_else(|| data_exception("Schema parameters must have string values."))?;
            builder.parameters.push((name.to_owned(), value.to_owned()));
        }
        if let Some(default) = node.get("default") {
            let default = self.value(Some(&builder.clone().build()), default)?;
            if matches!(default, Value::Struct(_)) {
                // Kafka compares the default's schema with the unfinished one, so no struct is valid.
                let cause = data_exception("Struct schemas do not match.");
                return Err(connect_error("SchemaBuilderException", "Invalid default value").caused_by(cause));
            }
            builder.set_default(default)?;
        }
        Ok(builder.build())
    }

    /// A schema with its items, keys and values, or fields.
    fn structure(&mut self, ty: Type, node: &Node) -> Result<SchemaBuilder> {
        let mut builder = SchemaBuilder::new(ty);
        let missing = |kind: &str, part: &str| data_exception(format!("{kind} schema did not specify the {part} type"));
        match ty {
            Type::Array => {
                let items =
                    node.get("items").filter(|items| !items.is_null()).ok_or_else(|| missing("Array", "element"))?;
                builder.value_schema = Some(self.schema(items)?);
            }
            Type::Map => {
                let keys = node.get("keys").ok_or_else(|| missing("Map", "key"))?;
                let values = node.get("values").ok_or_else(|| missing("Map", "value"))?;
                if keys.is_null() || values.is_null() {
                    let part = if keys.is_null() { "key" } else { "value" };
                    return Err(connect_error("SchemaBuilderException", format!("{part}Schema cannot be null.")));
                }
                builder = SchemaBuilder::map(self.schema(keys)?, self.schema(values)?);
            }
            Type::Struct => {
                let Some(Node::Array(fields)) = node.get("fields") else {
                    return Err(data_exception("Struct schema's \"fields\" argument is not an array."));
                };
                for field in fields {
                    let name = field.get("field").and_then(Node::text);
                    let name =
                        name.ok_or_else(|| data_exception("Struct schema's field name not specified properly"))?;
                    builder.add_field(name, self.schema(field)?)?;
                }
            }
            _ => {}
        }
        Ok(builder)
    }
}
