//! Applies the user's inputs and records them in the journal.

use super::{Lab, Spawned};
use crate::{
    lab::{
        load::{Load, Program as _},
        replay,
    },
    observers::history::{Action, TypedLine},
};
use ottla_view::{LabInput, TerminalChunk, TerminalStream};
use ottla_world::{Fault, JournalEntry, Pid, Signal, SpawnSpec, Stdio, TerminalId};

impl Lab {
    /// Applies an input and records it in the journal. For `Run`, returns the spawned script.
    ///
    /// Other events that are due at this instant run first, as in a replay.
    pub fn apply(&mut self, input: &LabInput) -> Option<Spawned> {
        self.run_until(self.machines.world.now());
        if let LabInput::End { .. } = input {
            self.has_diverged = *input != self.journal_end();
            // The hash is not copied into this lab's journal, where a what-if run would inherit it.
            return self.apply(&LabInput::Mark);
        }
        self.entries.push(JournalEntry { at: self.machines.world.now(), input: input.clone() });
        if *input != LabInput::Mark {
            self.metric_history.wake(self.machines.world.now());
        }
        if let Some(text) = self.machines.describe_fault(input) {
            self.metric_history.mark(self.now(), text);
        }
        let spawned = self.apply_unrecorded(input);
        self.drain();
        spawned
    }

    pub(crate) fn apply_unrecorded(&mut self, input: &LabInput) -> Option<Spawned> {
        let terminal = |lab: &Lab, n: u32| lab.terminals.get(n as usize).copied();
        match input {
            LabInput::OpenTerminal => self.open_terminal(),
            LabInput::Type { terminal: n, text: typed } => {
                if let Some(id) = terminal(self, *n) {
                    let number = self.xray.typed(self.machines.world.now(), *n, typed);
                    let action = Action::Line(TypedLine { terminal: *n, number, text: typed.clone() });
                    self.history.push(self.machines.world.now(), action);
                    let (line, text) = (Some(number), format!("{typed}\n"));
                    self.chunks.push(TerminalChunk {
                        terminal: *n,
                        stream: TerminalStream::Typed,
                        text,
                        line,
                        severity: None,
                    });
                    self.machines.world.type_line(id, typed);
                }
            }
            LabInput::Interrupt { terminal: n } => {
                if let Some(id) = terminal(self, *n) {
                    self.xray.interrupted(self.machines.world.now(), *n);
                    let (stream, text) = (TerminalStream::Typed, "^C\n".to_owned());
                    self.chunks.push(TerminalChunk { terminal: *n, stream, text, line: None, severity: None });
                    self.machines.world.type_interrupt(id);
                }
            }
            LabInput::Suspend { terminal: n } => {
                let is_busy = |id: &TerminalId| {
                    self.machines.world.terminal(*id).foreground().iter().any(|pid| !self.shells.contains(pid))
                };
                if let Some(id) = terminal(self, *n).filter(is_busy) {
                    let (stream, text) = (TerminalStream::Typed, "^Z\n".to_owned());
                    self.chunks.push(TerminalChunk { terminal: *n, stream, text, line: None, severity: None });
                    self.machines.world.type_suspend(id);
                }
            }
            LabInput::EndOfInput { terminal: n } => {
                if let Some(id) = terminal(self, *n) {
                    self.machines.world.type_end_of_input(id);
                }
            }
            LabInput::Edited { pid, text } => {
                let saved = ottla_shell::edited_file(self.world(), Pid(*pid)).filter(|_| text.is_some());
                let path = saved.map(|(path, _)| path.to_owned());
                self.edited_paths.extend(path.map(|path| (self.machines.world.now(), *pid, path)));
                self.xray.edited(Pid(*pid), text.as_deref());
                self.machines.world.answer(Pid(*pid), u8::from(text.is_none()), text.clone().unwrap_or_default());
            }
            LabInput::Node { node, action } => self.machines.change_node(*node, *action),
            LabInput::Link { from, to, action } => self.machines.change_link(*from, *to, *action),
            LabInput::Run { script, stdin } => return Some(self.spawn_script(script, stdin.as_deref())),
            LabInput::KillClient { pid } => self.kill_client(Pid(*pid)),
            LabInput::Slept { ms } => self.machines.world.shift_clocks(*ms),
            LabInput::HealAll => self.heal_all(),
            LabInput::Load(load) => self.start_load(load),
            LabInput::Reseed { seed } => self.machines.world.reseed(*seed),
            LabInput::Reopened { disks } => self.lose_power_and_start(*disks),
            LabInput::Conceal(is_concealed) => self.machines.is_concealed = *is_concealed,
            LabInput::Sync => self.machines.world.sync(),
            LabInput::Upload { path, content } => self.upload(path, content),
            LabInput::Mark | LabInput::End { .. } | LabInput::Died { .. } => {}
        }
        None
    }

    /// Restarts the lab from its flushed disks, as [`Lab::reopen`] does, while continuing the same run.
    fn lose_power_and_start(&mut self, digest: u64) {
        let disks = self.disk_contents();
        let has_diverged = self.has_diverged || replay::digest(&disks) != digest;
        let Ok(lab) = Lab::reopen(self.config().clone(), disks, self.now()) else { return };
        let before = std::mem::replace(self, lab);
        (self.origin, self.entries) = (before.origin, before.entries);
        (self.chunks, self.events, self.has_diverged) = (before.chunks, before.events, has_diverged);
    }

    fn start_load(&mut self, load: &Load) {
        // A journal is untrusted: if the client rejects the configuration, nothing starts.
        let Ok(process) = load.process() else { return };
        let (host, command) = (self.machines.cluster.laptop(), format!("{} {}", process.name(), load.name()));
        let spec = SpawnSpec { process, host, stdio: Stdio::null(), command, reads_stdin: false, delay_us: 0 };
        self.machines.world.spawn(spec);
    }

    fn kill_client(&mut self, pid: Pid) {
        let on_laptop =
            self.machines.world.processes().any(|info| info.pid == pid && info.host == self.machines.cluster.laptop());
        if on_laptop {
            self.machines.world.cause(&Fault::Signal { pid, signal: Signal::Kill });
        }
    }
}
