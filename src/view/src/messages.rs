//! What travels between the window and the engine's worker. Serves both; invariant: the window never holds
//! engine state, only the last views it was sent.

use crate::{
    CommandMark, Comparison, Editing, EventLine, LabInput, LabView, LessonStatus, ManualPage, Moment, Offers,
    OpenedExchange, OtherRun, Question, Running, TerminalChunk, Trouble, Variation, Visit, Why, XrayView,
};
use serde::{Deserialize, Serialize};

/// From the window to the worker.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ToEngine {
    /// The first message: which lesson to open (`None`: the sandbox), and whether this tab may use the kept lab.
    Open {
        /// The lesson's id.
        lesson: Option<String>,
        /// This tab owns the storage; otherwise the lab lives in memory.
        owns_storage: bool,
        /// Not as it was kept: a fresh lab takes the place of the kept one.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        afresh: bool,
    },
    /// Something a person does to the lab.
    Input(LabInput),
    /// Tab was pressed: what fits?
    Complete {
        /// Which terminal, from 0.
        terminal: u32,
        /// The line up to the cursor.
        before: String,
    },
    /// Let time run.
    Play,
    /// Let time stand.
    Pause,
    /// Virtual seconds a real second, in thousandths: 1000 is real time.
    Speed(u32),
    /// Let one event happen, or (while paused) go to the next interesting event.
    Step {
        /// To the next interesting event rather than the next event of any kind.
        interesting: bool,
    },
    /// Opens another lesson in a fresh lab, or the sandbox.
    OpenLesson {
        /// The lesson's id; `None` is the sandbox.
        lesson: Option<String>,
    },
    /// Throws the lab away and starts the lesson (or sandbox) afresh.
    Reset,
    /// Throws the sandbox away and makes another cluster in its place.
    Make {
        /// How many brokers, 1 to 9.
        brokers: u32,
        /// How many controllers, 1 to 5, or ZooKeeper servers.
        controllers: u32,
        /// The version of Kafka, such as `2.8`; the newest one if it is empty.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        version: String,
        /// The seed of everything that is chance in it.
        seed: u64,
    },
    /// The learner commits to an answer.
    Predict {
        /// Which question, from 0.
        question: u32,
        /// The answer.
        answer: String,
    },
    /// The learner has opened a step of the lesson.
    Begin {
        /// Which, from 0.
        step: u32,
    },
    /// Goes back to where the open step began: the lab, its programs and its terminals.
    TryAgain,
    /// Goes back to where an earlier step of the lesson began.
    GoBackTo {
        /// The step, from 0.
        step: u32,
    },
    /// Passes on progress that an earlier release stored in the window. It is ignored if the engine has its own.
    ImportProgress {
        /// The open step, from 0.
        step: u32,
        /// The completed tasks.
        tasks: Vec<u32>,
    },
    /// Looks at the lab as it was at this time, in microseconds; time stands there. From the newest moment on it is [`ToEngine::Now`].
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
    /// Opens such a run, in a lab of its own.
    OpenLink(String),
    /// The page shows the records of these partitions, such as `orders-7`: pictures of this lab have them from now on, however many others
    /// there are. At most twelve; each list takes the place of the last one.
    Look(Vec<String>),
    /// Asks for one more hint for a goal.
    Hint {
        /// The goal's id.
        goal: String,
    },
    /// Asks for the run as a file.
    DownloadJournal,
    /// Asks for the lab as a folder for a real cluster, in one file.
    Export,
    /// Asks what a command did.
    Xray {
        /// The number of the typed line with which it begins.
        line: u64,
    },
    /// Asks for one of its requests and the answer, field by field.
    XrayExchange {
        /// The command's line.
        line: u64,
        /// The request's number within the command.
        number: u32,
    },
    /// Asks why something went wrong.
    Why(Trouble),
    /// Asks for what was typed as a bash script.
    Script {
        /// In which terminal, from 0; `None`: in all of them.
        terminal: Option<u32>,
    },
    /// The tab went out of sight (true; also when the page is left) or is seen again. Time rests while it is out of sight, and
    /// nothing is drawn.
    Hidden(bool),
    /// Plays a run of a file again, from its beginning, in a lab of its own.
    OpenRun(String),
    /// Another tab keeps the lab from now on: this one's goes on in memory.
    Release,
    /// Something about the labs that are kept. It needs no open lab.
    Labs(LabsRequest),
    /// Asks for the page about a tool. It needs no open lab.
    Manual(String),
    /// The previous engine crashed: the next lab opens from its stored disks, because a replay might crash again.
    AfterCrash,
    /// Makes the engine panic: for tests of what follows.
    Panic,
}

/// For what a lesson's time waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WaitsFor {
    /// The answer to a question of the lesson, counted from 0.
    Answer(u32),
    /// Whatever the learner does next.
    Step,
}

/// What can be done with the labs that are kept. Each request is answered with the list as it is then.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LabsRequest {
    /// Which are there?
    List,
    /// Offers one as a file.
    Download {
        /// Its key.
        key: String,
    },
    /// Deletes one.
    Delete {
        /// Its key.
        key: String,
    },
    /// Opens one that was set aside, in its lesson; the lab that stands there is set aside.
    TryAgain {
        /// Its key.
        key: String,
    },
}

/// From the worker to the window.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FromEngine {
    /// Messages are heard from now on.
    Ready,
    /// The lab was made; its terminals start empty.
    Opened {
        /// The lesson's id; `None` is the sandbox.
        lesson: Option<String>,
        /// Its records were found on kept disks.
        restored: bool,
        /// How many terminals there are.
        terminals: u32,
    },
    /// The picture.
    View(Box<LabView>),
    /// Time runs (or stands) at this speed, in thousandths of real time.
    Clock {
        /// Whether time runs.
        playing: bool,
        /// Virtual seconds a real second, in thousandths.
        speed: u32,
        /// It is told to run, and waits for whoever reads the lesson.
        #[serde(default)]
        waits: Option<WaitsFor>,
    },
    /// The lab goes on: what its terminals showed when it was left, and what is different.
    Past {
        /// The text.
        terminals: Vec<TerminalChunk>,
        /// Partitions that have another leader than then.
        others: Vec<OtherLeader>,
    },
    /// The stored run was replayed and continues with its programs and faults. Follows [`FromEngine::Opened`].
    Resumed {
        /// The last lines of the terminals.
        terminals: Vec<TerminalChunk>,
        /// When the learner arrived, in microseconds of virtual time.
        began_us: u64,
        /// When they last typed something or caused a fault.
        last_input_us: u64,
    },
    /// Text for terminals.
    Terminal(Vec<TerminalChunk>),
    /// What runs in each terminal, whenever that changes; `None` where a shell awaits a command.
    Running(Vec<Option<Running>>),
    /// Typed lines that can be looked through.
    Marks(Vec<CommandMark>),
    /// What a command did; `None` if that is not kept.
    Xray {
        /// Its line.
        line: u64,
        /// What it did.
        view: Option<Box<XrayView>>,
    },
    /// A request and its answer, field by field.
    XrayExchange(Box<OpenedExchange>),
    /// Why that went wrong which was asked about last; `None` if that is not known.
    Why(Option<Box<Why>>),
    /// What was typed as a bash script.
    Script {
        /// Of which terminal; `None`: of all.
        terminal: Option<u32>,
        /// The script.
        text: String,
    },
    /// What Tab offers.
    Offers(Offers),
    /// A file is to be edited.
    Edit(Editing),
    /// New lines of the event log.
    Events(Vec<EventLine>),
    /// The goals of the lesson as they stand.
    Goals(Vec<GoalRow>),
    /// The learner's progress in the lesson, whenever it changes.
    Progress(Box<LessonStatus>),
    /// The lab is as it was when the open step began; its terminals start empty, and their text follows.
    Again {
        /// How many terminals there are.
        terminals: u32,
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
    /// The steps of the lesson whose moment has passed, from 0, and why.
    Missed(Vec<(u32, String)>),
    /// A foreseen mistake's own words.
    Say(String),
    /// New lines of the run's journal; after [`FromEngine::Opened`] it begins with its header. An input is told before it is done.
    Run(Vec<String>),
    /// The run as text.
    Journal(String),
    /// A lab is being opened that belongs to this lesson (`None`: the sandbox), whatever the page shows.
    GoesTo {
        /// The lesson's id.
        lesson: Option<String>,
    },
    /// The labs that are kept.
    Labs(Vec<KeptLab>),
    /// What can be typed, said once before any lab is opened.
    Commands(Vec<CommandName>),
    /// The page about a tool, if there is one of that name.
    Manual(Option<Box<ManualPage>>),
    /// Another tab has become the one that keeps labs.
    StorageLost,
    /// Something a person should know.
    Notice(Notice),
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

/// The name of a command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandName {
    /// As it is typed, without `.sh`.
    pub name: String,
    /// There is a page about it.
    pub has_manual: bool,
}

/// A lab that is kept.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeptLab {
    /// Its key, for requests.
    pub key: String,
    /// The id of its lesson, or `sandbox`.
    pub lab: String,
    /// It is the one that runs.
    pub running: bool,
    /// Why its lesson does not open it, if it does not.
    pub aside: Option<String>,
    /// When it was written, in milliseconds since 1970; 0 where that is not known.
    pub saved_ms: i64,
    /// Bytes in its files; 0 where that is not known.
    pub bytes: u64,
}

/// A partition that is led by another broker than before.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OtherLeader {
    /// The partition, as `orders-0`.
    pub partition: String,
    /// The broker that led it.
    pub before: i32,
    /// The one that does now, if one does.
    pub now: Option<i32>,
}

/// A line of the checklist.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GoalRow {
    /// The goal's id.
    pub id: String,
    /// Its sentence.
    pub text: String,
    /// Whether it was reached.
    pub done: bool,
    /// What is still missing, while it is not.
    pub missing: String,
    /// The hints asked for so far.
    pub hints: Vec<String>,
    /// How many more there are.
    pub more_hints: u32,
}

/// A notice.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Notice {
    /// Nothing is kept: the browser refused storage, for this reason.
    MemoryOnly(String),
    /// The browser's storage is full; what is new is not kept.
    StorageFull,
    /// What is new is kept again.
    KeepsAgain,
    /// The kept lab could not be read, for this reason, and was set aside; a fresh one runs.
    DamagedLab(String),
    /// A file that was to be opened holds no lab, for this reason.
    DamagedFile(String),
    /// Another tab owns the kept lab; this one has a lab of its own.
    SecondTab,
    /// A recorded run plays; it is not kept.
    RecordedRun,
    /// The recorded run was made by this other version, so that it may go another way.
    OtherVersion(String),
    /// The recorded run does not come out here as it did.
    Astray,
    /// A file that was to be played again is no run, for this reason.
    DamagedRun(String),
    /// The lab can't be taken to a real cluster, for this reason.
    NotExported(String),
    /// The stored run could not resume, so the cluster restarted from its stored disks, as after a power cut.
    Recovered {
        /// Why the run could not resume.
        reason: RecoveryReason,
        /// [`ToEngine::TryAgain`] goes back to the start of the open step. Otherwise it restarts the lesson.
        can_restart_step: bool,
    },
}

/// Why a stored run could not resume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RecoveryReason {
    /// Replaying it would take too long.
    TooSlow,
    /// This engine replays it differently from the one that stored it.
    EngineChanged,
    /// Its journal is missing or damaged, or was too long to store.
    NoJournal,
    /// The engine crashed while running it.
    Crash,
}
