//! The lab's disks: their size limit, and their contents and changes for a host that stores them.

use super::Lab;
use ottla_world::{Content, DiskChange};
use std::{collections::BTreeMap, sync::Arc};

/// Files of hosts by host name and path.
pub type DiskFiles = BTreeMap<String, BTreeMap<String, Vec<u8>>>;

/// The same with contents that are shared, not copied.
pub type DiskContents = BTreeMap<String, BTreeMap<Arc<str>, Content>>;

/// What the files of brokers and clients may take together, in bytes of memory: more than learners bring, and a browser's tab
/// can hold it. Equal pieces count once, so a topic's replicas cost as much as one of them.
pub const DISK_BUDGET_BYTES: u64 = 1_200_000_000;

/// What a broker writes besides the records of its clients: without that it could not even start to delete a topic.
pub(super) fn is_vital(path: &str) -> bool {
    !path.ends_with(".log") || path.contains("/__")
}

impl Lab {
    /// Lets the files of brokers and clients take so many bytes; `None`: as many as there is memory.
    pub fn set_disk_budget(&mut self, bytes: Option<u64>) {
        match bytes {
            Some(bytes) => self.world.set_disk_budget(self.cluster.budgeted(), bytes, is_vital),
            None => self.world.lift_disk_budget(),
        }
    }

    /// Starts to record what reaches the disks, for a host that keeps them.
    pub fn track_disks(&mut self) {
        for host in self.world.hosts() {
            self.world.disk_mut(host).track_changes();
        }
    }

    /// Records nothing any more: nobody keeps the disks.
    pub fn stop_tracking_disks(&mut self) {
        for host in self.world.hosts() {
            self.world.disk_mut(host).stop_tracking();
        }
    }

    /// The flushed parts of all disks, shared.
    pub fn disk_contents(&self) -> DiskContents {
        let contents = |host| self.world.disk(host).durable_contents().map(|(p, c)| (p.clone(), c)).collect();
        let all = self.world.hosts().map(|host| (self.world.host_name(host).to_owned(), contents(host)));
        all.filter(|(_, files): &(_, BTreeMap<_, _>)| !files.is_empty()).collect()
    }

    /// Whether some disk has bytes that a power cut would lose.
    pub fn is_dirty(&self) -> bool {
        self.world.hosts().any(|host| self.world.disk(host).is_dirty())
    }

    /// Bytes in all files of all disks.
    pub fn disk_bytes(&self) -> u64 {
        self.world.hosts().map(|host| self.world.disk(host).used_bytes()).sum()
    }

    /// What reached the disks since the last call, with the host's name.
    pub fn take_disk_changes(&mut self) -> Vec<(String, DiskChange)> {
        let mut all = Vec::new();
        for host in self.world.hosts() {
            let name = self.world.host_name(host).to_owned();
            all.extend(self.world.disk_mut(host).take_changes().into_iter().map(|change| (name.clone(), change)));
        }
        all
    }
}
