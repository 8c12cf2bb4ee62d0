//! The validation of a heartbeat that needs no group state. The order of the checks determines the error, and is Kafka's.

use super::topology::internal_topics;
use crate::{
    group::{RequestError, consumer::STATIC_LEAVE_EPOCH},
    handlers::is_internal,
};
use ottla_collections::OrderedSet;
use ottla_wire::{
    ErrorCode, invalid_topic_name_message,
    streams::{StreamsGroupHeartbeatRequest as Request, Subtopology, Topology},
};

/// The maximum number of sub-topologies. Deriving partition counts can take one pass over the topology for each.
const MAX_SUBTOPOLOGIES: usize = 1000;
/// The maximum length of a sub-topology's ID, of which each task has a copy. Kafka Streams uses decimal numbers.
const MAX_ID_BYTES: usize = 64;

pub(super) fn check_request(r: &Request) -> Result<(), RequestError> {
    let invalid_topology = |text| RequestError::new(ErrorCode::StreamsInvalidTopology, text);
    let error = (r.topology.as_ref().and_then(topic_name_error).map(invalid_topology))
        .or_else(|| field_error(r).map(|text| RequestError::new(ErrorCode::InvalidRequest, text)))
        .or_else(|| r.topology.as_ref().and_then(topology_error).map(invalid_topology));
    error.map_or(Ok(()), Err)
}

fn topic_name_error(topology: &Topology) -> Option<String> {
    let matching = |predicate: fn(&str) -> bool| {
        let names = topology.subtopologies.iter().flat_map(|s| {
            s.source_topics.iter().chain(&s.repartition_sink_topics).chain(internal_topics(s).map(|topic| &topic.name))
        });
        let mut seen = OrderedSet::new();
        let names: Vec<&str> = names.map(String::as_str).filter(|name| predicate(name) && seen.insert(*name)).collect();
        (!names.is_empty()).then(|| names.join(","))
    };
    if let Some(names) = matching(is_internal) {
        return Some(format!("Use of Kafka internal topics {names} in a Kafka Streams topology is prohibited."));
    }
    matching(|name| invalid_topic_name_message(name).is_some())
        .map(|names| format!("Topic names {names} are not valid topic names."))
}

fn field_error(r: &Request) -> Option<String> {
    let is_joining = r.member_epoch == 0;
    let lists = [&r.active_tasks, &r.standby_tasks, &r.warmup_tasks].map(|list| list.as_ref().map(Vec::len));
    let [active, standby, warmup] = lists;
    let has_regex = r.topology.iter().flat_map(|t| &t.subtopologies).any(|s| !s.source_topic_regex.is_empty());
    let low_epoch = format!("MemberEpoch is {}, but must be greater than or equal to -2.", r.member_epoch);
    let checks = [
        (r.instance_id.is_some(), "Static membership is not yet supported."),
        (r.task_offsets.is_some(), "TaskOffsets are not supported yet."),
        (r.task_end_offsets.is_some(), "TaskEndOffsets are not supported yet."),
        (warmup > Some(0), "WarmupTasks are not supported yet."),
        (has_regex, "Regular expressions for source topics are not supported yet."),
        (r.member_id.trim().is_empty(), "MemberId can't be empty."),
        (r.group_id.trim().is_empty(), "GroupId can't be empty."),
        (r.rack_id.as_ref().is_some_and(|rack| rack.trim().is_empty()), "RackId can't be empty."),
        (is_joining && r.rebalance_timeout_ms == -1, "RebalanceTimeoutMs must be provided in first request."),
        (is_joining && active != Some(0), "ActiveTasks must be empty when (re-)joining."),
        (is_joining && standby != Some(0), "StandbyTasks must be empty when (re-)joining."),
        (is_joining && warmup != Some(0), "WarmupTasks must be empty when (re-)joining."),
        (is_joining && r.topology.is_none(), "Topology must be non-null when (re-)joining."),
        (r.member_epoch == STATIC_LEAVE_EPOCH, "InstanceId can't be null."),
        (r.member_epoch < STATIC_LEAVE_EPOCH, &low_epoch),
        (lists.contains(&None) && lists != [None; 3], "If one task-type is non-null, all must be non-null."),
        (!is_joining && r.topology.is_some(), "Topology can only be provided when (re-)joining."),
    ];
    checks.into_iter().find(|(fails, _)| *fails).map(|(_, text)| text.to_owned())
}

fn topology_error(topology: &Topology) -> Option<String> {
    let subtopologies = &topology.subtopologies;
    if let Some(topic) = subtopologies.iter().flat_map(|s| &s.state_changelog_topics).find(|t| t.partitions != 0) {
        let (name, count) = (&topic.name, topic.partitions);
        return Some(format!(
            "Changelog topic {name} must have an undefined partition count, but it is set to {count}."
        ));
    }
    if subtopologies.len() > MAX_SUBTOPOLOGIES {
        return Some(format!("The topology has more than {MAX_SUBTOPOLOGIES} subtopologies."));
    }
    let mut ids = OrderedSet::new();
    let is_valid =
        topology.epoch >= 0 && subtopologies.iter().all(|s| is_well_formed(s) && ids.insert(s.subtopology_id.as_str()));
    (!is_valid).then(|| ErrorCode::StreamsInvalidTopology.message().to_owned())
}

fn is_well_formed(subtopology: &Subtopology) -> bool {
    let are_below = |indexes: &[i16], end| indexes.iter().all(|index| usize::try_from(*index).is_ok_and(|i| i < end));
    subtopology.subtopology_id.len() <= MAX_ID_BYTES
        && subtopology.repartition_source_topics.iter().all(|topic| topic.partitions >= 0)
        && subtopology.copartition_groups.iter().all(|group| {
            are_below(&group.source_topics, subtopology.source_topics.len())
                && are_below(&group.repartition_source_topics, subtopology.repartition_source_topics.len())
        })
}
