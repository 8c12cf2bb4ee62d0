//! Test helpers that simulate members of the consumer protocol (KIP-848). Like real members, they send their subscription only
//! when joining.

use super::bench::{GROUP, Harness, id_of};
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind, group_id,
    messages::{
        ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse,
        consumer_group_heartbeat_request::TopicPartitions,
    },
    str_bytes, topic_name,
};

/// A consumer with its member epoch and the partitions of `orders` that it owns.
#[derive(Clone, Debug)]
pub(super) struct Consumer {
    pub(super) id: String,
    pub(super) epoch: i32,
    pub(super) owned: Vec<i32>,
    pub(super) instance: Option<String>,
}

/// Builds a heartbeat with only the group ID, member ID and member epoch.
pub(super) fn heartbeat_request(id: &str, epoch: i32) -> ConsumerGroupHeartbeatRequest {
    ConsumerGroupHeartbeatRequest::default()
        .with_group_id(group_id(GROUP))
        .with_member_id(str_bytes(id))
        .with_member_epoch(epoch)
}

/// Builds the first heartbeat of a member that subscribes to these topics.
pub(super) fn join_request(id: &str, topics: &[&str]) -> ConsumerGroupHeartbeatRequest {
    heartbeat_request(id, 0)
        .with_rebalance_timeout_ms(60_000)
        .with_subscribed_topic_names(Some(topics.iter().map(|name| topic_name(name)).collect()))
        .with_topic_partitions(Some(Vec::new()))
}

impl Harness {
    pub(super) fn heartbeat(&mut self, request: ConsumerGroupHeartbeatRequest) -> ConsumerGroupHeartbeatResponse {
        match self.call(1, RequestKind::ConsumerGroupHeartbeat(request)) {
            ResponseKind::ConsumerGroupHeartbeat(response) => response,
            other => panic!("{other:?}"),
        }
    }

    pub(super) fn heartbeat_error(&mut self, request: ConsumerGroupHeartbeatRequest) -> (ErrorCode, String) {
        let response = self.heartbeat(request);
        (
            ErrorCode::from_code(response.error_code),
            response.error_message.map(|text| text.to_string()).unwrap_or_default(),
        )
    }

    /// Adds a consumer that subscribes to `orders` to the group.
    pub(super) fn join_consumer(&mut self, id: &str, instance: Option<&str>) -> Consumer {
        let mut consumer =
            Consumer { id: id.into(), epoch: 0, owned: Vec::new(), instance: instance.map(str::to_owned) };
        let request = join_request(id, &["orders"]).with_instance_id(instance.map(str_bytes));
        let response = self.heartbeat(request);
        consumer.apply_response(&response);
        consumer
    }

    /// Sends a heartbeat that acknowledges the current assignment, applies the response and returns the owned partitions.
    pub(super) fn reconcile(&mut self, consumer: &mut Consumer) -> Vec<i32> {
        let owned = TopicPartitions::default().with_topic_id(id_of("orders")).with_partitions(consumer.owned.clone());
        let partitions = if consumer.owned.is_empty() { Vec::new() } else { vec![owned] };
        let request = heartbeat_request(&consumer.id, consumer.epoch)
            .with_instance_id(consumer.instance.as_deref().map(str_bytes))
            .with_topic_partitions(Some(partitions));
        let response = self.heartbeat(request);
        consumer.apply_response(&response);
        consumer.owned.clone()
    }

    /// Sends a heartbeat from every consumer each second until the group is stable.
    pub(super) fn run_until_stable(&mut self, consumers: &mut [&mut Consumer]) {
        for _ in 0..20 {
            self.advance_ms(1000);
            consumers.iter_mut().for_each(|consumer| drop(self.reconcile(consumer)));
            if self.state() == "Stable" {
                return;
            }
        }
        panic!("the group is still {}", self.state());
    }
}

impl Consumer {
    fn apply_response(&mut self, response: &ConsumerGroupHeartbeatResponse) {
        assert_eq!(response.error_code, 0, "{response:?}");
        self.epoch = response.member_epoch;
        if let Some(assignment) = &response.assignment {
            self.owned = assignment.topic_partitions.iter().flat_map(|topic| topic.partitions.clone()).collect();
        }
    }
}
