//! One request on a connection of its own, to the first of several brokers that responds.

use bytes::Bytes;
use ottla_world::{ConnectionId, Context, Input, Time};

/// The pause after a failed connection.
const RETRY_MS: u64 = 250;
/// The time after which the next broker is tried, if there is another.
const ATTEMPT_MS: u64 = 5000;

/// A request in progress.
#[derive(Clone, Debug)]
pub(super) struct Exchange {
    /// The hosts and ports to try; the first is the current one.
    servers: Vec<(String, u16)>,
    request: Bytes,
    connection: Option<ConnectionId>,
    next_attempt: Option<Time>,
    pub(super) response: Option<Bytes>,
}

impl Exchange {
    pub(super) fn start(cx: &mut Context<'_>, servers: Vec<(String, u16)>, request: Bytes) -> Exchange {
        let mut exchange = Exchange { servers, request, connection: None, next_attempt: None, response: None };
        exchange.connect(cx);
        exchange
    }

    fn connect(&mut self, cx: &mut Context<'_>) {
        self.close(cx);
        self.connection = self.servers.first().map(|(host, port)| cx.connect(host, *port));
        self.next_attempt = (self.servers.len() > 1).then(|| cx.now().plus_millis(ATTEMPT_MS));
    }

    pub(super) fn close(&mut self, cx: &mut Context<'_>) {
        if let Some(connection) = self.connection.take() {
            cx.close(connection);
        }
    }

    pub(super) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        match input {
            Input::Connected { connection } if self.connection == Some(*connection) => {
                cx.send(*connection, self.request.clone());
            }
            Input::ConnectFailed { connection, .. } | Input::Closed { connection }
                if self.connection == Some(*connection) =>
            {
                (self.connection, self.next_attempt) = (None, Some(cx.now().plus_millis(RETRY_MS)));
            }
            Input::Frame { connection, frame } if self.connection == Some(*connection) => {
                self.response = Some(frame.clone());
            }
            _ if self.next_attempt.is_some_and(|at| at <= cx.now()) => {
                self.servers.rotate_left(1);
                self.connect(cx);
            }
            _ => {}
        }
    }

    pub(super) fn next_wakeup(&self) -> Option<Time> {
        self.next_attempt
    }
}
