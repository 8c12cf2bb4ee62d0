//! The `fault` command, and the faults that are not those of a machine or a link: request faults and the Schema Registry's.

mod command;
mod execute;
mod line;
pub(crate) mod registry;
pub(crate) mod requests;
pub(crate) mod restart;

pub(crate) use command::ACTIONS;
pub use command::{FaultCommand, FaultTarget};
pub(super) use execute::exit_with;

use crate::{lab::Lab, messages::msg};
use ottla_broker::faults::{BrokerFaults, RequestFault};
use ottla_view::{HostFaults, LabInput, LinkAction, NodeAction, NodeState};
use ottla_world::{Pid, Time};

/// A `fault wait hit` that is running in a terminal.
#[derive(Clone, Debug)]
pub(crate) struct HitWait {
    pid: Pid,
    id: String,
    until: Time,
}

impl Lab {
    /// Whether any fault is active.
    pub fn has_faults(&self) -> bool {
        let is_faulty = |node: &i32| {
            self.machines.cluster.state(&self.machines.world, *node) != NodeState::Running
                || self.machines.host_faults(*node) != HostFaults::default()
        };
        !self.machines.faulty_links().is_empty()
            || self.machines.cluster.nodes.keys().any(is_faulty)
            || self.armed_faults().next().is_some()
            || registry::fault(self).is_some()
    }

    /// The latest faults of `fault request`, oldest first, including those that have ended.
    pub fn request_faults(&self) -> &[RequestFault] {
        self.machines.world.process_faults::<BrokerFaults>().map_or(&[], |faults| &faults.requests)
    }

    /// Looks up a request fault by its number, as typed.
    ///
    /// # Errors
    /// Fails if there is no such fault.
    pub fn request_fault(&self, id: &str) -> Result<&RequestFault, String> {
        let found = self.request_faults().iter().find(|fault| id.parse() == Ok(fault.id));
        found.ok_or_else(|| msg!(fault_no_request_fault, id))
    }

    fn armed_faults(&self) -> impl Iterator<Item = &RequestFault> {
        self.request_faults().iter().filter(|fault| fault.is_armed())
    }

    /// Logs a fault that has no corresponding [`LabInput`]. `group` is the group that it causes to rebalance.
    fn log_fault(&mut self, text: String, group: Option<&str>) {
        self.record_intervention(text.clone());
        self.activity.log_injected_fault(self.machines.world.now(), text, group);
    }

    /// Whether the link from one node to another is cut, slow or lossy; 0 is the laptop.
    pub fn has_link_fault(&self, from: i32, to: i32) -> bool {
        self.machines.link_rows().iter().any(|link| (link.from, link.to) == (from, to))
    }

    /// Heals all active faults.
    pub(crate) fn heal_all(&mut self) {
        self.machines.report_fault(LabInput::HealAll);
        if self.armed_faults().next().is_some() {
            requests::cancel(self, None);
        }
        registry::heal(self);
        for (from, to) in self.machines.faulty_links() {
            self.machines.change_link(from, to, LinkAction::Heal);
        }
        let nodes: Vec<i32> = self.machines.cluster.nodes.keys().copied().collect();
        for node in nodes {
            let faults = self.machines.host_faults(node);
            if (HostFaults { clock_skew_ms: 0, ..faults }) != HostFaults::default() {
                self.machines.change_node(node, NodeAction::HealDisk);
            }
            if faults.clock_skew_ms != 0 {
                self.machines.change_node(node, NodeAction::SkewClock(0));
            }
            if self.machines.cluster.state(&self.machines.world, node) == NodeState::Paused {
                self.machines.change_node(node, NodeAction::Resume);
            }
            match self.machines.cluster.state(&self.machines.world, node) {
                NodeState::Down | NodeState::NoPower => self.machines.change_node(node, NodeAction::Start),
                NodeState::Stopping if !self.machines.cluster.restarting.contains(&node) => {
                    self.machines.cluster.restarting.push(node)
                }
                _ => {}
            }
        }
    }
}
