//! Requests to other brokers, beside the fetches of followers (`InterBrokerSendThread`). Serves transactions (markers for the leaders of
//! partitions, questions to the coordinator) and share groups (states of their partitions, ends of logs). Each has its own connections.
//!
//! Invariant: each request is answered once: by the broker asked, or with nothing when its connection is lost or its time is over.

use crate::connections::RequestId;
use bytes::Bytes;
use ottla_controller::MetadataImage;
use ottla_wire::{RequestKind, ResponseKind};
use ottla_world::{ConnectionId, Context, Input, Time};
use std::collections::{BTreeMap, VecDeque};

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
    in_flight: BTreeMap<i32, Call<E>>,
    next_correlation_id: i32,
}

/// An answer, or `None` if there is none.
type Answer<E> = (E, Option<ResponseKind>);

/// The other brokers; `E` says what an answer is for.
#[derive(Clone, Debug)]
pub(crate) struct Peers<E> {
    me: i32,
    client_id: String,
    timeout_ms: u64,
    peers: BTreeMap<i32, Peer<E>>,
    /// What this broker asks itself.
    own: VecDeque<(E, i16, RequestKind)>,
    asked_itself: BTreeMap<RequestId, E>,
    answers: VecDeque<Answer<E>>,
}

impl<E> Peers<E> {
    /// No connections yet; `role` ends the client id.
    pub(crate) fn new(me: i32, role: &str, timeout_ms: u64) -> Peers<E> {
        Peers {
            me,
            client_id: format!("broker-{me}-{role}"),
            timeout_ms,
            peers: BTreeMap::new(),
            own: VecDeque::new(),
            asked_itself: BTreeMap::new(),
            answers: VecDeque::new(),
        }
    }

    /// Sends a request to a broker.
    pub(crate) fn call(&mut self, now: Time, broker: i32, purpose: E, version: i16, body: RequestKind) {
        if broker == self.me {
            return self.own.push_back((purpose, version, body));
        }
        let deadline = now.plus_millis(self.timeout_ms);
        self.peers.entry(broker).or_insert_with(Peer::new).queue.push_back(Call { purpose, version, body, deadline });
    }

    /// Whether a request to this broker waits or is under way.
    pub(crate) fn is_busy(&self, broker: i32) -> bool {
        self.peers.get(&broker).is_some_and(|peer| !peer.queue.is_empty() || !peer.in_flight.is_empty())
    }

    /// The next request of this broker to itself.
    pub(crate) fn next_own(&mut self) -> Option<(E, i16, RequestKind)> {
        self.own.pop_front()
    }

    /// A request to itself is worked on under this id.
    pub(crate) fn asked_itself(&mut self, id: RequestId, purpose: E) {
        self.asked_itself.insert(id, purpose);
    }

    /// This broker answered itself.
    pub(crate) fn answered_itself(&mut self, id: RequestId, response: ResponseKind) {
        if let Some(purpose) = self.asked_itself.remove(&id) {
            self.answers.push_back((purpose, Some(response)));
        }
    }

    /// The next answer.
    pub(crate) fn next_answer(&mut self) -> Option<Answer<E>> {
        self.answers.pop_front()
    }

    /// Takes an input; false if it is of none of these connections.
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
            Input::Frame { frame, .. } => self.answers.extend(peer.answer(cx, frame)),
            _ => peer.lost(&mut self.answers),
        }
        true
    }

    /// Connects and sends what waits; gives up what took too long.
    pub(crate) fn poll(&mut self, cx: &mut Context<'_>, image: &MetadataImage, listener: &str) {
        for (broker, peer) in &mut self.peers {
            let late = peer.queue.iter().chain(peer.in_flight.values()).any(|call| call.deadline <= cx.now());
            if let (true, Some(connection)) = (late, peer.connection) {
                cx.close(connection);
            }
            if late {
                peer.lost(&mut self.answers);
            }
            if peer.queue.is_empty() {
                continue;
            }
            if peer.connection.is_none() {
                match image.address(*broker, listener) {
                    Some((host, port)) => peer.connection = Some(cx.connect(host, port)),
                    None => peer.lost(&mut self.answers),
                }
            }
            peer.send(cx, &self.client_id);
        }
    }

    /// When it wants to be polled next.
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
            in_flight: BTreeMap::new(),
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

    fn answer(&mut self, cx: &mut Context<'_>, frame: &Bytes) -> Option<Answer<E>> {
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

    fn lost(&mut self, answers: &mut VecDeque<Answer<E>>) {
        self.connection = None;
        self.open = false;
        let calls = std::mem::take(&mut self.in_flight).into_values().chain(self.queue.drain(..));
        answers.extend(calls.map(|call| (call.purpose, None)));
    }
}
