//! Response encoding for servers and decoding for clients.
//!
//! A response does not include its API key or version, so the caller must supply those of the request. ApiVersions responses
//! always use header version 0 (KIP-511).

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::*;
use kafka_protocol::protocol::{Decodable, Encodable, Request as ProtocolRequest};

use super::guard::{BoundedBuf, DecodeResult, decode_bounded};
use super::later::{self, Side};
use super::list::with_every_api;
use super::request::codec_versions;
use super::{SMALL_FRAME_BYTES, WireError, legacy};
use crate::error_code::ErrorCode;

/// A size that most responses do not exceed. A buffer that grows after a partition's records would copy them all.
fn expected_bytes(body: &ResponseKind) -> usize {
    let ResponseKind::Fetch(fetch) = body else { return SMALL_FRAME_BYTES };
    let partitions = fetch.responses.iter().flat_map(|topic| &topic.partitions);
    let sizes = partitions.map(|partition| SMALL_FRAME_BYTES + partition.records.as_ref().map_or(0, Bytes::len));
    SMALL_FRAME_BYTES + sizes.sum::<usize>()
}

/// Encodes the response to a request of type `R` into `bytes`.
///
/// # Errors
/// [`WireError::Encode`] if the version is unsupported or the body cannot be encoded in it.
fn encode_response_message<R: ProtocolRequest>(
    mut bytes: BytesMut,
    version: i16,
    correlation_id: i32,
    body: &R::Response,
) -> Result<Bytes, WireError> {
    let encode_error = |reason: String| WireError::Encode { api_key: R::KEY, version, reason };
    let api_key = ApiKey::try_from(R::KEY).map_err(|()| encode_error("unknown API".to_owned()))?;
    let header = ResponseHeader::default().with_correlation_id(correlation_id);
    let legacy_codec_version = legacy::codec_version(R::KEY, version);
    let header_version = api_key.response_header_version(legacy_codec_version.unwrap_or(version));
    header.encode(&mut bytes, header_version).map_err(|error| encode_error(error.to_string()))?;
    if let Some(codec_version) = legacy_codec_version {
        body.encode(&mut bytes, codec_version).map_err(|error| encode_error(error.to_string()))?;
        return legacy::downconvert_response(R::KEY, version, bytes.freeze())
            .map_err(|error| encode_error(error.to_string()));
    }
    let codec_version = later::codec_version(Side::Response, R::KEY, version);
    body.encode(&mut bytes, codec_version).map_err(|error| encode_error(error.to_string()))?;
    later::to_wire(Side::Response, R::KEY, version, bytes.freeze())
}

/// The encoded UNSUPPORTED_VERSION error code, which follows the correlation ID in an ApiVersions response.
const UNSUPPORTED_VERSION: [u8; 2] = (ErrorCode::UnsupportedVersion as i16).to_be_bytes();

/// Returns a response's correlation ID, or `None` if the frame is too short.
pub fn peek_correlation_id(frame: &Bytes) -> Option<i32> {
    Some(i32::from_be_bytes(*frame.first_chunk::<4>()?))
}

/// Decodes a response of this API and version into its correlation ID and body.
///
/// A server responds to an unsupported ApiVersions version with version 0 (KIP-511). If an UNSUPPORTED_VERSION response cannot
/// be decoded in the requested version, it is decoded as version 0.
///
/// # Errors
/// A [`WireError`] if the version is unsupported, or the frame is malformed or has trailing bytes.
pub fn decode_response(api_key: ApiKey, version: i16, frame: &Bytes) -> Result<(i32, ResponseKind), WireError> {
    match decode_in_version(api_key, version, frame) {
        Err(WireError::Malformed { .. } | WireError::TrailingBytes { .. })
            if api_key == ApiKey::ApiVersions && frame.get(4..6) == Some(&UNSUPPORTED_VERSION) =>
        {
            decode_in_version(api_key, 0, frame)
        }
        result => result,
    }
}

fn decode_in_version(api_key: ApiKey, version: i16, frame: &Bytes) -> Result<(i32, ResponseKind), WireError> {
    let key = api_key as i16;
    let size_bytes = frame.len() as u64;
    let correlation_id = peek_correlation_id(frame).ok_or(WireError::TruncatedHeader { size_bytes })?;
    let range = codec_versions(api_key);
    if version < range.0 || version > range.1 {
        return Err(WireError::UnsupportedVersion { api_key: key, version, correlation_id });
    }
    let header_version = api_key.response_header_version(version);
    let codec_version = later::codec_version(Side::Response, key, version);
    let read = |guard: &mut BoundedBuf| {
        ResponseHeader::decode(guard, header_version).map_err(|error| error.to_string())?;
        decode_body(api_key, guard, codec_version)
    };
    let frame = later::from_wire(Side::Response, key, version, frame.clone())?;
    let (body, left_bytes) =
        decode_bounded(&frame, read).map_err(|reason| WireError::Malformed { api_key: key, version, reason })?;
    if left_bytes > 0 {
        return Err(WireError::TrailingBytes { api_key: key, version, left_bytes });
    }
    Ok((correlation_id, body))
}

macro_rules! define_dispatch {
    ($($variant:ident $request:ident $response:ident;)*) => {
        /// Encodes a response of any type.
        ///
        /// # Errors
        /// [`WireError::Encode`] if the version is unsupported or the body cannot be encoded in it.
        pub fn encode_response(version: i16, correlation_id: i32, body: &ResponseKind) -> Result<Bytes, WireError> {
            let bytes = BytesMut::with_capacity(expected_bytes(body));
            match body {
                $(ResponseKind::$variant(body) => {
                    encode_response_message::<$request>(bytes, version, correlation_id, body)
                })*
                _ => unreachable!("the list of APIs is complete"),
            }
        }

        /// Returns the API key of a response.
        pub fn response_api_key(body: &ResponseKind) -> ApiKey {
            match body {
                $(ResponseKind::$variant(_) => ApiKey::$variant,)*
                _ => unreachable!("the list of APIs is complete"),
            }
        }

        fn decode_body(api_key: ApiKey, guard: &mut BoundedBuf, version: i16) -> DecodeResult<ResponseKind> {
            Ok(match api_key {
                $(ApiKey::$variant => ResponseKind::$variant($response::decode(guard, version).map_err(|error| error.to_string())?),)*
            })
        }
    };
}

with_every_api!(define_dispatch);
