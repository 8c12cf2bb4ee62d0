//! Handles TxnOffsetCommit (`GroupCoordinatorService.commitTransactionalOffsets`). The offsets are ordinary transactional
//! records in `__consumer_offsets`, and take effect when the transaction commits.

use super::{
    OFFSETS_TOPIC,
    verify::{DeferredRequest, SupportedOperation, Unverified, Verified},
};
use crate::{
    connections::RequestId,
    group::RequestContext,
    handlers::PendingReplies,
    node::Broker,
    replica::{TopicIdPartition, coordinator_error},
    transaction::state::Producer,
};
use ottla_log::Verification;
use ottla_records::{BatchBuilder, Compression, NO_SEQUENCE, TimestampType};
use ottla_wire::{
    ErrorCode, ResponseKind, TopicPartition,
    messages::{
        TxnOffsetCommitRequest, TxnOffsetCommitResponse,
        txn_offset_commit_request::TxnOffsetCommitRequestPartition,
        txn_offset_commit_response::{TxnOffsetCommitResponsePartition, TxnOffsetCommitResponseTopic},
    },
};
use ottla_world::Context;

/// The first TxnOffsetCommit version in which the broker adds the partition to the transaction.
const ADDS_PARTITIONS_VERSION: i16 = 5;
/// The first TxnOffsetCommit version that supports `TRANSACTION_ABORTABLE`.
const NEW_ERRORS_VERSION: i16 = 4;

impl Broker {
    pub(crate) fn txn_offset_commit(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        version: i16,
        request: TxnOffsetCommitRequest,
    ) {
        if !request.topics.iter().any(|topic| {
            topic.partitions.iter().any(|row| self.image.partition(&topic.name, row.partition_index).is_some())
        }) {
            return self.respond(cx, id, error_response(&request, ErrorCode::UnknownTopicOrPartition, version).into());
        }
        let support = match version {
            ADDS_PARTITIONS_VERSION.. => SupportedOperation::Add,
            NEW_ERRORS_VERSION => SupportedOperation::Verify,
            _ => SupportedOperation::OldErrors,
        };
        let is_needed = support == SupportedOperation::Add || self.config.verifies_transactions();
        let Some(topic_partition) = self.offsets_partition(&request.group_id).filter(|_| is_needed) else {
            return self.commit_verified(cx, id, version, &request, &Verified::default());
        };
        let producer = Producer { id: request.producer_id.0, epoch: request.producer_epoch };
        let name = TopicPartition::new(OFFSETS_TOPIC, topic_partition.1);
        let batches = vec![Unverified { topic_partition, name, base_sequence: NO_SEQUENCE }];
        let transactional_id = request.transactional_id.clone();
        let deferred = DeferredRequest::Offsets(version, request);
        self.verify(cx, id, deferred, (transactional_id, producer, support), batches);
    }

    fn offsets_partition(&self, group: &str) -> Option<TopicIdPartition> {
        self.image.topic(OFFSETS_TOPIC).map(|topic| (topic.id, self.groups.partition_for(group)))
    }

    /// Appends the offsets after partition verification, or responds with its error.
    pub(super) fn commit_verified(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        version: i16,
        request: &TxnOffsetCommitRequest,
        verified: &Verified,
    ) {
        let topic_partition = self.offsets_partition(&request.group_id).ok_or(ErrorCode::NotCoordinator);
        if let Some(error) = topic_partition.ok().and_then(|topic_partition| verified.errors.get(&topic_partition)) {
            return self.respond(cx, id, error_response(request, coordinator_error(*error), version).into());
        }
        let (now, wall_ms, topics) = (cx.now(), cx.wall_ms(), self.image.as_ref());
        let context = RequestContext {
            id,
            now,
            wall_ms,
            rng: cx.rng(),
            client_id: "",
            version,
            kafka: self.config.version,
            topics,
        };
        let (records, response) = self.groups.commit_in_transaction(&context, request);
        if records.is_empty() {
            return self.respond(cx, id, ResponseKind::TxnOffsetCommit(response));
        }
        let mut batch = BatchBuilder::new(Compression::None, None, TimestampType::CreateTime);
        batch.set_producer(request.producer_id.0, request.producer_epoch, NO_SEQUENCE);
        batch.set_transactional(true);
        let encoded: Vec<_> = records.iter().map(|record| record.encode()).collect();
        encoded.iter().for_each(|(key, value)| batch.append(wall_ms, Some(key), value.as_deref(), &[]));
        let appended = topic_partition.and_then(|topic_partition| {
            let verification = match self.config.verifies_transactions() {
                true => Verification::Needed(verified.guards.get(&topic_partition).copied()),
                false => Verification::Off,
            };
            let done = self.replicas.append_for_coordinator(cx, topic_partition, batch.build(0, -1), verification);
            done.map(|required| (topic_partition, required)).map_err(coordinator_error)
        });
        match appended {
            Ok((topic_partition, required)) => {
                for (key, value) in &encoded {
                    self.groups.replay_in_transaction(topic_partition.1, request.producer_id.0, key, value.as_ref());
                }
                let reply = (id, ResponseKind::TxnOffsetCommit(response));
                self.pending_replies.push(PendingReplies::one(now, topic_partition, required, reply));
                self.send_committed(cx);
            }
            Err(error) => self.respond(cx, id, error_response(request, error, version).into()),
        }
    }
}

/// Builds a response with the same error for every partition.
fn error_response(request: &TxnOffsetCommitRequest, error: ErrorCode, version: i16) -> TxnOffsetCommitResponse {
    let error = match error {
        ErrorCode::CoordinatorLoadInProgress if version < 2 => ErrorCode::CoordinatorNotAvailable,
        error => error,
    };
    let topics = request.topics.iter().map(|topic| {
        let row = |requested: &TxnOffsetCommitRequestPartition| {
            let row = TxnOffsetCommitResponsePartition::default().with_partition_index(requested.partition_index);
            row.with_error_code(error.code())
        };
        let rows = topic.partitions.iter().map(row).collect();
        TxnOffsetCommitResponseTopic::default().with_name(topic.name.clone()).with_partitions(rows)
    });
    TxnOffsetCommitResponse::default().with_topics(topics.collect())
}
