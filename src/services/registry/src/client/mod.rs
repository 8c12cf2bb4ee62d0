//! A caching Schema Registry client, and the Avro serializer and deserializer that use it. Settings and exceptions are those of
//! Confluent's Java classes.
//!
//! A call that needs the registry sends its request and returns `Poll::Pending`. The caller passes every input to `handle`,
//! wakes at `next_wakeup`, and repeats the call. A result is cached, but an error is returned once: the next call asks again.

mod cached;
mod deserializer;
mod error;
mod rest;
mod serializer;
mod settings;
mod usage;

pub use cached::{Reference, Registered, RegistryClient, SchemaId};
pub use deserializer::{AvroDeserializer, Deserialized};
pub use error::{ClientError, avro_exception};
pub use serializer::AvroSerializer;

/// A serializer's settings, such as `schema.registry.url`, without a prefix such as `value.converter.`.
pub type Properties = std::collections::BTreeMap<String, String>;
