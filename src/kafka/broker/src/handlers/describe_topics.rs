//! Handles DescribeTopicPartitions (`DescribeTopicPartitionsRequestHandler`, KIP-966). Each page respects the partition limit,
//! and its cursor points to the next partition.

use super::metadata::{ids, is_internal, is_valid_name};
use crate::{connections::RequestId, node::Broker};
use ottla_controller::image::PartitionState;
use ottla_wire::{
    BrokerId, ErrorCode, ResponseKind, acl_ops,
    messages::{
        DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse,
        describe_topic_partitions_request::TopicRequest,
        describe_topic_partitions_response::{
            Cursor, DescribeTopicPartitionsResponsePartition, DescribeTopicPartitionsResponseTopic,
        },
    },
    topic_name,
};
use ottla_world::Context;
use std::collections::BTreeSet;

impl Broker {
    pub(crate) fn describe_topic_partitions(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        request: &DescribeTopicPartitionsRequest,
    ) {
        let (from, first) = match &request.cursor {
            Some(cursor) => (cursor.topic_name.to_string(), cursor.partition_index),
            None => (String::new(), 0),
        };
        let all_topics = request.topics.is_empty();
        let names: BTreeSet<String> = match all_topics {
            true => self.image.topic_ids().range(from.clone()..).map(|(name, _)| name.clone()).collect(),
            false => request.topics.iter().map(|t| t.name.to_string()).filter(|name| *name >= from).collect(),
        };
        if let Some(cursor) = &request.cursor
            && (cursor.partition_index < 0 || !(all_topics || names.contains(&from)))
        {
            return self.respond(cx, id, invalid_cursor_response(request));
        }
        let max = self.config.int("max.request.partition.size.limit");
        let mut remaining = request.response_partition_limit.min(max).max(1) as usize;
        let mut response = DescribeTopicPartitionsResponse::default();
        let listener = self.listener_of(id);
        for name in names {
            let first = if name == from { first } else { 0 };
            if remaining == 0 {
                response.next_cursor = Some(cursor(&name, 0));
                break;
            }
            let (topic, next) = self.described_topic(&name, first, remaining, &listener);
            remaining -= topic.partitions.len();
            response.topics.push(topic);
            if let Some(next) = next {
                response.next_cursor = Some(cursor(&name, next));
                break;
            }
        }
        self.respond(cx, id, ResponseKind::DescribeTopicPartitions(response));
    }

    /// Describes at most `max` partitions of a topic, and returns the next partition's index.
    fn described_topic(
        &self,
        name: &str,
        first: i32,
        max: usize,
        listener: &str,
    ) -> (DescribeTopicPartitionsResponseTopic, Option<i32>) {
        let row = DescribeTopicPartitionsResponseTopic::default()
            .with_name(Some(topic_name(name)))
            .with_is_internal(is_internal(name))
            .with_topic_authorized_operations(acl_ops::ON_TOPIC);
        let Some(topic) = self.image.topic(name) else {
            let valid = is_valid_name(name);
            let error = if valid { ErrorCode::UnknownTopicOrPartition } else { ErrorCode::InvalidTopicException };
            return (row.with_error_code(error.code()), None);
        };
        let mut rest = topic.partitions.range(first..);
        let rows =
            rest.by_ref().take(max).map(|(index, state)| self.described_partition(*index, state, listener)).collect();
        let next = rest.next().map(|(index, _)| *index);
        (row.with_topic_id(topic.id).with_partitions(rows), next)
    }

    fn described_partition(
        &self,
        index: i32,
        state: &PartitionState,
        listener: &str,
    ) -> DescribeTopicPartitionsResponsePartition {
        let has_live_leader = state.has_leader() && self.is_reachable(state.leader, listener);
        let error = if has_live_leader { ErrorCode::None } else { ErrorCode::LeaderNotAvailable };
        DescribeTopicPartitionsResponsePartition::default()
            .with_error_code(error.code())
            .with_partition_index(index)
            .with_leader_id(BrokerId(if has_live_leader { state.leader } else { -1 }))
            .with_leader_epoch(state.leader_epoch)
            .with_replica_nodes(ids(&state.replicas))
            .with_isr_nodes(ids(&state.isr))
            .with_eligible_leader_replicas(Some(ids(&state.elr)))
            .with_last_known_elr(Some(ids(&state.last_known_elr)))
            .with_offline_replicas(self.offline(state, listener))
    }
}

/// The error response for a cursor with a negative partition or a topic that is not in the request.
fn invalid_cursor_response(request: &DescribeTopicPartitionsRequest) -> ResponseKind {
    let row = |topic: &TopicRequest| {
        DescribeTopicPartitionsResponseTopic::default()
            .with_error_code(ErrorCode::InvalidRequest.code())
            .with_name(Some(topic.name.clone()))
            .with_topic_authorized_operations(acl_ops::NOT_ASKED_FOR)
    };
    DescribeTopicPartitionsResponse::default().with_topics(request.topics.iter().map(row).collect()).into()
}

fn cursor(name: &str, partition_index: i32) -> Cursor {
    Cursor::default().with_topic_name(topic_name(name)).with_partition_index(partition_index)
}
