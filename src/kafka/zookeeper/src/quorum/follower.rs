//! A follower's connection to the leader and its synchronization state (`Follower`).
//!
//! A follower serves clients only after it has all the transactions that were committed before the leader's epoch.

use super::Packet;
use crate::jute::Writer;
use ottla_world::{ConnectionId, Context, Time};
use std::collections::BTreeSet;

/// The state of a follower.
#[derive(Clone, Debug)]
pub(crate) struct Follower {
    pub(crate) connection: ConnectionId,
    pub(crate) is_open: bool,
    /// The epoch of a `NewLeader` packet to acknowledge once the log is flushed.
    pub(crate) unacknowledged: Option<i64>,
    pub(crate) is_serving: bool,
    /// The last zxid that the leader reported as committed.
    pub(crate) committed: i64,
    /// The time of the last packet from the leader.
    pub(crate) last_received: Time,
    /// The sessions that were active since the last ping.
    pub(crate) touched: BTreeSet<i64>,
}

impl Follower {
    /// Creates a follower that is connecting to its leader.
    pub(crate) fn new(connection: ConnectionId, now: Time) -> Follower {
        Follower {
            connection,
            is_open: false,
            unacknowledged: None,
            is_serving: false,
            committed: 0,
            last_received: now,
            touched: BTreeSet::new(),
        }
    }

    /// Sends a packet to the leader.
    pub(crate) fn send_message(&self, cx: &mut Context<'_>, packet: &Packet) {
        cx.send(self.connection, Writer::record(packet));
    }
}
