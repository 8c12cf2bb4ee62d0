//! Classic protocol members in a consumer group during migration (`classicGroup…ToConsumerGroup`).
//!
//! They keep using JoinGroup, SyncGroup and Heartbeat, with the member epoch as their generation.

use super::{
    super::{
        CLIENT_HOST, Decision, GroupCoordinator, RequestContext, RequestError, UpdateContext,
        classic::{MEMBER_ID_REQUIRED_VERSION, join_error, sync_error},
        consumer_protocol::{self, PROTOCOL_TYPE, ProtocolSubscription},
        decision::Outcome,
        kinds::Group,
        partitions::Partitions,
        timers::{TimerChange, TimerKind},
    },
    ConsumerGroup, ConsumerMember,
    group_update::GroupUpdate,
    record::{ClassicMetadata, MemberState, Subscription},
};
use ottla_wire::{
    ErrorCode, ResponseKind, Uuid, java,
    messages::{
        HeartbeatRequest, JoinGroupRequest, JoinGroupResponse, SyncGroupRequest, SyncGroupResponse,
        leave_group_request::MemberIdentity,
    },
    str_bytes,
};
use std::collections::BTreeSet;

impl GroupCoordinator {
    /// Runs an operation on a consumer group. If it fails, the group is unchanged.
    fn with_consumer_group<T>(
        &mut self,
        ctx: &mut RequestContext<'_>,
        group_id: &str,
        work: impl FnOnce(&mut GroupUpdate<'_>, &mut RequestContext<'_>, i32) -> Result<T, RequestError>,
    ) -> Result<(Outcome, T), RequestError> {
        let partition = self.partition_for(group_id);
        let env = UpdateContext { clock: ctx.clock(), topics: ctx.topics, config: &self.config };
        let shard = self.shards.get_mut(&partition).ok_or(ErrorCode::NotCoordinator)?;
        let Some(Group::Consumer(group)) = shard.groups.get(group_id) else {
            return Err(ErrorCode::UnknownMemberId.into());
        };
        let mut update = GroupUpdate::for_group(env, group);
        let response = work(&mut update, ctx, partition)?;
        let (out, timers) = update.finish();
        timers.into_iter().for_each(|change| shard.timers.apply(group_id, change, ctx.now));
        Ok((out, response))
    }

    fn with_response(
        &self,
        group_id: &str,
        ctx: &RequestContext<'_>,
        mut out: Outcome,
        response: ResponseKind,
    ) -> Vec<Decision> {
        out.reply(ctx.id, response);
        out.decision(self.partition_for(group_id)).into_iter().collect()
    }

    pub(in crate::group) fn join_consumer_group(
        &mut self,
        mut ctx: RequestContext<'_>,
        r: &JoinGroupRequest,
    ) -> Vec<Decision> {
        let result =
            self.with_consumer_group(&mut ctx, &r.group_id, |update, ctx, partition| update.join(ctx, partition, r));
        let (out, response) = result.unwrap_or_else(|err| (Outcome::default(), join_error(err.error, &r.member_id)));
        self.with_response(&r.group_id, &ctx, out, response)
    }

    pub(in crate::group) fn sync_consumer_group(
        &mut self,
        ctx: &mut RequestContext<'_>,
        r: &SyncGroupRequest,
    ) -> Vec<Decision> {
        let result = self.with_consumer_group(ctx, &r.group_id, |update, _, _| update.sync(r));
        let (out, response) = result.unwrap_or_else(|err| (Outcome::default(), sync_error(err.error)));
        self.with_response(&r.group_id, ctx, out, response)
    }

    /// Handles a classic Heartbeat and returns its error code.
    pub(in crate::group) fn heartbeat_consumer_group(
        &mut self,
        ctx: &mut RequestContext<'_>,
        r: &HeartbeatRequest,
    ) -> ErrorCode {
        let result = self.with_consumer_group(ctx, &r.group_id, |update, _, _| update.classic_heartbeat(r));
        result.map_or_else(|err| err.error, |(_, error)| error)
    }

    /// Removes the leaving members and returns a result for each.
    pub(in crate::group) fn leave_consumer_group(
        &mut self,
        ctx: &mut RequestContext<'_>,
        group_id: &str,
        leaving: &[MemberIdentity],
        out: &mut Outcome,
    ) -> Vec<Result<(), ErrorCode>> {
        let result = self.with_consumer_group(ctx, group_id, |update, _, partition| {
            let found: Vec<Result<String, ErrorCode>> =
                leaving.iter().map(|identity| update.leaving_member_id(identity)).collect();
            let ids: BTreeSet<String> = found.iter().flatten().cloned().collect();
            update.fence(partition, &Vec::from_iter(ids));
            Ok(found.into_iter().map(|id| id.map(drop)).collect())
        });
        match result {
            Ok((result, results)) => {
                *out = result;
                results
            }
            Err(err) => leaving.iter().map(|_| Err(err.error)).collect(),
        }
    }
}

impl ConsumerGroup {
    /// Whether all classic members support one of the request's protocols (`supportsClassicProtocols`).
    fn supports_protocols(&self, r: &JoinGroupRequest) -> bool {
        let supports = |member: &ConsumerMember, name: &str| {
            member
                .subscription
                .classic
                .as_ref()
                .is_none_or(|classic| classic.protocols.iter().any(|(known, _)| known == name))
        };
        let is_common = |name: &str| self.members.values().all(|member| supports(member, name));
        &*r.protocol_type == PROTOCOL_TYPE && r.protocols.iter().any(|protocol| is_common(&protocol.name))
    }
}

impl GroupUpdate<'_> {
    fn join(
        &mut self,
        ctx: &mut RequestContext<'_>,
        partition: i32,
        r: &JoinGroupRequest,
    ) -> Result<ResponseKind, RequestError> {
        let policy = self.env.config.consumer.migration;
        if (!policy.upgrades && !policy.downgrades) || !self.supports_protocols(r) {
            return Err(ErrorCode::InconsistentGroupProtocol.into());
        }
        let is_unknown = r.member_id.is_empty();
        let id = match is_unknown {
            true => java::uuid_text(java::random_uuid(|| ctx.rng.uuid_bytes())),
            false => r.member_id.to_string(),
        };
        self.check_capacity(&id)?;
        if is_unknown && r.group_instance_id.is_none() && ctx.version >= MEMBER_ID_REQUIRED_VERSION {
            return Ok(join_error(ErrorCode::MemberIdRequired, &id));
        }
        let decoded = r.protocols.first().map(|protocol| ProtocolSubscription::read(&protocol.metadata));
        let decoded = decoded.and_then(Result::ok).ok_or(ErrorCode::UnknownServerError)?;
        let replaces_consumer = self.replace_static_member(&id, r.group_instance_id.as_deref(), is_unknown)?;
        let old = self.members.get(&id).map(|m| m.subscription.clone()).unwrap_or_default();
        let new = classic_subscription(&old, ctx.client_id, r, &decoded);
        let (resubscribed, _) = self.subscribe(&id, &old, new)?;
        self.maybe_bump_epoch(resubscribed);
        let owned = self.with_topic_ids(&decoded.owned);
        if replaces_consumer && self.may_downgrade() {
            let rebalances = self.target.epoch < self.epoch;
            if !rebalances {
                self.reconcile(&id, Some(&owned), resubscribed);
            }
            self.downgrade(partition, rebalances);
        } else {
            self.maybe_assign();
            self.reconcile(&id, Some(&owned), resubscribed);
            self.timers.push(TimerChange::Cancel(id.clone(), TimerKind::Join));
            self.renew_session(&id);
            self.start(&id, TimerKind::Sync, r.rebalance_timeout_ms);
        }
        let protocol = r.protocols.first().map(|protocol| protocol.name.clone());
        let epoch = self.members.get(&id).map_or(0, |m| m.current.epoch);
        let response = JoinGroupResponse::default().with_member_id(str_bytes(&id)).with_generation_id(epoch);
        let response = response.with_protocol_type(Some(str_bytes(PROTOCOL_TYPE))).with_protocol_name(protocol);
        Ok(ResponseKind::JoinGroup(response))
    }

    /// Replaces the static member with the same instance ID, if any. Returns whether that member used the consumer protocol.
    fn replace_static_member(
        &mut self,
        id: &str,
        instance: Option<&str>,
        is_unknown: bool,
    ) -> Result<bool, RequestError> {
        let Some(instance) = instance else { return Ok(false) };
        let holder = self.static_member(instance).map(str::to_owned);
        if !is_unknown {
            return self.check_holder(id, instance, holder).map(|_| false);
        }
        let Some(holder) = holder else { return Ok(false) };
        let was_consumer = self.members.get(&holder).is_some_and(|m| !m.is_classic());
        self.replace(&holder, id);
        Ok(was_consumer)
    }

    fn with_topic_ids(&self, named: &[(String, Vec<i32>)]) -> Partitions {
        let row = |(name, partitions): &(String, Vec<i32>)| {
            Some((self.env.topics.topic_id(name)?, partitions.iter().copied().collect()))
        };
        named.iter().filter_map(row).collect()
    }

    /// Looks up a classic member and checks its generation.
    fn classic_member(
        &self,
        id: &str,
        instance: Option<&str>,
        generation: i32,
    ) -> Result<&ConsumerMember, RequestError> {
        let id = self.validate_member(id, instance)?;
        let member = self.members.get(&id).filter(|m| m.is_classic()).ok_or(ErrorCode::UnknownMemberId)?;
        if member.current.epoch == generation { Ok(member) } else { Err(ErrorCode::IllegalGeneration.into()) }
    }

    fn wait_for_join(&mut self, id: &str) {
        let timeout_ms = self.members.get(id).map_or(0, |m| m.subscription.rebalance_timeout_ms);
        self.timers.push(TimerChange::StartIfNone(id.to_owned(), TimerKind::Join, timeout_ms));
    }

    fn sync(&mut self, r: &SyncGroupRequest) -> Result<ResponseKind, RequestError> {
        let member = self.classic_member(&r.member_id, r.group_instance_id.as_deref(), r.generation_id)?;
        let first = member.subscription.classic.as_ref().and_then(|classic| classic.protocols.first());
        let differs = |requested: Option<&str>, current: Option<&str>| requested.is_some() && requested != current;
        if differs(r.protocol_type.as_deref(), Some(PROTOCOL_TYPE))
            || differs(r.protocol_name.as_deref(), first.map(|(name, _)| name.as_str()))
        {
            return Err(ErrorCode::InconsistentGroupProtocol.into());
        }
        // A member that is revoking partitions is already rebalancing, so it may continue.
        if self.target.epoch > member.current.epoch && member.current.state != MemberState::UnrevokedPartitions {
            // Start the join timeout even though the request fails.
            let id = r.member_id.to_string();
            self.wait_for_join(&id);
            return Ok(sync_error(ErrorCode::RebalanceInProgress));
        }
        let assigned: Partitions = member
            .current
            .assigned
            .iter()
            .map(|(topic, partitions)| (*topic, partitions.keys().copied().collect()))
            .collect();
        let version = consumer_protocol::version(first.map(|(_, metadata)| metadata));
        let response = SyncGroupResponse::default()
            .with_protocol_type(r.protocol_type.clone())
            .with_protocol_name(r.protocol_name.clone())
            .with_assignment(consumer_protocol::write_assignment(version, &self.names(&assigned)));
        self.timers.push(TimerChange::Cancel(r.member_id.to_string(), TimerKind::Sync));
        self.renew_session(&r.member_id);
        Ok(ResponseKind::SyncGroup(response))
    }

    fn classic_heartbeat(&mut self, r: &HeartbeatRequest) -> Result<ErrorCode, RequestError> {
        let member = self.classic_member(&r.member_id, r.group_instance_id.as_deref(), r.generation_id)?;
        let must_join = member.current.epoch < self.target.epoch
            || member.current.state == MemberState::UnrevokedPartitions
            || (member.current.state == MemberState::UnreleasedPartitions
                && !self.has_unreleased_partitions(&r.member_id, member));
        self.renew_session(&r.member_id);
        if must_join {
            self.wait_for_join(&r.member_id);
        }
        Ok(if must_join { ErrorCode::RebalanceInProgress } else { ErrorCode::None })
    }

    /// Whether other members still own partitions in this member's target assignment (`waitingOnUnreleasedPartition`).
    fn has_unreleased_partitions(&self, id: &str, member: &ConsumerMember) -> bool {
        let target_partitions = self
            .target
            .members
            .get(id)
            .into_iter()
            .flatten()
            .flat_map(|(t, partitions)| partitions.iter().map(move |p| (*t, *p)));
        let has = |topic: &Uuid, partition: &i32| {
            member.current.assigned.get(topic).is_some_and(|partitions| partitions.contains_key(partition))
        };
        target_partitions
            .into_iter()
            .any(|(topic, partition)| !has(&topic, &partition) && self.is_owned(topic, partition))
    }

    /// Resolves a leaving member's ID. Admin clients identify a static member by its instance ID alone.
    fn leaving_member_id(&self, identity: &MemberIdentity) -> Result<String, ErrorCode> {
        let instance = identity.group_instance_id.as_deref();
        let holder =
            instance.and_then(|instance| self.static_member(instance)).filter(|_| identity.member_id.is_empty());
        match holder {
            Some(holder) => Ok(holder.to_owned()),
            None => self.validate_member(&identity.member_id, instance).map_err(|err| err.error),
        }
    }
}

/// A classic member's subscription after JoinGroup. It never has a regex.
fn classic_subscription(
    old: &Subscription,
    client_id: &str,
    r: &JoinGroupRequest,
    decoded: &ProtocolSubscription,
) -> Subscription {
    let protocols = r.protocols.iter().map(|p| (p.name.to_string(), p.metadata.clone())).collect();
    Subscription {
        instance_id: r.group_instance_id.as_ref().map(|id| id.to_string()).or_else(|| old.instance_id.clone()),
        rack_id: decoded.rack_id.clone().or_else(|| old.rack_id.clone()),
        client_id: client_id.to_owned(),
        client_host: CLIENT_HOST.to_owned(),
        topics: decoded.topics.iter().cloned().collect(),
        regex: String::new(),
        rebalance_timeout_ms: r.rebalance_timeout_ms,
        assignor: old.assignor.clone(),
        classic: Some(ClassicMetadata { session_timeout_ms: r.session_timeout_ms, protocols }),
    }
}
