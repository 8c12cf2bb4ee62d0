//! The acknowledged batches and the delivered records, for lesson goals and *Why?*.
//!
//! Checkpoints are clones, so the data is either shared or compact. The full collections are built on demand.

use super::{Acknowledged, REMEMBERED, ReadRecord, bounded_log::BoundedLog, cached::Cached};
use ottla_collections::OrderedMap;
use ottla_world::Pid;
use std::collections::BTreeMap;
use std::collections::BTreeSet;

/// The maximum number of batches to store, across all partitions.
const BATCHES: usize = 5 * REMEMBERED;

/// Batches that were acknowledged to their producers.
#[derive(Clone, Debug)]
pub(super) struct AcknowledgedBatches {
    batches: BoundedLog<((String, i32), Acknowledged)>,
    by_place: Cached<BTreeMap<(String, i32), Vec<Acknowledged>>>,
}

impl Default for AcknowledgedBatches {
    fn default() -> AcknowledgedBatches {
        AcknowledgedBatches { batches: BoundedLog::up_to(BATCHES), by_place: Cached::default() }
    }
}

impl AcknowledgedBatches {
    pub(super) fn push(&mut self, place: (&str, i32), batch: Acknowledged) {
        if self.batches.is_full() {
            return;
        }
        self.by_place = Cached::default();
        self.batches.push(((place.0.to_owned(), place.1), batch));
    }

    /// The batches by topic and partition, in acknowledgement order.
    pub(super) fn by_place(&self) -> &BTreeMap<(String, i32), Vec<Acknowledged>> {
        self.by_place.get(|| {
            let mut all = BTreeMap::<_, Vec<_>>::new();
            for (place, batch) in self.batches.iter() {
                all.entry(place.clone()).or_default().push(batch.clone());
            }
            all
        })
    }
}

/// The records delivered to consumers, as ranges of consecutive offsets per consumer and partition.
#[derive(Clone, Debug, Default)]
pub(super) struct DeliveredRecords {
    runs: OrderedMap<(Pid, String, i32), OrderedMap<i64, i64>>,
    len: usize,
    all: Cached<BTreeSet<ReadRecord>>,
}

impl DeliveredRecords {
    /// Adds a record. Returns `false` if it is already present or the limit is reached.
    pub(super) fn insert(&mut self, pid: Pid, (topic, partition): &(String, i32), offset: i64) -> bool {
        if self.len >= REMEMBERED {
            return false;
        }
        let runs = self.runs.entry((pid, topic.clone(), *partition)).or_default();
        let before = runs.range(..=offset).next_back().map(|(first, last)| (*first, *last));
        if before.is_some_and(|(_, last)| offset <= last) {
            return false;
        }
        let last = runs.remove(&(offset + 1)).unwrap_or(offset);
        let first = before.filter(|(_, last)| last + 1 == offset).map_or(offset, |(first, _)| first);
        runs.insert(first, last);
        self.len += 1;
        self.all = Cached::default();
        true
    }

    /// All delivered records, once per consumer.
    pub(super) fn all(&self) -> &BTreeSet<ReadRecord> {
        self.all.get(|| {
            let runs = self.runs.iter().flat_map(|(place, runs)| runs.iter().map(move |run| (place, run)));
            let mut all = BTreeSet::new();
            for ((pid, topic, partition), (first, last)) in runs {
                let one = |offset| ReadRecord { pid: *pid, topic: topic.clone(), partition: *partition, offset };
                all.extend((*first..=*last).map(one));
            }
            all
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_record_counts_once_in_whatever_order_it_comes() {
        let (mut handed, place) = (DeliveredRecords::default(), ("t".to_owned(), 0));
        let new: Vec<bool> = [3, 5, 4, 4, 0, 3, 1, 2].map(|offset| handed.insert(Pid(7), &place, offset)).into();
        assert_eq!(new, [true, true, true, false, true, false, true, true]);
        assert_eq!(handed.runs.values().next().unwrap(), &OrderedMap::from([(0, 5)]));
        assert!(handed.clone().all().iter().map(|read| read.offset).eq(0..6));
        assert!(handed.insert(Pid(7), &place, 9) && handed.all().len() == 7);
    }
}
