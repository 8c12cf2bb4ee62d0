//! Encodes and decodes share group records in Kafka's format (`ShareGroup…Key` and `…Value`). Malformed input returns an error.

use super::{
    super::{
        codec::{
            RecordError, get_compact_nullable, get_compact_string, get_i8, get_i16, get_i32, get_i64, get_list,
            get_string, get_tag_0, get_uuid, put_compact_nullable, put_compact_string, put_list, put_string, put_tag_0,
        },
        consumer::record::StoredEpoch,
        partitions::{Partitions, get_partitions, put_partitions},
    },
    states::{States, Topic, Topics},
};
use bytes::{BufMut, Bytes, BytesMut};
use std::collections::BTreeSet;

const MEMBER: i16 = 10;
const GROUP: i16 = 11;
const TARGET_EPOCH: i16 = 12;
const TARGET: i16 = 13;
const CURRENT: i16 = 14;
const STATES: i16 = 15;

/// A member's metadata and subscription (`ShareGroupMemberMetadataValue`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct MemberMetadata {
    pub(crate) rack_id: Option<String>,
    pub(crate) client_id: String,
    pub(crate) client_host: String,
    pub(crate) topics: BTreeSet<String>,
}

/// A member's current assignment (`ShareGroupCurrentMemberAssignmentValue`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct CurrentAssignment {
    pub(crate) epoch: i32,
    pub(crate) previous_epoch: i32,
    pub(crate) assigned: Partitions,
}

/// A share group record. A `None` value is a tombstone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ShareGroupRecord {
    Member(String, Option<MemberMetadata>),
    Group(Option<StoredEpoch>),
    /// The epoch and timestamp of the target assignment.
    TargetEpoch(Option<(i32, i64)>),
    Target(String, Option<Partitions>),
    Current(String, Option<CurrentAssignment>),
    States(Option<States>),
}

impl ShareGroupRecord {
    /// Whether keys of this type belong to share groups.
    pub(crate) fn has(key_type: i16) -> bool {
        (MEMBER..=STATES).contains(&key_type)
    }

    pub(crate) fn key_type(&self) -> i16 {
        match self {
            ShareGroupRecord::Member(..) => MEMBER,
            ShareGroupRecord::Group(_) => GROUP,
            ShareGroupRecord::TargetEpoch(_) => TARGET_EPOCH,
            ShareGroupRecord::Target(..) => TARGET,
            ShareGroupRecord::Current(..) => CURRENT,
            ShareGroupRecord::States(_) => STATES,
        }
    }

    /// Whether the record is a tombstone.
    pub(crate) fn is_tombstone(&self) -> bool {
        match self {
            ShareGroupRecord::Member(_, value) => value.is_none(),
            ShareGroupRecord::Group(value) => value.is_none(),
            ShareGroupRecord::TargetEpoch(value) => value.is_none(),
            ShareGroupRecord::Target(_, value) => value.is_none(),
            ShareGroupRecord::Current(_, value) => value.is_none(),
            ShareGroupRecord::States(value) => value.is_none(),
        }
    }

    /// Appends the rest of the key after its type and group ID, and returns the value.
    pub(crate) fn encode(&self, key: &mut BytesMut) -> Option<Bytes> {
        if let ShareGroupRecord::Member(id, _) | ShareGroupRecord::Target(id, _) | ShareGroupRecord::Current(id, _) =
            self
        {
            put_string(key, id);
        }
        if self.is_tombstone() {
            return None;
        }
        let mut out = BytesMut::new();
        // All these values have only version 0.
        out.put_i16(0);
        let mut tag = None;
        match self {
            ShareGroupRecord::Member(_, value) => value.iter().for_each(|metadata| metadata.put(&mut out)),
            ShareGroupRecord::Group(value) => value.iter().for_each(|stored| {
                out.put_i32(stored.epoch);
                out.put_i64(stored.metadata_hash);
            }),
            ShareGroupRecord::TargetEpoch(value) => value.iter().for_each(|(epoch, timestamp_ms)| {
                out.put_i32(*epoch);
                tag = (*timestamp_ms != 0).then(|| timestamp_ms.to_be_bytes());
            }),
            ShareGroupRecord::Target(_, value) => value.iter().for_each(|target| put_partitions(&mut out, target)),
            ShareGroupRecord::Current(_, value) => value.iter().for_each(|current| {
                out.put_i32(current.epoch);
                out.put_i32(current.previous_epoch);
                // The member state is always `Stable`, because share groups have no revocation phase.
                out.put_i8(0);
                put_partitions(&mut out, &current.assigned);
            }),
            ShareGroupRecord::States(value) => value.iter().for_each(|states| states.put(&mut out)),
        }
        put_tag_0(&mut out, tag.as_ref().map(|tag| tag.as_slice()));
        Some(out.freeze())
    }

    /// Decodes a record. The caller has already read the type and group ID from `key`.
    pub(crate) fn decode(key_type: i16, key: &mut Bytes, value: Option<&Bytes>) -> Result<Self, RecordError> {
        let mut value = value.cloned();
        if let Some(value) = &mut value {
            match get_i16(value)? {
                0 => {}
                version => return Err(RecordError::UnknownVersion(version)),
            }
        }
        let from = value.as_mut();
        Ok(match key_type {
            MEMBER => ShareGroupRecord::Member(get_string(key)?, from.map(MemberMetadata::get).transpose()?),
            GROUP => {
                let stored = from.map(|from| {
                    Ok::<_, RecordError>(StoredEpoch { epoch: get_i32(from)?, metadata_hash: get_i64(from)? })
                });
                ShareGroupRecord::Group(stored.transpose()?)
            }
            TARGET_EPOCH => ShareGroupRecord::TargetEpoch(from.map(get_target_epoch).transpose()?),
            TARGET => ShareGroupRecord::Target(get_string(key)?, from.map(get_partitions).transpose()?),
            CURRENT => ShareGroupRecord::Current(get_string(key)?, from.map(CurrentAssignment::get).transpose()?),
            STATES => ShareGroupRecord::States(from.map(States::get).transpose()?),
            other => return Err(RecordError::UnknownKey(other)),
        })
    }
}

fn get_target_epoch(from: &mut Bytes) -> Result<(i32, i64), RecordError> {
    let epoch = get_i32(from)?;
    let timestamp_ms = get_tag_0(from)?.map(|mut field| get_i64(&mut field)).transpose()?;
    Ok((epoch, timestamp_ms.unwrap_or(0)))
}

impl MemberMetadata {
    fn put(&self, out: &mut BytesMut) {
        put_compact_nullable(out, self.rack_id.as_deref());
        put_compact_string(out, &self.client_id);
        put_compact_string(out, &self.client_host);
        put_list(out, self.topics.iter(), |out, name| put_compact_string(out, name));
    }

    fn get(from: &mut Bytes) -> Result<MemberMetadata, RecordError> {
        let rack_id = get_compact_nullable(from)?;
        let (client_id, client_host) = (get_compact_string(from)?, get_compact_string(from)?);
        let topics = get_list(from, get_compact_string)?.into_iter().collect();
        Ok(MemberMetadata { rack_id, client_id, client_host, topics })
    }
}

impl CurrentAssignment {
    fn get(from: &mut Bytes) -> Result<CurrentAssignment, RecordError> {
        let (epoch, previous_epoch) = (get_i32(from)?, get_i32(from)?);
        get_i8(from)?;
        Ok(CurrentAssignment { epoch, previous_epoch, assigned: get_partitions(from)? })
    }
}

impl States {
    fn put(&self, out: &mut BytesMut) {
        for topics in [&self.initializing, &self.initialized] {
            put_list(out, topics.iter(), |out, (id, topic)| {
                out.put_slice(id.as_bytes());
                put_compact_string(out, &topic.name);
                put_list(out, topic.partitions.iter(), |out, partition| out.put_i32(*partition));
                put_tag_0(out, None);
            });
        }
        put_list(out, self.deleting.iter(), |out, (id, name)| {
            out.put_slice(id.as_bytes());
            put_compact_string(out, name);
            put_tag_0(out, None);
        });
    }

    fn get(from: &mut Bytes) -> Result<States, RecordError> {
        let topics = |from: &mut Bytes| -> Result<Topics, RecordError> {
            let entries = get_list(from, |from| {
                let (id, name) = (get_uuid(from)?, get_compact_string(from)?);
                let partitions = get_list(from, get_i32)?.into_iter().collect();
                get_tag_0(from)?;
                Ok((id, Topic { name, partitions }))
            })?;
            Ok(entries.into_iter().collect())
        };
        let (initializing, initialized) = (topics(from)?, topics(from)?);
        let deleting = get_list(from, |from| {
            let topic = (get_uuid(from)?, get_compact_string(from)?);
            get_tag_0(from)?;
            Ok(topic)
        })?;
        Ok(States { initializing, initialized, deleting: deleting.into_iter().collect() })
    }
}
