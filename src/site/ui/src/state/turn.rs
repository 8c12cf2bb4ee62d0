//! What the open step needs next, which is what its dock offers: a guess, a task, a wait for the result, or nothing.

use super::{Effect, State, action::Action, apply::engine, timeline::TimelineAction};
use crate::{
    model::steps::{Piece, Step},
    protocol::ClockRequest,
};
use ottla_prose::{Block, CommandHint};

/// How long a step waits for its last sentence to become true, in microseconds of virtual time. `lesson check` proves that
/// this is enough for the lesson's own run.
const RESULT_US: u64 = 30_000_000;
/// "Skip to the result" advances time in slices of this many milliseconds, so that it stops close to the result.
const SKIP_MS: u32 = 500;
/// A step is worth watching again if something happened this long after its last input, in microseconds.
const WATCHABLE_US: u64 = 1_000_000;

/// What the open step needs next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn<'s> {
    /// An answer to this question.
    Question(&'s Piece),
    /// This task.
    Task(&'s Piece),
    /// Time: the tasks are done, and their result is still to come.
    Waiting,
    /// Nothing.
    Done,
}

/// What the learner does with the open step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TurnAction {
    /// Selects an answer, by the indexes of question and answer. It can be changed until it is submitted.
    Guess(u32, u32),
    /// Submits the selected answer.
    Submit,
    /// Shows the command of the task with this number.
    ShowSolution(u32),
    /// Advances time until the step stops waiting.
    Skip,
    /// Replays the run from its last input.
    WatchAgain,
    /// Marks the subject of the step's piece with this index.
    Look(usize),
    /// Opens or closes the experiment of a finished lesson.
    Experiment(bool),
}

/// The page's own state of the open step.
#[derive(Clone, Debug, Default)]
pub struct TurnState {
    /// The step that it belongs to.
    step: Option<usize>,
    /// The selected answer that has not been submitted.
    pub guess: Option<(u32, u32)>,
    /// The task whose command is shown.
    pub solution: Option<u32>,
    /// The sentence that the learner chose to have marked, and how often they have chosen one.
    pub look: Option<(usize, u32)>,
    /// The step has stopped waiting, and stays complete if its last sentence becomes false again.
    is_settled: bool,
    /// The last task whose terminal was selected for the learner, and that terminal.
    selected_for: Option<(u32, Option<usize>)>,
    /// The step's result has been shown.
    has_shown_result: bool,
    /// So has the last sentence of the lesson's own run.
    has_shown_usual: bool,
    /// The end of the slice of time that is being skipped.
    skip_until_us: Option<u64>,
}

impl TurnState {
    /// What the learner can choose while the lab is still opening, which its arrival must not undo.
    pub(super) fn choices(&self) -> TurnState {
        TurnState { guess: self.guess, solution: self.solution, ..TurnState::default() }
    }
}

impl State {
    /// The open step.
    pub fn open_step(&self) -> Option<&Step> {
        self.steps.steps.get(self.step())
    }

    /// What the open step needs next.
    pub fn turn(&self) -> Option<Turn<'_>> {
        let (step, stand) = (self.open_step()?, self.stand());
        Some(match step.pieces.iter().find(|piece| !stand.is_done(piece)) {
            Some(piece) if piece.is_question() => Turn::Question(piece),
            Some(piece) => Turn::Task(piece),
            None if !step.is_done(stand) || self.awaits_sentence(step) => Turn::Waiting,
            None => Turn::Done,
        })
    }

    /// Whether a sentence after the step's last task is shown; `None` if it has none.
    fn shows_result(&self) -> Option<bool> {
        let results = self.open_step()?.pieces.iter().rev().take_while(|piece| !piece.is_action());
        results.filter_map(|piece| Some(self.shows_sentence(piece.condition?))).reduce(|one, other| one || other)
    }

    /// Whether the step is done, but in a way for which its text has no result.
    pub fn lacks_result(&self) -> bool {
        let is_current = self.status.step as usize == self.step() && !self.status.done.is_empty();
        let is_missing = self.shows_result() == Some(false) && !self.turn.has_shown_result;
        is_current && is_missing && self.turn() == Some(Turn::Done) && self.line.visit.is_none()
    }

    /// Whether the step has not shown the result of the lesson's own run.
    pub fn has_other_result(&self) -> bool {
        !self.turn.has_shown_usual && self.open_step().is_some_and(|step| self.lacks_usual_sentence(step))
    }

    fn lacks_usual_sentence(&self, step: &Step) -> bool {
        let mut results = step.pieces.iter().rev().take_while(|piece| !piece.is_action());
        let last = results.find_map(|piece| piece.condition.filter(|_| !piece.is_unusual));
        last.is_some_and(|number| !self.shows_sentence(number))
    }

    fn shows_sentence(&self, number: u32) -> bool {
        self.status.results.iter().any(|(shown, _)| *shown == number)
    }

    fn awaits_sentence(&self, step: &Step) -> bool {
        let results = step.pieces.iter().rev().take_while(|piece| !piece.is_action());
        let mut unusual = results.filter_map(|piece| piece.condition.filter(|_| piece.is_unusual));
        let is_missing = self.lacks_usual_sentence(step) && !unusual.any(|number| self.shows_sentence(number));
        // A stopped consumer of an earlier attempt may hold up its group for a session timeout.
        let limit_us = if self.attempts.are_left() { 2 * RESULT_US } else { RESULT_US };
        let has_time = self.clock.waits.is_none() && self.picture.now_us < self.last_task_us() + limit_us;
        is_missing && has_time && !self.turn.is_settled
    }

    /// Whether only time is missing: the learner's attempt is running, or its result is still to come.
    pub fn is_waiting(&self) -> bool {
        let is_running = self.status.task.as_ref().is_some_and(|task| task.is_running);
        let is_waiting = matches!((self.turn(), is_running), (Some(Turn::Waiting), _) | (Some(Turn::Task(_)), true));
        is_waiting && !self.status.is_stuck && self.why_missed().is_none()
    }

    /// Why the open step can no longer be completed.
    pub fn why_missed(&self) -> Option<&str> {
        let is_open = self.open_step().is_some_and(|step| !step.is_done(self.stand()));
        self.missed.iter().find(|(step, _)| is_open && *step as usize == self.step()).map(|(_, why)| why.as_str())
    }

    /// The time of the last input, if the cluster reacted to it so slowly that a learner may want to see that again.
    pub fn watchable_us(&self) -> Option<u64> {
        let (at_us, _) = self.line.user_inputs().next_back()?;
        let has_task = self.open_step()?.pieces.iter().any(Piece::is_task);
        let has_sequel = self.line.marks.last().is_some_and(|mark| mark.at_us > at_us + WATCHABLE_US);
        (has_task && has_sequel && self.line.visit.is_none()).then_some(at_us)
    }

    pub(super) fn turn_action(&mut self, action: TurnAction) -> Vec<Effect> {
        match action {
            TurnAction::Guess(question, answer) => self.turn.guess = Some((question, answer)),
            TurnAction::Submit => return self.submit_guess(),
            TurnAction::ShowSolution(task) => self.turn.solution = Some(task),
            TurnAction::Experiment(is_open) => (self.is_experimenting, self.all_steps) = (is_open, false),
            TurnAction::Skip => self.turn.skip_until_us = Some(0),
            TurnAction::WatchAgain => {
                let Some(at_us) = self.watchable_us() else { return Vec::new() };
                let mut effects = self.travel(TimelineAction::To(at_us.saturating_sub(WATCHABLE_US)));
                effects.push(engine(self.play(true)));
                return effects;
            }
            TurnAction::Look(piece) => {
                self.turn.look = Some((piece, self.turn.look.map_or(0, |(_, times)| times + 1)));
                self.terminals.current = self.quote().map_or(self.terminals.current, |quote| quote.terminal);
            }
        }
        Vec::new()
    }

    /// Submits the selected answer before an action that tests it or leaves its step.
    pub(super) fn submit_before(&mut self, action: &Action) -> Vec<Effect> {
        let tests = matches!(
            action,
            Action::Run { .. }
                | Action::Feed { .. }
                | Action::Line { .. }
                | Action::Paste { .. }
                | Action::Lab(_)
                | Action::Step(_)
        );
        if tests { self.submit_guess() } else { Vec::new() }
    }

    fn submit_guess(&mut self) -> Vec<Effect> {
        let Some((question, answer)) = self.turn.guess.take() else { return Vec::new() };
        self.apply(Action::Predict { question, answer, words: String::new() })
    }

    /// Follows the step after each action.
    pub(super) fn follow_turn(&mut self) -> Vec<Effect> {
        let is_ready =
            self.terminals.is_open() && self.open_step().is_some() && self.line.visit.is_none() && !self.is_outdated;
        let step = is_ready.then(|| self.step());
        if step != self.turn.step {
            let choices = if self.turn.step.is_none() { self.turn.choices() } else { TurnState::default() };
            self.turn = TurnState { step, ..choices };
            return if is_ready && !self.is_theirs() { self.prepare_step() } else { Vec::new() };
        }
        let mut effects = self.select_task_terminal();
        self.turn.has_shown_result |= self.shows_result() == Some(true);
        self.turn.has_shown_usual = !self.has_other_result();
        self.turn.is_settled = self.turn() == Some(Turn::Done);
        let (now_us, is_waiting) = (self.picture.now_us, self.is_waiting() && self.clock.waits.is_none());
        self.turn.skip_until_us.take_if(|_| !is_waiting);
        let Some(until_us) = self.turn.skip_until_us.as_mut().filter(|until_us| now_us >= **until_us) else {
            return effects;
        };
        *until_us = now_us + u64::from(SKIP_MS) * 1000;
        effects.push(engine(ClockRequest::Advance { ms: SKIP_MS }));
        effects
    }

    /// Opens the step's file, and selects the terminal of its first task.
    fn prepare_step(&mut self) -> Vec<Effect> {
        let file = self.staging.steps.get(self.step()).and_then(|step| step.edit.clone());
        let mut effects = self.select_task_terminal();
        effects.extend(file.map(|file| self.open_file(&file)).unwrap_or_default());
        effects
    }

    /// Selects the terminal of a new task, so that a typed command does not go to an earlier task's program. A task with a
    /// button needs that only if the selected terminal is busy. A quoted line stays in view.
    fn select_task_terminal(&mut self) -> Vec<Effect> {
        let mut pieces =
            self.open_step().filter(|_| self.turn.step.is_some()).into_iter().flat_map(|step| &step.pieces);
        let Some(piece) = pieces.find(|piece| piece.is_task() && !self.stand().is_done(piece)) else {
            return Vec::new();
        };
        let is_busy = |index: usize| self.terminals.all.get(index).is_some_and(|it| it.queue.running().is_some());
        let wanted = match piece.block {
            Block::Find { given: CommandHint::Words(_), .. } => self.task_terminal(),
            Block::Run { .. } | Block::Find { .. } => {
                self.task_terminal().filter(|_| is_busy(self.terminals.current) && self.step_is_untouched())
            }
            _ => None,
        };
        let number = Some((piece.number, self.task_terminal()));
        let is_new = std::mem::replace(&mut self.turn.selected_for, number) != number;
        let Some(wanted) = wanted.filter(|_| is_new && self.quote().is_none()) else { return Vec::new() };
        // Opening a terminal is an input, which would start a new run from an earlier moment or a shared link.
        let may_open = self.line.visit.is_none() && !self.is_theirs() && self.terminals.is_open();
        let effects = if may_open { self.open_terminals(wanted) } else { Vec::new() };
        if wanted < self.terminals.all.len() {
            self.terminals.current = wanted;
        }
        effects
    }

    /// Whether no task of the open step is done, so that the selected terminal shows nothing that belongs to it.
    fn step_is_untouched(&self) -> bool {
        let mut tasks = self.open_step().into_iter().flat_map(|step| &step.pieces).filter(|piece| piece.is_task());
        tasks.all(|piece| !self.stand().is_done(piece))
    }
}

#[cfg(test)]
mod tests;
