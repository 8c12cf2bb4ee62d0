//! Changes a handler's response to what its client may see.

use ottla_collections::OrderedSet;
use ottla_controller::authorization::{Check, admin};
use ottla_security::acl::ResourceType::{self, Group, Topic, TransactionalId};
use ottla_wire::{
    ApiKey, ErrorCode, ResponseKind, TopicName,
    acl_ops::NOT_ASKED_FOR,
    messages::{consumer_group_describe_response as consumer, share_group_describe_response as share},
    str_bytes,
};

const TOPIC_REFUSED: i16 = ErrorCode::TopicAuthorizationFailed as i16;
const HIDDEN_TOPICS: &str = "The group has described topic(s) that the client is not authorized to describe.";

/// Limits a bit field of authorized operations, unless the client did not ask for it.
pub(super) fn limit_operations(check: &Check<'_>, operations: &mut i32, resource_type: ResourceType, name: &str) {
    if *operations != NOT_ASKED_FOR {
        *operations = check.operations(resource_type, name);
    }
}

/// Whether the client may see all these topics. Every denial is reported.
pub(super) fn allows_topics<'a>(check: &mut Check<'_>, topics: impl Iterator<Item = &'a str>) -> bool {
    let topics: OrderedSet<&str> = topics.collect();
    topics.into_iter().filter(|topic| !check.allows(Topic, topic)).count() == 0
}

/// Removes from lists what the client may not describe, and sets the authorized operations.
pub(super) fn filter(check: &mut Check<'_>, response: &mut ResponseKind) {
    // An unknown topic ID has no name.
    let mut shows = |name: &TopicName| name.is_empty() || check.shows(Topic, name);
    match response {
        ResponseKind::OffsetFetch(response) => {
            response.topics.retain(|topic| shows(&topic.name));
            response.groups.iter_mut().for_each(|group| group.topics.retain(|topic| shows(&topic.name)));
        }
        ResponseKind::DescribeShareGroupOffsets(response) => {
            response.groups.iter_mut().for_each(|group| group.topics.retain(|topic| shows(&topic.topic_name)));
        }
        ResponseKind::DescribeTransactions(response) => {
            response.transaction_states.iter_mut().for_each(|state| state.topics.retain(|topic| shows(&topic.topic)));
        }
        ResponseKind::ListTransactions(response) => {
            response.transaction_states.retain(|state| check.shows(TransactionalId, &state.transactional_id));
        }
        ResponseKind::ListGroups(response) => {
            response.groups.retain(|group| check.would_allow(ApiKey::ListGroups, Group, &group.group_id));
        }
        ResponseKind::Metadata(response) => {
            response.topics.retain_mut(|topic| {
                let Some(name) = &topic.name else { return true };
                limit_operations(check, &mut topic.topic_authorized_operations, Topic, name);
                topic.error_code != 0 || check.would_allow(ApiKey::Metadata, Topic, name)
            });
            if response.cluster_authorized_operations != NOT_ASKED_FOR {
                response.cluster_authorized_operations = check.cluster_operations();
            }
        }
        ResponseKind::DescribeTopicPartitions(response) => {
            for topic in &mut response.topics {
                let name = topic.name.as_ref().map_or("", |name| name.as_str());
                limit_operations(check, &mut topic.topic_authorized_operations, Topic, name);
            }
        }
        // A KRaft controller has filtered its own response.
        ResponseKind::CreateTopics(_) if !check.server.has_zookeeper() => {}
        ResponseKind::CreateTopics(_) | ResponseKind::DescribeCluster(_) => admin::filter(check, response),
        _ => filter_described_groups(check, response),
    }
}

/// Replaces the description of a group that is assigned a topic which the client may not describe.
fn filter_described_groups(check: &mut Check<'_>, response: &mut ResponseKind) {
    match response {
        ResponseKind::DescribeGroups(response) => {
            for group in &mut response.groups {
                limit_operations(check, &mut group.authorized_operations, Group, &group.group_id);
            }
        }
        ResponseKind::ConsumerGroupDescribe(response) => {
            for group in &mut response.groups {
                limit_operations(check, &mut group.authorized_operations, Group, &group.group_id);
                let assignments =
                    group.members.iter().flat_map(|member| [&member.assignment, &member.target_assignment]);
                let topics = assignments.flat_map(|assignment| &assignment.topic_partitions);
                if !allows_topics(check, topics.map(|topic| topic.topic_name.as_str())) {
                    let row = consumer::DescribedGroup::default().with_group_id(group.group_id.clone());
                    *group = row.with_error_code(TOPIC_REFUSED).with_error_message(Some(str_bytes(HIDDEN_TOPICS)));
                }
            }
        }
        ResponseKind::ShareGroupDescribe(response) => {
            for group in &mut response.groups {
                limit_operations(check, &mut group.authorized_operations, Group, &group.group_id);
                let topics = group.members.iter().flat_map(|member| &member.assignment.topic_partitions);
                if !allows_topics(check, topics.map(|topic| topic.topic_name.as_str())) {
                    let row = share::DescribedGroup::default().with_group_id(group.group_id.clone());
                    *group = row.with_error_code(TOPIC_REFUSED).with_error_message(Some(str_bytes(HIDDEN_TOPICS)));
                }
            }
        }
        _ => {}
    }
}

/// Adds the errors for refused items to a response, before or after its own items as Kafka does.
pub(super) fn merge(response: &mut ResponseKind, errors: ResponseKind) {
    use ResponseKind as R;
    fn prepend<T>(rows: &mut Vec<T>, errors: Vec<T>) {
        rows.splice(..0, errors);
    }
    /// Adds each refused group, and adds refused topics to their group unless it has an error.
    macro_rules! merge_groups {
        ($response:ident, $errors:ident) => {
            for group in $errors.groups {
                match $response.groups.iter_mut().find(|served| served.group_id == group.group_id) {
                    Some(served) if served.error_code == 0 => served.topics.extend(group.topics),
                    Some(_) => {}
                    None => $response.groups.push(group),
                }
            }
        };
    }
    match (response, errors) {
        (R::Produce(r), R::Produce(errors)) => r.responses.extend(errors.responses),
        (R::Metadata(r), R::Metadata(errors)) => r.topics.extend(errors.topics),
        (R::DescribeTopicPartitions(r), R::DescribeTopicPartitions(errors)) => r.topics.extend(errors.topics),
        (R::ListOffsets(r), R::ListOffsets(errors)) => r.topics.extend(errors.topics),
        (R::OffsetForLeaderEpoch(r), R::OffsetForLeaderEpoch(errors)) => r.topics.extend(errors.topics),
        (R::DeleteRecords(r), R::DeleteRecords(errors)) => r.topics.extend(errors.topics),
        (R::DescribeProducers(r), R::DescribeProducers(errors)) => r.topics.extend(errors.topics),
        (R::FindCoordinator(r), R::FindCoordinator(errors)) => r.coordinators.extend(errors.coordinators),
        (R::DeleteGroups(r), R::DeleteGroups(errors)) => r.results.extend(errors.results),
        (R::DescribeTransactions(r), R::DescribeTransactions(errors)) => {
            r.transaction_states.extend(errors.transaction_states);
        }
        (R::DescribeGroups(r), R::DescribeGroups(errors)) => prepend(&mut r.groups, errors.groups),
        (R::ConsumerGroupDescribe(r), R::ConsumerGroupDescribe(errors)) => prepend(&mut r.groups, errors.groups),
        (R::ShareGroupDescribe(r), R::ShareGroupDescribe(errors)) => prepend(&mut r.groups, errors.groups),
        (R::OffsetCommit(r), R::OffsetCommit(errors)) => prepend(&mut r.topics, errors.topics),
        (R::TxnOffsetCommit(r), R::TxnOffsetCommit(errors)) => prepend(&mut r.topics, errors.topics),
        (R::OffsetDelete(r), R::OffsetDelete(errors)) if r.error_code == 0 => prepend(&mut r.topics, errors.topics),
        (R::AlterShareGroupOffsets(r), R::AlterShareGroupOffsets(errors)) if r.error_code == 0 => {
            prepend(&mut r.responses, errors.responses);
        }
        (R::DeleteShareGroupOffsets(r), R::DeleteShareGroupOffsets(errors)) if r.error_code == 0 => {
            prepend(&mut r.responses, errors.responses);
        }
        (R::OffsetFetch(r), R::OffsetFetch(errors)) if r.error_code == 0 => {
            r.topics.extend(errors.topics);
            merge_groups!(r, errors);
        }
        (R::DescribeShareGroupOffsets(r), R::DescribeShareGroupOffsets(errors)) => merge_groups!(r, errors),
        (response, errors) => admin::merge(response, errors),
    }
}
