//! Describes a streams group (KIP-1071). Offset management and deletion use the consumer group calls.

use super::Admin;
use super::call::{Call, CallError, CallKind, CallResult};
use super::request::AdminRequest;
use super::response::AdminResponse;
use super::{describe, groups};
use crate::{JavaError, Node};
use ottla_wire::{
    ErrorCode,
    streams::{
        Assignment, DescribedMember, DescribedSubtopology, StreamsGroupDescribeRequest, StreamsRequest,
        StreamsResponse, TaskIds, TopicInfo,
    },
};
use ottla_world::Context;

/// A streams group's description.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamsGroupDescription {
    /// The group ID, which is the application's `application.id`.
    pub group_id: String,
    /// The group state, such as `Stable` or `NotReady`.
    pub state: String,
    /// The coordinator.
    pub coordinator: Node,
    /// The group epoch.
    pub group_epoch: i32,
    /// The target assignment's epoch.
    pub target_assignment_epoch: i32,
    /// The topology's epoch.
    pub topology_epoch: i32,
    /// The sub-topologies.
    pub subtopologies: Vec<SubtopologyDescription>,
    /// The members, in response order.
    pub members: Vec<StreamsMemberDescription>,
}

impl StreamsGroupDescription {
    /// Whether the topology reads this topic, other than as a repartition topic.
    pub fn has_input_topic(&self, topic: &str) -> bool {
        self.subtopologies.iter().flat_map(|subtopology| &subtopology.source_topics).any(|source| source == topic)
    }
}

/// The topics of a sub-topology.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SubtopologyDescription {
    /// The sub-topology's ID.
    pub id: String,
    /// The input topics.
    pub source_topics: Vec<String>,
    /// The repartition topics that the sub-topology reads.
    pub repartition_source_topics: Vec<String>,
    /// The changelog topics of its stores.
    pub changelog_topics: Vec<String>,
}

/// A member of a streams group, which is one stream thread.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamsMemberDescription {
    /// The member ID.
    pub member_id: String,
    /// The member epoch.
    pub member_epoch: i32,
    /// The ID of the application instance.
    pub process_id: String,
    /// The `client.id` of the thread's consumer.
    pub client_id: String,
    /// The current assignment.
    pub assignment: StreamsMemberAssignment,
    /// The target assignment.
    pub target_assignment: StreamsMemberAssignment,
    /// Whether the member uses the classic protocol.
    pub is_classic: bool,
}

/// A member's tasks, as sub-topology IDs with their partitions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamsMemberAssignment {
    /// The active tasks.
    pub active: Vec<(String, Vec<i32>)>,
    /// The standby tasks.
    pub standby: Vec<(String, Vec<i32>)>,
    /// The warm-up tasks.
    pub warmup: Vec<(String, Vec<i32>)>,
}

/// Builds the StreamsGroupDescribe request. Returns `None` for a call that uses another API.
pub(super) fn build_request(admin: &Admin, call: &Call) -> Option<StreamsRequest> {
    match (&admin.operations.get(&call.operation?)?.request, &call.kind) {
        (AdminRequest::DescribeStreamsGroup { .. }, CallKind::OnCoordinator(ids, _)) => {
            Some(StreamsGroupDescribeRequest { group_ids: ids.clone(), include_authorized_operations: false }.into())
        }
        _ => None,
    }
}

/// Handles the coordinator's response.
pub(super) fn handle_response(
    admin: &mut Admin,
    cx: &mut Context<'_>,
    call: &Call,
    response: StreamsResponse,
) -> CallResult {
    let malformed = || CallError::from_code(ErrorCode::UnknownServerError, None);
    let StreamsResponse::Describe(mut response) = response else { return Err(malformed()) };
    let group = response.groups.pop().ok_or_else(malformed)?;
    match ErrorCode::from_code(group.error_code) {
        ErrorCode::None => {}
        error if groups::is_coordinator_moved(error) => {
            groups::retry_lookup(admin, cx, call, vec![group.group_id]);
            return Ok(());
        }
        error => return Err(CallError::from_code(error, group.error_message.as_deref())),
    }
    let topology = group.topology.ok_or_else(|| {
        CallError::fatal(JavaError::new("java.lang.IllegalStateException", "Topology information is missing"))
    })?;
    let description = StreamsGroupDescription {
        group_id: group.group_id,
        state: group.group_state,
        coordinator: describe::coordinator(admin, call),
        group_epoch: group.group_epoch,
        target_assignment_epoch: group.assignment_epoch,
        topology_epoch: topology.epoch,
        subtopologies: topology.subtopologies.into_iter().flatten().map(subtopology).collect(),
        members: group.members.into_iter().map(member).collect(),
    };
    if let Some((_, response)) = admin.partial_response(call) {
        *response = AdminResponse::StreamsGroup(Box::new(description));
    }
    Ok(())
}

fn subtopology(subtopology: DescribedSubtopology) -> SubtopologyDescription {
    let names = |topics: Vec<TopicInfo>| topics.into_iter().map(|topic| topic.name).collect();
    SubtopologyDescription {
        id: subtopology.subtopology_id,
        source_topics: subtopology.source_topics,
        repartition_source_topics: names(subtopology.repartition_source_topics),
        changelog_topics: names(subtopology.state_changelog_topics),
    }
}

fn member(member: DescribedMember) -> StreamsMemberDescription {
    let tasks = |tasks: Vec<TaskIds>| tasks.into_iter().map(|ids| (ids.subtopology_id, ids.partitions)).collect();
    let assignment = |assignment: Assignment| StreamsMemberAssignment {
        active: tasks(assignment.active_tasks),
        standby: tasks(assignment.standby_tasks),
        warmup: tasks(assignment.warmup_tasks),
    };
    StreamsMemberDescription {
        member_id: member.member_id,
        member_epoch: member.member_epoch,
        process_id: member.process_id,
        client_id: member.client_id,
        assignment: assignment(member.assignment),
        target_assignment: assignment(member.target_assignment),
        is_classic: member.is_classic,
    }
}
