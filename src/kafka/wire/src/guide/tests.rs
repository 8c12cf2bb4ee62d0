//! Tests for the field-by-field breakdown of valid, malformed and very large frames.

use super::*;
use crate::frame::{codec_versions, encode_request, encode_response, response_api_key, samples, with_every_api};
use crate::text::{str_bytes, topic_name};
use kafka_protocol::messages::{
    create_topics_response::CreatableTopicResult, produce_request::*, update_features_response::*, *,
};
use ottla_records::{BatchBuilder, Compression, TimestampType};

macro_rules! define_defaults {
    ($($variant:ident $request:ident $response:ident;)*) => {
        fn every_api() -> Vec<(ApiKey, RequestKind, ResponseKind)> {
            vec![$((
                ApiKey::$variant,
                RequestKind::$variant($request::default()),
                ResponseKind::$variant($response::default()),
            )),*]
        }
    };
}

with_every_api!(define_defaults);

/// Formats each part as an indented line with its name, value and byte range.
fn lines(parts: &[Part], depth: usize) -> Vec<String> {
    let line = |part: &Part| {
        let line = format!("{}{} {} {}..{}", " ".repeat(depth), part.name, part.value, part.start, part.end);
        std::iter::once(line).chain(lines(&part.parts, depth + 1)).collect::<Vec<_>>()
    };
    parts.iter().flat_map(line).collect()
}

/// Asserts that decoding had no errors and left no trailing bytes.
fn assert_complete(explained: &Explained, context: &str) {
    assert_eq!(explained.problem, None, "{context}: {:#?}", lines(&explained.parts, 0));
}

#[test]
fn default_messages_are_fully_decoded() {
    let mut checked_apis = 0;
    for (api_key, request, response) in every_api() {
        let (first, last) = codec_versions(api_key);
        if layout::find(Side::Request, api_key as i16).is_none() {
            continue;
        }
        checked_apis += 1;
        for version in first..=last {
            let context = format!("{api_key:?} {version}");
            let frame = encode_request(version, 5, Some("me"), &request).unwrap();
            assert_eq!(explain_request(&frame).problem, None, "{context}");
            let frame = encode_response(version, 5, &response).unwrap();
            assert_eq!(explain_response(api_key as i16, version, &frame).problem, None, "{context}");
        }
    }
    assert!(checked_apis > 50, "{checked_apis}");
}

#[test]
fn sample_messages_are_fully_decoded() {
    for (body, first, last) in samples::requests() {
        for version in first..=last {
            let frame = encode_request(version, 7, Some("tests"), &body).unwrap();
            assert_complete(&explain_request(&frame), &format!("{body:?} {version}"));
        }
    }
    for (body, first, last) in samples::responses() {
        for version in first..=last {
            let frame = encode_response(version, 7, &body).unwrap();
            let explained = explain_response(response_api_key(&body) as i16, version, &frame);
            assert_complete(&explained, &format!("{body:?} {version}"));
        }
    }
}

#[test]
fn shows_error_names_and_byte_ranges() {
    let topic = CreatableTopicResult::default()
        .with_name(topic_name("orders"))
        .with_error_code(ErrorCode::TopicAlreadyExists as i16)
        .with_error_message(Some(str_bytes("Topic 'orders' already exists.")));
    let body = ResponseKind::CreateTopics(CreateTopicsResponse::default().with_topics(vec![topic]));
    let frame = encode_response(7, 3, &body).unwrap();
    let explained = explain_response(ApiKey::CreateTopics as i16, 7, &frame);
    let expected = [
        "CorrelationId 3 0..4",
        "ThrottleTimeMs 0 5..9",
        "Topics  9..74",
        " 0  10..74",
        "  Name \"orders\" 10..17",
        "  TopicId AAAAAAAAAAAAAAAAAAAAAA 17..33",
        "  ErrorCode TOPIC_ALREADY_EXISTS 33..35",
        "  ErrorMessage \"Topic 'orders' already exists.\" 35..66",
    ];
    assert_eq!(lines(&explained.parts, 0)[..8], expected);
}

fn produce(compression: Compression) -> Bytes {
    let mut batch = BatchBuilder::new(compression, None, TimestampType::CreateTime);
    batch.append(1_700_000_000_000, Some(b"alice"), Some(b"2 apples"), &[]);
    batch.append(1_700_000_000_000, None, None, &[]);
    let records = PartitionProduceData::default().with_records(Some(batch.build(0, -1)));
    let topic = TopicProduceData::default().with_name(topic_name("orders")).with_partition_data(vec![records]);
    let body = RequestKind::Produce(ProduceRequest::default().with_topic_data(vec![topic]));
    encode_request(9, 1, None, &body).unwrap()
}

#[test]
fn records_are_shown() {
    let frame = produce(Compression::None);
    let text = lines(&explain_request(&frame).parts, 0).join("\n");
    assert!(text.contains("attributes compression none, CreateTime"), "{text}");
    assert!(text.contains("     key \"alice\"") && text.contains("     value \"2 apples\""), "{text}");
    assert!(text.contains("record at offset 1") && text.contains("     value null"), "{text}");
    let text = lines(&explain_request(&produce(Compression::Gzip)).parts, 0).join("\n");
    assert!(text.contains("compression gzip") && text.contains("value \"2 apples\""), "{text}");
}

#[test]
fn malformed_frames_return_partial_results() {
    let frame = produce(Compression::None);
    for end in 0..frame.len() {
        let explained = explain_request(&frame.slice(..end));
        assert!(explained.problem.is_some(), "{end} bytes");
        assert!(end < 40 || explained.parts.len() > 4, "{end} bytes: {explained:?}");
    }
    let mut bytes = frame.to_vec();
    for position in 0..bytes.len() {
        let original = std::mem::replace(&mut bytes[position], 0xff);
        let _ = explain_request(&Bytes::copy_from_slice(&bytes));
        bytes[position] = original;
    }
}

#[test]
fn long_lists_are_truncated() {
    let result = UpdatableFeatureResult::default().with_feature(str_bytes("f"));
    let body = ResponseKind::UpdateFeatures(UpdateFeaturesResponse::default().with_results(vec![result; 9_000]));
    let frame = encode_response(1, 3, &body).unwrap();
    let explained = explain_response(ApiKey::UpdateFeatures as i16, 1, &frame);
    assert_eq!(explained.problem.as_deref(), Some("only the first 4000 fields are shown"));
    assert!(lines(&explained.parts, 0).len() <= 4_010);
}
