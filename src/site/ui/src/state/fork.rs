//! The notice that offers to return from a new branch, until returning would undo steps.

use super::{State, notices::PageNotice};

/// The learner's step in the open run and in the run that it branched from.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Fork {
    /// The open step as of the last action outside the history.
    step: usize,
    left_step: usize,
}

impl State {
    /// Shows `notice`, which offers to return from the new branch.
    pub(super) fn announce_fork(&mut self, notice: PageNotice) {
        self.fork.left_step = self.fork.step;
        self.notices.tell(notice);
    }

    /// Removes that notice once the learner is further in the branch than in the run they left, which stays in the list of runs.
    pub(super) fn watch_fork(&mut self) {
        if self.line.visit.is_some() {
            return;
        }
        self.fork.step = self.step();
        if self.fork.step > self.fork.left_step {
            self.notices.dismiss(&PageNotice::SecondRun);
        }
    }
}
