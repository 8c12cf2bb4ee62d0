//! Which first versions there are, and how they differ from the codec's first. Serves the rewriting; invariant: every field stands here in the
//! order of Kafka's own message definitions.

use super::{LegacyVersions, rewrite::Part};
use Part::{Early as Only, Fixed, IsDefault, Items, Later, LaterText, LaterTexts, OldOffset, Structs, Text};
use kafka_protocol::messages::ApiKey;

/// A text that is not there.
const NO_TEXT: &[u8] = &[0xff; 2];
/// A number that is not known.
const NO_NUMBER: &[u8] = &[0xff; 4];
/// What answers say of how long a client has to wait.
const THROTTLE: Part = Later(&[0; 4]);
/// The name of an ACL's resource is just that (`PatternType.LITERAL`).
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

/// Each row is for the versions behind those of the row before, up to its last.
pub(super) const EARLY: &[LegacyVersions] = &[
    row(ApiKey::Produce, 0, 3, NOT_TRANSACTIONAL, &[Structs(&[Text, PRODUCED]), THROTTLE]),
    row(ApiKey::Produce, 1, 3, NOT_TRANSACTIONAL, &[Structs(&[Text, PRODUCED])]),
    row(ApiKey::Produce, 2, 3, NOT_TRANSACTIONAL, &[]),
    row(ApiKey::Fetch, 0, 4, FETCH, &[THROTTLE, FETCHED]),
    row(ApiKey::Fetch, 2, 4, FETCH, &[Fixed(4), FETCHED]),
    row(ApiKey::Fetch, 3, 4, &[Fixed(16), Later(&[0])], &[Fixed(4), FETCHED]),
    row(ApiKey::ListOffsets, 0, 1, LIST_OFFSETS, &[Structs(&[Text, Structs(&[Fixed(6), OldOffset])])]),
    row(ApiKey::OffsetCommit, 0, 2, &[Text, Later(NO_NUMBER), Later(&[0; 2]), Later(&[0xff; 8])], &[]),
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

const NOT_TRANSACTIONAL: &[Part] = &[Later(NO_TEXT)];

/// Partition, error and offset; when it was appended.
const PRODUCED: Part = Structs(&[Fixed(14), Later(&[0xff; 8])]);

/// Who asks, how long to wait, for how many bytes; how many at most, and whether to wait for the ends of transactions.
const FETCH: &[Part] = &[Fixed(12), Later(&i32::MAX.to_be_bytes()), Later(&[0])];

/// Partition, error and high watermark; the end of what is stable, aborted transactions; records.
const FETCHED: Part = Structs(&[Text, Structs(&[Fixed(14), Later(&[0xff; 8]), Part::LaterItems(16), Items(1)])]);

/// Who asks; topics with partition and time, and how many offsets to tell: one is.
const LIST_OFFSETS: &[Part] = &[Fixed(4), Structs(&[Text, Structs(&[Fixed(12), Only(4)])])];

/// Group, generation, member; how long to keep it; topics with partition and offset, when it was committed, and what was noted.
const OFFSET_COMMIT: &[Part] =
    &[Text, Fixed(4), Text, Later(&[0xff; 8]), Structs(&[Text, Structs(&[Fixed(12), Only(8), Text])])];

/// Topics with their numbers, assignments and settings; patience; whether it is only to be checked.
const CREATE_TOPICS: &[Part] =
    &[Structs(&[Text, Fixed(6), Structs(&[Fixed(4), Items(4)]), Structs(&[Text, Text])]), Fixed(4), Later(&[0])];

/// Topics with partition, the epoch that the asker knows, and the one that he asks for.
const LEADER_EPOCHS: &[Part] = &[Structs(&[Text, Structs(&[Fixed(4), Later(NO_NUMBER), Fixed(4)])])];
/// Error and partition; the epoch; its end.
const OLD_EPOCHS: Part = Structs(&[Fixed(6), Later(NO_NUMBER), Fixed(8)]);

/// Producer, epoch and result; topics with their partitions; the coordinator's epoch.
const WRITE_MARKERS: &[Part] = &[Structs(&[Fixed(11), Structs(&[Text, Items(4)]), Fixed(4)])];

/// Error with its message; resources, each with who may do what.
const DESCRIBED_ACLS: &[Part] =
    &[Fixed(6), Text, Structs(&[Fixed(1), Text, LITERAL, Structs(&[Text, Text, Fixed(2)])])];
/// For each filter an error and what matched it.
const DELETED_ACLS: &[Part] =
    &[Fixed(4), Structs(&[Fixed(2), Text, Structs(&[Fixed(2), Text, Fixed(1), Text, LITERAL, Text, Text, Fixed(2)])])];

/// Resources with the settings that are asked for; whether with synonyms.
const DESCRIBE_CONFIGS: &[Part] = &[Structs(&[Fixed(1), Text, Structs(&[Text])]), Later(&[0])];
/// Error with its message, and the resource; name, value, whether it can't be changed; where it is from, whether it is secret, and synonyms.
const DESCRIBED_CONFIGS: &[Part] = &[
    Fixed(4),
    Structs(&[Fixed(2), Text, Fixed(1), Text, Structs(&[Text, Text, Fixed(1), IsDefault, Fixed(1), LaterTexts])]),
];
