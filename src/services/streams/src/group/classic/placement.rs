//! Places tasks on processes, by the rules of Kafka's `HighAvailabilityTaskAssignor` without rack awareness.
//!
//! The target is a balanced placement that ignores local state. A task whose target lags by more than `acceptable.recovery.lag`
//! runs on a process with better state for now, while a warm-up replica catches up on the target.

use crate::group::{GroupConfig, TaskId};
use std::collections::BTreeMap;

/// What a process does with a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Active,
    Standby,
    /// A standby that becomes active once it has caught up.
    Warmup,
}

/// An instance of the application.
#[derive(Clone, Debug)]
pub(super) struct Client {
    pub(super) threads: usize,
    /// The number of changelog offsets that it lacks for each stateful task. The lag of a running task is negative.
    pub(super) lags: BTreeMap<TaskId, i64>,
    pub(super) roles: BTreeMap<TaskId, Role>,
}

impl Client {
    fn tasks(&self, role: Role) -> impl Iterator<Item = TaskId> {
        self.roles.iter().filter(move |(_, assigned)| **assigned == role).map(|(task, _)| *task)
    }

    fn lag(&self, task: TaskId) -> i64 {
        self.lags.get(&task).copied().unwrap_or(0)
    }

    /// Tasks per thread, as a fixed-point number.
    fn load_with(&self, tasks: usize) -> u64 {
        ((tasks as u64) << 32) / self.threads as u64
    }

    fn load(&self) -> u64 {
        self.load_with(self.roles.len())
    }
}

/// Fills in the clients' roles; earlier clients win ties. Returns whether a probing rebalance is needed to reach the target.
pub(super) fn place(clients: &mut [Client], stateful: &[TaskId], stateless: &[TaskId], config: &GroupConfig) -> bool {
    for (task, index) in stateful.iter().zip((0..clients.len()).cycle()) {
        clients[index].roles.insert(*task, Role::Active);
    }
    balance(clients, Role::Active);
    for task in stateful {
        let mut free: Vec<_> = clients.iter_mut().filter(|client| !client.roles.contains_key(task)).collect();
        free.sort_by_key(|client| client.load());
        for client in free.into_iter().take(config.num_standby_replicas) {
            client.roles.insert(*task, Role::Standby);
        }
    }
    balance(clients, Role::Standby);
    let needs_probing = divert_lagging_tasks(clients, config);
    for task in stateless {
        if let Some(client) = clients.iter_mut().min_by_key(|c| c.load_with(c.tasks(Role::Active).count())) {
            client.roles.insert(*task, Role::Active);
        }
    }
    needs_probing
}

/// Moves tasks in `role` between clients, as long as the receiver does not end up with a higher load than the giver.
fn balance(clients: &mut [Client], role: Role) {
    let count = clients.len();
    loop {
        let mut is_balanced = true;
        for pair in 0..count * count {
            let Ok([giver, receiver]) = clients.get_disjoint_mut([pair / count, pair % count]) else { continue };
            for task in giver.tasks(role).collect::<Vec<_>>() {
                let is_fairer = giver.load_with(giver.roles.len() - 1) >= receiver.load_with(receiver.roles.len() + 1);
                if is_fairer && !receiver.roles.contains_key(&task) {
                    giver.roles.remove(&task);
                    receiver.roles.insert(task, role);
                    is_balanced = false;
                }
            }
        }
        if is_balanced {
            return;
        }
    }
}

/// Gives each task that lags on its target to a substitute, active tasks first. Returns whether any task was diverted.
fn divert_lagging_tasks(clients: &mut [Client], config: &GroupConfig) -> bool {
    let (mut warmups_left, mut has_diverted) = (config.max_warmup_replicas, false);
    for role in [Role::Active, Role::Standby] {
        for (task, target) in lagging_tasks(clients, role, config.acceptable_recovery_lag) {
            let Some(substitute) = substitute(clients, (task, role), target, config.acceptable_recovery_lag) else {
                continue;
            };
            has_diverted = true;
            if let Some(swapped) = clients[substitute].roles.insert(task, role) {
                clients[target].roles.insert(task, swapped);
            } else if warmups_left > 0 {
                warmups_left -= 1;
                clients[target].roles.insert(task, if role == Role::Active { Role::Warmup } else { role });
            } else {
                clients[target].roles.remove(&task);
            }
        }
    }
    has_diverted
}

/// The tasks in `role` whose client is not caught up and lags more than another, with that client. Those with the fewest
/// caught-up clients come first.
fn lagging_tasks(clients: &[Client], role: Role, acceptable_lag: i64) -> Vec<(TaskId, usize)> {
    let placed =
        clients.iter().enumerate().flat_map(|(index, client)| client.tasks(role).map(move |task| (task, index)));
    let is_lagging = |&(task, index): &(TaskId, usize)| {
        let lag = clients[index].lag(task);
        lag > acceptable_lag && clients.iter().any(|other| other.lag(task) < lag)
    };
    let mut lagging: Vec<_> = placed.filter(is_lagging).collect();
    lagging.sort_by_key(|&(task, _)| (clients.iter().filter(|c| c.lag(task) <= acceptable_lag).count(), task));
    lagging
}

/// The client that takes a task's role instead of `target`: a caught-up standby, the caught-up client with the lowest load, or
/// the client that lags least.
fn substitute(clients: &[Client], (task, role): (TaskId, Role), target: usize, acceptable_lag: i64) -> Option<usize> {
    let lacks_task = |index: usize| !clients[index].roles.contains_key(&task);
    let rank = |index: usize| (clients[index].lag(task), index);
    let candidates = (0..clients.len()).filter(|&i| rank(i) < rank(target) && (role == Role::Active || lacks_task(i)));
    let caught_up = candidates.clone().filter(|&i| clients[i].lag(task) <= acceptable_lag);
    caught_up.min_by_key(|&i| (lacks_task(i), clients[i].load())).or_else(|| candidates.min_by_key(|&i| rank(i)))
}
