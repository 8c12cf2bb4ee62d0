//! Events that Kafka Connect workers report.

use crate::messages::msg;
use std::fmt::{Display, Formatter, Result};

/// An event in a task of a Connect worker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConnectFact {
    /// The worker's `worker_id`.
    pub worker: String,
    /// The task's id, such as `posts-sink-0`.
    pub task: String,
    /// The event.
    pub kind: ConnectFactKind,
}

/// The kinds of [`ConnectFact`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConnectFactKind {
    /// The task started.
    TaskStarted,
    /// An exception stopped the task.
    TaskFailed {
        /// The class name of the exception.
        exception: String,
    },
    /// The task skipped a record that failed. It reports at most one such record per second.
    RecordSkipped {
        /// The class name of the exception.
        exception: String,
        /// The dead-letter topic that receives the record.
        dead_letter_topic: Option<String>,
    },
}

impl Display for ConnectFact {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let ConnectFact { worker, task, kind } = self;
        f.write_str(&match kind {
            ConnectFactKind::TaskStarted => msg!(event_connect_started, task, worker),
            ConnectFactKind::TaskFailed { exception } => msg!(event_connect_failed, task, exception),
            ConnectFactKind::RecordSkipped { exception, dead_letter_topic: None } => {
                msg!(event_connect_skipped, task, exception)
            }
            ConnectFactKind::RecordSkipped { exception, dead_letter_topic: Some(topic) } => {
                msg!(event_connect_dead_letter, task, topic, exception)
            }
        })
    }
}
