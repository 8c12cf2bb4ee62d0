//! Messages about the attempts at a lesson's open step, and about recovering from them. An attempt is *refused* if it
//! fails its task's check, but it may still have changed the cluster.

use super::StepVerdict;
use serde::{Deserialize, Serialize};

/// A request to recover from the attempts at the open step.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum AttemptRequest {
    /// Goes back to the moment at which the task opened, in a new branch.
    UndoAttempts,
    /// Opens the step in a new branch, in which the earlier steps were done with the lesson's own commands.
    UseLessonCluster,
    /// Opens the lesson's first puzzle in the same way.
    OpenPuzzle,
}

/// An update about the attempts at the open step.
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
    /// The state of the open step. It precedes [`super::LessonUpdate::Progress`].
    StepVerdict(StepVerdict),
    /// Sentences that say what a recovery has removed, and where the learner's files are. Code is between backticks.
    Recovered(String),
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
