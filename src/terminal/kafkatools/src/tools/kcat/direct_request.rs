//! A single request on a dedicated connection, for the lookups of non-Java clients.

use bytes::Bytes;
use ottla_client::DisconnectCause;
use ottla_security::{ClientChannel, ClientProgress, ClientSecurity, ClientStage, tls_record_size};
use ottla_wire::{encode_message, messages::ApiVersionsRequest};
use ottla_world::{ConnectError, ConnectionId, Context, Input, Time};

/// A request that can be sent to one server after another.
#[derive(Clone, Debug)]
pub struct DirectRequest {
    frame: Bytes,
    client_id: String,
    security: Option<ClientSecurity>,
    /// Whether ApiVersions comes first. A plaintext connection skips it until a server has closed one without responding.
    asks_versions: bool,
    attempt: Option<Attempt>,
}

#[derive(Clone, Debug)]
struct Attempt {
    connection: ConnectionId,
    host: String,
    port: u16,
    channel: Option<Box<ClientChannel>>,
    awaits_versions: bool,
    last_sent: Time,
}

/// How an attempt ended. Its connection is closed.
#[derive(Clone, Debug)]
pub enum AttemptEnd {
    /// The server responded.
    Response(Bytes),
    /// The connection could not be established.
    Unreachable(ConnectError),
    /// The connection ended before the response.
    Refused(Refused),
}

/// A connection that ended before its first response.
#[derive(Clone, Debug)]
pub struct Refused {
    /// How it ended.
    pub cause: DisconnectCause,
    /// The step of the TLS or SASL handshake, if it ended in one.
    pub stage: Option<ClientStage>,
    /// The time since the client's last frame.
    pub elapsed_ms: u64,
}

impl DirectRequest {
    /// Prepares the encoded request `frame`.
    pub fn new(frame: Bytes, client_id: &str, security: Option<ClientSecurity>) -> DirectRequest {
        DirectRequest { frame, client_id: client_id.to_owned(), security, asks_versions: false, attempt: None }
    }

    /// Starts an attempt, in place of the current one.
    pub fn connect(&mut self, cx: &mut Context<'_>, host: &str, port: u16) {
        self.close(cx);
        let (connection, host) = (cx.connect(host, port), host.to_owned());
        self.attempt =
            Some(Attempt { connection, host, port, channel: None, awaits_versions: false, last_sent: cx.now() });
    }

    /// Abandons the current attempt.
    pub fn close(&mut self, cx: &mut Context<'_>) {
        if let Some(attempt) = self.attempt.take() {
            cx.close(attempt.connection);
        }
    }

    /// The connection of the current attempt.
    pub fn connection(&self) -> Option<ConnectionId> {
        self.attempt.as_ref().map(|attempt| attempt.connection)
    }

    /// Handles a process input.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> Option<AttemptEnd> {
        let attempt = self.attempt.as_mut()?;
        let cause = match input {
            Input::Connected { connection } if *connection == attempt.connection => self.on_connected(cx)?,
            Input::ConnectFailed { connection, error } if *connection == attempt.connection => {
                self.attempt = None;
                return Some(AttemptEnd::Unreachable(*error));
            }
            Input::Frame { connection, frame } if *connection == attempt.connection => {
                match attempt.channel.as_mut().map(|channel| channel.receive(cx, frame)) {
                    Some(ClientProgress::Failed(failure)) => DisconnectCause::Login(failure),
                    Some(ClientProgress::Pending) => {
                        attempt.last_sent = cx.now();
                        return None;
                    }
                    None if tls_record_size(frame).is_some() => DisconnectCause::ClosedAtApiVersions,
                    None if !attempt.awaits_versions => {
                        self.close(cx);
                        return Some(AttemptEnd::Response(frame.clone()));
                    }
                    Some(ClientProgress::Ready) | None => {
                        (attempt.channel, attempt.awaits_versions, attempt.last_sent) = (None, false, cx.now());
                        cx.send(attempt.connection, self.frame.clone());
                        return None;
                    }
                }
            }
            Input::Closed { connection } if *connection == attempt.connection => return self.on_closed(cx),
            _ => return None,
        };
        let end = self.attempt.as_ref()?.refused(cx, cause);
        self.close(cx);
        Some(end)
    }

    fn on_connected(&mut self, cx: &mut Context<'_>) -> Option<DisconnectCause> {
        let attempt = self.attempt.as_mut()?;
        attempt.last_sent = cx.now();
        if let Some(security) = &self.security {
            match ClientChannel::start(cx, security, attempt.connection, &attempt.host, &self.client_id) {
                Ok(channel) => attempt.channel = Some(Box::new(channel)),
                Err(failure) => return Some(DisconnectCause::Login(failure)),
            }
        } else if self.asks_versions {
            attempt.awaits_versions = true;
            let frame = encode_message(0, 0, Some(&self.client_id), &ApiVersionsRequest::default());
            cx.send(attempt.connection, frame.unwrap_or_default());
        } else {
            cx.send(attempt.connection, self.frame.clone());
        }
        None
    }

    fn on_closed(&mut self, cx: &mut Context<'_>) -> Option<AttemptEnd> {
        let attempt = self.attempt.take()?;
        let cause = match &attempt.channel {
            Some(channel) => {
                channel.closed(cx);
                DisconnectCause::ClosedDuringLogin
            }
            None if attempt.awaits_versions => DisconnectCause::ClosedAtApiVersions,
            None if self.asks_versions || self.security.is_some() => DisconnectCause::ClosedBeforeFirstResponse,
            // Only ApiVersions tells a listener that requires SASL from a server that is not Kafka.
            None => {
                self.asks_versions = true;
                self.connect(cx, &attempt.host, attempt.port);
                return None;
            }
        };
        Some(attempt.refused(cx, cause))
    }
}

impl Attempt {
    fn refused(&self, cx: &Context<'_>, cause: DisconnectCause) -> AttemptEnd {
        let stage = self.channel.as_ref().map(|channel| channel.stage());
        AttemptEnd::Refused(Refused { cause, stage, elapsed_ms: cx.now().millis_since(self.last_sent) })
    }
}
