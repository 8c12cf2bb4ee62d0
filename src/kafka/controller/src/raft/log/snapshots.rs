//! Snapshot files and retention of the metadata log (`KafkaMetadataLog.maybeClean`).
//!
//! Retention deletes a segment only when a snapshot covers it, and never deletes the latest snapshot.

use super::{EpochAndOffset, MetadataLog, MetadataLogError};
use crate::record::{SnapshotContent, read_snapshot};
use bytes::Bytes;
use ottla_collections::StableSort;
use ottla_world::Disk;

/// A snapshot file. It covers all records below `id.offset`, the last of which has epoch `id.epoch`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// The snapshot ID: its end offset and epoch.
    pub id: EpochAndOffset,
    /// The file size.
    pub size_bytes: u64,
    /// The timestamp of the last record covered, in Unix milliseconds.
    pub last_contained_ms: i64,
}

/// The path of a snapshot file in `dir` (`Snapshots.filenameFromSnapshotId`).
pub(super) fn path(dir: &str, id: EpochAndOffset) -> String {
    format!("{dir}/{:020}-{:010}.checkpoint", id.offset, id.epoch)
}

fn parse_snapshot_id(file_name: &str) -> Option<EpochAndOffset> {
    let (offset, epoch) = file_name.strip_suffix(".checkpoint")?.split_once('-')?;
    Some(EpochAndOffset { epoch: epoch.parse().ok()?, offset: offset.parse().ok()? })
}

/// Lists the valid snapshots in `dir`, oldest first, and deletes corrupt ones.
pub(super) fn find(disk: &mut Disk, dir: &str) -> Vec<Snapshot> {
    let prefix = format!("{dir}/");
    let ids: Vec<EpochAndOffset> = disk
        .list(&prefix)
        .filter_map(|path| parse_snapshot_id(path.strip_prefix(&prefix)?))
        .filter(|id| id.offset > 0)
        .collect();
    let mut found = Vec::new();
    for id in ids {
        let file = disk.read_all(&path(dir, id)).unwrap_or_default();
        let size_bytes = file.len() as u64;
        match read_snapshot(file) {
            Ok(content) => found.push(Snapshot { id, size_bytes, last_contained_ms: content.last_contained_ms }),
            Err(_) => drop(disk.remove(&path(dir, id))),
        }
    }
    found.stable_sort_by_key(|snapshot| snapshot.id.offset);
    found
}

impl MetadataLog {
    /// The snapshots, oldest first.
    pub fn snapshots(&self) -> &[Snapshot] {
        &self.snapshots
    }

    /// The newest snapshot.
    pub fn latest_snapshot(&self) -> Option<Snapshot> {
        self.snapshots.last().copied()
    }

    /// Reads a snapshot file. Returns `None` if the snapshot does not exist.
    pub fn snapshot_file(&self, disk: &Disk, id: EpochAndOffset) -> Option<Bytes> {
        self.snapshots.iter().find(|snapshot| snapshot.id == id)?;
        disk.read_all(&path(&self.dir, id))
    }

    /// Stores a snapshot of all records below `id.offset`. Returns false, and writes nothing, if it is below the log start
    /// offset or no newer than an existing snapshot.
    ///
    /// # Errors
    /// A disk write fails.
    pub fn store_snapshot(
        &mut self,
        disk: &mut Disk,
        id: EpochAndOffset,
        file: &Bytes,
        content: &SnapshotContent,
    ) -> Result<bool, MetadataLogError> {
        if id.offset < self.start.offset || self.snapshots.iter().any(|existing| existing.id.offset >= id.offset) {
            return Ok(false);
        }
        disk.replace(&path(&self.dir, id), file)?;
        let last_contained_ms = content.last_contained_ms;
        self.snapshots.push(Snapshot { id, size_bytes: file.len() as u64, last_contained_ms });
        Ok(true)
    }

    /// Deletes the oldest snapshots, and the segments before the next snapshot, while the retention size or time is exceeded.
    /// `now_ms` is in Unix milliseconds.
    pub fn clean(&mut self, disk: &mut Disk, now_ms: i64) {
        while let [oldest, next, ..] = self.snapshots[..] {
            let logs: u64 = self.segments.iter().map(|segment| segment.size_bytes).sum();
            let snapshots: u64 = self.snapshots.iter().map(|snapshot| snapshot.size_bytes).sum();
            let too_large = logs + snapshots > self.settings.retention_bytes;
            let too_old = now_ms.saturating_sub(oldest.last_contained_ms) > self.settings.retention_ms;
            if !too_large && !too_old {
                return;
            }
            self.advance_log_start(disk, next.id);
        }
    }

    /// Advances the log start offset to a snapshot, deleting older snapshots and fully covered segments.
    fn advance_log_start(&mut self, disk: &mut Disk, id: EpochAndOffset) {
        assert!(id.offset >= self.start.offset, "the log start offset must not decrease");
        for old in self.snapshots.iter().filter(|snapshot| snapshot.id.offset < id.offset) {
            disk.remove(&path(&self.dir, old.id));
        }
        self.snapshots.retain(|snapshot| snapshot.id.offset >= id.offset);
        self.start = id;
        while self.segments.get(1).is_some_and(|second| second.base <= id.offset) {
            let old = self.segments.remove(0);
            old.remove(disk);
        }
        let first = self.segments[0].base;
        while self.epochs.get(1).is_some_and(|(_, start)| *start <= first) {
            self.epochs.remove(0);
        }
    }

    /// Discards the log and starts an empty one at the end of a stored snapshot (`truncateToLatestSnapshot`).
    ///
    /// # Errors
    /// A disk write fails.
    pub fn restart_at_snapshot(&mut self, disk: &mut Disk, id: EpochAndOffset) -> Result<(), MetadataLogError> {
        assert!(self.snapshots.iter().any(|snapshot| snapshot.id == id), "the snapshot must be stored first");
        for segment in std::mem::take(&mut self.segments) {
            segment.remove(disk);
        }
        for old in self.snapshots.iter().filter(|snapshot| snapshot.id != id) {
            disk.remove(&path(&self.dir, old.id));
        }
        self.snapshots.retain(|snapshot| snapshot.id == id);
        self.epochs.clear();
        self.recent.clear();
        self.start = id;
        self.roll_segment(disk, id.offset)?;
        self.store_epochs(disk)
    }
}
