//! Checks a partition's replication invariants across all its replicas. A batch counts as committed once any leader's high
//! watermark has passed it.

use super::{
    TopicIdPartition,
    replica::{BatchFingerprint, BrokerSnapshot, ReplicaChange},
};
use crate::simulate::violation::Violation;
use ottla_world::Pid;
use std::collections::{BTreeMap, BTreeSet};

/// The leader of an epoch and its latest high watermark.
#[derive(Clone, Copy, Debug)]
struct LeaderTerm {
    broker: i32,
    pid: Pid,
    high_watermark: i64,
}

/// The observed history of a partition.
#[derive(Debug)]
pub(super) struct PartitionWatch {
    pub(super) topic: String,
    pub(super) partition: i32,
    /// The IDs and epochs of producers for which a leader had incomplete state.
    pub(super) lost_producer_state: BTreeSet<(i64, i16)>,
    /// The offset up to which the partition is committed.
    pub(super) high_watermark: i64,
    /// Whether a leader exited during an event, so that its last high watermark is unknown.
    pub(super) is_high_watermark_stale: bool,
    /// The batches that the latest leader had at its election and that are still uncommitted.
    inherited: BTreeMap<i64, BatchFingerprint>,
    /// Whether a new leader lacked a batch that the previous leader had inherited. A coordinator may already have acted on that
    /// batch.
    pub(super) lost_inherited: bool,
    /// The partition epoch in the latest metadata.
    pub(super) partition_epoch: i32,
    /// Whether committed records may be lost, through an unclean election or faults beyond Kafka's guarantees.
    pub(super) allows_loss: bool,
    epochs: BTreeMap<i32, LeaderTerm>,
    /// Leader epochs in which the leader continued after losing the tail of its log. Replicas may differ within them.
    resumed: BTreeSet<i32>,
    /// Committed batches by base offset.
    committed: BTreeMap<i64, BatchFingerprint>,
    /// Batch CRCs by leader epoch and base offset.
    batch_crcs: BTreeMap<(i32, i64), u32>,
}

impl PartitionWatch {
    pub(super) fn new(topic: &str, partition: i32, allows_loss: bool) -> PartitionWatch {
        PartitionWatch {
            topic: topic.to_owned(),
            partition,
            lost_producer_state: BTreeSet::new(),
            high_watermark: 0,
            is_high_watermark_stale: false,
            inherited: BTreeMap::new(),
            lost_inherited: false,
            partition_epoch: -1,
            allows_loss,
            epochs: BTreeMap::new(),
            resumed: BTreeSet::new(),
            committed: BTreeMap::new(),
            batch_crcs: BTreeMap::new(),
        }
    }

    pub(super) fn allow_data_loss(&mut self) {
        self.allows_loss = true;
    }

    /// Records that a leader continued in the same epoch after possibly losing the tail of its log.
    pub(super) fn resume(&mut self, epoch: i32) {
        self.resumed.insert(epoch);
    }

    fn name(&self) -> String {
        format!("{}-{}", self.topic, self.partition)
    }

    /// Checks a change to a replica. Returns `true` if the high watermark advanced.
    pub(super) fn replica_changed(
        &mut self,
        broker: i32,
        pid: Pid,
        change: &ReplicaChange,
        brokers: &BTreeMap<i32, BrokerSnapshot>,
    ) -> Result<bool, Violation> {
        if !change.compacted {
            self.check_log_matching(broker, change)?;
        }
        let Some(epoch) = change.leading_epoch else { return Ok(false) };
        let Some(batches) = brokers.get(&broker).and_then(|snapshot| snapshot.replica_batches(change.key)) else {
            return Ok(false);
        };
        let newest = self.epochs.last_key_value().is_none_or(|(newest, _)| epoch >= *newest);
        let is_new_epoch = self.check_leader(broker, pid, epoch, change.high_watermark)?;
        if is_new_epoch && newest {
            self.lost_inherited |=
                self.inherited.iter().any(|(base, fingerprint)| batches.get(base) != Some(fingerprint));
            let uncommitted =
                batches.iter().rev().take_while(|(_, fingerprint)| fingerprint.next > self.high_watermark);
            self.inherited = uncommitted.map(|(base, fingerprint)| (*base, *fingerprint)).collect();
            self.check_new_leader(broker, epoch, change, batches)?;
        }
        if change.high_watermark <= self.high_watermark {
            return Ok(false);
        }
        let (from, to) = (self.high_watermark, change.high_watermark);
        self.high_watermark = to;
        self.inherited.retain(|_, fingerprint| fingerprint.next > to);
        let newly_committed = batches.range(..to).rev().take_while(|(_, fingerprint)| fingerprint.next > from);
        self.committed.extend(newly_committed.map(|(base, fingerprint)| (*base, *fingerprint)));
        // Compaction may have removed committed records.
        if !newest && !change.compacted {
            self.check_latest_leader(change.key, brokers)?;
        }
        Ok(true)
    }

    /// Checks log matching: batches with the same leader epoch and offset are identical on all replicas.
    fn check_log_matching(&mut self, broker: i32, change: &ReplicaChange) -> Result<(), Violation> {
        for (base, fingerprint) in
            change.appended.iter().filter(|(_, fingerprint)| !self.resumed.contains(&fingerprint.epoch))
        {
            let known = *self.batch_crcs.entry((fingerprint.epoch, *base)).or_insert(fingerprint.crc);
            if known != fingerprint.crc {
                let (name, epoch, crc) = (self.name(), fingerprint.epoch, fingerprint.crc);
                return Err(Violation::LogMatching(format!(
                    "{name}@{base} in epoch {epoch}: broker {broker} has a batch with CRC {crc:08x}, another had {known:08x}"
                )));
            }
        }
        Ok(())
    }

    /// Checks that an epoch has one leader and a monotonic high watermark. Returns `true` if the epoch is new.
    fn check_leader(&mut self, broker: i32, pid: Pid, epoch: i32, high_watermark: i64) -> Result<bool, Violation> {
        let name = self.name();
        let mut is_new_epoch = false;
        let term = self.epochs.entry(epoch).or_insert_with(|| {
            is_new_epoch = true;
            LeaderTerm { broker, pid, high_watermark }
        });
        if term.broker != broker {
            let other = term.broker;
            return Err(Violation::TwoLeaders(format!("brokers {other} and {broker} lead {name} in epoch {epoch}")));
        }
        if term.pid != pid {
            // The broker restarted before the controller noticed, so its high watermark comes from its last checkpoint.
            *term = LeaderTerm { broker, pid, high_watermark };
        }
        if high_watermark < term.high_watermark {
            let before = term.high_watermark;
            return Err(Violation::HighWatermark(format!(
                "{name} in epoch {epoch}: from {before} to {high_watermark} on broker {broker}"
            )));
        }
        term.high_watermark = high_watermark;
        Ok(is_new_epoch)
    }

    /// Checks that a new leader has all committed batches. If data loss is allowed, discards the committed batches that it
    /// lacks instead.
    fn check_new_leader(
        &mut self,
        broker: i32,
        epoch: i32,
        change: &ReplicaChange,
        batches: &BTreeMap<i64, BatchFingerprint>,
    ) -> Result<(), Violation> {
        if self.allows_loss {
            self.high_watermark = self.high_watermark.min(change.end);
            self.committed.retain(|base, fingerprint| batches.get(base) == Some(fingerprint));
            return Ok(());
        }
        if change.end < self.high_watermark {
            return Err(Violation::Lost(format!(
                "{}: broker {broker} leads in epoch {epoch} with a log up to {}, committed is up to {}",
                self.name(),
                change.end,
                self.high_watermark
            )));
        }
        if change.compacted {
            return Ok(());
        }
        self.check_has_committed(broker, change.start, batches)
    }

    fn check_has_committed(
        &self,
        broker: i32,
        start: i64,
        batches: &BTreeMap<i64, BatchFingerprint>,
    ) -> Result<(), Violation> {
        let lacks = |(base, fingerprint): &(&i64, &BatchFingerprint)| batches.get(base) != Some(fingerprint);
        match self.committed.range(start..).find(lacks) {
            None => Ok(()),
            Some((base, fingerprint)) => Err(Violation::Lost(format!(
                "{}@{base}: committed is {fingerprint:?}, leader {broker} has {:?}",
                self.name(),
                batches.range(..=base).next_back()
            ))),
        }
    }

    /// Checks that the latest leader has the batches that a stale leader has just committed.
    fn check_latest_leader(
        &self,
        key: TopicIdPartition,
        brokers: &BTreeMap<i32, BrokerSnapshot>,
    ) -> Result<(), Violation> {
        let Some((_, term)) = self.epochs.last_key_value().filter(|_| !self.allows_loss) else { return Ok(()) };
        let snapshot = brokers.get(&term.broker);
        let Some(batches) = snapshot.and_then(|snapshot| snapshot.replica_batches(key)) else { return Ok(()) };
        let start = batches.keys().next().copied().unwrap_or(0);
        self.check_has_committed(term.broker, start, batches)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn log_matching_skips_resumed_epochs() {
        let key = (ottla_wire::Uuid::nil(), 0);
        // Brokers 1 and 2 have different batches at the same offset.
        let differs_in = |watched: &mut PartitionWatch, epoch| {
            [1, 2].into_iter().any(|broker| {
                let fingerprint = BatchFingerprint { epoch, crc: broker, next: 11 };
                let change = ReplicaChange {
                    key,
                    topic: "orders".to_owned(),
                    high_watermark: 10,
                    end: 11,
                    start: 0,
                    leading_epoch: None,
                    compacted: false,
                    appended: vec![(10, fingerprint)],
                    incomplete_producers: Vec::new(),
                };
                watched.replica_changed(broker as i32, Pid(broker), &change, &BTreeMap::new()).is_err()
            })
        };
        let mut watched = PartitionWatch::new("orders", 0, false);
        watched.resume(3);
        assert!(!differs_in(&mut watched, 3));
        assert!(differs_in(&mut watched, 4));
    }
}
