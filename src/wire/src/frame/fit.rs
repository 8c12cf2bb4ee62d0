//! Adapts responses to older API versions by clearing newer fields.
//!
//! Broker handlers always build responses for the newest version. Only fields that Kafka's schemas mark as ignorable, or that
//! Kafka sets only for newer versions, are cleared. Any other unsupported field is still an encoding error.

use crate::{StrBytes, Uuid};
use kafka_protocol::messages::{
    ResponseKind,
    fetch_response::{EpochEndOffset, LeaderIdAndEpoch},
};

/// The first ListOffsets, Produce and Fetch versions whose responses have these fields.
const OFFSET_EPOCH: i16 = 4;
const RECORD_ERRORS: i16 = 8;
const PRODUCE_LEADER: i16 = 10;
const FETCH_DIVERGENCE: i16 = 12;
/// The first Fetch version in which brokers return the current leader (KIP-951), although the field exists since version 12.
const FETCH_LEADER: i16 = 16;
/// The first JoinGroup version whose response allows a null protocol name.
const PROTOCOL_IS_NULL: i16 = 7;
/// The first DescribeQuorum versions whose responses have these fields.
const QUORUM_TIMES: i16 = 1;
const QUORUM_NODES: i16 = 2;

/// Clears the ignorable response fields that `version` does not support.
pub fn fit_response(version: i16, body: &mut ResponseKind) {
    match body {
        ResponseKind::ListOffsets(body) if version < OFFSET_EPOCH => {
            body.topics.iter_mut().flat_map(|topic| &mut topic.partitions).for_each(|row| row.leader_epoch = -1);
        }
        ResponseKind::Produce(body) if version < PRODUCE_LEADER => {
            body.node_endpoints.clear();
            for row in body.responses.iter_mut().flat_map(|topic| &mut topic.partition_responses) {
                row.current_leader = Default::default();
                if version < RECORD_ERRORS {
                    (row.record_errors, row.error_message) = (Vec::new(), None);
                }
            }
        }
        ResponseKind::Fetch(body) if version < FETCH_LEADER => {
            body.node_endpoints.clear();
            for row in body.responses.iter_mut().flat_map(|topic| &mut topic.partitions) {
                row.current_leader = LeaderIdAndEpoch::default();
                if version < FETCH_DIVERGENCE {
                    row.diverging_epoch = EpochEndOffset::default();
                }
            }
        }
        // An error response has no protocol name. Older versions use an empty string instead of null.
        ResponseKind::JoinGroup(body) if body.error_code != 0 => {
            body.protocol_name = (version < PROTOCOL_IS_NULL).then(StrBytes::default);
        }
        ResponseKind::DescribeQuorum(body) if version < QUORUM_NODES => {
            (body.error_message, body.nodes) = (Some(StrBytes::default()), Vec::new());
            for row in body.topics.iter_mut().flat_map(|topic| &mut topic.partitions) {
                row.error_message = Some(StrBytes::default());
                for replica in row.current_voters.iter_mut().chain(&mut row.observers) {
                    replica.replica_directory_id = Uuid::nil();
                    if version < QUORUM_TIMES {
                        (replica.last_fetch_timestamp, replica.last_caught_up_timestamp) = (-1, -1);
                    }
                }
            }
        }
        _ => {}
    }
}
