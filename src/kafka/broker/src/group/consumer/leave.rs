//! Removes members that leave or time out, and releases their partitions (`consumerGroupLeave`, `consumerGroupFenceMembers`).

use super::{
    super::{
        RequestError,
        timers::{TimerChange, TimerKind},
    },
    ConsumerRecord, STATIC_LEAVE_EPOCH,
    group_update::GroupUpdate,
    record::{CurrentAssignment, MemberState, Owned},
};
use ottla_fact::MissedDeadline;
use ottla_wire::{
    ErrorCode,
    messages::{ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse},
    str_bytes,
};

impl GroupUpdate<'_> {
    /// Handles a leave heartbeat. A static member may leave temporarily.
    pub(super) fn handle_leave(
        &mut self,
        partition: i32,
        r: &ConsumerGroupHeartbeatRequest,
    ) -> Result<ConsumerGroupHeartbeatResponse, RequestError> {
        let id = self.validate_member(&r.member_id, r.instance_id.as_deref())?;
        if r.member_epoch == STATIC_LEAVE_EPOCH && r.instance_id.is_some() {
            self.leave_temporarily(&id);
        } else {
            self.log(&format!("Member {id} left the consumer group."));
            self.fence(partition, std::slice::from_ref(&id));
        }
        Ok(ConsumerGroupHeartbeatResponse::default()
            .with_member_id(Some(str_bytes(&id)))
            .with_member_epoch(r.member_epoch))
    }

    /// Checks that the member exists and still holds its instance ID, and returns its member ID.
    pub(super) fn validate_member(&self, id: &str, instance: Option<&str>) -> Result<String, RequestError> {
        match instance {
            Some(instance) => self.check_holder(id, instance, self.static_member(instance).map(str::to_owned)),
            None if self.members.contains_key(id) => Ok(id.to_owned()),
            None => Err(self.unknown_member(id)),
        }
    }

    pub(super) fn check_holder(
        &self,
        id: &str,
        instance: &str,
        holder: Option<String>,
    ) -> Result<String, RequestError> {
        match holder {
            None => Err(RequestError::new(ErrorCode::UnknownMemberId, format!("Instance id {instance} is unknown."))),
            Some(holder) if holder != id => {
                let text = format!("Static member {id} with instance id {instance} was fenced by member {holder}.");
                Err(RequestError::new(ErrorCode::FencedInstanceId, text))
            }
            Some(holder) => Ok(holder),
        }
    }

    /// Marks a static member as having left temporarily. It keeps its partitions until its session expires.
    fn leave_temporarily(&mut self, id: &str) {
        let Some(member) = self.members.get(id) else { return };
        let mut current =
            CurrentAssignment { epoch: STATIC_LEAVE_EPOCH, revoking: Owned::new(), ..member.current.clone() };
        // The replacement member starts at epoch 0, so reset the partitions' assignment epochs.
        current.assigned.values_mut().flat_map(|partitions| partitions.values_mut()).for_each(|epoch| *epoch = 0);
        self.write(ConsumerRecord::Current(id.to_owned(), Some(current)));
    }

    fn remove(&mut self, id: &str) {
        self.write(ConsumerRecord::Current(id.to_owned(), None));
        self.write(ConsumerRecord::Target(id.to_owned(), None));
        self.write(ConsumerRecord::Member(id.to_owned(), None));
    }

    /// Transfers a static member's state to its new member ID.
    pub(super) fn replace(&mut self, old: &str, new: &str) {
        let Some(mut member) = self.members.get(old).cloned() else { return };
        let target = self.target.members.get(old).cloned().unwrap_or_default();
        self.remove(old);
        (member.current.epoch, member.current.previous_epoch) = (0, 0);
        self.write(ConsumerRecord::Member(new.to_owned(), Some(member.subscription)));
        self.write(ConsumerRecord::Target(new.to_owned(), Some(target)));
        self.write(ConsumerRecord::Current(new.to_owned(), Some(member.current)));
    }

    /// Removes members. The group may be downgraded if only classic members remain.
    pub(in crate::group) fn fence(&mut self, partition: i32, ids: &[String]) {
        if ids.is_empty() {
            return;
        }
        for id in ids {
            self.remove(id);
            self.timers.push(TimerChange::CancelAll(id.clone()));
        }
        if self.may_downgrade() {
            return self.downgrade(partition, true);
        }
        let patterns = self.patterns();
        let unused: Vec<String> = self.regexes.keys().filter(|pattern| !patterns.contains(*pattern)).cloned().collect();
        unused.into_iter().for_each(|pattern| self.write(ConsumerRecord::Regex(pattern, None)));
        self.maybe_bump_epoch(true);
    }

    /// Starts the members' timers after the group is loaded.
    pub(in crate::group) fn start_timers(&mut self) {
        let ids: Vec<String> = self.members.keys().cloned().collect();
        for id in ids {
            self.renew_session(&id);
            let member = self.members.get(&id).filter(|m| m.current.state == MemberState::UnrevokedPartitions);
            let wait = member.map(|m| (m.current.epoch, m.subscription.rebalance_timeout_ms));
            if let Some((epoch, timeout_ms)) = wait {
                self.start(&id, TimerKind::Rebalance { epoch }, timeout_ms);
            }
        }
    }

    /// Handles an expired timer: resolves regexes, or fences the member.
    pub(in crate::group) fn on_timeout(&mut self, partition: i32, id: &str, timer: TimerKind) {
        match timer {
            TimerKind::Patterns => self.resolve_patterns(),
            // The timer is stale: the member was removed or has moved to another epoch.
            TimerKind::Rebalance { epoch } if self.members.get(id).is_none_or(|m| m.current.epoch != epoch) => {}
            _ => {
                let Some(member) = self.members.get(id) else { return };
                let (missed, allowed_ms) = match timer {
                    TimerKind::Session => (MissedDeadline::Heartbeat, self.session_timeout_ms(id)),
                    _ => (MissedDeadline::Rebalance, member.subscription.rebalance_timeout_ms),
                };
                let reason = match timer {
                    TimerKind::Session => "the member session expired".to_owned(),
                    _ => format!("it failed to transition from epoch {} within {allowed_ms}ms", member.current.epoch),
                };
                self.log(&format!("Member {id} fenced from the group because {reason}."));
                let group = self.id.clone();
                self.out.note_missed_deadline(&group, id, missed, allowed_ms);
                self.fence(partition, &[id.to_owned()]);
            }
        }
    }
}
