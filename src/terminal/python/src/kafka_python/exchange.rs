//! One request on a connection of its own, to the first of several brokers that responds.

use bytes::Bytes;
use ottla_kafkatools::librdkafka::{AttemptEnd, DirectRequest};
use ottla_world::{Context, Input, Time};

/// The pause after a failed connection.
const RETRY_MS: u64 = 250;
/// The time after which the next broker is tried, if there is another.
const ATTEMPT_MS: u64 = 5000;

/// A request in progress.
#[derive(Clone, Debug)]
pub(super) struct Exchange {
    /// The hosts and ports to try; the first is the current one.
    servers: Vec<(String, u16)>,
    request: DirectRequest,
    next_attempt: Option<Time>,
    pub(super) response: Option<Bytes>,
    /// The log line for the last connection that a broker ended.
    pub(super) login_error: Option<String>,
}

impl Exchange {
    pub(super) fn start(cx: &mut Context<'_>, servers: Vec<(String, u16)>, request: DirectRequest) -> Exchange {
        let mut exchange = Exchange { servers, request, login_error: None, next_attempt: None, response: None };
        exchange.connect(cx);
        exchange
    }

    fn connect(&mut self, cx: &mut Context<'_>) {
        if let Some((host, port)) = self.servers.first() {
            self.request.connect(cx, host, *port);
        }
        self.next_attempt = (self.servers.len() > 1).then(|| cx.now().plus_millis(ATTEMPT_MS));
    }

    pub(super) fn close(&mut self, cx: &mut Context<'_>) {
        self.request.close(cx);
    }

    pub(super) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        match self.request.handle(cx, input) {
            Some(AttemptEnd::Response(frame)) => self.response = Some(frame),
            Some(end) => {
                if let AttemptEnd::Refused(refused) = end {
                    self.login_error = Some(super::security::describe(&refused));
                }
                self.next_attempt = Some(cx.now().plus_millis(RETRY_MS));
            }
            None if self.next_attempt.is_some_and(|at| at <= cx.now()) => {
                self.servers.rotate_left(1);
                self.connect(cx);
            }
            None => {}
        }
    }

    pub(super) fn next_wakeup(&self) -> Option<Time> {
        self.next_attempt
    }
}
