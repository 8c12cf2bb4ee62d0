//! Error responses for the streams group APIs (KIP-1071), which the codec lacks.
//!
//! The brokers do not support streams groups, but must still send responses that Kafka clients can decode.

use super::{WireError, request::peek_api};
use crate::{
    error_code::ErrorCode,
    schema::{Cursor, SchemaError},
};
use bytes::{BufMut, Bytes, BytesMut};

const HEARTBEAT: i16 = 88;
const DESCRIBE: i16 = 89;

/// The StreamsGroupHeartbeat and StreamsGroupDescribe API keys, with their minimum and maximum versions.
pub const STREAMS_APIS: [(i16, i16, i16); 2] = [(HEARTBEAT, 0, 0), (DESCRIBE, 0, 0)];

/// The maximum number of groups in one request.
const MAX_GROUPS: u32 = 10_000;

/// Builds the error response to a streams group request. A heartbeat gets UNSUPPORTED_VERSION. For a describe request,
/// `group_error` supplies each group's error code and message.
///
/// # Errors
/// [`WireError::TruncatedHeader`], [`WireError::UnknownApi`], [`WireError::UnsupportedVersion`] or [`WireError::Malformed`].
pub fn refuse_streams(
    frame: &Bytes,
    group_error: impl Fn(&str) -> (ErrorCode, Option<String>),
) -> Result<Bytes, WireError> {
    let size_bytes = frame.len() as u64;
    let (api_key, version, correlation_id) = peek_api(frame).ok_or(WireError::TruncatedHeader { size_bytes })?;
    let mut out = BytesMut::new();
    out.put_i32(correlation_id);
    // Tagged fields of the header, then the throttle time.
    out.put_u8(0);
    out.put_i32(0);
    match api_key {
        HEARTBEAT | DESCRIBE if version != 0 => {
            return Err(WireError::UnsupportedVersion { api_key, version, correlation_id });
        }
        HEARTBEAT => put_heartbeat_error(&mut out, ErrorCode::UnsupportedVersion),
        DESCRIBE => {
            let malformed = |error: SchemaError| WireError::Malformed { api_key, version, reason: error.to_string() };
            let mut groups = parse_group_ids(frame).map_err(malformed)?;
            // Empty group IDs come first.
            groups.sort_by_key(|group| !group.is_empty());
            put_length(&mut out, groups.len());
            for group in groups {
                let (error, text) = group_error(group);
                out.put_i16(error.code());
                match text {
                    Some(text) => put_compact_string(&mut out, &text),
                    None => out.put_u8(0),
                }
                put_compact_string(&mut out, group);
                put_compact_string(&mut out, "");
                // Group and assignment epochs, null topology (-1), no members, authorized operations omitted.
                out.put_i64(0);
                out.put_slice(&[0xff, 1]);
                out.put_i32(i32::MIN);
                out.put_u8(0);
            }
            out.put_u8(0);
        }
        _ => return Err(WireError::UnknownApi { api_key, version, correlation_id }),
    }
    Ok(out.freeze())
}

fn put_heartbeat_error(out: &mut BytesMut, error: ErrorCode) {
    out.put_i16(error.code());
    put_compact_string(out, error.message());
    // Empty member ID; member epoch, heartbeat interval, recovery lag and task offset interval; no status or tasks.
    put_compact_string(out, "");
    out.put_slice(&[0; 16]);
    out.put_slice(&[1, 0, 0, 0]);
    // Endpoint information epoch, no endpoints, no tagged fields.
    out.put_slice(&[0; 6]);
}

/// Parses the group IDs of a StreamsGroupDescribe request.
fn parse_group_ids(frame: &Bytes) -> Result<Vec<&str>, SchemaError> {
    let mut cursor = Cursor { rest: frame };
    cursor.take(8)?;
    let client_id = cursor.int16()?;
    cursor.take(usize::try_from(client_id).unwrap_or(0))?;
    for _ in 0..cursor.varint()? {
        cursor.varint()?;
        let size = cursor.varint()?;
        cursor.take(size as usize)?;
    }
    let count = cursor.varint()?.saturating_sub(1);
    if count > MAX_GROUPS {
        return Err(SchemaError::BadLength);
    }
    let group = |_| {
        let length = cursor.varint()?.checked_sub(1).ok_or(SchemaError::Null("groupIds"))?;
        std::str::from_utf8(cursor.take(length as usize)?).map_err(|_| SchemaError::NotText)
    };
    (0..count).map(group).collect()
}

fn put_length(out: &mut BytesMut, length: usize) {
    let mut remaining = length + 1;
    while remaining >= 0x80 {
        out.put_u8((remaining & 0x7f) as u8 | 0x80);
        remaining >>= 7;
    }
    out.put_u8(remaining as u8);
}

fn put_compact_string(out: &mut BytesMut, text: &str) {
    put_length(out, text.len());
    out.put_slice(text.as_bytes());
}

#[cfg(test)]
mod tests {
    use super::*;

    fn group_error(group: &str) -> (ErrorCode, Option<String>) {
        (ErrorCode::GroupIdNotFound, Some(format!("no {group}")))
    }

    fn request(api_key: u8, body: &[u8]) -> Bytes {
        [&[0, api_key, 0, 0, 0, 0, 0, 7, 0, 1, b'c', 0], body].concat().into()
    }

    #[test]
    fn error_responses() {
        let response = refuse_streams(&request(89, &[2, 2, b'g', 0, 0]), group_error).unwrap();
        let start = [0, 0, 0, 7, 0, 0, 0, 0, 0, 2, 0, 69, 5];
        assert_eq!(response[..13], start);
        assert_eq!(response[13..], *b"no g\x02g\x01\0\0\0\0\0\0\0\0\xff\x01\x80\0\0\0\0\0");
        let response = refuse_streams(&request(88, &[2, b'g']), group_error).unwrap();
        assert_eq!(response[..11], [0, 0, 0, 7, 0, 0, 0, 0, 0, 0, 35]);
        assert_eq!(response.len(), 11 + 1 + ErrorCode::UnsupportedVersion.message().len() + 1 + 16 + 4 + 6);
    }

    #[test]
    fn malformed_requests_are_rejected() {
        let valid_frame = request(89, &[2, 2, b'g', 0, 0]);
        for end in 0..valid_frame.len() - 2 {
            assert!(refuse_streams(&valid_frame.slice(..end), group_error).is_err(), "{end} bytes");
        }
        assert!(refuse_streams(&request(89, &[255, 255, 255, 255, 15]), group_error).is_err());
        assert!(refuse_streams(&request(87, &[]), group_error).is_err());
    }
}
