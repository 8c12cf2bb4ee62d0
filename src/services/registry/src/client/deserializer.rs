//! Turns Confluent's wire format into Avro values (`KafkaAvroDeserializer`).

use super::{
    Properties, Registered, RegistryClient, SchemaId, avro_exception,
    error::without_message,
    settings::{Subjects, flag},
    usage::Usage,
};
use crate::display::decode_data;
use bytes::Bytes;
use ottla_client::JavaError;
use ottla_schema::{Schema, Type, Value, decode_as, wire};
use ottla_world::{Context, Input, Time};
use std::task::{Poll, ready};

/// The magic byte before a GUID.
const GUID_MAGIC_BYTE: u8 = 1;

/// A decoded key or value.
#[derive(Clone, Debug)]
pub struct Deserialized {
    /// The ID of the writer's schema.
    pub id: SchemaId,
    /// The schema of `value`: the writer's, or the subject's latest with `use.latest.version`.
    pub schema: Schema,
    /// The value.
    pub value: Value,
}

/// A deserializer of keys, or of values.
#[derive(Clone, Debug)]
pub struct AvroDeserializer {
    client: RegistryClient,
    subjects: Subjects,
    uses_latest: bool,
    usage: Usage,
}

impl AvroDeserializer {
    /// Creates a deserializer.
    ///
    /// # Errors
    /// A `ConfigException` if `schema.registry.url` is missing or a setting is invalid.
    pub fn new(properties: &Properties, is_key: bool) -> Result<AvroDeserializer, JavaError> {
        let (client, subjects) = (RegistryClient::new(properties)?, Subjects::new(properties, is_key)?);
        let uses_latest = flag(properties, "use.latest.version", false)?;
        Ok(AvroDeserializer { client, subjects, uses_latest, usage: Usage::default() })
    }

    /// The deserializer's client.
    pub fn client(&mut self) -> &mut RegistryClient {
        &mut self.client
    }

    /// Handles a process input.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        self.client.handle(cx, input);
    }

    /// The time of the next timeout or retry.
    pub fn next_wakeup(&self) -> Option<Time> {
        self.client.next_wakeup()
    }

    /// Deserializes a key or value that is not null. The record's `headers` may hold the schema's ID, and may be empty.
    pub fn deserialize(
        &mut self,
        cx: &mut Context<'_>,
        topic: &str,
        headers: &[(String, Option<Bytes>)],
        bytes: &[u8],
    ) -> Poll<Result<Deserialized, JavaError>> {
        let result = ready!(self.read(cx, topic, headers, bytes));
        match result.as_ref().map(|deserialized| deserialized.id) {
            _ if self.subjects.is_key => {}
            Ok(SchemaId::Id(id)) => self.usage.report(cx, topic, false, Ok(id)),
            Ok(SchemaId::Guid(_)) => {}
            Err(error) => self.usage.report(cx, topic, false, Err(error)),
        }
        Poll::Ready(result)
    }

    /// The version of a writer's schema in the topic's subject. Connect's `AvroConverter` asks for it after deserializing.
    pub fn version(&mut self, cx: &mut Context<'_>, topic: &str, id: SchemaId) -> Poll<Result<Option<i32>, JavaError>> {
        let writer = ready!(self.writer(cx, topic, id))?;
        let subject = self.subjects.of_schema(topic, &writer.schema)?;
        let found = ready!(self.client.find(cx, &subject, &writer.schema, &writer.references, true));
        let message =
            || format!("Error retrieving Avro {} schema version for id {}", self.subjects.part(), describe(id));
        Poll::Ready(found.map(|found| found.version).map_err(|error| error.wrap(message())))
    }

    fn writer(&mut self, cx: &mut Context<'_>, topic: &str, id: SchemaId) -> Poll<Result<Registered, JavaError>> {
        let message = || format!("Error retrieving Avro {} schema for id {}", self.subjects.part(), describe(id));
        self.client.by_id(cx, id, self.subjects.of_topic(topic).as_deref()).map_err(|error| error.wrap(message()))
    }

    fn read(
        &mut self,
        cx: &mut Context<'_>,
        topic: &str,
        headers: &[(String, Option<Bytes>)],
        bytes: &[u8],
    ) -> Poll<Result<Deserialized, JavaError>> {
        let name = if self.subjects.is_key { "__key_schema_id" } else { "__value_schema_id" };
        let (id, data) = match headers.iter().rfind(|(other, _)| other == name) {
            Some((_, Some(header))) => (split(header)?.0, bytes),
            _ => split(bytes)?,
        };
        let writer = ready!(self.writer(cx, topic, id))?.schema;
        let failed = |cause| {
            let message = format!("Error deserializing Avro message for id {}", describe(id));
            JavaError::kafka("SerializationException", message).caused_by(cause)
        };
        let (decoded, schema) = if self.uses_latest && writer.kind() != Type::Bytes {
            let subject = self.subjects.of_schema(topic, &writer)?;
            let latest = ready!(self.client.latest(cx, &subject)).map_err(|error| failed(error.into_exception()))?;
            (decode_as(&writer, &latest.schema, data), latest.schema)
        } else {
            (decode_data(&writer, data), writer)
        };
        Poll::Ready(Ok(Deserialized { id, schema, value: decoded.map_err(|error| failed(avro_exception(&error)))? }))
    }
}

/// Splits serialized bytes into the schema's ID and the Avro data.
fn split(bytes: &[u8]) -> Result<(SchemaId, &[u8]), JavaError> {
    let underflow = || without_message("java.nio.BufferUnderflowException");
    let result = match wire::split(bytes) {
        Ok((id, data)) => Ok((SchemaId::Id(id), data)),
        Err(wire::WireError::UnknownMagicByte(GUID_MAGIC_BYTE)) => {
            let parts = bytes[1..].split_first_chunk().ok_or_else(underflow);
            parts.map(|(guid, data)| (SchemaId::Guid(u128::from_be_bytes(*guid)), data))
        }
        Err(wire::WireError::TooShort) => Err(underflow()),
        Err(error) => Err(JavaError::new("java.lang.IllegalArgumentException", error.to_string())),
    };
    result.map_err(|cause| JavaError::kafka("SerializationException", "Error deserializing schema ID").caused_by(cause))
}

/// The ID as Java's messages show it.
fn describe(id: SchemaId) -> String {
    let (number, guid) = match id {
        SchemaId::Id(_) => (id.to_string(), "null".to_owned()),
        SchemaId::Guid(_) => ("null".to_owned(), id.to_string()),
    };
    format!("SchemaId{{schemaType='AVRO', id={number}, guid='{guid}', messageIndexes=[]}}")
}
