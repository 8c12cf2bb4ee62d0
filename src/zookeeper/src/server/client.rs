//! A client's connection: its session, who it is, and what it asked and has no answer to yet. Serves `running`; invariant: answers leave in
//! the order of the requests, so that a read sees what the same client wrote before.

use crate::ZkError;
use crate::acl::Id;
use crate::message::{Op, Request};
use ottla_world::{HostId, Time};
use std::collections::VecDeque;

/// How far a connection is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    /// Nothing was said yet.
    Silent,
    /// Its session is being opened.
    Opening,
    /// It asks.
    Open,
}

/// A request without an answer.
#[derive(Clone, Debug)]
pub(super) struct PendingRequest {
    pub(super) xid: i32,
    pub(super) op: Op,
    /// Of one that writes only the leader looks at the fields.
    pub(super) request: Result<Request, ZkError>,
    /// Its answer comes with a transaction, or from the leader.
    pub(super) waits: bool,
    pub(super) at: Time,
}

/// A client.
#[derive(Clone, Debug)]
pub(super) struct Client {
    pub(super) stage: Stage,
    pub(super) host: HostId,
    pub(super) session: i64,
    pub(super) timeout_ms: i32,
    /// What it said of servers that can only read, to be answered alike.
    pub(super) read_only: Option<bool>,
    pub(super) ids: Vec<Id>,
    pub(super) queue: VecDeque<PendingRequest>,
    pub(super) said: ConnectionStats,
}

/// What the plain-text commands tell of a connection.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ConnectionStats {
    pub(super) received: u64,
    pub(super) sent: u64,
    pub(super) since_ms: i64,
    pub(super) last_op: Option<Op>,
    pub(super) last_cxid: i32,
    pub(super) last_zxid: i64,
    pub(super) last_answer_ms: u64,
    pub(super) latency: Latency,
}

/// How long answers took, in milliseconds.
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

    /// In ten-thousandths of a millisecond.
    pub(super) fn average(&self) -> u64 {
        (self.total * 10_000 + self.count / 2).checked_div(self.count).unwrap_or(0)
    }
}

impl Client {
    /// Somebody who has said nothing yet.
    pub(super) fn new(host: HostId, wall_ms: i64) -> Client {
        Client {
            stage: Stage::Silent,
            host,
            session: 0,
            timeout_ms: 0,
            read_only: None,
            // Everybody comes by `localhost` here.
            ids: vec![Id::new("ip", "127.0.0.1")],
            queue: VecDeque::new(),
            said: ConnectionStats { since_ms: wall_ms, ..ConnectionStats::default() },
        }
    }
}
