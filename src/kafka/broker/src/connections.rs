//! Inbound connections from clients and other brokers.
//!
//! Each connection has at most one request in progress, so responses are sent in request order. Kafka does the same by muting
//! the channel.

use crate::{BrokerConfig, RequestMetrics, RequestType};
use bytes::Bytes;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_controller::{ANONYMOUS_USER, IdleConnections};
use ottla_security::KafkaPrincipal;
use ottla_wire::{
    ResponseKind,
    config::{ConfigKind, number_of},
    streams::{self, StreamsResponse},
};
use ottla_world::{ConnectionId, Context, Time};
use std::collections::VecDeque;

/// Identifies a request in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RequestId(pub(crate) u64);

/// A request that is awaiting its response.
#[derive(Clone, Debug)]
pub(crate) struct InFlightRequest {
    pub(crate) connection: ConnectionId,
    pub(crate) correlation_id: i32,
    pub(crate) version: i16,
    pub(crate) kind: RequestType,
    /// The `client.id` if quotas are configured, otherwise empty.
    pub(crate) client_id: String,
    /// The size of the request.
    pub(crate) size_bytes: u64,
    /// The time at which the broker read the request.
    pub(crate) started: Time,
    /// For a fetch, whether a consumer or a follower sent it.
    pub(crate) fetch_type: Option<RequestType>,
}

#[derive(Clone, Debug, Default)]
struct Peer {
    queue: VecDeque<Bytes>,
    busy: Option<RequestId>,
    /// The local port, unless it is the broker's main one.
    other_port: Option<u16>,
    /// The result of TLS and SASL. `None` on a `PLAINTEXT` listener.
    principal: Option<KafkaPrincipal>,
    /// The `client.id` of its first request that had one.
    client_id: Option<String>,
}

/// The maximum number of queued frames per connection. A connection that exceeds it is closed.
const MAX_QUEUED_FRAMES: usize = 1000;

/// The broker's inbound connections and their pending requests.
#[derive(Clone, Debug)]
pub(crate) struct Connections {
    /// `socket.request.max.bytes`.
    max_request_bytes: u64,
    idle: IdleConnections,
    peers: OrderedMap<ConnectionId, Peer>,
    waiting: OrderedMap<RequestId, InFlightRequest>,
    ready: VecDeque<ConnectionId>,
    /// Throttled connections and when their throttle ends. Those with no entry in `peers` are closed at that time.
    muted: OrderedMap<ConnectionId, Time>,
    next: u64,
    /// The broker's requests to itself, and their responses.
    local_requests: OrderedSet<RequestId>,
    local_responses: VecDeque<(RequestId, ResponseKind)>,
    pub(crate) metrics: RequestMetrics,
}

impl Connections {
    pub(crate) fn new(config: &BrokerConfig) -> Connections {
        let idle_ms = number_of(ConfigKind::Broker, &config.settings, "connections.max.idle.ms");
        Connections {
            max_request_bytes: config.number("socket.request.max.bytes"),
            idle: IdleConnections::new(idle_ms),
            peers: OrderedMap::new(),
            waiting: OrderedMap::new(),
            ready: VecDeque::new(),
            muted: OrderedMap::new(),
            next: 0,
            local_requests: OrderedSet::new(),
            local_responses: VecDeque::new(),
            metrics: RequestMetrics::default(),
        }
    }

    pub(crate) fn accepted(&mut self, connection: ConnectionId, other_port: Option<u16>, now: Time) {
        self.idle.touch(connection, now);
        self.peers.insert(connection, Peer { other_port, ..Peer::default() });
    }

    /// The port on which a pending request arrived, or `None` if the broker sent the request to itself.
    pub(crate) fn local_port(&self, id: RequestId, main_port: u16) -> Option<u16> {
        self.port_of(self.connection_of(id)?, main_port)
    }

    /// The port on which a connection was accepted.
    pub(crate) fn port_of(&self, connection: ConnectionId, main_port: u16) -> Option<u16> {
        Some(self.peers.get(&connection)?.other_port.unwrap_or(main_port))
    }

    /// Records the identity of a connection's client, once it has passed its listener's TLS and SASL.
    pub(crate) fn authenticated(&mut self, connection: ConnectionId, principal: KafkaPrincipal) {
        if let Some(peer) = self.peers.get_mut(&connection) {
            peer.principal = Some(principal);
        }
    }

    /// Records the `client.id` of a request.
    pub(crate) fn identify(&mut self, connection: ConnectionId, client_id: Option<&String>) {
        if let Some(peer) = self.peers.get_mut(&connection).filter(|peer| peer.client_id.is_none()) {
            peer.client_id = client_id.cloned();
        }
    }

    pub(crate) fn client_ids(&self) -> impl Iterator<Item = (ConnectionId, &str)> {
        self.peers.iter().filter_map(|(connection, peer)| Some((*connection, peer.client_id.as_deref()?)))
    }

    /// The principal of a pending request that arrived on a secured listener.
    pub(crate) fn authenticated_principal(&self, id: RequestId) -> Option<&KafkaPrincipal> {
        self.principal_of(self.connection_of(id)?)
    }

    /// The user name and the `client.id` to which a pending request is charged.
    pub(crate) fn quota_client<'a>(&'a self, request: &'a InFlightRequest) -> (&'a str, &'a str) {
        (self.principal_of(request.connection).map_or(ANONYMOUS_USER, KafkaPrincipal::name), &request.client_id)
    }

    /// The principal of a connection to a secured listener.
    pub(crate) fn principal_of(&self, connection: ConnectionId) -> Option<&KafkaPrincipal> {
        self.peers.get(&connection)?.principal.as_ref()
    }

    /// Mutes a rejected connection and schedules it to be closed at `until`.
    pub(crate) fn reject_until(&mut self, connection: ConnectionId, until: Time) {
        self.muted.insert(connection, until);
    }

    pub(crate) fn has(&self, connection: ConnectionId) -> bool {
        self.peers.contains_key(&connection)
    }

    /// Drops a closed connection and its pending requests.
    pub(crate) fn closed(&mut self, connection: ConnectionId) {
        self.peers.remove(&connection);
        self.idle.forget(connection);
        self.muted.remove(&connection);
        self.waiting.retain(|_, w| w.connection != connection);
    }

    /// Queues a received frame. Returns false if the connection must be closed.
    pub(crate) fn push(&mut self, connection: ConnectionId, frame: Bytes, now: Time) -> bool {
        let Some(peer) = self.peers.get_mut(&connection) else { return true };
        self.idle.touch(connection, now);
        if peer.queue.len() >= MAX_QUEUED_FRAMES || frame.len() as u64 > self.max_request_bytes {
            return false;
        }
        peer.queue.push_back(frame);
        if peer.busy.is_none() && !self.muted.contains_key(&connection) {
            self.ready.push_back(connection);
        }
        true
    }

    /// The number of frames queued on a connection.
    pub(crate) fn queued(&self, connection: ConnectionId) -> usize {
        self.peers.get(&connection).map_or(0, |peer| peer.queue.len())
    }

    /// Whether any connection is ready to be processed.
    pub(crate) fn has_ready(&self) -> bool {
        !self.ready.is_empty()
    }

    /// Takes the next frame from a connection that has no request in progress.
    pub(crate) fn next_frame(&mut self) -> Option<(ConnectionId, Bytes)> {
        while let Some(connection) = self.ready.pop_front() {
            let Some(peer) = self.peers.get_mut(&connection) else { continue };
            if peer.busy.is_none()
                && let Some(frame) = peer.queue.pop_front()
            {
                return Some((connection, frame));
            }
        }
        None
    }

    /// Registers a decoded request and marks its connection as busy.
    pub(crate) fn begin(&mut self, waiting: InFlightRequest) -> RequestId {
        let id = RequestId(self.next);
        self.next += 1;
        if let Some(peer) = self.peers.get_mut(&waiting.connection) {
            peer.busy = Some(id);
        }
        self.waiting.insert(id, waiting);
        id
    }

    /// Registers a request from the broker to itself. It bypasses the network, where Kafka would use the loopback device.
    pub(crate) fn begin_local(&mut self) -> RequestId {
        let id = RequestId(self.next);
        self.next += 1;
        self.local_requests.insert(id);
        id
    }

    /// Takes the next response to a request that the broker sent to itself.
    pub(crate) fn next_local_response(&mut self) -> Option<(RequestId, ResponseKind)> {
        self.local_responses.pop_front()
    }

    /// Looks up a pending request. Returns `None` for the broker's requests to itself.
    pub(crate) fn waiting(&self, id: RequestId) -> Option<&InFlightRequest> {
        self.waiting.get(&id)
    }

    /// The API version of a pending request.
    pub(crate) fn version_of(&self, id: RequestId) -> Option<i16> {
        self.waiting.get(&id).map(|waiting| waiting.version)
    }

    /// Mutes the request's connection for `ms` milliseconds.
    pub(crate) fn mute(&mut self, id: RequestId, now: Time, ms: u64) {
        if let Some(waiting) = self.waiting.get(&id).filter(|_| ms > 0) {
            self.muted.insert(waiting.connection, now.plus_millis(ms));
        }
    }

    /// Unmutes connections whose throttle has ended, and returns those that must be closed.
    pub(crate) fn unmute(&mut self, now: Time) -> Vec<ConnectionId> {
        let due: Vec<ConnectionId> = self.muted.iter().filter(|(_, until)| **until <= now).map(|(id, _)| *id).collect();
        for connection in &due {
            self.muted.remove(connection);
            if self.peers.get(connection).is_some_and(|peer| peer.busy.is_none() && !peer.queue.is_empty()) {
                self.ready.push_back(*connection);
            }
        }
        due.into_iter().filter(|connection| !self.peers.contains_key(connection)).collect()
    }

    /// Takes the connections that have exceeded `connections.max.idle.ms`.
    pub(crate) fn take_idle(&mut self, now: Time) -> Vec<ConnectionId> {
        self.idle.take_expired(now)
    }

    /// The next time at which a throttle ends or an idle connection may expire.
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        self.muted.values().copied().chain(self.idle.next_wakeup()).min()
    }

    /// The connection of a pending request.
    pub(crate) fn connection_of(&self, id: RequestId) -> Option<ConnectionId> {
        self.waiting.get(&id).map(|waiting| waiting.connection)
    }

    /// Whether the request is still pending.
    pub(crate) fn is_waiting(&self, id: RequestId) -> bool {
        self.waiting.contains_key(&id) || self.local_requests.contains(&id)
    }

    /// Sends a response, unless the request is no longer pending.
    pub(crate) fn respond(&mut self, cx: &mut Context<'_>, id: RequestId, mut response: ResponseKind) {
        if self.local_requests.remove(&id) {
            return self.local_responses.push_back((id, response));
        }
        let Some(waiting) = self.waiting.remove(&id) else { return };
        self.record_metrics(&waiting, cx.now());
        ottla_wire::fit_response(waiting.version, &mut response);
        match ottla_wire::encode_response(waiting.version, waiting.correlation_id, &response) {
            Ok(frame) => {
                cx.send(waiting.connection, frame);
                self.idle.touch(waiting.connection, cx.now());
                self.finish_request(waiting.connection);
            }
            Err(error) => {
                let api_key = ottla_wire::response_api_key(&response);
                cx.note(format!("no answer to {api_key:?} v{}: {error}", waiting.version));
                cx.close(waiting.connection);
                self.closed(waiting.connection);
            }
        }
    }

    /// Like `respond`, for a streams group request.
    pub(crate) fn respond_streams(&mut self, cx: &mut Context<'_>, id: RequestId, response: &StreamsResponse) {
        let Some(waiting) = self.waiting.remove(&id) else { return };
        self.record_metrics(&waiting, cx.now());
        self.idle.touch(waiting.connection, cx.now());
        self.send_frame(cx, waiting.connection, streams::encode_response(waiting.correlation_id, response));
    }

    /// Sends an encoded response, and lets the connection proceed to its next request.
    pub(crate) fn send_frame(&mut self, cx: &mut Context<'_>, connection: ConnectionId, frame: Bytes) {
        cx.send(connection, frame);
        self.finish_request(connection);
    }

    /// Completes a request that has no response (`acks=0`).
    pub(crate) fn no_response(&mut self, id: RequestId, now: Time) {
        if let Some(waiting) = self.waiting.remove(&id) {
            self.record_metrics(&waiting, now);
            self.finish_request(waiting.connection);
        }
    }

    /// Rejects a request by closing its connection.
    pub(crate) fn reject(&mut self, cx: &mut Context<'_>, id: RequestId) {
        if let Some(waiting) = self.waiting.get(&id) {
            let connection = waiting.connection;
            cx.close(connection);
            self.closed(connection);
        }
    }

    fn record_metrics(&mut self, request: &InFlightRequest, now: Time) {
        let throttle_ms = self.muted.get(&request.connection).map_or(0, |until| now.max(*until).millis_since(now));
        for kind in [request.kind].into_iter().chain(request.fetch_type) {
            self.metrics.record(kind, request.version, request.started, now, throttle_ms);
        }
    }

    fn finish_request(&mut self, connection: ConnectionId) {
        if let Some(peer) = self.peers.get_mut(&connection) {
            peer.busy = None;
            if !peer.queue.is_empty() && !self.muted.contains_key(&connection) {
                self.ready.push_back(connection);
            }
        }
    }
}
