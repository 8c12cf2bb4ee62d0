//! Avro's binary encoding.

mod decode;
mod encode;
mod input;
mod resolve;

pub use decode::{FieldSpan, decode, decode_as, decode_fields};
pub use encode::encode;
