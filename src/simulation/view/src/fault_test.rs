//! The progress and the report of the "Test under faults" feature.

use serde::{Deserialize, Serialize};

/// Why a run failed. If a run has several violations, the first in this order names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Violation {
    /// A setup script failed, so no program ran.
    SetupFailed,
    /// A program keeps raising an exception or exiting with an error.
    Crashed,
    /// A program hangs or never finishes.
    Stuck,
    /// The programs had no effect at all.
    NoOutput,
    /// A record has no effect.
    Lost,
    /// A record has more than one effect.
    Duplicated,
    /// Records with the same key took effect in the wrong order.
    Reordered,
    /// A poison record is not in the dead-letter topic.
    NotDeadLettered,
    /// A poison or filtered record is in the output, or a valid record is in the dead-letter topic.
    Unexpected,
    /// The group's committed offsets do not reach the end of the input.
    Uncommitted,
    /// An effect does not have the data of its record.
    Altered,
    /// A partition rejects writes while one broker is down.
    Unavailable,
    /// Three consumers cannot share the work.
    NotShared,
}

/// The state of a running test.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TestProgress {
    /// The number of planned runs.
    pub runs: u32,
    /// The outcomes of the finished runs, in the order of their seeds. `None` is a pass.
    pub outcomes: Vec<Option<Violation>>,
    /// Whether all runs have finished, and the smallest failing one is being shrunk and explained.
    pub is_shrinking: bool,
}

/// The result of a finished test.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TestReport {
    /// A digest of the files that were tested.
    pub code: u32,
    /// The number of planned runs.
    pub runs: u32,
    /// The outcome of each run, in the order of their seeds. The test stops early if the program cannot run at all.
    pub outcomes: Vec<Option<Violation>>,
    /// Every violation that some run had.
    pub found: Vec<Violation>,
    /// The result in one line, such as "31 of 200 runs lost records".
    pub headline: String,
    /// The seeds, the faults and the guarantees.
    pub description: String,
    /// One line for each other violation that was found, and for each guarantee that held.
    pub remarks: Vec<String>,
    /// The smallest failing run.
    pub failure: Option<FailingRun>,
}

impl TestReport {
    /// Whether all planned runs were made and passed.
    pub fn passed(&self) -> bool {
        self.failed() == 0 && self.outcomes.len() == self.runs as usize
    }

    /// The number of runs that failed.
    pub fn failed(&self) -> u32 {
        self.outcomes.iter().flatten().count() as u32
    }
}

/// A failing run with its explanation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FailingRun {
    /// Its seed, from 1.
    pub seed: u32,
    /// What it violates.
    pub violation: Violation,
    /// Its size, such as "Run 17 · 1 fault · 1 record lost".
    pub summary: String,
    /// What happened, as sentences of plain text.
    pub explanation: Vec<String>,
    /// The traceback, or the output of a failed setup script. It may be empty.
    pub output: String,
    /// The virtual time at which to open the run, in microseconds.
    pub at_us: u64,
    /// Where the responsible program is at that time.
    pub place: Option<CodePlace>,
    /// Annotations for the editor.
    pub notes: Vec<LineNote>,
    /// The run's journal, as text.
    pub journal: String,
}

/// The line that a running program is on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CodePlace {
    /// The program's path.
    pub file: String,
    /// The line, from 1.
    pub line: u32,
    /// The process.
    pub pid: u32,
    /// Its terminal, from 0.
    pub terminal: u32,
}

/// A remark on a line of a program.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LineNote {
    /// The program's path.
    pub file: String,
    /// The line, from 1.
    pub line: u32,
    /// The remark.
    pub text: String,
}
