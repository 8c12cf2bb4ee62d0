//! The share coordinator (`ShareCoordinatorShard`), which stores share partition state in `__share_group_state` for partition
//! leaders and group coordinators.
//!
//! State changes only by replaying records, so another broker rebuilds the same state after a failover.

use super::{
    record::{ShareRecord, Snapshot},
    state::{RequestError, ShareKey, ShareState, StateOp, UNKNOWN, combine},
};
use crate::BrokerConfig;
use ottla_collections::OrderedMap;
use ottla_wire::{ErrorCode, Uuid, java};
use ottla_world::Time;

/// A share partition's current state.
#[derive(Clone, Debug)]
struct StoredState {
    snapshot: Snapshot,
    /// The number of update records that count towards the next snapshot.
    updates: u64,
}

/// A partition of `__share_group_state` that this broker leads.
#[derive(Clone, Debug, Default)]
struct Shard {
    states: OrderedMap<ShareKey, StoredState>,
    /// The offset of each share partition's latest snapshot. Records before the lowest are redundant.
    offsets: OrderedMap<ShareKey, i64>,
}

/// The share coordinator, with one shard for each `__share_group_state` partition that this broker leads.
#[derive(Clone, Debug)]
pub(crate) struct ShareCoordinator {
    partitions: i32,
    updates_per_snapshot: u64,
    cold_after_ms: i64,
    /// When to next snapshot cold partitions.
    next_snapshot_at: Option<Time>,
    shards: OrderedMap<i32, Shard>,
}

/// Records to be written.
type Records = Vec<(ShareKey, ShareRecord)>;

/// The record to write, if any, and the state to return.
pub(crate) type OpOutcome = Result<(Option<ShareRecord>, ShareState), RequestError>;

impl ShareCoordinator {
    pub(crate) fn new(config: &BrokerConfig) -> ShareCoordinator {
        ShareCoordinator {
            partitions: config.int("share.coordinator.state.topic.num.partitions").max(1),
            updates_per_snapshot: config.number("share.coordinator.snapshot.update.records.per.snapshot"),
            cold_after_ms: i64::from(config.int("share.coordinator.cold.partition.snapshot.interval.ms")),
            next_snapshot_at: None,
            shards: OrderedMap::new(),
        }
    }

    /// The `__share_group_state` partition that stores a share partition's state.
    pub(crate) fn partition_for(&self, key: &ShareKey) -> i32 {
        java::partition_for(&key.coordinator_key(), self.partitions)
    }

    /// Starts loading a partition. The caller then replays its records.
    pub(crate) fn load(&mut self, partition: i32, now: Time) {
        self.shards.insert(partition, Shard::default());
        self.next_snapshot_at.get_or_insert(now.plus_millis(u64::try_from(self.cold_after_ms).unwrap_or(0)));
    }

    /// Unloads a partition after losing its leadership.
    pub(crate) fn unload(&mut self, partition: i32) {
        self.shards.remove(&partition);
    }

    /// Validates an operation on one share partition and computes its outcome. `exists` is whether the topic partition is in
    /// the cluster metadata.
    pub(crate) fn decide(&self, key: &ShareKey, op: &StateOp, exists: bool, wall_ms: i64) -> OpOutcome {
        let shard = self.shards.get(&self.partition_for(key)).ok_or(ErrorCode::NotCoordinator)?;
        if key.topic_partition.1 < 0 {
            return Err(RequestError::new(ErrorCode::InvalidRequest, "The partition id cannot be a negative number."));
        }
        let stored = shard.states.get(key);
        check_op(stored.map(|stored| &stored.snapshot.state), op)?;
        if !exists {
            return Err(ErrorCode::UnknownTopicOrPartition.into());
        }
        let done = |record: ShareRecord| Ok((Some(record), ShareState::default()));
        match (op, stored) {
            (StateOp::Initialize { state_epoch, start_offset }, _) => {
                let (epoch, complete) = (
                    stored.map_or(0, |stored| stored.snapshot.epoch + 1),
                    if *start_offset == UNKNOWN { -1 } else { 0 },
                );
                let (state_epoch, start_offset) = (*state_epoch, *start_offset);
                let state = ShareState { state_epoch, start_offset, complete, ..ShareState::default() };
                let (created_ms, written_ms) = (wall_ms, wall_ms);
                done(ShareRecord::Snapshot(Some(Snapshot { epoch, created_ms, written_ms, state })))
            }
            (StateOp::Delete, Some(_)) => done(ShareRecord::Snapshot(None)),
            (StateOp::Summary, Some(stored)) => {
                Ok((None, ShareState { batches: Vec::new(), ..stored.snapshot.state.clone() }))
            }
            (StateOp::Write(state), Some(stored)) => {
                let leader_epoch = stored.snapshot.state.leader_epoch;
                done(self.update_record(stored, &ShareState { leader_epoch, ..state.clone() }, wall_ms))
            }
            (StateOp::Read { leader_epoch }, Some(stored)) => {
                let state = stored.snapshot.state.clone();
                if matches!(*leader_epoch, -1) || *leader_epoch == state.leader_epoch {
                    return Ok((None, state));
                }
                let update = ShareState { leader_epoch: *leader_epoch, batches: Vec::new(), ..state.clone() };
                Ok((Some(self.update_record(stored, &update, wall_ms)), state))
            }
            (_, None) => Ok((None, ShareState::default())),
        }
    }

    /// Builds an update record, or a snapshot after `updates_per_snapshot` updates.
    fn update_record(&self, stored: &StoredState, update: &ShareState, wall_ms: i64) -> ShareRecord {
        let Snapshot { epoch, state: known, .. } = &stored.snapshot;
        if stored.updates < self.updates_per_snapshot {
            let batches = combine(&[], &update.batches, update.start_offset);
            return ShareRecord::Update(*epoch, ShareState { state_epoch: 0, batches, ..update.clone() });
        }
        let start_offset = if update.start_offset == UNKNOWN { known.start_offset } else { update.start_offset };
        let batches = combine(&known.batches, &update.batches, start_offset);
        let state = ShareState { state_epoch: known.state_epoch, start_offset, batches, ..update.clone() };
        let (created_ms, written_ms) = (wall_ms, wall_ms);
        ShareRecord::Snapshot(Some(Snapshot { epoch: epoch + 1, created_ms, written_ms, state }))
    }

    /// Applies a record from a partition's log.
    pub(crate) fn replay(&mut self, partition: i32, offset: i64, key: ShareKey, record: ShareRecord) {
        let updates_per_snapshot = self.updates_per_snapshot;
        let Some(shard) = self.shards.get_mut(&partition) else { return };
        match record {
            ShareRecord::Snapshot(None) => {
                shard.states.remove(&key);
                shard.offsets.remove(&key);
            }
            ShareRecord::Snapshot(Some(snapshot)) => {
                shard.offsets.insert(key.clone(), offset);
                let updates = shard.states.get(&key).map_or(0, |stored| stored.updates);
                let updates = if updates >= updates_per_snapshot { 0 } else { updates };
                shard.states.insert(key, StoredState { snapshot, updates });
            }
            ShareRecord::Update(epoch, update) => {
                let empty = Snapshot { epoch, created_ms: 0, written_ms: 0, state: ShareState::default() };
                let stored = shard.states.entry(key).or_insert_with(|| StoredState { snapshot: empty, updates: 0 });
                stored.updates += 1;
                let state = &mut stored.snapshot.state;
                if update.start_offset != UNKNOWN {
                    state.start_offset = update.start_offset;
                }
                state.leader_epoch = state.leader_epoch.max(update.leader_epoch);
                state.complete = update.complete;
                state.batches = combine(&state.batches, &update.batches, state.start_offset);
            }
        }
    }

    /// When to next snapshot cold partitions.
    pub(crate) fn next_snapshot_at(&self) -> Option<Time> {
        self.next_snapshot_at.filter(|_| !self.shards.is_empty())
    }

    /// If the snapshot interval has passed, snapshots inactive share partitions so that the log can be pruned
    /// (`snapshotColdPartitions`). A shard gets no snapshots if all its share partitions already have a cold snapshot. Returns
    /// each shard's records and the offset before which its log is redundant.
    pub(crate) fn snapshot_cold_partitions(&mut self, now: Time, wall_ms: i64) -> Vec<(i32, Records, i64)> {
        if self.next_snapshot_at().is_none_or(|at| at > now) {
            return Vec::new();
        }
        self.next_snapshot_at = Some(now.plus_millis(u64::try_from(self.cold_after_ms).unwrap_or(0)));
        let for_shard = |(partition, shard): (&i32, &Shard)| {
            let is_cold = |stored: &StoredState| stored.snapshot.created_ms != stored.snapshot.written_ms;
            let all_cold = shard.states.values().all(is_cold);
            let old = |stored: &StoredState| wall_ms - stored.snapshot.written_ms >= self.cold_after_ms;
            let snapshots = shard.states.iter().filter(|(_, stored)| !all_cold && old(stored)).map(|(key, stored)| {
                let snapshot =
                    Snapshot { epoch: stored.snapshot.epoch + 1, written_ms: wall_ms, ..stored.snapshot.clone() };
                (key.clone(), ShareRecord::Snapshot(Some(snapshot)))
            });
            let prune_offset = shard.offsets.values().min().copied().unwrap_or(0);
            (*partition, snapshots.collect(), prune_offset)
        };
        self.shards.iter().map(for_shard).collect()
    }

    /// Tombstones for the state of deleted topics, by partition (`maybeCleanupShareState`).
    pub(crate) fn topics_deleted(&self, is_deleted: impl Fn(Uuid) -> bool) -> Vec<(i32, Records)> {
        let for_shard = |(partition, shard): (&i32, &Shard)| {
            let removed = shard.states.keys().filter(|key| is_deleted(key.topic_partition.0));
            (*partition, removed.map(|key| (key.clone(), ShareRecord::Snapshot(None))).collect())
        };
        let tombstones: Vec<(i32, Vec<_>)> = self.shards.iter().map(for_shard).collect();
        tombstones.into_iter().filter(|(_, records)| !records.is_empty()).collect()
    }
}

/// Rejects stale leader and state epochs, and reads or writes of uninitialized share partitions.
fn check_op(known: Option<&ShareState>, op: &StateOp) -> Result<(), RequestError> {
    let unknown = |verb: &str| {
        let message = format!("{verb} operation on uninitialized share partition not allowed.");
        Err(RequestError::new(ErrorCode::InvalidRequest, message))
    };
    let fenced = |requested: i32, current: i32| requested != -1 && requested < current;
    match (op, known) {
        (StateOp::Write(_), None) => unknown("Write"),
        (StateOp::Read { .. }, None) => unknown("Read"),
        (StateOp::Write(state), Some(known)) if fenced(state.leader_epoch, known.leader_epoch) => {
            Err(ErrorCode::FencedLeaderEpoch.into())
        }
        (StateOp::Read { leader_epoch }, Some(known)) if fenced(*leader_epoch, known.leader_epoch) => {
            Err(ErrorCode::FencedLeaderEpoch.into())
        }
        (StateOp::Write(ShareState { state_epoch, .. }) | StateOp::Initialize { state_epoch, .. }, Some(known))
            if fenced(*state_epoch, known.state_epoch) =>
        {
            Err(ErrorCode::FencedStateEpoch.into())
        }
        _ => Ok(()),
    }
}
