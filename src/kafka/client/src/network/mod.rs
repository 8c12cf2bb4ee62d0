//! The network client used by producers, consumers and admin clients (Kafka's `NetworkClient`). Unless the client is closed
//! first, each caller's request produces one completion, such as a response, a disconnect or a timeout.

pub(crate) mod backoff;
pub(crate) mod bootstrap;
mod connection;
mod inputs;
pub(crate) mod metadata;
mod refresh;
pub(crate) mod security;
mod streams;
pub(crate) mod unsent;

use crate::{JavaError, Node, Sensor, Sensors, log::Log};
use backoff::Backoff;
use connection::{Api, InFlight, NodeConnection, RequestOrigin, State};
use metadata::Metadata;
use ottla_collections::OrderedMap;
use ottla_security::ClientSecurity;
use ottla_wire::{
    ApiKey, RequestKind, ResponseKind, encode_request, fit_request, request_api_key, streams::StreamsResponse,
};
use ottla_world::{ConnectionId, Context, Time};
pub(crate) use refresh::downgrade_metadata_request;
use security::ConnectionFailure;

const LOGGER: &str = "org.apache.kafka.clients.NetworkClient";

/// The connection settings.
#[derive(Clone, Debug)]
pub(crate) struct NetworkConfig {
    pub(crate) client_id: String,
    pub(crate) request_timeout_ms: u64,
    /// `connections.max.idle.ms`, or `None` for no limit.
    pub(crate) idle_ms: Option<u64>,
    pub(crate) reconnect: Backoff,
    pub(crate) setup: Backoff,
    /// The maximum number of in-flight requests per connection.
    pub(crate) max_in_flight: u64,
    /// Whether to refresh metadata automatically. The admin client does its own refreshes.
    pub(crate) auto_refresh: bool,
    /// Whether the loss of a bootstrap server is logged.
    pub(crate) logs_bootstrap_disconnects: bool,
    /// The time to wait for metadata before rebootstrapping. `None` unless `metadata.recovery.strategy=rebootstrap`.
    pub(crate) rebootstrap_after_ms: Option<u64>,
    /// Whether the Java client would request a telemetry subscription (KIP-714), which uses up a correlation ID.
    pub(crate) telemetry: bool,
    /// `None` for `security.protocol=PLAINTEXT`.
    pub(crate) security: Option<ClientSecurity>,
    /// The name of the Java client's I/O thread, or `None` if errors reach the application's thread.
    pub(crate) thread: Option<&'static str>,
}

/// The cluster's finalized features, from the ApiVersions response with the highest features epoch (KIP-584).
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Features {
    /// The finalized features epoch, or -1 before the first response.
    pub(crate) epoch: i64,
    /// The finalized level of each feature, such as `transaction.version`.
    pub(crate) levels: OrderedMap<String, i16>,
}

/// The outcome of a request.
#[derive(Clone, Debug)]
pub(crate) enum Outcome {
    /// A response arrived.
    Response(Box<ResponseKind>),
    /// The response to a streams group request arrived.
    Streams(Box<StreamsResponse>),
    /// The request was sent and expects no response (`acks=0`).
    Sent,
    /// The connection was lost.
    Disconnected,
    /// The request timed out and the connection was closed.
    TimedOut,
    /// The node supports no usable version of the API, or the request could not be encoded.
    Unsupported,
}

/// A completed request.
#[derive(Clone, Debug)]
pub(crate) struct Completion {
    pub(crate) tag: u64,
    pub(crate) node: i32,
    pub(crate) correlation_id: i32,
    pub(crate) outcome: Outcome,
}

/// A request to send.
#[derive(Clone, Debug)]
pub(crate) struct Outgoing {
    pub(crate) body: RequestKind,
    pub(crate) version: i16,
    /// An ID reserved earlier with [`NetworkClient::next_correlation_id`], if any.
    pub(crate) correlation_id: Option<i32>,
    pub(crate) timeout_ms: u64,
    pub(crate) expects_response: bool,
}

/// An encoded request to send.
struct Encoded {
    /// `None` if the node lacks the API or the request could not be encoded.
    frame: Option<bytes::Bytes>,
    api: Api,
    correlation_id: i32,
    timeout_ms: u64,
    expects_response: bool,
}

/// The connections of one client.
#[derive(Clone, Debug)]
pub(crate) struct NetworkClient {
    pub(crate) config: NetworkConfig,
    pub(crate) metadata: Metadata,
    pub(crate) log: Log,
    pub(crate) features: Features,
    /// The number of requests sent and their total size in bytes.
    pub(crate) sent: (u64, u64),
    pub(crate) sensors: Sensors,
    nodes: OrderedMap<i32, NodeConnection>,
    by_connection: OrderedMap<ConnectionId, i32>,
    completions: Vec<Completion>,
    next_correlation_id: i32,
    next_tag: u64,
    metadata_in_flight: bool,
    /// The time at which the client started waiting for a metadata response.
    metadata_attempt_start: Option<Time>,
    telemetry_due: bool,
    /// Set when a connection is lost, so that the admin client refreshes its metadata.
    pub(crate) saw_disconnect: bool,
    /// Whether the I/O thread has died, so that the client never connects again.
    pub(crate) has_crashed: bool,
    /// The failed connections of a client that emulates another library. `None` for a Java client.
    failures: Option<Vec<ConnectionFailure>>,
    wakeup: Option<Time>,
}

impl NetworkClient {
    pub(crate) fn new(config: NetworkConfig, metadata: Metadata, log: Log) -> NetworkClient {
        let telemetry_due = config.telemetry;
        NetworkClient {
            config,
            metadata,
            log,
            features: Features { epoch: -1, levels: OrderedMap::new() },
            sent: (0, 0),
            sensors: Sensors::default(),
            nodes: OrderedMap::new(),
            by_connection: OrderedMap::new(),
            completions: Vec::new(),
            next_correlation_id: 0,
            next_tag: 0,
            metadata_in_flight: false,
            metadata_attempt_start: None,
            telemetry_due,
            saw_disconnect: false,
            has_crashed: false,
            failures: None,
            wakeup: None,
        }
    }

    /// Uses the security settings of another library, and collects failed connections instead of reporting them as Java does.
    pub(crate) fn set_security(&mut self, security: Option<ClientSecurity>) {
        self.config.security = security;
        self.failures = Some(Vec::new());
    }

    /// Removes and returns the failed connections; see `set_security`.
    pub(crate) fn take_failures(&mut self) -> Vec<ConnectionFailure> {
        self.failures.as_mut().map(std::mem::take).unwrap_or_default()
    }

    /// The last authentication error from `node`. If `node` is `None`, returns any node's error, unless a node is ready.
    pub(crate) fn authentication_error(&self, node: Option<i32>) -> Option<&JavaError> {
        match node {
            Some(node) => self.nodes.get(&node)?.authentication_error.as_ref(),
            None if self.has_ready_node() => None,
            None => self.nodes.values().find_map(|state| state.authentication_error.as_ref()),
        }
    }

    /// Allocates a correlation ID.
    pub(crate) fn next_correlation_id(&mut self) -> i32 {
        let id = self.next_correlation_id;
        self.next_correlation_id = id.wrapping_add(1);
        id
    }

    /// Whether a request can be sent to this node now. A due metadata refresh takes priority.
    pub(crate) fn is_ready(&self, now: Time, node: i32) -> bool {
        !self.is_update_due(now) && self.can_send(now, node)
    }

    /// Like `is_ready`, but also starts connecting if necessary.
    pub(crate) fn ready(&mut self, cx: &mut Context<'_>, node: &Node) -> bool {
        let now = cx.now();
        if self.is_ready(now, node.id) {
            return true;
        }
        if self.can_connect_at(node.id).is_some_and(|at| at <= now) {
            self.connect(cx, node);
        }
        false
    }

    /// Whether the connection is ready, below the in-flight limit and not throttled.
    pub(crate) fn can_send(&self, now: Time, node: i32) -> bool {
        self.nodes.get(&node).is_some_and(|n| {
            let has_room = (n.in_flight.len() as u64) < self.config.max_in_flight;
            n.state == State::Ready && has_room && n.throttled_until <= now
        })
    }

    /// The earliest time for a new connection attempt, or `None` while connecting or connected.
    pub(crate) fn can_connect_at(&self, node: i32) -> Option<Time> {
        self.nodes.get(&node).map_or(Some(Time::ZERO), NodeConnection::can_connect_at).filter(|_| !self.has_crashed)
    }

    /// Whether the last connection to the node failed or was closed.
    pub(crate) fn has_failed(&self, node: i32) -> bool {
        self.nodes.get(&node).is_some_and(|n| n.state == State::Disconnected && n.last_attempt.is_some())
    }

    /// The number of requests in flight to a node.
    pub(crate) fn in_flight(&self, node: i32) -> u64 {
        self.nodes.get(&node).map_or(0, |n| n.in_flight.len() as u64)
    }

    /// The number of in-flight requests across all nodes, excluding internal ones.
    pub(crate) fn caller_in_flight(&self) -> u64 {
        let requests = self.nodes.values().flat_map(|n| &n.in_flight);
        requests.filter(|r| matches!(r.origin, RequestOrigin::Caller(_))).count() as u64
    }

    /// The highest API version in `min..=max` that the node supports, if any.
    pub(crate) fn version(&self, node: i32, api: ApiKey, min: i16, max: i16) -> Option<i16> {
        let (low, high) = *self.nodes.get(&node)?.versions.get(&(api as i16))?;
        let version = high.min(max);
        (version >= low.max(min)).then_some(version)
    }

    /// The connection to a node, if there is one.
    pub(crate) fn connection_to(&self, node: i32) -> Option<ottla_world::ConnectionId> {
        self.nodes.get(&node)?.connection
    }

    /// Sends a request to a ready node. Returns the tag of its [`Completion`].
    pub(crate) fn send(&mut self, cx: &mut Context<'_>, node: i32, mut request: Outgoing) -> u64 {
        fit_request(request.version, &mut request.body);
        let Outgoing { body, version, correlation_id, timeout_ms, expects_response } = request;
        let correlation_id = correlation_id.unwrap_or_else(|| self.next_correlation_id());
        let api = Api::Codec(request_api_key(&body), version);
        let frame = encode_request(version, correlation_id, Some(&self.config.client_id), &body).ok();
        self.send_encoded(cx, node, Encoded { frame, api, correlation_id, timeout_ms, expects_response })
    }

    fn send_encoded(&mut self, cx: &mut Context<'_>, node: i32, request: Encoded) -> u64 {
        let Encoded { frame, api, correlation_id, timeout_ms, expects_response } = request;
        let tag = self.next_tag;
        self.next_tag += 1;
        let destination = self.nodes.get_mut(&node).and_then(|n| n.connection.map(|c| (c, n)));
        let outcome = match (frame, destination) {
            (None, _) => Outcome::Unsupported,
            (Some(_), None) => Outcome::Disconnected,
            (Some(frame), Some((connection, destination))) => {
                self.sent = (self.sent.0 + 1, self.sent.1 + frame.len() as u64);
                self.sensors.record_frame(node, Sensor::BytesSent, frame.len());
                cx.send(connection, frame);
                destination.last_used = cx.now();
                if expects_response {
                    let (origin, sent) = (RequestOrigin::Caller(tag), cx.now());
                    let deadline = sent.plus_millis(timeout_ms);
                    destination.in_flight.push_back(InFlight { correlation_id, api, origin, sent, deadline });
                    return tag;
                }
                Outcome::Sent
            }
        };
        self.completions.push(Completion { tag, node, correlation_id, outcome });
        tag
    }

    /// Removes and returns the completed requests.
    pub(crate) fn take_completions(&mut self) -> Vec<Completion> {
        std::mem::take(&mut self.completions)
    }

    /// Whether there are completions to take.
    pub(crate) fn has_completions(&self) -> bool {
        !self.completions.is_empty()
    }

    /// Returns and clears the fatal metadata error, if any.
    pub(crate) fn take_fatal_error(&mut self) -> Option<JavaError> {
        self.metadata.fatal.take()
    }

    /// Closes a connection. Its in-flight requests complete as `Disconnected`.
    pub(crate) fn disconnect(&mut self, cx: &mut Context<'_>, node: i32) {
        self.drop_connection(cx, node, false);
    }

    /// Closes all connections and discards pending requests and completions.
    pub(crate) fn close(&mut self, cx: &mut Context<'_>) {
        for connection in std::mem::take(&mut self.by_connection).into_keys() {
            cx.close(connection);
        }
        self.nodes.clear();
        self.completions.clear();
        self.metadata_in_flight = false;
        self.wakeup = None;
    }

    /// A copy of the sensors, with the current state of the connections.
    pub(crate) fn sensor_snapshot(&self, now: Time) -> Sensors {
        let mut sensors = self.sensors.clone();
        sensors.advance(now);
        sensors.record(Sensor::ConnectionCount, self.by_connection.len() as f64);
        sensors.record(Sensor::RequestsInFlight, self.nodes.values().map(|n| n.in_flight.len()).sum::<usize>() as f64);
        let age_ms = self.metadata.last_success.map_or(0, |at| now.millis_since(at));
        sensors.record(Sensor::MetadataAgeSeconds, age_ms as f64 / 1000.0);
        sensors
    }

    /// The time at which `poll` must next be called.
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        self.wakeup
    }

    fn connect(&mut self, cx: &mut Context<'_>, node: &Node) {
        let connection = cx.connect(&node.host, node.port);
        let setup = self.config.setup;
        let state = self.nodes.entry(node.id).or_insert_with(|| NodeConnection::new(node.clone()));
        state.node = node.clone();
        let now = cx.now();
        state.mark_connecting(connection, now, setup, cx.rng());
        self.by_connection.insert(connection, node.id);
        self.wakeup = [self.wakeup, state.deadline()].into_iter().flatten().min();
    }
}

/// The node ID used for a coordinator, which gives it a connection separate from the one used for fetches.
pub(crate) fn coordinator_node_id(id: i32) -> i32 {
    i32::MAX - id
}
