//! What goes to and fro between the engine and somebody at a terminal: text, files to edit, words to complete. Serves the page; invariant: plain data, as all
//! that travels.

use serde::{Deserialize, Serialize};

/// A file that somebody wants to edit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Editing {
    /// The editor's process id: it waits for `LabInput::Edited`.
    pub pid: u32,
    /// The file, as it was typed.
    pub file: String,
    /// What is in it.
    pub text: String,
}

/// What runs in a terminal's foreground.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Running {
    /// The command, as it was typed; its first line.
    pub command: String,
    /// It reads what is typed now; otherwise that waits for the next command.
    pub reads: bool,
}

/// What Tab offers in a terminal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offers {
    /// Which terminal, from 0.
    pub terminal: u32,
    /// The line up to the cursor, as it was when Tab was pressed.
    pub before: String,
    /// Where the word begins that can be completed, in bytes.
    pub from: u32,
    /// What may stand there instead; what can't go on has a blank at its end.
    pub words: Vec<String>,
}

/// What a terminal shows, as it comes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TerminalChunk {
    /// Which terminal, from 0.
    pub terminal: u32,
    /// Where it comes from.
    pub stream: TerminalStream,
    /// The text; may hold several lines or a piece of one. `\x0c` clears the screen.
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

/// Where a terminal's text comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TerminalStream {
    /// What the person typed.
    Typed,
    /// Standard output.
    Stdout,
    /// Standard error.
    Stderr,
}
