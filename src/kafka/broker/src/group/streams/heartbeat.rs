//! Handles StreamsGroupHeartbeat, which members use to join, report their tasks and leave.

use super::{
    HeartbeatResult, StreamsUpdate, Transient,
    record::{GroupMetadata, StreamsRecord},
    tasks::{self, Tasks},
    topics::{ConfiguredTopology, configure},
    topology::sorted_by_id,
    validate::check_request,
};
use crate::group::{
    AfterWrite, CLIENT_HOST, Decision, GroupCoordinator, Outcome, RequestContext, RequestError, UpdateContext,
    kinds::Group, timers::TimerKind,
};
use ottla_collections::StableSort;
use ottla_wire::{
    ErrorCode,
    streams::{MemberMetadata, StreamsGroupHeartbeatRequest as Request, TaskIds, Topology},
};

impl GroupCoordinator {
    /// Handles a heartbeat. The response is the decision's `after_write` action.
    pub(crate) fn streams_heartbeat(
        &mut self,
        ctx: &RequestContext<'_>,
        r: &Request,
    ) -> Result<Decision, RequestError> {
        check_request(r)?;
        let (id, partition) = (&r.group_id, self.partition_for(&r.group_id));
        let env = UpdateContext { clock: ctx.clock(), topics: ctx.topics, config: &self.config };
        let shard = self.shards.get_mut(&partition).ok_or(ErrorCode::NotCoordinator)?;
        let mut update = start_update(env, shard.groups.get(id), r)?;
        let mut transient = update.transient.clone();
        if r.shutdown_application && transient.shutdown_requester.is_none() {
            update.log_member(&r.member_id, "Shutdown requested for the streams application.");
            transient.shutdown_requester = Some(r.member_id.clone());
        }
        let mut result = if r.member_epoch < 0 {
            update.leave(r)?
        } else {
            let is_delayed = shard.timers.is_scheduled(id, TimerKind::InitialRebalance);
            update.heartbeat(r, ctx.client_id, is_delayed, &mut transient)?
        };
        let (Outcome { records, log, .. }, timers) = update.finish();
        timers.into_iter().for_each(|change| shard.timers.apply(id, change, ctx.now));
        match shard.groups.get_mut(id) {
            Some(Group::Streams(group)) => group.transient = transient,
            // Replaying the records creates the group, with endpoint epoch 0.
            _ => result.response.endpoint_information_epoch = 0,
        }
        let after_write = Some(AfterWrite::StreamsHeartbeat(ctx.id, Box::new(result)));
        Ok(Decision { partition, records, replies: Vec::new(), after_write, log })
    }
}

/// Starts an update of the request's group. A joining member creates the group, or converts an empty classic group.
fn start_update<'a>(
    env: UpdateContext<'a>,
    group: Option<&'a Group>,
    r: &Request,
) -> Result<StreamsUpdate<'a>, RequestError> {
    let id = &r.group_id;
    let not_found = |text| Err(RequestError::new(ErrorCode::GroupIdNotFound, text));
    match (group, r.member_epoch) {
        (Some(Group::Streams(group)), _) => Ok(StreamsUpdate::for_group(env, group)),
        (Some(group @ Group::Classic(classic)), 0) if classic.is_empty() => {
            let mut update = StreamsUpdate::first(env, id, group.tombstones());
            update.log("Converted the empty classic group to a streams group.");
            Ok(update)
        }
        (Some(_), _) => not_found(format!("Group {id} is not a streams group.")),
        (None, 0) => Ok(StreamsUpdate::first(env, id, Vec::new())),
        (None, 1..) => not_found(format!("Streams group {id} not found.")),
        (None, _) => not_found(format!("Group {id} not found.")),
    }
}

impl StreamsUpdate<'_> {
    /// `is_delayed` means that the initial rebalance delay is running.
    fn heartbeat(
        &mut self,
        r: &Request,
        client_id: &str,
        mut is_delayed: bool,
        transient: &mut Transient,
    ) -> Result<HeartbeatResult, RequestError> {
        let (id, config) = (&r.member_id, self.config());
        self.check_sender(r)?;
        if self.is_empty() && !is_delayed && config.initial_rebalance_delay_ms > 0 {
            self.start("", TimerKind::InitialRebalance, config.initial_rebalance_delay_ms);
            is_delayed = true;
        }
        let has_changed = self.update_member(r, client_id);
        r.topology.iter().try_for_each(|topology| self.accept_topology(id, topology))?;
        let configured = configure(self.subtopologies(), self.env.topics)?;
        check_tasks(r, &configured)?;
        self.maybe_bump_epoch(id, has_changed, &configured);
        if !is_delayed {
            self.maybe_assign(&configured);
        }
        let tasks_changed = self.reconcile(id, self.reported_tasks(r).as_ref());
        self.start(id, TimerKind::Session, config.session_timeout_ms);
        let status = self.statuses(id, is_delayed, configured.problem, transient);
        let response = self.response(r, tasks_changed, status, transient);
        Ok(HeartbeatResult { response, missing_topics: configured.missing_topics })
    }

    pub(super) fn log_member(&mut self, member: &str, message: &str) {
        let message = format!("[GroupId {}][MemberId {member}] {message}", self.id);
        self.out.log.push(message);
    }

    /// The reported tasks of the topology's sub-topologies, or `None` if the heartbeat has no task lists.
    pub(super) fn reported_tasks(&self, r: &Request) -> Option<Tasks> {
        let is_known = |ids: &&TaskIds| self.subtopologies().iter().any(|s| s.subtopology_id == ids.subtopology_id);
        let known = |lists: &[TaskIds]| lists.iter().filter(is_known).cloned().collect::<Vec<_>>();
        Some(tasks::from_lists(&known(r.active_tasks.as_ref()?), &known(r.standby_tasks.as_ref()?)))
    }

    /// Checks that a joining member fits into the group, or that any other member has a valid epoch.
    fn check_sender(&mut self, r: &Request) -> Result<(), RequestError> {
        if r.member_epoch == 0 {
            let max = self.env.config.streams.max_size;
            if self.members.len() as u64 >= max {
                return Err(Self::group_full(max));
            }
            self.log_member(&r.member_id, "Member joins the streams group.");
            return Ok(());
        }
        let current = &self.members.get(&r.member_id).ok_or_else(|| self.unknown_member(&r.member_id))?.current;
        let is_retry = r.member_epoch == current.previous_epoch
            && self.reported_tasks(r).is_some_and(|owned| owned.iter().all(|task| current.assigned.contains_key(task)));
        Self::check_member_epoch(r.member_epoch, current.epoch, is_retry)
    }

    /// Stores the member's metadata. Returns whether it is new or has changed.
    fn update_member(&mut self, r: &Request, client_id: &str) -> bool {
        let stored = self.members.get(&r.member_id).map(|member| &member.metadata);
        let old = stored.cloned().unwrap_or_default();
        let mut new = MemberMetadata {
            instance_id: None,
            rack_id: r.rack_id.clone().or(old.rack_id),
            client_id: client_id.to_owned(),
            client_host: CLIENT_HOST.to_owned(),
            rebalance_timeout_ms: Some(r.rebalance_timeout_ms)
                .filter(|ms| *ms != -1)
                .unwrap_or(old.rebalance_timeout_ms),
            topology_epoch: r.topology.as_ref().map_or(old.topology_epoch, |topology| topology.epoch),
            process_id: r.process_id.clone().unwrap_or(old.process_id),
            user_endpoint: r.user_endpoint.clone().or(old.user_endpoint),
            client_tags: r.client_tags.clone().unwrap_or(old.client_tags),
        };
        new.client_tags.stable_sort_by(|a, b| a.key.cmp(&b.key));
        let has_changed = stored != Some(&new);
        if has_changed {
            self.write(StreamsRecord::Member(r.member_id.clone(), Some(new)));
        }
        has_changed
    }

    /// Stores the group's first topology. A later one must be the same, or have a lower epoch.
    fn accept_topology(&mut self, member: &str, topology: &Topology) -> Result<(), RequestError> {
        let epoch = topology.epoch;
        if self.topology.is_none() {
            self.log_member(member, &format!("Member initialized the topology with epoch {epoch}"));
            self.write(StreamsRecord::Topology(Some(topology.clone())));
        } else if epoch < self.topology_epoch() {
            self.log_member(member, &format!("Member joined with stale topology epoch {epoch}"));
        } else if epoch > self.topology_epoch()
            || sorted_by_id(self.subtopologies()) != sorted_by_id(&topology.subtopologies)
        {
            return Err(RequestError::new(ErrorCode::InvalidRequest, "Topology updates are not supported yet."));
        }
        Ok(())
    }

    /// Bumps the group epoch if the member, the topics or the number of standby replicas changed.
    fn maybe_bump_epoch(&mut self, member: &str, has_changed: bool, configured: &ConfiguredTopology) {
        let metadata = GroupMetadata {
            epoch: self.metadata.epoch,
            metadata_hash: self.current_hash(self.env.topics),
            validated_topology_epoch: configured.problem.is_none().then(|| self.topology_epoch()),
            standby_replicas: self.config().standby_replicas,
        };
        if has_changed || metadata != self.metadata {
            let (epoch, hash) = (metadata.epoch.saturating_add(1), metadata.metadata_hash);
            let validated = metadata.validated_topology_epoch.unwrap_or(-1);
            let message = format!(
                "Bumped streams group epoch to {epoch} with metadata hash {hash} and validated topic epoch {validated}."
            );
            self.log_member(member, &message);
            self.write(StreamsRecord::Group(Some(GroupMetadata { epoch, ..metadata })));
        }
    }
}

/// Checks that the reported tasks exist, if the group is ready.
fn check_tasks(r: &Request, configured: &ConfiguredTopology) -> Result<(), RequestError> {
    let invalid = |text| RequestError::new(ErrorCode::InvalidRequest, text);
    let lists = r.active_tasks.iter().chain(&r.standby_tasks).flatten().filter(|_| configured.problem.is_none());
    for TaskIds { subtopology_id: id, partitions } in lists {
        let unknown = || invalid(format!("Subtopology {id} does not exist in the topology."));
        let count = configured.tasks.get(id).ok_or_else(unknown)?.count;
        if let Some(partition) = partitions.iter().find(|partition| !(0..count).contains(*partition)) {
            return Err(invalid(format!(
                "Task {partition} for subtopology {id} is invalid. Number of tasks for this subtopology: {count}"
            )));
        }
    }
    Ok(())
}
