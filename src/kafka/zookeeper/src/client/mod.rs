//! The client session that brokers and tools embed (`ClientCnxn`). It connects to a server, sends pings, keeps requests in
//! order and restores its watches after reconnecting.
//!
//! When a connection drops, in-flight requests fail with `ConnectionLoss` and are not retried, because they may have been
//! applied. Unsent requests wait for the next connection, unless the session was built with [`Session::with_fail_fast`].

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

/// An ID that matches a response to its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RequestId(u64);

/// An event that a session reports to its owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SessionEvent {
    /// The session connected to a server.
    Connected,
    /// The connection was lost and the client is reconnecting. The session stays valid until it times out.
    Disconnected,
    /// The session expired. Its ephemeral znodes are deleted and all requests fail, so the client needs a new session.
    Expired,
    /// The client closed the session.
    Closed,
    /// A request completed.
    Answered(RequestId, Result<Answer, ZkError>),
    /// A watch fired.
    Watched(WatchedEvent),
}

/// A request that awaits its response.
#[derive(Clone, Debug)]
struct InFlight {
    xid: i32,
    id: Option<RequestId>,
    request: Request,
}

/// A client session.
#[derive(Clone, Debug)]
pub struct Session {
    link: Link,
    timers: Timeouts,
    chroot: Chroot,
    id: i64,
    password: Bytes,
    last_zxid: i64,
    close_state: Option<CloseState>,
    /// Requests that have not been sent yet.
    outgoing: VecDeque<(RequestId, Request)>,
    in_flight: VecDeque<InFlight>,
    next_xid: i32,
    next_id: u64,
    watch_manager: ClientWatches,
    /// Whether queued requests fail when a connection or connection attempt fails.
    fails_fast: bool,
    /// Auth requests to replay after reconnecting.
    auth_requests: Vec<Request>,
    /// Auth requests that await a response. These responses bypass the request order.
    pending_auth: VecDeque<Option<RequestId>>,
}

/// The state of a session that is closing or has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CloseState {
    /// The session closes after its pending requests.
    Closing,
    Closed,
    Expired,
}

impl Session {
    /// Creates a session that connects to one of `servers` and requests a session timeout of `timeout_ms`.
    pub fn new(servers: Vec<(String, u16)>, timeout_ms: u32) -> Session {
        Session {
            timers: Timeouts::new(timeout_ms, servers.len()),
            link: Link::new(servers),
            chroot: Chroot::default(),
            id: 0,
            password: Bytes::from_static(&[0; 16]),
            last_zxid: 0,
            close_state: None,
            outgoing: VecDeque::new(),
            in_flight: VecDeque::new(),
            next_xid: 1,
            next_id: 1,
            watch_manager: ClientWatches::default(),
            fails_fast: false,
            auth_requests: Vec::new(),
            pending_auth: VecDeque::new(),
        }
    }

    /// Creates a session from a `zookeeper.connect` value, including its chroot.
    pub fn from_connect_string(connect: ConnectString, timeout_ms: u32) -> Session {
        Session { chroot: Chroot::new(connect.chroot), ..Session::new(connect.servers, timeout_ms) }
    }

    /// Makes queued requests fail when a connection or connection attempt fails, as in ZooKeeper's Java client.
    #[must_use]
    pub fn with_fail_fast(self) -> Session {
        Session { fails_fast: true, ..self }
    }

    /// The session ID, or 0 before the first connection.
    pub fn id(&self) -> i64 {
        self.id
    }

    /// The negotiated session timeout in milliseconds, or the requested timeout before the first handshake.
    pub fn timeout_ms(&self) -> u32 {
        self.timers.session_ms as u32
    }

    /// Whether the session is connected to a server.
    pub fn is_connected(&self) -> bool {
        self.link.open().is_some()
    }

    /// Whether the session is closed or expired.
    pub fn is_over(&self) -> bool {
        matches!(self.close_state, Some(CloseState::Closed | CloseState::Expired))
    }

    /// Queues a request to be sent once connected. Responses arrive in request order, except for Auth responses.
    pub fn send(&mut self, mut request: Request) -> RequestId {
        let id = RequestId(self.next_id);
        self.next_id += 1;
        self.chroot.prepend(&mut request);
        self.outgoing.push_back((id, request));
        id
    }

    /// Closes the session after its pending requests. The server then deletes its ephemeral znodes immediately.
    pub fn close(&mut self, cx: &mut Context<'_>) {
        if !self.is_over() {
            self.close_state = Some(CloseState::Closing);
            self.transmit(cx);
        }
    }

    /// Handles an input. Returns `None` if it does not belong to this session.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> Option<Vec<SessionEvent>> {
        let mut events = Vec::new();
        match input {
            Input::Connected { connection } if self.link.owns(*connection) => {
                self.send_connect_request(cx, *connection)
            }
            Input::ConnectFailed { connection, .. } | Input::Closed { connection } if self.link.owns(*connection) => {
                self.handle_disconnect(cx, &mut events);
            }
            Input::Frame { connection, frame } if self.link.owns(*connection) => {
                self.timers.last_received = cx.now();
                if self.handle_frame(cx, frame.clone(), &mut events).is_err() {
                    cx.close(*connection);
                    self.handle_disconnect(cx, &mut events);
                }
            }
            _ => return None,
        }
        Some(events)
    }

    /// Connects, sends queued requests and pings, and detects read timeouts. Call this after every input.
    pub fn poll(&mut self, cx: &mut Context<'_>) -> Vec<SessionEvent> {
        let mut events = Vec::new();
        let now = cx.now();
        if self.is_over() {
            let error = if self.close_state == Some(CloseState::Expired) {
                ZkError::SessionExpired
            } else {
                ZkError::ConnectionLoss
            };
            self.fail_all(error, &mut events);
            return events;
        }
        if self.link.connection_id().is_some() && self.timers.read_deadline(self.is_connected()) <= now {
            self.link.connection_id().into_iter().for_each(|connection| cx.close(connection));
            self.handle_disconnect(cx, &mut events);
        }
        if self.link.connect_if_due(cx) {
            self.timers.last_received = now;
        }
        self.transmit(cx);
        if let Some(connection) = self.link.open().filter(|_| self.timers.ping_at() <= now) {
            self.timers.last_sent = now;
            cx.send(connection, request_frame(PING_XID, &Request::Ping));
        }
        events
    }

    /// The time at which `poll` must run next.
    pub fn next_wakeup(&self) -> Option<Time> {
        match self.link.connection_id() {
            _ if self.is_over() => (!self.outgoing.is_empty()).then_some(Time::ZERO),
            Some(_) if self.is_connected() => Some(self.timers.ping_at().min(self.timers.read_deadline(true))),
            Some(_) => Some(self.timers.read_deadline(false)),
            None => Some(self.link.retry_at()),
        }
    }

    /// Starts the session handshake.
    fn send_connect_request(&mut self, cx: &mut Context<'_>, connection: ConnectionId) {
        let request = ConnectRequest {
            last_zxid: self.last_zxid,
            timeout_ms: self.timers.requested_ms as i32,
            session: self.id,
            password: self.password.clone(),
            read_only: Some(false),
        };
        cx.send(connection, Writer::record(&request));
    }

    /// Fails the in-flight requests and schedules a reconnect. If CloseSession was in flight, the session is closed instead.
    fn handle_disconnect(&mut self, cx: &mut Context<'_>, events: &mut Vec<SessionEvent>) {
        let was_open = self.link.handle_disconnect(cx);
        let lost = std::mem::take(&mut self.in_flight);
        let pending_auth = std::mem::take(&mut self.pending_auth).into_iter().flatten();
        events.extend(pending_auth.map(|id| SessionEvent::Answered(id, Err(ZkError::ConnectionLoss))));
        let was_closing = lost.iter().any(|sent| sent.request == Request::CloseSession);
        for id in lost.into_iter().filter_map(|sent| sent.id) {
            events.push(SessionEvent::Answered(id, Err(ZkError::ConnectionLoss)));
        }
        if self.fails_fast {
            self.fail_all(ZkError::ConnectionLoss, events);
        }
        if was_closing {
            self.close_state = Some(CloseState::Closed);
            events.push(SessionEvent::Closed);
        } else if was_open {
            events.push(SessionEvent::Disconnected);
        }
    }

    fn fail_all(&mut self, error: ZkError, events: &mut Vec<SessionEvent>) {
        let outgoing = std::mem::take(&mut self.outgoing);
        events.extend(outgoing.into_iter().map(|(id, _)| SessionEvent::Answered(id, Err(error))));
    }

    /// Handles a frame from the server.
    fn handle_frame(
        &mut self,
        cx: &mut Context<'_>,
        frame: Bytes,
        events: &mut Vec<SessionEvent>,
    ) -> Result<(), crate::jute::Malformed> {
        let mut reader = Reader::new(frame);
        if self.link.open().is_none() {
            let response = ConnectResponse::read(&mut reader)?;
            self.handle_connect_response(cx, response, events);
            return Ok(());
        }
        let header = ReplyHeader::read(&mut reader)?;
        self.last_zxid = self.last_zxid.max(header.zxid);
        match header.xid {
            PING_XID | SET_WATCHES_XID => {}
            AUTH_XID => {
                let result = if header.err == 0 { Ok(Answer::Done) } else { Err(ZkError::from_code(header.err)) };
                let id = self.pending_auth.pop_front().flatten();
                events.extend(id.map(|id| SessionEvent::Answered(id, result)));
            }
            NOTIFICATION_XID => {
                let mut event = WatchedEvent::read(&mut reader)?;
                self.watch_manager.on_event(&event);
                self.chroot.strip(&mut event.path);
                events.push(SessionEvent::Watched(event));
            }
            xid => {
                let sent = self.in_flight.pop_front_if(|sent| sent.xid == xid).ok_or(crate::jute::Malformed)?;
                let result = match header.err {
                    0 => Ok(Answer::read(sent.request.op(), &mut reader)?),
                    code => Err(ZkError::from_code(code)),
                };
                self.complete_request(cx, sent, result, events);
            }
        }
        Ok(())
    }

    fn complete_request(
        &mut self,
        cx: &mut Context<'_>,
        sent: InFlight,
        mut result: Result<Answer, ZkError>,
        events: &mut Vec<SessionEvent>,
    ) {
        self.watch_manager.on_response(&sent.request, &result);
        if sent.request.op() == Op::CloseSession {
            self.link.connection_id().into_iter().for_each(|connection| cx.close(connection));
            self.link.handle_disconnect(cx);
            self.close_state = Some(CloseState::Closed);
            events.push(SessionEvent::Closed);
        }
        if let Some(id) = sent.id {
            self.chroot.strip_response(&mut result);
            events.push(SessionEvent::Answered(id, result));
        }
    }

    fn handle_connect_response(
        &mut self,
        cx: &mut Context<'_>,
        response: ConnectResponse,
        events: &mut Vec<SessionEvent>,
    ) {
        if response.timeout_ms <= 0 {
            self.link.connection_id().into_iter().for_each(|connection| cx.close(connection));
            self.link.handle_disconnect(cx);
            self.close_state = Some(CloseState::Expired);
            events.push(SessionEvent::Expired);
            return self.fail_all(ZkError::SessionExpired, events);
        }
        self.id = response.session;
        self.password = response.password;
        self.timers.session_ms = response.timeout_ms as u64;
        let connection = self.link.mark_open();
        for request in &self.auth_requests {
            cx.send(connection, request_frame(AUTH_XID, request));
            self.pending_auth.push_back(None);
        }
        if let Some(watched) = self.watch_manager.to_set_watches(self.last_zxid) {
            cx.send(connection, request_frame(SET_WATCHES_XID, &Request::SetWatches(watched)));
        }
        self.timers.last_sent = cx.now();
        events.push(SessionEvent::Connected);
    }

    /// Sends the queued requests, if connected.
    fn transmit(&mut self, cx: &mut Context<'_>) {
        let Some(connection) = self.link.open() else { return };
        while let Some((id, request)) = self.outgoing.pop_front() {
            if let Request::Auth { .. } = &request {
                cx.send(connection, request_frame(AUTH_XID, &request));
                self.auth_requests.push(request);
                self.pending_auth.push_back(Some(id));
                continue;
            }
            self.transmit_one(cx, connection, Some(id), request);
        }
        let close_sent = self.in_flight.iter().any(|sent| sent.request == Request::CloseSession);
        if self.close_state == Some(CloseState::Closing) && !close_sent {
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
        self.timers.last_sent = cx.now();
        cx.send(connection, request_frame(xid, &request));
        self.in_flight.push_back(InFlight { xid, id, request });
    }
}
