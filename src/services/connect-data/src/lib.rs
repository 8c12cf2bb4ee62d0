//! Kafka Connect's data model, converters, transforms and predicates.
//!
//! A [`Converter`] turns the bytes of a key or value into a [`SchemaAndValue`] and back. A [`TransformationChain`] changes or
//! drops a [`ConnectRecord`]. Both are named by their Java class, which the table of [`plugins`] resolves, and configured through
//! a [`ConfigDef`]. Errors are Kafka's exceptions, and `Display` is Java's `toString()`.

mod config;
mod converters;
mod data;
mod error;
mod java;
pub mod plugins;
#[cfg(test)]
mod tests;
mod transforms;

pub use config::{
    Config, ConfigDef, ConfigKey, ConfigType, ConfigValue, Importance, Props, Validated, Validator, Width,
    invalid_value, with_prefix,
};
pub use converters::{Converter, HeaderConverter, JsonConverter};
pub use data::{
    ConnectRecord, Decimal, Field, Header, LogicalType, MAX_DEPTH, Map, Schema, SchemaAndValue, SchemaBuilder, Struct,
    Type, Value,
};
pub use error::{connect_exception, data_exception, wrapped};
pub use transforms::{TransformationChain, TransformationStage, enrich};
