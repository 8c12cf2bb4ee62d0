//! What can happen on the page. Serves every component; invariant: components change nothing themselves, they say one of these.

use super::{
    Dialog, Inspected,
    files::FileAction,
    guess::Guessing,
    layout::{Pane, Separator},
    line::Way,
    notices::Told,
    progress::Progress,
    settings::Theme,
    twin::Differ,
};
use crate::{
    host::WindowEvent,
    model::route::Route,
    protocol::{ClockRequest, ClusterSpec, LabsRequest, Request},
};
use ottla_view::LabInput;

/// Something that happened.
#[derive(Debug, PartialEq)]
pub enum Action {
    /// The window said something.
    Host(WindowEvent),
    /// The address changed.
    Route(Route),
    /// Something for the engine that changes nothing here.
    Engine(Request),
    /// Something a person does to the lab that changes nothing here.
    Lab(LabInput),
    /// A person sent a line in a terminal.
    Line {
        /// Which terminal, from 0.
        terminal: usize,
        /// The line.
        text: String,
    },
    /// A lesson's command is to be typed; it may have several lines.
    Run {
        /// Which terminal, from 0.
        terminal: usize,
        /// The command.
        command: String,
    },
    /// Shows how something is done that a learner was to find, in a run of its own.
    ShowHow {
        /// Which terminal, from 0.
        terminal: usize,
        /// The command.
        command: String,
    },
    /// Several lines were pasted.
    Paste {
        /// Which terminal, from 0.
        terminal: usize,
        /// The lines.
        text: String,
    },
    /// Ctrl-C in a terminal.
    Interrupt(usize),
    /// Ctrl-D in a terminal.
    EndOfInput(usize),
    /// The input has typed the first line of what lessons wanted typed.
    Typed {
        /// Which terminal, from 0.
        terminal: usize,
    },
    /// A lesson's command waits no longer for the program that runs.
    Withdraw {
        /// Which terminal, from 0.
        terminal: usize,
        /// It runs in another terminal; otherwise it does not run.
        run_elsewhere: bool,
    },
    /// The editor of a file closes, with its new text or without.
    Edited {
        /// The editor's process id.
        pid: u32,
        /// The text.
        text: Option<String>,
    },
    /// Clears what a terminal shows.
    Clear(usize),
    /// Brings a terminal to the front.
    Terminal(usize),
    /// One more terminal.
    OpenTerminal,
    /// Time runs, or stands.
    Play(bool),
    /// Virtual seconds a real second, in thousandths.
    Speed(u32),
    /// Brings a pane to the front where one is seen.
    Show(Pane),
    /// Brings a pane to the front and gives it the focus.
    Go(Pane),
    /// Back to where the focus was in the lesson.
    Back,
    /// A pane fills the screen, or the panes share it again.
    Full(Option<Pane>),
    /// Sizes a pane, in percent.
    Resize(Separator, u32),
    /// The size of the panes is as wanted: keep it.
    Resized,
    /// Tables or picture.
    Tables,
    /// Everything that is known of each part, or the stage.
    Everything,
    /// Opens the column of details, or closes it.
    Inspect(Option<Inspected>),
    /// Opens a lane among many, or closes it.
    OpenLane(Option<String>),
    /// Kafka's own topics are shown, or not.
    Internal,
    /// The list of events opens or closes.
    Events,
    /// Makes a link to the run; with a sentence of the person's, or the page's own. Whether the lesson comes along.
    Share(Option<String>, bool),
    /// Plays what led to the moment that is seen.
    Replay,
    /// Back from somebody's run to the own lab.
    Home,
    /// The timeline opens or closes.
    Runs,
    /// Along the line of time.
    Travel(Way),
    /// Deals with a second run beside this one.
    Differ(Differ),
    /// Deals with a question about what comes next.
    Guess(Guessing),
    /// A window over the page opens or closes.
    Dialog(Option<Dialog>),
    /// Looks through the command that begins with this typed line.
    Xray(u64),
    /// Opens one of its requests, by number.
    OpenExchange(u32),
    /// Shows what was typed in a terminal, or in all of them, as a script.
    Script(Option<u32>),
    /// Light or dark.
    Theme(Theme),
    /// Single keys do something, or not.
    Keys(bool),
    /// A notice was read.
    Dismiss(Told),
    /// Takes the kept lab from the other tab.
    TakeOver,
    /// Starts the engine again.
    Restart,
    /// Goes on with the site's newer build.
    Renew,
    /// Makes another cluster for the sandbox: its version, brokers, controllers, seed.
    Make(ClusterSpec),
    /// Uses the Files dialog.
    Files(FileAction),
    /// Starts the lab afresh.
    Reset,
    /// The same, after a question if something would be lost.
    Again,
    /// Saves the run of the engine that died.
    SaveCrash,
    /// Plays a run of a file's text.
    OpenRun(String),
    /// Does something with the labs that are kept.
    Labs(LabsRequest),
    /// Opens the lab in a file.
    OpenFile(web_sys::File),
    /// Commits to an answer.
    Predict {
        /// The question, from 0.
        question: u32,
        /// The answer, from 0.
        answer: u32,
        /// The answer in words.
        words: String,
    },
    /// Opens a step of the lesson, from 0; behind the last one the lesson is finished.
    Step(usize),
    /// Shows all steps, to be read, or the open one.
    AllSteps(bool),
    /// Back to where the open step began.
    TryAgain,
    /// Goes back to the start of an earlier step.
    GoBackTo(u32),
    /// Types a line for the program that runs in a terminal, as a lesson asks for it.
    Feed {
        /// Which terminal, from 0.
        terminal: usize,
        /// The line.
        line: String,
    },
    /// Opens, closes or uses the console.
    Console(super::console::ConsoleAction),
    /// Asks for a hint.
    Hint(String),
    /// Letters are the page's shortcuts from now on, or go to the terminal again.
    PageKeys(bool),
    /// A key was pressed that nothing else wanted.
    Shortcut(String),
    /// Offers the progress as a file.
    ExportProgress,
    /// Takes progress from a file's text.
    ImportProgress(String),
    /// Another tab has kept this progress.
    ReachedElsewhere(Progress),
}

impl Action {
    /// One event, or on to the next interesting one.
    pub fn step(interesting: bool) -> Self {
        Self::Engine(ClockRequest::Step { interesting }.into())
    }
}
