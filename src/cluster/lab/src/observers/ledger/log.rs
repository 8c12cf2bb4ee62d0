//! Follows each leader's log from what the brokers report: their appends, and the leader epochs of a new leader's log.

use super::{
    Election, Ledger, PartitionKey,
    batches::{Acknowledged, SendState},
    entry::{Cause, Entry, EntryDetails, EntryEvent, Kind},
    partition::{Append, MAX_BATCHES, PartitionLedger, Place},
};
use crate::messages::msg;
use ottla_broker::{AppendedBatch, BatchContent, ReplicaMarks};
use ottla_collections::StableSort;
use ottla_view::{Change, EventKind, Fault};
use std::sync::Arc;

impl Ledger {
    pub(crate) fn appended(&mut self, fact: &AppendedBatch) {
        let key = (fact.partition.topic.clone(), fact.partition.partition);
        let Some(ledger) = self.partitions.get_mut(&key).map(Arc::make_mut) else { return };
        let sent = match fact.content {
            BatchContent::Records { request: Some(request), .. } => ledger.find_sent(|it| it.request == request),
            BatchContent::Records { request: None, crc, .. } => ledger.find_sent(|it| it.crc == crc),
            BatchContent::Marker { .. } => None,
        };
        if let Some(flow) = self.flows.get_mut(&key.0).map(Arc::make_mut) {
            if flow.is_deleted(fact.topic_id) {
                return flow.appended_to_deleted(fact, sent.and_then(|number| ledger.sent_mut(number)));
            }
            flow.topic_id = fact.topic_id;
        }
        let place = (fact.offsets.start, fact.leader_epoch);
        let append = Append { end: fact.offsets.end, content: fact.content, sent, is_in_log: false };
        if ledger.appends.len() >= MAX_BATCHES {
            ledger.appends.pop_first();
        }
        ledger.appends.insert(place, append);
        // A former leader appends until it learns of its successor.
        if self.elections.get(&key).is_none_or(|election| election.epoch <= fact.leader_epoch) {
            self.extend_log(&key, place, append);
        }
    }

    /// Adds a batch to the end of the leader's log.
    fn extend_log(&mut self, key: &PartitionKey, place @ (base, epoch): Place, append: Append) {
        let Some(ledger) = self.partitions.get_mut(key).map(Arc::make_mut) else { return };
        ledger.appends.insert(place, Append { is_in_log: true, ..append });
        match ledger.epochs.last_mut() {
            Some((last, offsets)) if *last == epoch => offsets.end = append.end,
            _ => ledger.epochs.push((epoch, base..append.end)),
        }
        let original = append.sent.and_then(|number| ledger.record_in_log(number, base));
        let Some(flow) = self.flows.get_mut(&key.0).map(Arc::make_mut) else { return };
        match original {
            Some(original) => flow.stored(key.1).add_copy(base..append.end, original),
            None => {
                let sent = append.sent.and_then(|number| ledger.sent_mut(number));
                flow.appended(key.1, (epoch, base..append.end), append.content, sent);
            }
        }
    }

    /// Follows the log of a new leader, and counts the acknowledged batches that it lacks.
    pub(super) fn follow_leader(&mut self, key: &PartitionKey, election: &Election, marks: &ReplicaMarks<'_>) {
        let Some(ledger) = self.partitions.get_mut(key).map(Arc::make_mut) else { return };
        let diverged = ledger.divergence(marks);
        if let Some(flow) = self.flows.get_mut(&key.0).map(Arc::make_mut) {
            flow.truncate(key.1, diverged, ledger, election);
        }
        ledger.truncate(diverged);
        // An earlier leader can return with what its successors lacked.
        let has = |(base, epoch): Place, end: i64| {
            let theirs = marks.log.end_offset_for_epoch(epoch);
            base >= marks.log.log_start_offset() && theirs.epoch == epoch && theirs.end_offset >= end
        };
        let later = ledger.appends.range((diverged, i32::MIN)..=(i64::MAX, i32::MAX));
        let returned = Vec::from_iter(later.filter(|(place, it)| has(*place, it.end)).map(|(place, it)| (place, *it)));
        let mut lost = Vec::new();
        ledger.acknowledged.update_range(ledger.first_number..=u64::MAX, |_, batch| {
            let epoch = batch.epoch.filter(|_| batch.base_offset >= diverged)?;
            let is_lost = !has((batch.base_offset, epoch), batch.end());
            if is_lost && !batch.is_lost {
                ledger.counts.lost += batch.records;
                lost.push(*batch);
            } else if batch.is_lost && !is_lost {
                ledger.counts.lost = ledger.counts.lost.saturating_sub(batch.records);
                mark_recovered(&mut ledger.entries, batch.base_offset, election);
            }
            (batch.is_lost != is_lost).then_some(Acknowledged { is_lost, ..*batch })
        });
        ledger.count_evicted_losses(marks.log_end_offset, election);
        if !lost.is_empty() {
            let related = self.lines.iter().filter(|line| explains_loss(&line.what, key, &lost));
            let related = Vec::from_iter(related.map(EntryEvent::from_event));
            ledger.add_loss_entries(lost, election, marks.log_end_offset, &related);
            self.unexplained.insert(key.clone());
        }
        for (place, append) in returned {
            self.extend_log(key, place, append);
        }
    }
}

impl PartitionLedger {
    /// The offset from which a replica's log differs from the known one.
    fn divergence(&self, marks: &ReplicaMarks<'_>) -> i64 {
        for (epoch, offsets) in self.epochs.iter().rev() {
            let theirs = marks.log.end_offset_for_epoch(*epoch);
            if theirs.epoch == *epoch {
                return offsets.end.min(theirs.end_offset);
            }
            // Retention removes old epochs from a log.
            if offsets.end <= marks.log.log_start_offset() {
                return offsets.end;
            }
        }
        self.epochs.first().map_or(0, |(_, offsets)| offsets.start)
    }

    /// Forgets that the leader's log has the batches from `end` on.
    pub(super) fn truncate(&mut self, end: i64) {
        self.epochs.retain(|(_, offsets)| offsets.start < end);
        if let Some((_, offsets)) = self.epochs.last_mut() {
            offsets.end = offsets.end.min(end);
        }
        let later = (end, i32::MIN)..=(i64::MAX, i32::MAX);
        self.appends.update_range(later, |_, append| Some(Append { is_in_log: false, ..*append }));
        self.sent.update_range(0..=u64::MAX, |_, sent| {
            sent.log_offsets.last().filter(|base| **base >= end)?;
            let mut sent = Arc::clone(sent);
            let batch = Arc::make_mut(&mut sent);
            batch.log_offsets.retain(|base| *base < end);
            batch.is_placed = batch.state != SendState::Open || !batch.log_offsets.is_empty();
            Some(sent)
        });
    }

    /// Counts a batch as lost that a former leader has acknowledged after `election`.
    pub(super) fn add_late_loss(&mut self, batch: &Acknowledged, election: &Election) {
        self.counts.lost += batch.records;
        let base = batch.base_offset;
        if let Some(last) = self.entries.back_mut().filter(|last| last.details.is_stale && last.end_offset == base) {
            (last.end_offset, last.records) = (batch.end(), last.records + batch.records);
            return;
        }
        let details = EntryDetails { leader: Some((election.node, election.epoch)), is_stale: true, ..batch.details() };
        let cause = Cause::Known(msg!(event_cause_stale_leader, leader = election.node));
        let events = [vec![EntryEvent::from_event(&election.line)], batch.events()].concat();
        self.add_entry(Entry::new(Kind::Lost, base, batch.records, cause, events).with_details(details));
    }

    /// Counts losses among the older batches that are not stored individually.
    fn count_evicted_losses(&mut self, log_end_offset: i64, election: &Election) {
        let (records, end) = self.evicted;
        let missing = u64::try_from(end - log_end_offset).unwrap_or(0).min(records);
        if missing > 0 {
            self.evicted = (records - missing, log_end_offset);
            self.counts.lost += missing;
            let cause = Cause::Known(msg!(event_cause_short_log, leader = election.node, log_end_offset));
            let events = vec![EntryEvent::from_event(&election.line)];
            let details = EntryDetails { leader: Some((election.node, election.epoch)), ..EntryDetails::default() };
            self.add_entry(Entry::new(Kind::Lost, log_end_offset, missing, cause, events).with_details(details));
        }
    }

    /// Creates entries for lost batches, merging adjacent ones.
    fn add_loss_entries(
        &mut self,
        mut lost: Vec<Acknowledged>,
        election: &Election,
        log_end_offset: i64,
        related_events: &[EntryEvent],
    ) {
        let (leader, epoch) = (election.node, election.epoch);
        let mut open: Option<Entry> = None;
        lost.stable_sort_by_key(|batch| batch.base_offset);
        for batch in lost {
            let (base, acks, acknowledged_by) = (batch.base_offset, batch.acks, batch.node);
            let cause = Cause::Unknown { leader, epoch, log_end_offset, acks, acknowledged_by };
            if let Some(entry) = &mut open {
                if entry.end_offset == base && entry.cause == cause {
                    (entry.end_offset, entry.records) = (batch.end(), entry.records + batch.records);
                    continue;
                }
                self.add_entry(entry.clone());
            }
            let details = EntryDetails { leader: Some((leader, epoch)), ..batch.details() };
            let mut entry = Entry::new(Kind::Lost, base, batch.records, cause, batch.events()).with_details(details);
            related_events.iter().filter(|event| event.at >= batch.at).for_each(|event| entry.add(event.clone()));
            let mut elected = EntryEvent::from_event(&election.line);
            elected.text = msg!(event_leader_log_end, election = elected.text, log_end_offset);
            entry.events.retain(|event| event.line != elected.line);
            entry.add(elected);
            open = Some(entry);
        }
        if let Some(entry) = open {
            self.add_entry(entry);
        }
    }
}

fn mark_recovered(entries: &mut std::collections::VecDeque<Entry>, base: i64, election: &Election) {
    let contains_batch =
        |e: &&mut Entry| e.kind == Kind::Lost && e.first_offset <= base && base < e.end_offset && !e.found_again;
    for entry in entries.iter_mut().filter(contains_batch) {
        entry.found_again = true;
        let mut event = EntryEvent::from_event(&election.line);
        event.text = msg!(event_leader_has_records, election = event.text);
        entry.add(event);
    }
}

/// Whether an event may help to explain a loss: a change of this partition, or a fault other than a link fault on a
/// broker that acknowledged the records.
fn explains_loss(kind: &EventKind, topic_partition: &PartitionKey, lost: &[Acknowledged]) -> bool {
    match kind {
        EventKind::MetadataChanged { changes, .. } => changes.iter().any(|change| {
            matches!(change, Change::Partition(change) if (&change.topic, change.partition) == (&topic_partition.0, topic_partition.1))
        }),
        EventKind::Fault(Fault { node, what: kind, .. }) => {
            !kind.is_link_fault() && lost.iter().any(|batch| batch.node == Some(*node))
        }
        _ => false,
    }
}
