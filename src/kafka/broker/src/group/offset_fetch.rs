//! Handles OffsetFetch (`OffsetMetadataManager.fetchOffsets`). A partition with no committed offset returns -1, whether or not
//! the group exists.

use super::{Decision, GroupCoordinator, RequestContext, kinds::Group, record::Committed};
use ottla_collections::OrderedMap;
use ottla_wire::{
    ErrorCode, ResponseKind,
    messages::{
        OffsetFetchRequest, OffsetFetchResponse,
        offset_fetch_request::{OffsetFetchRequestTopic, OffsetFetchRequestTopics},
        offset_fetch_response::{
            OffsetFetchResponseGroup, OffsetFetchResponsePartition, OffsetFetchResponsePartitions,
            OffsetFetchResponseTopic, OffsetFetchResponseTopics,
        },
    },
    str_bytes, topic_name,
};

type TopicPartitions = Vec<(String, Vec<i32>)>;

impl GroupCoordinator {
    pub(super) fn fetch_offsets(&mut self, ctx: &RequestContext<'_>, r: &OffsetFetchRequest) -> Vec<Decision> {
        if ctx.version < 8 {
            let partition = self.partition_for(&r.group_id);
            let requested: Option<TopicPartitions> = r
                .topics
                .as_ref()
                .map(|by_topic| by_topic.iter().map(|t| (t.name.to_string(), t.partition_indexes.clone())).collect());
            let response = match self.offsets_of(&r.group_id, None, requested, r.require_stable) {
                Ok(found) => {
                    OffsetFetchResponse::default().with_topics(found.into_iter().map(legacy_topic_row).collect())
                }
                // Version 1 has no top-level error code.
                Err(error) if ctx.version < 2 => {
                    let topic = |topic: &OffsetFetchRequestTopic| {
                        let rows = topic.partition_indexes.iter().map(|index| (*index, Err(error))).collect();
                        legacy_topic_row(TopicOffsets { topic: topic.name.to_string(), rows })
                    };
                    OffsetFetchResponse::default().with_topics(r.topics.iter().flatten().map(topic).collect())
                }
                Err(error) => OffsetFetchResponse::default().with_error_code(error.code()),
            };
            return Self::respond(partition, ctx.id, ResponseKind::OffsetFetch(response));
        }
        let mut groups = Vec::new();
        for g in &r.groups {
            // From version 10, requests use topic IDs. An empty name means that the ID is unknown.
            let by_id = ctx.version >= 10;
            let (known, unknown): (Vec<_>, Vec<_>) =
                g.topics.iter().flatten().partition(|topic| !by_id || !topic.name.is_empty());
            let known = known.into_iter().map(|t| (t.name.to_string(), t.partition_indexes.clone()));
            let requested: Option<TopicPartitions> = g.topics.is_some().then(|| known.collect());
            let row = OffsetFetchResponseGroup::default().with_group_id(g.group_id.clone());
            let member = g.member_id.as_deref().map(|id| (id, g.member_epoch));
            groups.push(match self.offsets_of(&g.group_id, member, requested, r.require_stable) {
                Ok(found) if by_id => {
                    let row_of = |found: TopicOffsets| Some((ctx.topics.topic_id(&found.topic)?, found));
                    let known = found.into_iter().filter_map(row_of).map(|(id, row)| topic_row(row).with_topic_id(id));
                    row.with_topics(known.chain(unknown.into_iter().map(unknown_topic)).collect())
                }
                Ok(found) => row.with_topics(found.into_iter().map(topic_row).collect()),
                Err(error) => row.with_error_code(error.code()),
            });
        }
        let response = ResponseKind::OffsetFetch(OffsetFetchResponse::default().with_groups(groups));
        Self::respond(0, ctx.id, response)
    }

    /// Returns the requested offsets, or all of them. `member` is the sender's member ID and epoch. With `require_stable`,
    /// offsets pending in a transaction return `UNSTABLE_OFFSET_COMMIT` (KIP-447).
    fn offsets_of(
        &self,
        group: &str,
        member: Option<(&str, i32)>,
        requested: Option<TopicPartitions>,
        require_stable: bool,
    ) -> Result<Vec<TopicOffsets>, ErrorCode> {
        let shard = self.shards.get(&self.partition_for(group)).ok_or(ErrorCode::NotCoordinator)?;
        match (shard.groups.get(group), member) {
            (Some(Group::Consumer(group)), Some((id, epoch))) => group.validate_fetch(id, epoch)?,
            (Some(Group::Streams(group)), Some((id, epoch))) => group.validate_fetch(id, epoch)?,
            _ => {}
        }
        let offsets = shard.offsets.for_group(group);
        let requested = requested.unwrap_or_else(|| {
            let mut by_topic: OrderedMap<String, Vec<i32>> = OrderedMap::new();
            offsets.keys().for_each(|(topic, p)| by_topic.entry(topic.clone()).or_default().push(*p));
            by_topic.into_iter().collect()
        });
        let found = |(topic, partitions): (String, Vec<i32>)| {
            let row = |index: i32| {
                let topic_partition = (topic.clone(), index);
                match require_stable && shard.pending.has(group, &topic_partition) {
                    true => (index, Err(ErrorCode::UnstableOffsetCommit)),
                    false => (index, Ok(offsets.get(&topic_partition).cloned())),
                }
            };
            let rows = partitions.into_iter().map(row).collect();
            TopicOffsets { topic, rows }
        };
        Ok(requested.into_iter().map(found).collect())
    }
}

struct TopicOffsets {
    topic: String,
    rows: Vec<(i32, Result<Option<Committed>, ErrorCode>)>,
}

fn unknown_topic(topic: &OffsetFetchRequestTopics) -> OffsetFetchResponseTopics {
    let rows = topic.partition_indexes.iter().map(|index| (*index, Err(ErrorCode::UnknownTopicId))).collect();
    topic_row(TopicOffsets { topic: String::new(), rows }).with_topic_id(topic.topic_id)
}

fn topic_row(found: TopicOffsets) -> OffsetFetchResponseTopics {
    let row = |(index, committed): (i32, Result<Option<Committed>, ErrorCode>)| {
        let row = OffsetFetchResponsePartitions::default().with_partition_index(index);
        let row = row.with_error_code(committed.as_ref().err().copied().unwrap_or(ErrorCode::None).code());
        match committed.ok().flatten() {
            Some(c) => row
                .with_committed_offset(c.offset)
                .with_committed_leader_epoch(c.leader_epoch)
                .with_metadata(Some(str_bytes(&c.metadata))),
            None => row.with_committed_offset(-1).with_committed_leader_epoch(-1).with_metadata(Some(str_bytes(""))),
        }
    };
    let rows = found.rows.into_iter().map(row).collect();
    OffsetFetchResponseTopics::default().with_name(topic_name(&found.topic)).with_partitions(rows)
}

fn legacy_topic_row(found: TopicOffsets) -> OffsetFetchResponseTopic {
    let row = |(index, committed): (i32, Result<Option<Committed>, ErrorCode>)| {
        let row = OffsetFetchResponsePartition::default().with_partition_index(index);
        let row = row.with_error_code(committed.as_ref().err().copied().unwrap_or(ErrorCode::None).code());
        match committed.ok().flatten() {
            Some(c) => row
                .with_committed_offset(c.offset)
                .with_committed_leader_epoch(c.leader_epoch)
                .with_metadata(Some(str_bytes(&c.metadata))),
            None => row.with_committed_offset(-1).with_committed_leader_epoch(-1).with_metadata(Some(str_bytes(""))),
        }
    };
    let rows = found.rows.into_iter().map(row).collect();
    OffsetFetchResponseTopic::default().with_name(topic_name(&found.topic)).with_partitions(rows)
}
