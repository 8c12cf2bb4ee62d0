//! The result of authorizing a request, and the checks that all APIs share.

use super::{Check, authorization_error};
use crate::controller::ApiError;
use ottla_security::acl::ResourceType;
use ottla_wire::{ErrorCode, RequestKind, ResponseKind};

/// The action that a server takes after authorizing a request.
#[derive(Clone, Debug)]
pub enum Screening {
    /// Handle the request.
    Allowed,
    /// Handle what remains of the request, and add the items of this response to the result.
    Partial(Box<ResponseKind>),
    /// Send this response.
    Refused(Box<ResponseKind>),
    /// Close the connection.
    Closed,
}

impl Screening {
    /// Rejects a request with `response`, or closes the connection if it is `None`.
    pub fn refused(response: Option<ResponseKind>) -> Screening {
        response.map_or(Screening::Closed, |response| Screening::Refused(Box::new(response)))
    }

    /// Allows a request except for the items in `errors`. `respond` builds the response for those items.
    pub fn except<E, R: Into<ResponseKind>>(errors: Vec<E>, respond: impl FnOnce(Vec<E>) -> R) -> Screening {
        if errors.is_empty() { Screening::Allowed } else { Screening::Partial(Box::new(respond(errors).into())) }
    }

    /// Converts `Partial` to `Refused` if the request has no items left (`is_empty`).
    #[must_use]
    pub fn refuse_if(self, is_empty: bool) -> Screening {
        match self {
            Screening::Partial(response) if is_empty => Screening::Refused(response),
            other => other,
        }
    }
}

/// Removes the items for which `refuse` returns an error, and returns those errors.
pub fn refuse_items<T, E>(items: &mut Vec<T>, mut refuse: impl FnMut(&T) -> Option<E>) -> Vec<E> {
    let mut errors = Vec::new();
    items.retain(|item| refuse(item).map(|error| errors.push(error)).is_none());
    errors
}

/// The request's top-level transactional ID and group ID, which are authorized for the request as a whole.
pub fn request_resources(body: &RequestKind) -> (Option<&str>, Option<&str>) {
    let group: &str = match body {
        RequestKind::InitProducerId(r) => return (r.transactional_id.as_ref().map(|id| id.as_str()), None),
        RequestKind::EndTxn(r) => return (Some(&r.transactional_id), None),
        RequestKind::AddOffsetsToTxn(r) => return (Some(&r.transactional_id), Some(&r.group_id)),
        RequestKind::TxnOffsetCommit(r) => return (Some(&r.transactional_id), Some(&r.group_id)),
        RequestKind::ShareFetch(r) => return (None, r.group_id.as_ref().map(|id| id.as_str())),
        RequestKind::ShareAcknowledge(r) => return (None, r.group_id.as_ref().map(|id| id.as_str())),
        RequestKind::JoinGroup(r) => &r.group_id,
        RequestKind::SyncGroup(r) => &r.group_id,
        RequestKind::Heartbeat(r) => &r.group_id,
        RequestKind::LeaveGroup(r) => &r.group_id,
        RequestKind::OffsetCommit(r) => &r.group_id,
        RequestKind::OffsetDelete(r) => &r.group_id,
        RequestKind::ConsumerGroupHeartbeat(r) => &r.group_id,
        RequestKind::ShareGroupHeartbeat(r) => &r.group_id,
        RequestKind::AlterShareGroupOffsets(r) => &r.group_id,
        RequestKind::DeleteShareGroupOffsets(r) => &r.group_id,
        _ => return (None, None),
    };
    (None, Some(group))
}

/// The error for a request that is not authorized for the cluster, the transactional ID or the group.
pub fn whole_request_error(check: &mut Check<'_>, body: &RequestKind) -> Option<ApiError> {
    if let Some(operation) = check.requirement.cluster_operation() {
        let code = ErrorCode::ClusterAuthorizationFailed;
        // `...` replaces the fields of Java's request object.
        return (!check.allows_cluster()).then(|| match body {
            _ if !check.server.has_zookeeper() => {
                ApiError::new(code, format!("Request Request(...) needs {operation} permission."))
            }
            RequestKind::ElectLeaders(_) | RequestKind::AlterUserScramCredentials(_) => ApiError::silent(code),
            RequestKind::UpdateFeatures(_) => code.into(),
            _ => ApiError::new(code, "Request Request(...) is not authorized."),
        });
    }
    let (transactional_id, group) = request_resources(body);
    let resources = [(ResourceType::TransactionalId, transactional_id), (ResourceType::Group, group)];
    let refused = resources.into_iter().find(|(kind, name)| name.is_some_and(|name| !check.allows(*kind, name)));
    refused.map(|(resource_type, _)| authorization_error(resource_type).into())
}
