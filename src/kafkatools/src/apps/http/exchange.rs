//! A single HTTP request and response on a dedicated connection.

use super::message::{Request, Response};
use crate::messages::msg;
use bytes::Bytes;
use ottla_world::{ConnectError, ConnectionId, Context, Input, Time};
use std::fmt;

/// The address of an HTTP service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Address {
    /// The host name.
    pub host: String,
    /// The port.
    pub port: u16,
}

impl Address {
    /// Parses `host:port`.
    pub fn parse(text: &str) -> Option<Address> {
        let (host, port) = text.rsplit_once(':')?;
        let port = port.parse().ok().filter(|port| *port > 0)?;
        (!host.is_empty()).then(|| Address { host: host.to_owned(), port })
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.host, self.port)
    }
}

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
            Failure::UnknownHost => msg!(app_unknown_host),
            Failure::Refused => msg!(app_refused),
            Failure::Closed => msg!(app_closed),
            Failure::TimedOut => msg!(app_timed_out),
            Failure::NoHttp => msg!(app_not_http),
        })
    }
}

/// An in-flight request.
#[derive(Clone, Debug)]
pub struct Exchange {
    connection: ConnectionId,
    frame: Bytes,
    deadline: Time,
}

impl Exchange {
    /// Opens a connection. The request is sent once the connection is established.
    pub fn begin(cx: &mut Context<'_>, to: &Address, request: &Request, timeout_ms: u64) -> Exchange {
        let connection = cx.connect(&to.host, to.port);
        Exchange { connection, frame: request.to_frame(), deadline: cx.now().plus_millis(timeout_ms) }
    }

    /// Handles a process input. Returns the result when the exchange finishes.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> Option<Result<Response, Failure>> {
        let result = match input {
            Input::Connected { connection } if *connection == self.connection => {
                cx.send(self.connection, self.frame.clone());
                return None;
            }
            Input::ConnectFailed { connection, error } if *connection == self.connection => Err(match error {
                ConnectError::Refused => Failure::Refused,
                ConnectError::UnknownHost => Failure::UnknownHost,
            }),
            Input::Frame { connection, frame } if *connection == self.connection => {
                Response::parse(frame).ok_or(Failure::NoHttp)
            }
            Input::Closed { connection } if *connection == self.connection => Err(Failure::Closed),
            _ if cx.now() >= self.deadline => Err(Failure::TimedOut),
            _ => return None,
        };
        cx.close(self.connection);
        Some(result)
    }

    /// The request's deadline.
    pub fn next_wakeup(&self) -> Time {
        self.deadline
    }
}
