//! Errors, offsets and records as they cross to and from the `kafka` package.

use crate::{
    Outcome, Position,
    call::{Args, Exception, Progress},
    values::optional,
};
use bytes::Bytes;
use ottla_client::{ConsumerRecord, JavaError, PartitionOffset, RecordTimestampType, TopicPartition};
use ottla_interpreter::Value;
use ottla_wire::ErrorCode;

/// An exception of `kafka.errors`.
#[derive(Clone, Debug)]
pub(super) enum Error {
    /// The class of a broker's error code, with its message if it has one.
    Broker(ErrorCode, Option<String>),
    /// The name of another class, and the message.
    Client(&'static str, String),
    /// The name of a class, and a message that ends with another error.
    Caused(&'static str, &'static str, Box<Error>),
}

impl Error {
    pub(super) fn timeout(text: impl Into<String>) -> Error {
        Error::Client("KafkaTimeoutError", text.into())
    }

    pub(super) fn from_java(error: &JavaError) -> Error {
        if let Some(cause) = &error.cause {
            return Error::from_java(cause);
        }
        let class = match error.simple_name() {
            "TimeoutException" => "KafkaTimeoutError",
            "NetworkException" | "DisconnectException" => "KafkaConnectionError",
            "CommitFailedException" => "CommitFailedError",
            "TransactionAbortedException" => return Error::Client("TransactionAbortedError", String::new()),
            // For these two errors, kafka-python's message is only the resource name, taken from the end of Java's message.
            name @ ("TopicAuthorizationException" | "GroupAuthorizationException") => {
                let code = if name.starts_with('T') {
                    ErrorCode::TopicAuthorizationFailed
                } else {
                    ErrorCode::GroupAuthorizationFailed
                };
                return Error::Broker(
                    code,
                    error.text().split_once(": ").map(|(_, name)| name.trim_matches(['[', ']']).to_owned()),
                );
            }
            _ => match ErrorCode::ALL.iter().find(|code| !code.is_none() && code.exception_class() == error.class) {
                Some(code) => {
                    return Error::Broker(*code, error.message.clone().filter(|text| text != code.message()));
                }
                None => "KafkaError",
            },
        };
        Error::Client(class, error.text().to_owned())
    }

    /// The arguments of Python's `_error`.
    pub(super) fn to_value(&self) -> Value {
        Value::List(match self {
            Error::Broker(code, message) => vec![int(code.code()), optional(message.as_deref(), text)],
            Error::Client(class, message) => vec![text(class), text(message)],
            Error::Caused(class, message, cause) => vec![text(class), text(message), cause.to_value()],
        })
    }

    fn summary(&self) -> String {
        match self {
            Error::Broker(code, _) => code.message().to_owned(),
            Error::Client(class, message) => format!("{class}: {message}"),
            Error::Caused(class, message, cause) => format!("{class}: {message}{}", cause.summary()),
        }
    }

    /// Ends the call with this exception.
    pub(super) fn raise(&self) -> Progress {
        Progress::Callback("raise", self.to_value(), Outcome::Raised(self.summary()))
    }
}

pub(super) fn text(text: &str) -> Value {
    Value::Str(text.to_owned())
}

pub(super) fn int(number: impl Into<i64>) -> Value {
    Value::Int(number.into())
}

/// A list with a row of fields for each item.
pub(super) fn table<T>(items: impl IntoIterator<Item = T>, fields: impl Fn(T) -> Vec<Value>) -> Value {
    Value::List(items.into_iter().map(|item| Value::List(fields(item))).collect())
}

/// Reads a list of rows.
pub(super) fn rows<T>(value: &Value, read: impl Fn(Args<'_>) -> Result<T, Exception>) -> Result<Vec<T>, Exception> {
    Args::from_list(value)?.0.iter().map(|row| read(Args::from_list(row)?)).collect()
}

/// Reads a list of strings, or `None`.
pub(super) fn names(value: &Value) -> Result<Option<Vec<String>>, Exception> {
    let read = |items: Args<'_>| (0..items.0.len()).map(|at| items.str(at).map(str::to_owned)).collect();
    (*value != Value::None).then(|| Args::from_list(value).and_then(read)).transpose()
}

/// Reads rows of topic and partition.
pub(super) fn partitions(value: &Value) -> Result<Vec<TopicPartition>, Exception> {
    rows(value, |row| Ok(TopicPartition::new(row.str(0)?, row.int32(1)?)))
}

/// Reads rows of topic, partition, offset, and optionally metadata and leader epoch.
pub(super) fn offsets(value: &Value) -> Result<Vec<PartitionOffset>, Exception> {
    rows(value, |row| {
        Ok(PartitionOffset {
            metadata: row.optional_str(3)?.map(str::to_owned),
            leader_epoch: row.int32(4).ok().filter(|epoch| *epoch >= 0),
            ..PartitionOffset::new(&TopicPartition::new(row.str(0)?, row.int32(1)?), row.int(2)?)
        })
    })
}

/// The rows that [`offsets`] reads.
pub(super) fn offsets_value(offsets: &[PartitionOffset]) -> Value {
    table(offsets, |at| {
        let (metadata, epoch) = (text(at.metadata.as_deref().unwrap_or_default()), int(at.leader_epoch.unwrap_or(-1)));
        vec![text(&at.partition.topic), int(at.partition.partition), int(at.offset), metadata, epoch]
    })
}

/// The offsets in partition order, for the call trace.
pub(super) fn positions(offsets: &[PartitionOffset]) -> Vec<Position> {
    let position = |at: &PartitionOffset| Position {
        topic: at.partition.topic.clone(),
        partition: at.partition.partition,
        offset: at.offset,
    };
    let mut positions: Vec<Position> = offsets.iter().map(position).collect();
    positions.sort();
    positions
}

/// A record's fields. The first five are those that `values::message_values` reads.
pub(super) fn record_fields(record: &ConsumerRecord) -> Vec<Value> {
    let bytes = |data: Option<&Bytes>| optional(data, |data| Value::Bytes(data.to_vec()));
    vec![
        text(&record.topic),
        int(record.partition),
        int(record.offset),
        bytes(record.key.as_ref()),
        bytes(record.value.as_ref()),
        table(&record.headers, |(name, value)| vec![text(name), bytes(value.as_ref())]),
        int(record.timestamp_ms),
        int(record.timestamp_type == RecordTimestampType::LogAppendTime),
        int(record.leader_epoch.unwrap_or(-1)),
    ]
}
