//! Adapts requests and responses for older brokers, so that client code only handles the newest message format.
//!
//! This module converts FindCoordinator and OffsetFetch. `require_stable` is cleared for versions that lack it.

use kafka_protocol::messages::{
    RequestKind, ResponseKind,
    find_coordinator_response::Coordinator,
    offset_fetch_request::OffsetFetchRequestTopic,
    offset_fetch_response::{OffsetFetchResponseGroup, OffsetFetchResponsePartitions, OffsetFetchResponseTopics},
};

/// The first FindCoordinator version that supports multiple keys (KIP-699).
const BATCHED_KEYS_VERSION: i16 = 4;
/// The first OffsetFetch version that supports `require_stable`.
const REQUIRE_STABLE_VERSION: i16 = 7;
const BATCHED_GROUPS_VERSION: i16 = 8; // KIP-709

/// Converts a request to the format of `version`. Versions without batching use only the first key or group.
pub fn fit_request(version: i16, body: &mut RequestKind) {
    match body {
        RequestKind::FindCoordinator(body) if version < BATCHED_KEYS_VERSION => {
            body.key = std::mem::take(&mut body.coordinator_keys).into_iter().next().unwrap_or_default();
        }
        RequestKind::OffsetFetch(body) if version < BATCHED_GROUPS_VERSION => {
            body.require_stable &= version >= REQUIRE_STABLE_VERSION;
            let Some(group) = std::mem::take(&mut body.groups).into_iter().next() else { return };
            body.group_id = group.group_id;
            body.topics = group.topics.map(|topics| {
                let topic = |topic: kafka_protocol::messages::offset_fetch_request::OffsetFetchRequestTopics| {
                    let request = OffsetFetchRequestTopic::default().with_name(topic.name);
                    request.with_partition_indexes(topic.partition_indexes)
                };
                topics.into_iter().map(topic).collect()
            });
        }
        _ => {}
    }
}

/// Converts an older response to the newest format. The key or group ID is left empty, because older responses do not include
/// it.
pub fn upgrade_response(version: i16, body: &mut ResponseKind) {
    match body {
        ResponseKind::FindCoordinator(body) if version < BATCHED_KEYS_VERSION => {
            let coordinator = Coordinator::default()
                .with_node_id(body.node_id)
                .with_host(std::mem::take(&mut body.host))
                .with_port(body.port)
                .with_error_code(body.error_code)
                .with_error_message(body.error_message.take());
            body.coordinators = vec![coordinator];
        }
        ResponseKind::OffsetFetch(body) if version < BATCHED_GROUPS_VERSION => {
            let topics = std::mem::take(&mut body.topics).into_iter().map(|topic| {
                let partitions = topic.partitions.into_iter().map(|partition| {
                    OffsetFetchResponsePartitions::default()
                        .with_partition_index(partition.partition_index)
                        .with_committed_offset(partition.committed_offset)
                        .with_committed_leader_epoch(partition.committed_leader_epoch)
                        .with_metadata(partition.metadata)
                        .with_error_code(partition.error_code)
                });
                OffsetFetchResponseTopics::default().with_name(topic.name).with_partitions(partitions.collect())
            });
            let topics = topics.collect();
            body.groups =
                vec![OffsetFetchResponseGroup::default().with_topics(topics).with_error_code(body.error_code)];
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{decode_request, decode_response, encode_request, encode_response, group_id, str_bytes, topic_name};
    use kafka_protocol::messages::{
        ApiKey, BrokerId, FindCoordinatorRequest, FindCoordinatorResponse, OffsetFetchRequest, OffsetFetchResponse,
        offset_fetch_request::{OffsetFetchRequestGroup, OffsetFetchRequestTopics},
        offset_fetch_response::{OffsetFetchResponsePartition, OffsetFetchResponseTopic},
    };

    #[test]
    fn requests_are_converted_for_2_8_brokers() {
        let mut body = RequestKind::FindCoordinator(
            FindCoordinatorRequest::default().with_coordinator_keys(vec![str_bytes("shoppers")]),
        );
        fit_request(3, &mut body);
        let RequestKind::FindCoordinator(decoded) =
            decode_request(&encode_request(3, 1, None, &body).unwrap()).unwrap().body
        else {
            panic!("unexpected API")
        };
        assert_eq!(&*decoded.key, "shoppers");

        let topic = OffsetFetchRequestTopics::default().with_name(topic_name("orders")).with_partition_indexes(vec![1]);
        let group =
            OffsetFetchRequestGroup::default().with_group_id(group_id("shoppers")).with_topics(Some(vec![topic]));
        let request = OffsetFetchRequest::default().with_groups(vec![group]).with_require_stable(true);
        for version in [5, 7] {
            let mut body = RequestKind::OffsetFetch(request.clone());
            fit_request(version, &mut body);
            let frame = encode_request(version, 1, None, &body).unwrap();
            let RequestKind::OffsetFetch(decoded) = decode_request(&frame).unwrap().body else {
                panic!("unexpected API")
            };
            assert_eq!((&*decoded.group_id.0, decoded.topics.unwrap().len()), ("shoppers", 1));
        }
    }

    #[test]
    fn old_responses_are_converted_to_the_newest_format() {
        let response = FindCoordinatorResponse::default().with_node_id(BrokerId(2)).with_host(str_bytes("localhost"));
        let frame = encode_response(3, 1, &response.into()).unwrap();
        let (_, mut body) = decode_response(ApiKey::FindCoordinator, 3, &frame).unwrap();
        upgrade_response(3, &mut body);
        let ResponseKind::FindCoordinator(decoded) = body else { panic!("unexpected API") };
        assert_eq!(decoded.coordinators[0].node_id, BrokerId(2));

        let partition = OffsetFetchResponsePartition::default().with_committed_offset(5);
        let topic = OffsetFetchResponseTopic::default().with_partitions(vec![partition]);
        let frame = encode_response(7, 1, &OffsetFetchResponse::default().with_topics(vec![topic]).into()).unwrap();
        let (_, mut body) = decode_response(ApiKey::OffsetFetch, 7, &frame).unwrap();
        upgrade_response(7, &mut body);
        let ResponseKind::OffsetFetch(decoded) = body else { panic!("unexpected API") };
        assert_eq!(decoded.groups[0].topics[0].partitions[0].committed_offset, 5);
    }
}
