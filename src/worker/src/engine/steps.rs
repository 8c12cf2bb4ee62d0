//! Where the open step of a lesson began, to go back to. Serves the engine; invariant: what was done since is a run of its own, and kept.

use super::{AT_ONCE, Engine};
use ottla_view::messages::FromEngine;

impl Engine {
    /// The learner opens a step.
    pub(super) fn begin_step(&mut self, step: u32) -> Vec<FromEngine> {
        if !self.times.is_away() {
            self.mark_step_start(step);
        }
        Vec::new()
    }

    /// Back to where the open step began.
    pub(super) fn try_again(&mut self) -> Vec<FromEngine> {
        if !self.rewind_to_step_start(None) {
            return Vec::new();
        }
        let mut all = vec![FromEngine::Again { terminals: self.terminals }];
        all.extend(self.screen.messages());
        all.push(self.beginning());
        all.extend(self.tell_runs());
        all.extend(self.news(AT_ONCE));
        all
    }
}
