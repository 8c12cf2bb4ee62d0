//! Events that Kafka Streams instances report.

use crate::messages::msg;
use std::fmt::{Display, Formatter, Result};

/// An event in a Streams instance.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamsFact {
    /// The instance's `application.id`.
    pub application_id: String,
    /// The event.
    pub kind: StreamsFactKind,
}

/// The kinds of [`StreamsFact`]. A task is named by its id, such as `1_0`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StreamsFactKind {
    /// A stream thread's tasks changed.
    TasksAssigned {
        /// All of the thread's active tasks.
        active: Vec<String>,
        /// All of the thread's standby tasks.
        standby: Vec<String>,
    },
    /// An active task started to restore a store from its changelog.
    Restoring {
        /// The task.
        task: String,
        /// The store.
        store: String,
        /// The first offset to restore.
        start_offset: i64,
        /// The offset at which the store is up to date.
        end_offset: i64,
    },
    /// An active task finished restoring a store.
    Restored {
        /// The task.
        task: String,
        /// The store.
        store: String,
        /// The number of changelog records that it applied.
        records: u64,
    },
    /// A task dropped a record for a window that had closed. The runtime limits the rate of these reports.
    LateRecordDropped {
        /// The task.
        task: String,
        /// The difference between stream time and the record's timestamp.
        behind_ms: i64,
    },
    /// An exception stopped the instance.
    Failed {
        /// The class name of the exception.
        exception: String,
    },
}

impl Display for StreamsFact {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let application = &self.application_id;
        f.write_str(&match &self.kind {
            StreamsFactKind::TasksAssigned { active, standby } => {
                msg!(event_streams_assigned, application, active = active.join(", "), standby = standby.join(", "))
            }
            StreamsFactKind::Restoring { task, store, start_offset, end_offset } => {
                msg!(event_streams_restoring, application, task, store, start_offset, end_offset)
            }
            StreamsFactKind::Restored { task, store, records } => {
                msg!(event_streams_restored, application, task, store, count = *records)
            }
            StreamsFactKind::LateRecordDropped { task, behind_ms } => {
                msg!(event_streams_late, application, task, behind_ms)
            }
            StreamsFactKind::Failed { exception } => msg!(event_streams_failed, application, exception),
        })
    }
}
