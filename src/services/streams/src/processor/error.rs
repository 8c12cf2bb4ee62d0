//! The errors of a task, as the exceptions that Kafka Streams throws.

use std::fmt;

/// A Java exception.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exception {
    /// Its fully qualified class.
    pub class: &'static str,
    /// Its message, which may be empty.
    pub message: String,
}

impl Exception {
    /// Creates an exception of a fully qualified class.
    pub fn new(class: &'static str, message: impl Into<String>) -> Self {
        Self { class, message: message.into() }
    }

    pub(crate) fn streams(message: impl Into<String>) -> Self {
        Self::new("org.apache.kafka.streams.errors.StreamsException", message)
    }

    pub(crate) fn illegal_argument(message: impl Into<String>) -> Self {
        Self::new("java.lang.IllegalArgumentException", message)
    }

    pub(crate) fn null_pointer() -> Self {
        Self::new("java.lang.NullPointerException", "")
    }

    pub(crate) fn buffer_underflow() -> Self {
        Self::new("java.nio.BufferUnderflowException", "")
    }
}

impl fmt::Display for Exception {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let separator = if self.message.is_empty() { "" } else { ": " };
        write!(f, "{}{separator}{}", self.class, self.message)
    }
}

impl std::error::Error for Exception {}

/// A failure of a task. An exception handler may skip the record after a `Deserialization` or `Processing` error.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TaskError {
    /// A deserializer rejected an input record.
    #[error("{0}")]
    Deserialization(Exception),
    /// An input record has a negative timestamp, and its source has no timestamp extractor.
    #[error("{0}")]
    InvalidTimestamp(Exception),
    /// A processor failed.
    #[error("{node}: {cause}")]
    Processing {
        /// The name of the processor.
        node: String,
        /// Its exception.
        cause: Exception,
    },
    /// A changelog record or a dump is malformed.
    #[error("Error restoring batch to store {store}: {cause}")]
    Restore {
        /// The name of the store.
        store: String,
        /// The decoder's exception.
        cause: Exception,
    },
    /// The task does not read this topic.
    #[error("Unknown topic: {0}")]
    UnknownTopic(String),
}
