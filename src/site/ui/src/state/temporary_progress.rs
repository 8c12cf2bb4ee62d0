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

    /// A branch starts in the history, so the step that is shown becomes the open one, and what the learner did there counts.
    pub fn branch(&mut self, saved: &mut Shared<Progress>, lesson: Option<&str>) {
        let (Some(past), Some(lesson)) = (self.past.take(), lesson) else { return };
        let Some(shown) = past.lessons.get(lesson) else { return };
        let current = self.theirs.as_mut().unwrap_or(saved).make_mut().lesson_mut(lesson);
        (current.step, current.tasks) = (shown.step, shown.tasks.clone());
        (current.done, current.hints) = (current.done || shown.done, current.hints.max(shown.hints));
        // Another tab may have restarted the lesson or answered a question in the meantime.
        for (question, answer) in &shown.answers {
            if shown.restarts == current.restarts && !current.answers.contains_key(question) {
                current.answers.insert(*question, *answer);
                current.missed.extend(shown.missed.get(question).map(|missed| (*question, *missed)));
            }
        }
    }
}
