//! Schemas of internal topic records, and a decoder that produces the same JSON as Kafka's converters.
//!
//! Tools use the schemas to print `__cluster_metadata`, `__consumer_offsets` and other internal topics; servers do not.
//! Decoding never panics, and lengths are checked against the input before allocating.

mod consumers;
mod coordinator;
mod json;
mod metadata;
mod read;
mod shares;
mod streams;

pub use coordinator::{CoordinatorLog, coordinator_key, coordinator_value};
pub use json::quoted;
pub use metadata::{LEADER_CHANGE, SNAPSHOT_FOOTER, SNAPSHOT_HEADER, metadata_record};
pub use read::{Cursor, to_json};

use thiserror::Error;

/// The type of a field (Kafka: `FieldType`).
#[derive(Clone, Copy, Debug)]
pub enum Type {
    /// One byte. Any non-zero value is true.
    Bool,
    /// A signed byte.
    Int8,
    /// A signed 16-bit integer.
    Int16,
    /// An unsigned 16-bit integer.
    Uint16,
    /// A signed 32-bit integer.
    Int32,
    /// A signed 64-bit integer.
    Int64,
    /// A 64-bit floating-point number.
    Float64,
    /// A 16-byte UUID.
    Uuid,
    /// UTF-8 text.
    String,
    /// Bytes, shown as base64.
    Bytes,
    /// Bytes that contain a version and a message of this schema, such as a consumer's subscription or assignment.
    Embedded(&'static Schema),
    /// A struct with these fields.
    Struct(&'static [Field]),
    /// An array of this type.
    List(&'static Type),
}

/// A field of a schema.
#[derive(Clone, Copy, Debug)]
pub struct Field {
    /// The field's name in JSON.
    pub name: &'static str,
    /// The field's type.
    pub ty: Type,
    /// The first version that has the field.
    pub since: i16,
    /// The last version that has the field.
    pub until: i16,
    /// Whether the field is nullable.
    pub nullable: bool,
    /// The tag, if this is a tagged field. Absent tagged fields are omitted from the JSON.
    pub tag: Option<u32>,
}

/// The fields of a message in all its versions.
#[derive(Clone, Copy, Debug)]
pub struct Schema {
    /// The newest version.
    pub newest: i16,
    /// The first flexible version (compact lengths, tagged fields).
    pub flexible: i16,
    /// The fields, in declaration order.
    pub fields: &'static [Field],
}

/// An error from decoding bytes with a schema.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum SchemaError {
    /// The input ends before the message is complete.
    #[error("the bytes end too early")]
    Truncated,
    /// A length or varint is out of range, or structs are nested too deeply.
    #[error("a length is out of range")]
    BadLength,
    /// Null in a non-nullable field.
    #[error("non-nullable field {0} was serialized as null")]
    Null(&'static str),
    /// A string is not valid UTF-8.
    #[error("a text is not UTF-8")]
    NotText,
    /// The record type is unknown.
    #[error("Unknown metadata id {0}")]
    UnknownType(u32),
    /// The version is not supported.
    #[error("Can't read version {0}")]
    UnknownVersion(i16),
    /// Trailing bytes after the last field.
    #[error("Found {0} byte(s) of garbage after the message.")]
    Garbage(u64),
}

const fn field(name: &'static str, ty: Type) -> Field {
    Field { name, ty, since: 0, until: i16::MAX, nullable: false, tag: None }
}

impl Field {
    const fn since(self, since: i16) -> Field {
        Field { since, ..self }
    }

    const fn until(self, until: i16) -> Field {
        Field { until, ..self }
    }

    const fn nullable(self) -> Field {
        Field { nullable: true, ..self }
    }

    const fn tag(self, tag: u32) -> Field {
        Field { tag: Some(tag), ..self }
    }
}

#[cfg(test)]
mod tests;
