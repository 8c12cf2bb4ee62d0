//! The results of a command's substitutions. Expansion restarts after each new result and consumes the results in the same
//! order.

use super::{random::Random, variables::Variables};
use crate::lang::List;
use ottla_world::{Ends, PipeId};
use std::sync::Arc;

/// The result of a `$(…)`, or the pipe of a process substitution.
#[derive(Clone, Debug, Default)]
pub(super) struct Output {
    pub(super) text: String,
    pub(super) status: u8,
    pub(super) pipe: Option<ProcessSubstitution>,
}

/// The pipe of a process substitution.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ProcessSubstitution {
    /// `<(…)`: the commands write to the pipe.
    From(PipeId),
    /// `>(…)`: the commands read from the pipe.
    To(PipeId),
}

/// The results so far, in expansion order.
#[derive(Debug)]
pub(super) struct Results<'a> {
    done: &'a [Output],
    taken: usize,
    /// The number of `/dev/fd` names allocated.
    pub(super) files: usize,
    /// The pipes that are passed by name as arguments.
    pub(super) named: Vec<ProcessSubstitution>,
    /// Whether the command can stream its next argument, so that `<(…)` may run concurrently.
    pub(super) concurrent: bool,
    /// The variables, `$?` and `RANDOM` to restore if the expansion restarts. It is dropped once no substitution can follow,
    /// because changing a variable that it shares would copy the whole value.
    pub(super) before: Option<(Variables, u8, Random)>,
}

/// The reason that an expansion was suspended or failed.
#[derive(Debug)]
pub(super) enum Stop {
    /// A command substitution has to run first.
    Run(Arc<List>),
    /// A process substitution has to start first. `reads` is set for `>(…)`.
    Spawn { list: Arc<List>, reads: bool },
    /// A connection to this host and port has to be opened first.
    Connect(String, u16),
    /// An error that aborts the command.
    Command(String),
    /// An error that aborts the command and the rest of the line.
    Line(String),
    /// An error that ends a script.
    Script(String),
}

impl From<String> for Stop {
    fn from(message: String) -> Stop {
        Stop::Command(message)
    }
}

impl From<&str> for Stop {
    fn from(message: &str) -> Stop {
        Stop::Command(message.to_owned())
    }
}

impl ProcessSubstitution {
    /// Adds this shell's end of the pipe to `ends`.
    pub(super) fn add_to(self, ends: &mut Ends) {
        match self {
            ProcessSubstitution::From(pipe) => ends.readers.push(pipe),
            ProcessSubstitution::To(pipe) => ends.writers.push(pipe),
        }
    }

    pub(super) fn pipe(self) -> PipeId {
        let (ProcessSubstitution::From(pipe) | ProcessSubstitution::To(pipe)) = self;
        pipe
    }
}

impl<'a> Results<'a> {
    pub(super) fn new(done: &'a [Output]) -> Results<'a> {
        Results { done, taken: 0, files: 0, named: Vec::new(), concurrent: false, before: None }
    }

    fn take(&mut self, missing: impl FnOnce() -> Stop) -> Result<&'a Output, Stop> {
        let output = self.done.get(self.taken).ok_or_else(missing)?;
        self.taken += 1;
        Ok(output)
    }

    /// Consumes the result of a command substitution, or returns `Stop::Run` if it has not run yet.
    pub(super) fn next(&mut self, list: &Arc<List>) -> Result<&'a Output, Stop> {
        self.take(|| Stop::Run(list.clone()))
    }

    /// Consumes the pipe of a process substitution, or returns `Stop::Spawn` if it has not started yet.
    pub(super) fn pipe(&mut self, list: &Arc<List>, reads: bool) -> Result<PipeId, Stop> {
        let substitution = self.take(|| Stop::Spawn { list: list.clone(), reads })?.pipe;
        substitution.map(ProcessSubstitution::pipe).ok_or_else(|| Stop::from("a pipe was lost"))
    }

    /// Consumes the result of a connection attempt. Its text is the error, or empty on success.
    pub(super) fn connection(&mut self, host: &str, port: u16) -> Result<&'a Output, Stop> {
        self.take(|| Stop::Connect(host.to_owned(), port))
    }

    /// The status of the last substitution consumed.
    pub(super) fn last_status(&self) -> Option<u8> {
        self.done.get(self.taken.checked_sub(1)?).map(|output| output.status)
    }
}
