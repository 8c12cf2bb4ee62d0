//! The offset map, which holds the latest offset of each key in the dirty section of the log (`SkimpyOffsetMap`,
//! `Cleaner.buildOffsetMap`).
//!
//! Records of aborted transactions are ignored. The map tracks the last offset it covers, because it may fill up early.

use super::transactions::{BatchStatus, CleanedTransactions};
use crate::PartitionLog;
use crate::names::LOG_SUFFIX;
use crate::segment::Headers;
use ottla_collections::OrderedMap;
use ottla_records::{Limits, RecordError};
use ottla_world::Disk;
use twox_hash::XxHash3_128;

/// A map from each record key to its latest offset. Like Kafka's, it holds only a 128-bit hash of each key.
#[derive(Debug, Default)]
pub(super) struct OffsetMap {
    offsets: OrderedMap<u128, i64>,
    latest_offset: i64,
}

impl OffsetMap {
    /// Builds the map from offset `start` up to `end`, which is a segment's base offset. Stops before a batch that could grow a
    /// non-empty map beyond `max_keys` keys.
    pub(super) fn build(
        log: &PartitionLog,
        disk: &Disk,
        start: i64,
        end: i64,
        max_keys: u64,
    ) -> Result<Self, RecordError> {
        let mut map = Self { offsets: OrderedMap::new(), latest_offset: start - 1 };
        let mut transactions = CleanedTransactions::default();
        transactions.add_aborted_transactions(log.producers.aborted_transactions(start, end));
        for (index, segment) in log.closed.iter().enumerate() {
            let next = log.closed.get(index + 1).unwrap_or(&log.active).base_offset;
            if next <= start || segment.base_offset >= end {
                continue;
            }
            let path = segment.file(&log.dir, LOG_SUFFIX);
            let mut headers = Headers::new(disk, &path, 0, segment.size_bytes);
            while let Some(entry) = headers.next() {
                let (position, header) = entry?;
                let is_marker = header.is_control();
                if header.last_offset() >= start && !is_marker {
                    let batch_records = u64::from(header.records_count.unsigned_abs());
                    if map.len() > 0 && map.len() + batch_records > max_keys {
                        return Ok(map);
                    }
                }
                let batch = headers.batch(position, &header)?;
                if transactions.on_batch(&batch) == BatchStatus::Needed && !is_marker {
                    map.put_records(batch.records(&mut Limits::default())?, start);
                }
                if header.last_offset() >= start {
                    map.latest_offset = map.latest_offset.max(header.last_offset());
                }
            }
            map.latest_offset = map.latest_offset.max(next.min(end) - 1);
        }
        Ok(map)
    }

    fn put_records(&mut self, records: Vec<ottla_records::Record>, start: i64) {
        for record in records.into_iter().filter(|record| record.offset >= start) {
            if let Some(key) = record.key {
                self.offsets.insert(XxHash3_128::oneshot(&key), record.offset);
            }
        }
    }

    /// The last offset that the map covers.
    pub(super) fn latest_offset(&self) -> i64 {
        self.latest_offset
    }

    /// The latest offset of a key, if the key occurs in the mapped range.
    pub(super) fn get(&self, key: &[u8]) -> Option<i64> {
        self.offsets.get(&XxHash3_128::oneshot(key)).copied()
    }

    pub(super) fn len(&self) -> u64 {
        self.offsets.len() as u64
    }
}
