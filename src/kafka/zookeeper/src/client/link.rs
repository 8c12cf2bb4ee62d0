//! A session's connection and server selection (`StaticHostProvider`).
//!
//! Servers are tried round-robin from a random start, with a one-second pause after each full round.

use ottla_world::{ConnectionId, Context, Time};

/// The extra backoff after each full round of failed servers.
const ROUND_BACKOFF_MS: u64 = 1000;
/// The maximum random delay before reconnecting, so that the clients of a failed server do not all reconnect at once.
const MAX_JITTER_MS: u64 = 1000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// Waiting for the next connection attempt.
    Idle {
        at: Time,
    },
    /// Connecting, or waiting for the session handshake.
    Opening(ConnectionId),
    Open(ConnectionId),
}

/// A session's connection.
#[derive(Clone, Debug)]
pub(super) struct Link {
    servers: Vec<(String, u16)>,
    /// The index of the next server to try. `None` before the first attempt.
    next: Option<usize>,
    /// The number of consecutive failures.
    failures: usize,
    state: State,
}

impl Link {
    pub(super) fn new(servers: Vec<(String, u16)>) -> Link {
        Link { servers, next: None, failures: 0, state: State::Idle { at: Time::ZERO } }
    }

    /// The connection, whether or not the handshake is complete.
    pub(super) fn connection_id(&self) -> Option<ConnectionId> {
        match self.state {
            State::Idle { .. } => None,
            State::Opening(connection) | State::Open(connection) => Some(connection),
        }
    }

    /// The connection, if the handshake is complete.
    pub(super) fn open(&self) -> Option<ConnectionId> {
        if let State::Open(connection) = self.state { Some(connection) } else { None }
    }

    pub(super) fn owns(&self, connection: ConnectionId) -> bool {
        self.connection_id() == Some(connection)
    }

    /// The time of the next connection attempt, or `Time::MAX` while a connection is open or opening.
    pub(super) fn retry_at(&self) -> Time {
        if let State::Idle { at } = self.state { at } else { Time::MAX }
    }

    /// Starts connecting to the next server if an attempt is due. Returns true if an attempt was started.
    pub(super) fn connect_if_due(&mut self, cx: &mut Context<'_>) -> bool {
        if self.retry_at() > cx.now() || self.servers.is_empty() {
            return false;
        }
        let count = self.servers.len();
        let next = self.next.unwrap_or_else(|| cx.rng().below(count as u64) as usize) % count;
        self.next = Some(next + 1);
        let (host, port) = &self.servers[next];
        self.state = State::Opening(cx.connect(host, *port));
        true
    }

    /// Marks the handshake as complete.
    pub(super) fn mark_open(&mut self) -> ConnectionId {
        let connection = self.connection_id().unwrap_or_default();
        self.state = State::Open(connection);
        self.failures = 0;
        connection
    }

    /// Schedules a reconnect. Returns whether the lost connection had completed its handshake.
    pub(super) fn handle_disconnect(&mut self, cx: &mut Context<'_>) -> bool {
        let was_open = self.open().is_some();
        self.failures += 1;
        let round = if self.failures.is_multiple_of(self.servers.len().max(1)) { ROUND_BACKOFF_MS } else { 0 };
        let jitter = cx.rng().below(MAX_JITTER_MS);
        self.state = State::Idle { at: cx.now().plus_millis(round + jitter) };
        was_open
    }
}
