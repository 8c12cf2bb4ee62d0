//! The `sticky` task assignor. A task stays with a member that has its state, as long as that member is below its quota.
//! The other tasks go to the least loaded process. Ties go to the first member.

use super::{
    tasks::{Role, Task, Tasks},
    topics::TaskCount,
};
use ottla_collections::{OrderedMap, StableSort};

pub(super) struct MemberSpec<'a> {
    pub(super) process_id: &'a str,
    /// The member's previous target assignment.
    pub(super) previous: &'a Tasks,
}

/// Returns the tasks of each member, in the order of `members`.
pub(super) fn assign(
    members: &[MemberSpec<'_>],
    subtopologies: &OrderedMap<String, TaskCount>,
    standby_replicas: usize,
) -> Vec<Tasks> {
    let mut placement = Placement::new(members);
    let standby_replicas = standby_replicas.min(placement.processes.len().saturating_sub(1));
    let (mut active, mut standby) = (Vec::new(), Vec::new());
    // Interleaving the sub-topologies lets a member that loses tasks keep some of each.
    for partition in 0..subtopologies.values().map(|tasks| tasks.count).max().unwrap_or(0) {
        for (id, tasks) in subtopologies.iter().filter(|(_, tasks)| partition < tasks.count) {
            let task = Task { role: Role::Active, subtopology: id.clone(), partition };
            let replicas = if tasks.is_stateful { standby_replicas } else { 0 };
            standby.extend(std::iter::repeat_n(task.with_role(Role::Standby), replicas));
            active.push(task);
        }
    }
    let (active_count, total_count) = (active.len(), active.len() + standby.len());
    for role in [Role::Active, Role::Standby] {
        active.retain(|task| !placement.assign_to_previous_owner(task, role, active_count));
    }
    active.stable_sort();
    active.iter().for_each(|task| placement.spread(task));
    // The active tasks that moved are the last ones, so their previous owners get the first standby tasks.
    standby.reverse();
    standby.retain(|task| {
        !placement.assign_to_previous_owner(task, Role::Active, total_count)
            && !placement.assign_to_previous_owner(task, Role::Standby, total_count)
    });
    standby.stable_sort();
    standby.iter().rev().for_each(|task| placement.spread(task));
    placement.tasks
}

#[derive(Default)]
struct Process {
    threads: usize,
    /// The tasks of all its threads, each stored as active whatever its role.
    tasks: Tasks,
}

/// An assignment in progress. A member is an index into `members` and `tasks`.
struct Placement<'a> {
    members: &'a [MemberSpec<'a>],
    tasks: Vec<Tasks>,
    processes: OrderedMap<&'a str, Process>,
}

impl<'a> Placement<'a> {
    fn new(members: &'a [MemberSpec<'a>]) -> Placement<'a> {
        let mut processes: OrderedMap<&str, Process> = OrderedMap::new();
        members.iter().for_each(|member| processes.entry(member.process_id).or_default().threads += 1);
        Placement { members, tasks: vec![Tasks::new(); members.len()], processes }
    }

    /// The number of tasks that a member may reach, if `total` tasks are to be spread evenly.
    fn task_quota(&self, total: usize) -> usize {
        let members = self.members.len().max(1);
        let (even, remainder) = (total / members, total % members);
        even + usize::from(self.tasks.iter().filter(|tasks| tasks.len() > even).count() < remainder)
    }

    /// Gives a task to a member that had it in `previous_role` and is below its quota. Returns whether there is one.
    fn assign_to_previous_owner(&mut self, task: &Task, previous_role: Role, total: usize) -> bool {
        let (previous, quota) = (task.with_role(previous_role), self.task_quota(total));
        self.assign_to_least_loaded(task, |member, count| count < quota && member.previous.contains(&previous))
    }

    fn spread(&mut self, task: &Task) {
        self.assign_to_least_loaded(task, |_, _| true);
    }

    /// Gives a task to the least loaded eligible member whose process lacks it. Returns whether there is one.
    fn assign_to_least_loaded(&mut self, task: &Task, is_eligible: impl Fn(&MemberSpec<'_>, usize) -> bool) -> bool {
        let key = task.with_role(Role::Active);
        let process = |member: usize| &self.processes[self.members[member].process_id];
        // Multiplying by the other process's thread count compares tasks per thread without a division.
        let load = |member: usize, other: usize| {
            (process(member).tasks.len() * process(other).threads, self.tasks[member].len())
        };
        let chosen = (0..self.members.len())
            .filter(|&m| is_eligible(&self.members[m], self.tasks[m].len()) && !process(m).tasks.contains(&key))
            .min_by(|&a, &b| load(a, b).cmp(&load(b, a)));
        let Some(member) = chosen else { return false };
        self.tasks[member].insert(task.clone());
        self.processes.entry(self.members[member].process_id).or_default().tasks.insert(key);
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_world::Rng;
    use std::collections::BTreeMap;

    /// Assigns a stateless and a stateful sub-topology to (process ID, previous tasks) pairs.
    fn run(members: &[(String, Tasks)], count: i32, replicas: usize) -> Vec<Tasks> {
        let specs: Vec<_> = members.iter().map(|(process_id, previous)| MemberSpec { process_id, previous }).collect();
        let subtopologies =
            [("0", false), ("1", true)].map(|(id, is_stateful)| (id.to_owned(), TaskCount { count, is_stateful }));
        assign(&specs, &subtopologies.into(), replicas)
    }

    fn active(tasks: &Tasks) -> Tasks {
        tasks.iter().filter(|task| task.role == Role::Active).cloned().collect()
    }

    #[test]
    fn assignments_are_complete_and_separate_replicas() {
        for seed in 0..100 {
            let mut rng = Rng::new(seed);
            let (count, replicas) = (1 + rng.below(9) as usize, rng.below(3) as usize);
            let mut members: Vec<(String, Tasks)> = Vec::new();
            for _ in 0..10 {
                if members.len() > 1 && rng.below(3) == 0 {
                    members.remove(rng.below(members.len() as u64) as usize);
                } else {
                    members.push((rng.below(4).to_string(), Tasks::new()));
                }
                let result = run(&members, count as i32, replicas);
                let mut by_process: BTreeMap<String, Tasks> = BTreeMap::new();
                for ((process, previous), tasks) in members.iter_mut().zip(&result) {
                    let seen = by_process.entry(process.clone()).or_default();
                    assert!(tasks.iter().all(|task| seen.insert(task.with_role(Role::Active))), "seed {seed}");
                    previous.clone_from(tasks);
                }
                assert_eq!(result.iter().flat_map(active).collect::<Tasks>().len(), 2 * count, "seed {seed}");
                let total = count * (2 + replicas.min(by_process.len() - 1));
                assert_eq!(result.iter().flatten().count(), total, "seed {seed}");
                let quota = (2 * count).div_ceil(members.len());
                assert!(result.iter().all(|tasks| active(tasks).len() <= quota), "seed {seed}");
            }
        }
    }

    #[test]
    fn survivors_keep_their_tasks_and_promote_their_standbys() {
        let ids = ["a", "b", "c"].map(String::from);
        let before = run(&ids.clone().map(|id| (id, Tasks::new())), 6, 1);
        let after = run(&ids.into_iter().zip(before.clone()).skip(1).collect::<Vec<_>>(), 6, 1);
        for (before, after) in before[1..].iter().zip(&after) {
            assert_eq!(active(after).len(), 6);
            assert!(active(before).is_subset(after));
            let has_state = |task: &Task| before.contains(task) || before.contains(&task.with_role(Role::Standby));
            assert!(active(after).iter().filter(|task| task.subtopology == "1").all(has_state));
        }
    }
}
