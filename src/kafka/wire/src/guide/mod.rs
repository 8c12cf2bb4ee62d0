//! Breaks a frame down into the fields of Kafka's protocol guide, each with its name, value and byte range.
//!
//! This is for display only; servers and clients do not use it. Decoding never panics, and the number of fields shown is
//! limited. After an error, the fields decoded so far are still returned.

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
    /// The field's name in the protocol guide, or the item's index.
    pub name: String,
    /// The formatted value. Empty if the content is in `parts`.
    pub value: String,
    /// The start position in the frame.
    pub start: u32,
    /// The exclusive end position in the frame.
    pub end: u32,
    /// The nested fields or items.
    pub parts: Vec<Part>,
}

/// The field-by-field breakdown of a frame.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Explained {
    /// The fields of the header, followed by those of the body.
    pub parts: Vec<Part>,
    /// The error that stopped decoding, or a note about trailing bytes.
    pub problem: Option<String>,
}

/// Breaks a request frame down into its fields.
pub fn explain_request(frame: &Bytes) -> Explained {
    let Some((api_key, version, _)) = crate::peek_api(frame) else { return missing_header() };
    let Some((flexible, fields)) = layout::find(Side::Request, api_key) else { return unknown_api(api_key) };
    let mut header = vec![
        Field::unversioned("RequestApiKey", "int16"),
        Field::unversioned("RequestApiVersion", "int16"),
        Field::unversioned("CorrelationId", "int32"),
        // The client id is never compact, so that a server can read the header of a version it does not know.
        Field::unversioned("ClientId", "classic?"),
    ];
    header.extend((version >= flexible).then(|| Field::unversioned("TaggedFields", "tags")));
    Reader::new(frame, version, flexible).explain(&header, &fields)
}

/// Breaks a response frame down into its fields, given the request's API key and version.
pub fn explain_response(api_key: i16, version: i16, frame: &Bytes) -> Explained {
    let Some((flexible, fields)) = layout::find(Side::Response, api_key) else { return unknown_api(api_key) };
    let is_api_versions = api_key == ApiKey::ApiVersions as i16;
    // A server that does not support the requested version responds with version 0 (KIP-511).
    let unsupported = (ErrorCode::UnsupportedVersion as i16).to_be_bytes();
    let version = if is_api_versions && frame.get(4..6) == Some(&unsupported) { 0 } else { version };
    let mut header = vec![Field::unversioned("CorrelationId", "int32")];
    header.extend((version >= flexible && !is_api_versions).then(|| Field::unversioned("TaggedFields", "tags")));
    Reader::new(frame, version, flexible).explain(&header, &fields)
}

fn missing_header() -> Explained {
    Explained { parts: Vec::new(), problem: Some(msg!(xray_no_header).to_owned()) }
}

fn unknown_api(api_key: i16) -> Explained {
    let name = crate::api::api_name(api_key);
    Explained { parts: Vec::new(), problem: Some(msg!(xray_no_schema, api = name)) }
}
