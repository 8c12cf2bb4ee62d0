//! Loads and recovers the metadata log at startup, discarding torn writes and corrupt data.

use super::{EpochAndOffset, LogSettings, MetadataLog, MetadataLogError, Segment, snapshots};
use ottla_collections::StableSort;
use ottla_records::Batches;
use ottla_world::Disk;

impl MetadataLog {
    /// Opens or creates the log in `dir`, such as `node-11/__cluster_metadata-0`. Truncates a torn tail and deletes corrupt
    /// snapshots. A log that ends before the latest snapshot is reset to start at that snapshot.
    ///
    /// # Errors
    /// A disk write fails, or the log starts after offset 0 and has no usable snapshot.
    pub fn open(disk: &mut Disk, dir: &str, settings: LogSettings) -> Result<MetadataLog, MetadataLogError> {
        let snapshots = snapshots::find(disk, dir);
        let start = EpochAndOffset::default();
        let mut log = MetadataLog {
            dir: dir.into(),
            settings,
            segments: Vec::new(),
            epochs: Vec::new(),
            snapshots,
            start,
            end_offset: 0,
            recent: Default::default(),
        };
        let base_offsets = log.base_offsets(disk);
        let first = base_offsets.first().copied();
        for base in &base_offsets {
            if Some(*base) == first || *base == log.end_offset {
                log.recover_segment(disk, *base)?;
            } else {
                Segment::new(dir, *base).remove(disk);
            }
        }
        log.recover_start_offset(disk, first)?;
        log.store_epochs(disk)?;
        Ok(log)
    }

    /// Deletes the log directory, so that an observer that cannot recover fetches everything again.
    pub fn wipe(disk: &mut Disk, dir: &str) {
        disk.remove_all(&format!("{dir}/"));
    }

    fn base_offsets(&self, disk: &Disk) -> Vec<i64> {
        let prefix = format!("{}/", self.dir);
        let base = |path: &str| path.strip_prefix(&prefix)?.strip_suffix(".log")?.parse().ok();
        let mut base_offsets: Vec<i64> = disk.list(&prefix).filter_map(base).filter(|base| *base >= 0).collect();
        base_offsets.stable_sort();
        base_offsets
    }

    /// Scans a segment and truncates it at the first invalid batch.
    fn recover_segment(&mut self, disk: &mut Disk, base: i64) -> Result<(), MetadataLogError> {
        self.segments.push(Segment::new(&self.dir, base));
        self.end_offset = base;
        let path = self.path().clone();
        for batch in Batches::new(disk.read_all(&path).unwrap_or_default()) {
            let Ok(batch) = batch else { break };
            if batch.verify_crc().is_err() || batch.header.base_offset != self.end_offset {
                break;
            }
            self.index_batch(&batch);
        }
        let size = self.segments.last().map_or(0, |segment| segment.size_bytes);
        if disk.len(&path) != Some(size) {
            disk.truncate(&path, size)?;
        }
        Ok(())
    }

    /// Determines the log start offset. `first` is the base offset of the first segment, if any.
    fn recover_start_offset(&mut self, disk: &mut Disk, first: Option<i64>) -> Result<(), MetadataLogError> {
        if first.is_none() {
            self.roll_segment(disk, 0)?;
            let id = "version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAQ";
            disk.replace(&format!("{}/partition.metadata", self.dir), id.as_bytes())?;
        }
        // A power loss can also undo a truncation, leaving a tail with an older epoch than the snapshot
        // (`KafkaMetadataLog.truncateToLatestSnapshot`).
        if let Some(latest) = self.latest_snapshot().filter(|latest| latest.id > self.end()) {
            return self.restart_at_snapshot(disk, latest.id);
        }
        let Some(base) = first.filter(|base| *base > 0) else { return Ok(()) };
        // A snapshot that ends before the first segment leaves a gap, so it is unusable.
        for old in self.snapshots.iter().filter(|snapshot| snapshot.id.offset < base) {
            disk.remove(&snapshots::path(&self.dir, old.id));
        }
        self.snapshots.retain(|snapshot| snapshot.id.offset >= base);
        match self.snapshots.first() {
            Some(earliest) => {
                self.start = earliest.id;
                Ok(())
            }
            None => Err(MetadataLogError::NoSnapshot(base)),
        }
    }
}
