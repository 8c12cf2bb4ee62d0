//! The error of every operation in this crate.

/// Why a schema or a value was rejected. It displays as the message of Java's exception.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct Error {
    /// The kind of problem.
    pub kind: ErrorKind,
    /// What is wrong.
    pub message: String,
}

/// The kinds of [`Error`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ErrorKind {
    /// The text is not JSON.
    Syntax,
    /// The JSON is not a valid schema.
    Schema,
    /// A value does not match its schema, or the reader schema cannot read it.
    Type,
    /// The data ends before the value does.
    Truncated,
    /// The data has an impossible length or number.
    Malformed,
    /// The input is beyond one of the [`limits`](crate::limits).
    Limit,
}

impl Error {
    pub(crate) fn new(kind: ErrorKind, message: impl Into<String>) -> Self {
        Self { kind, message: message.into() }
    }

    pub(crate) fn schema(message: impl Into<String>) -> Self {
        Self::new(ErrorKind::Schema, message)
    }

    pub(crate) fn mismatch(message: impl Into<String>) -> Self {
        Self::new(ErrorKind::Type, message)
    }

    pub(crate) fn too_deep(what: &str, limit: usize) -> Self {
        Self::new(ErrorKind::Limit, format!("The {what} is nested more than {limit} levels deep"))
    }

    /// The exception as a line of a Java stack trace shows it: its class, then its message.
    pub fn java_text(&self) -> String {
        let class = match self.kind {
            ErrorKind::Syntax => "com.fasterxml.jackson.core.JsonParseException",
            ErrorKind::Schema => "org.apache.avro.SchemaParseException",
            ErrorKind::Type => "org.apache.avro.AvroTypeException",
            ErrorKind::Truncated => return "java.io.EOFException".to_owned(),
            ErrorKind::Malformed | ErrorKind::Limit => "org.apache.avro.AvroRuntimeException",
        };
        format!("{class}: {}", self.message)
    }
}
