//! What a server keeps on its disk: a log of transactions and, now and then, a snapshot of the tree (`FileTxnSnapLog`).
//!
//! Serves the server. Invariant: the newest snapshot that is whole and the logs after it give the tree again. A life of a server begins a log
//! file of its own: what a power cut left half written at the end of the last one stays there and is read by nobody. Files are written as
//! ZooKeeper's own tools read them.

mod entry;
pub(crate) mod snapshot;
#[cfg(test)]
mod tests;

use crate::quorum::History;
use crate::tree::Tree;
use crate::txn::Txn;
use ottla_world::{Disk, DiskError, Rng};

/// So many snapshots are kept, with the logs that go on from them (`autopurge.snapRetainCount`).
const RETAINED_SNAPSHOTS: usize = 3;

/// The two epochs that a server of a quorum remembers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Epoch {
    /// It has heard of it from a leader.
    Accepted,
    /// It has all that was before it.
    Current,
}

/// A server's files.
#[derive(Clone, Debug)]
pub(crate) struct Storage {
    dir: String,
    /// The log that is written to.
    file: Option<String>,
    /// Transactions since the last snapshot, and how many make the next one due.
    count: u64,
    due: u64,
    snap_count: u64,
}

impl Storage {
    /// The files below a directory; a snapshot is taken after about so many transactions (`snapCount`).
    pub(crate) fn new(data_dir: &str, snap_count: u64, rng: &mut Rng) -> Storage {
        let mut storage = Storage { dir: format!("{data_dir}/version-2"), file: None, count: 0, due: 0, snap_count };
        storage.reset_snapshot_threshold(rng);
        storage
    }

    /// Servers that began together do not take their snapshots together.
    pub(crate) fn reset_snapshot_threshold(&mut self, rng: &mut Rng) {
        self.count = 0;
        self.due = self.snap_count / 2 + rng.below(self.snap_count / 2 + 1);
    }

    /// Reads the tree, and the last transactions by themselves.
    pub(crate) fn recover(&self, disk: &Disk) -> (Tree, History) {
        let snapshots = self.files(disk, "snapshot.");
        let whole = snapshots.iter().rev().find_map(|(zxid, path)| snapshot::read(disk.read_all(path)?, *zxid));
        let mut tree = whole.unwrap_or_default();
        let mut history = History::after(tree.zxid());
        for (_, path) in self.logs_from(disk, tree.zxid()) {
            for txn in entry::read_all(disk.read_all(&path).unwrap_or_default()) {
                if txn.zxid > tree.zxid() {
                    tree.apply(&txn);
                    history.push(txn);
                }
            }
        }
        (tree, history)
    }

    /// Files of a kind, with the transaction each is named for, in that order.
    fn files(&self, disk: &Disk, kind: &str) -> Vec<(i64, String)> {
        let prefix = format!("{}/{kind}", self.dir);
        let number = |path: &str| i64::from_str_radix(path.strip_prefix(&prefix)?, 16).ok();
        let mut files: Vec<_> = disk.list(&prefix).filter_map(|path| Some((number(path)?, path.to_owned()))).collect();
        files.sort();
        files
    }

    /// The logs that can have transactions after this one.
    fn logs_from(&self, disk: &Disk, zxid: i64) -> Vec<(i64, String)> {
        let mut logs = self.files(disk, "log.");
        let first = logs.iter().rposition(|(first, _)| *first <= zxid).unwrap_or(0);
        logs.drain(..first);
        logs
    }

    /// Adds a transaction to the log; it is safe once the file that this gives is flushed.
    pub(crate) fn append(&mut self, disk: &mut Disk, txn: &Txn) -> Result<String, DiskError> {
        let path = match &self.file {
            Some(path) => path.clone(),
            None => {
                let path = format!("{}/log.{:x}", self.dir, txn.zxid);
                // A file of this name has nothing that was read: its first entry would be this transaction.
                disk.remove(&path);
                disk.append(&path, &entry::header())?;
                self.file.insert(path).clone()
            }
        };
        disk.append(&path, &entry::encode(txn))?;
        self.count += 1;
        Ok(path)
    }

    /// Whether enough has happened for a snapshot.
    pub(crate) fn is_due(&self) -> bool {
        self.count > self.due
    }

    /// Takes a snapshot of what is committed, and begins another log.
    pub(crate) fn snapshot(&mut self, disk: &mut Disk, tree: &Tree) -> Result<(), DiskError> {
        disk.replace(&format!("{}/snapshot.{:x}", self.dir, tree.zxid()), &snapshot::write(tree))?;
        if let Some(path) = self.file.take() {
            // Whoever waits for this file's flush waits for nothing that only the next one has.
            disk.flush(&path)?;
        }
        self.purge(disk);
        Ok(())
    }

    fn purge(&self, disk: &mut Disk) {
        let snapshots = self.files(disk, "snapshot.");
        let Some(first_retained) = snapshots.len().checked_sub(RETAINED_SNAPSHOTS) else { return };
        let needed = self.logs_from(disk, snapshots[first_retained].0);
        let logs = self.files(disk, "log.").into_iter().filter(|log| !needed.contains(log));
        let old: Vec<String> = snapshots[..first_retained].iter().cloned().chain(logs).map(|(_, path)| path).collect();
        for path in old {
            disk.remove(&path);
        }
    }

    /// Forgets all transactions after this one: the leader does not have them. False if a snapshot has them, too.
    pub(crate) fn truncate(&mut self, disk: &mut Disk, zxid: i64) -> Result<bool, DiskError> {
        self.file = None;
        if self.files(disk, "snapshot.").iter().any(|(last, _)| *last > zxid) {
            return Ok(false);
        }
        for (first, path) in self.files(disk, "log.") {
            if first > zxid {
                disk.remove(&path);
            } else {
                let len = entry::len_until(disk.read_all(&path).unwrap_or_default(), zxid);
                disk.truncate(&path, len)?;
                disk.flush(&path)?;
            }
        }
        Ok(true)
    }

    /// Replaces all files with a snapshot. That is written first, so that the disk has the committed transactions at every moment.
    pub(crate) fn replace_all(&mut self, disk: &mut Disk, tree: &Tree) -> Result<(), DiskError> {
        let new = format!("{}/snapshot.{:x}", self.dir, tree.zxid());
        disk.replace(&new, &snapshot::write(tree))?;
        self.file = None;
        disk.remove_all(&format!("{}/log.", self.dir));
        for (_, path) in self.files(disk, "snapshot.").iter().filter(|(_, path)| *path != new) {
            disk.remove(path);
        }
        Ok(())
    }

    /// Forgets everything: the leader sends it whole.
    pub(crate) fn clear(&mut self, disk: &mut Disk) {
        self.file = None;
        disk.remove_all(&format!("{}/log.", self.dir));
        disk.remove_all(&format!("{}/snapshot.", self.dir));
    }

    /// The epoch that this server has heard of last, or has last followed.
    pub(crate) fn epoch(&self, disk: &Disk, kind: Epoch) -> i64 {
        let text = disk.read_all(&self.epoch_file(kind)).unwrap_or_default();
        std::str::from_utf8(&text).ok().and_then(|text| text.trim().parse().ok()).unwrap_or(0)
    }

    /// Keeps an epoch: after a restart it listens to no earlier one.
    pub(crate) fn set_epoch(&self, disk: &mut Disk, kind: Epoch, epoch: i64) -> Result<(), DiskError> {
        disk.replace(&self.epoch_file(kind), epoch.to_string().as_bytes())
    }

    fn epoch_file(&self, kind: Epoch) -> String {
        let name = match kind {
            Epoch::Accepted => "acceptedEpoch",
            Epoch::Current => "currentEpoch",
        };
        format!("{}/{name}", self.dir)
    }

    /// The bytes of all files.
    pub(crate) fn bytes(&self, disk: &Disk) -> u64 {
        disk.list(&self.dir).filter_map(|path| disk.len(path)).sum()
    }
}
