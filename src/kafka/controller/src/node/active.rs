//! The active controller's write path and periodic tasks (`QuorumController` and its purgatory). Records are replayed
//! immediately and appended after a short linger.
//!
//! A submitted response is deferred until every record that its operation read or wrote is committed. Records are replayed at
//! the offsets that they will get in the log.

use super::facts;
use super::reply::Reply;
use crate::config::ControllerConfig;
use crate::controller::{Controller, ControllerResult};
use crate::image::MetadataImage;
use crate::quorum::Quorum;
use crate::record::{MetadataRecord, records_batch};
use ottla_fact::{Fact, Reason};
use ottla_wire::{RequestKind, ResponseKind};
use ottla_world::{Context, Time};
use std::{collections::VecDeque, sync::Arc};

/// A response that is deferred until its records are committed.
#[derive(Clone, Debug)]
struct DeferredResponse {
    /// The offset that the high watermark must reach.
    end_offset: i64,
    reply: Reply,
    request: RequestKind,
    response: ResponseKind,
}

/// The schedule of periodic tasks.
#[derive(Clone, Debug)]
struct Timers {
    no_op_interval_ms: u64,
    no_op_at: Time,
    /// The interval of preferred leader elections (`leader.imbalance.check.interval.seconds`), or `None` if
    /// `auto.leader.rebalance.enable` is false.
    balance_interval_ms: Option<u64>,
    balance_at: Option<Time>,
    unclean_interval_ms: u64,
    unclean_at: Time,
}

impl Timers {
    fn new(config: &ControllerConfig, now: Time) -> Timers {
        let no_op_interval_ms = config.number("metadata.max.idle.interval.ms").max(1);
        let balance_interval_ms = config
            .flag("auto.leader.rebalance.enable")
            .then(|| config.number("leader.imbalance.check.interval.seconds").max(1) * 1000);
        let unclean_interval_ms = config.number("unclean.leader.election.interval.ms").max(1);
        Timers {
            no_op_interval_ms,
            no_op_at: now.plus_millis(no_op_interval_ms),
            balance_interval_ms,
            balance_at: balance_interval_ms.map(|ms| now.plus_millis(ms)),
            unclean_interval_ms,
            unclean_at: now.plus_millis(unclean_interval_ms),
        }
    }
}

/// The active controller of one epoch.
#[derive(Clone, Debug)]
pub(super) struct Active {
    pub(super) controller: Controller,
    pub(super) epoch: i32,
    node_id: i32,
    linger_ms: u64,
    pending: Vec<MetadataRecord>,
    drain_at: Option<Time>,
    /// The offset of the next scheduled record.
    next_offset: i64,
    /// In the order of their offsets.
    deferred: VecDeque<DeferredResponse>,
    timers: Timers,
}

impl Active {
    /// Creates the active controller for `epoch`. All records below `next_offset` must be committed and replayed into `image`.
    pub(super) fn new(
        config: &ControllerConfig,
        image: Arc<MetadataImage>,
        epoch: i32,
        next_offset: i64,
        now: Time,
    ) -> Active {
        Active {
            controller: Controller::new(config, image, now),
            epoch,
            node_id: config.node_id,
            linger_ms: config.number("controller.quorum.append.linger.ms"),
            pending: Vec::new(),
            drain_at: None,
            next_offset,
            deferred: VecDeque::new(),
            timers: Timers::new(config, now),
        }
    }

    /// The offset that the next scheduled record will get.
    pub(super) fn next_offset(&self) -> i64 {
        self.next_offset
    }

    /// Replays records immediately and queues them for the next append.
    pub(super) fn schedule(&mut self, cx: &mut Context<'_>, reason: Reason, records: Vec<MetadataRecord>) {
        if records.is_empty() {
            return;
        }
        let now = cx.now();
        if let Some(decision) = facts::of_records(self.controller.image(), reason, &records) {
            cx.note(Fact::MetadataChanged(decision));
        }
        for record in &records {
            super::server_log::replaying(cx, self.node_id, self.controller.image(), reason, record);
            self.controller.replay(now, self.next_offset, record);
            self.next_offset += 1;
        }
        self.pending.extend(records);
        self.drain_at.get_or_insert(now.plus_millis(self.linger_ms));
    }

    /// Schedules a result's records, and defers its response until they and all earlier records are committed.
    pub(super) fn submit(
        &mut self,
        cx: &mut Context<'_>,
        result: ControllerResult<ResponseKind>,
        reply: Reply,
        request: RequestKind,
    ) {
        self.schedule(cx, facts::reason_of(&request), result.records);
        self.deferred.push_back(DeferredResponse {
            end_offset: self.next_offset,
            reply,
            request,
            response: result.response,
        });
    }

    /// Runs periodic tasks, and appends the pending records once the linger time has passed.
    pub(super) fn poll(&mut self, cx: &mut Context<'_>, quorum: &mut Quorum) {
        self.poll_timers(cx);
        if self.drain_at.is_some_and(|at| at <= cx.now()) {
            self.drain_at = None;
            let end = quorum.raft().log().end_offset();
            let records = std::mem::take(&mut self.pending);
            assert!(end + records.len() as i64 == self.next_offset, "append offsets must match replay offsets");
            let batch = records_batch(&records, end, self.epoch, cx.wall_ms());
            quorum.append(cx, batch);
        }
    }

    fn poll_timers(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        while let ControllerResult { records, response: Some(id) } = self.controller.fence_stale_broker(now) {
            let allowed_ms = self.controller.heartbeats().session_timeout_ms();
            cx.note(Fact::SessionExpired { broker: id, allowed_ms });
            self.schedule(cx, Reason::SessionExpired, records);
        }
        if self.timers.no_op_at <= now {
            self.timers.no_op_at = now.plus_millis(self.timers.no_op_interval_ms);
            self.schedule(cx, Reason::Housekeeping, vec![MetadataRecord::NoOp]);
        }
        if let (Some(interval_ms), Some(at)) = (self.timers.balance_interval_ms, self.timers.balance_at)
            && at <= now
        {
            let ControllerResult { records, response: has_more } = self.controller.balance_leaders();
            self.timers.balance_at = Some(now.plus_millis(if has_more { 100 } else { interval_ms }));
            self.schedule(cx, Reason::PreferredElection, records);
        }
        if self.timers.unclean_at <= now {
            let ControllerResult { records, response: has_more } = self.controller.elect_unclean_leaders();
            self.timers.unclean_at = now.plus_millis(if has_more { 100 } else { self.timers.unclean_interval_ms });
            self.schedule(cx, Reason::UncleanElection, records);
        }
    }

    /// Sends the responses whose records are committed.
    pub(super) fn complete(&mut self, cx: &mut Context<'_>, high_watermark: i64) {
        // The image includes uncommitted records, which a failover can discard. No response may reveal them.
        while let Some(deferred) = self.deferred.pop_front_if(|deferred| deferred.end_offset <= high_watermark) {
            deferred.reply.send(cx, deferred.response);
        }
    }

    /// Returns the uncommitted requests after a loss of leadership. Clients must retry them on the new controller.
    pub(super) fn into_pending_requests(self) -> Vec<(Reply, RequestKind)> {
        self.deferred.into_iter().map(|deferred| (deferred.reply, deferred.request)).collect()
    }

    /// The time of the next poll.
    pub(super) fn next_wakeup(&self) -> Option<Time> {
        let timers = [Some(self.timers.no_op_at), self.timers.balance_at, Some(self.timers.unclean_at)];
        let expiry = self.controller.heartbeats().next_expiry();
        timers.into_iter().chain([self.drain_at, expiry]).flatten().min()
    }
}
