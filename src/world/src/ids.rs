//! Typed identifiers. They are allocated from counters and never reused within a run.

use serde::{Deserialize, Serialize};

macro_rules! id {
    ($(#[$doc:meta])* $name:ident, $inner:ty) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub struct $name(pub $inner);
    };
}

id!(/// A machine: a disk, a clock, processes.
    HostId, u32);
id!(/// A process, as `ps` numbers it.
    Pid, u32);
id!(/// A connection between two processes.
    ConnectionId, u64);
id!(/// An interactive terminal.
    TerminalId, u32);
id!(/// A pipe between processes.
    PipeId, u32);
id!(/// A buffer that captures a process's output.
    CaptureId, u32);
id!(/// A request to flush files to disk.
    FlushId, u64);

/// The ID allocator.
#[derive(Clone, Debug)]
pub struct Ids {
    next_pid: u32,
    next_connection: u64,
    next_pipe_or_capture: u32,
    next_flush: u64,
}

impl Default for Ids {
    fn default() -> Self {
        Ids { next_pid: 101, next_connection: 1, next_pipe_or_capture: 1, next_flush: 1 }
    }
}

impl Ids {
    /// A new process id.
    pub fn pid(&mut self) -> Pid {
        self.next_pid += 1;
        Pid(self.next_pid - 1)
    }

    /// A new connection id.
    pub fn connection(&mut self) -> ConnectionId {
        self.next_connection += 1;
        ConnectionId(self.next_connection - 1)
    }

    /// A new flush id.
    pub fn flush(&mut self) -> FlushId {
        self.next_flush += 1;
        FlushId(self.next_flush - 1)
    }

    /// A new pipe id.
    pub fn pipe(&mut self) -> PipeId {
        self.next_pipe_or_capture += 1;
        PipeId(self.next_pipe_or_capture - 1)
    }

    /// A new capture id.
    pub fn capture(&mut self) -> CaptureId {
        self.next_pipe_or_capture += 1;
        CaptureId(self.next_pipe_or_capture - 1)
    }
}
