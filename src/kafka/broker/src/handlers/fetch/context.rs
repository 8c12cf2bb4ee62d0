//! Resolves a fetch request to a list of partitions or an incremental fetch session (`FetchManager.newContext`).
//!
//! When a follower's partition stops being idle, it is marked as caught up at the session's last fetch before its progress is
//! used.

use crate::{
    fetch_session::{Kind, NO_SESSION, Session},
    node::Broker,
    replica::TopicIdPartition,
};
use ottla_collections::OrderedSet;
use ottla_wire::{
    ErrorCode, Uuid,
    messages::{
        FetchRequest, TopicName,
        fetch_request::{FetchPartition, FetchTopic},
    },
};
use ottla_world::{ConnectionId, Context};

/// The fetcher's identity and isolation level (`FetchParams`).
#[derive(Clone, Debug)]
pub(crate) struct FetchClient {
    /// The replica ID and broker epoch if the fetcher is a follower. The epoch is -1 if the request has none.
    pub(crate) follower: Option<(i32, i64)>,
    /// Whether the isolation level is `read_committed`.
    pub(crate) committed: bool,
    pub(crate) by_id: bool,
    /// The consumer's rack, if its request version supports fetching from followers (KIP-392).
    pub(crate) rack: Option<String>,
    /// The topics that the authorizer refused, as in [`PartitionFetch`].
    pub(crate) refused_topics: OrderedSet<(TopicName, Uuid)>,
}

impl FetchClient {
    pub(crate) fn is_refused(&self, fetch: &PartitionFetch) -> bool {
        !self.refused_topics.is_empty() && self.refused_topics.contains(&(fetch.topic.clone(), fetch.id))
    }
}

/// The parameters of a fetch.
#[derive(Clone, Debug)]
pub(crate) struct FetchParams {
    pub(crate) client: FetchClient,
    pub(crate) min_bytes: u64,
    pub(crate) max_bytes: u64,
    /// The session's epoch when the authorizer checked its topics.
    pub(crate) checked_epoch: Option<i32>,
}

/// A partition to read.
#[derive(Clone, Debug)]
pub(crate) struct PartitionFetch {
    /// The topic ID and partition, or `None` if the topic is unknown.
    pub(crate) topic_partition: Option<TopicIdPartition>,
    /// The topic as given in the request, by name or by ID.
    pub(crate) topic: TopicName,
    pub(crate) id: Uuid,
    /// Whether the topic was known when it was requested.
    pub(crate) known: bool,
    pub(crate) partition: FetchPartition,
}

/// The partitions that a fetch covers.
#[derive(Clone, Debug)]
pub(crate) enum FetchScope {
    /// The partitions listed in the request.
    Sessionless(Vec<PartitionFetch>),
    /// The partitions of a fetch session.
    Session(i32),
}

impl FetchScope {
    pub(crate) fn is_empty(&self) -> bool {
        matches!(self, FetchScope::Sessionless(partitions) if partitions.is_empty())
    }

    /// The partitions that a fetch without a session waits for.
    pub(crate) fn topic_partitions(&self) -> impl Iterator<Item = TopicIdPartition> {
        let partitions = match self {
            FetchScope::Sessionless(partitions) => partitions.as_slice(),
            FetchScope::Session(_) => &[],
        };
        partitions.iter().filter_map(|fetch| fetch.topic_partition)
    }
}

impl FetchParams {
    pub(crate) fn from_request(request: &FetchRequest, version: i16) -> FetchParams {
        let follower = follower_of(request);
        let client = FetchClient {
            follower,
            committed: request.isolation_level == 1,
            by_id: version >= 13,
            rack: (version >= 11 && follower.is_none()).then(|| request.rack_id.to_string()),
            refused_topics: OrderedSet::new(),
        };
        let bytes = |n: i32| u64::try_from(n).unwrap_or(0);
        FetchParams {
            client,
            min_bytes: bytes(request.min_bytes),
            max_bytes: bytes(request.max_bytes),
            checked_epoch: None,
        }
    }
}

/// The replica ID and broker epoch, if a follower sent the request.
fn follower_of(request: &FetchRequest) -> Option<(i32, i64)> {
    if request.replica_id.0 >= 0 {
        return Some((request.replica_id.0, -1));
    }
    let state = &request.replica_state;
    (state.replica_id.0 >= 0).then_some((state.replica_id.0, state.replica_epoch))
}

impl Broker {
    /// Finds or creates the request's session and updates it.
    pub(super) fn resolve_fetch_scope(
        &mut self,
        cx: &mut Context<'_>,
        params: &FetchParams,
        request: FetchRequest,
    ) -> Result<FetchScope, ErrorCode> {
        let now = cx.now();
        let kind = self.sessions.kind(&request, params.client.by_id)?;
        let id = match kind {
            Kind::Incremental(id) => {
                self.sessions.advance(id);
                id
            }
            Kind::Sessionless | Kind::Full => {
                self.end_session(request.session_id);
                if kind == Kind::Sessionless {
                    return Ok(FetchScope::Sessionless(self.resolve_partitions(params, request.topics)));
                }
                let follower = params.client.follower.map(|(id, _)| id);
                let size = request.topics.iter().map(|topic| topic.partitions.len()).sum();
                let (id, evicted) = self.sessions.begin(cx.rng(), follower, size, now);
                if let Some(evicted) = evicted {
                    self.session_ended(&evicted);
                }
                if size == 0 || id == NO_SESSION {
                    self.end_session(id);
                    return Ok(FetchScope::Sessionless(self.resolve_partitions(params, request.topics)));
                }
                id
            }
        };
        self.update_session(id, request);
        match self.sessions.get_mut(id) {
            Some(session) if !session.is_empty() => {
                session.last_fetch = now;
                Ok(FetchScope::Session(id))
            }
            _ => {
                self.end_session(id);
                Ok(FetchScope::Sessionless(Vec::new()))
            }
        }
    }

    fn resolve_partitions(&self, params: &FetchParams, topics: Vec<FetchTopic>) -> Vec<PartitionFetch> {
        let mut partitions = Vec::new();
        for topic in topics {
            let id = match params.client.by_id {
                true => Some(topic.topic_id).filter(|id| self.image.topic_by_id(*id).is_some()),
                false => self.image.topic(&topic.topic).map(|t| t.id),
            };
            for partition in topic.partitions {
                let topic_partition = id.map(|id| (id, partition.partition));
                partitions.push(PartitionFetch {
                    topic_partition,
                    topic: topic.topic.clone(),
                    id: topic.topic_id,
                    known: id.is_some(),
                    partition,
                });
            }
        }
        partitions
    }

    /// Applies the request's changed and forgotten partitions to the session.
    fn update_session(&mut self, id: i32, request: FetchRequest) {
        let Some(session) = self.sessions.get_mut(id) else { return };
        let mut was_idle = Vec::new();
        let (follower, last_fetch) = (session.follower, session.last_fetch);
        for topic in request.topics {
            let known = self.image.topic_by_id(topic.topic_id).is_some();
            for partition in topic.partitions {
                let topic_partition = (topic.topic_id, partition.partition);
                was_idle.extend(session.is_idle(topic_partition).then_some(topic_partition));
                session.update_partition(topic_partition, partition, known);
            }
        }
        for topic in request.forgotten_topics_data {
            for topic_partition in topic.partitions.into_iter().map(|index| (topic.topic_id, index)) {
                was_idle.extend(session.is_idle(topic_partition).then_some(topic_partition));
                session.remove_partition(topic_partition);
            }
        }
        for topic_partition in was_idle {
            self.replicas.record_idle_fetches(topic_partition, follower, last_fetch);
        }
    }

    /// Returns the session ID for a throttled response. If this fetch created the session, closes it and returns `NO_SESSION`.
    pub(super) fn throttled_session_id(&mut self, scope: &FetchScope) -> i32 {
        let FetchScope::Session(id) = scope else { return NO_SESSION };
        let is_incremental = self.sessions.get_mut(*id).is_some_and(|session| session.epoch > 1);
        if !is_incremental {
            self.end_session(*id);
        }
        if is_incremental { *id } else { NO_SESSION }
    }

    fn end_session(&mut self, id: i32) {
        if let Some(session) = self.sessions.end(id) {
            self.session_ended(&session);
        }
    }

    fn session_ended(&mut self, session: &Session) {
        for topic_partition in session.idle() {
            self.replicas.record_idle_fetches(topic_partition, session.follower, session.last_fetch);
        }
    }

    /// Attaches a session to a connection, detaching any other.
    pub(super) fn attach_session(&mut self, connection: ConnectionId, id: i32) {
        if self.sessions.attached_to(connection).is_some_and(|other| other != id) {
            self.detach_session(connection);
        }
        self.sessions.attach(connection, id);
    }

    /// Detaches a connection's session and marks its idle partitions active.
    pub(crate) fn detach_session(&mut self, connection: ConnectionId) {
        self.wake_sessions();
        for (topic_partition, follower, last_fetch) in self.sessions.detach(connection) {
            self.replicas.record_idle_fetches(topic_partition, Some(follower), last_fetch);
        }
    }

    /// Notifies the sessions of changed partitions.
    pub(crate) fn wake_sessions(&mut self) {
        for topic_partition in self.replicas.moved.clone() {
            for (follower, last_fetch) in self.sessions.wake(topic_partition) {
                self.replicas.record_idle_fetches(topic_partition, Some(follower), last_fetch);
            }
        }
    }
}
