//! Adapts responses to older API versions by clearing newer fields.
//!
//! Broker handlers always build responses for the newest version. Only fields that Kafka's schemas mark as ignorable, or that
//! Kafka sets only for newer versions, are cleared. Any other unsupported field is still an encoding error.

use crate::{StrBytes, Uuid};
use kafka_protocol::messages::{
    ResponseKind,
    fetch_response::{EpochEndOffset, LeaderIdAndEpoch},
};

/// The first ListOffsets version whose response has the leader epoch.
const LEADER_EPOCH_VERSION: i16 = 4;
const RECORD_ERRORS_VERSION: i16 = 8;
const PRODUCE_CURRENT_LEADER_VERSION: i16 = 10;
const DIVERGING_EPOCH_VERSION: i16 = 12;
/// The first Fetch version in which brokers return the current leader (KIP-951), although the field exists since version 12.
const FETCH_CURRENT_LEADER_VERSION: i16 = 16;
/// The first JoinGroup version whose response allows a null protocol name.
const NULLABLE_PROTOCOL_VERSION: i16 = 7;
/// The first DescribeQuorum version whose response has the replicas' fetch and caught-up timestamps.
const QUORUM_TIMESTAMPS_VERSION: i16 = 1;
const QUORUM_NODES_VERSION: i16 = 2;

/// Clears the response fields that Kafka does not send in `version`, and the protocol name of a JoinGroup error response.
pub fn fit_response(version: i16, body: &mut ResponseKind) {
    match body {
        ResponseKind::ListOffsets(body) if version < LEADER_EPOCH_VERSION => {
            body.topics
                .iter_mut()
                .flat_map(|topic| &mut topic.partitions)
                .for_each(|partition| partition.leader_epoch = -1);
        }
        ResponseKind::Produce(body) if version < PRODUCE_CURRENT_LEADER_VERSION => {
            body.node_endpoints.clear();
            for partition in body.responses.iter_mut().flat_map(|topic| &mut topic.partition_responses) {
                partition.current_leader = Default::default();
                if version < RECORD_ERRORS_VERSION {
                    (partition.record_errors, partition.error_message) = (Vec::new(), None);
                }
            }
        }
        ResponseKind::Fetch(body) if version < FETCH_CURRENT_LEADER_VERSION => {
            body.node_endpoints.clear();
            for partition in body.responses.iter_mut().flat_map(|topic| &mut topic.partitions) {
                partition.current_leader = LeaderIdAndEpoch::default();
                if version < DIVERGING_EPOCH_VERSION {
                    partition.diverging_epoch = EpochEndOffset::default();
                }
            }
        }
        // An error response has no protocol name. Older versions use an empty string instead of null.
        ResponseKind::JoinGroup(body) if body.error_code != 0 => {
            body.protocol_name = (version < NULLABLE_PROTOCOL_VERSION).then(StrBytes::default);
        }
        ResponseKind::DescribeQuorum(body) if version < QUORUM_NODES_VERSION => {
            (body.error_message, body.nodes) = (Some(StrBytes::default()), Vec::new());
            for partition in body.topics.iter_mut().flat_map(|topic| &mut topic.partitions) {
                partition.error_message = Some(StrBytes::default());
                for replica in partition.current_voters.iter_mut().chain(&mut partition.observers) {
                    replica.replica_directory_id = Uuid::nil();
                    if version < QUORUM_TIMESTAMPS_VERSION {
                        (replica.last_fetch_timestamp, replica.last_caught_up_timestamp) = (-1, -1);
                    }
                }
            }
        }
        _ => {}
    }
}
