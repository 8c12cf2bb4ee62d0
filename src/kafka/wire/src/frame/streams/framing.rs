//! Encodes and decodes the frames of the streams group APIs.

use super::{StreamsApi, StreamsRequest, StreamsResponse, VERSION};
use crate::{
    WireError,
    frame::fields::{DecodeResult, WireFormat, skip_tagged_fields},
    peek_api,
    schema::{Cursor, SchemaError},
};
use bytes::{BufMut, Bytes, BytesMut};

/// The maximum number of groups in a StreamsGroupDescribe request.
const MAX_GROUPS: usize = 10_000;

/// A decoded request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// The correlation ID, which the response echoes.
    pub correlation_id: i32,
    /// The `client.id`, if the client has one.
    pub client_id: Option<String>,
    /// The request body.
    pub body: StreamsRequest,
}

/// Encodes a request.
///
/// # Errors
/// [`WireError::Encode`] if the client ID is too long.
pub fn encode_request(correlation_id: i32, client_id: Option<&str>, body: &StreamsRequest) -> Result<Bytes, WireError> {
    let api_key = body.api() as i16;
    let too_long = |_| WireError::Encode { api_key, version: VERSION, reason: SchemaError::BadLength.to_string() };
    let mut out = BytesMut::new();
    out.put_i16(api_key);
    out.put_i16(VERSION);
    out.put_i32(correlation_id);
    out.put_i16(client_id.map_or(Ok(-1), |id| i16::try_from(id.len())).map_err(too_long)?);
    out.put_slice(client_id.unwrap_or_default().as_bytes());
    // The header has no tagged fields.
    out.put_u8(0);
    match body {
        StreamsRequest::Heartbeat(body) => body.write(&mut out, VERSION),
        StreamsRequest::Describe(body) => body.write(&mut out, VERSION),
    }
    Ok(out.freeze())
}

/// Returns a request's API and correlation ID, after checking its version.
pub(super) fn peek_request(frame: &Bytes) -> Result<(StreamsApi, i32), WireError> {
    let size_bytes = frame.len() as u64;
    let (api_key, version, correlation_id) = peek_api(frame).ok_or(WireError::TruncatedHeader { size_bytes })?;
    match StreamsApi::from_key(api_key) {
        Some(api) if version == VERSION => Ok((api, correlation_id)),
        Some(_) => Err(WireError::UnsupportedVersion { api_key, version, correlation_id }),
        None => Err(WireError::UnknownApi { api_key, version, correlation_id }),
    }
}

/// Decodes a request. Like Kafka, it ignores trailing bytes.
///
/// # Errors
/// [`WireError::TruncatedHeader`], [`WireError::UnknownApi`], [`WireError::UnsupportedVersion`] or [`WireError::Malformed`].
pub fn decode_request(frame: &Bytes) -> Result<Request, WireError> {
    let (api, _) = peek_request(frame)?;
    read_request(api, &mut Cursor { rest: frame }).map_err(|error| malformed(api, error))
}

fn read_request(api: StreamsApi, cursor: &mut Cursor<'_>) -> DecodeResult<Request> {
    // The caller has read the API key and version.
    cursor.take(4)?;
    let correlation_id = i32::read(cursor, VERSION)?;
    let client_id = cursor.length(false, true)?.map(|length| cursor.take(length)).transpose()?;
    let client_id = client_id.map(str::from_utf8).transpose().map_err(|_| SchemaError::NotText)?.map(str::to_owned);
    skip_tagged_fields(cursor)?;
    let body = match api {
        StreamsApi::Heartbeat => StreamsRequest::Heartbeat(Box::new(WireFormat::read(cursor, VERSION)?)),
        StreamsApi::Describe => {
            let mut lookahead = *cursor;
            if lookahead.length(true, false)? > Some(MAX_GROUPS) {
                return Err(SchemaError::BadLength);
            }
            StreamsRequest::Describe(WireFormat::read(cursor, VERSION)?)
        }
    };
    Ok(Request { correlation_id, client_id, body })
}

/// Encodes a response.
pub fn encode_response(correlation_id: i32, body: &StreamsResponse) -> Bytes {
    let mut out = BytesMut::new();
    out.put_i32(correlation_id);
    // The header has no tagged fields.
    out.put_u8(0);
    match body {
        StreamsResponse::Heartbeat(body) => body.write(&mut out, VERSION),
        StreamsResponse::Describe(body) => body.write(&mut out, VERSION),
    }
    out.freeze()
}

/// Decodes a response of this API into its correlation ID and body.
///
/// # Errors
/// [`WireError::Malformed`] or [`WireError::TrailingBytes`].
pub fn decode_response(api: StreamsApi, frame: &Bytes) -> Result<(i32, StreamsResponse), WireError> {
    let mut cursor = Cursor { rest: frame };
    let response = read_response(api, &mut cursor).map_err(|error| malformed(api, error))?;
    match cursor.rest.len() as u64 {
        0 => Ok(response),
        left_bytes => Err(WireError::TrailingBytes { api_key: api as i16, version: VERSION, left_bytes }),
    }
}

fn read_response(api: StreamsApi, cursor: &mut Cursor<'_>) -> DecodeResult<(i32, StreamsResponse)> {
    let correlation_id = i32::read(cursor, VERSION)?;
    skip_tagged_fields(cursor)?;
    let body = match api {
        StreamsApi::Heartbeat => StreamsResponse::Heartbeat(Box::new(WireFormat::read(cursor, VERSION)?)),
        StreamsApi::Describe => StreamsResponse::Describe(WireFormat::read(cursor, VERSION)?),
    };
    Ok((correlation_id, body))
}

fn malformed(api: StreamsApi, error: SchemaError) -> WireError {
    WireError::Malformed { api_key: api as i16, version: VERSION, reason: error.to_string() }
}
