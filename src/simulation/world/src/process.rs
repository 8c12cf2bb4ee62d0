//! The [`Process`] trait and its inputs.
//!
//! A process is a pure state machine: it sees only its inputs, its context and its own state.

use crate::{Context, FlushId, HostId, Pid, PipeId, Time, ids::ConnectionId};
use bytes::Bytes;
use serde::{Deserialize, Serialize};
use std::{any::Any, fmt::Debug};

/// Prints only the name, so that the site does not link the `Debug` code of every process.
impl Debug for dyn Process {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.name())
    }
}

/// A program that runs on a host.
///
/// The world calls `handle` with one input at a time, and `next_wakeup` after each. A process manages its own timers; the world
/// tracks only the next wakeup.
pub trait Process {
    /// The name `jps` and `ps` show, such as `Kafka`.
    fn name(&self) -> &str;
    /// Handles one input. All effects go through `cx`.
    fn handle(&mut self, cx: &mut Context<'_>, input: Input);
    /// The time at which to deliver the next [`Input::Wake`], if any.
    fn next_wakeup(&self) -> Option<Time>;
    /// Whether the process ignores Ctrl-Z, as an interactive shell does.
    fn ignores_suspend(&self) -> bool {
        false
    }
    /// Whether the process survives a write to a broken pipe, as the JVM does. The data is discarded.
    fn ignores_sigpipe(&self) -> bool {
        false
    }
    /// Clones the process, so that a world can be cloned.
    fn boxed_clone(&self) -> Box<dyn Process>;
    /// Allows read-only views to downcast to the concrete type.
    fn as_any(&self) -> &dyn Any;
}

impl Clone for Box<dyn Process> {
    fn clone(&self) -> Self {
        self.as_ref().boxed_clone()
    }
}

/// An event delivered to a process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// The first input of every process.
    Start,
    /// The time returned by `next_wakeup` has been reached.
    Wake,
    /// A client connected to a port that this process listens on.
    Accepted {
        /// The new connection.
        connection: ConnectionId,
        /// The local port.
        port: u16,
        /// The client's host.
        peer: HostId,
    },
    /// An outgoing connection was established.
    Connected {
        /// The connection.
        connection: ConnectionId,
    },
    /// An outgoing connection attempt failed.
    ConnectFailed {
        /// The connection.
        connection: ConnectionId,
        /// The cause.
        error: ConnectError,
    },
    /// A frame arrived.
    Frame {
        /// The connection.
        connection: ConnectionId,
        /// The payload, without a length prefix.
        frame: Bytes,
    },
    /// The peer closed the connection, or the connection was lost.
    Closed {
        /// The connection.
        connection: ConnectionId,
    },
    /// Data arrived on standard input. A terminal delivers whole lines, including the newline.
    Stdin(Bytes),
    /// Standard input ended.
    StdinClosed,
    /// Data arrived on a pipe other than standard input.
    Piped {
        /// The pipe.
        pipe: PipeId,
        /// The data.
        data: Bytes,
    },
    /// A pipe other than standard input reached EOF.
    PipeClosed {
        /// The pipe.
        pipe: PipeId,
    },
    /// A catchable signal arrived. [`Signal::Kill`], `Stop` and `Continue` are never delivered as inputs.
    Signal(Signal),
    /// A flush completed.
    Flushed(FlushId),
    /// A flush failed. The data may not be durable, and frames that waited for the flush are dropped.
    FlushFailed(FlushId),
    /// The response to [`Context::ask_host`].
    HostAnswered {
        /// The exit code: 0 on success.
        code: u8,
        /// The message to print.
        text: String,
    },
    /// A child of this process ended.
    ChildExited {
        /// The child.
        pid: Pid,
        /// The exit status.
        status: ExitStatus,
    },
    /// A child of this process was stopped (SIGSTOP, Ctrl-Z).
    ChildStopped {
        /// The child.
        pid: Pid,
    },
}

/// The reason why a connection attempt failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConnectError {
    /// No process listens on the port, or every retransmission of the connection request was lost.
    Refused,
    /// The host name does not resolve.
    UnknownHost,
}

/// The supported Unix signals.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Signal {
    /// SIGHUP, 1.
    HangUp,
    /// SIGINT, 2 (Ctrl-C).
    Interrupt,
    /// SIGKILL, 9.
    Kill,
    /// SIGPIPE, 13.
    Pipe,
    /// SIGTERM, 15.
    Terminate,
    /// SIGCONT, 18.
    Continue,
    /// SIGSTOP, 19.
    Stop,
}

impl Signal {
    /// The signal number on Linux.
    pub const fn number(self) -> u8 {
        match self {
            Signal::HangUp => 1,
            Signal::Interrupt => 2,
            Signal::Kill => 9,
            Signal::Pipe => 13,
            Signal::Terminate => 15,
            Signal::Continue => 18,
            Signal::Stop => 19,
        }
    }

    /// Parses a signal number or name, with or without `SIG`, as `kill` does.
    pub fn parse(text: &str) -> Option<Signal> {
        let all = [
            (Signal::HangUp, "HUP"),
            (Signal::Interrupt, "INT"),
            (Signal::Kill, "KILL"),
            (Signal::Pipe, "PIPE"),
            (Signal::Terminate, "TERM"),
            (Signal::Continue, "CONT"),
            (Signal::Stop, "STOP"),
        ];
        let name = text.strip_prefix("SIG").unwrap_or(text);
        all.into_iter().find(|(s, n)| *n == name || s.number().to_string() == name).map(|(s, _)| s)
    }
}

/// The exit status of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ExitStatus {
    /// The process exited with this code.
    Code(u8),
    /// The process was terminated by this signal.
    Signal(Signal),
}

impl ExitStatus {
    /// The value of `$?` in a shell: the exit code, or 128 plus the signal number.
    pub const fn shell_code(self) -> u8 {
        match self {
            ExitStatus::Code(code) => code,
            ExitStatus::Signal(signal) => 128 + signal.number(),
        }
    }
}

/// The scheduling state of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ProcessState {
    /// The process handles inputs as they arrive.
    Running,
    /// Paused by SIGSTOP. Inputs are queued.
    Stopped,
}

/// An entry of the process table, as shown by `ps`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProcessInfo {
    /// The process ID.
    pub pid: Pid,
    /// The parent process, if any.
    pub parent: Option<Pid>,
    /// The host that the process runs on.
    pub host: HostId,
    /// The program's [`Process::name`] at the time of the spawn or the latest exec.
    pub name: String,
    /// The command line.
    pub command: String,
    /// The start time.
    pub started: Time,
    /// Whether the process is running or stopped.
    pub state: ProcessState,
}
