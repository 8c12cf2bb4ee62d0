//! A consumer's incremental fetch session with one node (Kafka's `FetchSessionHandler`, KIP-227).
//!
//! The client and broker cache the same partitions as long as their session epochs match. If they may have diverged, the next
//! fetch is a full fetch.

use crate::TopicPartition;
use ottla_collections::OrderedMap;
use ottla_wire::{
    ErrorCode, TopicName, Uuid,
    messages::fetch_request::{FetchPartition, FetchTopic, ForgottenTopic},
    messages::{FetchRequest, FetchResponse},
    topic_name,
};

/// The partitions to fetch, each with its topic ID (nil in versions that use names) and request entry.
pub(super) type SessionPartitions = OrderedMap<TopicPartition, (Uuid, FetchPartition)>;

/// The client's state of a fetch session, which may not be established yet.
#[derive(Clone, Debug, Default)]
pub(super) struct FetchSession {
    /// The session ID, or 0 if there is no session.
    id: i32,
    /// The epoch of the next request. 0 requests a full fetch.
    epoch: i32,
    /// The partitions that the broker has cached for this session.
    partitions: SessionPartitions,
}

impl FetchSession {
    /// Adds the session fields and partitions to a request. An incremental fetch lists only added, changed and removed
    /// partitions.
    pub(super) fn build_request(&mut self, request: FetchRequest, next_partitions: SessionPartitions) -> FetchRequest {
        let by_name = |entries: &SessionPartitions| entries.values().any(|(id, _)| id.is_nil());
        if by_name(&next_partitions) != by_name(&self.partitions) {
            self.epoch = 0;
        }
        if self.epoch == 0 {
            self.partitions.clear();
        }
        let mut forgotten: OrderedMap<(String, Uuid), Vec<i32>> = OrderedMap::new();
        for (partition, (id, _)) in &self.partitions {
            if next_partitions.get(partition).is_none_or(|(new_id, _)| new_id != id) {
                forgotten.entry((partition.topic.clone(), *id)).or_default().push(partition.partition);
            }
        }
        let changed = next_partitions
            .iter()
            .filter(|(partition, fetch_partition)| self.partitions.get(*partition) != Some(*fetch_partition));
        let changed: SessionPartitions =
            changed.map(|(partition, fetch_partition)| (partition.clone(), fetch_partition.clone())).collect();
        self.partitions = next_partitions;
        let to_forgotten_topic = |((name, id), partitions): ((String, Uuid), Vec<i32>)| {
            ForgottenTopic::default().with_topic(name_or_empty(&name, id)).with_topic_id(id).with_partitions(partitions)
        };
        request
            .with_session_id(self.id)
            .with_session_epoch(self.epoch)
            .with_topics(to_fetch_topics(changed))
            .with_forgotten_topics_data(forgotten.into_iter().map(to_forgotten_topic).collect())
    }

    /// Makes the next fetch a full fetch, which closes the current session.
    pub(super) fn force_full_fetch(&mut self) {
        self.epoch = 0;
    }

    /// Updates the session ID and epoch from a response.
    pub(super) fn on_response(&mut self, response: &FetchResponse) -> Result<(), ErrorCode> {
        match ErrorCode::from_code(response.error_code) {
            ErrorCode::None if response.session_id == 0 => (self.id, self.epoch) = (0, 0),
            ErrorCode::None if self.epoch == 0 => (self.id, self.epoch) = (response.session_id, 1),
            ErrorCode::None => self.epoch = self.epoch.checked_add(1).unwrap_or(1),
            error => {
                if error == ErrorCode::FetchSessionIdNotFound {
                    self.id = 0;
                }
                self.epoch = 0;
                return Err(error);
            }
        }
        Ok(())
    }
}

/// Groups partitions by topic for a Fetch request.
pub(super) fn to_fetch_topics(next_partitions: SessionPartitions) -> Vec<FetchTopic> {
    let mut topics: OrderedMap<(String, Uuid), Vec<FetchPartition>> = OrderedMap::new();
    for (partition, (id, fetch_partition)) in next_partitions {
        topics.entry((partition.topic, id)).or_default().push(fetch_partition);
    }
    let topic = |((name, id), partitions): ((String, Uuid), Vec<FetchPartition>)| {
        FetchTopic::default().with_topic(name_or_empty(&name, id)).with_topic_id(id).with_partitions(partitions)
    };
    topics.into_iter().map(topic).collect()
}

/// Returns the topic name, or an empty name if the topic has an ID. A Fetch request carries one or the other.
fn name_or_empty(name: &str, id: Uuid) -> TopicName {
    if id.is_nil() { topic_name(name) } else { TopicName::default() }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn session_partitions(entries: &[(&str, i32, u128, i64)]) -> SessionPartitions {
        let fetch_partition = |(topic, n, id, offset): &(&str, i32, u128, i64)| {
            let fetch_partition = FetchPartition::default().with_partition(*n).with_fetch_offset(*offset);
            (TopicPartition::new(*topic, *n), (Uuid::from_u128(*id), fetch_partition))
        };
        entries.iter().map(fetch_partition).collect()
    }

    /// The fetched and the forgotten partitions of a request, as (topic ID, partition).
    type RequestPartitions = (Vec<(u128, i32)>, Vec<(u128, i32)>);

    fn request_partitions(request: &FetchRequest) -> RequestPartitions {
        let topics = request.topics.iter();
        let requested = topics.flat_map(|t| t.partitions.iter().map(|p| (t.topic_id.as_u128(), p.partition)));
        let topics = request.forgotten_topics_data.iter();
        let removed = topics.flat_map(|t| t.partitions.iter().map(|p| (t.topic_id.as_u128(), *p)));
        (requested.collect(), removed.collect())
    }

    #[test]
    fn incremental_fetch_lists_only_changes() {
        type Entries = &'static [(&'static str, i32, u128, i64)];
        let steps: [(&str, Entries, (i32, i32), RequestPartitions); 6] = [
            ("full fetch", &[("a", 0, 1, 0), ("a", 1, 1, 0)], (0, 0), (vec![(1, 0), (1, 1)], vec![])),
            ("no change", &[("a", 0, 1, 0), ("a", 1, 1, 0)], (9, 1), (vec![], vec![])),
            ("offset changed", &[("a", 0, 1, 5), ("a", 1, 1, 0)], (9, 2), (vec![(1, 0)], vec![])),
            ("partition removed", &[("a", 0, 1, 5)], (9, 3), (vec![], vec![(1, 1)])),
            ("partition added", &[("a", 0, 1, 5), ("a", 1, 1, 0)], (9, 4), (vec![(1, 1)], vec![])),
            ("topic ID changed", &[("a", 0, 2, 0)], (9, 5), (vec![(2, 0)], vec![(1, 0), (1, 1)])),
        ];
        let mut session = FetchSession::default();
        for (label, entries, (id, epoch), expected) in steps {
            let request = session.build_request(FetchRequest::default(), session_partitions(entries));
            assert_eq!((request.session_id, request.session_epoch), (id, epoch), "{label}");
            assert_eq!(request_partitions(&request), expected, "{label}");
            assert_eq!(session.on_response(&FetchResponse::default().with_session_id(9)), Ok(()));
        }
    }

    #[test]
    fn session_error_starts_a_new_session() {
        let errors = [(ErrorCode::FetchSessionIdNotFound, 0), (ErrorCode::InvalidFetchSessionEpoch, 9)];
        for (error, id) in errors {
            let mut session = FetchSession { id: 9, epoch: 4, partitions: session_partitions(&[("a", 0, 1, 0)]) };
            assert_eq!(session.on_response(&FetchResponse::default().with_error_code(error.code())), Err(error));
            let request = session.build_request(FetchRequest::default(), session_partitions(&[("a", 0, 1, 0)]));
            assert_eq!((request.session_id, request.session_epoch, request_partitions(&request).0.len()), (id, 0, 1));
        }
        // Switching from IDs to names forces a full fetch. The response has no session ID, as when the broker's session cache
        // is full.
        let mut session = FetchSession { id: 9, epoch: 4, partitions: session_partitions(&[("a", 0, 1, 0)]) };
        assert_eq!(
            session.build_request(FetchRequest::default(), session_partitions(&[("a", 0, 0, 0)])).session_epoch,
            0
        );
        assert_eq!(session.on_response(&FetchResponse::default()), Ok(()));
        let request = session.build_request(FetchRequest::default(), session_partitions(&[("a", 0, 0, 0)]));
        assert_eq!((request.session_id, request.session_epoch), (0, 0));
        assert_eq!(request.topics[0].topic, topic_name("a"));
    }
}
