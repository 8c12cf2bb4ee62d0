//! Feeds the topics' flows with the clients' facts, follows the deletion of topics, and reads the counts.

use super::{
    EntryDetails, Ledger, PartitionKey,
    batches::{SendState, SentBatch},
    flow::{CommitStage, Flow, Gone},
    partition::Counts,
};
use crate::{
    machines::{
        Cluster,
        metadata::{is_being_deleted, leader_marks, metadata_of},
    },
    observers::delivery::Delivery,
};
use ottla_client::{
    TopicPartition,
    flow::{FlowFact, RequestRef},
};
use ottla_records::BatchHeader;
use ottla_view::{CountRow, Reader};
use ottla_world::{Pid, Time, World};
use std::sync::Arc;

/// How often unconfirmed batches and deleted topics are looked at.
const SETTLE_MS: u64 = 200;

impl Ledger {
    pub(crate) fn flow(&self, topic: &str) -> Option<&Flow> {
        self.flows.get(topic).map(Arc::as_ref)
    }

    pub(super) fn flow_mut(&mut self, topic: &str) -> &mut Flow {
        if !self.flows.contains_key(topic) {
            self.flows.insert(topic.to_owned(), Arc::default());
        }
        Arc::make_mut(self.flows.get_mut(topic).expect("the flow was just added"))
    }

    pub(crate) fn observe_flow(&mut self, world: &World, cluster: &Cluster, (at, pid): (Time, Pid), fact: &FlowFact) {
        let topic = match fact {
            FlowFact::Dispatched { partition, dispatch, batch } => {
                if let Ok(header) = BatchHeader::parse(batch) {
                    let key = (partition.topic.clone(), partition.partition);
                    self.partition_mut(key).dispatched(pid, *dispatch, &header, Some(batch));
                }
                return;
            }
            FlowFact::Delivered { partition, request, count, .. } => {
                *self.produced.entry(pid).or_default() += count;
                self.complete(at, (partition.topic.clone(), partition.partition), *request, SendState::Delivered);
                &partition.topic
            }
            FlowFact::Failed { topic, batch: Some((partition, request)), .. } => {
                self.complete(at, (topic.clone(), *partition), *request, SendState::Failed);
                topic
            }
            FlowFact::Queued { topic, .. } | FlowFact::Failed { topic, .. } => topic,
            FlowFact::Positioned { partition, .. } | FlowFact::Read { partition, .. } => &partition.topic,
        };
        let flow = self.flow_mut(topic);
        flow.observe(at, pid, fact);
        if matches!(fact, FlowFact::Positioned { .. }) {
            for state in flow.readers.values_mut().filter(|state| state.first_partition_count.is_none()) {
                let image = metadata_of(world, cluster);
                state.first_partition_count = image.and_then(|image| Some(image.topic(topic)?.partitions.len()));
            }
        }
    }

    /// Records what a producer has told its application about the batch of a request.
    fn complete(&mut self, at: Time, key: PartitionKey, request: Option<RequestRef>, state: SendState) {
        let (Some(ledger), Some(flow)) = (self.partitions.get_mut(&key), self.flows.get_mut(&key.0)) else { return };
        let (ledger, flow) = (Arc::make_mut(ledger), Arc::make_mut(flow));
        let Some((number, sent)) = request.and_then(|request| ledger.sent_in(request)) else { return };
        sent.state = state;
        flow.completed(key.1, sent);
        if state != SendState::Delivered || sent.is_placed || sent.acks == 0 {
            return;
        }
        // The acknowledgement came from a broker that is no longer the leader.
        sent.is_placed = true;
        let sent = sent.clone();
        let place = ledger.appends.iter().rev().find(|(_, append)| append.sent == Some(number));
        if let Some(((place, _), election)) = place.zip(self.elections.get(&key)) {
            let leader = Some((election.node, election.epoch));
            let details = EntryDetails { leader, is_stale: true, outcome_at: at, ..sent.details() };
            flow.lose_late(key.1, &sent, Gone::of_batch(&sent, key.1, place, details));
        }
    }

    pub(crate) fn commit(
        &mut self,
        caller: (Time, Pid),
        group: &str,
        (topic, partition): &PartitionKey,
        offset: i64,
        stage: CommitStage,
    ) {
        if self.flows.contains_key(topic) {
            self.flow_mut(topic).commit(group, *partition, caller, offset, stage);
        }
    }

    pub(crate) fn exited(&mut self, at: Time, pid: Pid) {
        self.fetches.retain(|(other, _), _| *other != pid);
        for flow in self.flows.values_mut().filter(|flow| flow.has_consumer(pid)) {
            Arc::make_mut(flow).consumer_exited(at, pid);
        }
    }

    /// Looks for committed deletions, and for records that can no longer arrive. `in_transit` gives the time at which a
    /// process sent its oldest `Produce` request that is still on its way.
    pub(crate) fn settle(&mut self, world: &World, cluster: &Cluster, in_transit: impl Fn(Pid) -> Option<Time>) {
        let now = world.now();
        if now < self.next_settle_at {
            return;
        }
        self.next_settle_at = now.plus_millis(SETTLE_MS);
        for topic in self.pending_deletions.clone() {
            if metadata_of(world, cluster).is_some_and(|image| image.topic(&topic).is_none()) {
                self.topic_deleted(now, &topic);
            }
        }
        for topic in Vec::from_iter(self.flows.keys().cloned()) {
            if is_being_deleted(world, cluster, &topic) {
                self.topic_deleted(now, &topic);
            }
            for pid in Vec::from_iter(self.flows[&topic].sends.senders.keys().copied()) {
                let oldest = in_transit(pid);
                if oldest.is_none() && !world.is_alive(pid) {
                    self.abandon(now, &topic, pid);
                } else {
                    let until = Time::from_millis(oldest.unwrap_or(now).as_millis().saturating_sub(SETTLE_MS));
                    self.flow_mut(&topic).sends.give_up(pid, until);
                }
            }
            if self.flows[&topic].has_held_records() {
                self.flow_mut(&topic).release_held(|pid, partition, offset| {
                    let (clients, partition) =
                        (ottla_shell::all_clients_of(world, pid), TopicPartition::new(&topic, partition));
                    clients.iter().filter_map(|it| it.consumer).any(|consumer| consumer.has_fetched(&partition, offset))
                });
            }
        }
    }

    /// Gives up on what the producers of an ended process had not completed.
    fn abandon(&mut self, now: Time, topic: &str, pid: Pid) {
        for (_, ledger) in self.partitions.iter_mut().filter(|((name, _), _)| name == topic) {
            Arc::make_mut(ledger).sent.update_range(0..=u64::MAX, |_, sent| {
                let is_open = sent.pid == pid && sent.state == SendState::Open;
                is_open.then(|| Arc::new(SentBatch { state: SendState::Abandoned, ..SentBatch::clone(sent) }))
            });
        }
        self.flow_mut(topic).sends.abandon(now, pid);
    }

    /// Sets a deleted topic's logs aside. Its records stay in the counts, and its batches in their producers.
    fn topic_deleted(&mut self, now: Time, topic: &str) {
        self.pending_deletions.remove(topic);
        if self.flow(topic).is_some_and(|flow| flow.is_gone() && flow.topic_id.is_nil()) {
            return;
        }
        self.elections.retain(|(name, _), _| name != topic);
        let mut flow = self.flows.get_mut(topic).map(Arc::make_mut);
        for ((_, partition), ledger) in self.partitions.iter_mut().filter(|((name, _), _)| name == topic) {
            let ledger = Arc::make_mut(ledger);
            if let Some(flow) = &mut flow {
                flow.withdraw_batches(*partition, ledger);
            }
            ledger.truncate(0);
            ledger.close();
        }
        if let Some(flow) = flow {
            let fetched_to = |pid, partition| self.fetches.get(&(pid, (topic.to_owned(), partition))).map(|it| it.next);
            flow.delete(now, fetched_to);
        }
        self.fetches.retain(|(_, (name, _)), _| name != topic);
    }

    /// Starts the totals of a topic, which are unrelated to those of an earlier one with its name.
    pub(super) fn topic_created(&mut self, now: Time, topic: &str) {
        if self.pending_deletions.contains(topic) || self.partitions_of(topic).any(|it| !it.epochs.is_empty()) {
            self.topic_deleted(now, topic);
        }
        self.elections.retain(|(name, _), _| name != topic);
        for (_, ledger) in self.partitions.iter_mut().filter(|((name, _), _)| name == topic) {
            let ledger = Arc::make_mut(ledger);
            ledger.close();
            (ledger.counts, ledger.entries) = (Counts::default(), Default::default());
        }
        if let Some(flow) = self.flows.get_mut(topic) {
            Arc::make_mut(flow).recreated(now);
        }
    }

    /// The producers with records that no log has, and how many each has.
    pub(crate) fn in_producers(&self, topic: &str) -> impl Iterator<Item = (Pid, u64)> {
        let senders = self.flow(topic).into_iter().flat_map(|flow| &flow.sends.senders);
        senders.map(|(pid, sender)| (*pid, sender.unstored())).filter(|(_, records)| *records > 0)
    }

    /// The counts of a topic for a reader.
    pub(crate) fn count(
        &self,
        world: &World,
        cluster: &Cluster,
        topic: &str,
        reader: Option<&Reader>,
    ) -> Option<CountRow> {
        let start =
            |partition| leader_marks(world, cluster, topic, partition).map_or(0, |it| it.log.log_start_offset());
        Some(CountRow { topic: topic.to_owned(), ..self.flow(topic)?.row(world.now(), reader, start) })
    }

    /// The topics that clients have sent to, each with its readers.
    pub(crate) fn counted(&self) -> impl Iterator<Item = (&str, &Flow)> {
        self.flows.iter().map(|(topic, flow)| (topic.as_str(), &**flow))
    }

    /// Whether a group has processed a record never, once or more often.
    pub fn delivery(&self, group: &str, (topic, partition): (&str, i32), offset: i64) -> Delivery {
        let stored = self.flow(topic).and_then(|flow| flow.partitions.get(&partition));
        let stored = stored.filter(|stored| stored.records.contains(offset));
        match stored.and_then(|stored| stored.readers.get(&Reader::Group(group.to_owned()))) {
            Some(progress) if progress.repeated.contains(offset) => Delivery::Repeated,
            Some(progress) if !progress.outstanding.contains(offset) => Delivery::Complete,
            _ => Delivery::Missing,
        }
    }
}
