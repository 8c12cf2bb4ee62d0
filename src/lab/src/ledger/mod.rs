//! The guarantee ledger: what producers were promised, and what became of it. Serves the page and the lessons; invariant: a
//! promise is what a producer was told on the wire, its proof the batch's own check sum and leader epoch in the leader's log.
//!
//! What the words mean here, each for a topic's partition:
//! - **acknowledged**: a producer got the answer that the record is written, by `acks=1` or `acks=all`; with `acks=0` nobody
//!   promises anything, such records are counted apart as unconfirmed.
//! - **durable**: acknowledged, in the leader's log, and known by the leader to be in the logs of `min.insync.replicas`
//!   replicas (itself included). Kafka's durability is replication: a record may be durable and nowhere flushed.
//! - **readable**: acknowledged and below the leader's high watermark.
//! - **lost**: acknowledged, and the log of a later leader has not got it: it ends before, or has another record there. Records
//!   below the log start offset were deleted as asked and are not lost. If a leader has the record again, it is not lost.
//! - **refused**: a broker said no to the batch, for another reason than that it does not lead, and has not taken it since.
//! - **duplicated**: a batch that a producer sent (again) stands in the log more often than it was meant.
//! - **out of order**: a batch was sent to the partition before another of the same producer and stands behind it.
//!
//! It costs a few steps for each request of a producer and reads each byte of a leader's log once, and the newest part again
//! after an election. Of each partition the newest batches are remembered one by one, older ones are counted.

mod account;
mod entry;
mod rows;
mod scan;

use crate::{
    Cluster, Lab, PartitionStep,
    activity::Place,
    protocol::{Change, EventLine, Happened, LedgerEntryKind},
};
use account::Account;
pub(crate) use entry::Known;
use ottla_records::BatchHeader;
use ottla_world::{Pid, Time, World};
use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::Arc,
};

/// Lines of the event log that are kept to explain what happens next.
const LINES: usize = 128;

/// How far each group has fetched a partition, and which of its members did.
type Furthest = BTreeMap<String, (i64, Pid)>;

/// Promises and what became of them.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    /// Shared with checkpoints of the lab until one of them goes on.
    accounts: BTreeMap<Place, Arc<Account>>,
    read: u64,
    /// Shared in the same way.
    furthest: BTreeMap<Place, Arc<Furthest>>,
    /// Where a leader's log has grown, as far as is known.
    grown: BTreeSet<Place>,
    /// Who leads: partitions whose new leader's log has to be compared with what was promised.
    elected: Vec<(Place, Election)>,
    /// The newest decisions and faults of the event log.
    lines: Arc<VecDeque<EventLine>>,
    /// Losses whose cause is not found yet.
    unexplained: BTreeSet<Place>,
}

/// A batch that another broker acknowledged than the one that was asked first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HandedOver {
    /// How many records it holds.
    pub records: u64,
    /// The acknowledgements asked for: 1, or -1 for all.
    pub acks: i16,
    /// The broker that was asked first.
    pub first_asked: i32,
    /// When that was.
    pub asked_at: Time,
    /// When the producer was told that it is written.
    pub told_at: Time,
}

/// A broker that leads a partition from now on.
#[derive(Clone, Debug)]
struct Election {
    node: i32,
    epoch: i32,
    line: EventLine,
}

/// A request of a producer, or the answer to it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Talked {
    /// When it arrived.
    pub(crate) at: Time,
    /// The producer.
    pub(crate) pid: Pid,
    /// The broker.
    pub(crate) node: Option<i32>,
    /// The acknowledgements asked for.
    pub(crate) acks: i16,
}

impl Ledger {
    /// Acknowledged records of a topic that are in its leaders' logs no more. A partition without a leader is not judged anew.
    pub fn lost_in(&self, topic: &str) -> u64 {
        self.accounts_of(topic).map(|account| account.counts.lost).sum()
    }

    /// Records of all topics that are refused.
    pub fn refused_records(&self) -> u64 {
        self.accounts.values().map(|account| account.counts.refused).sum()
    }

    /// Records of a topic that stand in their log once more than they were sent.
    pub fn duplicated_in(&self, topic: &str) -> u64 {
        self.accounts_of(topic).map(|account| account.counts.duplicated).sum()
    }

    /// Records of a topic that stand behind records that their producer sent later.
    pub fn out_of_order_in(&self, topic: &str) -> u64 {
        self.accounts_of(topic).map(|account| account.counts.out_of_order).sum()
    }

    /// The same, of records that were acknowledged with these `acks`, as far as they are remembered one by one.
    pub fn lost_with(&self, topic: &str, acks: i16) -> u64 {
        let promises = self.accounts_of(topic).flat_map(|account| account.promises.values());
        promises.filter(|promise| promise.lost && promise.acks == acks).map(|promise| promise.records).sum()
    }

    /// Batches of a topic that a producer sent again before it had an answer, and that stand in the log as often as meant.
    pub fn repeated_without_harm(&self, topic: &str) -> u64 {
        let sent = self.accounts_of(topic).flat_map(|account| account.sent.values());
        sent.filter(|sent| sent.came_again && (1..=sent.meant as usize).contains(&sent.seen_at.len())).count() as u64
    }

    /// Batches of a topic that one broker was asked to write and another one acknowledged, and that are not lost.
    pub fn handed_over(&self, topic: &str) -> impl Iterator<Item = HandedOver> {
        let promises = self.accounts_of(topic).flat_map(|account| account.promises.values());
        promises.filter(|promise| !promise.lost && promise.first_asked != promise.node).filter_map(|promise| {
            Some(HandedOver {
                records: promise.records,
                acks: promise.acks,
                first_asked: promise.first_asked?,
                asked_at: promise.asked_at(),
                told_at: promise.told,
            })
        })
    }

    /// What is known of records that something went wrong with: the newest entry of that kind that begins there.
    pub(crate) fn known(&self, kind: LedgerEntryKind, place: &Place, first_offset: i64) -> Option<Known> {
        let mut entries = self.accounts.get(place)?.entries.iter().rev();
        entries.find(|entry| entry.kind.row() == kind && entry.first_offset == first_offset).map(|entry| entry.known)
    }

    /// Who wrote a batch of a partition, if that is known, and whether they were told that it stands where it does.
    pub(crate) fn writers_of(
        &self,
        topic: &str,
        partition: i32,
    ) -> impl Fn(&BatchHeader) -> (Option<Pid>, bool) + use<'_> {
        let account = self.accounts.get(&(topic.to_owned(), partition));
        move |header| account.map(|account| account.writer_of(header)).unwrap_or_default()
    }

    fn accounts_of(&self, topic: &str) -> impl Iterator<Item = &Account> {
        self.accounts.iter().filter(move |((name, _), _)| name == topic).map(|(_, account)| &**account)
    }

    /// A batch has reached a broker.
    pub(crate) fn asked(&mut self, by: Talked, place: (&str, i32), header: &BatchHeader) {
        let place = (place.0.to_owned(), place.1);
        Arc::make_mut(self.accounts.entry(place.clone()).or_default()).asked(by, header);
        self.grown.insert(place);
    }

    /// A producer was told that a batch stands at an offset.
    pub(crate) fn acknowledged(&mut self, by: Talked, place: (&str, i32), base_offset: i64, header: &BatchHeader) {
        let place = (place.0.to_owned(), place.1);
        Arc::make_mut(self.accounts.entry(place.clone()).or_default()).acknowledged(by, base_offset, header);
        self.grown.insert(place);
    }

    /// A producer was told that a batch is not wanted.
    pub(crate) fn refused(&mut self, place: (&str, i32), header: &BatchHeader) {
        if let Some(account) = self.accounts.get_mut(&(place.0.to_owned(), place.1)) {
            Arc::make_mut(account).refused(header);
        }
    }

    /// Records were handed to a consumer.
    pub(crate) fn handed(&mut self, records: u64) {
        self.read += records;
    }

    /// How far a group has fetched a partition, and which of its members did.
    pub(crate) fn furthest(&self, group: &str, place: &Place) -> Option<(i64, Pid)> {
        self.furthest.get(place)?.get(group).copied()
    }

    /// A member has fetched up to an offset, and none of its group further.
    pub(crate) fn fetched(&mut self, group: &str, place: &Place, furthest: (i64, Pid)) {
        Arc::make_mut(self.furthest.entry(place.clone()).or_default()).insert(group.to_owned(), furthest);
    }

    /// Takes in a line of the event log.
    pub(crate) fn heard(&mut self, line: &EventLine) {
        match &line.what {
            Happened::Leads { topic, partition, epoch } => {
                let place = (topic.clone(), *partition);
                if let (Some(node), true) = (line.node, self.accounts.contains_key(&place)) {
                    self.elected.push((place, Election { node, epoch: *epoch, line: line.clone() }));
                }
            }
            Happened::Truncated { topic, partition, from, to } => {
                if let Some(account) = self.accounts.get_mut(&(topic.clone(), *partition)) {
                    Arc::make_mut(account).truncated(line, *from, *to);
                }
            }
            Happened::Decided { changes, .. } => {
                // A topic made anew has nothing to do with an older one of its name.
                for change in changes {
                    if let Change::TopicCreated(name) = change {
                        self.accounts.retain(|(topic, _), _| topic != name);
                        self.furthest.retain(|(topic, _), _| topic != name);
                    }
                }
            }
            _ => {}
        }
        if matches!(line.what, Happened::Decided { .. } | Happened::Fault(_)) {
            let lines = Arc::make_mut(&mut self.lines);
            if lines.len() == LINES {
                lines.pop_front();
            }
            lines.push_back(line.clone());
        }
    }

    /// Looks at the leaders' logs where something has moved.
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

impl Lab {
    /// The ledger, now.
    pub fn ledger(&self) -> &Ledger {
        self.activity.ledger()
    }
}
