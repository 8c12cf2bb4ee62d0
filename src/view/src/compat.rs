//! Deprecated names, for code that was written against earlier releases.
#![allow(deprecated, missing_docs, reason = "the replacements are documented")]

use crate::{
    CommandMark, Comparison, Editing, EventLine, LabInput, LabView, LessonStatus, ManualPage, Moment, Offers,
    OpenedExchange, OtherRun, Question, Running, TerminalChunk, Trouble, Variation, Visit, Why, XrayView,
    envelope::{decode, encode},
    messages::{CommandName, GoalRow, KeptLab, LabsRequest, NoLink, Notice, OtherLeader, Request, Update, WaitsFor},
};
use serde::{Deserialize, Serialize};

/// The ungrouped form of [`Request`].
#[deprecated(note = "use `Request`")]
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ToEngine {
    Open {
        lesson: Option<String>,
        owns_storage: bool,
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        afresh: bool,
    },
    Input(LabInput),
    Complete {
        terminal: u32,
        before: String,
    },
    Play,
    Pause,
    Speed(u32),
    Step {
        interesting: bool,
    },
    OpenLesson {
        lesson: Option<String>,
    },
    Reset,
    Make {
        brokers: u32,
        controllers: u32,
        #[serde(default, skip_serializing_if = "String::is_empty")]
        version: String,
        seed: u64,
    },
    Predict {
        question: u32,
        answer: String,
    },
    Begin {
        step: u32,
    },
    TryAgain,
    GoBackTo {
        step: u32,
    },
    ImportProgress {
        step: u32,
        tasks: Vec<u32>,
    },
    Visit {
        at_us: u64,
    },
    Now,
    Undo,
    Part,
    GoOnWith {
        run: u32,
    },
    Differently(Box<Variation>),
    Compare {
        run: Option<u32>,
    },
    Drop {
        run: u32,
    },
    Guess,
    Share {
        says: String,
        with_lesson: bool,
    },
    OpenLink(String),
    Look(Vec<String>),
    Hint {
        goal: String,
    },
    DownloadJournal,
    Export,
    Xray {
        line: u64,
    },
    XrayExchange {
        line: u64,
        number: u32,
    },
    Why(Trouble),
    Script {
        terminal: Option<u32>,
    },
    Hidden(bool),
    OpenRun(String),
    Release,
    Labs(LabsRequest),
    Manual(String),
    AfterCrash,
    Panic,
}

impl ToEngine {
    /// Converts a grouped message. Returns `None` if it has no ungrouped form.
    pub fn from_grouped(message: &Request) -> Option<Self> {
        decode(&encode(message)).ok()
    }
}

impl From<&ToEngine> for Request {
    fn from(message: &ToEngine) -> Self {
        decode(&encode(message)).expect("every ungrouped message has a grouped form")
    }
}

/// The ungrouped form of [`Update`].
#[deprecated(note = "use `Update`")]
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FromEngine {
    Ready,
    Opened {
        lesson: Option<String>,
        restored: bool,
        terminals: u32,
    },
    View(Box<LabView>),
    Clock {
        playing: bool,
        speed: u32,
        #[serde(default)]
        waits: Option<WaitsFor>,
    },
    Past {
        terminals: Vec<TerminalChunk>,
        others: Vec<OtherLeader>,
    },
    Resumed {
        terminals: Vec<TerminalChunk>,
        began_us: u64,
        last_input_us: u64,
    },
    Terminal(Vec<TerminalChunk>),
    Running(Vec<Option<Running>>),
    Marks(Vec<CommandMark>),
    Xray {
        line: u64,
        view: Option<Box<XrayView>>,
    },
    XrayExchange(Box<OpenedExchange>),
    Why(Option<Box<Why>>),
    Script {
        terminal: Option<u32>,
        text: String,
    },
    Offers(Offers),
    Edit(Editing),
    Events(Vec<EventLine>),
    Goals(Vec<GoalRow>),
    Progress(Box<LessonStatus>),
    Again {
        terminals: u32,
    },
    Visiting {
        terminals: u32,
        at_us: u64,
        visit: Visit,
    },
    BackNow,
    Begun,
    GoesOnWith {
        terminals: u32,
    },
    Line {
        anew: bool,
        moments: Vec<Moment>,
    },
    OtherRuns(Vec<OtherRun>),
    Compared(Option<Comparison>),
    Beside(Box<LabView>),
    Question(Option<Box<Question>>),
    Link(Result<String, NoLink>),
    Linked {
        says: String,
        lesson: Option<String>,
    },
    Missed(Vec<(u32, String)>),
    Say(String),
    Run(Vec<String>),
    Journal(String),
    GoesTo {
        lesson: Option<String>,
    },
    Labs(Vec<KeptLab>),
    Commands(Vec<CommandName>),
    Manual(Option<Box<ManualPage>>),
    StorageLost,
    Notice(Notice),
}

impl FromEngine {
    /// Converts a grouped message. Returns `None` if it has no ungrouped form.
    pub fn from_grouped(message: &Update) -> Option<Self> {
        decode(&encode(message)).ok()
    }
}

impl From<&FromEngine> for Update {
    fn from(message: &FromEngine) -> Self {
        decode(&encode(message)).expect("every ungrouped message has a grouped form")
    }
}
