//! Tracks acquired records and their acknowledgements (Kafka's `ShareInFlightBatch`, `Acknowledgements`). Acknowledgements are
//! sent in offset order to the broker that delivered the records.

use crate::{ConsumerRecord, TopicPartition};
use ottla_collections::OrderedMap;

/// The type of a record's acknowledgement (Kafka's `AcknowledgeType`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AcknowledgeType {
    /// The record was processed and is not delivered again.
    Accept = 1,
    /// The record is released for another delivery attempt.
    Release = 2,
    /// The record cannot be processed and is not delivered again.
    Reject = 3,
    /// The record is still being processed, so its acquisition lock is renewed.
    Renew = 4,
}

/// The acknowledgement type for an offset without a record.
const GAP: i8 = 0;

/// Acknowledgement types by offset.
pub(super) type Acknowledgements = OrderedMap<i64, i8>;

/// An acquired record that was returned to the application.
#[derive(Clone, Debug)]
struct AcquiredRecord {
    record: ConsumerRecord,
    ack_type: Option<AcknowledgeType>,
}

/// The records that this member has acquired.
#[derive(Clone, Debug, Default)]
pub(super) struct InFlight {
    /// The broker that last delivered records for each partition.
    source_nodes: OrderedMap<TopicPartition, i32>,
    acquired: OrderedMap<(TopicPartition, i64), AcquiredRecord>,
    /// Acquired offsets that have no record.
    gaps: OrderedMap<TopicPartition, Acknowledgements>,
    /// Records whose locks are being renewed. They are returned to the application again on success.
    renewing: OrderedMap<(TopicPartition, i64), ConsumerRecord>,
}

impl InFlight {
    /// Stores the broker that delivered a partition's records, and the acquired offsets without a record.
    pub(super) fn on_fetch(&mut self, partition: &TopicPartition, node: i32, gaps: impl Iterator<Item = i64>) {
        self.source_nodes.insert(partition.clone(), node);
        let gaps: Acknowledgements = gaps.map(|offset| (offset, GAP)).collect();
        if !gaps.is_empty() {
            self.gaps.entry(partition.clone()).or_default().extend(gaps);
        }
    }

    /// Tracks records that were returned to the application.
    pub(super) fn mark_delivered(&mut self, records: &[ConsumerRecord]) {
        for record in records {
            let key = (TopicPartition::new(record.topic.as_str(), record.partition), record.offset);
            self.acquired.insert(key, AcquiredRecord { record: record.clone(), ack_type: None });
        }
    }

    pub(super) fn has_unacknowledged(&self) -> bool {
        self.acquired.values().any(|acquired| acquired.ack_type.is_none())
    }

    pub(super) fn accept_all(&mut self) {
        self.acquired
            .values_mut()
            .for_each(|acquired| acquired.ack_type = acquired.ack_type.or(Some(AcknowledgeType::Accept)));
    }

    /// Sets a record's acknowledgement type. Returns false if the record is not in flight.
    pub(super) fn acknowledge(&mut self, partition: &TopicPartition, offset: i64, ack_type: AcknowledgeType) -> bool {
        let acquired = self.acquired.get_mut(&(partition.clone(), offset));
        acquired.map(|acquired| acquired.ack_type = Some(ack_type)).is_some()
    }

    /// Drains the pending acknowledgements, each with its partition and broker.
    pub(super) fn take(&mut self) -> Vec<(TopicPartition, i32, Acknowledgements)> {
        let mut acks = std::mem::take(&mut self.gaps);
        let (acknowledged, unacknowledged) =
            std::mem::take(&mut self.acquired).into_iter().partition(|(_, acquired)| acquired.ack_type.is_some());
        self.acquired = unacknowledged;
        let acknowledged: OrderedMap<(TopicPartition, i64), AcquiredRecord> = acknowledged;
        for ((partition, offset), AcquiredRecord { record, ack_type }) in acknowledged {
            let Some(ack_type) = ack_type else { continue };
            if ack_type == AcknowledgeType::Renew {
                self.renewing.insert((partition.clone(), offset), record);
            }
            acks.entry(partition).or_default().insert(offset, ack_type as i8);
        }
        let with_node = |(partition, acks)| self.source_nodes.get(&partition).map(|node| (partition, *node, acks));
        acks.into_iter().filter_map(with_node).collect()
    }

    /// Completes acknowledgements. Returns the records whose locks were renewed, or none if the request failed.
    pub(super) fn on_acknowledged(
        &mut self,
        partition: &TopicPartition,
        acks: &Acknowledgements,
        succeeded: bool,
    ) -> Vec<ConsumerRecord> {
        let renewed = acks.iter().filter(|(_, ack_type)| **ack_type == AcknowledgeType::Renew as i8);
        let renewed = renewed.filter_map(|(offset, _)| self.renewing.remove(&(partition.clone(), *offset)));
        renewed.filter(|_| succeeded).collect()
    }
}

/// Groups consecutive offsets into batches of (first offset, last offset, types). If all offsets in a batch have the same type,
/// it is listed only once.
pub(super) fn batches(acks: &Acknowledgements) -> Vec<(i64, i64, Vec<i8>)> {
    let mut ranges: Vec<(i64, i64, Vec<i8>)> = Vec::new();
    for (offset, ack_type) in acks {
        match ranges.last_mut() {
            Some((_, last, types)) if *last + 1 == *offset => {
                *last = *offset;
                types.push(*ack_type);
            }
            _ => ranges.push((*offset, *offset, vec![*ack_type])),
        }
    }
    for (_, _, types) in &mut ranges {
        if types.iter().all(|ack_type| *ack_type == types[0]) {
            types.truncate(1);
        }
    }
    ranges
}
