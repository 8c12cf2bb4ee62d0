//! Encodes and decodes consumer group records in Kafka's format (`ConsumerGroup…Key` and `…Value`). Malformed input returns an
//! error.

use super::super::{
    codec::{
        RecordError, get_compact_bytes, get_compact_nullable, get_compact_string, get_i8, get_i16, get_i32, get_i64,
        get_list, get_string, get_tag_0, get_uuid, get_varint, put_compact_bytes, put_compact_nullable,
        put_compact_string, put_list, put_string, put_tag_0, put_varint,
    },
    partitions::{Partitions, get_partitions, put_partitions},
};
use bytes::{BufMut, Bytes, BytesMut};
use ottla_collections::OrderedMap;
use ottla_wire::Uuid;
use std::collections::BTreeSet;

const GROUP: i16 = 3;
/// The key type of a record that only Kafka versions before 4.1 write. The group's metadata hash replaced it.
const PARTITION_METADATA: i16 = 4;
const MEMBER: i16 = 5;
const TARGET_EPOCH: i16 = 6;
const TARGET: i16 = 7;
const CURRENT: i16 = 8;
const REGEX: i16 = 16;

/// A member's partitions, each with the epoch at which it was assigned.
pub(crate) type Owned = OrderedMap<Uuid, OrderedMap<i32, i32>>;

/// The group epoch and metadata hash (`ConsumerGroupMetadataValue`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct StoredEpoch {
    pub(crate) epoch: i32,
    /// A hash of the subscribed topics' metadata.
    pub(crate) metadata_hash: i64,
}

/// A member's metadata and subscription (`ConsumerGroupMemberMetadataValue`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Subscription {
    pub(crate) instance_id: Option<String>,
    pub(crate) rack_id: Option<String>,
    pub(crate) client_id: String,
    pub(crate) client_host: String,
    pub(crate) topics: BTreeSet<String>,
    /// The subscription regex. It is empty if the member subscribes only by topic name.
    pub(crate) regex: String,
    pub(crate) rebalance_timeout_ms: i32,
    pub(crate) assignor: Option<String>,
    /// Present for members that use the classic protocol.
    pub(crate) classic: Option<ClassicMetadata>,
}

/// Extra metadata for a member that uses the classic protocol.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ClassicMetadata {
    pub(crate) session_timeout_ms: i32,
    /// The name and metadata of each supported protocol, in order of preference.
    pub(crate) protocols: Vec<(String, Bytes)>,
}

/// A member's reconciliation state (`MemberState`). In a streams group, it applies to tasks instead of partitions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum MemberState {
    /// The member has its target assignment.
    #[default]
    Stable,
    /// The member must revoke partitions first.
    UnrevokedPartitions,
    /// The member is waiting for other members to revoke partitions.
    UnreleasedPartitions,
}

/// A member's current assignment (`ConsumerGroupCurrentMemberAssignmentValue`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct CurrentAssignment {
    pub(crate) epoch: i32,
    pub(crate) previous_epoch: i32,
    pub(crate) state: MemberState,
    pub(crate) assigned: Owned,
    pub(crate) revoking: Owned,
}

/// The topics that match a regex (`ConsumerGroupRegularExpressionValue`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Resolved {
    pub(crate) topics: BTreeSet<String>,
    /// The metadata offset at which the regex was resolved.
    pub(crate) version: i64,
    pub(crate) timestamp_ms: i64,
}

/// A consumer group record. A `None` value is a tombstone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ConsumerRecord {
    Group(Option<StoredEpoch>),
    /// An obsolete record type whose value is ignored.
    PartitionMetadata,
    Member(String, Option<Subscription>),
    /// The epoch and timestamp of the target assignment.
    TargetEpoch(Option<(i32, i64)>),
    Target(String, Option<Partitions>),
    Current(String, Option<CurrentAssignment>),
    Regex(String, Option<Resolved>),
}

impl ConsumerRecord {
    /// Whether keys of this type belong to consumer groups.
    pub(crate) fn has(key_type: i16) -> bool {
        matches!(key_type, GROUP..=CURRENT | REGEX)
    }

    pub(crate) fn key_type(&self) -> i16 {
        match self {
            ConsumerRecord::Group(_) => GROUP,
            ConsumerRecord::PartitionMetadata => PARTITION_METADATA,
            ConsumerRecord::Member(..) => MEMBER,
            ConsumerRecord::TargetEpoch(_) => TARGET_EPOCH,
            ConsumerRecord::Target(..) => TARGET,
            ConsumerRecord::Current(..) => CURRENT,
            ConsumerRecord::Regex(..) => REGEX,
        }
    }

    /// Whether the record is a tombstone.
    pub(crate) fn is_tombstone(&self) -> bool {
        match self {
            ConsumerRecord::Group(value) => value.is_none(),
            ConsumerRecord::PartitionMetadata => true,
            ConsumerRecord::Member(_, value) => value.is_none(),
            ConsumerRecord::TargetEpoch(value) => value.is_none(),
            ConsumerRecord::Target(_, value) => value.is_none(),
            ConsumerRecord::Current(_, value) => value.is_none(),
            ConsumerRecord::Regex(_, value) => value.is_none(),
        }
    }

    /// Appends the rest of the key after its type and group ID, and returns the value.
    pub(crate) fn encode(&self, key: &mut BytesMut) -> Option<Bytes> {
        let mut out = BytesMut::new();
        // All these values have only version 0.
        out.put_i16(0);
        match self {
            ConsumerRecord::Group(value) => value.as_ref()?.put(&mut out),
            ConsumerRecord::PartitionMetadata => return None,
            ConsumerRecord::Member(id, value) => {
                put_string(key, id);
                value.as_ref()?.put(&mut out);
            }
            ConsumerRecord::TargetEpoch(value) => put_target_epoch(&mut out, (*value)?),
            ConsumerRecord::Target(id, value) => {
                put_string(key, id);
                put_partitions(&mut out, value.as_ref()?);
                put_tag_0(&mut out, None);
            }
            ConsumerRecord::Current(id, value) => {
                put_string(key, id);
                value.as_ref()?.put(&mut out);
            }
            ConsumerRecord::Regex(pattern, value) => {
                put_string(key, pattern);
                let resolved = value.as_ref()?;
                put_list(&mut out, resolved.topics.iter(), |out, topic| put_compact_string(out, topic));
                out.put_i64(resolved.version);
                out.put_i64(resolved.timestamp_ms);
                put_tag_0(&mut out, None);
            }
        }
        Some(out.freeze())
    }

    /// Decodes a record. The caller has already read the type and group ID from `key`.
    pub(crate) fn decode(key_type: i16, key: &mut Bytes, value: Option<&Bytes>) -> Result<ConsumerRecord, RecordError> {
        let mut value = value.cloned();
        if let Some(value) = &mut value {
            let version = get_i16(value)?;
            if version != 0 {
                return Err(RecordError::UnknownVersion(version));
            }
        }
        let value = value.as_mut();
        Ok(match key_type {
            GROUP => ConsumerRecord::Group(value.map(StoredEpoch::get).transpose()?),
            PARTITION_METADATA => ConsumerRecord::PartitionMetadata,
            MEMBER => ConsumerRecord::Member(get_string(key)?, value.map(Subscription::get).transpose()?),
            TARGET_EPOCH => ConsumerRecord::TargetEpoch(value.map(get_target_epoch).transpose()?),
            TARGET => ConsumerRecord::Target(get_string(key)?, value.map(get_partitions).transpose()?),
            CURRENT => ConsumerRecord::Current(get_string(key)?, value.map(CurrentAssignment::get).transpose()?),
            REGEX => ConsumerRecord::Regex(get_string(key)?, value.map(Resolved::get).transpose()?),
            other => return Err(RecordError::UnknownKey(other)),
        })
    }
}

pub(crate) fn put_target_epoch(out: &mut BytesMut, (epoch, timestamp_ms): (i32, i64)) {
    out.put_i32(epoch);
    put_tag_0(out, (timestamp_ms != 0).then_some(&timestamp_ms.to_be_bytes()));
}

pub(crate) fn get_target_epoch(from: &mut Bytes) -> Result<(i32, i64), RecordError> {
    let epoch = get_i32(from)?;
    let timestamp = get_tag_0(from)?.map(|mut field| get_i64(&mut field)).transpose()?;
    Ok((epoch, timestamp.unwrap_or(0)))
}

impl StoredEpoch {
    fn put(&self, out: &mut BytesMut) {
        out.put_i32(self.epoch);
        put_tag_0(out, (self.metadata_hash != 0).then_some(&self.metadata_hash.to_be_bytes()));
    }

    fn get(from: &mut Bytes) -> Result<StoredEpoch, RecordError> {
        let epoch = get_i32(from)?;
        let hash = get_tag_0(from)?.map(|mut field| get_i64(&mut field)).transpose()?;
        Ok(StoredEpoch { epoch, metadata_hash: hash.unwrap_or(0) })
    }
}

impl Subscription {
    fn put(&self, out: &mut BytesMut) {
        put_compact_nullable(out, self.instance_id.as_deref());
        put_compact_nullable(out, self.rack_id.as_deref());
        put_compact_string(out, &self.client_id);
        put_compact_string(out, &self.client_host);
        put_list(out, self.topics.iter(), |out, topic| put_compact_string(out, topic));
        put_compact_string(out, &self.regex);
        out.put_i32(self.rebalance_timeout_ms);
        put_compact_nullable(out, self.assignor.as_deref());
        // Write null explicitly: without this field, Kafka reads empty classic metadata.
        let classic = self.classic.as_ref().map_or_else(|| Bytes::from_static(&[0]), ClassicMetadata::encode);
        put_tag_0(out, Some(&classic));
    }

    fn get(from: &mut Bytes) -> Result<Subscription, RecordError> {
        let (instance_id, rack_id) = (get_compact_nullable(from)?, get_compact_nullable(from)?);
        let (client_id, client_host) = (get_compact_string(from)?, get_compact_string(from)?);
        let topics = get_list(from, get_compact_string)?.into_iter().collect();
        let regex = get_compact_nullable(from)?.unwrap_or_default();
        let rebalance_timeout_ms = get_i32(from)?;
        let assignor = get_compact_nullable(from)?;
        let classic = match get_tag_0(from)? {
            Some(field) => ClassicMetadata::decode(field)?,
            None => Some(ClassicMetadata::default()),
        };
        Ok(Subscription {
            instance_id,
            rack_id,
            client_id,
            client_host,
            topics,
            regex,
            rebalance_timeout_ms,
            assignor,
            classic,
        })
    }
}

impl ClassicMetadata {
    /// Encodes a nullable struct: a presence marker, then the fields.
    fn encode(&self) -> Bytes {
        let mut out = BytesMut::new();
        put_varint(&mut out, 1);
        out.put_i32(self.session_timeout_ms);
        put_list(&mut out, self.protocols.iter(), |out, (name, metadata)| {
            put_compact_string(out, name);
            put_compact_bytes(out, metadata);
            put_tag_0(out, None);
        });
        put_tag_0(&mut out, None);
        out.freeze()
    }

    fn decode(mut from: Bytes) -> Result<Option<ClassicMetadata>, RecordError> {
        let from = &mut from;
        if get_varint(from)? == 0 {
            return Ok(None);
        }
        let session_timeout_ms = get_i32(from)?;
        let protocols = get_list(from, |from| {
            let protocol = (get_compact_string(from)?, get_compact_bytes(from)?);
            get_tag_0(from)?;
            Ok(protocol)
        })?;
        Ok(Some(ClassicMetadata { session_timeout_ms, protocols }))
    }
}

impl MemberState {
    pub(crate) fn from_number(number: i8) -> Result<MemberState, RecordError> {
        match number {
            0 => Ok(MemberState::Stable),
            1 => Ok(MemberState::UnrevokedPartitions),
            2 => Ok(MemberState::UnreleasedPartitions),
            _ => Err(RecordError::BadLength),
        }
    }

    pub(crate) fn number(self) -> i8 {
        match self {
            MemberState::Stable => 0,
            MemberState::UnrevokedPartitions => 1,
            MemberState::UnreleasedPartitions => 2,
        }
    }
}

impl CurrentAssignment {
    fn put(&self, out: &mut BytesMut) {
        out.put_i32(self.epoch);
        out.put_i32(self.previous_epoch);
        out.put_i8(self.state.number());
        put_owned(out, &self.assigned);
        put_owned(out, &self.revoking);
        put_tag_0(out, None);
    }

    fn get(from: &mut Bytes) -> Result<CurrentAssignment, RecordError> {
        let (epoch, previous_epoch) = (get_i32(from)?, get_i32(from)?);
        let state = MemberState::from_number(get_i8(from)?)?;
        let (assigned, revoking) = (get_owned(from, epoch)?, get_owned(from, epoch)?);
        Ok(CurrentAssignment { epoch, previous_epoch, state, assigned, revoking })
    }
}

fn put_owned(out: &mut BytesMut, by_topic: &Owned) {
    put_list(out, by_topic.iter(), |out, (topic, partitions)| {
        out.put_slice(topic.as_bytes());
        put_list(out, partitions.keys(), |out, partition| out.put_i32(*partition));
        let mut epochs = BytesMut::new();
        put_list(&mut epochs, partitions.values(), |out, epoch| out.put_i32(*epoch));
        put_tag_0(out, Some(&epochs));
    });
}

/// Reads partitions with their assignment epochs. Records before Kafka 4.3 have none, so the member epoch is used instead.
fn get_owned(from: &mut Bytes, member_epoch: i32) -> Result<Owned, RecordError> {
    let topics = get_list(from, |from| {
        let (topic, partitions) = (get_uuid(from)?, get_list(from, get_i32)?);
        let epochs = get_tag_0(from)?.map(|mut field| get_list(&mut field, get_i32)).transpose()?;
        let epochs = epochs.unwrap_or_default().into_iter().chain(std::iter::repeat(member_epoch));
        Ok((topic, partitions.into_iter().zip(epochs).collect()))
    })?;
    Ok(topics.into_iter().filter(|(_, partitions): &(Uuid, OrderedMap<i32, i32>)| !partitions.is_empty()).collect())
}

impl Resolved {
    fn get(from: &mut Bytes) -> Result<Resolved, RecordError> {
        let topics = get_list(from, get_compact_string)?.into_iter().collect();
        let (version, timestamp_ms) = (get_i64(from)?, get_i64(from)?);
        Ok(Resolved { topics, version, timestamp_ms })
    }
}
