//! Client timeouts, as in ZooKeeper's Java client.
//!
//! The read timeout is two thirds of the session timeout, which leaves one third for reconnecting to another server.

use ottla_world::Time;

/// The maximum interval between pings.
const MAX_PING_INTERVAL_MS: u64 = 10_000;

/// A session's timeouts and last activity.
#[derive(Clone, Copy, Debug)]
pub(super) struct Timeouts {
    /// The requested session timeout.
    pub(super) requested_ms: u64,
    /// The negotiated session timeout.
    pub(super) session_ms: u64,
    servers: u64,
    /// The time of the last send, from which the next ping is scheduled.
    pub(super) last_sent: Time,
    pub(super) last_received: Time,
}

impl Timeouts {
    pub(super) fn new(requested_ms: u32, servers: usize) -> Timeouts {
        let requested_ms = u64::from(requested_ms);
        Timeouts {
            requested_ms,
            session_ms: requested_ms,
            servers: servers.max(1) as u64,
            last_sent: Time::ZERO,
            last_received: Time::ZERO,
        }
    }

    fn read_ms(&self) -> u64 {
        self.session_ms * 2 / 3
    }

    /// The time at which the read or connect timeout expires.
    pub(super) fn read_deadline(&self, connected: bool) -> Time {
        let timeout_ms = if connected { self.read_ms() } else { self.session_ms / self.servers };
        self.last_received.plus_millis(timeout_ms.max(1))
    }

    /// The time at which the next ping is due.
    pub(super) fn ping_at(&self) -> Time {
        let half = self.read_ms() / 2;
        let interval_ms = if half > 2000 { half - 1000 } else { half };
        self.last_sent.plus_millis(interval_ms.clamp(1, MAX_PING_INTERVAL_MS))
    }
}
