//! The engine as the page's worker hosts it: a lab, a lesson's session, and a clock that follows real time.
//!
//! Serves the worker; tested natively. Invariant: it moves messages and time and decides nothing about Kafka; whatever it
//! does to the lab is an input in the lab's journal.

mod advance;
mod again;
mod clock;
mod files;
mod journal;
mod link;
mod open;
mod playback;
pub mod reference;
mod requests;
mod resume;
mod run;
mod saving;
mod screen;
mod snapshot;
mod steps;
mod times;
mod updates;

pub use clock::Clock;
pub use link::Arrival;
pub use resume::Replay;
pub use run::{RunValues, run_key};
pub use screen::screen_key;
pub use times::left_key;

use crate::store::{Keeper, StoreOp};
use ottla_lab::{
    Lab,
    protocol::{LabView, LessonStatus, Running},
};
use ottla_lesson::{GoalState, Patience, Session, WaitsFor};
use ottla_view::messages::Update;
use playback::Playback;
use run::RunWriter;
use screen::Screen;
use std::collections::BTreeSet;
use times::Times;

/// How many terminals a fresh lab has.
const TERMINALS: u32 = 2;
/// Real time between two pictures and between two looks at the goals, in microseconds.
const VIEW_EVERY_US: u64 = 100_000;
const GOALS_EVERY_US: u64 = 300_000;
/// What a picture costs grows with its replicas: each of them puts off the next one by so much, up to a second, so that a
/// page with hundreds of them has time for everything else.
const VIEW_EVERY_US_PER_REPLICA: u64 = 3_000;
const SLOWEST_VIEW_EVERY_US: u64 = 1_000_000;
/// The most partitions that a page can look at: as many as it has room for.
const MOST_LOOKED_AT: usize = 12;
/// So much time has passed for whatever is due now and then.
const AT_ONCE: u64 = SLOWEST_VIEW_EVERY_US;

/// A running lab behind a page.
#[derive(Debug)]
pub struct Engine {
    lab: Lab,
    session: Option<Session>,
    clock: Clock,
    /// Where the lesson has time wait for its reader.
    patience: Patience,
    /// For what time waited when the page was told last.
    waits: Option<WaitsFor>,
    /// `None`: nobody keeps it, so nothing is noted down for that.
    keeper: Option<Keeper>,
    run_writer: RunWriter,
    /// Stores the disks that the run recovered from, or deletes those of an earlier lab.
    recovery_op: Option<StoreOp>,
    playback: Playback,
    terminals: u32,
    restored: bool,
    /// Real time that whoever typed already has waited for the lab, in microseconds.
    late_us: u64,
    /// So many entries of the journal were told to the window; `None`: not even what it begins with.
    told: Option<usize>,
    since_view_us: u64,
    since_goals_us: u64,
    last_view: LabView,
    /// Partitions that the page looks at, such as `orders-7`.
    looked_at: BTreeSet<String>,
    last_running: Vec<Option<Running>>,
    last_goals: Vec<GoalState>,
    last_missed: Vec<(u32, String)>,
    last_status: Option<LessonStatus>,
    /// The past, and other runs.
    times: Times,
    /// What the whole program took when it was looked at last.
    memory_bytes: usize,
    /// What is seen now, to be kept.
    screen: Screen,
    /// What was seen before a reload, until the page was told.
    past: Option<Screen>,
    /// What the greeting tells about a lab that was reopened.
    opening: Vec<Update>,
}

impl Engine {
    /// The program that the engine runs in takes so many bytes: where they grow too many, the past makes room.
    pub fn takes(&mut self, memory_bytes: usize) {
        let before = std::mem::replace(&mut self.memory_bytes, memory_bytes);
        if (1..memory_bytes).contains(&before) {
            self.times.grew(memory_bytes);
        }
    }

    /// The lab, to look at.
    pub fn lab(&self) -> &Lab {
        &self.lab
    }
}

#[cfg(test)]
mod reader_tests;
#[cfg(test)]
mod tests;
