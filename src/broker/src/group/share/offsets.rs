//! Where a share group stands, changed by tools: AlterShareGroupOffsets, DeleteShareGroupOffsets, and the states of groups that are
//! deleted. Serves admin clients.
//!
//! Invariant: the group says which states come and go before share coordinators are asked, so that it can be done again if that fails.

use super::{
    Continuation, ShareGroupRecord, StateWork,
    states::{Topic, Topics, places},
    step::ShareStep,
};
use crate::{
    connections::RequestId,
    group::{
        AfterWrite, Clock, Decision, GroupCoordinator, Refusal, RequestContext, StepContext, TopicLookup,
        decision::Outcome, kinds::Group,
    },
    replica::TopicIdPartition,
    share::{ShareKey, StateOp},
};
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
use std::collections::{BTreeMap, BTreeSet};

/// What share coordinators said.
type Answers = Vec<(ShareKey, Result<(), Refusal>)>;

fn text(error: ErrorCode) -> Option<ottla_wire::StrBytes> {
    (error != ErrorCode::None).then(|| str_bytes(error.message()))
}

fn altered(partition: i32, error: ErrorCode) -> AlteredPartition {
    AlteredPartition::default()
        .with_partition_index(partition)
        .with_error_code(error.code())
        .with_error_message(text(error))
}

fn deleted(id: Uuid, name: &str, error: ErrorCode) -> DeletedTopic {
    DeletedTopic::default()
        .with_topic_id(id)
        .with_topic_name(topic_name(name))
        .with_error_code(error.code())
        .with_error_message(text(error))
}

/// The same answers, but they failed.
pub(crate) fn failed_alter(refusal: &Refusal) -> AlterShareGroupOffsetsResponse {
    AlterShareGroupOffsetsResponse::default()
        .with_error_code(refusal.error.code())
        .with_error_message(Some(str_bytes(&refusal.text)))
}

pub(crate) fn failed_delete(refusal: &Refusal) -> DeleteShareGroupOffsetsResponse {
    DeleteShareGroupOffsetsResponse::default()
        .with_error_code(refusal.error.code())
        .with_error_message(Some(str_bytes(&refusal.text)))
}

impl GroupCoordinator {
    /// Has a group without members begin elsewhere (`alterShareGroupOffsets`). A group that is not there comes into being.
    pub(in crate::group) fn alter_share_offsets(
        &self,
        asked: &RequestContext<'_>,
        r: &AlterShareGroupOffsetsRequest,
    ) -> Vec<Decision> {
        let (partition, id, topics) = (self.partition_for(&r.group_id), asked.id, asked.topics);
        let scene = StepContext { clock: asked.clock(), topics, config: &self.config };
        let group = self.share_group(&r.group_id, true);
        let group = group.and_then(|group| match group {
            Some(group) if !group.members.is_empty() => Err(ErrorCode::NonEmptyGroup.into()),
            group => Ok(group),
        });
        let mut step = match group {
            Ok(Some(group)) => ShareStep::for_group(scene, group),
            Ok(None) => ShareStep::first(scene, &r.group_id),
            Err(refusal) => {
                return Self::answer(partition, id, ResponseKind::AlterShareGroupOffsets(failed_alter(&refusal)));
            }
        };
        let (mut rows, mut begun, mut ops) = (Vec::new(), Topics::new(), Vec::new());
        for topic in &r.topics {
            let known = topics.topic_id(&topic.topic_name);
            let mut partitions = Vec::new();
            for p in &topic.partitions {
                let place = known.filter(|_| topics.has_partition(&topic.topic_name, p.partition_index));
                let error = place.map_or(ErrorCode::UnknownTopicOrPartition, |_| ErrorCode::None);
                partitions.push(altered(p.partition_index, error));
                let Some(topic_id) = place else { continue };
                let name = topic.topic_name.to_string();
                let of_topic = begun.entry(topic_id).or_insert_with(|| Topic { name, partitions: BTreeSet::new() });
                of_topic.partitions.insert(p.partition_index);
                let op = StateOp::Initialize { state_epoch: step.epoch, start_offset: p.start_offset };
                ops.push((ShareKey::new(&r.group_id, (topic_id, p.partition_index)), op));
            }
            let row = AlteredTopic::default().with_topic_name(topic.topic_name.clone());
            rows.push(row.with_topic_id(known.unwrap_or_default()).with_partitions(partitions));
        }
        let response = AlterShareGroupOffsetsResponse::default().with_responses(rows);
        if ops.is_empty() {
            return Self::answer(partition, id, ResponseKind::AlterShareGroupOffsets(response));
        }
        step.announce(&begun);
        let then = Continuation::Altered { id, group: r.group_id.to_string(), response };
        step.out.ticket = Some(AfterWrite::States(StateWork { ops, then }));
        step.finish().decision(partition).into_iter().collect()
    }

    /// A share group; none if there is none of this name and that may be.
    fn share_group(&self, id: &str, may_be_new: bool) -> Result<Option<&super::ShareGroup>, Refusal> {
        match self.group(id) {
            Ok((_, Group::Share(group))) => Ok(Some(group)),
            Ok(_) => Err(Refusal::new(ErrorCode::GroupIdNotFound, format!("Group {id} is not a share group."))),
            Err(ErrorCode::GroupIdNotFound) if may_be_new => Ok(None),
            Err(ErrorCode::GroupIdNotFound) => {
                Err(Refusal::new(ErrorCode::GroupIdNotFound, format!("Group {id} not found.")))
            }
            Err(error) => Err(error.into()),
        }
    }

    /// Has a group without members forget where it stood in these topics (`initiateDeleteShareGroupOffsets`).
    pub(in crate::group) fn delete_share_offsets(
        &self,
        asked: &RequestContext<'_>,
        r: &DeleteShareGroupOffsetsRequest,
    ) -> Vec<Decision> {
        let (partition, id, topics) = (self.partition_for(&r.group_id), asked.id, asked.topics);
        let scene = StepContext { clock: asked.clock(), topics, config: &self.config };
        let answer = |response| Self::answer(partition, id, ResponseKind::DeleteShareGroupOffsets(response));
        let group = match self.share_group(&r.group_id, false) {
            Ok(Some(group)) if !group.members.is_empty() => {
                return answer(failed_delete(&ErrorCode::NonEmptyGroup.into()));
            }
            Ok(Some(group)) => group,
            Ok(None) => return answer(failed_delete(&ErrorCode::GroupIdNotFound.into())),
            Err(refusal) => return answer(failed_delete(&refusal)),
        };
        let (mut rows, mut gone) = (Vec::new(), Topics::new());
        for topic in &r.topics {
            let name = topic.topic_name.to_string();
            let Some(topic_id) = topics.topic_id(&name) else {
                rows.push(deleted(Uuid::nil(), &name, ErrorCode::UnknownTopicOrPartition));
                continue;
            };
            if let Some(known) = group.states.initialized.get(&topic_id) {
                gone.insert(topic_id, known.clone());
            } else if group.states.deleting.contains_key(&topic_id) {
                gone.insert(topic_id, Topic { name, partitions: (0..topics.partition_count(topic_id)).collect() });
            } else {
                let row = deleted(Uuid::nil(), &name, ErrorCode::UnknownTopicOrPartition);
                rows.push(row.with_error_message(Some(str_bytes("There is no offset information to delete."))));
            }
        }
        let response = DeleteShareGroupOffsetsResponse::default().with_responses(rows);
        if gone.is_empty() {
            return answer(response);
        }
        let op = |place: TopicIdPartition| (ShareKey::new(&r.group_id, place), StateOp::Delete);
        let ops = places(&gone).map(op).collect();
        let mut step = ShareStep::for_group(scene, group);
        step.change_states(|states| {
            states.initialized.retain(|topic, _| !gone.contains_key(topic));
            states.deleting.extend(gone.into_iter().map(|(id, topic)| (id, topic.name)));
        });
        let then = Continuation::OffsetsDeleted { id, group: r.group_id.to_string(), response };
        step.out.ticket = Some(AfterWrite::States(StateWork { ops, then }));
        step.finish().decision(partition).into_iter().collect()
    }

    /// Groups are to be deleted: states of share groups among them go first (`sharePartitionDeleteRequests`). None if there are none.
    pub(in crate::group) fn delete_states(
        &self,
        asked: &RequestContext<'_>,
        groups: &[GroupId],
    ) -> Option<Vec<Decision>> {
        let topics = asked.topics;
        let (mut records, mut ops) = (BTreeMap::<i32, Outcome>::new(), Vec::new());
        for group in groups {
            let Ok(Some(share)) = self.share_group(group, true) else { continue };
            if !share.members.is_empty() {
                continue;
            }
            let mut step =
                ShareStep::for_group(StepContext { clock: asked.clock(), topics, config: &self.config }, share);
            let mut gone = Vec::new();
            step.change_states(|states| gone = states.delete_all(topics));
            if !gone.is_empty() {
                ops.extend(gone.into_iter().map(|place| (ShareKey::new(group, place), StateOp::Delete)));
                records.entry(self.partition_for(group)).or_default().records.append(&mut step.finish().records);
            }
        }
        let mut decisions: Vec<Decision> =
            records.into_iter().filter_map(|(partition, out)| out.decision(partition)).collect();
        let then = Continuation::GroupsDeleted { id: asked.id, groups: groups.to_vec() };
        decisions.last_mut()?.ticket = Some(AfterWrite::States(StateWork { ops, then }));
        Some(decisions)
    }

    /// Share coordinators have answered: what follows.
    pub(crate) fn states_answered(
        &mut self,
        (now, wall_ms, topics): (ottla_world::Time, i64, &dyn TopicLookup),
        then: Continuation,
        answers: Answers,
    ) -> Vec<Decision> {
        let scene = StepContext { clock: Clock { now, wall_ms }, topics, config: &self.config };
        let error = answers.iter().find_map(|(_, result)| result.as_ref().err()).cloned();
        let places = answers.iter().map(|(key, _)| key.place);
        let (group, reply) = match then {
            Continuation::Begun { group } => (group, None),
            Continuation::Altered { id, group, response } => {
                let reply = (id, ResponseKind::AlterShareGroupOffsets(with_errors(response, &answers)));
                if error.is_some() {
                    return Self::answer(0, reply.0, reply.1);
                }
                (group, Some(reply))
            }
            Continuation::OffsetsDeleted { id, group, response } => {
                return self.offsets_deleted(scene, id, &group, response, &answers);
            }
            Continuation::GroupsDeleted { id, groups } => {
                let failed = answers.iter().filter_map(|(key, result)| {
                    result.as_ref().err().map(|refusal| (key.group.clone(), refusal.error))
                });
                return self.delete_now(id, &groups, &failed.collect());
            }
        };
        let partition = self.partition_for(&group);
        let mut out = Outcome::default();
        if let Ok(Some(share)) = self.share_group(&group, true) {
            let mut step = ShareStep::for_group(scene, share);
            step.change_states(|states| states.end(places, error.is_none()));
            out = step.finish();
        }
        out.replies.extend(reply);
        out.decision(partition).into_iter().collect()
    }

    fn offsets_deleted(
        &self,
        scene: StepContext<'_>,
        id: RequestId,
        group: &str,
        mut response: DeleteShareGroupOffsetsResponse,
        answers: &Answers,
    ) -> Vec<Decision> {
        let mut topics: BTreeMap<Uuid, ErrorCode> = BTreeMap::new();
        for (key, result) in answers {
            let error = result.as_ref().err().map_or(ErrorCode::None, |refusal| refusal.error);
            let of_topic = topics.entry(key.place.0).or_insert(ErrorCode::None);
            if *of_topic == ErrorCode::None {
                *of_topic = error;
            }
        }
        let name = |topic: Uuid| scene.topics.topic_name(topic).unwrap_or_default();
        let mut rows: Vec<DeletedTopic> = topics.iter().map(|(id, error)| deleted(*id, &name(*id), *error)).collect();
        rows.append(&mut response.responses);
        let mut out = Outcome::default();
        if let Ok(Some(share)) = self.share_group(group, true) {
            let mut step = ShareStep::for_group(scene, share);
            step.change_states(|states| {
                states.deleting.retain(|topic, _| topics.get(topic) != Some(&ErrorCode::None));
            });
            out = step.finish();
        }
        out.reply(id, ResponseKind::DeleteShareGroupOffsets(response.with_responses(rows)));
        out.decision(self.partition_for(group)).into_iter().collect()
    }

    /// Topics are no more: share groups forget that they had states (`maybeCleanupShareGroupState`).
    pub(crate) fn forget_states(&self, exists: impl Fn(Uuid) -> bool) -> Vec<Decision> {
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

    /// The partitions of which share coordinators know where the group stands.
    pub(crate) fn initialized_states(&self, group: &str) -> Result<BTreeMap<Uuid, BTreeSet<i32>>, Refusal> {
        let share = self.share_group(group, true)?;
        let topics = share.into_iter().flat_map(|share| &share.states.initialized);
        Ok(topics.map(|(id, topic)| (*id, topic.partitions.clone())).collect())
    }
}

/// The answer to AlterShareGroupOffsets, with what went wrong.
fn with_errors(mut response: AlterShareGroupOffsetsResponse, answers: &Answers) -> AlterShareGroupOffsetsResponse {
    let failed: BTreeMap<TopicIdPartition, &Refusal> =
        answers.iter().filter_map(|(key, result)| Some((key.place, result.as_ref().err()?))).collect();
    for topic in &mut response.responses {
        for partition in &mut topic.partitions {
            if let Some(refusal) = failed.get(&(topic.topic_id, partition.partition_index)) {
                partition.error_code = refusal.error.code();
                partition.error_message = Some(str_bytes(&refusal.text));
            }
        }
    }
    response
}
