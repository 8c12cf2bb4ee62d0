//! Caches the state of each broker's replicas to detect what an event changed. A batch is read from disk only when it first
//! appears.

use super::Key;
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
pub(super) struct ReplicaMemo {
    key: Key,
    high_watermark: i64,
    end: i64,
    start: i64,
    leads: Option<i32>,
    /// The log's batches by base offset.
    pub(super) batches: BTreeMap<i64, BatchFingerprint>,
}

impl ReplicaMemo {
    fn new(key: Key, start: i64) -> Self {
        Self { key, high_watermark: -1, end: start, start, leads: None, batches: BTreeMap::new() }
    }
}

/// A broker's state after its last event.
#[derive(Debug, Default)]
pub(super) struct BrokerMemo {
    pid: Pid,
    /// Whether the broker exited during an event, so that its last changes were not observed.
    ended: bool,
    replicas: Vec<ReplicaMemo>,
}

/// A change to a replica.
#[derive(Debug)]
pub(super) struct Change {
    pub(super) key: Key,
    pub(super) topic: String,
    pub(super) high_watermark: i64,
    pub(super) end: i64,
    pub(super) start: i64,
    /// The leader epoch, if the replica is the leader.
    pub(super) leads: Option<i32>,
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

fn leads(marks: &ReplicaMarks<'_>) -> Option<i32> {
    marks.is_leader.then_some(marks.leader_epoch)
}

impl BrokerMemo {
    /// Whether any replica differs from its cached state.
    pub(super) fn has_changed(&self, pid: Pid, node: &BrokerNode) -> bool {
        let mut known = self.replicas.iter();
        let same = node.marks().all(|marks| {
            known.next().is_some_and(|memo| {
                memo.end == marks.log_end_offset
                    && memo.high_watermark == marks.high_watermark
                    && memo.leads == leads(&marks)
                    && memo.key == (marks.topic_id, marks.partition)
                    && memo.start == marks.log.log_start_offset()
            })
        });
        self.pid != pid || !same || known.next().is_some()
    }

    /// Updates the cache and returns the changes.
    pub(super) fn update(&mut self, pid: Pid, node: &BrokerNode, disk: &Disk) -> Vec<Change> {
        if self.pid != pid {
            self.replicas.clear();
        }
        (self.pid, self.ended) = (pid, false);
        let mut changes = Vec::new();
        let mut count = 0;
        for marks in node.marks() {
            let fresh = self.move_to(count, &marks);
            changes.extend(update_replica(&mut self.replicas[count], fresh, &marks, disk));
            count += 1;
        }
        self.replicas.truncate(count);
        changes
    }

    /// Moves a replica's entry to `index`, to match the order of `BrokerNode::marks`. Returns `true` if it had to be created.
    fn move_to(&mut self, index: usize, marks: &ReplicaMarks<'_>) -> bool {
        let key = (marks.topic_id, marks.partition);
        let known = self.replicas[index..].iter().position(|memo| memo.key == key);
        match known {
            Some(behind) => self.replicas.swap(index, index + behind),
            None => self.replicas.insert(index, ReplicaMemo::new(key, marks.log.log_start_offset())),
        }
        known.is_none()
    }

    /// Records that the broker's process exited during an event, and returns the partitions that it last led.
    pub(super) fn end(&mut self, pid: Pid) -> Vec<Key> {
        if self.pid != pid {
            return Vec::new();
        }
        self.ended = true;
        self.replicas.iter().filter(|memo| memo.leads.is_some()).map(|memo| memo.key).collect()
    }

    fn replica(&self, key: Key) -> Option<&ReplicaMemo> {
        self.replicas.iter().find(|memo| memo.key == key)
    }

    /// A replica's log end offset, or `None` if its log is not open or the broker has exited.
    pub(super) fn end_of(&self, key: Key) -> Option<i64> {
        self.replica(key).filter(|_| !self.ended).map(|memo| memo.end)
    }

    /// A replica's batches.
    pub(super) fn batches_of(&self, key: Key) -> Option<&BTreeMap<i64, BatchFingerprint>> {
        self.replica(key).map(|memo| &memo.batches)
    }
}

fn update_replica(memo: &mut ReplicaMemo, fresh: bool, marks: &ReplicaMarks<'_>, disk: &Disk) -> Option<Change> {
    let start = marks.log.log_start_offset();
    let (end, high_watermark) = (marks.log_end_offset, marks.high_watermark);
    let same =
        !fresh && (memo.end, memo.high_watermark, memo.leads, memo.start) == (end, high_watermark, leads(marks), start);
    if same {
        return None;
    }
    if start > memo.end {
        memo.batches.clear();
    }
    memo.batches.split_off(&end);
    let begins = marks.is_leader && (fresh || memo.leads != leads(marks));
    let incomplete_producers = if begins { incomplete_producers(marks.log) } else { Vec::new() };
    let from = memo.end.min(end).max(start);
    let appended = read(marks.log, disk, from, end);
    memo.batches.extend(appended.iter().copied());
    (memo.end, memo.high_watermark, memo.leads, memo.start) = (end, high_watermark, leads(marks), start);
    Some(Change {
        key: memo.key,
        topic: marks.topic.to_owned(),
        high_watermark,
        end,
        start,
        leads: leads(marks),
        compacted: marks.log.config().cleanup_policy.compact,
        appended,
        incomplete_producers,
    })
}

/// The batches of a log from one offset up to another.
fn read(log: &PartitionLog, disk: &Disk, mut from: i64, end: i64) -> Vec<(i64, BatchFingerprint)> {
    let mut all = Vec::new();
    while from < end {
        let Ok(bytes) = log.read(disk, from, 1 << 20, end, true) else { break };
        let before = from;
        for batch in Batches::new(bytes).map_while(Result::ok) {
            let header = &batch.header;
            let fingerprint =
                BatchFingerprint { epoch: header.partition_leader_epoch, crc: header.crc, next: header.next_offset() };
            from = from.max(fingerprint.next);
            all.push((header.base_offset, fingerprint));
        }
        if from == before {
            break;
        }
    }
    all
}
