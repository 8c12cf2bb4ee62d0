//! The transactional checks of a Produce request (`ReplicaManager.handleProduceAppend`). Depending on the request version and
//! configuration, the broker verifies partitions with the coordinator or adds them to the transaction before the append.

use super::verify::{DeferredRequest, SupportedOperation, Unverified};
use crate::{connections::RequestId, node::Broker, transaction::state::Producer};
use bytes::Bytes;
use ottla_records::Batches;
use ottla_wire::{ErrorCode, TopicPartition, messages::ProduceRequest};
use ottla_world::Context;

/// The first Produce version in which the broker adds partitions to the transaction.
const ADDS_PARTITIONS_VERSION: i16 = 12;
/// The first Produce version that supports `TRANSACTION_ABORTABLE`.
const NEW_ERRORS_VERSION: i16 = 11;

/// The position of a batch's magic byte. Transactions require magic 2.
const MAGIC_AT: usize = 16;
/// The position of the low byte of a batch's attributes.
const ATTRIBUTES_AT: usize = 22;
const IS_TRANSACTIONAL: u8 = 1 << 4;

impl Broker {
    pub(crate) fn produce(&mut self, cx: &mut Context<'_>, id: RequestId, version: i16, request: ProduceRequest) {
        if request.transactional_id.is_none() && has_transactional_records(&request) {
            return self.reject_produce(cx, id, &request, ErrorCode::TransactionalIdAuthorizationFailed);
        }
        let support = match version {
            ADDS_PARTITIONS_VERSION.. => SupportedOperation::Add,
            NEW_ERRORS_VERSION => SupportedOperation::Verify,
            _ => SupportedOperation::OldErrors,
        };
        let is_needed = support == SupportedOperation::Add || self.config.verifies_transactions();
        let transactional_id = request.transactional_id.clone().filter(|_| is_needed);
        let Some(transactional_id) = transactional_id else {
            return self.produce_verified(cx, id, (version, request), &Default::default());
        };
        let (mut batches, mut producer) = (Vec::new(), None);
        for topic in &request.topic_data {
            let by_id = !topic.topic_id.is_nil();
            let known = if by_id { self.image.topic_by_id(topic.topic_id) } else { self.image.topic(&topic.name) };
            let Some(known) = known else { continue };
            for data in &topic.partition_data {
                let records = data.records.clone().unwrap_or_default();
                // A second batch is invalid. It must not start a transaction, since the authorizer sees only the first.
                let first = Batches::new(records).next().and_then(Result::ok);
                if let Some(batch) = first.filter(|b| b.header.has_producer_id() && b.header.is_transactional()) {
                    let batch_producer = Producer { id: batch.header.producer_id, epoch: batch.header.producer_epoch };
                    if *producer.get_or_insert(batch_producer) != batch_producer {
                        return self.reject_produce(cx, id, &request, ErrorCode::InvalidProducerIdMapping);
                    }
                    let topic_partition = (known.id, data.index);
                    let is_first =
                        batches.last().is_none_or(|last: &Unverified| last.topic_partition != topic_partition);
                    if is_first {
                        let name = TopicPartition::new(known.name.clone(), data.index);
                        let base_sequence = batch.header.base_sequence;
                        batches.push(Unverified { topic_partition, name, base_sequence });
                    }
                }
            }
        }
        match producer {
            Some(producer) => {
                self.verify(
                    cx,
                    id,
                    DeferredRequest::Produce(version, request),
                    (transactional_id, producer, support),
                    batches,
                );
            }
            None => self.produce_verified(cx, id, (version, request), &Default::default()),
        }
    }
}

/// Whether the first batch of any partition has the transactional flag.
pub(crate) fn has_transactional_records(request: &ProduceRequest) -> bool {
    let partitions = request.topic_data.iter().flat_map(|topic| &topic.partition_data);
    let byte = |records: &Bytes, at: usize| records.get(at).copied().unwrap_or_default();
    partitions
        .filter_map(|data| data.records.as_ref())
        .any(|records| byte(records, MAGIC_AT) == 2 && byte(records, ATTRIBUTES_AT) & IS_TRANSACTIONAL != 0)
}
