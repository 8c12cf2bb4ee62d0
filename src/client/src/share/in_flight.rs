//! Records that are lent to this member, and what it says of them (`ShareInFlightBatch`, `Acknowledgements`). Serves the share consumer;
//! invariant: what was said of a record leaves for the broker that lent it, in the order of the offsets.

use crate::{ConsumerRecord, TopicPartition};
use std::collections::BTreeMap;

/// What is to become of a record (Kafka's `AcknowledgeType`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AcknowledgeType {
    /// It was worked on: nobody gets it again.
    Accept = 1,
    /// Somebody else shall have it.
    Release = 2,
    /// It can't be worked on: nobody gets it again.
    Reject = 3,
    /// It takes longer: this member keeps it for another lock time.
    Renew = 4,
}

/// An offset without a record.
const GAP: i8 = 0;

/// What was said, by offset.
pub(super) type Acknowledgements = BTreeMap<i64, i8>;

/// A record that is lent to the owner.
#[derive(Clone, Debug)]
struct AcquiredRecord {
    record: ConsumerRecord,
    how: Option<AcknowledgeType>,
}

/// All that is lent.
#[derive(Clone, Debug, Default)]
pub(super) struct InFlight {
    /// Who lent a partition's records last.
    lenders: BTreeMap<TopicPartition, i32>,
    lent: BTreeMap<(TopicPartition, i64), AcquiredRecord>,
    /// Offsets that were lent and have no record.
    gaps: BTreeMap<TopicPartition, Acknowledgements>,
    /// Records whose locks are being renewed: they are lent again.
    renewing: BTreeMap<(TopicPartition, i64), ConsumerRecord>,
}

impl InFlight {
    /// Records of a partition came from this node; some of what was lent has no record.
    pub(super) fn came(&mut self, partition: &TopicPartition, node: i32, gaps: impl Iterator<Item = i64>) {
        self.lenders.insert(partition.clone(), node);
        let gaps: Acknowledgements = gaps.map(|offset| (offset, GAP)).collect();
        if !gaps.is_empty() {
            self.gaps.entry(partition.clone()).or_default().extend(gaps);
        }
    }

    /// The owner has these now.
    pub(super) fn lend(&mut self, records: &[ConsumerRecord]) {
        for record in records {
            let key = (TopicPartition::new(record.topic.as_str(), record.partition), record.offset);
            self.lent.insert(key, AcquiredRecord { record: record.clone(), how: None });
        }
    }

    pub(super) fn has_unacknowledged(&self) -> bool {
        self.lent.values().any(|lent| lent.how.is_none())
    }

    pub(super) fn accept_all(&mut self) {
        self.lent.values_mut().for_each(|lent| lent.how = lent.how.or(Some(AcknowledgeType::Accept)));
    }

    /// Notes what is to become of a record; false if it is not lent.
    pub(super) fn acknowledge(&mut self, partition: &TopicPartition, offset: i64, how: AcknowledgeType) -> bool {
        let lent = self.lent.get_mut(&(partition.clone(), offset));
        lent.map(|lent| lent.how = Some(how)).is_some()
    }

    /// What was said since the last call, with the node that has to hear it.
    pub(super) fn take(&mut self) -> Vec<(TopicPartition, i32, Acknowledgements)> {
        let mut said = std::mem::take(&mut self.gaps);
        let (acknowledged, kept) = std::mem::take(&mut self.lent).into_iter().partition(|(_, lent)| lent.how.is_some());
        self.lent = kept;
        let acknowledged: BTreeMap<(TopicPartition, i64), AcquiredRecord> = acknowledged;
        for ((partition, offset), AcquiredRecord { record, how }) in acknowledged {
            let Some(how) = how else { continue };
            if how == AcknowledgeType::Renew {
                self.renewing.insert((partition.clone(), offset), record);
            }
            said.entry(partition).or_default().insert(offset, how as i8);
        }
        let lender = |(partition, said)| self.lenders.get(&partition).map(|node| (partition, *node, said));
        said.into_iter().filter_map(lender).collect()
    }

    /// The broker heard it: records whose locks were renewed, to be lent again; none if it did not count.
    pub(super) fn heard(
        &mut self,
        partition: &TopicPartition,
        said: &Acknowledgements,
        counts: bool,
    ) -> Vec<ConsumerRecord> {
        let renewed = said.iter().filter(|(_, how)| **how == AcknowledgeType::Renew as i8);
        let renewed = renewed.filter_map(|(offset, _)| self.renewing.remove(&(partition.clone(), *offset)));
        renewed.filter(|_| counts).collect()
    }
}

/// What was said as requests have it: first and last offset, and one type for all or one for each.
pub(super) fn batches(said: &Acknowledgements) -> Vec<(i64, i64, Vec<i8>)> {
    let mut all: Vec<(i64, i64, Vec<i8>)> = Vec::new();
    for (offset, how) in said {
        match all.last_mut() {
            Some((_, last, types)) if *last + 1 == *offset => {
                *last = *offset;
                types.push(*how);
            }
            _ => all.push((*offset, *offset, vec![*how])),
        }
    }
    for (_, _, types) in &mut all {
        if types.iter().all(|how| *how == types[0]) {
            types.truncate(1);
        }
    }
    all
}
