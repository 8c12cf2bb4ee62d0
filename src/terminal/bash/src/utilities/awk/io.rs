//! I/O for `awk` programs: commands, files and `getline`.
//!
//! The interpreter never blocks. A request without a result aborts the current record, which is replayed once the result is
//! available. Output is not repeated on replay.

use super::growing::GrowingText;
use bytes::Bytes;
use std::collections::BTreeMap;

/// An I/O request from the program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum IoRequest {
    /// Run a command and wait for its exit code.
    System(String),
    /// Run a command and capture its output.
    Command(String),
    /// Run a command with this input.
    PipeTo(String, Vec<u8>),
    /// Read a file.
    File(String),
    /// Read the next record of the main input.
    Line,
}

/// The result of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum IoResult {
    /// An exit code.
    Code(u8),
    /// Data, or `None` at the end of the input.
    Data(Option<Bytes>),
}

/// The reason that execution stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Stop {
    /// An error.
    Error(String),
    /// The program needs the result of a request.
    Wait(IoRequest),
}

impl From<String> for Stop {
    fn from(message: String) -> Stop {
        Stop::Error(message)
    }
}

impl From<&str> for Stop {
    fn from(message: &str) -> Stop {
        Stop::Error(message.to_owned())
    }
}

/// An output destination.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Output {
    /// Standard output.
    Stdout,
    /// Standard error.
    Stderr,
    /// A file, and whether to truncate it first.
    File(String, bool),
}

/// The I/O state of an `awk` program.
#[derive(Clone, Debug, Default)]
pub(super) struct Streams {
    results: Vec<IoResult>,
    request_count: usize,
    /// The next records of the main input. They spare a loop of `getline` one replay for each record.
    lines_ahead: Vec<IoResult>,
    /// The current record's output, in order.
    pub printed: Vec<(Output, Vec<u8>)>,
    /// The output files that are open.
    pub opened: Vec<String>,
    /// Output commands and their buffered input.
    pub output_commands: Vec<(String, GrowingText)>,
    /// Input files and commands, and their unread data.
    pub read: BTreeMap<String, Option<Bytes>>,
}

impl Streams {
    /// Starts or replays a record with the results so far, and the input records that follow them.
    pub(super) fn begin(&mut self, results: Vec<IoResult>, lines_ahead: Vec<IoResult>) {
        (self.results, self.lines_ahead, self.request_count) = (results, lines_ahead, 0);
        self.printed.clear();
    }

    /// Returns the recorded result, or stops to wait for it.
    pub(super) fn request(&mut self, request: IoRequest) -> Result<IoResult, Stop> {
        let result = match self.request_count.checked_sub(self.results.len()) {
            None => self.results.get(self.request_count),
            Some(ahead) => self.lines_ahead.get(ahead).filter(|_| request == IoRequest::Line),
        };
        let result = result.cloned().ok_or(Stop::Wait(request))?;
        self.request_count += 1;
        Ok(result)
    }

    /// Ends a run of the rules, and returns the lines ahead that it has read.
    pub(super) fn end(&mut self) -> Vec<IoResult> {
        let recorded = std::mem::take(&mut self.results).len();
        let mut lines = std::mem::take(&mut self.lines_ahead);
        lines.truncate(self.request_count.saturating_sub(recorded));
        lines
    }
}
