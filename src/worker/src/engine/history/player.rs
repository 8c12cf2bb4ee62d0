//! Replays a run at full speed, and records the same checkpoints, timeline and terminal text as a run that is watched.

use super::{
    checkpoints::Checkpoints,
    step_starts::{LessonProgress, Position, StepStart},
    timeline::{Timeline, is_user_input},
};
use crate::engine::snapshot::Snapshot;
use ottla_lab::protocol::LabInput;
use ottla_view::{
    EditRequest, EventLine,
    messages::{ClusterUpdate, HistoryUpdate, TerminalUpdate, WorkerUpdate},
};
use ottla_world::{JournalEntry, Time};
use std::{collections::VecDeque, rc::Rc};

/// The virtual time between two polls of the lab's output, in milliseconds.
const LOOK_MS: u64 = 1_000;
/// Checkpoints are as close together as at this speed, in thousandths of real time.
const CHECKPOINT_SPEED: u32 = 1_000;
/// A replay gives up after this many events, so that the page keeps responding.
const MAX_EVENTS: u64 = 20_000_000;
/// Events between two checks of the deadline.
const EVENTS_PER_DEADLINE_CHECK: u64 = 32;
/// As many lines as the page's event log holds.
const MAX_EVENT_LINES: usize = 500;

type Entry = JournalEntry<LabInput>;

/// A run that is being replayed.
#[derive(Clone, Debug)]
pub(in crate::engine) struct Player {
    pub(in crate::engine) moment: Snapshot,
    pub(super) checkpoints: Checkpoints,
    pub(super) line: Timeline,
    /// The last lines of the event log.
    events: VecDeque<EventLine>,
    /// Editors that are still open.
    editing: Vec<EditRequest>,
}

impl Player {
    /// Starts at the moment at which the learner arrives.
    pub(in crate::engine) fn new(moment: Snapshot) -> Player {
        let (mut checkpoints, line) = (Checkpoints::default(), Timeline::new(moment.lab.now()));
        checkpoints.add(moment.clone());
        Player { moment, checkpoints, line, events: VecDeque::new(), editing: Vec::new() }
    }

    /// Replays the `entries` that `start` has not applied yet, up to `end`, and restores the lesson progress along the way.
    /// Returns `None` once `is_late` returns true, or if the run has too many events.
    pub(in crate::engine) fn replay(
        start: Snapshot,
        entries: &[Entry],
        end: Time,
        progress: &LessonProgress,
        is_late: &mut dyn FnMut() -> bool,
    ) -> Option<Player> {
        // Everything before the first terminal is the lesson's setup, which is not part of the timeline.
        let applied = start.lab.entries().len();
        let first_terminal = entries.iter().skip(applied).position(|entry| entry.input == LabInput::OpenTerminal);
        let mut setup = Player::new(start);
        if let Some(index) = first_terminal.map(|offset| applied + offset) {
            setup.advance(entries, Position { entries: index, at: entries[index].at }, is_late)?;
        }
        let mut player = Player { events: setup.events, ..Player::new(setup.moment) };
        for start in &progress.step_starts {
            let position = start.position.filter(|position| position.is_in(entries, end));
            let lab = &player.moment.lab;
            let snapshot = match position.filter(|to| to.entries >= lab.entries().len() && to.at >= lab.now()) {
                Some(position) => {
                    player.advance(entries, position, is_late)?;
                    Some(player.open_step(start))
                }
                None => None,
            };
            player.checkpoints.step_starts.push((StepStart { position, ..start.clone() }, snapshot));
        }
        player.advance(entries, Position { entries: entries.len(), at: end }, is_late)?;
        player.moment.lab.run_until(end);
        player.look(true);
        if let (Some(session), Some(saved)) = (&mut player.moment.session, &progress.session) {
            session.restore(saved.clone());
        }
        Some(player)
    }

    fn advance(&mut self, entries: &[Entry], to: Position, is_late: &mut dyn FnMut() -> bool) -> Option<()> {
        let inputs = entries.get(self.moment.lab.entries().len()..to.entries)?;
        self.follow_until(inputs, to.at, is_late).then_some(())
    }

    fn open_step(&mut self, start: &StepStart) -> Rc<Snapshot> {
        if let Some(session) = &mut self.moment.session {
            session.restore(start.session.clone());
        }
        if let Some(step) = start.step {
            self.moment.auto_pause.opened(step, self.moment.lab.now());
        }
        Rc::new(self.moment.clone())
    }

    /// Applies these inputs and runs up to `until`. Returns false if it stopped early because the run has too many events.
    pub(in crate::engine) fn follow(&mut self, inputs: &[Entry], until: Time) -> bool {
        self.follow_until(inputs, until, &mut || false)
    }

    fn follow_until(&mut self, inputs: &[Entry], until: Time, is_late: &mut dyn FnMut() -> bool) -> bool {
        for entry in inputs {
            if !self.pass(entry.at, is_late) || is_late() {
                return false;
            }
            self.line.does(&self.moment.lab, &entry.input);
            if is_user_input(&entry.input) {
                self.moment.auto_pause.stepped(&entry.input, entry.at);
            }
            self.moment.lab.apply(&entry.input);
            self.moment.terminals = self.moment.terminals.max(self.moment.lab.running().len() as u32);
            self.look(false);
        }
        let has_arrived = self.pass(until, is_late);
        self.look(true);
        has_arrived
    }

    fn pass(&mut self, until: Time, is_late: &mut dyn FnMut() -> bool) -> bool {
        while self.moment.lab.now() < until {
            let lab = &mut self.moment.lab;
            let limit = until.min(lab.now().plus_millis(LOOK_MS));
            while lab.step(limit) {
                if lab.world().events().is_multiple_of(EVENTS_PER_DEADLINE_CHECK) && is_late() {
                    return false;
                }
            }
            lab.run_until(limit);
            if lab.world().events() > MAX_EVENTS || is_late() {
                return false;
            }
            self.look(false);
        }
        true
    }

    fn look(&mut self, is_end: bool) {
        let lab = &mut self.moment.lab;
        let (chunks, events) = (lab.take_chunks(), lab.take_events());
        self.moment.screen.record_output(&chunks);
        self.moment.screen.mark(&lab.take_marks());
        self.line.printed(lab.now(), &chunks);
        self.line.happened(&events);
        // A view costs more than a second of an idle cluster, and no record is lost without an event.
        if is_end || !events.is_empty() {
            let view = lab.view();
            self.line.booked(view.now_us, &view.ledger);
        }
        self.events.extend(events);
        self.events.drain(..self.events.len().saturating_sub(MAX_EVENT_LINES));
        self.editing.extend(lab.take_editing());
        self.editing.retain(|editing| lab.world().processes().any(|process| process.pid.0 == editing.pid));
        if self.checkpoints.is_due(&self.moment.lab, CHECKPOINT_SPEED) {
            self.checkpoints.add(self.moment.clone());
        }
    }

    /// What a page needs to look as it did at the end of the run.
    pub(in crate::engine) fn take_resume_messages(&mut self) -> Vec<WorkerUpdate> {
        let began = self.checkpoints.begin().unwrap_or(Time::ZERO);
        let last_input = self.moment.lab.entries().iter().rfind(|entry| is_user_input(&entry.input));
        let resumed = HistoryUpdate::Resumed {
            terminals: self.moment.screen.chunks(),
            began_us: began.as_micros(),
            last_input_us: last_input.map_or(began, |entry| entry.at.max(began)).as_micros(),
        }
        .into();
        let events = ClusterUpdate::Events(std::mem::take(&mut self.events).into()).into();
        let editors = std::mem::take(&mut self.editing).into_iter().map(TerminalUpdate::Edit).map(WorkerUpdate::from);
        [resumed, WorkerUpdate::Terminal(TerminalUpdate::Marks(self.moment.screen.marks())), events]
            .into_iter()
            .chain(editors)
            .collect()
    }
}
