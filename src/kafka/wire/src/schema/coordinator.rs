//! Decodes the records of `__consumer_offsets`, `__transaction_state` and `__share_group_state` (Kafka:
//! `CoordinatorRecordSerde` and its schemas).
//!
//! Used by `kafka-dump-log --offsets-decoder` and the console consumer's formatters. Unknown record types are reported by
//! number.

use super::{Cursor, Field, Schema, SchemaError, Type, consumers, field, shares, to_json};
use Type::{Bytes, Embedded, Int8, Int16, Int32, Int64, List, String as Text, Struct, Uuid};

/// The internal topic that a record comes from, which selects its schemas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CoordinatorLog {
    /// `__consumer_offsets`, with members' subscriptions and assignments decoded.
    Groups,
    /// `__consumer_offsets`, with subscriptions and assignments left as bytes.
    OpaqueGroups,
    /// `__transaction_state`.
    Transactions,
    /// `__share_group_state`.
    Shares,
}

const NOT_FLEXIBLE: i16 = i16::MAX;

const OFFSET_COMMIT_KEY: Schema = Schema {
    newest: 1,
    flexible: NOT_FLEXIBLE,
    fields: &[field("group", Text), field("topic", Text), field("partition", Int32)],
};

const OFFSET_COMMIT_VALUE: Schema = Schema {
    newest: 4,
    flexible: 4,
    fields: &[
        field("offset", Int64),
        field("leaderEpoch", Int32).since(3),
        field("metadata", Text),
        field("commitTimestamp", Int64),
        field("expireTimestamp", Int64).since(1).until(1),
        field("topicId", Uuid).since(4).tag(0),
    ],
};

const GROUP_METADATA_KEY: Schema = Schema { newest: 2, flexible: NOT_FLEXIBLE, fields: &[field("group", Text)] };

/// A member's subscription (`ConsumerProtocolSubscription`).
const SUBSCRIPTION: Schema = Schema {
    newest: 3,
    flexible: NOT_FLEXIBLE,
    fields: &[
        field("topics", List(&Text)),
        field("userData", Bytes).nullable(),
        field("ownedPartitions", List(&Struct(TOPIC_PARTITIONS))).since(1),
        field("generationId", Int32).since(2),
        field("rackId", Text).since(3).nullable(),
    ],
};

/// A member's assignment from the group leader (`ConsumerProtocolAssignment`).
const ASSIGNMENT: Schema = Schema {
    newest: 3,
    flexible: NOT_FLEXIBLE,
    fields: &[field("assignedPartitions", List(&Struct(TOPIC_PARTITIONS))), field("userData", Bytes).nullable()],
};

const TOPIC_PARTITIONS: &[Field] = &[field("topic", Text), field("partitions", List(&Int32))];

const GROUP_METADATA_VALUE: Schema =
    group_metadata(&group_fields(List(&Struct(&member(Embedded(&SUBSCRIPTION), Embedded(&ASSIGNMENT))))));
/// The group metadata schema that leaves subscriptions and assignments as bytes.
const OPAQUE_METADATA_VALUE: Schema = group_metadata(&group_fields(List(&Struct(&member(Bytes, Bytes)))));

const fn group_metadata(fields: &'static [Field]) -> Schema {
    Schema { newest: 4, flexible: 4, fields }
}

const fn group_fields(members: Type) -> [Field; 6] {
    [
        field("protocolType", Text),
        field("generation", Int32),
        field("protocol", Text).nullable(),
        field("leader", Text).nullable(),
        field("currentStateTimestamp", Int64).since(2),
        field("members", members),
    ]
}

const fn member(subscription: Type, assignment: Type) -> [Field; 8] {
    [
        field("memberId", Text),
        field("groupInstanceId", Text).since(3).nullable(),
        field("clientId", Text),
        field("clientHost", Text),
        field("rebalanceTimeout", Int32).since(1),
        field("sessionTimeout", Int32),
        field("subscription", subscription),
        field("assignment", assignment),
    ]
}

const TRANSACTION_KEY: Schema = Schema { newest: 0, flexible: NOT_FLEXIBLE, fields: &[field("transactionalId", Text)] };

const TRANSACTION_VALUE: Schema = Schema {
    newest: 1,
    flexible: 1,
    fields: &[
        field("producerId", Int64),
        field("previousProducerId", Int64).since(1).tag(0),
        field("nextProducerId", Int64).since(1).tag(1),
        field("producerEpoch", Int16),
        field("nextProducerEpoch", Int16).since(1).tag(3),
        field("transactionTimeoutMs", Int32),
        field("transactionStatus", Int8),
        field("transactionPartitions", List(&Struct(&[field("topic", Text), field("partitionIds", List(&Int32))])))
            .nullable(),
        field("transactionLastUpdateTimestampMs", Int64),
        field("transactionStartTimestampMs", Int64),
        field("clientTransactionVersion", Int16).since(1).tag(2),
    ],
};

/// Decodes a key into its record type and JSON. The JSON is `None` for an unknown type.
///
/// # Errors
/// [`SchemaError`] if the key is malformed.
pub fn coordinator_key(log: CoordinatorLog, bytes: &[u8]) -> Result<(i16, Option<String>), SchemaError> {
    let mut cursor = Cursor { rest: bytes };
    let version = cursor.int16()?;
    let schema = match (log, version) {
        (CoordinatorLog::Groups | CoordinatorLog::OpaqueGroups, 0 | 1) => Some(&OFFSET_COMMIT_KEY),
        (CoordinatorLog::Groups | CoordinatorLog::OpaqueGroups, 2) => Some(&GROUP_METADATA_KEY),
        (CoordinatorLog::Groups | CoordinatorLog::OpaqueGroups, _) => group_record_schemas(version).map(|(key, _)| key),
        (CoordinatorLog::Transactions, 0) => Some(&TRANSACTION_KEY),
        (CoordinatorLog::Transactions, _) => None,
        (CoordinatorLog::Shares, _) => shares::state_record_schemas(version).map(|(key, _)| key),
    };
    let Some(schema) = schema else { return Ok((version, None)) };
    // A key starts with its record type. The newer record types have only one key version each.
    let key_version = if version <= schema.newest { version } else { schema.newest };
    to_json(schema, key_version, &mut cursor).map(|json| (version, Some(json)))
}

/// Decodes a value of record type `key_type` into its version and JSON.
///
/// # Errors
/// [`SchemaError`] if the value is malformed or its version is unknown. An unknown record type is rejected only for
/// [`CoordinatorLog::Shares`].
pub fn coordinator_value(log: CoordinatorLog, key_type: i16, bytes: &[u8]) -> Result<(i16, String), SchemaError> {
    let mut cursor = Cursor { rest: bytes };
    let version = cursor.int16()?;
    let schema = match (log, key_type) {
        (CoordinatorLog::Groups | CoordinatorLog::OpaqueGroups, 0 | 1) => &OFFSET_COMMIT_VALUE,
        (CoordinatorLog::Groups | CoordinatorLog::OpaqueGroups, _) => match group_record_schemas(key_type) {
            Some((_, value)) => value,
            None if log == CoordinatorLog::OpaqueGroups => &OPAQUE_METADATA_VALUE,
            None => group_schema(version, cursor),
        },
        (CoordinatorLog::Transactions, _) => &TRANSACTION_VALUE,
        (CoordinatorLog::Shares, _) => {
            shares::state_record_schemas(key_type)
                .ok_or(SchemaError::UnknownType(u32::from(key_type.unsigned_abs())))?
                .1
        }
    };
    to_json(schema, version, &mut cursor).map(|json| (version, json))
}

/// The key and value schemas of a share group, streams group or KIP-848 consumer group record.
fn group_record_schemas(key_type: i16) -> Option<(&'static Schema, &'static Schema)> {
    shares::group_record_schemas(key_type)
        .or_else(|| consumers::group_record_schemas(key_type))
        .or_else(|| super::streams::group_record_schemas(key_type))
}

/// Selects the group metadata schema. Subscriptions and assignments can be decoded only for protocol type `consumer`.
fn group_schema(version: i16, mut cursor: Cursor<'_>) -> &'static Schema {
    let protocol_type = match version >= GROUP_METADATA_VALUE.flexible {
        true => cursor.varint().and_then(|length| cursor.take(length.saturating_sub(1) as usize)),
        false => cursor.int16().and_then(|length| cursor.take(usize::try_from(length).unwrap_or(0))),
    };
    if protocol_type == Ok(b"consumer".as_slice()) { &GROUP_METADATA_VALUE } else { &OPAQUE_METADATA_VALUE }
}
