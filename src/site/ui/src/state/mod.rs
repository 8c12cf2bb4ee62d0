//! The UI's state and its reducer. [`State::apply`] returns browser calls and engine requests as [`Effect`]s.

pub(crate) mod action;
mod apply;
pub(crate) mod attempts;
pub(crate) mod build;
pub(crate) mod challenge;
pub(crate) mod cluster;
mod code;
pub(crate) mod compose;
pub(crate) mod console;
pub(crate) mod files;
mod fork;
pub(crate) mod incident;
pub(crate) mod layout;
pub(crate) mod live;
mod moments;
pub(crate) mod new_cluster;
pub(crate) mod notices;
pub(crate) mod open_step;
mod outdated;
mod pacing;
pub(crate) mod prediction;
pub(crate) mod progress;
mod puzzle;
pub(crate) mod results;
mod resume;
#[cfg(test)]
pub(crate) mod sample;
mod saving;
mod scope;
pub(crate) mod selection;
pub(crate) mod settings;
pub(crate) mod share;
pub(crate) mod space;
pub(crate) mod starts;
mod steps;
pub(crate) mod subject;
mod temporary_progress;
pub(crate) mod terminal;
mod time;
pub(crate) mod timeline;
mod typing;
mod variant;
pub(crate) mod what_if;
mod why;
pub(crate) mod why_offers;
pub(crate) mod xray;

pub(crate) use self::{
    apply::DIAGRAM_ID,
    steps::DOCK_BUTTON,
    typing::{input_id, terminal_id},
    why::Answer,
};
use self::{
    cluster::ClusterSnapshot,
    layout::Layout,
    notices::Notices,
    progress::Progress,
    settings::Settings,
    terminal::Terminals,
    xray::{OpenXray, Script},
};
use crate::{
    host::WindowRequest,
    model::{steps::LessonSteps, vocabulary::Vocabulary},
    shared::Shared,
};
use ottla_lesson_format::{Block, Staging};
use ottla_view::{
    EventLine, ManualPage, Symptom, is_command,
    messages::{CommandName, GoalRow, PauseReason, SaveState, SavedLab},
};

/// The maximum number of entries in the event log.
pub(crate) const MAX_EVENTS: usize = 500;

/// The engine's status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Engine {
    /// It has started but has not opened the lab yet.
    Starting,
    /// It is running.
    Running,
    /// It crashed and was not restarted.
    Stopped,
}

/// The engine's most recent crash.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Crash {
    /// The crash message.
    pub message: String,
    /// The journal up to the crash. If the last engine never opened a lab, this is from an earlier crash.
    pub journal: Option<String>,
}

/// The playback state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Clock {
    /// Whether playback is on.
    pub playing: bool,
    /// The playback speed, in thousandths of real time.
    pub speed: u32,
    /// Set if playback is on but paused automatically for the learner.
    pub pause_reason: Option<PauseReason>,
    /// Whether time is briefly slowed down to show an event.
    pub is_slowed: bool,
}

/// The normal playback speed. Speeds are in thousandths of real time.
pub(crate) const REAL_TIME: u32 = 1000;

impl Clock {
    /// Whether time is advancing.
    pub(crate) fn is_running(&self) -> bool {
        self.playing && self.pause_reason.is_none()
    }
}

/// A modal dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dialog {
    /// The lesson picker.
    Lessons,
    /// Settings.
    Settings,
    /// Help.
    Help,
    /// A command's trace.
    Xray,
    /// The typed commands as a script.
    Script,
    /// A tool's manual page.
    Tool,
    /// The confirmation for resetting the lab.
    ConfirmReset,
    /// A link to the run.
    Share,
    /// Uploads and downloads.
    Files,
    /// The confirmation for showing a challenge's solution.
    Solution,
    /// The form for a new cluster.
    NewCluster,
    /// The question whether a Compose file may replace the saved sandbox.
    Compose,
    /// The contents of the run that crashed the engine, and its download.
    FailedRun,
    /// A form that writes a command.
    Form,
}

/// The subject of the details panel.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Inspected {
    /// A broker or controller.
    Node(i32),
    /// A program, by its process id.
    Program(u32),
    /// A partition, as `orders-0`.
    Lane(String),
    /// A record: its partition and offset.
    Record(String, i64),
    /// The delivery ledger.
    Ledger,
    /// A problem, and its causes once they have arrived.
    Why(Symptom, Option<Shared<Answer>>),
}

/// The complete state of the UI.
#[derive(Clone, Debug)]
pub(crate) struct State {
    /// The lesson's id; `None` is the sandbox.
    pub lesson: Option<String>,
    /// The engine's status.
    pub engine: Engine,
    /// The progress of the replay that reopens a saved lab, in thousandths.
    pub replay_progress: Option<u32>,
    /// The most recent crash, if any.
    pub crash: Shared<Crash>,
    /// The playback state.
    pub clock: Clock,
    /// Whether resetting the lab would lose work.
    pub is_modified: bool,
    /// The latest view of the lab.
    pub snapshot: ClusterSnapshot,
    /// The names of commands, topics, groups and brokers, for word suggestions.
    pub vocabulary: Shared<Vocabulary>,
    /// The terminals.
    pub terminals: Terminals,
    /// The most recent events, oldest first.
    pub events: Shared<Vec<EventLine>>,
    /// The lesson's text; empty until it has loaded.
    pub blocks: Shared<Vec<Block>>,
    /// Whether the text failed to load.
    pub text_failed: bool,
    /// The lesson's text, split into steps.
    pub steps: Shared<LessonSteps>,
    /// The lesson's actors, and what its steps draw.
    pub staging: Shared<Staging>,
    /// The state of the open step that the engine does not track, such as the selected answer.
    pub step_state: open_step::StepState,
    moments: moments::MomentsState,
    puzzle_route: puzzle::PuzzleRoute,
    /// What is selected in the diagram.
    pub selection: Option<selection::Selection>,
    attempts: attempts::Attempts,
    /// Whether all steps are shown for reading.
    pub all_steps: bool,
    /// Whether the learner has opened the experiment that follows the last step, and has not finished it.
    is_experimenting: bool,
    /// The goals of the lesson.
    pub goals: Shared<Vec<GoalRow>>,
    /// The lesson's feedback on anticipated mistakes, oldest first.
    pub feedback: Vec<String>,
    /// The active notices.
    pub notices: Notices,
    /// The saved labs, as last listed.
    pub labs: Shared<Vec<SavedLab>>,
    /// Whether the lab is being saved.
    pub saving: SaveState,
    /// Whether the worker has work that it cannot save now.
    has_unsaved_work: bool,
    /// A line was typed, and the save that follows it has not ended.
    has_unsaved_line: bool,
    /// What the link or download of the open dialog contains.
    pub run_contents: Shared<Option<ottla_view::RunContents>>,
    /// Whether the console or the Code view is open.
    console: console::ConsoleState,
    /// The run of "Test under faults" that is shown instead of the learner's own.
    test_run: Option<code::TestRun>,
    /// The pane layout.
    pub layout: Layout,
    /// The user's settings.
    pub settings: Settings,
    /// The learner's progress in the course.
    pub progress: Shared<Progress>,
    /// The subject of the details panel.
    pub inspected: Option<Inspected>,
    /// The expanded partition in a large topic.
    pub open_lane: Option<String>,
    /// The open dialog.
    pub dialog: Option<Dialog>,
    /// The form that was opened last: its purpose, and its values at that time.
    pub form: Option<(build::Build, crate::model::form::Form)>,
    /// The open command trace.
    pub xray: Shared<OpenXray>,
    /// The typed commands as a script.
    pub script: Shared<Script>,
    /// The open manual page.
    pub manual: Shared<ManualPage>,
    /// The available commands; empty until the engine has sent them.
    pub commands: Shared<Vec<CommandName>>,
    /// Whether letter keys act as page shortcuts. This ends when a terminal is used.
    pub shortcut_mode: bool,
    /// The learner has opened a step while the cluster was starting.
    advanced_during_startup: bool,
    /// The engine's latest report on the open step and its tasks.
    pub status: Shared<ottla_view::LessonStatus>,
    /// A step that the learner opened, until the engine confirms it.
    requested_step: Option<u32>,
    /// Another lesson's lab has been requested and has not opened yet.
    is_leaving: bool,
    /// The open lab was saved with another revision of the lesson.
    is_outdated: bool,
    /// A manual page has been requested and has not arrived yet.
    awaits_manual: bool,
    /// When the lab started, and when the learner last acted.
    event_times: pacing::EventTimes,
    /// The timeline and the displayed position on it.
    pub timeline: timeline::Timeline,
    /// The step in the run that the open one branched from.
    fork: fork::Fork,
    /// The problems on the page, and which of them can be explained.
    pub why_offers: why_offers::WhyOffers,
    /// The what-if run shown beside this one.
    pub what_if: what_if::WhatIf,
    /// The progress shown after a rewind or for a shared run.
    temporary_progress: temporary_progress::TemporaryProgress,
    /// The open prediction about what happens next.
    pub prediction: Option<prediction::OpenPrediction>,
    /// The link being created.
    pub link_draft: Shared<share::LinkDraft>,
    /// The shared run opened from a link.
    pub shared_run: share::SharedRunState,
    /// The Files dialog.
    pub files: Shared<files::FilesState>,
    /// The open challenge.
    pub challenge: challenge::ChallengeState,
    /// Whether the cause of an incident is concealed. A rewind does not change this.
    pub is_concealed: bool,
    /// The New cluster form.
    pub new_cluster: new_cluster::NewCluster,
    /// A Compose file that is to run in the sandbox.
    pub compose: compose::ComposeStart,
    /// The sandbox's starting points.
    starts: starts::Starts,
}

impl State {
    /// The initial state, before any message from the engine.
    pub(crate) fn new(lesson: Option<String>, saved: SavedState) -> Self {
        Self {
            lesson,
            engine: Engine::Starting,
            replay_progress: None,
            crash: Shared::default(),
            clock: Clock { playing: true, speed: 1_000, pause_reason: None, is_slowed: false },
            is_modified: false,
            snapshot: ClusterSnapshot::default(),
            vocabulary: Shared::default(),
            terminals: Terminals::new(saved.history),
            events: Shared::default(),
            blocks: Shared::default(),
            text_failed: false,
            steps: Shared::default(),
            staging: Shared::default(),
            step_state: open_step::StepState::default(),
            moments: moments::MomentsState::default(),
            puzzle_route: puzzle::PuzzleRoute::None,
            selection: None,
            attempts: attempts::Attempts::default(),
            all_steps: false,
            is_experimenting: false,
            goals: Shared::default(),
            feedback: Vec::new(),
            notices: Notices::default(),
            labs: Shared::default(),
            saving: SaveState::default(),
            has_unsaved_work: false,
            has_unsaved_line: false,
            run_contents: Shared::default(),
            console: console::ConsoleState::default(),
            test_run: None,
            layout: saved.layout,
            settings: saved.settings,
            progress: Shared::new(saved.progress),
            inspected: None,
            open_lane: None,
            dialog: None,
            form: None,
            xray: Shared::default(),
            script: Shared::default(),
            manual: Shared::default(),
            commands: Shared::default(),
            shortcut_mode: false,
            advanced_during_startup: false,
            status: Shared::default(),
            requested_step: None,
            is_leaving: false,
            is_outdated: false,
            awaits_manual: false,
            event_times: pacing::EventTimes::default(),
            timeline: timeline::Timeline::default(),
            fork: fork::Fork::default(),
            why_offers: why_offers::WhyOffers::default(),
            what_if: what_if::WhatIf::default(),
            temporary_progress: temporary_progress::TemporaryProgress::default(),
            prediction: None,
            link_draft: Shared::default(),
            shared_run: share::SharedRunState::default(),
            files: Shared::default(),
            challenge: challenge::ChallengeState::default(),
            is_concealed: false,
            new_cluster: new_cluster::NewCluster::default(),
            compose: compose::ComposeStart::None,
            starts: starts::Starts::default(),
        }
    }
}

/// Whether a line is a shell command. Until the commands are known, every line counts as one.
fn is_shell_command(commands: &[CommandName], line: &str) -> bool {
    commands.is_empty() || is_command(line, |word| commands.iter().any(|command| command.name == word))
}

/// The state saved by an earlier visit.
#[derive(Clone, Debug, Default)]
pub(crate) struct SavedState {
    /// The pane layout.
    pub layout: Layout,
    /// The user's settings.
    pub settings: Settings,
    /// The course progress.
    pub progress: Progress,
    /// The command history, oldest first.
    pub history: Vec<String>,
}

/// A side effect requested by the reducer.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Effect {
    /// Sends a request to the host.
    Host(WindowRequest),
    /// Sends a request to the engine.
    Engine(ottla_view::messages::Request),
    /// Saves the layout.
    SaveLayout,
    /// Saves and applies the settings.
    SaveSettings,
    /// Saves the progress.
    SaveProgress,
    /// Adds the saved progress to the one in memory.
    MergeProgress,
    /// Downloads the progress as a file.
    ExportProgress,
    /// Adds the progress in a file's contents.
    ImportProgress(String),
    /// Saves the command history.
    SaveHistory,
    /// Downloads a file.
    Download {
        /// Its name.
        name: String,
        /// Its contents.
        text: String,
    },
    /// Opens the editor with a lesson that is made from this journal.
    WriteLesson(String),
    /// Sets the URL fragment.
    SetFragment(String),
    /// Puts a variant number into the URL fragment, if the fragment names the challenge with this id.
    SetVariantFragment(String, u32),
    /// Replaces the URL fragment of a puzzle with that of its lesson.
    LeavePuzzleFragment,
    /// Sets this attribute of the root element to an acknowledgement's number, after rendering.
    Acknowledge(&'static str, u32),
    /// Sets this attribute of the root element to this value.
    SetRootAttribute(&'static str, &'static str),
    /// Focuses the element with this id.
    Focus(&'static str),
    /// Focuses a terminal.
    FocusTerminal(usize),
    /// Returns the focus to where it was in the lesson before a terminal took it.
    FocusLesson,
}
