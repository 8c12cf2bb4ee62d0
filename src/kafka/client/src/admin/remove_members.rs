//! Removes members from a consumer group with LeaveGroup.

use super::body::VersionedRequest;
use super::call::{CallError, CallResult};
use ottla_wire::{
    ErrorCode, RequestKind, group_id,
    messages::{LeaveGroupRequest, LeaveGroupResponse, leave_group_request::MemberIdentity},
    str_bytes,
};

/// Builds the request. A static member is identified only by its instance ID.
pub(super) fn build_request(group: &str, members: &[(String, Option<String>)]) -> VersionedRequest {
    let identity = |(member_id, instance_id): &(String, Option<String>)| {
        let identity = MemberIdentity::default().with_reason(Some(str_bytes("member was removed by an admin")));
        match instance_id {
            Some(id) => identity.with_group_instance_id(Some(str_bytes(id))),
            None => identity.with_member_id(str_bytes(member_id)),
        }
    };
    let body = LeaveGroupRequest::default().with_group_id(group_id(group));
    (RequestKind::LeaveGroup(body.with_members(members.iter().map(identity).collect())), (3, 5))
}

/// Fails with the first error in the response. A member that has already left counts as removed.
pub(super) fn handle_response(response: &LeaveGroupResponse) -> CallResult {
    let codes = std::iter::once(response.error_code).chain(response.members.iter().map(|member| member.error_code));
    match codes.map(ErrorCode::from_code).find(|error| !matches!(error, ErrorCode::None | ErrorCode::UnknownMemberId)) {
        Some(error) => Err(CallError::from_code(error, None)),
        None => Ok(()),
    }
}
