//! Encodes and decodes a classic group's record in Kafka's format (`GroupMetadataValue`). Malformed input returns an error.

use super::super::codec::{
    RecordError, get_bytes, get_compact_bytes, get_compact_nullable, get_compact_string, get_i16, get_i32, get_i64,
    get_nullable, get_string, get_tag_0, get_varint, put_bytes, put_nullable, put_string,
};
use bytes::{BufMut, Bytes, BytesMut};

const GROUP_VALUE_VERSION: i16 = 3;

/// A member as it is stored (`GroupMetadataValue.MemberMetadata`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StoredMember {
    pub(crate) member_id: String,
    pub(crate) instance_id: Option<String>,
    pub(crate) client_id: String,
    pub(crate) client_host: String,
    pub(crate) rebalance_timeout_ms: i32,
    pub(crate) session_timeout_ms: i32,
    pub(crate) subscription: Bytes,
    pub(crate) assignment: Bytes,
}

/// A group as it is stored (`GroupMetadataValue`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StoredGroup {
    pub(crate) protocol_type: String,
    pub(crate) generation: i32,
    pub(crate) protocol: Option<String>,
    pub(crate) leader: Option<String>,
    /// The time of the last state change, or -1 before record version 2.
    pub(crate) timestamp_ms: i64,
    pub(crate) members: Vec<StoredMember>,
}

impl StoredGroup {
    pub(crate) fn encode(&self) -> Bytes {
        let mut out = BytesMut::new();
        out.put_i16(GROUP_VALUE_VERSION);
        put_string(&mut out, &self.protocol_type);
        out.put_i32(self.generation);
        put_nullable(&mut out, self.protocol.as_deref());
        put_nullable(&mut out, self.leader.as_deref());
        out.put_i64(self.timestamp_ms);
        out.put_i32(self.members.len() as i32);
        for member in &self.members {
            put_string(&mut out, &member.member_id);
            put_nullable(&mut out, member.instance_id.as_deref());
            put_string(&mut out, &member.client_id);
            put_string(&mut out, &member.client_host);
            out.put_i32(member.rebalance_timeout_ms);
            out.put_i32(member.session_timeout_ms);
            put_bytes(&mut out, &member.subscription);
            put_bytes(&mut out, &member.assignment);
        }
        out.freeze()
    }

    pub(crate) fn decode(value: &Bytes) -> Result<StoredGroup, RecordError> {
        let from = &mut value.clone();
        let version = get_i16(from)?;
        if !(0..=4).contains(&version) {
            return Err(RecordError::UnknownVersion(version));
        }
        let flexible = version >= 4;
        let nullable = if flexible { get_compact_nullable } else { get_nullable };
        let protocol_type = if flexible { get_compact_string(from)? } else { get_string(from)? };
        let generation = get_i32(from)?;
        let (protocol, leader) = (nullable(from)?, nullable(from)?);
        let timestamp_ms = if version >= 2 { get_i64(from)? } else { -1 };
        let count = if flexible { i64::from(get_varint(from)?) - 1 } else { i64::from(get_i32(from)?) };
        let mut members = Vec::new();
        for _ in 0..count.max(0) {
            members.push(StoredMember::decode(from, version)?);
        }
        if flexible {
            get_tag_0(from)?;
        }
        Ok(StoredGroup { protocol_type, generation, protocol, leader, timestamp_ms, members })
    }
}

impl StoredMember {
    fn decode(from: &mut Bytes, version: i16) -> Result<StoredMember, RecordError> {
        let flexible = version >= 4;
        let text = if flexible { get_compact_string } else { get_string };
        let nullable = if flexible { get_compact_nullable } else { get_nullable };
        let bytes = if flexible { get_compact_bytes } else { get_bytes };
        let member_id = text(from)?;
        let instance_id = if version >= 3 { nullable(from)? } else { None };
        let (client_id, client_host) = (text(from)?, text(from)?);
        let rebalance = if version >= 1 { get_i32(from)? } else { -1 };
        let session_timeout_ms = get_i32(from)?;
        let (subscription, assignment) = (bytes(from)?, bytes(from)?);
        if flexible {
            get_tag_0(from)?;
        }
        Ok(StoredMember {
            member_id,
            instance_id,
            client_id,
            client_host,
            rebalance_timeout_ms: if rebalance == -1 { session_timeout_ms } else { rebalance },
            session_timeout_ms,
            subscription,
            assignment,
        })
    }
}
