//! Encodes requests and responses as frames, and decodes them.
//!
//! On the virtual network, a frame is a `Bytes` *without* Kafka's four-byte length prefix. The TCP host adds and removes the
//! prefix ([`length_prefixed`], [`FrameSplitter`]). Decoding never panics, and its allocations are bounded by the frame size
//! (see `guard.rs`). Invalid input returns a [`WireError`].

mod error;
mod fields;
mod fit;
mod guard;
pub mod later;
mod legacy;
mod list;
mod older;
mod request;
mod response;
mod splitter;
pub mod streams;
mod throttle;
pub mod zk;

pub use error::WireError;
pub use fit::fit_response;
pub use legacy::is_legacy_version;
#[cfg(test)]
pub(crate) use list::with_every_api;
pub use older::{fit_request, upgrade_response};
pub(crate) use request::variant_name;
pub use request::{Request, codec_versions, decode_request, encode_message, encode_request, peek_api, request_api_key};
pub use response::{decode_response, encode_response, peek_correlation_id, response_api_key};
pub use splitter::{FrameSplitter, MAX_FRAME_BYTES, length_prefixed};
pub use streams::{STREAMS_APIS, refuse_streams};
pub use throttle::throttle_time_ms;

/// The initial capacity of a frame's buffer. It saves a small frame several reallocations.
const SMALL_FRAME_BYTES: usize = 128;

#[cfg(test)]
pub(crate) mod samples;
#[cfg(test)]
mod tests;
