//! Request encoding for clients and decoding for servers.
//!
//! The header version is determined by the API key and version (KIP-482).

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::*;
use kafka_protocol::protocol::{Decodable, Encodable, Message, Request as ProtocolRequest};

use super::guard::{BoundedBuf, DecodeResult, decode_bounded};
use super::later::{self, Side};
use super::list::with_every_api;
use super::{WireError, legacy};
use crate::text::str_bytes;

/// A decoded request.
#[derive(Debug, Clone, PartialEq)]
pub struct Request {
    /// The API key.
    pub api_key: ApiKey,
    /// The API version.
    pub version: i16,
    /// The correlation ID, which the response echoes.
    pub correlation_id: i32,
    /// The `client.id`, if the client has one.
    pub client_id: Option<String>,
    /// The request body.
    pub body: RequestKind,
    /// The size of the frame in bytes, without the length prefix.
    pub size_bytes: u64,
}

/// Encodes a request of type `R`.
///
/// # Errors
/// [`WireError::Encode`] if the version is unsupported or the body cannot be encoded in it.
pub fn encode_message<R: ProtocolRequest>(
    version: i16,
    correlation_id: i32,
    client_id: Option<&str>,
    body: &R,
) -> Result<Bytes, WireError> {
    let encode_error = |reason: String| WireError::Encode { api_key: R::KEY, version, reason };
    let (supported, codec_version) = (R::VERSIONS, later::codec_version(Side::Request, R::KEY, version));
    if codec_version < supported.min || codec_version > supported.max {
        return Err(encode_error(format!("the API has versions {supported}")));
    }
    let header = RequestHeader::default()
        .with_request_api_key(R::KEY)
        .with_request_api_version(version)
        .with_correlation_id(correlation_id)
        .with_client_id(client_id.map(str_bytes));
    let mut bytes = BytesMut::with_capacity(super::SMALL_FRAME_BYTES);
    header.encode(&mut bytes, R::header_version(version)).map_err(|error| encode_error(error.to_string()))?;
    body.encode(&mut bytes, codec_version).map_err(|error| encode_error(error.to_string()))?;
    later::to_wire(Side::Request, R::KEY, version, bytes.freeze())
}

/// Returns a request's API key, version and correlation ID, or `None` if the frame is too short.
pub fn peek_api(frame: &Bytes) -> Option<(i16, i16, i32)> {
    let api_key = i16::from_be_bytes(*frame.first_chunk::<2>()?);
    let version = i16::from_be_bytes(*frame.get(2..)?.first_chunk::<2>()?);
    let correlation_id = i32::from_be_bytes(*frame.get(4..)?.first_chunk::<4>()?);
    Some((api_key, version, correlation_id))
}

/// Decodes a request. Like Kafka, it ignores trailing bytes, which librdkafka sends after a Metadata request for all topics.
///
/// # Errors
/// Any [`WireError`] except `InvalidFrameSize`, `Encode` and `TrailingBytes`.
pub fn decode_request(frame: &Bytes) -> Result<Request, WireError> {
    let size_bytes = frame.len() as u64;
    let (key, version, correlation_id) = peek_api(frame).ok_or(WireError::TruncatedHeader { size_bytes })?;
    let api_key =
        ApiKey::try_from(key).map_err(|()| WireError::UnknownApi { api_key: key, version, correlation_id })?;
    let (range, legacy_codec_version) = (codec_versions(api_key), legacy::codec_version(key, version));
    if (version < range.0 && legacy_codec_version.is_none()) || version > range.1 {
        return Err(WireError::UnsupportedVersion { api_key: key, version, correlation_id });
    }
    let header_version = api_key.request_header_version(legacy_codec_version.unwrap_or(version));
    let codec_version = legacy_codec_version.unwrap_or_else(|| later::codec_version(Side::Request, key, version));
    let read = |guard: &mut BoundedBuf| {
        let header = RequestHeader::decode(guard, header_version).map_err(|error| error.to_string())?;
        Ok((header, decode_body(api_key, guard, codec_version)?))
    };
    let malformed = |reason| WireError::Malformed { api_key: key, version, reason };
    let frame = match legacy_codec_version {
        Some(_) => legacy::upconvert_request(frame).map_err(|error| malformed(error.to_string()))?,
        None => later::from_wire(Side::Request, key, version, frame.clone())?,
    };
    let ((header, body), _) = decode_bounded(&frame, read).map_err(malformed)?;
    let client_id = header.client_id.map(|id| id.to_string());
    Ok(Request { api_key, version, correlation_id, client_id, body, size_bytes })
}

macro_rules! define_dispatch {
    ($($variant:ident $request:ident $response:ident;)*) => {
        /// Encodes a request of any type.
        ///
        /// # Errors
        /// [`WireError::Encode`] if the version is unsupported or the body cannot be encoded in it.
        pub fn encode_request(
            version: i16,
            correlation_id: i32,
            client_id: Option<&str>,
            body: &RequestKind,
        ) -> Result<Bytes, WireError> {
            match body {
                $(RequestKind::$variant(body) => encode_message(version, correlation_id, client_id, body),)*
                _ => unreachable!("the list of APIs is complete"),
            }
        }

        /// Returns the API key of a request.
        pub fn request_api_key(body: &RequestKind) -> ApiKey {
            match body {
                $(RequestKind::$variant(_) => ApiKey::$variant,)*
                _ => unreachable!("the list of APIs is complete"),
            }
        }

        /// Returns Kafka's name for an API.
        pub(crate) fn variant_name(api_key: ApiKey) -> &'static str {
            match api_key {
                $(ApiKey::$variant => stringify!($variant),)*
            }
        }

        /// The minimum and maximum version of an API for which both requests and responses can be encoded and decoded.
        pub fn codec_versions(api_key: ApiKey) -> (i16, i16) {
            let (request, response) = match api_key {
                $(ApiKey::$variant => (<$request as Message>::VERSIONS, <$response as Message>::VERSIONS),)*
            };
            let common = request.intersect(&response);
            (common.min, later::newest(api_key, common.max))
        }

        fn decode_body(api_key: ApiKey, guard: &mut BoundedBuf, version: i16) -> DecodeResult<RequestKind> {
            Ok(match api_key {
                $(ApiKey::$variant => RequestKind::$variant($request::decode(guard, version).map_err(|error| error.to_string())?),)*
            })
        }
    };
}

with_every_api!(define_dispatch);
