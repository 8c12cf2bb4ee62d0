//! Encodes and decodes `__transaction_state` records in Kafka's format (`TransactionLogKey`, `TransactionLogValue`). Malformed
//! input returns an error.

use super::state::{Metadata, Producer, TransactionState, TransactionVersion};
use crate::group::codec::{
    RecordError, get_compact_string, get_i16, get_i32, get_i64, get_string, get_varint, put_compact_string, put_string,
    put_varint, take,
};
use bytes::{Buf, BufMut, Bytes, BytesMut};
use ottla_collections::OrderedMap;
use ottla_wire::TopicPartition;
use std::collections::BTreeSet;

const KEY_VERSION: i16 = 0;
/// The value version without tagged fields, used by `transaction.version` 0.
const OLD_VALUE_VERSION: i16 = 0;
const FLEXIBLE_VALUE_VERSION: i16 = 1;
const PREVIOUS_PRODUCER_ID: u32 = 0;
const NEXT_PRODUCER_ID: u32 = 1;
const CLIENT_VERSION: u32 = 2;

/// Encodes the key and value. A state of `None` produces a tombstone.
pub(crate) fn encode(
    transactional_id: &str,
    state: Option<&Metadata>,
    version: TransactionVersion,
) -> (Bytes, Option<Bytes>) {
    let mut key = BytesMut::new();
    key.put_i16(KEY_VERSION);
    put_string(&mut key, transactional_id);
    let flexible = version >= TransactionVersion::V1;
    (key.freeze(), state.map(|state| value(state, flexible)))
}

fn value(state: &Metadata, flexible: bool) -> Bytes {
    let mut out = BytesMut::new();
    out.put_i16(if flexible { FLEXIBLE_VALUE_VERSION } else { OLD_VALUE_VERSION });
    out.put_i64(state.producer.id);
    out.put_i16(state.producer.epoch);
    out.put_i32(state.timeout_ms);
    out.put_i8(state.state as i8);
    let mut topics: OrderedMap<&str, Vec<i32>> = OrderedMap::new();
    state.partitions.iter().for_each(|tp| topics.entry(&tp.topic).or_default().push(tp.partition));
    let is_null = state.state == TransactionState::Empty;
    match (flexible, is_null) {
        (true, true) => put_varint(&mut out, 0),
        (true, false) => put_varint(&mut out, topics.len() as u32 + 1),
        (false, true) => out.put_i32(-1),
        (false, false) => out.put_i32(topics.len() as i32),
    }
    for (topic, partitions) in topics.into_iter().filter(|_| !is_null) {
        if flexible {
            put_compact_string(&mut out, topic);
            put_varint(&mut out, partitions.len() as u32 + 1);
        } else {
            put_string(&mut out, topic);
            out.put_i32(partitions.len() as i32);
        }
        partitions.iter().for_each(|index| out.put_i32(*index));
        if flexible {
            put_varint(&mut out, 0);
        }
    }
    out.put_i64(state.last_update_ms);
    out.put_i64(state.start_ms);
    if flexible {
        put_tags(&mut out, state);
    }
    out.freeze()
}

/// Writes the tagged fields, omitting those that have their default values.
fn put_tags(out: &mut BytesMut, state: &Metadata) {
    let mut tags: Vec<(u32, Vec<u8>)> = Vec::new();
    if state.previous_producer_id != -1 {
        tags.push((PREVIOUS_PRODUCER_ID, state.previous_producer_id.to_be_bytes().to_vec()));
    }
    if state.next_producer_id != -1 {
        tags.push((NEXT_PRODUCER_ID, state.next_producer_id.to_be_bytes().to_vec()));
    }
    if state.client_version != TransactionVersion::V0 {
        tags.push((CLIENT_VERSION, state.client_version.level().to_be_bytes().to_vec()));
    }
    put_varint(out, tags.len() as u32);
    for (tag, field) in tags {
        put_varint(out, tag);
        put_varint(out, field.len() as u32);
        out.put_slice(&field);
    }
}

/// Decodes the transactional ID and its state, which is `None` for a tombstone.
pub(crate) fn decode(key: &Bytes, value: Option<&Bytes>) -> Result<(String, Option<Metadata>), RecordError> {
    let mut key = key.clone();
    match get_i16(&mut key)? {
        KEY_VERSION => {}
        other => return Err(RecordError::UnknownKey(other)),
    }
    Ok((get_string(&mut key)?, value.map(read_value).transpose()?))
}

fn read_value(value: &Bytes) -> Result<Metadata, RecordError> {
    let from = &mut value.clone();
    let flexible = match get_i16(from)? {
        OLD_VALUE_VERSION => false,
        FLEXIBLE_VALUE_VERSION => true,
        other => return Err(RecordError::UnknownVersion(other)),
    };
    let producer = Producer { id: get_i64(from)?, epoch: get_i16(from)? };
    let timeout_ms = get_i32(from)?;
    let state = usize::from(from.try_get_u8().map_err(|_| RecordError::Truncated)?);
    let state = *TransactionState::ALL.get(state).ok_or(RecordError::BadLength)?;
    let partitions = read_partitions(from, flexible)?;
    let (last_update_ms, start_ms) = (get_i64(from)?, get_i64(from)?);
    let mut metadata =
        Metadata { producer, timeout_ms, state, partitions, start_ms, ..Metadata::new(-1, 0, last_update_ms) };
    let tags = if flexible { get_varint(from)? } else { 0 };
    for _ in 0..tags {
        let (tag, length) = (get_varint(from)?, get_varint(from)?);
        let mut field = take(from, length as usize)?;
        match tag {
            PREVIOUS_PRODUCER_ID => metadata.previous_producer_id = get_i64(&mut field)?,
            NEXT_PRODUCER_ID => metadata.next_producer_id = get_i64(&mut field)?,
            CLIENT_VERSION => metadata.client_version = TransactionVersion::from_level(get_i16(&mut field)?),
            _ => {}
        }
    }
    Ok(metadata)
}

fn read_partitions(from: &mut Bytes, flexible: bool) -> Result<BTreeSet<TopicPartition>, RecordError> {
    let count = |from: &mut Bytes| match flexible {
        true => get_varint(from).map(|count| i64::from(count) - 1),
        false => get_i32(from).map(i64::from),
    };
    let mut partitions = BTreeSet::new();
    for _ in 0..count(from)? {
        let topic = if flexible { get_compact_string(from)? } else { get_string(from)? };
        for _ in 0..count(from)? {
            partitions.insert(TopicPartition::new(topic.clone(), get_i32(from)?));
        }
        if flexible {
            for _ in 0..get_varint(from)? {
                let (_, length) = (get_varint(from)?, get_varint(from)?);
                take(from, length as usize)?;
            }
        }
    }
    Ok(partitions)
}
