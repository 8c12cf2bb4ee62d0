//! Error responses for a server that has no streams group coordinator.

use super::{
    DescribedGroup, StreamsApi, StreamsGroupDescribeResponse, StreamsGroupHeartbeatResponse, StreamsRequest,
    decode_request, encode_response, peek_request,
};
use crate::{ErrorCode, WireError};
use bytes::Bytes;
use ottla_collections::StableSort;

/// Builds the error response to a streams group request. A heartbeat gets UNSUPPORTED_VERSION. For a describe request,
/// `group_error` supplies each group's error code and message.
///
/// # Errors
/// [`WireError::TruncatedHeader`], [`WireError::UnknownApi`], [`WireError::UnsupportedVersion`] or [`WireError::Malformed`].
pub fn refuse_streams(
    frame: &Bytes,
    group_error: impl Fn(&str) -> (ErrorCode, Option<String>),
) -> Result<Bytes, WireError> {
    let (api, correlation_id) = peek_request(frame)?;
    let response = if api == StreamsApi::Describe
        && let StreamsRequest::Describe(mut request) = decode_request(frame)?.body
    {
        // Empty group IDs come first.
        request.group_ids.stable_sort_by_key(|group| !group.is_empty());
        let entry = |group: &String| {
            let (error, message) = group_error(group);
            DescribedGroup::error(group, error, message)
        };
        let groups = request.group_ids.iter().map(entry).collect();
        StreamsGroupDescribeResponse { throttle_time_ms: 0, groups }.into()
    } else {
        let error = ErrorCode::UnsupportedVersion;
        StreamsGroupHeartbeatResponse::error(error, Some(error.message().to_owned())).into()
    };
    Ok(encode_response(correlation_id, &response))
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
