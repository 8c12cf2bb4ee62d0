//! An HTTP server that a process embeds. The process may respond to a request at any later time.

#[cfg(test)]
mod tests;

use crate::{ParseError, Request, Response};
use bytes::Bytes;
use ottla_world::{ConnectionId, Context, FlushId, Input};
use std::collections::{BTreeMap, VecDeque};

/// The number of requests that may wait for a response on one connection. The server closes a connection that sends more.
const MAX_PIPELINED_REQUESTS: usize = 256;

/// Identifies a request until it has been answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RequestId {
    sequence: u64,
    connection: ConnectionId,
}

/// A request whose response has not been sent.
#[derive(Clone, Debug)]
struct Pending {
    sequence: u64,
    is_head: bool,
    closes_connection: bool,
    response: Option<Bytes>,
    /// The flush that must complete before the response is sent.
    flush: Option<FlushId>,
}

#[derive(Clone, Debug, Default)]
struct Connection {
    pending: VecDeque<Pending>,
    /// The flush that delays the last response passed to `send_after`. Later responses must not overtake it.
    flushing: Option<FlushId>,
    /// No more requests are read, and the connection is closed after the last response.
    is_closing: bool,
}

/// A server on one port. It has no timers.
///
/// Responses on a connection are sent in the order of their requests. The server itself rejects a malformed or oversized
/// request with status 400, 413 or 431 and the body `{"error_code":STATUS,"message":"…"}`, and closes a connection that does
/// not speak HTTP.
#[derive(Clone, Debug)]
pub struct Server {
    port: u16,
    connections: BTreeMap<ConnectionId, Connection>,
    requests: VecDeque<(RequestId, Request)>,
    next_sequence: u64,
}

impl Server {
    /// Starts accepting connections. The world does not check whether the port is in use: the caller does.
    pub fn listen(cx: &mut Context<'_>, port: u16) -> Server {
        cx.listen(port);
        Server::unbound(port)
    }

    /// A server for a port that the process opens itself, with [`Context::bind`].
    pub fn unbound(port: u16) -> Server {
        Server { port, connections: BTreeMap::new(), requests: VecDeque::new(), next_sequence: 0 }
    }

    /// The port that the server listens on.
    pub fn port(&self) -> u16 {
        self.port
    }

    /// Handles a process input. Inputs for other connections are ignored.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        match input {
            Input::Accepted { connection, port, .. } if *port == self.port => {
                self.connections.insert(*connection, Connection::default());
            }
            Input::Frame { connection, frame } => self.receive(cx, *connection, frame),
            Input::Closed { connection } => {
                self.connections.remove(connection);
            }
            Input::Flushed(flush) => self.flush_ended(cx, *flush),
            Input::FlushFailed(flush) => self.flush_failed(*flush),
            _ => {}
        }
    }

    /// The next request. It is returned even if its client has gone, as a real server would have read it.
    pub fn poll_request(&mut self) -> Option<(RequestId, Request)> {
        self.requests.pop_front()
    }

    /// Responds to a request. Does nothing if the client has gone or the request has been answered.
    pub fn respond(&mut self, cx: &mut Context<'_>, id: RequestId, response: Response) {
        self.complete(cx, id, &response, None);
    }

    /// Responds once `flush` completes, and never if it fails. See [`Context::send_after`].
    pub fn respond_after(&mut self, cx: &mut Context<'_>, flush: FlushId, id: RequestId, response: Response) {
        self.complete(cx, id, &response, Some(flush));
    }

    /// Whether a client still waits for the response to this request.
    pub fn is_awaited(&self, id: RequestId) -> bool {
        let mut pending = self.connections.get(&id.connection).into_iter().flat_map(|connection| &connection.pending);
        pending.any(|pending| pending.sequence == id.sequence && pending.response.is_none())
    }

    fn receive(&mut self, cx: &mut Context<'_>, id: ConnectionId, frame: &Bytes) {
        let Some(connection) = self.connections.get_mut(&id).filter(|connection| !connection.is_closing) else {
            return;
        };
        let parsed = Request::try_parse(frame);
        if matches!(parsed, Err(ParseError::NotHttp)) || connection.pending.len() >= MAX_PIPELINED_REQUESTS {
            self.connections.remove(&id);
            return cx.close(id);
        }
        let request_id = RequestId { sequence: self.next_sequence, connection: id };
        self.next_sequence += 1;
        let request = parsed.as_ref().ok();
        connection.is_closing = request.is_none_or(Request::closes_connection);
        connection.pending.push_back(Pending {
            sequence: request_id.sequence,
            is_head: request.is_some_and(|request| request.method == "HEAD"),
            closes_connection: connection.is_closing,
            response: None,
            flush: None,
        });
        match parsed {
            Ok(request) => self.requests.push_back((request_id, request)),
            Err(error) => self.respond(cx, request_id, error.to_response()),
        }
    }

    fn complete(&mut self, cx: &mut Context<'_>, id: RequestId, response: &Response, flush: Option<FlushId>) {
        let Some(connection) = self.connections.get_mut(&id.connection) else { return };
        let is_open = |pending: &&mut Pending| pending.sequence == id.sequence && pending.response.is_none();
        let Some(pending) = connection.pending.iter_mut().find(is_open) else { return };
        let mut response = response.clone();
        if pending.closes_connection && response.header("Connection").is_none() {
            response = response.with_header("Connection", "close");
        }
        pending.response = Some(if pending.is_head { response.head().into() } else { response.to_frame() });
        pending.flush = flush;
        self.send_ready(cx, id.connection);
    }

    fn flush_ended(&mut self, cx: &mut Context<'_>, flush: FlushId) {
        let mut ready = Vec::new();
        for (id, connection) in &mut self.connections {
            for pending in &mut connection.pending {
                pending.flush.take_if(|awaited| *awaited == flush);
            }
            if connection.flushing.take_if(|awaited| *awaited == flush).is_some() {
                ready.push(*id);
            }
        }
        ready.into_iter().for_each(|id| self.send_ready(cx, id));
    }

    /// Stops serving the connections that waited for the flush: a later response would be taken for the lost one.
    fn flush_failed(&mut self, flush: FlushId) {
        self.connections.retain(|_, connection| {
            connection.flushing != Some(flush) && connection.pending.iter().all(|pending| pending.flush != Some(flush))
        });
    }

    fn send_ready(&mut self, cx: &mut Context<'_>, id: ConnectionId) {
        let Some(connection) = self.connections.get_mut(&id) else { return };
        while connection.flushing.is_none()
            && let Some(Pending { response: Some(frame), flush, .. }) =
                connection.pending.pop_front_if(|pending| pending.response.is_some())
        {
            connection.flushing = flush;
            match flush {
                Some(flush) => cx.send_after(flush, id, frame),
                None => cx.send(id, frame),
            }
        }
        if connection.is_closing && connection.pending.is_empty() && connection.flushing.is_none() {
            self.connections.remove(&id);
            cx.close(id);
        }
    }
}
