//! What an `awk` program needs from outside while it runs: commands, files, more input. Serves its machine; invariant: a program never waits in
//! the middle. What is not answered yet ends the work of the line, which is done again from its beginning once the answer is there; what was
//! printed before is not printed twice.

use std::collections::BTreeMap;

/// What is asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum IoRequest {
    /// Run a command to its end.
    System(String),
    /// All that a command prints.
    Command(String),
    /// Run a command with this input.
    Feed(String, Vec<u8>),
    /// A file.
    File(String),
    /// The next line of the input.
    Line,
}

/// What came of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum IoResult {
    /// An exit code.
    Code(u8),
    /// Bytes; `None` if there are none to be had.
    Data(Option<Vec<u8>>),
}

/// Why a program does not go on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stop {
    /// An error.
    Wrong(String),
    /// It waits.
    Wait(IoRequest),
}

impl From<String> for Stop {
    fn from(message: String) -> Stop {
        Stop::Wrong(message)
    }
}

impl From<&str> for Stop {
    fn from(message: &str) -> Stop {
        Stop::Wrong(message.to_owned())
    }
}

/// Where a text goes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    /// Standard output.
    Out,
    /// Standard error.
    Err,
    /// A file, which is emptied before, or not.
    File(String, bool),
}

/// What a program reads and writes.
#[derive(Clone, Debug, Default)]
pub struct Streams {
    answers: Vec<IoResult>,
    asked: usize,
    /// What was printed for this line, in its order.
    pub printed: Vec<(Output, Vec<u8>)>,
    /// Files that were written to.
    pub opened: Vec<String>,
    /// Commands that are written to, with what they got.
    pub fed: Vec<(String, Vec<u8>)>,
    /// Files and commands that are read from, with what is left of them.
    pub read: BTreeMap<String, Option<Vec<u8>>>,
}

impl Streams {
    /// A line begins, or begins again.
    pub fn begin(&mut self, answers: Vec<IoResult>) {
        (self.answers, self.asked) = (answers, 0);
        self.printed.clear();
    }

    /// The answer, if it is there.
    pub fn ask(&mut self, ask: IoRequest) -> Result<IoResult, Stop> {
        self.asked += 1;
        self.answers.get(self.asked - 1).cloned().ok_or(Stop::Wait(ask))
    }
}
