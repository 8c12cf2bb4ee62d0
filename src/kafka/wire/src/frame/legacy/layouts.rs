//! The layouts of legacy API versions, relative to the codec's oldest version. Fields are listed in the order of Kafka's
//! message definitions.

use super::{LegacyVersions, rewrite::FieldLayout};
use FieldLayout::{
    Added, AddedString, Array, ConfigSynonyms, Fixed, IsDefault, OldStyleOffsets, Removed, Str, StructArray,
};
use kafka_protocol::messages::ApiKey;

/// A null string.
const NULL_STRING: &[u8] = &[0xff; 2];
/// An INT32 of -1, meaning unknown.
const UNKNOWN_INT32: &[u8] = &[0xff; 4];
/// The `throttle_time_ms` field of a response.
const THROTTLE: FieldLayout = Added(&[0; 4]);
/// The ACL pattern type that legacy versions imply (`PatternType.LITERAL`).
const LITERAL: FieldLayout = Added(&[3]);

const fn row(
    api_key: ApiKey,
    last: i16,
    codec: i16,
    request: &'static [FieldLayout],
    response: &'static [FieldLayout],
) -> LegacyVersions {
    LegacyVersions { api_key, last, codec, request, response }
}

/// Each row covers the versions after the API's previous row, up to and including `last`.
pub(super) const LEGACY_VERSIONS: &[LegacyVersions] = &[
    row(ApiKey::Produce, 0, 3, PRODUCE_REQUEST, &[StructArray(&[Str, PRODUCE_RESPONSE_PARTITIONS]), THROTTLE]),
    row(ApiKey::Produce, 1, 3, PRODUCE_REQUEST, &[StructArray(&[Str, PRODUCE_RESPONSE_PARTITIONS])]),
    row(ApiKey::Produce, 2, 3, PRODUCE_REQUEST, &[]),
    row(ApiKey::Fetch, 0, 4, FETCH, &[THROTTLE, FETCH_RESPONSE_TOPICS]),
    row(ApiKey::Fetch, 2, 4, FETCH, &[Fixed(4), FETCH_RESPONSE_TOPICS]),
    row(ApiKey::Fetch, 3, 4, &[Fixed(16), Added(&[0])], &[Fixed(4), FETCH_RESPONSE_TOPICS]),
    row(ApiKey::ListOffsets, 0, 1, LIST_OFFSETS, &[StructArray(&[Str, StructArray(&[Fixed(6), OldStyleOffsets])])]),
    row(ApiKey::OffsetCommit, 0, 2, &[Str, Added(UNKNOWN_INT32), Added(&[0; 2]), Added(&[0xff; 8])], &[]),
    row(ApiKey::OffsetCommit, 1, 2, OFFSET_COMMIT, &[]),
    row(ApiKey::OffsetFetch, 0, 1, &[], &[]),
    row(ApiKey::CreateTopics, 0, 2, CREATE_TOPICS, &[THROTTLE, StructArray(&[Str, Fixed(2), AddedString])]),
    row(ApiKey::CreateTopics, 1, 2, &[], &[THROTTLE]),
    row(ApiKey::DeleteTopics, 0, 1, &[], &[THROTTLE]),
    row(ApiKey::OffsetForLeaderEpoch, 0, 2, LEADER_EPOCHS, &[THROTTLE, StructArray(&[Str, EPOCH_END_OFFSETS_V0])]),
    row(ApiKey::OffsetForLeaderEpoch, 1, 2, LEADER_EPOCHS, &[THROTTLE]),
    row(
        ApiKey::WriteTxnMarkers,
        0,
        1,
        WRITE_MARKERS,
        &[StructArray(&[Fixed(8), StructArray(&[Str, StructArray(&[Fixed(6)])])])],
    ),
    row(ApiKey::DescribeAcls, 0, 1, &[Fixed(1), Str, LITERAL], DESCRIBE_ACLS_RESPONSE),
    row(ApiKey::CreateAcls, 0, 1, &[StructArray(&[Fixed(1), Str, LITERAL, Str, Str, Fixed(2)])], &[]),
    row(ApiKey::DeleteAcls, 0, 1, &[StructArray(&[Fixed(1), Str, LITERAL, Str, Str, Fixed(2)])], DELETE_ACLS_RESPONSE),
    row(ApiKey::DescribeConfigs, 0, 1, DESCRIBE_CONFIGS, DESCRIBE_CONFIGS_RESPONSE),
    row(ApiKey::AlterReplicaLogDirs, 0, 1, &[], &[]),
    row(ApiKey::DescribeLogDirs, 0, 1, &[], &[]),
    row(ApiKey::CreateDelegationToken, 0, 1, &[], &[]),
    row(ApiKey::RenewDelegationToken, 0, 1, &[], &[]),
    row(ApiKey::ExpireDelegationToken, 0, 1, &[], &[]),
    row(ApiKey::DescribeDelegationToken, 0, 1, &[], &[]),
];

const PRODUCE_REQUEST: &[FieldLayout] = &[Added(NULL_STRING)];

/// The partitions of a Produce response: index, error code and base offset; log append time.
const PRODUCE_RESPONSE_PARTITIONS: FieldLayout = StructArray(&[Fixed(14), Added(&[0xff; 8])]);

/// The start of a Fetch request: replica ID, max wait and min bytes; max bytes; isolation level.
const FETCH: &[FieldLayout] = &[Fixed(12), Added(&i32::MAX.to_be_bytes()), Added(&[0])];

/// The topics of a Fetch response. Each partition has an index, error code, high watermark, last stable offset, aborted
/// transactions and records.
const FETCH_RESPONSE_TOPICS: FieldLayout =
    StructArray(&[Str, StructArray(&[Fixed(14), Added(&[0xff; 8]), FieldLayout::AddedArray(16), Array(1)])]);

/// The ListOffsets request: replica ID; topics with partition, timestamp and `max_num_offsets`. That last field is ignored, so
/// at most one offset is returned.
const LIST_OFFSETS: &[FieldLayout] = &[Fixed(4), StructArray(&[Str, StructArray(&[Fixed(12), Removed(4)])])];

/// The OffsetCommit request: group ID, generation and member ID; retention time; topics with partition, offset, commit
/// timestamp and metadata.
const OFFSET_COMMIT: &[FieldLayout] =
    &[Str, Fixed(4), Str, Added(&[0xff; 8]), StructArray(&[Str, StructArray(&[Fixed(12), Removed(8), Str])])];

/// The CreateTopics request: topics with partition count, replication factor, assignments and configs; timeout; validate-only
/// flag.
const CREATE_TOPICS: &[FieldLayout] = &[
    StructArray(&[Str, Fixed(6), StructArray(&[Fixed(4), Array(4)]), StructArray(&[Str, Str])]),
    Fixed(4),
    Added(&[0]),
];

/// The OffsetForLeaderEpoch request: topics with partition, current leader epoch and requested leader epoch.
const LEADER_EPOCHS: &[FieldLayout] = &[StructArray(&[Str, StructArray(&[Fixed(4), Added(UNKNOWN_INT32), Fixed(4)])])];
/// The partitions of an OffsetForLeaderEpoch response: error code and index; leader epoch; end offset.
const EPOCH_END_OFFSETS_V0: FieldLayout = StructArray(&[Fixed(6), Added(UNKNOWN_INT32), Fixed(8)]);

/// The WriteTxnMarkers request. Each marker has a producer ID, producer epoch, result, topic partitions and coordinator epoch.
const WRITE_MARKERS: &[FieldLayout] = &[StructArray(&[Fixed(11), StructArray(&[Str, Array(4)]), Fixed(4)])];

/// The DescribeAcls response: throttle time, error code and error message; resources with their ACLs.
const DESCRIBE_ACLS_RESPONSE: &[FieldLayout] =
    &[Fixed(6), Str, StructArray(&[Fixed(1), Str, LITERAL, StructArray(&[Str, Str, Fixed(2)])])];
/// The DeleteAcls response: throttle time; the error and matching ACLs for each filter.
const DELETE_ACLS_RESPONSE: &[FieldLayout] = &[
    Fixed(4),
    StructArray(&[Fixed(2), Str, StructArray(&[Fixed(2), Str, Fixed(1), Str, LITERAL, Str, Str, Fixed(2)])]),
];

/// The DescribeConfigs request: resources with the requested config names; include-synonyms flag.
const DESCRIBE_CONFIGS: &[FieldLayout] = &[StructArray(&[Fixed(1), Str, StructArray(&[Str])]), Added(&[0])];
/// The DescribeConfigs response. Each result has an error code, error message, resource and configs. Each config has a name,
/// value, read-only flag, source, sensitive flag and synonyms.
const DESCRIBE_CONFIGS_RESPONSE: &[FieldLayout] = &[
    Fixed(4),
    StructArray(&[
        Fixed(2),
        Str,
        Fixed(1),
        Str,
        StructArray(&[Str, Str, Fixed(1), IsDefault, Fixed(1), ConfigSynonyms]),
    ]),
];
