//! ShareGroupHeartbeat (`shareGroupHeartbeat`). Serves members of share groups: one request joins, subscribes and leaves. Invariant: a
//! member that is refused has changed nothing.

use super::{MemberMetadata, ShareGroupRecord, ShareMember, step::ShareStep};
use crate::group::{
    CLIENT_HOST, Decision, GroupCoordinator, Refusal, RequestContext, StepContext,
    decision::Outcome,
    kinds::Group,
    partitions::Partitions,
    timers::{Due, TimerChange},
};
use ottla_wire::{
    ErrorCode, ResponseKind, Uuid,
    messages::{
        ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse,
        share_group_heartbeat_response::{Assignment, TopicPartitions},
    },
    str_bytes,
};
use std::collections::BTreeSet;

/// The epoch of a member that leaves (`LEAVE_GROUP_MEMBER_EPOCH`).
const LEFT_EPOCH: i32 = -1;

impl GroupCoordinator {
    pub(in crate::group) fn share_heartbeat(
        &mut self,
        asked: &RequestContext<'_>,
        r: &ShareGroupHeartbeatRequest,
    ) -> Vec<Decision> {
        let partition = self.partition_for(&r.group_id);
        let done = check_request(r).and_then(|()| self.take_share_heartbeat(asked, partition, r));
        let (mut out, response) = done.unwrap_or_else(|refusal| {
            let response = ShareGroupHeartbeatResponse::default()
                .with_error_code(refusal.error.code())
                .with_error_message(refusal.message());
            (Outcome::default(), response)
        });
        out.reply(asked.id, ResponseKind::ShareGroupHeartbeat(response));
        out.decision(partition).into_iter().collect()
    }

    fn take_share_heartbeat(
        &mut self,
        asked: &RequestContext<'_>,
        partition: i32,
        r: &ShareGroupHeartbeatRequest,
    ) -> Result<(Outcome, ShareGroupHeartbeatResponse), Refusal> {
        let scene = StepContext { clock: asked.clock(), topics: asked.topics, config: &self.config };
        let shard = self.shards.get_mut(&partition).ok_or(ErrorCode::NotCoordinator)?;
        let id = &*r.group_id.0;
        let not_found = |text: String| Err(Refusal::new(ErrorCode::GroupIdNotFound, text));
        let mut step = match shard.groups.get(id) {
            Some(Group::Share(group)) => ShareStep::for_group(scene, group),
            Some(_) => return not_found(format!("Group {id} is not a share group.")),
            None if r.member_epoch == 0 => ShareStep::first(scene, id),
            None if r.member_epoch == LEFT_EPOCH => return not_found(format!("Group {id} not found.")),
            None => return not_found(format!("Share group {id} not found.")),
        };
        let member = r.member_id.to_string();
        if r.member_epoch == LEFT_EPOCH {
            step.check_member(&member)?;
            step.fence(&member);
            shard.timers.apply(id, TimerChange::CancelAll(member), asked.now);
            let response = ShareGroupHeartbeatResponse::default()
                .with_member_id(Some(r.member_id.clone()))
                .with_member_epoch(LEFT_EPOCH);
            return Ok((step.finish(), response));
        }
        let retries = shard.states_due.get(id).is_none_or(|at| *at <= asked.now);
        let response = step.share_beat(asked.client_id, r)?;
        if step.begin_states(retries) {
            let at = asked.now.plus_millis(scene.config.share.initialize_retry_interval_ms);
            shard.states_due.insert(id.to_owned(), at);
        }
        let timeout_ms = step.setting_ms("share.session.timeout.ms", scene.config.share.session_timeout_ms);
        let out = step.finish();
        shard.timers.apply(id, TimerChange::Start(member, Due::Session, timeout_ms), asked.now);
        Ok((out, response))
    }
}

/// What can be said without knowing the group (`throwIfShareGroupHeartbeatRequestIsInvalid`).
fn check_request(r: &ShareGroupHeartbeatRequest) -> Result<(), Refusal> {
    let invalid = |text: &str| Err(Refusal::new(ErrorCode::InvalidRequest, text));
    if r.member_id.trim().is_empty() {
        return Err(ErrorCode::InvalidRequest.into());
    }
    let texts = [("GroupId", Some(&*r.group_id.0)), ("RackId", r.rack_id.as_deref())];
    if let Some((name, _)) = texts.into_iter().find(|(_, text)| text.is_some_and(|text| text.trim().is_empty())) {
        return invalid(&format!("{name} can't be empty."));
    }
    match r.member_epoch {
        0 if r.subscribed_topic_names.as_ref().is_none_or(Vec::is_empty) => {
            invalid("SubscribedTopicNames must be set in first request.")
        }
        epoch if epoch < LEFT_EPOCH => invalid("MemberEpoch is invalid."),
        _ => Ok(()),
    }
}

impl ShareStep<'_> {
    fn share_beat(
        &mut self,
        client_id: &str,
        r: &ShareGroupHeartbeatRequest,
    ) -> Result<ShareGroupHeartbeatResponse, Refusal> {
        let id = r.member_id.to_string();
        self.admit(&id, r.member_epoch)?;
        let before = self.members.get(&id).cloned().unwrap_or_default();
        let topics = r.subscribed_topic_names.as_ref();
        let topics: Option<BTreeSet<String>> = topics.map(|all| all.iter().map(|name| name.to_string()).collect());
        let is_full = topics.is_some();
        let about = MemberMetadata {
            rack_id: r.rack_id.as_ref().map(|rack| rack.to_string()).or(before.about.rack_id.clone()),
            client_id: client_id.to_owned(),
            client_host: CLIENT_HOST.to_owned(),
            topics: topics.unwrap_or_else(|| before.about.topics.clone()),
        };
        let resubscribed = about.topics != before.about.topics;
        if about != before.about {
            self.write(ShareGroupRecord::Member(id.clone(), Some(about)));
        }
        let pending = self.assignment_epoch >= self.epoch && self.has_unassigned();
        self.refresh(resubscribed || pending);
        self.maybe_assign();
        self.reconcile(&id);
        let after = self.members.get(&id).map(|member| member.current.clone()).unwrap_or_default();
        let interval_ms = self.setting_ms("share.heartbeat.interval.ms", self.scene.config.share.heartbeat_interval_ms);
        let tells = r.member_epoch == 0 || is_full || before.current.assigned != after.assigned;
        Ok(ShareGroupHeartbeatResponse::default()
            .with_member_id(Some(str_bytes(&id)))
            .with_member_epoch(after.epoch)
            .with_heartbeat_interval_ms(interval_ms)
            .with_assignment(tells.then(|| assignment(&after.assigned))))
    }

    fn check_member(&self, id: &str) -> Result<&ShareMember, Refusal> {
        let text = || format!("Member {id} is not a member of group {}.", self.id);
        self.members.get(id).ok_or_else(|| Refusal::new(ErrorCode::UnknownMemberId, text()))
    }

    /// Whether the one who speaks may join, or is a member and speaks in its epoch, or in the one before if it can't have heard of the
    /// new one (`throwIfShareGroupIsFull`, `throwIfShareGroupMemberEpochIsInvalid`).
    fn admit(&self, id: &str, epoch: i32) -> Result<(), Refusal> {
        let max = self.scene.config.share.max_size;
        if self.members.len() as u64 >= max && !self.members.contains_key(id) {
            let text = format!("The share group has reached its maximum capacity of {max} members.");
            return Err(Refusal::new(ErrorCode::GroupMaxSizeReached, text));
        }
        if epoch == 0 {
            return Ok(());
        }
        let current = &self.check_member(id)?.current;
        let (size, reason) = match epoch.cmp(&current.epoch) {
            std::cmp::Ordering::Equal => return Ok(()),
            std::cmp::Ordering::Greater => ("greater", String::new()),
            std::cmp::Ordering::Less if epoch == current.previous_epoch => return Ok(()),
            std::cmp::Ordering::Less => {
                let previous = current.previous_epoch;
                ("smaller", format!(", and it does not match the previous member epoch ({previous})"))
            }
        };
        let text = format!(
            "The share group member has a {size} member epoch ({epoch}) than the one known by the group coordinator \
             ({}){reason}. The member must abandon all its partitions and rejoin.",
            current.epoch
        );
        Err(Refusal::new(ErrorCode::FencedMemberEpoch, text))
    }
}

fn assignment(assigned: &Partitions) -> Assignment {
    let row = |(topic, partitions): (&Uuid, &BTreeSet<i32>)| {
        TopicPartitions::default().with_topic_id(*topic).with_partitions(partitions.iter().copied().collect())
    };
    Assignment::default().with_topic_partitions(assigned.iter().map(row).collect())
}
