//! A segment of the metadata log, with a sparse in-memory offset index.

use bytes::Bytes;
use ottla_records::{Batch, Batches};
use ottla_world::{Disk, DiskError};
use std::sync::Arc;

/// The minimum number of log bytes between two index entries.
const INDEX_INTERVAL_BYTES: u64 = 4096;

/// A log segment.
#[derive(Clone, Debug)]
pub(super) struct Segment {
    /// The path of the `.log` file.
    pub(super) path: Arc<str>,
    /// The base offset, which is also the file name.
    pub(super) base: i64,
    pub(super) size_bytes: u64,
    /// The sparse offset index. Each entry is a batch's base offset and byte position.
    index: Arc<Vec<(i64, u64)>>,
}

impl Segment {
    /// Creates an empty segment in `dir`, without touching the disk.
    pub(super) fn new(dir: &str, base: i64) -> Segment {
        Segment { path: format!("{dir}/{base:020}.log").into(), base, size_bytes: 0, index: Arc::default() }
    }

    /// Creates the segment's files. The index files stay empty, because the index is held in memory.
    pub(super) fn create(&self, disk: &mut Disk) -> Result<(), DiskError> {
        disk.append(&self.path, &[])?;
        self.index_paths().iter().try_for_each(|path| disk.replace(path, &[]))
    }

    /// Deletes the segment's files.
    pub(super) fn remove(&self, disk: &mut Disk) {
        disk.remove(&self.path);
        for path in self.index_paths() {
            disk.remove(&path);
        }
    }

    fn index_paths(&self) -> [String; 2] {
        let name = self.path.strip_suffix("log").unwrap_or(&self.path);
        ["index", "timeindex"].map(|suffix| format!("{name}{suffix}"))
    }

    /// Updates the size and index for an appended batch.
    pub(super) fn index_batch(&mut self, batch: &Batch) {
        let next_index_position = self.index.last().map_or(0, |(_, position)| position + INDEX_INTERVAL_BYTES);
        if self.index.is_empty() || self.size_bytes >= next_index_position {
            Arc::make_mut(&mut self.index).push((batch.header.base_offset, self.size_bytes));
        }
        self.size_bytes += batch.bytes.len() as u64;
    }

    /// Reads whole batches, starting with the one that contains `offset`. `max_bytes` is a soft limit: at least one batch is
    /// returned unless `offset` is past the end, and the limit is dropped if that batch does not fit in the read window.
    pub(super) fn read(&self, disk: &Disk, offset: i64, max_bytes: u64) -> Bytes {
        let slot = self.index.partition_point(|(base, _)| *base <= offset).saturating_sub(1);
        let position = self.index.get(slot).map_or(0, |(_, position)| *position);
        let window = disk.read(&self.path, position, max_bytes.saturating_add(2 * INDEX_INTERVAL_BYTES));
        let bytes = window.unwrap_or_default();
        let (mut start, mut end) = (None, 0);
        let mut batches = Batches::new(bytes.clone());
        while let Some(Ok(batch)) = batches.next() {
            let from = end;
            end = batches.position();
            if batch.header.last_offset() < offset {
                continue;
            }
            let first = *start.get_or_insert(from);
            if end - first > max_bytes && first != from {
                end = from;
                break;
            }
        }
        match start {
            Some(start) => bytes.slice(start as usize..end as usize),
            // The batch is larger than the read window, so retry without a limit.
            None if max_bytes < u64::MAX / 2 => self.read(disk, offset, u64::MAX / 2),
            None => Bytes::new(),
        }
    }
}
