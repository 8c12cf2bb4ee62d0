//! The consumer queue: fetched records and errors that wait for a poll. An offset is stored when a poll takes its record.

use super::{ConsumeError, PartitionOffset, RdCallback, RdConsumer, RdMessage, RdWarning, response_of};
use crate::TopicPartition;
use crate::consumer::fetcher::FetchFrom;
use crate::network::Outcome;
use ottla_wire::{ErrorCode, ResponseKind, messages::FetchResponse};
use ottla_world::Context;

/// An entry of the queue.
#[derive(Clone, Debug)]
pub(super) enum Queued {
    Message(RdMessage),
    /// Transaction markers or aborted records up to this offset. A poll stores the offset and returns nothing for them.
    Skip(PartitionOffset),
}

impl RdConsumer {
    /// The next callback to run. This call counts as a poll for `max.poll.interval.ms`.
    pub fn next_callback(&mut self, cx: &mut Context<'_>) -> Option<RdCallback> {
        self.polled_at = cx.now();
        self.core.polled_at = Some(cx.now());
        if std::mem::take(&mut self.group.awaits_poll) {
            self.run(cx);
        }
        if let Some(result) = self.commits.reports.pop_front() {
            return Some(RdCallback::Commit(result));
        }
        // The error that caused a rebalance is returned before its callback runs.
        let is_cause =
            |queued: &Queued| matches!(queued, Queued::Message(RdMessage::Error(ConsumeError::MaxPollExceeded(_))));
        let is_behind_error = !self.is_closing() && self.queue.front().is_some_and(is_cause);
        if is_behind_error || self.group.awaits_commits || self.group.running_callback.is_some() {
            return None;
        }
        let rebalance = self.group.callbacks.front()?.clone();
        self.group.running_callback = Some(false);
        Some(RdCallback::Rebalance(rebalance))
    }

    /// Whether a rebalance callback is due. No records are returned until it has run.
    pub fn is_rebalancing(&self) -> bool {
        !self.group.callbacks.is_empty()
    }

    /// Moves fetched records to the queue until it has `wanted` messages. Returns how many [`RdConsumer::take`] can return.
    pub fn fill(&mut self, cx: &mut Context<'_>, wanted: usize) -> usize {
        if self.is_rebalancing() {
            // Records are held back during a rebalance, because their partitions may be revoked.
            let is_error = matches!(self.queue.front(), Some(Queued::Message(RdMessage::Error(_))));
            return usize::from(is_error).min(wanted);
        }
        let mut count = self.queue.iter().filter(|queued| matches!(queued, Queued::Message(_))).count();
        let buffered = self.core.buffered.len();
        while count < wanted
            && let Some(mut fetched) = self.core.buffered.pop_front()
        {
            if !self.core.is_current(&fetched) {
                continue;
            }
            let (mut records, from) = (Vec::new(), fetched.offset);
            let has_more = self.core.drain_records(cx, &mut fetched, (wanted - count) as u64, &mut records);
            let after_records = records.last().map_or(from, |record| record.offset + 1);
            count += records.len();
            self.queue.extend(records.into_iter().map(|record| Queued::Message(RdMessage::Record(record))));
            if fetched.offset > after_records {
                let position =
                    self.core.subscription.partitions.get(&fetched.partition).and_then(|state| state.position);
                let leader_epoch = position.and_then(|position| position.offset_epoch);
                let to = PartitionOffset::new(&fetched.partition, fetched.offset);
                self.queue.push_back(Queued::Skip(PartitionOffset { leader_epoch, ..to }));
            }
            if has_more {
                self.core.buffered.push_front(fetched);
            }
        }
        while let Some(Queued::Skip(to)) = self.queue.pop_front_if(|queued| matches!(queued, Queued::Skip(_))) {
            self.advance_position(to);
        }
        if self.core.buffered.len() < buffered {
            self.run(cx);
        }
        count.min(wanted)
    }

    /// Takes messages from the queue, and stores their offsets if `enable.auto.offset.store` is set.
    pub fn take(&mut self, count: usize) -> Vec<RdMessage> {
        let mut messages = Vec::new();
        while messages.len() < count
            && let Some(queued) = self.queue.pop_front()
        {
            match queued {
                Queued::Skip(to) => self.advance_position(to),
                Queued::Message(message) => {
                    if let RdMessage::Record(record) = &message {
                        let partition = TopicPartition::new(record.topic.as_str(), record.partition);
                        let next = PartitionOffset::new(&partition, record.offset + 1);
                        self.advance_position(PartitionOffset { leader_epoch: record.leader_epoch, ..next });
                    }
                    messages.push(message);
                }
            }
        }
        messages
    }

    fn advance_position(&mut self, to: PartitionOffset) {
        let Some(assigned) = self.assigned.get_mut(&to.partition) else { return };
        if self.options.auto_offset_store {
            assigned.stored = Some(to.clone());
        }
        assigned.position = Some(to);
    }

    /// Queues an error. One that is already waiting is not repeated, so retries cannot fill the queue.
    pub(super) fn report(&mut self, error: ConsumeError) {
        let is_same = |queued: &Queued| matches!(queued, Queued::Message(RdMessage::Error(other)) if *other == error);
        if self.queue.iter().any(is_same) {
            return;
        }
        // The rebalance that follows this error outdates everything before it.
        let is_urgent = matches!(error, ConsumeError::MaxPollExceeded(_));
        self.queue.insert(if is_urgent { 0 } else { self.queue.len() }, Queued::Message(RdMessage::Error(error)));
    }

    /// Discards what was fetched from a partition. Returns the offset of its first queued record.
    pub(super) fn purge(&mut self, partition: &TopicPartition) -> Option<i64> {
        let mut first = None;
        self.queue.retain(|queued| match queued {
            Queued::Message(RdMessage::Record(record)) => {
                let is_purged = record.partition == partition.partition && record.topic == partition.topic;
                first = first.or(is_purged.then_some(record.offset));
                !is_purged
            }
            Queued::Message(RdMessage::Error(ConsumeError::EndOfPartition { at, .. })) | Queued::Skip(at) => {
                at.partition != *partition
            }
            Queued::Message(RdMessage::Error(_)) => true,
        });
        self.core.buffered.retain(|fetched| fetched.partition != *partition);
        if let Some(assigned) = self.assigned.get_mut(partition) {
            assigned.reported_end = None;
        }
        first
    }

    /// Buffers a fetch response, and handles its errors without waiting for a poll.
    pub(super) fn handle_fetch(&mut self, cx: &mut Context<'_>, broker: i32, from: &[FetchFrom], outcome: &Outcome) {
        self.core.handle_fetch_response(cx, broker, from, outcome);
        if let Some(ResponseKind::Fetch(response)) = response_of(outcome) {
            self.note_log_ends(broker, from, response);
        }
        for fetched in std::mem::take(&mut self.core.buffered) {
            if self.paused.contains(&fetched.partition) || !self.core.is_current(&fetched) {
                continue;
            }
            let state = self.core.subscription.partitions.get(&fetched.partition);
            let is_from_leader = state.is_some_and(|state| state.preferred_replica.is_none());
            match fetched.error {
                ErrorCode::None => self.core.buffered.push_back(fetched),
                ErrorCode::OffsetOutOfRange if is_from_leader => {
                    let at = PartitionOffset::new(&fetched.partition, fetched.offset);
                    if self.core.subscription.request_reset(&fetched.partition, None) {
                        self.warnings.push(RdWarning::OffsetReset(at, broker));
                    } else {
                        self.stop(&fetched.partition, ConsumeError::OutOfRange(at, broker));
                    }
                }
                _ => self.core.fetch_error(cx, &fetched),
            }
        }
    }

    /// Caches the watermarks of a fetch response, and reports the partitions that were fetched at their end.
    fn note_log_ends(&mut self, broker: i32, from: &[FetchFrom], response: &FetchResponse) {
        for topic in &response.responses {
            let name = self.core.network.metadata.topic_of(topic.topic_id).unwrap_or(topic.topic.as_str()).to_owned();
            for data in topic.partitions.iter().filter(|data| data.error_code == 0) {
                let is_same =
                    |f: &&FetchFrom| f.partition.partition == data.partition_index && f.partition.topic == name;
                let Some(FetchFrom { partition, offset, .. }) = from.iter().find(is_same) else { continue };
                if let Some(known) = self.known.get_mut(partition) {
                    known.watermarks = Some((data.log_start_offset, data.high_watermark));
                }
                let end = if self.core.config.read_committed { data.last_stable_offset } else { data.high_watermark };
                let is_at_end =
                    self.options.partition_eof && end == *offset && self.core.position(partition) == Some(end);
                let assigned =
                    self.assigned.get_mut(partition).filter(|_| is_at_end && !self.paused.contains(partition));
                if assigned.is_some_and(|assigned| assigned.reported_end.replace(end) != Some(end)) {
                    let at = PartitionOffset::new(partition, end);
                    self.report(ConsumeError::EndOfPartition { at, high_watermark: data.high_watermark, broker });
                }
            }
        }
    }
}
