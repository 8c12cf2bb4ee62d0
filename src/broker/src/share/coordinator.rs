//! The share coordinator (`ShareCoordinatorShard`): keeps the states of share partitions in `__share_group_state`. Serves the
//! partitions' leaders and the groups' coordinators.
//!
//! Invariant: decide, then replay. A state changes by records alone, so what another broker reads after a failover is the same.

use super::{
    record::{ShareRecord, Snapshot},
    state::{Refusal, ShareKey, ShareState, StateOp, UNKNOWN, combine},
};
use crate::BrokerConfig;
use ottla_wire::{ErrorCode, Uuid, java};
use ottla_world::Time;
use std::collections::BTreeMap;

/// What is known of a share partition.
#[derive(Clone, Debug)]
struct StoredState {
    snapshot: Snapshot,
    /// Updates since the snapshot.
    updates: u64,
}

/// A partition of `__share_group_state` that this broker leads.
#[derive(Clone, Debug, Default)]
struct Shard {
    states: BTreeMap<ShareKey, StoredState>,
    /// Where the last record of each share partition stands: what lies before all of them is of no use any more.
    offsets: BTreeMap<ShareKey, i64>,
}

/// The coordinator.
#[derive(Clone, Debug)]
pub(crate) struct ShareCoordinator {
    partitions: i32,
    updates_per_snapshot: u64,
    cold_after_ms: i64,
    /// When states that did not change for long are written anew.
    next_round: Option<Time>,
    shards: BTreeMap<i32, Shard>,
}

/// Records to be written.
type Records = Vec<(ShareKey, ShareRecord)>;

/// A record to be written, if there is one, and what to answer.
pub(crate) type Decided = Result<(Option<ShareRecord>, ShareState), Refusal>;

impl ShareCoordinator {
    pub(crate) fn new(config: &BrokerConfig) -> ShareCoordinator {
        ShareCoordinator {
            partitions: config.int("share.coordinator.state.topic.num.partitions").max(1),
            updates_per_snapshot: config.number("share.coordinator.snapshot.update.records.per.snapshot"),
            cold_after_ms: i64::from(config.int("share.coordinator.cold.partition.snapshot.interval.ms")),
            next_round: None,
            shards: BTreeMap::new(),
        }
    }

    /// The partition whose leader keeps a share partition's state.
    pub(crate) fn partition_for(&self, key: &ShareKey) -> i32 {
        java::partition_for(&key.coordinator_key(), self.partitions)
    }

    /// Leads a partition from now on; its records are replayed next.
    pub(crate) fn load(&mut self, partition: i32, now: Time) {
        self.shards.insert(partition, Shard::default());
        self.next_round.get_or_insert(now.plus_millis(u64::try_from(self.cold_after_ms).unwrap_or(0)));
    }

    /// Leads it no more.
    pub(crate) fn unload(&mut self, partition: i32) {
        self.shards.remove(&partition);
    }

    /// Decides on a request about one share partition; `exists` says whether its topic has such a partition.
    pub(crate) fn decide(&self, key: &ShareKey, op: &StateOp, exists: bool, wall_ms: i64) -> Decided {
        let shard = self.shards.get(&self.partition_for(key)).ok_or(ErrorCode::NotCoordinator)?;
        if key.place.1 < 0 {
            return Err(Refusal::new(ErrorCode::InvalidRequest, "The partition id cannot be a negative number."));
        }
        let stored = shard.states.get(key);
        check(stored.map(|stored| &stored.snapshot.state), op)?;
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
                done(self.written(stored, &ShareState { leader_epoch, ..state.clone() }, wall_ms))
            }
            (StateOp::Read { leader_epoch }, Some(stored)) => {
                let state = stored.snapshot.state.clone();
                if matches!(*leader_epoch, -1) || *leader_epoch == state.leader_epoch {
                    return Ok((None, state));
                }
                let news = ShareState { leader_epoch: *leader_epoch, batches: Vec::new(), ..state.clone() };
                Ok((Some(self.written(stored, &news, wall_ms)), state))
            }
            (_, None) => Ok((None, ShareState::default())),
        }
    }

    /// An update, or from time to time a snapshot.
    fn written(&self, stored: &StoredState, news: &ShareState, wall_ms: i64) -> ShareRecord {
        let Snapshot { epoch, state: known, .. } = &stored.snapshot;
        if stored.updates < self.updates_per_snapshot {
            let batches = combine(&[], &news.batches, news.start_offset);
            return ShareRecord::Update(*epoch, ShareState { state_epoch: 0, batches, ..news.clone() });
        }
        let start_offset = if news.start_offset == UNKNOWN { known.start_offset } else { news.start_offset };
        let batches = combine(&known.batches, &news.batches, start_offset);
        let state = ShareState { state_epoch: known.state_epoch, start_offset, batches, ..news.clone() };
        let (created_ms, written_ms) = (wall_ms, wall_ms);
        ShareRecord::Snapshot(Some(Snapshot { epoch: epoch + 1, created_ms, written_ms, state }))
    }

    /// Takes in a record of a partition's log.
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
            ShareRecord::Update(epoch, news) => {
                let empty = Snapshot { epoch, created_ms: 0, written_ms: 0, state: ShareState::default() };
                let stored = shard.states.entry(key).or_insert_with(|| StoredState { snapshot: empty, updates: 0 });
                stored.updates += 1;
                let state = &mut stored.snapshot.state;
                if news.start_offset != UNKNOWN {
                    state.start_offset = news.start_offset;
                }
                state.leader_epoch = state.leader_epoch.max(news.leader_epoch);
                state.complete = news.complete;
                state.batches = combine(&state.batches, &news.batches, state.start_offset);
            }
        }
    }

    /// When states are looked through again.
    pub(crate) fn next_round(&self) -> Option<Time> {
        self.next_round.filter(|_| !self.shards.is_empty())
    }

    /// Snapshots of states that did not change for long, while others do (`snapshotColdPartitions`), so that the log before them can
    /// go; and the offset before which nothing counts any more, by partition.
    pub(crate) fn round(&mut self, now: Time, wall_ms: i64) -> Vec<(i32, Records, i64)> {
        if self.next_round().is_none_or(|at| at > now) {
            return Vec::new();
        }
        self.next_round = Some(now.plus_millis(u64::try_from(self.cold_after_ms).unwrap_or(0)));
        let of_shard = |(partition, shard): (&i32, &Shard)| {
            let is_cold = |stored: &StoredState| stored.snapshot.created_ms != stored.snapshot.written_ms;
            let quiet = shard.states.values().all(is_cold);
            let old = |stored: &StoredState| wall_ms - stored.snapshot.written_ms >= self.cold_after_ms;
            let again = shard.states.iter().filter(|(_, stored)| !quiet && old(stored)).map(|(key, stored)| {
                let snapshot =
                    Snapshot { epoch: stored.snapshot.epoch + 1, written_ms: wall_ms, ..stored.snapshot.clone() };
                (key.clone(), ShareRecord::Snapshot(Some(snapshot)))
            });
            let useless = shard.offsets.values().min().copied().unwrap_or(0);
            (*partition, again.collect(), useless)
        };
        self.shards.iter().map(of_shard).collect()
    }

    /// Topics were deleted: the records that forget their states, by partition (`maybeCleanupShareState`).
    pub(crate) fn topics_deleted(&self, is_deleted: impl Fn(Uuid) -> bool) -> Vec<(i32, Records)> {
        let of_shard = |(partition, shard): (&i32, &Shard)| {
            let gone = shard.states.keys().filter(|key| is_deleted(key.place.0));
            (*partition, gone.map(|key| (key.clone(), ShareRecord::Snapshot(None))).collect())
        };
        let all: Vec<(i32, Vec<_>)> = self.shards.iter().map(of_shard).collect();
        all.into_iter().filter(|(_, records)| !records.is_empty()).collect()
    }
}

/// What a leader or a group of yesterday may not do any more.
fn check(known: Option<&ShareState>, op: &StateOp) -> Result<(), Refusal> {
    let unknown = |verb: &str| {
        let message = format!("{verb} operation on uninitialized share partition not allowed.");
        Err(Refusal::new(ErrorCode::InvalidRequest, message))
    };
    let fenced = |theirs: i32, ours: i32| theirs != -1 && theirs < ours;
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
