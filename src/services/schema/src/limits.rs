//! The limits on schemas and values. Input beyond one gives [`ErrorKind::Limit`](crate::ErrorKind::Limit).

/// The maximum length of a schema's text.
pub const MAX_SCHEMA_BYTES: usize = 1024 * 1024;
/// The maximum number of branches in one union. Validating it takes quadratic time.
pub const MAX_UNION_BRANCHES: usize = 1_000;
/// How deeply a value may be nested. A record, array, map or union is one level.
pub const MAX_VALUE_DEPTH: usize = 200;
/// How deeply the arrays and objects of a JSON text may be nested. For a schema, each named type counts where it is
/// first used, and a record takes three levels.
pub const MAX_JSON_DEPTH: usize = 120;
/// The maximum number of values in one decoded record. Nulls take no bytes, so the record's size does not bound their number.
pub const MAX_DECODED_ITEMS: usize = 1_000_000;
/// The maximum total size of the strings, bytes, field names and symbols in one decoded record.
pub const MAX_DECODED_BYTES: usize = 64 * 1024 * 1024;
/// The maximum number of types, fields and symbols that the compatibility check of two schemas compares.
pub const MAX_COMPARISONS: usize = 1_000_000;
/// The maximum number of incompatibilities that one check reports. Further ones are left out.
pub const MAX_INCOMPATIBILITIES: usize = 100;
