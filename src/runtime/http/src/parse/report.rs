//! Reports a parse error as text or as a response.

use super::{MAX_BODY_BYTES, MAX_HEAD_BYTES, MAX_HEADERS, ParseError};
use crate::{Response, messages::msg};
use std::fmt;

impl ParseError {
    /// The response that reports the error, in the form of Connect's and the Schema Registry's errors. The connection must be
    /// closed after it.
    pub fn to_response(self) -> Response {
        let status = match self {
            ParseError::HeadTooLarge => 431,
            ParseError::BodyTooLarge => 413,
            _ => 400,
        };
        let message = self.to_string().replace(['"', '\\'], "'");
        let response = Response::new(status, format!(r#"{{"error_code":{status},"message":"{message}"}}"#));
        response.with_header("Content-Type", "application/json").with_header("Connection", "close")
    }
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ParseError::NotHttp => f.write_str(msg!(parse_not_http)),
            ParseError::Malformed => f.write_str(msg!(parse_malformed)),
            ParseError::HeadTooLarge => {
                f.write_str(&msg!(parse_head_too_large, bytes = MAX_HEAD_BYTES, count = MAX_HEADERS))
            }
            ParseError::BodyTooLarge => f.write_str(&msg!(parse_body_too_large, bytes = MAX_BODY_BYTES)),
            ParseError::BadLength => f.write_str(msg!(parse_bad_length)),
            ParseError::BadChunk => f.write_str(msg!(parse_bad_chunk)),
        }
    }
}

impl std::error::Error for ParseError {}
