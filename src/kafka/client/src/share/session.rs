//! The share session with one broker (Kafka's `ShareSessionHandler`). The client and broker cache the same partitions as long
//! as their session epochs match. If they may have diverged, the client starts a new session.

use super::in_flight::{Acknowledgements, batches};
use crate::TopicPartition;
use ottla_collections::OrderedMap;
use ottla_wire::{
    ErrorCode, Uuid,
    messages::{
        share_acknowledge_request::{AcknowledgePartition, AcknowledgeTopic, AcknowledgementBatch as AcknowledgeBatch},
        share_fetch_request::{AcknowledgementBatch, FetchPartition, FetchTopic, ForgottenTopic},
    },
};
use ottla_world::Time;

/// The epoch that closes a session.
pub(super) const FINAL_EPOCH: i32 = -1;
const RENEW: i8 = 4;

/// Acknowledgements by partition.
pub(super) type PartitionAcknowledgements = OrderedMap<TopicPartition, Acknowledgements>;

/// The client's state of a share session, which may not be established yet.
#[derive(Clone, Debug)]
pub(super) struct ShareSession {
    /// The epoch of the next request. 0 opens a session.
    pub(super) epoch: i32,
    /// The partitions in the session, with their topic IDs.
    pub(super) partitions: OrderedMap<TopicPartition, Uuid>,
    /// The acknowledgements to send with the next request.
    pub(super) unsent_acks: PartitionAcknowledgements,
    /// The acknowledgements in flight.
    pub(super) sent: PartitionAcknowledgements,
    pub(super) has_in_flight: bool,
    pub(super) retry_at: Time,
}

impl Default for ShareSession {
    fn default() -> ShareSession {
        ShareSession {
            epoch: 0,
            partitions: OrderedMap::new(),
            unsent_acks: PartitionAcknowledgements::new(),
            sent: PartitionAcknowledgements::new(),
            has_in_flight: false,
            retry_at: Time::ZERO,
        }
    }
}

/// The partitions of a ShareFetch: those that are new or have acknowledgements, and those to forget.
pub(super) type Changes = (Vec<FetchTopic>, Vec<ForgottenTopic>);

impl ShareSession {
    /// Updates the session's partitions and builds the next ShareFetch's topics, including pending acknowledgements.
    pub(super) fn fetch(&mut self, next_partitions: OrderedMap<TopicPartition, Uuid>) -> Changes {
        if self.epoch == 0 {
            self.partitions.clear();
        }
        let is_new = |(partition, id): &(&TopicPartition, &Uuid)| self.partitions.get(*partition) != Some(*id);
        let mut rows: OrderedMap<(Uuid, i32), Vec<AcknowledgementBatch>> = next_partitions
            .iter()
            .filter(is_new)
            .map(|(partition, id)| ((*id, partition.partition), Vec::new()))
            .collect();
        self.sent = std::mem::take(&mut self.unsent_acks);
        for (partition, acks) in &self.sent {
            let Some(id) = next_partitions.get(partition).or_else(|| self.partitions.get(partition)) else { continue };
            let batch = |(first, last, types)| {
                let batch = AcknowledgementBatch::default().with_first_offset(first).with_last_offset(last);
                batch.with_acknowledge_types(types)
            };
            rows.insert((*id, partition.partition), batches(acks).into_iter().map(batch).collect());
        }
        let mut forgotten: OrderedMap<Uuid, Vec<i32>> = OrderedMap::new();
        for (partition, id) in
            self.partitions.iter().filter(|(partition, id)| next_partitions.get(*partition) != Some(*id))
        {
            forgotten.entry(*id).or_default().push(partition.partition);
        }
        self.partitions = next_partitions;
        let mut topics: OrderedMap<Uuid, Vec<FetchPartition>> = OrderedMap::new();
        for ((id, index), batches) in rows {
            let row = FetchPartition::default().with_partition_index(index).with_acknowledgement_batches(batches);
            topics.entry(id).or_default().push(row);
        }
        let topics = topics.into_iter().map(|(id, rows)| FetchTopic::default().with_topic_id(id).with_partitions(rows));
        let to_forgotten_topic =
            |(id, partitions)| ForgottenTopic::default().with_topic_id(id).with_partitions(partitions);
        (topics.collect(), forgotten.into_iter().map(to_forgotten_topic).collect())
    }

    /// Builds the topics of a ShareAcknowledge request from the pending acknowledgements, and marks them as in flight.
    pub(super) fn acknowledge(&mut self) -> Vec<AcknowledgeTopic> {
        self.sent = std::mem::take(&mut self.unsent_acks);
        let mut topics: OrderedMap<Uuid, Vec<AcknowledgePartition>> = OrderedMap::new();
        for (partition, acks) in &self.sent {
            let Some(id) = self.partitions.get(partition) else { continue };
            let batch = |(first, last, types)| {
                let batch = AcknowledgeBatch::default().with_first_offset(first).with_last_offset(last);
                batch.with_acknowledge_types(types)
            };
            let batches = batches(acks).into_iter().map(batch).collect();
            let row = AcknowledgePartition::default().with_partition_index(partition.partition);
            topics.entry(*id).or_default().push(row.with_acknowledgement_batches(batches));
        }
        let topic = |(id, rows)| AcknowledgeTopic::default().with_topic_id(id).with_partitions(rows);
        topics.into_iter().map(topic).collect()
    }

    /// Whether any pending acknowledgement renews a lock.
    pub(super) fn has_renewals(&self) -> bool {
        self.unsent_acks.values().any(|acks| acks.values().any(|ack_type| *ack_type == RENEW))
    }

    /// Updates the session epoch from a response's error code.
    pub(super) fn on_response(&mut self, code: i16) -> Result<(), ErrorCode> {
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
