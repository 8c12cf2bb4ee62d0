//! Builds the response to a heartbeat: the member's tasks, the statuses and the members' endpoints.

use super::{
    Member, StreamsUpdate, Transient,
    tasks::{self, Role},
};
use ottla_wire::streams::{
    EndpointToPartitions, Status, StreamsGroupHeartbeatRequest as Request, StreamsGroupHeartbeatResponse as Response,
    TopicInfo, TopicPartitions,
};

/// The result of a successful heartbeat.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct HeartbeatResult {
    pub(crate) response: Response,
    /// The internal topics that the broker must create.
    pub(crate) missing_topics: Vec<TopicInfo>,
}

impl StreamsUpdate<'_> {
    /// The statuses for a member, in Kafka's order.
    pub(super) fn statuses(
        &self,
        id: &str,
        is_delayed: bool,
        topic_problem: Option<Status>,
        transient: &Transient,
    ) -> Vec<Status> {
        let group_epoch = self.topology_epoch();
        let member_epoch = self.members.get(id).map(|member| member.metadata.topology_epoch);
        let stale = member_epoch.filter(|epoch| *epoch < group_epoch).map(|epoch| Status {
            status_code: Status::STALE_TOPOLOGY,
            status_detail: format!(
                "The member's topology epoch {epoch} is behind the group's topology epoch {group_epoch}."
            ),
        });
        let setting = if is_delayed { "initial rebalance delay" } else { "assignment interval" };
        let delayed = (self.target.epoch < self.metadata.epoch).then(|| Status {
            status_code: Status::ASSIGNMENT_DELAYED,
            status_detail: format!("Assignment delayed due to the configured {setting}."),
        });
        let shutdown = transient.shutdown_requester.as_ref().map(|member| Status {
            status_code: Status::SHUTDOWN_APPLICATION,
            status_detail: format!(
                "Streams group member {member} encountered a fatal error and requested a shutdown for the entire \
                 application."
            ),
        });
        [stale, delayed, topic_problem, shutdown].into_iter().flatten().collect()
    }

    /// The response for the heartbeat's sender, which must be a member.
    pub(super) fn response(
        &self,
        r: &Request,
        tasks_changed: bool,
        status: Vec<Status>,
        transient: &mut Transient,
    ) -> Response {
        let member = &self.members[&r.member_id];
        let mut response = Response {
            member_id: r.member_id.clone(),
            member_epoch: member.current.epoch,
            heartbeat_interval_ms: self.config().heartbeat_interval_ms,
            status: Some(status),
            ..Response::default()
        };
        let is_new = r.member_epoch == 0 || tasks_changed;
        // A member that reports other tasks than it was assigned may have missed a response. Kafka 4.3 does not repeat the
        // assignment, which leaves the missed tasks idle until that member's tasks change again.
        let is_behind = self.reported_tasks(r).is_some_and(|owned| !owned.iter().eq(member.current.assigned.keys()));
        if is_new || is_behind {
            let lists = tasks::to_lists(member.current.assigned.keys());
            response.active_tasks = Some(lists.active_tasks);
            response.standby_tasks = Some(lists.standby_tasks);
            response.warmup_tasks = Some(lists.warmup_tasks);
        }
        if is_new && member.metadata.user_endpoint.is_some() {
            transient.endpoint_epoch = transient.endpoint_epoch.wrapping_add(1);
        }
        response.endpoint_information_epoch = transient.endpoint_epoch;
        if r.endpoint_information_epoch != transient.endpoint_epoch {
            response.partitions_by_user_endpoint =
                Some(self.members.values().filter_map(|m| self.endpoint(m)).collect());
        }
        response
    }

    fn endpoint(&self, member: &Member) -> Option<EndpointToPartitions> {
        let partitions = |role| {
            let by_topic = self.input_partitions(member.current.assigned.keys(), role, self.env.topics);
            by_topic.into_iter().map(|(topic, partitions)| TopicPartitions { topic, partitions }).collect()
        };
        Some(EndpointToPartitions {
            user_endpoint: member.metadata.user_endpoint.clone()?,
            active_partitions: partitions(Role::Active),
            standby_partitions: partitions(Role::Standby),
        })
    }
}
