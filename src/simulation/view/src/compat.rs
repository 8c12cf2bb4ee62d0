//! Deprecated names, for code that was written against earlier releases.
#![allow(deprecated, missing_docs, reason = "the replacements are documented")]

use crate::{
    Branch, CommandMark, Comparison, Completions, EditRequest, EventLine, Explanation, LabInput, LabView, LessonStatus,
    ManualPage, OpenedExchange, Question, RewindPosition, Running, Symptom, TerminalChunk, TimelineEntry, Variation,
    XrayView,
    envelope::{decode, encode},
    messages::{
        CommandName, GoalRow, LabsRequest, LeaderChange, LinkRefusal, Notice, PauseReason, Request, SavedLab, Update,
    },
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
        /// Whether to replace the saved lab with a new one.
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
    Why(Symptom),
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
        /// The reason why virtual time is paused automatically, if it is.
        #[serde(default)]
        waits: Option<PauseReason>,
    },
    Past {
        terminals: Vec<TerminalChunk>,
        others: Vec<LeaderChange>,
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
    Why(Option<Box<Explanation>>),
    Script {
        terminal: Option<u32>,
        text: String,
    },
    Offers(Completions),
    Edit(EditRequest),
    Events(Vec<EventLine>),
    Goals(Vec<GoalRow>),
    Progress(Box<LessonStatus>),
    Again {
        terminals: u32,
    },
    Visiting {
        terminals: u32,
        at_us: u64,
        visit: RewindPosition,
    },
    BackNow,
    Begun,
    GoesOnWith {
        terminals: u32,
    },
    Line {
        /// Whether these entries replace the page's timeline instead of extending it.
        anew: bool,
        moments: Vec<TimelineEntry>,
    },
    OtherRuns(Vec<Branch>),
    Compared(Option<Comparison>),
    Beside(Box<LabView>),
    Question(Option<Box<Question>>),
    Link(Result<String, LinkRefusal>),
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
    Labs(Vec<SavedLab>),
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

/// The former name of [`AssignmentSpanRow`](crate::AssignmentSpanRow).
#[deprecated(note = "renamed to `AssignmentSpanRow`")]
pub type HoldRow = crate::AssignmentSpanRow;

/// The former name of [`BranchDifference`](crate::BranchDifference).
#[deprecated(note = "renamed to `BranchDifference`")]
pub type Unlike = crate::BranchDifference;

/// The former name of [`Branch`](crate::Branch).
#[deprecated(note = "renamed to `Branch`")]
pub type OtherRun = crate::Branch;

/// The former name of [`ChangeKind`](crate::ChangeKind).
#[deprecated(note = "renamed to `ChangeKind`")]
pub type Changed = crate::ChangeKind;

/// The former name of [`ClientEvent`](crate::ClientEvent).
#[deprecated(note = "renamed to `ClientEvent`")]
pub type Deed = crate::ClientEvent;

/// The former name of [`ClusterState`](crate::ClusterState).
#[deprecated(note = "renamed to `ClusterState`")]
pub use crate::ClusterState as Seen;

/// The former name of [`Completions`](crate::Completions).
#[deprecated(note = "renamed to `Completions`")]
pub type Offers = crate::Completions;

/// The former name of [`EditRequest`](crate::EditRequest).
#[deprecated(note = "renamed to `EditRequest`")]
pub type Editing = crate::EditRequest;

/// The former name of [`EventKind`](crate::EventKind).
#[deprecated(note = "renamed to `EventKind`")]
pub type Happened = crate::EventKind;

/// The former name of [`Explanation`](crate::Explanation).
#[deprecated(note = "renamed to `Explanation`")]
pub type Why = crate::Explanation;

/// The former name of [`InFlightFrame`](crate::InFlightFrame).
#[deprecated(note = "renamed to `InFlightFrame`")]
pub type Flight = crate::InFlightFrame;

/// The former name of [`LeaderChange`](crate::messages::LeaderChange).
#[deprecated(note = "renamed to `LeaderChange`")]
pub type OtherLeader = crate::messages::LeaderChange;

/// The former name of [`LinkRefusal`](crate::messages::LinkRefusal).
#[deprecated(note = "renamed to `LinkRefusal`")]
pub type NoLink = crate::messages::LinkRefusal;

/// The former name of [`MAX_CELLS`](crate::MAX_CELLS).
#[deprecated(note = "renamed to `MAX_CELLS`")]
pub const MOST_CELLS: usize = crate::MAX_CELLS;

/// The former name of [`MAX_STRIPS`](crate::MAX_STRIPS).
#[deprecated(note = "renamed to `MAX_STRIPS`")]
pub const MOST_STRIPS: usize = crate::MAX_STRIPS;

/// The former name of [`MissedDeadline`](crate::MissedDeadline).
#[deprecated(note = "renamed to `MissedDeadline`")]
pub type Missed = crate::MissedDeadline;

/// The former name of [`OffsetHistory`](crate::OffsetHistory).
#[deprecated(note = "renamed to `OffsetHistory`")]
pub type OffsetsPast = crate::OffsetHistory;

/// The former name of [`OrderLedgerCard`](crate::OrderLedgerCard).
#[deprecated(note = "renamed to `OrderLedgerCard`")]
pub type BookCard = crate::OrderLedgerCard;

/// The former name of [`OrderLedgerRow`](crate::OrderLedgerRow).
#[deprecated(note = "renamed to `OrderLedgerRow`")]
pub type BookRow = crate::OrderLedgerRow;

/// The former name of [`PauseReason`](crate::messages::PauseReason).
#[deprecated(note = "renamed to `PauseReason`")]
pub type WaitsFor = crate::messages::PauseReason;

/// The former name of [`PredictionKind`](crate::PredictionKind).
#[deprecated(note = "renamed to `PredictionKind`")]
pub type Guess = crate::PredictionKind;

/// The former name of [`ProducerHistory`](crate::ProducerHistory).
#[deprecated(note = "renamed to `ProducerHistory`")]
pub type WriterPast = crate::ProducerHistory;

/// The former name of [`ProducerPartitionRow`](crate::ProducerPartitionRow).
#[deprecated(note = "renamed to `ProducerPartitionRow`")]
pub type WritingRow = crate::ProducerPartitionRow;

/// The former name of [`RewindPosition`](crate::RewindPosition).
#[deprecated(note = "renamed to `RewindPosition`")]
pub type Visit = crate::RewindPosition;

/// The former name of [`RunOutcome`](crate::RunOutcome).
#[deprecated(note = "renamed to `RunOutcome`")]
pub type Bill = crate::RunOutcome;

/// The former name of [`SavedLab`](crate::messages::SavedLab).
#[deprecated(note = "renamed to `SavedLab`")]
pub type KeptLab = crate::messages::SavedLab;

/// The former name of [`ShareAcknowledgement`](crate::ShareAcknowledgement).
#[deprecated(note = "renamed to `ShareAcknowledgement`")]
pub type SharedVerdict = crate::ShareAcknowledgement;

/// The former name of [`ShareDeliveryRow`](crate::ShareDeliveryRow).
#[deprecated(note = "renamed to `ShareDeliveryRow`")]
pub type DealtRow = crate::ShareDeliveryRow;

/// The former name of [`ShareDeliveryState`](crate::ShareDeliveryState).
#[deprecated(note = "renamed to `ShareDeliveryState`")]
pub type SharedState = crate::ShareDeliveryState;

/// The former name of [`SharePartitionRow`](crate::SharePartitionRow).
#[deprecated(note = "renamed to `SharePartitionRow`")]
pub type SharedPartition = crate::SharePartitionRow;

/// The former name of [`ShareRecordRange`](crate::ShareRecordRange).
#[deprecated(note = "renamed to `ShareRecordRange`")]
pub type SharedRun = crate::ShareRecordRange;

/// The former name of [`Symptom`](crate::Symptom).
#[deprecated(note = "renamed to `Symptom`")]
pub type Trouble = crate::Symptom;

/// The former name of [`TimelineEntry`](crate::TimelineEntry).
#[deprecated(note = "renamed to `TimelineEntry`")]
pub type Moment = crate::TimelineEntry;

/// The former name of [`TimelineEvent`](crate::TimelineEvent).
#[deprecated(note = "renamed to `TimelineEvent`")]
pub type Told = crate::TimelineEvent;

/// The former name of [`TransactionOutcome`](crate::TransactionOutcome).
#[deprecated(note = "renamed to `TransactionOutcome`")]
pub type Fate = crate::TransactionOutcome;

impl crate::FaultKind {
    /// The former name of [`FaultKind::is_link_fault`](crate::FaultKind::is_link_fault()).
    #[deprecated(note = "renamed to `FaultKind::is_link_fault`")]
    pub fn is_of_link(self) -> bool {
        self.is_link_fault()
    }
}
