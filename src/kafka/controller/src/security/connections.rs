//! Runs the TLS and SASL handshakes of a server's connections. The server gets a connection's frames only after they succeed.

use super::{ServerSecurity, SocketLog, log::Peer};
use crate::MetadataImage;
use bytes::Bytes;
use ottla_collections::OrderedMap;
use ottla_security::{
    AuthenticationFailure, ClientChannel, ClientProgress, ClientSecurity, KafkaPrincipal, LoginEvent, ScramCredential,
    ServerChannel, ServerProgress, ServerState,
};
use ottla_wire::{
    messages::{ApiVersionsRequest, ApiVersionsResponse},
    scram::{ScramKeys, ScramMechanism},
    str_bytes,
};
use ottla_world::{ConnectionId, Context, Input, Output, Time};
use std::sync::Arc;

/// The delay before a failed outbound login is reported as a closed connection (`reconnect.backoff.max.ms`).
const LOGIN_BACKOFF_MS: u64 = 1000;

/// A state machine behind [`SecureConnections`]. One that accepts no connections needs only `deliver`.
pub trait SecuredServer {
    /// Handles an input. A connection's frames and `Connected` event arrive only after its handshakes complete.
    fn deliver(&mut self, cx: &mut Context<'_>, input: Input);

    /// The metadata, which has the SCRAM credentials.
    fn image(&self) -> Option<&MetadataImage> {
        None
    }

    /// The response to an ApiVersions request.
    fn api_versions(&self, _version: i16, _request: &ApiVersionsRequest) -> ApiVersionsResponse {
        ApiVersionsResponse::default()
    }

    /// Records the principal of an accepted connection, before its first request.
    fn authenticated(&mut self, _connection: ConnectionId, _principal: KafkaPrincipal) {}
}

/// Classifies outgoing connections by destination port. A port that is not listed belongs to a broker.
#[derive(Clone, Debug, Default)]
pub struct Destinations {
    /// The ID and port of each KRaft controller.
    pub controllers: Vec<(i32, u16)>,
    /// The ports of ZooKeeper, which does not speak Kafka's protocol.
    pub zookeeper_ports: Vec<u16>,
}

#[derive(Clone, Debug)]
enum State {
    /// The handshakes are complete or not required, so frames are delivered.
    Open,
    /// A client is logging in at a port.
    Accepting(Box<ServerChannel>, u16),
    /// An outgoing connection is not established yet.
    Connecting(Peer, ClientSecurity),
    /// This server is logging in to another.
    LoggingIn(Peer, Box<ClientChannel>),
    /// The login has failed and the connection is closed. The server gets [`Input::Closed`] at this time.
    BackingOff(Time),
}

/// The connections of one role of a server that has TLS or SASL. Frames of a connection that is not listed are dropped.
#[derive(Clone, Debug)]
pub struct SecureConnections {
    security: Arc<ServerSecurity>,
    destinations: Destinations,
    log: SocketLog,
    states: OrderedMap<ConnectionId, State>,
    /// A lower bound on the time when the next delayed authentication failure or reconnect backoff is due.
    next_wakeup: Option<Time>,
}

impl SecureConnections {
    /// Creates an empty set of connections for a server's controller role or broker role.
    pub fn new(security: Arc<ServerSecurity>, node_id: i32, is_controller: bool, destinations: Destinations) -> Self {
        let log = SocketLog { version: security.version, node_id, is_controller };
        SecureConnections { security, destinations, log, states: OrderedMap::new(), next_wakeup: None }
    }

    /// The server's configuration.
    pub fn security(&self) -> &Arc<ServerSecurity> {
        &self.security
    }

    /// Whether a connection has completed its handshakes.
    pub fn is_open(&self, connection: ConnectionId) -> bool {
        matches!(self.states.get(&connection), Some(State::Open))
    }

    /// The time at which [`SecureConnections::handle`] must next be called, for example with [`Input::Wake`].
    pub fn next_wakeup(&self) -> Option<Time> {
        self.next_wakeup
    }

    /// Handles handshake traffic, and forwards other inputs to `server`.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: Input, server: &mut dyn SecuredServer) {
        if self.next_wakeup.is_some_and(|at| at <= cx.now()) {
            self.wake(cx, server);
        }
        match input {
            Input::Accepted { connection, port, .. } => {
                let Some(state) = self.accept(connection, port) else { return cx.close(connection) };
                self.states.insert(connection, state);
            }
            Input::Connected { connection } => match self.states.get(&connection) {
                Some(State::Connecting(..)) => return self.start_login(cx, connection),
                Some(State::Open) => {}
                _ => return,
            },
            Input::Frame { connection, ref frame } if !matches!(self.states.get(&connection), Some(State::Open)) => {
                return self.continue_handshake(cx, connection, frame, server);
            }
            Input::Closed { connection } | Input::ConnectFailed { connection, .. } => {
                if let Some(State::LoggingIn(peer, channel)) = self.states.remove(&connection) {
                    channel.closed(cx);
                    return self.fail_login(cx, connection, &peer, None);
                }
            }
            _ => {}
        }
        self.deliver(cx, input, server);
    }

    /// Passes an input to the server, and tracks the connections that it opens and closes.
    fn deliver(&mut self, cx: &mut Context<'_>, input: Input, server: &mut dyn SecuredServer) {
        for output in cx.capture_outputs(|cx| server.deliver(cx, input)) {
            match &output {
                Output::Connect { connection, host, port } => {
                    self.states.insert(*connection, self.connect(host, *port, server.image()));
                }
                Output::Close { connection } => drop(self.states.remove(connection)),
                _ => {}
            }
            cx.emit(output);
        }
    }

    /// The first state of an accepted connection, or `None` if the server has no such listener.
    fn accept(&self, connection: ConnectionId, port: u16) -> Option<State> {
        let ServerSecurity { listeners, controller_listener, .. } = &*self.security;
        // A controller listens on its port in `controller.quorum.voters`, even if `listeners` does not have that port.
        let by_name = || listeners.iter().find(|(name, ..)| self.log.is_controller && name == controller_listener);
        let (.., security) = listeners.iter().find(|(_, other, _)| *other == port).or_else(by_name)?;
        let accepting = |security| State::Accepting(Box::new(ServerChannel::new(security, connection)), port);
        Some(security.as_ref().map_or(State::Open, accepting))
    }

    /// The first state of an outgoing connection.
    fn connect(&self, host: &str, port: u16, image: Option<&MetadataImage>) -> State {
        let controller = self.destinations.controllers.iter().find(|(_, other)| *other == port).map(|(id, _)| *id);
        let security = match controller {
            Some(_) => self.security.to_controllers.as_ref(),
            None => self.security.to_brokers.as_ref().filter(|_| !self.destinations.zookeeper_ports.contains(&port)),
        };
        let Some(security) = security else { return State::Open };
        let broker = || {
            let mut brokers = image?.brokers().iter();
            let found = brokers.find(|(_, broker)| broker.endpoints.iter().any(|endpoint| endpoint.port == port));
            found.map(|(id, _)| *id)
        };
        let node_id = controller.or_else(broker).unwrap_or(-1);
        let peer = Peer { node_id, is_controller: controller.is_some(), host: host.to_owned(), port };
        State::Connecting(peer, security.clone())
    }

    fn start_login(&mut self, cx: &mut Context<'_>, connection: ConnectionId) {
        let Some(State::Connecting(peer, security)) = self.states.remove(&connection) else { return };
        match ClientChannel::start(cx, &security, connection, &peer.host, &self.log.node_id.to_string()) {
            Ok(channel) => drop(self.states.insert(connection, State::LoggingIn(peer, Box::new(channel)))),
            Err(failure) => self.fail_login(cx, connection, &peer, Some(&failure)),
        }
    }

    fn fail_login(
        &mut self,
        cx: &mut Context<'_>,
        connection: ConnectionId,
        peer: &Peer,
        failure: Option<&AuthenticationFailure>,
    ) {
        self.log.login_failed(cx, peer, failure);
        if failure.is_some() {
            cx.close(connection);
        }
        let until = cx.now().plus_millis(LOGIN_BACKOFF_MS);
        self.states.insert(connection, State::BackingOff(until));
        self.wake_at(Some(until));
    }

    fn continue_handshake(
        &mut self,
        cx: &mut Context<'_>,
        connection: ConnectionId,
        frame: &Bytes,
        server: &mut dyn SecuredServer,
    ) {
        match self.states.get_mut(&connection) {
            Some(State::Accepting(channel, port)) => {
                let progress = receive(cx, channel, frame, server, (self.log, *port));
                self.advance(cx, connection, progress, server);
            }
            Some(State::LoggingIn(peer, channel)) => match channel.receive(cx, frame) {
                ClientProgress::Pending => {}
                ClientProgress::Ready => {
                    self.states.insert(connection, State::Open);
                    self.deliver(cx, Input::Connected { connection }, server);
                }
                ClientProgress::Failed(failure) => {
                    let peer = peer.clone();
                    self.fail_login(cx, connection, &peer, Some(&failure));
                }
            },
            _ => {}
        }
    }

    /// Acts on the progress of an accepted connection.
    fn advance(
        &mut self,
        cx: &mut Context<'_>,
        connection: ConnectionId,
        progress: ServerProgress,
        server: &mut dyn SecuredServer,
    ) {
        match progress {
            ServerProgress::Pending => {
                if let Some(State::Accepting(channel, _)) = self.states.get(&connection) {
                    self.wake_at(channel.next_wakeup());
                }
            }
            ServerProgress::Authenticated(principal) => {
                self.states.insert(connection, State::Open);
                server.authenticated(connection, principal);
            }
            ServerProgress::Refused => {
                self.states.remove(&connection);
                cx.close(connection);
                self.deliver(cx, Input::Closed { connection }, server);
            }
        }
    }

    /// Sends the delayed authentication failures and ends the backoffs that are due.
    fn wake(&mut self, cx: &mut Context<'_>, server: &mut dyn SecuredServer) {
        self.next_wakeup = None;
        for connection in self.states.keys().copied().collect::<Vec<_>>() {
            match self.states.get_mut(&connection) {
                Some(State::Accepting(channel, _)) => {
                    let progress = channel.wake(cx);
                    self.advance(cx, connection, progress, server);
                }
                Some(&mut State::BackingOff(until)) if until > cx.now() => self.wake_at(Some(until)),
                Some(State::BackingOff(_)) => {
                    self.states.remove(&connection);
                    self.deliver(cx, Input::Closed { connection }, server);
                }
                _ => {}
            }
        }
    }

    fn wake_at(&mut self, at: Option<Time>) {
        self.next_wakeup = self.next_wakeup.into_iter().chain(at).min();
    }
}

/// Passes a client's frame to its channel, and logs any authentication failure.
fn receive(
    cx: &mut Context<'_>,
    channel: &mut ServerChannel,
    frame: &Bytes,
    server: &dyn SecuredServer,
    (log, port): (SocketLog, u16),
) -> ServerProgress {
    let api_versions = |version| {
        // The channel has validated the client's own request.
        let request = ApiVersionsRequest::default().with_client_software_name(str_bytes("client"));
        server.api_versions(version, &request.with_client_software_version(str_bytes("1")))
    };
    let scram_credential = |user: &str, mechanism: ScramMechanism| {
        let stored = server.image()?.credentials().get(&(user.to_owned(), mechanism.code()))?;
        let keys = ScramKeys { stored: stored.stored_key.clone(), server: stored.server_key.clone() };
        Some(ScramCredential { salt: stored.salt.clone(), keys, iterations: stored.iterations })
    };
    let state = ServerState { api_versions: &api_versions, scram_credential: &scram_credential };
    let mut progress = ServerProgress::Pending;
    for output in cx.capture_outputs(|cx| progress = channel.receive(cx, frame, state)) {
        if let Output::Note { note } = &output
            && let Some(LoginEvent { refusal: Some(refusal), .. }) = note.fact()
        {
            log.refused(cx, port, refusal);
        }
        cx.emit(output);
    }
    progress
}
