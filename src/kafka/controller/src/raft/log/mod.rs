//! The local replica of `__cluster_metadata-0`: segments, snapshots and indexes.
//!
//! The segments contain complete batches with consecutive offsets and valid checksums. `epochs` has the start offset of each
//! leader epoch, and a snapshot covers everything below `start`.

mod open;
mod recent;
mod segment;
mod snapshots;

#[cfg(test)]
mod tests;

pub use snapshots::Snapshot;

use bytes::Bytes;
use ottla_records::{Batch, Batches, RecordError};
use ottla_world::{Disk, DiskError};
use recent::RecentBatches;
use segment::Segment;
use std::sync::Arc;
use thiserror::Error;

/// A metadata log error. It is fatal to the process, as in Kafka.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum MetadataLogError {
    /// A disk operation failed.
    #[error("{0}")]
    Disk(#[from] DiskError),
    /// The leader sent a corrupt batch.
    #[error("corrupt batch: {0}")]
    Batch(#[from] RecordError),
    /// A batch does not start at the log end offset. Also used for a truncation to `got`, below the high watermark `end`.
    #[error("batch at offset {got} does not continue the log that ends at {end}")]
    Gap {
        /// The batch's base offset.
        got: i64,
        /// The log end offset.
        end: i64,
    },
    /// The log does not start at offset 0 and there is no valid snapshot.
    #[error("snapshot expected, since the log start offset is {0}")]
    NoSnapshot(i64),
}

/// An end offset and the leader epoch of the record before it (`OffsetAndEpoch`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct EpochAndOffset {
    /// The leader epoch.
    pub epoch: i32,
    /// The end offset (exclusive).
    pub offset: i64,
}

/// Segment size and retention limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogSettings {
    /// `metadata.log.segment.bytes`: the size at which a segment is rolled.
    pub segment_bytes: u64,
    /// The size limit for the log and its snapshots combined (`metadata.max.retention.bytes`).
    pub retention_bytes: u64,
    /// The age after which an old snapshot can be deleted (`metadata.max.retention.ms`).
    pub retention_ms: i64,
}

impl Default for LogSettings {
    /// Retains 1 MiB in 256 KiB segments, because a whole cluster's disks must fit in a browser tab. Kafka retains 100 MiB in 1
    /// GiB segments. The retention time matches Kafka's.
    fn default() -> LogSettings {
        LogSettings { segment_bytes: 256 << 10, retention_bytes: 1 << 20, retention_ms: 7 * 24 * 3600 * 1000 }
    }
}

/// The result of validating a follower's fetch offset and epoch against the leader's log (`ValidOffsetAndEpoch`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Comparison {
    /// The follower's log is a prefix of the leader's.
    Valid,
    /// The follower's log diverges at this epoch and offset.
    Diverging(EpochAndOffset),
    /// The follower is behind the log start offset and must fetch this snapshot.
    Snapshot(EpochAndOffset),
}

/// A replica of the metadata log. Methods borrow the disk for each call.
#[derive(Clone, Debug)]
pub struct MetadataLog {
    dir: Arc<str>,
    settings: LogSettings,
    /// The segments in offset order. An open log has at least one.
    segments: Vec<Segment>,
    /// The leader epochs and their start offsets, in ascending order.
    epochs: Vec<(i32, i64)>,
    /// The snapshots, oldest first.
    snapshots: Vec<Snapshot>,
    /// The log start offset. A snapshot covers all earlier records.
    start: EpochAndOffset,
    end_offset: i64,
    recent: RecentBatches,
}

impl MetadataLog {
    /// The path of the active segment.
    pub fn path(&self) -> &Arc<str> {
        &self.segments.last().expect("the log has an active segment").path
    }

    /// The paths of the segments from `offset` onward, for flushing.
    pub fn paths_from(&self, offset: i64) -> Vec<String> {
        let first = self.segments.partition_point(|segment| segment.base <= offset).saturating_sub(1);
        self.segments[first..].iter().map(|segment| segment.path.to_string()).collect()
    }

    /// The log start offset and the epoch of the record before it.
    pub fn start(&self) -> EpochAndOffset {
        self.start
    }

    /// The log end offset.
    pub fn end_offset(&self) -> i64 {
        self.end_offset
    }

    /// The leader epoch of the last record. An empty log has the epoch of its snapshot, or 0 if there is none.
    pub fn last_epoch(&self) -> i32 {
        self.epochs.last().map_or(self.start.epoch, |(epoch, _)| *epoch)
    }

    /// The last epoch and the log end offset, which together determine how up to date a log is.
    pub fn end(&self) -> EpochAndOffset {
        EpochAndOffset { epoch: self.last_epoch(), offset: self.end_offset }
    }

    /// The largest epoch not above `epoch`, and its end offset (KIP-101). Returns the log start if there is no such epoch.
    pub fn end_of_epoch(&self, epoch: i32) -> EpochAndOffset {
        let after = self.epochs.partition_point(|(entry_epoch, _)| *entry_epoch <= epoch);
        let offset = self.epochs.get(after).map_or(self.end_offset, |(_, start)| *start);
        match after.checked_sub(1).and_then(|index| self.epochs.get(index)) {
            Some((entry_epoch, _)) => EpochAndOffset { epoch: *entry_epoch, offset },
            None => self.start,
        }
    }

    /// Checks whether a follower whose log ends at `end` can continue fetching, has diverged or needs a snapshot
    /// (`ReplicatedLog.validateOffsetAndEpoch`).
    pub fn compare(&self, end: EpochAndOffset) -> Comparison {
        let start = self.start;
        if start.offset == 0 && end == start {
            return Comparison::Valid;
        }
        let is_before_start = end.offset < start.offset
            || (end.offset == start.offset && end.epoch != start.epoch)
            || end.epoch < start.epoch;
        if let (true, Some(latest)) = (is_before_start && start.offset > 0, self.latest_snapshot()) {
            return Comparison::Snapshot(latest.id);
        }
        let local_end = self.end_of_epoch(end.epoch);
        let is_prefix = local_end.epoch == end.epoch && end.offset <= local_end.offset;
        if is_prefix { Comparison::Valid } else { Comparison::Diverging(local_end) }
    }

    /// Appends whole batches at the log end offset.
    ///
    /// # Errors
    /// A batch is corrupt or does not start at the log end offset, or a disk write fails. Batches written before the error stay
    /// in the log.
    pub fn append(&mut self, disk: &mut Disk, batches: Bytes) -> Result<(), MetadataLogError> {
        let epochs = self.epochs.len();
        for batch in Batches::new(batches) {
            let batch = batch?;
            batch.verify_crc()?;
            if batch.header.base_offset != self.end_offset {
                return Err(MetadataLogError::Gap { got: batch.header.base_offset, end: self.end_offset });
            }
            let size = self.segments.last().map_or(0, |segment| segment.size_bytes);
            if size > 0 && size + batch.bytes.len() as u64 > self.settings.segment_bytes {
                self.roll_segment(disk, self.end_offset)?;
            }
            disk.append(self.path(), &batch.bytes)?;
            self.index_batch(&batch);
            self.recent.insert(batch);
        }
        if self.epochs.len() != epochs {
            self.store_epochs(disk)?;
        }
        Ok(())
    }

    fn roll_segment(&mut self, disk: &mut Disk, base: i64) -> Result<(), MetadataLogError> {
        let segment = Segment::new(&self.dir, base);
        segment.create(disk)?;
        self.segments.push(segment);
        self.end_offset = base;
        Ok(())
    }

    fn index_batch(&mut self, batch: &Batch) {
        let header = &batch.header;
        if let Some(segment) = self.segments.last_mut() {
            segment.index_batch(batch);
        }
        if self.epochs.last().is_none_or(|(epoch, _)| *epoch < header.partition_leader_epoch) {
            self.epochs.push((header.partition_leader_epoch, header.base_offset));
        }
        self.end_offset = header.next_offset();
    }

    /// Reads whole batches from the cache or from one segment, starting with the batch that contains `offset`. `max_bytes` is a
    /// soft limit: at least one batch is returned unless `offset` is outside the log.
    pub fn read(&self, disk: &Disk, offset: i64, max_bytes: u64) -> Bytes {
        if offset >= self.end_offset {
            return Bytes::new();
        }
        if let Some(bytes) = self.recent.read(offset, max_bytes) {
            return bytes;
        }
        let index = self.segments.partition_point(|segment| segment.base <= offset);
        match index.checked_sub(1).and_then(|index| self.segments.get(index)) {
            Some(segment) => segment.read(disk, offset, max_bytes),
            None => Bytes::new(),
        }
    }

    /// Removes the batch that contains `offset` and all later batches.
    ///
    /// # Errors
    /// A disk write fails.
    pub fn truncate_to(&mut self, disk: &mut Disk, offset: i64) -> Result<(), MetadataLogError> {
        if offset >= self.end_offset {
            return Ok(());
        }
        self.recent.clear();
        while self.segments.len() > 1 && self.segments.last().is_some_and(|segment| segment.base >= offset) {
            if let Some(removed) = self.segments.pop() {
                removed.remove(disk);
            }
        }
        let base = self.segments.pop().map_or(0, |segment| segment.base);
        self.segments.push(Segment::new(&self.dir, base));
        self.epochs.retain(|(_, start)| *start < base);
        self.end_offset = base;
        for batch in Batches::new(disk.read_all(self.path()).unwrap_or_default()) {
            let Ok(batch) = batch else { break };
            if batch.header.last_offset() >= offset {
                break;
            }
            self.index_batch(&batch);
        }
        let size = self.segments.last().map_or(0, |segment| segment.size_bytes);
        disk.truncate(self.path(), size)?;
        self.store_epochs(disk)
    }

    /// Writes `leader-epoch-checkpoint` so that the directory looks like Kafka's. The file is never read.
    fn store_epochs(&self, disk: &mut Disk) -> Result<(), MetadataLogError> {
        let mut text = format!("0\n{}\n", self.epochs.len());
        for (epoch, start) in &self.epochs {
            text.push_str(&format!("{epoch} {start}\n"));
        }
        Ok(disk.replace(&format!("{}/leader-epoch-checkpoint", self.dir), text.as_bytes())?)
    }
}
