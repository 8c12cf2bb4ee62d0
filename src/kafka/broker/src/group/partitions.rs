//! Partition sets keyed by topic ID, as used in consumer and share group assignments. Topics with no partitions are omitted.

use super::codec::{RecordError, get_i32, get_list, get_tag_0, get_uuid, put_list, put_tag_0};
use bytes::{BufMut, Bytes, BytesMut};
use ottla_collections::OrderedMap;
use ottla_wire::Uuid;
use std::collections::BTreeSet;

/// Partitions by topic id.
pub(crate) type Partitions = OrderedMap<Uuid, BTreeSet<i32>>;

/// Encodes each topic ID with its partitions and no tagged fields.
pub(crate) fn put_partitions(out: &mut BytesMut, by_topic: &Partitions) {
    put_list(out, by_topic.iter(), |out, (topic, partitions)| {
        out.put_slice(topic.as_bytes());
        put_list(out, partitions.iter(), |out, partition| out.put_i32(*partition));
        put_tag_0(out, None);
    });
}

/// Reads what [`put_partitions`] writes.
pub(crate) fn get_partitions(from: &mut Bytes) -> Result<Partitions, RecordError> {
    let topics = get_list(from, |from| {
        let topic = get_uuid(from)?;
        let partitions: BTreeSet<i32> = get_list(from, get_i32)?.into_iter().collect();
        get_tag_0(from)?;
        Ok((topic, partitions))
    })?;
    Ok(topics.into_iter().filter(|(_, partitions)| !partitions.is_empty()).collect())
}
