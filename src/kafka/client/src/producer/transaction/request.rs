//! Builds a transactional producer's requests to its coordinators. The API version selects the transaction protocol: the newest
//! versions imply `transaction.version` 2 (KIP-890).

use super::Transaction;
use crate::consumer::OffsetAndMetadata;
use crate::{ConsumerGroupMetadata, TopicPartition};
use ottla_collections::OrderedMap;
use ottla_wire::{
    ProducerId, RequestKind, group_id,
    messages::add_partitions_to_txn_request::AddPartitionsToTxnTopic,
    messages::txn_offset_commit_request::{TxnOffsetCommitRequestPartition, TxnOffsetCommitRequestTopic},
    messages::{
        AddOffsetsToTxnRequest, AddPartitionsToTxnRequest, EndTxnRequest, FindCoordinatorRequest,
        InitProducerIdRequest, TxnOffsetCommitRequest,
    },
    str_bytes, topic_name, transactional_id,
};
use ottla_world::Time;
use std::collections::BTreeMap;

/// Offsets to commit, by partition.
pub(crate) type Offsets = BTreeMap<TopicPartition, OffsetAndMetadata>;

/// The coordinator type. The discriminant is FindCoordinator's key type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CoordinatorType {
    Group = 0,
    Transaction = 1,
}

impl CoordinatorType {
    pub(super) const fn name(self) -> &'static str {
        match self {
            CoordinatorType::Group => "GROUP",
            CoordinatorType::Transaction => "TRANSACTION",
        }
    }
}

/// The type and arguments of a transactional request.
#[derive(Clone, Debug)]
pub(super) enum RequestType {
    FindCoordinator {
        coordinator_type: CoordinatorType,
        key: String,
    },
    /// Requests a producer ID or, with `is_epoch_bump`, an epoch bump for the current one.
    InitProducerId {
        is_epoch_bump: bool,
    },
    AddPartitions,
    AddOffsets {
        group: ConsumerGroupMetadata,
        offsets: Offsets,
    },
    CommitOffsets {
        group: ConsumerGroupMetadata,
    },
    EndTransaction {
        is_commit: bool,
        is_v2: bool,
    },
}

impl RequestType {
    /// The request's priority. Requests with lower values are sent first.
    pub(super) const fn priority(&self) -> u8 {
        match self {
            RequestType::FindCoordinator { .. } => 0,
            RequestType::InitProducerId { is_epoch_bump: false } => 1,
            RequestType::AddPartitions | RequestType::AddOffsets { .. } | RequestType::CommitOffsets { .. } => 2,
            RequestType::EndTransaction { .. } => 3,
            RequestType::InitProducerId { is_epoch_bump: true } => 4,
        }
    }

    /// The coordinator that handles this request, or `None` for any broker.
    pub(super) const fn coordinator(&self) -> Option<CoordinatorType> {
        match self {
            RequestType::FindCoordinator { .. } => None,
            RequestType::CommitOffsets { .. } => Some(CoordinatorType::Group),
            _ => Some(CoordinatorType::Transaction),
        }
    }

    /// The operation name in Java's timeout message.
    pub(super) const fn operation(&self) -> &'static str {
        match self {
            RequestType::FindCoordinator { .. } => "FindCoordinator",
            RequestType::InitProducerId { .. } => "InitProducerId",
            RequestType::AddPartitions => "AddPartitionsToTxn",
            RequestType::AddOffsets { .. } => "AddOffsetsToTxn",
            RequestType::CommitOffsets { .. } => "TxnOffsetCommitHandler",
            RequestType::EndTransaction { is_commit: true, .. } => "EndTxn(true)",
            RequestType::EndTransaction { is_commit: false, .. } => "EndTxn(false)",
        }
    }
}

/// A queued or in-flight request.
#[derive(Clone, Debug)]
pub(super) struct TransactionRequest {
    pub(super) request_type: RequestType,
    /// The application call that this request completes.
    pub(super) call: Option<u64>,
    /// The earliest time at which the request may be sent.
    pub(super) not_before: Time,
}

impl Transaction {
    /// Builds the request, with the lowest and highest API versions that can encode it.
    pub(super) fn body(&self, request_type: &RequestType, producer: (i64, i16)) -> (RequestKind, (i16, i16)) {
        let id = transactional_id(&self.id);
        let (producer_id, epoch) = (ProducerId(producer.0), producer.1);
        match request_type {
            RequestType::FindCoordinator { coordinator_type, key } => {
                let body = FindCoordinatorRequest::default()
                    .with_key_type(*coordinator_type as i8)
                    .with_coordinator_keys(vec![str_bytes(key)]);
                (RequestKind::FindCoordinator(body), (1, 6))
            }
            RequestType::InitProducerId { is_epoch_bump } => {
                let (producer_id, epoch) = if *is_epoch_bump { (producer_id, epoch) } else { (ProducerId(-1), -1) };
                let body = InitProducerIdRequest::default()
                    .with_transactional_id(Some(id))
                    .with_transaction_timeout_ms(self.timeout_ms)
                    .with_producer_id(producer_id)
                    .with_producer_epoch(epoch);
                (RequestKind::InitProducerId(body), (if *is_epoch_bump { 3 } else { 0 }, 5))
            }
            RequestType::AddPartitions => {
                let body = AddPartitionsToTxnRequest::default()
                    .with_v3_and_below_transactional_id(id)
                    .with_v3_and_below_producer_id(producer_id)
                    .with_v3_and_below_producer_epoch(epoch)
                    .with_v3_and_below_topics(self.pending_topics());
                (RequestKind::AddPartitionsToTxn(body), (0, 3))
            }
            RequestType::AddOffsets { group, .. } => {
                let body = AddOffsetsToTxnRequest::default()
                    .with_transactional_id(id)
                    .with_producer_id(producer_id)
                    .with_producer_epoch(epoch)
                    .with_group_id(group_id(&group.group_id));
                (RequestKind::AddOffsetsToTxn(body), (0, 4))
            }
            RequestType::CommitOffsets { group } => {
                let body = self.offsets_request(group).with_producer_id(producer_id).with_producer_epoch(epoch);
                (RequestKind::TxnOffsetCommit(body), (3, if self.is_v2 { 5 } else { 4 }))
            }
            RequestType::EndTransaction { is_commit, is_v2 } => {
                let body = EndTxnRequest::default()
                    .with_transactional_id(id)
                    .with_producer_id(producer_id)
                    .with_producer_epoch(epoch)
                    .with_committed(*is_commit);
                (RequestKind::EndTxn(body), (0, if *is_v2 { 5 } else { 4 }))
            }
        }
    }

    fn pending_topics(&self) -> Vec<AddPartitionsToTxnTopic> {
        let mut topics: OrderedMap<&str, Vec<i32>> = OrderedMap::new();
        for partition in &self.pending_partitions {
            topics.entry(&partition.topic).or_default().push(partition.partition);
        }
        let topic = |(name, partitions)| {
            AddPartitionsToTxnTopic::default().with_name(topic_name(name)).with_partitions(partitions)
        };
        topics.into_iter().map(topic).collect()
    }

    fn offsets_request(&self, group: &ConsumerGroupMetadata) -> TxnOffsetCommitRequest {
        let mut topics: OrderedMap<&str, Vec<TxnOffsetCommitRequestPartition>> = OrderedMap::new();
        for (partition, offset) in &self.pending_offsets {
            topics.entry(&partition.topic).or_default().push(
                TxnOffsetCommitRequestPartition::default()
                    .with_partition_index(partition.partition)
                    .with_committed_offset(offset.offset)
                    .with_committed_leader_epoch(offset.leader_epoch.unwrap_or(-1))
                    .with_committed_metadata(Some(str_bytes(&offset.metadata))),
            );
        }
        let topic = |(name, partitions)| {
            TxnOffsetCommitRequestTopic::default().with_name(topic_name(name)).with_partitions(partitions)
        };
        TxnOffsetCommitRequest::default()
            .with_transactional_id(transactional_id(&self.id))
            .with_group_id(group_id(&group.group_id))
            .with_generation_id(group.generation_id)
            .with_member_id(str_bytes(&group.member_id))
            .with_group_instance_id(group.group_instance_id.as_deref().map(str_bytes))
            .with_topics(topics.into_iter().map(topic).collect())
    }
}
