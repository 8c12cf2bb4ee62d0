//! The lines that Kafka's `Selector` and `NetworkClient` log for failed handshakes.

use crate::CLIENT_ADDRESS;
use ottla_fact::LogLine;
use ottla_security::{AuthenticationFailure, JavaException, Refusal};
use ottla_wire::KafkaVersion;
use ottla_world::Context;
use std::fmt::{Display, Formatter, Result};

const SELECTOR: &str = "org.apache.kafka.common.network.Selector";
const NETWORK_CLIENT: &str = "org.apache.kafka.clients.NetworkClient";

/// A line of `server.log` that a server in a terminal also prints.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SecurityLogLine(pub LogLine);

impl Display for SecurityLogLine {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.0.fmt(f)
    }
}

/// Logs connection errors for a broker or controller. `...` replaces the client's port, which a simulated connection does not
/// have.
#[derive(Clone, Copy, Debug)]
pub struct SocketLog {
    /// The server's version.
    pub version: KafkaVersion,
    /// The server's ID.
    pub node_id: i32,
    /// Whether the role is the KRaft controller's.
    pub is_controller: bool,
}

impl SocketLog {
    /// Logs the start of a TLS handshake on a `PLAINTEXT` listener, which reads it as the size of a request.
    pub fn invalid_receive(self, cx: &mut Context<'_>, port: u16, size: i32, max_bytes: u64) {
        let class = "org.apache.kafka.common.network.InvalidReceiveException";
        self.unexpected_error(cx, port, format!("{class}: Invalid receive (size = {size} larger than {max_bytes})"));
    }

    pub(super) fn refused(self, cx: &mut Context<'_>, port: u16, refusal: &Refusal) {
        if !refusal.is_authentication_error {
            return self.unexpected_error(cx, port, with_causes(&refusal.exceptions));
        }
        let message = refusal.exceptions.first().map_or(String::new(), |exception| one_line(&exception.message));
        let text = format!("{} Failed authentication with {} ({message})", self.prefix(), self.client(port));
        cx.log(SecurityLogLine(LogLine::info(SELECTOR, text)));
    }

    /// Logs this server's failed login to another. `failure` is `None` if the other closed the connection.
    pub(super) fn login_failed(self, cx: &mut Context<'_>, peer: &Peer, failure: Option<&AuthenticationFailure>) {
        let Peer { node_id, is_controller, host, port } = peer;
        let prefix = if *is_controller { format!("[RaftManager id={}] ", self.node_id) } else { String::new() };
        let node = format!("{node_id} ({host}/{CLIENT_ADDRESS}:{port})");
        let line = match failure.map(|failure| (failure.is_fatal(), failure.exceptions())) {
            Some((true, exceptions)) => {
                let message = exceptions.first().map_or("", |exception| &exception.message);
                let text = format!("{prefix}Connection to node {node} failed authentication due to: {message}");
                LogLine::error(NETWORK_CLIENT, text)
            }
            Some((false, exceptions)) => {
                let text = format!("{prefix}Error connecting to node {host}:{port} (id: {node_id} ...)");
                LogLine::warn(NETWORK_CLIENT, text).with_exception(with_causes(&exceptions))
            }
            None => {
                let text = format!("{prefix}Connection to node {node} terminated during authentication. ...");
                LogLine::warn(NETWORK_CLIENT, text)
            }
        };
        cx.log(SecurityLogLine(line));
    }

    fn unexpected_error(self, cx: &mut Context<'_>, port: u16, exception: String) {
        let text = format!("{} Unexpected error from {}; closing connection", self.prefix(), self.client(port));
        cx.log(SecurityLogLine(LogLine::warn(SELECTOR, text).with_exception(exception)));
    }

    fn prefix(self) -> String {
        let broker = if self.version.has_zookeeper() { "ZK_BROKER" } else { "BROKER" };
        let role = if self.is_controller { "CONTROLLER" } else { broker };
        format!("[SocketServer listenerType={role}, nodeId={}]", self.node_id)
    }

    fn client(self, port: u16) -> String {
        match self.version {
            KafkaVersion::V2_8 => format!("/{CLIENT_ADDRESS}"),
            _ => format!("/{CLIENT_ADDRESS} (channelId={CLIENT_ADDRESS}:{port}-{CLIENT_ADDRESS}:...)"),
        }
    }
}

/// A server that this one connects to.
#[derive(Clone, Debug)]
pub(super) struct Peer {
    pub(super) node_id: i32,
    pub(super) is_controller: bool,
    pub(super) host: String,
    pub(super) port: u16,
}

fn with_causes(exceptions: &[JavaException]) -> String {
    exceptions.iter().map(|exception| one_line(&exception.to_string())).collect::<Vec<_>>().join("\nCaused by: ")
}

/// Replaces control characters, so that client-supplied text cannot add lines to the log.
fn one_line(message: &str) -> String {
    message.replace(char::is_control, " ")
}
