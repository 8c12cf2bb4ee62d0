//! Support for message versions that are newer than the `kafka_protocol` codec.
//!
//! Each newer version differs from the codec's latest by a few fields, so this module rewrites the bytes. On the wire, a new
//! field is at its normal position. In memory, it is stored as a tagged field, under a tag that Kafka does not use.
//!
//! Encoded frames match Kafka's byte for byte. Untrusted input cannot cause a panic or an allocation much larger than the
//! frame.

mod fields;
mod layouts;
mod rewrite;

pub use fields::{
    ACK_WHEN_COMMITTED, ACQUISITION_LOCK_TIMEOUT_MS, Added, DELIVERY_COMPLETE_COUNT, IS_CORDONED, IS_RENEW_ACK, LAG,
    SHARE_ACQUIRE_MODE, TOPIC_ID, TRANSACTION_VERSION, TaggedFields,
};

use super::WireError;
use bytes::Bytes;
use kafka_protocol::messages::ApiKey;
use rewrite::{Direction, FieldLayout, rewrite};

/// An API that has versions beyond the codec's.
#[derive(Debug)]
pub(super) struct NewerVersions {
    api_key: ApiKey,
    /// The codec's latest version, on which the newer versions are based.
    codec: i16,
    /// The newest version.
    newest: i16,
    request: Layout,
    response: Layout,
}

/// The layout of a request or response in the newer versions.
#[derive(Debug)]
enum Layout {
    /// The layout is the same as in the codec's latest version.
    Unchanged,
    /// The codec already supports this version of the message.
    CodecSupported,
    /// An explicit list of all fields, including the new ones.
    Fields(&'static [FieldLayout]),
}

/// Returns the newest supported version of an API. `codec` is the latest version that the codec supports.
pub(super) fn newest(api_key: ApiKey, codec: i16) -> i16 {
    find(api_key, codec.saturating_add(1)).map_or(codec, |entry| entry.newest)
}

fn find(api_key: ApiKey, version: i16) -> Option<&'static NewerVersions> {
    let has_version =
        |entry: &&NewerVersions| entry.api_key == api_key && (entry.codec + 1..=entry.newest).contains(&version);
    layouts::NEWER_VERSIONS.iter().find(has_version)
}

/// Returns the version to pass to the codec when encoding or decoding a message of `version`.
pub(super) fn codec_version(side: Side, api_key: i16, version: i16) -> i16 {
    let entry = ApiKey::try_from(api_key).ok().and_then(|api_key| find(api_key, version));
    match entry.map(|entry| (entry.layout(side), entry.codec)) {
        None | Some((Layout::CodecSupported, _)) => version,
        Some((_, codec)) => codec,
    }
}

impl NewerVersions {
    fn layout(&self, side: Side) -> &Layout {
        match side {
            Side::Request => &self.request,
            Side::Response => &self.response,
        }
    }

    fn convert(&self, side: Side, version: i16, frame: Bytes, direction: Direction) -> Result<Bytes, WireError> {
        let header = if side == Side::Request { REQUEST_HEADER } else { RESPONSE_HEADER };
        match self.layout(side) {
            Layout::Unchanged | Layout::CodecSupported => Ok(frame),
            Layout::Fields(body) => rewrite(&[header, body], frame, direction).ok_or_else(|| {
                let reason = "the fields are not those of this version".to_owned();
                WireError::Malformed { api_key: self.api_key as i16, version, reason }
            }),
        }
    }
}

/// Whether a frame is a request or a response.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    Request,
    Response,
}

/// The request header in flexible versions.
const REQUEST_HEADER: &[FieldLayout] = &[FieldLayout::Fixed(8), FieldLayout::HeaderString];
/// The response header in flexible versions.
const RESPONSE_HEADER: &[FieldLayout] = &[FieldLayout::Fixed(4)];

/// Converts a frame that the codec encoded to the wire format of `version`.
pub(super) fn to_wire(side: Side, api_key: i16, version: i16, frame: Bytes) -> Result<Bytes, WireError> {
    let is_codec_version = |entry: &&NewerVersions| entry.api_key as i16 == api_key && entry.codec == version;
    match layouts::NEWER_VERSIONS.iter().find(is_codec_version) {
        Some(last) => last.convert(side, version, frame, Direction::ToCodecVersion),
        None => convert(side, api_key, version, frame, Direction::ToWire),
    }
}

/// Converts a frame in the wire format of `version` to one that the codec can decode.
pub(super) fn from_wire(side: Side, api_key: i16, version: i16, frame: Bytes) -> Result<Bytes, WireError> {
    convert(side, api_key, version, frame, Direction::FromWire)
}

fn convert(side: Side, api_key: i16, version: i16, frame: Bytes, direction: Direction) -> Result<Bytes, WireError> {
    let entry = ApiKey::try_from(api_key).ok().and_then(|api_key| find(api_key, version));
    match entry {
        Some(entry) => entry.convert(side, version, frame, direction),
        None => Ok(frame),
    }
}

#[cfg(test)]
mod tests;
