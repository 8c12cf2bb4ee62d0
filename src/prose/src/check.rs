//! The `:::check` block, which adjusts how the task before it is judged.

use serde::{Deserialize, Serialize};

/// Exceptions to the rules that are derived from a task's command.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct TaskCheck {
    /// The outcome that completes the task, if it is not the usual one for the program.
    pub expect: Option<Outcome>,
    /// An option, such as `--group`, that takes any name that the lesson has not used yet.
    pub free: Option<String>,
    /// The bootstrap address of a command, or the text of typed records, must be as given.
    pub exact: bool,
    /// For `kill` and `pkill`: words in the command line of the process that must get the signal.
    pub process: Option<String>,
}

/// The outcome that a program must have to complete its task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// It exits with status 0.
    Success,
    /// It exits with an error, or crashes.
    Failure,
    /// It connects to the cluster and keeps running.
    Running,
    /// It keeps trying to reach a broker that does not answer.
    Unreachable,
}
