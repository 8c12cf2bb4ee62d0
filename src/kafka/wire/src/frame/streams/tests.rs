//! Tests the streams group codec against the protocol guide's layouts, and with damaged frames.

use super::*;
use crate::{WireError, guide};
use bytes::Bytes;
use proptest::sample::Index;

fn tasks() -> Vec<TaskIds> {
    vec![TaskIds { subtopology_id: "0".into(), partitions: vec![0, 2] }]
}

fn endpoint() -> Endpoint {
    Endpoint { host: "app".into(), port: 50_000 }
}

fn topics() -> Vec<TopicInfo> {
    let topic_configs = vec![KeyValue { key: "cleanup.policy".into(), value: "compact".into() }];
    vec![TopicInfo { name: "changelog".into(), partitions: 3, replication_factor: -1, topic_configs }]
}

fn requests() -> [StreamsRequest; 3] {
    let subtopology = Subtopology {
        source_topics: vec!["lines".into()],
        state_changelog_topics: topics(),
        copartition_groups: vec![CopartitionGroup { source_topics: vec![0], ..Default::default() }],
        ..Default::default()
    };
    let join = StreamsGroupHeartbeatRequest {
        topology: Some(Topology { epoch: 1, subtopologies: vec![subtopology] }),
        active_tasks: Some(tasks()),
        standby_tasks: Some(Vec::new()),
        user_endpoint: Some(endpoint()),
        task_offsets: Some(vec![TaskOffset::default()]),
        shutdown_application: true,
        ..Default::default()
    };
    let describe = StreamsGroupDescribeRequest { group_ids: vec!["g".into()], include_authorized_operations: true };
    [join.into(), StreamsGroupHeartbeatRequest::default().into(), describe.into()]
}

fn responses() -> [(StreamsApi, StreamsResponse); 2] {
    let active_partitions = vec![TopicPartitions { topic: "lines".into(), partitions: vec![1] }];
    let heartbeat = StreamsGroupHeartbeatResponse {
        status: Some(vec![Status { status_code: Status::ASSIGNMENT_DELAYED, status_detail: "later".into() }]),
        active_tasks: Some(tasks()),
        partitions_by_user_endpoint: Some(vec![EndpointToPartitions { active_partitions, ..Default::default() }]),
        ..Default::default()
    };
    let subtopology = DescribedSubtopology { repartition_source_topics: topics(), ..Default::default() };
    let assignment = Assignment { standby_tasks: tasks(), ..Default::default() };
    let group = DescribedGroup {
        topology: Some(DescribedTopology { epoch: 0, subtopologies: Some(vec![subtopology]) }),
        members: vec![DescribedMember { user_endpoint: Some(endpoint()), assignment, ..Default::default() }],
        ..Default::default()
    };
    let describe = StreamsGroupDescribeResponse { throttle_time_ms: 0, groups: vec![group, DescribedGroup::default()] };
    [(StreamsApi::Heartbeat, heartbeat.into()), (StreamsApi::Describe, describe.into())]
}

#[test]
fn requests_round_trip_and_match_the_guide() {
    for body in requests() {
        let frame = encode_request(7, Some("c"), &body).unwrap();
        assert_eq!(guide::explain_request(&frame).problem, None);
        assert_eq!(decode_request(&frame), Ok(Request { correlation_id: 7, client_id: Some("c".into()), body }));
        assert!((0..frame.len()).all(|end| decode_request(&frame.slice(..end)).is_err()));
    }
}

#[test]
fn responses_round_trip_and_match_the_guide() {
    for (api, body) in responses() {
        let frame = encode_response(7, &body);
        assert_eq!(guide::explain_response(api as i16, 0, &frame).problem, None);
        assert_eq!(decode_response(api, &frame), Ok((7, body)));
        assert!((0..frame.len()).all(|end| decode_response(api, &frame.slice(..end)).is_err()));
    }
}

#[test]
fn oversized_requests_are_rejected() {
    for group_ids in [vec![String::new(); 10_001], vec!["g".repeat(32_768)]] {
        let body = StreamsGroupDescribeRequest { group_ids, include_authorized_operations: false };
        let frame = encode_request(7, None, &body.into()).unwrap();
        assert!(matches!(decode_request(&frame), Err(WireError::Malformed { .. })));
    }
}

fn damaged(frame: &Bytes, changes: &[(Index, u8)]) -> Bytes {
    let mut bytes = frame.to_vec();
    changes.iter().for_each(|(index, byte)| *index.get_mut(&mut bytes) = *byte);
    bytes.into()
}

proptest::proptest! {
    #[test]
    fn damaged_frames_fail_or_round_trip(changes in proptest::collection::vec(proptest::arbitrary::any::<(Index, u8)>(), 1..8)) {
        for body in requests() {
            if let Ok(request) = decode_request(&damaged(&encode_request(7, None, &body).unwrap(), &changes)) {
                let frame = encode_request(request.correlation_id, request.client_id.as_deref(), &request.body).unwrap();
                assert_eq!(decode_request(&frame), Ok(request));
            }
        }
        for (api, body) in responses() {
            if let Ok((id, body)) = decode_response(api, &damaged(&encode_response(7, &body), &changes)) {
                assert_eq!(decode_response(api, &encode_response(id, &body)), Ok((id, body)));
            }
        }
    }
}
