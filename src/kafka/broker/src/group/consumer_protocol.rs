//! The subscriptions and assignments that consumers embed in classic group messages (`ConsumerProtocol`). The bytes are
//! untrusted, so decoding never panics.

use super::codec::{RecordError, get_bytes, get_i16, get_i32, get_nullable, get_string, put_string};
use bytes::{Buf, BufMut, Bytes, BytesMut};

/// The protocol type of consumers.
pub(crate) const PROTOCOL_TYPE: &str = "consumer";

/// Topics with their partitions.
type TopicPartitions = Vec<(String, Vec<i32>)>;

/// A subscription (`ConsumerProtocolSubscription`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ProtocolSubscription {
    pub(crate) topics: Vec<String>,
    /// The partitions that the member currently owns.
    pub(crate) owned: TopicPartitions,
    pub(crate) rack_id: Option<String>,
}

impl ProtocolSubscription {
    pub(crate) fn read(bytes: &Bytes) -> Result<ProtocolSubscription, RecordError> {
        let from = &mut bytes.clone();
        let version = get_i16(from)?;
        let topics = list(from, get_string)?;
        get_nullable_bytes(from)?;
        let owned = if version >= 1 { get_topic_partitions(from)? } else { Vec::new() };
        if version >= 2 {
            get_i32(from)?;
        }
        let rack_id = if version >= 3 { get_nullable(from)?.filter(|rack| !rack.is_empty()) } else { None };
        Ok(ProtocolSubscription { topics, owned, rack_id })
    }
}

fn list<T>(from: &mut Bytes, mut get: impl FnMut(&mut Bytes) -> Result<T, RecordError>) -> Result<Vec<T>, RecordError> {
    let count = get_i32(from)?;
    (0..count.max(0)).map(|_| get(from)).collect()
}

fn get_nullable_bytes(from: &mut Bytes) -> Result<Bytes, RecordError> {
    if from.remaining() >= 4 && from[..4] == [0xff; 4] {
        from.advance(4);
        return Ok(Bytes::new());
    }
    get_bytes(from)
}

fn get_topic_partitions(from: &mut Bytes) -> Result<TopicPartitions, RecordError> {
    list(from, |from| Ok((get_string(from)?, list(from, get_i32)?)))
}

/// The version of a member's metadata, or 0 if there is none.
pub(crate) fn version(metadata: Option<&Bytes>) -> i16 {
    metadata.and_then(|metadata| get_i16(&mut metadata.clone()).ok()).unwrap_or(0)
}

/// Reads only the topics of a subscription, which come first in every version.
pub(crate) fn subscribed_topics(bytes: &Bytes) -> Result<Vec<String>, RecordError> {
    let from = &mut bytes.clone();
    get_i16(from)?;
    list(from, get_string)
}

/// The partitions of an assignment (`ConsumerProtocolAssignment`); empty if it is malformed.
pub(crate) fn assigned_partitions(bytes: &Bytes) -> TopicPartitions {
    let from = &mut bytes.clone();
    get_i16(from).and_then(|_| get_topic_partitions(from)).unwrap_or_default()
}

/// Reads an assignment and its user data.
pub(crate) fn read_assignment(bytes: &Bytes) -> Result<(TopicPartitions, Bytes), RecordError> {
    let from = &mut bytes.clone();
    get_i16(from)?;
    Ok((get_topic_partitions(from)?, get_nullable_bytes(from)?))
}

/// Writes an assignment with no user data.
pub(crate) fn write_assignment(version: i16, assigned: &[(String, Vec<i32>)]) -> Bytes {
    let mut out = BytesMut::new();
    out.put_i16(version);
    out.put_i32(assigned.len() as i32);
    for (topic, partitions) in assigned {
        put_string(&mut out, topic);
        out.put_i32(partitions.len() as i32);
        partitions.iter().for_each(|partition| out.put_i32(*partition));
    }
    out.put_i32(-1);
    out.freeze()
}
