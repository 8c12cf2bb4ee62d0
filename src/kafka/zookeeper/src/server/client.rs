//! The server's state for a client connection: its session, identities and pending requests.
//!
//! Queued requests are answered in order, so a client reads its own writes.

use crate::ZkError;
use crate::acl::Id;
use crate::message::{Op, Request};
use ottla_world::{HostId, Time};
use std::collections::VecDeque;

/// The state of a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    /// No frame has been received yet.
    Initial,
    /// The session is being created or revalidated.
    Opening,
    /// The session is established.
    Open,
}

/// A request that awaits its response.
#[derive(Clone, Debug)]
pub(super) struct PendingRequest {
    pub(super) xid: i32,
    pub(super) op: Op,
    /// The decoded request. For a write this is a placeholder, because only the leader decodes the body.
    pub(super) request: Result<Request, ZkError>,
    /// Whether the response must wait for a commit or for the leader.
    pub(super) is_blocked: bool,
    pub(super) at: Time,
}

/// The state of one client connection.
#[derive(Clone, Debug)]
pub(super) struct Client {
    pub(super) stage: Stage,
    pub(super) host: HostId,
    pub(super) session: i64,
    pub(super) timeout_ms: i32,
    /// The ConnectRequest's read-only flag. The response includes that field only if the request did.
    pub(super) read_only: Option<bool>,
    pub(super) ids: Vec<Id>,
    pub(super) queue: VecDeque<PendingRequest>,
    pub(super) stats: ConnectionStats,
}

/// Per-connection statistics for the four-letter commands.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ConnectionStats {
    pub(super) received: u64,
    pub(super) sent: u64,
    pub(super) since_ms: i64,
    pub(super) last_op: Option<Op>,
    pub(super) last_cxid: i32,
    pub(super) last_zxid: i64,
    pub(super) last_response_ms: u64,
    pub(super) latency: Latency,
}

/// Request latency statistics, in milliseconds.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Latency {
    pub(super) last: u64,
    pub(super) min: u64,
    pub(super) max: u64,
    total: u64,
    count: u64,
}

impl Latency {
    pub(super) fn add(&mut self, ms: u64) {
        self.min = if self.count == 0 { ms } else { self.min.min(ms) };
        self.last = ms;
        self.max = self.max.max(ms);
        self.total += ms;
        self.count += 1;
    }

    /// The mean latency, in ten-thousandths of a millisecond.
    pub(super) fn average(&self) -> u64 {
        (self.total * 10_000 + self.count / 2).checked_div(self.count).unwrap_or(0)
    }
}

impl Client {
    /// Creates the state for a newly accepted connection.
    pub(super) fn new(host: HostId, wall_ms: i64) -> Client {
        Client {
            stage: Stage::Initial,
            host,
            session: 0,
            timeout_ms: 0,
            read_only: None,
            // All simulated clients appear to connect from `localhost`.
            ids: vec![Id::new("ip", "127.0.0.1")],
            queue: VecDeque::new(),
            stats: ConnectionStats { since_ms: wall_ms, ..ConnectionStats::default() },
        }
    }
}
