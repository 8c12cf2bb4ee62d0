//! A memory budget shared by several disks, for worlds that run in a browser tab.
//!
//! The remaining space depends only on the disks' contents, so a replay runs out at the same time.

use super::World;
use crate::{
    HostId,
    disk::{Allowance, Content, EXTENT_BYTES, LOW_BYTES},
};
use ottla_collections::OrderedSet;

/// The space beyond the budget that is reserved for essential files.
const RESERVE_BYTES: u64 = 64 << 20;

/// A size limit shared by the disks of `hosts`.
#[derive(Clone, Debug)]
pub(super) struct DiskBudget {
    hosts: Vec<HostId>,
    bytes: u64,
    /// The total file size when the allowances were last computed.
    last_used_bytes: u64,
}

impl World {
    /// Sets a shared budget for the disks of `hosts`, replacing any previous one. Equal extents count once. Files for which
    /// `is_essential` is true may also use the reserve.
    pub fn set_disk_budget(&mut self, hosts: Vec<HostId>, bytes: u64, is_essential: fn(&str) -> bool) {
        for host in &hosts {
            let allowance = Allowance { left: 0, reserve: 0, is_essential, is_granted: false };
            self.hosts[host.0 as usize].disk.set_allowance(Some(allowance));
        }
        self.budget = Some(DiskBudget { hosts, bytes, last_used_bytes: 0 });
        self.recompute_allowances();
    }

    /// Makes another host share the budget, if there is one.
    pub fn add_to_disk_budget(&mut self, host: HostId) {
        let Some(budget) = self.budget.as_mut().filter(|budget| !budget.hosts.contains(&host)) else { return };
        let allowance =
            budget.hosts.first().and_then(|first| self.hosts[first.0 as usize].disk.allowance_mut().cloned());
        budget.hosts.push(host);
        self.hosts[host.0 as usize].disk.set_allowance(allowance);
        self.recompute_allowances();
    }

    /// Removes the budget.
    pub fn lift_disk_budget(&mut self) {
        self.budget = None;
        self.hosts.iter_mut().for_each(|host| host.disk.set_allowance(None));
    }

    /// Grants part of the reserve to a host that is almost out of space, so that a program can start there and free space.
    pub fn grant_reserve_space(&mut self, host: HostId) {
        if let Some(allowance) =
            self.hosts[host.0 as usize].disk.allowance_mut().filter(|allowance| allowance.left < LOW_BYTES)
        {
            allowance.is_granted = true;
            self.recompute_allowances();
        }
    }

    /// Recomputes the allowances if this host's allowance is low and disk usage has changed significantly. Called after a
    /// process handles an input.
    pub(super) fn refresh_allowance_if_low(&mut self, host: HostId) {
        let disk = &mut self.hosts[host.0 as usize].disk;
        if disk.allowance_mut().is_none_or(|allowance| allowance.left >= LOW_BYTES) {
            return;
        }
        let Some(budget) = &self.budget else { return };
        // Small changes do not justify scanning all extents.
        if self.used_by(budget).abs_diff(budget.last_used_bytes) >= LOW_BYTES / 2 {
            self.recompute_allowances();
        }
    }

    /// Frees the memory of deleted files, and returns the bytes that all disks occupy. Equal extents count once.
    pub fn measure_disk_memory(&self) -> u64 {
        crate::disk::free_unused();
        self.unique_bytes(&self.hosts().collect::<Vec<_>>())
    }

    fn unique_bytes(&self, hosts: &[HostId]) -> u64 {
        let mut extents = OrderedSet::new();
        let contents = || hosts.iter().flat_map(|host| self.disk(*host).contents());
        extents.extend(contents().flat_map(Content::extents).map(crate::Extent::hash));
        extents.len() as u64 * EXTENT_BYTES + contents().map(|file| file.len() % EXTENT_BYTES).sum::<u64>()
    }

    fn used_by(&self, budget: &DiskBudget) -> u64 {
        budget.hosts.iter().map(|host| self.disk(*host).used_bytes()).sum()
    }

    fn recompute_allowances(&mut self) {
        let Some(mut budget) = self.budget.take() else { return };
        budget.last_used_bytes = self.used_by(&budget);
        let used = if budget.last_used_bytes > budget.bytes / 2 {
            self.unique_bytes(&budget.hosts)
        } else {
            budget.last_used_bytes
        };
        let share = |bytes: u64| bytes.saturating_sub(used) / budget.hosts.len().max(1) as u64;
        for host in &budget.hosts {
            let Some(allowance) = self.hosts[host.0 as usize].disk.allowance_mut() else { continue };
            allowance.left = share(budget.bytes + if allowance.is_granted { RESERVE_BYTES / 2 } else { 0 });
            allowance.reserve = share(budget.bytes + RESERVE_BYTES).saturating_sub(allowance.left);
            allowance.is_granted &= share(budget.bytes) < LOW_BYTES;
        }
        self.budget = Some(budget);
    }
}
