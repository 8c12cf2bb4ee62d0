//! Screens the requests for topics' metadata and records, except Fetch.

use crate::handlers::{has_transactional_records, is_internal};
use ottla_controller::authorization::{Check, Screening, refuse_items};
use ottla_security::acl::ResourceType::{Topic, TransactionalId};
use ottla_wire::{
    ApiKey, ErrorCode, RequestKind, TopicName,
    messages::{
        self as m, delete_records_response as deleted, describe_producers_response as producers,
        describe_topic_partitions_request::TopicRequest, describe_topic_partitions_response as described,
        list_offsets_response as listed, metadata_response::MetadataResponseTopic,
        offset_for_leader_epoch_response as epochs, produce_response as produced,
    },
    str_bytes,
};

const REFUSED: i16 = ErrorCode::TopicAuthorizationFailed as i16;
/// The first Produce version that uses topic IDs.
const PRODUCE_BY_ID_VERSION: i16 = 13;
/// The first Metadata version that supports topic IDs in the request.
const METADATA_BY_ID_VERSION: i16 = 12;

/// Removes the topics that the client may not use. Returns `None` for the requests of other modules.
pub(super) fn screen(check: &mut Check<'_>, version: i16, body: &mut RequestKind) -> Option<Screening> {
    Some(match body {
        RequestKind::Produce(request) => screen_produce(check, version, request),
        RequestKind::DescribeTopicPartitions(request) => screen_described_topics(check, request),
        RequestKind::ListOffsets(request) => {
            let errors = refuse_items(&mut request.topics, |topic| {
                let row = |index| listed::ListOffsetsPartitionResponse::default().with_partition_index(index);
                let rows = topic.partitions.iter().map(|p| row(p.partition_index).with_error_code(REFUSED));
                let row = || listed::ListOffsetsTopicResponse::default().with_name(topic.name.clone());
                (!check.allows(Topic, &topic.name)).then(|| row().with_partitions(rows.collect()))
            });
            Screening::except(errors, |rows| m::ListOffsetsResponse::default().with_topics(rows))
        }
        RequestKind::OffsetForLeaderEpoch(request) => {
            let errors = refuse_items(&mut request.topics, |topic| {
                let row = |index| epochs::EpochEndOffset::default().with_partition(index);
                let rows = topic.partitions.iter().map(|p| row(p.partition).with_error_code(REFUSED));
                let row = || epochs::OffsetForLeaderTopicResult::default().with_topic(topic.topic.clone());
                (!check.allows(Topic, &topic.topic)).then(|| row().with_partitions(rows.collect()))
            });
            Screening::except(errors, |rows| m::OffsetForLeaderEpochResponse::default().with_topics(rows))
        }
        RequestKind::DeleteRecords(request) => {
            let errors = refuse_items(&mut request.topics, |topic| {
                let row = |index| deleted::DeleteRecordsPartitionResult::default().with_partition_index(index);
                let rows = topic.partitions.iter().map(|p| row(p.partition_index).with_error_code(REFUSED));
                let rows = rows.map(|row| row.with_low_watermark(-1));
                let row = || deleted::DeleteRecordsTopicResult::default().with_name(topic.name.clone());
                (!check.allows(Topic, &topic.name)).then(|| row().with_partitions(rows.collect()))
            });
            Screening::except(errors, |rows| m::DeleteRecordsResponse::default().with_topics(rows))
        }
        RequestKind::DescribeProducers(request) => {
            let row = producers::PartitionResponse::default().with_error_code(REFUSED);
            let row = row.with_error_message(Some(str_bytes(ErrorCode::TopicAuthorizationFailed.message())));
            let errors = refuse_items(&mut request.topics, |topic| {
                let rows = topic.partition_indexes.iter().map(|index| row.clone().with_partition_index(*index));
                let row = || producers::TopicResponse::default().with_name(topic.name.clone());
                (!check.allows(Topic, &topic.name)).then(|| row().with_partitions(rows.collect()))
            });
            Screening::except(errors, |rows| m::DescribeProducersResponse::default().with_topics(rows))
        }
        _ => return None,
    })
}

fn screen_produce(check: &mut Check<'_>, version: i16, request: &mut m::ProduceRequest) -> Screening {
    let id = request.transactional_id.as_ref();
    let is_refused = has_transactional_records(request) && !id.is_some_and(|id| check.allows(TransactionalId, id));
    let image = check.image;
    let errors = refuse_items(&mut request.topic_data, |topic| {
        let name = match version {
            PRODUCE_BY_ID_VERSION.. => image.topic_by_id(topic.topic_id).map(|known| known.name.as_str()),
            _ => Some(topic.name.as_str()),
        };
        let error = match name {
            _ if is_refused => ErrorCode::TransactionalIdAuthorizationFailed,
            // The handler could find the topic later, after verifying a transaction.
            None => ErrorCode::UnknownTopicId,
            Some(name) if check.allows_partitions(name, topic.partition_data.len()) => return None,
            Some(_) => ErrorCode::TopicAuthorizationFailed,
        };
        let row = produced::PartitionProduceResponse::default().with_error_code(error.code()).with_base_offset(-1);
        let rows = topic.partition_data.iter().map(|data| row.clone().with_index(data.index)).collect();
        let row = produced::TopicProduceResponse::default().with_name(topic.name.clone()).with_topic_id(topic.topic_id);
        Some(row.with_partition_responses(rows))
    });
    Screening::except(errors, |rows| m::ProduceResponse::default().with_responses(rows))
}

/// Removes the requested topics that the client may not describe, or would create without being allowed to. A list of all
/// topics is filtered in the response.
pub(super) fn screen_metadata(
    check: &mut Check<'_>,
    version: &mut i16,
    request: &mut m::MetadataRequest,
    auto_creates: bool,
) -> Screening {
    let Some(topics) = &mut request.topics else { return Screening::Allowed };
    let by_id = topics.iter().any(|topic| !topic.topic_id.is_nil());
    if by_id && *version < METADATA_BY_ID_VERSION {
        // The handler rejects this request.
        return Screening::Allowed;
    }
    // A request with IDs ignores names.
    topics.retain(|topic| !by_id || !topic.topic_id.is_nil());
    let (image, creates) = (check.image, auto_creates && request.allow_auto_topic_creation);
    let errors = refuse_items(topics, |topic| {
        let row = MetadataResponseTopic::default().with_error_code(REFUSED);
        if by_id {
            let is_allowed = check.allows(Topic, &image.topic_by_id(topic.topic_id)?.name);
            return (!is_allowed).then(|| row.with_name(None).with_topic_id(topic.topic_id));
        }
        let name = topic.name.as_ref()?;
        if !check.allows(Topic, name) {
            return Some(row.with_name(Some(name.clone())));
        }
        let is_refused = creates && image.topic(name).is_none() && !check.allows_as(ApiKey::CreateTopics, Topic, name);
        is_refused.then(|| row.with_name(Some(name.clone())).with_is_internal(is_internal(name)))
    });
    if !errors.is_empty() {
        // In version 0, a list that is now empty would mean all topics. The response keeps the client's version.
        *version = (*version).max(1);
    }
    Screening::except(errors, |rows| m::MetadataResponse::default().with_topics(rows))
}

/// Replaces the topics with a list of those that the client may describe, because only they count towards a page.
fn screen_described_topics(check: &mut Check<'_>, request: &mut m::DescribeTopicPartitionsRequest) -> Screening {
    let from = request.cursor.as_ref().map(|cursor| cursor.topic_name.clone()).unwrap_or_default();
    let is_listed = |request: &m::DescribeTopicPartitionsRequest| request.topics.iter().any(|topic| topic.name == from);
    if let Some(cursor) = &request.cursor
        && (cursor.partition_index < 0 || !(request.topics.is_empty() || is_listed(request)))
    {
        // The handler rejects this cursor.
        return Screening::Allowed;
    }
    let mut errors = Vec::new();
    if request.topics.is_empty() {
        let names = check.image.topic_ids().range(from.to_string()..).map(|(name, _)| name);
        let topic = |name: &String| TopicRequest::default().with_name(TopicName(str_bytes(name)));
        request.topics = names.filter(|name| check.shows(Topic, name)).map(topic).collect();
    } else {
        request.topics.retain(|topic| topic.name >= from);
        errors = refuse_items(&mut request.topics, |topic| {
            let row = described::DescribeTopicPartitionsResponseTopic::default().with_error_code(REFUSED);
            (!check.allows(Topic, &topic.name)).then(|| row.with_name(Some(topic.name.clone())))
        });
    }
    if !is_listed(request) {
        request.cursor = None;
    }
    let response = |rows| m::DescribeTopicPartitionsResponse::default().with_topics(rows);
    match request.topics.is_empty() {
        true => Screening::refused(Some(response(errors).into())),
        false => Screening::except(errors, response),
    }
}
