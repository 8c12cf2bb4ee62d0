//! Updates the target assignment, and moves members towards it (`CurrentAssignmentBuilder`).
//!
//! A task is active on one member at a time. A process has a task at most once, because its threads share a state directory.

use super::{
    Member, StreamsUpdate,
    assignor::{self, MemberSpec},
    record::{CurrentAssignment, StreamsRecord},
    tasks::{Role, Task, TaskEpochs, Tasks},
    topics::ConfiguredTopology,
};
use crate::group::{
    consumer::record::MemberState,
    timers::{TimerChange, TimerKind},
};

impl StreamsUpdate<'_> {
    /// Computes a new target assignment if the group epoch has advanced and the assignment interval has elapsed.
    pub(super) fn maybe_assign(&mut self, configured: &ConfiguredTopology) {
        let (epoch, wall_ms) = (self.metadata.epoch, self.env.clock.wall_ms);
        if !self.target.is_due(epoch, self.config().assignment_interval_ms, wall_ms) {
            return;
        }
        let none = Tasks::new();
        let specs = self.members.iter().map(|(id, member)| MemberSpec {
            process_id: &member.metadata.process_id,
            previous: self.target.members.get(id).unwrap_or(&none),
        });
        let standby_replicas = usize::try_from(self.metadata.standby_replicas).unwrap_or(0);
        let targets = assignor::assign(&specs.collect::<Vec<_>>(), &configured.tasks, standby_replicas);
        let ids: Vec<String> = self.members.keys().cloned().collect();
        for (id, tasks) in ids.into_iter().zip(targets) {
            if self.target.members.get(&id) != Some(&tasks) {
                self.write(StreamsRecord::Target(id, Some(tasks)));
            }
        }
        self.log(&format!("Computed a new target assignment for epoch {epoch} with 'sticky' assignor in 0ms."));
        self.write(StreamsRecord::TargetEpoch(Some((epoch, wall_ms))));
    }

    /// Moves a member towards its target. `owned` holds the tasks that it reported, if any. Returns whether its assigned
    /// tasks changed.
    pub(super) fn reconcile(&mut self, id: &str, owned: Option<&Tasks>) -> bool {
        let Some(member) = self.members.get(id) else { return false };
        if member.is_reconciled_to(self.target.epoch) || owns_any(owned, &member.current.revoking) {
            return false;
        }
        let next = self.next_assignment(member, self.target.members.get(id).unwrap_or(&Tasks::new()), owned);
        if next == member.current {
            return false;
        }
        let (has_changed, timeout_ms) =
            (next.assigned != member.current.assigned, member.metadata.rebalance_timeout_ms);
        let timer = TimerKind::Rebalance { epoch: next.epoch };
        match next.state {
            MemberState::UnrevokedPartitions => self.start(id, timer, timeout_ms),
            _ => self.timers.push(TimerChange::Cancel(id.to_owned(), timer)),
        }
        self.write(StreamsRecord::Current(id.to_owned(), Some(next)));
        has_changed
    }

    /// Revocations come first. After them, the member gets every target task that is free.
    fn next_assignment(&self, member: &Member, target: &Tasks, owned: Option<&Tasks>) -> CurrentAssignment {
        let (current, previous_epoch) = (&member.current, member.current.epoch);
        let (mut assigned, revoking): (TaskEpochs, TaskEpochs) =
            current.assigned.clone().into_iter().partition(|(task, _)| target.contains(task));
        if owns_any(owned, &revoking) {
            let state = MemberState::UnrevokedPartitions;
            // A revocation that directly follows another has its own epoch.
            let epoch = current.epoch.saturating_add(i32::from(current.state == state));
            return CurrentAssignment { epoch, previous_epoch, state, assigned, revoking };
        }
        let (epoch, mut state) = (self.target.epoch, MemberState::Stable);
        for task in target.iter().filter(|task| !current.assigned.contains_key(task)) {
            if self.is_unreleased(task, &member.metadata.process_id) {
                state = MemberState::UnreleasedPartitions;
            } else {
                assigned.insert(task.clone(), if task.role == Role::Active { epoch } else { 0 });
            }
        }
        CurrentAssignment { epoch, previous_epoch, state, assigned, revoking: TaskEpochs::new() }
    }

    /// Whether a member must revoke the task before a member of this process can get it.
    fn is_unreleased(&self, task: &Task, process_id: &str) -> bool {
        let (active, standby) = (task.with_role(Role::Active), task.with_role(Role::Standby));
        self.members.values().any(|Member { metadata, current }| {
            let has = |task| current.assigned.contains_key(task) || current.revoking.contains_key(task);
            if metadata.process_id == process_id {
                has(&active) || has(&standby)
            } else {
                task.role == Role::Active && has(&active)
            }
        })
    }
}

/// Whether a member still owns any of these tasks. A member that sent no lists is assumed to own them all.
fn owns_any(owned: Option<&Tasks>, candidates: &TaskEpochs) -> bool {
    candidates.keys().any(|task| owned.is_none_or(|owned| owned.contains(task)))
}
