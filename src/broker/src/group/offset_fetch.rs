//! Handles OffsetFetch (`OffsetMetadataManager.fetchOffsets`). A partition with no committed offset returns -1, whether or not
//! the group exists.

use super::{Decision, GroupCoordinator, RequestContext, kinds::Group, record::Committed};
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
use std::collections::BTreeMap;

type TopicPartitions = Vec<(String, Vec<i32>)>;

impl GroupCoordinator {
    pub(super) fn fetch_offsets(&mut self, ctx: &RequestContext<'_>, r: &OffsetFetchRequest) -> Vec<Decision> {
        if ctx.version < 8 {
            let partition = self.partition_for(&r.group_id);
            let wanted: Option<TopicPartitions> = r
                .topics
                .as_ref()
                .map(|all| all.iter().map(|t| (t.name.to_string(), t.partition_indexes.clone())).collect());
            let response = match self.offsets_of(&r.group_id, None, wanted, r.require_stable) {
                Ok(found) => OffsetFetchResponse::default().with_topics(found.into_iter().map(old_topic).collect()),
                // Version 1 has no top-level error code.
                Err(error) if ctx.version < 2 => {
                    let topic = |topic: &OffsetFetchRequestTopic| {
                        let rows = topic.partition_indexes.iter().map(|index| (*index, Err(error))).collect();
                        old_topic(Found { topic: topic.name.to_string(), rows })
                    };
                    OffsetFetchResponse::default().with_topics(r.topics.iter().flatten().map(topic).collect())
                }
                Err(error) => OffsetFetchResponse::default().with_error_code(error.code()),
            };
            return Self::answer(partition, ctx.id, ResponseKind::OffsetFetch(response));
        }
        let mut groups = Vec::new();
        for g in &r.groups {
            // From version 10, requests use topic IDs. An empty name means that the ID is unknown.
            let by_id = ctx.version >= 10;
            let (known, unknown): (Vec<_>, Vec<_>) =
                g.topics.iter().flatten().partition(|topic| !by_id || !topic.name.is_empty());
            let known = known.into_iter().map(|t| (t.name.to_string(), t.partition_indexes.clone()));
            let wanted: Option<TopicPartitions> = g.topics.is_some().then(|| known.collect());
            let row = OffsetFetchResponseGroup::default().with_group_id(g.group_id.clone());
            let member = g.member_id.as_deref().map(|id| (id, g.member_epoch));
            groups.push(match self.offsets_of(&g.group_id, member, wanted, r.require_stable) {
                Ok(found) if by_id => {
                    let row_of = |found: Found| Some((ctx.topics.topic_id(&found.topic)?, found));
                    let known = found.into_iter().filter_map(row_of).map(|(id, row)| topic_row(row).with_topic_id(id));
                    row.with_topics(known.chain(unknown.into_iter().map(unknown_topic)).collect())
                }
                Ok(found) => row.with_topics(found.into_iter().map(topic_row).collect()),
                Err(error) => row.with_error_code(error.code()),
            });
        }
        let response = ResponseKind::OffsetFetch(OffsetFetchResponse::default().with_groups(groups));
        Self::answer(0, ctx.id, response)
    }

    /// Returns the requested offsets, or all of them. `member` is the sender's member ID and epoch. With `require_stable`,
    /// offsets pending in a transaction return `UNSTABLE_OFFSET_COMMIT` (KIP-447).
    fn offsets_of(
        &self,
        group: &str,
        member: Option<(&str, i32)>,
        wanted: Option<TopicPartitions>,
        require_stable: bool,
    ) -> Result<Vec<Found>, ErrorCode> {
        let shard = self.shards.get(&self.partition_for(group)).ok_or(ErrorCode::NotCoordinator)?;
        if let (Some(Group::Consumer(consumers)), Some((id, epoch))) = (shard.groups.get(group), member) {
            consumers.may_fetch(id, epoch)?;
        }
        let offsets = shard.offsets.for_group(group);
        let wanted = wanted.unwrap_or_else(|| {
            let mut all: BTreeMap<String, Vec<i32>> = BTreeMap::new();
            offsets.keys().for_each(|(topic, p)| all.entry(topic.clone()).or_default().push(*p));
            all.into_iter().collect()
        });
        let found = |(topic, partitions): (String, Vec<i32>)| {
            let row = |index: i32| {
                let place = (topic.clone(), index);
                match require_stable && shard.pending.has(group, &place) {
                    true => (index, Err(ErrorCode::UnstableOffsetCommit)),
                    false => (index, Ok(offsets.get(&place).cloned())),
                }
            };
            let rows = partitions.into_iter().map(row).collect();
            Found { topic, rows }
        };
        Ok(wanted.into_iter().map(found).collect())
    }
}

struct Found {
    topic: String,
    rows: Vec<(i32, Result<Option<Committed>, ErrorCode>)>,
}

fn unknown_topic(topic: &OffsetFetchRequestTopics) -> OffsetFetchResponseTopics {
    let rows = topic.partition_indexes.iter().map(|index| (*index, Err(ErrorCode::UnknownTopicId))).collect();
    topic_row(Found { topic: String::new(), rows }).with_topic_id(topic.topic_id)
}

fn topic_row(found: Found) -> OffsetFetchResponseTopics {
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

fn old_topic(found: Found) -> OffsetFetchResponseTopic {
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
