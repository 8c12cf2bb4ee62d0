//! Heartbeats of a member of a consumer group. Serves `membership`; invariant: a heartbeat holds what changed since the last one that was
//! answered, and all when the member joins or an answer is missing (Kafka's `ConsumerHeartbeatRequestManager`).

use super::membership::{LocalAssignment, MEMBERSHIP_LOGGER, Phase};
use super::{Consumer, PendingRequest};
use crate::JavaError;
use crate::network::Outcome;
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind, Uuid, group_id,
    messages::{
        ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse,
        consumer_group_heartbeat_request::TopicPartitions,
    },
    str_bytes, topic_name,
};
use ottla_world::Context;
use std::collections::BTreeSet;

const LOGGER: &str = "org.apache.kafka.clients.consumer.internals.ConsumerHeartbeatRequestManager";
const REQUEST: &str = "ConsumerGroupHeartbeatRequest";
/// A member that leaves.
const LEFT_EPOCH: i32 = -1;
/// A static member that will be back.
const AWAY_EPOCH: i32 = -2;
const NOT_SUPPORTED: &str = "The cluster does not support the new CONSUMER group protocol. Set group.protocol=classic on the \
                             consumer configs to revert to the CLASSIC protocol until the cluster is upgraded.";

/// What the coordinator was told last.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sent {
    has_settings: bool,
    topics: Option<BTreeSet<String>>,
    local: Option<LocalAssignment>,
}

/// The warning of a member that leaves its group while it knows no coordinator.
pub(crate) fn leave_skipped(member_id: &str, epoch: i32) -> String {
    format!(
        "Heartbeat to leave group cannot be sent (most probably due to coordinator not known/available). Member {member_id} \
         with epoch {epoch} will transition to UNSUBSCRIBED."
    )
}

impl Consumer {
    /// Leaves if the application did not poll in time; true if so.
    pub(super) fn polls_too_rarely(&mut self, cx: &mut Context<'_>) -> bool {
        if self.coordinator.poll_deadline > cx.now() {
            return false;
        }
        self.network.log.warn(
            LOGGER,
            "Consumer poll timeout has expired. This means the time between subsequent calls to poll() was longer than the \
             configured max.poll.interval.ms, which typically implies that the poll loop is spending too much time processing \
             messages. You can address this either by increasing max.poll.interval.ms or by reducing the maximum size of batches \
             returned in poll() with max.poll.records.",
        );
        self.note_late_poll(cx);
        self.leave_consumer_group(cx);
        self.lose_assignment();
        self.membership.phase = Phase::Stale;
        true
    }

    /// The application polls again after it was away for too long.
    pub(super) fn rejoin_if_stale(&mut self, cx: &mut Context<'_>) {
        if self.membership.phase == Phase::Stale {
            let late_us = cx.now().as_micros().saturating_sub(self.coordinator.poll_deadline.as_micros());
            let text = format!(
                "Time between subsequent calls to poll() was longer than the configured max.poll.interval.ms, exceeded \
                 approximately by {} ms. Member {} will rejoin the group now.",
                late_us / 1000,
                self.coordinator.member_id
            );
            self.network.log.warn(LOGGER, text);
            self.enter_group(cx);
        }
    }

    /// Joining and having come to an assignment are told at once, all else in its time.
    pub(super) fn maybe_send_heartbeat(&mut self, cx: &mut Context<'_>) {
        let (now, membership) = (cx.now(), &self.membership);
        let is_urgent = matches!(membership.phase, Phase::Joining | Phase::Acknowledging);
        let is_due = is_urgent || membership.next_heartbeat <= now;
        if membership.in_flight || membership.retry_at > now || !is_due {
            return;
        }
        let Some(node) = self.coordinator.node.clone() else { return };
        let body = self.heartbeat_request();
        self.acknowledged();
        self.membership.in_flight = true;
        self.membership.next_heartbeat = now.plus_millis(self.membership.interval_ms);
        let stay = self.membership.stay;
        self.ask(cx, &node, RequestKind::ConsumerGroupHeartbeat(body), (0, 1), PendingRequest::Beat(stay));
    }

    fn heartbeat_request(&mut self) -> ConsumerGroupHeartbeatRequest {
        let says_all = self.membership.phase == Phase::Joining;
        let sent = &mut self.membership.sent;
        let mut body = ConsumerGroupHeartbeatRequest::default()
            .with_group_id(group_id(self.config.group_id.as_deref().unwrap_or_default()))
            .with_member_id(str_bytes(&self.coordinator.member_id))
            .with_member_epoch(self.coordinator.generation.max(0))
            .with_instance_id(self.config.group_instance_id.as_deref().map(str_bytes));
        if says_all || !sent.has_settings {
            body.rebalance_timeout_ms = i32::try_from(self.config.max_poll_interval_ms).unwrap_or(i32::MAX);
            body.server_assignor = self.config.remote_assignor.as_deref().map(str_bytes);
            sent.has_settings = true;
        }
        if says_all || sent.topics.as_ref() != Some(&self.subscription.topics) {
            let names = self.subscription.topics.iter().map(|name| topic_name(name));
            body.subscribed_topic_names = Some(names.collect());
            sent.topics = Some(self.subscription.topics.clone());
        }
        if says_all || sent.local.as_ref() != Some(&self.membership.current) {
            let row = |(id, partitions): (&Uuid, &BTreeSet<i32>)| {
                TopicPartitions::default().with_topic_id(*id).with_partitions(partitions.iter().copied().collect())
            };
            body.topic_partitions = Some(self.membership.current.partitions.iter().map(row).collect());
            sent.local = Some(self.membership.current.clone());
        }
        if says_all && !self.config.client_rack.is_empty() {
            body.rack_id = Some(str_bytes(&self.config.client_rack));
        }
        body
    }

    /// Tells the coordinator that it leaves, once, whatever the answer; true if there was somebody to tell.
    pub(super) fn leave_consumer_group(&mut self, cx: &mut Context<'_>) -> bool {
        let node = self.coordinator.node.clone().filter(|_| self.membership.is_in_group());
        let epoch = if self.config.group_instance_id.is_some() { AWAY_EPOCH } else { LEFT_EPOCH };
        if node.is_none() && self.membership.is_in_group() {
            let text = leave_skipped(&self.coordinator.member_id, epoch);
            self.network.log.warn(MEMBERSHIP_LOGGER, text);
        }
        if let Some(node) = &node {
            let body = ConsumerGroupHeartbeatRequest::default()
                .with_group_id(group_id(self.config.group_id.as_deref().unwrap_or_default()))
                .with_member_id(str_bytes(&self.coordinator.member_id))
                .with_member_epoch(epoch)
                .with_instance_id(self.config.group_instance_id.as_deref().map(str_bytes));
            self.ask(cx, node, RequestKind::ConsumerGroupHeartbeat(body), (0, 1), PendingRequest::Leave);
        }
        self.membership.phase = Phase::Outside;
        self.set_member_epoch(0);
        node.is_some()
    }

    /// Takes the answer to a heartbeat of this stay in the group.
    pub(super) fn beat_answered(&mut self, cx: &mut Context<'_>, stay: u64, outcome: &Outcome) {
        if stay != self.membership.stay || !self.membership.is_in_group() {
            return;
        }
        self.membership.in_flight = false;
        let response = match outcome {
            Outcome::Response(response) => match response.as_ref() {
                ResponseKind::ConsumerGroupHeartbeat(response) => response,
                _ => return,
            },
            Outcome::Unsupported => {
                let text = "The node does not support CONSUMER_GROUP_HEARTBEAT";
                self.network.log.error(
                    LOGGER,
                    format!("{REQUEST} failed due to unsupported version while sending request: {text}"),
                );
                return self.fatal(JavaError::kafka("UnsupportedVersionException", NOT_SUPPORTED));
            }
            _ => {
                self.beat_later(cx);
                return self.coordinator_lost(cx, true);
            }
        };
        self.coordinator_answered();
        match ErrorCode::from_code(response.error_code) {
            ErrorCode::None => self.beat_accepted(cx, response),
            error => self.beat_refused(cx, error, response.error_message.as_deref().unwrap_or_default()),
        }
    }

    fn beat_accepted(&mut self, cx: &Context<'_>, response: &ConsumerGroupHeartbeatResponse) {
        let interval_ms = u64::try_from(response.heartbeat_interval_ms).unwrap_or(0);
        if interval_ms != self.membership.interval_ms {
            self.membership.interval_ms = interval_ms;
            self.membership.next_heartbeat = cx.now().plus_millis(interval_ms);
        }
        self.membership.failures = 0;
        if response.member_epoch < 0 {
            return;
        }
        self.set_member_epoch(response.member_epoch);
        if let Some(assignment) = &response.assignment {
            let row = |topic: &ottla_wire::messages::consumer_group_heartbeat_response::TopicPartitions| {
                (topic.topic_id, topic.partitions.iter().copied().collect())
            };
            self.take_target(assignment.topic_partitions.iter().map(row).collect());
        }
    }

    /// Everything is said again after a while.
    fn beat_later(&mut self, cx: &mut Context<'_>) {
        let backoff_ms = self.config.retry.draw_ms(cx.rng(), self.membership.failures);
        self.membership.failures = self.membership.failures.saturating_add(1);
        self.membership.sent = Sent::default();
        self.membership.retry_at = cx.now().plus_millis(backoff_ms);
        self.membership.next_heartbeat = cx.now();
    }

    fn beat_refused(&mut self, cx: &mut Context<'_>, error: ErrorCode, message: &str) {
        self.beat_later(cx);
        let instance = self.config.group_instance_id.clone().unwrap_or_else(|| "null".to_owned());
        let text = match error {
            ErrorCode::CoordinatorLoadInProgress => return,
            error if Consumer::is_lost_coordinator(error) => {
                // As soon as there is another one.
                self.membership.retry_at = cx.now();
                return self.coordinator_lost(cx, false);
            }
            ErrorCode::FencedMemberEpoch | ErrorCode::UnknownMemberId => return self.fenced(cx),
            ErrorCode::UnsupportedVersion => {
                let text =
                    format!("{REQUEST} failed due to unsupported version response on broker side: {NOT_SUPPORTED}");
                self.network.log.error(LOGGER, text);
                return self.fatal(JavaError::from_error_code(error, Some(NOT_SUPPORTED)));
            }
            ErrorCode::InvalidRequest | ErrorCode::GroupMaxSizeReached | ErrorCode::UnsupportedAssignor => {
                format!("{REQUEST} failed due to {error}: {message}")
            }
            ErrorCode::UnreleasedInstanceId => {
                format!("{REQUEST} failed due to unreleased instance id {instance}: {message}")
            }
            ErrorCode::FencedInstanceId => format!(
                "{REQUEST} failed due to fenced instance id {instance}: {message}. This is expected in the case that the member \
                 was removed from the group by an admin client, and another member joined using the same group instance id."
            ),
            _ => format!("{REQUEST} failed due to unexpected error {error}: {message}"),
        };
        self.network.log.error(LOGGER, text);
        self.fatal(JavaError::from_error_code(error, Some(message)));
    }
}
