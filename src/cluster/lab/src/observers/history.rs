//! The learner's actions in a lab and their outcomes: typed lines, the programs they started, and faults.
//!
//! Lessons judge tasks from this history. It is derived from the journal's inputs, so a replay rebuilds the actions.

use crate::observers::{programs::terminal_of, xray::Xray};
use ottla_collections::OrderedMap;
use ottla_shell::{Shell, WRAPPERS};
use ottla_view::LabInput;
use ottla_world::{ExitStatus, Pid, Signal, Time, TraceEvent, World};
use serde::{Deserialize, Serialize};
use std::{collections::VecDeque, sync::Arc};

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
    /// The line's number in the run, for [`Lab::command_line`](crate::Lab::command_line).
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

/// A fault that is no [`Action`], because lessons do not judge it.
#[derive(Clone, Debug)]
pub(crate) enum Intervention {
    /// A signal to a process.
    Signal(Pid, Signal),
    /// What the lab did for a `fault` or `broker` command.
    Command(String),
}

/// The most recent actions. Checkpoints share the ones that no longer change.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    actions: Arc<OrderedMap<ActionId, Arc<Action>>>,
    running: OrderedMap<Pid, ActionId>,
    unconnected: OrderedMap<Pid, ActionId>,
    count: u64,
    interventions: Arc<VecDeque<(Time, Intervention)>>,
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

    pub(crate) fn record_intervention(&mut self, at: Time, intervention: Intervention) {
        let all = Arc::make_mut(&mut self.interventions);
        if all.len() == MAX_ACTIONS {
            all.pop_front();
        }
        all.push_back((at, intervention));
    }

    /// The most recent interventions, oldest first.
    pub(crate) fn interventions(&self) -> impl Iterator<Item = &(Time, Intervention)> {
        self.interventions.iter()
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
            TraceEvent::Signalled { at, pid, signal } if !shells.is_empty() => {
                self.record_intervention(*at, Intervention::Signal(*pid, *signal));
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

    /// The actions after `after`, oldest first.
    pub(crate) fn after(&self, after: ActionId) -> impl DoubleEndedIterator<Item = (ActionId, &Action)> + Clone {
        let first = ActionId { number: after.number + 1, ..after };
        self.actions.range(first..).map(|(id, action)| (*id, &**action))
    }

    /// An id that is after every action so far and before every later one.
    pub(crate) fn cursor(&self, now: Time) -> ActionId {
        ActionId { at_us: now.as_micros(), number: self.count }
    }

    pub(crate) fn edited_files(&self) -> impl Iterator<Item = (&str, ActionId)> {
        self.edits.iter().map(|(path, (cursor, _))| (path.as_str(), *cursor))
    }

    /// Records the files that the last event changed, if one of the learner's shells or utilities ran in it.
    pub(crate) fn observe_edits(&mut self, world: &World, shells: &[Pid], paths: Vec<String>) {
        let is_subshell = |pid: Pid| {
            let info = world.process::<Shell>(pid).and(world.process_info(pid));
            info.is_some_and(|info| terminal_of(world, shells, info).is_some())
        };
        // A subshell may have exited in the event in which it wrote. Any other process of a terminal is in `running`.
        let has_vanished =
            |pid: Pid| !shells.is_empty() && world.process_info(pid).is_none() && !self.running.contains_key(&pid);
        let is_learners = |pid: &Pid| {
            shells.contains(pid) || self.unconnected.contains_key(pid) || is_subshell(*pid) || has_vanished(*pid)
        };
        if let Some(writer) = world.ran().iter().copied().rfind(is_learners) {
            self.record_edits(world.now(), paths, Some(writer));
        }
    }

    pub(crate) fn record_edits(&mut self, now: Time, paths: Vec<String>, writer: Option<Pid>) {
        let cursor = self.cursor(now);
        let edits = Arc::make_mut(&mut self.edits);
        for path in paths {
            if edits.len() < MAX_EDITS || edits.contains_key(&path) {
                edits.insert(path, (cursor, writer));
            }
        }
    }

    fn run_mut(&mut self, id: ActionId) -> Option<&mut ProgramRun> {
        match Arc::make_mut(Arc::make_mut(&mut self.actions).get_mut(&id)?) {
            Action::Program(run) => Some(run),
            _ => None,
        }
    }
}
