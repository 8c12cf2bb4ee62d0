//! What the page knows, and how it changes. Serves the root component; invariant: `apply` is pure: what has to happen outside
//! is given back as effects.

pub mod action;
mod apply;
pub mod console;
pub mod files;
mod fork;
pub mod guess;
pub mod layout;
pub mod line;
pub mod new_cluster;
pub mod notices;
pub mod picture;
pub mod progress;
#[cfg(test)]
pub mod sample;
mod scope;
pub mod settings;
pub mod share;
mod steps;
pub mod terminal;
mod time;
mod trail;
pub mod twin;
mod typing;
mod watch;
mod why;
pub mod xray;

pub use self::{
    apply::STAGE,
    steps::OPEN_STEP,
    typing::{input_id, terminal_id},
    why::Answer,
};
use self::{
    layout::Layout,
    notices::Notices,
    picture::Picture,
    progress::Progress,
    settings::Settings,
    terminal::Terminals,
    xray::{Looked, Script},
};
use crate::{
    host::WindowRequest,
    model::{steps::StepRow, vocabulary::Vocabulary},
    protocol::{CommandName, GoalRow, KeptLab, WaitsFor},
    shared::Shared,
};
use ottla_prose::Block;
use ottla_view::{Editing, EventLine, ManualPage, Trouble, is_command};

/// The most events that are kept for the list.
pub const MOST_EVENTS: usize = 500;

/// How the engine is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    /// It was started and has not opened the lab yet.
    Starting,
    /// It runs.
    Running,
    /// It died and was not started again.
    Stopped,
}

/// How the engine died last.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Crash {
    /// Its last words.
    pub words: String,
    /// What led to it, as a journal; that of an earlier death if the last engine had opened no lab.
    pub run: Option<String>,
}

/// Whether and how fast virtual time runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clock {
    /// It runs.
    pub playing: bool,
    /// Virtual seconds a real second, in thousandths.
    pub speed: u32,
    /// It is told to run, and waits for whoever reads the lesson.
    pub waits: Option<WaitsFor>,
    /// It runs slowly for a moment, to let something be seen.
    pub watches: bool,
}

impl Clock {
    /// Whether time passes.
    pub fn runs(&self) -> bool {
        self.playing && self.waits.is_none()
    }
}

/// A window over the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// The lessons.
    Lessons,
    /// Settings.
    Settings,
    /// Help.
    Help,
    /// What a command did.
    Xray,
    /// What was typed, as a script.
    Script,
    /// The reference of a tool.
    Tool,
    /// Whether to start the lab again.
    Again,
    /// The run as a link.
    Share,
    /// Uploads and downloads.
    Files,
}

/// Something in the picture that a person wants to know all about.
#[derive(Clone, Debug, PartialEq)]
pub enum Inspected {
    /// A broker or controller.
    Node(i32),
    /// A program, by its process id.
    Program(u32),
    /// A partition, as `orders-0`.
    Lane(String),
    /// A record: its partition and offset.
    Record(String, i64),
    /// What was promised, and what became of it.
    Ledger,
    /// Why something went wrong, and the causes once they are known.
    Why(Trouble, Option<Shared<Answer>>),
}

/// Everything the page knows.
#[derive(Clone, Debug)]
pub struct State {
    /// The lesson's id; `None` is the sandbox.
    pub lesson: Option<String>,
    /// How the engine is.
    pub engine: Engine,
    /// How it died, if it did.
    pub crash: Shared<Crash>,
    /// Time.
    pub clock: Clock,
    /// Something was done in this lab that a fresh one would not have.
    pub touched: bool,
    /// The last view, in parts.
    pub picture: Picture,
    /// What Tab completes.
    pub vocabulary: Shared<Vocabulary>,
    /// The terminals.
    pub terminals: Terminals,
    /// The last events, oldest first.
    pub events: Shared<Vec<EventLine>>,
    /// The lesson's text; empty before it has come.
    pub blocks: Shared<Vec<Block>>,
    /// The text can't be had.
    pub has_no_text: bool,
    /// The lesson's text, by steps.
    pub steps: Shared<StepRow>,
    /// All steps are shown, to be read.
    pub all_steps: bool,
    /// Steps whose moment has passed, and why.
    pub missed: Vec<(u32, String)>,
    /// The goals of the lesson.
    pub goals: Shared<Vec<GoalRow>>,
    /// What was said to foreseen mistakes, oldest first.
    pub said: Vec<String>,
    /// What a person should know.
    pub notices: Notices,
    /// The labs that are kept, as last listed.
    pub labs: Shared<Vec<KeptLab>>,
    /// Whether the console is open.
    console: console::ConsoleState,
    /// Panes.
    pub layout: Layout,
    /// What a person has chosen.
    pub settings: Settings,
    /// How far the course went.
    pub progress: Shared<Progress>,
    /// What the column of details is about.
    pub inspected: Option<Inspected>,
    /// The lane that was opened among many.
    pub open_lane: Option<String>,
    /// The window over the page.
    pub dialog: Option<Dialog>,
    /// The command that is looked through.
    pub looked: Shared<Looked>,
    /// What was typed, as a script.
    pub script: Shared<Script>,
    /// The reference that is looked at.
    pub manual: Shared<ManualPage>,
    /// What can be run; empty until the engine has said so.
    pub commands: Shared<Vec<CommandName>>,
    /// Files that are being edited; the first is seen.
    pub editing: Vec<Shared<Editing>>,
    /// Letters are the page's shortcuts, until a terminal is used.
    pub page_keys: bool,
    /// The learner has opened a step while the cluster was starting.
    has_gone_on: bool,
    /// The engine's verdict on the open step.
    pub status: Shared<ottla_view::LessonStatus>,
    /// A step that the learner opened, until the engine confirms it.
    requested_step: Option<u32>,
    /// Another lesson's lab was asked for and is not there yet.
    is_leaving: bool,
    /// A reference was asked for and is not there yet.
    awaits_manual: bool,
    /// When the lab began, and when the learner did something last.
    moments: watch::Moments,
    /// The run as a line, and where on it one stands.
    pub line: line::Line,
    /// The step in the run that the open one branched from.
    fork: fork::Fork,
    /// A second run beside this one.
    pub twin: twin::Twin,
    /// The learner's way through the lesson.
    trail: trail::Trail,
    /// A question about what comes next.
    pub asked: Option<guess::Asked>,
    /// The link that is being made.
    pub sharing: Shared<share::Sharing>,
    /// Somebody's run, from a link.
    pub linked: share::Linked,
    /// The Files dialog.
    pub files: Shared<files::FilesState>,
    /// The New cluster form.
    pub new_cluster: new_cluster::NewCluster,
}

impl State {
    /// The page before the engine has said anything.
    pub fn new(lesson: Option<String>, kept: Kept) -> Self {
        Self {
            lesson,
            engine: Engine::Starting,
            crash: Shared::default(),
            clock: Clock { playing: true, speed: 1_000, waits: None, watches: false },
            touched: false,
            picture: Picture::default(),
            vocabulary: Shared::default(),
            terminals: Terminals::new(kept.history),
            events: Shared::default(),
            blocks: Shared::default(),
            has_no_text: false,
            steps: Shared::default(),
            all_steps: false,
            missed: Vec::new(),
            goals: Shared::default(),
            said: Vec::new(),
            notices: Notices::default(),
            labs: Shared::default(),
            console: console::ConsoleState::default(),
            layout: kept.layout,
            settings: kept.settings,
            progress: Shared::new(kept.progress),
            inspected: None,
            open_lane: None,
            dialog: None,
            looked: Shared::default(),
            script: Shared::default(),
            manual: Shared::default(),
            commands: Shared::default(),
            editing: Vec::new(),
            page_keys: false,
            has_gone_on: false,
            status: Shared::default(),
            requested_step: None,
            is_leaving: false,
            awaits_manual: false,
            moments: watch::Moments::default(),
            line: line::Line::default(),
            fork: fork::Fork::default(),
            twin: twin::Twin::default(),
            trail: trail::Trail::default(),
            asked: None,
            sharing: Shared::default(),
            linked: share::Linked::default(),
            files: Shared::default(),
            new_cluster: new_cluster::NewCluster::default(),
        }
    }
}

/// Whether a shell can run a line; as long as nobody knows the commands any line may be one.
fn runs(commands: &[CommandName], line: &str) -> bool {
    commands.is_empty() || is_command(line, |word| commands.iter().any(|command| command.name == word))
}

/// What the browser kept from an earlier visit.
#[derive(Clone, Debug, Default)]
pub struct Kept {
    /// Panes.
    pub layout: Layout,
    /// Choices.
    pub settings: Settings,
    /// The course.
    pub progress: Progress,
    /// Lines typed, oldest first.
    pub history: Vec<String>,
}

/// What has to happen outside.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// The window is asked for something.
    Host(WindowRequest),
    /// The browser keeps the layout.
    KeepLayout,
    /// The browser keeps the settings, and they take effect.
    KeepSettings,
    /// The browser keeps the progress.
    KeepProgress,
    /// The browser keeps the lines typed.
    KeepHistory,
    /// A file is offered.
    Download {
        /// Its name.
        name: String,
        /// What it says.
        text: String,
    },
    /// The address becomes this one.
    Address(String),
    /// Something gets the focus, by its id.
    Focus(&'static str),
    /// A terminal gets the focus.
    FocusTerminal(usize),
    /// The focus goes back to where it was in the lesson before a terminal got it.
    FocusBack,
}
