//! Committed offsets for all group types (`OffsetMetadataManager.Offsets`). They change only by replaying records.

use super::codec::{
    RecordError, get_compact_string, get_i16, get_i32, get_i64, get_string, get_tag_0, put_compact_string, put_string,
    put_varint, uuid_of,
};
use bytes::{BufMut, Bytes, BytesMut};
use ottla_collections::OrderedMap;
use ottla_wire::Uuid;

/// The `OffsetCommitValue` version that includes the topic ID.
const OFFSET_VALUE_VERSION: i16 = 4;
/// The only `OffsetCommitValue` version that includes an expiry timestamp.
const EXPIRING_OFFSET_VALUE_VERSION: i16 = 1;

/// A committed offset (`OffsetCommitValue`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Committed {
    pub(crate) offset: i64,
    pub(crate) leader_epoch: i32,
    pub(crate) metadata: String,
    pub(crate) timestamp_ms: i64,
    /// An explicit expiry time, which only old clients set.
    pub(crate) expire_timestamp_ms: Option<i64>,
    /// The topic's id; nil if it was not known.
    pub(crate) topic_id: Uuid,
}

/// Committed offsets by topic and partition.
pub(crate) type GroupOffsets = OrderedMap<(String, i32), Committed>;

/// The offsets of all groups of a partition of `__consumer_offsets`.
#[derive(Clone, Debug, Default)]
pub(crate) struct Offsets {
    by_group: OrderedMap<String, GroupOffsets>,
}

impl Offsets {
    /// Stores an offset, or removes it for a tombstone.
    pub(crate) fn replay(&mut self, group: &str, topic_partition: (String, i32), committed: Option<Committed>) {
        if let Some(committed) = committed {
            self.by_group.entry(group.to_owned()).or_default().insert(topic_partition, committed);
        } else if let Some(offsets) = self.by_group.get_mut(group) {
            offsets.remove(&topic_partition);
            if offsets.is_empty() {
                self.by_group.remove(group);
            }
        }
    }

    /// A group's committed offsets.
    pub(crate) fn for_group(&self, group: &str) -> &GroupOffsets {
        static NONE: GroupOffsets = GroupOffsets::new();
        self.by_group.get(group).unwrap_or(&NONE)
    }

    /// All groups that have offsets.
    pub(crate) fn groups(&self) -> impl Iterator<Item = (&String, &GroupOffsets)> {
        self.by_group.iter()
    }
}

impl Committed {
    pub(crate) fn encode(&self) -> Bytes {
        let mut out = BytesMut::new();
        if let Some(expires) = self.expire_timestamp_ms {
            out.put_i16(EXPIRING_OFFSET_VALUE_VERSION);
            out.put_i64(self.offset);
            put_string(&mut out, &self.metadata);
            out.put_i64(self.timestamp_ms);
            out.put_i64(expires);
            return out.freeze();
        }
        out.put_i16(OFFSET_VALUE_VERSION);
        out.put_i64(self.offset);
        out.put_i32(self.leader_epoch);
        put_compact_string(&mut out, &self.metadata);
        out.put_i64(self.timestamp_ms);
        if self.topic_id.is_nil() {
            put_varint(&mut out, 0);
        } else {
            for number in [1, 0, 16] {
                put_varint(&mut out, number);
            }
            out.put_slice(self.topic_id.as_bytes());
        }
        out.freeze()
    }

    pub(crate) fn decode(value: &Bytes) -> Result<Committed, RecordError> {
        let from = &mut value.clone();
        let version = get_i16(from)?;
        if !(0..=OFFSET_VALUE_VERSION).contains(&version) {
            return Err(RecordError::UnknownVersion(version));
        }
        let offset = get_i64(from)?;
        let leader_epoch = if version >= 3 { get_i32(from)? } else { -1 };
        let metadata = if version >= 4 { get_compact_string(from)? } else { get_string(from)? };
        let timestamp_ms = get_i64(from)?;
        let expires = if version == EXPIRING_OFFSET_VALUE_VERSION { get_i64(from)? } else { -1 };
        let topic_id = if version >= 4 { get_tag_0(from)?.map(|field| uuid_of(&field)).transpose()? } else { None };
        Ok(Committed {
            offset,
            leader_epoch,
            metadata,
            timestamp_ms,
            expire_timestamp_ms: (expires >= 0).then_some(expires),
            topic_id: topic_id.unwrap_or_default(),
        })
    }
}
