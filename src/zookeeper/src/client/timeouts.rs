//! How long a session waits for what, as ZooKeeper's client has it: of the session's time two thirds for a silent server, so that a third is left
//! to find another.

use ottla_world::Time;

/// Nobody is silent for longer than this.
const MAX_PING_INTERVAL_MS: u64 = 10_000;

/// A session's times.
#[derive(Clone, Copy, Debug)]
pub(super) struct Timeouts {
    /// What the client wants.
    pub(super) asked_ms: u64,
    /// What it got.
    pub(super) session_ms: u64,
    servers: u64,
    /// When something was last sent, and heard; an attempt to connect counts as heard.
    pub(super) sent: Time,
    pub(super) heard: Time,
}

impl Timeouts {
    pub(super) fn new(asked_ms: u32, servers: usize) -> Timeouts {
        let asked_ms = u64::from(asked_ms);
        Timeouts { asked_ms, session_ms: asked_ms, servers: servers.max(1) as u64, sent: Time::ZERO, heard: Time::ZERO }
    }

    fn read_ms(&self) -> u64 {
        self.session_ms * 2 / 3
    }

    /// When a server that says nothing is given up.
    pub(super) fn silent_until(&self, connected: bool) -> Time {
        let timeout_ms = if connected { self.read_ms() } else { self.session_ms / self.servers };
        self.heard.plus_millis(timeout_ms.max(1))
    }

    /// When the server must hear something.
    pub(super) fn ping_at(&self) -> Time {
        let half = self.read_ms() / 2;
        let early = if half > 2000 { half - 1000 } else { half };
        self.sent.plus_millis(early.clamp(1, MAX_PING_INTERVAL_MS))
    }
}
