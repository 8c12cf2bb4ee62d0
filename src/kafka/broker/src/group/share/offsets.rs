//! Handles AlterShareGroupOffsets and DeleteShareGroupOffsets, and deletes the state of deleted share groups.
//!
//! The group records each intended change before contacting the share coordinators, so that it can be retried after a failure.

use super::{
    Continuation, ShareGroupRecord, StateWork,
    group_update::ShareGroupUpdate,
    states::{Topic, Topics, topic_partitions},
};
use crate::{
    connections::RequestId,
    group::{
        AfterWrite, Clock, Decision, GroupCoordinator, RequestContext, RequestError, TopicLookup, UpdateContext,
        decision::Outcome, kinds::Group,
    },
    replica::TopicIdPartition,
    share::{ShareKey, StateOp},
};
use ottla_collections::OrderedMap;
use ottla_wire::{
    ErrorCode, GroupId, ResponseKind, Uuid,
    messages::{
        AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse, DeleteShareGroupOffsetsRequest,
        DeleteShareGroupOffsetsResponse,
        alter_share_group_offsets_response::{
            AlterShareGroupOffsetsResponsePartition as AlteredPartition,
            AlterShareGroupOffsetsResponseTopic as AlteredTopic,
        },
        delete_share_group_offsets_response::DeleteShareGroupOffsetsResponseTopic as DeletedTopic,
    },
    str_bytes, topic_name,
};
use std::collections::BTreeSet;

/// The share coordinators' results.
type StateResults = Vec<(ShareKey, Result<(), RequestError>)>;

fn text(error: ErrorCode) -> Option<ottla_wire::StrBytes> {
    (error != ErrorCode::None).then(|| str_bytes(error.message()))
}

fn altered_partition(partition: i32, error: ErrorCode) -> AlteredPartition {
    AlteredPartition::default()
        .with_partition_index(partition)
        .with_error_code(error.code())
        .with_error_message(text(error))
}

fn deleted_topic(id: Uuid, name: &str, error: ErrorCode) -> DeletedTopic {
    DeletedTopic::default()
        .with_topic_id(id)
        .with_topic_name(topic_name(name))
        .with_error_code(error.code())
        .with_error_message(text(error))
}

/// Builds an AlterShareGroupOffsets error response.
pub(crate) fn alter_error_response(err: &RequestError) -> AlterShareGroupOffsetsResponse {
    AlterShareGroupOffsetsResponse::default()
        .with_error_code(err.error.code())
        .with_error_message(Some(str_bytes(&err.text)))
}

pub(crate) fn delete_error_response(err: &RequestError) -> DeleteShareGroupOffsetsResponse {
    DeleteShareGroupOffsetsResponse::default()
        .with_error_code(err.error.code())
        .with_error_message(Some(str_bytes(&err.text)))
}

impl GroupCoordinator {
    /// Sets the start offsets of an empty group, creating the group if necessary (`alterShareGroupOffsets`).
    pub(in crate::group) fn alter_share_offsets(
        &self,
        ctx: &RequestContext<'_>,
        r: &AlterShareGroupOffsetsRequest,
    ) -> Vec<Decision> {
        let (partition, id, topics) = (self.partition_for(&r.group_id), ctx.id, ctx.topics);
        let env = UpdateContext { clock: ctx.clock(), topics, config: &self.config };
        let group = self.share_group(&r.group_id, true);
        let group = group.and_then(|group| match group {
            Some(group) if !group.members.is_empty() => Err(ErrorCode::NonEmptyGroup.into()),
            group => Ok(group),
        });
        let mut update = match group {
            Ok(Some(group)) => ShareGroupUpdate::for_group(env, group),
            Ok(None) => ShareGroupUpdate::first(env, &r.group_id),
            Err(err) => {
                return Self::respond(partition, id, ResponseKind::AlterShareGroupOffsets(alter_error_response(&err)));
            }
        };
        let (mut rows, mut initializing, mut ops) = (Vec::new(), Topics::new(), Vec::new());
        for topic in &r.topics {
            let known = topics.topic_id(&topic.topic_name);
            let mut partitions = Vec::new();
            for p in &topic.partitions {
                let valid_topic_id = known.filter(|_| topics.has_partition(&topic.topic_name, p.partition_index));
                let error = valid_topic_id.map_or(ErrorCode::UnknownTopicOrPartition, |_| ErrorCode::None);
                partitions.push(altered_partition(p.partition_index, error));
                let Some(topic_id) = valid_topic_id else { continue };
                let name = topic.topic_name.to_string();
                let topic_entry =
                    initializing.entry(topic_id).or_insert_with(|| Topic { name, partitions: BTreeSet::new() });
                topic_entry.partitions.insert(p.partition_index);
                let op = StateOp::Initialize { state_epoch: update.epoch, start_offset: p.start_offset };
                ops.push((ShareKey::new(&r.group_id, (topic_id, p.partition_index)), op));
            }
            let row = AlteredTopic::default().with_topic_name(topic.topic_name.clone());
            rows.push(row.with_topic_id(known.unwrap_or_default()).with_partitions(partitions));
        }
        let response = AlterShareGroupOffsetsResponse::default().with_responses(rows);
        if ops.is_empty() {
            return Self::respond(partition, id, ResponseKind::AlterShareGroupOffsets(response));
        }
        update.mark_initializing(&initializing);
        let then = Continuation::Altered { id, group: r.group_id.to_string(), response };
        update.out.after_write = Some(AfterWrite::States(StateWork { ops, then }));
        update.finish().decision(partition).into_iter().collect()
    }

    /// Looks up a share group. A missing group is `None` if `may_be_new` is set, and an error otherwise.
    fn share_group(&self, id: &str, may_be_new: bool) -> Result<Option<&super::ShareGroup>, RequestError> {
        match self.group(id) {
            Ok((_, Group::Share(group))) => Ok(Some(group)),
            Ok(_) => Err(RequestError::new(ErrorCode::GroupIdNotFound, format!("Group {id} is not a share group."))),
            Err(ErrorCode::GroupIdNotFound) if may_be_new => Ok(None),
            Err(ErrorCode::GroupIdNotFound) => {
                Err(RequestError::new(ErrorCode::GroupIdNotFound, format!("Group {id} not found.")))
            }
            Err(error) => Err(error.into()),
        }
    }

    /// Deletes an empty group's offsets for the given topics (`initiateDeleteShareGroupOffsets`).
    pub(in crate::group) fn delete_share_offsets(
        &self,
        ctx: &RequestContext<'_>,
        r: &DeleteShareGroupOffsetsRequest,
    ) -> Vec<Decision> {
        let (partition, id, topics) = (self.partition_for(&r.group_id), ctx.id, ctx.topics);
        let env = UpdateContext { clock: ctx.clock(), topics, config: &self.config };
        let respond = |response| Self::respond(partition, id, ResponseKind::DeleteShareGroupOffsets(response));
        let group = match self.share_group(&r.group_id, false) {
            Ok(Some(group)) if !group.members.is_empty() => {
                return respond(delete_error_response(&ErrorCode::NonEmptyGroup.into()));
            }
            Ok(Some(group)) => group,
            Ok(None) => return respond(delete_error_response(&ErrorCode::GroupIdNotFound.into())),
            Err(err) => return respond(delete_error_response(&err)),
        };
        let (mut rows, mut removed) = (Vec::new(), Topics::new());
        for topic in &r.topics {
            let name = topic.topic_name.to_string();
            let Some(topic_id) = topics.topic_id(&name) else {
                rows.push(deleted_topic(Uuid::nil(), &name, ErrorCode::UnknownTopicOrPartition));
                continue;
            };
            if let Some(known) = group.states.initialized.get(&topic_id) {
                removed.insert(topic_id, known.clone());
            } else if group.states.deleting.contains_key(&topic_id) {
                removed.insert(topic_id, Topic { name, partitions: (0..topics.partition_count(topic_id)).collect() });
            } else {
                let row = deleted_topic(Uuid::nil(), &name, ErrorCode::UnknownTopicOrPartition);
                rows.push(row.with_error_message(Some(str_bytes("There is no offset information to delete."))));
            }
        }
        let response = DeleteShareGroupOffsetsResponse::default().with_responses(rows);
        if removed.is_empty() {
            return respond(response);
        }
        let op = |topic_partition: TopicIdPartition| (ShareKey::new(&r.group_id, topic_partition), StateOp::Delete);
        let ops = topic_partitions(&removed).map(op).collect();
        let mut update = ShareGroupUpdate::for_group(env, group);
        update.update_states(|states| {
            states.initialized.retain(|topic, _| !removed.contains_key(topic));
            states.deleting.extend(removed.into_iter().map(|(id, topic)| (id, topic.name)));
        });
        let then = Continuation::OffsetsDeleted { id, group: r.group_id.to_string(), response };
        update.out.after_write = Some(AfterWrite::States(StateWork { ops, then }));
        update.finish().decision(partition).into_iter().collect()
    }

    /// Starts DeleteGroups by deleting share partition state (`sharePartitionDeleteRequests`). Returns `None` if there is no
    /// such state.
    pub(in crate::group) fn delete_states(
        &self,
        ctx: &RequestContext<'_>,
        groups: &[GroupId],
    ) -> Option<Vec<Decision>> {
        let topics = ctx.topics;
        let (mut records, mut ops) = (OrderedMap::<i32, Outcome>::new(), Vec::new());
        for group in groups {
            let Ok(Some(share)) = self.share_group(group, true) else { continue };
            if !share.members.is_empty() {
                continue;
            }
            let mut update =
                ShareGroupUpdate::for_group(UpdateContext { clock: ctx.clock(), topics, config: &self.config }, share);
            let mut removed = Vec::new();
            update.update_states(|states| removed = states.delete_all(topics));
            if !removed.is_empty() {
                ops.extend(
                    removed.into_iter().map(|topic_partition| (ShareKey::new(group, topic_partition), StateOp::Delete)),
                );
                records.entry(self.partition_for(group)).or_default().records.append(&mut update.finish().records);
            }
        }
        let mut decisions: Vec<Decision> =
            records.into_iter().filter_map(|(partition, out)| out.decision(partition)).collect();
        let then = Continuation::GroupsDeleted { id: ctx.id, groups: groups.to_vec() };
        decisions.last_mut()?.after_write = Some(AfterWrite::States(StateWork { ops, then }));
        Some(decisions)
    }

    /// Continues an operation after the share coordinators have responded.
    pub(crate) fn handle_state_results(
        &mut self,
        (now, wall_ms, topics): (ottla_world::Time, i64, &dyn TopicLookup),
        then: Continuation,
        results: StateResults,
    ) -> Vec<Decision> {
        let env = UpdateContext { clock: Clock { now, wall_ms }, topics, config: &self.config };
        let error = results.iter().find_map(|(_, result)| result.as_ref().err()).cloned();
        let topic_partitions = results.iter().map(|(key, _)| key.topic_partition);
        let (group, reply) = match then {
            Continuation::Initialized { group } => (group, None),
            Continuation::Altered { id, group, response } => {
                let reply = (id, ResponseKind::AlterShareGroupOffsets(with_errors(response, &results)));
                if error.is_some() {
                    return Self::respond(0, reply.0, reply.1);
                }
                (group, Some(reply))
            }
            Continuation::OffsetsDeleted { id, group, response } => {
                return self.offsets_deleted(env, id, &group, response, &results);
            }
            Continuation::GroupsDeleted { id, groups } => {
                let failed = results
                    .iter()
                    .filter_map(|(key, result)| result.as_ref().err().map(|err| (key.group.clone(), err.error)));
                return self.delete_now(id, &groups, &failed.collect());
            }
        };
        let partition = self.partition_for(&group);
        let mut out = Outcome::default();
        if let Ok(Some(share)) = self.share_group(&group, true) {
            let mut update = ShareGroupUpdate::for_group(env, share);
            update.update_states(|states| states.end(topic_partitions, error.is_none()));
            out = update.finish();
        }
        out.replies.extend(reply);
        out.decision(partition).into_iter().collect()
    }

    fn offsets_deleted(
        &self,
        env: UpdateContext<'_>,
        id: RequestId,
        group: &str,
        mut response: DeleteShareGroupOffsetsResponse,
        results: &StateResults,
    ) -> Vec<Decision> {
        let mut topics: OrderedMap<Uuid, ErrorCode> = OrderedMap::new();
        for (key, result) in results {
            let error = result.as_ref().err().map_or(ErrorCode::None, |err| err.error);
            let topic_entry = topics.entry(key.topic_partition.0).or_insert(ErrorCode::None);
            if *topic_entry == ErrorCode::None {
                *topic_entry = error;
            }
        }
        let name = |topic: Uuid| env.topics.topic_name(topic).unwrap_or_default();
        let mut rows: Vec<DeletedTopic> =
            topics.iter().map(|(id, error)| deleted_topic(*id, &name(*id), *error)).collect();
        rows.append(&mut response.responses);
        let mut out = Outcome::default();
        if let Ok(Some(share)) = self.share_group(group, true) {
            let mut update = ShareGroupUpdate::for_group(env, share);
            update.update_states(|states| {
                states.deleting.retain(|topic, _| topics.get(topic) != Some(&ErrorCode::None));
            });
            out = update.finish();
        }
        out.reply(id, ResponseKind::DeleteShareGroupOffsets(response.with_responses(rows)));
        out.decision(self.partition_for(group)).into_iter().collect()
    }

    /// Removes deleted topics from the share groups' state metadata (`maybeCleanupShareGroupState`).
    pub(crate) fn remove_deleted_topics(&self, exists: impl Fn(Uuid) -> bool) -> Vec<Decision> {
        let mut decisions = Vec::new();
        for (partition, shard) in &self.shards {
            let mut out = Outcome::default();
            for group in shard.groups.values() {
                let Group::Share(share) = group else { continue };
                let mut states = share.states.clone();
                states.retain(&exists);
                if states != share.states {
                    let record = ShareGroupRecord::States(Some(states));
                    out.records.push(crate::group::record::GroupRecord::Share { group: share.id.clone(), record });
                }
            }
            decisions.extend(out.decision(*partition));
        }
        decisions
    }

    /// The group's partitions whose state is initialized.
    pub(crate) fn initialized_states(&self, group: &str) -> Result<OrderedMap<Uuid, BTreeSet<i32>>, RequestError> {
        let share = self.share_group(group, true)?;
        let topics = share.into_iter().flat_map(|share| &share.states.initialized);
        Ok(topics.map(|(id, topic)| (*id, topic.partitions.clone())).collect())
    }
}

/// Adds per-partition errors to an AlterShareGroupOffsets response.
fn with_errors(mut response: AlterShareGroupOffsetsResponse, results: &StateResults) -> AlterShareGroupOffsetsResponse {
    let failed: OrderedMap<TopicIdPartition, &RequestError> =
        results.iter().filter_map(|(key, result)| Some((key.topic_partition, result.as_ref().err()?))).collect();
    for topic in &mut response.responses {
        for partition in &mut topic.partitions {
            if let Some(err) = failed.get(&(topic.topic_id, partition.partition_index)) {
                partition.error_code = err.error.code();
                partition.error_message = Some(str_bytes(&err.text));
            }
        }
    }
    response
}
