//! Undoes refused attempts at a task that have changed the cluster, and then runs the corrected one.

use super::{Effect, State, action::Action, apply::engine, turn::Turn};
use crate::protocol::{AttemptRequest, AttemptUpdate, Leftovers};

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

    /// Whether the open step was completed on top of a refused attempt.
    pub fn has_leftovers(&self) -> bool {
        let is_current = self.status.step as usize == self.step();
        is_current && self.attempts.leftovers == Leftovers::Remaining && self.turn() == Some(Turn::Done)
    }

    pub(super) fn undo_attempts(&mut self, next: Option<Retry>) -> Vec<Effect> {
        self.attempts.next = next;
        vec![engine(AttemptRequest::UndoAttempts)]
    }

    pub(super) fn attempt_update(&mut self, update: &AttemptUpdate) -> Vec<Effect> {
        match update {
            AttemptUpdate::Leftovers(leftovers) => self.attempts.leftovers = *leftovers,
            AttemptUpdate::AttemptsUndone => {
                return match self.attempts.next.take() {
                    Some(Retry::Run(terminal, command)) => self.apply(Action::Run { terminal, command }),
                    Some(Retry::Feed(terminal, line)) => self.apply(Action::Feed { terminal, line }),
                    None => Vec::new(),
                };
            }
            _ => {}
        }
        Vec::new()
    }
}
