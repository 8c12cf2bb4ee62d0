//! The StreamsGroupDescribe request and response.

use super::{Assignment, Endpoint, KeyValue, TaskOffset, TopicInfo};
use crate::frame::fields::{NullableStruct, define_messages};

define_messages! {
    /// A request to describe streams groups.
    StreamsGroupDescribeRequest {
        /// The group IDs.
        group_ids: Vec<String>,
        /// Whether to report the authorized operations.
        include_authorized_operations: bool,
    }

    /// The descriptions of streams groups.
    StreamsGroupDescribeResponse {
        /// The time for which a quota throttles the client.
        throttle_time_ms: i32,
        /// One entry for each requested group.
        groups: Vec<DescribedGroup>,
    }

    /// A group's description, or an error.
    DescribedGroup {
        /// The error code.
        error_code: i16,
        /// The error message.
        error_message: Option<String>,
        /// The group ID.
        group_id: String,
        /// The state, such as `NotReady` or `Stable`.
        group_state: String,
        /// The group epoch.
        group_epoch: i32,
        /// The epoch of the target assignment.
        assignment_epoch: i32,
        /// The topology.
        topology: Option<DescribedTopology>,
        /// The members.
        members: Vec<DescribedMember>,
        /// The authorized operations as bits, or `i32::MIN` if they are omitted.
        authorized_operations: i32,
    }

    /// A group's topology.
    DescribedTopology {
        /// The topology epoch.
        epoch: i32,
        /// The sub-topologies.
        subtopologies: Option<Vec<DescribedSubtopology>>,
    }

    /// The topics of one sub-topology.
    DescribedSubtopology {
        /// The sub-topology's ID.
        subtopology_id: String,
        /// The input topics, without repartition topics.
        source_topics: Vec<String>,
        /// The repartition topics that the sub-topology writes.
        repartition_sink_topics: Vec<String>,
        /// The changelog topics of the stores.
        state_changelog_topics: Vec<TopicInfo>,
        /// The repartition topics that the sub-topology reads.
        repartition_source_topics: Vec<TopicInfo>,
    }

    /// A member, which is one stream thread.
    DescribedMember {
        /// The member ID.
        member_id: String,
        /// The member epoch.
        member_epoch: i32,
        /// The `group.instance.id`.
        instance_id: Option<String>,
        /// The `client.rack`.
        rack_id: Option<String>,
        /// The `client.id`.
        client_id: String,
        /// The client's address.
        client_host: String,
        /// The epoch of the member's topology.
        topology_epoch: i32,
        /// The ID that all stream threads of an instance share.
        process_id: String,
        /// The instance's `application.server`.
        user_endpoint: Option<Endpoint>,
        /// The instance's `client.tag.` configs.
        client_tags: Vec<KeyValue>,
        /// The changelog positions of the tasks.
        task_offsets: Vec<TaskOffset>,
        /// The changelog end offsets of the tasks.
        task_end_offsets: Vec<TaskOffset>,
        /// The current assignment.
        assignment: Assignment,
        /// The target assignment.
        target_assignment: Assignment,
        /// Whether the member uses the classic protocol.
        is_classic: bool,
    }
}

impl NullableStruct for DescribedTopology {}

impl DescribedGroup {
    /// The entry for a group that cannot be described.
    pub fn error(group_id: &str, error: crate::ErrorCode, error_message: Option<String>) -> DescribedGroup {
        DescribedGroup {
            error_code: error.code(),
            error_message,
            group_id: group_id.to_owned(),
            authorized_operations: i32::MIN,
            ..DescribedGroup::default()
        }
    }
}
