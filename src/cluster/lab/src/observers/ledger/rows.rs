//! Converts the ledger to plain data for views. The result is bounded, and its cost does not grow with the number of
//! records ever produced.

use super::{
    Ledger, PartitionKey,
    entry::{Entry, EntryEvent, Kind},
    partition::PartitionLedger,
};
use ottla_broker::PartitionView;
use ottla_collections::StableSort;
use ottla_view::{LedgerEntryKind, LedgerEntryRow, LedgerEventRow, LedgerPartitionRow, LedgerRow};

/// The maximum number of entries in a view. The newest are included.
const MAX_SHOWN: usize = 60;

impl Ledger {
    /// Builds the ledger's view. `leader` returns the leader's own view of a partition and its `min.insync.replicas`.
    pub(crate) fn row<'v>(&self, leader: impl Fn(&str, i32) -> Option<(&'v PartitionView, i32)>) -> LedgerRow {
        let partitions: Vec<LedgerPartitionRow> = self
            .partitions
            .iter()
            .filter(|(_, ledger)| ledger.is_in_use())
            .map(|(topic_partition, ledger)| {
                partition_row(topic_partition, ledger, leader(&topic_partition.0, topic_partition.1))
            })
            .collect();
        let sum = |count: fn(&LedgerPartitionRow) -> u64| partitions.iter().map(count).sum();
        let entries = self.partitions.iter().flat_map(|(topic_partition, ledger)| {
            ledger.entries.iter().map(move |entry| entry_row(topic_partition, entry))
        });
        let mut entries: Vec<LedgerEntryRow> = entries.collect();
        entries.stable_sort_by_key(|entry| entry.events.last().map_or(0, |event_row| event_row.at_us));
        let entries = entries.split_off(entries.len().saturating_sub(MAX_SHOWN));
        LedgerRow {
            acknowledged: sum(|p| p.by_leader + p.by_all),
            lost: sum(|p| p.lost),
            read: self.fetched.values().sum(),
            out_of_order: sum(|p| p.out_of_order),
            duplicated: sum(|p| p.duplicated),
            partitions,
            entries,
        }
    }
}

fn partition_row(
    topic_partition: &PartitionKey,
    ledger: &PartitionLedger,
    leader: Option<(&PartitionView, i32)>,
) -> LedgerPartitionRow {
    let counts = ledger.counts;
    let (durable, readable) = leader.map_or((0, 0), |(view, min_isr)| {
        let below = |offset| ledger.surviving_below(offset);
        (durable_end(view, min_isr).map_or(0, below), below(view.high_watermark))
    });
    LedgerPartitionRow {
        topic: topic_partition.0.clone(),
        partition: topic_partition.1,
        by_leader: counts.acks_1,
        by_all: counts.acks_all,
        unconfirmed: counts.acks_0,
        durable,
        readable,
        lost: counts.lost,
        out_of_order: counts.out_of_order,
        duplicated: counts.duplicated,
        has_leader: leader.is_some(),
    }
}

/// The offset below which at least `min.insync.replicas` replicas have the log, as far as the leader knows.
fn durable_end(view: &PartitionView, min_isr: i32) -> Option<i64> {
    let mut ends: Vec<i64> = view.followers.values().map(|follower| follower.log_end_offset).collect();
    ends.push(view.log_end_offset);
    ends.stable_sort();
    let required = usize::try_from(min_isr.max(1)).ok()?;
    ends.len().checked_sub(required).map(|index| ends[index])
}

fn entry_row(topic_partition: &PartitionKey, entry: &Entry) -> LedgerEntryRow {
    let event_row = |event: &EntryEvent| LedgerEventRow {
        at_us: event.at.as_micros(),
        node: event.node,
        text: event.text.clone(),
        line: event.line,
    };
    LedgerEntryRow {
        kind: entry.kind.row(),
        topic: topic_partition.0.clone(),
        partition: topic_partition.1,
        first_offset: entry.first_offset,
        records: entry.records,
        reason: entry.reason().to_owned(),
        found_again: entry.found_again,
        events: entry.events.iter().map(event_row).collect(),
    }
}

impl Kind {
    /// Converts to the view's type.
    pub(super) fn row(self) -> LedgerEntryKind {
        match self {
            Kind::Lost => LedgerEntryKind::Lost,
            Kind::OutOfOrder => LedgerEntryKind::OutOfOrder,
            Kind::Duplicated => LedgerEntryKind::Duplicated,
        }
    }
}
