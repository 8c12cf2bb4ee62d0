//! Avro schemas: parsing, compatibility, and the binary and JSON encodings.
//!
//! Verdicts, printed forms and error messages follow Avro for Java 1.12, which the Schema Registry and its Java
//! clients use. Everything keeps the order of its input, and [`limits`] bounds the work that any input can cause.
//!
//! ```
//! use ottla_schema::{Schema, decode, encode, from_json, to_json, wire};
//!
//! let schema = Schema::parse(r#"{"type": "record", "name": "Parcel", "fields": [{"name": "id", "type": "long"}]}"#)?;
//! let value = from_json(&schema, r#"{"id": 7}"#)?;
//! let framed = wire::frame(1, &encode(&schema, &value)?);
//! assert_eq!(framed, [0, 0, 0, 0, 1, 14]);
//!
//! let (_id, data) = wire::split(&framed)?;
//! assert_eq!(to_json(&schema, &decode(&schema, data)?)?, r#"{"id":7}"#);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod binary;
mod compatibility;
mod error;
mod json;
mod json_encoding;
pub mod limits;
mod schema;
#[cfg(test)]
mod tests;
mod value;
pub mod wire;

pub use binary::{FieldSpan, decode, decode_as, decode_fields, encode};
pub use compatibility::{CompatibilityLevel, Direction, Incompatibility, IncompatibilityType, Violation, can_read};
pub use error::{Error, ErrorKind};
pub use json::Json;
pub use json_encoding::{from_json, to_json};
pub use schema::{Field, Name, Schema, Type, Validation};
pub use value::Value;
