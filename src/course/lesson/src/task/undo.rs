//! Decides whether the refused attempts at a task should be undone.
//!
//! A corrected command often cannot repair a wrong one: its records stay in the log, and its group has committed offsets. The
//! lesson's text would then no longer match the learner's cluster.

use super::{
    Attempts, Requirement, Task, changes_cluster,
    fault::is_partly_done,
    http::{http_calls, is_without_effect, only_reads},
    is_shell_utility,
    property::Program,
    script::calls,
    signal::SignalRequirement,
};
use ottla_lab::{Action, ActionId, Lab, ProgramRun, TypedLine};
use ottla_view::LabInput;

impl Task {
    /// Whether to offer an undo: the attempts since the task opened have a lasting effect, and undoing them would lose
    /// no file, shell state or partial progress. Code tasks are never undone.
    pub(crate) fn can_undo(&self, attempts: Attempts<'_>) -> bool {
        let lab = attempts.lab;
        let mut actions = attempts.in_step().filter(|(id, _)| attempts.is_new(*id));
        // A loop from before the task starts its programs again after an undo.
        let has_input = actions.clone().any(|(_, action)| matches!(action, Action::Line(_)))
            || lab.entries().last().is_some_and(|last| last.at > attempts.since);
        self.code().is_none()
            && !self.check.is_puzzle
            && has_input
            && !self.may_be_partly_done(attempts)
            && actions.clone().any(|(id, action)| has_lasting_effect(lab, id, action))
            && !actions.any(|(id, action)| may_change_shell(lab, id, action))
            && !lab
                .edited_files()
                .any(|(path, cursor)| attempts.is_new(cursor) && !path.starts_with(crate::PREVIOUS_FOLDER))
    }

    /// Whether an earlier attempt probably blocks the task: it had a lasting effect, and the task's own command was typed last.
    pub(crate) fn is_blocked(&self, attempts: Attempts<'_>) -> bool {
        let mut lines = attempts.in_step().rev().filter_map(|(id, action)| match action {
            Action::Line(line) if attempts.is_new(id) => Some((id, line.text.trim())),
            _ => None,
        });
        let matched =
            self.text.lines().rev().map(|task_line| lines.next().filter(|(_, typed)| *typed == task_line.trim()));
        let Some(Some((start, _))) = matched.collect::<Option<Vec<_>>>().map(|mut all| all.pop()) else { return false };
        let mut earlier = attempts.in_step().filter(|(id, _)| attempts.is_new(*id) && *id < start);
        let is_task_line = |(_, typed): (ActionId, &str)| self.text.lines().any(|task_line| task_line.trim() == typed);
        lines.any(|before| !is_task_line(before))
            && !self.is_inspection()
            && !has_saved_file(attempts)
            && !self.needs_more_instances(attempts)
            && earlier.any(|(id, action)| has_lasting_effect(attempts.lab, id, action))
    }

    /// Whether the last attempt may be right, and only one of several that the task needs.
    fn may_be_partly_done(&self, attempts: Attempts<'_>) -> bool {
        let commands = calls(&self.text).into_iter().filter(|call| !is_shell_utility(&call.program()));
        self.needs_more_instances(attempts)
            || self.has_some_faults(attempts)
            || (!self.is_input() && commands.count() > 1)
    }

    /// Whether the task is judged by its faults, and the learner's last fault is one of them.
    pub(super) fn has_some_faults(&self, attempts: Attempts<'_>) -> bool {
        let is_started = |requirement: &Requirement| matches!(requirement, Requirement::Faults(fault_commands) if is_partly_done(fault_commands, attempts));
        self.effect.is_none() && self.requirements.iter().any(is_started)
    }

    /// Whether the learner's last program is running, and the task needs more instances of it.
    pub(super) fn needs_more_instances(&self, attempts: Attempts<'_>) -> bool {
        let running = attempts.unclaimed_programs().last().map(|(_, run)| run).filter(|run| run.exit.is_none());
        let mut client_and_run = self.client().zip(running).into_iter();
        client_and_run
            .any(|(client, run)| client.needs_more_instances_of(&Program::new(attempts.lab, run, client.role)))
    }
}

fn has_lasting_effect(lab: &Lab, id: ActionId, action: &Action) -> bool {
    match action {
        Action::Fault(_) => true,
        Action::Program(run) => has_changed_cluster(lab, run),
        Action::Line(line) if lab.command_line(line.number).is_none() => is_record(lab, id, line),
        Action::Line(line) => {
            let has_succeeded = lab.command_line(line.number).is_some_and(|line| line.status == Some(0));
            has_succeeded && calls(&line.text).iter().any(|call| SignalRequirement::is_sent_by(&call.program()))
        }
    }
}

pub(crate) fn has_changed_cluster(lab: &Lab, run: &ProgramRun) -> bool {
    let Some(behavior) = lab.activity().behavior(run.pid) else { return false };
    let has_produced = || lab.ledger().acknowledged_to(run.pid).next().is_some();
    // Without an explicit group ID, the console consumer joins a new group on each run.
    let group = lab.activity().members().get(run.pid).map(|member| member.group.as_str());
    let has_group = group.is_some_and(|group| !group.is_empty() && !group.starts_with("console-consumer-"));
    match (&behavior.producer, &behavior.consumer) {
        // A console producer gets a producer ID before it has a record to send.
        (None, None) if ottla_lesson_format::tool(&run.command).ends_with("console-producer") => has_produced(),
        (None, None) if !http_calls(lab, run).is_empty() => !only_reads(lab, run) && !is_without_effect(lab, run),
        (None, None) => has_group || (changes_cluster(lab, run) && run.exit.is_none_or(|(_, status)| status == 0)),
        _ => has_group || has_produced(),
    }
}

/// Whether a line that was not for the shell went to a producer.
fn is_record(lab: &Lab, id: ActionId, line: &TypedLine) -> bool {
    let earlier = lab.actions_after(ActionId::default()).filter(|(other, _)| *other < id);
    let mut programs = earlier.filter_map(|(_, action)| match action {
        Action::Program(run) if run.terminal == line.terminal => Some(run),
        _ => None,
    });
    programs
        .next_back()
        .and_then(|run| lab.activity().behavior(run.pid))
        .is_some_and(|behavior| behavior.producer.is_some())
}

/// Whether a command succeeded in the shell alone, as an assignment or `cd` does. The next attempt may rely on it.
fn may_change_shell(lab: &Lab, id: ActionId, action: &Action) -> bool {
    let Action::Line(line) = action else { return false };
    let mut later = lab.actions_after(id);
    lab.command_line(line.number).is_some_and(|command| command.status == Some(0))
        && !line.text.trim().is_empty()
        && !has_lasting_effect(lab, id, action)
        && !later.any(|(_, other)| matches!(other, Action::Program(run) if run.line == Some(line.number)))
}

/// Whether the editor or an upload has written a file since the task opened.
fn has_saved_file(attempts: Attempts<'_>) -> bool {
    let mut recent = attempts.lab.entries().iter().rev().take_while(|entry| entry.at >= attempts.since);
    recent.any(|entry| matches!(entry.input, LabInput::Edited { .. } | LabInput::Upload { .. }))
}
