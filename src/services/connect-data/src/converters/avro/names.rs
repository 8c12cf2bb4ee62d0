//! The names and schema parameters with which each schema language stores what only the other can express.

pub(super) const DEFAULT_RECORD: &str = "io.confluent.connect.avro.ConnectDefault";
/// The record of a key and a value, for a map whose keys are not strings.
pub(super) const MAP_ENTRY: &str = "io.confluent.connect.avro.MapEntry";
/// The name of a struct with one optional field for each branch of a union.
pub(super) const UNION: &str = "io.confluent.connect.avro.Union";
/// The parameter with an enum's name. It is also the prefix of one parameter for each symbol.
pub(super) const ENUM: &str = "io.confluent.connect.avro.Enum";
pub(super) const RECORD_DOC: &str = "io.confluent.connect.avro.record.doc";
/// The parameter that marks a default as that of an Avro field.
pub(super) const FIELD_DEFAULT: &str = "io.confluent.connect.avro.field.default";
pub(super) const FIXED_SIZE: &str = "connect.fixed.size";
pub(super) const PRECISION: &str = "connect.decimal.precision";
pub(super) const DEFAULT_PRECISION: i64 = 64;

/// The parameter with one attribute, such as `field.doc`, of the field or enum `name`.
pub(super) fn parameter(attribute: &str, name: &str) -> String {
    format!("io.confluent.connect.avro.{attribute}.{name}")
}

/// The namespace, which may be empty, and the simple name.
pub(super) fn split(name: &str) -> (&str, &str) {
    name.rsplit_once('.').unwrap_or(("", name))
}

/// A valid Avro name: `name` is URL-encoded, and each character that Avro does not allow becomes `_`.
pub(super) fn scrub(name: &str) -> String {
    let mut scrubbed = String::from(if name.starts_with(|c: char| c.is_ascii_digit()) { "x" } else { "" });
    for byte in name.bytes() {
        match byte {
            _ if byte.is_ascii_alphanumeric() => scrubbed.push(char::from(byte)),
            b'_' | b' ' | b'.' | b'-' | b'*' => scrubbed.push('_'),
            _ => scrubbed += &format!("_{byte:02X}"),
        }
    }
    scrubbed
}
