//! Decides whether a log needs cleaning, and selects the range to clean (`LogCleanerManager.cleanableOffsets`, `LogToClean`).
//!
//! The cleaner task uses this to pick the log with the highest dirty ratio. The check reads no batches.

use crate::PartitionLog;
use crate::segment::Segment;
use std::cmp::Ordering;

/// The offset range and sizes of a log that is due for compaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Cleanable {
    /// The first offset that has not been cleaned.
    pub first_dirty_offset: i64,
    /// Base offset of the first segment that must not be cleaned yet.
    pub first_uncleanable_offset: i64,
    /// The total size of the segments that start before the first dirty offset.
    pub clean_bytes: u64,
    /// The total size of the dirty segments that can be cleaned.
    pub cleanable_bytes: u64,
}

impl Cleanable {
    /// Compares two logs by dirty ratio (`LogToClean.compareTo`).
    #[must_use]
    pub fn compare(&self, other: &Cleanable) -> Ordering {
        let cross_multiply =
            |left: &Cleanable, right: &Cleanable| u128::from(left.cleanable_bytes) * u128::from(right.total_bytes());
        cross_multiply(self, other).cmp(&cross_multiply(other, self))
    }

    fn total_bytes(&self) -> u64 {
        self.clean_bytes + self.cleanable_bytes
    }

    /// Whether the dirty ratio exceeds `min.cleanable.dirty.ratio`, given in millionths.
    fn exceeds(&self, millionths: u32) -> bool {
        u128::from(self.cleanable_bytes) * 1_000_000 > u128::from(millionths) * u128::from(self.total_bytes())
    }
}

impl PartitionLog {
    /// Returns the range to compact, or `None` if compaction is not due. It is due if `cleanup.policy` includes `compact`,
    /// there are cleanable bytes, and either the dirty ratio exceeds `min.cleanable.dirty.ratio` or a dirty segment is older
    /// than `max.compaction.lag.ms`. `wall_ms` is the wall clock in milliseconds.
    #[must_use]
    pub fn cleanable(&self, wall_ms: i64) -> Option<Cleanable> {
        if !self.config.cleanup_policy.compact || self.closed.is_empty() {
            return None;
        }
        let first_dirty_offset = match self.cleaned_to {
            Some(offset) if (self.log_start_offset..=self.log_end_offset).contains(&offset) => offset,
            _ => self.log_start_offset,
        };
        let uncleanable = self.first_uncleanable(first_dirty_offset, wall_ms).max(first_dirty_offset);
        // Only whole segments are cleaned, so round down to a segment boundary.
        let end = self.floor_segment_index(uncleanable);
        let first_uncleanable_offset = self.closed.get(end).unwrap_or(&self.active).base_offset;
        let clean = self.closed.partition_point(|segment| segment.base_offset < first_dirty_offset);
        let dirty = self.floor_segment_index(first_dirty_offset.min(first_uncleanable_offset)).min(end);
        let bytes = |segments: &[Segment]| segments.iter().map(|segment| segment.size_bytes).sum();
        let candidate = Cleanable {
            first_dirty_offset,
            first_uncleanable_offset,
            clean_bytes: bytes(&self.closed[..clean]),
            cleanable_bytes: bytes(&self.closed[dirty..end]),
        };
        let overdue = || candidate.cleanable_bytes > 0 && self.exceeds_max_lag(first_dirty_offset, wall_ms);
        (candidate.exceeds(self.config.min_cleanable_dirty_ratio_millionths) || overdue()).then_some(candidate)
    }

    /// The first uncleanable offset. Cleaning stops at the active segment, the last stable offset, or the first segment with
    /// records newer than `min.compaction.lag.ms`.
    fn first_uncleanable(&self, first_dirty_offset: i64, wall_ms: i64) -> i64 {
        let bound = self.last_stable_offset().min(self.active.base_offset);
        let lag_ms = self.config.min_compaction_lag_ms.max(0);
        if lag_ms == 0 {
            return bound;
        }
        let from = self.floor_segment_index(first_dirty_offset);
        let is_within_min_lag = |segment: &&Segment| segment.largest_timestamp() > wall_ms.saturating_sub(lag_ms);
        self.closed[from..].iter().find(is_within_min_lag).map_or(bound, |segment| bound.min(segment.base_offset))
    }

    /// Whether a dirty segment's first batch is older than `max.compaction.lag.ms` (`maxCompactionDelay`, KIP-354).
    fn exceeds_max_lag(&self, first_dirty_offset: i64, wall_ms: i64) -> bool {
        let cutoff_ms = wall_ms.saturating_sub(self.config.max_compaction_lag_ms.max(0));
        let dirty = &self.closed[self.floor_segment_index(first_dirty_offset)..];
        dirty
            .iter()
            .filter_map(Segment::first_timestamp)
            .filter(|timestamp| *timestamp > 0)
            .any(|timestamp| timestamp < cutoff_ms)
    }

    /// The index of the closed segment that contains `offset`, or `closed.len()` for the active segment.
    fn floor_segment_index(&self, offset: i64) -> usize {
        let next_index = self.closed.partition_point(|segment| segment.base_offset <= offset);
        if offset >= self.active.base_offset { next_index } else { next_index.saturating_sub(1) }
    }
}
