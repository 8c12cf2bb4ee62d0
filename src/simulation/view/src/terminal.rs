//! Terminal data exchanged with the engine: output, files to edit and tab completions.

use serde::{Deserialize, Serialize};

/// A file open in the editor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EditRequest {
    /// The process id of the editor, which is waiting for `LabInput::Edited`.
    pub pid: u32,
    /// The file's path, as typed.
    pub file: String,
    /// The file's contents.
    pub text: String,
}

/// A terminal's foreground command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Running {
    /// The first line of the command, as typed.
    pub command: String,
    /// Whether it reads standard input. If not, typed text waits for the next command.
    pub reads: bool,
}

/// The tab completions for a terminal's line.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Completions {
    /// The zero-based terminal index.
    pub terminal: u32,
    /// The line up to the cursor, as it was when Tab was pressed.
    pub before: String,
    /// The byte offset of the word being completed.
    pub from: u32,
    /// The candidates. A complete word ends with a space.
    pub words: Vec<String>,
}

/// A chunk of terminal output.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TerminalChunk {
    /// The zero-based terminal index.
    pub terminal: u32,
    /// The stream it belongs to.
    pub stream: TerminalStream,
    /// The text, which may be several lines or part of one. `\x0c` clears the screen.
    pub text: String,
    /// The number of a typed line.
    #[serde(default)]
    pub line: Option<u64>,
    /// Set if the program that printed the text reported it as a warning or an error.
    #[serde(default)]
    pub severity: Option<Severity>,
}

/// The kind of a warning or error in a terminal. It is stored with the terminal's text, so the names are fixed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Severity {
    /// A log line at level WARN.
    LogWarn,
    /// A log line at level ERROR.
    LogError,
    /// A stack trace or a plain error message.
    Failure,
}

impl Severity {
    /// Whether the text is a log line. Log lines appear on the timeline, and the engine can look for their cause.
    pub fn is_log_line(self) -> bool {
        self != Severity::Failure
    }
}

/// The source of a terminal's text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum TerminalStream {
    /// Input typed by the user.
    Typed,
    /// Standard output.
    Stdout,
    /// Standard error.
    Stderr,
}
