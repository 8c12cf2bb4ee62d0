//! Heartbeats under the KIP-848 protocol (Kafka's `ConsumerHeartbeatRequestManager`). A heartbeat omits the settings,
//! subscription and assignment if they are unchanged, except on joining or after a failure.

use super::membership::{LocalAssignment, Phase};
use super::streams::STREAMS_PROTOCOL;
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

/// The member epoch that means the member is leaving.
const LEAVE_GROUP_MEMBER_EPOCH: i32 = -1;
/// The member epoch that means a static member is leaving temporarily.
const LEAVE_GROUP_STATIC_MEMBER_EPOCH: i32 = -2;

/// The names and texts that differ between the consumer protocol and the streams protocol.
#[derive(Clone, Copy, Debug)]
pub(crate) struct HeartbeatProtocol {
    pub(super) api: &'static str,
    pub(super) request: &'static str,
    pub(super) logger: &'static str,
    pub(super) membership_logger: &'static str,
    pub(super) not_supported: &'static str,
}

const CONSUMER_PROTOCOL: HeartbeatProtocol = HeartbeatProtocol {
    api: "CONSUMER_GROUP_HEARTBEAT",
    request: "ConsumerGroupHeartbeatRequest",
    logger: "org.apache.kafka.clients.consumer.internals.ConsumerHeartbeatRequestManager",
    membership_logger: "org.apache.kafka.clients.consumer.internals.ConsumerMembershipManager",
    not_supported: "The cluster does not support the new CONSUMER group protocol. Set group.protocol=classic on the \
                    consumer configs to revert to the CLASSIC protocol until the cluster is upgraded.",
};

/// The fields last sent to the coordinator.
#[derive(Clone, Debug, Default)]
pub(crate) struct SentFields {
    has_settings: bool,
    topics: Option<BTreeSet<String>>,
    pub(super) local_assignment: Option<LocalAssignment>,
}

/// The warning logged when a member leaves while its coordinator is unknown.
pub(crate) fn leave_skipped_warning(member_id: &str, epoch: i32) -> String {
    format!(
        "Heartbeat to leave group cannot be sent (most probably due to coordinator not known/available). Member {member_id} \
         with epoch {epoch} will transition to UNSUBSCRIBED."
    )
}

impl Consumer {
    pub(super) fn heartbeat_protocol(&self) -> HeartbeatProtocol {
        if self.streams.is_some() { STREAMS_PROTOCOL } else { CONSUMER_PROTOCOL }
    }

    /// Leaves the group and returns true if `max.poll.interval.ms` was exceeded.
    pub(super) fn leave_if_poll_expired(&mut self, cx: &mut Context<'_>) -> bool {
        if self.coordinator.poll_deadline > cx.now() {
            return false;
        }
        self.network.log.warn(
            self.heartbeat_protocol().logger,
            "Consumer poll timeout has expired. This means the time between subsequent calls to poll() was longer than the \
             configured max.poll.interval.ms, which typically implies that the poll loop is spending too much time processing \
             messages. You can address this either by increasing max.poll.interval.ms or by reducing the maximum size of batches \
             returned in poll() with max.poll.records.",
        );
        self.record_poll_timeout(cx);
        self.leave_consumer_group(cx);
        self.lose_assignment();
        self.membership.phase = Phase::Stale;
        true
    }

    /// Rejoins when the application polls again after exceeding `max.poll.interval.ms`.
    pub(super) fn rejoin_if_stale(&mut self, cx: &mut Context<'_>) {
        if self.membership.phase == Phase::Stale {
            let late_us = cx.now().as_micros().saturating_sub(self.coordinator.poll_deadline.as_micros());
            let text = format!(
                "Time between subsequent calls to poll() was longer than the configured max.poll.interval.ms, exceeded \
                 approximately by {} ms. Member {} will rejoin the group now.",
                late_us / 1000,
                self.coordinator.member_id
            );
            self.network.log.warn(self.heartbeat_protocol().logger, text);
            self.transition_to_joining(cx);
        }
    }

    /// Sends a heartbeat if the interval has elapsed, or immediately to join or to acknowledge an assignment.
    pub(super) fn maybe_send_heartbeat(&mut self, cx: &mut Context<'_>) {
        let (now, membership) = (cx.now(), &self.membership);
        let is_urgent = matches!(membership.phase, Phase::Joining | Phase::Acknowledging);
        let is_due = is_urgent || membership.next_heartbeat <= now;
        if membership.in_flight || membership.retry_at > now || !is_due {
            return;
        }
        let Some(node) = self.coordinator.node.clone() else { return };
        let pending = PendingRequest::ConsumerHeartbeat(self.membership.join_count);
        if self.streams.is_some() {
            let body = self.streams_heartbeat();
            self.send_streams_heartbeat(cx, &node, body, pending);
        } else {
            let body = RequestKind::ConsumerGroupHeartbeat(self.heartbeat_request());
            self.send_request(cx, &node, body, (0, 1), pending);
        }
        self.on_heartbeat_generated();
        self.membership.in_flight = true;
        self.membership.next_heartbeat = now.plus_millis(self.membership.interval_ms);
    }

    /// A heartbeat that only identifies the member.
    fn empty_heartbeat(&self, epoch: i32) -> ConsumerGroupHeartbeatRequest {
        ConsumerGroupHeartbeatRequest::default()
            .with_group_id(group_id(self.config.group_id.as_deref().unwrap_or_default()))
            .with_member_id(str_bytes(&self.coordinator.member_id))
            .with_member_epoch(epoch)
            .with_instance_id(self.config.group_instance_id.as_deref().map(str_bytes))
    }

    fn heartbeat_request(&mut self) -> ConsumerGroupHeartbeatRequest {
        let send_all_fields = self.membership.phase == Phase::Joining;
        let mut body = self.empty_heartbeat(self.coordinator.generation.max(0));
        let sent = &mut self.membership.sent;
        if send_all_fields || !sent.has_settings {
            body.rebalance_timeout_ms = i32::try_from(self.config.max_poll_interval_ms).unwrap_or(i32::MAX);
            body.server_assignor = self.config.remote_assignor.as_deref().map(str_bytes);
            sent.has_settings = true;
        }
        if send_all_fields || sent.topics.as_ref() != Some(&self.subscription.topics) {
            let names = self.subscription.topics.iter().map(|name| topic_name(name));
            body.subscribed_topic_names = Some(names.collect());
            sent.topics = Some(self.subscription.topics.clone());
        }
        if send_all_fields || sent.local_assignment.as_ref() != Some(&self.membership.current) {
            let to_topic_partitions = |(id, partitions): (&Uuid, &BTreeSet<i32>)| {
                TopicPartitions::default().with_topic_id(*id).with_partitions(partitions.iter().copied().collect())
            };
            body.topic_partitions = Some(self.membership.current.partitions.iter().map(to_topic_partitions).collect());
            sent.local_assignment = Some(self.membership.current.clone());
        }
        if send_all_fields && !self.config.client_rack.is_empty() {
            body.rack_id = Some(str_bytes(&self.config.client_rack));
        }
        body
    }

    /// Leaves the group with a single heartbeat, which is not retried. Returns whether it was sent.
    pub(super) fn leave_consumer_group(&mut self, cx: &mut Context<'_>) -> bool {
        let node = self.coordinator.node.clone().filter(|_| self.membership.is_in_group());
        let epoch = if self.config.group_instance_id.is_some() {
            LEAVE_GROUP_STATIC_MEMBER_EPOCH
        } else {
            LEAVE_GROUP_MEMBER_EPOCH
        };
        if node.is_none() && self.membership.is_in_group() {
            let text = leave_skipped_warning(&self.coordinator.member_id, epoch);
            self.network.log.warn(self.heartbeat_protocol().membership_logger, text);
        }
        if let Some(node) = &node {
            if self.streams.is_some() {
                self.send_streams_heartbeat(cx, node, self.empty_streams_heartbeat(epoch), PendingRequest::Leave);
            } else {
                let body = RequestKind::ConsumerGroupHeartbeat(self.empty_heartbeat(epoch));
                self.send_request(cx, node, body, (0, 1), PendingRequest::Leave);
            }
        }
        self.membership.phase = Phase::Unsubscribed;
        self.set_member_epoch(0);
        node.is_some()
    }

    /// Handles a heartbeat response, unless the member has left or rejoined since the request.
    pub(super) fn handle_consumer_heartbeat_response(
        &mut self,
        cx: &mut Context<'_>,
        join_count: u64,
        outcome: &Outcome,
    ) {
        if join_count != self.membership.join_count || !self.membership.is_in_group() {
            return;
        }
        self.membership.in_flight = false;
        let response = match outcome {
            Outcome::Response(response) => match response.as_ref() {
                ResponseKind::ConsumerGroupHeartbeat(response) => response,
                _ => return,
            },
            Outcome::Streams(response) => return self.handle_streams_response(cx, response),
            Outcome::Unsupported => {
                let HeartbeatProtocol { api, request, logger, not_supported, .. } = self.heartbeat_protocol();
                let text = format!("The node does not support {api}");
                self.network.log.error(
                    logger,
                    format!("{request} failed due to unsupported version while sending request: {text}"),
                );
                return self.transition_to_fatal(JavaError::kafka("UnsupportedVersionException", not_supported));
            }
            _ => {
                self.schedule_heartbeat_retry(cx);
                return self.mark_coordinator_unknown(cx, true);
            }
        };
        self.reset_coordinator_backoff();
        match ErrorCode::from_code(response.error_code) {
            ErrorCode::None => self.on_heartbeat_success(cx, response),
            error => self.on_heartbeat_error(cx, error, response.error_message.as_deref().unwrap_or_default()),
        }
    }

    /// Applies the interval and the epoch of a successful heartbeat. Returns false if the epoch says that the member has left.
    pub(super) fn accept_heartbeat(&mut self, cx: &Context<'_>, interval_ms: i32, member_epoch: i32) -> bool {
        let interval_ms = u64::try_from(interval_ms).unwrap_or(0);
        if interval_ms != self.membership.interval_ms {
            self.membership.interval_ms = interval_ms;
            self.membership.next_heartbeat = cx.now().plus_millis(interval_ms);
        }
        self.membership.failures = 0;
        if member_epoch >= 0 {
            self.set_member_epoch(member_epoch);
        }
        member_epoch >= 0
    }

    fn on_heartbeat_success(&mut self, cx: &Context<'_>, response: &ConsumerGroupHeartbeatResponse) {
        if !self.accept_heartbeat(cx, response.heartbeat_interval_ms, response.member_epoch) {
            return;
        }
        if let Some(assignment) = &response.assignment {
            let to_topic_partitions =
                |topic: &ottla_wire::messages::consumer_group_heartbeat_response::TopicPartitions| {
                    (topic.topic_id, topic.partitions.iter().copied().collect())
                };
            self.set_target_assignment(assignment.topic_partitions.iter().map(to_topic_partitions).collect());
        }
    }

    /// Schedules a full heartbeat after a backoff.
    fn schedule_heartbeat_retry(&mut self, cx: &mut Context<'_>) {
        let backoff_ms = self.config.retry.delay_ms(cx.rng(), self.membership.failures);
        self.membership.failures = self.membership.failures.saturating_add(1);
        self.membership.sent = SentFields::default();
        self.membership.retry_at = cx.now().plus_millis(backoff_ms);
        self.membership.next_heartbeat = cx.now();
    }

    pub(super) fn on_heartbeat_error(&mut self, cx: &mut Context<'_>, error: ErrorCode, message: &str) {
        self.schedule_heartbeat_retry(cx);
        let HeartbeatProtocol { request, logger, not_supported, .. } = self.heartbeat_protocol();
        let instance = self.config.group_instance_id.clone().unwrap_or_else(|| "null".to_owned());
        let text = match error {
            ErrorCode::CoordinatorLoadInProgress => return,
            error if Consumer::is_coordinator_error(error) => {
                // Retry as soon as the new coordinator is found.
                self.membership.retry_at = cx.now();
                return self.mark_coordinator_unknown(cx, false);
            }
            ErrorCode::FencedMemberEpoch | ErrorCode::UnknownMemberId => return self.transition_to_fenced(cx),
            ErrorCode::GroupAuthorizationFailed => {
                let error = self.group_authorization_error();
                let text = format!("{request} failed due to group authorization failure: {}", error.text());
                self.network.log.error(logger, text);
                return self.transition_to_fatal(error);
            }
            // This error is not fatal: the member recovers once it is authorized to describe the topics.
            ErrorCode::TopicAuthorizationFailed => {
                let (id, state) = (&self.coordinator.member_id, self.membership.phase.name());
                let text = format!("{request} failed for member {id} with state {state} due to {error}: {message}");
                self.network.log.error(logger, text);
                return self.fail(JavaError::from_error_code(error, None));
            }
            ErrorCode::UnsupportedVersion => {
                let text =
                    format!("{request} failed due to unsupported version response on broker side: {not_supported}");
                self.network.log.error(logger, text);
                return self.transition_to_fatal(JavaError::from_error_code(error, Some(not_supported)));
            }
            ErrorCode::InvalidRequest
            | ErrorCode::GroupMaxSizeReached
            | ErrorCode::UnsupportedAssignor
            | ErrorCode::StreamsInvalidTopology
            | ErrorCode::StreamsInvalidTopologyEpoch
            | ErrorCode::StreamsTopologyFenced => {
                format!("{request} failed due to {error}: {message}")
            }
            ErrorCode::UnreleasedInstanceId => {
                format!("{request} failed due to unreleased instance id {instance}: {message}")
            }
            ErrorCode::FencedInstanceId => format!(
                "{request} failed due to fenced instance id {instance}: {message}. This is expected in the case that the member \
                 was removed from the group by an admin client, and another member joined using the same group instance id."
            ),
            _ => format!("{request} failed due to unexpected error {error}: {message}"),
        };
        self.network.log.error(logger, text);
        self.transition_to_fatal(JavaError::from_error_code(error, Some(message)));
    }
}
