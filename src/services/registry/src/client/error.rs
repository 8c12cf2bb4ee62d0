//! The client's errors, and the Java exceptions that report them.

use ottla_client::JavaError;

const REST_CLIENT_EXCEPTION: &str = "io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException";

/// The reason that a call to the registry failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientError {
    /// The registry responded with an error.
    Rest {
        /// The HTTP status.
        status: u16,
        /// The registry's `error_code`, such as 40901.
        code: i64,
        /// The registry's `message`.
        message: String,
    },
    /// There was no usable response.
    Io(JavaError),
}

impl ClientError {
    pub(super) fn io(class: &str, message: impl Into<String>) -> ClientError {
        ClientError::Io(JavaError::new(class, message))
    }

    pub(super) fn is_retriable(&self) -> bool {
        matches!(self, ClientError::Io(_) | ClientError::Rest { status: 408 | 429 | 500 | 502..=504, .. })
    }

    /// The exception that Java's client throws.
    pub fn into_exception(self) -> JavaError {
        match self {
            ClientError::Rest { code, message, .. } => {
                JavaError::new(REST_CLIENT_EXCEPTION, format!("{message}; error code: {code}"))
            }
            ClientError::Io(error) => error,
        }
    }

    /// The Kafka exception in which a serializer or deserializer wraps the error.
    pub(super) fn wrap(self, message: String) -> JavaError {
        let class = match &self {
            ClientError::Rest { status: 401, .. } => "AuthenticationException",
            ClientError::Rest { status: 403, .. } => "AuthorizationException",
            ClientError::Rest { status: 408 | 500 | 503 | 504, .. } => "TimeoutException",
            ClientError::Io(error) if error.is("SocketTimeoutException") => "TimeoutException",
            _ => "SerializationException",
        };
        JavaError::kafka(class, message).caused_by(self.into_exception())
    }
}

/// The exception that Avro for Java throws for an error.
pub fn avro_exception(error: &ottla_schema::Error) -> JavaError {
    let text = error.java_text();
    match text.split_once(": ") {
        Some((class, message)) => JavaError::new(class, message),
        None => without_message(&text),
    }
}

pub(super) fn without_message(class: &str) -> JavaError {
    JavaError { message: None, ..JavaError::new(class, "") }
}
