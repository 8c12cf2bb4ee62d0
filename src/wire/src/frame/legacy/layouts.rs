//! The layouts of legacy API versions, relative to the codec's oldest version. Fields are listed in the order of Kafka's
//! message definitions.

use super::{LegacyVersions, rewrite::Part};
use Part::{Early as Only, Fixed, IsDefault, Items, Later, LaterText, LaterTexts, OldOffset, Structs, Text};
use kafka_protocol::messages::ApiKey;

/// A null string.
const NULL_STRING: &[u8] = &[0xff; 2];
/// An INT32 of -1, meaning unknown.
const UNKNOWN_INT32: &[u8] = &[0xff; 4];
/// The `throttle_time_ms` field of a response.
const THROTTLE: Part = Later(&[0; 4]);
/// The ACL pattern type that legacy versions imply (`PatternType.LITERAL`).
const LITERAL: Part = Later(&[3]);

const fn row(
    api_key: ApiKey,
    last: i16,
    codec: i16,
    request: &'static [Part],
    response: &'static [Part],
) -> LegacyVersions {
    LegacyVersions { api_key, last, codec, request, response }
}

/// Each row covers the versions after the API's previous row, up to and including `last`.
pub(super) const EARLY: &[LegacyVersions] = &[
    row(ApiKey::Produce, 0, 3, NOT_TRANSACTIONAL, &[Structs(&[Text, PRODUCED]), THROTTLE]),
    row(ApiKey::Produce, 1, 3, NOT_TRANSACTIONAL, &[Structs(&[Text, PRODUCED])]),
    row(ApiKey::Produce, 2, 3, NOT_TRANSACTIONAL, &[]),
    row(ApiKey::Fetch, 0, 4, FETCH, &[THROTTLE, FETCHED]),
    row(ApiKey::Fetch, 2, 4, FETCH, &[Fixed(4), FETCHED]),
    row(ApiKey::Fetch, 3, 4, &[Fixed(16), Later(&[0])], &[Fixed(4), FETCHED]),
    row(ApiKey::ListOffsets, 0, 1, LIST_OFFSETS, &[Structs(&[Text, Structs(&[Fixed(6), OldOffset])])]),
    row(ApiKey::OffsetCommit, 0, 2, &[Text, Later(UNKNOWN_INT32), Later(&[0; 2]), Later(&[0xff; 8])], &[]),
    row(ApiKey::OffsetCommit, 1, 2, OFFSET_COMMIT, &[]),
    row(ApiKey::OffsetFetch, 0, 1, &[], &[]),
    row(ApiKey::CreateTopics, 0, 2, CREATE_TOPICS, &[THROTTLE, Structs(&[Text, Fixed(2), LaterText])]),
    row(ApiKey::CreateTopics, 1, 2, &[], &[THROTTLE]),
    row(ApiKey::DeleteTopics, 0, 1, &[], &[THROTTLE]),
    row(ApiKey::OffsetForLeaderEpoch, 0, 2, LEADER_EPOCHS, &[THROTTLE, Structs(&[Text, OLD_EPOCHS])]),
    row(ApiKey::OffsetForLeaderEpoch, 1, 2, LEADER_EPOCHS, &[THROTTLE]),
    row(ApiKey::WriteTxnMarkers, 0, 1, WRITE_MARKERS, &[Structs(&[Fixed(8), Structs(&[Text, Structs(&[Fixed(6)])])])]),
    row(ApiKey::DescribeAcls, 0, 1, &[Fixed(1), Text, LITERAL], DESCRIBED_ACLS),
    row(ApiKey::CreateAcls, 0, 1, &[Structs(&[Fixed(1), Text, LITERAL, Text, Text, Fixed(2)])], &[]),
    row(ApiKey::DeleteAcls, 0, 1, &[Structs(&[Fixed(1), Text, LITERAL, Text, Text, Fixed(2)])], DELETED_ACLS),
    row(ApiKey::DescribeConfigs, 0, 1, DESCRIBE_CONFIGS, DESCRIBED_CONFIGS),
    row(ApiKey::AlterReplicaLogDirs, 0, 1, &[], &[]),
    row(ApiKey::DescribeLogDirs, 0, 1, &[], &[]),
    row(ApiKey::CreateDelegationToken, 0, 1, &[], &[]),
    row(ApiKey::RenewDelegationToken, 0, 1, &[], &[]),
    row(ApiKey::ExpireDelegationToken, 0, 1, &[], &[]),
    row(ApiKey::DescribeDelegationToken, 0, 1, &[], &[]),
];

const NOT_TRANSACTIONAL: &[Part] = &[Later(NULL_STRING)];

/// Partition, error code, base offset; log append time.
const PRODUCED: Part = Structs(&[Fixed(14), Later(&[0xff; 8])]);

/// Replica ID, max wait, min bytes; max bytes; isolation level.
const FETCH: &[Part] = &[Fixed(12), Later(&i32::MAX.to_be_bytes()), Later(&[0])];

/// Partition, error code, high watermark; last stable offset; aborted transactions; records.
const FETCHED: Part = Structs(&[Text, Structs(&[Fixed(14), Later(&[0xff; 8]), Part::LaterItems(16), Items(1)])]);

/// Replica ID; topics with partition, timestamp and max number of offsets. The last is ignored: at most one offset is returned.
const LIST_OFFSETS: &[Part] = &[Fixed(4), Structs(&[Text, Structs(&[Fixed(12), Only(4)])])];

/// Group, generation, member; retention time; topics with partition, offset, commit timestamp and metadata.
const OFFSET_COMMIT: &[Part] =
    &[Text, Fixed(4), Text, Later(&[0xff; 8]), Structs(&[Text, Structs(&[Fixed(12), Only(8), Text])])];

/// Topics with partition count, replication factor, assignments and configs; timeout; validate-only flag.
const CREATE_TOPICS: &[Part] =
    &[Structs(&[Text, Fixed(6), Structs(&[Fixed(4), Items(4)]), Structs(&[Text, Text])]), Fixed(4), Later(&[0])];

/// Topics with partition, current leader epoch and requested leader epoch.
const LEADER_EPOCHS: &[Part] = &[Structs(&[Text, Structs(&[Fixed(4), Later(UNKNOWN_INT32), Fixed(4)])])];
/// Error code, partition; leader epoch; end offset.
const OLD_EPOCHS: Part = Structs(&[Fixed(6), Later(UNKNOWN_INT32), Fixed(8)]);

/// Producer, epoch and result; topics with their partitions; the coordinator's epoch.
const WRITE_MARKERS: &[Part] = &[Structs(&[Fixed(11), Structs(&[Text, Items(4)]), Fixed(4)])];

/// Throttle time, error code, error message; resources with their ACLs.
const DESCRIBED_ACLS: &[Part] =
    &[Fixed(6), Text, Structs(&[Fixed(1), Text, LITERAL, Structs(&[Text, Text, Fixed(2)])])];
/// Throttle time; the error and matching ACLs for each filter.
const DELETED_ACLS: &[Part] =
    &[Fixed(4), Structs(&[Fixed(2), Text, Structs(&[Fixed(2), Text, Fixed(1), Text, LITERAL, Text, Text, Fixed(2)])])];

/// Resources with the requested config names; include-synonyms flag.
const DESCRIBE_CONFIGS: &[Part] = &[Structs(&[Fixed(1), Text, Structs(&[Text])]), Later(&[0])];
/// Error code, error message and resource; configs with name, value, read-only flag, source, sensitive flag and synonyms.
const DESCRIBED_CONFIGS: &[Part] = &[
    Fixed(4),
    Structs(&[Fixed(2), Text, Fixed(1), Text, Structs(&[Text, Text, Fixed(1), IsDefault, Fixed(1), LaterTexts])]),
];
