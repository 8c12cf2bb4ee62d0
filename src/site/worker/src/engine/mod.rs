//! The engine that the web worker hosts: a lab, a lesson session, and a clock that follows real time.
//!
//! It routes messages and advances time, and contains no Kafka logic. Everything that it does to the lab is an input in
//! the lab's journal. It is tested natively.

mod advance;
mod challenge;
mod clock;
mod code;
mod files;
mod history;
mod idle;
mod journal;
mod link;
mod moments;
mod open;
mod playback;
#[cfg(any(test, target_arch = "wasm32"))]
mod previous_files;
mod recovery;
pub mod reference;
#[cfg(any(test, target_arch = "wasm32"))]
mod rehearsal;
mod requests;
mod restore;
mod resume;
mod revision;
mod run;
mod saving;
mod screen;
mod snapshot;
mod steps;
mod updates;

pub use clock::{Clock, tick_limit_us};
pub use link::LinkTarget;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use open::in_variant;
#[cfg(target_arch = "wasm32")]
pub(crate) use resume::Reopening;
pub use resume::Replay;
#[cfg(target_arch = "wasm32")]
pub(crate) use revision::stored_revision;
pub use run::RunValues;

use crate::store::LabWriter;
use code::CodeState;
use history::History;
use ottla_lab::Lab;
use ottla_lesson::{AutoPause, PauseReason, Rehearser, Session};
use ottla_view::{
    LabView, LessonStatus, Running,
    messages::{GoalRow, Leftovers, StepVerdict, Update},
};
use playback::Playback;
use run::RunWriter;
use screen::Screen;
use std::collections::BTreeSet;

/// The number of terminals in a new lab.
const TERMINALS: u32 = 2;
/// The real time between view updates and between goal checks, in microseconds.
const VIEW_EVERY_US: u64 = 100_000;
const GOALS_EVERY_US: u64 = 300_000;
/// The view interval per replica, in microseconds, and its maximum. A view's cost grows with the number of replicas, so
/// a page with hundreds of them updates less often to stay responsive.
const VIEW_EVERY_US_PER_REPLICA: u64 = 3_000;
const SLOWEST_VIEW_EVERY_US: u64 = 1_000_000;
/// The maximum number of partitions that the page can inspect in detail, which is as many as it can display.
const MAX_WATCHED_PARTITIONS: usize = 12;
/// An elapsed time that makes all periodic updates due immediately.
const FORCE_UPDATE_US: u64 = SLOWEST_VIEW_EVERY_US;

/// A running lab and the state that its page needs.
#[derive(Debug)]
pub struct Engine {
    lab: Lab,
    session: Option<Session>,
    clock: Clock,
    /// Pauses time while the learner is reading the lesson.
    auto_pause: AutoPause,
    idle: idle::Idle,
    /// The auto-pause reason last sent to the page.
    pause_reason: Option<PauseReason>,
    /// `None` if the lab is not saved. Disk changes are then not tracked.
    lab_writer: Option<LabWriter>,
    run_writer: RunWriter,
    /// The last recovery from disks.
    recovery: Option<Box<resume::Recovery>>,
    /// How often the user has changed the lab or its code since it was opened.
    edits: u64,
    playback: Playback,
    terminals: u32,
    restored: bool,
    /// The revision that the lab was saved with, if its lesson has another one.
    outdated_revision: Option<u32>,
    /// The real time that input typed during startup has waited for the lab, in microseconds.
    startup_delay_us: u64,
    /// The number of journal entries sent to the window, or `None` before the header is sent.
    sent_entries: Option<usize>,
    since_view_us: u64,
    since_goals_us: u64,
    last_view: LabView,
    /// The partitions that the page shows in detail, such as `orders-7`.
    watched_partitions: BTreeSet<String>,
    last_running: Vec<Option<Running>>,
    last_goals: Vec<GoalRow>,
    last_status: Option<(LessonStatus, StepVerdict, Leftovers)>,
    /// `None` until the host starts rehearsals, whose code is in a chunk.
    rehearser: Option<Box<Rehearser>>,
    pacer: moments::Pacer,
    /// The run's history and the other branches.
    history: History,
    /// The worker's memory size at the last check.
    memory_bytes: usize,
    /// The current terminal text and leaders, for saving.
    screen: Screen,
    /// The screen from before a reload, until it is sent to the page.
    saved_screen: Option<Screen>,
    /// Further initial updates for a reopened lab.
    reopen_updates: Vec<Update>,
    /// The learner's source files and their test.
    code: CodeState,
    /// The latest check of a challenge's solution.
    check: Option<Box<challenge::Check>>,
    saved_check: Option<challenge::SavedCheck>,
    last_dashboard: Option<Box<ottla_view::messages::Dashboard>>,
    /// Whether this engine shows a failed run of another engine's check.
    is_check_run: bool,
}

impl Engine {
    /// Reports the worker's memory size. If it grows too large, checkpoints are dropped.
    pub fn report_memory(&mut self, memory_bytes: usize) {
        let before = std::mem::replace(&mut self.memory_bytes, memory_bytes);
        if (1..memory_bytes).contains(&before) {
            self.history.on_memory_growth(memory_bytes);
        }
    }

    /// Whether the page is hidden.
    pub fn is_hidden(&self) -> bool {
        self.clock.is_hidden()
    }

    /// The lab that is shown.
    pub fn lab(&self) -> &Lab {
        self.test_lab().unwrap_or(&self.lab)
    }
}

#[cfg(test)]
mod advance_tests;
#[cfg(test)]
mod auto_pause_tests;
#[cfg(test)]
mod contents_tests;
#[cfg(test)]
mod divergence_tests;
#[cfg(test)]
mod tests;
