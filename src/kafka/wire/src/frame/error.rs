//! Errors from encoding and decoding frames.
//!
//! Each variant has the details that a server needs to respond, or to report why it closed the connection.

use thiserror::Error;

/// An error from encoding or decoding a frame.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum WireError {
    /// The length prefix is negative or above the limit (`socket.request.max.bytes`). Kafka: InvalidReceiveException.
    #[error("Invalid receive (size = {size_bytes} larger than {limit_bytes})")]
    InvalidFrameSize {
        /// The size declared by the length prefix.
        size_bytes: i32,
        /// The largest size allowed.
        limit_bytes: i32,
    },
    /// The frame ends inside its header.
    #[error("frame of {size_bytes} bytes is too short for a header")]
    TruncatedHeader {
        /// The size of the frame.
        size_bytes: u64,
    },
    /// An unknown API key.
    #[error("unknown API key {api_key} (version {version})")]
    UnknownApi {
        /// The API key.
        api_key: i16,
        /// The requested version.
        version: i16,
        /// The correlation id of the request.
        correlation_id: i32,
    },
    /// An unsupported version of a known API. For ApiVersions, Kafka sends a version 0 response with UNSUPPORTED_VERSION
    /// (KIP-511). For other APIs, it closes the connection.
    #[error("unsupported version {version} of API key {api_key}")]
    UnsupportedVersion {
        /// The API key.
        api_key: i16,
        /// The requested version.
        version: i16,
        /// The correlation id of the request.
        correlation_id: i32,
    },
    /// The bytes are not a valid message for this API and version.
    #[error("malformed message of API key {api_key}, version {version}: {reason}")]
    Malformed {
        /// The API key.
        api_key: i16,
        /// The version of the message.
        version: i16,
        /// The decoder's error message.
        reason: String,
    },
    /// The message ended before the frame did.
    #[error("{left_bytes} bytes left after the message of API key {api_key}, version {version}")]
    TrailingBytes {
        /// The API key.
        api_key: i16,
        /// The version of the message.
        version: i16,
        /// The number of bytes after the message.
        left_bytes: u64,
    },
    /// The message cannot be encoded in this version, for example because a newer field is set or a string is too long.
    #[error("cannot write API key {api_key} in version {version}: {reason}")]
    Encode {
        /// The API key.
        api_key: i16,
        /// The version of the message.
        version: i16,
        /// The encoder's error message.
        reason: String,
    },
}
