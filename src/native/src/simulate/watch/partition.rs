//! A partition as all its replicas together were seen. Serves the watch; invariant: what is committed is what any leader's high
//! watermark has passed, batch by batch.

use super::{
    Key,
    replica::{BatchFingerprint, BrokerMemo, Change},
};
use crate::simulate::violation::Violation;
use ottla_world::Pid;
use std::collections::{BTreeMap, BTreeSet};

/// Who led in an epoch, and how far its high watermark came.
#[derive(Clone, Copy, Debug)]
struct LeaderTerm {
    broker: i32,
    pid: Pid,
    high_watermark: i64,
}

/// A partition.
#[derive(Debug)]
pub(super) struct PartitionWatch {
    pub(super) topic: String,
    pub(super) partition: i32,
    /// Producers, by id and epoch, of whose last batches a leader knew some only.
    pub(super) forgotten: BTreeSet<(i64, i16)>,
    /// How far it is committed.
    pub(super) high_watermark: i64,
    /// A leader ended in the midst of an event: how far it had committed then was not seen.
    pub(super) unseen: bool,
    /// What the newest leader found in its log when it was elected, and that is not committed since.
    found: BTreeMap<i64, BatchFingerprint>,
    /// A leader lacks what the one before it had found: a coordinator, which goes by all that is in its log, acted on it.
    pub(super) taken_back: bool,
    /// Of the newest metadata.
    pub(super) partition_epoch: i32,
    /// What is committed may be lost: the topic allows unclean elections, or too much has gone wrong.
    pub(super) lax: bool,
    epochs: BTreeMap<i32, LeaderTerm>,
    /// Leader epochs in which a leader went on after it had lost the end of its log: what it wrote there then is not what others have.
    resumed: BTreeSet<i32>,
    /// Committed batches by base offset.
    committed: BTreeMap<i64, BatchFingerprint>,
    /// Check sums of the batches of each leader epoch.
    matching: BTreeMap<(i32, i64), u32>,
}

impl PartitionWatch {
    pub(super) fn new(topic: &str, partition: i32, lax: bool) -> PartitionWatch {
        PartitionWatch {
            topic: topic.to_owned(),
            partition,
            forgotten: BTreeSet::new(),
            high_watermark: 0,
            unseen: false,
            found: BTreeMap::new(),
            taken_back: false,
            partition_epoch: -1,
            lax,
            epochs: BTreeMap::new(),
            resumed: BTreeSet::new(),
            committed: BTreeMap::new(),
            matching: BTreeMap::new(),
        }
    }

    pub(super) fn allow_data_loss(&mut self) {
        self.lax = true;
    }

    /// A leader goes on in the epoch it had, and may have lost the end of its log.
    pub(super) fn resume(&mut self, epoch: i32) {
        self.resumed.insert(epoch);
    }

    fn name(&self) -> String {
        format!("{}-{}", self.topic, self.partition)
    }

    /// A replica is not as it was; true if more is committed than before.
    pub(super) fn replica_changed(
        &mut self,
        broker: i32,
        pid: Pid,
        change: &Change,
        brokers: &BTreeMap<i32, BrokerMemo>,
    ) -> Result<bool, Violation> {
        if !change.compacted {
            self.matches(broker, change)?;
        }
        let Some(epoch) = change.leads else { return Ok(false) };
        let Some(batches) = brokers.get(&broker).and_then(|memo| memo.batches_of(change.key)) else { return Ok(false) };
        let newest = self.epochs.last_key_value().is_none_or(|(newest, _)| epoch >= *newest);
        let first = self.leads(broker, pid, epoch, change.high_watermark)?;
        if first && newest {
            self.taken_back |= self.found.iter().any(|(base, lain)| batches.get(base) != Some(lain));
            let uncommitted = batches.iter().rev().take_while(|(_, lain)| lain.next > self.high_watermark);
            self.found = uncommitted.map(|(base, lain)| (*base, *lain)).collect();
            self.takes_over(broker, epoch, change, batches)?;
        }
        if change.high_watermark <= self.high_watermark {
            return Ok(false);
        }
        let (from, to) = (self.high_watermark, change.high_watermark);
        self.high_watermark = to;
        self.found.retain(|_, lain| lain.next > to);
        let passed = batches.range(..to).rev().take_while(|(_, lain)| lain.next > from);
        self.committed.extend(passed.map(|(base, lain)| (*base, *lain)));
        // A compacted log lacks what a later record of the key has replaced.
        if !newest && !change.compacted {
            self.newest_has_it(change.key, brokers)?;
        }
        Ok(true)
    }

    /// What a leader appends in an epoch at an offset is the same in every log.
    fn matches(&mut self, broker: i32, change: &Change) -> Result<(), Violation> {
        for (base, lain) in change.appended.iter().filter(|(_, lain)| !self.resumed.contains(&lain.epoch)) {
            let known = *self.matching.entry((lain.epoch, *base)).or_insert(lain.crc);
            if known != lain.crc {
                let (name, epoch, crc) = (self.name(), lain.epoch, lain.crc);
                return Err(Violation::LogMatching(format!(
                    "{name}@{base} in epoch {epoch}: broker {broker} has a batch with CRC {crc:08x}, another had {known:08x}"
                )));
            }
        }
        Ok(())
    }

    /// Somebody leads; true if it was not seen to lead in this epoch before.
    fn leads(&mut self, broker: i32, pid: Pid, epoch: i32, high_watermark: i64) -> Result<bool, Violation> {
        let name = self.name();
        let mut first = false;
        let led = self.epochs.entry(epoch).or_insert_with(|| {
            first = true;
            LeaderTerm { broker, pid, high_watermark }
        });
        if led.broker != broker {
            let other = led.broker;
            return Err(Violation::TwoLeaders(format!("brokers {other} and {broker} lead {name} in epoch {epoch}")));
        }
        if led.pid != pid {
            // Started again, before the controller knows of it: the high watermark is that of its last checkpoint.
            *led = LeaderTerm { broker, pid, high_watermark };
        }
        if high_watermark < led.high_watermark {
            let before = led.high_watermark;
            return Err(Violation::HighWatermark(format!(
                "{name} in epoch {epoch}: from {before} to {high_watermark} on broker {broker}"
            )));
        }
        led.high_watermark = high_watermark;
        Ok(first)
    }

    /// A new leader has everything that is committed; or, where records may be lost, that is what is committed now.
    fn takes_over(
        &mut self,
        broker: i32,
        epoch: i32,
        change: &Change,
        batches: &BTreeMap<i64, BatchFingerprint>,
    ) -> Result<(), Violation> {
        if self.lax {
            self.high_watermark = self.high_watermark.min(change.end);
            self.committed.retain(|base, lain| batches.get(base) == Some(lain));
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
        self.has_committed(broker, change.start, batches)
    }

    fn has_committed(
        &self,
        broker: i32,
        start: i64,
        batches: &BTreeMap<i64, BatchFingerprint>,
    ) -> Result<(), Violation> {
        let lacks = |(base, lain): &(&i64, &BatchFingerprint)| batches.get(base) != Some(lain);
        match self.committed.range(start..).find(lacks) {
            None => Ok(()),
            Some((base, lain)) => Err(Violation::Lost(format!(
                "{}@{base}: committed is {lain:?}, leader {broker} has {:?}",
                self.name(),
                batches.range(..=base).next_back()
            ))),
        }
    }

    /// A leader of old committed something: the newest leader has it too.
    fn newest_has_it(&self, key: Key, brokers: &BTreeMap<i32, BrokerMemo>) -> Result<(), Violation> {
        let Some((_, led)) = self.epochs.last_key_value().filter(|_| !self.lax) else { return Ok(()) };
        let memo = brokers.get(&led.broker);
        let Some(batches) = memo.and_then(|memo| memo.batches_of(key)) else { return Ok(()) };
        let start = batches.keys().next().copied().unwrap_or(0);
        self.has_committed(led.broker, start, batches)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn logs_match_in_each_epoch_but_one_that_a_leader_resumed() {
        let key = (ottla_wire::Uuid::nil(), 0);
        // Broker 1 has other bytes at the same place as broker 2.
        let differs_in = |place: &mut PartitionWatch, epoch| {
            [1, 2].into_iter().any(|broker| {
                let lain = BatchFingerprint { epoch, crc: broker, next: 11 };
                let change = Change {
                    key,
                    topic: "orders".to_owned(),
                    high_watermark: 10,
                    end: 11,
                    start: 0,
                    leads: None,
                    compacted: false,
                    appended: vec![(10, lain)],
                    forgot: Vec::new(),
                };
                place.replica_changed(broker as i32, Pid(broker), &change, &BTreeMap::new()).is_err()
            })
        };
        let mut place = PartitionWatch::new("orders", 0, false);
        place.resume(3);
        assert!(!differs_in(&mut place, 3));
        assert!(differs_in(&mut place, 4));
    }
}
