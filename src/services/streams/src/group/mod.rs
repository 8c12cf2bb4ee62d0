//! Group membership: how a stream thread gets its tasks, under the classic protocol and the streams protocol (KIP-1071).

mod classic;
mod log;
mod member;
mod streams_protocol;
mod topics;

pub(crate) use member::GroupMember;

use crate::messages::msg;
use crate::topology::Topology;
use ottla_client::{JavaError, TopicPartition};
use ottla_wire::Uuid;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// The offset sum that a thread reports for a running active task.
pub(crate) const LATEST_OFFSET: i64 = -2;

/// The ID of a task, which is written as `1_0`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct TaskId {
    pub(crate) subtopology: u32,
    pub(crate) partition: i32,
}

impl TaskId {
    pub(crate) fn parse(text: &str) -> Option<TaskId> {
        let (subtopology, partition) = text.split_once('_')?;
        Some(TaskId { subtopology: subtopology.parse().ok()?, partition: partition.parse().ok()? })
    }
}

impl fmt::Display for TaskId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}_{}", self.subtopology, self.partition)
    }
}

/// The settings of one member.
#[derive(Clone, Debug, Default)]
pub(crate) struct GroupConfig {
    pub(crate) application_id: String,
    pub(crate) process_id: Uuid,
    pub(crate) thread_name: String,
    /// Whether `group.protocol` is `streams`.
    pub(crate) is_streams_protocol: bool,
    /// The properties of the main consumer.
    pub(crate) consumer: BTreeMap<String, String>,
    /// The properties of the admin client that the leader of a classic group uses.
    pub(crate) admin: BTreeMap<String, String>,
    pub(crate) replication_factor: i16,
    /// The `topic.` properties, without that prefix.
    pub(crate) topic_configs: BTreeMap<String, String>,
    pub(crate) windowstore_changelog_additional_retention_ms: i64,
    pub(crate) num_standby_replicas: usize,
    pub(crate) max_warmup_replicas: usize,
    pub(crate) acceptable_recovery_lag: i64,
    pub(crate) probing_rebalance_interval_ms: i64,
}

/// All tasks of one thread.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct TaskAssignment {
    /// The active tasks, with their input partitions.
    pub(crate) active: BTreeMap<TaskId, Vec<TopicPartition>>,
    /// The standby tasks, including warm-up replicas.
    pub(crate) standby: BTreeSet<TaskId>,
}

impl TaskAssignment {
    fn tasks(&self) -> impl Iterator<Item = &TaskId> {
        self.active.keys().chain(&self.standby)
    }

    /// Fails if a task does not fit the topology, which happens when different applications share an `application.id`.
    fn check(&self, topology: &Topology) -> Result<(), JavaError> {
        let fits = |task: &TaskId| {
            let mut inputs = self.active.get(task).into_iter().flatten();
            let subtopology = topics::task_subtopologies(topology).find(|part| part.id == task.subtopology);
            subtopology.is_some_and(|part| inputs.all(|input| part.input_topics().any(|topic| topic == input.topic)))
        };
        self.tasks().find(|task| !fits(task)).map_or(Ok(()), |task| Err(unknown_task(&task.to_string())))
    }
}

fn unknown_task(task: &str) -> JavaError {
    log::exception("TaskAssignmentException", msg!(group_unknown_task, task = task))
}

/// An event that a member reports to its thread.
#[derive(Clone, Debug)]
pub(crate) enum GroupEvent {
    /// A rebalance has ended. The consumer keeps its old partitions, and can commit, until [`GroupMember::apply_assignment`].
    Assigned(TaskAssignment),
    /// The member was fenced. Its active tasks may already run elsewhere, and an assignment that was not applied is void.
    Lost,
    /// A commit of the main consumer has completed.
    Committed(Result<(), JavaError>),
    /// An exception that is fatal for the thread.
    Failed(JavaError),
}
