//! The learner's actions in a lab and their outcomes: typed lines, the programs they started, and faults.
//!
//! Lessons judge tasks from this history. It is derived from the journal's inputs, so a replay rebuilds the actions.

use crate::{
    Lab,
    programs::terminal_of,
    protocol::{LabInput, NodeAction},
    xray::Xray,
};
use ottla_collections::OrderedMap;
use ottla_shell::{
    Shell, WRAPPERS,
    files::{Files, resolve},
};
use ottla_world::{ExitStatus, Fault, Pid, Signal, Time, TraceEvent, World};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The maximum number of actions to store. Older ones are dropped, except for programs that still run.
const MAX_ACTIONS: usize = 2_000;
/// The maximum number of edited files to remember.
const MAX_EDITS: usize = 2_000;

/// The position of an action in a run. Ordering by time first keeps ids comparable across a recovery from disks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ActionId {
    /// Virtual time in microseconds.
    pub at_us: u64,
    /// Orders the actions of one instant.
    pub number: u64,
}

impl ActionId {
    /// When the action happened.
    pub fn at(self) -> Time {
        Time::from_micros(self.at_us)
    }
}

/// Something the learner did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A line typed in a terminal, for the shell or for a program.
    Line(TypedLine),
    /// A program started from a terminal.
    Program(ProgramRun),
    /// A fault, injected or healed by menu or with the `fault` command, or a node that a program signalled or started.
    Fault(InjectedFault),
}

/// A line typed in a terminal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TypedLine {
    /// The terminal, from 0.
    pub terminal: u32,
    /// The line's number in the run, for [`Lab::command_line`].
    pub number: u64,
    /// The text.
    pub text: String,
}

/// One run of a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProgramRun {
    /// The process.
    pub pid: Pid,
    /// The terminal it was started from, from 0.
    pub terminal: u32,
    /// The number of the typed line that started it.
    pub line: Option<u64>,
    /// Its name and arguments after the shell's expansions, joined by spaces.
    pub command: String,
    /// When a server first answered it.
    pub connected: Option<Time>,
    /// When it ended, and its exit status.
    pub exit: Option<(Time, u8)>,
}

/// A fault and the roles that its node had at that moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InjectedFault {
    /// [`LabInput::Node`], [`LabInput::Link`] or [`LabInput::HealAll`].
    pub input: LabInput,
    /// Whether the node was the active controller.
    pub was_controller: bool,
    /// The partitions that the node led.
    pub led: Vec<(String, i32)>,
}

/// The most recent actions. Checkpoints share the ones that no longer change.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    actions: Arc<OrderedMap<ActionId, Arc<Action>>>,
    running: OrderedMap<Pid, ActionId>,
    unconnected: OrderedMap<Pid, ActionId>,
    count: u64,
    /// The files that the learner changed, each with the last action before the change and the process that made it.
    edits: Arc<OrderedMap<String, (ActionId, Option<Pid>)>>,
    /// The console's latest view and when it was refreshed. Browsing is not an input, so a replay does not have it.
    pub(crate) console_view: Option<(ActionId, Vec<String>)>,
}

impl History {
    pub(crate) fn push(&mut self, at: Time, action: Action) -> ActionId {
        self.count += 1;
        let id = ActionId { at_us: at.as_micros(), number: self.count };
        let actions = Arc::make_mut(&mut self.actions);
        actions.insert(id, Arc::new(action));
        if actions.len() > MAX_ACTIONS {
            let has_ended = |action: &Action| !matches!(action, Action::Program(ProgramRun { exit: None, .. }));
            if let Some(oldest) = actions.iter().find(|(_, action)| has_ended(action)).map(|(id, _)| *id) {
                actions.remove(&oldest);
            }
        }
        id
    }

    pub(crate) fn observe(&mut self, world: &World, shells: &[Pid], xray: &Xray, event: &TraceEvent) {
        match event {
            TraceEvent::Started { at, pid, command, .. } if !shells.is_empty() => {
                // A wrapper such as `docker exec` is replaced by the command that it runs.
                if let Some(run) = self.running.get(pid).copied().and_then(|id| self.run_mut(id))
                    && run.command.split(' ').next().is_some_and(|program| WRAPPERS.contains(&program))
                {
                    run.command.clone_from(command);
                }
                // A subshell only starts programs, and a launcher script keeps its process when it becomes the server.
                if world.process::<Shell>(*pid).is_some() || self.running.contains_key(pid) {
                    return;
                }
                let Some(terminal) = world.process_info(*pid).and_then(|info| terminal_of(world, shells, info)) else {
                    return;
                };
                let (line, command) = (xray.line_of(*pid), command.clone());
                let run = ProgramRun { pid: *pid, terminal, line, command, connected: None, exit: None };
                let id = self.push(*at, Action::Program(run));
                self.running.insert(*pid, id);
                self.unconnected.insert(*pid, id);
            }
            TraceEvent::Delivered { at, to, .. } => {
                if let Some(run) = self.unconnected.remove(to).and_then(|id| self.run_mut(id)) {
                    run.connected = Some(*at);
                    // The files of a client or server, such as its state directory, are not the learner's work.
                    Arc::make_mut(&mut self.edits).retain(|_, (_, writer)| *writer != Some(*to));
                }
            }
            TraceEvent::Exited { at, pid, status } => {
                self.unconnected.remove(pid);
                if let Some(run) = self.running.remove(pid).and_then(|id| self.run_mut(id)) {
                    run.exit = Some((*at, status.map_or(137, ExitStatus::shell_code)));
                }
            }
            _ => {}
        }
    }

    fn run_mut(&mut self, id: ActionId) -> Option<&mut ProgramRun> {
        match Arc::make_mut(Arc::make_mut(&mut self.actions).get_mut(&id)?) {
            Action::Program(run) => Some(run),
            _ => None,
        }
    }
}

impl Lab {
    /// The learner's actions after `after`, oldest first.
    pub fn actions_after(&self, after: ActionId) -> impl DoubleEndedIterator<Item = (ActionId, &Action)> + Clone {
        let first = ActionId { number: after.number + 1, ..after };
        self.history.actions.range(first..).map(|(id, action)| (*id, &**action))
    }

    /// An id that is after every action so far and before every later one.
    pub fn action_cursor(&self) -> ActionId {
        ActionId { at_us: self.now().as_micros(), number: self.history.count }
    }

    /// The files that the learner has written or removed, with the editor, a shell or a program that talks to no server.
    /// Each comes with the [`Lab::action_cursor`] of its last change.
    pub fn edited_files(&self) -> impl Iterator<Item = (&str, ActionId)> {
        self.history.edits.iter().map(|(path, (cursor, _))| (path.as_str(), *cursor))
    }

    /// Records the files that the last event changed, if one of the learner's shells or utilities ran in it.
    pub(crate) fn observe_edits(&mut self) {
        let paths = self.world.disk_mut(self.cluster.laptop()).take_changed_paths();
        if paths.is_empty() {
            return;
        }
        let is_subshell = |pid: Pid| {
            let info = self.world.process::<Shell>(pid).and(self.world.process_info(pid));
            info.is_some_and(|info| terminal_of(&self.world, &self.shells, info).is_some())
        };
        // A subshell may have exited in the event in which it wrote. Any other process of a terminal is in `running`.
        let has_vanished = |pid: Pid| {
            !self.shells.is_empty()
                && self.world.process_info(pid).is_none()
                && !self.history.running.contains_key(&pid)
        };
        let is_learners = |pid: &Pid| {
            self.shells.contains(pid)
                || self.history.unconnected.contains_key(pid)
                || is_subshell(*pid)
                || has_vanished(*pid)
        };
        if let Some(writer) = self.world.ran().iter().copied().rfind(is_learners) {
            self.record_edits(paths, Some(writer));
        }
    }

    pub(crate) fn record_edits(&mut self, paths: Vec<String>, writer: Option<Pid>) {
        let cursor = self.action_cursor();
        let edits = Arc::make_mut(&mut self.history.edits);
        for path in paths {
            if edits.len() < MAX_EDITS || edits.contains_key(&path) {
                edits.insert(path, (cursor, writer));
            }
        }
    }

    /// The start of a command, if a terminal's shell is waiting for its next line.
    pub fn unfinished_command(&self, terminal: u32) -> Option<&str> {
        self.shell_of(terminal).filter(|shell| shell.at_prompt() && !shell.awaits_command()).map(Shell::command)
    }

    /// How many lines before the last one that was typed in a terminal belong to the same command.
    pub fn continued_lines(&self, terminal: u32) -> usize {
        let typed = self.actions_after(ActionId::default()).rev().filter_map(|(_, action)| match action {
            Action::Line(line) if line.terminal == terminal => Some(line),
            _ => None,
        });
        let unfinished = self.unfinished_command(terminal).map(|text| text.lines().count());
        let mut count = 0;
        for (earlier, line) in typed.enumerate() {
            count += line.text.lines().count().max(1);
            if let Some(command) = self.command_text(line.number) {
                // The lines after a command's own were input for its programs.
                return if count <= command.lines().count() { earlier } else { 0 };
            }
            if unfinished == Some(count) {
                return earlier;
            }
        }
        0
    }

    /// The value of a variable in a terminal's shell.
    pub fn shell_variable(&self, terminal: u32, name: &str) -> Option<&str> {
        self.shell_of(terminal)?.variable(name)
    }

    /// The size of a file in bytes; a relative path starts at the terminal's working directory.
    pub fn file_len(&self, terminal: u32, path: &str) -> Option<u64> {
        let path = resolve(self.shell_of(terminal)?.cwd(), path);
        Files::seen_from(&self.world, self.cluster.laptop()).len(&path)
    }

    fn shell_of(&self, terminal: u32) -> Option<&Shell> {
        self.world.process(*self.shells.get(terminal as usize)?)
    }

    /// Records a signal to a node as the fault that it amounts to, so that `kill -9` is recorded like `fault kill`.
    pub(crate) fn signal_as_fault(&mut self, event: &TraceEvent) -> Option<TraceEvent> {
        let TraceEvent::Signalled { at, pid, signal } = *event else { return None };
        let node = *self.cluster.nodes.iter().find(|(_, node)| node.pid == Some(pid))?.0;
        let (action, signal) = match signal {
            Signal::Kill => (NodeAction::Kill, signal),
            Signal::Terminate | Signal::Interrupt => (NodeAction::Stop, Signal::Terminate),
            Signal::Stop => (NodeAction::Pause, signal),
            Signal::Continue => (NodeAction::Resume, signal),
            _ => return None,
        };
        self.record_fault(LabInput::Node { node, action });
        Some(TraceEvent::Fault { at, fault: Fault::Signal { pid, signal } })
    }

    /// Records a fault that is about to be applied. Faults of a lesson's setup come before the terminals and are left out.
    pub(crate) fn record_fault(&mut self, input: LabInput) {
        if self.shells.is_empty() {
            return;
        }
        let (was_controller, led) = match input {
            LabInput::Node { node, .. } => (
                self.activity.active_controller().is_some_and(|(active, _)| active == node),
                crate::views::led_by(&self.world, &self.cluster, node),
            ),
            _ => (false, Vec::new()),
        };
        self.history.push(self.world.now(), Action::Fault(InjectedFault { input, was_controller, led }));
    }
}
