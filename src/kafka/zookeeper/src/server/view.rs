//! Read-only snapshots of a server's state for the diagram.

use super::running::Running;
use ottla_world::{HostId, Time};

/// A server's role in the ensemble.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerRole {
    /// Standalone mode.
    Alone,
    /// Taking part in a leader election.
    Looking,
    /// A follower.
    Following,
    /// The leader.
    Leading,
}

impl ServerRole {
    /// The mode that the `srvr` command prints.
    pub const fn mode(self) -> &'static str {
        match self {
            ServerRole::Alone => "standalone",
            ServerRole::Looking => "looking",
            ServerRole::Following => "follower",
            ServerRole::Leading => "leader",
        }
    }
}

/// A session that is connected to a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SessionView {
    /// The session ID.
    pub id: i64,
    /// The client's host.
    pub client: HostId,
    /// The session timeout in milliseconds.
    pub timeout_ms: i32,
}

/// A snapshot of a server's state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerView {
    /// The server ID.
    pub id: u32,
    /// The server's role.
    pub role: ServerRole,
    /// The zxid of the server's data tree.
    pub zxid: i64,
    /// The number of znodes.
    pub nodes: usize,
    /// The sessions of the clients that are connected to this server.
    pub sessions: Vec<SessionView>,
    /// All sessions, each with the milliseconds until it expires if this server tracks expiry.
    pub known_sessions: Vec<(i64, Option<u64>)>,
}

pub(super) fn view(running: &Running, now: Time) -> ServerView {
    let expiry_times = running.role.expiry_times();
    let left = |id: i64| expiry_times.iter().find(|(other, _)| *other == id).map(|(_, at)| at.millis_since(now));
    let clients = running.clients.values().filter(|client| client.session != 0);
    ServerView {
        id: running.config.id,
        role: running.role.name(),
        zxid: running.tree.zxid(),
        nodes: running.tree.nodes().len(),
        sessions: clients
            .map(|client| SessionView { id: client.session, client: client.host, timeout_ms: client.timeout_ms })
            .collect(),
        known_sessions: running.tree.sessions().keys().map(|id| (*id, left(*id))).collect(),
    }
}
