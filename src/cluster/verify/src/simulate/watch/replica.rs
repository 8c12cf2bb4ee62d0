//! Caches the state of each broker's replicas to detect what an event changed. Cached batches are not read from disk again
//! until the broker restarts.

use super::TopicIdPartition;
use ottla_broker::{BrokerNode, ReplicaMarks};
use ottla_log::{PartitionLog, ProducerState};
use ottla_records::Batches;
use ottla_world::{Disk, Pid};
use std::collections::BTreeMap;

/// The header fields that identify a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct BatchFingerprint {
    pub(super) epoch: i32,
    pub(super) crc: u32,
    /// The offset after the batch's last record.
    pub(super) next: i64,
}

/// A replica's state after its broker's last event.
#[derive(Clone, Debug)]
pub(super) struct ReplicaSnapshot {
    key: TopicIdPartition,
    high_watermark: i64,
    end: i64,
    start: i64,
    leading_epoch: Option<i32>,
    /// The log's batches by base offset.
    pub(super) batches: BTreeMap<i64, BatchFingerprint>,
}

impl ReplicaSnapshot {
    fn new(key: TopicIdPartition, start: i64) -> Self {
        Self { key, high_watermark: -1, end: start, start, leading_epoch: None, batches: BTreeMap::new() }
    }
}

/// A broker's state after its last event.
#[derive(Debug, Default)]
pub(super) struct BrokerSnapshot {
    pid: Pid,
    /// Whether the broker exited during an event, so that its last changes were not observed.
    has_exited: bool,
    replicas: Vec<ReplicaSnapshot>,
}

/// A change to a replica.
#[derive(Debug)]
pub(super) struct ReplicaChange {
    pub(super) key: TopicIdPartition,
    pub(super) topic: String,
    pub(super) high_watermark: i64,
    pub(super) end: i64,
    pub(super) start: i64,
    /// The leader epoch, if the replica is the leader.
    pub(super) leading_epoch: Option<i32>,
    /// Whether the topic is compacted, so that batches may be rewritten.
    pub(super) compacted: bool,
    /// The new batches and their base offsets.
    pub(super) appended: Vec<(i64, BatchFingerprint)>,
    /// If the replica has just become leader, the IDs and epochs of producers for which its state is incomplete.
    pub(super) incomplete_producers: Vec<(i64, i16)>,
}

/// The number of batches that a leader caches per producer (`ProducerStateEntry.NUM_BATCHES_TO_RETAIN`).
const BATCHES_TO_RETAIN: usize = 5;

/// The producers whose cached batches are incomplete. A producer snapshot holds only the last batch of each.
fn incomplete_producers(log: &PartitionLog) -> Vec<(i64, i16)> {
    let is_incomplete = |state: &&ProducerState| {
        let batches = state.batches();
        let from_the_start = batches.first().is_some_and(|batch| batch.first_sequence() == 0);
        !batches.is_empty() && batches.len() < BATCHES_TO_RETAIN && !from_the_start
    };
    log.producers().producers().filter(is_incomplete).map(|state| (state.producer_id, state.producer_epoch)).collect()
}

fn leading_epoch(marks: &ReplicaMarks<'_>) -> Option<i32> {
    marks.is_leader.then_some(marks.leader_epoch)
}

impl BrokerSnapshot {
    /// Whether the broker has restarted, or any replica differs from its cached state.
    pub(super) fn has_changed(&self, pid: Pid, node: &BrokerNode) -> bool {
        let mut known = self.replicas.iter();
        let is_unchanged = node.marks().all(|marks| {
            known.next().is_some_and(|snapshot| {
                snapshot.end == marks.log_end_offset
                    && snapshot.high_watermark == marks.high_watermark
                    && snapshot.leading_epoch == leading_epoch(&marks)
                    && snapshot.key == (marks.topic_id, marks.partition)
                    && snapshot.start == marks.log.log_start_offset()
            })
        });
        self.pid != pid || !is_unchanged || known.next().is_some()
    }

    /// Updates the cache and returns the changes.
    pub(super) fn update(&mut self, pid: Pid, node: &BrokerNode, disk: &Disk) -> Vec<ReplicaChange> {
        if self.pid != pid {
            self.replicas.clear();
        }
        (self.pid, self.has_exited) = (pid, false);
        let mut changes = Vec::new();
        let mut count = 0;
        for marks in node.marks() {
            let is_new = self.move_to(count, &marks);
            changes.extend(update_replica(&mut self.replicas[count], is_new, &marks, disk));
            count += 1;
        }
        self.replicas.truncate(count);
        changes
    }

    /// Moves a replica's entry to `index`, to match the order of `BrokerNode::marks`. Returns `true` if it had to be created.
    fn move_to(&mut self, index: usize, marks: &ReplicaMarks<'_>) -> bool {
        let key = (marks.topic_id, marks.partition);
        let known = self.replicas[index..].iter().position(|snapshot| snapshot.key == key);
        match known {
            Some(distance) => self.replicas.swap(index, index + distance),
            None => self.replicas.insert(index, ReplicaSnapshot::new(key, marks.log.log_start_offset())),
        }
        known.is_none()
    }

    /// Records that the broker's process exited during an event, and returns the partitions that it last led.
    pub(super) fn record_exit(&mut self, pid: Pid) -> Vec<TopicIdPartition> {
        if self.pid != pid {
            return Vec::new();
        }
        self.has_exited = true;
        self.replicas.iter().filter(|snapshot| snapshot.leading_epoch.is_some()).map(|snapshot| snapshot.key).collect()
    }

    fn replica(&self, key: TopicIdPartition) -> Option<&ReplicaSnapshot> {
        self.replicas.iter().find(|snapshot| snapshot.key == key)
    }

    /// Returns a replica's cached log end offset, or `None` if the replica is unknown or the broker exited during an event.
    pub(super) fn replica_end_offset(&self, key: TopicIdPartition) -> Option<i64> {
        self.replica(key).filter(|_| !self.has_exited).map(|snapshot| snapshot.end)
    }

    /// A replica's batches.
    pub(super) fn replica_batches(&self, key: TopicIdPartition) -> Option<&BTreeMap<i64, BatchFingerprint>> {
        self.replica(key).map(|snapshot| &snapshot.batches)
    }
}

fn update_replica(
    snapshot: &mut ReplicaSnapshot,
    is_new: bool,
    marks: &ReplicaMarks<'_>,
    disk: &Disk,
) -> Option<ReplicaChange> {
    let start = marks.log.log_start_offset();
    let (end, high_watermark) = (marks.log_end_offset, marks.high_watermark);
    let is_unchanged = !is_new
        && (snapshot.end, snapshot.high_watermark, snapshot.leading_epoch, snapshot.start)
            == (end, high_watermark, leading_epoch(marks), start);
    if is_unchanged {
        return None;
    }
    if start > snapshot.end {
        snapshot.batches.clear();
    }
    snapshot.batches.split_off(&end);
    let became_leader = marks.is_leader && (is_new || snapshot.leading_epoch != leading_epoch(marks));
    let incomplete_producers = if became_leader { incomplete_producers(marks.log) } else { Vec::new() };
    let from = snapshot.end.min(end).max(start);
    let appended = read(marks.log, disk, from, end);
    snapshot.batches.extend(appended.iter().copied());
    (snapshot.end, snapshot.high_watermark, snapshot.leading_epoch, snapshot.start) =
        (end, high_watermark, leading_epoch(marks), start);
    Some(ReplicaChange {
        key: snapshot.key,
        topic: marks.topic.to_owned(),
        high_watermark,
        end,
        start,
        leading_epoch: leading_epoch(marks),
        compacted: marks.log.config().cleanup_policy.compact,
        appended,
        incomplete_producers,
    })
}

/// Reads the base offset and fingerprint of each batch in the offset range `from..end`.
fn read(log: &PartitionLog, disk: &Disk, mut from: i64, end: i64) -> Vec<(i64, BatchFingerprint)> {
    let mut fingerprints = Vec::new();
    while from < end {
        let Ok(bytes) = log.read(disk, from, 1 << 20, end, true) else { break };
        let before = from;
        for batch in Batches::new(bytes).map_while(Result::ok) {
            let header = &batch.header;
            let fingerprint =
                BatchFingerprint { epoch: header.partition_leader_epoch, crc: header.crc, next: header.next_offset() };
            from = from.max(fingerprint.next);
            fingerprints.push((header.base_offset, fingerprint));
        }
        if from == before {
            break;
        }
    }
    fingerprints
}
