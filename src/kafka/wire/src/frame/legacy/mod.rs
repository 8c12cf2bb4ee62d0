//! Support for legacy API versions that the codec has dropped.
//!
//! ZooKeeper-mode brokers need them for old clients. A request is converted to the codec's oldest version, with defaults for
//! the missing fields. A response is converted back, and has only the fields of the requested version.

mod layouts;
mod rewrite;

use super::request::peek_api;
use crate::schema::SchemaError;
use bytes::Bytes;
use kafka_protocol::messages::ApiKey;
use rewrite::{Direction, FieldLayout, rewrite};

/// An API's legacy versions up to `last`, and how they differ from the codec's oldest version.
#[derive(Debug)]
struct LegacyVersions {
    api_key: ApiKey,
    last: i16,
    /// The codec's oldest version.
    codec: i16,
    request: &'static [FieldLayout],
    response: &'static [FieldLayout],
}

fn find(api_key: i16, version: i16) -> Option<&'static LegacyVersions> {
    layouts::LEGACY_VERSIONS
        .iter()
        .find(|legacy| legacy.api_key as i16 == api_key && (0..=legacy.last).contains(&version))
}

impl LegacyVersions {
    /// Whether the codec's version is a flexible one.
    fn is_flexible(&self) -> bool {
        self.api_key.request_header_version(self.codec) >= 2
    }
}

/// The codec version used for a legacy message, or `None` if this is not a legacy version.
pub(super) fn codec_version(api_key: i16, version: i16) -> Option<i16> {
    find(api_key, version).map(|legacy| legacy.codec)
}

/// Whether this is a supported legacy API version.
pub fn is_legacy_version(api_key: i16, version: i16) -> bool {
    find(api_key, version).is_some()
}

/// Converts a legacy request to the codec's oldest version.
///
/// # Errors
/// The frame is truncated or has an invalid length.
pub(super) fn upconvert_request(frame: &Bytes) -> Result<Bytes, SchemaError> {
    let (api_key, version, _) = peek_api(frame).ok_or(SchemaError::Truncated)?;
    let client_id_length = frame.get(8..).and_then(<[u8]>::first_chunk).ok_or(SchemaError::Truncated)?;
    let header = 10 + usize::try_from(i16::from_be_bytes(*client_id_length)).unwrap_or(0);
    match find(api_key, version) {
        Some(legacy) => rewrite(header, legacy.request, frame, Direction::Upconvert { flexible: legacy.is_flexible() }),
        None => Ok(frame.clone()),
    }
}

/// Converts a response from the codec's oldest version to the legacy `version`.
///
/// # Errors
/// The frame does not match the expected layout.
pub(super) fn downconvert_response(api_key: i16, version: i16, frame: Bytes) -> Result<Bytes, SchemaError> {
    match find(api_key, version) {
        Some(legacy) => rewrite(4, legacy.response, &frame, Direction::Downconvert { flexible: legacy.is_flexible() }),
        None => Ok(frame),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{decode_request, encode_response, topic_name};
    use bytes::{BufMut, BytesMut};
    use kafka_protocol::messages::{
        ProduceResponse, RequestKind,
        produce_response::{PartitionProduceResponse, TopicProduceResponse},
    };

    fn request(api_key: i16, version: i16, body: &[&[u8]]) -> Bytes {
        let mut out = BytesMut::new();
        out.put_i16(api_key);
        out.put_i16(version);
        out.put_slice(b"\0\0\0\x07\0\x02me");
        body.iter().for_each(|part| out.put_slice(part));
        out.freeze()
    }

    const ONE_TOPIC: &[u8] = b"\0\0\0\x01\0\x01t\0\0\0\x01\0\0\0\x05";

    #[test]
    fn legacy_requests_are_decoded() {
        // Acks, timeout, and a three-byte message set.
        let frame = request(0, 1, &[b"\0\x01\0\0\x03\xe8", ONE_TOPIC, b"\0\0\0\x03abc"]);
        let decoded = decode_request(&frame).unwrap();
        assert_eq!((decoded.version, decoded.correlation_id, decoded.client_id.as_deref()), (1, 7, Some("me")));
        let RequestKind::Produce(body) = decoded.body else { panic!("unexpected API") };
        let partition = &body.topic_data[0].partition_data[0];
        assert_eq!((body.acks, partition.index, partition.records.as_deref()), (1, 5, Some(&b"abc"[..])));

        let (replica_id, offset, max) = ([255; 4], [0, 0, 0, 0, 0, 0, 0, 9], [0, 0, 1, 0]);
        for (version, max_bytes) in [(0, i32::MAX), (3, 256)] {
            let total_max = if version == 3 { &max[..] } else { &[] };
            let frame = request(1, version, &[&replica_id, &[0; 8], total_max, ONE_TOPIC, &offset, &max]);
            let RequestKind::Fetch(body) = decode_request(&frame).unwrap().body else { panic!("unexpected API") };
            let partition = &body.topics[0].partitions[0];
            assert_eq!((body.max_bytes, partition.fetch_offset, partition.partition_max_bytes), (max_bytes, 9, 256));
        }

        let frame = request(2, 0, &[&replica_id, ONE_TOPIC, &[255; 8], &[0, 0, 0, 1]]);
        let RequestKind::ListOffsets(body) = decode_request(&frame).unwrap().body else { panic!("unexpected API") };
        assert_eq!(body.topics[0].partitions[0].timestamp, -1);
        for end in 8..frame.len() {
            assert!(decode_request(&frame.slice(..end)).is_err(), "{end}");
        }
    }

    #[test]
    fn responses_omit_newer_fields() {
        let partition =
            PartitionProduceResponse::default().with_index(5).with_base_offset(2).with_log_append_time_ms(-1);
        let topic =
            TopicProduceResponse::default().with_name(topic_name("t")).with_partition_responses(vec![partition]);
        let body = ProduceResponse::default().with_responses(vec![topic]).with_throttle_time_ms(3).into();
        let parts: [&[u8]; 5] = [b"\0\0\0\x07", ONE_TOPIC, b"\0\0\0\0\0\0\0\0\0\x02", &[255; 8], b"\0\0\0\x03"];
        for (version, included) in [(0, vec![0, 1, 2]), (1, vec![0, 1, 2, 4]), (2, vec![0, 1, 2, 3, 4])] {
            let expected: Vec<u8> = included.into_iter().flat_map(|part: usize| parts[part].to_vec()).collect();
            assert_eq!(encode_response(version, 7, &body).unwrap(), expected, "version {version}");
        }
    }
}
