//! Session expiry on the leader or standalone server (`SessionTracker`).
//!
//! Expiry times are rounded up to a tick, so a session may expire up to one tick late, but never early.

use crate::digest::java_random_bytes;
use bytes::Bytes;
use ottla_world::Time;
use std::collections::BTreeMap;

/// The secret that all servers combine with a session ID to derive its password.
const SECRET: i64 = 0xB341_5C00;

/// The password of a session.
pub(crate) fn password(session: i64) -> Bytes {
    Bytes::copy_from_slice(&java_random_bytes(session ^ SECRET))
}

/// A server's first session ID, composed of its server ID and start time.
pub(crate) fn first_id(server: u32, now: Time) -> i64 {
    let id = ((now.as_millis() << 24) >> 8) | (u64::from(server) << 56);
    id as i64
}

#[derive(Clone, Copy, Debug)]
struct Session {
    timeout_ms: u64,
    expires_at: Time,
    /// The server that the client is connected to.
    server: u32,
    /// Whether a CloseSession transaction has been proposed.
    closing: bool,
}

/// Tracks the expiry time and owning server of each session.
#[derive(Clone, Debug)]
pub(crate) struct Sessions {
    tick_ms: u64,
    sessions: BTreeMap<i64, Session>,
}

impl Sessions {
    /// Creates an empty tracker.
    pub(crate) fn new(tick_ms: u64) -> Sessions {
        Sessions { tick_ms: tick_ms.max(1), sessions: BTreeMap::new() }
    }

    /// The first tick boundary after `now + timeout_ms`.
    fn expires_at(&self, now: Time, timeout_ms: u64) -> Time {
        Time::from_millis((now.plus_millis(timeout_ms).as_millis() / self.tick_ms + 1) * self.tick_ms)
    }

    /// Starts tracking a session that is new or inherited from the previous leader.
    pub(crate) fn track(&mut self, now: Time, id: i64, timeout_ms: i32, server: u32) {
        let timeout_ms = timeout_ms.max(0) as u64;
        let expires_at = self.expires_at(now, timeout_ms);
        self.sessions.insert(id, Session { timeout_ms, expires_at, server, closing: false });
    }

    /// Extends a session after client activity. Returns false if it is unknown or closing.
    pub(crate) fn touch(&mut self, now: Time, id: i64) -> bool {
        let Some(timeout_ms) = self.sessions.get(&id).filter(|session| !session.closing).map(|s| s.timeout_ms) else {
            return false;
        };
        let expires_at = self.expires_at(now, timeout_ms);
        if let Some(session) = self.sessions.get_mut(&id) {
            session.expires_at = session.expires_at.max(expires_at);
        }
        true
    }

    /// Records that the client is now connected to `server`.
    pub(crate) fn move_to(&mut self, id: i64, server: u32) {
        if let Some(session) = self.sessions.get_mut(&id) {
            session.server = server;
        }
    }

    /// The server that owns a session, or `None` if the session is unknown or closing.
    pub(crate) fn server_of(&self, id: i64) -> Option<u32> {
        self.sessions.get(&id).filter(|session| !session.closing).map(|session| session.server)
    }

    /// Marks a session as closing.
    pub(crate) fn close(&mut self, id: i64) {
        if let Some(session) = self.sessions.get_mut(&id) {
            session.closing = true;
        }
    }

    /// Stops tracking a closed session.
    pub(crate) fn remove(&mut self, id: i64) {
        self.sessions.remove(&id);
    }

    /// The sessions that have timed out and are not yet closing.
    pub(crate) fn expired(&self, now: Time) -> Vec<i64> {
        let is_expired = |session: &Session| !session.closing && session.expires_at <= now;
        self.sessions.iter().filter(|(_, session)| is_expired(session)).map(|(id, _)| *id).collect()
    }

    /// Each session's ID and expiry time.
    pub(crate) fn expiry_times(&self) -> impl Iterator<Item = (i64, Time)> {
        self.sessions.iter().map(|(id, session)| (*id, session.expires_at))
    }

    /// The earliest expiry time of a session that is not closing.
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        self.sessions.values().filter(|session| !session.closing).map(|session| session.expires_at).min()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_idle_session_expires_on_a_tick_boundary() {
        let mut sessions = Sessions::new(3000);
        sessions.track(Time::from_millis(500), 1, 18_000, 0);
        assert!(sessions.touch(Time::from_millis(1000), 1));
        assert_eq!(sessions.next_wakeup(), Some(Time::from_millis(21_000)));
        assert_eq!(
            (sessions.expired(Time::from_millis(20_999)).len(), sessions.expired(Time::from_millis(21_000))),
            (0, vec![1])
        );
        sessions.close(1);
        assert!(
            !sessions.touch(Time::from_millis(21_000), 1) && sessions.expired(Time::from_millis(30_000)).is_empty()
        );
    }

    #[test]
    fn ids_encode_server_and_time() {
        assert_eq!(first_id(1, Time::from_millis(0x007a_dbf0)), 0x0100_007a_dbf0_0000);
    }
}
