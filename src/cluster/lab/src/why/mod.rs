//! Explains a problem by tracing its causes back to what was done to the cluster. The UI uses this, and so does the
//! simulator when it finds a violated guarantee.
//!
//! Causes are event log lines and client events. They are never parsed from text, and no cause is given unless it is
//! certain.

mod chain;
mod event_log;
mod groups;
mod nodes;
mod programs;
mod records;
mod services;
mod suggestions;

use crate::{
    Lab,
    activity::Place,
    protocol::{Explanation, LedgerEntryKind, Symptom},
};
use chain::Chain;
use ottla_collections::StableSort;
use ottla_world::Pid;

/// The maximum number of ledger entries to report as problems.
const NEWEST: usize = 3;

impl Lab {
    /// Explains a problem, if its causes are known.
    pub fn why(&self, symptom: &Symptom) -> Option<Explanation> {
        let mut chain = Chain::new(self);
        match symptom {
            Symptom::Records(kind, lane, offset) => chain.records(*kind, &place_of(lane)?, *offset),
            Symptom::Complaint(line) => chain.complaint(line).or_else(|| chain.service_event(line)),
            Symptom::Idle(pid) => chain.idle(Pid(*pid)),
            Symptom::Waits(pid) => chain.waits(Pid(*pid)),
            Symptom::Refused(pid) => chain.refused(Pid(*pid)),
            Symptom::PutOut(pid) => chain.explain_member_removal(Pid(*pid)),
            Symptom::Behind(group) => chain.behind(group),
            Symptom::SharedOut(group) => chain.explain_rebalance(group),
            Symptom::ReadAgain(group) => chain.read_again(group),
            Symptom::OutOfSync(lane, broker) => chain.out_of_sync(&place_of(lane)?, *broker),
            Symptom::Leaderless(lane) => chain.leaderless(&place_of(lane)?),
            Symptom::Down(node) => chain.down(*node),
            Symptom::Undecided => chain.undecided(),
        }?;
        chain.finish()
    }

    /// The current problems, most severe first: lost, duplicated and reordered records, leaderless partitions, and
    /// out-of-sync replicas.
    pub fn symptoms(&self) -> Vec<Symptom> {
        let view = self.view();
        let rank = |kind| match kind {
            LedgerEntryKind::Lost => 0,
            LedgerEntryKind::Duplicated => 1,
            LedgerEntryKind::OutOfOrder => 2,
        };
        let mut entries: Vec<_> = view.ledger.entries.iter().rev().filter(|entry| !entry.found_again).collect();
        entries.stable_sort_by_key(|entry| rank(entry.kind));
        let records = entries.into_iter().take(NEWEST).map(|entry| {
            Symptom::Records(entry.kind, format!("{}-{}", entry.topic, entry.partition), entry.first_offset)
        });
        let partitions = view.topics.iter().filter(|topic| !topic.internal).flat_map(|topic| {
            topic.partitions.iter().map(|partition| (format!("{}-{}", topic.name, partition.partition), partition))
        });
        let partitions: Vec<_> = partitions.collect();
        let leaderless = partitions.iter().filter(|(_, row)| row.leader.is_none());
        let behind = partitions.iter().flat_map(|(lane, row)| {
            let out = row.replicas.iter().filter(|id| row.leader.is_some() && !row.isr.contains(id));
            out.map(|id| Symptom::OutOfSync(lane.clone(), *id))
        });
        records.chain(leaderless.map(|(lane, _)| Symptom::Leaderless(lane.clone()))).chain(behind).collect()
    }
}

/// Parses a partition name such as `orders-0`.
fn place_of(lane: &str) -> Option<Place> {
    let (topic, partition) = lane.rsplit_once('-')?;
    Some((topic.to_owned(), partition.parse().ok()?))
}
