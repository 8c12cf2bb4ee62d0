//! Builds the request for an admin call, and records the errors of a failed call.

use super::Admin;
use super::call::{Call, CallKind, Operation};
use super::response::AdminResponse;
use super::{cluster, configs, groups, leaders, manage, topics, transactions};
use crate::JavaError;
use ottla_wire::{RequestKind, messages::MetadataRequest};

/// A request with the lowest and highest API versions that can encode it.
pub(super) type VersionedRequest = (RequestKind, (i16, i16));

/// Builds the request for a call that has `timeout_ms` left.
pub(super) fn for_call(admin: &Admin, call: &Call, timeout_ms: u64) -> VersionedRequest {
    let empty_metadata_request =
        || (RequestKind::Metadata(MetadataRequest::default().with_topics(Some(Vec::new()))), (1, 13));
    if call.kind == CallKind::Refresh && admin.uses_bootstrap_controllers {
        return cluster::describe_controllers_request();
    }
    let Some(operation) = call.operation.and_then(|id| admin.operations.get(&id)) else {
        return empty_metadata_request();
    };
    let timeout_ms = i32::try_from(timeout_ms.min(admin.request_timeout_ms)).unwrap_or(i32::MAX);
    let request = &operation.request;
    if let Some(body) = transactions::build_request(request, &call.kind) {
        return body;
    }
    match &call.kind {
        CallKind::Refresh | CallKind::FindBrokers => empty_metadata_request(),
        CallKind::SingleRequest => {
            let (body, versions) = topics::build_request(request, timeout_ms)
                .or_else(|| cluster::build_request(request, timeout_ms))
                .or_else(|| manage::build_request(request, timeout_ms))
                .unwrap_or_else(empty_metadata_request);
            (set_endpoint_type(body, admin.uses_bootstrap_controllers), versions)
        }
        CallKind::TopicPage(cursor) => topics::build_page_request(request, cursor.as_ref()),
        CallKind::DescribeConfigs(resources) => configs::build_describe_request(request, resources),
        CallKind::AlterConfigs(changes) => configs::build_alter_request(request, changes),
        CallKind::FindLeaders(partitions) => leaders::build_lookup_request(partitions),
        CallKind::OnLeader(partitions) => leaders::build_request(request, partitions, timeout_ms),
        CallKind::FindCoordinators(ids) => groups::build_lookup_request(request, ids),
        CallKind::OnCoordinator(ids, classic) => groups::build_request(request, ids, *classic),
        CallKind::OnBroker(_) => groups::build_broker_request(request),
    }
}

/// Makes DescribeCluster request the controllers' endpoints if the client uses `bootstrap.controllers`.
fn set_endpoint_type(body: RequestKind, uses_bootstrap_controllers: bool) -> RequestKind {
    match body {
        RequestKind::DescribeCluster(body) if uses_bootstrap_controllers => {
            RequestKind::DescribeCluster(body.with_endpoint_type(2))
        }
        body => body,
    }
}

/// The fallback for brokers that do not support the newer API, if there is one.
pub(super) fn fallback_kind(kind: &CallKind) -> Option<CallKind> {
    match kind {
        CallKind::TopicPage(None) => Some(CallKind::SingleRequest),
        CallKind::OnCoordinator(ids, false) => Some(CallKind::OnCoordinator(ids.clone(), true)),
        _ => None,
    }
}

/// Clears the fields of a Metadata or DescribeCluster request that `version` does not support.
pub(super) fn downgrade(request: RequestKind, version: i16) -> RequestKind {
    match request {
        RequestKind::Metadata(body) => RequestKind::Metadata(crate::network::downgrade_metadata_request(body, version)),
        RequestKind::DescribeCluster(body) if version < 2 => {
            RequestKind::DescribeCluster(body.with_include_fenced_brokers(false))
        }
        other => other,
    }
}

/// Records a failed call's error for each resource in the call. Returns false if the whole operation must fail instead.
pub(super) fn record_errors(operation: &mut Operation, kind: &CallKind, error: &JavaError) -> bool {
    use AdminResponse as A;
    match (kind, &mut operation.pending_response) {
        (CallKind::DescribeConfigs(resources), A::Configs(result_map)) => {
            result_map.extend(resources.iter().map(|r| (r.clone(), Err(error.clone()))));
        }
        (CallKind::AlterConfigs(changes), A::ConfigsAltered(result_map)) => {
            result_map.extend(changes.iter().map(|(r, _)| (r.clone(), Err(error.clone()))));
        }
        (CallKind::FindLeaders(partitions) | CallKind::OnLeader(partitions), A::Offsets(result_map)) => {
            result_map.extend(partitions.iter().map(|p| (p.clone(), Err(error.clone()))));
        }
        (CallKind::FindLeaders(partitions) | CallKind::OnLeader(partitions), A::RecordsDeleted(result_map)) => {
            result_map.extend(partitions.iter().map(|p| (p.clone(), Err(error.clone()))));
        }
        (CallKind::FindCoordinators(ids) | CallKind::OnCoordinator(ids, _), A::GroupDescriptions(result_map)) => {
            result_map.extend(ids.iter().map(|id| (id.clone(), Err(error.clone()))));
        }
        (CallKind::FindCoordinators(ids) | CallKind::OnCoordinator(ids, _), A::GroupsDeleted(result_map)) => {
            result_map.extend(ids.iter().map(|id| (id.clone(), Err(error.clone()))));
        }
        (CallKind::OnBroker(id), A::LogDirs(result_map)) => {
            result_map.insert(*id, Err(error.clone()));
        }
        (CallKind::OnBroker(_), A::Groups { errors, .. }) => errors.push(error.clone()),
        (kind, pending_response) => return transactions::record_errors(pending_response, kind, error),
    }
    true
}
