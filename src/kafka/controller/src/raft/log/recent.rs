//! A cache of the metadata log's latest batches, which serves nearly all reads. It always holds a contiguous suffix of the log.

use bytes::{Bytes, BytesMut};
use ottla_records::Batch;
use std::collections::VecDeque;

/// The maximum number of cached batches.
const MAX_RECENT_BATCHES: usize = 16;
/// Batches larger than this are not cached.
const MAX_RECENT_BYTES: usize = 4096;

/// The newest batches.
#[derive(Clone, Debug, Default)]
pub(super) struct RecentBatches(VecDeque<CachedBatch>);

/// A cached batch.
#[derive(Clone, Debug)]
struct CachedBatch {
    last_offset: i64,
    base_offset: i64,
    bytes: Bytes,
}

impl RecentBatches {
    /// Clears the cache after the log is truncated or reset.
    pub(super) fn clear(&mut self) {
        self.0.clear();
    }

    /// Caches an appended batch. An oversized batch clears the cache instead, to avoid a gap.
    pub(super) fn insert(&mut self, batch: Batch) {
        if batch.bytes.len() > MAX_RECENT_BYTES {
            return self.0.clear();
        }
        if self.0.len() == MAX_RECENT_BATCHES {
            self.0.pop_front();
        }
        let (base_offset, last_offset) = (batch.header.base_offset, batch.header.last_offset());
        self.0.push_back(CachedBatch { last_offset, base_offset, bytes: batch.bytes });
    }

    /// Reads from the batch that contains `offset`. Returns `None` on a cache miss.
    pub(super) fn read(&self, offset: i64, max_bytes: u64) -> Option<Bytes> {
        let oldest = self.0.front()?;
        if offset < oldest.base_offset {
            return None;
        }
        let first = self.0.partition_point(|batch| batch.last_offset < offset);
        let mut buffer = BytesMut::new();
        for (nth, batch) in self.0.range(first..).enumerate() {
            if nth == 0 && self.0.len() == first + 1 {
                return Some(batch.bytes.clone());
            }
            if nth > 0 && (buffer.len() + batch.bytes.len()) as u64 > max_bytes {
                break;
            }
            buffer.extend_from_slice(&batch.bytes);
        }
        Some(buffer.freeze())
    }
}
