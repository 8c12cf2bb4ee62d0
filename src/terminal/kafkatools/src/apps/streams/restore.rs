//! The stream processor's counts. They are restored from the changelog before any record of their partition is processed.

use ottla_client::{Consumer, TopicPartition};
use ottla_world::{Context, Input, Time};
use std::collections::{BTreeMap, BTreeSet};

/// Record counts by source partition and key.
#[derive(Clone, Debug, Default)]
pub(super) struct Counts(BTreeMap<i32, BTreeMap<Vec<u8>, u64>>);

impl Counts {
    /// Increments the count for `key` and returns the new count.
    pub(super) fn add(&mut self, partition: i32, key: &[u8]) -> u64 {
        let count = self.0.entry(partition).or_default().entry(key.to_vec()).or_default();
        *count += 1;
        *count
    }

    /// Drops the counts of revoked or lost partitions.
    pub(super) fn remove_partitions(&mut self, partitions: &[TopicPartition]) {
        partitions.iter().for_each(|partition| _ = self.0.remove(&partition.partition));
    }
}

/// Reads the changelog from the beginning up to its end offsets at the start of the restore.
#[derive(Clone, Debug)]
pub(super) struct Restore {
    consumer: Consumer,
    partitions: BTreeSet<TopicPartition>,
    /// The end offsets, once known.
    end_offsets: Option<BTreeMap<TopicPartition, i64>>,
    records_read: u64,
}

impl Restore {
    /// Starts the restore. The consumer must have no group.
    pub(super) fn begin(mut consumer: Consumer, changelog: &str, partitions: &[TopicPartition]) -> Restore {
        let partitions: Vec<TopicPartition> =
            partitions.iter().map(|source| TopicPartition::new(changelog, source.partition)).collect();
        consumer.assign(&partitions);
        consumer.seek_to_end(&partitions);
        Restore { consumer, partitions: partitions.into_iter().collect(), end_offsets: None, records_read: 0 }
    }

    /// Handles an input. Returns the number of records read once the restore is complete.
    pub(super) fn handle(&mut self, cx: &mut Context<'_>, input: &Input, counts: &mut Counts) -> Option<u64> {
        self.consumer.handle(cx, input);
        self.consumer.poll(cx);
        let positions = |consumer: &Consumer| -> Option<BTreeMap<TopicPartition, i64>> {
            self.partitions.iter().map(|p| Some((p.clone(), consumer.position(p)?))).collect()
        };
        if self.end_offsets.is_none() {
            self.end_offsets = Some(positions(&self.consumer)?);
            let assigned: Vec<TopicPartition> = self.partitions.iter().cloned().collect();
            self.consumer.seek_to_beginning(&assigned);
            self.consumer.poll(cx);
        }
        for record in self.consumer.poll_records(cx) {
            let count = record.value.and_then(|value| std::str::from_utf8(&value).ok()?.parse().ok());
            if let (Some(key), Some(count)) = (record.key, count) {
                counts.0.entry(record.partition).or_default().insert(key.to_vec(), count);
            }
            self.records_read += 1;
        }
        let (end_offsets, current) = (self.end_offsets.as_ref()?, positions(&self.consumer)?);
        if end_offsets.iter().any(|(partition, end)| current.get(partition).is_none_or(|offset| offset < end)) {
            return None;
        }
        self.consumer.close(cx);
        Some(self.records_read)
    }

    pub(super) fn next_wakeup(&self) -> Option<Time> {
        self.consumer.next_poll()
    }
}
