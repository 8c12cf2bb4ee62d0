//! Screens the requests that read or change a group's offsets.

use ottla_controller::authorization::{Check, Screening, refuse_items};
use ottla_security::{
    acl::ResourceType::{Group, Topic},
    authorization::Server,
};
use ottla_wire::{
    ErrorCode, KafkaVersion, RequestKind, StrBytes, TopicName, Uuid,
    later::LAG,
    messages::{
        self as m, alter_share_group_offsets_response as altered,
        delete_share_group_offsets_response::DeleteShareGroupOffsetsResponseTopic,
        describe_share_group_offsets_response as described, offset_commit_request::OffsetCommitRequestTopic,
        offset_commit_response as committed, offset_delete_response as deleted,
        offset_fetch_request::OffsetFetchRequestTopic, offset_fetch_response as fetched,
    },
    str_bytes,
};

const GROUP_REFUSED: i16 = ErrorCode::GroupAuthorizationFailed as i16;
const TOPIC_REFUSED: i16 = ErrorCode::TopicAuthorizationFailed as i16;
/// The first OffsetFetch version with a top-level error code.
const ERROR_CODE_VERSION: i16 = 2;
/// The first OffsetFetch version that has several groups.
const BATCHED_VERSION: i16 = 8;
/// The first DescribeShareGroupOffsets version with the lag.
const LAG_VERSION: i16 = 1;

fn topic_message() -> Option<StrBytes> {
    Some(str_bytes(ErrorCode::TopicAuthorizationFailed.message()))
}

/// Whether the client may not use a topic. An unknown ID has an empty name, and the coordinator rejects it.
fn is_refused(check: &mut Check<'_>, name: &TopicName, id: Uuid) -> bool {
    (id.is_nil() || !name.is_empty()) && !check.allows(Topic, name)
}

/// Removes the groups and topics that the client may not use. Returns `None` for the requests of other modules.
pub(super) fn screen(check: &mut Check<'_>, version: i16, body: &mut RequestKind) -> Option<Screening> {
    Some(match body {
        RequestKind::OffsetFetch(request) if version < BATCHED_VERSION => screen_single_fetch(check, version, request),
        RequestKind::OffsetFetch(request) => screen_batched_fetch(check, request),
        RequestKind::DescribeShareGroupOffsets(request) => screen_share_offsets(check, version, request),
        RequestKind::OffsetCommit(request) => {
            let errors = refuse_items(&mut request.topics, |topic| {
                is_refused(check, &topic.name, topic.topic_id).then(|| commit_error(topic, TOPIC_REFUSED))
            });
            Screening::except(errors, |rows| m::OffsetCommitResponse::default().with_topics(rows))
                .refuse_if(request.topics.is_empty())
        }
        RequestKind::OffsetDelete(request) => {
            let errors = refuse_items(&mut request.topics, |topic| {
                let row = |index| deleted::OffsetDeleteResponsePartition::default().with_partition_index(index);
                let rows = topic.partitions.iter().map(|p| row(p.partition_index).with_error_code(TOPIC_REFUSED));
                let row = || deleted::OffsetDeleteResponseTopic::default().with_name(topic.name.clone());
                (!check.allows(Topic, &topic.name)).then(|| row().with_partitions(rows.collect()))
            });
            Screening::except(errors, |rows| m::OffsetDeleteResponse::default().with_topics(rows))
        }
        RequestKind::AlterShareGroupOffsets(request) => {
            let row = altered::AlterShareGroupOffsetsResponsePartition::default().with_error_code(TOPIC_REFUSED);
            let row = row.with_error_message(topic_message());
            let errors = refuse_items(&mut request.topics, |topic| {
                let rows = topic.partitions.iter().map(|p| row.clone().with_partition_index(p.partition_index));
                let id = check.image.topic(&topic.topic_name).map(|known| known.id).unwrap_or_default();
                let row = altered::AlterShareGroupOffsetsResponseTopic::default().with_topic_id(id);
                let row = row.with_topic_name(topic.topic_name.clone());
                (!check.allows(Topic, &topic.topic_name)).then(|| row.with_partitions(rows.collect()))
            });
            Screening::except(errors, |rows| m::AlterShareGroupOffsetsResponse::default().with_responses(rows))
        }
        RequestKind::DeleteShareGroupOffsets(request) => {
            let errors = refuse_items(&mut request.topics, |topic| {
                let row = DeleteShareGroupOffsetsResponseTopic::default().with_topic_name(topic.topic_name.clone());
                let row = row.with_error_code(TOPIC_REFUSED).with_error_message(topic_message());
                (!check.allows(Topic, &topic.topic_name)).then_some(row)
            });
            Screening::except(errors, |rows| m::DeleteShareGroupOffsetsResponse::default().with_responses(rows))
        }
        _ => return None,
    })
}

pub(super) fn commit_error(topic: &OffsetCommitRequestTopic, code: i16) -> committed::OffsetCommitResponseTopic {
    let row = committed::OffsetCommitResponsePartition::default().with_error_code(code);
    let rows = topic.partitions.iter().map(|partition| row.clone().with_partition_index(partition.partition_index));
    let row = committed::OffsetCommitResponseTopic::default().with_name(topic.name.clone());
    row.with_topic_id(topic.topic_id).with_partitions(rows.collect())
}

fn screen_single_fetch(check: &mut Check<'_>, version: i16, request: &mut m::OffsetFetchRequest) -> Screening {
    let topic_error = |topic: &OffsetFetchRequestTopic, code| {
        let row = fetched::OffsetFetchResponsePartition::default().with_committed_offset(-1).with_error_code(code);
        let rows = topic.partition_indexes.iter().map(|index| row.clone().with_partition_index(*index));
        fetched::OffsetFetchResponseTopic::default().with_name(topic.name.clone()).with_partitions(rows.collect())
    };
    let response = m::OffsetFetchResponse::default();
    if !check.allows(Group, &request.group_id) {
        let topics = request.topics.iter().flatten().map(|topic| topic_error(topic, GROUP_REFUSED));
        let response = match version {
            ERROR_CODE_VERSION.. => response.with_error_code(GROUP_REFUSED),
            // Kafka 3.9 puts the error in the top-level field, which this version lacks.
            1 if check.server == Server::Broker(KafkaVersion::V3_9) => response,
            _ => response.with_topics(topics.collect()),
        };
        return Screening::refused(Some(response.into()));
    }
    let Some(topics) = &mut request.topics else { return Screening::Allowed };
    let errors =
        refuse_items(topics, |topic| (!check.allows(Topic, &topic.name)).then(|| topic_error(topic, TOPIC_REFUSED)));
    Screening::except(errors, |rows| response.with_topics(rows))
}

/// The errors have a row for each refused group, and a row without an error code for each group with refused topics.
fn screen_batched_fetch(check: &mut Check<'_>, request: &mut m::OffsetFetchRequest) -> Screening {
    let group_row = |id| fetched::OffsetFetchResponseGroup::default().with_group_id(id);
    let mut errors = refuse_items(&mut request.groups, |group| {
        (!check.allows(Group, &group.group_id))
            .then(|| group_row(group.group_id.clone()).with_error_code(GROUP_REFUSED))
    });
    let row =
        fetched::OffsetFetchResponsePartitions::default().with_committed_offset(-1).with_error_code(TOPIC_REFUSED);
    for group in &mut request.groups {
        let Some(topics) = &mut group.topics else { continue };
        let topics = refuse_items(topics, |topic| {
            let rows = topic.partition_indexes.iter().map(|index| row.clone().with_partition_index(*index));
            let row = fetched::OffsetFetchResponseTopics::default().with_name(topic.name.clone());
            let row = row.with_topic_id(topic.topic_id);
            is_refused(check, &topic.name, topic.topic_id).then(|| row.with_partitions(rows.collect()))
        });
        errors.extend((!topics.is_empty()).then(|| group_row(group.group_id.clone()).with_topics(topics)));
    }
    Screening::except(errors, |rows| m::OffsetFetchResponse::default().with_groups(rows))
}

/// The errors have the same form as in [`screen_batched_fetch`].
fn screen_share_offsets(
    check: &mut Check<'_>,
    version: i16,
    request: &mut m::DescribeShareGroupOffsetsRequest,
) -> Screening {
    let group_row = |id| described::DescribeShareGroupOffsetsResponseGroup::default().with_group_id(id);
    let mut errors = refuse_items(&mut request.groups, |group| {
        (!check.allows(Group, &group.group_id))
            .then(|| group_row(group.group_id.clone()).with_error_code(GROUP_REFUSED))
    });
    let row = described::DescribeShareGroupOffsetsResponsePartition::default().with_start_offset(-1);
    let mut row = row.with_error_code(TOPIC_REFUSED).with_error_message(topic_message());
    if version >= LAG_VERSION {
        LAG.set(&mut row.unknown_tagged_fields, -1);
    }
    for group in &mut request.groups {
        let Some(topics) = &mut group.topics else { continue };
        let topics = refuse_items(topics, |topic| {
            let rows = topic.partitions.iter().map(|index| row.clone().with_partition_index(*index));
            let row =
                described::DescribeShareGroupOffsetsResponseTopic::default().with_topic_name(topic.topic_name.clone());
            (!check.allows(Topic, &topic.topic_name)).then(|| row.with_partitions(rows.collect()))
        });
        errors.extend((!topics.is_empty()).then(|| group_row(group.group_id.clone()).with_topics(topics)));
    }
    Screening::except(errors, |rows| m::DescribeShareGroupOffsetsResponse::default().with_groups(rows))
}
