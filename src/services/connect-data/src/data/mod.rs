//! Connect's data model (`org.apache.kafka.connect.data`).

mod decimal;
mod logical;
mod map;
mod record;
mod schema;
mod structure;
mod validate;
mod value;

pub use decimal::Decimal;
pub use logical::LogicalType;
pub(crate) use logical::{DAY_MS, date_to_days, decimal_scale, decimal_to_bytes, time_from_millis, time_to_millis};
pub use map::Map;
pub use record::{ConnectRecord, Header, SchemaAndValue};
pub use schema::{Field, Schema, SchemaBuilder, Type};
pub use structure::Struct;
pub use value::Value;

/// The deepest nesting that a converter accepts in a record or schema. It bounds all recursion in this crate.
pub const MAX_DEPTH: usize = 100;
