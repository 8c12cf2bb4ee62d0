//! Idle connection expiry for brokers and controllers (`Selector.IdleExpiryManager`, `connections.max.idle.ms`).
//!
//! Connections are scanned only when the oldest could have expired, regardless of traffic.

use ottla_collections::OrderedMap;
use ottla_world::{ConnectionId, Time};

/// The time of the last activity on each connection.
#[derive(Clone, Debug)]
pub struct IdleConnections {
    /// The idle timeout, or `None` if it is disabled.
    limit_ms: Option<u64>,
    last_active: OrderedMap<ConnectionId, Time>,
    next_check: Time,
}

impl IdleConnections {
    /// Creates an empty tracker. A negative limit disables expiry.
    pub fn new(limit_ms: i64) -> IdleConnections {
        IdleConnections {
            limit_ms: u64::try_from(limit_ms).ok(),
            last_active: OrderedMap::new(),
            next_check: Time::ZERO,
        }
    }

    /// Records activity on a connection.
    pub fn touch(&mut self, connection: ConnectionId, now: Time) {
        let Some(limit_ms) = self.limit_ms else { return };
        if self.last_active.is_empty() {
            self.next_check = now.plus_millis(limit_ms);
        }
        self.last_active.insert(connection, now);
    }

    /// Stops tracking a closed connection.
    pub fn forget(&mut self, connection: ConnectionId) {
        self.last_active.remove(&connection);
    }

    /// Removes and returns the expired connections.
    pub fn take_expired(&mut self, now: Time) -> Vec<ConnectionId> {
        let Some(limit_ms) = self.limit_ms.filter(|_| !self.last_active.is_empty() && self.next_check <= now) else {
            return Vec::new();
        };
        let is_expired = |last_active: &Time| last_active.plus_millis(limit_ms) <= now;
        let expired = self
            .last_active
            .iter()
            .filter(|(_, last_active)| is_expired(last_active))
            .map(|(connection, _)| *connection)
            .collect();
        self.last_active.retain(|_, last_active| !is_expired(last_active));
        self.next_check = self.last_active.values().min().map_or(now, |last_active| last_active.plus_millis(limit_ms));
        expired
    }

    /// The time of the next expiry check.
    pub fn next_wakeup(&self) -> Option<Time> {
        (!self.last_active.is_empty()).then_some(self.next_check)
    }
}
