//! Screens the requests of classic, consumer and share groups.

use crate::handlers::SHARE_KEY_TYPE;
use ottla_controller::{
    authorization::{Check, Screening, authorization_error, refuse_items},
    controller::ApiError,
};
use ottla_security::acl::{
    CLUSTER_NAME,
    ResourceType::{Cluster, Group, Topic, TransactionalId},
};
use ottla_wire::{
    BrokerId, ErrorCode, GroupId, RequestKind, ResponseKind, StrBytes, TopicName,
    messages::{
        self as m, consumer_group_describe_response as consumer, delete_groups_response::DeletableGroupResult,
        describe_groups_response as classic, find_coordinator_response::Coordinator,
        share_group_describe_response as share,
    },
    str_bytes,
};

const GROUP_REFUSED: i16 = ErrorCode::GroupAuthorizationFailed as i16;
const TOPIC_REFUSED: i16 = ErrorCode::TopicAuthorizationFailed as i16;
/// The first FindCoordinator version that has several keys.
const BATCHED_VERSION: i16 = 4;

/// Removes the groups and topics that the client may not use. Returns `None` for the requests of other modules.
pub(super) fn screen(check: &mut Check<'_>, version: i16, body: &mut RequestKind) -> Option<Screening> {
    let mut refuse_groups =
        |groups: &mut Vec<GroupId>| refuse_items(groups, |group| (!check.allows(Group, group)).then(|| group.clone()));
    /// Screens a list of groups, each of which has a row in the response.
    macro_rules! groups {
        ($groups:expr, $row:ty, $response:ident.$set:ident) => {
            Screening::except(refuse_groups(&mut $groups), |groups| {
                let row = |group| <$row>::default().with_group_id(group).with_error_code(GROUP_REFUSED);
                m::$response::default().$set(groups.into_iter().map(row).collect())
            })
        };
    }
    Some(match body {
        RequestKind::DescribeGroups(r) => {
            groups!(r.groups, classic::DescribedGroup, DescribeGroupsResponse.with_groups)
        }
        RequestKind::DeleteGroups(r) => {
            groups!(r.groups_names, DeletableGroupResult, DeleteGroupsResponse.with_results)
        }
        RequestKind::ConsumerGroupDescribe(r) => {
            groups!(r.group_ids, consumer::DescribedGroup, ConsumerGroupDescribeResponse.with_groups)
        }
        RequestKind::ShareGroupDescribe(r) => {
            groups!(r.group_ids, share::DescribedGroup, ShareGroupDescribeResponse.with_groups)
        }
        RequestKind::FindCoordinator(request) => screen_coordinator_keys(check, version, request),
        RequestKind::ConsumerGroupHeartbeat(request) if !allows_all(check, &request.subscribed_topic_names) => {
            Screening::refused(Some(m::ConsumerGroupHeartbeatResponse::default().with_error_code(TOPIC_REFUSED).into()))
        }
        RequestKind::ShareGroupHeartbeat(request) if !allows_all(check, &request.subscribed_topic_names) => {
            Screening::refused(Some(m::ShareGroupHeartbeatResponse::default().with_error_code(TOPIC_REFUSED).into()))
        }
        _ => return super::offsets::screen(check, version, body),
    })
}

/// Whether the client may subscribe to all these topics. Every denial is reported.
fn allows_all(check: &mut Check<'_>, topics: &Option<Vec<TopicName>>) -> bool {
    topics.iter().flatten().filter(|topic| !check.allows(Topic, topic)).count() == 0
}

fn screen_coordinator_keys(check: &mut Check<'_>, version: i16, request: &mut m::FindCoordinatorRequest) -> Screening {
    let resource_type = match request.key_type {
        0 => Group,
        1 => TransactionalId,
        SHARE_KEY_TYPE => Cluster,
        // The handler rejects other types.
        _ => return Screening::Allowed,
    };
    let error = authorization_error(resource_type);
    let mut is_refused =
        |key: &StrBytes| !check.allows(resource_type, if resource_type == Cluster { CLUSTER_NAME } else { key });
    let text = Some(str_bytes(error.message()));
    if version < BATCHED_VERSION {
        let response = m::FindCoordinatorResponse::default().with_error_code(error.code()).with_error_message(text);
        return match is_refused(&request.key) {
            true => Screening::refused(Some(response.with_node_id(BrokerId(-1)).with_port(-1).into())),
            false => Screening::Allowed,
        };
    }
    let row = Coordinator::default().with_node_id(BrokerId(-1)).with_port(-1).with_error_code(error.code());
    let row = if resource_type == Cluster { row.with_error_message(text) } else { row };
    let errors =
        refuse_items(&mut request.coordinator_keys, |key| is_refused(key).then(|| row.clone().with_key(key.clone())));
    Screening::except(errors, |rows| m::FindCoordinatorResponse::default().with_coordinators(rows))
}

/// The response for a group that the client may not use. Returns `None` for the requests of other modules.
pub(super) fn error_response(request: &RequestKind, error: &ApiError) -> Option<ResponseKind> {
    let code = error.code.code();
    Some(match request {
        RequestKind::JoinGroup(_) => m::JoinGroupResponse::default().with_error_code(code).into(),
        RequestKind::SyncGroup(_) => m::SyncGroupResponse::default().with_error_code(code).into(),
        RequestKind::Heartbeat(_) => m::HeartbeatResponse::default().with_error_code(code).into(),
        RequestKind::LeaveGroup(_) => m::LeaveGroupResponse::default().with_error_code(code).into(),
        RequestKind::OffsetDelete(_) => m::OffsetDeleteResponse::default().with_error_code(code).into(),
        RequestKind::ShareFetch(_) => m::ShareFetchResponse::default().with_error_code(code).into(),
        RequestKind::ShareAcknowledge(_) => m::ShareAcknowledgeResponse::default().with_error_code(code).into(),
        RequestKind::ShareGroupHeartbeat(_) => m::ShareGroupHeartbeatResponse::default().with_error_code(code).into(),
        RequestKind::ConsumerGroupHeartbeat(_) => {
            m::ConsumerGroupHeartbeatResponse::default().with_error_code(code).into()
        }
        RequestKind::AlterShareGroupOffsets(_) => {
            m::AlterShareGroupOffsetsResponse::default().with_error_code(code).with_error_message(error.text()).into()
        }
        RequestKind::DeleteShareGroupOffsets(_) => {
            m::DeleteShareGroupOffsetsResponse::default().with_error_code(code).with_error_message(error.text()).into()
        }
        RequestKind::OffsetCommit(request) => {
            let topics = request.topics.iter().map(|topic| super::offsets::commit_error(topic, code));
            m::OffsetCommitResponse::default().with_topics(topics.collect()).into()
        }
        _ => return None,
    })
}
