//! Group membership under both protocols: joining, rebalance callbacks, and losing the assignment (librdkafka's `cgrp`).

use super::subscription::Subscription;
use super::{ConsumeError, PartitionOffset, RdConsumer, RdWarning, Rebalance, RebalanceKind, as_response};
use crate::TopicPartition;
use crate::consumer::coordinator::MemberState;
use crate::consumer::membership::{LocalAssignment, Phase};
use crate::consumer::{PendingRequest, subscription::SubscriptionType};
use crate::network::{Outcome, coordinator_node_id};
use ottla_wire::{ErrorCode, ResponseKind};
use ottla_world::{Context, Time};
use std::collections::{BTreeSet, VecDeque};

/// The interval at which librdkafka checks `max.poll.interval.ms`.
const POLL_CHECK_INTERVAL_MS: u64 = 500;

/// The member's view of its group.
#[derive(Clone, Debug)]
pub(super) struct Group {
    pub(super) subscription: Option<Subscription>,
    /// A subscription change that is deferred until the current rebalance ends. `Some(None)` unsubscribes.
    pub(super) next_subscription: Option<Option<Subscription>>,
    /// The partitions that the group has assigned, including changes whose callbacks have not run yet.
    assignment: Option<BTreeSet<TopicPartition>>,
    pub(super) callbacks: VecDeque<Rebalance>,
    /// `Some` while the first of `callbacks` is running. The value is true once the application has changed the assignment.
    pub(super) running_callback: Option<bool>,
    /// Whether the rebalance is waiting for pending commits after a revocation.
    pub(super) awaits_commits: bool,
    /// Whether the assignment is lost and the application has not removed it yet.
    pub(super) is_lost: bool,
    /// Whether the member will leave the group once its callbacks have run.
    is_leaving: bool,
    /// Whether a KIP-848 member has exceeded `max.poll.interval.ms`. It leaves the group after removing its partitions.
    is_stale: bool,
    /// The generation or member epoch sent in commits. It is retained when the member ID is cleared, so that the coordinator
    /// rejects a former member's commits.
    pub(super) generation: i32,
    /// Under KIP-848, the assignment to acknowledge once its callbacks have run.
    reconciled: Option<LocalAssignment>,
    pub(super) session_deadline: Time,
    /// The start time of the periodic `max.poll.interval.ms` check, or `None` if the check is not running.
    pub(super) poll_timer: Option<Time>,
    /// Whether the member has exceeded `max.poll.interval.ms` and will rejoin at the next poll.
    pub(super) awaits_poll: bool,
}

impl Group {
    pub(super) fn new() -> Group {
        Group {
            subscription: None,
            next_subscription: None,
            assignment: None,
            callbacks: VecDeque::new(),
            running_callback: None,
            awaits_commits: false,
            is_lost: false,
            is_leaving: false,
            is_stale: false,
            generation: -1,
            reconciled: None,
            session_deadline: Time::MAX,
            poll_timer: None,
            awaits_poll: false,
        }
    }

    fn is_idle(&self) -> bool {
        self.callbacks.is_empty() && !self.awaits_commits
    }

    /// Whether the consumer has unsubscribed and has no rebalance or leave pending.
    pub(super) fn has_left_group(&self) -> bool {
        self.is_idle() && self.subscription.is_none() && !self.is_leaving
    }

    fn schedule<'a>(&mut self, kind: RebalanceKind, partitions: impl IntoIterator<Item = &'a TopicPartition>) {
        self.callbacks.push_back(Rebalance { kind, partitions: partitions.into_iter().cloned().collect() });
    }
}

impl RdConsumer {
    /// Whether rebalances change the assignment incrementally.
    pub(super) fn is_cooperative(&self) -> bool {
        self.core.config.is_consumer_protocol || !self.core.is_eager()
    }

    /// Continues the rebalance after its callback, and applies the change unless the callback changed the assignment itself. Does
    /// nothing if no rebalance callback is running.
    pub fn finish_rebalance(&mut self, cx: &mut Context<'_>) {
        let Some(has_assigned) = self.group.running_callback.take() else { return };
        let Some(Rebalance { kind, partitions }) = self.group.callbacks.pop_front() else { return };
        self.polled_at = cx.now();
        if !has_assigned && !self.is_cooperative() {
            self.remove_all(cx);
        }
        if kind == RebalanceKind::Assign {
            if !has_assigned {
                partitions.iter().for_each(|p| self.add(&PartitionOffset::new(p, PartitionOffset::STORED)));
            }
            if self.group.subscription.is_some() && !self.group.awaits_poll {
                self.group.poll_timer.get_or_insert(cx.now());
            }
        } else {
            if !has_assigned {
                self.remove(cx, &partitions);
            }
            self.group.is_lost = false;
            self.group.awaits_commits = true;
        }
        self.run(cx);
    }

    pub(super) fn advance_group(&mut self, cx: &mut Context<'_>) {
        self.group.awaits_commits &= self.has_pending_commits();
        if self.has_fatal_error {
            return;
        }
        self.check_poll_interval(cx);
        self.check_session(cx);
        if self.group.is_idle() && (self.group.is_stale || self.core.coordinator.generation < 0) {
            self.revoke_all(RebalanceKind::Lost);
        }
        if self.group.is_idle() && std::mem::take(&mut self.group.is_stale) {
            self.core.leave_consumer_group(cx);
        }
        if self.group.is_idle() && !self.group.is_leaving && !self.core.coordinator.join_in_flight {
            self.change_subscription();
        }
        if self.group.is_idle() && std::mem::take(&mut self.group.is_leaving) {
            self.core.leave(cx, "the consumer unsubscribed");
            self.core.subscription.kind = SubscriptionType::Assigned;
            self.core.subscription.topics.clear();
            self.change_subscription();
        }
        let is_resolved = self.group.subscription.as_ref().is_some_and(|subscription| subscription.is_resolved);
        let may_rebalance = is_resolved && self.group.is_idle() && !self.group.awaits_poll && !self.is_closing();
        if self.core.config.is_consumer_protocol {
            self.advance_consumer_protocol(cx, may_rebalance);
        } else if self.core.subscription.is_group_managed() {
            self.advance_classic_protocol(cx, may_rebalance);
        }
    }

    fn change_subscription(&mut self) {
        let Some(next) = self.group.next_subscription.take() else { return };
        let was_subscribed = self.group.subscription.is_some();
        if was_subscribed && (next.is_none() || !self.is_cooperative()) {
            self.revoke_all(RebalanceKind::Revoke);
            self.core.coordinator.request_rejoin("subscription has changed");
            self.group.poll_timer = None;
        }
        match next {
            Some(subscription) => self.start_subscription(subscription),
            None => {
                self.group.subscription = None;
                self.group.is_leaving = was_subscribed;
            }
        }
    }

    fn revoke_all(&mut self, kind: RebalanceKind) {
        self.group.reconciled = None;
        let Some(assignment) = self.group.assignment.take() else { return };
        if !assignment.is_empty() || !self.is_cooperative() {
            self.group.is_lost = kind == RebalanceKind::Lost;
            self.group.schedule(kind, &assignment);
        }
    }

    /// Schedules the callbacks that lead to a new assignment. Returns true if partitions are revoked.
    fn change_assignment(&mut self, assignment: BTreeSet<TopicPartition>) -> bool {
        let old = self.group.assignment.take().unwrap_or_default();
        let revokes = !old.is_subset(&assignment);
        if revokes {
            self.group.schedule(RebalanceKind::Revoke, old.difference(&assignment));
        }
        self.group.schedule(RebalanceKind::Assign, assignment.difference(&old));
        self.group.assignment = Some(assignment);
        revokes
    }

    fn advance_classic_protocol(&mut self, cx: &mut Context<'_>, may_rebalance: bool) {
        self.core.coordinator.poll_deadline = Time::MAX;
        self.core.poll_heartbeat(cx);
        if self.core.coordinator.join_in_flight {
            return self.core.maybe_perform_assignment(cx);
        }
        if !may_rebalance || !self.core.rejoin_needed() {
            return;
        }
        if !self.is_cooperative() {
            self.revoke_all(RebalanceKind::Revoke);
        }
        let topics = &self.core.subscription.topics;
        let (owned, unsubscribed): (Vec<_>, Vec<_>) =
            self.group.assignment.iter().flatten().cloned().partition(|p| topics.contains(&p.topic));
        if !unsubscribed.is_empty() {
            self.group.schedule(RebalanceKind::Revoke, &unsubscribed);
            self.group.assignment = Some(owned.iter().cloned().collect());
        }
        let is_due = self.group.is_idle() && !topics.is_empty() && self.core.coordinator.join_retry_at <= cx.now();
        if is_due && self.core.ensure_coordinator(cx) {
            self.core.coordinator.snapshot = None;
            self.core.send_join(cx, &owned);
        }
    }

    fn advance_consumer_protocol(&mut self, cx: &mut Context<'_>, may_rebalance: bool) {
        if may_rebalance && self.core.membership.phase == Phase::Unsubscribed {
            self.core.transition_to_joining(cx);
        }
        if !self.core.membership.is_in_group() {
            return;
        }
        if may_rebalance && let Some(reconciled) = self.group.reconciled.take() {
            self.acknowledge(reconciled);
        }
        if may_rebalance && let Some((reconciled, assignment)) = self.core.resolve_target() {
            if assignment.is_empty() && self.group.assignment.is_none() {
                // Unlike in a classic group, a new member without partitions gets no callback.
                self.acknowledge(reconciled);
            } else {
                self.group.reconciled = Some(reconciled);
                self.change_assignment(assignment);
            }
        }
        // A fenced member rejoins only after the application has removed the lost partitions.
        let must_wait = self.core.membership.phase == Phase::Joining && !may_rebalance;
        if !must_wait && self.core.ensure_coordinator(cx) {
            self.core.maybe_send_heartbeat(cx);
        }
    }

    fn acknowledge(&mut self, assignment: LocalAssignment) {
        self.core.membership.current = assignment;
        self.core.membership.phase = Phase::Acknowledging;
    }

    /// Handles the response to a request that [`Consumer`](crate::Consumer) sent, other than a fetch.
    pub(super) fn handle_group_response(&mut self, cx: &mut Context<'_>, request: PendingRequest, outcome: &Outcome) {
        let session_deadline = cx.now().plus_millis(self.core.config.session_timeout_ms);
        let coordinator = &self.core.coordinator;
        let code = match (as_response(outcome), &request) {
            (Some(ResponseKind::SyncGroup(response)), PendingRequest::Sync(generation))
                if response.error_code == 0
                    && (*generation, MemberState::Completing) == (coordinator.generation, coordinator.state) =>
            {
                self.group.session_deadline = session_deadline;
                let assignment = self.core.accept_assignment(&response.assignment);
                if assignment.is_some_and(|assignment| self.change_assignment(assignment)) {
                    self.core.coordinator.request_rejoin("need to revoke partitions and re-join");
                }
                return;
            }
            (Some(ResponseKind::JoinGroup(response)), _) => response.error_code,
            (Some(ResponseKind::SyncGroup(response)), _) => response.error_code,
            (Some(ResponseKind::Heartbeat(response)), _) => response.error_code,
            (Some(ResponseKind::ConsumerGroupHeartbeat(response)), PendingRequest::ConsumerHeartbeat(_)) => {
                response.error_code
            }
            _ => return self.core.handle_response(cx, request, outcome),
        };
        let error = ErrorCode::from_code(code);
        if matches!(error, ErrorCode::None | ErrorCode::RebalanceInProgress) {
            self.group.session_deadline = session_deadline;
        }
        self.forward_failures();
        self.core.handle_response(cx, request, outcome);
        let has_failed = self.core.take_events().iter().any(|e| matches!(e, crate::ConsumerEvent::Failed { .. }));
        if error == ErrorCode::FencedInstanceId || self.core.membership.phase == Phase::Fatal {
            self.fail_fatally(cx, error);
        } else if has_failed {
            self.report(ConsumeError::JoinFailed(error));
        }
        self.update_generation(error);
    }

    pub(super) fn update_generation(&mut self, error: ErrorCode) {
        if self.core.coordinator.generation >= 0 || error == ErrorCode::IllegalGeneration {
            self.group.generation = self.core.coordinator.generation;
        }
    }

    /// Puts the consumer into the fatal state. The assignment is removed without a callback.
    pub(super) fn fail_fatally(&mut self, cx: &mut Context<'_>, error: ErrorCode) {
        if std::mem::replace(&mut self.has_fatal_error, true) {
            return;
        }
        self.abandon_join();
        self.core.coordinator.state = MemberState::Unjoined;
        self.group = Group { generation: self.group.generation, ..Group::new() };
        self.remove_all(cx);
        self.warnings.push(RdWarning::Fatal(error));
        self.report(ConsumeError::Fatal(error));
    }

    /// Abandons the join in progress, so that its JoinGroup and SyncGroup responses are ignored.
    pub(super) fn abandon_join(&mut self) {
        self.core
            .pending_requests
            .retain(|_, request| !matches!(request, PendingRequest::Join | PendingRequest::Sync(_)));
        self.core.coordinator.join_in_flight = false;
        self.core.coordinator.pending_assignment = None;
    }

    /// The time of the first `max.poll.interval.ms` check that will fail if the application does not poll again.
    pub(super) fn next_poll_check(&self) -> Option<Time> {
        // Callbacks run inside a poll, so the check is suspended while one is running.
        let start = self.group.poll_timer.filter(|_| self.group.running_callback.is_none())?;
        let deadline = self.polled_at.plus_millis(self.core.config.max_poll_interval_ms);
        let checks = deadline.millis_since(start) / POLL_CHECK_INTERVAL_MS + 1;
        Some(start.plus_millis(checks * POLL_CHECK_INTERVAL_MS))
    }

    fn check_poll_interval(&mut self, cx: &mut Context<'_>) {
        if self.next_poll_check().is_none_or(|at| at > cx.now()) {
            return;
        }
        let exceeded_by_ms = cx.now().millis_since(self.polled_at.plus_millis(self.core.config.max_poll_interval_ms));
        self.warnings.push(RdWarning::MaxPollExceeded(exceeded_by_ms));
        self.report(ConsumeError::MaxPollExceeded(exceeded_by_ms));
        self.group.poll_timer = None;
        self.group.awaits_poll = true;
        self.core.record_poll_timeout(cx);
        if self.core.config.is_consumer_protocol {
            self.group.is_stale = true;
        } else {
            self.abandon_join();
            self.core.leave(cx, "max.poll.interval.ms exceeded");
        }
    }

    /// Resets a classic member that has had no successful heartbeat for `session.timeout.ms`, so that it loses its assignment.
    /// Java's consumer keeps its assignment in this case.
    fn check_session(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        let is_steady = self.core.coordinator.state == MemberState::Stable && self.group.is_idle();
        if self.core.config.is_consumer_protocol || !is_steady || self.group.session_deadline > now {
            return;
        }
        let after_ms = self.core.config.session_timeout_ms + now.millis_since(self.group.session_deadline);
        let coordinator = self.core.coordinator.node.as_ref().map_or(-1, |node| coordinator_node_id(node.id));
        self.warnings.push(RdWarning::SessionTimedOut { after_ms, coordinator });
        self.core.coordinator.reset("session timed out", true);
        // The reset stops the heartbeats, which would otherwise detect an unresponsive connection, so disconnect now.
        self.core.mark_coordinator_unknown(cx, false);
    }
}
