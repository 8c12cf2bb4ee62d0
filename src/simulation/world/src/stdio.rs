//! The standard streams of a process. Sources and sinks refer to terminals, pipes and files that the world owns.

use crate::{CaptureId, PipeId, TerminalId};
use serde::{Deserialize, Serialize};

/// One of the two output streams.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Fd {
    /// Standard output, 1.
    Stdout,
    /// Standard error, 2.
    Stderr,
}

/// The source of standard input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// Immediate EOF, like `/dev/null`.
    Null,
    /// Lines typed while the process is in the terminal's foreground.
    Terminal(TerminalId),
    /// The read end of a pipe.
    Pipe(PipeId),
    /// Fixed data followed by EOF.
    Bytes(bytes::Bytes),
}

/// The destination of an output stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sink {
    /// Discards the output, like `/dev/null`.
    Null,
    /// A terminal's screen.
    Terminal(TerminalId),
    /// The write end of a pipe.
    Pipe(PipeId),
    /// Appends to a file. To overwrite the file, the caller truncates it first.
    File(String),
    /// A buffer that is read with [`crate::World::take_capture`].
    Capture(CaptureId),
}

/// The three streams of a process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stdio {
    /// Standard input.
    pub stdin: Source,
    /// Standard output.
    pub stdout: Sink,
    /// Standard error.
    pub stderr: Sink,
}

impl Stdio {
    /// Connects all three streams to `/dev/null`, as for a daemon.
    pub const fn null() -> Stdio {
        Stdio { stdin: Source::Null, stdout: Sink::Null, stderr: Sink::Null }
    }

    /// Connects all three streams to a terminal.
    pub const fn terminal(id: TerminalId) -> Stdio {
        Stdio { stdin: Source::Terminal(id), stdout: Sink::Terminal(id), stderr: Sink::Terminal(id) }
    }

    /// The sink of a stream.
    pub const fn sink(&self, fd: Fd) -> &Sink {
        match fd {
            Fd::Stdout => &self.stdout,
            Fd::Stderr => &self.stderr,
        }
    }
}
