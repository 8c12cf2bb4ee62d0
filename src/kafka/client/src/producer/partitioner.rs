//! Chooses a record's partition (Kafka's `BuiltInPartitioner`, KIP-794). Keyed records use the key's murmur2 hash modulo the
//! partition count. Other records stick to one partition for `batch.size` bytes.

use crate::network::metadata::TopicInfo;
use ottla_records::{murmur2, to_positive};
use ottla_world::Rng;

/// Returns the partition for a key: its murmur2 hash modulo the partition count.
pub(crate) fn partition_for_key(key: &[u8], partitions: i32) -> i32 {
    to_positive(murmur2(key)) % partitions
}

/// A cumulative frequency table for choosing a partition at random, weighted by load.
#[derive(Clone, Debug, PartialEq, Eq)]
struct PartitionLoadStats {
    partitions: Vec<i32>,
    cumulative: Vec<u64>,
}

/// Chooses partitions for one topic's records without a key.
#[derive(Clone, Debug, Default)]
pub(crate) struct StickyPartitioner {
    current: Option<i32>,
    produced_bytes: u64,
    load_stats: Option<PartitionLoadStats>,
    round_robin: u64,
}

impl StickyPartitioner {
    /// Returns the current sticky partition, choosing a new one if it is unset or no longer exists.
    pub(crate) fn current(&mut self, topic: &TopicInfo, rng: &mut Rng) -> i32 {
        match self.current {
            Some(partition) if topic.partitions.contains_key(&partition) => partition,
            _ => {
                let partition = self.choose_random(topic, rng);
                self.current = Some(partition);
                self.produced_bytes = 0;
                partition
            }
        }
    }

    /// Counts bytes appended to the current partition. Switches after `batch_size` bytes if no batch is partially filled
    /// (`may_switch`), and always after twice that many.
    pub(crate) fn count_appended_bytes(
        &mut self,
        bytes: u64,
        batch_size: u64,
        may_switch: bool,
        topic: &TopicInfo,
        rng: &mut Rng,
    ) {
        self.produced_bytes += bytes;
        let full = self.produced_bytes >= batch_size && may_switch;
        if full || self.produced_bytes >= batch_size.saturating_mul(2) {
            self.current = Some(self.choose_random(topic, rng));
            self.produced_bytes = 0;
        }
    }

    /// Switches to another partition with a leader, if any, when a new batch starts (KIP-480, `StickyPartitionCache`).
    pub(crate) fn next_partition(&mut self, topic: &TopicInfo, rng: &mut Rng) -> i32 {
        let mut others = available(topic);
        others.retain(|partition| Some(*partition) != self.current);
        if !others.is_empty() {
            self.current = others.get(usize::try_from(rng.below(others.len() as u64)).unwrap_or(0)).copied();
        }
        self.current(topic, rng)
    }

    /// Updates the weights from the queue lengths of available partitions. Longer queues are chosen less often.
    pub(crate) fn update_load_stats(&mut self, queues: &[(i32, u64)]) {
        let longest = queues.iter().map(|(_, length)| *length).max().unwrap_or(0);
        let even = queues.iter().all(|(_, length)| *length == longest);
        self.load_stats = (queues.len() >= 2 && !even).then(|| {
            let mut sum = 0;
            let cumulative = queues.iter().map(|(_, length)| {
                sum += longest + 1 - length;
                sum
            });
            PartitionLoadStats {
                cumulative: cumulative.collect(),
                partitions: queues.iter().map(|(p, _)| *p).collect(),
            }
        });
    }

    /// Advances to the next partition in round-robin order and returns it (`RoundRobinPartitioner`).
    pub(crate) fn round_robin(&mut self, topic: &TopicInfo) -> i32 {
        let available = available(topic);
        let all_partitions: Vec<i32> = topic.partitions.keys().copied().collect();
        let candidates = if available.is_empty() { all_partitions } else { available };
        let partition = candidates[usize::try_from(self.round_robin % candidates.len() as u64).unwrap_or(0)];
        self.round_robin += 1;
        partition
    }

    fn choose_random(&self, topic: &TopicInfo, rng: &mut Rng) -> i32 {
        if let Some(load_stats) = &self.load_stats {
            let total = load_stats.cumulative.last().copied().unwrap_or(1);
            let point = rng.below(total);
            let index = load_stats.cumulative.partition_point(|sum| *sum <= point);
            if let Some(partition) = load_stats.partitions.get(index).filter(|p| topic.partitions.contains_key(p)) {
                return *partition;
            }
        }
        let mut candidates = available(topic);
        if candidates.is_empty() {
            candidates = topic.partitions.keys().copied().collect();
        }
        candidates[usize::try_from(rng.below(candidates.len() as u64)).unwrap_or(0)]
    }
}

fn available(topic: &TopicInfo) -> Vec<i32> {
    topic.partitions.iter().filter(|(_, info)| info.leader.is_some()).map(|(id, _)| *id).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::network::metadata::PartitionInfo;

    fn topic(partitions: i32) -> TopicInfo {
        let info = PartitionInfo { leader: Some(1), leader_epoch: Some(0), replicas: vec![1] };
        TopicInfo { partitions: (0..partitions).map(|p| (p, info.clone())).collect(), ..TopicInfo::default() }
    }

    #[test]
    fn key_partitions_match_kafka() {
        // Each key with its expected partition in topics of 3, 6, 10 and 12 partitions.
        let table: &[(&str, [i32; 4])] = &[
            ("", [0, 3, 1, 9]),
            ("a", [1, 4, 4, 4]),
            ("key", [1, 1, 1, 1]),
            ("key1", [2, 2, 0, 8]),
            ("key2", [2, 5, 1, 11]),
            ("key3", [1, 1, 5, 1]),
            ("another key", [0, 3, 1, 3]),
            ("user_id_1", [0, 0, 8, 0]),
            ("truck_id_123", [2, 2, 6, 2]),
            ("hello", [0, 3, 9, 9]),
            ("0", [2, 2, 6, 8]),
            ("4", [1, 1, 3, 1]),
            ("kafka", [1, 4, 0, 4]),
            ("id_0", [1, 1, 1, 7]),
            ("id_3", [0, 3, 1, 3]),
        ];
        for (key, expected) in table {
            let actual = [3, 6, 10, 12].map(|n| partition_for_key(key.as_bytes(), n));
            assert_eq!(actual, *expected, "{key}");
        }
    }

    #[test]
    fn switches_partition_after_twice_the_batch_size() {
        let (topic, mut rng) = (topic(100), Rng::new(3));
        let mut sticky = StickyPartitioner::default();
        let first = sticky.current(&topic, &mut rng);
        sticky.count_appended_bytes(99, 100, true, &topic, &mut rng);
        assert_eq!(sticky.current(&topic, &mut rng), first);
        sticky.count_appended_bytes(50, 100, false, &topic, &mut rng);
        assert_eq!(sticky.current(&topic, &mut rng), first, "a partial batch defers the switch");
        sticky.count_appended_bytes(51, 100, false, &topic, &mut rng);
        assert_ne!(sticky.current(&topic, &mut rng), first, "switches at twice the batch size");
    }

    #[test]
    fn long_queues_are_chosen_less_often() {
        let (topic, mut rng) = (topic(2), Rng::new(3));
        let mut sticky = StickyPartitioner::default();
        sticky.update_load_stats(&[(0, 9), (1, 0)]);
        let drawn = (0..1100).filter(|_| sticky.choose_random(&topic, &mut rng) == 0).count();
        assert!((60..140).contains(&drawn), "{drawn}");
    }
}
