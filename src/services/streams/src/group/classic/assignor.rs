//! Turns the members' subscriptions into their assignments. Each member is one thread of a process.

use super::layout::Tasks;
use super::placement::{self, Client, Role};
use super::user_data::{AssignmentInfo, SubscriptionInfo};
use crate::group::log::{GroupLog, STANDBY_ASSIGNOR, exception};
use crate::group::{GroupConfig, LATEST_OFFSET, TaskId};
use ottla_client::{AssignorSubscription, JavaError, PartitionsAndUserData};
use std::collections::{BTreeMap, BTreeSet};

/// A member of the group.
struct Thread<'a> {
    member_id: &'a str,
    info: SubscriptionInfo,
    /// The active tasks whose partitions it still owns.
    owned: BTreeSet<TaskId>,
    assigned: BTreeMap<TaskId, Role>,
}

/// Computes the assignment of each member.
pub(super) fn assign(
    tasks: &Tasks,
    members: &BTreeMap<String, AssignorSubscription>,
    config: &GroupConfig,
    wall_ms: i64,
    log: &mut GroupLog,
) -> Result<BTreeMap<String, PartitionsAndUserData>, JavaError> {
    let processes = group_by_process(tasks, members)?;
    let (stateless, stateful): (Vec<TaskId>, Vec<TaskId>) =
        tasks.keys().partition(|id| tasks[*id].changelogs.is_empty());
    let to_client = |threads: &Vec<Thread<'_>>| Client {
        threads: threads.len(),
        lags: stateful.iter().map(|id| (*id, lag(threads, *id, tasks[id].end_offset_sum))).collect(),
        roles: BTreeMap::new(),
    };
    let mut clients: Vec<Client> = processes.iter().map(to_client).collect();
    let needs_probing = placement::place(&mut clients, &stateful, &stateless, config);
    warn_of_missing_standbys(&stateful, clients.len(), config.num_standby_replicas, log);
    let mut probing_ms = needs_probing.then(|| wall_ms.saturating_add(config.probing_rebalance_interval_ms));
    let all_owned: BTreeSet<TaskId> = processes.iter().flatten().flat_map(|thread| &thread.owned).copied().collect();
    let mut assignments = BTreeMap::new();
    for (mut threads, client) in processes.into_iter().zip(clients) {
        for (ids, is_active) in [(&stateful, true), (&stateful, false), (&stateless, true)] {
            let placed = ids.iter().filter_map(|id| Some((*id, *client.roles.get(id)?)));
            spread(&mut threads, placed.filter(|(_, role)| (*role == Role::Active) == is_active).collect());
        }
        let owned_here: BTreeSet<TaskId> = threads.iter().flat_map(|thread| &thread.owned).copied().collect();
        for mut thread in threads {
            let probing_ms = probing_ms.take_if(|_| thread.info.process_id == config.process_id);
            let needs_follow_up = thread.withhold_owned_tasks(&all_owned, &owned_here);
            assignments.insert(
                thread.member_id.to_owned(),
                thread.encode(tasks, if needs_follow_up { Some(0) } else { probing_ms }),
            );
        }
    }
    Ok(assignments)
}

/// The threads of each process. Processes are in the order of Java's `UUID`, which compares signed numbers.
fn group_by_process<'a>(
    tasks: &Tasks,
    members: &'a BTreeMap<String, AssignorSubscription>,
) -> Result<Vec<Vec<Thread<'a>>>, JavaError> {
    let task_of: BTreeMap<_, _> =
        tasks.iter().flat_map(|(id, task)| task.inputs.iter().map(move |p| (p, *id))).collect();
    let mut processes: BTreeMap<(i64, i64), Vec<Thread<'a>>> = BTreeMap::new();
    for (member_id, subscription) in members {
        let info = SubscriptionInfo::decode(&subscription.user_data);
        let info = info.ok_or_else(|| exception("TaskAssignmentException", "Unable to decode subscription data"))?;
        let owned = subscription.owned.iter().filter_map(|partition| task_of.get(partition)).copied().collect();
        let (high, low) = info.process_id.as_u64_pair();
        let thread = Thread { member_id, info, owned, assigned: BTreeMap::new() };
        processes.entry((high.cast_signed(), low.cast_signed())).or_default().push(thread);
    }
    Ok(processes.into_values().collect())
}

/// How far a process's state is behind a task's changelogs. State that is ahead of them counts as none. If their end is unknown,
/// only a running task is caught up, so that it stays where it is.
fn lag(threads: &[Thread<'_>], task: TaskId, end_offset_sum: Option<i64>) -> i64 {
    let end = end_offset_sum.unwrap_or(i64::MAX);
    let lags = threads.iter().filter_map(|thread| match *thread.info.offset_sums.get(&task)? {
        LATEST_OFFSET => Some(LATEST_OFFSET),
        sum => (0..=end).contains(&sum).then(|| end - sum),
    });
    lags.min().unwrap_or(end)
}

fn warn_of_missing_standbys(stateful: &[TaskId], processes: usize, wanted: usize, log: &mut GroupLog) {
    let missing = wanted.saturating_sub(processes.saturating_sub(1));
    for task in stateful.iter().filter(|_| missing > 0) {
        let text = format!(
            "Unable to assign {missing} of {wanted} standby tasks for task [{task}]. There is not enough available capacity. You \
             should increase the number of application instances to maintain the requested number of standby replicas."
        );
        log.warn(STANDBY_ASSIGNOR, &text);
    }
}

/// Adds tasks to the threads of a process, whose task counts then differ by at most one. Within that limit, a task goes to the
/// thread that owns it, or else to one that has its state.
fn spread(threads: &mut [Thread<'_>], mut unassigned: Vec<(TaskId, Role)>) {
    let total = unassigned.len() + threads.iter().map(|thread| thread.assigned.len()).sum::<usize>();
    let (share, remainder) = (total / threads.len(), total % threads.len());
    let preferences: [fn(&Thread<'_>, &TaskId) -> bool; 3] = [
        |thread, task| thread.owned.contains(task),
        |thread, task| thread.info.offset_sums.contains_key(task),
        |_, _| true,
    ];
    for prefers in preferences {
        unassigned.retain(|(task, role)| {
            let above_share = threads.iter().filter(|thread| thread.assigned.len() > share).count();
            let limit = share + usize::from(above_share < remainder);
            let candidates = threads.iter_mut().filter(|thread| thread.assigned.len() < limit && prefers(thread, task));
            let Some(thread) = candidates.min_by_key(|thread| thread.assigned.len()) else { return true };
            thread.assigned.insert(*task, *role);
            false
        });
    }
}

impl Thread<'_> {
    /// Takes back the active tasks that another member must revoke first, and returns whether there were any. Such a task is a
    /// standby in the meantime if this thread has its state and the owner is another process.
    fn withhold_owned_tasks(&mut self, all_owned: &BTreeSet<TaskId>, owned_by_process: &BTreeSet<TaskId>) -> bool {
        let mut has_withheld = false;
        self.assigned.retain(|task, role| {
            if *role != Role::Active || self.owned.contains(task) || !all_owned.contains(task) {
                return true;
            }
            has_withheld = true;
            *role = Role::Standby;
            self.info.offset_sums.contains_key(task) && !owned_by_process.contains(task)
        });
        has_withheld
    }

    fn encode(&self, tasks: &Tasks, next_rebalance_ms: Option<i64>) -> PartitionsAndUserData {
        let (mut active, mut standby) = (BTreeMap::new(), BTreeMap::new());
        for (id, role) in &self.assigned {
            let inputs = tasks[id].inputs.clone();
            if *role == Role::Active {
                active.extend(inputs.into_iter().map(|partition| (partition, *id)));
            } else {
                standby.insert(*id, inputs);
            }
        }
        let (partitions, active) = active.into_iter().unzip();
        PartitionsAndUserData {
            partitions,
            user_data: AssignmentInfo { active, standby, error_code: 0, next_rebalance_ms }.encode(),
        }
    }
}
