//! A broker's fetch sessions (`FetchSessionCache`).
//!
//! The cache has a fixed number of slots. An active session is evicted only for a follower's session or a larger one.

use super::{Session, next_epoch};
use crate::replica::TopicIdPartition;
use ottla_collections::OrderedMap;
use ottla_wire::{ErrorCode, messages::FetchRequest};
use ottla_world::{ConnectionId, Rng, Time};

/// No session (`FetchMetadata.INVALID_SESSION_ID`).
pub(crate) const NO_SESSION: i32 = 0;
/// A full fetch that creates a session (`FetchMetadata.INITIAL_EPOCH`).
const INITIAL_EPOCH: i32 = 0;
/// A full fetch that uses no session, or closes one (`FetchMetadata.FINAL_EPOCH`).
const FINAL_EPOCH: i32 = -1;
/// How long a session is protected from eviction by larger ones (`MIN_INCREMENTAL_FETCH_SESSION_EVICTION_MS`).
const MIN_EVICTION_MS: u64 = 120_000;

/// How a fetch request uses the cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// The request lists all partitions and does not create a session.
    Sessionless,
    /// The request lists all partitions and creates a session if a slot is available.
    Full,
    /// The request lists only the partitions that changed.
    Incremental(i32),
}

/// The session cache.
#[derive(Clone, Debug)]
pub(crate) struct FetchSessions {
    /// `max.incremental.fetch.session.cache.slots`.
    slots: usize,
    sessions: OrderedMap<i32, Session>,
    /// Session IDs by the connection of their last request. A detached session has no idle partitions and never needs waking,
    /// so an abandoned session costs only its slot.
    attached: OrderedMap<ConnectionId, i32>,
}

impl FetchSessions {
    pub(crate) fn new(slots: u64) -> FetchSessions {
        let slots = usize::try_from(slots).unwrap_or(usize::MAX);
        FetchSessions { slots, sessions: OrderedMap::new(), attached: OrderedMap::new() }
    }

    pub(crate) fn get_mut(&mut self, id: i32) -> Option<&mut Session> {
        self.sessions.get_mut(&id)
    }

    /// The last fetch time of the follower's session, if the partition is idle in it.
    pub(crate) fn idle_fetch_time(&self, follower: i32, topic_partition: TopicIdPartition) -> Option<Time> {
        let follower_sessions = self.sessions.values().filter(|session| session.follower == Some(follower));
        follower_sessions.filter(|session| session.is_idle(topic_partition)).map(|session| session.last_fetch).max()
    }

    /// Whether any of the session's partitions changed since it was last read.
    pub(crate) fn is_woken(&self, id: i32) -> bool {
        self.sessions.get(&id).is_some_and(|session| !session.woken.is_empty())
    }

    /// Classifies a fetch request. An incremental fetch must have the next epoch of a known session
    /// (`FetchManager.newContext`).
    pub(crate) fn kind(&self, request: &FetchRequest, by_id: bool) -> Result<Kind, ErrorCode> {
        match request.session_epoch {
            FINAL_EPOCH => return Ok(Kind::Sessionless),
            INITIAL_EPOCH => return Ok(if by_id { Kind::Full } else { Kind::Sessionless }),
            _ => {}
        }
        let session = self.sessions.get(&request.session_id).ok_or(ErrorCode::FetchSessionIdNotFound)?;
        if session.epoch != request.session_epoch {
            return Err(ErrorCode::InvalidFetchSessionEpoch);
        }
        if !by_id {
            return Err(ErrorCode::FetchSessionTopicIdError);
        }
        Ok(Kind::Incremental(session.id))
    }

    /// Attaches a session to a connection. The connection's previous session must already be detached.
    pub(crate) fn attach(&mut self, connection: ConnectionId, id: i32) {
        self.attached.retain(|_, other| *other != id);
        let before = self.attached.insert(connection, id);
        assert!(before.is_none(), "the previous fetch session was not detached");
    }

    /// The ID of the session that is attached to a connection.
    pub(crate) fn attached_to(&self, connection: ConnectionId) -> Option<i32> {
        self.attached.get(&connection).copied()
    }

    /// Detaches a connection's session. For a follower, returns each idle partition with the follower's ID and last fetch time.
    pub(crate) fn detach(&mut self, connection: ConnectionId) -> Vec<(TopicIdPartition, i32, Time)> {
        let session = self.attached.remove(&connection).and_then(|id| self.sessions.get_mut(&id));
        let Some(session) = session else { return Vec::new() };
        let idle: Vec<TopicIdPartition> = session.idle().collect();
        for topic_partition in &idle {
            session.wake(*topic_partition);
        }
        let (follower, at) = (session.follower, session.last_fetch);
        idle.into_iter()
            .filter_map(|topic_partition| follower.map(|follower| (topic_partition, follower, at)))
            .collect()
    }

    /// Removes and returns a session, so that the caller can mark its idle partitions as caught up at its last fetch.
    pub(crate) fn end(&mut self, id: i32) -> Option<Session> {
        self.attached.retain(|_, other| *other != id);
        self.sessions.remove(&id)
    }

    /// Creates a session, evicting another if necessary. Returns its ID, or `NO_SESSION` if no slot can be freed, and the
    /// evicted session.
    pub(crate) fn begin(
        &mut self,
        rng: &mut Rng,
        follower: Option<i32>,
        size: usize,
        now: Time,
    ) -> (i32, Option<Session>) {
        let evicted = match self.sessions.len() < self.slots {
            true => None,
            false => match self.eviction_candidate(follower.is_some(), size, now) {
                Some(id) => self.end(id),
                None => return (NO_SESSION, None),
            },
        };
        let id = loop {
            let id = rng.between(1, i32::MAX.unsigned_abs().into());
            let id = i32::try_from(id).unwrap_or(1);
            if !self.sessions.contains_key(&id) {
                break id;
            }
        };
        self.sessions.insert(id, Session::new(id, follower, now));
        (id, evicted)
    }

    /// Increments the session's epoch.
    pub(crate) fn advance(&mut self, id: i32) {
        if let Some(session) = self.sessions.get_mut(&id) {
            session.epoch = next_epoch(session.epoch);
        }
    }

    /// Picks a session to evict (`FetchSessionCacheShard.tryEvict`). A session unused for two minutes goes first. Otherwise a
    /// follower evicts the smallest consumer session, and a larger session evicts a smaller one that is old enough.
    fn eviction_candidate(&self, privileged: bool, size: usize, now: Time) -> Option<i32> {
        let oldest = self.sessions.values().min_by_key(|session| (session.last_fetch, session.id))?;
        if now.millis_since(oldest.last_fetch) > MIN_EVICTION_MS {
            return Some(oldest.id);
        }
        let rank = |session: &Session| (session.follower.is_some(), session.len(), session.id);
        let is_protected = |session: &&Session| now.millis_since(session.created) <= MIN_EVICTION_MS;
        let evictable_by_follower =
            self.sessions.values().filter(|session| session.follower.is_none() || !is_protected(session));
        let evictable = self.sessions.values().filter(|session| !is_protected(session));
        let eviction_candidate =
            if privileged { evictable_by_follower.min_by_key(|s| rank(s)) } else { evictable.min_by_key(|s| rank(s)) }?;
        let (is_privileged, length, _) = rank(eviction_candidate);
        ((is_privileged, length) < (privileged, size)).then_some(eviction_candidate.id)
    }

    /// Marks a partition as changed. Returns the followers for which it was idle, with their last fetch times.
    pub(crate) fn wake(&mut self, topic_partition: TopicIdPartition) -> Vec<(i32, Time)> {
        let mut idle_followers = Vec::new();
        for id in self.attached.values() {
            let Some(session) = self.sessions.get_mut(id).filter(|session| session.contains_partition(topic_partition))
            else {
                continue;
            };
            session.woken.insert(topic_partition);
            if session.wake(topic_partition) {
                idle_followers.extend(session.follower.map(|follower| (follower, session.last_fetch)));
            }
        }
        idle_followers
    }
}
