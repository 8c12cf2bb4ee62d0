//! Schemas for printing consumer group records (KIP-848) in `__consumer_offsets`. The key's record type determines the value's
//! schema.

use super::{Field, Schema, Type, field};
use Type::{Bytes, Int8, Int32, Int64, List, String as Text, Struct, Uuid};

const fn key(fields: &'static [Field]) -> Schema {
    Schema { newest: 0, flexible: i16::MAX, fields }
}

const fn value(fields: &'static [Field]) -> Schema {
    Schema { newest: 0, flexible: 0, fields }
}

const GROUP_KEY: Schema = key(&[field("groupId", Text)]);
const MEMBER_KEY: Schema = key(&[field("groupId", Text), field("memberId", Text)]);
const PATTERN_KEY: Schema = key(&[field("groupId", Text), field("regularExpression", Text)]);

const GROUP: Schema = value(&[field("epoch", Int32), field("metadataHash", Int64).tag(0)]);

const CLASSIC: &[Field] = &[
    field("sessionTimeoutMs", Int32),
    field("supportedProtocols", List(&Struct(&[field("name", Text), field("metadata", Bytes)]))),
];

const MEMBER: Schema = value(&[
    field("instanceId", Text).nullable(),
    field("rackId", Text).nullable(),
    field("clientId", Text),
    field("clientHost", Text),
    field("subscribedTopicNames", List(&Text)),
    field("subscribedTopicRegex", Text).nullable(),
    field("rebalanceTimeoutMs", Int32),
    field("serverAssignor", Text).nullable(),
    field("classicMemberMetadata", Struct(CLASSIC)).nullable().tag(0),
]);

const TARGET_EPOCH: Schema = value(&[field("assignmentEpoch", Int32), field("assignmentTimestamp", Int64).tag(0)]);

const TARGET: Schema =
    value(&[field("topicPartitions", List(&Struct(&[field("topicId", Uuid), field("partitions", List(&Int32))])))]);

const OWNED: Type = List(&Struct(&[
    field("topicId", Uuid),
    field("partitions", List(&Int32)),
    field("assignmentEpochs", List(&Int32)).nullable().tag(0),
]));

const CURRENT: Schema = value(&[
    field("memberEpoch", Int32),
    field("previousMemberEpoch", Int32),
    field("state", Int8),
    field("assignedPartitions", OWNED),
    field("partitionsPendingRevocation", OWNED),
]);

const PATTERN: Schema = value(&[field("topics", List(&Text)), field("version", Int64), field("timestamp", Int64)]);

/// The key and value schemas for a record type, or `None` if it is not a consumer group record.
pub(super) fn group_record_schemas(key_type: i16) -> Option<(&'static Schema, &'static Schema)> {
    Some(match key_type {
        3 => (&GROUP_KEY, &GROUP),
        5 => (&MEMBER_KEY, &MEMBER),
        6 => (&GROUP_KEY, &TARGET_EPOCH),
        7 => (&MEMBER_KEY, &TARGET),
        8 => (&MEMBER_KEY, &CURRENT),
        16 => (&PATTERN_KEY, &PATTERN),
        _ => return None,
    })
}
