//! Closes a share consumer: sends pending acknowledgements, closes the share sessions, leaves the group and closes the
//! connections (`ShareConsumerImpl.close`).

use super::{PendingRequest, ShareConsumer};
use crate::Node;
use ottla_world::{Context, Time};

const CLOSE_TIMEOUT_MS: u64 = 30_000;

/// The progress of `close`. All steps share one deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Closing {
    /// `close` has not been called.
    Open,
    /// Closing the share sessions.
    Ending(Time),
    /// Waiting for the response to the leave heartbeat.
    Leaving(Time),
    /// The consumer is closed.
    Closed,
}

impl Closing {
    pub(super) fn deadline(self) -> Option<Time> {
        match self {
            Closing::Ending(at) | Closing::Leaving(at) => Some(at),
            Closing::Open | Closing::Closed => None,
        }
    }
}

impl ShareConsumer {
    /// Sends pending acknowledgements, releases the other records and leaves the group. See [`ShareConsumer::is_closed`].
    pub fn close(&mut self, cx: &mut Context<'_>) {
        if self.closing != Closing::Open {
            return;
        }
        self.queue_acknowledgements();
        self.buffered.clear();
        self.wants_more = false;
        self.closing = Closing::Ending(cx.now().plus_millis(CLOSE_TIMEOUT_MS.min(self.config.request_timeout_ms)));
        self.poll(cx);
    }

    /// Whether a close has finished.
    pub fn is_closed(&self) -> bool {
        self.closing == Closing::Closed
    }

    pub(super) fn advance_close(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        if let Closing::Ending(deadline) = self.closing {
            self.end_sessions(cx);
            if self.sessions.is_empty() || deadline <= now {
                self.closing = Closing::Leaving(deadline);
                self.leave(cx);
            }
        }
        if let Closing::Leaving(deadline) = self.closing
            && (!self.requested.values().any(|requested| *requested == PendingRequest::Leave) || deadline <= now)
        {
            self.network.close(cx);
            self.requested.clear();
            self.wakeup = None;
            self.closing = Closing::Closed;
        }
    }

    /// Closes the sessions that have no request in flight, and drops those that are not established.
    fn end_sessions(&mut self, cx: &mut Context<'_>) {
        self.sessions.retain(|_, session| session.is_busy || session.epoch > 0);
        let idle = self.sessions.iter().filter(|(_, session)| !session.is_busy);
        let idle: Vec<i32> = idle.map(|(id, _)| *id).collect();
        for id in idle {
            let node: Option<Node> = self.network.metadata.nodes.get(&id).cloned();
            match node {
                Some(node) => self.send_end(cx, &node),
                None => drop(self.sessions.remove(&id)),
            }
        }
    }
}
