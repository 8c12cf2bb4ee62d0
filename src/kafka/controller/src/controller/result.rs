//! The result and error types of controller operations. An operation that returns `Err` writes no records.

use crate::record::MetadataRecord;
use ottla_wire::{ErrorCode, StrBytes, str_bytes};

/// The records to append atomically, and the response to send once they are committed (`ControllerResult`).
#[derive(Clone, Debug, PartialEq)]
pub struct ControllerResult<R> {
    /// The records to append.
    pub records: Vec<MetadataRecord>,
    /// The response to send.
    pub response: R,
}

impl<R> ControllerResult<R> {
    /// Creates a result from records and a response.
    pub fn new(records: Vec<MetadataRecord>, response: R) -> ControllerResult<R> {
        ControllerResult { records, response }
    }

    /// Creates a result with no records.
    pub fn unchanged(response: R) -> ControllerResult<R> {
        ControllerResult { records: Vec::new(), response }
    }

    /// Maps the response and keeps the records.
    pub fn map<S>(self, f: impl FnOnce(R) -> S) -> ControllerResult<S> {
        ControllerResult { records: self.records, response: f(self.response) }
    }
}

/// An error code and message for a response (`ApiError`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiError {
    /// The error code.
    pub code: ErrorCode,
    /// The error message, matching Kafka's.
    pub message: String,
}

impl ApiError {
    /// Creates an error with a custom message.
    pub fn new(code: ErrorCode, message: impl Into<String>) -> ApiError {
        ApiError { code, message: message.into() }
    }

    /// Creates an error with no message.
    pub fn silent(code: ErrorCode) -> ApiError {
        ApiError::new(code, "")
    }

    /// The message for a response, or `None` if it is empty.
    pub fn text(&self) -> Option<StrBytes> {
        (!self.message.is_empty()).then(|| str_bytes(&self.message))
    }
}

impl From<ErrorCode> for ApiError {
    /// Creates an error with the code's default message.
    fn from(code: ErrorCode) -> ApiError {
        ApiError::new(code, code.message())
    }
}
