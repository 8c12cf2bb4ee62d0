//! The learner's actions in a lab, and the faults among them.

use super::Lab;
use crate::{
    machines::faults::FaultReport,
    observers::history::{Action, ActionId, InjectedFault, Intervention},
};
use ottla_view::{LabInput, NodeAction};
use ottla_world::{Fault, Signal, TraceEvent};

impl Lab {
    /// The learner's actions after `after`, oldest first.
    pub fn actions_after(&self, after: ActionId) -> impl DoubleEndedIterator<Item = (ActionId, &Action)> + Clone {
        self.history.after(after)
    }

    /// An id that is after every action so far and before every later one.
    pub fn action_cursor(&self) -> ActionId {
        self.history.cursor(self.now())
    }

    /// The files that the learner has written or removed, with the editor, a shell or a program that talks to no server.
    /// Each comes with the [`Lab::action_cursor`] of its last change.
    pub fn edited_files(&self) -> impl Iterator<Item = (&str, ActionId)> {
        self.history.edited_files()
    }

    /// Adds the faults that the machines have reported to the history and to the plots of metrics.
    pub(super) fn record_faults(&mut self) {
        let reports = self.machines.take_fault_reports();
        // A lesson's setup runs before there are terminals, and its faults stay hidden.
        if self.shells.is_empty() {
            return;
        }
        for report in reports {
            match report {
                FaultReport::Requested(text) => self.metric_history.mark(self.now(), text),
                FaultReport::Applied { input, led } => {
                    let controller = self.activity.active_controller().map(|(node, _)| node);
                    let was_controller = matches!(input, LabInput::Node { node, .. } if controller == Some(node));
                    self.history.push(self.now(), Action::Fault(InjectedFault { input, was_controller, led }));
                }
            }
        }
    }

    /// Records what a command has done, unless it belongs to a lesson's setup.
    pub(super) fn record_intervention(&mut self, text: String) {
        if !self.shells.is_empty() {
            self.history.record_intervention(self.now(), Intervention::Command(text));
        }
    }

    /// Records a signal to a node as the fault that it amounts to, so that `kill -9` is recorded like `fault kill`.
    pub(super) fn signal_as_fault(&mut self, event: &TraceEvent) -> Option<TraceEvent> {
        let TraceEvent::Signalled { at, pid, signal } = *event else { return None };
        let node = *self.machines.cluster.nodes.iter().find(|(_, node)| node.pid == Some(pid))?.0;
        let (action, signal) = match signal {
            Signal::Kill => (NodeAction::Kill, signal),
            Signal::Terminate | Signal::Interrupt => (NodeAction::Stop, Signal::Terminate),
            Signal::Stop => (NodeAction::Pause, signal),
            Signal::Continue => (NodeAction::Resume, signal),
            _ => return None,
        };
        self.machines.report_fault(LabInput::Node { node, action });
        self.record_faults();
        Some(TraceEvent::Fault { at, fault: Fault::Signal { pid, signal } })
    }
}
