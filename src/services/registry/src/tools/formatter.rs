//! Prints records in Avro's JSON encoding (`AvroMessageFormatter`).

use super::{is_true, unknown_class, with_default_url};
use crate::{
    client::{AvroDeserializer, Deserialized, Properties, avro_exception},
    display::json_text,
};
use bytes::Bytes;
use ottla_client::{ConsumerRecord, JavaError, RecordTimestampType};
use ottla_console_clients::{Deserializer, MessageFormatter};
use ottla_java::Tool;
use ottla_world::{Context, Input, Time};
use std::task::{Poll, ready};

const AVRO_DESERIALIZER: &str = "io.confluent.kafka.serializers.KafkaAvroDeserializer";

#[derive(Clone, Debug)]
struct AvroMessageFormatter {
    layout: Layout,
    /// `key.deserializer`, which replaces Avro for keys.
    plain_key: Option<Deserializer>,
    key: AvroDeserializer,
    value: AvroDeserializer,
}

/// The fields to print, and their separators.
#[derive(Clone, Debug)]
struct Layout {
    prints_timestamp: bool,
    prints_partition: bool,
    prints_offset: bool,
    prints_headers: bool,
    prints_key: bool,
    prints_ids: bool,
    key_separator: String,
    line_separator: String,
    headers_separator: String,
    id_separator: String,
    null_literal: String,
    headers_deserializer: Option<Deserializer>,
}

pub(super) fn configure(_: &mut Tool<'_, '_>, properties: &Properties) -> Result<Box<dyn MessageFormatter>, JavaError> {
    let properties = &with_default_url(properties);
    let text = |name: &str, default: &str| properties.get(name).map_or(default, String::as_str).to_owned();
    let deserializer = |name: &str| {
        let class = properties.get(name).filter(|class| *class != AVRO_DESERIALIZER);
        class.map(|class| Deserializer::from_class(class).ok_or_else(|| unknown_class(name, class))).transpose()
    };
    let layout = Layout {
        prints_timestamp: is_true(properties, "print.timestamp"),
        prints_partition: is_true(properties, "print.partition"),
        prints_offset: is_true(properties, "print.offset"),
        prints_headers: is_true(properties, "print.headers"),
        prints_key: is_true(properties, "print.key"),
        prints_ids: is_true(properties, "print.schema.ids"),
        key_separator: text("key.separator", "\t"),
        line_separator: text("line.separator", "\n"),
        headers_separator: text("headers.separator", ","),
        id_separator: text("schema.id.separator", "\t"),
        null_literal: text("null.literal", "null"),
        headers_deserializer: deserializer("headers.deserializer")?,
    };
    Ok(Box::new(AvroMessageFormatter {
        layout,
        plain_key: deserializer("key.deserializer")?,
        key: AvroDeserializer::new(properties, true)?,
        value: AvroDeserializer::new(properties, false)?,
    }))
}

impl MessageFormatter for AvroMessageFormatter {
    fn write(
        &mut self,
        cx: &mut Context<'_>,
        record: &ConsumerRecord,
        out: &mut Vec<u8>,
    ) -> Poll<Result<(), JavaError>> {
        let layout = &self.layout;
        let mut field = |text: &str, separator: &str| out.extend([text, separator].concat().into_bytes());
        for text in layout.metadata(record)? {
            field(&text, &layout.key_separator);
        }
        if layout.prints_key {
            let text = match (&record.key, self.plain_key) {
                (Some(key), Some(deserializer)) => deserializer.text(key)?,
                (None, Some(_)) => layout.null_literal.clone(),
                (Some(key), None) => {
                    layout.avro(&ready!(self.key.deserialize(cx, &record.topic, &record.headers, key))?)?
                }
                (None, None) => layout.with_id(layout.null_literal.clone(), &layout.null_literal),
            };
            field(&text, &layout.key_separator);
        }
        let text = match &record.value {
            Some(value) => layout.avro(&ready!(self.value.deserialize(cx, &record.topic, &record.headers, value))?)?,
            None => layout.with_id(layout.null_literal.clone(), "null"),
        };
        field(&text, &layout.line_separator);
        Poll::Ready(Ok(()))
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        self.key.handle(cx, input);
        self.value.handle(cx, input);
    }

    fn next_wakeup(&self) -> Option<Time> {
        [self.key.next_wakeup(), self.value.next_wakeup()].into_iter().flatten().min()
    }

    fn boxed_clone(&self) -> Box<dyn MessageFormatter> {
        Box::new(self.clone())
    }
}

impl Layout {
    /// The fields before the key.
    fn metadata(&self, record: &ConsumerRecord) -> Result<Vec<String>, JavaError> {
        let timestamp = || match record.timestamp_type {
            RecordTimestampType::None => "NO_TIMESTAMP".to_owned(),
            RecordTimestampType::CreateTime => format!("CreateTime:{}", record.timestamp_ms),
            RecordTimestampType::LogAppendTime => format!("LogAppendTime:{}", record.timestamp_ms),
        };
        let fields = [
            self.prints_timestamp.then(timestamp),
            self.prints_partition.then(|| format!("Partition:{}", record.partition)),
            self.prints_offset.then(|| format!("Offset:{}", record.offset)),
            self.prints_headers.then(|| self.headers(&record.headers)).transpose()?,
        ];
        Ok(fields.into_iter().flatten().collect())
    }

    /// As in Confluent's formatter, a header's value is printed only if there is a `headers.deserializer`.
    fn headers(&self, headers: &[(String, Option<Bytes>)]) -> Result<String, JavaError> {
        if headers.is_empty() {
            return Ok("NO_HEADERS".to_owned());
        }
        let pair = |(name, value): &(String, Option<Bytes>)| match (self.headers_deserializer, value) {
            (Some(deserializer), Some(value)) => Ok(format!("{name}:{}", deserializer.text(value)?)),
            _ => Ok(format!("{name}:{}", self.null_literal)),
        };
        Ok(headers.iter().map(pair).collect::<Result<Vec<_>, JavaError>>()?.join(&self.headers_separator))
    }

    fn avro(&self, Deserialized { id, schema, value }: &Deserialized) -> Result<String, JavaError> {
        let json = json_text(schema, value).map_err(|error| {
            let message = format!("Error serializing Avro data of schema {schema} to json");
            JavaError::kafka("SerializationException", message).caused_by(avro_exception(&error))
        })?;
        Ok(self.with_id(json, &id.to_string()))
    }

    fn with_id(&self, text: String, id: &str) -> String {
        if self.prints_ids { text + &self.id_separator + id } else { text }
    }
}
