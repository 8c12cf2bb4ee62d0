//! Confluent's `AvroConverter`: Avro data, with its schema in the Schema Registry.

mod anything;
mod names;
mod read;
mod read_schema;
mod settings;
#[cfg(test)]
mod tests;
mod write;
mod write_schema;

use crate::config::Props;
use crate::data::{Schema, SchemaAndValue};
use crate::error::{Result, connect_error, data_exception};
use bytes::Bytes;
use ottla_client::JavaError;
use ottla_registry::client::{AvroDeserializer, AvroSerializer, Deserialized};
use ottla_schema::{Schema as AvroSchema, Value as AvroValue};
use ottla_world::{Context, Input, Time};
use settings::Settings;
use std::collections::VecDeque;
use std::task::{Poll, ready};

/// The number of converted schemas that are cached in each direction.
const MAX_CACHED_SCHEMAS: usize = 32;

/// The Connect schema of a topic's records that have one Avro schema.
#[derive(Clone, Debug)]
struct ReadSchema {
    topic: String,
    id: ottla_registry::client::SchemaId,
    schema: Option<Schema>,
}

#[derive(Clone, Debug)]
pub(super) struct AvroConverter {
    settings: Settings,
    serializer: AvroSerializer,
    deserializer: AvroDeserializer,
    /// Newest first, like `read_schemas`.
    written_schemas: VecDeque<(Option<Schema>, AvroSchema)>,
    read_schemas: VecDeque<ReadSchema>,
}

impl AvroConverter {
    pub(super) fn new(props: &Props, is_key: bool) -> Result<AvroConverter> {
        Ok(AvroConverter {
            serializer: AvroSerializer::new(props, is_key)?,
            deserializer: AvroDeserializer::new(props, is_key)?,
            settings: Settings::new(props)?,
            written_schemas: VecDeque::new(),
            read_schemas: VecDeque::new(),
        })
    }

    pub(super) fn write(
        &mut self,
        cx: &mut Context<'_>,
        topic: &str,
        data: &SchemaAndValue,
    ) -> Poll<Result<Option<Bytes>>> {
        let schema = self.avro_schema(data.schema.as_ref())?;
        let value = match &data.schema {
            Some(schema) => self.settings.write_value(schema, &data.value)?,
            None if data.value.is_null() => AvroValue::Null,
            None => anything::write(&data.value)?,
        };
        self.serializer.serialize(cx, topic, &schema, &value).map_err(|error| wrap(error, topic, Action::Serialize))
    }

    pub(super) fn read(
        &mut self,
        cx: &mut Context<'_>,
        topic: &str,
        headers: &[(String, Option<Bytes>)],
        bytes: Option<&Bytes>,
    ) -> Poll<Result<SchemaAndValue>> {
        let Some(bytes) = bytes else { return Poll::Ready(Ok(SchemaAndValue::default())) };
        let data = ready!(self.deserializer.deserialize(cx, topic, headers, bytes))
            .map_err(|error| wrap(error, topic, Action::Deserialize))?;
        let schema = ready!(self.connect_schema(cx, topic, &data))?;
        let value = match &schema {
            Some(schema) => read::value(schema, &data.schema, data.value)?,
            None => anything::read(data.value),
        };
        Poll::Ready(Ok(SchemaAndValue { schema, value }))
    }

    fn avro_schema(&mut self, schema: Option<&Schema>) -> Result<AvroSchema> {
        if let Some((_, avro)) = self.written_schemas.iter().find(|(cached, _)| cached.as_ref() == schema) {
            return Ok(avro.clone());
        }
        let avro = schema.map_or_else(anything::schema, |schema| self.settings.write_schema(schema))?;
        self.written_schemas.truncate(MAX_CACHED_SCHEMAS - 1);
        self.written_schemas.push_front((schema.cloned(), avro.clone()));
        Ok(avro)
    }

    fn connect_schema(
        &mut self,
        cx: &mut Context<'_>,
        topic: &str,
        data: &Deserialized,
    ) -> Poll<Result<Option<Schema>>> {
        if let Some(cached) = self.read_schemas.iter().find(|cached| cached.id == data.id && cached.topic == topic) {
            return Poll::Ready(Ok(cached.schema.clone()));
        }
        let version = ready!(self.deserializer.version(cx, topic, data.id))
            .map_err(|error| wrap(error, topic, Action::Deserialize))?;
        let is_schemaless = data.schema == anything::schema()?;
        let schema = (!is_schemaless).then(|| self.settings.read_schema(&data.schema, version)).transpose()?;
        self.read_schemas.truncate(MAX_CACHED_SCHEMAS - 1);
        self.read_schemas.push_front(ReadSchema { topic: topic.to_owned(), id: data.id, schema: schema.clone() });
        Poll::Ready(Ok(schema))
    }

    pub(super) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        self.serializer.handle(cx, input);
        self.deserializer.handle(cx, input);
    }

    pub(super) fn next_wakeup(&self) -> Option<Time> {
        self.serializer.next_wakeup().into_iter().chain(self.deserializer.next_wakeup()).min()
    }

    pub(super) fn close(&mut self, cx: &mut Context<'_>) {
        self.serializer.client().close(cx);
        self.deserializer.client().close(cx);
    }
}

#[derive(Clone, Copy)]
enum Action {
    Serialize,
    Deserialize,
}

/// Wraps a serializer or deserializer error in the converter's exception. Timeouts and connection failures are retriable.
fn wrap(error: JavaError, topic: &str, action: Action) -> JavaError {
    let (doing, failed, timed_out) = match action {
        Action::Serialize => ("serializing Avro", format!("Failed to serialize Avro data from topic {topic}"), " :"),
        Action::Deserialize => ("deserializing", format!("Failed to deserialize data for topic {topic} to Avro"), ": "),
    };
    let is_network = |cause: &&JavaError| {
        ["ConnectException", "SocketException", "UnknownHostException"].iter().any(|name| cause.is(name))
    };
    let wrapper = match (error.simple_name(), error.cause.as_deref().filter(is_network)) {
        ("TimeoutException", _) => connect_error("RetriableException", failed + timed_out),
        ("AuthenticationException" | "AuthorizationException", _) => {
            return JavaError::config(format!("Failed to access Avro data from topic {topic} : {}", error.text()));
        }
        (_, Some(cause)) => {
            let message = format!("Network connection error while {doing} data for topic {topic}: {}", cause.text());
            JavaError::kafka("NetworkException", message)
        }
        _ => data_exception(failed + ":"),
    };
    wrapper.caused_by(error)
}
