//! The cache of share partitions (`SharePartitionCache`). An entry exists only while this broker leads the partition, and is
//! usable once its state has been read.

use super::{
    Purpose, RequestError, STATE_TOPIC, ShareConfig, ShareKey, StateOp, StateResult,
    config::AutoOffsetReset,
    partition::{DeliveryLimits, SharePartition},
    session::Member,
    state::{StateBatch, UNKNOWN},
};
use crate::{handlers::AcknowledgeStatus, node::Broker, replica::TopicIdPartition};
use ottla_collections::OrderedMap;
use ottla_log::Lookup;
use ottla_wire::ErrorCode;
use ottla_world::{ConnectionId, Context, Time};

/// A share partition that is loading or ready.
#[derive(Clone, Debug)]
pub(crate) enum Entry {
    /// The state is being read from the share coordinator, with this leader epoch.
    Loading(i32),
    Ready(SharePartition),
}

/// The share partitions that this broker has loaded or is loading.
#[derive(Clone, Debug, Default)]
pub(crate) struct SharePartitions {
    pub(crate) entries: OrderedMap<ShareKey, Entry>,
    last_write: u64,
}

impl SharePartitions {
    pub(crate) fn ready(&mut self, key: &ShareKey) -> Option<&mut SharePartition> {
        match self.entries.get_mut(key) {
            Some(Entry::Ready(partition)) => Some(partition),
            _ => None,
        }
    }

    /// Allocates a write ID.
    pub(crate) fn next_write(&mut self) -> u64 {
        self.last_write += 1;
        self.last_write
    }

    pub(crate) fn next_deadline(&self) -> Option<Time> {
        let deadline_of = |entry: &Entry| match entry {
            Entry::Loading(_) => None,
            Entry::Ready(partition) => partition.next_deadline(),
        };
        self.entries.values().filter_map(deadline_of).min()
    }
}

impl Broker {
    pub(crate) fn share_config<'a>(&'a self, group: &'a str) -> ShareConfig<'a> {
        ShareConfig { image: &self.image, broker: &self.config, group }
    }

    /// Returns the share partition, or `None` while it loads. The first call starts loading it.
    pub(crate) fn share_partition(
        &mut self,
        now: Time,
        key: &ShareKey,
    ) -> Result<Option<(&mut SharePartition, DeliveryLimits)>, ErrorCode> {
        let limits = self.share_config(&key.group).limits();
        if !self.shares.partitions.entries.contains_key(key) {
            let exists = self.image.partition_by_id(key.topic_partition.0, key.topic_partition.1).is_some();
            let missing = if exists { ErrorCode::NotLeaderOrFollower } else { ErrorCode::UnknownTopicOrPartition };
            let leader = self.replicas.partitions.get(&key.topic_partition).filter(|p| p.is_leader());
            let leader_epoch = leader.ok_or(missing)?.state.leader_epoch;
            self.shares.partitions.entries.insert(key.clone(), Entry::Loading(leader_epoch));
            self.queue_state_op(now, key.clone(), StateOp::Read { leader_epoch }, Purpose::Load);
        }
        Ok(self.shares.partitions.ready(key).map(|partition| (partition, limits)))
    }

    pub(crate) fn share_partition_loaded(&mut self, cx: &mut Context<'_>, key: &ShareKey, result: StateResult) {
        let Some(Entry::Loading(leader_epoch)) = self.shares.partitions.entries.get(key) else { return };
        let leader_epoch = *leader_epoch;
        let loaded = result.map_err(to_client_error).and_then(|state| {
            let start = match state.start_offset {
                UNKNOWN => self.initial_start_offset(cx, key)?,
                known => known,
            };
            Ok(SharePartition::load(leader_epoch, &state, start))
        });
        match loaded {
            Ok(partition) => drop(self.shares.partitions.entries.insert(key.clone(), Entry::Ready(partition))),
            Err(err) => {
                self.shares.partitions.entries.remove(key);
                for request in self.shares.requests.values_mut().filter(|request| request.member.group == key.group) {
                    if let Some(fetch) =
                        request.fetch.as_mut().filter(|fetch| fetch.topic_partitions.contains(&key.topic_partition))
                    {
                        fetch.failed.insert(key.topic_partition, err.clone());
                    }
                }
            }
        }
        self.shares.needs_retry = true;
    }

    /// The initial start offset, from `share.auto.offset.reset` (`startOffsetDuringInitialization`).
    fn initial_start_offset(&self, cx: &mut Context<'_>, key: &ShareKey) -> Result<i64, RequestError> {
        let partition = self.replicas.partitions.get(&key.topic_partition).filter(|p| p.is_leader());
        let log = &partition.ok_or(ErrorCode::NotLeaderOrFollower)?.log;
        Ok(match self.share_config(&key.group).auto_offset_reset() {
            AutoOffsetReset::Earliest => log.log_start_offset(),
            AutoOffsetReset::Latest => log.high_watermark(),
            AutoOffsetReset::ByDuration(ms) => {
                let since = Lookup::At(cx.wall_ms() - ms);
                let found = log.offset_for_timestamp(cx.disk(), since);
                let found = found.map_err(|error| error.error_code())?;
                found.map_or(log.high_watermark(), |found| found.offset)
            }
        })
    }

    /// Sends a share partition's changes to the share coordinator.
    pub(crate) fn persist_changes(&mut self, now: Time, key: &ShareKey, write: u64, batches: Vec<StateBatch>) {
        if let Some(partition) = self.shares.partitions.ready(key) {
            let state = partition.change(batches);
            self.queue_state_op(now, key.clone(), StateOp::Write(state), Purpose::Write(write));
        }
    }

    pub(crate) fn share_state_written(
        &mut self,
        cx: &mut Context<'_>,
        key: &ShareKey,
        write: u64,
        result: Result<(), RequestError>,
    ) {
        let (now, limits) = (cx.now(), self.share_config(&key.group).limits());
        let result = result.map_err(to_client_error);
        if let Some(partition) = self.shares.partitions.ready(key) {
            partition.complete_write(write, result.is_ok(), now, &limits);
        }
        let err = result.err();
        if err.as_ref().is_some_and(|err| is_fenced(err.error)) {
            self.shares.partitions.entries.remove(key);
        }
        for request in self.shares.requests.values_mut() {
            if let Some(acks) = request.acks.get_mut(&key.topic_partition)
                && matches!(acks, AcknowledgeStatus::Writing(write_id) if *write_id == write)
            {
                *acks = AcknowledgeStatus::Done(err.clone());
            }
        }
        self.shares.needs_retry = true;
    }

    /// Releases records whose locks have expired.
    pub(crate) fn expire_share_locks(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        if self.shares.partitions.next_deadline().is_none_or(|at| at > now) {
            return;
        }
        let keys: Vec<ShareKey> = self.shares.partitions.entries.keys().cloned().collect();
        for key in keys {
            let limits = self.share_config(&key.group).limits();
            let Some(partition) = self.shares.partitions.ready(&key) else { continue };
            let changed = partition.expire(now, &limits);
            if !changed.is_empty() {
                let write = self.shares.partitions.next_write();
                self.persist_changes(now, &key, write, changed);
                self.shares.needs_retry = true;
            }
        }
    }

    /// Closes a member's session and releases its records (`SharePartitionManager.releaseSession`). After a group's last
    /// session, its share partitions are evicted, because admin tools may change their state before they are next used
    /// (`onGroupEmpty`).
    pub(crate) fn end_share_session(&mut self, cx: &mut Context<'_>, member: &Member) {
        let now = cx.now();
        for topic_partition in self.shares.sessions.end(member) {
            let key = ShareKey::new(&member.group, topic_partition);
            let (write, limits) = (self.shares.partitions.next_write(), self.share_config(&key.group).limits());
            let Some(partition) = self.shares.partitions.ready(&key) else { continue };
            let changed = partition.release(&member.id, &limits, write);
            if !changed.is_empty() {
                self.persist_changes(now, &key, write, changed);
            }
        }
        if !self.shares.sessions.has_group(&member.group) {
            self.shares.partitions.entries.retain(|key, _| key.group != member.group);
        }
        self.shares.needs_retry = true;
    }

    /// Closes the sessions that were opened on a closed connection.
    pub(crate) fn share_connection_closed(&mut self, cx: &mut Context<'_>, connection: ConnectionId) {
        for member in self.shares.sessions.members_on(connection) {
            self.end_share_session(cx, &member);
        }
    }

    /// After leadership changes, loads or unloads coordinator state and evicts the affected share partitions.
    pub(crate) fn update_share_leadership(&mut self, cx: &mut Context<'_>, changed: &[TopicIdPartition]) {
        for topic_partition in changed {
            let topic = self.replicas.partitions.get(topic_partition).map(|p| p.topic.clone());
            let is_state = match (topic, self.image.topic(STATE_TOPIC)) {
                (Some(topic), _) => topic == STATE_TOPIC,
                (None, topic) => topic.is_some_and(|topic| topic.id == topic_partition.0),
            };
            if is_state {
                self.update_state_leadership(cx, *topic_partition);
            }
            self.shares.partitions.entries.retain(|key, _| key.topic_partition != *topic_partition);
            self.shares.needs_retry = true;
        }
    }
}

/// Maps a share coordinator's error to the error that members receive (`SharePartition.fetchPersisterError`).
fn to_client_error(err: RequestError) -> RequestError {
    use ErrorCode::{
        CoordinatorLoadInProgress, CoordinatorNotAvailable, FencedLeaderEpoch, FencedStateEpoch, GroupIdNotFound,
        NotCoordinator, NotLeaderOrFollower, UnknownServerError, UnknownTopicOrPartition,
    };
    let error = match err.error {
        NotCoordinator | CoordinatorNotAvailable | CoordinatorLoadInProgress => CoordinatorNotAvailable,
        FencedLeaderEpoch | FencedStateEpoch => NotLeaderOrFollower,
        error @ (GroupIdNotFound | UnknownTopicOrPartition | NotLeaderOrFollower) => error,
        _ => UnknownServerError,
    };
    RequestError { error, ..err }
}

/// Whether the error requires evicting the share partition (`fencedSharePartitionHandler`).
fn is_fenced(error: ErrorCode) -> bool {
    use ErrorCode::{GroupIdNotFound, NotLeaderOrFollower, UnknownTopicOrPartition};
    matches!(error, GroupIdNotFound | NotLeaderOrFollower | UnknownTopicOrPartition)
}
