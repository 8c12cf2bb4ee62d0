//! Generates a segment's index entries (`LogSegment.append`, `TimeIndex.maybeAppend`).
//!
//! Appends, compaction and recovery share this code, so they index batches by the same rules.

use super::{OFFSET_ENTRY_BYTES, TIME_ENTRY_BYTES, TimeEntry, relative_offset};
use crate::LogConfig;
use ottla_records::{BatchHeader, NO_TIMESTAMP};

/// The in-memory state of a segment's indexes.
#[derive(Debug, Clone)]
pub(crate) struct SegmentIndexes {
    base_offset: i64,
    /// The number of offset index entries.
    pub(crate) offset_entries: u64,
    /// The number of time index entries.
    pub(crate) time_entries: u64,
    /// Last entry of the time index.
    pub(crate) last_time: TimeEntry,
    /// Greatest timestamp of the segment, and the last offset of the first batch that has it.
    pub(crate) max_time: TimeEntry,
    bytes_since_entry: u64,
}

/// Bytes to append to the two indexes.
#[derive(Debug, Clone, Default)]
pub(crate) struct NewEntries {
    pub(crate) offset: Vec<u8>,
    pub(crate) time: Vec<u8>,
}

impl SegmentIndexes {
    /// Creates the index state of an empty segment.
    pub(crate) fn new(base_offset: i64) -> Self {
        let none = TimeEntry { timestamp: NO_TIMESTAMP, offset: base_offset };
        Self { base_offset, offset_entries: 0, time_entries: 0, last_time: none, max_time: none, bytes_since_entry: 0 }
    }

    pub(crate) fn base_offset(&self) -> i64 {
        self.base_offset
    }

    /// Whether either index has reached `segment.index.bytes`. The time index reserves one slot for its final entry.
    pub(crate) fn is_full(&self, config: &LogConfig) -> bool {
        let max_offset_entries = config.segment_index_bytes / OFFSET_ENTRY_BYTES;
        let max_time_entries = config.segment_index_bytes / TIME_ENTRY_BYTES;
        self.offset_entries >= max_offset_entries || self.time_entries >= max_time_entries.saturating_sub(1)
    }

    /// Updates the state for the batch at `position`, and adds any resulting index entries to `new`.
    pub(crate) fn track_batch(
        &mut self,
        header: &BatchHeader,
        position: u64,
        config: &LogConfig,
        new: &mut NewEntries,
    ) {
        if header.max_timestamp > self.max_time.timestamp {
            self.max_time = TimeEntry { timestamp: header.max_timestamp, offset: header.last_offset() };
        }
        if self.bytes_since_entry > config.index_interval_bytes && !self.is_full(config) {
            self.push_offset(header.last_offset(), position, new);
            self.push_time(new);
            self.bytes_since_entry = 0;
        }
        self.bytes_since_entry += header.size_in_bytes();
    }

    /// Counts the bytes of a batch that is already indexed on disk.
    pub(crate) fn skip_batch(&mut self, header: &BatchHeader) {
        self.bytes_since_entry += header.size_in_bytes();
    }

    fn push_offset(&mut self, offset: i64, position: u64, new: &mut NewEntries) {
        let (Some(offset), Ok(position)) = (relative_offset(self.base_offset, offset), i32::try_from(position)) else {
            return;
        };
        new.offset.extend_from_slice(&offset.to_be_bytes());
        new.offset.extend_from_slice(&position.to_be_bytes());
        self.offset_entries += 1;
    }

    /// Adds the largest timestamp so far to the time index, unless it is already there. Also called when a segment is closed.
    pub(crate) fn push_time(&mut self, new: &mut NewEntries) {
        if self.max_time.timestamp <= self.last_time.timestamp {
            return;
        }
        let Some(offset) = relative_offset(self.base_offset, self.max_time.offset) else { return };
        new.time.extend_from_slice(&self.max_time.timestamp.to_be_bytes());
        new.time.extend_from_slice(&offset.to_be_bytes());
        self.time_entries += 1;
        self.last_time = self.max_time;
    }
}
