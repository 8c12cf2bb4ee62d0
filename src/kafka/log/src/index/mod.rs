//! The two sparse indexes of a segment (`OffsetIndex`, `TimeIndex`). They let a read start near an offset or timestamp without
//! scanning the whole segment.
//!
//! Entries are stored on disk, in increasing order of offset and timestamp. Only a summary is held in memory, such as the entry
//! counts and the last time entry. A corrupt index never causes a read outside the segment.

mod lookup;
mod writer;

pub(crate) use lookup::{is_valid_offset_index, is_valid_time_index};
pub(crate) use writer::{NewEntries, SegmentIndexes};

/// The size of an offset index entry: an i32 relative offset and an i32 position.
pub(crate) const OFFSET_ENTRY_BYTES: u64 = 8;
/// The size of a time index entry: an i64 timestamp and an i32 relative offset.
pub(crate) const TIME_ENTRY_BYTES: u64 = 12;

/// A time index entry: the largest timestamp, in milliseconds, up to an offset.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct TimeEntry {
    pub(crate) timestamp: i64,
    pub(crate) offset: i64,
}

/// Converts `offset` to an index's 32-bit relative offset. Returns `None` if it is out of range.
pub(crate) fn relative_offset(base_offset: i64, offset: i64) -> Option<i32> {
    offset.checked_sub(base_offset).and_then(|delta| i32::try_from(delta).ok()).filter(|delta| *delta >= 0)
}
