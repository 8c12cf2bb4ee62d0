//! Closing a share consumer. Serves the tools on their way out; invariant: brokers hear what became of records and that the sessions end, then
//! the group is left, then the connections close (`ShareConsumerImpl.close`).

use super::{PendingRequest, ShareConsumer};
use crate::Node;
use ottla_world::{Context, Time};

const CLOSE_TIMEOUT_MS: u64 = 30_000;

/// How far closing is; each step has the same deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Closing {
    /// Not begun.
    Open,
    /// Sessions end.
    Ending(Time),
    /// The coordinator is told.
    Leaving(Time),
    /// Done.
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
    /// Tells what became of records, gives the others back, leaves the group; finished when [`ShareConsumer::is_closed`].
    pub fn close(&mut self, cx: &mut Context<'_>) {
        if self.closing != Closing::Open {
            return;
        }
        self.take_acknowledgements();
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
            && (!self.asked.values().any(|asked| *asked == PendingRequest::Leave) || deadline <= now)
        {
            self.network.close(cx);
            self.asked.clear();
            self.wakeup = None;
            self.closing = Closing::Closed;
        }
    }

    /// Ends the sessions of brokers that have answered all; those that never began are no more.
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
