//! A client's session (`ClientCnxn`): finds a server, keeps the session alive, asks in order, and watches again what it watched when it comes to
//! another server.
//!
//! Serves brokers and tools, which embed it. Invariant: each request is answered once. What was on its way when a connection went is answered by
//! `ConnectionLoss`, since it may have been done; what was not sent yet waits for the next connection.

mod address;
mod link;
mod timeouts;
mod watches;

pub use address::ConnectString;

use crate::ZkError;
use crate::jute::{Reader, Record, Writer};
use crate::message::{
    AUTH_XID, Answer, ConnectRequest, ConnectResponse, NOTIFICATION_XID, Op, PING_XID, ReplyHeader, Request,
    SET_WATCHES_XID, WatchedEvent, request_frame,
};
use address::Chroot;
use bytes::Bytes;
use link::Link;
use ottla_world::{ConnectionId, Context, Input, Time};
use std::collections::VecDeque;
use timeouts::Timeouts;
use watches::ClientWatches;

/// A request, to know its answer by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RequestId(u64);

/// What happens to a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SessionEvent {
    /// It has a server.
    Connected,
    /// It has lost its server and looks for another. The session goes on until its time is over.
    Disconnected,
    /// Its time is over: its nodes are gone, and all that is asked of it fails. Only another session helps.
    Expired,
    /// It was closed as its client wished.
    Closed,
    /// A request has its answer.
    Answered(RequestId, Result<Answer, ZkError>),
    /// A watch tells.
    Watched(WatchedEvent),
}

/// A request on its way.
#[derive(Clone, Debug)]
struct InFlight {
    xid: i32,
    id: Option<RequestId>,
    request: Request,
}

/// A session of a client.
#[derive(Clone, Debug)]
pub struct Session {
    link: Link,
    times: Timeouts,
    chroot: Chroot,
    id: i64,
    password: Bytes,
    last_zxid: i64,
    end: Option<End>,
    /// Not sent yet.
    waiting: VecDeque<(RequestId, Request)>,
    in_flight: VecDeque<InFlight>,
    next_xid: i32,
    next_id: u64,
    watching: ClientWatches,
    /// Whether what waits fails with an attempt to connect.
    is_impatient: bool,
    /// Who the client said it is, for the next server.
    identities: Vec<Request>,
    /// What was said of that and has no answer yet; it comes out of turn.
    unconfirmed: VecDeque<Option<RequestId>>,
}

/// How a session has ended, or is about to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum End {
    /// It is to be closed once all is answered.
    Closing,
    Closed,
    Expired,
}

impl Session {
    /// A session that looks for one of these servers. It asks to outlive `timeout_ms` of silence.
    pub fn new(servers: Vec<(String, u16)>, timeout_ms: u32) -> Session {
        Session {
            times: Timeouts::new(timeout_ms, servers.len()),
            link: Link::new(servers),
            chroot: Chroot::default(),
            id: 0,
            password: Bytes::from_static(&[0; 16]),
            last_zxid: 0,
            end: None,
            waiting: VecDeque::new(),
            in_flight: VecDeque::new(),
            next_xid: 1,
            next_id: 1,
            watching: ClientWatches::default(),
            is_impatient: false,
            identities: Vec::new(),
            unconfirmed: VecDeque::new(),
        }
    }

    /// The session for what `zookeeper.connect` says: servers, and the node that stands for the root.
    pub fn from_connect_string(connect: ConnectString, timeout_ms: u32) -> Session {
        Session { chroot: Chroot::new(connect.chroot), ..Session::new(connect.servers, timeout_ms) }
    }

    /// The same that does not wait for a server that can't be had: all that was asked fails with the attempt, as ZooKeeper's own client has
    /// it.
    #[must_use]
    pub fn impatient(self) -> Session {
        Session { is_impatient: true, ..self }
    }

    /// Its id; 0 before it has a server.
    pub fn id(&self) -> i64 {
        self.id
    }

    /// How long it outlives silence, as the server has it, in milliseconds.
    pub fn timeout_ms(&self) -> u32 {
        self.times.session_ms as u32
    }

    /// Whether it has a server.
    pub fn is_connected(&self) -> bool {
        self.link.open().is_some()
    }

    /// Whether it has ended.
    pub fn is_over(&self) -> bool {
        matches!(self.end, Some(End::Closed | End::Expired))
    }

    /// Asks. It waits until there is a server; answers come in the order of the requests.
    pub fn send(&mut self, mut request: Request) -> RequestId {
        let id = RequestId(self.next_id);
        self.next_id += 1;
        self.chroot.enter(&mut request);
        self.waiting.push_back((id, request));
        id
    }

    /// Ends the session once all that was asked is answered: its nodes go at once.
    pub fn close(&mut self, cx: &mut Context<'_>) {
        if !self.is_over() {
            self.end = Some(End::Closing);
            self.transmit(cx);
        }
    }

    /// Takes an input; none if it is not for it.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> Option<Vec<SessionEvent>> {
        let mut events = Vec::new();
        match input {
            Input::Connected { connection } if self.link.is(*connection) => self.greet(cx, *connection),
            Input::ConnectFailed { connection, .. } | Input::Closed { connection } if self.link.is(*connection) => {
                self.lose(cx, &mut events);
            }
            Input::Frame { connection, frame } if self.link.is(*connection) => {
                self.times.heard = cx.now();
                if self.read(cx, frame.clone(), &mut events).is_err() {
                    cx.close(*connection);
                    self.lose(cx, &mut events);
                }
            }
            _ => return None,
        }
        Some(events)
    }

    /// Looks for a server, sends what waits, shows that it lives, and gives up on a silent server. To be called after each input.
    pub fn poll(&mut self, cx: &mut Context<'_>) -> Vec<SessionEvent> {
        let mut events = Vec::new();
        let now = cx.now();
        if self.is_over() {
            let error = if self.end == Some(End::Expired) { ZkError::SessionExpired } else { ZkError::ConnectionLoss };
            self.fail_all(error, &mut events);
            return events;
        }
        if self.link.any().is_some() && self.times.silent_until(self.is_connected()) <= now {
            self.link.any().into_iter().for_each(|connection| cx.close(connection));
            self.lose(cx, &mut events);
        }
        if self.link.connect_if_due(cx) {
            self.times.heard = now;
        }
        self.transmit(cx);
        if let Some(connection) = self.link.open().filter(|_| self.times.ping_at() <= now) {
            self.times.sent = now;
            cx.send(connection, request_frame(PING_XID, &Request::Ping));
        }
        events
    }

    /// When time alone changes something.
    pub fn next_wakeup(&self) -> Option<Time> {
        match self.link.any() {
            _ if self.is_over() => (!self.waiting.is_empty()).then_some(Time::ZERO),
            Some(_) if self.is_connected() => Some(self.times.ping_at().min(self.times.silent_until(true))),
            Some(_) => Some(self.times.silent_until(false)),
            None => Some(self.link.due()),
        }
    }

    /// Says which session it is.
    fn greet(&mut self, cx: &mut Context<'_>, connection: ConnectionId) {
        let request = ConnectRequest {
            last_zxid: self.last_zxid,
            timeout_ms: self.times.asked_ms as i32,
            session: self.id,
            password: self.password.clone(),
            read_only: Some(false),
        };
        cx.send(connection, Writer::record(&request));
    }

    /// The connection is gone.
    fn lose(&mut self, cx: &mut Context<'_>, events: &mut Vec<SessionEvent>) {
        let was_open = self.link.lose(cx);
        let on_their_way = std::mem::take(&mut self.in_flight);
        let unconfirmed = std::mem::take(&mut self.unconfirmed).into_iter().flatten();
        events.extend(unconfirmed.map(|id| SessionEvent::Answered(id, Err(ZkError::ConnectionLoss))));
        let is_last = on_their_way.iter().any(|sent| sent.request == Request::CloseSession);
        for id in on_their_way.into_iter().filter_map(|sent| sent.id) {
            events.push(SessionEvent::Answered(id, Err(ZkError::ConnectionLoss)));
        }
        if self.is_impatient {
            self.fail_all(ZkError::ConnectionLoss, events);
        }
        if is_last {
            self.end = Some(End::Closed);
            events.push(SessionEvent::Closed);
        } else if was_open {
            events.push(SessionEvent::Disconnected);
        }
    }

    fn fail_all(&mut self, error: ZkError, events: &mut Vec<SessionEvent>) {
        let waiting = std::mem::take(&mut self.waiting);
        events.extend(waiting.into_iter().map(|(id, _)| SessionEvent::Answered(id, Err(error))));
    }

    /// Reads a frame.
    fn read(
        &mut self,
        cx: &mut Context<'_>,
        frame: Bytes,
        events: &mut Vec<SessionEvent>,
    ) -> Result<(), crate::jute::Malformed> {
        let mut reader = Reader::new(frame);
        if self.link.open().is_none() {
            let response = ConnectResponse::read(&mut reader)?;
            self.handle_greeting(cx, response, events);
            return Ok(());
        }
        let header = ReplyHeader::read(&mut reader)?;
        self.last_zxid = self.last_zxid.max(header.zxid);
        match header.xid {
            PING_XID | SET_WATCHES_XID => {}
            AUTH_XID => {
                let answer = if header.err == 0 { Ok(Answer::Done) } else { Err(ZkError::from_code(header.err)) };
                let id = self.unconfirmed.pop_front().flatten();
                events.extend(id.map(|id| SessionEvent::Answered(id, answer)));
            }
            NOTIFICATION_XID => {
                let mut event = WatchedEvent::read(&mut reader)?;
                self.watching.on_event(&event);
                self.chroot.leave(&mut event.path);
                events.push(SessionEvent::Watched(event));
            }
            xid => {
                let sent = self.in_flight.pop_front_if(|sent| sent.xid == xid).ok_or(crate::jute::Malformed)?;
                let answer = match header.err {
                    0 => Ok(Answer::read(sent.request.op(), &mut reader)?),
                    code => Err(ZkError::from_code(code)),
                };
                self.finish(cx, sent, answer, events);
            }
        }
        Ok(())
    }

    fn finish(
        &mut self,
        cx: &mut Context<'_>,
        sent: InFlight,
        mut answer: Result<Answer, ZkError>,
        events: &mut Vec<SessionEvent>,
    ) {
        self.watching.answered(&sent.request, &answer);
        if sent.request.op() == Op::CloseSession {
            self.link.any().into_iter().for_each(|connection| cx.close(connection));
            self.link.lose(cx);
            self.end = Some(End::Closed);
            events.push(SessionEvent::Closed);
        }
        if let Some(id) = sent.id {
            self.chroot.leave_answer(&mut answer);
            events.push(SessionEvent::Answered(id, answer));
        }
    }

    fn handle_greeting(&mut self, cx: &mut Context<'_>, response: ConnectResponse, events: &mut Vec<SessionEvent>) {
        if response.timeout_ms <= 0 {
            self.link.any().into_iter().for_each(|connection| cx.close(connection));
            self.link.lose(cx);
            self.end = Some(End::Expired);
            events.push(SessionEvent::Expired);
            return self.fail_all(ZkError::SessionExpired, events);
        }
        self.id = response.session;
        self.password = response.password;
        self.times.session_ms = response.timeout_ms as u64;
        let connection = self.link.opened();
        for request in &self.identities {
            cx.send(connection, request_frame(AUTH_XID, request));
            self.unconfirmed.push_back(None);
        }
        if let Some(watched) = self.watching.all(self.last_zxid) {
            cx.send(connection, request_frame(SET_WATCHES_XID, &Request::SetWatches(watched)));
        }
        self.times.sent = cx.now();
        events.push(SessionEvent::Connected);
    }

    /// Sends what waits, if there is a server.
    fn transmit(&mut self, cx: &mut Context<'_>) {
        let Some(connection) = self.link.open() else { return };
        while let Some((id, request)) = self.waiting.pop_front() {
            if let Request::Auth { .. } = &request {
                cx.send(connection, request_frame(AUTH_XID, &request));
                self.identities.push(request);
                self.unconfirmed.push_back(Some(id));
                continue;
            }
            self.transmit_one(cx, connection, Some(id), request);
        }
        let closes = self.in_flight.iter().any(|sent| sent.request == Request::CloseSession);
        if self.end == Some(End::Closing) && !closes {
            self.transmit_one(cx, connection, None, Request::CloseSession);
        }
    }

    fn transmit_one(
        &mut self,
        cx: &mut Context<'_>,
        connection: ConnectionId,
        id: Option<RequestId>,
        request: Request,
    ) {
        let xid = self.next_xid;
        self.next_xid = self.next_xid.checked_add(1).unwrap_or(1);
        self.times.sent = cx.now();
        cx.send(connection, request_frame(xid, &request));
        self.in_flight.push_back(InFlight { xid, id, request });
    }
}
