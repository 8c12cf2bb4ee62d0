//! Describes consumer groups with ConsumerGroupDescribe, and falls back to DescribeGroups for classic groups (Kafka's
//! `DescribeConsumerGroupsHandler`). Each group gets either a description or an error.

use super::Admin;
use super::call::{Call, CallError, CallKind, CallResult, Target};
use super::response::{AdminResponse, GroupDescription, MemberDescription};
use crate::consumer::read_assignment;
use crate::{JavaError, Node, TopicPartition};
use ottla_wire::{
    ErrorCode,
    messages::consumer_group_describe_response as consumer_describe,
    messages::describe_groups_response::DescribedGroup,
    messages::{ConsumerGroupDescribeResponse, DescribeGroupsResponse},
};
use ottla_world::Time;
use std::collections::BTreeSet;

pub(super) fn coordinator(admin: &Admin, call: &Call) -> Node {
    let id = match call.target {
        Target::Node(id) => id,
        _ => -1,
    };
    admin.network.metadata.nodes.get(&id).cloned().unwrap_or_else(|| Node::new(id, "", 0))
}

/// Handles a ConsumerGroupDescribe response. A group that was not found, or has `UNSUPPORTED_VERSION`, is retried with
/// DescribeGroups.
pub(super) fn handle_consumer_group_describe(
    admin: &mut Admin,
    call: &Call,
    requested: &[String],
    response: &ConsumerGroupDescribeResponse,
) -> CallResult {
    let coordinator = coordinator(admin, call);
    let mut classic_ids: Vec<String> = Vec::new();
    for id in requested {
        let Some(group) = response.groups.iter().find(|g| g.group_id.as_str() == id) else {
            classic_ids.push(id.clone());
            continue;
        };
        match ErrorCode::from_code(group.error_code) {
            ErrorCode::None => {
                let description = GroupDescription {
                    group_id: id.clone(),
                    state: group.group_state.to_string(),
                    group_type: "Consumer".to_owned(),
                    assignor: group.assignor_name.to_string(),
                    coordinator: coordinator.clone(),
                    members: group.members.iter().map(to_member_description).collect(),
                    group_epoch: Some(group.group_epoch),
                    target_assignment_epoch: Some(group.assignment_epoch),
                };
                record_description(admin, call, id, Ok(description));
            }
            error @ (ErrorCode::GroupIdNotFound | ErrorCode::UnsupportedVersion) => {
                classic_ids.push(id.clone());
                // This message is more informative than the classic API's, so keep it in case that API cannot find the group
                // either.
                if let Some(message) = group.error_message.as_deref() {
                    record_description(admin, call, id, Err(JavaError::from_error_code(error, Some(message))));
                }
            }
            error => record_description(
                admin,
                call,
                id,
                Err(JavaError::from_error_code(error, group.error_message.as_deref())),
            ),
        }
    }
    if let Some(operation) = call.operation.filter(|_| !classic_ids.is_empty()) {
        let name = "describeConsumerGroups(api=DESCRIBE_GROUPS)".to_owned();
        admin.add_call(operation, name, call.target, CallKind::OnCoordinator(classic_ids, true), Time::ZERO);
    }
    Ok(())
}

pub(super) fn record_description(
    admin: &mut Admin,
    call: &Call,
    id: &str,
    description: Result<GroupDescription, JavaError>,
) {
    if let Some((_, AdminResponse::GroupDescriptions(result_map))) = admin.partial_response(call) {
        result_map.insert(id.to_owned(), description);
    }
}

fn to_member_description(member: &consumer_describe::Member) -> MemberDescription {
    let partitions = |assignment: &consumer_describe::Assignment| {
        let topics = assignment.topic_partitions.iter();
        topics.flat_map(|t| t.partitions.iter().map(|p| TopicPartition::new(t.topic_name.to_string(), *p))).collect()
    };
    MemberDescription {
        member_id: member.member_id.to_string(),
        group_instance_id: member.instance_id.as_ref().map(ToString::to_string),
        client_id: member.client_id.to_string(),
        host: member.client_host.to_string(),
        assignment: partitions(&member.assignment),
        target_assignment: Some(partitions(&member.target_assignment)),
        member_epoch: Some(member.member_epoch),
        upgraded: (member.member_type >= 0).then_some(member.member_type == 1),
    }
}

/// Whether ConsumerGroupDescribe has already returned an error for the group.
fn has_error(admin: &mut Admin, call: &Call, id: &str) -> bool {
    let partial = admin.partial_response(call);
    matches!(partial, Some((_, AdminResponse::GroupDescriptions(result_map))) if matches!(result_map.get(id), Some(Err(_))))
}

/// Handles a DescribeGroups response.
pub(super) fn handle_describe_groups(admin: &mut Admin, call: &Call, response: &DescribeGroupsResponse) -> CallResult {
    let coordinator = coordinator(admin, call);
    for group in &response.groups {
        let id = group.group_id.to_string();
        let error = ErrorCode::from_code(group.error_code);
        if error == ErrorCode::GroupIdNotFound && has_error(admin, call, &id) {
            continue;
        }
        if !error.is_none() {
            let failure = CallError::from_code(error, group.error_message.as_deref());
            super::groups::fail_group(admin, call, &id, failure)?;
            continue;
        }
        let kind = group.protocol_type.as_str();
        let description = if kind == "consumer" || kind.is_empty() {
            Ok(describe_classic_group(group, &coordinator))
        } else {
            let text = format!("GroupId {id} is not a consumer group ({kind}).");
            Err(JavaError::new("java.lang.IllegalArgumentException", text))
        };
        record_description(admin, call, &id, description);
    }
    Ok(())
}

fn describe_classic_group(group: &DescribedGroup, coordinator: &Node) -> GroupDescription {
    let members = group.members.iter().map(|member| {
        let assignment: BTreeSet<TopicPartition> =
            read_assignment(&member.member_assignment).unwrap_or_default().into_iter().collect();
        MemberDescription {
            member_id: member.member_id.to_string(),
            group_instance_id: member.group_instance_id.as_ref().map(ToString::to_string),
            client_id: member.client_id.to_string(),
            host: member.client_host.to_string(),
            assignment,
            target_assignment: None,
            member_epoch: None,
            upgraded: None,
        }
    });
    GroupDescription {
        group_id: group.group_id.to_string(),
        state: group.group_state.to_string(),
        group_type: "Classic".to_owned(),
        assignor: group.protocol_data.to_string(),
        coordinator: coordinator.clone(),
        members: members.collect(),
        group_epoch: None,
        target_assignment_epoch: None,
    }
}
