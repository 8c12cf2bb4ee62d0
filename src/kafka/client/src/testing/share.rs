//! The scripted broker's share group support. The single member acquires all of `t-0` in its first fetch, and records are never
//! redelivered.

use super::broker::topic_id;
use bytes::Bytes;
use ottla_wire::{
    RequestKind, ResponseKind,
    messages::share_fetch_response::{AcquiredRecords, PartitionData, ShareFetchableTopicResponse},
    messages::share_group_heartbeat_response::{Assignment, TopicPartitions},
    messages::*,
};

#[derive(Clone, Debug, Default)]
pub(crate) struct FakeShareGroup {
    /// The arrival time, in milliseconds, and member epoch of each heartbeat.
    pub(crate) epochs: Vec<(u64, i32)>,
    has_delivered: bool,
}

impl FakeShareGroup {
    /// Handles a share group request. `records` is the partition's log, and `end` is its end offset.
    pub(crate) fn respond(
        &mut self,
        now_ms: u64,
        body: &RequestKind,
        records: Vec<u8>,
        end: i64,
    ) -> Option<ResponseKind> {
        Some(match body {
            RequestKind::ShareGroupHeartbeat(body) => {
                self.epochs.push((now_ms, body.member_epoch));
                let partitions = TopicPartitions::default().with_topic_id(topic_id("t")).with_partitions(vec![0]);
                let assignment = Assignment::default().with_topic_partitions(vec![partitions]);
                let response = ShareGroupHeartbeatResponse::default()
                    .with_member_epoch(body.member_epoch.max(1))
                    .with_heartbeat_interval_ms(5000)
                    .with_assignment((body.member_epoch == 0).then_some(assignment));
                ResponseKind::ShareGroupHeartbeat(response)
            }
            RequestKind::ShareFetch(_) => {
                let mut data = PartitionData::default().with_records(Some(Bytes::new()));
                if !std::mem::replace(&mut self.has_delivered, true) {
                    let acquired = AcquiredRecords::default().with_last_offset(end - 1).with_delivery_count(1);
                    data = data.with_records(Some(records.into())).with_acquired_records(vec![acquired]);
                }
                let topic = ShareFetchableTopicResponse::default().with_topic_id(topic_id("t"));
                let topics = vec![topic.with_partitions(vec![data])];
                ResponseKind::ShareFetch(ShareFetchResponse::default().with_responses(topics))
            }
            _ => return None,
        })
    }
}
