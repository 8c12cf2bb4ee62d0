//! Injects and heals faults, for lab inputs and the `fault` command. Active faults are always read from the world, so
//! there is no second copy that could disagree with it.

mod command;
mod execute;
mod line;
pub(crate) mod registry;
pub(crate) mod requests;

pub(crate) use command::ACTIONS;
pub use command::{FaultCommand, FaultTarget};

use crate::{
    Lab,
    messages::msg,
    protocol::{HostFaults, LabInput, LinkAction, LinkRow, NodeAction, NodeState},
};
use ottla_broker::faults::{BrokerFaults, RequestFault};
use ottla_world::{Fault, HostId, Pid, Time};

/// A `fault wait hit` that is running in a terminal.
#[derive(Clone, Debug)]
pub(crate) struct HitWait {
    pid: Pid,
    id: String,
    until: Time,
}

fn is_degraded(link: &ottla_world::Link) -> bool {
    link.cut || link.extra_us > 0 || link.loss_percent > 0
}

impl Lab {
    /// Whether any fault is active.
    pub fn has_faults(&self) -> bool {
        let is_faulty = |node: &i32| {
            self.cluster.state(&self.world, *node) != NodeState::Running
                || self.host_faults(*node) != HostFaults::default()
        };
        !self.faulty_links().is_empty()
            || self.cluster.nodes.keys().any(is_faulty)
            || self.armed_faults().next().is_some()
            || registry::fault(self).is_some()
    }

    /// The latest faults of `fault request`, oldest first, including those that have ended.
    pub fn request_faults(&self) -> &[RequestFault] {
        self.world.process_faults::<BrokerFaults>().map_or(&[], |faults| &faults.requests)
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
    fn report_fault(&mut self, text: String, group: Option<&str>) {
        self.activity.log_injected_fault(self.world.now(), text, group);
    }

    /// Whether the link from one node to another is cut, slow or lossy; 0 is the laptop.
    pub fn has_link_fault(&self, from: i32, to: i32) -> bool {
        self.link_rows().iter().any(|link| (link.from, link.to) == (from, to))
    }

    pub(crate) fn change_node(&mut self, node: i32, action: NodeAction) {
        self.record_fault(LabInput::Node { node, action });
        if self.docker.is_none() || !crate::docker::intercept(self, node, action) {
            self.cluster.act(&mut self.world, node, action);
        }
    }

    /// Changes one direction of a link between two nodes, where 0 is the laptop. Does nothing if either node does not
    /// exist.
    pub(crate) fn change_link(&mut self, from_node: i32, to_node: i32, action: LinkAction) {
        let (Some(from), Some(to)) = (self.cluster.host(from_node), self.cluster.host(to_node)) else { return };
        if from == to {
            return;
        }
        self.record_fault(LabInput::Link { from: from_node, to: to_node, action });
        if action == LinkAction::Heal {
            self.hosts.forget_rules(from_node, to_node);
        }
        let faults = match action {
            LinkAction::Cut => vec![Fault::CutLink { from, to }],
            LinkAction::Heal => self.faults_to_heal_link(from, to),
            LinkAction::Slow(ms) => vec![Fault::SlowLink { from, to, extra_us: ms.saturating_mul(1000) }],
            LinkAction::Lossy(percent) => vec![Fault::LossyLink { from, to, percent }],
            LinkAction::LoseNext(segments) => vec![Fault::LoseNext { from, to, segments }],
        };
        faults.iter().for_each(|fault| self.world.cause(fault));
    }

    /// The changes that heal a link. Packet loss ends before the delayed data is released.
    fn faults_to_heal_link(&mut self, from: HostId, to: HostId) -> Vec<Fault> {
        let link = self.world.link(from, to);
        let (lossy, losing) = (link.loss_percent > 0, link.lose_next > 0);
        let mut repairs = vec![Fault::SlowLink { from, to, extra_us: 0 }];
        repairs.extend(lossy.then_some(Fault::LossyLink { from, to, percent: 0 }));
        repairs.extend(losing.then_some(Fault::LoseNext { from, to, segments: 0 }));
        repairs.push(Fault::HealLink { from, to });
        repairs
    }

    /// Ends the faults of a host whose container is removed, because no command can name it any more.
    pub(crate) fn heal_host(&mut self, host: HostId) {
        let links = self.world.links().map(|(from, to, _)| (from, to));
        let links: Vec<_> = links.filter(|(from, to)| [*from, *to].contains(&host)).collect();
        let mut repairs: Vec<Fault> =
            links.into_iter().flat_map(|(from, to)| self.faults_to_heal_link(from, to)).collect();
        repairs.push(Fault::HealDisk { host });
        repairs.extend((self.world.clock_skew_ms(host) != 0).then_some(Fault::SkewClock { host, skew_ms: 0 }));
        repairs.iter().for_each(|repair| self.world.cause(repair));
    }

    /// Heals all active faults.
    pub(crate) fn heal_all(&mut self) {
        self.record_fault(LabInput::HealAll);
        if self.armed_faults().next().is_some() {
            requests::cancel(self, None);
        }
        registry::heal(self);
        for (from, to) in self.faulty_links() {
            self.change_link(from, to, LinkAction::Heal);
        }
        let nodes: Vec<i32> = self.cluster.nodes.keys().copied().collect();
        for node in nodes {
            let faults = self.host_faults(node);
            if (HostFaults { clock_skew_ms: 0, ..faults }) != HostFaults::default() {
                self.change_node(node, NodeAction::HealDisk);
            }
            if faults.clock_skew_ms != 0 {
                self.change_node(node, NodeAction::SkewClock(0));
            }
            if self.cluster.state(&self.world, node) == NodeState::Paused {
                self.change_node(node, NodeAction::Resume);
            }
            match self.cluster.state(&self.world, node) {
                NodeState::Down | NodeState::NoPower => self.change_node(node, NodeAction::Start),
                NodeState::Stopping if !self.cluster.restarting.contains(&node) => self.cluster.restarting.push(node),
                _ => {}
            }
        }
    }

    /// Starts a node that was healed while it was stopping, and has now exited. Returns whether there was one.
    pub(crate) fn restart_healed_node(&mut self) -> bool {
        let exited = self.cluster.restarting.iter().position(|node| !self.node_is_alive(*node));
        let Some(index) = exited else { return false };
        let node = self.cluster.restarting.remove(index);
        self.change_node(node, NodeAction::Start);
        true
    }

    /// The nodes at the ends of each link that is degraded, or still has packets to drop for `fault link A B lose N`.
    fn faulty_links(&self) -> Vec<(i32, i32)> {
        let faulty = self.world.links().filter(|(.., link)| is_degraded(link) || link.lose_next > 0);
        faulty.map(|(from, to, _)| (self.cluster.node_on(from), self.cluster.node_on(to))).collect()
    }

    /// The links that are cut, slow or lossy.
    pub(crate) fn link_rows(&self) -> Vec<LinkRow> {
        let faulty = self.world.links().filter(|(.., link)| is_degraded(link));
        let row = |(from, to, link): (HostId, HostId, &ottla_world::Link)| LinkRow {
            from: self.cluster.node_on(from),
            to: self.cluster.node_on(to),
            cut: link.cut,
            extra_ms: link.extra_us / 1000,
            lossy_percent: link.loss_percent,
        };
        faulty.map(row).collect()
    }

    /// The disk and clock faults of a node's host.
    pub(crate) fn host_faults(&self, node: i32) -> HostFaults {
        let Some(host) = self.cluster.host(node) else { return HostFaults::default() };
        let disk = self.world.disk(host);
        HostFaults {
            disk_extra_ms: self.world.disk_extra_us(host) / 1000,
            disk_full: disk.capacity().is_some(),
            disk_failing: disk.is_failing(),
            clock_skew_ms: self.world.clock_skew_ms(host),
        }
    }
}
