//! Handles DeleteRecords (`ReplicaManager.deleteRecords`, KIP-107). The response waits until every live replica has advanced
//! its log start offset, and reports the low watermark.

use super::order::by_topic;
use crate::{
    connections::RequestId,
    node::Broker,
    purgatory::DelayedDelete,
    replica::{Partition, Role, TopicIdPartition},
};
use ottla_collections::OrderedMap;
use ottla_wire::{
    ErrorCode, ResponseKind,
    messages::{
        DeleteRecordsRequest, DeleteRecordsResponse,
        delete_records_request::DeleteRecordsPartition,
        delete_records_response::{DeleteRecordsPartitionResult, DeleteRecordsTopicResult},
    },
};
use ottla_world::Context;

/// The special offset that means "delete up to the high watermark" (`DeleteRecordsRequest.HIGH_WATERMARK`).
const HIGH_WATERMARK: i64 = -1;

impl Broker {
    pub(crate) fn delete_records(&mut self, cx: &mut Context<'_>, id: RequestId, request: &DeleteRecordsRequest) {
        let (mut pending_partitions, mut topics) = (OrderedMap::new(), Vec::new());
        for topic in &request.topics {
            let mut rows = Vec::new();
            for requested in &topic.partitions {
                let row = DeleteRecordsPartitionResult::default().with_partition_index(requested.partition_index);
                rows.push(match self.delete_before(cx, &topic.name, requested) {
                    Ok((topic_partition, start)) => {
                        pending_partitions.insert(topic_partition, (start, topics.len(), rows.len()));
                        row
                    }
                    Err(error) => row.with_error_code(error.code()).with_low_watermark(-1),
                });
            }
            topics.push(DeleteRecordsTopicResult::default().with_name(topic.name.clone()).with_partitions(rows));
        }
        let response = DeleteRecordsResponse::default().with_topics(topics);
        let deadline = cx.now().plus_millis(u64::try_from(request.timeout_ms).unwrap_or(0));
        self.purgatory.deletes.insert(id, DelayedDelete { deadline, pending_partitions, response });
        self.try_delete(cx, id);
    }

    /// Advances a partition's log start offset, and returns the offset that all replicas must reach.
    fn delete_before(
        &mut self,
        cx: &mut Context<'_>,
        topic: &str,
        requested: &DeleteRecordsPartition,
    ) -> Result<(TopicIdPartition, i64), ErrorCode> {
        let image = self.image.topic(topic).ok_or(ErrorCode::UnknownTopicOrPartition)?;
        if !image.partitions.contains_key(&requested.partition_index) {
            return Err(ErrorCode::UnknownTopicOrPartition);
        }
        if super::metadata::is_internal(topic) {
            return Err(ErrorCode::InvalidTopicException);
        }
        let topic_partition = (image.id, requested.partition_index);
        let partition = self.replicas.partitions.get_mut(&topic_partition).filter(|p| p.is_leader());
        let partition = partition.ok_or(ErrorCode::NotLeaderOrFollower)?;
        let policy = partition.log.config().cleanup_policy;
        if policy.compact && !policy.delete {
            return Err(ErrorCode::PolicyViolation);
        }
        let offset = if requested.offset == HIGH_WATERMARK { partition.log.high_watermark() } else { requested.offset };
        if offset < 0 {
            return Err(ErrorCode::OffsetOutOfRange);
        }
        if let Err(error) = partition.log.advance_log_start(cx.disk(), offset) {
            self.replicas.note_error(cx, topic, &error);
            return Err(error.error_code());
        }
        self.replicas.moved.insert(topic_partition);
        Ok((topic_partition, offset))
    }

    /// Completes the request once every partition has reached its required low watermark, failed or timed out.
    pub(crate) fn try_delete(&mut self, cx: &mut Context<'_>, id: RequestId) {
        let Some(mut delayed) = self.purgatory.deletes.remove(&id) else { return };
        let timed_out = delayed.deadline <= cx.now();
        let mut remaining = OrderedMap::new();
        for (topic_partition, (start, topic, row)) in std::mem::take(&mut delayed.pending_partitions) {
            let low = self.low_watermark(topic_partition);
            let result = &mut delayed.response.topics[topic].partitions[row];
            let error = match low {
                Ok(low) if low >= start => ErrorCode::None,
                Ok(_) if !timed_out => {
                    remaining.insert(topic_partition, (start, topic, row));
                    continue;
                }
                Ok(_) => ErrorCode::RequestTimedOut,
                Err(error) => error,
            };
            result.error_code = error.code();
            result.low_watermark = low.unwrap_or(-1);
        }
        if remaining.is_empty() {
            let mut response = delayed.response;
            let topics = std::mem::take(&mut response.topics);
            response.topics = by_topic(topics, |topic| &topic.name, |t| &mut t.partitions, |row| row.partition_index);
            return self.respond(cx, id, ResponseKind::DeleteRecords(response));
        }
        delayed.pending_partitions = remaining;
        self.purgatory.deletes.insert(id, delayed);
    }

    /// The lowest log start offset among the live replicas (`Partition.lowWatermarkIfLeader`).
    fn low_watermark(&self, topic_partition: TopicIdPartition) -> Result<i64, ErrorCode> {
        let Some(Partition { log, role: Role::Leader(leader_state), .. }) =
            self.replicas.partitions.get(&topic_partition)
        else {
            return Err(ErrorCode::NotLeaderOrFollower);
        };
        let alive = leader_state.followers.iter().filter(|(id, _)| self.image.is_alive(**id));
        Ok(alive.map(|(_, follower)| follower.log_start_offset).fold(log.log_start_offset(), i64::min))
    }
}
