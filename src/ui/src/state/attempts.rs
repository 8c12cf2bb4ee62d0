//! Undoes refused attempts at a task that have changed the cluster, and then runs the corrected one.

use super::{Effect, State, action::Action, apply::engine, turn::Turn};
use crate::{
    model::steps::Piece,
    protocol::{AttemptRequest, AttemptUpdate, Leftovers},
};
use ottla_prose::Block;

/// The corrected attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Retry {
    /// A command for the terminal with this index.
    Run(usize, String),
    /// A line for the program in it.
    Feed(usize, String),
}

/// The page's state of refused attempts.
#[derive(Clone, Debug, Default)]
pub struct Attempts {
    leftovers: Leftovers,
    /// What to do once the engine has undone them.
    next: Option<Retry>,
}

impl State {
    /// Whether the open task was refused, and its attempts should be undone.
    pub fn can_undo_attempts(&self) -> bool {
        let is_refused = self.status.task.as_ref().is_some_and(|task| task.mistake.is_some());
        is_refused && self.attempts.leftovers == Leftovers::Undoable
    }

    /// Whether the open step was completed on top of a refused attempt, and lacks its usual result.
    pub fn has_leftovers(&self) -> bool {
        let is_current = self.status.step as usize == self.step();
        is_current
            && self.attempts.leftovers == Leftovers::Remaining
            && self.has_other_result()
            && self.turn() == Some(Turn::Done)
    }

    pub(super) fn undo_attempts(&mut self, next: Option<Retry>) -> Vec<Effect> {
        self.attempts.next = next;
        vec![engine(AttemptRequest::UndoAttempts)]
    }

    /// The corrected attempt, if it still fits. The undo may have ended or revived the program that a line is for.
    fn retry(&mut self) -> Option<Action> {
        let (next, task) = (self.attempts.next.take()?, self.status.task.as_ref()?);
        let is_input = matches!(self.turn(), Some(Turn::Task(Piece { block: Block::Type { .. }, .. })));
        match (next, is_input && task.start_first.is_none()) {
            (Retry::Run(terminal, command), false) => Some(Action::Run { terminal, command }),
            (Retry::Feed(terminal, line), true) => {
                Some(Action::Feed { terminal: task.terminal.map_or(terminal, |moved| moved as usize), line })
            }
            _ => None,
        }
    }

    pub(super) fn attempt_update(&mut self, update: &AttemptUpdate) -> Vec<Effect> {
        match update {
            AttemptUpdate::Leftovers(leftovers) => self.attempts.leftovers = *leftovers,
            AttemptUpdate::AttemptsUndone => return self.retry().map(|next| self.apply(next)).unwrap_or_default(),
            _ => {}
        }
        Vec::new()
    }
}
