//! Turns Avro values into Confluent's wire format (`KafkaAvroSerializer`).

use super::{
    ClientError, Properties, Reference, RegistryClient, SchemaId, avro_exception,
    settings::{Subjects, flag, number},
    usage::Usage,
};
use bytes::Bytes;
use ottla_client::JavaError;
use ottla_schema::{Schema, Type, Value, can_read, encode, wire};
use ottla_world::{Context, Input, Time};
use std::{
    collections::BTreeMap,
    task::{Poll, ready},
};

const FAILED: &str = "Error serializing Avro message";

/// How the serializer gets a schema's ID. The first of these whose setting is on applies.
#[derive(Clone, Copy, Debug)]
enum Mode {
    /// `auto.register.schemas`.
    Register,
    /// `use.schema.id`.
    Id { id: i32, is_strict: bool },
    /// `use.latest.version`.
    Latest { is_strict: bool },
    /// The schema must be registered already.
    Find,
}

/// The schema of a topic's last value, and the registered schema that it was written with.
#[derive(Clone, Debug)]
struct Writer {
    given: Schema,
    id: i32,
    schema: Schema,
}

/// A serializer of keys, or of values.
#[derive(Clone, Debug)]
pub struct AvroSerializer {
    client: RegistryClient,
    subjects: Subjects,
    mode: Mode,
    references: Vec<Reference>,
    writers: BTreeMap<String, Writer>,
    usage: Usage,
}

impl AvroSerializer {
    /// Creates a serializer.
    ///
    /// # Errors
    /// A `ConfigException` if `schema.registry.url` is missing or a setting is invalid.
    pub fn new(properties: &Properties, is_key: bool) -> Result<AvroSerializer, JavaError> {
        let (client, subjects) = (RegistryClient::new(properties)?, Subjects::new(properties, is_key)?);
        let registers = flag(properties, "auto.register.schemas", true)?;
        let mode =
            match (registers, number(properties, "use.schema.id", -1)?, flag(properties, "use.latest.version", false)?)
            {
                (true, ..) => Mode::Register,
                (_, id @ 0.., _) => Mode::Id { id, is_strict: flag(properties, "id.compatibility.strict", true)? },
                (.., true) => Mode::Latest { is_strict: flag(properties, "latest.compatibility.strict", true)? },
                _ => Mode::Find,
            };
        Ok(AvroSerializer {
            client,
            subjects,
            mode,
            references: Vec::new(),
            writers: BTreeMap::new(),
            usage: Usage::default(),
        })
    }

    /// Sets the references of the schemas that are serialized.
    pub fn set_references(&mut self, references: Vec<Reference>) {
        self.references = references;
    }

    /// The serializer's client.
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

    /// Serializes a value of `schema`. Null becomes `None`, without a request to the registry.
    pub fn serialize(
        &mut self,
        cx: &mut Context<'_>,
        topic: &str,
        schema: &Schema,
        value: &Value,
    ) -> Poll<Result<Option<Bytes>, JavaError>> {
        if *value.without_union() == Value::Null {
            return Poll::Ready(Ok(None));
        }
        let result = ready!(self.writer(cx, topic, schema)).and_then(|writer| Ok((writer.id, writer.write(value)?)));
        if !self.subjects.is_key {
            self.usage.report(cx, topic, true, result.as_ref().map(|(id, _)| *id));
        }
        Poll::Ready(result.map(|(_, bytes)| Some(bytes)))
    }

    fn writer(&mut self, cx: &mut Context<'_>, topic: &str, given: &Schema) -> Poll<Result<Writer, JavaError>> {
        if let Some(writer) = self.writers.get(topic).filter(|writer| writer.given == *given) {
            return Poll::Ready(Ok(writer.clone()));
        }
        let subject = self.subjects.of_schema(topic, given)?;
        let (lookup, action) = match self.mode {
            Mode::Register => (self.client.register(cx, &subject, given, &self.references), "registering Avro schema"),
            Mode::Id { id, .. } => (self.client.by_id(cx, SchemaId::Id(id), Some(&subject)), "retrieving schema ID"),
            Mode::Latest { .. } => (self.client.latest(cx, &subject), "retrieving latest version of Avro schema"),
            Mode::Find => (self.client.find(cx, &subject, given, &self.references, false), "retrieving Avro schema"),
        };
        let registered = ready!(lookup).map_err(|error| match error {
            // Java puts no space before the schema.
            ClientError::Rest { .. } => error.wrap(format!("Error {action}{}", given.canonical())),
            ClientError::Io(_) => error.wrap(FAILED.to_owned()),
        })?;
        self.check_compatibility(&registered.schema, given)?;
        let id = if let Mode::Id { id, .. } = self.mode { Some(id) } else { registered.id };
        let id = id.ok_or_else(|| JavaError::kafka("SerializationException", "Schema ID is null"))?;
        let writer = Writer { given: given.clone(), id, schema: registered.schema };
        self.writers.insert(topic.to_owned(), writer.clone());
        Poll::Ready(Ok(writer))
    }

    fn check_compatibility(&self, registered: &Schema, given: &Schema) -> Result<(), JavaError> {
        let advice = match self.mode {
            Mode::Id { is_strict: true, .. } => "id.compatibility.strict=false to disable this check",
            Mode::Latest { is_strict: true } => {
                "latest.compatibility.strict=false to disable this check. See log file for more details."
            }
            _ => return Ok(()),
        };
        if can_read(registered, given).is_ok_and(|incompatibilities| incompatibilities.is_empty()) {
            return Ok(());
        }
        let message = format!("Incompatible schema of type 'AVRO'. Set {advice}");
        Err(ClientError::io("java.io.IOException", message).wrap(FAILED.to_owned()))
    }
}

impl Writer {
    fn write(&self, value: &Value) -> Result<Bytes, JavaError> {
        if let (Type::Bytes, Value::Bytes(bytes)) = (self.schema.kind(), value) {
            // Confluent's format has no length before a value that is only bytes.
            return Ok(wire::frame(self.id, bytes).into());
        }
        let failed = |error| JavaError::kafka("SerializationException", FAILED).caused_by(avro_exception(&error));
        Ok(wire::frame(self.id, &encode(&self.schema, value).map_err(failed)?).into())
    }
}
