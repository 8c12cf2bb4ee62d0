//! The layouts of API versions that are newer than the codec supports. Fields are listed in the order of Kafka's message
//! definitions.

use super::{
    ACK_WHEN_COMMITTED, ACQUISITION_LOCK_TIMEOUT_MS, DELIVERY_COMPLETE_COUNT, IS_CORDONED, IS_RENEW_ACK, LAG, Layout,
    NewerVersions, SHARE_ACQUIRE_MODE, TOPIC_ID, TRANSACTION_VERSION, rewrite::FieldLayout,
};
use FieldLayout::{Added, Array, Fixed, ReplacesString, Str, Struct, StructArray};
use Layout::{CodecSupported, Fields, Unchanged};
use kafka_protocol::messages::ApiKey;

pub(super) const NEWER_VERSIONS: &[NewerVersions] = &[
    // Version 11 adds a lookup for the earliest offset that is pending upload to tiered storage.
    NewerVersions { api_key: ApiKey::ListOffsets, codec: 10, newest: 11, request: Unchanged, response: Unchanged },
    NewerVersions {
        api_key: ApiKey::OffsetCommit,
        codec: 9,
        newest: 10,
        request: Fields(OFFSET_COMMIT),
        response: CodecSupported,
    },
    NewerVersions {
        api_key: ApiKey::OffsetFetch,
        codec: 9,
        newest: 10,
        request: Fields(OFFSET_FETCH),
        response: CodecSupported,
    },
    NewerVersions {
        api_key: ApiKey::WriteTxnMarkers,
        codec: 1,
        newest: 2,
        request: Fields(WRITE_MARKERS),
        response: Unchanged,
    },
    NewerVersions {
        api_key: ApiKey::DescribeLogDirs,
        codec: 4,
        newest: 5,
        request: Unchanged,
        response: Fields(LOG_DIRS),
    },
    NewerVersions {
        api_key: ApiKey::AddRaftVoter,
        codec: 0,
        newest: 1,
        request: Fields(ADD_VOTER),
        response: Unchanged,
    },
    NewerVersions {
        api_key: ApiKey::ShareFetch,
        codec: 1,
        newest: 2,
        request: Fields(SHARE_FETCH),
        response: Unchanged,
    },
    NewerVersions {
        api_key: ApiKey::ShareAcknowledge,
        codec: 1,
        newest: 2,
        request: Fields(SHARE_ACKNOWLEDGE_REQUEST),
        response: Fields(SHARE_ACKNOWLEDGE_RESPONSE),
    },
    NewerVersions {
        api_key: ApiKey::WriteShareGroupState,
        codec: 0,
        newest: 1,
        request: Fields(WRITE_STATE),
        response: Unchanged,
    },
    NewerVersions {
        api_key: ApiKey::ReadShareGroupStateSummary,
        codec: 0,
        newest: 1,
        request: Unchanged,
        response: Fields(STATE_SUMMARY),
    },
    NewerVersions {
        api_key: ApiKey::DescribeShareGroupOffsets,
        codec: 0,
        newest: 1,
        request: Unchanged,
        response: Fields(SHARE_OFFSETS),
    },
];

/// The OffsetCommit request: group ID, generation, member ID and instance ID; topics with partition, offset, leader epoch and
/// metadata.
const OFFSET_COMMIT: &[FieldLayout] =
    &[Str, Fixed(4), Str, Str, StructArray(&[ReplacesString(&TOPIC_ID), StructArray(&[Fixed(16), Str])])];

/// The OffsetFetch request: groups with member ID, member epoch and topic partitions; the `require_stable` flag.
const OFFSET_FETCH: &[FieldLayout] =
    &[StructArray(&[Str, Str, Fixed(4), StructArray(&[ReplacesString(&TOPIC_ID), Array(4)])]), Fixed(1)];

/// The WriteTxnMarkers request. Each marker has a producer ID, producer epoch, result, topic partitions, coordinator epoch and
/// transaction version.
const WRITE_MARKERS: &[FieldLayout] =
    &[StructArray(&[Fixed(11), StructArray(&[Str, Array(4)]), Fixed(4), Added(&TRANSACTION_VERSION)])];

/// The DescribeLogDirs response: throttle time and error code; log directories with their partitions, total and usable bytes,
/// and cordoned flag.
const LOG_DIRS: &[FieldLayout] = &[
    Fixed(6),
    StructArray(&[Fixed(2), Str, StructArray(&[Str, StructArray(&[Fixed(21)])]), Fixed(16), Added(&IS_CORDONED)]),
];

/// The AddRaftVoter request: cluster ID; timeout, voter ID and directory ID; listeners; `AckWhenCommitted`.
const ADD_VOTER: &[FieldLayout] = &[Str, Fixed(24), StructArray(&[Str, Str, Fixed(2)]), Added(&ACK_WHEN_COMMITTED)];

/// An array of partitions with their acknowledgement batches: first offset, last offset and acknowledge types.
const ACKNOWLEDGED_PARTITIONS: FieldLayout = StructArray(&[Fixed(4), StructArray(&[Fixed(16), Array(1)])]);
const ACKNOWLEDGED_TOPICS: FieldLayout = StructArray(&[Fixed(16), ACKNOWLEDGED_PARTITIONS]);

/// The ShareFetch request. After the group and member IDs, the fixed-size fields are the session epoch, max wait, min bytes,
/// max bytes, max records and batch size.
const SHARE_FETCH: &[FieldLayout] = &[
    Str,
    Str,
    Fixed(24),
    Added(&SHARE_ACQUIRE_MODE),
    Added(&IS_RENEW_ACK),
    ACKNOWLEDGED_TOPICS,
    StructArray(&[Fixed(16), Array(4)]),
];

/// The ShareAcknowledge request: group ID, member ID, session epoch, `IsRenewAck` and topics.
const SHARE_ACKNOWLEDGE_REQUEST: &[FieldLayout] = &[Str, Str, Fixed(4), Added(&IS_RENEW_ACK), ACKNOWLEDGED_TOPICS];

/// The ShareAcknowledge response: throttle time, error code, error message, lock timeout, topics and leader endpoints.
const SHARE_ACKNOWLEDGE_RESPONSE: &[FieldLayout] = &[
    Fixed(6),
    Str,
    Added(&ACQUISITION_LOCK_TIMEOUT_MS),
    StructArray(&[Fixed(16), StructArray(&[Fixed(6), Str, Struct(&[Fixed(8)])])]),
    StructArray(&[Fixed(4), Str, Fixed(4), Str]),
];
/// The WriteShareGroupState request. Each partition has an index, state epoch, leader epoch, start offset, delivery complete
/// count and state batches.
const WRITE_STATE: &[FieldLayout] = &[
    Str,
    StructArray(&[Fixed(16), StructArray(&[Fixed(20), Added(&DELIVERY_COMPLETE_COUNT), StructArray(&[Fixed(19)])])]),
];

/// The ReadShareGroupStateSummary response. Each partition has an index, error code, error message, state epoch, leader epoch,
/// start offset and delivery complete count.
const STATE_SUMMARY: &[FieldLayout] =
    &[StructArray(&[Fixed(16), StructArray(&[Fixed(6), Str, Fixed(16), Added(&DELIVERY_COMPLETE_COUNT)])])];

/// The DescribeShareGroupOffsets response. Each partition has an index, start offset, leader epoch, lag, error code and error
/// message.
const SHARE_OFFSETS: &[FieldLayout] = &[
    Fixed(4),
    StructArray(&[
        Str,
        StructArray(&[Str, Fixed(16), StructArray(&[Fixed(16), Added(&LAG), Fixed(2), Str])]),
        Fixed(2),
        Str,
    ]),
];
