//! The streams group APIs (KIP-1071), which the codec crate lacks. Each has only version 0.

mod common;
mod describe;
mod framing;
mod heartbeat;
mod refuse;
mod stored;
#[cfg(test)]
mod tests;

pub use common::*;
pub use describe::*;
use framing::peek_request;
pub use framing::{Request, decode_request, decode_response, encode_request, encode_response};
pub use heartbeat::*;
pub use refuse::refuse_streams;
pub use stored::MemberMetadata;

const VERSION: i16 = 0;

/// The StreamsGroupHeartbeat and StreamsGroupDescribe API keys, with their minimum and maximum versions.
pub const STREAMS_APIS: [(i16, i16, i16); 2] =
    [(StreamsApi::Heartbeat as i16, VERSION, VERSION), (StreamsApi::Describe as i16, VERSION, VERSION)];

/// A streams group API. The discriminant is its API key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StreamsApi {
    /// StreamsGroupHeartbeat.
    Heartbeat = 88,
    /// StreamsGroupDescribe.
    Describe = 89,
}

impl StreamsApi {
    /// The API with this key, if it is a streams group API.
    pub fn from_key(api_key: i16) -> Option<StreamsApi> {
        [StreamsApi::Heartbeat, StreamsApi::Describe].into_iter().find(|api| *api as i16 == api_key)
    }
}

/// The body of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StreamsRequest {
    /// StreamsGroupHeartbeat.
    Heartbeat(Box<StreamsGroupHeartbeatRequest>),
    /// StreamsGroupDescribe.
    Describe(StreamsGroupDescribeRequest),
}

/// The body of a response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StreamsResponse {
    /// StreamsGroupHeartbeat.
    Heartbeat(Box<StreamsGroupHeartbeatResponse>),
    /// StreamsGroupDescribe.
    Describe(StreamsGroupDescribeResponse),
}

impl StreamsRequest {
    /// The request's API.
    pub fn api(&self) -> StreamsApi {
        match self {
            Self::Heartbeat(_) => StreamsApi::Heartbeat,
            Self::Describe(_) => StreamsApi::Describe,
        }
    }
}

impl StreamsResponse {
    /// The response's throttle time field.
    pub fn throttle_time_ms(&mut self) -> &mut i32 {
        match self {
            Self::Heartbeat(body) => &mut body.throttle_time_ms,
            Self::Describe(body) => &mut body.throttle_time_ms,
        }
    }
}

impl From<StreamsGroupHeartbeatRequest> for StreamsRequest {
    fn from(body: StreamsGroupHeartbeatRequest) -> Self {
        Self::Heartbeat(Box::new(body))
    }
}

impl From<StreamsGroupDescribeRequest> for StreamsRequest {
    fn from(body: StreamsGroupDescribeRequest) -> Self {
        Self::Describe(body)
    }
}

impl From<StreamsGroupHeartbeatResponse> for StreamsResponse {
    fn from(body: StreamsGroupHeartbeatResponse) -> Self {
        Self::Heartbeat(Box::new(body))
    }
}

impl From<StreamsGroupDescribeResponse> for StreamsResponse {
    fn from(body: StreamsGroupDescribeResponse) -> Self {
        Self::Describe(body)
    }
}
