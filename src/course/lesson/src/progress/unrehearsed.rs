//! The rules for lessons that are not rehearsed: those with code, and files whose goals all have their own conditions.
//! There a goal can overrule a task, and the cause of a problem is estimated from the learner's actions.

use super::{Event, JudgeContext, Progress, RunPosition};
use crate::task::{Met, Task, changes_cluster, is_without_effect, only_reads};
use ottla_lab::{Action, ActionId, Lab};
use ottla_view::{LessonStatus, Mistake, TaskStatus};

impl Progress {
    /// The step in which the learner last did something that may have changed the cluster.
    pub(crate) fn step_of_last_change(&self, lab: &Lab) -> u32 {
        let last = lab.actions_after(ActionId::default()).rfind(|(_, action)| may_change_cluster(lab, action));
        let opened = last.and_then(|(id, _)| self.opened().rfind(|(_, cursor)| *cursor < id));
        opened.map_or(self.step(), |(step, _)| step)
    }

    /// Accepts the open task if the attempt that it refused has met the step's goals, so that task and goals agree.
    /// `goals_met` is the position at which they were met.
    pub(crate) fn defer_to_goals(
        &mut self,
        context: JudgeContext<'_>,
        status: &TaskStatus,
        goals_met: ActionId,
    ) -> bool {
        use Mistake::{Differs, ExtraArgument, Incomplete, MissingArgument, WrongArgument};
        let (lab, task) = (context.facts.lab, &context.tasks[status.number as usize]);
        let is_difference = matches!(
            status.mistake,
            Some(Differs(_) | ExtraArgument(_) | Incomplete | MissingArgument(_) | WrongArgument(_))
        );
        let Some((action, _)) = lab.actions_after(self.last_done()).next_back() else { return false };
        if !is_difference || task.is_preparation() || action > goals_met {
            return false;
        }
        let met =
            self.with_attempts(context, task, |attempts| task.with_choices(attempts, Met { action, ..Met::default() }));
        self.0.push((RunPosition::from_lab(lab), Event::Done { task: status.number, met }));
        true
    }

    /// Remembers the open step if an action since its last completed task may have changed the cluster.
    pub(crate) fn record_detour(&mut self, lab: &Lab, task: Option<&TaskStatus>) {
        if task.is_some_and(|task| task.mistake.is_none()) {
            return;
        }
        let detour = Event::Detour { step: self.step(), is_leftover: false };
        let mut actions = lab.actions_after(self.last_done().max(self.opened_at()));
        if self.0.iter().all(|(_, event)| *event != detour)
            && actions.any(|(_, action)| may_change_cluster(lab, action))
        {
            self.0.push((RunPosition::from_lab(lab), detour));
        }
    }

    /// Whether the open task refuses its own command, probably because of an earlier attempt.
    pub(crate) fn is_blocked(&self, context: JudgeContext<'_>, status: Option<&TaskStatus>) -> bool {
        let refused = context.refused_task(status);
        refused.is_some_and(|task| self.with_attempts(context, task, |attempts| task.is_blocked(attempts)))
    }

    /// The earlier step that may be the cause of a problem. There is one only if this step's commands were typed as
    /// written. Otherwise they are the likelier cause.
    pub(crate) fn suspected_step(&self, tasks: &[Task], status: &LessonStatus, lab: &Lab) -> Option<u32> {
        let detour = self.0.iter().rev().find_map(|(_, event)| match event {
            Event::Detour { step, .. } if *step < status.step => Some(*step),
            _ => None,
        });
        let was_typed = |task: &Task| task.was_typed(lab, self.opened_at());
        if status.is_stuck {
            let mut done = tasks.iter().take(self.next_task(tasks) as usize).filter(|task| task.step == status.step);
            return detour
                .or(status.step.checked_sub(1))
                .filter(|_| done.all(|task| task.code().is_some() || was_typed(task)));
        }
        let refused = status.task.as_ref().filter(|task| task.mistake.is_some())?;
        detour.filter(|_| was_typed(&tasks[refused.number as usize]))
    }
}

fn may_change_cluster(lab: &Lab, action: &Action) -> bool {
    match action {
        Action::Program(run) if only_reads(lab, run) || is_without_effect(lab, run) => false,
        // A consumer changes its group, and a program without Kafka requests may change the ledger or ZooKeeper.
        Action::Program(run) => {
            let is_admin = lab
                .activity()
                .behavior(run.pid)
                .is_some_and(|behavior| behavior.consumer.is_none() && !behavior.apis.is_empty());
            run.connected.is_some() && (!is_admin || changes_cluster(lab, run))
        }
        Action::Line(line) => lab.command_line(line.number).is_none(),
        Action::Fault(_) => true,
    }
}
