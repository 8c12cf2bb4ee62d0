//! The offsets of a log that no longer have a record.

use crate::ReplicaStrip;
use std::ops::Range;

impl ReplicaStrip {
    /// The offsets that compaction has emptied before and between the latest records, in order. Each range is in one segment.
    pub fn gaps(&self) -> Vec<Range<i64>> {
        let mut gaps = Vec::new();
        let Some(first) = self.cells.first() else { return gaps };
        // A full strip may omit transaction markers before its first record.
        let is_whole = self.earlier_records == 0 && self.cells.len() < crate::MAX_CELLS;
        let mut next = if is_whole { self.log_start_offset } else { first.offset };
        let mut markers = self.markers.iter().map(|(offset, _)| *offset).peekable();
        for record in &self.cells {
            let earlier_markers = std::iter::from_fn(|| markers.next_if(|offset| *offset < record.offset));
            for offset in earlier_markers.chain([record.offset]) {
                for segment in self.segments.iter().filter(|segment| segment.base_offset < offset) {
                    if segment.base_offset > next {
                        gaps.push(next..segment.base_offset);
                        next = segment.base_offset;
                    }
                }
                if offset > next {
                    gaps.push(next..offset);
                }
                next = next.max(offset + 1);
            }
        }
        gaps
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::RecordCell;

    #[test]
    fn markers_and_omitted_records_are_no_gaps() {
        let cells = [3, 5, 8, 10].map(|offset| RecordCell { offset, ..RecordCell::default() }).into();
        let log =
            ReplicaStrip { cells, log_start_offset: 1, markers: vec![(4, true), (7, false)], ..Default::default() };
        assert_eq!(log.gaps(), [1..3, 6..7, 9..10]);
        let segments = vec![crate::SegmentBar { base_offset: 2, size_bytes: 0 }];
        assert_eq!(ReplicaStrip { segments, ..log.clone() }.gaps(), [1..2, 2..3, 6..7, 9..10]);
        assert_eq!(ReplicaStrip { earlier_records: 2, ..log }.gaps(), [6..7, 9..10]);
    }
}
