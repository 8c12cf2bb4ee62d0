//! Round-trip and wire format tests for the newer API versions.

use super::*;
use crate::frame::{decode_request, decode_response, encode_request, encode_response};
use crate::text::str_bytes;
use kafka_protocol::messages::{
    AddRaftVoterRequest, DescribeLogDirsResponse, DescribeShareGroupOffsetsResponse, OffsetCommitRequest,
    OffsetCommitResponse, RequestKind, ResponseKind, ShareAcknowledgeRequest, ShareFetchRequest,
    WriteShareGroupStateRequest, WriteTxnMarkersRequest,
    describe_log_dirs_response::DescribeLogDirsResult,
    describe_share_group_offsets_response::{
        DescribeShareGroupOffsetsResponseGroup, DescribeShareGroupOffsetsResponsePartition,
        DescribeShareGroupOffsetsResponseTopic,
    },
    offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic},
    offset_commit_response::OffsetCommitResponseTopic,
    share_fetch_request::{AcknowledgementBatch, FetchPartition, FetchTopic},
    write_share_group_state_request::{PartitionData, StateBatch, WriteStateData},
    write_txn_markers_request::WritableTxnMarker,
};
use uuid::Uuid;

fn fetch() -> ShareFetchRequest {
    let batch =
        AcknowledgementBatch::default().with_first_offset(3).with_last_offset(4).with_acknowledge_types(vec![1, 2]);
    let partition = FetchPartition::default().with_partition_index(1).with_acknowledgement_batches(vec![batch]);
    ShareFetchRequest::default().with_topics(vec![FetchTopic::default().with_partitions(vec![partition])])
}

#[test]
fn new_field_is_encoded_at_its_wire_position() {
    let mut request = ShareAcknowledgeRequest::default();
    IS_RENEW_ACK.set(&mut request.unknown_tagged_fields, 1);
    let frame = encode_request(2, 7, None, &RequestKind::ShareAcknowledge(request)).unwrap();
    // Key, version, correlation id, no client id, no tags; no group, no member, epoch, the new field, no topics, no tags.
    let expected = [0, 79, 0, 2, 0, 0, 0, 7, 255, 255, 0, 0, 1, 0, 0, 0, 0, 1, 1, 0];
    assert_eq!(frame[..], expected);
}

#[test]
fn older_versions_omit_new_fields() {
    let mut request = ShareAcknowledgeRequest::default();
    IS_RENEW_ACK.set(&mut request.unknown_tagged_fields, 1);
    let frame = |request| encode_request(1, 7, None, &RequestKind::ShareAcknowledge(request)).unwrap();
    assert_eq!(frame(request), frame(ShareAcknowledgeRequest::default()));
}

#[test]
fn new_fields_round_trip() {
    let mut request = fetch();
    SHARE_ACQUIRE_MODE.set(&mut request.unknown_tagged_fields, 1);
    let body = RequestKind::ShareFetch(request);
    let decoded = decode_request(&encode_request(2, 1, Some("me"), &body).unwrap()).unwrap();
    assert_eq!((decoded.version, &decoded.body, decoded.client_id.as_deref()), (2, &body, Some("me")));

    let mut partition = PartitionData::default().with_state_batches(vec![StateBatch::default().with_last_offset(9)]);
    DELIVERY_COMPLETE_COUNT.set(&mut partition.unknown_tagged_fields, 70_000);
    let topic = WriteStateData::default().with_partitions(vec![PartitionData::default(), partition]);
    let body = RequestKind::WriteShareGroupState(WriteShareGroupStateRequest::default().with_topics(vec![topic]));
    let decoded = decode_request(&encode_request(1, 1, None, &body).unwrap()).unwrap().body;
    assert_eq!(decoded, body);
    let RequestKind::WriteShareGroupState(decoded) = decoded else { panic!("unexpected API") };
    let counts = decoded.topics[0].partitions.iter().map(|p| DELIVERY_COMPLETE_COUNT.get(&p.unknown_tagged_fields));
    assert_eq!(counts.collect::<Vec<_>>(), [-1, 70_000]);

    let mut partition = DescribeShareGroupOffsetsResponsePartition::default().with_start_offset(5);
    LAG.set(&mut partition.unknown_tagged_fields, 12);
    let topic = DescribeShareGroupOffsetsResponseTopic::default().with_partitions(vec![partition]);
    let group = DescribeShareGroupOffsetsResponseGroup::default().with_topics(vec![topic]);
    let response = DescribeShareGroupOffsetsResponse::default().with_groups(vec![group]);
    let body = ResponseKind::DescribeShareGroupOffsets(response);
    let frame = encode_response(1, 3, &body).unwrap();
    assert_eq!(decode_response(ApiKey::DescribeShareGroupOffsets, 1, &frame), Ok((3, body)));
}

#[test]
fn topic_id_replaces_topic_name() {
    let id = Uuid::from_u128(7);
    let partition = OffsetCommitRequestPartition::default().with_committed_offset(5);
    let mut topic = OffsetCommitRequestTopic::default().with_partitions(vec![partition]);
    TOPIC_ID.set_uuid(&mut topic.unknown_tagged_fields, id);
    let body = RequestKind::OffsetCommit(OffsetCommitRequest::default().with_topics(vec![topic]));
    let frame = encode_request(10, 1, None, &body).unwrap();
    assert!(frame.windows(16).any(|bytes| bytes == id.as_bytes()));
    assert_eq!(decode_request(&frame).unwrap().body, body);

    // The codec already supports this version of the response.
    let topic = OffsetCommitResponseTopic::default().with_topic_id(id);
    let body = ResponseKind::OffsetCommit(OffsetCommitResponse::default().with_topics(vec![topic]));
    let frame = encode_response(10, 3, &body).unwrap();
    assert_eq!(decode_response(ApiKey::OffsetCommit, 10, &frame), Ok((3, body)));
}

#[test]
fn new_fields_at_the_end_of_structs_round_trip() {
    let mut marker = WritableTxnMarker::default().with_producer_epoch(3);
    TRANSACTION_VERSION.set(&mut marker.unknown_tagged_fields, 2);
    let markers = vec![WritableTxnMarker::default(), marker];
    let mut voter = AddRaftVoterRequest::default();
    ACK_WHEN_COMMITTED.set(&mut voter.unknown_tagged_fields, 0);
    for (version, body) in [
        (2, RequestKind::WriteTxnMarkers(WriteTxnMarkersRequest::default().with_markers(markers))),
        (1, RequestKind::AddRaftVoter(voter)),
    ] {
        assert_eq!(decode_request(&encode_request(version, 1, None, &body).unwrap()).unwrap().body, body);
    }
    let mut result = DescribeLogDirsResult::default().with_log_dir(str_bytes("/d")).with_total_bytes(9);
    IS_CORDONED.set(&mut result.unknown_tagged_fields, 1);
    let body = ResponseKind::DescribeLogDirs(DescribeLogDirsResponse::default().with_results(vec![result]));
    let frame = encode_response(5, 3, &body).unwrap();
    assert_eq!(decode_response(ApiKey::DescribeLogDirs, 5, &frame), Ok((3, body)));
}

#[test]
fn truncated_frames_fail_and_trailing_bytes_are_ignored() {
    let frame = encode_request(2, 1, Some("me"), &RequestKind::ShareFetch(fetch())).unwrap();
    for end in 8..frame.len() {
        assert!(decode_request(&frame.slice(..end)).is_err(), "{end} bytes");
    }
    // Trailing bytes after a request are ignored in these versions too.
    let longer = [&frame[..], &[0]].concat();
    assert_eq!(decode_request(&longer.into()).unwrap().body, decode_request(&frame).unwrap().body);
}
