//! The trace: the events of a run, for observers such as the cluster diagram, the event log and lessons' checks.
//!
//! Tracing does not affect a run, and every replay produces the same trace.

use crate::{ConnectError, ConnectionId, ExitStatus, Fault, Fd, HostId, Note, Pid, Sink, Time};
use bytes::Bytes;
use std::sync::Arc;

/// A traced event.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the field names are self-explanatory")]
pub enum TraceEvent {
    /// A process connected to another; requests go from `client` to `server`.
    Opened { at: Time, connection: ConnectionId, client: Pid, server: Pid, port: u16 },
    /// A frame was sent. `arrives` is its scheduled arrival, or `None` if a cut link or a lost segment holds it up.
    Sent { at: Time, arrives: Option<Time>, connection: ConnectionId, from: Pid, to: Pid, frame: Bytes },
    /// A frame was handed to its receiver.
    Delivered { at: Time, connection: ConnectionId, from: Pid, to: Pid, frame: Bytes },
    /// A connection ended.
    Closed { at: Time, connection: ConnectionId },
    /// A process started.
    Started { at: Time, pid: Pid, host: HostId, name: String, command: String },
    /// A process ended. `status` is `None` if its host lost power.
    Exited { at: Time, pid: Pid, status: Option<ExitStatus> },
    /// A process wrote to a stream.
    Printed { at: Time, pid: Pid, fd: Fd, sink: Sink, data: Bytes },
    /// A process reported a note.
    Note { at: Time, pid: Pid, note: Note },
    /// A process truncated or removed a file. `data` has the first 64 KiB of the deleted bytes.
    Cut { at: Time, host: HostId, path: Arc<str>, data: Bytes },
    /// A fault was injected.
    Fault { at: Time, fault: Fault },
    /// A process started connecting to `HOST:PORT`. `to` is the host and port behind that address, and `error` is set
    /// if the attempt is expected to fail.
    Connecting { at: Time, pid: Pid, address: String, to: Option<(HostId, u16)>, error: Option<ConnectError> },
    /// A process got a signal that was not injected as a fault.
    Signalled { at: Time, pid: Pid, signal: crate::Signal },
}
