//! Cooperative rebalances of a classic group, with an assignor that the application runs.

use super::RebalanceStep;
use crate::TopicPartition;
use crate::consumer::coordinator::MemberState;
use crate::consumer::{Consumer, protocol};
use bytes::Bytes;
use ottla_collections::OrderedMap;
use ottla_wire::messages::{
    JoinGroupResponse, join_group_request::JoinGroupRequestProtocol, sync_group_request::SyncGroupRequestAssignment,
};
use ottla_wire::str_bytes;
use ottla_world::Context;
use std::collections::BTreeMap;

/// The protocol name of Kafka's `StreamsPartitionAssignor`.
pub(crate) const ASSIGNOR_NAME: &str = "stream";

/// A member's subscription, as passed to the leader's assignor. Both fields are empty if it is malformed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AssignorSubscription {
    /// The partitions that the member still owns.
    pub owned: Vec<TopicPartition>,
    /// The assignor's data.
    pub user_data: Bytes,
}

/// The assignment of one member.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionsAndUserData {
    /// The assigned partitions, sorted.
    pub partitions: Vec<TopicPartition>,
    /// The assignor's data.
    pub user_data: Bytes,
}

impl Consumer {
    /// Makes the consumer join a classic group with the assignor `stream`, which the application runs (see [`RebalanceStep`]).
    /// Such a consumer does not leave its group when it closes.
    #[must_use]
    pub fn with_streams_assignor(mut self) -> Consumer {
        self.config.is_consumer_protocol = false;
        self.config.assignors.clear();
        self.streams = Some(Box::default());
        self
    }

    /// Makes a member of a classic group rejoin at its next poll.
    pub fn enforce_rebalance(&mut self, reason: &str) {
        if !self.config.is_consumer_protocol {
            self.coordinator.request_rejoin(reason);
        }
    }

    /// Answers [`RebalanceStep::Join`]. At any other step, it does nothing.
    pub fn join_group(&mut self, cx: &mut Context<'_>, user_data: Bytes) {
        if self.rebalance_step() != Some(&RebalanceStep::Join) {
            return;
        }
        self.set_rebalance_step(None);
        self.coordinator.snapshot = None;
        let topics: Vec<String> = self.subscription.topics.iter().cloned().collect();
        let (owned, generation) = (self.assignment(), self.coordinator.generation);
        let metadata =
            protocol::subscription_with(Some(user_data), &topics, &owned, generation, &self.config.client_rack);
        let protocol = JoinGroupRequestProtocol::default().with_name(str_bytes(ASSIGNOR_NAME)).with_metadata(metadata);
        self.send_join_request(cx, vec![protocol]);
    }

    /// Answers [`RebalanceStep::Assign`] with the assignments by member ID. At any other step, it does nothing.
    pub fn sync_group(&mut self, cx: &mut Context<'_>, assignments: BTreeMap<String, PartitionsAndUserData>) {
        if !matches!(self.rebalance_step(), Some(RebalanceStep::Assign(_))) {
            return;
        }
        self.set_rebalance_step(None);
        self.coordinator.snapshot = Some(OrderedMap::new());
        let assignments = assignments.into_iter().map(|(member, assignment)| {
            SyncGroupRequestAssignment::default()
                .with_member_id(str_bytes(&member))
                .with_assignment(protocol::assignment_with(Some(assignment.user_data), &assignment.partitions))
        });
        self.send_sync(cx, assignments.collect());
    }

    /// Drops the assignment of a fenced member, and stops at [`RebalanceStep::Join`] if the member must join.
    pub(in crate::consumer) fn advance_streams_join(&mut self, cx: &mut Context<'_>) {
        let step = self.rebalance_step();
        let has_assignment =
            !self.subscription.partitions.is_empty() || matches!(step, Some(RebalanceStep::PartitionsAssigned(_)));
        if matches!(step, Some(RebalanceStep::Assign(_))) && self.coordinator.state != MemberState::Completing {
            self.set_rebalance_step(None);
            self.retry_join(cx, "UnknownMemberIdException", 0);
        }
        if has_assignment && self.coordinator.generation < 0 {
            self.lose_assignment();
        }
        if self.is_processing || self.has_failed_heartbeat() || !self.ensure_coordinator(cx) {
            return;
        }
        self.extend_metadata_snapshot();
        let is_idle = !self.coordinator.join_in_flight && self.rebalance_step().is_none();
        if is_idle && self.rejoin_needed() && self.coordinator.join_retry_at <= cx.now() {
            self.set_rebalance_step(Some(RebalanceStep::Join));
        }
    }

    /// Makes the leader watch each subscribed topic once it is in the metadata. The appearance of a repartition topic that the
    /// assignor has just created must not cause another rebalance.
    fn extend_metadata_snapshot(&mut self) {
        let Some(snapshot) = &mut self.coordinator.snapshot else { return };
        for topic in &self.subscription.topics {
            if !snapshot.contains_key(topic) {
                snapshot.extend(self.network.metadata.partition_count(topic).map(|count| (topic.clone(), count)));
            }
        }
    }

    pub(in crate::consumer) fn request_assignment(&mut self, response: &JoinGroupResponse) {
        let members = response.members.iter().map(|member| {
            let (subscription, user_data) =
                protocol::read_subscription_and_user_data(&member.metadata).unwrap_or_default();
            let user_data = user_data.unwrap_or_default();
            (member.member_id.to_string(), AssignorSubscription { owned: subscription.owned, user_data })
        });
        self.set_rebalance_step(Some(RebalanceStep::Assign(members.collect())));
    }

    pub(in crate::consumer) fn offer_partitions(&mut self, partitions: Vec<TopicPartition>, assignment: &Bytes) {
        self.remember_generation();
        let user_data = protocol::read_assignment_user_data(assignment).unwrap_or_default();
        self.set_rebalance_step(Some(RebalanceStep::PartitionsAssigned(PartitionsAndUserData {
            partitions,
            user_data,
        })));
    }
}
