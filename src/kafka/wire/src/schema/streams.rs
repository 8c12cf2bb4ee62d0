//! Schemas for printing streams group records (KIP-1071) in `__consumer_offsets`.

use super::{
    Schema, Type,
    consumers::{GROUP_KEY, MEMBER_KEY, TARGET_ASSIGNMENT_METADATA, value},
    field,
};
use Type::{Int8, Int16, Int32, Int64, List, String as Text, Struct, Uint16};

const KEY_VALUES: Type = List(&Struct(&[field("key", Text), field("value", Text)]));

const GROUP_METADATA: Schema = value(&[
    field("epoch", Int32),
    field("metadataHash", Int64),
    field("validatedTopologyEpoch", Int32).tag(0),
    field("lastAssignmentConfigs", KEY_VALUES).nullable().tag(1),
]);

const MEMBER_METADATA: Schema = value(&[
    field("instanceId", Text).nullable(),
    field("rackId", Text).nullable(),
    field("clientId", Text),
    field("clientHost", Text),
    field("rebalanceTimeoutMs", Int32),
    field("topologyEpoch", Int32),
    field("processId", Text),
    field("userEndpoint", Struct(&[field("host", Text), field("port", Uint16)])).nullable(),
    field("clientTags", KEY_VALUES),
]);

/// Only the active tasks of a current assignment have `assignmentEpochs`.
const TASKS: Type = List(&Struct(&[
    field("subtopologyId", Text),
    field("partitions", List(&Int32)),
    field("assignmentEpochs", List(&Int32)).nullable().tag(0),
]));

const TARGET_ASSIGNMENT: Schema =
    value(&[field("activeTasks", TASKS), field("standbyTasks", TASKS), field("warmupTasks", TASKS)]);

const CURRENT_ASSIGNMENT: Schema = value(&[
    field("memberEpoch", Int32),
    field("previousMemberEpoch", Int32),
    field("state", Int8),
    field("activeTasks", TASKS),
    field("standbyTasks", TASKS),
    field("warmupTasks", TASKS),
    field("activeTasksPendingRevocation", TASKS),
    field("standbyTasksPendingRevocation", TASKS),
    field("warmupTasksPendingRevocation", TASKS),
]);

const TOPICS: Type = List(&Struct(&[
    field("name", Text),
    field("partitions", Int32),
    field("replicationFactor", Int16),
    field("topicConfigs", KEY_VALUES),
]));

const COPARTITION_GROUP: Type = Struct(&[
    field("sourceTopics", List(&Int16)),
    field("sourceTopicRegex", List(&Int16)),
    field("repartitionSourceTopics", List(&Int16)),
]);

const SUBTOPOLOGY: Type = Struct(&[
    field("subtopologyId", Text),
    field("sourceTopics", List(&Text)),
    field("sourceTopicRegex", List(&Text)),
    field("stateChangelogTopics", TOPICS),
    field("repartitionSinkTopics", List(&Text)),
    field("repartitionSourceTopics", TOPICS),
    field("copartitionGroups", List(&COPARTITION_GROUP)),
]);

const TOPOLOGY: Schema = value(&[field("epoch", Int32), field("subtopologies", List(&SUBTOPOLOGY))]);

/// The key and value schemas for a record type, or `None` if it is not a streams group record.
pub(super) fn group_record_schemas(key_type: i16) -> Option<(&'static Schema, &'static Schema)> {
    Some(match key_type {
        17 => (&GROUP_KEY, &GROUP_METADATA),
        19 => (&MEMBER_KEY, &MEMBER_METADATA),
        20 => (&GROUP_KEY, &TARGET_ASSIGNMENT_METADATA),
        21 => (&MEMBER_KEY, &TARGET_ASSIGNMENT),
        22 => (&MEMBER_KEY, &CURRENT_ASSIGNMENT),
        23 => (&GROUP_KEY, &TOPOLOGY),
        _ => return None,
    })
}
