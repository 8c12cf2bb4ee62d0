//! Sends streams group requests (KIP-1071) and receives their responses, which have their own codec.

use super::{Api, Completion, Encoded, InFlight, NetworkClient, Outcome, RequestOrigin};
use crate::Sensor;
use bytes::Bytes;
use ottla_wire::streams::{StreamsApi, StreamsRequest, decode_response, encode_request};
use ottla_world::Context;

impl NetworkClient {
    /// Sends a request to a ready node. Returns the tag of its [`Completion`]. `correlation_id` is an ID that was reserved
    /// earlier, if any.
    pub(crate) fn send_streams(
        &mut self,
        cx: &mut Context<'_>,
        node: i32,
        body: &StreamsRequest,
        correlation_id: Option<i32>,
        timeout_ms: u64,
    ) -> u64 {
        let correlation_id = correlation_id.unwrap_or_else(|| self.next_correlation_id());
        let is_supported = self.nodes.get(&node).is_some_and(|n| n.versions.contains_key(&(body.api() as i16)));
        let frame = encode_request(correlation_id, Some(&self.config.client_id), body).ok().filter(|_| is_supported);
        let api = Api::Streams(body.api());
        self.send_encoded(cx, node, Encoded { frame, api, correlation_id, timeout_ms, expects_response: true })
    }

    pub(super) fn handle_streams_frame(
        &mut self,
        cx: &mut Context<'_>,
        node: i32,
        request: InFlight,
        api: StreamsApi,
        frame: &Bytes,
    ) {
        let Some(state) = self.nodes.get_mut(&node) else { return };
        let decoded = decode_response(api, frame).ok().filter(|(id, _)| *id == request.correlation_id);
        let (Some((correlation_id, mut response)), &RequestOrigin::Caller(tag)) = (decoded, &request.origin) else {
            state.in_flight.push_front(request);
            return self.drop_connection(cx, node, false);
        };
        let throttle_ms = u64::try_from(*response.throttle_time_ms()).unwrap_or(0);
        if throttle_ms > 0 {
            state.throttled_until = cx.now().plus_millis(throttle_ms);
        }
        self.sensors.record(Sensor::ThrottleTime, throttle_ms as f64);
        if api == StreamsApi::Heartbeat {
            self.sensors.record(Sensor::HeartbeatLatency, cx.now().since(request.sent) as f64 / 1000.0);
        }
        self.completions.push(Completion { tag, node, correlation_id, outcome: Outcome::Streams(Box::new(response)) });
    }
}
