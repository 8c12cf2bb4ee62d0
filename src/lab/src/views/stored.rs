//! Reads a replica's log from its broker's disk. It reads from the end, so a long log costs no more than a short one.

use crate::protocol::MAX_CELLS;
use ottla_records::{Batch, Batches};
use ottla_world::{HostId, World};

/// The maximum number of bytes read per segment.
const LOOKED_AT: u64 = 1 << 20;

/// The files of a log.
#[derive(Debug)]
pub(super) struct StoredLog<'a> {
    pub(super) host: HostId,
    /// Their directory.
    pub(super) dir: String,
    /// Base offsets and sizes of the segments, oldest first.
    pub(super) segments: &'a [(i64, u64)],
}

impl StoredLog<'_> {
    /// The log end offset, and the last record's leader epoch if the last segment is not empty.
    pub(super) fn end(&self, world: &World) -> (i64, Option<i32>) {
        let base_offset = self.segments.last().map_or(0, |(base, _)| *base);
        let last = self.tail_of(world, base_offset).0.pop();
        last.map_or((base_offset, None), |b| (b.header.next_offset(), Some(b.header.partition_leader_epoch)))
    }

    /// Returns the last batches, enough for `max` records if there are that many, and whether they are the whole log.
    /// This may span many segments, because a compacted log can have one record in each.
    pub(super) fn tail(&self, world: &World, max: usize) -> (Vec<Batch>, bool) {
        let (mut parts, mut records, mut whole_segments) = (Vec::new(), 0, 0);
        for (base_offset, _) in self.segments.iter().rev().take(MAX_CELLS) {
            let (batches, is_whole) = self.tail_of(world, *base_offset);
            let with_records = batches.iter().filter(|batch| !batch.header.is_control());
            records += with_records.map(|batch| batch.header.records_count.unsigned_abs() as usize).sum::<usize>();
            parts.push(batches);
            whole_segments += usize::from(is_whole);
            if records >= max || !is_whole {
                break;
            }
        }
        (parts.into_iter().rev().flatten().collect(), whole_segments == self.segments.len())
    }

    /// Returns a segment's last batches, starting at a position from the offset index, and whether they are the whole
    /// segment.
    fn tail_of(&self, world: &World, base_offset: i64) -> (Vec<Batch>, bool) {
        let (disk, path) = (world.disk(self.host), format!("{}/{base_offset:020}", self.dir));
        let (log, index) = (format!("{path}.log"), format!("{path}.index"));
        let size_bytes = disk.len(&log).unwrap_or(0);
        let entries = disk.len(&index).unwrap_or(0) / 8;
        let position = |entry: u64| {
            let bytes = disk.read(&index, entry * 8 + 4, 4)?;
            let position = i32::from_be_bytes(bytes[..].try_into().ok()?);
            u64::try_from(position).ok().filter(|p| *p < size_bytes)
        };
        // Use the second-to-last entry, so that a new index entry does not leave the strip empty.
        let from = entries.checked_sub(2).and_then(position).unwrap_or(0);
        let bytes = disk.read(&log, from, LOOKED_AT).unwrap_or_default();
        (Batches::new(bytes).map_while(Result::ok).collect(), from == 0)
    }
}
