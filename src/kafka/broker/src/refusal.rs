//! The error type of the group and share coordinators, share partitions and configuration changes.

use ottla_wire::{ErrorCode, StrBytes, str_bytes};

/// An error code with its message, in Kafka's wording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RequestError {
    pub(crate) error: ErrorCode,
    pub(crate) text: String,
}

impl RequestError {
    pub(crate) fn new(error: ErrorCode, text: impl Into<String>) -> RequestError {
        RequestError { error, text: text.into() }
    }

    /// The message for a response. Like Kafka, omits it if it is the error code's default message.
    pub(crate) fn message(&self) -> Option<StrBytes> {
        Some(str_bytes(&self.text)).filter(|text| **text != *self.error.message())
    }
}

/// Uses the error code's default message.
impl From<ErrorCode> for RequestError {
    fn from(error: ErrorCode) -> RequestError {
        RequestError::new(error, error.message())
    }
}
