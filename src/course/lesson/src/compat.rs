//! Deprecated aliases for public items that were renamed.

use crate::{AutoPause, GoalState, Lesson, LessonError, PauseReason, Session};
use ottla_lab::{Lab, protocol::LabInput};
use ottla_world::Time;

/// The former name of [`AutoPause`].
#[deprecated(note = "renamed to `AutoPause`")]
pub type Patience = AutoPause;

/// The former name of [`WrongSolution`](crate::WrongSolution).
#[deprecated(note = "renamed to `WrongSolution`")]
pub type Wrong = crate::WrongSolution;

impl<'a> crate::Facts<'a> {
    /// The former name of [`Facts::from_lab`](crate::Facts::from_lab()).
    #[deprecated(note = "renamed to `Facts::from_lab`")]
    pub fn of(lab: &'a Lab) -> crate::Facts<'a> {
        Self::from_lab(lab)
    }
}

impl AutoPause {
    /// The former name of [`AutoPause::reason`].
    #[deprecated(note = "renamed to `AutoPause::reason`")]
    pub fn holds(&self) -> Option<PauseReason> {
        self.reason()
    }

    /// The former name of [`AutoPause::record_input`].
    #[deprecated(note = "renamed to `AutoPause::record_input`")]
    pub fn stepped(&mut self, input: &LabInput, now: Time) {
        self.record_input(input, now);
    }

    /// The former name of [`AutoPause::sync_with`].
    #[deprecated(note = "renamed to `AutoPause::sync_with`")]
    pub fn follow(&mut self, session: &Session) {
        self.sync_with(session);
    }

    /// The former name of [`AutoPause::record_step_opened`].
    #[deprecated(note = "renamed to `AutoPause::record_step_opened`")]
    pub fn opened(&mut self, step: u32, now: Time) {
        self.record_step_opened(step, now);
    }

    /// The former name of [`AutoPause::record_answer`].
    #[deprecated(note = "renamed to `AutoPause::record_answer`")]
    pub fn answered(&mut self, number: u32) {
        self.record_answer(number);
    }

    /// The former name of [`AutoPause::resume`].
    #[deprecated(note = "renamed to `AutoPause::resume`")]
    pub fn let_go(&mut self, lab: &Lab) {
        self.resume(lab);
    }

    /// The former name of [`AutoPause::evaluate`].
    #[deprecated(note = "renamed to `AutoPause::evaluate`")]
    pub fn look(&mut self, lab: &Lab) {
        self.evaluate(lab);
    }

    /// The former name of [`AutoPause::advance`].
    #[deprecated(note = "renamed to `AutoPause::advance`")]
    pub fn pass(&mut self, lab: &mut Lab, until: Time, run: impl FnMut(&mut Lab, Time)) {
        self.advance(lab, until, run);
    }
}

impl Session {
    /// The former name of [`Session::evaluate_goals`].
    #[deprecated(note = "renamed to `Session::evaluate_goals`")]
    pub fn look(&mut self, lab: &Lab) -> (Vec<GoalState>, Vec<String>) {
        self.evaluate_goals(lab)
    }

    /// The former name of [`Session::is_solved`].
    #[deprecated(note = "renamed to `Session::is_solved`")]
    pub fn is_won(&self) -> bool {
        self.is_solved()
    }
}

impl Lesson {
    /// The former name of [`Lesson::without_prose`].
    ///
    /// # Errors
    /// Fails like that function.
    #[deprecated(note = "renamed to `Lesson::without_prose`")]
    pub fn played(id: &str) -> Result<Lesson, LessonError> {
        Self::without_prose(id)
    }
}
