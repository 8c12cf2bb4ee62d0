//! Records and their headers, between a connector and its converters.

use super::{Schema, Type, Value};
use crate::java::or_null;
use std::fmt;

/// A value and its schema. Data without a schema has `None`. The default is a null without a schema.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SchemaAndValue {
    /// The schema, if there is one.
    pub schema: Option<Schema>,
    /// The value.
    pub value: Value,
}

impl SchemaAndValue {
    /// A value with a schema.
    pub fn new(schema: Schema, value: Value) -> SchemaAndValue {
        SchemaAndValue { schema: Some(schema), value }
    }

    /// A value without a schema.
    pub fn schemaless(value: Value) -> SchemaAndValue {
        SchemaAndValue { schema: None, value }
    }

    /// A string with `Schema.STRING_SCHEMA`.
    pub fn string(text: impl Into<String>) -> SchemaAndValue {
        SchemaAndValue::new(Schema::required(Type::String), Value::String(text.into()))
    }
}

/// A record header (Kafka's `ConnectHeader`).
#[derive(Clone, Debug, PartialEq)]
pub struct Header {
    /// The name.
    pub key: String,
    /// The value and its schema.
    pub data: SchemaAndValue,
}

/// What source and sink records have in common. Transforms never change a record's source offset or original topic, so the
/// task keeps those itself.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ConnectRecord {
    /// The topic, which a transform may change.
    pub topic: String,
    /// The partition. A source may leave it to the producer.
    pub partition: Option<i32>,
    /// The offset of a sink record; `None` for a source record.
    pub offset: Option<i64>,
    /// The Unix timestamp in milliseconds.
    pub timestamp_ms: Option<i64>,
    /// The key and its schema.
    pub key: SchemaAndValue,
    /// The value and its schema.
    pub value: SchemaAndValue,
    /// The headers, in order.
    pub headers: Vec<Header>,
}

impl fmt::Display for Header {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let schema = or_null(self.data.schema.as_ref());
        write!(f, "ConnectHeader(key={}, value={}, schema={schema})", self.key, self.data.value)
    }
}

/// `ConnectRecord.toString()`, without the prefix that `SourceRecord` and `SinkRecord` add.
impl fmt::Display for ConnectRecord {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let headers: Vec<String> = self.headers.iter().map(Header::to_string).collect();
        write!(
            f,
            "ConnectRecord{{topic='{}', kafkaPartition={}, key={}, keySchema={}, value={}, valueSchema={}, timestamp={}, \
             headers=ConnectHeaders(headers={})}}",
            self.topic,
            or_null(self.partition),
            self.key.value,
            or_null(self.key.schema.as_ref()),
            self.value.value,
            or_null(self.value.schema.as_ref()),
            or_null(self.timestamp_ms),
            if headers.is_empty() { String::new() } else { format!("[{}]", headers.join(", ")) },
        )
    }
}
