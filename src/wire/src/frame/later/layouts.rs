//! The layouts of API versions that are newer than the codec supports. Fields are listed in the order of Kafka's message
//! definitions.

use super::{
    ACK_WHEN_COMMITTED, ACQUISITION_LOCK_TIMEOUT_MS, DELIVERY_COMPLETE_COUNT, IS_CORDONED, IS_RENEW_ACK, LAG, Layout,
    NewerVersions, SHARE_ACQUIRE_MODE, TOPIC_ID, TRANSACTION_VERSION, rewrite::Part,
};
use Layout::{Known, Of, Same};
use Part::{Added, Fixed, InsteadOfText, Items, Structs, Structure, Text};
use kafka_protocol::messages::ApiKey;

pub(super) const LATER: &[NewerVersions] = &[
    // Version 11 adds a lookup for the earliest offset that is pending upload to tiered storage.
    NewerVersions { api_key: ApiKey::ListOffsets, codec: 10, newest: 11, request: Same, response: Same },
    NewerVersions { api_key: ApiKey::OffsetCommit, codec: 9, newest: 10, request: Of(OFFSET_COMMIT), response: Known },
    NewerVersions { api_key: ApiKey::OffsetFetch, codec: 9, newest: 10, request: Of(OFFSET_FETCH), response: Known },
    NewerVersions { api_key: ApiKey::WriteTxnMarkers, codec: 1, newest: 2, request: Of(WRITE_MARKERS), response: Same },
    NewerVersions { api_key: ApiKey::DescribeLogDirs, codec: 4, newest: 5, request: Same, response: Of(LOG_DIRS) },
    NewerVersions { api_key: ApiKey::AddRaftVoter, codec: 0, newest: 1, request: Of(ADD_VOTER), response: Same },
    NewerVersions { api_key: ApiKey::ShareFetch, codec: 1, newest: 2, request: Of(SHARE_FETCH), response: Same },
    NewerVersions {
        api_key: ApiKey::ShareAcknowledge,
        codec: 1,
        newest: 2,
        request: Of(SHARE_ACKNOWLEDGE),
        response: Of(SHARE_ACKNOWLEDGED),
    },
    NewerVersions {
        api_key: ApiKey::WriteShareGroupState,
        codec: 0,
        newest: 1,
        request: Of(WRITE_STATE),
        response: Same,
    },
    NewerVersions {
        api_key: ApiKey::ReadShareGroupStateSummary,
        codec: 0,
        newest: 1,
        request: Same,
        response: Of(STATE_SUMMARY),
    },
    NewerVersions {
        api_key: ApiKey::DescribeShareGroupOffsets,
        codec: 0,
        newest: 1,
        request: Same,
        response: Of(SHARE_OFFSETS),
    },
];

/// Group, generation, member, instance; topics with partition, offset, leader epoch and metadata.
const OFFSET_COMMIT: &[Part] =
    &[Text, Fixed(4), Text, Text, Structs(&[InsteadOfText(&TOPIC_ID), Structs(&[Fixed(16), Text])])];

/// Groups, each with a member and its epoch, and the topics' partitions; then whether offsets have to be stable.
const OFFSET_FETCH: &[Part] =
    &[Structs(&[Text, Text, Fixed(4), Structs(&[InsteadOfText(&TOPIC_ID), Items(4)])]), Fixed(1)];

/// Producer, epoch and result; topics with their partitions; the coordinator's epoch.
const WRITE_MARKERS: &[Part] =
    &[Structs(&[Fixed(11), Structs(&[Text, Items(4)]), Fixed(4), Added(&TRANSACTION_VERSION)])];

/// Throttle time and error; directories with topics, their partitions' sizes, and the bytes of the volume.
const LOG_DIRS: &[Part] =
    &[Fixed(6), Structs(&[Fixed(2), Text, Structs(&[Text, Structs(&[Fixed(21)])]), Fixed(16), Added(&IS_CORDONED)])];

/// Cluster; time-out, voter and its directory; listeners.
const ADD_VOTER: &[Part] = &[Text, Fixed(24), Structs(&[Text, Text, Fixed(2)]), Added(&ACK_WHEN_COMMITTED)];

/// Partition, then batches of first and last offset with their types.
const ACKNOWLEDGED_PARTITIONS: Part = Structs(&[Fixed(4), Structs(&[Fixed(16), Items(1)])]);
const ACKNOWLEDGED_TOPICS: Part = Structs(&[Fixed(16), ACKNOWLEDGED_PARTITIONS]);

/// Group, member, then session epoch, max wait, min bytes, max bytes, max records and batch size.
const SHARE_FETCH: &[Part] = &[
    Text,
    Text,
    Fixed(24),
    Added(&SHARE_ACQUIRE_MODE),
    Added(&IS_RENEW_ACK),
    ACKNOWLEDGED_TOPICS,
    Structs(&[Fixed(16), Items(4)]),
];

/// Group, member, epoch.
const SHARE_ACKNOWLEDGE: &[Part] = &[Text, Text, Fixed(4), Added(&IS_RENEW_ACK), ACKNOWLEDGED_TOPICS];

/// Throttle time, error code, error message; then topics and leader endpoints.
const SHARE_ACKNOWLEDGED: &[Part] = &[
    Fixed(6),
    Text,
    Added(&ACQUISITION_LOCK_TIMEOUT_MS),
    Structs(&[Fixed(16), Structs(&[Fixed(6), Text, Structure(&[Fixed(8)])])]),
    Structs(&[Fixed(4), Text, Fixed(4), Text]),
];
/// Partition, both epochs, start offset; batches of offsets, state and delivery count.
const WRITE_STATE: &[Part] =
    &[Text, Structs(&[Fixed(16), Structs(&[Fixed(20), Added(&DELIVERY_COMPLETE_COUNT), Structs(&[Fixed(19)])])])];

/// Partition, error code, error message; state epoch, leader epoch and start offset.
const STATE_SUMMARY: &[Part] =
    &[Structs(&[Fixed(16), Structs(&[Fixed(6), Text, Fixed(16), Added(&DELIVERY_COMPLETE_COUNT)])])];

/// Groups with their topics: partition, start offset, leader epoch.
const SHARE_OFFSETS: &[Part] = &[
    Fixed(4),
    Structs(&[Text, Structs(&[Text, Fixed(16), Structs(&[Fixed(16), Added(&LAG), Fixed(2), Text])]), Fixed(2), Text]),
];
