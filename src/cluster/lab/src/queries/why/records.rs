//! Explains lost, duplicated and reordered records, starting from their ledger entry.

use super::{CLIENTS, chain::Chain, verdict::Verdict};
use crate::{
    messages::msg,
    observers::{
        activity::{PartitionAt, PartitionKey},
        ledger::{EntryDetails, is_unclean},
    },
};
use ottla_view::{ClientEvent, Diagnosis, EventKind, EventLine, LedgerEntryKind};
use ottla_world::Time;

impl Chain<'_> {
    pub(super) fn explain_ledger_entry(
        &mut self,
        kind: LedgerEntryKind,
        topic_partition: &PartitionKey,
        offset: i64,
    ) -> Option<Verdict> {
        let details = self.lab.ledger().details(kind, topic_partition, offset)?;
        self.partition = Some(topic_partition.clone());
        let diagnosis = match kind {
            LedgerEntryKind::Lost => return self.explain_loss(topic_partition, details),
            LedgerEntryKind::Duplicated => Diagnosis::ProducerRetry,
            LedgerEntryKind::OutOfOrder => Diagnosis::Reordered,
        };
        self.add_retry(topic_partition, details);
        Some(Verdict::new(diagnosis).for_client(self.producer_client(details)))
    }

    fn producer_client(&self, details: EntryDetails) -> ottla_causes::Client {
        details.pid.map(|pid| self.client_of(pid)).unwrap_or_default()
    }

    /// Explains a loss: the new leader does not have the records.
    pub(super) fn explain_loss(&mut self, topic_partition: &PartitionKey, details: EntryDetails) -> Option<Verdict> {
        let (leader, epoch) = details.leader?;
        self.partition = Some(topic_partition.clone());
        self.add_loss_events(topic_partition, details);
        let (broker, acknowledged) = (details.node?, details.outcome_at);
        let is_power_cut = |line: &EventLine| {
            line.node == Some(leader)
                && line.at_us >= acknowledged.as_micros()
                && line.what == EventKind::Exited { code: None }
        };
        let was_in_sync = self.state_at(topic_partition, acknowledged).is_some_and(|state| state.isr.contains(&leader));
        let had_them = broker == leader || details.acks == -1 && was_in_sync;
        let verdict = if details.acks == 0 {
            Verdict::new(Diagnosis::AcksZero)
        } else if details.is_stale {
            self.suggestion = (details.acks == 1).then_some("acks=all");
            Verdict::new(Diagnosis::StaleLeader).detail(msg!(cause_leader_changed, broker, leader))
        } else if had_them && self.log.newest(u64::MAX, is_power_cut).is_some() {
            Verdict::new(Diagnosis::Unflushed).detail(msg!(cause_broker, broker = leader))
        } else if self.is_unclean(topic_partition, leader, epoch) == Some(true) && !had_them {
            Verdict::new(Diagnosis::UncleanElection).detail(msg!(cause_broker, broker = leader))
        } else if details.acks == 1 && broker != leader {
            Verdict::new(Diagnosis::AcksOne).detail(msg!(cause_leader_changed, broker, leader))
        } else {
            return None;
        };
        Some(verdict.for_client(self.producer_client(details)))
    }

    /// An election is recorded a moment after it has happened. Until then, the latest state is the one before it.
    fn is_unclean(&self, key: &PartitionKey, leader: i32, epoch: i32) -> Option<bool> {
        let before = || self.state_at(key, self.lab.now()).filter(|state| state.leader_epoch < epoch);
        let is_outsider = |before: PartitionAt| !before.isr.contains(&leader) && !before.elr.contains(&leader);
        is_unclean(self.lab.activity.partition_steps(), key, (leader, epoch)).or_else(|| before().map(is_outsider))
    }

    /// A partition's leader and ISR at a time.
    pub(super) fn state_at(&self, (topic, partition): &PartitionKey, at: Time) -> Option<PartitionAt> {
        let mut steps = self.lab.activity.partition_steps().iter();
        Some(steps.rfind(|step| step.at <= at && (&step.topic, step.partition) == (topic, *partition))?.after.clone())
    }

    fn add_loss_events(&mut self, topic_partition: &PartitionKey, details: EntryDetails) {
        let Some((leader, epoch)) = details.leader else { return };
        let is_election = |kind: &EventKind| {
            let EventKind::BecameLeader { topic, partition, epoch: elected_epoch } = kind else { return false };
            (topic, *partition, *elected_epoch) == (&topic_partition.0, topic_partition.1, epoch)
        };
        let Some(elected) = self.log.newest(u64::MAX, |line| line.node == Some(leader) && is_election(&line.what))
        else {
            return;
        };
        self.add_event(elected);
        self.suggestion = self.suggest_against_loss(topic_partition, details, leader, elected.at_us);
        let (Some(pid), Some(node)) = (details.pid, details.node) else { return };
        // The broker that acknowledged them may have exited since.
        let ended = |line: &ottla_view::EventLine| {
            line.node == Some(node)
                && line.at_us >= details.outcome_at.as_micros()
                && matches!(line.what, EventKind::Exited { .. })
        };
        if let Some(ended) = self.log.newest(elected.at_us, ended) {
            self.add_event(ended);
        }
        if node == leader {
            // The same broker lost them, because they were not flushed yet.
            return;
        }
        if details.acks != 0 {
            let subject = (&*partition_name(topic_partition), details.acks.into());
            self.add_client_event(details.outcome_at, Some(node), pid, ClientEvent::Acknowledged, subject);
        }
        let sent_us = details.first_attempt_at.as_micros();
        let slowed = || self.log.slow_link(leader, node, sent_us);
        if let Some(line) = self.log.unreachable_cause(leader, node, sent_us, elected.at_us).or_else(slowed) {
            self.add_event(line);
        }
    }

    /// Adds a retry after the producer received no response.
    fn add_retry(&mut self, topic_partition: &PartitionKey, details: EntryDetails) {
        let (Some(pid), Some(node)) = (details.pid, details.node) else { return };
        self.suggestion = Some("enable.idempotence=true");
        self.add_client_event(
            details.outcome_at,
            Some(node),
            pid,
            ClientEvent::Retried,
            (&partition_name(topic_partition), 0),
        );
        let mut hits = self
            .lab
            .activity
            .fault_hits()
            .filter(|hit| (details.first_attempt_at..details.outcome_at).contains(&hit.at));
        let hit = hits.find(|hit| (hit.api, hit.node, hit.client) == (ottla_wire::ApiKey::Produce, node, Some(pid)));
        let unreachable = || {
            self.log.unreachable_cause(
                node,
                CLIENTS,
                details.first_attempt_at.as_micros(),
                details.outcome_at.as_micros(),
            )
        };
        if let Some(line) = hit.and_then(|hit| self.log.line(hit.event_id)).or_else(unreachable) {
            self.add_event(line);
        }
    }
}

pub(super) fn partition_name((topic, partition): &PartitionKey) -> String {
    format!("{topic}-{partition}")
}
