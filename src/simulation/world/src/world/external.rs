//! Connections from real clients to ports in the simulated world.
//!
//! The network treats external clients as one extra process, driven by the program that runs the world. Links, faults and
//! ordering apply to it as to any other.

use super::{World, network::Segment};
use crate::{ConnectionId, HostId, Input, Pid};
use bytes::Bytes;
use ottla_collections::OrderedMap;

/// The pseudo-PID that owns the client end of external connections. No process has this ID.
const EXTERNAL_PID: Pid = Pid(0);

impl Pid {
    /// Whether this is the pseudo-PID of the external clients.
    pub fn is_outside(self) -> bool {
        self == EXTERNAL_PID
    }
}

/// The state of all external connections.
#[derive(Clone, Debug, Default)]
pub(super) struct ExternalClients {
    /// Inputs waiting for [`World::take_outside`], in order.
    inputs: Vec<Input>,
    /// The number of inbound frames that no process has read yet, per connection.
    unread: OrderedMap<ConnectionId, u32>,
}

impl ExternalClients {
    /// Queues an input if it is addressed to `EXTERNAL_PID`. Any other PID belongs to a process that has exited, so its input
    /// is dropped.
    pub(super) fn receive(&mut self, pid: Pid, input: Input) {
        if pid != EXTERNAL_PID {
            return;
        }
        if let Input::Closed { connection } | Input::ConnectFailed { connection, .. } = &input {
            self.unread.remove(connection);
        }
        self.inputs.push(input);
    }

    /// Decrements the unread count when a process handles a frame from an external client.
    pub(super) fn mark_read(&mut self, input: &Input) {
        if let Input::Frame { connection, .. } = input
            && let Some(unread) = self.unread.get_mut(connection)
        {
            *unread = unread.saturating_sub(1);
        }
    }
}

impl World {
    /// Opens an external connection to a port, as if from host `from`. [`World::take_outside`] reports the result. Frames may
    /// be sent immediately.
    pub fn connect_outside(&mut self, from: HostId, port: u16) -> ConnectionId {
        let connection = self.ids.connection();
        self.external_clients.unread.insert(connection, 0);
        self.open(EXTERNAL_PID, from, connection, self.route_to_docker_host(from, port));
        connection
    }

    /// Sends a frame on an external connection. Does nothing if it is closed.
    pub fn send_outside(&mut self, connection: ConnectionId, frame: Bytes) {
        if let Some(unread) = self.external_clients.unread.get_mut(&connection) {
            *unread += 1;
            self.send(EXTERNAL_PID, connection, Segment::Frame(frame));
        }
    }

    /// Closes an external connection after the frames already sent.
    pub fn close_outside(&mut self, connection: ConnectionId) {
        if self.external_clients.unread.remove(&connection).is_some() {
            self.close(EXTERNAL_PID, connection);
        }
    }

    /// Takes the pending inputs for external clients: `Connected`, `ConnectFailed`, `Frame` and `Closed`.
    pub fn take_outside(&mut self) -> Vec<Input> {
        std::mem::take(&mut self.external_clients.inputs)
    }

    /// The number of inbound frames that are in flight or queued for a stopped process. The caller can stop reading its socket
    /// while this is high, like a full TCP receive window.
    pub fn unread_outside(&self, connection: ConnectionId) -> u32 {
        self.external_clients.unread.get(&connection).copied().unwrap_or(0)
    }

    /// Whether either end of a connection is still open.
    pub fn has_connection(&self, connection: ConnectionId) -> bool {
        self.connections.contains_key(&connection)
    }

    /// Whether any process listens on a port.
    pub fn is_listening(&self, port: u16) -> bool {
        self.listeners.keys().any(|(other, _)| *other == port)
    }
}
