//! Messages about *refused* attempts at a lesson's task: commands that failed the task's check but changed the cluster.

use serde::{Deserialize, Serialize};

/// A request about the refused attempts at the open task.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum AttemptRequest {
    /// Goes back to the moment at which the task opened, in a new branch.
    UndoAttempts,
}

/// An update about refused attempts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum AttemptUpdate {
    /// The remaining effects of the refused attempts. It follows [`super::LessonUpdate::Progress`].
    Leftovers(Leftovers),
    /// The last reply to [`AttemptRequest::UndoAttempts`]. The task can be tried again.
    AttemptsUndone,
    /// The attempts could no longer be undone.
    AttemptsKept,
}

/// The effects that the refused attempts of the open step have left in the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Leftovers {
    /// No known effects.
    #[default]
    None,
    /// An attempt at the open task was refused, and undoing the attempts loses none of the learner's other work.
    Undoable,
    /// The learner has continued without undoing an attempt, so the step's results may differ from its text.
    Remaining,
    /// An attempt was not undone, and the task's own command has been refused since.
    Blocking,
}
