//! From a Connect schema to an Avro schema. What Avro cannot express goes into `connect.*` properties.

use super::{names, settings::Settings};
use crate::data::{LogicalType, Schema, SchemaBuilder, Type, decimal_scale};
use crate::error::{Result, data_exception};
use crate::java::parse_integer;
use ottla_registry::client::avro_exception;
use ottla_schema::{Json, Schema as AvroSchema};
use std::collections::BTreeMap;

/// The most records without a name in one schema. Each is compared with the earlier ones.
const MAX_UNNAMED_RECORDS: usize = 1000;

/// The members of a JSON object.
#[derive(Default)]
struct Members(Vec<(String, Json)>);

impl Members {
    fn of_type(ty: &str) -> Members {
        Members(vec![("type".to_owned(), ty.into())])
    }

    fn add(&mut self, name: &str, value: impl Into<Json>) {
        self.0.push((name.to_owned(), value.into()));
    }

    fn add_some(&mut self, name: &str, value: Option<impl Into<Json>>) {
        self.0.extend(value.map(|value| (name.to_owned(), value.into())));
    }
}

impl From<Members> for Json {
    fn from(members: Members) -> Json {
        Json::Object(members.0)
    }
}

impl Settings {
    pub(super) fn write_schema(self, schema: &Schema) -> Result<AvroSchema> {
        let json = Writer { settings: self, defined: BTreeMap::new(), unnamed: Vec::new() }.schema(schema)?;
        AvroSchema::parse(&json.to_string()).map_err(|error| avro_exception(&error))
    }
}

struct Writer {
    settings: Settings,
    /// The named types so far. Avro defines a type once, and refers to it by name afterwards.
    defined: BTreeMap<String, Schema>,
    /// The structs without a name so far, as required schemas.
    unnamed: Vec<SchemaBuilder>,
}

impl Writer {
    fn schema(&mut self, schema: &Schema) -> Result<Json> {
        let null = schema.is_optional.then(|| Json::from("null"));
        if schema.ty == Type::Struct && schema.name.as_deref() == Some(names::UNION) {
            let branches = schema.fields().iter().map(|field| self.required(&field.schema));
            return Ok(Json::Array(null.into_iter().map(Ok).chain(branches).collect::<Result<_>>()?));
        }
        let required = self.required(schema)?;
        Ok(match null {
            None => required,
            // A union's default belongs to its first branch.
            Some(null) if schema.default.is_null() => Json::Array(vec![null, required]),
            Some(null) => Json::Array(vec![required, null]),
        })
    }

    /// The type of the values that are not null.
    fn required(&mut self, schema: &Schema) -> Result<Json> {
        let enum_name =
            schema.parameter(names::ENUM).filter(|_| self.settings.is_enhanced && schema.ty == Type::String);
        let size = schema.parameter(names::FIXED_SIZE).filter(|_| schema.ty == Type::Bytes);
        let named = match (schema.ty, enum_name, size.and(schema.name.as_deref())) {
            (Type::Struct, ..) => Some(("record", self.record_name(schema)?)),
            (_, Some(name), _) => Some(("enum", name.to_owned())),
            (.., Some(name)) => Some(("fixed", self.full_name(name))),
            _ => None,
        };
        let mut members = match &named {
            Some((_, name)) if self.is_defined(name, schema) => return Ok(name.as_str().into()),
            Some((kind, name)) => named_type(kind, name),
            None => self.unnamed_type(schema)?,
        };
        match named {
            Some(("record", _)) => self.add_fields(&mut members, schema)?,
            Some(("enum", name)) => add_symbols(&mut members, names::split(&name).1, schema),
            Some(_) => members.add("size", parse_integer::<i64>(size.unwrap_or_default())?),
            None => {}
        }
        self.add_properties(&mut members, schema)?;
        Ok(members.into())
    }

    /// Records a named type, and returns whether it was already defined. A different type with the same name is defined again,
    /// which Avro's parser refuses.
    fn is_defined(&mut self, name: &str, schema: &Schema) -> bool {
        self.defined.insert(name.to_owned(), schema.clone()).is_some_and(|earlier| {
            (earlier.ty, earlier.fields(), &earlier.key_schema, &earlier.value_schema)
                == (schema.ty, schema.fields(), &schema.key_schema, &schema.value_schema)
        })
    }

    fn full_name(&self, name: &str) -> String {
        name.split('.').map(|part| self.settings.avro_name(part)).collect::<Vec<_>>().join(".")
    }

    fn record_name(&mut self, schema: &Schema) -> Result<String> {
        if let Some(name) = &schema.name {
            return Ok(self.full_name(name));
        }
        let required = schema.to_builder().optional(false);
        let index = self.unnamed.iter().position(|earlier| *earlier == required).unwrap_or_else(|| {
            self.unnamed.push(required);
            self.unnamed.len() - 1
        });
        match index {
            0 => Ok(names::DEFAULT_RECORD.to_owned()),
            1..MAX_UNNAMED_RECORDS => Ok(format!("{}{}", names::DEFAULT_RECORD, index + 1)),
            _ => Err(data_exception(format!(
                "Structs without a name exceed the maximum allowed ({MAX_UNNAMED_RECORDS})"
            ))),
        }
    }

    fn unnamed_type(&mut self, schema: &Schema) -> Result<Members> {
        let (ty, member, inner) = match (&schema.key_schema, &schema.value_schema) {
            (None, Some(items)) => ("array", "items", self.schema(items)?),
            (Some(_), Some(values)) if self.settings.is_avro_map(schema) => ("map", "values", self.schema(values)?),
            (Some(keys), Some(values)) => ("array", "items", self.map_entry(schema, keys, values)?),
            _ => {
                return Ok(Members::of_type(match schema.ty {
                    Type::Int8 | Type::Int16 | Type::Int32 => "int",
                    Type::Int64 => "long",
                    Type::Float32 => "float",
                    Type::Float64 => "double",
                    ty => ty.name(),
                }));
            }
        };
        let mut members = Members::of_type(ty);
        members.add(member, inner);
        Ok(members)
    }

    fn map_entry(&mut self, map: &Schema, keys: &Schema, values: &Schema) -> Result<Json> {
        let name = self.full_name(map.name.as_deref().unwrap_or(names::MAP_ENTRY));
        if self.is_defined(&name, map) {
            return Ok(Json::String(name));
        }
        let mut members = named_type("record", &name);
        members.add("fields", Json::Array(vec![self.field("key", keys, None)?, self.field("value", values, None)?]));
        members.add_some("connect.internal.type", map.name.as_ref().map(|_| "MapEntry"));
        Ok(members.into())
    }

    fn add_fields(&mut self, members: &mut Members, schema: &Schema) -> Result<()> {
        members.add_some("doc", schema.parameter(names::RECORD_DOC));
        let parameters: BTreeMap<&String, &String> =
            schema.parameters.iter().map(|(name, text)| (name, text)).collect();
        let fields = schema.fields().iter().map(|field| {
            let doc = parameters.get(&names::parameter("field.doc", &field.name));
            self.field(&field.name, &field.schema, doc.map(|doc| doc.as_str()))
        });
        members.add("fields", Json::Array(fields.collect::<Result<_>>()?));
        Ok(())
    }

    fn field(&mut self, name: &str, schema: &Schema, doc: Option<&str>) -> Result<Json> {
        let mut members = Members::default();
        members.add("name", self.settings.avro_name(name).as_str());
        members.add("type", self.schema(schema)?);
        members.add_some("doc", doc);
        members.add_some("default", self.default(schema)?.or(schema.is_optional.then_some(Json::Null)));
        Ok(members.into())
    }

    fn default(&self, schema: &Schema) -> Result<Option<Json>> {
        let default = (!schema.default.is_null()).then(|| self.settings.write_value(schema, &schema.default));
        Ok(default.transpose()?.map(|default| default.to_plain_json()))
    }

    fn add_properties(&self, members: &mut Members, schema: &Schema) -> Result<()> {
        let logical = schema.logical_type();
        if logical == Some(LogicalType::Decimal) {
            let scale = i64::from(decimal_scale(schema)?);
            let precision = schema.parameter(names::PRECISION).map_or(Ok(names::DEFAULT_PRECISION), parse_integer)?;
            members.add("scale", scale);
            members.add("precision", precision);
        }
        if self.settings.has_metadata {
            self.add_metadata(members, schema)?;
        }
        let names = ["decimal", "date", "time-millis", "timestamp-millis"];
        members.add_some("logicalType", logical.map(|logical| names[logical as usize]));
        for (name, text) in schema.parameters.iter().filter(|(name, _)| name.starts_with("avro")) {
            members.add(name, text.as_str());
        }
        Ok(())
    }

    fn add_metadata(&self, members: &mut Members, schema: &Schema) -> Result<()> {
        members.add_some("connect.doc", schema.doc.as_deref());
        members.add_some("connect.version", schema.version.map(i64::from));
        let parameters = schema.parameters.iter().filter(|(name, _)| name != names::FIELD_DEFAULT);
        let parameters: Vec<_> = parameters.map(|(name, text)| (name.clone(), text.as_str().into())).collect();
        members.add_some("connect.parameters", (!parameters.is_empty()).then_some(Json::Object(parameters)));
        if schema.parameter(names::FIELD_DEFAULT).is_none() {
            members.add_some("connect.default", self.default(schema)?);
        }
        members.add_some("connect.name", schema.name.as_deref());
        members.add_some("connect.type", matches!(schema.ty, Type::Int8 | Type::Int16).then(|| schema.ty.name()));
        Ok(())
    }
}

fn named_type(kind: &str, full_name: &str) -> Members {
    let (namespace, name) = names::split(full_name);
    let mut members = Members::of_type(kind);
    members.add("name", name);
    members.add("namespace", namespace);
    members
}

fn add_symbols(members: &mut Members, name: &str, schema: &Schema) {
    members.add_some("doc", schema.parameter(&names::parameter("enum.doc", name)));
    let symbols = schema.parameters.iter().filter_map(|(key, _)| key.strip_prefix(names::ENUM)?.strip_prefix('.'));
    members.add("symbols", Json::Array(symbols.map(Json::from).collect()));
    members.add_some("default", schema.parameter(&names::parameter("enum.default", name)));
}
