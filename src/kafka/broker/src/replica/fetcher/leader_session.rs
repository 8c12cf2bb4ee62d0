//! A follower's connection and fetch session with one leader (`FetchSessionHandler`, KIP-227).
//!
//! The session mirrors the leader's cache while their epochs match. Whenever they might not, the next fetch is a full fetch.

use super::{BY_ID, FetchSettings};
use crate::{
    fetch_session::{NO_SESSION, next_epoch},
    replica::{Partition, ReplicaManager, TopicIdPartition},
    server_log::{self, FetchFailure},
};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::{
    BrokerId, ErrorCode, RequestKind, Uuid,
    messages::{
        FetchRequest, FetchResponse,
        fetch_request::{FetchPartition, FetchTopic, ForgottenTopic, ReplicaState},
    },
    topic_name,
};
use ottla_world::{ConnectionId, Context, Time};

/// A follower's fetch position for one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct FetchPosition {
    leader_epoch: i32,
    offset: i64,
    last_epoch: i32,
    log_start_offset: i64,
}

impl FetchPosition {
    /// The partition's current position.
    pub(super) fn now(partition: &Partition) -> FetchPosition {
        FetchPosition {
            leader_epoch: partition.state.leader_epoch,
            offset: partition.log.log_end_offset(),
            last_epoch: partition.log.latest_epoch().unwrap_or(-1),
            log_start_offset: partition.log.log_start_offset(),
        }
    }

    fn row(self, index: i32, max_bytes: i32) -> FetchPartition {
        FetchPartition::default()
            .with_partition(index)
            .with_current_leader_epoch(self.leader_epoch)
            .with_fetch_offset(self.offset)
            .with_last_fetched_epoch(self.last_epoch)
            .with_log_start_offset(self.log_start_offset)
            .with_partition_max_bytes(max_bytes)
    }
}

/// The follower's side of a fetch session.
#[derive(Clone, Debug, Default)]
pub(super) struct SessionState {
    id: i32,
    /// The epoch of the next request; 0 for a full fetch.
    epoch: i32,
    /// The positions last sent to the leader.
    partitions: OrderedMap<TopicIdPartition, FetchPosition>,
}

impl SessionState {
    /// Makes the next fetch a full fetch, which closes the current session.
    pub(super) fn force_full_fetch(&mut self) {
        self.epoch = 0;
    }

    /// The position last sent for a partition.
    pub(super) fn last_position(&self, topic_partition: TopicIdPartition) -> Option<FetchPosition> {
        self.partitions.get(&topic_partition).copied()
    }

    /// Updates the session ID and epoch from a response (`FetchSessionHandler.handleResponse`).
    pub(super) fn update_from(&mut self, response: &FetchResponse) -> Result<(), ErrorCode> {
        match ErrorCode::from_code(response.error_code) {
            ErrorCode::None if response.session_id == NO_SESSION => (self.id, self.epoch) = (NO_SESSION, 0),
            ErrorCode::None if self.epoch == 0 => (self.id, self.epoch) = (response.session_id, 1),
            ErrorCode::None => self.epoch = next_epoch(self.epoch),
            error => {
                if error == ErrorCode::FetchSessionIdNotFound {
                    self.id = NO_SESSION;
                }
                self.epoch = 0;
                return Err(error);
            }
        }
        Ok(())
    }
}

/// The parameters shared by all fetch requests.
pub(super) struct FetchContext<'a> {
    pub(super) settings: &'a FetchSettings,
    pub(super) client_id: &'a str,
    /// The Fetch API version.
    pub(super) version: i16,
    /// This broker's epoch.
    pub(super) epoch: i64,
}

/// The fetcher for one leader.
#[derive(Clone, Debug, Default)]
pub(super) struct LeaderFetcher {
    pub(super) connection: Option<ConnectionId>,
    pub(super) open: bool,
    /// When the pending connection attempt or in-flight fetch started.
    pub(super) pending_since: Option<Time>,
    pub(super) not_before: Option<Time>,
    pub(super) session: SessionState,
    /// The partitions to fetch from this leader.
    pub(super) assigned: OrderedSet<TopicIdPartition>,
    /// The partitions that may need updating in the session.
    pub(super) changed: OrderedSet<TopicIdPartition>,
    /// Throttled replicas that are lagging. Each fetch checks the replication quota for them.
    pub(super) throttled: OrderedSet<TopicIdPartition>,
    correlation_id: i32,
    /// The address of the latest connection attempt.
    address: String,
}

impl LeaderFetcher {
    /// Starts connecting. The fetch timeout applies, because a powered-off host never responds.
    pub(super) fn connect(&mut self, cx: &mut Context<'_>, host: &str, port: u16) {
        self.connection = Some(cx.connect(host, port));
        self.address = format!("{host}:{port}");
        self.pending_since = Some(cx.now());
    }

    pub(super) fn connected(&mut self) {
        self.open = true;
        self.pending_since = None;
    }

    /// Logs why the connection was lost, or that it never opened.
    pub(super) fn log_failure(&self, cx: &mut Context<'_>, me: i32, leader: i32, failure: FetchFailure) {
        let failure = if self.open { failure } else { FetchFailure::NotConnected };
        server_log::fetch_failed(cx, me, leader, &self.address, failure);
    }

    pub(super) fn on_disconnect(&mut self, until: Time) {
        self.connection = None;
        self.open = false;
        self.pending_since = None;
        self.not_before = Some(until);
        self.session.force_full_fetch();
    }

    pub(super) fn close(&mut self, cx: &mut Context<'_>) {
        if let Some(connection) = self.connection {
            cx.close(connection);
        }
    }

    /// Sends the next fetch if the connection is open and no fetch is in flight.
    pub(super) fn send(&mut self, cx: &mut Context<'_>, replicas: &ReplicaManager, context: &FetchContext<'_>) {
        let (true, None, Some(connection)) = (self.open, self.pending_since, self.connection) else { return };
        let (now, quota) = (cx.now(), &replicas.throttles.follower);
        let is_delayed = |topic_partition: &TopicIdPartition| quota.should_throttle(*topic_partition, now);
        let over_quota: OrderedSet<TopicIdPartition> =
            self.throttled.iter().filter(|topic_partition| is_delayed(topic_partition)).copied().collect();
        if over_quota.len() == self.assigned.len() {
            // Every partition is throttled, so back off (`AbstractFetcherThread.maybeFetch`).
            self.not_before = Some(now.plus_millis(context.settings.backoff_ms));
            return;
        }
        self.changed.extend(&self.throttled);
        let body = self.request(replicas, context, &over_quota);
        self.correlation_id = self.correlation_id.wrapping_add(1) & i32::MAX;
        let (id, kind) = (self.correlation_id, RequestKind::Fetch(body));
        match ottla_wire::encode_request(context.version, id, Some(context.client_id), &kind) {
            Ok(frame) => {
                cx.send(connection, frame);
                self.pending_since = Some(cx.now());
            }
            Err(error) => cx.note(format!("can't fetch: {error}")),
        }
    }

    fn request(
        &mut self,
        replicas: &ReplicaManager,
        context: &FetchContext<'_>,
        over_quota: &OrderedSet<TopicIdPartition>,
    ) -> FetchRequest {
        let is_full = self.session.epoch == 0;
        if is_full {
            self.session.partitions.clear();
            self.changed.clone_from(&self.assigned);
        }
        let mut topics: OrderedMap<Uuid, Vec<FetchPartition>> = OrderedMap::new();
        let mut forgotten: OrderedMap<Uuid, Vec<i32>> = OrderedMap::new();
        for topic_partition in std::mem::take(&mut self.changed) {
            let should_fetch = self.assigned.contains(&topic_partition) && !over_quota.contains(&topic_partition);
            let position = replicas.partitions.get(&topic_partition).filter(|_| should_fetch).map(FetchPosition::now);
            match position {
                Some(position) => {
                    if self.session.partitions.insert(topic_partition, position) != Some(position) {
                        let row = position.row(topic_partition.1, context.settings.max_bytes);
                        topics.entry(topic_partition.0).or_default().push(row);
                    }
                }
                None => {
                    if self.session.partitions.remove(&topic_partition).is_some() {
                        forgotten.entry(topic_partition.0).or_default().push(topic_partition.1);
                    }
                }
            }
        }
        let by_id = context.version >= BY_ID;
        let name = |id: Uuid| topic_name(replicas.topic_of(id).unwrap_or_default());
        let topics = topics.into_iter().map(|(id, partitions)| match by_id {
            true => FetchTopic::default().with_topic_id(id).with_partitions(partitions),
            false => FetchTopic::default().with_topic(name(id)).with_partitions(partitions),
        });
        let forget = |(id, partitions)| match by_id {
            true => ForgottenTopic::default().with_topic_id(id).with_partitions(partitions),
            false => ForgottenTopic::default().with_topic(name(id)).with_partitions(partitions),
        };
        let me = BrokerId(replicas.me);
        let request = match by_id {
            true => FetchRequest::default()
                .with_replica_state(ReplicaState::default().with_replica_id(me).with_replica_epoch(context.epoch)),
            false => FetchRequest::default().with_replica_id(me),
        };
        request
            .with_max_wait_ms(context.settings.wait_max_ms)
            .with_min_bytes(context.settings.min_bytes)
            .with_max_bytes(context.settings.response_max_bytes)
            .with_session_id(self.session.id)
            .with_session_epoch(self.session.epoch)
            .with_topics(topics.collect())
            .with_forgotten_topics_data(forgotten.into_iter().map(forget).collect())
    }
}
