//! The API versions of ZooKeeper-mode brokers, as advertised by real Kafka 2.8 and 3.9 brokers.

use super::codec_versions;
use crate::{KafkaVersion, frame::is_legacy_version, zk};
use kafka_protocol::messages::ApiKey;

/// Each API key with its maximum version in 2.8 and 3.9, or -1 if it is unsupported. The minimum version is always 0.
#[rustfmt::skip]
const MAX_VERSIONS: &[(i16, i16, i16)] = &[
    (0, 9, 11), // Produce
    (1, 12, 17), // Fetch
    (2, 6, 9), // ListOffsets
    (3, 11, 12), // Metadata
    (4, 5, 7), // LeaderAndIsr
    (5, 3, 4), // StopReplica
    (6, 7, 8), // UpdateMetadata
    (7, 3, 3), // ControlledShutdown
    (8, 8, 9), // OffsetCommit
    (9, 7, 9), // OffsetFetch
    (10, 3, 6), // FindCoordinator
    (11, 7, 9), // JoinGroup
    (12, 4, 4), // Heartbeat
    (13, 4, 5), // LeaveGroup
    (14, 5, 5), // SyncGroup
    (15, 5, 5), // DescribeGroups
    (16, 4, 5), // ListGroups
    (17, 1, 1), // SaslHandshake
    (18, 3, 4), // ApiVersions
    (19, 7, 7), // CreateTopics
    (20, 6, 6), // DeleteTopics
    (21, 2, 2), // DeleteRecords
    (22, 4, 5), // InitProducerId
    (23, 4, 4), // OffsetForLeaderEpoch
    (24, 3, 5), // AddPartitionsToTxn
    (25, 3, 4), // AddOffsetsToTxn
    (26, 3, 4), // EndTxn
    (27, 1, 1), // WriteTxnMarkers
    (28, 3, 4), // TxnOffsetCommit
    (29, 2, 3), // DescribeAcls
    (30, 2, 3), // CreateAcls
    (31, 2, 3), // DeleteAcls
    (32, 4, 4), // DescribeConfigs
    (33, 2, 2), // AlterConfigs
    (34, 2, 2), // AlterReplicaLogDirs
    (35, 2, 4), // DescribeLogDirs
    (36, 2, 2), // SaslAuthenticate
    (37, 3, 3), // CreatePartitions
    (38, 2, 3), // CreateDelegationToken
    (39, 2, 2), // RenewDelegationToken
    (40, 2, 2), // ExpireDelegationToken
    (41, 2, 3), // DescribeDelegationToken
    (42, 2, 2), // DeleteGroups
    (43, 2, 2), // ElectLeaders
    (44, 1, 1), // IncrementalAlterConfigs
    (45, 0, 0), // AlterPartitionReassignments
    (46, 0, 0), // ListPartitionReassignments
    (47, 0, 0), // OffsetDelete
    (48, 1, 1), // DescribeClientQuotas
    (49, 1, 1), // AlterClientQuotas
    (50, 0, 0), // DescribeUserScramCredentials
    (51, 0, 0), // AlterUserScramCredentials
    (56, 0, 3), // AlterPartition
    (57, 0, 1), // UpdateFeatures
    (58, -1, 0), // Envelope
    (60, 0, 1), // DescribeCluster
    (61, 0, 0), // DescribeProducers
    (65, -1, 0), // DescribeTransactions
    (66, -1, 1), // ListTransactions
    (67, -1, 0), // AllocateProducerIds
    (68, -1, 0), // ConsumerGroupHeartbeat
    (69, -1, 0), // ConsumerGroupDescribe
];

/// The entries of a ZooKeeper-mode broker's ApiVersions response (API key, minimum version, maximum version), sorted by key.
/// Empty for a Kafka version without ZooKeeper.
pub fn advertised_in_zk_mode(version: KafkaVersion) -> impl Iterator<Item = (i16, i16, i16)> {
    let to_entry = move |&(api_key, in_2_8, in_3_9): &(i16, i16, i16)| match version {
        KafkaVersion::V2_8 => (api_key, 0, in_2_8),
        KafkaVersion::V3_9 => (api_key, 0, in_3_9),
        KafkaVersion::V4_3 => (api_key, 0, -1),
    };
    MAX_VERSIONS.iter().map(to_entry).filter(|(_, _, max)| *max >= 0)
}

/// Whether a ZooKeeper-mode broker handles this API version: it must be both advertised and decodable. AlterPartition v1 cannot
/// be decoded, but only brokers of other Kafka versions send it.
pub fn is_served_in_zk_mode(version: KafkaVersion, api_key: i16, api_version: i16) -> bool {
    let is_advertised = |(key, min, max)| key == api_key && (min..=max).contains(&api_version);
    let is_decodable = ApiKey::try_from(api_key).is_ok_and(|key| {
        let (min, max) = codec_versions(key);
        (min..=max).contains(&api_version)
    });
    advertised_in_zk_mode(version).any(is_advertised)
        && (is_decodable || is_legacy_version(api_key, api_version) || zk::can_read(api_key, api_version))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn api_ranges_depend_on_the_kafka_version() {
        let advertised = |version| advertised_in_zk_mode(version).collect::<Vec<_>>();
        assert!(advertised(KafkaVersion::V2_8).is_sorted() && advertised(KafkaVersion::V3_9).is_sorted());
        assert_eq!(advertised(KafkaVersion::V2_8).len(), 56);
        assert_eq!(advertised(KafkaVersion::V4_3), []);
        for (version, api_key, api_version, served) in [
            (KafkaVersion::V2_8, 1, 12, true),
            (KafkaVersion::V2_8, 1, 13, false),
            (KafkaVersion::V3_9, 1, 17, true),
            (KafkaVersion::V2_8, 4, 5, true),
            (KafkaVersion::V2_8, 0, 0, true),
            (KafkaVersion::V2_8, 8, 0, true),
            (KafkaVersion::V3_9, 56, 1, false),
            (KafkaVersion::V2_8, 55, 0, false),
        ] {
            assert_eq!(is_served_in_zk_mode(version, api_key, api_version), served, "{api_key} v{api_version}");
        }
    }
}
