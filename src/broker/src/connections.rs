//! Connections of clients and other brokers. Serves the node; invariant: of one connection one request at a time is
//! worked on, so answers leave in the order of the requests (Kafka mutes a channel while it works on its request).

use crate::{BrokerConfig, RequestMetrics, RequestType};
use bytes::Bytes;
use ottla_controller::IdleConnections;
use ottla_wire::{
    ApiKey, ResponseKind,
    config::{ConfigKind, number_of},
};
use ottla_world::{ConnectionId, Context, Time};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Names a request that is worked on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RequestId(pub(crate) u64);

/// Where an answer goes.
#[derive(Clone, Debug)]
pub(crate) struct Waiting {
    pub(crate) connection: ConnectionId,
    pub(crate) correlation_id: i32,
    pub(crate) version: i16,
    pub(crate) api_key: ApiKey,
    /// The `client.id`, while there are quotas; empty for none.
    pub(crate) client_id: String,
    /// The size of the request.
    pub(crate) size_bytes: u64,
    /// When the broker read it.
    pub(crate) started: Time,
    /// For a fetch, who sent it.
    pub(crate) fetch_type: Option<RequestType>,
}

#[derive(Clone, Debug, Default)]
struct Peer {
    queue: VecDeque<Bytes>,
    busy: Option<RequestId>,
    /// The local port, unless it is the broker's main one.
    other_port: Option<u16>,
}

/// Frames that one connection may have waiting; who sends more is cut off.
const MAX_QUEUED_FRAMES: usize = 1000;

/// All connections.
#[derive(Clone, Debug)]
pub(crate) struct Connections {
    /// `socket.request.max.bytes`.
    most_bytes: u64,
    idle: IdleConnections,
    peers: BTreeMap<ConnectionId, Peer>,
    waiting: BTreeMap<RequestId, Waiting>,
    ready: VecDeque<ConnectionId>,
    /// Connections of clients that had too much, and until when they are not listened to; those without a peer are closed then.
    muted: BTreeMap<ConnectionId, Time>,
    next: u64,
    /// Requests of this broker to itself, and their answers.
    own: BTreeSet<RequestId>,
    own_answers: VecDeque<(RequestId, ResponseKind)>,
    pub(crate) metrics: RequestMetrics,
}

impl Connections {
    pub(crate) fn new(config: &BrokerConfig) -> Connections {
        let idle_ms = number_of(ConfigKind::Broker, &config.settings, "connections.max.idle.ms");
        Connections {
            most_bytes: config.number("socket.request.max.bytes"),
            idle: IdleConnections::new(idle_ms),
            peers: BTreeMap::new(),
            waiting: BTreeMap::new(),
            ready: VecDeque::new(),
            muted: BTreeMap::new(),
            next: 0,
            own: BTreeSet::new(),
            own_answers: VecDeque::new(),
            metrics: RequestMetrics::default(),
        }
    }

    pub(crate) fn accepted(&mut self, connection: ConnectionId, other_port: Option<u16>, now: Time) {
        self.idle.touch(connection, now);
        self.peers.insert(connection, Peer { other_port, ..Peer::default() });
    }

    /// The port that a pending request came in on; `None` for a request of the broker to itself.
    pub(crate) fn local_port(&self, id: RequestId, main_port: u16) -> Option<u16> {
        Some(self.peers.get(&self.connection_of(id)?)?.other_port.unwrap_or(main_port))
    }

    /// Does not listen to a connection, and has it closed at this time.
    pub(crate) fn keep_out(&mut self, connection: ConnectionId, until: Time) {
        self.muted.insert(connection, until);
    }

    pub(crate) fn has(&self, connection: ConnectionId) -> bool {
        self.peers.contains_key(&connection)
    }

    /// The other end is gone: nobody waits any more.
    pub(crate) fn closed(&mut self, connection: ConnectionId) {
        self.peers.remove(&connection);
        self.idle.forget(connection);
        self.muted.remove(&connection);
        self.waiting.retain(|_, w| w.connection != connection);
    }

    /// A frame came; false if the connection has to be cut off.
    pub(crate) fn push(&mut self, connection: ConnectionId, frame: Bytes, now: Time) -> bool {
        let Some(peer) = self.peers.get_mut(&connection) else { return true };
        self.idle.touch(connection, now);
        if peer.queue.len() >= MAX_QUEUED_FRAMES || frame.len() as u64 > self.most_bytes {
            return false;
        }
        peer.queue.push_back(frame);
        if peer.busy.is_none() && !self.muted.contains_key(&connection) {
            self.ready.push_back(connection);
        }
        true
    }

    /// How many frames of a connection wait for their turn.
    pub(crate) fn queued(&self, connection: ConnectionId) -> usize {
        self.peers.get(&connection).map_or(0, |peer| peer.queue.len())
    }

    /// Whether a frame may have its turn.
    pub(crate) fn has_ready(&self) -> bool {
        !self.ready.is_empty()
    }

    /// The next frame to work on.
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

    /// A request was read: it is worked on from now on.
    pub(crate) fn begin(&mut self, waiting: Waiting) -> RequestId {
        let id = RequestId(self.next);
        self.next += 1;
        if let Some(peer) = self.peers.get_mut(&waiting.connection) {
            peer.busy = Some(id);
        }
        self.waiting.insert(id, waiting);
        id
    }

    /// This broker asks itself: the same request, without a wire (Kafka's goes through the loopback device).
    pub(crate) fn begin_own(&mut self) -> RequestId {
        let id = RequestId(self.next);
        self.next += 1;
        self.own.insert(id);
        id
    }

    /// An answer of this broker to itself.
    pub(crate) fn next_own_answer(&mut self) -> Option<(RequestId, ResponseKind)> {
        self.own_answers.pop_front()
    }

    /// Who asked, while somebody waits for the answer; none for this broker itself.
    pub(crate) fn waiting(&self, id: RequestId) -> Option<&Waiting> {
        self.waiting.get(&id)
    }

    /// The version in which a request came, while somebody waits for its answer.
    pub(crate) fn version_of(&self, id: RequestId) -> Option<i16> {
        self.waiting.get(&id).map(|waiting| waiting.version)
    }

    /// Does not listen to who sent this request for so long after it is answered.
    pub(crate) fn mute(&mut self, id: RequestId, now: Time, ms: u64) {
        if let Some(waiting) = self.waiting.get(&id).filter(|_| ms > 0) {
            self.muted.insert(waiting.connection, now.plus_millis(ms));
        }
    }

    /// Listens again to those whose time is over; the connections that are to be closed.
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

    /// The connections on which nothing happened for too long.
    pub(crate) fn take_idle(&mut self, now: Time) -> Vec<ConnectionId> {
        self.idle.take_expired(now)
    }

    /// When somebody is to be listened to again, or may have been silent for too long.
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        self.muted.values().copied().chain(self.idle.next_wakeup()).min()
    }

    /// The connection on which a request came, while somebody waits for its answer.
    pub(crate) fn connection_of(&self, id: RequestId) -> Option<ConnectionId> {
        self.waiting.get(&id).map(|waiting| waiting.connection)
    }

    /// Whether somebody still waits for the answer.
    pub(crate) fn is_waiting(&self, id: RequestId) -> bool {
        self.waiting.contains_key(&id) || self.own.contains(&id)
    }

    /// Sends an answer; nothing if nobody waits for it any more.
    pub(crate) fn respond(&mut self, cx: &mut Context<'_>, id: RequestId, mut response: ResponseKind) {
        if self.own.remove(&id) {
            return self.own_answers.push_back((id, response));
        }
        let Some(waiting) = self.waiting.remove(&id) else { return };
        self.measure(&waiting, cx.now());
        ottla_wire::fit_response(waiting.version, &mut response);
        match ottla_wire::encode_response(waiting.version, waiting.correlation_id, &response) {
            Ok(frame) => {
                cx.send(waiting.connection, frame);
                self.idle.touch(waiting.connection, cx.now());
                self.done(waiting.connection);
            }
            Err(error) => {
                cx.note(format!("no answer to {:?} v{}: {error}", waiting.api_key, waiting.version));
                cx.close(waiting.connection);
                self.closed(waiting.connection);
            }
        }
    }

    /// A request was answered at once, without an id.
    pub(crate) fn answered(&mut self, cx: &mut Context<'_>, connection: ConnectionId, frame: Bytes) {
        cx.send(connection, frame);
        self.done(connection);
    }

    /// Ends a request that gets no answer (acks=0).
    pub(crate) fn no_response(&mut self, id: RequestId, now: Time) {
        if let Some(waiting) = self.waiting.remove(&id) {
            self.measure(&waiting, now);
            self.done(waiting.connection);
        }
    }

    /// Cuts off who asked for something that is not served.
    pub(crate) fn refuse(&mut self, cx: &mut Context<'_>, id: RequestId) {
        if let Some(waiting) = self.waiting.get(&id) {
            let connection = waiting.connection;
            cx.close(connection);
            self.closed(connection);
        }
    }

    fn measure(&mut self, request: &Waiting, now: Time) {
        let throttle_ms = self.muted.get(&request.connection).map_or(0, |until| now.max(*until).millis_since(now));
        for kind in [RequestType::Api(request.api_key)].into_iter().chain(request.fetch_type) {
            self.metrics.record(kind, request.version, request.started, now, throttle_ms);
        }
    }

    fn done(&mut self, connection: ConnectionId) {
        if let Some(peer) = self.peers.get_mut(&connection) {
            peer.busy = None;
            if !peer.queue.is_empty() && !self.muted.contains_key(&connection) {
                self.ready.push_back(connection);
            }
        }
    }
}
