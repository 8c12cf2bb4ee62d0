//! Reports which of the records from `poll()` a program has stored or committed an offset for.

use crate::Position;
use ottla_client::{PartitionOffset, TopicPartition};
use ottla_world::Context;
use std::{collections::BTreeMap, fmt};

/// A program has stored or committed an offset that it chose itself.
#[derive(Clone, Debug)]
pub struct OffsetMarked {
    /// The offset, which follows the latest record from `poll()`.
    pub position: Position,
    /// The number of earlier records from `poll()` that only this offset covers.
    pub passed_over: u64,
    /// The offset of the first record that it covers.
    pub first_offset: i64,
}

impl fmt::Display for OffsetMarked {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Position { topic, partition, offset } = &self.position;
        write!(f, "{topic}-{partition}: marked {offset}")
    }
}

/// The records of a partition that `poll()` has returned since the last mark.
#[derive(Clone, Copy, Debug)]
struct Unmarked {
    first_offset: i64,
    next_offset: i64,
    count: u64,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Marks(BTreeMap<TopicPartition, Unmarked>);

impl Marks {
    pub(super) fn polled(&mut self, record: &Position) {
        let fresh = Unmarked { first_offset: record.offset, next_offset: record.offset, count: 0 };
        let unmarked = self.0.entry(TopicPartition::new(&record.topic, record.partition)).or_insert(fresh);
        // The program went back, so it gets these records again.
        if record.offset < unmarked.next_offset {
            *unmarked = fresh;
        }
        unmarked.next_offset = record.offset + 1;
        unmarked.count += 1;
    }

    pub(super) fn mark(&mut self, cx: &mut Context<'_>, offsets: &[PartitionOffset]) {
        for PartitionOffset { partition, offset, .. } in offsets {
            if let Some(unmarked) = self.0.remove(partition).filter(|unmarked| unmarked.next_offset == *offset) {
                let position =
                    Position { topic: partition.topic.clone(), partition: partition.partition, offset: *offset };
                cx.note(OffsetMarked {
                    position,
                    passed_over: unmarked.count - 1,
                    first_offset: unmarked.first_offset,
                });
            }
        }
    }

    /// Forgets the records, because a rebalance may give their partitions to another consumer.
    pub(super) fn clear(&mut self) {
        self.0.clear();
    }
}
