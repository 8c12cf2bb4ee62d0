//! Inter-broker requests other than replica fetches (`InterBrokerSendThread`): transaction markers and verification, share
//! partition state, and end offsets. Each instance has its own connections.
//!
//! A request completes with its response, or with `None` if it fails, for example after a disconnect or timeout.

use crate::connections::RequestId;
use bytes::Bytes;
use ottla_collections::OrderedMap;
use ottla_controller::MetadataImage;
use ottla_wire::{RequestKind, ResponseKind};
use ottla_world::{ConnectionId, Context, Input, Time};
use std::collections::VecDeque;

#[derive(Clone, Debug)]
struct Call<E> {
    purpose: E,
    version: i16,
    body: RequestKind,
    deadline: Time,
}

/// The connection to one broker.
#[derive(Clone, Debug)]
struct Peer<E> {
    connection: Option<ConnectionId>,
    open: bool,
    queue: VecDeque<Call<E>>,
    in_flight: OrderedMap<i32, Call<E>>,
    next_correlation_id: i32,
}

/// A request's purpose and its response, or `None` if it failed.
type Completion<E> = (E, Option<ResponseKind>);

/// Connections to other brokers. `E` identifies the purpose of a request.
#[derive(Clone, Debug)]
pub(crate) struct Peers<E> {
    me: i32,
    client_id: String,
    timeout_ms: u64,
    peers: OrderedMap<i32, Peer<E>>,
    /// Requests addressed to this broker itself.
    local_queue: VecDeque<(E, i16, RequestKind)>,
    local_started: OrderedMap<RequestId, E>,
    completed: VecDeque<Completion<E>>,
}

impl<E> Peers<E> {
    /// Creates an instance with no connections. `role` is the suffix of its client ID.
    pub(crate) fn new(me: i32, role: &str, timeout_ms: u64) -> Peers<E> {
        Peers {
            me,
            client_id: format!("broker-{me}-{role}"),
            timeout_ms,
            peers: OrderedMap::new(),
            local_queue: VecDeque::new(),
            local_started: OrderedMap::new(),
            completed: VecDeque::new(),
        }
    }

    /// Queues a request for a broker, which may be this one.
    pub(crate) fn call(&mut self, now: Time, broker: i32, purpose: E, version: i16, body: RequestKind) {
        if broker == self.me {
            return self.local_queue.push_back((purpose, version, body));
        }
        let deadline = now.plus_millis(self.timeout_ms);
        self.peers.entry(broker).or_insert_with(Peer::new).queue.push_back(Call { purpose, version, body, deadline });
    }

    /// Whether a request to the given remote broker is queued or in flight.
    pub(crate) fn is_busy(&self, broker: i32) -> bool {
        self.peers.get(&broker).is_some_and(|peer| !peer.queue.is_empty() || !peer.in_flight.is_empty())
    }

    /// Takes the next request that this broker has addressed to itself.
    pub(crate) fn next_local(&mut self) -> Option<(E, i16, RequestKind)> {
        self.local_queue.pop_front()
    }

    /// Records the ID under which a local request is being handled.
    pub(crate) fn local_started(&mut self, id: RequestId, purpose: E) {
        self.local_started.insert(id, purpose);
    }

    /// Completes a local request.
    pub(crate) fn complete_local(&mut self, id: RequestId, response: ResponseKind) {
        if let Some(purpose) = self.local_started.remove(&id) {
            self.completed.push_back((purpose, Some(response)));
        }
    }

    /// Takes the next completed request.
    pub(crate) fn next_response(&mut self) -> Option<Completion<E>> {
        self.completed.pop_front()
    }

    /// Handles an input. Returns false if it is not for one of these connections.
    pub(crate) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        let (Input::Connected { connection }
        | Input::ConnectFailed { connection, .. }
        | Input::Closed { connection }
        | Input::Frame { connection, .. }) = input
        else {
            return false;
        };
        let peer = self.peers.values_mut().find(|peer| peer.connection == Some(*connection));
        let Some(peer) = peer else { return false };
        match input {
            Input::Connected { .. } => peer.open = true,
            Input::Frame { frame, .. } => self.completed.extend(peer.handle_response(cx, frame)),
            _ => peer.fail_all(&mut self.completed),
        }
        true
    }

    /// Opens connections and sends queued requests. If a request has timed out, all requests to that broker fail.
    pub(crate) fn poll(&mut self, cx: &mut Context<'_>, image: &MetadataImage, listener: &str) {
        for (broker, peer) in &mut self.peers {
            let timed_out = peer.queue.iter().chain(peer.in_flight.values()).any(|call| call.deadline <= cx.now());
            if let (true, Some(connection)) = (timed_out, peer.connection) {
                cx.close(connection);
            }
            if timed_out {
                peer.fail_all(&mut self.completed);
            }
            if peer.queue.is_empty() {
                continue;
            }
            if peer.connection.is_none() {
                match image.address(*broker, listener) {
                    Some((host, port)) => peer.connection = Some(cx.connect(host, port)),
                    None => peer.fail_all(&mut self.completed),
                }
            }
            peer.send(cx, &self.client_id);
        }
    }

    /// When `poll` must next be called.
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        let calls = self.peers.values().flat_map(|peer| peer.queue.iter().chain(peer.in_flight.values()));
        calls.map(|call| call.deadline).min()
    }
}

impl<E> Peer<E> {
    fn new() -> Peer<E> {
        Peer {
            connection: None,
            open: false,
            queue: VecDeque::new(),
            in_flight: OrderedMap::new(),
            next_correlation_id: 0,
        }
    }

    fn send(&mut self, cx: &mut Context<'_>, client_id: &str) {
        let (true, Some(connection)) = (self.open, self.connection) else { return };
        while let Some(call) = self.queue.pop_front() {
            let id = self.next_correlation_id;
            self.next_correlation_id = id.wrapping_add(1) & i32::MAX;
            match ottla_wire::encode_request(call.version, id, Some(client_id), &call.body) {
                Ok(frame) => {
                    cx.send(connection, frame);
                    self.in_flight.insert(id, call);
                }
                Err(error) => cx.note(format!("can't ask another broker: {error}")),
            }
        }
    }

    fn handle_response(&mut self, cx: &mut Context<'_>, frame: &Bytes) -> Option<Completion<E>> {
        let call = ottla_wire::peek_correlation_id(frame).and_then(|id| self.in_flight.remove(&id))?;
        let api_key = ottla_wire::request_api_key(&call.body);
        match ottla_wire::decode_response(api_key, call.version, frame) {
            Ok((_, response)) => Some((call.purpose, Some(response))),
            Err(error) => {
                cx.note(format!("bad answer of another broker: {error}"));
                Some((call.purpose, None))
            }
        }
    }

    fn fail_all(&mut self, completed: &mut VecDeque<Completion<E>>) {
        self.connection = None;
        self.open = false;
        let calls = std::mem::take(&mut self.in_flight).into_values().chain(self.queue.drain(..));
        completed.extend(calls.map(|call| (call.purpose, None)));
    }
}
