//! Handles ShareGroupHeartbeat (`shareGroupHeartbeat`), which members use to join, subscribe and leave. A rejected request
//! changes nothing.

use super::{MemberMetadata, ShareGroupRecord, ShareMember, group_update::ShareGroupUpdate};
use crate::group::{
    CLIENT_HOST, Decision, GroupCoordinator, RequestContext, RequestError, UpdateContext,
    decision::Outcome,
    kinds::Group,
    partitions::Partitions,
    timers::{TimerChange, TimerKind},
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
const LEAVE_EPOCH: i32 = -1;

impl GroupCoordinator {
    pub(in crate::group) fn share_heartbeat(
        &mut self,
        ctx: &RequestContext<'_>,
        r: &ShareGroupHeartbeatRequest,
    ) -> Vec<Decision> {
        let partition = self.partition_for(&r.group_id);
        let result = check_request(r).and_then(|()| self.try_share_heartbeat(ctx, partition, r));
        let (mut out, response) = result.unwrap_or_else(|err| {
            let response = ShareGroupHeartbeatResponse::default()
                .with_error_code(err.error.code())
                .with_error_message(err.message());
            (Outcome::default(), response)
        });
        out.reply(ctx.id, ResponseKind::ShareGroupHeartbeat(response));
        out.decision(partition).into_iter().collect()
    }

    fn try_share_heartbeat(
        &mut self,
        ctx: &RequestContext<'_>,
        partition: i32,
        r: &ShareGroupHeartbeatRequest,
    ) -> Result<(Outcome, ShareGroupHeartbeatResponse), RequestError> {
        let env = UpdateContext { clock: ctx.clock(), topics: ctx.topics, config: &self.config };
        let shard = self.shards.get_mut(&partition).ok_or(ErrorCode::NotCoordinator)?;
        let id = &*r.group_id.0;
        let not_found = |text: String| Err(RequestError::new(ErrorCode::GroupIdNotFound, text));
        let mut update = match shard.groups.get(id) {
            Some(Group::Share(group)) => ShareGroupUpdate::for_group(env, group),
            Some(_) => return not_found(format!("Group {id} is not a share group.")),
            None if r.member_epoch == 0 => ShareGroupUpdate::first(env, id),
            None if r.member_epoch == LEAVE_EPOCH => return not_found(format!("Group {id} not found.")),
            None => return not_found(format!("Share group {id} not found.")),
        };
        let member = r.member_id.to_string();
        if r.member_epoch == LEAVE_EPOCH {
            update.check_member(&member)?;
            update.fence(&member);
            shard.timers.apply(id, TimerChange::CancelAll(member), ctx.now);
            let response = ShareGroupHeartbeatResponse::default()
                .with_member_id(Some(r.member_id.clone()))
                .with_member_epoch(LEAVE_EPOCH);
            return Ok((update.finish(), response));
        }
        let retries = shard.states_due.get(id).is_none_or(|at| *at <= ctx.now);
        let response = update.handle_heartbeat(ctx.client_id, r)?;
        if update.initialize_states(retries) {
            let at = ctx.now.plus_millis(env.config.share.initialize_retry_interval_ms);
            shard.states_due.insert(id.to_owned(), at);
        }
        let timeout_ms =
            update.env.setting_ms(&update.id, "share.session.timeout.ms", env.config.share.session_timeout_ms);
        let out = update.finish();
        shard.timers.apply(id, TimerChange::Start(member, TimerKind::Session, timeout_ms), ctx.now);
        Ok((out, response))
    }
}

/// Validation that needs no group state (`throwIfShareGroupHeartbeatRequestIsInvalid`).
fn check_request(r: &ShareGroupHeartbeatRequest) -> Result<(), RequestError> {
    let invalid = |text: &str| Err(RequestError::new(ErrorCode::InvalidRequest, text));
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
        epoch if epoch < LEAVE_EPOCH => invalid("MemberEpoch is invalid."),
        _ => Ok(()),
    }
}

impl ShareGroupUpdate<'_> {
    fn handle_heartbeat(
        &mut self,
        client_id: &str,
        r: &ShareGroupHeartbeatRequest,
    ) -> Result<ShareGroupHeartbeatResponse, RequestError> {
        let id = r.member_id.to_string();
        self.validate_sender(&id, r.member_epoch)?;
        let before = self.members.get(&id).cloned().unwrap_or_default();
        let topics = r.subscribed_topic_names.as_ref();
        let topics: Option<BTreeSet<String>> = topics.map(|names| names.iter().map(|name| name.to_string()).collect());
        let is_full = topics.is_some();
        let metadata = MemberMetadata {
            rack_id: r.rack_id.as_ref().map(|rack| rack.to_string()).or(before.metadata.rack_id.clone()),
            client_id: client_id.to_owned(),
            client_host: CLIENT_HOST.to_owned(),
            topics: topics.unwrap_or_else(|| before.metadata.topics.clone()),
        };
        let resubscribed = metadata.topics != before.metadata.topics;
        if metadata != before.metadata {
            self.write(ShareGroupRecord::Member(id.clone(), Some(metadata)));
        }
        let pending = self.target.epoch >= self.epoch && self.has_unassigned();
        self.maybe_bump_epoch(resubscribed || pending);
        self.maybe_assign();
        self.reconcile(&id);
        let after = self.members.get(&id).map(|member| member.current.clone()).unwrap_or_default();
        let interval_ms =
            self.env.setting_ms(&self.id, "share.heartbeat.interval.ms", self.env.config.share.heartbeat_interval_ms);
        let sends_assignment = r.member_epoch == 0 || is_full || before.current.assigned != after.assigned;
        Ok(ShareGroupHeartbeatResponse::default()
            .with_member_id(Some(str_bytes(&id)))
            .with_member_epoch(after.epoch)
            .with_heartbeat_interval_ms(interval_ms)
            .with_assignment(sends_assignment.then(|| assignment(&after.assigned))))
    }

    fn check_member(&self, id: &str) -> Result<&ShareMember, RequestError> {
        let text = || format!("Member {id} is not a member of group {}.", self.id);
        self.members.get(id).ok_or_else(|| RequestError::new(ErrorCode::UnknownMemberId, text()))
    }

    /// Checks the group size and member epoch. The previous epoch is accepted, because the member may have missed the last
    /// response (`throwIfShareGroupIsFull`, `throwIfShareGroupMemberEpochIsInvalid`).
    fn validate_sender(&self, id: &str, epoch: i32) -> Result<(), RequestError> {
        let max = self.env.config.share.max_size;
        if self.members.len() as u64 >= max && !self.members.contains_key(id) {
            let text = format!("The share group has reached its maximum capacity of {max} members.");
            return Err(RequestError::new(ErrorCode::GroupMaxSizeReached, text));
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
        Err(RequestError::new(ErrorCode::FencedMemberEpoch, text))
    }
}

fn assignment(assigned: &Partitions) -> Assignment {
    let row = |(topic, partitions): (&Uuid, &BTreeSet<i32>)| {
        TopicPartitions::default().with_topic_id(*topic).with_partitions(partitions.iter().copied().collect())
    };
    Assignment::default().with_topic_partitions(assigned.iter().map(row).collect())
}
