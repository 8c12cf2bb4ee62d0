//! StreamsGroupHeartbeat requests and responses. The member's states, timers and retries are those of the KIP-848 protocol.

use super::{RebalanceStep, StreamsMember};
use crate::Node;
use crate::consumer::heartbeat::HeartbeatProtocol;
use crate::consumer::membership::Phase;
use crate::consumer::{Consumer, PendingRequest};
use ottla_wire::ErrorCode;
use ottla_wire::streams::{
    Status, StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse, StreamsResponse, TaskIds, Topology,
};
use ottla_world::Context;
use std::collections::BTreeMap;
use std::collections::BTreeSet;

pub(crate) const STREAMS_PROTOCOL: HeartbeatProtocol = HeartbeatProtocol {
    api: "STREAMS_GROUP_HEARTBEAT",
    request: "StreamsGroupHeartbeatRequest",
    logger: "org.apache.kafka.clients.consumer.internals.StreamsGroupHeartbeatRequestManager",
    membership_logger: "org.apache.kafka.clients.consumer.internals.StreamsMembershipManager",
    not_supported: "The cluster does not support the STREAMS group protocol or does not support the versions of the STREAMS \
                    group protocol used by this client (used versions: 0 to 0).",
};

const NOT_READY: [i8; 4] = [
    Status::MISSING_SOURCE_TOPICS,
    Status::INCORRECTLY_PARTITIONED_TOPICS,
    Status::MISSING_INTERNAL_TOPICS,
    Status::ASSIGNMENT_DELAYED,
];

type Tasks = BTreeMap<String, BTreeSet<i32>>;

/// The tasks of a member of a streams group, as partitions by sub-topology ID.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StreamsTasks {
    /// The active tasks.
    pub active: Tasks,
    /// The standby tasks.
    pub standby: Tasks,
    /// The warm-up tasks.
    pub warmup: Tasks,
    /// Whether the group's topics are valid and its initial rebalance delay is over.
    pub is_group_ready: bool,
}

impl Consumer {
    /// Makes the consumer join a streams group (KIP-1071). The application accepts its tasks (see [`RebalanceStep`]).
    #[must_use]
    pub fn with_streams_protocol(mut self, process_id: String, topology: Topology) -> Consumer {
        self.config.is_consumer_protocol = true;
        self.streams =
            Some(Box::new(StreamsMember { process: Some((process_id, topology)), ..StreamsMember::default() }));
        self
    }

    /// The detail of the status with this code, if the coordinator of the streams group currently reports it.
    pub fn streams_status(&self, code: i8) -> Option<&str> {
        let status = self.streams.as_ref()?.statuses.iter().find(|status| status.status_code == code)?;
        Some(&status.status_detail)
    }

    /// The heartbeat interval that the coordinator has set, or 0 if it has set none.
    pub fn coordinator_heartbeat_interval_ms(&self) -> u64 {
        self.membership.interval_ms
    }

    /// A heartbeat that only identifies the member.
    pub(in crate::consumer) fn empty_streams_heartbeat(&self, epoch: i32) -> StreamsGroupHeartbeatRequest {
        StreamsGroupHeartbeatRequest {
            group_id: self.config.group_id.clone().unwrap_or_default(),
            member_id: self.coordinator.member_id.clone(),
            member_epoch: epoch,
            endpoint_information_epoch: -1,
            instance_id: self.config.group_instance_id.clone(),
            rebalance_timeout_ms: -1,
            ..StreamsGroupHeartbeatRequest::default()
        }
    }

    pub(in crate::consumer) fn streams_heartbeat(&mut self) -> StreamsGroupHeartbeatRequest {
        let mut body = self.empty_streams_heartbeat(self.coordinator.generation.max(0));
        let is_joining = self.membership.phase == Phase::Joining;
        if is_joining && let Some((process_id, topology)) = self.streams.as_ref().and_then(|s| s.process.as_ref()) {
            body.topology = Some(topology.clone());
            body.process_id = Some(process_id.clone());
            body.rebalance_timeout_ms = i32::try_from(self.config.max_poll_interval_ms).unwrap_or(i32::MAX);
            body.rack_id = (!self.config.client_rack.is_empty()).then(|| self.config.client_rack.clone());
            body.client_tags = Some(Vec::new());
        }
        let (current, sent) = (&self.membership.current, &mut self.membership.sent);
        if is_joining || sent.local_assignment.as_ref() != Some(current) {
            body.active_tasks = Some(to_task_ids(&current.tasks.active));
            body.standby_tasks = Some(to_task_ids(&current.tasks.standby));
            body.warmup_tasks = Some(to_task_ids(&current.tasks.warmup));
            sent.local_assignment = Some(current.clone());
        }
        body
    }

    pub(in crate::consumer) fn send_streams_heartbeat(
        &mut self,
        cx: &mut Context<'_>,
        node: &Node,
        body: StreamsGroupHeartbeatRequest,
        pending: PendingRequest,
    ) {
        let timeout_ms = self.config.request_timeout_ms;
        let tag = self.request_queue.send_streams(cx, &mut self.network, node, body.into(), timeout_ms);
        self.pending_requests.insert(tag, pending);
    }

    pub(in crate::consumer) fn handle_streams_response(&mut self, cx: &mut Context<'_>, response: &StreamsResponse) {
        let StreamsResponse::Heartbeat(response) = response else { return };
        self.reset_coordinator_backoff();
        match ErrorCode::from_code(response.error_code) {
            ErrorCode::None => self.on_streams_heartbeat(cx, response),
            error => self.on_heartbeat_error(cx, error, response.error_message.as_deref().unwrap_or_default()),
        }
    }

    fn on_streams_heartbeat(&mut self, cx: &Context<'_>, response: &StreamsGroupHeartbeatResponse) {
        if !self.accept_heartbeat(cx, response.heartbeat_interval_ms, response.member_epoch) {
            return;
        }
        self.remember_generation();
        let Some(streams) = &mut self.streams else { return };
        if let Some(statuses) = &response.status {
            streams.statuses.clone_from(statuses);
            let texts: Vec<_> = statuses.iter().map(|s| format!("({}) {}", s.status_code, s.status_detail)).collect();
            if !texts.is_empty() {
                let text = format!("Membership is in the following statuses: {}", texts.join(", "));
                self.network.log.warn(STREAMS_PROTOCOL.logger, text);
            }
        }
        let known = &self.membership.target.tasks;
        let tasks = StreamsTasks {
            active: response.active_tasks.as_deref().map_or_else(|| known.active.clone(), from_task_ids),
            standby: response.standby_tasks.as_deref().map_or_else(|| known.standby.clone(), from_task_ids),
            warmup: response.warmup_tasks.as_deref().map_or_else(|| known.warmup.clone(), from_task_ids),
            is_group_ready: !streams.statuses.iter().any(|status| NOT_READY.contains(&status.status_code)),
        };
        if self.membership.phase == Phase::Joining || tasks != *known {
            self.membership.target.epoch += 1;
            self.membership.target.tasks = tasks;
            self.membership.phase = Phase::Reconciling;
        }
    }

    /// Stops at [`RebalanceStep::TasksAssigned`] if the target assignment has changed.
    pub(in crate::consumer) fn offer_tasks(&mut self, cx: &Context<'_>) {
        let Some(streams) = &mut self.streams else { return };
        if self.membership.phase == Phase::Reconciling && streams.step.is_none() {
            self.network.sensors.start_rebalance(cx.now());
            streams.target_epoch = self.membership.target.epoch;
            streams.step = Some(RebalanceStep::TasksAssigned(self.membership.target.tasks.clone()));
        }
    }
}

fn to_task_ids(tasks: &Tasks) -> Vec<TaskIds> {
    let ids = tasks.iter().map(|(subtopology, partitions)| TaskIds {
        subtopology_id: subtopology.clone(),
        partitions: partitions.iter().copied().collect(),
    });
    ids.collect()
}

fn from_task_ids(ids: &[TaskIds]) -> Tasks {
    ids.iter().map(|ids| (ids.subtopology_id.clone(), ids.partitions.iter().copied().collect())).collect()
}
