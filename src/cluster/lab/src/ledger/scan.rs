//! Scans leaders' logs for the ledger: incrementally as they grow, and again where a new leader's log might differ.
//! Each log is read from its own broker's disk, each byte once per leader.

use super::{
    Election, Ledger, Place,
    account::{Account, AcknowledgedBatch, Sent, records_of},
    entry::{Cause, Entry, EntryDetails, EntryEvent, Kind},
};
use crate::{
    Cluster,
    messages::msg,
    protocol::{Change, EventKind, Fault},
};
use ottla_broker::ReplicaMarks;
use ottla_collections::OrderedMap;
use ottla_records::{BatchHeader, Batches};
use ottla_world::{Disk, Time, World};
use std::sync::Arc;

/// The number of bytes per read.
const CHUNK_BYTES: u64 = 1 << 20;
/// The maximum number of reads per scan. Anything beyond is skipped.
const CHUNKS: usize = 64;

impl Ledger {
    /// Scans the batches appended to a leader's log since the last scan.
    pub(super) fn follow(&mut self, world: &World, cluster: &Cluster, place: &Place) {
        let Some(account) = self.accounts.get_mut(place).map(Arc::make_mut) else { return };
        let Some((marks, disk)) = leader_of(world, cluster, place) else { return };
        let from = account.read_to.unwrap_or(marks.high_watermark).max(marks.log.log_start_offset());
        let mut read_to = from;
        each_batch(&marks, disk, from, |header| {
            read_to = header.next_offset();
            account.saw(header);
        });
        account.read_to = Some(read_to);
    }

    /// Compares the acknowledged batches with the log of a new leader.
    pub(super) fn compare(&mut self, world: &World, cluster: &Cluster, place: &Place, election: &Election) {
        let Some((marks, disk)) = replica_of(world, cluster, election.node, place) else { return };
        let Some(account) = self.accounts.get_mut(place).map(Arc::make_mut) else { return };
        let (start, end) = (marks.log.log_start_offset(), marks.log_end_offset);
        let oldest = account.promises.iter().next().map_or(end, |((base, _), _)| base);
        let mut batches: OrderedMap<i64, BatchHeader> = OrderedMap::new();
        each_batch(&marks, disk, oldest.max(start), |header| {
            batches.insert(header.base_offset, *header);
        });
        let sent = &account.sent;
        let gone = |base: i64, promise: &AcknowledgedBatch| {
            if base < start {
                return false;
            }
            let there = batches.range(..=base).next_back().map(|(_, header)| header);
            let there = there.filter(|header| header.last_offset() >= base);
            promise.end > end
                || there.is_some_and(|header| {
                    let same_epoch = promise.epoch.is_none_or(|epoch| epoch == header.partition_leader_epoch);
                    // Compaction rewrites a batch with fewer records and a new checksum, but the same offsets and
                    // epoch.
                    let whole = header.base_offset == base && header.next_offset() == promise.end;
                    let rewritten = u64::from(header.records_count.max(0).unsigned_abs()) != promise.records;
                    !same_epoch || (whole && !rewritten && !promise.is_of(header, sent))
                })
        };
        let mut lost = Vec::new();
        account.promises.change((i64::MIN, 0)..=(i64::MAX, u64::MAX), |(base, _), promise| {
            let is_gone = gone(base, promise);
            if is_gone && !promise.lost {
                account.counts.lost += promise.records;
                lost.push((base, AcknowledgedBatch::clone(promise)));
            } else if promise.lost && !is_gone {
                account.counts.lost = account.counts.lost.saturating_sub(promise.records);
                found_again(&mut account.entries, base, election);
            }
            (promise.lost != is_gone)
                .then(|| Arc::new(AcknowledgedBatch { lost: is_gone, ..AcknowledgedBatch::clone(promise) }))
        });
        let first_lost = lost.first().map_or(i64::MAX, |(base, _)| *base);
        account.fold_lost(end, election);
        if !lost.is_empty() {
            let before = self
                .lines
                .iter()
                .filter(|line| explains_loss(&line.what, place, &lost))
                .map(EntryEvent::from_event)
                .collect();
            account.describe_losses(lost, election, end, before);
            self.unexplained.insert(place.clone());
        }
        account.read_again_from(first_lost.min(end));
        self.grown.insert(place.clone());
    }
}

impl Account {
    /// Records that a batch is in the leader's log.
    fn saw(&mut self, header: &BatchHeader) {
        let epoch = Some(header.partition_leader_epoch);
        self.promises.change((header.base_offset, 0)..=(header.base_offset, u64::MAX), |_, promise| {
            let is_seen_first = promise.crc == header.crc && promise.epoch.is_none();
            is_seen_first.then(|| Arc::new(AcknowledgedBatch { epoch, ..AcknowledgedBatch::clone(promise) }))
        });
        let Some(sent) = self.sent_mut(header.crc).filter(|sent| !sent.seen_at.contains(&header.base_offset)) else {
            return;
        };
        // Most batches appear only once.
        sent.seen_at.reserve_exact(1);
        sent.seen_at.push(header.base_offset);
        if sent.seen_at.len() <= sent.meant as usize {
            return;
        }
        let records = records_of(header);
        let (first, mut events) = (sent.seen_at[0], sent.moments());
        let at = |moment: Option<&EntryEvent>| moment.map_or(Time::ZERO, |moment| moment.at);
        let known = EntryDetails {
            pid: Some(sent.pid),
            node: sent.first_node,
            asked: at(events.first()),
            then: at(events.last()),
            ..EntryDetails::default()
        };
        if let Some(last) = events.last().cloned() {
            let text = msg!(event_duplicated, first, second = header.base_offset);
            events.push(EntryEvent { text, node: None, ..last });
        }
        self.counts.duplicated += records;
        self.describe(Entry::new(Kind::Duplicated, header.base_offset, records, Cause::SentAgain, events).with(known));
    }

    /// Discards the scan results from `offset` on, because the new leader's log may differ there.
    fn read_again_from(&mut self, offset: i64) {
        if self.read_to.is_some_and(|to| to > offset) {
            self.read_to = Some(offset);
            self.sent.change((0, 0)..=(u64::MAX, u32::MAX), |_, sent| {
                let is_behind = sent.seen_at.iter().any(|at| *at >= offset);
                is_behind.then(|| {
                    let seen_at = sent.seen_at.iter().copied().filter(|at| *at < offset).collect();
                    Arc::new(Sent { seen_at, ..Sent::clone(sent) })
                })
            });
        }
    }

    /// Counts losses among the older batches that are not stored individually.
    fn fold_lost(&mut self, log_end_offset: i64, election: &Election) {
        let (records, end) = self.folded;
        let missing = u64::try_from(end - log_end_offset).unwrap_or(0).min(records);
        if missing > 0 {
            self.folded = (records - missing, log_end_offset);
            self.counts.lost += missing;
            let cause = Cause::Known(msg!(event_cause_short_log, leader = election.node, log_end_offset));
            let events = vec![EntryEvent::from_event(&election.line)];
            let known = EntryDetails { leader: Some((election.node, election.epoch)), ..EntryDetails::default() };
            self.describe(Entry::new(Kind::Lost, log_end_offset, missing, cause, events).with(known));
        }
    }

    /// Creates entries for lost batches, merging adjacent ones.
    fn describe_losses(
        &mut self,
        lost: Vec<(i64, AcknowledgedBatch)>,
        election: &Election,
        log_end_offset: i64,
        before: Vec<EntryEvent>,
    ) {
        let (leader, epoch) = (election.node, election.epoch);
        let mut open: Option<Entry> = None;
        for (base, promise) in lost {
            let (acks, acknowledged_by) = (promise.acks, promise.node);
            let cause = Cause::Unknown { leader, epoch, log_end_offset, acks, acknowledged_by };
            if let Some(entry) = &mut open {
                if entry.end_offset == base && entry.cause == cause {
                    (entry.end_offset, entry.records) = (promise.end, entry.records + promise.records);
                    continue;
                }
                self.describe(entry.clone());
            }
            let known = EntryDetails {
                pid: Some(promise.pid),
                node: acknowledged_by,
                acks,
                asked: promise.asked_at(),
                then: promise.acked,
                leader: Some((leader, epoch)),
            };
            let moments = promise.moments(base);
            let mut entry = Entry::new(Kind::Lost, base, promise.records, cause, moments).with(known);
            entry.end_offset = promise.end;
            before.iter().filter(|moment| moment.at >= promise.acked).for_each(|moment| entry.add(moment.clone()));
            let mut leads = EntryEvent::from_event(&election.line);
            leads.text = msg!(event_leader_log_end, election = leads.text, log_end_offset);
            entry.events.retain(|moment| moment.line != leads.line);
            entry.add(leads);
            open = Some(entry);
        }
        open.into_iter().for_each(|entry| self.describe(entry));
    }
}

fn found_again(entries: &mut std::collections::VecDeque<Entry>, base: i64, election: &Election) {
    let holds =
        |e: &&mut Entry| e.kind == Kind::Lost && e.first_offset <= base && base < e.end_offset && !e.found_again;
    for entry in entries.iter_mut().filter(holds) {
        entry.found_again = true;
        let mut moment = EntryEvent::from_event(&election.line);
        moment.text = msg!(event_leader_has_records, election = moment.text);
        entry.add(moment);
    }
}

/// Whether an event may help to explain a loss: a change of this partition, or a fault on a broker that acknowledged
/// the records.
fn explains_loss(what: &EventKind, place: &Place, lost: &[(i64, AcknowledgedBatch)]) -> bool {
    match what {
        EventKind::Decided { changes, .. } => changes.iter().any(|change| {
            matches!(change, Change::Partition(change) if (&change.topic, change.partition) == (&place.0, place.1))
        }),
        EventKind::Fault(Fault { node, what, .. }) => {
            !what.is_of_link() && lost.iter().any(|(_, promise)| promise.node == Some(*node))
        }
        _ => false,
    }
}

/// The log of the live broker that considers itself the leader. If several do, the highest leader epoch wins.
fn leader_of<'w>(world: &'w World, cluster: &Cluster, place: &Place) -> Option<(ReplicaMarks<'w>, &'w Disk)> {
    let nodes = cluster.nodes.keys().filter_map(|node| replica_of(world, cluster, *node, place));
    nodes.filter(|(marks, _)| marks.is_leader).max_by_key(|(marks, _)| marks.leader_epoch)
}

fn replica_of<'w>(
    world: &'w World,
    cluster: &Cluster,
    node: i32,
    place: &Place,
) -> Option<(ReplicaMarks<'w>, &'w Disk)> {
    let marks = cluster.broker(world, node)?.replica_marks(&place.0, place.1)?;
    Some((marks, world.disk(cluster.host(node)?)))
}

fn each_batch(marks: &ReplicaMarks<'_>, disk: &Disk, from: i64, mut see: impl FnMut(&BatchHeader)) {
    let mut offset = from;
    for _ in 0..CHUNKS {
        let Ok(bytes) = marks.log.read(disk, offset, CHUNK_BYTES, marks.log_end_offset, true) else { return };
        let before = offset;
        for batch in Batches::new(bytes).map_while(Result::ok) {
            offset = batch.header.next_offset();
            see(&batch.header);
        }
        if offset <= before {
            return;
        }
    }
}
