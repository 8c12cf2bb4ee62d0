//! Access to a response's throttle time (KIP-219). Servers set it, and clients wait for that long.
//!
//! Versions without the field omit it, so setting it never causes an encoding error.

use kafka_protocol::messages::ResponseKind;

macro_rules! define_throttle {
    ($($variant:ident)*) => {
        /// The response's `throttle_time_ms` field, or `None` if the API is not throttled.
        pub fn throttle_time_ms(response: &mut ResponseKind) -> Option<&mut i32> {
            match response {
                $(ResponseKind::$variant(body) => Some(&mut body.throttle_time_ms),)*
                _ => None,
            }
        }
    };
}

define_throttle! {
    AddOffsetsToTxn AddPartitionsToTxn AddRaftVoter AlterClientQuotas AlterConfigs AlterPartitionReassignments
    AlterReplicaLogDirs AlterShareGroupOffsets AlterUserScramCredentials ApiVersions ConsumerGroupDescribe
    ConsumerGroupHeartbeat CreateAcls CreateDelegationToken CreatePartitions CreateTopics DeleteAcls DeleteGroups
    DeleteRecords DeleteShareGroupOffsets DeleteTopics DescribeAcls DescribeClientQuotas DescribeCluster DescribeConfigs
    DescribeDelegationToken DescribeGroups DescribeLogDirs DescribeProducers DescribeShareGroupOffsets
    DescribeTopicPartitions DescribeTransactions DescribeUserScramCredentials ElectLeaders EndTxn ExpireDelegationToken Fetch
    FindCoordinator Heartbeat IncrementalAlterConfigs InitProducerId JoinGroup LeaveGroup ListConfigResources ListGroups
    ListOffsets ListPartitionReassignments ListTransactions Metadata OffsetCommit OffsetDelete OffsetFetch
    OffsetForLeaderEpoch Produce RemoveRaftVoter RenewDelegationToken ShareAcknowledge ShareFetch ShareGroupDescribe
    ShareGroupHeartbeat SyncGroup TxnOffsetCommit UnregisterBroker UpdateFeatures
}

#[cfg(test)]
mod tests {
    use super::super::{decode_response, encode_response, list::with_every_api};
    use super::*;
    use crate::api::{Role, table};
    use kafka_protocol::messages::*;

    macro_rules! define_default {
        ($($variant:ident $request:ident $response:ident;)*) => {
            fn default_response(api_key: ApiKey) -> ResponseKind {
                match api_key {
                    $(ApiKey::$variant => ResponseKind::$variant($response::default()),)*
                }
            }
        };
    }
    with_every_api!(define_default);

    #[test]
    fn throttle_time_is_encoded_or_omitted_in_every_version() {
        for &(api_key, min, max) in table(Role::Broker) {
            let mut seen = Vec::new();
            for version in min..=max {
                let mut response = default_response(api_key);
                let Some(ms) = throttle_time_ms(&mut response) else { continue };
                *ms = 7;
                let frame = encode_response(version, 1, &response).unwrap_or_else(|e| panic!("{api_key:?}: {e}"));
                let (_, mut decoded) = decode_response(api_key, version, &frame).unwrap();
                seen.push(throttle_time_ms(&mut decoded).copied());
            }
            assert!(seen.is_empty() || seen.last() == Some(&Some(7)), "{api_key:?}: {seen:?}");
        }
    }
}
