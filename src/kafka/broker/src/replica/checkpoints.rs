//! The offset checkpoint files in the log directory (`OffsetCheckpointFile`).
//!
//! A file is rewritten only when its contents change. Checkpointing waits until the logs are loaded, because it would otherwise
//! erase their offsets.

use super::{Partition, ReplicaManager};
use ottla_log::{CleanerOffsets, HighWatermarks, LogError, LogStartOffsets, PartitionOffsets, RecoveryPoints};
use ottla_world::{Context, Disk};
use std::sync::Arc;

/// The contents of the checkpoint files.
#[derive(Clone, Debug)]
pub(crate) struct Checkpoints {
    pub(super) high_watermarks: Arc<PartitionOffsets>,
    pub(super) log_starts: Arc<PartitionOffsets>,
    pub(super) recovery_points: Arc<PartitionOffsets>,
    pub(super) cleaned: Arc<PartitionOffsets>,
}

impl Checkpoints {
    /// Reads the checkpoint files. A corrupt file is treated as empty, and a missing one is created empty, as in Kafka.
    pub(super) fn load(disk: &mut Disk, log_dir: &str) -> Checkpoints {
        for file in [HighWatermarks::FILE, LogStartOffsets::FILE, RecoveryPoints::FILE, CleanerOffsets::FILE] {
            let path = format!("{log_dir}/{file}");
            if !disk.exists(&path) {
                // A disk error surfaces on the next write.
                drop(disk.replace(&path, &[]));
            }
        }
        Checkpoints {
            high_watermarks: HighWatermarks::load(disk, log_dir).unwrap_or_default().into(),
            log_starts: LogStartOffsets::load(disk, log_dir).unwrap_or_default().into(),
            recovery_points: RecoveryPoints::load(disk, log_dir).unwrap_or_default().into(),
            cleaned: CleanerOffsets::load(disk, log_dir).unwrap_or_default().into(),
        }
    }

    /// Removes the offsets of a deleted log, which a recovery would otherwise apply to a new log of the same name
    /// (`LogManager.asyncDelete`).
    pub(super) fn remove(&mut self, disk: &mut Disk, log_dir: &str, key: &(String, i32)) -> Result<(), LogError> {
        let mut remove_from =
            |offsets: &mut Arc<PartitionOffsets>,
             store: fn(&mut Disk, &str, &PartitionOffsets) -> Result<(), LogError>| {
                if Arc::make_mut(offsets).remove(key).is_some() { store(disk, log_dir, offsets) } else { Ok(()) }
            };
        remove_from(&mut self.log_starts, LogStartOffsets::store)?;
        remove_from(&mut self.recovery_points, RecoveryPoints::store)?;
        remove_from(&mut self.high_watermarks, HighWatermarks::store)?;
        remove_from(&mut self.cleaned, CleanerOffsets::store)
    }
}

impl ReplicaManager {
    /// Writes the high watermarks (`replica.high.watermark.checkpoint.interval.ms`).
    pub(crate) fn checkpoint_high_watermarks(&mut self, cx: &mut Context<'_>) {
        let current = self.offsets(|p| Some(p.log.high_watermark()));
        if self.has_changed(&self.checkpoints.high_watermarks, &current) {
            let stored = HighWatermarks::store(cx.disk(), &self.log_dir, &current);
            self.checkpoints.high_watermarks = current.into();
            self.note_checkpoint(cx, HighWatermarks::FILE, stored);
        }
    }

    /// Writes recovery points and log start offsets (`log.flush.offset.checkpoint.interval.ms`). A log start offset that equals
    /// the first segment's base offset is omitted.
    pub(crate) fn checkpoint_logs(&mut self, cx: &mut Context<'_>) {
        let current = self.offsets(|p| Some(p.log.recovery_point()));
        if self.has_changed(&self.checkpoints.recovery_points, &current) {
            let stored = RecoveryPoints::store(cx.disk(), &self.log_dir, &current);
            self.checkpoints.recovery_points = current.into();
            self.note_checkpoint(cx, RecoveryPoints::FILE, stored);
        }
        let current =
            self.offsets(|p| Some(p.log.log_start_offset()).filter(|start| *start > p.log.first_base_offset()));
        if self.has_changed(&self.checkpoints.log_starts, &current) {
            let stored = LogStartOffsets::store(cx.disk(), &self.log_dir, &current);
            self.checkpoints.log_starts = current.into();
            self.note_checkpoint(cx, LogStartOffsets::FILE, stored);
        }
    }

    /// Writes the cleaner's offsets.
    pub(crate) fn checkpoint_cleaned(&mut self, cx: &mut Context<'_>) {
        let current = self.offsets(|p| p.log.cleaned_to());
        if self.has_changed(&self.checkpoints.cleaned, &current) {
            let stored = CleanerOffsets::store(cx.disk(), &self.log_dir, &current);
            self.checkpoints.cleaned = current.into();
            self.note_checkpoint(cx, CleanerOffsets::FILE, stored);
        }
    }

    fn offsets(&self, offset_of: impl Fn(&Partition) -> Option<i64>) -> PartitionOffsets {
        let replicas = self.partitions.values();
        replicas.filter_map(|p| Some(((p.topic.clone(), p.index), offset_of(p)?))).collect()
    }

    fn has_changed(&self, known: &PartitionOffsets, current: &PartitionOffsets) -> bool {
        self.started && known != current
    }

    fn note_checkpoint(&mut self, cx: &mut Context<'_>, file: &str, stored: Result<(), LogError>) {
        if let Err(error) = stored {
            self.note_error(cx, file, &error);
        }
    }
}
