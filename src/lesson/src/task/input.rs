//! Judges a line that is typed into a running program, usually a record for the console producer.

use super::{
    Attempts, Judgement, Met,
    arguments::Arguments,
    program::{ProgramRequirement, failure},
};
use ottla_lab::{Action, ActionId, Lab, ProgramRun};
use ottla_view::{Mistake, TaskStatus};

/// How long the program must survive the line: a producer exits on a line that it cannot parse.
const SETTLE_MS: u64 = 50;
/// How much of the line the completed task shows.
const MAX_SHOWN_CHARS: usize = 100;

/// A line that a program must read.
#[derive(Clone, Debug)]
pub(crate) struct InputRequirement {
    pub(super) program: Box<ProgramRequirement>,
    /// The command that starts the program.
    pub(super) command: String,
    pub(super) line: String,
    pub(crate) is_exact: bool,
}

impl InputRequirement {
    /// The part of the line that the learner may not change: the key and its separator.
    pub(crate) fn key(&self) -> Option<&str> {
        let arguments = &self.program.wanted;
        arguments.get("format:parse.key").filter(|parses| parses.value == "true")?;
        let separator = arguments.get("format:key.separator").map_or("\t", |separator| &separator.value);
        self.line.find(separator).map(|at| &self.line[..at + separator.len()])
    }

    pub(super) fn judge(&self, attempts: Attempts<'_>) -> Judgement {
        let lab = attempts.lab;
        let is_right = |run: &&ProgramRun| self.program.compare(lab, run, &Arguments::parse(&run.command)).is_none();
        let runs = self.program.runs(lab.actions_after(ActionId::default())).map(|(_, run)| run);
        let runs: Vec<&ProgramRun> = runs.filter(is_right).collect();
        let mut status = TaskStatus::default();
        for (id, action) in attempts.in_step() {
            let Action::Line(line) = action else { continue };
            let receiver = lab.receiver_of(line, id.at());
            let Some(run) = runs.iter().find(|run| receiver.is_some() && run.line == receiver) else { continue };
            if line.text.trim().is_empty() {
                continue;
            }
            let read_at = run.connected.map(|at| at.max(id.at()).plus_millis(SETTLE_MS));
            let has_read = read_at.is_some_and(|at| run.exit.map_or(lab.now(), |(exit, _)| exit) >= at);
            let failure = failure(lab, run).filter(|_| !has_read);
            status.mistake = failure.or_else(|| self.compare(&line.text));
            status.is_running = status.mistake.is_none() && run.exit.is_none();
            if has_read && status.mistake.is_none() {
                return Ok(Met {
                    action: id,
                    name: None,
                    text: Some(line.text.chars().take(MAX_SHOWN_CHARS).collect()),
                });
            }
        }
        status.terminal = runs.iter().rev().find(|run| is_in_foreground(lab, run)).map(|run| run.terminal);
        status.start_first = status.terminal.is_none().then(|| self.command.clone());
        Err(status)
    }

    fn compare(&self, text: &str) -> Option<Mistake> {
        match self.key() {
            Some(key) if !text.starts_with(key) => Some(Mistake::WrongKey(key.to_owned())),
            _ => (self.is_exact && text.trim() != self.line).then_some(Mistake::WrongRecord),
        }
    }
}

fn is_in_foreground(lab: &Lab, run: &ProgramRun) -> bool {
    let line = run.line.and_then(|line| lab.command_line(line));
    run.exit.is_none() && line.is_some_and(|line| line.status.is_none() && !line.is_interrupted)
}
