//! Reads batches from a log, starting at an offset (`LocalLog.read`).

use super::PartitionLog;
use crate::LogError;
use crate::segment::ReadRange;
use bytes::Bytes;
use ottla_world::Disk;

impl PartitionLog {
    /// Reads up to `max_bytes` of complete batches from one segment, starting with the batch that contains `offset`. All
    /// batches are below `upper_bound` (the log end offset, high watermark or last stable offset).
    ///
    /// With `min_one`, the first batch is returned even if it exceeds `max_bytes` (KIP-74). The first batch may start before
    /// `offset`; consumers skip the earlier records.
    ///
    /// # Errors
    /// Returns `OffsetOutOfRange` if `offset` is outside the log, or `BadBatch` if the segment is corrupt.
    pub fn read(
        &self,
        disk: &Disk,
        offset: i64,
        max_bytes: u64,
        upper_bound: i64,
        min_one: bool,
    ) -> Result<Bytes, LogError> {
        if offset < self.log_start_offset || offset > self.log_end_offset {
            return Err(self.out_of_range(offset));
        }
        let upper_bound = upper_bound.min(self.log_end_offset);
        if offset >= upper_bound {
            return Ok(Bytes::new());
        }
        let range = ReadRange { offset, max_bytes, upper_bound, min_one };
        let first_segment = self.closed.partition_point(|segment| segment.next_offset <= offset);
        for segment in self.all_segments().skip(first_segment) {
            let found = segment.read(disk, &self.dir, &range).map_err(|error| self.bad_batch(error))?;
            if let Some(bytes) = found {
                return Ok(bytes);
            }
        }
        Ok(Bytes::new())
    }

    fn out_of_range(&self, offset: i64) -> LogError {
        LogError::OffsetOutOfRange(format!(
            "Received request for offset {offset} for partition {}, but we only have log segments in the range {} to {}.",
            self.name(),
            self.log_start_offset,
            self.log_end_offset
        ))
    }
}
