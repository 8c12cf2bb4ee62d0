//! Heartbeats, leaving, and who may commit. Serves consumers; invariant: members that leave together cost one rebalance, not more.

use super::{
    super::{Decision, GroupCoordinator, Outcome, RequestContext},
    ClassicGroup, ClassicGroupState,
};
use ottla_wire::{
    ErrorCode, ResponseKind,
    messages::{
        HeartbeatRequest, HeartbeatResponse, LeaveGroupRequest, LeaveGroupResponse, OffsetCommitRequest,
        leave_group_request::MemberIdentity, leave_group_response::MemberResponse,
    },
};

/// From this version on several members can leave at once (KIP-345).
const BATCH_VERSION: i16 = 3;

impl GroupCoordinator {
    pub(in crate::group) fn heartbeat(
        &mut self,
        asked: &mut RequestContext<'_>,
        r: &HeartbeatRequest,
    ) -> Vec<Decision> {
        let partition = self.partition_for(&r.group_id);
        let error = match self.shards.get_mut(&partition) {
            _ if r.group_id.is_empty() => ErrorCode::InvalidGroupId,
            None => ErrorCode::NotCoordinator,
            Some(shard) if shard.is_of_consumers(&r.group_id) => self.beat_consumer_group(asked, r),
            Some(shard) => match shard.classic_mut(&r.group_id) {
                None => ErrorCode::UnknownMemberId,
                Some(group) => group.beat(asked, r).err().unwrap_or(ErrorCode::None),
            },
        };
        let response = HeartbeatResponse::default().with_error_code(error.code());
        Self::answer(partition, asked.id, ResponseKind::Heartbeat(response))
    }

    pub(in crate::group) fn leave(&mut self, asked: &mut RequestContext<'_>, r: &LeaveGroupRequest) -> Vec<Decision> {
        let partition = self.partition_for(&r.group_id);
        let refuse = |error: ErrorCode| {
            let response = LeaveGroupResponse::default().with_error_code(error.code());
            Self::answer(partition, asked.id, ResponseKind::LeaveGroup(response))
        };
        if r.group_id.is_empty() {
            return refuse(ErrorCode::InvalidGroupId);
        }
        let leaving = if asked.version >= BATCH_VERSION {
            r.members.clone()
        } else {
            vec![MemberIdentity::default().with_member_id(r.member_id.clone())]
        };
        let delay_ms = self.config.initial_rebalance_delay_ms;
        let Some(shard) = self.shards.get_mut(&partition) else { return refuse(ErrorCode::NotCoordinator) };
        let mut out = Outcome::default();
        let results: Vec<Result<(), ErrorCode>> = match shard.classic_mut(&r.group_id) {
            None => self.leave_consumer_group(asked, &r.group_id, &leaving, &mut out),
            Some(group) => {
                let results: Vec<_> = leaving.iter().map(|member| group.let_go(member, &mut out)).collect();
                let reason = log_departures(&group.id, &leaving, &results, &mut out);
                if results.iter().any(Result::is_ok) && group.state != ClassicGroupState::Empty {
                    group.rebalance(asked.clock(), delay_ms, &reason, &mut out);
                }
                results
            }
        };
        let mut codes = results.into_iter().map(|result| result.err().unwrap_or(ErrorCode::None).code());
        let row = |(member, code): (MemberIdentity, i16)| {
            MemberResponse::default()
                .with_member_id(member.member_id)
                .with_group_instance_id(member.group_instance_id)
                .with_error_code(code)
        };
        let mut response = LeaveGroupResponse::default();
        if asked.version >= BATCH_VERSION {
            response = response.with_members(leaving.into_iter().zip(codes).map(row).collect());
        } else {
            response = response.with_error_code(codes.next_back().unwrap_or_default());
        }
        out.reply(asked.id, ResponseKind::LeaveGroup(response));
        out.decision(partition).into_iter().collect()
    }
}

/// Logs the members that have left, and returns the reason for the rebalance.
fn log_departures(
    group: &str,
    leaving: &[MemberIdentity],
    results: &[Result<(), ErrorCode>],
    out: &mut Outcome,
) -> String {
    let mut ids = Vec::new();
    for (member, _) in leaving.iter().zip(results).filter(|(_, result)| result.is_ok()) {
        let (id, reason) = (&*member.member_id, super::join::client_reason(member.reason.as_deref()));
        out.log.push(format!(
            "[Group {group}] Member {id} has left group through explicit `LeaveGroup` request; client reason: {reason}"
        ));
        ids.push(id);
    }
    format!("explicit `LeaveGroup` request for ({}) members.", ids.join(", "))
}

impl ClassicGroup {
    fn beat(&mut self, asked: &RequestContext<'_>, r: &HeartbeatRequest) -> Result<(), ErrorCode> {
        self.check_current(&r.member_id, r.group_instance_id.as_deref(), r.generation_id)?;
        if let Some(member) = self.members.get_mut(&*r.member_id) {
            member.renew(asked.clock());
        }
        match self.state {
            ClassicGroupState::Empty => Err(ErrorCode::UnknownMemberId),
            ClassicGroupState::PreparingRebalance => Err(ErrorCode::RebalanceInProgress),
            ClassicGroupState::CompletingRebalance | ClassicGroupState::Stable => Ok(()),
        }
    }

    /// One member leaves; administrators name a static one by its instance id alone.
    fn let_go(&mut self, leaving: &MemberIdentity, out: &mut Outcome) -> Result<(), ErrorCode> {
        let instance = leaving.group_instance_id.as_deref();
        let id = if leaving.member_id.is_empty() {
            instance.and_then(|i| self.static_member(i)).ok_or(ErrorCode::UnknownMemberId)?.to_owned()
        } else {
            leaving.member_id.to_string()
        };
        if !self.promised.contains_key(&id) {
            self.check_member(&id, instance)?;
        }
        self.dismiss(&id, out);
        Ok(())
    }

    /// Whether the one who asks may commit now (`ClassicGroup.validateOffsetCommit`); to commit is a sign of life.
    pub(in crate::group) fn may_commit(
        &mut self,
        asked: &RequestContext<'_>,
        r: &OffsetCommitRequest,
    ) -> Result<(), ErrorCode> {
        let generation = r.generation_id_or_member_epoch;
        if generation < 0 && self.state == ClassicGroupState::Empty {
            return Ok(());
        }
        let instance = r.group_instance_id.as_deref();
        if generation < 0 && r.member_id.is_empty() && instance.is_none() {
            return Err(ErrorCode::UnknownMemberId);
        }
        self.check_current(&r.member_id, instance, generation)?;
        if self.state == ClassicGroupState::CompletingRebalance {
            return Err(ErrorCode::RebalanceInProgress);
        }
        if let Some(member) = self.members.get_mut(&*r.member_id) {
            member.renew(asked.clock());
        }
        Ok(())
    }
}
