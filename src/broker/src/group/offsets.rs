//! OffsetCommit and OffsetDelete (`OffsetMetadataManager`). Serves consumers and tools; invariant: an offset is what the last
//! replayed record says.

use super::{
    Decision, GroupCoordinator, RequestContext, TopicLookup,
    consumer::CommitCheck,
    kinds::Group,
    record::{Committed, GroupRecord},
};
use ottla_wire::{
    ErrorCode, ResponseKind,
    messages::{
        OffsetCommitRequest, OffsetCommitResponse, OffsetDeleteRequest, OffsetDeleteResponse,
        offset_commit_request::OffsetCommitRequestPartition,
        offset_commit_response::{OffsetCommitResponsePartition, OffsetCommitResponseTopic},
        offset_delete_response::{OffsetDeleteResponsePartition, OffsetDeleteResponseTopic},
    },
};
use ottla_world::mutation::{self, Mutation};

/// From this version on a member of a group that is not there is told so.
const GROUP_ID_NOT_FOUND_VERSION: i16 = 9;

impl GroupCoordinator {
    pub(super) fn commit(&mut self, asked: &RequestContext<'_>, r: &OffsetCommitRequest) -> Vec<Decision> {
        let partition = self.partition_for(&r.group_id);
        let (verdict, check) = match self.may_commit(asked, partition, r) {
            Ok(check) => (Ok(()), check),
            Err(error) => (Err(error), CommitCheck::All),
        };
        let mut records = Vec::new();
        let mut topics = Vec::new();
        for topic in &r.topics {
            let mut rows = Vec::new();
            for p in &topic.partitions {
                let checked = match self.check_offset(asked.topics, &topic.name, p) {
                    // Its id is that of no topic.
                    _ if topic.name.is_empty() && !topic.topic_id.is_nil() => Err(ErrorCode::UnknownTopicId),
                    Ok(()) => verdict.and_then(|()| {
                        check.allows(asked.topics.topic_id(&topic.name).unwrap_or_default(), p.partition_index)
                    }),
                    Err(error) => {
                        Err(verdict.err().filter(|_| error != ErrorCode::UnknownTopicOrPartition).unwrap_or(error))
                    }
                };
                if checked.is_ok() {
                    records.push(GroupRecord::Offset {
                        group: r.group_id.to_string(),
                        topic: topic.name.to_string(),
                        partition: p.partition_index,
                        value: Some(committed(asked, r.retention_time_ms, &topic.name, p)),
                    });
                }
                let code = checked.err().unwrap_or(ErrorCode::None).code();
                let row = OffsetCommitResponsePartition::default().with_partition_index(p.partition_index);
                rows.push(row.with_error_code(code));
            }
            let row = OffsetCommitResponseTopic::default().with_name(topic.name.clone()).with_topic_id(topic.topic_id);
            rows.sort_by_key(|row| !is_missing(row.error_code));
            topics.push(row.with_partitions(rows));
        }
        // What is not there is told first.
        topics.sort_by_key(|topic| !topic.partitions.iter().any(|row| is_missing(row.error_code)));
        let response = ResponseKind::OffsetCommit(OffsetCommitResponse::default().with_topics(topics));
        vec![Decision { partition, records, replies: vec![(asked.id, response)], ticket: None, log: Vec::new() }]
    }

    pub(super) fn check_offset(
        &self,
        topics: &dyn TopicLookup,
        topic: &str,
        p: &OffsetCommitRequestPartition,
    ) -> Result<(), ErrorCode> {
        if !topics.has_partition(topic, p.partition_index) {
            return Err(ErrorCode::UnknownTopicOrPartition);
        }
        let units = p.committed_metadata.as_ref().map_or(0, |m| m.encode_utf16().count() as u64);
        if units > self.config.metadata_max_units { Err(ErrorCode::OffsetMetadataTooLarge) } else { Ok(()) }
    }

    fn may_commit(
        &mut self,
        asked: &RequestContext<'_>,
        partition: i32,
        r: &OffsetCommitRequest,
    ) -> Result<CommitCheck, ErrorCode> {
        let shard = self.shards.get_mut(&partition).ok_or(ErrorCode::NotCoordinator)?;
        if mutation::is(Mutation::GenerationUnchecked) {
            return Ok(CommitCheck::All);
        }
        let generation = r.generation_id_or_member_epoch;
        match shard.groups.get_mut(&*r.group_id.0) {
            Some(Group::Classic(group)) => group.may_commit(asked, r).map(|()| CommitCheck::All),
            Some(Group::Consumer(group)) => group.may_commit(&r.member_id, generation, asked.version),
            Some(Group::Share(_)) => Err(ErrorCode::GroupIdNotFound),
            // The group of a tool, or of a consumer that assigns by itself, comes with its first offset.
            None if generation < 0 => Ok(CommitCheck::All),
            None if asked.version >= GROUP_ID_NOT_FOUND_VERSION => Err(ErrorCode::GroupIdNotFound),
            None => Err(ErrorCode::IllegalGeneration),
        }
    }

    pub(super) fn delete_offsets(&mut self, asked: &RequestContext<'_>, r: &OffsetDeleteRequest) -> Vec<Decision> {
        let partition = self.partition_for(&r.group_id);
        let refuse = |error: ErrorCode| {
            let response = OffsetDeleteResponse::default().with_error_code(error.code());
            Self::answer(partition, asked.id, ResponseKind::OffsetDelete(response))
        };
        if r.group_id.is_empty() {
            return refuse(ErrorCode::InvalidGroupId);
        }
        let Some(shard) = self.shards.get(&partition) else { return refuse(ErrorCode::NotCoordinator) };
        let Some(group) = shard.groups.get(&*r.group_id.0) else { return refuse(ErrorCode::GroupIdNotFound) };
        if let Err(error) = group.check_offset_delete() {
            return refuse(error);
        }
        let offsets = shard.offsets.for_group(&r.group_id);
        let (mut records, mut topics) = (Vec::new(), Vec::new());
        for topic in &r.topics {
            let mut rows = Vec::new();
            for p in &topic.partitions {
                let error = if !asked.topics.has_partition(&topic.name, p.partition_index) {
                    ErrorCode::UnknownTopicOrPartition
                } else if group.is_subscribed(&topic.name) {
                    ErrorCode::GroupSubscribedToTopic
                } else {
                    if offsets.contains_key(&(topic.name.to_string(), p.partition_index)) {
                        records.push(GroupRecord::no_offset(&r.group_id, &topic.name, p.partition_index));
                    }
                    ErrorCode::None
                };
                let row = OffsetDeleteResponsePartition::default().with_partition_index(p.partition_index);
                rows.push(row.with_error_code(error.code()));
            }
            rows.sort_by_key(|row| !is_missing(row.error_code));
            topics.push(OffsetDeleteResponseTopic::default().with_name(topic.name.clone()).with_partitions(rows));
        }
        // Before Kafka 4 a group without members goes with its last offset.
        if asked.kafka.has_zookeeper() && records.len() == offsets.len() && group.check_delete().is_ok() {
            records.extend(group.tombstones());
        }
        topics.sort_by_key(|topic| !topic.partitions.iter().any(|row| is_missing(row.error_code)));
        let response = ResponseKind::OffsetDelete(OffsetDeleteResponse::default().with_topics(topics));
        vec![Decision { partition, records, replies: vec![(asked.id, response)], ticket: None, log: Vec::new() }]
    }
}

/// Whether a row is about a topic or partition that is not there.
pub(super) fn is_missing(code: i16) -> bool {
    [ErrorCode::UnknownTopicOrPartition, ErrorCode::UnknownTopicId].iter().any(|error| error.code() == code)
}

pub(super) fn committed(
    asked: &RequestContext<'_>,
    retention_ms: i64,
    topic: &str,
    p: &OffsetCommitRequestPartition,
) -> Committed {
    Committed {
        offset: p.committed_offset,
        leader_epoch: p.committed_leader_epoch,
        metadata: p.committed_metadata.as_ref().map(|m| m.to_string()).unwrap_or_default(),
        timestamp_ms: asked.wall_ms,
        expire_timestamp_ms: (retention_ms >= 0).then(|| asked.wall_ms.saturating_add(retention_ms)),
        topic_id: asked.topics.topic_id(topic).unwrap_or_default(),
    }
}
