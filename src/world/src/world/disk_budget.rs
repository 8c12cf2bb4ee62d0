//! Disks that share a budget of memory. Serves worlds that live in a browser's tab; invariant: how much is left depends on what
//! stands on the disks alone, so that a replay runs out at the same moment.

use super::World;
use crate::{
    HostId,
    disk::{Allowance, Content, EXTENT_BYTES, LOW_BYTES},
};
use std::collections::BTreeSet;

/// Bytes beyond the budget for what a system can't do without.
const RESERVE_BYTES: u64 = 64 << 20;

/// The budget.
#[derive(Clone, Debug)]
pub(super) struct DiskBudget {
    hosts: Vec<HostId>,
    bytes: u64,
    /// Bytes in all files when the room was worked out last.
    used_then: u64,
}

impl World {
    /// Lets the disks of some hosts share a budget: equal extents count once. Only vital files may go a little beyond it. A budget
    /// that was set before is gone.
    pub fn set_disk_budget(&mut self, hosts: Vec<HostId>, bytes: u64, is_vital: fn(&str) -> bool) {
        for host in &hosts {
            let room = Allowance { left: 0, reserve: 0, is_vital, is_granted: false };
            self.hosts[host.0 as usize].disk.set_room(Some(room));
        }
        self.space = Some(DiskBudget { hosts, bytes, used_then: 0 });
        self.work_out_room();
    }

    /// Lifts the budget.
    pub fn lift_disk_budget(&mut self) {
        self.space = None;
        self.hosts.iter_mut().for_each(|host| host.disk.set_room(None));
    }

    /// A program that needs its disk is started on a host: if there is no room left it gets some of the reserve, to make room with.
    pub fn grant_room(&mut self, host: HostId) {
        if let Some(room) = self.hosts[host.0 as usize].disk.room_mut().filter(|room| room.left < LOW_BYTES) {
            room.is_granted = true;
            self.work_out_room();
        }
    }

    /// Looks after a process has run whether its disk is about to run out.
    pub(super) fn mind_room(&mut self, host: HostId) {
        let disk = &mut self.hosts[host.0 as usize].disk;
        if disk.room_mut().is_none_or(|room| room.left >= LOW_BYTES) {
            return;
        }
        let Some(space) = &self.space else { return };
        // Small changes are not worth a walk over all extents.
        if self.used_by(space).abs_diff(space.used_then) >= LOW_BYTES / 2 {
            self.work_out_room();
        }
    }

    /// Frees the memory of deleted files, and returns the bytes that all disks occupy. Equal extents count once.
    pub fn measure_disk_memory(&self) -> u64 {
        crate::disk::let_go();
        self.unique_bytes(&self.hosts().collect::<Vec<_>>())
    }

    fn unique_bytes(&self, hosts: &[HostId]) -> u64 {
        let mut extents = BTreeSet::new();
        let contents = || hosts.iter().flat_map(|host| self.disk(*host).contents());
        extents.extend(contents().flat_map(Content::extents).map(crate::Extent::hash));
        extents.len() as u64 * EXTENT_BYTES + contents().map(|file| file.len() % EXTENT_BYTES).sum::<u64>()
    }

    fn used_by(&self, space: &DiskBudget) -> u64 {
        space.hosts.iter().map(|host| self.disk(*host).used_bytes()).sum()
    }

    fn work_out_room(&mut self) {
        let Some(mut space) = self.space.take() else { return };
        space.used_then = self.used_by(&space);
        let used = if space.used_then > space.bytes / 2 { self.unique_bytes(&space.hosts) } else { space.used_then };
        let share = |bytes: u64| bytes.saturating_sub(used) / space.hosts.len().max(1) as u64;
        for host in &space.hosts {
            let Some(room) = self.hosts[host.0 as usize].disk.room_mut() else { continue };
            room.left = share(space.bytes + if room.is_granted { RESERVE_BYTES / 2 } else { 0 });
            room.reserve = share(space.bytes + RESERVE_BYTES).saturating_sub(room.left);
            room.is_granted &= share(space.bytes) < LOW_BYTES;
        }
        self.space = Some(space);
    }
}
