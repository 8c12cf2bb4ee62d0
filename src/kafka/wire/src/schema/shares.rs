//! Schemas of share group records in `__consumer_offsets` and share partition records in `__share_group_state` (`ShareGroup…`,
//! `ShareSnapshot…`, `ShareUpdate…`).

use super::{Field, Schema, Type, field};
use Type::{Int8, Int16, Int32, Int64, List, String as Text, Struct, Uuid};

const NOT_FLEXIBLE: i16 = i16::MAX;

const GROUP_KEY: Schema = Schema { newest: 0, flexible: NOT_FLEXIBLE, fields: &[field("groupId", Text)] };
const MEMBER_KEY: Schema =
    Schema { newest: 0, flexible: NOT_FLEXIBLE, fields: &[field("groupId", Text), field("memberId", Text)] };

const TOPIC_PARTITIONS: Type = List(&Struct(&[field("topicId", Uuid), field("partitions", List(&Int32))]));
const NAMED_PARTITIONS: Type =
    List(&Struct(&[field("topicId", Uuid), field("topicName", Text), field("partitions", List(&Int32))]));

const fn value(fields: &'static [Field]) -> Schema {
    Schema { newest: 0, flexible: 0, fields }
}

const MEMBER_METADATA: Schema = value(&[
    field("rackId", Text).nullable(),
    field("clientId", Text),
    field("clientHost", Text),
    field("subscribedTopicNames", List(&Text)),
]);
const GROUP_METADATA: Schema = value(&[field("epoch", Int32), field("metadataHash", Int64)]);
const TARGET_ASSIGNMENT_METADATA: Schema =
    value(&[field("assignmentEpoch", Int32), field("assignmentTimestamp", Int64).tag(0)]);
const TARGET_ASSIGNMENT: Schema = value(&[field("topicPartitions", TOPIC_PARTITIONS)]);
const CURRENT_ASSIGNMENT: Schema = value(&[
    field("memberEpoch", Int32),
    field("previousMemberEpoch", Int32),
    field("state", Int8),
    field("assignedPartitions", TOPIC_PARTITIONS),
]);
const STATE_PARTITION_METADATA: Schema = value(&[
    field("initializingTopics", NAMED_PARTITIONS),
    field("initializedTopics", NAMED_PARTITIONS),
    field("deletingTopics", List(&Struct(&[field("topicId", Uuid), field("topicName", Text)]))),
]);

/// The key and value schemas for a share group record type.
pub(super) fn group_record_schemas(key_type: i16) -> Option<(&'static Schema, &'static Schema)> {
    Some(match key_type {
        10 => (&MEMBER_KEY, &MEMBER_METADATA),
        11 => (&GROUP_KEY, &GROUP_METADATA),
        12 => (&GROUP_KEY, &TARGET_ASSIGNMENT_METADATA),
        13 => (&MEMBER_KEY, &TARGET_ASSIGNMENT),
        14 => (&MEMBER_KEY, &CURRENT_ASSIGNMENT),
        15 => (&GROUP_KEY, &STATE_PARTITION_METADATA),
        _ => return None,
    })
}

const PARTITION_KEY: Schema = Schema {
    newest: 0,
    flexible: NOT_FLEXIBLE,
    fields: &[field("groupId", Text), field("topicId", Uuid), field("partition", Int32)],
};

const STATE_BATCHES: Type = List(&Struct(&[
    field("firstOffset", Int64),
    field("lastOffset", Int64),
    field("deliveryState", Int8),
    field("deliveryCount", Int16),
]));

const SNAPSHOT: Schema = value(&[
    field("snapshotEpoch", Int32),
    field("stateEpoch", Int32),
    field("leaderEpoch", Int32),
    field("startOffset", Int64),
    field("deliveryCompleteCount", Int32).tag(0),
    field("createTimestamp", Int64),
    field("writeTimestamp", Int64),
    field("stateBatches", STATE_BATCHES),
]);
const UPDATE: Schema = value(&[
    field("snapshotEpoch", Int32),
    field("leaderEpoch", Int32),
    field("startOffset", Int64),
    field("deliveryCompleteCount", Int32).tag(0),
    field("stateBatches", STATE_BATCHES),
]);

/// The key and value schemas for a share partition record type.
pub(super) fn state_record_schemas(key_type: i16) -> Option<(&'static Schema, &'static Schema)> {
    match key_type {
        0 => Some((&PARTITION_KEY, &SNAPSHOT)),
        1 => Some((&PARTITION_KEY, &UPDATE)),
        _ => None,
    }
}
