//! The share session with one broker (`ShareSessionHandler`). Serves the share consumer; invariant: what the session holds here is what the
//! broker holds of it, as long as their epochs agree; where they may not, a new session begins.

use super::in_flight::{Acknowledgements, batches};
use crate::TopicPartition;
use ottla_wire::{
    ErrorCode, Uuid,
    messages::{
        share_acknowledge_request::{AcknowledgePartition, AcknowledgeTopic, AcknowledgementBatch as AcknowledgeBatch},
        share_fetch_request::{AcknowledgementBatch, FetchPartition, FetchTopic, ForgottenTopic},
    },
};
use ottla_world::Time;
use std::collections::BTreeMap;

/// Of the request that ends a session.
pub(super) const FINAL_EPOCH: i32 = -1;
const RENEW: i8 = 4;

/// What is said of records, by partition.
pub(super) type PartitionAcknowledgements = BTreeMap<TopicPartition, Acknowledgements>;

/// A session, or the wish for one.
#[derive(Clone, Debug)]
pub(super) struct NodeSession {
    /// Of the next request; 0 begins a session.
    pub(super) epoch: i32,
    /// What the broker knows, with the topics' ids.
    pub(super) partitions: BTreeMap<TopicPartition, Uuid>,
    /// To be said with the next request.
    pub(super) words: PartitionAcknowledgements,
    /// On the way.
    pub(super) sent: PartitionAcknowledgements,
    pub(super) is_busy: bool,
    pub(super) retry_at: Time,
}

impl Default for NodeSession {
    fn default() -> NodeSession {
        NodeSession {
            epoch: 0,
            partitions: BTreeMap::new(),
            words: PartitionAcknowledgements::new(),
            sent: PartitionAcknowledgements::new(),
            is_busy: false,
            retry_at: Time::ZERO,
        }
    }
}

/// Topics and partitions of a ShareFetch: new ones and those of which something is said; and those that go.
pub(super) type Changes = (Vec<FetchTopic>, Vec<ForgottenTopic>);

impl NodeSession {
    /// Takes up what the next ShareFetch is to read, and what is to be said along with it.
    pub(super) fn fetch(&mut self, wanted: BTreeMap<TopicPartition, Uuid>) -> Changes {
        if self.epoch == 0 {
            self.partitions.clear();
        }
        let is_new = |(partition, id): &(&TopicPartition, &Uuid)| self.partitions.get(*partition) != Some(*id);
        let mut rows: BTreeMap<(Uuid, i32), Vec<AcknowledgementBatch>> =
            wanted.iter().filter(is_new).map(|(partition, id)| ((*id, partition.partition), Vec::new())).collect();
        self.sent = std::mem::take(&mut self.words);
        for (partition, said) in &self.sent {
            let Some(id) = wanted.get(partition).or_else(|| self.partitions.get(partition)) else { continue };
            let batch = |(first, last, types)| {
                let batch = AcknowledgementBatch::default().with_first_offset(first).with_last_offset(last);
                batch.with_acknowledge_types(types)
            };
            rows.insert((*id, partition.partition), batches(said).into_iter().map(batch).collect());
        }
        let mut forgotten: BTreeMap<Uuid, Vec<i32>> = BTreeMap::new();
        for (partition, id) in self.partitions.iter().filter(|(partition, id)| wanted.get(*partition) != Some(*id)) {
            forgotten.entry(*id).or_default().push(partition.partition);
        }
        self.partitions = wanted;
        let mut topics: BTreeMap<Uuid, Vec<FetchPartition>> = BTreeMap::new();
        for ((id, index), batches) in rows {
            let row = FetchPartition::default().with_partition_index(index).with_acknowledgement_batches(batches);
            topics.entry(id).or_default().push(row);
        }
        let topics = topics.into_iter().map(|(id, rows)| FetchTopic::default().with_topic_id(id).with_partitions(rows));
        let forget = |(id, partitions)| ForgottenTopic::default().with_topic_id(id).with_partitions(partitions);
        (topics.collect(), forgotten.into_iter().map(forget).collect())
    }

    /// What a ShareAcknowledge says.
    pub(super) fn acknowledge(&mut self) -> Vec<AcknowledgeTopic> {
        self.sent = std::mem::take(&mut self.words);
        let mut topics: BTreeMap<Uuid, Vec<AcknowledgePartition>> = BTreeMap::new();
        for (partition, said) in &self.sent {
            let Some(id) = self.partitions.get(partition) else { continue };
            let batch = |(first, last, types)| {
                let batch = AcknowledgeBatch::default().with_first_offset(first).with_last_offset(last);
                batch.with_acknowledge_types(types)
            };
            let batches = batches(said).into_iter().map(batch).collect();
            let row = AcknowledgePartition::default().with_partition_index(partition.partition);
            topics.entry(*id).or_default().push(row.with_acknowledgement_batches(batches));
        }
        let topic = |(id, rows)| AcknowledgeTopic::default().with_topic_id(id).with_partitions(rows);
        topics.into_iter().map(topic).collect()
    }

    /// Whether locks are renewed by what is to be said.
    pub(super) fn renews(&self) -> bool {
        self.words.values().any(|said| said.values().any(|how| *how == RENEW))
    }

    /// Takes over what an answer says of the session itself.
    pub(super) fn answered(&mut self, code: i16) -> Result<(), ErrorCode> {
        use ErrorCode::{InvalidShareSessionEpoch, ShareSessionLimitReached, ShareSessionNotFound};
        let error = ErrorCode::from_code(code);
        if matches!(error, InvalidShareSessionEpoch | ShareSessionLimitReached | ShareSessionNotFound) {
            self.epoch = 0;
        } else if self.epoch != FINAL_EPOCH {
            self.epoch = self.epoch.checked_add(1).unwrap_or(1);
        }
        if error.is_none() { Ok(()) } else { Err(error) }
    }
}
