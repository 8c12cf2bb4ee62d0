//! The console consumer's message formatters, such as `DefaultMessageFormatter`. Fields are printed in a fixed order.

use super::deserializer::Deserializer;
use crate::{messages::msg, plugin::MessageFormatter};
use bytes::Bytes;
use ottla_client::{ConsumerRecord, JavaError, RecordTimestampType};
use ottla_java::Tool;
use ottla_wire::{
    KafkaVersion,
    schema::{CoordinatorLog, coordinator_key, coordinator_value},
};
use ottla_world::Context;
use std::{collections::BTreeMap, task::Poll};

const LOGGER: &str = "org.apache.kafka.tools.consumer.DefaultMessageFormatter";
const LEGACY_OFFSETS_FORMATTER: &str = "kafka.coordinator.group.GroupMetadataManager$OffsetsMessageFormatter";
/// Formatters of 2.8 and 3.9 that are not implemented.
const UNSUPPORTED: &[&str] = &[
    "kafka.coordinator.group.GroupMetadataManager$GroupMetadataMessageFormatter",
    "kafka.coordinator.transaction.TransactionLog$TransactionLogMessageFormatter",
];

/// A message formatter.
#[derive(Clone, Debug)]
pub enum Formatter {
    /// `DefaultMessageFormatter`, which prints the selected fields with separators.
    Fields(Box<Fields>),
    /// Prints coordinator records that have one of these key types as JSON.
    Coordinator(CoordinatorLog, &'static [i16]),
    /// Prints one line per offset commit, in the format used before Kafka 4.
    LegacyOffsets,
    /// `NoOpMessageFormatter`.
    NoOp,
    /// A class of another crate.
    Plugin(Box<dyn MessageFormatter>),
}

/// The settings of the default formatter.
#[derive(Clone, Debug)]
pub struct Fields {
    timestamp: bool,
    partition: bool,
    offset: bool,
    delivery: bool,
    epoch: bool,
    headers: bool,
    key: bool,
    value: bool,
    key_separator: String,
    line_separator: String,
    headers_separator: String,
    null_literal: String,
    /// The key, value and header deserializers. `None` prints raw bytes.
    deserializers: [Option<Deserializer>; 3],
}

impl Formatter {
    /// Creates the formatter with the given class name.
    pub fn new(
        tool: &mut Tool<'_, '_>,
        class: &str,
        properties: &BTreeMap<String, String>,
    ) -> Result<Formatter, JavaError> {
        let is_missing = match tool.version() {
            KafkaVersion::V2_8 => {
                let classes = ["DefaultMessageFormatter", "LoggingMessageFormatter", "NoOpMessageFormatter"];
                class != LEGACY_OFFSETS_FORMATTER
                    && !class.strip_prefix("kafka.tools.").is_some_and(|name| classes.contains(&name))
            }
            KafkaVersion::V3_9 => class.contains(".ShareGroup"),
            KafkaVersion::V4_3 => false,
        };
        if tool.version().has_zookeeper() && UNSUPPORTED.contains(&class) {
            return Err(JavaError::new("java.lang.UnsupportedOperationException", msg!(hint_old_formatter, class)));
        }
        if is_missing {
            return Err(JavaError::new("java.lang.ClassNotFoundException", class));
        }
        match current_class_name(tool, class).as_str() {
            LEGACY_OFFSETS_FORMATTER if tool.version().has_zookeeper() => Ok(Formatter::LegacyOffsets),
            "org.apache.kafka.tools.consumer.DefaultMessageFormatter"
            | "org.apache.kafka.tools.consumer.LoggingMessageFormatter" => {
                Ok(Formatter::Fields(Box::new(Fields::new(tool, properties))))
            }
            "org.apache.kafka.tools.consumer.OffsetsMessageFormatter" => {
                Ok(Formatter::Coordinator(CoordinatorLog::OpaqueGroups, &[0, 1]))
            }
            "org.apache.kafka.tools.consumer.GroupMetadataMessageFormatter" => {
                Ok(Formatter::Coordinator(CoordinatorLog::OpaqueGroups, &[2]))
            }
            "org.apache.kafka.tools.consumer.ShareGroupMessageFormatter" => {
                Ok(Formatter::Coordinator(CoordinatorLog::OpaqueGroups, &[10, 11, 12, 13, 14, 15]))
            }
            "org.apache.kafka.tools.consumer.group.share.ShareGroupStateMessageFormatter" => {
                Ok(Formatter::Coordinator(CoordinatorLog::Shares, &[0, 1]))
            }
            "org.apache.kafka.tools.consumer.TransactionLogMessageFormatter" => {
                Ok(Formatter::Coordinator(CoordinatorLog::Transactions, &[0]))
            }
            "org.apache.kafka.tools.consumer.NoOpMessageFormatter" => Ok(Formatter::NoOp),
            _ => Err(JavaError::new("java.lang.ClassNotFoundException", class)),
        }
    }

    /// Writes a record to `out`. On error, the earlier fields have already been written.
    pub fn write(
        &mut self,
        cx: &mut Context<'_>,
        record: &ConsumerRecord,
        out: &mut Vec<u8>,
    ) -> Poll<Result<(), JavaError>> {
        match self {
            Formatter::Fields(fields) => return Poll::Ready(fields.write(record, out)),
            Formatter::Plugin(plugin) => return plugin.write(cx, record, out),
            Formatter::Coordinator(log, kinds) => {
                out.extend(coordinator_text(*log, kinds, record).unwrap_or_default().into_bytes());
            }
            Formatter::LegacyOffsets => out.extend(commit_line(record).unwrap_or_default().into_bytes()),
            Formatter::NoOp => {}
        }
        Poll::Ready(Ok(()))
    }
}

/// Maps a class in the old `kafka.tools` package to its current name.
fn current_class_name(tool: &mut Tool<'_, '_>, class: &str) -> String {
    let Some(name) = class.strip_prefix("kafka.tools.").filter(|_| tool.version().has_zookeeper()) else {
        return class.to_owned();
    };
    let current = format!("org.apache.kafka.tools.consumer.{name}");
    if tool.version() == KafkaVersion::V3_9 {
        tool.eprintln(format!(
            "WARNING: {class} is deprecated and will be removed in the next major release. Please use {current} instead"
        ));
    }
    current
}

/// Formats an offset commit like `GroupMetadataManager.OffsetsMessageFormatter`. Returns `None` for other record types and
/// undecodable records.
fn commit_line(record: &ConsumerRecord) -> Option<String> {
    let json = |text: &str| serde_json::from_str::<serde_json::Value>(text).ok();
    let (kind, key) = coordinator_key(CoordinatorLog::OpaqueGroups, record.key.as_deref()?).ok()?;
    let key = json(&key.filter(|_| kind <= 1)?)?;
    let prefix = format!("[{},{},{}]", key["group"].as_str()?, key["topic"].as_str()?, key["partition"]);
    let Some(value) = &record.value else { return Some(format!("{prefix}::NULL\n")) };
    let value = json(&coordinator_value(CoordinatorLog::OpaqueGroups, kind, value).ok()?.1)?;
    let non_negative = |name: &str| value[name].as_i64().filter(|number| *number >= 0);
    Some(format!(
        "{prefix}::OffsetAndMetadata(offset={}, leaderEpoch={}, metadata={}, commitTimestamp={}, expireTimestamp={})\n",
        value["offset"],
        non_negative("leaderEpoch").map_or("Optional.empty".to_owned(), |epoch| format!("Optional[{epoch}]")),
        value["metadata"].as_str()?,
        value["commitTimestamp"],
        non_negative("expireTimestamp").map_or("None".to_owned(), |ms| format!("Some({ms})")),
    ))
}

/// Formats a coordinator record as JSON without a newline, like `CoordinatorRecordMessageFormatter`. Returns `None` for other
/// key types and undecodable records.
fn coordinator_text(log: CoordinatorLog, kinds: &[i16], record: &ConsumerRecord) -> Option<String> {
    let (kind, key) = coordinator_key(log, record.key.as_deref()?).ok()?;
    let key = key.filter(|_| kinds.contains(&kind))?;
    let value = match &record.value {
        Some(value) => {
            let (version, data) = coordinator_value(log, kind, value).ok()?;
            format!("{{\"version\":{version},\"data\":{data}}}")
        }
        None => "null".to_owned(),
    };
    Some(format!("{{\"key\":{{\"type\":{kind},\"data\":{key}}},\"value\":{value}}}"))
}

impl Fields {
    fn new(tool: &mut Tool<'_, '_>, properties: &BTreeMap<String, String>) -> Fields {
        let is_true =
            |name: &str, default| properties.get(name).map_or(default, |v| v.trim().eq_ignore_ascii_case("true"));
        let text = |name: &str, default: &str| properties.get(name).cloned().unwrap_or_else(|| default.to_owned());
        let mut deserializer = |name: &str| {
            let class = properties.get(name)?;
            let found = Deserializer::from_class(class);
            if found.is_none() {
                let missing = JavaError::new("java.lang.ClassNotFoundException", class);
                tool.log_exception(&format!("Unable to instantiate a deserializer from {class}"), &missing, LOGGER);
            }
            found
        };
        Fields {
            timestamp: is_true("print.timestamp", false),
            partition: is_true("print.partition", false),
            offset: is_true("print.offset", false),
            delivery: is_true("print.delivery", false),
            epoch: is_true("print.epoch", false),
            headers: is_true("print.headers", false),
            key: is_true("print.key", false),
            value: is_true("print.value", true),
            key_separator: text("key.separator", "\t"),
            line_separator: text("line.separator", "\n"),
            headers_separator: text("headers.separator", ","),
            null_literal: text("null.literal", "null"),
            deserializers: ["key.deserializer", "value.deserializer", "headers.deserializer"].map(&mut deserializer),
        }
    }

    /// Writes one field. A null is replaced with `null.literal` before deserialization.
    fn write_bytes(&self, bytes: Option<&Bytes>, slot: usize, out: &mut Vec<u8>) -> Result<(), JavaError> {
        let bytes = bytes.map_or(self.null_literal.as_bytes(), |bytes| bytes);
        match self.deserializers[slot] {
            Some(deserializer) => out.extend(deserializer.text(bytes)?.into_bytes()),
            None => out.extend(bytes),
        }
        Ok(())
    }

    /// The enabled metadata fields, such as timestamp and offset.
    fn metadata_fields(&self, record: &ConsumerRecord) -> Vec<String> {
        let ms = record.timestamp_ms;
        let time = match record.timestamp_type {
            RecordTimestampType::None => "NO_TIMESTAMP".to_owned(),
            RecordTimestampType::CreateTime => format!("CreateTime:{ms}"),
            RecordTimestampType::LogAppendTime => format!("LogAppendTime:{ms}"),
        };
        let delivery = record.delivery_count.map_or("NOT_PRESENT".to_owned(), |count| count.to_string());
        let candidates = [
            (self.timestamp, time),
            (self.partition, format!("Partition:{}", record.partition)),
            (self.offset, format!("Offset:{}", record.offset)),
            (self.delivery, format!("Delivery:{delivery}")),
            (self.epoch, "Epoch:NOT_PRESENT".to_owned()),
        ];
        candidates.into_iter().filter_map(|(enabled, text)| enabled.then_some(text)).collect()
    }

    fn write_headers(&self, record: &ConsumerRecord, out: &mut Vec<u8>) -> Result<(), JavaError> {
        if record.headers.is_empty() {
            out.extend(b"NO_HEADERS");
        }
        for (index, (key, value)) in record.headers.iter().enumerate() {
            if index > 0 {
                out.extend(self.headers_separator.as_bytes());
            }
            out.extend(format!("{key}:").into_bytes());
            self.write_bytes(value.as_ref(), 2, out)?;
        }
        Ok(())
    }

    fn write(&self, record: &ConsumerRecord, out: &mut Vec<u8>) -> Result<(), JavaError> {
        let metadata_fields = self.metadata_fields(record);
        let mut remaining =
            metadata_fields.len() + [self.headers, self.key, self.value].iter().filter(|enabled| **enabled).count();
        let mut end_field = |out: &mut Vec<u8>| {
            remaining -= 1;
            out.extend(if remaining > 0 { self.key_separator.as_bytes() } else { self.line_separator.as_bytes() });
        };
        for field in metadata_fields {
            out.extend(field.into_bytes());
            end_field(out);
        }
        if self.headers {
            self.write_headers(record, out)?;
            end_field(out);
        }
        for (enabled, bytes, slot) in [(self.key, &record.key, 0), (self.value, &record.value, 1)] {
            if enabled {
                self.write_bytes(bytes.as_ref(), slot, out)?;
                end_field(out);
            }
        }
        Ok(())
    }
}
