//! Handles connects, response frames, disconnects and timeouts. Inputs for unknown connections are ignored.

use super::{
    Api, Completion, Features, InFlight, LOGGER, NetworkClient, NodeConnection, Outcome, RequestOrigin, State,
    security::{self, DisconnectCause},
};
use crate::{Node, Sensor};
use bytes::Bytes;
use ottla_collections::OrderedMap;
use ottla_security::tls_record_size;
use ottla_wire::java::hash_map_order;
use ottla_wire::{
    ApiKey, ErrorCode, RequestKind, ResponseKind, decode_response, encode_request,
    messages::{ApiVersionsRequest, ApiVersionsResponse, MetadataResponse},
    str_bytes, throttle_time_ms, upgrade_response,
};
use ottla_world::{ConnectError, ConnectionId, Context, Input};
use std::net::IpAddr;

/// The highest ApiVersions version that the client supports.
const API_VERSIONS_VERSION: i16 = 4;

/// Formats the warning for a failed connection attempt.
fn connect_failure(cx: &Context<'_>, state: &NodeConnection, error: ConnectError) -> String {
    let Node { id, host, .. } = &state.node;
    if error == ConnectError::UnknownHost && host.parse::<IpAddr>().is_err() {
        // The JVM caches a failed DNS lookup without its reason, so only the first warning includes the reason.
        let reason = if state.is_retrying() { "" } else { ": Temporary failure in name resolution" };
        return format!("Error connecting to node {}\njava.net.UnknownHostException: {host}{reason}", state.node);
    }
    let address = remote_address(cx, &state.node);
    format!("Connection to node {id} ({address}) could not be established. Node may not be available.")
}

/// A node's address as the JVM prints it, with the IP address that its host name has for this process.
pub(super) fn remote_address(cx: &Context<'_>, node: &Node) -> String {
    let Node { host, port, .. } = node;
    let resolved = cx.resolver().address(host).filter(|_| host.parse::<IpAddr>().is_err());
    resolved.map_or_else(|| node.socket_address(), |ip| format!("{host}/{ip}:{port}"))
}

impl NetworkClient {
    /// Handles an input. Returns true if it belongs to one of this client's connections.
    pub(crate) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        self.sensors.advance(cx.now());
        let (Input::Connected { connection }
        | Input::ConnectFailed { connection, .. }
        | Input::Frame { connection, .. }
        | Input::Closed { connection }) = input
        else {
            return false;
        };
        let Some(&node) = self.by_connection.get(connection) else { return false };
        match input {
            Input::Connected { .. } => self.handle_connected(cx, node),
            Input::Frame { frame, .. } => self.handle_frame(cx, node, frame),
            Input::ConnectFailed { error, .. } => {
                if let Some(state) = self.nodes.get(&node) {
                    self.log.warn(LOGGER, connect_failure(cx, state, *error));
                }
                self.handle_disconnect(cx, node, *connection, false);
            }
            _ => {
                self.report_closed(cx, node);
                self.handle_disconnect(cx, node, *connection, false);
            }
        }
        true
    }

    fn handle_connected(&mut self, cx: &mut Context<'_>, node: i32) {
        self.sensors.record(Sensor::ConnectionCreated, 1.0);
        if self.config.security.is_some() { security::start(self, cx, node) } else { self.check_versions(cx, node) }
    }

    /// Marks the connection as established and sends ApiVersions.
    pub(super) fn check_versions(&mut self, cx: &mut Context<'_>, node: i32) {
        if let Some(state) = self.nodes.get_mut(&node) {
            state.mark_connected();
        }
        self.send_api_versions(cx, node, API_VERSIONS_VERSION);
    }

    /// Reports that the node has closed a connection, if that may be due to the client's security settings.
    fn report_closed(&mut self, cx: &mut Context<'_>, node: i32) {
        let Some(state) = self.nodes.get(&node) else { return };
        if state.channel.is_some() {
            security::closed(self, cx, node);
        } else if self.failures.is_some() && !state.has_answered && !state.in_flight.is_empty() {
            let cause = match state.state {
                State::Ready => DisconnectCause::ClosedBeforeFirstResponse,
                _ => DisconnectCause::ClosedAtApiVersions,
            };
            security::record(self, cx, node, cause);
        }
    }

    fn send_api_versions(&mut self, cx: &mut Context<'_>, node: i32, version: i16) {
        let mut body = ApiVersionsRequest::default();
        if version >= 3 {
            body = body
                .with_client_software_name(str_bytes("apache-kafka-java"))
                .with_client_software_version(str_bytes("4.3.1"));
        }
        self.send_internal(cx, node, version, RequestKind::ApiVersions(body), RequestOrigin::ApiVersions);
    }

    /// Sends an internal ApiVersions or Metadata request. Returns whether it was sent.
    pub(super) fn send_internal(
        &mut self,
        cx: &mut Context<'_>,
        node: i32,
        version: i16,
        body: RequestKind,
        origin: RequestOrigin,
    ) -> bool {
        let correlation_id = self.next_correlation_id();
        let deadline = cx.now().plus_millis(self.config.request_timeout_ms);
        let api = Api::Codec(ottla_wire::request_api_key(&body), version);
        let Ok(frame) = encode_request(version, correlation_id, Some(&self.config.client_id), &body) else {
            return false;
        };
        let Some(state) = self.nodes.get_mut(&node) else { return false };
        let Some(connection) = state.connection else { return false };
        self.sent = (self.sent.0 + 1, self.sent.1 + frame.len() as u64);
        self.sensors.record_frame(node, Sensor::BytesSent, frame.len());
        cx.send(connection, frame);
        state.in_flight.push_back(InFlight { correlation_id, api, origin, sent: cx.now(), deadline });
        true
    }

    fn handle_frame(&mut self, cx: &mut Context<'_>, node: i32, frame: &Bytes) {
        let Some(state) = self.nodes.get_mut(&node) else { return };
        if state.channel.is_some() {
            return security::receive(self, cx, node, frame);
        }
        if state.state == State::CheckingVersions && tls_record_size(frame).is_some() {
            return security::unexpected_tls(self, cx, node);
        }
        let Some(request) = state.in_flight.pop_front() else { return };
        state.has_answered |= request.origin != RequestOrigin::ApiVersions;
        state.last_used = cx.now();
        self.sensors.record_frame(node, Sensor::BytesReceived, frame.len());
        let (api_key, version) = match request.api {
            Api::Codec(api_key, version) => (api_key, version),
            Api::Streams(api) => return self.handle_streams_frame(cx, node, request, api, frame),
        };
        let mut decoded = decode_response(api_key, version, frame);
        if decoded.is_err() && request.origin == RequestOrigin::ApiVersions {
            decoded = decode_response(ApiKey::ApiVersions, 0, frame);
        }
        match decoded {
            Ok((correlation_id, mut response)) if correlation_id == request.correlation_id => {
                let throttle_ms = throttle_time_ms(&mut response).map_or(0, |ms| u64::try_from(*ms).unwrap_or(0));
                if throttle_ms > 0 {
                    state.throttled_until = cx.now().plus_millis(throttle_ms);
                }
                upgrade_response(version, &mut response);
                self.sensors.record(Sensor::ThrottleTime, throttle_ms as f64);
                self.sensors.record_response(node, request.sent, &response);
                self.handle_response(cx, node, request, response);
            }
            _ => {
                // A malformed response or a wrong correlation ID makes the connection unusable.
                state.in_flight.push_front(request);
                self.drop_connection(cx, node, false);
            }
        }
    }

    fn handle_response(&mut self, cx: &mut Context<'_>, node: i32, request: InFlight, response: ResponseKind) {
        match (request.origin, response) {
            (RequestOrigin::Caller(tag), response) => {
                let outcome = Outcome::Response(Box::new(response));
                self.completions.push(Completion { tag, node, correlation_id: request.correlation_id, outcome });
            }
            (RequestOrigin::ApiVersions, ResponseKind::ApiVersions(response)) => {
                self.handle_api_versions(cx, node, &response)
            }
            (RequestOrigin::Metadata(pending), ResponseKind::Metadata(response)) => {
                self.metadata_in_flight = false;
                self.metadata_attempt_start = None;
                self.warn_of_missing_listeners(&response);
                self.warn_of_errors(request.correlation_id, &response);
                let now = cx.now();
                if response.brokers.is_empty() {
                    self.metadata.failed_update(now, cx.rng());
                } else {
                    self.metadata.update(&mut self.log, now, cx.rng(), pending, &response);
                }
            }
            _ => self.drop_connection(cx, node, false),
        }
    }

    fn warn_of_missing_listeners(&mut self, response: &MetadataResponse) {
        let mut partitions = Vec::new();
        for topic in &response.topics {
            let name = topic.name.as_ref().map_or("", |name| name.as_str());
            let failed = topic.partitions.iter().filter(|row| row.error_code == ErrorCode::ListenerNotFound.code());
            partitions.extend(failed.map(|row| format!("{name}-{}", row.partition_index)));
        }
        let count = partitions.len();
        if count > 0 {
            let examples = partitions[..count.min(10)].join(", ");
            let text =
                format!("{count} partitions have leader brokers without a matching listener, including [{examples}]");
            self.log.warn(LOGGER, text);
        }
    }

    fn warn_of_errors(&mut self, correlation_id: i32, response: &MetadataResponse) {
        let failed = response.topics.iter().filter(|t| t.error_code != 0);
        let errors: OrderedMap<&str, ErrorCode> =
            failed.filter_map(|t| Some((t.name.as_ref()?.as_str(), ErrorCode::from_code(t.error_code)))).collect();
        if errors.is_empty() {
            return;
        }
        let order = hash_map_order(errors.keys().copied());
        let names: Vec<String> = order.into_iter().map(|name| format!("{name}={}", errors[name])).collect();
        self.log.warn(
            LOGGER,
            format!(
                "The metadata response from the cluster reported a recoverable issue with correlation id \
                 {correlation_id} : {{{}}}",
                names.join(", ")
            ),
        );
    }

    fn handle_api_versions(&mut self, cx: &mut Context<'_>, node: i32, response: &ApiVersionsResponse) {
        let ranges = response.api_keys.iter().map(|api| (api.api_key, (api.min_version, api.max_version))).collect();
        let Some(state) = self.nodes.get_mut(&node) else { return };
        match ErrorCode::from_code(response.error_code) {
            ErrorCode::None => {
                state.ready(ranges);
                self.update_features(response);
            }
            ErrorCode::UnsupportedVersion => {
                let broker_max_version = ranges.get(&(ApiKey::ApiVersions as i16)).map_or(0, |(_, max)| *max);
                self.send_api_versions(cx, node, broker_max_version.clamp(0, API_VERSIONS_VERSION - 1));
            }
            error => {
                let text = format!(
                    "Received error {error} from node {node} when making an ApiVersionsRequest. Disconnecting."
                );
                self.log.warn(LOGGER, text);
                self.drop_connection(cx, node, false);
            }
        }
    }

    fn update_features(&mut self, response: &ApiVersionsResponse) {
        let epoch = response.finalized_features_epoch;
        if epoch > self.features.epoch {
            let levels = response.finalized_features.iter();
            let levels = levels.map(|feature| (feature.name.to_string(), feature.max_version_level)).collect();
            self.features = Features { epoch, levels };
        }
    }

    /// Cleans up after a closed connection and fails its in-flight requests.
    fn handle_disconnect(&mut self, cx: &mut Context<'_>, node: i32, connection: ConnectionId, timed_out: bool) {
        self.by_connection.remove(&connection);
        self.sensors.record(Sensor::ConnectionClosed, 1.0);
        let reconnect = self.config.reconnect;
        let Some(state) = self.nodes.get_mut(&node) else { return };
        let requests = state.mark_disconnected(reconnect, cx.rng());
        for request in requests {
            self.cancel(cx, node, request, timed_out);
        }
        self.refresh_after_disconnect(cx, node);
    }

    /// Closes the connection from the client side.
    pub(super) fn drop_connection(&mut self, cx: &mut Context<'_>, node: i32, timed_out: bool) {
        let Some(connection) = self.nodes.get(&node).and_then(|state| state.connection) else { return };
        cx.close(connection);
        self.handle_disconnect(cx, node, connection, timed_out);
    }

    fn cancel(&mut self, cx: &mut Context<'_>, node: i32, request: InFlight, timed_out: bool) {
        match request.origin {
            RequestOrigin::Caller(tag) => {
                let outcome = if timed_out { Outcome::TimedOut } else { Outcome::Disconnected };
                self.completions.push(Completion { tag, node, correlation_id: request.correlation_id, outcome });
            }
            RequestOrigin::Metadata(_) => {
                self.metadata_in_flight = false;
                let now = cx.now();
                self.metadata.failed_update(now, cx.rng());
            }
            RequestOrigin::ApiVersions => {}
        }
    }

    /// Requests a metadata refresh, because a disconnect may mean that the metadata is stale
    /// (`MetadataUpdater.handleServerDisconnect`).
    fn refresh_after_disconnect(&mut self, cx: &mut Context<'_>, node: i32) {
        self.saw_disconnect = true;
        if self.config.logs_bootstrap_disconnects
            && self.metadata.is_bootstrap
            && let Some(node) = self.metadata.nodes.get(&node)
        {
            let text = format!("Bootstrap broker {node} disconnected");
            self.log.warn(LOGGER, text);
        }
        if !self.config.auto_refresh {
            return;
        }
        let now = cx.now();
        if self.is_update_due(now) {
            self.metadata.failed_update(now, cx.rng());
        }
        self.metadata.request_update();
    }

    /// Closes connections that are idle, or whose setup or request has timed out.
    pub(super) fn expire(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        let is_expired = |state: &super::NodeConnection| state.deadline().is_some_and(|at| at <= now);
        let nodes: Vec<(i32, bool)> = self
            .nodes
            .iter()
            .filter(|(_, state)| is_expired(state))
            .map(|(id, state)| (*id, !matches!(state.state, State::Connecting { .. })))
            .collect();
        for (node, timed_out) in nodes {
            self.drop_connection(cx, node, timed_out);
        }
        let is_idle = |state: &super::NodeConnection| state.idle_at(self.config.idle_ms).is_some_and(|at| at <= now);
        let idle: Vec<i32> = self.nodes.iter().filter(|(_, state)| is_idle(state)).map(|(id, _)| *id).collect();
        for node in idle {
            self.drop_connection(cx, node, false);
        }
    }
}
