//! A server's transaction log and periodic snapshots (`FileTxnSnapLog`), in the format that ZooKeeper's own tools read.
//!
//! Recovery loads the newest valid snapshot and replays the later transactions. A restarted server begins a new log file, so a
//! torn write at the end of the previous file stays in place and is ignored.

mod entry;
pub(crate) mod snapshot;
#[cfg(test)]
mod tests;

use crate::quorum::History;
use crate::tree::Tree;
use crate::txn::Txn;
use ottla_collections::StableSort;
use ottla_world::{Disk, DiskError, Rng};

/// The number of snapshots to retain, along with the logs that follow them (`autopurge.snapRetainCount`).
const RETAINED_SNAPSHOTS: usize = 3;

/// The two epochs that an ensemble member persists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Epoch {
    /// The latest epoch that a leader proposed (`acceptedEpoch`).
    Accepted,
    /// The latest epoch in which the server synchronized with the leader, or was the leader (`currentEpoch`).
    Current,
}

/// A server's transaction logs, snapshots and epoch files.
#[derive(Clone, Debug)]
pub(crate) struct Storage {
    dir: String,
    /// The active log file.
    file: Option<String>,
    /// The number of transactions since the last snapshot. The next snapshot is taken when it exceeds `snapshot_threshold`.
    count: u64,
    snapshot_threshold: u64,
    snap_count: u64,
}

impl Storage {
    /// Creates the storage for `data_dir`. A snapshot is due after roughly `snap_count / 2` to `snap_count` transactions
    /// (`snapCount`).
    pub(crate) fn new(data_dir: &str, snap_count: u64, rng: &mut Rng) -> Storage {
        let mut storage =
            Storage { dir: format!("{data_dir}/version-2"), file: None, count: 0, snapshot_threshold: 0, snap_count };
        storage.reset_snapshot_threshold(rng);
        storage
    }

    /// Resets the transaction count and picks a random threshold, so that servers do not all take snapshots at the same time.
    pub(crate) fn reset_snapshot_threshold(&mut self, rng: &mut Rng) {
        self.count = 0;
        self.snapshot_threshold = self.snap_count / 2 + rng.below(self.snap_count / 2 + 1);
    }

    /// Restores the tree and the recent transaction history from disk.
    pub(crate) fn recover(&self, disk: &Disk) -> (Tree, History) {
        let snapshots = self.files(disk, "snapshot.");
        let newest_valid = snapshots.iter().rev().find_map(|(zxid, path)| snapshot::read(disk.read_all(path)?, *zxid));
        let mut tree = newest_valid.unwrap_or_default();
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

    /// Lists the files with the prefix `kind`, sorted by the zxid in their names.
    fn files(&self, disk: &Disk, kind: &str) -> Vec<(i64, String)> {
        let prefix = format!("{}/{kind}", self.dir);
        let number = |path: &str| i64::from_str_radix(path.strip_prefix(&prefix)?, 16).ok();
        let mut files: Vec<_> = disk.list(&prefix).filter_map(|path| Some((number(path)?, path.to_owned()))).collect();
        files.stable_sort();
        files
    }

    /// The log files that may contain transactions after `zxid`.
    fn logs_from(&self, disk: &Disk, zxid: i64) -> Vec<(i64, String)> {
        let mut logs = self.files(disk, "log.");
        let first = logs.iter().rposition(|(first, _)| *first <= zxid).unwrap_or(0);
        logs.drain(..first);
        logs
    }

    /// Appends a transaction. It is durable once the returned file is flushed.
    pub(crate) fn append(&mut self, disk: &mut Disk, txn: &Txn) -> Result<String, DiskError> {
        let path = match &self.file {
            Some(path) => path.clone(),
            None => {
                let path = format!("{}/log.{:x}", self.dir, txn.zxid);
                // An existing file with this name has no recovered entries, because its first entry would have this zxid.
                disk.remove(&path);
                disk.append(&path, &entry::header())?;
                self.file.insert(path).clone()
            }
        };
        disk.append(&path, &entry::encode(txn))?;
        self.count += 1;
        Ok(path)
    }

    /// Whether a snapshot is due.
    pub(crate) fn should_snapshot(&self) -> bool {
        self.count > self.snapshot_threshold
    }

    /// Writes a snapshot of `tree`, rolls the log and purges old files.
    pub(crate) fn snapshot(&mut self, disk: &mut Disk, tree: &Tree) -> Result<(), DiskError> {
        disk.replace(&format!("{}/snapshot.{:x}", self.dir, tree.zxid()), &snapshot::write(tree))?;
        if let Some(path) = self.file.take() {
            // Flush the old log now, because later flushes cover only the new file.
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

    /// Discards the transactions after `zxid`. Returns false, and discards nothing, if a snapshot already includes any of them.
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

    /// Replaces all logs and snapshots with a snapshot of `tree`. The new snapshot is written first, so that a failure cannot
    /// lose committed transactions.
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

    /// Deletes all logs and snapshots, before a full sync from the leader.
    pub(crate) fn clear(&mut self, disk: &mut Disk) {
        self.file = None;
        disk.remove_all(&format!("{}/log.", self.dir));
        disk.remove_all(&format!("{}/snapshot.", self.dir));
    }

    /// Reads a persisted epoch, or 0 if there is none.
    pub(crate) fn epoch(&self, disk: &Disk, kind: Epoch) -> i64 {
        let text = disk.read_all(&self.epoch_file(kind)).unwrap_or_default();
        std::str::from_utf8(&text).ok().and_then(|text| text.trim().parse().ok()).unwrap_or(0)
    }

    /// Persists an epoch, so that the server still rejects older leaders after a restart.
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

    /// The total size of the files.
    pub(crate) fn bytes(&self, disk: &Disk) -> u64 {
        disk.list(&self.dir).filter_map(|path| disk.len(path)).sum()
    }
}
