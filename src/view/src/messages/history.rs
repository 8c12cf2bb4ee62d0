//! Messages for the timeline, rewind, what-if runs and share links.

use crate::{Comparison, LabView, Moment, OtherRun, Question, TerminalChunk, Variation, Visit};
use serde::{Deserialize, Serialize};

/// A request about the history of the run, or about other runs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HistoryRequest {
    /// Looks at the lab as it was at this time, in microseconds; time stands there. From the newest moment on it is [`HistoryRequest::Now`].
    Visit {
        /// The time.
        at_us: u64,
    },
    /// Back to the newest moment, as it was left.
    Now,
    /// Goes to just before the last thing that a person did, seen from the moment that is looked at.
    Undo,
    /// What is done next begins a run of its own; the one that went on is kept among the others, as it is.
    Part,
    /// Goes on with another run of this lab; the one that went on is kept among the others.
    GoOnWith {
        /// Its number.
        run: u32,
    },
    /// Plays the run that goes on once more with one thing changed: one more of the other runs, at the end of their list.
    Differently(Box<Variation>),
    /// Shows another run beside the one that goes on, both at the same time of their own; `None`: no more.
    Compare {
        /// Its number.
        run: Option<u32>,
    },
    /// Forgets another run of this lab.
    Drop {
        /// Its number.
        run: u32,
    },
    /// Asks for a question about what comes next.
    Guess,
    /// Asks for the run as the end of an address, with the moment that is looked at.
    Share {
        /// What whoever opens it reads first.
        says: String,
        /// The lesson stands beside it.
        with_lesson: bool,
    },
}

/// An update about the history of the run, or about other runs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HistoryUpdate {
    /// The stored run was replayed and continues with its programs and faults. Follows [`super::SessionUpdate::Opened`].
    Resumed {
        /// The last lines of the terminals.
        terminals: Vec<TerminalChunk>,
        /// When the learner arrived, in microseconds of virtual time.
        began_us: u64,
        /// When they last typed something or caused a fault.
        last_input_us: u64,
    },
    /// The lab is shown as it was at another moment of its run, and time stands; its terminals start empty, and their text follows.
    Visiting {
        /// How many terminals there are.
        terminals: u32,
        /// The moment, in microseconds.
        at_us: u64,
        /// Where the run goes on.
        visit: Visit,
    },
    /// The lab is at the newest moment of its run again. Its terminals are as they were left when the visit began.
    BackNow,
    /// Something was done in the past, and a run of its own begins with it. Terminals and picture stay: what they show is its newest moment.
    Begun,
    /// Another run of the lab goes on, at its newest moment; its terminals start empty, and their text follows.
    GoesOnWith {
        /// How many terminals there are.
        terminals: u32,
    },
    /// What is new on the line of time. Some of it may lie between moments that the page has.
    Line {
        /// It is all there is: what the page has is of another run.
        anew: bool,
        /// The moments.
        moments: Vec<Moment>,
    },
    /// The other runs of this lab.
    OtherRuns(Vec<OtherRun>),
    /// Two runs are shown side by side, or are no more. Time can be watched, visited and stepped through as in the past; both pictures follow.
    Compared(Option<Comparison>),
    /// The other one of two runs, at the time of the picture before.
    Beside(Box<LabView>),
    /// A question about what comes next, if something is worth one.
    Question(Option<Box<Question>>),
    /// The run as the end of an address.
    Link(Result<String, NoLink>),
    /// A run from an address was opened.
    Linked {
        /// What its sender says.
        says: String,
        /// The lesson that stands beside it, by its id.
        lesson: Option<String>,
    },
}

/// Why a run is no link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NoLink {
    /// Too much was done in it: it is a file.
    TooLong,
    /// It went on from disks that were kept.
    FromDisks,
}
