//! Closes a share consumer: sends pending acknowledgements, closes the share sessions, leaves the group and closes the
//! connections (`ShareConsumerImpl.close`).

use super::{PendingRequest, ShareConsumer};
use crate::Node;
use ottla_world::{Context, Time};

const CLOSE_TIMEOUT_MS: u64 = 30_000;

/// The progress of `close`. All steps share one deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CloseState {
    /// `close` has not been called.
    Open,
    /// Closing the share sessions.
    ClosingSessions(Time),
    /// Waiting for the response to the leave heartbeat.
    Leaving(Time),
    /// The consumer is closed.
    Closed,
}

impl CloseState {
    pub(super) fn deadline(self) -> Option<Time> {
        match self {
            CloseState::ClosingSessions(at) | CloseState::Leaving(at) => Some(at),
            CloseState::Open | CloseState::Closed => None,
        }
    }
}

impl ShareConsumer {
    /// Sends pending acknowledgements, releases the other records and leaves the group. See [`ShareConsumer::is_closed`].
    pub fn close(&mut self, cx: &mut Context<'_>) {
        if self.closing != CloseState::Open {
            return;
        }
        self.queue_acknowledgements();
        self.buffered.clear();
        self.should_fetch = false;
        self.closing =
            CloseState::ClosingSessions(cx.now().plus_millis(CLOSE_TIMEOUT_MS.min(self.config.request_timeout_ms)));
        self.poll(cx);
    }

    /// Whether the consumer has finished closing.
    pub fn is_closed(&self) -> bool {
        self.closing == CloseState::Closed
    }

    pub(super) fn advance_close(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        if let CloseState::ClosingSessions(deadline) = self.closing {
            self.close_sessions(cx);
            if self.sessions.is_empty() || deadline <= now {
                self.closing = CloseState::Leaving(deadline);
                self.leave(cx);
            }
        }
        if let CloseState::Leaving(deadline) = self.closing
            && (!self.pending_requests.values().any(|request| *request == PendingRequest::Leave) || deadline <= now)
        {
            self.network.close(cx);
            self.pending_requests.clear();
            self.wakeup = None;
            self.closing = CloseState::Closed;
        }
    }

    /// Closes the sessions that have no request in flight, and drops those that are not established.
    fn close_sessions(&mut self, cx: &mut Context<'_>) {
        self.sessions.retain(|_, session| session.has_in_flight || session.epoch > 0);
        let idle = self.sessions.iter().filter(|(_, session)| !session.has_in_flight);
        let idle: Vec<i32> = idle.map(|(id, _)| *id).collect();
        for id in idle {
            let node: Option<Node> = self.network.metadata.nodes.get(&id).cloned();
            match node {
                Some(node) => self.send_close_session(cx, &node),
                None => drop(self.sessions.remove(&id)),
            }
        }
    }
}
