//! The StreamsGroupHeartbeat request and response.

use super::{Endpoint, KeyValue, TaskIds, TaskOffset, Topology};
use crate::frame::fields::define_messages;

define_messages! {
    /// A member's heartbeat. A field that is `None` is unset, or unchanged since the previous heartbeat.
    StreamsGroupHeartbeatRequest {
        /// The group ID, which is the `application.id`.
        group_id: String,
        /// The member ID, which the client generates.
        member_id: String,
        /// The member epoch, 0 to join or -1 to leave.
        member_epoch: i32,
        /// The epoch of the endpoint information that the member has.
        endpoint_information_epoch: i32,
        /// The `group.instance.id`.
        instance_id: Option<String>,
        /// The `client.rack`.
        rack_id: Option<String>,
        /// The time that the member has to revoke tasks, or -1 if it is unchanged.
        rebalance_timeout_ms: i32,
        /// The topology, which is sent only when joining.
        topology: Option<Topology>,
        /// The active tasks that the member owns. The three task lists are sent together.
        active_tasks: Option<Vec<TaskIds>>,
        /// The standby tasks that the member owns.
        standby_tasks: Option<Vec<TaskIds>>,
        /// The warm-up tasks that the member owns.
        warmup_tasks: Option<Vec<TaskIds>>,
        /// The ID that all stream threads of an instance share.
        process_id: Option<String>,
        /// The instance's `application.server`.
        user_endpoint: Option<Endpoint>,
        /// The instance's `client.tag.` configs.
        client_tags: Option<Vec<KeyValue>>,
        /// The changelog positions of the tasks.
        task_offsets: Option<Vec<TaskOffset>>,
        /// The changelog end offsets of the tasks.
        task_end_offsets: Option<Vec<TaskOffset>>,
        /// Whether all instances should shut down.
        shutdown_application: bool,
    }

    /// The response to a heartbeat. A list that is `None` is unchanged since the previous response.
    StreamsGroupHeartbeatResponse {
        /// The time for which a quota throttles the client.
        throttle_time_ms: i32,
        /// The error code.
        error_code: i16,
        /// The error message.
        error_message: Option<String>,
        /// The member ID.
        member_id: String,
        /// The member epoch.
        member_epoch: i32,
        /// The time until the next heartbeat.
        heartbeat_interval_ms: i32,
        /// The lag up to which a warm-up task is caught up.
        acceptable_recovery_lag: i32,
        /// The time between reports of task offsets.
        task_offset_interval_ms: i32,
        /// The conditions that currently apply to the member.
        status: Option<Vec<Status>>,
        /// The assigned active tasks.
        active_tasks: Option<Vec<TaskIds>>,
        /// The assigned standby tasks.
        standby_tasks: Option<Vec<TaskIds>>,
        /// The assigned warm-up tasks.
        warmup_tasks: Option<Vec<TaskIds>>,
        /// The epoch of `partitions_by_user_endpoint`.
        endpoint_information_epoch: i32,
        /// The partitions of each member that has an endpoint.
        partitions_by_user_endpoint: Option<Vec<EndpointToPartitions>>,
    }

    /// A condition that the coordinator reports without failing the heartbeat.
    Status {
        /// One of this type's constants.
        status_code: i8,
        /// The explanation.
        status_detail: String,
    }

    /// The input partitions of a member's tasks.
    EndpointToPartitions {
        /// The member's endpoint.
        user_endpoint: Endpoint,
        /// The partitions of its active tasks.
        active_partitions: Vec<TopicPartitions>,
        /// The partitions of its standby tasks.
        standby_partitions: Vec<TopicPartitions>,
    }

    /// Partitions of one topic.
    TopicPartitions {
        /// The topic name.
        topic: String,
        /// The partition indexes.
        partitions: Vec<i32>,
    }
}

impl Status {
    /// The member's topology epoch is lower than the group's.
    pub const STALE_TOPOLOGY: i8 = 0;
    /// A source topic does not exist.
    pub const MISSING_SOURCE_TOPICS: i8 = 1;
    /// A topic has the wrong number of partitions.
    pub const INCORRECTLY_PARTITIONED_TOPICS: i8 = 2;
    /// An internal topic does not exist yet.
    pub const MISSING_INTERNAL_TOPICS: i8 = 3;
    /// A member asked all instances to shut down.
    pub const SHUTDOWN_APPLICATION: i8 = 4;
    /// The coordinator has postponed the assignment.
    pub const ASSIGNMENT_DELAYED: i8 = 5;
}

impl StreamsGroupHeartbeatResponse {
    /// The response to a heartbeat that failed.
    pub fn error(error: crate::ErrorCode, error_message: Option<String>) -> Self {
        Self { error_code: error.code(), error_message, status: Some(Vec::new()), ..Self::default() }
    }
}
