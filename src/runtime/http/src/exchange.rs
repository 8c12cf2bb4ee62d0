//! A single HTTP request and response on a dedicated connection.

use crate::{Address, Request, Response, messages::msg};
use bytes::Bytes;
use ottla_world::{ConnectError, ConnectionId, Context, Input, Time};
use std::fmt;

/// The reason that a request got no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// The host name could not be resolved.
    UnknownHost,
    /// The connection was refused.
    Refused,
    /// The server closed the connection without responding.
    Closed,
    /// The request timed out.
    TimedOut,
    /// The response is not valid HTTP.
    NoHttp,
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Failure::UnknownHost => msg!(failure_unknown_host),
            Failure::Refused => msg!(failure_refused),
            Failure::Closed => msg!(failure_closed),
            Failure::TimedOut => msg!(failure_timed_out),
            Failure::NoHttp => msg!(failure_not_http),
        })
    }
}

/// An in-flight request.
#[derive(Clone, Debug)]
pub struct Exchange {
    connection: ConnectionId,
    frame: Bytes,
    is_head: bool,
    is_connected: bool,
    deadline: Time,
}

impl Exchange {
    /// Opens a connection. The request is sent once the connection is established.
    pub fn begin(cx: &mut Context<'_>, to: &Address, request: &Request, timeout_ms: u64) -> Exchange {
        let connection = cx.connect(&to.host, to.port);
        let (is_head, deadline) = (request.method == "HEAD", cx.now().plus_millis(timeout_ms));
        Exchange { connection, frame: request.to_frame(), is_head, is_connected: false, deadline }
    }

    /// Handles a process input. Returns the result when the exchange finishes.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> Option<Result<Response, Failure>> {
        let result = match input {
            Input::Connected { connection } if *connection == self.connection => {
                self.is_connected = true;
                cx.send(self.connection, self.frame.clone());
                return None;
            }
            Input::ConnectFailed { connection, error } if *connection == self.connection => Err(match error {
                ConnectError::Refused => Failure::Refused,
                ConnectError::UnknownHost => Failure::UnknownHost,
            }),
            Input::Frame { connection, frame } if *connection == self.connection => {
                let response = if self.is_head { Response::parse_head(frame) } else { Response::parse(frame) };
                response.ok_or(Failure::NoHttp)
            }
            Input::Closed { connection } if *connection == self.connection => Err(Failure::Closed),
            _ if cx.now() >= self.deadline => Err(Failure::TimedOut),
            _ => return None,
        };
        cx.close(self.connection);
        Some(result)
    }

    /// Abandons the request and closes its connection.
    pub fn cancel(self, cx: &mut Context<'_>) {
        cx.close(self.connection);
    }

    /// Whether the connection was established. It tells a connect timeout from a read timeout.
    pub fn is_connected(&self) -> bool {
        self.is_connected
    }

    /// The request's deadline.
    pub fn next_wakeup(&self) -> Time {
        self.deadline
    }
}
