//! Authorizes the streams group APIs, whose messages have types of their own.

use super::{
    check,
    responses::{allows_topics, limit_operations},
};
use crate::{connections::RequestId, node::Broker};
use ottla_collections::StableSort;
use ottla_controller::authorization::Check;
use ottla_security::acl::ResourceType::{Group, Topic};
use ottla_wire::{
    ApiKey, ErrorCode,
    streams::{
        DescribedGroup, Status, StreamsApi, StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse, TopicInfo,
    },
};
use ottla_world::Context;

/// The names of all topics that the subtopologies in a request or a response use.
macro_rules! topics_of {
    ($subtopologies:expr) => {
        $subtopologies.flat_map(|part| {
            let internal = part.repartition_source_topics.iter().chain(&part.state_changelog_topics);
            let named = part.source_topics.iter().chain(&part.repartition_sink_topics);
            named.chain(internal.map(|topic| &topic.name)).map(String::as_str)
        })
    };
}

/// The error for a heartbeat whose client may not use the group, or describe a topic of the topology.
pub(crate) fn heartbeat_error(
    broker: &mut Broker,
    cx: &mut Context<'_>,
    id: RequestId,
    request: &StreamsGroupHeartbeatRequest,
) -> Option<ErrorCode> {
    let topics = topics_of!(request.topology.iter().flat_map(|topology| &topology.subtopologies));
    let error =
        check(broker, cx, (id, StreamsApi::Heartbeat as i16), |check| match check.allows(Group, &request.group_id) {
            true => (!allows_topics(check, topics)).then_some(ErrorCode::TopicAuthorizationFailed),
            false => Some(ErrorCode::GroupAuthorizationFailed),
        });
    error.unwrap_or(Some(ErrorCode::GroupAuthorizationFailed))
}

/// Whether the client may create all of a group's missing internal topics. If not, says so in the response's status.
pub(crate) fn may_create(
    broker: &mut Broker,
    cx: &mut Context<'_>,
    (id, missing): (RequestId, &[TopicInfo]),
    response: &mut StreamsGroupHeartbeatResponse,
) -> bool {
    let names = missing.iter().map(|topic| topic.name.as_str());
    let refused = check(broker, cx, (id, StreamsApi::Heartbeat as i16), |check| {
        names.filter(|name| !check.allows_as(ApiKey::CreateTopics, Topic, name)).collect::<Vec<_>>()
    });
    let Some(refused) = refused else { return false };
    if !refused.is_empty() {
        let status_detail = format!("Unauthorized to CREATE on topics {}.", refused.join(", "));
        let statuses = response.status.get_or_insert_default();
        match statuses.iter_mut().find(|status| status.status_code == Status::MISSING_INTERNAL_TOPICS) {
            Some(status) => status.status_detail += &format!("; {status_detail}"),
            None => statuses.push(Status { status_code: Status::MISSING_INTERNAL_TOPICS, status_detail }),
        }
    }
    refused.is_empty()
}

/// Replaces the descriptions that the client may not see with errors. Refused groups come first.
pub(crate) fn filter_groups(
    broker: &mut Broker,
    cx: &mut Context<'_>,
    id: RequestId,
    groups: &mut Vec<DescribedGroup>,
) {
    let filter = |check: &mut Check<'_>| groups.iter_mut().for_each(|group| filter_group(check, group));
    if check(broker, cx, (id, StreamsApi::Describe as i16), filter).is_none() {
        groups.clear();
    }
    groups.stable_sort_by_key(|group| group.error_code != ErrorCode::GroupAuthorizationFailed.code());
}

fn filter_group(check: &mut Check<'_>, group: &mut DescribedGroup) {
    let topics = topics_of!(group.topology.iter().flat_map(|topology| topology.subtopologies.iter().flatten()));
    if !check.allows(Group, &group.group_id) {
        *group = DescribedGroup::error(&group.group_id, ErrorCode::GroupAuthorizationFailed, None);
    } else if !allows_topics(check, topics) {
        let text = "The described group uses topics that the client is not authorized to describe.";
        *group = DescribedGroup::error(&group.group_id, ErrorCode::TopicAuthorizationFailed, Some(text.to_owned()));
    } else {
        limit_operations(check, &mut group.authorized_operations, Group, &group.group_id);
    }
}
