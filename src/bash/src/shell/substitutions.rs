//! What the commands inside a command printed. Serves expansion; invariant: a command is expanded from its beginning each time another
//! result has come, and each result is asked for in the same place as before.

use crate::lang::List;
use ottla_world::{Ends, PipeId};
use std::sync::Arc;

/// What one `$(…)` gave, or the pipe to commands that go on.
#[derive(Clone, Debug, Default)]
pub(super) struct Output {
    pub(super) text: String,
    pub(super) status: u8,
    pub(super) pipe: Option<ProcessSubstitution>,
}

/// The pipe of a process substitution.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ProcessSubstitution {
    /// `< <(…)`: the commands write to it.
    From(PipeId),
    /// `>(…)`: they read from it.
    To(PipeId),
}

/// The results so far, in the order in which they are asked for.
#[derive(Debug)]
pub(super) struct Results<'a> {
    done: &'a [Output],
    taken: usize,
    /// How many of them stand in files: `<(…)`.
    pub(super) files: usize,
    /// The pipes that have a name among the words.
    pub(super) named: Vec<ProcessSubstitution>,
    /// Whether the next word may name a file that is still written: `<(…)` then runs beside the command.
    pub(super) beside: bool,
}

/// Why an expansion did not come to its end.
#[derive(Debug)]
pub(super) enum Stop {
    /// These commands have to run first.
    Run(Arc<List>),
    /// These commands have to begin first, and go on beside: whether they read what is written to them.
    Begin { list: Arc<List>, reads: bool },
    /// A connection has to be there first: host and port.
    Connect(String, u16),
    /// An error: the command does not run.
    Command(String),
    /// An error after which the rest of the line does not run either.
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
    /// The end that this shell has to hold.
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
        Results { done, taken: 0, files: 0, named: Vec::new(), beside: false }
    }

    fn take(&mut self, missing: impl FnOnce() -> Stop) -> Result<&'a Output, Stop> {
        let output = self.done.get(self.taken).ok_or_else(missing)?;
        self.taken += 1;
        Ok(output)
    }

    /// What these commands printed, if they have run.
    pub(super) fn next(&mut self, list: &Arc<List>) -> Result<&'a Output, Stop> {
        self.take(|| Stop::Run(list.clone()))
    }

    /// The pipe to commands that run beside this one.
    pub(super) fn pipe(&mut self, list: &Arc<List>, reads: bool) -> Result<PipeId, Stop> {
        let piping = self.take(|| Stop::Begin { list: list.clone(), reads })?.pipe;
        piping.map(ProcessSubstitution::pipe).ok_or_else(|| Stop::from("a pipe was lost"))
    }

    /// How a connection was made: 0, or not 0 and why.
    pub(super) fn connection(&mut self, host: &str, port: u16) -> Result<&'a Output, Stop> {
        self.take(|| Stop::Connect(host.to_owned(), port))
    }

    /// The status of the last commands that were asked for.
    pub(super) fn last_status(&self) -> Option<u8> {
        self.done.get(self.taken.checked_sub(1)?).map(|output| output.status)
    }
}
