//! The engine as the page's worker hosts it: a lab, a lesson's session, and a clock that follows real time.
//!
//! Serves the worker; tested natively. Invariant: it moves messages and time and decides nothing about Kafka; whatever it
//! does to the lab is an input in the lab's journal.

mod again;
mod clock;
mod link;
mod playback;
pub mod reference;
mod resume;
mod run;
mod saving;
mod screen;
mod snapshot;
mod steps;
mod times;

pub use clock::Clock;
pub use link::Arrival;
pub use resume::Replay;
pub use run::{RunValues, run_key};
pub use screen::screen_key;
pub use times::left_key;

use crate::{
    messages::msg,
    store::{Keeper, Kept, StoreOp},
};
use ottla_lab::{
    Lab, LabConfig, LabError,
    protocol::{LabInput, LabView, LessonStatus, Running, replicas},
};
use ottla_lesson::{GoalState, Lesson, Patience, Session, WaitsFor};
use ottla_view::messages::{FromEngine, GoalRow, Notice, ToEngine};
use ottla_world::{JournalEntry, Time};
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
/// The longest wait that is made up for, in microseconds, and how much faster than time that ends.
const MOST_LATE_US: u64 = 600_000;
const LATE_FADES: u64 = 4;
/// The longest jump to the next interesting event, in milliseconds of virtual time.
const JUMP_LIMIT_MS: u64 = 600_000;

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
    opening: Vec<FromEngine>,
}

impl Engine {
    /// Opens a lesson's lab, or the sandbox, from what was kept of it, or afresh.
    ///
    /// # Errors
    /// There is no such lesson, its lab can't be made, or its setup fails.
    pub fn open(lesson: Option<&str>, kept: Option<&Kept>) -> Result<Engine, String> {
        Engine::open_with(lesson, kept, LabConfig::default())
    }

    /// The same, with a sandbox as it was asked for.
    ///
    /// # Errors
    /// As [`Engine::open`].
    pub fn open_with(lesson: Option<&str>, kept: Option<&Kept>, sandbox: LabConfig) -> Result<Engine, String> {
        let lesson = lesson.map(Lesson::played).transpose().map_err(|e| e.to_string())?;
        let lab = match kept {
            // What was kept goes on with the cluster it was kept with, whatever the lesson says since.
            Some(kept) => {
                Lab::reopen(kept.meta.config.clone(), kept.disks.clone(), Time::from_micros(kept.meta.now_us))
            }
            None => Lab::new(lesson.as_ref().map_or(sandbox, Lesson::lab_config)),
        };
        let mut lab = lab.map_err(|e: LabError| e.to_string())?;
        lab.settle();
        let done = kept.map(|kept| kept.meta.goals.clone()).unwrap_or_default();
        let terminals = kept.map_or(TERMINALS, |kept| kept.meta.terminals.clamp(TERMINALS, 8));
        if let (None, Some(lesson)) = (kept, &lesson) {
            set_up(&mut lab, lesson)?;
        }
        for _ in 0..terminals {
            lab.apply(&LabInput::OpenTerminal);
        }
        let patience = lesson.as_ref().map(|lesson| Patience::new(lesson, lab.now())).unwrap_or_default();
        let session = lesson.map(|lesson| Session::new(lesson, done));
        Ok(Engine { restored: kept.is_some(), ..Engine::over(lab, session, patience, terminals) })
    }

    /// Opens a recorded run at its beginning; time stands, so that it can be watched from its first event.
    ///
    /// # Errors
    /// Text that is no journal, or one of a lab out of bounds.
    pub fn open_run(text: &str) -> Result<Engine, String> {
        Playback::open(text).map(|(lab, playback, terminals)| Engine::playing(lab, playback, terminals))
    }

    fn playing(lab: Lab, playback: Playback, terminals: u32) -> Engine {
        let mut clock = Clock::default();
        clock.set(false, clock.speed());
        Engine { playback, clock, ..Engine::over(lab, None, Patience::default(), terminals) }
    }

    fn over(lab: Lab, session: Option<Session>, patience: Patience, terminals: u32) -> Engine {
        Engine {
            keeper: None,
            run_writer: RunWriter::default(),
            recovery_op: None,
            playback: Playback::default(),
            session,
            clock: Clock::default(),
            patience,
            waits: None,
            terminals,
            restored: false,
            late_us: 0,
            told: None,
            since_view_us: VIEW_EVERY_US,
            since_goals_us: GOALS_EVERY_US,
            last_view: LabView::default(),
            looked_at: BTreeSet::new(),
            last_running: Vec::new(),
            last_goals: Vec::new(),
            last_missed: Vec::new(),
            last_status: None,
            times: Times::default(),
            memory_bytes: 0,
            screen: Screen::default(),
            past: None,
            opening: Vec::new(),
            lab,
        }
    }

    /// The messages that tell a page what it looks at.
    pub fn greeting(&mut self) -> Vec<FromEngine> {
        self.begin_times();
        let lesson = self.session.as_ref().map(|s| s.lesson().id.clone());
        let (restored, terminals) = (self.restored, self.terminals);
        let mut all = vec![FromEngine::Opened { lesson, restored, terminals }, self.clock_message()];
        all.extend(self.past());
        all.append(&mut self.opening);
        all.extend(self.news(AT_ONCE));
        all.extend(self.left_runs());
        let other_version = self.playback.other_version.take();
        all.extend(other_version.map(|version| FromEngine::Notice(Notice::OtherVersion(version))));
        all
    }

    /// The run as far as it went. It follows the greeting: of a lab that was kept it holds the disks, and the picture does not wait for that.
    pub fn beginning(&mut self) -> FromEngine {
        let header = serde_json::to_string(&self.lab.journal().header).expect("a header has string keys only");
        self.told = Some(0);
        FromEngine::Run([vec![header], self.untold()].concat())
    }

    /// What the window must know before the engine takes `message`, and perhaps dies of it: the run with what is about to be done.
    pub fn foretell(&mut self, message: &ToEngine) -> Vec<FromEngine> {
        let ToEngine::Input(input) = message else { return Vec::new() };
        let mut all = self.begin_run();
        let mut lines = self.untold();
        let entry = JournalEntry { at: self.lab.now(), input };
        lines.push(serde_json::to_string(&entry).expect("inputs have string keys only"));
        if let Some(told) = &mut self.told {
            *told += 1;
            all.push(FromEngine::Run(lines));
        }
        all
    }

    /// The journal's lines that the window does not know.
    fn untold(&mut self) -> Vec<String> {
        let Some(told) = &mut self.told else { return Vec::new() };
        let lines = self.lab.journal_lines(*told);
        *told += lines.len();
        lines
    }

    /// Takes a message of the page. Opening another lab, storage and panics are the host's business.
    pub fn handle(&mut self, message: &ToEngine) -> Vec<FromEngine> {
        match message {
            ToEngine::Input(input) => self.input(input),
            ToEngine::Predict { question, .. } => {
                self.patience.answered(*question);
                self.news(0)
            }
            ToEngine::Begin { step } => self.begin_step(*step),
            ToEngine::TryAgain => self.restart_step(None),
            ToEngine::GoBackTo { step } => self.restart_step(Some(*step)),
            ToEngine::ImportProgress { step, tasks } => self.import_progress(*step, tasks),
            ToEngine::Play => {
                self.patience.let_go(&self.lab);
                self.set_clock(true, self.clock.speed())
            }
            ToEngine::Pause => self.set_clock(false, self.clock.speed()),
            ToEngine::Speed(speed) => self.set_clock(self.clock.is_playing(), *speed),
            ToEngine::Step { interesting } => {
                self.step(*interesting);
                self.arrive().unwrap_or_else(|| self.news(AT_ONCE))
            }
            ToEngine::Hidden(hidden) => {
                self.clock.rest(*hidden);
                if *hidden { Vec::new() } else { self.news(AT_ONCE) }
            }
            ToEngine::Look(partitions) => {
                self.looked_at = partitions.iter().take(MOST_LOOKED_AT).cloned().collect();
                self.news(AT_ONCE)
            }
            ToEngine::Hint { goal } => {
                if let Some(session) = &mut self.session {
                    session.hint(goal);
                }
                self.goals()
            }
            &ToEngine::Xray { line } => vec![FromEngine::Xray { line, view: self.lab.xray(line).map(Box::new) }],
            ToEngine::XrayExchange { line, number } => {
                self.lab.xray_exchange(*line, *number).map(Box::new).map(FromEngine::XrayExchange).into_iter().collect()
            }
            ToEngine::Why(trouble) => vec![FromEngine::Why(self.lab.why(trouble).map(Box::new))],
            &ToEngine::Script { terminal } => vec![FromEngine::Script { terminal, text: self.lab.script(terminal) }],
            ToEngine::Complete { terminal, before } => {
                vec![FromEngine::Offers(self.lab.offers(*terminal, before, &self.last_view))]
            }
            ToEngine::DownloadJournal => vec![FromEngine::Journal(self.newest().journal().to_text())],
            ToEngine::Visit { .. }
            | ToEngine::Now
            | ToEngine::Undo
            | ToEngine::Part
            | ToEngine::GoOnWith { .. }
            | ToEngine::Drop { .. }
            | ToEngine::Differently(_)
            | ToEngine::Compare { .. }
            | ToEngine::Guess
            | ToEngine::Share { .. } => self.go_through_time(message),
            ToEngine::Open { .. }
            | ToEngine::OpenLesson { .. }
            | ToEngine::Reset
            | ToEngine::Make { .. }
            | ToEngine::OpenRun(_)
            | ToEngine::OpenLink(_)
            | ToEngine::Release
            | ToEngine::AfterCrash
            | ToEngine::Labs(_)
            | ToEngine::Manual(_)
            | ToEngine::Export
            | ToEngine::Panic => Vec::new(),
        }
    }

    /// So much real time has passed: virtual time follows. While nobody sees the page there is nothing to do.
    pub fn tick(&mut self, elapsed_us: u64) -> Vec<FromEngine> {
        if self.clock.is_resting() {
            return Vec::new();
        }
        // What waited comes at once; who types later has not.
        self.late_us = self.late_us.saturating_sub(LATE_FADES * elapsed_us);
        if let Some(until) = self.clock.target(self.lab.now(), elapsed_us) {
            self.pass(until);
        }
        self.arrive().unwrap_or_else(|| self.news(elapsed_us))
    }

    /// The program that the engine runs in takes so many bytes: where they grow too many, the past makes room.
    pub fn takes(&mut self, memory_bytes: usize) {
        let before = std::mem::replace(&mut self.memory_bytes, memory_bytes);
        if (1..memory_bytes).contains(&before) {
            self.times.grew(memory_bytes);
        }
    }

    fn pass(&mut self, until: Time) {
        let (playback, times) = (&mut self.playback, &mut self.times);
        if let Some(newest) = times.until() {
            // What is over waits for nobody.
            clock::pass(&mut self.lab, playback, until.min(newest), |_, _| {});
            return times.pass_twin(self.lab.now());
        }
        let mut told = |lab: &Lab, input: &LabInput| times.does(lab, input);
        if self.clock.is_fast() {
            clock::pass(&mut self.lab, playback, until, told);
        } else {
            self.patience.pass(&mut self.lab, until, |lab, until| clock::pass(lab, playback, until, &mut told));
        }
        self.pass_times();
    }

    /// Whoever watches the past is in the present at its end.
    fn arrive(&mut self) -> Option<Vec<FromEngine>> {
        let is_there = self.clock.is_playing() && self.times.until()? <= self.lab.now();
        is_there
            .then(|| if self.times.is_compared() { self.set_clock(false, self.clock.speed()) } else { self.back_now() })
    }

    /// Somebody does something to the lab.
    fn input(&mut self, input: &LabInput) -> Vec<FromEngine> {
        let mut all = self.begin_run();
        self.playback.leave();
        if *input == LabInput::OpenTerminal {
            self.terminals += 1;
        }
        self.patience.stepped(input, self.lab.now());
        self.times.does(&self.lab, input);
        self.lab.apply(input);
        if let (Some(until), late_us @ 1..) = (self.clock.target(self.lab.now(), 0), std::mem::take(&mut self.late_us))
        {
            self.pass(until + late_us);
        }
        all.extend(self.news(AT_ONCE));
        all
    }

    /// So much real time has passed before the lab was there: a line that waited for it is answered as if it had not had to.
    pub fn make_up_for(&mut self, waited_us: u64) {
        self.late_us = waited_us.min(MOST_LATE_US);
    }

    /// The lab, to look at.
    pub fn lab(&self) -> &Lab {
        &self.lab
    }

    fn step(&mut self, interesting: bool) {
        self.clock.set(false, self.clock.speed());
        let limit = if interesting { self.lab.now().plus_millis(JUMP_LIMIT_MS) } else { Time::MAX };
        let limit = self.times.until().unwrap_or(limit).min(limit);
        loop {
            let recorded = self.playback.next_at();
            let happened = self.lab.step(recorded.map_or(limit, |at| at.min(limit)));
            if !happened && recorded.is_some_and(|at| at <= limit) {
                self.lab.run_until(recorded.unwrap_or(limit));
                let times = &mut self.times;
                self.playback.apply_due(&mut self.lab, |lab, input| times.does(lab, input));
            } else if !happened {
                return;
            }
            if !interesting || self.lab.last_event_is_interesting() {
                return;
            }
        }
    }

    fn set_clock(&mut self, playing: bool, speed: u32) -> Vec<FromEngine> {
        self.clock.set(playing, speed);
        self.waits = self.waits_for();
        vec![self.clock_message()]
    }

    fn clock_message(&self) -> FromEngine {
        FromEngine::Clock { playing: self.clock.is_playing(), speed: self.clock.speed(), waits: self.waits }
    }

    /// For what time waits although it was told to run.
    fn waits_for(&self) -> Option<WaitsFor> {
        self.patience.holds().filter(|_| self.clock.is_playing() && !self.clock.is_fast())
    }

    /// What is new for the page: text at once, pictures and goals now and then.
    fn news(&mut self, elapsed_us: u64) -> Vec<FromEngine> {
        let is_past = self.times.is_away();
        let lines = if is_past { Vec::new() } else { self.untold() };
        let mut all = if lines.is_empty() { Vec::new() } else { vec![FromEngine::Run(lines)] };
        // Before the text: whoever sees a typed line come back knows what came of it.
        let running = self.lab.running();
        if running != self.last_running {
            self.last_running.clone_from(&running);
            all.push(FromEngine::Running(running));
        }
        let chunks = self.lab.take_chunks();
        if !chunks.is_empty() {
            self.screen.hear(&chunks);
            self.times.printed(self.lab.now(), &chunks);
            all.push(FromEngine::Terminal(chunks));
        }
        let (marks, editing, events) = (self.lab.take_marks(), self.lab.take_editing(), self.lab.take_events());
        if !marks.is_empty() {
            self.screen.mark(&marks);
            all.push(FromEngine::Marks(marks));
        }
        // All that was told when it happened.
        if !is_past {
            all.extend(editing.into_iter().map(FromEngine::Edit));
            if !events.is_empty() {
                self.times.happened(&events);
                all.push(FromEngine::Events(events));
            }
        }
        self.since_view_us = self.since_view_us.saturating_add(elapsed_us);
        if self.since_view_us >= self.view_every_us() {
            self.since_view_us = 0;
            let view = self.lab.picture(&self.looked_at);
            if view != self.last_view {
                self.screen.see(&view);
                self.times.booked(&view);
                self.last_view = view.clone();
                all.push(FromEngine::View(Box::new(view)));
                all.extend(self.beside());
            }
        }
        all.extend(self.times.news());
        self.since_goals_us = self.since_goals_us.saturating_add(elapsed_us);
        if self.since_goals_us >= GOALS_EVERY_US {
            self.since_goals_us = 0;
            all.extend(self.goals());
            self.patience.look(&self.lab);
        }
        all.extend(self.progress());
        if self.waits != self.waits_for() {
            self.waits = self.waits_for();
            if self.waits.is_some() {
                // Nobody knows for how long: what was written is kept first, as before a pause.
                self.sync();
            }
            all.push(self.clock_message());
        }
        all
    }

    fn view_every_us(&self) -> u64 {
        let replicas = replicas(&self.last_view.topics) as u64;
        (replicas * VIEW_EVERY_US_PER_REPLICA).clamp(VIEW_EVERY_US, SLOWEST_VIEW_EVERY_US)
    }

    fn goals(&mut self) -> Vec<FromEngine> {
        let Some(session) = &mut self.session else { return Vec::new() };
        let (goals, said) = session.look(&self.lab);
        let is_past = self.times.is_away();
        let mut all: Vec<FromEngine> = said.into_iter().filter(|_| !is_past).map(FromEngine::Say).collect();
        if goals != self.last_goals {
            self.last_goals = goals.clone();
            all.push(FromEngine::Goals(goals.into_iter().map(row).collect()));
        }
        if !is_past && session.missed() != self.last_missed {
            self.last_missed = session.missed().to_vec();
            all.push(FromEngine::Missed(self.last_missed.clone()));
        }
        all
    }
}

fn row(state: GoalState) -> GoalRow {
    let GoalState { id, text, done, missing, hints, more_hints } = state;
    GoalRow { id, text, done, missing, hints, more_hints }
}

fn set_up(lab: &mut Lab, lesson: &Lesson) -> Result<(), String> {
    for script in &lesson.setup {
        let Some(spawned) = lab.apply(&LabInput::Run { script: script.clone(), stdin: None }) else { continue };
        let limit = lab.now().plus_millis(60_000);
        while lab.exit_code(&spawned).is_none() && lab.step(limit) {}
        if lab.exit_code(&spawned) != Some(0) {
            return Err(msg!(error_lesson_setup, script));
        }
    }
    Ok(())
}

#[cfg(test)]
mod reader_tests;
#[cfg(test)]
mod tests;
