//! Replays a run at full speed, with checkpoints, and records the same timeline and terminal text as a run that is watched.

use super::{
    checkpoints::Checkpoints,
    step_starts::{LessonProgress, Position, StepStart},
    timeline::{Timeline, is_user_input},
};
use crate::engine::snapshot::Snapshot;
use ottla_lab::Lab;
use ottla_view::{
    EditRequest, EventLine, LabInput,
    messages::{ClusterUpdate, HistoryUpdate, TerminalUpdate, Update},
};
use ottla_world::{JournalEntry, Time};
use std::{collections::VecDeque, rc::Rc};

/// The virtual time between two polls of the lab's output, in milliseconds.
const POLL_MS: u64 = 1_000;
/// A replay that is not sliced gives up after this many events, so that the page keeps responding.
const MAX_EVENTS: u64 = 20_000_000;
/// Events between two checks of the deadline.
const EVENTS_PER_DEADLINE_CHECK: u64 = 32;
/// The number of lines that the page's event log holds.
const MAX_EVENT_LINES: usize = 500;

type Entry = JournalEntry<LabInput>;
/// Whether a replay is to stop here.
type ShouldStop<'a> = &'a mut dyn FnMut(&Lab) -> bool;

/// The replay of a stored run, in as many slices as the caller needs. It restores the lesson's progress along the way.
#[derive(Debug)]
pub(in crate::engine) struct RunReplay {
    player: Player,
    entries: Vec<Entry>,
    start: Time,
    end: Time,
    /// Where the first terminal opens, which ends the lesson's setup; `None` once it is passed. The timeline omits the setup.
    setup_end: Option<Position>,
    progress: LessonProgress,
}

impl RunReplay {
    /// Prepares to replay the `entries` that `start` has not applied yet, up to `end`.
    pub(in crate::engine) fn new(start: Snapshot, entries: Vec<Entry>, end: Time, progress: LessonProgress) -> Self {
        let mut unapplied = entries.iter().enumerate().skip(start.lab.entries().len());
        let first_terminal = unapplied.find(|(_, entry)| entry.input == LabInput::OpenTerminal);
        let setup_end = first_terminal.map(|(index, entry)| Position { entries: index, at: entry.at });
        RunReplay { start: start.lab.now(), player: Player::new(start), entries, end, setup_end, progress }
    }

    /// Continues until `is_overdue` returns true. Returns whether the end is reached.
    pub(in crate::engine) fn run(&mut self, is_overdue: &mut dyn FnMut() -> bool) -> bool {
        self.run_until(&mut |_| is_overdue())
    }

    /// Replays the whole run in one call. Returns `None` if it has too many events.
    pub(super) fn run_at_once(mut self) -> Option<Player> {
        self.run_until(&mut has_too_many_events).then(|| self.finish())
    }

    fn run_until(&mut self, should_stop: ShouldStop<'_>) -> bool {
        let RunReplay { player, entries, end, .. } = self;
        if let Some(position) = self.setup_end {
            if !player.advance(entries, position, should_stop) {
                return false;
            }
            *player = Player { events: std::mem::take(&mut player.events), ..Player::new(player.snapshot.clone()) };
            self.setup_end = None;
        }
        player.end = *end;
        for start in self.progress.step_starts.iter().skip(player.checkpoints.step_starts.len()) {
            let position = start.position.filter(|position| position.is_in(entries, *end));
            let lab = &player.snapshot.lab;
            let snapshot = match position.filter(|to| to.entries >= lab.entries().len() && to.at >= lab.now()) {
                Some(position) if !player.advance(entries, position, should_stop) => return false,
                Some(_) => Some(player.open_step(start)),
                None => None,
            };
            player.checkpoints.step_starts.push((StepStart { position, ..start.clone() }, snapshot));
        }
        player.advance(entries, Position { entries: entries.len(), at: *end }, should_stop)
    }

    /// See [`Checkpoints::on_memory_growth`].
    #[cfg(target_arch = "wasm32")]
    pub(in crate::engine) fn on_memory_growth(&mut self, bytes: usize) {
        self.player.checkpoints.on_memory_growth(bytes);
    }

    /// The share of the virtual time that has been replayed, in thousandths.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(in crate::engine) fn thousandths(&self) -> u32 {
        let since_start = |at: Time| at.as_micros().saturating_sub(self.start.as_micros());
        (since_start(self.player.snapshot.lab.now()) * 1000 / since_start(self.end).max(1)).min(1000) as u32
    }

    /// The player, once [`RunReplay::run`] has reached the end.
    pub(in crate::engine) fn finish(self) -> Player {
        let mut player = self.player;
        player.snapshot.lab.run_until(self.end.max(self.start));
        player.collect_output(true);
        if let (Some(session), Some(saved)) = (&mut player.snapshot.session, self.progress.session) {
            session.restore(saved);
        }
        player
    }
}

/// A run that is being replayed.
#[derive(Clone, Debug)]
pub(in crate::engine) struct Player {
    pub(in crate::engine) snapshot: Snapshot,
    pub(super) checkpoints: Checkpoints,
    pub(super) timeline: Timeline,
    /// Where the replay will end.
    end: Time,
    /// The last lines of the event log.
    events: VecDeque<EventLine>,
    /// Editors that are still open.
    editing: Vec<EditRequest>,
}

impl Player {
    /// Starts a replay whose history begins at `snapshot`.
    pub(in crate::engine) fn new(snapshot: Snapshot) -> Player {
        let (mut checkpoints, timeline) = (Checkpoints::default(), Timeline::new(snapshot.lab.now()));
        checkpoints.add(snapshot.clone());
        Player {
            end: snapshot.lab.now(),
            snapshot,
            checkpoints,
            timeline,
            events: VecDeque::new(),
            editing: Vec::new(),
        }
    }

    /// Applies the entries up to a position. Returns false if `should_stop` ended that early; another call continues.
    fn advance(&mut self, entries: &[Entry], to: Position, should_stop: ShouldStop<'_>) -> bool {
        let inputs = entries.get(self.snapshot.lab.entries().len()..to.entries).unwrap_or_default();
        self.replay_until(inputs, to.at, should_stop)
    }

    fn open_step(&mut self, start: &StepStart) -> Rc<Snapshot> {
        if let Some(session) = &mut self.snapshot.session {
            session.restore(start.session.clone());
        }
        if let Some(step) = start.step {
            self.snapshot.auto_pause.record_step_opened(step, self.snapshot.lab.now());
        }
        Rc::new(self.snapshot.clone())
    }

    /// Applies these inputs and runs up to `until`. Returns false if it stopped early because the run has too many events.
    pub(in crate::engine) fn replay(&mut self, inputs: &[Entry], until: Time) -> bool {
        self.end = until;
        self.replay_until(inputs, until, &mut has_too_many_events)
    }

    fn replay_until(&mut self, inputs: &[Entry], until: Time, should_stop: ShouldStop<'_>) -> bool {
        for entry in inputs {
            if !self.advance_to(entry.at, should_stop) {
                return false;
            }
            self.timeline.record_input(&self.snapshot.lab, &entry.input);
            if is_user_input(&entry.input) {
                self.snapshot.auto_pause.record_input(&entry.input, entry.at);
            }
            self.snapshot.lab.apply(&entry.input);
            self.snapshot.terminals = self.snapshot.terminals.max(self.snapshot.lab.running().len() as u32);
            self.collect_output(false);
            if should_stop(&self.snapshot.lab) {
                return false;
            }
        }
        let is_complete = self.advance_to(until, should_stop);
        self.collect_output(true);
        is_complete
    }

    fn advance_to(&mut self, until: Time, should_stop: ShouldStop<'_>) -> bool {
        while self.snapshot.lab.now() < until {
            let lab = &mut self.snapshot.lab;
            let limit = until.min(lab.now().plus_millis(POLL_MS));
            while lab.step(limit) {
                if lab.world().events().is_multiple_of(EVENTS_PER_DEADLINE_CHECK) && should_stop(lab) {
                    return false;
                }
            }
            lab.run_until(limit);
            self.collect_output(false);
            if should_stop(&self.snapshot.lab) {
                return false;
            }
        }
        true
    }

    fn collect_output(&mut self, is_end: bool) {
        let lab = &mut self.snapshot.lab;
        let (chunks, events) = (lab.take_chunks(), lab.take_events());
        self.snapshot.screen.record_output(&chunks);
        self.snapshot.screen.mark(&lab.take_marks());
        self.timeline.record_warnings(lab.now(), &chunks);
        self.timeline.record_events(&events);
        // Building a view is slower than simulating an idle second, so skip it without events: every loss comes with one.
        if is_end || !events.is_empty() {
            let view = lab.view();
            self.timeline.record_losses(view.now_us, &view.ledger);
        }
        self.events.extend(events);
        self.events.drain(..self.events.len().saturating_sub(MAX_EVENT_LINES));
        self.editing.extend(lab.take_editing());
        self.editing.retain(|editing| lab.world().processes().any(|process| process.pid.0 == editing.pid));
        if self.checkpoints.is_due_in_replay(&self.snapshot.lab, self.end) {
            self.checkpoints.add(self.snapshot.clone());
        }
    }

    /// The updates that restore the page's terminals, event log and editors as they were at the end of the run.
    pub(in crate::engine) fn take_resume_messages(&mut self) -> Vec<Update> {
        let start = self.checkpoints.start_time().unwrap_or(Time::ZERO);
        let last_input = self.snapshot.lab.entries().iter().rfind(|entry| is_user_input(&entry.input));
        let resumed = HistoryUpdate::Resumed {
            terminals: self.snapshot.screen.chunks(),
            began_us: start.as_micros(),
            last_input_us: last_input.map_or(start, |entry| entry.at.max(start)).as_micros(),
        }
        .into();
        let events = ClusterUpdate::Events(std::mem::take(&mut self.events).into()).into();
        let editors = std::mem::take(&mut self.editing).into_iter().map(TerminalUpdate::Edit).map(Update::from);
        [resumed, Update::Terminal(TerminalUpdate::Marks(self.snapshot.screen.marks())), events]
            .into_iter()
            .chain(editors)
            .collect()
    }
}

fn has_too_many_events(lab: &Lab) -> bool {
    lab.world().events() > MAX_EVENTS
}
