//! Versions of messages that are newer than the codec below.
//!
//! A newer version differs from the codec's last one by a few fields. Here stands which, and the bytes are rewritten: what is
//! new travels at its place in the message, and lives in memory among the tagged fields of its struct, under a tag that no
//! version of Kafka uses. Serves encoding and decoding; invariant: what leaves is byte for byte what Kafka writes, and no
//! bytes from outside make the rewriting panic or take more memory than a little beyond their own size.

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
use rewrite::{Direction, Part, rewrite};

/// An API that has versions beyond the codec's.
#[derive(Debug)]
pub(super) struct NewerVersions {
    api_key: ApiKey,
    /// The codec's last version, which the newer ones are made from.
    codec: i16,
    /// The newest version.
    newest: i16,
    request: Layout,
    response: Layout,
}

/// How a message of the newer versions is laid out.
#[derive(Debug)]
enum Layout {
    /// As in the codec's last version.
    Same,
    /// The codec has this version of the message itself.
    Known,
    /// These fields, old and new.
    Of(&'static [Part]),
}

/// The newest version of an API that can be read and written, given the codec's last one.
pub(super) fn newest(api_key: ApiKey, codec: i16) -> i16 {
    find(api_key, codec.saturating_add(1)).map_or(codec, |later| later.newest)
}

fn find(api_key: ApiKey, version: i16) -> Option<&'static NewerVersions> {
    let of = |later: &&NewerVersions| later.api_key == api_key && (later.codec + 1..=later.newest).contains(&version);
    layouts::LATER.iter().find(of)
}

/// The version in which the codec writes and reads a message of this version.
pub(super) fn codec_version(side: Side, api_key: i16, version: i16) -> i16 {
    let later = ApiKey::try_from(api_key).ok().and_then(|api_key| find(api_key, version));
    match later.map(|later| (later.layout(side), later.codec)) {
        None | Some((Layout::Known, _)) => version,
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

    fn translated(&self, side: Side, version: i16, frame: Bytes, way: Direction) -> Result<Bytes, WireError> {
        let header = if side == Side::Request { REQUEST_HEADER } else { RESPONSE_HEADER };
        match self.layout(side) {
            Layout::Same | Layout::Known => Ok(frame),
            Layout::Of(body) => rewrite(&[header, body], frame, way).ok_or_else(|| {
                let reason = "the fields are not those of this version".to_owned();
                WireError::Malformed { api_key: self.api_key as i16, version, reason }
            }),
        }
    }
}

/// Whose frame it is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    Request,
    Response,
}

/// The header of a request, of flexible versions.
const REQUEST_HEADER: &[Part] = &[Part::Fixed(8), Part::ShortText];
/// The header of a response, of flexible versions.
const RESPONSE_HEADER: &[Part] = &[Part::Fixed(4)];

/// A frame of the codec as one of this version.
pub(super) fn to_wire(side: Side, api_key: i16, version: i16, frame: Bytes) -> Result<Bytes, WireError> {
    let is_last = |later: &&NewerVersions| later.api_key as i16 == api_key && later.codec == version;
    match layouts::LATER.iter().find(is_last) {
        Some(last) => last.translated(side, version, frame, Direction::Older),
        None => translated(side, api_key, version, frame, Direction::ToWire),
    }
}

/// A frame of this version as one of the codec's last version.
pub(super) fn from_wire(side: Side, api_key: i16, version: i16, frame: Bytes) -> Result<Bytes, WireError> {
    translated(side, api_key, version, frame, Direction::FromWire)
}

fn translated(side: Side, api_key: i16, version: i16, frame: Bytes, way: Direction) -> Result<Bytes, WireError> {
    let later = ApiKey::try_from(api_key).ok().and_then(|api_key| find(api_key, version));
    match later {
        Some(later) => later.translated(side, version, frame, way),
        None => Ok(frame),
    }
}

#[cfg(test)]
mod tests;
