//! Closes a consumer: commits its offsets, leaves the group and closes its connections, all within 30 seconds (Kafka's
//! `KafkaConsumer.close`).

use super::commit::{Commit, CommitKind};
use super::{Consumer, PendingRequest};
use ottla_world::{Context, Time};
use std::collections::BTreeSet;

const CLOSE_TIMEOUT_MS: u64 = 30_000;

/// The progress of `close`. All steps share one deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CloseState {
    /// `close` has not been called.
    Open,
    /// Waiting for the final commit.
    Committing(Time),
    /// Waiting for the response to the leave request.
    Leaving(Time),
    /// The consumer is closed.
    Closed,
}

impl CloseState {
    /// The deadline of a close in progress.
    pub(super) fn deadline(self) -> Option<Time> {
        match self {
            CloseState::Committing(at) | CloseState::Leaving(at) => Some(at),
            CloseState::Open | CloseState::Closed => None,
        }
    }
}

impl Consumer {
    /// Starts closing the consumer: commits if auto-commit is enabled, leaves the group and closes the connections. Keep
    /// polling until [`Consumer::is_closed`] returns true.
    pub fn close(&mut self, cx: &mut Context<'_>) {
        if self.closing != CloseState::Open {
            return;
        }
        let deadline = cx.now().plus_millis(CLOSE_TIMEOUT_MS);
        self.closing = CloseState::Committing(deadline);
        self.buffered.clear();
        if self.config.auto_commit {
            let offsets = self.subscription.all_consumed();
            self.send_commit(cx, Commit { offsets, kind: CommitKind::Close(deadline), not_before: cx.now() });
        } else {
            self.close_committed = true;
        }
        self.poll(cx);
    }

    /// Closes the connections at once, without a commit and without leaving the group.
    pub fn close_now(&mut self, cx: &mut Context<'_>) {
        self.network.close(cx);
        self.pending_requests.clear();
        self.wakeup = None;
        self.closing = CloseState::Closed;
    }

    /// Whether the consumer has finished closing.
    pub fn is_closed(&self) -> bool {
        self.closing == CloseState::Closed
    }

    pub(super) fn advance_close(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        if let CloseState::Committing(deadline) = self.closing
            && (self.close_committed || deadline <= now)
        {
            self.closing = CloseState::Leaving(deadline);
            if self.subscription.is_group_managed() {
                let owned: BTreeSet<_> = self.subscription.partitions.keys().cloned().collect();
                let is_lost = self.coordinator.generation < 0;
                self.revoke_partitions(owned, is_lost);
                if !self.remains_in_group() {
                    self.leave(cx, "the consumer is being closed");
                }
            }
        }
        if let CloseState::Leaving(deadline) = self.closing {
            let blocks_close =
                |request: &PendingRequest| matches!(request, PendingRequest::Leave | PendingRequest::Commit(_));
            if !self.pending_requests.values().any(blocks_close) || deadline <= now {
                self.close_now(cx);
            }
        }
    }
}
