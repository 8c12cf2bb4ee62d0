//! Builds the request for an admin call, and records the errors of a failed call.

use super::Admin;
use super::call::{Call, Operation, Work};
use super::response::AdminResponse;
use super::{cluster, configs, groups, leaders, manage, topics, transactions};
use crate::JavaError;
use ottla_wire::{RequestKind, messages::MetadataRequest};

/// A request with the lowest and highest API versions that can encode it.
pub(super) type Body = (RequestKind, (i16, i16));

/// Builds the request for a call that has `timeout_ms` left.
pub(super) fn for_call(admin: &Admin, call: &Call, timeout_ms: u64) -> Body {
    let empty = || (RequestKind::Metadata(MetadataRequest::default().with_topics(Some(Vec::new()))), (1, 13));
    if call.work == Work::Refresh && admin.uses_bootstrap_controllers {
        return cluster::controllers_body();
    }
    let Some(operation) = call.operation.and_then(|id| admin.operations.get(&id)) else { return empty() };
    let timeout_ms = i32::try_from(timeout_ms.min(admin.request_timeout_ms)).unwrap_or(i32::MAX);
    let request = &operation.request;
    if let Some(body) = transactions::build_request(request, &call.work) {
        return body;
    }
    match &call.work {
        Work::Refresh | Work::FindBrokers => empty(),
        Work::Once => {
            let (body, versions) = topics::body(request, timeout_ms)
                .or_else(|| cluster::body(request, timeout_ms))
                .or_else(|| manage::body(request, timeout_ms))
                .unwrap_or_else(empty);
            (for_endpoint(body, admin.uses_bootstrap_controllers), versions)
        }
        Work::TopicPage(from) => topics::page(request, from.as_ref()),
        Work::DescribeConfigs(resources) => configs::describe(request, resources),
        Work::AlterConfigs(changes) => configs::alter(request, changes),
        Work::FindLeaders(partitions) => leaders::find(partitions),
        Work::OnLeader(partitions) => leaders::build_request(request, partitions, timeout_ms),
        Work::FindCoordinators(ids) => groups::find(request, ids),
        Work::OnCoordinator(ids, classic) => groups::build_request(request, ids, *classic),
        Work::OnBroker(_) => groups::build_broker_request(request),
    }
}

/// Makes DescribeCluster request the controllers' endpoints if the client uses `bootstrap.controllers`.
fn for_endpoint(body: RequestKind, uses_bootstrap_controllers: bool) -> RequestKind {
    match body {
        RequestKind::DescribeCluster(body) if uses_bootstrap_controllers => {
            RequestKind::DescribeCluster(body.with_endpoint_type(2))
        }
        body => body,
    }
}

/// The fallback for brokers that do not support the newer API, if there is one.
pub(super) fn fallback_work(work: &Work) -> Option<Work> {
    match work {
        Work::TopicPage(None) => Some(Work::Once),
        Work::OnCoordinator(ids, false) => Some(Work::OnCoordinator(ids.clone(), true)),
        _ => None,
    }
}

/// Removes the fields that `version` does not support.
pub(super) fn downgrade(request: RequestKind, version: i16) -> RequestKind {
    match request {
        RequestKind::Metadata(body) => RequestKind::Metadata(crate::network::for_version(body, version)),
        RequestKind::DescribeCluster(body) if version < 2 => {
            RequestKind::DescribeCluster(body.with_include_fenced_brokers(false))
        }
        other => other,
    }
}

/// Records a failed call's error for each resource in the call. Returns false if the whole operation must fail instead.
pub(super) fn fail_each(operation: &mut Operation, work: &Work, error: &JavaError) -> bool {
    use AdminResponse as A;
    match (work, &mut operation.answer) {
        (Work::DescribeConfigs(resources), A::Configs(each)) => {
            each.extend(resources.iter().map(|r| (r.clone(), Err(error.clone()))));
        }
        (Work::AlterConfigs(changes), A::ConfigsAltered(each)) => {
            each.extend(changes.iter().map(|(r, _)| (r.clone(), Err(error.clone()))));
        }
        (Work::FindLeaders(partitions) | Work::OnLeader(partitions), A::Offsets(each)) => {
            each.extend(partitions.iter().map(|p| (p.clone(), Err(error.clone()))));
        }
        (Work::FindLeaders(partitions) | Work::OnLeader(partitions), A::RecordsDeleted(each)) => {
            each.extend(partitions.iter().map(|p| (p.clone(), Err(error.clone()))));
        }
        (Work::FindCoordinators(ids) | Work::OnCoordinator(ids, _), A::GroupDescriptions(each)) => {
            each.extend(ids.iter().map(|id| (id.clone(), Err(error.clone()))));
        }
        (Work::FindCoordinators(ids) | Work::OnCoordinator(ids, _), A::GroupsDeleted(each)) => {
            each.extend(ids.iter().map(|id| (id.clone(), Err(error.clone()))));
        }
        (Work::OnBroker(id), A::LogDirs(each)) => {
            each.insert(*id, Err(error.clone()));
        }
        (Work::OnBroker(_), A::Groups { errors, .. }) => errors.push(error.clone()),
        (work, answer) => return transactions::fail_each(answer, work, error),
    }
    true
}
