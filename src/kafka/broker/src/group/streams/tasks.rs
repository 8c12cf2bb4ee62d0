//! Sets of tasks, and their conversion to and from the lists in messages.

use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::streams::{Assignment, TaskIds};

/// The role in which a member runs a task. Kafka 4.3 assigns no warm-up tasks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Role {
    Active,
    Standby,
}

/// One partition of a sub-topology, in one role.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Task {
    pub(super) role: Role,
    pub(super) subtopology: String,
    pub(super) partition: i32,
}

impl Task {
    pub(super) fn with_role(&self, role: Role) -> Task {
        Task { role, ..self.clone() }
    }
}

pub(super) type Tasks = OrderedSet<Task>;

/// Tasks with the member epoch at which each was assigned. Standby tasks commit no offsets, so their epoch is 0.
pub(super) type TaskEpochs = OrderedMap<Task, i32>;

pub(super) fn from_lists(active: &[TaskIds], standby: &[TaskIds]) -> Tasks {
    let mut tasks = Tasks::new();
    for (role, lists) in [(Role::Active, active), (Role::Standby, standby)] {
        for ids in lists {
            let task = |&partition| Task { role, subtopology: ids.subtopology_id.clone(), partition };
            tasks.extend(ids.partitions.iter().map(task));
        }
    }
    tasks
}

/// Groups sorted tasks by role and sub-topology.
pub(super) fn to_lists<'a>(tasks: impl IntoIterator<Item = &'a Task>) -> Assignment {
    let mut lists = Assignment::default();
    for task in tasks {
        let list = if task.role == Role::Active { &mut lists.active_tasks } else { &mut lists.standby_tasks };
        match list.last_mut().filter(|ids| ids.subtopology_id == task.subtopology) {
            Some(ids) => ids.partitions.push(task.partition),
            None => list.push(TaskIds { subtopology_id: task.subtopology.clone(), partitions: vec![task.partition] }),
        }
    }
    lists
}
