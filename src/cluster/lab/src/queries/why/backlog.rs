//! Explains waiting records, and a group's lag: its waiting records, and those that it has read but not committed.

use super::{chain::Chain, verdict::Verdict};
use crate::{
    machines::metadata::leader_marks,
    messages::msg,
    observers::{activity::PartitionKey, ledger::flow::Flow, ranges::Ranges},
};
use ottla_client::TopicPartition;
use ottla_view::{CountKind, Diagnosis, Reader};
use ottla_world::Pid;

/// A consumer that has not committed for this long is not waiting for its next automatic commit.
const COMMIT_OVERDUE_S: u64 = 7;
/// An application that has not polled for this long is not merely at work.
const POLL_OVERDUE_S: u64 = 10;

impl Chain<'_> {
    /// The records in a partition's log that a reader has yet to get to.
    pub(super) fn waiting(&self, flow: &Flow, reader: Option<&Reader>, key: &PartitionKey) -> Ranges {
        let Some(stored) = flow.partitions.get(&key.1) else { return Ranges::default() };
        flow.unprocessed(stored, reader, self.lab.log_start_offset(&key.0, key.1)).waiting
    }

    pub(super) fn explain_waiting(&mut self, topic: &str, reader: Option<&Reader>) {
        let Some(flow) = self.lab.ledger().flow(topic) else { return };
        for (pid, records) in self.lab.ledger().in_producers(topic) {
            if let records @ 1.. = records.saturating_sub(flow.processed_in_producer(reader, pid)) {
                self.explain_held_records(pid, topic, records);
            }
        }
        let Some(reader) = reader else { return };
        for partition in flow.partitions.keys() {
            self.explain_partition(flow, reader, &(topic.to_owned(), *partition));
        }
        let deleted = flow.logs().filter(|(_, stored)| stored.deleted_at.is_some());
        let fetched = deleted.map(|(_, stored)| flow.unprocessed(stored, Some(reader), 0).waiting.len()).sum();
        if fetched > 0 {
            self.conclude(fetched, Verdict::new(Diagnosis::Working).detail(msg!(cause_fetched_before_deletion)));
        }
    }

    /// Explains a partition's waiting records, and returns them.
    fn explain_partition(&mut self, flow: &Flow, reader: &Reader, key: &PartitionKey) -> Ranges {
        let waiting = self.waiting(flow, Some(reader), key);
        if let Some(next) = waiting.first() {
            self.explain_records(waiting.len(), self.lab.now(), |chain| chain.explain_backlog(flow, reader, key, next));
        }
        waiting
    }

    /// Explains why a reader has not processed the record at `next`.
    pub(super) fn explain_backlog(
        &mut self,
        flow: &Flow,
        reader: &Reader,
        key: &PartitionKey,
        next: i64,
    ) -> Option<Verdict> {
        let progress = flow.partitions.get(&key.1)?.readers.get(reader);
        let holder = progress.and_then(|progress| progress.live_holder());
        let owner = match reader {
            Reader::Group(group) => {
                self.owner_of(group, key).or(holder.filter(|pid| self.lab.activity.group_of(*pid).is_none()))
            }
            Reader::Program(_) => holder,
        };
        let Some(pid) = owner else { return self.explain_unowned(reader, key, progress.and_then(|it| it.holder)) };
        let sees_processing = flow.readers.get(reader).is_some_and(|state| state.sees_processing);
        let mut blocked = self.explain_stopped_consumer(pid).or_else(|| self.explain_unreadable(pid, key, next));
        if let Reader::Group(group) = reader {
            blocked = blocked.or_else(|| self.explain_blocked_member(group, key, pid));
        }
        blocked = blocked.or_else(|| self.explain_throttling(pid, self.lab.now()));
        if !sees_processing {
            blocked = blocked.or_else(|| self.explain_missing_poll(pid));
        }
        Some(blocked.unwrap_or_else(|| self.explain_pace(flow, reader, key, pid)))
    }

    /// Explains a member that has a partition, but cannot learn its offset or commit one.
    fn explain_blocked_member(&mut self, group: &str, key: &PartitionKey, pid: Pid) -> Option<Verdict> {
        self.explain_unstable_offsets(group, key, pid).or_else(|| self.explain_repeated_timeouts(group))
    }

    /// Explains why the brokers do not give a consumer the record at `next`.
    fn explain_unreadable(&mut self, pid: Pid, key: &PartitionKey, next: i64) -> Option<Verdict> {
        let (now, consumer) = (self.lab.now(), ottla_shell::clients_of(self.lab.world(), pid)?.consumer?);
        let partition = TopicPartition::new(&key.0, key.1);
        let state = self.state_at(key, now)?;
        if consumer.last_seen_epoch(&partition) > Some(state.leader_epoch) && self.is_recreated(&key.0) {
            self.add_recreation(&key.0, now);
            return Some(Verdict::new(Diagnosis::EpochOfDeletedTopic));
        }
        if consumer.position(&partition).is_some_and(|position| position > next) {
            // The application already has it.
            return None;
        }
        let Some(leader) = state.leader else { return self.explain_leaderless_at(key, now) };
        if let Some(verdict) = self.explain_denial(pid, now).or_else(|| self.explain_unreachable(pid, leader, now)) {
            return Some(verdict);
        }
        if consumer.has_paused(&partition) {
            return Some(Verdict::new(Diagnosis::Paused));
        }
        let marks = leader_marks(self.lab.world(), self.lab.cluster(), &key.0, key.1)?;
        if (marks.high_watermark..marks.log_end_offset).contains(&next) {
            let (isr, needed) = (state.isr.len(), self.lab.metadata()?.effective_min_isr(&key.0));
            if isr >= usize::try_from(needed).ok()? {
                return self.explain_stalled_followers(key, now);
            }
            self.add_missing_replicas(key);
            return Some(Verdict::new(Diagnosis::MinIsr).detail(msg!(cause_min_isr_hides, isr, needed)));
        }
        let stable = marks.log.last_stable_offset();
        if !consumer.reads_committed() || next < stable {
            return None;
        }
        let open = marks.log.producers().producers().find(|state| state.current_txn_first_offset == Some(stable))?;
        self.explain_transaction(Diagnosis::OpenTransaction, open.producer_id)
    }

    /// Names an open transaction, and adds what became of its producer.
    fn explain_transaction(&mut self, diagnosis: Diagnosis, producer_id: i64) -> Option<Verdict> {
        let transaction = self.transactions().find(|it| it.producer_id == producer_id)?;
        let (id, timeout_ms) = (transaction.transactional_id, transaction.timeout_ms);
        let producers = self.lab.activity.client_history().transactional_producers();
        if let Some(producer) = producers.iter().rfind(|it| it.id == id) {
            self.add_exit_or_pause(producer.pid);
        }
        Some(Verdict::new(diagnosis).detail(msg!(cause_open_transaction, id, timeout_ms)))
    }

    pub(super) fn explain_unstable_offsets(&mut self, group: &str, key: &PartitionKey, pid: Pid) -> Option<Verdict> {
        let consumer = ottla_shell::clients_of(self.lab.world(), pid)?.consumer?;
        if consumer.position(&TopicPartition::new(&key.0, key.1)).is_some() {
            return None;
        }
        let coordinator = self.lab.cluster().broker(self.lab.world(), self.group(group)?.coordinator)?;
        let holds = |it: &ottla_broker::TransactionView| {
            coordinator.pending_offsets(it.producer_id).iter().any(|(held, _)| held == key)
        };
        self.explain_transaction(Diagnosis::UnstableOffsets, self.transactions().find(holds)?.producer_id)
    }

    /// Explains a consumer whose application has stopped asking for records.
    fn explain_missing_poll(&mut self, pid: Pid) -> Option<Verdict> {
        let polled_at = ottla_shell::clients_of(self.lab.world(), pid)?.consumer?.polled_at()?;
        let seconds = self.lab.now().millis_since(polled_at) / 1000;
        (seconds >= POLL_OVERDUE_S)
            .then(|| Verdict::new(Diagnosis::NotPolling).example(msg!(cause_not_polling, seconds)))
    }

    /// Explains the offsets between a group's commits and the ends of its partitions.
    pub(super) fn explain_lag(&mut self, group: &str) {
        let (reader, now) = (Reader::Group(group.to_owned()), self.lab.now());
        for (topic, flow) in self.lab.ledger().counted() {
            let Some(state) = flow.readers.get(&reader) else { continue };
            for (partition, stored) in &flow.partitions {
                let key = (topic.to_owned(), *partition);
                let waiting = self.explain_partition(flow, &reader, &key);
                let committed = self.lab.activity.committed(group, &key).unwrap_or(0);
                let end = leader_marks(self.lab.world(), self.lab.cluster(), topic, *partition)
                    .map_or(0, |it| it.high_watermark);
                let read = stored.unread(state.reads_committed).within(committed..end).without(&waiting).len();
                if read > 0 {
                    self.explain_records(read, now, |chain| chain.explain_uncommitted(flow, group, &key));
                } else if waiting.is_empty() && committed < end {
                    self.conclude(end.abs_diff(committed), Verdict::new(Diagnosis::TransactionMarker));
                }
            }
        }
        if self.is_empty() {
            self.answer(|_| None);
        }
    }

    fn explain_uncommitted(&mut self, flow: &Flow, group: &str, key: &PartitionKey) -> Option<Verdict> {
        let reader = Reader::Group(group.to_owned());
        let progress = flow.partitions.get(&key.1)?.readers.get(&reader)?;
        let Some(pid) = self.owner_of(group, key).or(progress.live_holder()) else {
            return self.explain_unowned(&reader, key, progress.holder);
        };
        let blocked = (self.explain_stopped_consumer(pid))
            .or_else(|| self.explain_missing_coordinator(group))
            .or_else(|| self.explain_blocked_member(group, key, pid));
        if blocked.is_some() {
            return blocked;
        }
        let started = self.lab.world().process_info(pid)?.started;
        let seconds = self.lab.now().millis_since(progress.commit.map_or(started, |it| it.at.max(started))) / 1000;
        let is_working =
            self.lab.count(&key.0, Some(&reader))?.counts[CountKind::Waiting] > 0 && self.calls_a_service(pid);
        Some(match seconds < COMMIT_OVERDUE_S || is_working {
            true => Verdict::new(Diagnosis::Normal).detail(msg!(cause_next_commit)),
            false => self.verdict_for(pid, Diagnosis::NotCommitted).example(msg!(cause_not_committing, seconds)),
        })
    }
}
