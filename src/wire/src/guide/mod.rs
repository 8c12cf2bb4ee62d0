//! Frames explained field by field, as Kafka's protocol guide lays them out: name, value, and which bytes say so.
//!
//! Serves people who look at a frame; no server or client reads by it. Invariant: no bytes make it panic, what it gives is bounded,
//! and what could be read before an error is given as well.

mod layout;
mod read;
mod records;
#[cfg(test)]
mod tests;

use crate::{ErrorCode, catalog::msg};
use bytes::Bytes;
use kafka_protocol::messages::ApiKey;
use layout::{Field, Side};
use read::Reader;

/// A field of a frame, or an item of a list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Part {
    /// Its name in the protocol guide; an item's number.
    pub name: String,
    /// What it says; empty if `parts` say it.
    pub value: String,
    /// Its first byte in the frame.
    pub start: u32,
    /// The byte behind its last.
    pub end: u32,
    /// What it consists of.
    pub parts: Vec<Part>,
}

/// A frame, explained.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Explained {
    /// Header and body.
    pub parts: Vec<Part>,
    /// Why there is not more, if the frame could not be read to its end.
    pub problem: Option<String>,
}

/// Explains a request.
pub fn explain_request(frame: &Bytes) -> Explained {
    let Some((api_key, version, _)) = crate::peek_api(frame) else { return too_short() };
    let Some((flexible, fields)) = layout::find(Side::Request, api_key) else { return unknown(api_key) };
    let mut header = vec![
        Field::plain("RequestApiKey", "int16"),
        Field::plain("RequestApiVersion", "int16"),
        Field::plain("CorrelationId", "int32"),
        // The client id is never compact, so that a server can read the header of a version it does not know.
        Field::plain("ClientId", "classic?"),
    ];
    header.extend((version >= flexible).then(|| Field::plain("TaggedFields", "tags")));
    Reader::new(frame, version, flexible).explain(&header, &fields)
}

/// Explains the response to a request of an API and version.
pub fn explain_response(api_key: i16, version: i16, frame: &Bytes) -> Explained {
    let Some((flexible, fields)) = layout::find(Side::Response, api_key) else { return unknown(api_key) };
    let is_versions = api_key == ApiKey::ApiVersions as i16;
    // A server that does not know the version asked for answers in version 0 (KIP-511).
    let unsupported = (ErrorCode::UnsupportedVersion as i16).to_be_bytes();
    let version = if is_versions && frame.get(4..6) == Some(&unsupported) { 0 } else { version };
    let mut header = vec![Field::plain("CorrelationId", "int32")];
    header.extend((version >= flexible && !is_versions).then(|| Field::plain("TaggedFields", "tags")));
    Reader::new(frame, version, flexible).explain(&header, &fields)
}

fn too_short() -> Explained {
    Explained { parts: Vec::new(), problem: Some(msg!(xray_no_header).to_owned()) }
}

fn unknown(api_key: i16) -> Explained {
    let name = crate::api::api_name(api_key);
    Explained { parts: Vec::new(), problem: Some(msg!(xray_no_schema, api = name)) }
}
