//! One segment of a log (`LogSegment`): a file of batches with its two indexes.
//!
//! Offsets increase and fit in 32 bits relative to the base offset. If the write to the `.log` file fails, the segment is
//! unchanged. If an index write fails, the append still succeeds without those index entries.

mod load;
mod read;
mod scan;

pub(crate) use read::ReadRange;
pub(crate) use scan::{Headers, ScanMode, end_transaction_marker};

use crate::LogConfig;
use crate::index::{NewEntries, OFFSET_ENTRY_BYTES, SegmentIndexes, TIME_ENTRY_BYTES, TimeEntry, relative_offset};
use crate::names::{INDEX_SUFFIX, LOG_SUFFIX, TIME_INDEX_SUFFIX, segment_file};
use ottla_records::BatchHeader;
use ottla_world::{Disk, DiskError};

/// A read-only summary of a segment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SegmentView {
    /// The base offset, which the segment's files are named after.
    pub base_offset: i64,
    /// The offset after the segment's last batch.
    pub next_offset: i64,
    /// The size of the `.log` file in bytes.
    pub size_bytes: u64,
    /// The number of offset index entries.
    pub index_entries: u64,
    /// The number of time index entries.
    pub time_index_entries: u64,
    /// The maximum timestamp in milliseconds, or -1 if there is none.
    pub max_timestamp: i64,
    /// Whether this is the active segment.
    pub is_active: bool,
}

/// The in-memory state of a segment. Its batches and index entries are stored on disk.
#[derive(Debug, Clone)]
pub(crate) struct Segment {
    pub(crate) base_offset: i64,
    pub(crate) next_offset: i64,
    pub(crate) size_bytes: u64,
    /// The first batch's maximum timestamp, used for time-based rolling.
    first_timestamp: Option<i64>,
    /// The wall clock time when the segment was created or loaded, used for records without timestamps.
    created_ms: i64,
    /// The location of the last batch, if known. It saves an index lookup for followers and consumers at the end of the log.
    last_batch: Option<LastBatch>,
    pub(crate) indexes: SegmentIndexes,
}

/// The last batch of a segment.
#[derive(Debug, Clone, Copy)]
struct LastBatch {
    /// The end offset of the previous batch. Lookups at or after this offset start at `position`.
    from_offset: i64,
    position: u64,
}

/// The properties of an append that decide whether to roll (`RollParams`).
#[derive(Debug, Clone, Copy)]
pub(crate) struct RollParams {
    pub(crate) size_bytes: u64,
    pub(crate) max_timestamp: i64,
    pub(crate) last_offset: i64,
    pub(crate) wall_ms: i64,
}

impl Segment {
    /// Durably creates the files of an empty segment.
    pub(crate) fn create(disk: &mut Disk, dir: &str, base_offset: i64, wall_ms: i64) -> Result<Self, DiskError> {
        for suffix in [LOG_SUFFIX, INDEX_SUFFIX, TIME_INDEX_SUFFIX] {
            disk.replace(&segment_file(dir, base_offset, suffix), &[])?;
        }
        Ok(Self::empty(base_offset, wall_ms))
    }

    /// Sets the size that the index files appear to have. Kafka preallocates those of the active segment, and trims them when
    /// the segment is closed (`AbstractIndex.resize`).
    pub(crate) fn resize_indexes(&self, disk: &mut Disk, dir: &str, bytes: u64) {
        for (suffix, entry_bytes) in [(INDEX_SUFFIX, OFFSET_ENTRY_BYTES), (TIME_INDEX_SUFFIX, TIME_ENTRY_BYTES)] {
            disk.set_apparent_len(&self.file(dir, suffix), bytes - bytes % entry_bytes);
        }
    }

    /// Creates the in-memory state of an empty segment.
    pub(crate) fn empty(base_offset: i64, created_ms: i64) -> Self {
        Self {
            base_offset,
            next_offset: base_offset,
            size_bytes: 0,
            first_timestamp: None,
            created_ms,
            last_batch: None,
            indexes: SegmentIndexes::new(base_offset),
        }
    }

    /// Whether a new segment must be rolled before this append (`LogSegment.shouldRoll`).
    pub(crate) fn should_roll(&self, append: &RollParams, config: &LogConfig) -> bool {
        let too_large = self.size_bytes.saturating_add(append.size_bytes) > config.segment_bytes;
        let too_old = self.size_bytes > 0
            && self.time_waited_for_roll(append) > config.max_segment_ms() - config.segment_jitter(self.base_offset);
        let out_of_range = relative_offset(self.base_offset, append.last_offset).is_none();
        too_large || too_old || self.indexes.is_full(config) || out_of_range
    }

    /// The segment's age by record timestamps, or by the wall clock if there are none (`timeWaitedForRoll`).
    fn time_waited_for_roll(&self, append: &RollParams) -> i64 {
        match self.first_timestamp {
            Some(first) if first >= 0 => append.max_timestamp.saturating_sub(first),
            _ => append.wall_ms.saturating_sub(self.created_ms),
        }
    }

    /// Appends the batches in `bytes` and any resulting index entries. `headers` holds the batch headers in order.
    ///
    /// Index entries that fail to write are skipped, which only makes the index sparser.
    pub(crate) fn append(
        &mut self,
        disk: &mut Disk,
        dir: &str,
        bytes: &[u8],
        headers: &[BatchHeader],
        config: &LogConfig,
    ) -> Result<(), DiskError> {
        disk.append(&self.file(dir, LOG_SUFFIX), bytes)?;
        let mut indexes = self.indexes.clone();
        let mut new = NewEntries::default();
        for header in headers {
            indexes.track_batch(header, self.size_bytes, config, &mut new);
            self.advance_end(header);
        }
        self.write_entries(disk, dir, indexes, &new);
        Ok(())
    }

    /// Updates the state for the next batch, and adds any resulting index entries to `entries`.
    pub(crate) fn track_batch(&mut self, header: &BatchHeader, config: &LogConfig, entries: &mut NewEntries) {
        self.indexes.track_batch(header, self.size_bytes, config, entries);
        self.advance_end(header);
    }

    fn advance_end(&mut self, header: &BatchHeader) {
        self.first_timestamp.get_or_insert(header.max_timestamp);
        self.last_batch = Some(LastBatch { from_offset: self.next_offset, position: self.size_bytes });
        self.size_bytes += header.size_in_bytes();
        self.next_offset = header.next_offset();
    }

    /// Writes the final time index entry (`onBecomeInactiveSegment`, `close`).
    pub(crate) fn complete_time_index(&mut self, disk: &mut Disk, dir: &str) {
        let mut indexes = self.indexes.clone();
        let mut new = NewEntries::default();
        indexes.push_time(&mut new);
        self.write_entries(disk, dir, indexes, &new);
    }

    fn write_entries(&mut self, disk: &mut Disk, dir: &str, mut indexes: SegmentIndexes, new: &NewEntries) {
        if !new.offset.is_empty() && disk.append(&self.file(dir, INDEX_SUFFIX), &new.offset).is_err() {
            indexes.offset_entries = self.indexes.offset_entries;
        }
        if !new.time.is_empty() && disk.append(&self.file(dir, TIME_INDEX_SUFFIX), &new.time).is_err() {
            indexes.time_entries = self.indexes.time_entries;
            indexes.last_time = self.indexes.last_time;
        }
        self.indexes = indexes;
    }

    /// Removes the segment's files.
    pub(crate) fn remove_files(disk: &mut Disk, dir: &str, base_offset: i64) {
        disk.remove_all(&format!("{dir}/{base_offset:020}."));
    }

    /// Paths of the segment's `.log`, `.index` and `.timeindex` files.
    pub(crate) fn paths(&self, dir: &str) -> [String; 3] {
        [LOG_SUFFIX, INDEX_SUFFIX, TIME_INDEX_SUFFIX].map(|suffix| self.file(dir, suffix))
    }

    pub(crate) fn file(&self, dir: &str, suffix: &str) -> String {
        segment_file(dir, self.base_offset, suffix)
    }

    /// The wall clock time, in milliseconds, when the segment was created or loaded.
    pub(crate) fn created_ms(&self) -> i64 {
        self.created_ms
    }

    /// The first batch's maximum timestamp in milliseconds, or `None` if the segment is empty (`getFirstBatchTimestamp`).
    pub(crate) fn first_timestamp(&self) -> Option<i64> {
        self.first_timestamp
    }

    /// The largest record timestamp in milliseconds or, if there is none, the time when the segment was created or loaded
    /// (`largestTimestamp`).
    pub(crate) fn largest_timestamp(&self) -> i64 {
        match self.max_time().timestamp {
            ottla_records::NO_TIMESTAMP => self.created_ms,
            timestamp => timestamp,
        }
    }

    /// The segment's maximum timestamp, and the last offset of the first batch with that timestamp.
    pub(crate) fn max_time(&self) -> TimeEntry {
        self.indexes.max_time
    }

    pub(crate) fn view(&self, is_active: bool) -> SegmentView {
        SegmentView {
            base_offset: self.base_offset,
            next_offset: self.next_offset,
            size_bytes: self.size_bytes,
            index_entries: self.indexes.offset_entries,
            time_index_entries: self.indexes.time_entries,
            max_timestamp: self.indexes.max_time.timestamp,
            is_active,
        }
    }
}
