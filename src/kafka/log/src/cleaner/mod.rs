//! Log compaction (`Cleaner`), which retains only the latest record for each key. The broker's cleaner task runs it.
//!
//! Offsets never change, so compaction leaves gaps. Records at or after the first uncleanable offset are not touched. Each
//! group of segments is replaced atomically.

mod filter;
mod map;
mod replace;
mod select;
mod transactions;

pub use select::Cleanable;

use crate::segment::Segment;
use crate::{LogError, PartitionLog};
use map::OffsetMap;
use ottla_world::Disk;
use std::ops::Range;
use transactions::CleanedTransactions;

/// Statistics of one cleaning round (`CleanerStats`).
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Cleaned {
    /// The new first dirty offset, where the next round starts.
    pub end_offset: i64,
    /// The number of keys in the offset map.
    pub keys: u64,
    /// The number of records read while copying.
    pub records_before: u64,
    /// The number of records retained.
    pub records_after: u64,
    /// The total size of the segments that were cleaned.
    pub bytes_before: u64,
    /// The total size of the replacement segments.
    pub bytes_after: u64,
    /// The number of segments that were cleaned.
    pub segments_before: u64,
    /// The number of replacement segments.
    pub segments_after: u64,
}

impl PartitionLog {
    /// Compacts the range returned by [`Self::cleanable`]. `max_keys` is the capacity of the offset map
    /// (`log.cleaner.dedupe.buffer.size`); if there are more keys, only part of the range is cleaned. `wall_ms` is the wall
    /// clock.
    ///
    /// # Errors
    /// Returns [`LogError::Disk`] if a write fails, or `BadBatch` if the log is corrupt. The log may then be partly cleaned.
    pub fn clean(
        &mut self,
        disk: &mut Disk,
        cleanable: &Cleanable,
        wall_ms: i64,
        max_keys: u64,
    ) -> Result<Cleaned, LogError> {
        let (first_dirty, bound) = (cleanable.first_dirty_offset, cleanable.first_uncleanable_offset);
        let map = OffsetMap::build(self, disk, first_dirty, bound, max_keys).map_err(|error| self.bad_batch(error))?;
        let end_offset = map.latest_offset() + 1;
        let mut cleaned = Cleaned { end_offset, keys: map.len(), ..Cleaned::default() };
        let mut transactions = CleanedTransactions::default();
        let count = self.closed.partition_point(|segment| segment.base_offset < end_offset);
        // Groups are cleaned in order, because transactions are tracked from the start of the log. Replacing a group shifts the
        // indexes of later groups.
        let mut replaced = 0;
        for group in group_segments_by_size(&self.closed[..count], self) {
            let group = group.start - replaced..group.end - replaced;
            replaced += group.len() - 1;
            let context = filter::Filter {
                map: &map,
                wall_ms,
                delete_retention_ms: self.config.delete_retention_ms,
                upper_bound: bound,
            };
            self.clean_group(disk, group, &context, &mut transactions, &mut cleaned)?;
        }
        self.cleaned_to = Some(end_offset);
        Ok(cleaned)
    }

    /// The first dirty offset, or `None` if the log was never cleaned (`cleaner-offset-checkpoint`).
    #[must_use]
    pub fn cleaned_to(&self) -> Option<i64> {
        self.cleaned_to
    }

    /// Restores the first dirty offset from the checkpoint. An offset beyond the log end is treated as `None`.
    pub fn restore_cleaned_to(&mut self, offset: Option<i64>) {
        self.cleaned_to = offset.filter(|offset| *offset <= self.log_end_offset);
    }
}

/// Groups adjacent segments that together fit in one segment (`groupSegmentsBySize`).
fn group_segments_by_size(segments: &[Segment], log: &PartitionLog) -> Vec<Range<usize>> {
    let config = log.config();
    let mut groups: Vec<Range<usize>> = Vec::new();
    let (mut size, mut offset_entries, mut time_entries) = (0, 0, 0);
    for (index, segment) in segments.iter().enumerate() {
        size += segment.size_bytes;
        offset_entries += segment.indexes.offset_entries;
        time_entries += segment.indexes.time_entries;
        let fits = size <= config.segment_bytes
            && offset_entries * crate::index::OFFSET_ENTRY_BYTES <= config.segment_index_bytes
            && time_entries * crate::index::TIME_ENTRY_BYTES <= config.segment_index_bytes;
        match groups.last_mut() {
            Some(group) if fits && in_range(segments[group.start].base_offset, segment) => group.end = index + 1,
            _ => {
                groups.push(index..index + 1);
                size = segment.size_bytes;
                offset_entries = segment.indexes.offset_entries;
                time_entries = segment.indexes.time_entries;
            }
        }
    }
    groups
}

/// Whether the segment's offsets fit in 32 bits relative to `base_offset`.
fn in_range(base_offset: i64, segment: &Segment) -> bool {
    segment.size_bytes == 0 || crate::index::relative_offset(base_offset, segment.next_offset).is_some()
}
