//! The delivery ledger, which compares the acknowledgements that producers received with what the logs contain.
//! Acknowledgements are taken from the wire. A batch is identified in the leader's log by its checksum and leader
//! epoch.
//!
//! Each of these terms applies per partition:
//! - **acknowledged**: the producer received a successful response with `acks=1` or `acks=all`. Records sent with
//!   `acks=0` have no guarantee and are counted separately, as `unconfirmed`.
//! - **durable**: acknowledged, in the leader's log, and known by the leader to be on `min.insync.replicas` replicas,
//!   including itself. Kafka's durability comes from replication, so a durable record may not be flushed anywhere.
//! - **readable**: acknowledged and below the leader's high watermark.
//! - **lost**: acknowledged, but a later leader's log ends before the record or has a different one at its offset.
//!   Records below the log start offset were deleted on purpose and are not lost. A record stops being lost if a leader
//!   has it again.
//! - **refused**: a broker rejected the batch for a reason other than not being the leader, and no retry has succeeded.
//! - **duplicated**: a retried batch is in the log more often than the producer intended.
//! - **out of order**: a batch is in the log after one that the same producer sent later.
//!
//! The ledger does little work per `Produce` request. It reads each byte of a leader's log once, and the newest part
//! again after an election. It stores each partition's newest batches individually and only counts older ones.

mod account;
mod entry;
mod rows;
mod scan;

use crate::{
    Cluster, Lab, PartitionStep,
    activity::Place,
    messages::msg,
    protocol::{Change, EventKind, EventLine, LedgerEntryKind, live::FIRST_OUTSIDE_PID},
};
use account::Account;
pub(crate) use entry::EntryDetails;
use ottla_collections::OrderedMap;
use ottla_records::BatchHeader;
use ottla_world::{Pid, Time, World};
use std::collections::BTreeSet;
use std::{collections::VecDeque, sync::Arc};

/// The number of recent event log lines stored to explain later losses.
const LINES: usize = 128;

/// Each group's highest fetch position in a partition, and the member that reached it.
type Furthest = OrderedMap<String, (i64, Pid)>;

/// The acknowledged records and their outcomes.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    /// Shared with checkpoints, copy-on-write.
    accounts: OrderedMap<Place, Arc<Account>>,
    read: u64,
    /// Shared with checkpoints, copy-on-write.
    furthest: OrderedMap<Place, Arc<Furthest>>,
    /// Partitions whose leader's log may have grown since the last scan.
    grown: BTreeSet<Place>,
    /// Partitions whose new leader's log has yet to be compared with the acknowledgements.
    elected: Vec<(Place, Election)>,
    /// The most recent controller decisions and faults in the event log.
    lines: Arc<VecDeque<EventLine>>,
    /// Partitions with a loss whose cause is not known yet.
    unexplained: BTreeSet<Place>,
}

/// A batch that was first sent to one broker and acknowledged by another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailoverBatch {
    /// The number of records.
    pub records: u64,
    /// The request's `acks`: 1, or -1 for all.
    pub acks: i16,
    /// The broker that received the first attempt.
    pub first_asked: i32,
    /// When the first attempt arrived.
    pub asked_at: Time,
    /// When the producer received the acknowledgement.
    pub told_at: Time,
}

/// The election of a partition's new leader.
#[derive(Clone, Debug)]
struct Election {
    node: i32,
    epoch: i32,
    line: EventLine,
}

/// The context of a `Produce` request or its response.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ProduceExchange {
    /// When it arrived.
    pub(crate) at: Time,
    /// The producer.
    pub(crate) pid: Pid,
    /// The broker.
    pub(crate) node: Option<i32>,
    /// The request's `acks`.
    pub(crate) acks: i16,
}

impl Ledger {
    /// The number of a topic's acknowledged records that are no longer in their leader's log. A partition is not
    /// re-evaluated while it has no leader.
    pub fn lost_in(&self, topic: &str) -> u64 {
        self.accounts_of(topic).map(|account| account.counts.lost).sum()
    }

    /// The number of rejected records in all topics.
    pub fn refused_records(&self) -> u64 {
        self.accounts.values().map(|account| account.counts.refused).sum()
    }

    /// The number of duplicate records in a topic.
    pub fn duplicated_in(&self, topic: &str) -> u64 {
        self.accounts_of(topic).map(|account| account.counts.duplicated).sum()
    }

    /// The number of records in a topic that were appended after records that their producer sent later.
    pub fn out_of_order_in(&self, topic: &str) -> u64 {
        self.accounts_of(topic).map(|account| account.counts.out_of_order).sum()
    }

    /// The number of a topic's lost records that were acknowledged with this `acks`. Only individually stored batches
    /// are counted.
    pub fn lost_with(&self, topic: &str, acks: i16) -> u64 {
        let promises = self.accounts_of(topic).flat_map(|account| account.promises.values());
        promises.filter(|promise| promise.lost && promise.acks == acks).map(|promise| promise.records).sum()
    }

    /// The number of a topic's batches that were retried before their acknowledgement and did not cause a duplicate.
    pub fn repeated_without_harm(&self, topic: &str) -> u64 {
        let sent = self.accounts_of(topic).flat_map(|account| account.sent.values());
        sent.filter(|sent| sent.came_again && (1..=sent.meant as usize).contains(&sent.seen_at.len())).count() as u64
    }

    /// A topic's batches that were first sent to one broker, were acknowledged by another, and are not lost.
    pub fn handed_over(&self, topic: &str) -> impl Iterator<Item = FailoverBatch> {
        let promises = self.accounts_of(topic).flat_map(|account| account.promises.values());
        promises.filter(|promise| !promise.lost && promise.first_asked != promise.node).filter_map(|promise| {
            Some(FailoverBatch {
                records: promise.records,
                acks: promise.acks,
                first_asked: promise.first_asked?,
                asked_at: promise.asked_at(),
                told_at: promise.acked,
            })
        })
    }

    /// The details of the newest entry of this kind that starts at `first_offset`.
    pub(crate) fn known(&self, kind: LedgerEntryKind, place: &Place, first_offset: i64) -> Option<EntryDetails> {
        let mut entries = self.accounts.get(place)?.entries.iter().rev();
        entries.find(|entry| entry.kind.row() == kind && entry.first_offset == first_offset).map(|entry| entry.known)
    }

    /// Returns a function that gives a batch's producer, if known, and whether the batch was acknowledged at its
    /// offset.
    pub(crate) fn producers_of(
        &self,
        topic: &str,
        partition: i32,
    ) -> impl Fn(&BatchHeader) -> (Option<Pid>, bool) + use<'_> {
        let account = self.accounts.get(&(topic.to_owned(), partition));
        move |header| account.map(|account| account.producer_of(header)).unwrap_or_default()
    }

    fn accounts_of(&self, topic: &str) -> impl Iterator<Item = &Account> {
        self.accounts.iter().filter(move |((name, _), _)| name == topic).map(|(_, account)| &**account)
    }

    /// Records that a batch reached a broker.
    pub(crate) fn asked(&mut self, by: ProduceExchange, place: (&str, i32), header: &BatchHeader) {
        let place = (place.0.to_owned(), place.1);
        Arc::make_mut(self.accounts.entry(place.clone()).or_default()).asked(by, header);
        self.grown.insert(place);
    }

    /// Records that the next batch with this checksum is no retry, although the last one has no acknowledgement.
    pub(crate) fn expect_identical(&mut self, place: &Place, crc: u32) {
        if let Some(sent) = self.accounts.get_mut(place).and_then(|account| Arc::make_mut(account).sent_mut(crc)) {
            sent.acknowledged = true;
        }
    }

    /// Records that a batch was acknowledged at `base_offset`.
    pub(crate) fn acknowledged(
        &mut self,
        by: ProduceExchange,
        place: (&str, i32),
        base_offset: i64,
        header: &BatchHeader,
    ) {
        let place = (place.0.to_owned(), place.1);
        Arc::make_mut(self.accounts.entry(place.clone()).or_default()).acknowledged(by, base_offset, header);
        self.grown.insert(place);
    }

    /// Whether a different batch with the same producer ID and sequence was acknowledged at `base_offset`.
    pub(crate) fn is_sequence_taken(&self, place: &Place, base_offset: i64, header: &BatchHeader) -> bool {
        self.accounts.get(place).is_some_and(|account| account.is_sequence_taken(base_offset, header))
    }

    /// Records that an idempotent producer's batch was acknowledged, but never stored.
    pub(crate) fn discarded(&mut self, place: &Place, header: &BatchHeader) {
        if let Some(account) = self.accounts.get_mut(place).map(Arc::make_mut) {
            account.counts.by_all += account::records_of(header);
            account.counts.lost += account::records_of(header);
        }
    }

    /// Records that a batch was rejected.
    pub(crate) fn refused(&mut self, place: (&str, i32), header: &BatchHeader) {
        if let Some(account) = self.accounts.get_mut(&(place.0.to_owned(), place.1)) {
            Arc::make_mut(account).refused(header);
        }
    }

    /// Counts records delivered to a consumer.
    pub(crate) fn handed(&mut self, records: u64) {
        self.read += records;
    }

    /// A group's highest fetch position in a partition, and the member that reached it.
    pub(crate) fn furthest(&self, group: &str, place: &Place) -> Option<(i64, Pid)> {
        self.furthest.get(place)?.get(group).copied()
    }

    /// Records a group's new highest fetch position and the member that reached it.
    pub(crate) fn fetched(&mut self, group: &str, place: &Place, furthest: (i64, Pid)) {
        Arc::make_mut(self.furthest.entry(place.clone()).or_default()).insert(group.to_owned(), furthest);
    }

    /// Drops what is known about a topic.
    pub(crate) fn forget(&mut self, name: &str) {
        self.accounts.retain(|(topic, _), _| topic != name);
        self.furthest.retain(|(topic, _), _| topic != name);
    }

    /// The producer that last sent a batch with this checksum.
    pub(crate) fn sender_of(&self, place: &Place, crc: u32) -> Option<Pid> {
        account::find(&self.accounts.get(place)?.sent, crc).map(|(_, sent)| sent.pid)
    }

    /// Processes an event log line.
    pub(crate) fn handle_event(&mut self, line: &EventLine) {
        match &line.what {
            EventKind::Leads { topic, partition, epoch } => {
                let place = (topic.clone(), *partition);
                if let (Some(node), true) = (line.node, self.accounts.contains_key(&place)) {
                    self.elected.push((place, Election { node, epoch: *epoch, line: line.clone() }));
                }
            }
            EventKind::Truncated { topic, partition, from, to } => {
                if let Some(account) = self.accounts.get_mut(&(topic.clone(), *partition)) {
                    Arc::make_mut(account).truncated(line, *from, *to);
                }
            }
            EventKind::Decided { changes, .. } => {
                // A recreated topic is unrelated to an earlier one of the same name.
                for change in changes {
                    if let Change::TopicCreated(name) = change {
                        self.forget(name);
                    }
                }
            }
            _ => {}
        }
        if matches!(line.what, EventKind::Decided { .. } | EventKind::Fault(_)) {
            let lines = Arc::make_mut(&mut self.lines);
            if lines.len() == LINES {
                lines.pop_front();
            }
            lines.push_back(line.clone());
        }
    }

    /// Scans the leaders' logs of partitions that had an election or an append.
    pub(crate) fn look(&mut self, world: &World, cluster: &Cluster, steps: &[PartitionStep]) {
        if !self.elected.is_empty() {
            for (place, election) in std::mem::take(&mut self.elected) {
                self.compare(world, cluster, &place, &election);
            }
        }
        if !self.grown.is_empty() {
            for place in std::mem::take(&mut self.grown) {
                self.follow(world, cluster, &place);
            }
        }
        if !self.unexplained.is_empty() {
            let accounts = &mut self.accounts;
            let unknown =
                |place: &Place| accounts.get_mut(place).is_some_and(|a| !Arc::make_mut(a).explain(place, steps));
            self.unexplained.retain(unknown);
        }
    }
}

/// A producer's name in an event. The id of a real client would mean nothing to its user.
pub(crate) fn producer_name(Pid(pid): Pid) -> String {
    if pid < FIRST_OUTSIDE_PID { msg!(event_process, pid) } else { msg!(event_outside_producer).to_owned() }
}

impl Lab {
    /// The delivery ledger.
    pub fn ledger(&self) -> &Ledger {
        self.activity.ledger()
    }
}
