//! Moves a topic's records between producers and logs, including the logs of deleted topics with its name.

use super::{Flow, Gone, Stored, withdrawn::Place};
use crate::observers::{
    ledger::{
        Election, EntryDetails,
        batches::{SendState, SentBatch},
        partition::PartitionLedger,
    },
    ranges::Ranges,
};
use ottla_broker::{AppendedBatch, BatchContent};
use ottla_client::flow::FetchSource;
use ottla_collections::OrderedMap;
use ottla_view::Reader;
use ottla_wire::Uuid;
use ottla_world::{Pid, Time};
use std::{ops::Range, sync::Arc};

/// A deleted topic. Consumers may still process what they had fetched, and a broker may not know of the deletion yet.
#[derive(Clone, Debug)]
pub(super) struct DeletedTopic {
    id: Uuid,
    deleted_at: Time,
    /// When a topic with its name was created.
    replaced_at: Option<Time>,
    pub(super) partitions: OrderedMap<i32, Arc<Stored>>,
}

impl DeletedTopic {
    fn stored(&mut self, partition: i32) -> &mut Stored {
        let stored = Arc::make_mut(self.partitions.entry(partition).or_default());
        stored.deleted_at = Some(self.deleted_at);
        stored
    }
}

/// The records of a log that a reader has not processed.
#[derive(Clone, Debug, Default)]
pub(crate) struct Unprocessed {
    /// It will not get to these.
    pub(crate) lost: Ranges,
    pub(crate) waiting: Ranges,
}

impl Flow {
    /// The logs of the topic and of the deleted ones, with their partitions, oldest topic first.
    pub(crate) fn logs(&self) -> impl Iterator<Item = (i32, &Stored)> {
        let deleted = self.deleted.iter().flat_map(|topic| &topic.partitions);
        deleted.chain(&self.partitions).map(|(partition, stored)| (*partition, &**stored))
    }

    /// A partition's log in the topic that has `generation` deleted ones before it.
    pub(super) fn log_mut(&mut self, generation: usize, partition: i32) -> &mut Stored {
        match generation < self.deleted.len() {
            true => self.deleted[generation].stored(partition),
            false => self.stored(partition),
        }
    }

    /// The number of aborted records.
    pub(crate) fn aborted(&self) -> u64 {
        self.logs().map(|(_, stored)| stored.aborted.len() + stored.truncated_aborts).sum()
    }

    pub(crate) fn unprocessed(&self, stored: &Stored, reader: Option<&Reader>, log_start_offset: i64) -> Unprocessed {
        let is_deleted = stored.deleted_at.is_some();
        let (mut lost, reachable) = match (reader, reader.and_then(|reader| stored.readers.get(reader))) {
            (_, Some(progress)) => {
                (progress.outstanding.clone(), progress.reachable(log_start_offset..stored.end, is_deleted))
            }
            (Some(reader @ Reader::Group(_)), None) => {
                let reads_committed = self.readers.get(reader).is_some_and(|state| state.reads_committed);
                (stored.unread(reads_committed), if is_deleted { 0..0 } else { log_start_offset..i64::MAX })
            }
            _ => return Unprocessed::default(),
        };
        let waiting = lost.remove(reachable);
        Unprocessed { lost: lost.without(&stored.excused), waiting }
    }

    /// Adds a batch of the leader's log that is not a second copy.
    pub(in crate::observers::ledger) fn appended(
        &mut self,
        partition: i32,
        (epoch, offsets): (i32, Range<i64>),
        content: BatchContent,
        sent: Option<&mut SentBatch>,
    ) {
        self.stored(partition).add((epoch, offsets.clone()), content);
        match (sent, content) {
            (Some(sent), _) if sent.state == SendState::Failed => self.stored(partition).excused.insert(offsets),
            (Some(sent), _) => {
                self.place(partition, sent, Place { generation: self.deleted.len(), epoch, base: offsets.start })
            }
            // The ledger keeps only the latest batches, and with `acks=0` any number can be on their way.
            (None, BatchContent::Records { request, .. }) => _ = self.sends.confirm(partition, request),
            (None, BatchContent::Marker { .. }) => {}
        }
    }

    /// Takes a batch that a log has got out of the count that had it.
    fn place(&mut self, partition: i32, sent: &mut SentBatch, place: Place) {
        if std::mem::replace(&mut sent.is_placed, true) {
            return;
        }
        self.restore(partition, sent, place);
        match sent.state {
            SendState::Open => self.sends.senders.entry(sent.pid).or_default().stored += sent.records,
            SendState::Delivered if self.sends.confirm(partition, Some(sent.attempts[0].request)) => {}
            SendState::Delivered | SendState::Abandoned => self.sends.recover(sent),
            SendState::Failed => {}
        }
    }

    /// Records that a batch's send is no longer open.
    pub(in crate::observers::ledger) fn completed(&mut self, partition: i32, sent: &mut SentBatch) {
        if let Some(&base) = sent.log_offsets.first() {
            self.sends.unstore(sent);
            if sent.state == SendState::Failed {
                self.stored(partition).excused.insert(sent.offsets_at(base));
            }
        } else {
            self.answer_withdrawn(partition, sent);
        }
    }

    /// Drops a log from `end` on, which a new leader lacks.
    pub(in crate::observers::ledger) fn truncate(
        &mut self,
        partition: i32,
        end: i64,
        ledger: &PartitionLedger,
        election: &Election,
    ) {
        let (generation, leader) = (self.deleted.len(), Some((election.node, election.epoch)));
        for (epoch, offsets) in ledger.epochs.iter().filter(|(_, offsets)| offsets.end > end) {
            let reused_at = (*epoch == election.epoch).then(|| Time::from_micros(election.line.at_us));
            let stored = self.stored(partition);
            let mut rest = stored.records.within(end.max(offsets.start)..offsets.end).without(&stored.aborted);
            for sent in ledger.sent.values() {
                let first = sent.log_offsets.first().filter(|base| **base >= end && offsets.contains(base));
                let Some(&base) = first else { continue };
                let is_counted = !rest.remove(sent.offsets_at(base)).is_empty();
                let details = EntryDetails { leader, ..sent.details() };
                let mut gone = Gone { reused_at, ..Gone::of_batch(sent, partition, (base, *epoch), details) };
                match sent.state {
                    // Its producer sends it again, or has refused it.
                    SendState::Open | SendState::Failed => {
                        if sent.state == SendState::Open {
                            self.sends.unstore(sent);
                        }
                        self.withdraw(partition, sent, Place { generation, epoch: *epoch, base }, reused_at);
                        (gone.withdrawn, gone.samples) = (std::mem::take(&mut gone.offsets), Vec::new());
                    }
                    SendState::Delivered | SendState::Abandoned if is_counted => {}
                    SendState::Delivered | SendState::Abandoned => continue,
                }
                self.stored(partition).lose(gone, true);
            }
            if !rest.is_empty() {
                let details = EntryDetails { leader, ..EntryDetails::default() };
                let gone = Gone { offsets: rest, epoch: *epoch, reused_at, details, ..Gone::default() };
                self.stored(partition).lose(gone, true);
            }
        }
        self.forget_restored(partition, end);
        self.stored(partition).truncate(end);
    }

    /// Returns the open batches of a partition that is being deleted to their producers, which will send them again.
    pub(in crate::observers::ledger) fn withdraw_batches(&mut self, partition: i32, ledger: &mut PartitionLedger) {
        ledger.sent.update_range(0..=u64::MAX, |_, sent| {
            let base = *sent.log_offsets.first().filter(|_| sent.state == SendState::Open)?;
            let epoch = ledger.epochs.iter().rfind(|(_, offsets)| offsets.start <= base).map_or(0, |(epoch, _)| *epoch);
            self.sends.unstore(sent);
            self.withdraw(partition, sent, Place { generation: self.deleted.len(), epoch, base }, None);
            Some(Arc::new(SentBatch { was_in_deleted_topic: true, ..SentBatch::clone(sent) }))
        });
    }

    /// Sets the topic's logs aside. `fetched_to` gives the offset up to which a consumer has fetched a partition.
    pub(in crate::observers::ledger) fn delete(&mut self, now: Time, fetched_to: impl Fn(Pid, i32) -> Option<i64>) {
        let mut partitions = std::mem::take(&mut self.partitions);
        for (partition, stored) in &mut partitions {
            let stored = Arc::make_mut(stored);
            stored.deleted_at = Some(now);
            for (reader, progress) in &mut stored.readers {
                progress.held_until = progress.live_holder().and_then(|pid| fetched_to(pid, *partition)).unwrap_or(0);
                self.stored(*partition).readers.insert(reader.clone(), progress.successor());
            }
        }
        self.readers.values_mut().for_each(|state| state.first_partition_count = None);
        let id = std::mem::take(&mut self.topic_id);
        self.deleted.push(DeletedTopic { id, deleted_at: now, replaced_at: None, partitions });
    }

    pub(in crate::observers::ledger) fn recreated(&mut self, now: Time) {
        for topic in &mut self.deleted {
            topic.replaced_at.get_or_insert(now);
        }
    }

    /// Whether the topic has been deleted, and not created again.
    pub(crate) fn is_gone(&self) -> bool {
        self.deleted.last().is_some_and(|topic| topic.replaced_at.is_none())
    }

    pub(in crate::observers::ledger) fn is_deleted(&self, id: Uuid) -> bool {
        self.deleted.iter().any(|topic| topic.id == id)
    }

    /// Adds a batch that a broker has appended before it learned of the topic's deletion.
    pub(in crate::observers::ledger) fn appended_to_deleted(
        &mut self,
        fact: &AppendedBatch,
        sent: Option<&mut SentBatch>,
    ) {
        let (partition, offsets) = (fact.partition.partition, fact.offsets.clone());
        let Some(generation) = self.deleted.iter().rposition(|topic| topic.id == fact.topic_id) else { return };
        let place = Place { generation, epoch: fact.leader_epoch, base: offsets.start };
        let Some(sent) = sent else {
            return self.log_mut(generation, partition).add((place.epoch, offsets), fact.content);
        };
        sent.was_in_deleted_topic = true;
        if sent.state == SendState::Open && !sent.is_placed {
            return self.withdraw(partition, sent, place, None);
        }
        let stored = self.log_mut(generation, partition);
        stored.add((place.epoch, offsets.clone()), fact.content);
        if sent.is_placed || sent.state == SendState::Failed {
            stored.excused.insert(offsets);
        } else {
            self.place(partition, sent, place);
        }
    }

    /// The generation of the topic that a reader's records come from.
    pub(super) fn read_from(&mut self, reader: &Reader, partition: i32, source: FetchSource) -> usize {
        let is_source = |topic: &DeletedTopic| match source.topic_id.is_nil() {
            true => topic.replaced_at.is_none_or(|replaced_at| source.requested_at < replaced_at),
            false => topic.id == source.topic_id,
        };
        self.deleted.iter().position(is_source).unwrap_or_else(|| {
            self.move_on(reader, partition);
            self.deleted.len()
        })
    }

    /// Records that a reader is done with a partition of the deleted topics.
    pub(super) fn move_on(&mut self, reader: &Reader, partition: i32) {
        for stored in self.deleted.iter_mut().filter_map(|topic| topic.partitions.get_mut(&partition)) {
            if stored.readers.get(reader).is_some_and(|progress| progress.held_until > 0)
                && let Some(progress) = Arc::make_mut(stored).readers.get_mut(reader)
            {
                progress.held_until = 0;
            }
        }
    }

    /// Whether a consumer may still hold records of a deleted topic.
    pub(in crate::observers::ledger) fn has_held_records(&self) -> bool {
        let logs = self.deleted.iter().flat_map(|topic| topic.partitions.values());
        logs.flat_map(|stored| stored.readers.values()).any(|progress| progress.held_until > 0)
    }

    /// Gives up on those records unless `holds` says that the consumer has the partition's records from an offset on.
    pub(in crate::observers::ledger) fn release_held(&mut self, holds: impl Fn(Pid, i32, i64) -> bool) {
        for (partition, stored) in self.deleted.iter_mut().flat_map(|topic| &mut topic.partitions) {
            for progress in Arc::make_mut(stored).readers.values_mut() {
                let next = progress.cursor.unwrap_or(0);
                if next >= progress.held_until
                    || !progress.live_holder().is_some_and(|pid| holds(pid, *partition, next))
                {
                    progress.held_until = 0;
                }
            }
        }
    }
}
