//! The connection to one node: its state, reconnect backoff and in-flight requests (Kafka's `ClusterConnectionStates` and
//! `InFlightRequests`). Responses arrive in request order.

use super::backoff::Backoff;
use super::metadata::MetadataRequestContext;
use crate::{JavaError, Node};
use ottla_collections::OrderedMap;
use ottla_security::ClientChannel;
use ottla_wire::{ApiKey, streams::StreamsApi};
use ottla_world::{ConnectionId, Rng, Time};
use std::collections::VecDeque;

/// The origin of a request, which determines how its response is handled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RequestOrigin {
    /// A request from the producer, consumer or admin client, with its tag.
    Caller(u64),
    /// The ApiVersions handshake.
    ApiVersions,
    /// A metadata refresh.
    Metadata(MetadataRequestContext),
}

/// The API of a request, which determines how its response is decoded.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Api {
    /// An API of the codec crate, and the request's version.
    Codec(ApiKey, i16),
    /// A streams group API.
    Streams(StreamsApi),
}

/// A request that waits for its response.
#[derive(Clone, Debug)]
pub(crate) struct InFlight {
    pub(crate) correlation_id: i32,
    pub(crate) api: Api,
    pub(crate) origin: RequestOrigin,
    pub(crate) sent: Time,
    pub(crate) deadline: Time,
}

/// The state of a connection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum State {
    /// Not connected.
    Disconnected,
    /// A connection attempt, with its TLS and SASL handshakes, is in progress and times out at `deadline`.
    Connecting { deadline: Time },
    /// Connected and waiting for the ApiVersions response.
    CheckingVersions,
    /// Ready for requests.
    Ready,
}

/// A node and the connection to it.
#[derive(Clone, Debug)]
pub(crate) struct NodeConnection {
    pub(crate) node: Node,
    pub(crate) state: State,
    pub(crate) connection: Option<ConnectionId>,
    pub(crate) versions: OrderedMap<i16, (i16, i16)>,
    pub(crate) in_flight: VecDeque<InFlight>,
    pub(crate) last_attempt: Option<Time>,
    /// The time of the last activity, for the idle timeout.
    pub(crate) last_used: Time,
    /// The end of the throttle time that the broker reported.
    pub(crate) throttled_until: Time,
    /// The TLS and SASL handshakes, while they are in progress.
    pub(crate) channel: Option<Box<ClientChannel>>,
    /// The last authentication error. A successful login clears it.
    pub(crate) authentication_error: Option<JavaError>,
    /// Whether the node has answered a request other than ApiVersions on this connection.
    pub(crate) has_answered: bool,
    failed_attempts: u32,
    failed_setups: u32,
    backoff_ms: u64,
}

impl NodeConnection {
    pub(crate) fn new(node: Node) -> NodeConnection {
        NodeConnection {
            node,
            state: State::Disconnected,
            connection: None,
            versions: OrderedMap::new(),
            in_flight: VecDeque::new(),
            last_attempt: None,
            last_used: Time::ZERO,
            throttled_until: Time::ZERO,
            channel: None,
            authentication_error: None,
            has_answered: false,
            failed_attempts: 0,
            failed_setups: 0,
            backoff_ms: 0,
        }
    }

    /// The earliest time for a new connection attempt, or `None` while connecting or connected.
    pub(crate) fn can_connect_at(&self) -> Option<Time> {
        (self.state == State::Disconnected)
            .then(|| self.last_attempt.map_or(Time::ZERO, |at| at.plus_millis(self.backoff_ms)))
    }

    /// Whether there has been a disconnect or a failed attempt since the connection was last ready.
    pub(crate) fn is_retrying(&self) -> bool {
        self.failed_attempts > 0
    }

    pub(crate) fn is_connecting(&self) -> bool {
        matches!(self.state, State::Connecting { .. } | State::CheckingVersions)
    }

    /// Records the start of a connection attempt.
    pub(crate) fn mark_connecting(&mut self, connection: ConnectionId, now: Time, setup: Backoff, rng: &mut Rng) {
        let deadline = now.plus_millis(setup.delay_ms(rng, self.failed_setups));
        self.state = State::Connecting { deadline };
        self.connection = Some(connection);
        self.throttled_until = Time::ZERO;
        self.last_attempt = Some(now);
    }

    /// Records that the connection is established, and that any TLS and SASL handshakes have completed.
    pub(crate) fn mark_connected(&mut self) {
        self.state = State::CheckingVersions;
        self.failed_setups = 0;
        self.authentication_error = None;
        self.has_answered = false;
    }

    /// Stores the node's API versions and marks the connection ready.
    pub(crate) fn ready(&mut self, versions: OrderedMap<i16, (i16, i16)>) {
        self.state = State::Ready;
        self.versions = versions;
        self.failed_attempts = 0;
        self.backoff_ms = 0;
    }

    /// Records a disconnect and returns the requests that were in flight.
    pub(crate) fn mark_disconnected(&mut self, reconnect: Backoff, rng: &mut Rng) -> VecDeque<InFlight> {
        if matches!(self.state, State::Connecting { .. }) {
            self.failed_setups += 1;
        }
        self.backoff_ms = reconnect.delay_ms(rng, self.failed_attempts);
        self.failed_attempts += 1;
        self.state = State::Disconnected;
        self.connection = None;
        self.channel = None;
        self.versions.clear();
        std::mem::take(&mut self.in_flight)
    }

    /// The time at which the connection will be closed if it stays idle (`connections.max.idle.ms`).
    pub(crate) fn idle_at(&self, idle_ms: Option<u64>) -> Option<Time> {
        let is_unused = self.state == State::Ready && self.in_flight.is_empty();
        idle_ms.filter(|_| is_unused).map(|ms| self.last_used.plus_millis(ms))
    }

    /// The connection setup deadline, or the earliest request deadline.
    pub(crate) fn deadline(&self) -> Option<Time> {
        match self.state {
            State::Connecting { deadline } => Some(deadline),
            _ => self.in_flight.iter().map(|request| request.deadline).min(),
        }
    }
}
