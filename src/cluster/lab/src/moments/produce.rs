//! Finds the events between a producer and a leader.

use super::{
    MomentFinder, Now,
    event::{Append, Event, Produce},
    frame::{Frame, add_records},
};
use crate::messages::msg;
use bytes::Bytes;
use ottla_fact::TopicPartition;
use ottla_records::Batches;
use ottla_view::moments::{Endpoint, MessageKind};
use ottla_wire::{ErrorCode, RequestKind, ResponseKind};
use ottla_world::Pid;

impl MomentFinder {
    pub(super) fn observe_produce(&mut self, now: Now<'_>, frame: &Frame) {
        if let Some(RequestKind::Produce(request)) = &frame.request {
            for topic in &request.topic_data {
                for data in &topic.partition_data {
                    let partition = now.state.partition(topic.topic_id, &topic.name, data.index);
                    if let (Some(partition), Some(batches)) = (partition, &data.records) {
                        self.produce_request(now, frame, partition, batches, request.acks);
                    }
                }
            }
        }
        if let Some(ResponseKind::Produce(response)) = &frame.response {
            for topic in &response.responses {
                for result in &topic.partition_responses {
                    if let Some(partition) = now.state.partition(topic.topic_id, &topic.name, result.index) {
                        let error = ErrorCode::from_code(result.error_code);
                        self.produce_response(now, frame, &partition, error, result.base_offset);
                    }
                }
            }
        }
    }

    fn produce_request(&mut self, now: Now<'_>, frame: &Frame, partition: TopicPartition, batches: &Bytes, acks: i16) {
        let (Endpoint::Program(pid), Endpoint::Broker(broker)) = (frame.from, frame.to) else { return };
        let Some(Ok(batch)) = Batches::new(batches.clone()).next() else { return };
        // A retry has the CRC of its first attempt.
        let (crc, key) = (batch.header.crc, (partition.topic.clone(), partition.partition));
        let is_retry = self.batch_crcs.contains(&crc) || self.earlier.sender_of(&key, crc).is_some();
        let label = if is_retry { msg!(message_retry) } else { msg!(message_produce) };
        let mut message = frame.message(label, &partition);
        add_records(&mut message, now.lab, &partition, Some(batches), 0);
        if !frame.has_arrived {
            return self.add(now, Event::ProduceLost(Pid(pid)), Some(message));
        }
        self.batch_crcs.push(crc);
        let [before, after] =
            [&self.before, now.state].map(|state| state.replica(broker, &partition).map_or(0, |it| it.log_end_offset));
        let append = match after > before {
            true if now.state.duplicated_records > self.before.duplicated_records => Append::Duplicate,
            true => Append::At(before),
            false => Append::Nothing(batch.header.base_sequence),
        };
        let (count, value) = (message.record_count, message.records.first().and_then(|record| record.value.clone()));
        let produce = Produce { pid: Pid(pid), broker, partition, count, value, acks, is_retry, append };
        self.add(now, Event::Produced(produce), Some(message));
    }

    fn produce_response(
        &mut self,
        now: Now<'_>,
        frame: &Frame,
        partition: &TopicPartition,
        error: ErrorCode,
        offset: i64,
    ) {
        let (Endpoint::Broker(broker), Endpoint::Program(pid)) = (frame.from, frame.to) else { return };
        let (pid, is_success) = (Pid(pid), error == ErrorCode::None);
        let request = self.found.iter_mut().rev().find_map(|found| match &mut found.event {
            Event::Produced(request) if request.pid == pid && request.partition == *partition => Some(request),
            _ => None,
        });
        let (acks, is_retry) = request.as_ref().map_or((None, false), |request| (Some(request.acks), request.is_retry));
        if let Some(request) = request.filter(|_| is_retry && is_success)
            && let Append::Nothing(sequence @ 0..) = request.append
        {
            request.append = Append::Deduplicated(sequence);
        }
        let label = if is_success { msg!(message_ack, offset) } else { error.name().to_owned() };
        let mut message = frame.message(label, partition);
        let event = match (frame.has_arrived, is_success) {
            (false, _) => Event::ResponseLost(pid),
            (true, true) => Event::Acknowledged { pid, offset, acks },
            (true, false) => {
                message.kind = MessageKind::Error;
                Event::Rejected { pid, broker, error: error.name(), is_retry }
            }
        };
        self.add(now, event, Some(message));
    }

    /// Finds the requests that have timed out, and the records that have failed for good.
    pub(super) fn observe_producers(&mut self, now: Now<'_>) {
        for after in &now.state.producers {
            let pid = after.pid;
            let Some(before) = self.before.producers.iter().find(|before| before.pid == pid).copied() else { continue };
            if before.deadline.is_some_and(|deadline| deadline <= now.lab.now()) && after.deadline != before.deadline {
                self.add(now, Event::TimedOut { pid, timeout_ms: after.timeout_ms }, None);
            }
            if after.records_failed > before.records_failed {
                self.add(now, Event::GaveUp { pid, count: after.records_failed - before.records_failed }, None);
            }
        }
    }
}
