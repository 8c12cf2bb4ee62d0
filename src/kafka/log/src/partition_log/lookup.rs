//! Finding offsets by time (`UnifiedLog.fetchOffsetByTimestamp`, KIP-79), for ListOffsets.

use super::PartitionLog;
use crate::LogError;
use ottla_records::{BatchHeader, NO_TIMESTAMP};
use ottla_world::Disk;

/// The target of an offset lookup (`ListOffsetsRequest`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Lookup {
    /// The log start offset (-2). This is also the earliest local offset (-4), because there is no tiered storage.
    Earliest,
    /// The log end offset (-1). The broker limits it to the high watermark or last stable offset.
    Latest,
    /// The first record with the greatest timestamp (-3, KIP-734).
    MaxTimestamp,
    /// The first record with at least this timestamp, in milliseconds.
    At(i64),
}

/// The result of an offset lookup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimestampOffset {
    /// Timestamp of the record in milliseconds; -1 for the earliest and latest offsets.
    pub timestamp: i64,
    /// The offset that was found.
    pub offset: i64,
    /// The leader epoch of the offset, if known.
    pub leader_epoch: Option<i32>,
}

impl PartitionLog {
    /// Looks up an offset. Returns `None` if no record matches.
    ///
    /// # Errors
    /// Returns `BadBatch` if a segment is corrupt.
    pub fn offset_for_timestamp(&self, disk: &Disk, lookup: Lookup) -> Result<Option<TimestampOffset>, LogError> {
        match lookup {
            Lookup::Earliest => {
                let epoch = self.epochs.earliest().filter(|entry| entry.start_offset <= self.log_start_offset);
                Ok(Some(boundary_offset(self.log_start_offset, epoch.map(|entry| entry.epoch))))
            }
            Lookup::Latest => Ok(Some(boundary_offset(self.log_end_offset, self.latest_epoch()))),
            Lookup::MaxTimestamp => self.find_max_timestamp(disk),
            Lookup::At(timestamp) => self.find_timestamp(disk, timestamp),
        }
    }

    fn find_max_timestamp(&self, disk: &Disk) -> Result<Option<TimestampOffset>, LogError> {
        let non_empty = self.all_segments().filter(|segment| segment.size_bytes > 0);
        // If several segments have the maximum timestamp, use the first.
        let newest = non_empty.rev().max_by_key(|segment| segment.max_time().timestamp);
        let Some(segment) = newest else { return Ok(None) };
        let found = segment.find_max_timestamp(disk, &self.dir).map_err(|error| self.bad_batch(error))?;
        Ok(found.map(record_offset))
    }

    fn find_timestamp(&self, disk: &Disk, timestamp: i64) -> Result<Option<TimestampOffset>, LogError> {
        for segment in self.all_segments().filter(|segment| segment.max_time().timestamp >= timestamp) {
            let found = segment.find_timestamp(disk, &self.dir, timestamp, self.log_start_offset);
            if let Some(found) = found.map_err(|error| self.bad_batch(error))? {
                return Ok(Some(record_offset(found)));
            }
        }
        Ok(None)
    }
}

fn boundary_offset(offset: i64, leader_epoch: Option<i32>) -> TimestampOffset {
    TimestampOffset { timestamp: NO_TIMESTAMP, offset, leader_epoch }
}

fn record_offset((header, timestamp, offset): (BatchHeader, i64, i64)) -> TimestampOffset {
    let leader_epoch = Some(header.partition_leader_epoch).filter(|epoch| *epoch >= 0);
    TimestampOffset { timestamp, offset, leader_epoch }
}
