//! Opens a segment without scanning it (`LogSegment.open`), after a clean shutdown or below the recovery point.
//!
//! If the segment's files are inconsistent, the caller falls back to a scan.

use super::{Headers, Segment};
use crate::index::{OFFSET_ENTRY_BYTES, is_valid_offset_index, is_valid_time_index};
use crate::names::{INDEX_SUFFIX, LOG_SUFFIX, TIME_INDEX_SUFFIX, segment_file};
use ottla_world::Disk;

impl Segment {
    /// Loads the segment, or returns `None` if its files are missing or inconsistent. `next_base_offset` is `None` for the last
    /// segment.
    pub(crate) fn load(
        disk: &Disk,
        dir: &str,
        base_offset: i64,
        next_base_offset: Option<i64>,
        wall_ms: i64,
    ) -> Option<Self> {
        let path = segment_file(dir, base_offset, LOG_SUFFIX);
        let mut segment = Self::empty(base_offset, wall_ms);
        segment.size_bytes = disk.len(&path)?;
        let offset_index = disk.read_all(&segment_file(dir, base_offset, INDEX_SUFFIX))?;
        let time_index = disk.read_all(&segment_file(dir, base_offset, TIME_INDEX_SUFFIX))?;
        if !is_valid_offset_index(&offset_index, segment.size_bytes) || !is_valid_time_index(&time_index) {
            return None;
        }
        segment.load_index_state(&offset_index, &time_index);
        segment.indexes.max_time = segment.indexes.last_time;
        if segment.size_bytes == 0 {
            segment.next_offset = next_base_offset.unwrap_or(base_offset);
            return (segment.indexes.offset_entries == 0).then_some(segment);
        }
        let (_, first) = Headers::new(disk, &path, 0, segment.size_bytes).next()?.ok()?;
        if first.base_offset < base_offset {
            return None;
        }
        segment.first_timestamp = Some(first.max_timestamp);
        segment.next_offset = match next_base_offset {
            Some(next) => next,
            None => segment.read_next_offset(disk, &path, &offset_index)?,
        };
        Some(segment)
    }

    /// Finds the last segment's end offset by scanning from its last index entry.
    fn read_next_offset(&mut self, disk: &Disk, path: &str, offset_index: &[u8]) -> Option<i64> {
        let last_entry = offset_index.last_chunk::<{ OFFSET_ENTRY_BYTES as usize }>();
        let position =
            last_entry.map_or(0, |entry| u32::from_be_bytes([entry[4], entry[5], entry[6], entry[7]]).into());
        let mut next_offset = None;
        for result in Headers::new(disk, path, position, self.size_bytes) {
            let (_, header) = result.ok()?;
            self.indexes.skip_batch(&header);
            next_offset = Some(header.next_offset());
        }
        next_offset
    }
}
