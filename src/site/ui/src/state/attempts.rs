//! Undoes wrong attempts at a task, and then runs the corrected attempt. An attempt is *refused* if the task's check
//! rejects it, but it may still have changed the cluster.

use super::{Effect, State, action::Action, apply::engine, open_step::StepPhase};
use crate::{
    model::steps::Piece,
    protocol::{AttemptRequest, AttemptUpdate, Leftovers},
};
use ottla_prose::Block;

/// The corrected attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Retry {
    /// A command for the terminal with this index.
    Run(usize, String),
    /// A line of input for the program in the terminal with this index.
    SendInput(usize, String),
    /// A command from the console, for any free terminal.
    Console(String),
}

/// The UI state for attempts that the task's check has refused.
#[derive(Clone, Debug, Default)]
pub struct Attempts {
    leftovers: Leftovers,
    /// The corrected attempt, to run once the engine has undone the refused ones.
    next: Option<Retry>,
    is_automatic: bool,
    /// The index of the current step, if the learner's last command triggered an automatic undo.
    pub(super) undone_in: Option<usize>,
}

impl Attempts {
    /// Whether the learner has continued without undoing a refused attempt.
    pub(super) fn has_remaining(&self) -> bool {
        matches!(self.leftovers, Leftovers::Remaining | Leftovers::Blocking)
    }
}

impl State {
    /// Whether the last attempt at the current task was refused, and can be undone without losing other work.
    pub fn can_undo_attempts(&self) -> bool {
        let is_refused = self.status.task.as_ref().is_some_and(|task| task.mistake.is_some());
        is_refused && self.attempts.leftovers == Leftovers::Undoable
    }

    /// Whether the step is complete, but a refused attempt was not undone and the expected result has not appeared.
    pub fn has_leftovers(&self) -> bool {
        let is_current = self.status.step as usize == self.step();
        is_current
            && self.attempts.has_remaining()
            && self.has_unexpected_result()
            && self.step_phase() == Some(StepPhase::Done)
    }

    /// Whether the last command automatically undid the attempt before it, which the dock reports.
    pub fn has_undone_automatically(&self) -> bool {
        self.attempts.undone_in == Some(self.step())
    }

    /// Whether the step needs a restart: a refused attempt was not undone, and now even the correct command is refused.
    pub fn needs_restart(&self) -> bool {
        self.attempts.leftovers == Leftovers::Blocking
    }

    fn task_command(&self) -> Option<&str> {
        match self.step_phase()? {
            StepPhase::Task(Piece { block: Block::Run { command, .. } | Block::Find { command, .. }, .. }) => {
                Some(command)
            }
            _ => None,
        }
    }

    /// Whether a command replaces the refused attempt, and does not inspect, repair or add to it.
    pub(super) fn is_retry(&self, line: &str) -> bool {
        let is_self_contained =
            |command: &str| !builds_on_earlier(line) || command.split_whitespace().eq(line.split_whitespace());
        self.can_undo_attempts()
            && self
                .task_command()
                .is_some_and(|expected| purpose(line) == purpose(expected) && is_self_contained(expected))
    }

    /// The task's terminal, if `line` should be redirected there: it runs the task's program, but was typed in a
    /// terminal whose foreground program reads no input. The shell would otherwise run the line only after that program
    /// exits.
    pub(super) fn terminal_for_misplaced(&self, terminal: usize, line: &str) -> Option<usize> {
        let command = self.task_command()?;
        let ignores_input = !self.terminals.all.get(terminal)?.queue.running()?.reads;
        let may_be_next_line = command.contains('\n') && !line.contains('\n');
        self.task_terminal().filter(|_| {
            ignores_input && !may_be_next_line && program(line).is_some_and(|typed| program(command) == Some(typed))
        })
    }

    /// Undoes the refused attempts for a command that did not come from the dock's button. That button's label announces the undo.
    pub(super) fn undo_automatically(&mut self, next: Retry) -> Vec<Effect> {
        self.attempts.is_automatic = true;
        self.undo_attempts(Some(next))
    }

    pub(super) fn undo_attempts(&mut self, next: Option<Retry>) -> Vec<Effect> {
        self.attempts.next = next;
        vec![engine(AttemptRequest::UndoAttempts)]
    }

    /// The action for the corrected attempt, if the task still expects that kind of input. The undo may have stopped or
    /// restored the program that a line of input is meant for.
    fn retry(&mut self) -> Option<Action> {
        let (next, task) = (self.attempts.next.take()?, self.status.task.as_ref()?);
        let is_input = matches!(self.step_phase(), Some(StepPhase::Task(Piece { block: Block::Type { .. }, .. })));
        match (next, is_input && task.start_first.is_none()) {
            (Retry::Run(terminal, command), false) => Some(Action::Run { terminal, command }),
            (Retry::SendInput(terminal, line), true) => {
                Some(Action::SendInput { terminal: task.terminal.map_or(terminal, |moved| moved as usize), line })
            }
            _ => None,
        }
    }

    /// Runs the corrected attempt. If the undo has restored a program in the task's terminal, that program is interrupted.
    fn run_retry(&mut self) -> Vec<Effect> {
        if let Some(Retry::Console(command)) = self.attempts.next.take_if(|next| matches!(next, Retry::Console(_))) {
            return self.run_from_console(command);
        }
        let Some(next) = self.retry() else { return Vec::new() };
        let task_terminal = self
            .task_terminal()
            .filter(|task_terminal| matches!(next, Action::Run { terminal, .. } if terminal == *task_terminal));
        let mut effects = self.apply(next);
        if let Some(busy) = task_terminal.filter(|task_terminal| {
            self.terminals.all.get(*task_terminal).is_some_and(|terminal| terminal.queue.running().is_some())
        }) {
            effects.extend(self.apply(Action::Interrupt(busy)));
        }
        effects
    }

    pub(super) fn attempt_update(&mut self, update: &AttemptUpdate) -> Vec<Effect> {
        match update {
            AttemptUpdate::Leftovers(leftovers) => self.attempts.leftovers = *leftovers,
            AttemptUpdate::AttemptsUndone | AttemptUpdate::AttemptsKept => {
                let is_automatic = std::mem::take(&mut self.attempts.is_automatic);
                let effects = self.run_retry();
                self.attempts.undone_in =
                    (is_automatic && *update == AttemptUpdate::AttemptsUndone).then(|| self.step());
                return effects;
            }
            _ => {}
        }
        Vec::new()
    }
}

fn words(command: &str) -> impl Iterator<Item = &str> {
    command.split([' ', '|', ';', '\n'])
}

/// The first program of a command that acts on the cluster.
fn program(command: &str) -> Option<&str> {
    const PROGRAMS: [&str; 9] = ["kafka-", "kcat", "order-", "tweet-", "stream-", "curl", "fault", "python", "pkill"];
    words(command).map(ottla_prose::tool).find(|tool| PROGRAMS.iter().any(|start| tool.starts_with(start)))
}

/// A command's program and its action arguments, such as `--create`.
fn purpose(command: &str) -> (&str, Vec<&'static str>) {
    const ACTIONS: &str = "--create --alter --delete --describe --list --execute --verify --cancel --add --remove \
        --reset-offsets --help -P -L POST PUT PATCH DELETE heal start resume list";
    let actions = ACTIONS.split(' ').filter(|action| words(command).any(|word| word == *action));
    (program(command).unwrap_or(command), actions.collect())
}

/// Whether a command makes an incremental change, such as `--add-config`, and so may depend on the previous attempt.
fn builds_on_earlier(command: &str) -> bool {
    words(command).any(|word| ["PATCH", "--add", "--add-config", "--delete-config"].contains(&word))
}

#[cfg(test)]
mod tests {
    use super::{builds_on_earlier, purpose};

    #[test]
    fn a_corrected_command_has_the_same_purpose_but_a_repair_does_not() {
        let create = purpose("kafka-topics.sh --create --topic a");
        assert_eq!(purpose("bin/kafka-topics.sh --topic b --partitions 2 --create"), create);
        for other in ["kafka-topics.sh --delete --topic a", "kafka-topics.sh --list", "kafka-configs.sh --create", "ls"]
        {
            assert_ne!(purpose(other), create, "{other}");
        }
        assert_eq!(purpose("seq 3|kafka-console-producer.sh"), purpose("echo a | kafka-console-producer.sh --topic t"));
        assert_ne!(purpose("fault start 2"), purpose("fault kill 1"));
        assert_ne!(purpose("curl localhost:8083/connectors/a/config"), purpose("curl -X PATCH localhost:8083"));
    }

    #[test]
    fn a_partial_change_builds_on_the_attempt_before_it() {
        assert!(builds_on_earlier("curl -X PATCH a --json {}") && builds_on_earlier("kafka-acls.sh --add --group a"));
        assert!(!builds_on_earlier("curl -X PUT a --json {}") && !builds_on_earlier("kafka-topics.sh --create"));
    }
}
