//! Views of the Schema Registry and its clients, for the diagram, the console and lessons.

use serde::Serialize;

/// The maximum number of rejected schemas that a subject reports.
pub const MAX_REJECTED_SCHEMAS: usize = 3;

/// The maximum number of bytes in a [`WireRecord`].
pub const MAX_WIRE_BYTES: usize = 256;

/// The registry, its clients and the records that they exchange.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SchemasView {
    /// The oldest registry process, if one is running or suspended.
    pub registry: Option<RegistryView>,
    /// What the latest serializers and deserializers did, oldest first. Their processes may have exited.
    pub uses: Vec<SchemaUse>,
    /// The latest records of the topics that a subject or a client names, oldest first in each topic.
    pub records: Vec<WireRecord>,
}

/// A process that runs a Schema Registry.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RegistryView {
    /// Its process id.
    pub pid: u32,
    /// The port of its REST API.
    pub port: u16,
    /// Its `kafkastore.topic`.
    pub topic: String,
    /// Whether it has read its topic and serves requests.
    pub is_ready: bool,
    /// Its global compatibility level, such as `BACKWARD`.
    pub level: String,
    /// Its subjects, by name.
    pub subjects: Vec<SubjectRow>,
}

/// A subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SubjectRow {
    /// Its name.
    pub name: String,
    /// Its own compatibility level, if it overrides the global one.
    pub level: Option<String>,
    /// Its versions, oldest first.
    pub versions: Vec<VersionRow>,
    /// The latest schemas that this process refused to register as incompatible, oldest first.
    pub rejected: Vec<RejectedSchema>,
}

/// A version of a subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct VersionRow {
    /// Its number, from 1.
    pub version: i32,
    /// The ID of its schema.
    pub id: i32,
    /// Whether it is soft-deleted.
    pub is_deleted: bool,
    /// Its schema.
    pub schema: SchemaOutline,
}

/// An Avro schema with its top-level fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SchemaOutline {
    /// The schema as JSON, in the form that the registry stores.
    pub text: String,
    /// The full name of a record, or else the type, such as `string`.
    pub name: String,
    /// The fields of a record.
    pub fields: Vec<SchemaField>,
}

/// A field of a record schema.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SchemaField {
    /// Its name.
    pub name: String,
    /// Its type in short, such as `long`, `null | string`, `array<int>` or a record's name.
    pub kind: String,
    /// Its default, as JSON.
    pub default: Option<String>,
    /// Its aliases.
    pub aliases: Vec<String>,
}

/// A schema that failed the compatibility check. It has neither a version nor an ID.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RejectedSchema {
    /// The schema.
    pub schema: SchemaOutline,
    /// The subject's latest version at that time.
    pub after_version: i32,
    /// The compatibility level at that time.
    pub level: String,
    /// Why it is incompatible.
    pub reasons: Vec<RejectionReason>,
}

/// One incompatibility between a rejected schema and a version.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RejectionReason {
    /// The version.
    pub version: i32,
    /// Whether the rejected schema cannot read that version's records. Otherwise, the version cannot read its records.
    pub is_backward: bool,
    /// The registry's `errorType`, such as `READER_FIELD_MISSING_DEFAULT_VALUE`.
    pub error_type: String,
    /// The top-level field concerned, if any.
    pub field: Option<String>,
}

/// The last thing that a process's serializer or deserializer did with the values of a topic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SchemaUse {
    /// The process id.
    pub pid: u32,
    /// The topic.
    pub topic: String,
    /// Whether it serializes. Otherwise, it deserializes.
    pub is_writer: bool,
    /// The ID of the writer's schema in the last value that it handled successfully.
    pub id: Option<i32>,
    /// A deserializer's own reader schema. Without one, it reads with the writer's schema.
    pub reader_schema: Option<SchemaOutline>,
    /// Why it failed on the last value, such as `Unknown magic byte!`.
    pub error: Option<String>,
}

/// A record's value, split according to Confluent's wire format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct WireRecord {
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The offset.
    pub offset: i64,
    /// The first bytes of the value. See [`MAX_WIRE_BYTES`].
    pub start: Vec<u8>,
    /// The size of the whole value, in bytes.
    pub length: u64,
    /// What the bytes mean.
    pub layout: WireLayout,
}

/// The meaning of a value's bytes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum WireLayout {
    /// The value is null.
    Null,
    /// The first byte is not a magic byte, or the value is too short for a schema ID.
    Unframed,
    /// No running registry has the schema with this ID.
    UnknownId(i32),
    /// The payload does not match the schema with this ID.
    Malformed(i32),
    /// The magic byte, the schema ID and then these fields.
    Avro {
        /// The schema ID.
        id: i32,
        /// The top-level fields in order. A value that is not a record is one field without a name.
        fields: Vec<WireField>,
    },
}

/// A field in an Avro payload.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct WireField {
    /// Its name in the writer's schema.
    pub name: String,
    /// The number of its bytes.
    pub length: u64,
    /// The start of its value, as JSON without union wrappers.
    pub value: String,
}
