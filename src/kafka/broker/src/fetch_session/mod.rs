//! Incremental fetch sessions (`FetchSession`, KIP-227). The leader caches each fetcher's partitions, so that requests and
//! responses contain only changes.
//!
//! A partition that is not in `active` is idle: it has not changed since it was last read, the fetcher has all its records and
//! current offsets, and a fetching follower is in the ISR. Fetches skip idle partitions, whose last caught-up time is the time
//! of the session's last fetch.

mod cache;

pub(crate) use cache::{FetchSessions, Kind, NO_SESSION};

use crate::{handlers::PartitionFetch, replica::TopicIdPartition};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::{
    Uuid,
    messages::{TopicName, fetch_request::FetchPartition, fetch_response::PartitionData},
};
use ottla_world::Time;

/// A session's state for one partition (`CachedPartition`).
#[derive(Clone, Debug)]
pub(crate) struct CachedPartition {
    /// The most recent fetch parameters.
    pub(crate) fetch_params: FetchPartition,
    /// Whether this broker has seen the partition's topic in its metadata during the session.
    known: bool,
    /// The high watermark and log start offset last sent to the fetcher; `None` after an error.
    last_sent: Option<(i64, i64)>,
    /// The position in the read order. A partition that returned records moves to the end.
    order_key: u64,
}

/// One fetcher's session.
#[derive(Clone, Debug)]
pub(crate) struct Session {
    pub(crate) id: i32,
    /// The session epoch that the next request must have.
    pub(crate) epoch: i32,
    /// The replica ID, if the fetcher is a follower.
    pub(crate) follower: Option<i32>,
    created: Time,
    /// The time of the session's last fetch request.
    pub(crate) last_fetch: Time,
    partitions: OrderedMap<TopicIdPartition, CachedPartition>,
    /// The partitions that are not idle, in read order.
    active: OrderedMap<u64, TopicIdPartition>,
    /// The partitions that have changed since the session was last read.
    woken: OrderedSet<TopicIdPartition>,
    next_order_key: u64,
}

/// The epoch after `epoch` (`FetchMetadata.nextEpoch`). It wraps to 1, because 0 means a full fetch.
pub(crate) fn next_epoch(epoch: i32) -> i32 {
    match epoch {
        ..0 => -1,
        i32::MAX => 1,
        _ => epoch + 1,
    }
}

impl Session {
    fn new(id: i32, follower: Option<i32>, now: Time) -> Session {
        let (partitions, active, woken) = (OrderedMap::new(), OrderedMap::new(), OrderedSet::new());
        Session { id, epoch: 1, follower, created: now, last_fetch: now, partitions, active, woken, next_order_key: 0 }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.partitions.is_empty()
    }

    pub(crate) fn contains_partition(&self, topic_partition: TopicIdPartition) -> bool {
        self.partitions.contains_key(&topic_partition)
    }

    /// The ID of each topic in the session, with its number of partitions.
    pub(crate) fn topics(&self) -> impl Iterator<Item = (Uuid, usize)> {
        let mut topics = self.partitions.keys().map(|(topic, _)| *topic).peekable();
        std::iter::from_fn(move || {
            let topic = topics.next()?;
            Some((topic, 1 + std::iter::from_fn(|| topics.next_if_eq(&topic)).count()))
        })
    }

    /// Marks the partitions of the selected topics active.
    pub(crate) fn wake_topics(&mut self, is_selected: &dyn Fn(Uuid) -> bool) {
        let selected = self.partitions.iter().filter(|((topic, _), _)| is_selected(*topic));
        self.active.extend(selected.map(|(topic_partition, cached)| (cached.order_key, *topic_partition)));
    }

    /// The idle partitions.
    pub(crate) fn idle(&self) -> impl Iterator<Item = TopicIdPartition> {
        self.partitions
            .iter()
            .filter(|(_, cached)| !self.active.contains_key(&cached.order_key))
            .map(|(topic_partition, _)| *topic_partition)
    }

    /// Whether a partition is idle.
    pub(crate) fn is_idle(&self, topic_partition: TopicIdPartition) -> bool {
        self.partitions.get(&topic_partition).is_some_and(|cached| !self.active.contains_key(&cached.order_key))
    }

    /// The active partitions, in read order. They count as read.
    pub(crate) fn read_active(&mut self) -> Vec<PartitionFetch> {
        self.woken.clear();
        self.active.values().filter_map(|topic_partition| self.to_read(*topic_partition)).collect()
    }

    /// The partitions that have changed since the last read, if they are less than half of the active ones. They count as read.
    pub(crate) fn read_few_woken(&mut self) -> Option<Vec<PartitionFetch>> {
        if self.woken.is_empty() || self.woken.len() * 2 >= self.active.len() {
            return None;
        }
        let woken = std::mem::take(&mut self.woken);
        Some(woken.iter().filter_map(|topic_partition| self.to_read(*topic_partition)).collect())
    }

    fn to_read(&self, topic_partition: TopicIdPartition) -> Option<PartitionFetch> {
        let cached = self.partitions.get(&topic_partition)?;
        Some(PartitionFetch {
            topic_partition: Some(topic_partition),
            topic: TopicName::default(),
            id: topic_partition.0,
            known: cached.known,
            partition: cached.fetch_params.clone(),
        })
    }

    /// Adds or updates a partition from a request and marks it active. `known` is whether its topic is in the metadata.
    pub(crate) fn update_partition(
        &mut self,
        topic_partition: TopicIdPartition,
        fetch_params: FetchPartition,
        known: bool,
    ) {
        let order_key = self.next_order_key;
        let cached = self.partitions.entry(topic_partition).or_insert_with(|| {
            self.next_order_key += 1;
            CachedPartition { fetch_params: fetch_params.clone(), known, last_sent: None, order_key }
        });
        let continues = cached.fetch_params.current_leader_epoch == fetch_params.current_leader_epoch
            && cached.fetch_params.fetch_offset <= fetch_params.fetch_offset;
        if !continues {
            // A fetcher that rewinds or changes leader epoch may have discarded the last response.
            cached.last_sent = None;
        }
        cached.fetch_params = fetch_params;
        cached.known |= known;
        self.active.insert(cached.order_key, topic_partition);
    }

    pub(crate) fn remove_partition(&mut self, topic_partition: TopicIdPartition) {
        if let Some(cached) = self.partitions.remove(&topic_partition) {
            self.active.remove(&cached.order_key);
        }
    }

    /// Marks a partition active. Returns true if it was idle.
    fn wake(&mut self, topic_partition: TopicIdPartition) -> bool {
        let Some(cached) = self.partitions.get(&topic_partition) else { return false };
        self.active.insert(cached.order_key, topic_partition).is_none()
    }

    /// Whether the response must include this partition (`CachedPartition.maybeUpdateResponseData`).
    pub(crate) fn has_changes(&self, topic_partition: TopicIdPartition, row: &PartitionData) -> bool {
        let last_sent = self.partitions.get(&topic_partition).and_then(|cached| cached.last_sent);
        !is_empty_response(row) || last_sent != Some((row.high_watermark, row.log_start_offset))
    }

    /// Records the offsets sent for a partition, and moves it to the end of the read order if it returned records.
    pub(crate) fn mark_sent(&mut self, topic_partition: TopicIdPartition, row: &PartitionData) {
        let Some(cached) = self.partitions.get_mut(&topic_partition) else { return };
        cached.known |= row.error_code == 0;
        cached.last_sent = (row.error_code == 0).then_some((row.high_watermark, row.log_start_offset));
        if row.records.as_ref().is_some_and(|records| !records.is_empty()) {
            self.active.remove(&cached.order_key);
            cached.order_key = self.next_order_key;
            self.next_order_key += 1;
            self.active.insert(cached.order_key, topic_partition);
        }
    }

    /// Marks a partition idle, unless it has changes to send.
    pub(crate) fn mark_idle(&mut self, topic_partition: TopicIdPartition, row: &PartitionData) {
        if self.has_changes(topic_partition, row) {
            return;
        }
        if let Some(cached) = self.partitions.get(&topic_partition) {
            self.active.remove(&cached.order_key);
        }
    }

    /// The number of partitions in the session.
    fn len(&self) -> usize {
        self.partitions.len()
    }
}

/// Whether the partition has no records, error, preferred read replica or diverging epoch.
fn is_empty_response(row: &PartitionData) -> bool {
    row.error_code == 0
        && row.records.as_ref().is_none_or(|records| records.is_empty())
        && row.preferred_read_replica.0 < 0
        && row.diverging_epoch.end_offset < 0
}

#[cfg(test)]
mod tests;
