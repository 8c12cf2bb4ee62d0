//! Schemas for printing consumer group records (KIP-848) in `__consumer_offsets`. The key's record type determines the value's
//! schema.

use super::{Field, Schema, Type, field};
use Type::{Bytes, Int8, Int32, Int64, List, String as Text, Struct, Uuid};

const fn key(fields: &'static [Field]) -> Schema {
    Schema { newest: 0, flexible: i16::MAX, fields }
}

pub(super) const fn value(fields: &'static [Field]) -> Schema {
    Schema { newest: 0, flexible: 0, fields }
}

pub(super) const GROUP_KEY: Schema = key(&[field("groupId", Text)]);
pub(super) const MEMBER_KEY: Schema = key(&[field("groupId", Text), field("memberId", Text)]);
const REGULAR_EXPRESSION_KEY: Schema = key(&[field("groupId", Text), field("regularExpression", Text)]);

const GROUP_METADATA: Schema = value(&[field("epoch", Int32), field("metadataHash", Int64).tag(0)]);

const CLASSIC_MEMBER_METADATA: &[Field] = &[
    field("sessionTimeoutMs", Int32),
    field("supportedProtocols", List(&Struct(&[field("name", Text), field("metadata", Bytes)]))),
];

const MEMBER_METADATA: Schema = value(&[
    field("instanceId", Text).nullable(),
    field("rackId", Text).nullable(),
    field("clientId", Text),
    field("clientHost", Text),
    field("subscribedTopicNames", List(&Text)),
    field("subscribedTopicRegex", Text).nullable(),
    field("rebalanceTimeoutMs", Int32),
    field("serverAssignor", Text).nullable(),
    field("classicMemberMetadata", Struct(CLASSIC_MEMBER_METADATA)).nullable().tag(0),
]);

pub(super) const TARGET_ASSIGNMENT_METADATA: Schema =
    value(&[field("assignmentEpoch", Int32), field("assignmentTimestamp", Int64).tag(0)]);

const TARGET_ASSIGNMENT: Schema =
    value(&[field("topicPartitions", List(&Struct(&[field("topicId", Uuid), field("partitions", List(&Int32))])))]);

const TOPIC_PARTITIONS: Type = List(&Struct(&[
    field("topicId", Uuid),
    field("partitions", List(&Int32)),
    field("assignmentEpochs", List(&Int32)).nullable().tag(0),
]));

const CURRENT_ASSIGNMENT: Schema = value(&[
    field("memberEpoch", Int32),
    field("previousMemberEpoch", Int32),
    field("state", Int8),
    field("assignedPartitions", TOPIC_PARTITIONS),
    field("partitionsPendingRevocation", TOPIC_PARTITIONS),
]);

const REGULAR_EXPRESSION: Schema =
    value(&[field("topics", List(&Text)), field("version", Int64), field("timestamp", Int64)]);

/// The key and value schemas for a record type, or `None` if it is not a consumer group record.
pub(super) fn group_record_schemas(key_type: i16) -> Option<(&'static Schema, &'static Schema)> {
    Some(match key_type {
        3 => (&GROUP_KEY, &GROUP_METADATA),
        5 => (&MEMBER_KEY, &MEMBER_METADATA),
        6 => (&GROUP_KEY, &TARGET_ASSIGNMENT_METADATA),
        7 => (&MEMBER_KEY, &TARGET_ASSIGNMENT),
        8 => (&MEMBER_KEY, &CURRENT_ASSIGNMENT),
        16 => (&REGULAR_EXPRESSION_KEY, &REGULAR_EXPRESSION),
        _ => return None,
    })
}
