//! Course progress that is shown in place of the saved one, which must not change while the learner only looks.

use super::progress::Progress;
use crate::shared::Shared;

/// Progress that is not saved.
#[derive(Clone, Debug, Default)]
pub struct TemporaryProgress {
    /// The progress at the moment in the history that is shown.
    pub past: Option<Shared<Progress>>,
    /// The progress in a run from a shared link or a file.
    pub theirs: Option<Shared<Progress>>,
}

impl TemporaryProgress {
    /// Starts showing the history. The engine's progress reports then fill in its steps and tasks.
    pub fn enter_history(&mut self, saved: &Shared<Progress>) {
        self.past.get_or_insert_with(|| self.theirs.as_ref().unwrap_or(saved).clone());
    }

    /// A branch starts in the history, so the progress that is shown becomes the current one.
    pub fn branch(&mut self, saved: &mut Shared<Progress>) {
        let Some(past) = self.past.take() else { return };
        let current = self.theirs.as_mut().unwrap_or(saved);
        let newer = std::mem::replace(current, past);
        current.make_mut().merge(&newer);
    }
}
