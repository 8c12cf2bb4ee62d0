//! The scripted broker's transaction coordinator, for one producer. Under the KIP-890 protocol, each transaction ends with an
//! epoch bump.

use ottla_wire::{
    ErrorCode, ProducerId, RequestKind, ResponseKind,
    messages::add_partitions_to_txn_response::{AddPartitionsToTxnPartitionResult, AddPartitionsToTxnTopicResult},
    messages::txn_offset_commit_response::{TxnOffsetCommitResponsePartition, TxnOffsetCommitResponseTopic},
    messages::*,
};

/// The producer ID that the coordinator assigns to every producer.
const PRODUCER_ID: ProducerId = ProducerId(4000);

#[derive(Clone, Debug, Default)]
pub(crate) struct FakeTransactions {
    epoch: i16,
    /// A log of operations, such as `commit epoch 1` and `offset 5 epoch 1`.
    pub(crate) events: Vec<String>,
}

impl FakeTransactions {
    pub(crate) fn respond(&mut self, version: i16, body: &RequestKind, error: ErrorCode) -> Option<ResponseKind> {
        let code = error.code();
        Some(match body {
            RequestKind::InitProducerId(body) => {
                if body.transactional_id.is_some() && error.is_none() {
                    self.events.push(format!("init after epoch {}", body.producer_epoch));
                    self.epoch += 1;
                }
                let response = InitProducerIdResponse::default().with_error_code(code).with_producer_id(PRODUCER_ID);
                ResponseKind::InitProducerId(response.with_producer_epoch(self.epoch))
            }
            RequestKind::AddPartitionsToTxn(body) => {
                let topics = body.v3_and_below_topics.iter().map(|topic| {
                    let template = AddPartitionsToTxnPartitionResult::default().with_partition_error_code(code);
                    let results = topic.partitions.iter().map(|index| template.clone().with_partition_index(*index));
                    AddPartitionsToTxnTopicResult::default()
                        .with_name(topic.name.clone())
                        .with_results_by_partition(results.collect())
                });
                self.events.push(format!("partitions {:?}", body.v3_and_below_topics[0].partitions));
                let response = AddPartitionsToTxnResponse::default();
                ResponseKind::AddPartitionsToTxn(response.with_results_by_topic_v3_and_below(topics.collect()))
            }
            RequestKind::AddOffsetsToTxn(body) => {
                self.events.push(format!("group {}", body.group_id.as_str()));
                ResponseKind::AddOffsetsToTxn(AddOffsetsToTxnResponse::default().with_error_code(code))
            }
            RequestKind::TxnOffsetCommit(body) => {
                let topics = body.topics.iter().map(|topic| {
                    let template = TxnOffsetCommitResponsePartition::default().with_error_code(code);
                    let results =
                        topic.partitions.iter().map(|p| template.clone().with_partition_index(p.partition_index));
                    let topic_result = TxnOffsetCommitResponseTopic::default().with_name(topic.name.clone());
                    topic_result.with_partitions(results.collect())
                });
                let offset = body.topics[0].partitions[0].committed_offset;
                self.events.push(format!("offset {offset} epoch {}", body.producer_epoch));
                ResponseKind::TxnOffsetCommit(TxnOffsetCommitResponse::default().with_topics(topics.collect()))
            }
            RequestKind::EndTxn(body) => {
                let mut response = EndTxnResponse::default().with_error_code(code);
                if error.is_none() {
                    let outcome = if body.committed { "commit" } else { "abort" };
                    self.events.push(format!("{outcome} epoch {}", body.producer_epoch));
                    if version >= 5 {
                        self.epoch += 1;
                        response = response.with_producer_id(PRODUCER_ID).with_producer_epoch(self.epoch);
                    }
                }
                ResponseKind::EndTxn(response)
            }
            _ => return None,
        })
    }
}
