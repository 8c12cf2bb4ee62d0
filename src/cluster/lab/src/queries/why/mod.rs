//! Explains a problem by tracing its causes back to what was done to the cluster. The UI uses this, and so does the
//! simulator when it finds a violated guarantee.
//!
//! A finding names a cause only if the run's facts show it. Its chain has the event log lines, client events and states behind it.

mod backlog;
mod chain;
mod event_log;
mod groups;
mod losses;
mod members;
mod nodes;
mod pace;
mod producers;
mod programs;
mod records;
mod refusals;
mod repeats;
mod services;
mod suggestions;
mod verdict;
mod warnings;

use crate::{lab::Lab, observers::activity::PartitionKey};
use chain::Chain;
use ottla_collections::StableSort;
use ottla_view::{CountKind, Explanation, LedgerEntryKind, Reader, Symptom};
use ottla_world::{Pid, Time};

/// The node ID that stands for the clients' machine.
const CLIENTS: i32 = 0;
/// The maximum number of ledger entries to report as problems.
const MAX_LEDGER_SYMPTOMS: usize = 3;

impl Lab {
    /// Explains a problem, if its causes are known.
    pub fn why(&self, symptom: &Symptom) -> Option<Explanation> {
        let mut chain = Chain::new(self);
        match symptom {
            Symptom::Records(kind, partition_name, offset) => {
                let partition = parse_partition(partition_name)?;
                self.ledger().details(*kind, &partition, *offset)?;
                chain.answer(|chain| chain.explain_ledger_entry(*kind, &partition, *offset));
            }
            Symptom::Diagnostic(line) => {
                chain.answer_if_known(|chain| chain.explain_diagnostic(line));
                if chain.is_empty() {
                    chain.add_service_event_causes(line);
                }
            }
            Symptom::Count(topic, reader, kind) => return Some(self.why_count(chain, topic, reader.as_ref(), *kind)),
            Symptom::Idle(pid) => chain.answer(|chain| chain.explain_idle_consumer(Pid(*pid))),
            Symptom::AwaitingResponse(pid) => chain.answer(|chain| chain.explain_waiting_producer(Pid(*pid))),
            Symptom::Refused(pid) => chain.answer(|chain| chain.explain_rejected_producer(Pid(*pid))),
            Symptom::RemovedFromGroup(pid) => chain.answer_if_known(|chain| chain.explain_removal(Pid(*pid), u64::MAX)),
            Symptom::Lagging(group) => chain.explain_lag(group),
            Symptom::Rebalanced(group) => chain.explain_rebalance(group),
            Symptom::OutOfSync(partition_name, broker) => {
                chain.add_isr_shrink(&parse_partition(partition_name)?, *broker)
            }
            Symptom::Leaderless(partition_name) => {
                let partition = parse_partition(partition_name)?;
                chain.answer_if_known(|chain| chain.explain_leaderless_at(&partition, self.now()));
            }
            Symptom::Down(node) => chain.add_node_faults(*node),
            Symptom::NoQuorum => chain.add_quorum_faults(),
        }
        (!chain.is_empty()).then(|| chain.finish())
    }

    fn why_count(&self, mut chain: Chain<'_>, topic: &str, reader: Option<&Reader>, kind: CountKind) -> Explanation {
        match (kind, reader) {
            (CountKind::Sent, _) => chain.warn_of_split_key(topic),
            (CountKind::Processed, Some(reader)) => chain.warn_of_unfinished_work(topic, reader),
            (CountKind::Processed, None) => {}
            (CountKind::Refused, _) => chain.explain_refusals(topic),
            (CountKind::Aborted, _) => chain.explain_aborts(topic, reader),
            (CountKind::Waiting, _) => chain.explain_waiting(topic, reader),
            (CountKind::Lost, _) => chain.explain_losses(topic, reader),
            (CountKind::Twice, _) => chain.explain_repeats(topic, reader),
        }
        let count = self.count(topic, reader).map_or(0, |row| row.counts[kind]);
        Explanation { count, records: self.counted_records(topic, reader, kind), ..chain.finish() }
    }

    /// When a program ended, and its exit code.
    fn exit_of(&self, pid: Pid) -> Option<(Time, u8)> {
        self.activity.commands().iter().rfind(|command| command.pid == pid)?.ended
    }

    fn consumer_setting(&self, pid: Pid, name: &str) -> Option<&str> {
        let settings = &self.activity.behavior(pid)?.consumer.as_ref()?.settings;
        settings.iter().find(|(key, _)| *key == name).map(|(_, value)| value.as_str())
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
        let records = entries.into_iter().take(MAX_LEDGER_SYMPTOMS).map(|entry| {
            Symptom::Records(entry.kind, format!("{}-{}", entry.topic, entry.partition), entry.first_offset)
        });
        let partitions = view.topics.iter().filter(|topic| !topic.internal).flat_map(|topic| {
            topic.partitions.iter().map(|partition| (format!("{}-{}", topic.name, partition.partition), partition))
        });
        let partitions: Vec<_> = partitions.collect();
        let leaderless = partitions.iter().filter(|(_, row)| row.leader.is_none());
        let out_of_sync = partitions.iter().flat_map(|(partition_name, row)| {
            let lagging = row.replicas.iter().filter(|id| row.leader.is_some() && !row.isr.contains(id));
            lagging.map(|id| Symptom::OutOfSync(partition_name.clone(), *id))
        });
        records
            .chain(leaderless.map(|(partition_name, _)| Symptom::Leaderless(partition_name.clone())))
            .chain(out_of_sync)
            .collect()
    }
}

/// Parses a partition name such as `orders-0`.
fn parse_partition(partition_name: &str) -> Option<PartitionKey> {
    let (topic, partition) = partition_name.rsplit_once('-')?;
    Some((topic.to_owned(), partition.parse().ok()?))
}
