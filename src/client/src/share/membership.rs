//! Being a member of a share group (`ShareHeartbeatRequestManager`, `ShareMembershipManager`). Serves the share consumer; invariant: the
//! member reads what the last answer of its coordinator assigned to it, and nothing after it was thrown out.

use super::{PendingRequest, ShareConsumer};
use crate::network::{Outcome, coordinator_node_id};
use crate::{JavaError, Node, TopicPartition};
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind, Uuid, group_id, java,
    messages::{FindCoordinatorRequest, ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse},
    str_bytes, topic_name,
};
use ottla_world::{Context, Time};
use std::collections::BTreeMap;

const LOGGER: &str = "org.apache.kafka.clients.consumer.internals.ShareHeartbeatRequestManager";
const JOINS: i32 = 0;
const LEAVES: i32 = -1;

/// What a member knows of its group.
#[derive(Clone, Debug)]
pub(super) struct Membership {
    /// Made by the member itself; empty before it joins.
    pub(super) member_id: String,
    /// 0 as long as it is not in the group.
    epoch: i32,
    /// The coordinator, under its own connection number.
    coordinator: Option<Node>,
    is_finding: bool,
    is_beating: bool,
    attempts: u32,
    /// When the coordinator is looked for again, and when it is spoken to.
    find_at: Time,
    beat_at: Time,
    /// Partitions by topic id; nothing before the first answer.
    assigned: Option<BTreeMap<Uuid, Vec<i32>>>,
    /// How often it left: answers to what it sent before do not count.
    stay: u64,
    /// When the owner has worked for too long; `None` while it polls.
    pub(super) poll_deadline: Option<Time>,
    /// It left for that, and comes back with the next poll.
    is_stale: bool,
    /// No answer will be better.
    has_failed: bool,
}

impl Default for Membership {
    fn default() -> Membership {
        Membership {
            member_id: String::new(),
            epoch: JOINS,
            coordinator: None,
            is_finding: false,
            is_beating: false,
            attempts: 0,
            find_at: Time::ZERO,
            beat_at: Time::ZERO,
            assigned: None,
            stay: 0,
            poll_deadline: None,
            is_stale: false,
            has_failed: false,
        }
    }
}

impl Membership {
    pub(super) fn wakeups(&self) -> impl Iterator<Item = Time> {
        let find = Some(self.find_at).filter(|_| self.coordinator.is_none() && !self.is_finding);
        let beat = Some(self.beat_at).filter(|_| self.coordinator.is_some() && !self.is_beating);
        let poll = self.poll_deadline.filter(|_| self.epoch > JOINS);
        [find, beat, poll].into_iter().flatten()
    }
}

impl ShareConsumer {
    /// What it reads, as far as the topics are known, with their ids.
    pub(super) fn assigned_partitions(&self) -> impl Iterator<Item = (TopicPartition, Uuid)> {
        let topics = self.membership.assigned.iter().flatten();
        let topics = topics.filter_map(|(id, all)| self.network.metadata.topic_of(*id).map(|name| (name, *id, all)));
        topics.flat_map(|(name, id, all)| all.iter().map(move |index| (TopicPartition::new(name, *index), id)))
    }

    /// Reports to the coordinator when it is time.
    pub(super) fn beat(&mut self, cx: &mut Context<'_>) {
        if self.topics.is_empty() || self.membership.has_failed || self.membership.is_stale {
            return;
        }
        if self.membership.epoch > JOINS && self.membership.poll_deadline.is_some_and(|at| at <= cx.now()) {
            return self.leave_for_a_while(cx);
        }
        if self.membership.member_id.is_empty() {
            self.membership.member_id = java::uuid_text(Uuid::from_bytes(cx.rng().uuid_bytes()));
        }
        if self.membership.is_beating || self.membership.beat_at > cx.now() {
            return;
        }
        if let Some(node) = self.find_coordinator(cx) {
            self.send_heartbeat(cx, &node);
        }
    }

    /// Tells the coordinator that it goes.
    pub(super) fn leave(&mut self, cx: &mut Context<'_>) {
        let is_in = self.membership.epoch > JOINS;
        let has_left = std::mem::replace(&mut self.membership.epoch, LEAVES) == LEAVES;
        if self.membership.coordinator.is_none() && !has_left && !self.membership.member_id.is_empty() {
            let text = crate::consumer::leave_skipped(&self.membership.member_id, LEAVES);
            self.network.log.warn("org.apache.kafka.clients.consumer.internals.ShareMembershipManager", text);
        }
        if let Some(node) = self.membership.coordinator.clone().filter(|_| is_in) {
            let request = self.heartbeat();
            self.ask(cx, &node, RequestKind::ShareGroupHeartbeat(request), (1, 1), PendingRequest::Leave);
        }
    }

    /// The owner works for longer than a poll may take: others shall have what it does not get to.
    fn leave_for_a_while(&mut self, cx: &mut Context<'_>) {
        self.network.log.warn(
            LOGGER,
            "Consumer poll timeout has expired. This means the time between subsequent calls to poll() was longer than the \
             configured max.poll.interval.ms, which typically implies that the poll loop is spending too much time processing \
             messages. You can address this either by increasing max.poll.interval.ms or by reducing the maximum size of batches \
             returned in poll() with max.poll.records.",
        );
        self.leave(cx);
        self.membership.stay += 1;
        self.membership.is_stale = true;
        self.membership.is_beating = false;
        self.membership.assigned = None;
    }

    /// The owner polls again after it was away for too long.
    pub(super) fn rejoin_if_stale(&mut self, now: Time) {
        if !std::mem::take(&mut self.membership.is_stale) {
            return;
        }
        let late_ms = self.membership.poll_deadline.map_or(0, |deadline| now.millis_since(deadline));
        let text = format!(
            "Time between subsequent calls to poll() was longer than the configured max.poll.interval.ms, exceeded \
             approximately by {late_ms} ms. Member {} will rejoin the group now.",
            self.membership.member_id
        );
        self.network.log.warn(LOGGER, text);
        self.membership.epoch = JOINS;
        self.membership.beat_at = now;
    }

    fn heartbeat(&self) -> ShareGroupHeartbeatRequest {
        ShareGroupHeartbeatRequest::default()
            .with_group_id(group_id(&self.config.group_id))
            .with_member_id(str_bytes(&self.membership.member_id))
            .with_member_epoch(self.membership.epoch)
    }

    fn send_heartbeat(&mut self, cx: &mut Context<'_>, node: &Node) {
        let mut request = self.heartbeat();
        if self.membership.epoch == JOINS {
            let topics = self.topics.iter().map(|topic| topic_name(topic)).collect();
            request = request.with_subscribed_topic_names(Some(topics));
            request.rack_id = self.config.client_rack.as_deref().map(str_bytes);
        }
        self.membership.is_beating = true;
        self.ask(
            cx,
            node,
            RequestKind::ShareGroupHeartbeat(request),
            (1, 1),
            PendingRequest::Heartbeat(self.membership.stay),
        );
    }

    fn find_coordinator(&mut self, cx: &mut Context<'_>) -> Option<Node> {
        let now = cx.now();
        if let Some(node) = &self.membership.coordinator {
            if !self.network.has_failed(node.id) || self.network.can_connect_at(node.id) <= Some(now) {
                return Some(node.clone());
            }
            self.lose_coordinator(cx);
        }
        if self.membership.is_finding || self.membership.find_at > now {
            return None;
        }
        let Some(node) = self.network.least_loaded(cx) else {
            self.find_later(cx);
            return None;
        };
        let key = vec![str_bytes(&self.config.group_id)];
        let body = FindCoordinatorRequest::default().with_key_type(0).with_coordinator_keys(key);
        self.membership.is_finding = true;
        self.ask(cx, &node, RequestKind::FindCoordinator(body), (4, 6), PendingRequest::FindCoordinator);
        None
    }

    fn find_later(&mut self, cx: &mut Context<'_>) {
        let backoff_ms = self.config.retry.draw_ms(cx.rng(), self.membership.attempts);
        self.membership.attempts = self.membership.attempts.saturating_add(1);
        self.membership.find_at = cx.now().plus_millis(backoff_ms);
        self.network.metadata.request_update();
    }

    fn lose_coordinator(&mut self, cx: &mut Context<'_>) {
        self.membership.coordinator = None;
        self.find_later(cx);
    }

    pub(super) fn coordinator_found(&mut self, cx: &mut Context<'_>, outcome: &Outcome) {
        self.membership.is_finding = false;
        let found = match outcome {
            Outcome::Response(response) => match response.as_ref() {
                ResponseKind::FindCoordinator(response) => response.coordinators.first(),
                _ => None,
            },
            _ => None,
        };
        let Some(answer) = found else { return self.find_later(cx) };
        match ErrorCode::from_code(answer.error_code) {
            ErrorCode::None => {
                let port = u16::try_from(answer.port).unwrap_or(0);
                let node = Node::new(coordinator_node_id(answer.node_id.0), answer.host.to_string(), port);
                self.membership.attempts = 0;
                self.membership.coordinator = Some(node);
            }
            error => {
                if !error.is_retriable() {
                    self.fail(JavaError::from_error_code(error, answer.error_message.as_deref()));
                }
                self.find_later(cx);
            }
        }
    }

    /// Takes the answer to a heartbeat of this stay in the group.
    pub(super) fn heartbeat_answered(&mut self, cx: &mut Context<'_>, stay: u64, outcome: &Outcome) {
        if stay != self.membership.stay {
            return;
        }
        self.membership.is_beating = false;
        let now = cx.now();
        let answer = match outcome {
            Outcome::Response(response) => match response.as_ref() {
                ResponseKind::ShareGroupHeartbeat(response) => response,
                _ => return,
            },
            Outcome::Unsupported => {
                let text = "The cluster does not support the share group protocol. To use share groups, the cluster must have the \
                            share group protocol enabled.";
                return self.give_up(JavaError::kafka("UnsupportedVersionException", text));
            }
            _ => {
                self.membership.beat_at = now.plus_millis(self.config.retry.initial_ms);
                return self.lose_coordinator(cx);
            }
        };
        let error = ErrorCode::from_code(answer.error_code);
        let again = now.plus_millis(self.config.retry.initial_ms);
        match error {
            ErrorCode::None => self.take_heartbeat(now, answer),
            ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable => {
                self.membership.beat_at = again;
                self.lose_coordinator(cx);
            }
            ErrorCode::CoordinatorLoadInProgress => self.membership.beat_at = again,
            ErrorCode::UnknownMemberId | ErrorCode::FencedMemberEpoch => {
                // It was thrown out: it comes back as a new member, with nothing.
                self.membership.epoch = JOINS;
                self.membership.assigned = None;
                self.membership.beat_at = now;
            }
            error => {
                let message = answer.error_message.as_deref();
                let text = message.unwrap_or_else(|| error.message());
                let line = format!("ShareGroupHeartbeatRequest failed due to {error}: {text}");
                self.network.log.error(LOGGER, line);
                self.give_up(JavaError::from_error_code(error, message));
            }
        }
    }

    fn take_heartbeat(&mut self, now: Time, answer: &ShareGroupHeartbeatResponse) {
        let membership = &mut self.membership;
        membership.epoch = answer.member_epoch;
        membership.beat_at = now.plus_millis(u64::try_from(answer.heartbeat_interval_ms).unwrap_or(0).max(1));
        let Some(assignment) = &answer.assignment else { return };
        let topics = assignment.topic_partitions.iter();
        let assigned: BTreeMap<Uuid, Vec<i32>> = topics.map(|t| (t.topic_id, t.partitions.clone())).collect();
        if membership.assigned.as_ref() == Some(&assigned) {
            return;
        }
        // The coordinator hears at once that the member has its assignment.
        membership.beat_at = now;
        let unknown = assigned.keys().any(|id| self.network.metadata.topic_of(*id).is_none());
        membership.assigned = Some(assigned);
        if unknown {
            self.network.metadata.request_update();
        }
    }

    fn give_up(&mut self, error: JavaError) {
        self.membership.has_failed = true;
        self.membership.assigned = None;
        self.fail(error);
    }
}
