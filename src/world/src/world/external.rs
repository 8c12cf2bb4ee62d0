//! Connections that programs outside the world have to ports inside. Serves hosts that carry them over real networks;
//! invariant: the outside is one more process as far as the network is concerned, only that its host speaks for it, so links,
//! faults and order are the same for it.

use super::{World, network::Segment};
use crate::{ConnectionId, HostId, Input, Pid};
use bytes::Bytes;
use std::collections::BTreeMap;

/// Whose the outer ends of these connections are. No process has this id.
const OUTSIDE: Pid = Pid(0);

/// What waits at the door.
#[derive(Clone, Debug, Default)]
pub(super) struct ExternalConnection {
    /// For the host, in order.
    inputs: Vec<Input>,
    /// Frames sent inside that no process has read yet, by connection.
    unread: BTreeMap<ConnectionId, u32>,
}

impl ExternalConnection {
    /// Keeps an input for the host, if it is for the outside; inputs of the dead are for nobody.
    pub(super) fn receive(&mut self, pid: Pid, input: Input) {
        if pid != OUTSIDE {
            return;
        }
        if let Input::Closed { connection } | Input::ConnectFailed { connection, .. } = &input {
            self.unread.remove(connection);
        }
        self.inputs.push(input);
    }

    /// A process takes an input: if it is a frame from outside, there is room for another.
    pub(super) fn was_read(&mut self, input: &Input) {
        if let Input::Frame { connection, .. } = input
            && let Some(unread) = self.unread.get_mut(connection)
        {
            *unread = unread.saturating_sub(1);
        }
    }
}

impl World {
    /// Opens a connection from outside to a port, as a program on the host `from` would. What becomes of it is told by
    /// [`World::take_outside`]; frames may be sent at once.
    pub fn connect_outside(&mut self, from: HostId, port: u16) -> ConnectionId {
        let connection = self.ids.connection();
        self.outside.unread.insert(connection, 0);
        self.open(OUTSIDE, from, connection, self.route_to_machine(from, port), port);
        connection
    }

    /// Sends a frame on a connection from outside; nothing happens if it is closed.
    pub fn send_outside(&mut self, connection: ConnectionId, frame: Bytes) {
        if let Some(unread) = self.outside.unread.get_mut(&connection) {
            *unread += 1;
            self.send(OUTSIDE, connection, Segment::Frame(frame));
        }
    }

    /// Closes a connection from outside, after what was sent on it.
    pub fn close_outside(&mut self, connection: ConnectionId) {
        if self.outside.unread.remove(&connection).is_some() {
            self.close(OUTSIDE, connection);
        }
    }

    /// What reached the outside since the last call: `Connected`, `ConnectFailed`, `Frame` and `Closed`, as for a process.
    pub fn take_outside(&mut self) -> Vec<Input> {
        std::mem::take(&mut self.outside.inputs)
    }

    /// How many frames from outside are on their way or wait for a process that is stopped. A host that stops reading while
    /// there are many does what a full receive window does.
    pub fn unread_outside(&self, connection: ConnectionId) -> u32 {
        self.outside.unread.get(&connection).copied().unwrap_or(0)
    }

    /// Whether a process takes connections on a port.
    pub fn is_listening(&self, port: u16) -> bool {
        self.listeners.keys().any(|(other, _)| *other == port)
    }
}
