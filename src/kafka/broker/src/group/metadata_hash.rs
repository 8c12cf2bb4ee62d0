//! The hash of a group's subscribed topics, identical to Kafka's (`Utils.computeGroupHash`, KIP-1101). It changes when a topic
//! is created or deleted, or its partition count or racks change.

use super::lookup::TopicLookup;
use ottla_wire::Uuid;
use std::collections::BTreeSet;
use twox_hash::XxHash3_64;

/// Hashes the metadata of the given topics. Returns 0 if none of them exists.
pub(super) fn metadata_hash(topics: &BTreeSet<String>, lookup: &dyn TopicLookup) -> i64 {
    let known = topics.iter().filter_map(|name| Some((name, lookup.topic_id(name)?)));
    let bytes: Vec<u8> = known.flat_map(|(name, id)| topic_hash(name, id, lookup).to_le_bytes()).collect();
    if bytes.is_empty() { 0 } else { XxHash3_64::oneshot(&bytes) as i64 }
}

fn topic_hash(name: &str, id: Uuid, lookup: &dyn TopicLookup) -> u64 {
    let (high, low) = id.as_u64_pair();
    // The first byte is the version of the hash format.
    let mut bytes = vec![0];
    bytes.extend(high.to_le_bytes());
    bytes.extend(low.to_le_bytes());
    put_text(&mut bytes, name);
    let count = lookup.partition_count(id);
    put_number(&mut bytes, count);
    for partition in 0..count {
        put_number(&mut bytes, partition);
        for rack in lookup.racks(id, partition) {
            put_number(&mut bytes, rack.encode_utf16().count() as i32);
            put_text(&mut bytes, &rack);
        }
    }
    XxHash3_64::oneshot(&bytes)
}

fn put_number(bytes: &mut Vec<u8>, number: i32) {
    bytes.extend(number.to_le_bytes());
}

/// Writes the UTF-16 code units, then their count.
fn put_text(bytes: &mut Vec<u8>, text: &str) {
    bytes.extend(text.encode_utf16().flat_map(u16::to_le_bytes));
    put_number(bytes, text.encode_utf16().count() as i32);
}
