//! The foreground command of each terminal, for callers that type on the user's behalf. A terminal is free only if the
//! next typed line would start a command.

use crate::{Lab, protocol::Running};
use ottla_shell::Shell;

/// The maximum length of a reported command, in characters.
const MAX_COMMAND_CHARS: usize = 200;

impl Lab {
    /// The command running in each terminal, or `None` where the shell is waiting for one.
    pub fn running(&self) -> Vec<Option<Running>> {
        (0..self.terminals.len()).map(|terminal| self.running_in(terminal)).collect()
    }

    fn running_in(&self, terminal: usize) -> Option<Running> {
        let (id, login) = (*self.terminals.get(terminal)?, self.shells.get(terminal)?);
        // A nested shell may be the one at the prompt.
        let pids = std::iter::once(login).chain(self.world.terminal(id).foreground());
        let shells: Vec<&Shell> = pids.filter_map(|pid| self.world.process::<Shell>(*pid)).collect();
        let is_free = shells.iter().any(|shell| shell.awaits_command());
        let command = match is_free {
            // A line typed at this instant has not reached the shell yet, but will.
            true => self.xray.just_typed(self.world.now(), terminal)?,
            false => shells.first()?.command(),
        };
        let command = command.lines().next().unwrap_or_default().chars().take(MAX_COMMAND_CHARS).collect();
        Some(Running { command, reads: !is_free && self.world.is_read(id) })
    }
}
