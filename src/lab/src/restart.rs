//! The commands that start a lab's running programs again after a recovery from disks has ended them.

use crate::{
    Lab,
    history::{Action, ActionId, ProgramRun},
    programs::{is_program, terminal_of},
};
use ottla_shell::Shell;
use std::collections::BTreeSet;

impl Lab {
    /// The commands that started the running Kafka programs, oldest first, each with its zero-based terminal.
    pub fn restart_commands(&self) -> Vec<(u32, String)> {
        let runs = self.actions_after(ActionId::default()).filter_map(|(_, action)| match action {
            Action::Program(run) => Some(run),
            _ => None,
        });
        // A client that has ended does not count, unless its command is a loop that is between two runs.
        let mut seen = BTreeSet::new();
        let foreground = self.running();
        let is_wanted = |run: &&ProgramRun| {
            let is_repeated = !seen.insert((run.line, run.command.clone()));
            let command = foreground.get(run.terminal as usize).and_then(Option::as_ref);
            let text = run.line.and_then(|line| self.command_text(line));
            let is_foreground = command.zip(text).is_some_and(|(running, text)| text.starts_with(&running.command));
            self.programs.is_running(run.pid) || run.connected.is_some() && (is_repeated || is_foreground)
        };
        let mut lines: BTreeSet<u64> = runs.clone().filter(is_wanted).filter_map(|run| run.line).collect();
        let running = runs.filter(|run| run.exit.is_none());
        let typed_pids: BTreeSet<_> = running.clone().map(|run| run.pid).collect();

        // Daemons, and the programs of a lesson's setup, belong to no terminal.
        let detached = self.world.processes().filter(|info| {
            let is_typed = typed_pids.contains(&info.pid) || terminal_of(&self.world, &self.shells, info).is_some();
            let is_helper = self.world.process::<Shell>(info.pid).is_some() || info.command.starts_with("sleep ");
            is_program(&self.cluster, info) && !is_typed && !is_helper
        });
        let mut commands: Vec<_> = detached.map(|info| (0, format!("{} > /dev/null 2>&1 &", info.command))).collect();
        for run in running {
            let Some(line) = run.line.filter(|line| lines.remove(line)) else { continue };
            let command = self.command_text(line).unwrap_or(&run.command).trim_end();
            let directory = self.working_directory(run.terminal).replace('\'', r"'\''");
            let cd = if directory.is_empty() { String::new() } else { format!("cd '/{directory}'; ") };
            commands.push((run.terminal, cd + command));
        }
        commands
    }
}
