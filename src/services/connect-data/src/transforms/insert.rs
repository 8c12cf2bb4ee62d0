//! `InsertField`: adds the record's topic, partition, offset or timestamp, or a fixed text.

use super::shape::{Shape, map_fields};
use super::{Class, Operation, USE_DEFAULT, use_default_key};
use crate::config::{Config, ConfigKey, ConfigType, Importance, invalid_value};
use crate::data::{ConnectRecord, LogicalType, SchemaAndValue, SchemaBuilder, Struct, Type, Value};
use crate::error::{Result, data_exception};
use ottla_client::JavaError;
use ottla_wire::java::string_hash;
use std::sync::Arc;

const PURPOSE: &str = "field insertion";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Source {
    Topic,
    Partition,
    Offset,
    Timestamp,
    Static,
}

const SOURCES: [(&str, Source); 5] = [
    ("topic.field", Source::Topic),
    ("partition.field", Source::Partition),
    ("offset.field", Source::Offset),
    ("timestamp.field", Source::Timestamp),
    ("static.field", Source::Static),
];

pub(super) const INSERT_FIELD: Class = Class {
    name: "InsertField",
    has_sides: true,
    keys: || {
        let key = |name, doc| ConfigKey::optional(name, ConfigType::String, None, Importance::Medium, doc);
        let fields = SOURCES.map(|(name, _)| key(name, "The new field's name. A final ! makes it required."));
        fields.into_iter().chain([key("static.value", "The text for static.field."), use_default_key()]).collect()
    },
    configure,
};

fn configure(config: &Config) -> Result<Arc<dyn Operation>> {
    let insertion = |(key, source): (&str, Source)| {
        let spec = config.string(key)?;
        let name = spec.strip_suffix(['?', '!']).unwrap_or(spec).to_owned();
        Some(Insertion { source, name, is_optional: !spec.ends_with('!') })
    };
    let insertions: Vec<Insertion> = SOURCES.into_iter().filter_map(insertion).collect();
    match insertions.last() {
        None => Err(JavaError::config("No field insertion configured")),
        Some(Insertion { source: Source::Static, name, .. }) if config.string("static.value").is_none() => {
            // Kafka prints the object, with its identity hash, in place of the field's name.
            let field =
                format!("org.apache.kafka.connect.transforms.InsertField$InsertionSpec@{:x}", string_hash(name));
            Err(invalid_value("static.value", "null", format!("No value specified for static field: {field}")))
        }
        Some(_) => {
            let text = config.text("static.value").to_owned();
            Ok(Arc::new(InsertField { insertions, text, use_default: config.boolean(USE_DEFAULT) }))
        }
    }
}

#[derive(Debug)]
struct Insertion {
    source: Source,
    name: String,
    is_optional: bool,
}

#[derive(Debug)]
struct InsertField {
    insertions: Vec<Insertion>,
    text: String,
    use_default: bool,
}

impl Operation for InsertField {
    fn apply(&self, data: &mut SchemaAndValue, record: &mut ConnectRecord) -> Result<()> {
        if data.value.is_null() {
            return Ok(());
        }
        *data = match Shape::of(data, PURPOSE)? {
            Shape::Map(map) => {
                let values = self.values(record, Value::Int64)?;
                map.with_entries(values.into_iter().map(|(name, value)| (name.into(), value)).collect()).into()
            }
            Shape::Struct(fields) => {
                let mut schema = map_fields(fields.schema(), |field| Ok(Some((&field.name, field.schema.clone()))))?;
                for insertion in &self.insertions {
                    let builder = match insertion.source {
                        Source::Topic | Source::Static => SchemaBuilder::new(Type::String),
                        Source::Partition => SchemaBuilder::new(Type::Int32),
                        Source::Offset => SchemaBuilder::new(Type::Int64),
                        Source::Timestamp => LogicalType::Timestamp.builder(),
                    };
                    schema.add_field(&insertion.name, builder.optional(insertion.is_optional).build())?;
                }
                let mut updated = Struct::new(schema.build());
                let old = fields.values(self.use_default).map(|(field, value)| (field.name.as_str(), value.clone()));
                old.chain(self.values(record, Value::Date)?).try_for_each(|(name, value)| updated.put(name, value))?;
                updated.into()
            }
        };
        Ok(())
    }
}

impl InsertField {
    /// The new fields that the record has a value for.
    fn values(&self, record: &ConnectRecord, timestamp: fn(i64) -> Value) -> Result<Vec<(&str, Value)>> {
        let mut values = Vec::new();
        for Insertion { source, name, .. } in &self.insertions {
            let value = match source {
                Source::Topic => Some(record.topic.as_str().into()),
                Source::Partition => record.partition.map(Value::Int32),
                Source::Offset => Some(Value::Int64(record.offset.ok_or_else(|| {
                    let found = "org.apache.kafka.connect.source.SourceRecord";
                    data_exception(format!("Only SinkRecord supported for [{PURPOSE}], found: {found}"))
                })?)),
                Source::Timestamp => record.timestamp_ms.map(timestamp),
                Source::Static => Some(self.text.as_str().into()),
            };
            values.extend(value.map(|value| (name.as_str(), value)));
        }
        Ok(values)
    }
}
