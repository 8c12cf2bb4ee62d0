//! The notice that offers to return from a new branch to the original run. It is removed once the learner has reached a
//! later lesson step in the branch.

use super::{State, notices::PageNotice};

/// The learner's step in the open run and in the run that it branched from.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Fork {
    /// The current lesson step. It is not updated while the timeline is rewound.
    step: usize,
    original_step: usize,
    /// The id of the run that it branched from, once the engine has said so.
    pub original: Option<u32>,
}

impl State {
    /// Shows `notice`, which offers to return from the new branch.
    pub(super) fn announce_fork(&mut self, notice: PageNotice) {
        (self.fork.original_step, self.fork.original) = (self.fork.step, None);
        self.notices.show(notice);
    }

    /// Removes that notice once the learner is further in the branch than in the run they left, which stays in the list of runs.
    pub(super) fn expire_fork_notice(&mut self) {
        if self.timeline.rewind.is_some() {
            return;
        }
        self.fork.step = self.step();
        if self.fork.step > self.fork.original_step {
            self.notices.dismiss(&PageNotice::Branched);
        }
    }
}
