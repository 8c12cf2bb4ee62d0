//! Parses fetched data into records for `poll_records` (Kafka's `FetchCollector`, `CompletedFetch`). Data that no longer
//! matches the partition's position is discarded.

use super::Consumer;
use super::ConsumerEvent;
use super::fetcher::FetchTarget;
use super::record::{ConsumerRecord, batch_leader_epoch};
use super::subscription::FetchState;
use crate::flow::{FetchSource, Origin};
use crate::{JavaError, TopicPartition};
use bytes::Bytes;
use ottla_collections::{OrderedSet, StableSort};
use ottla_records::{Batch, Batches, ControlType, Limits, Record};
use ottla_wire::{ErrorCode, Uuid, messages::fetch_response::PartitionData};
use ottla_world::Context;
use std::collections::VecDeque;

const LOGGER: &str = "org.apache.kafka.clients.consumer.internals.FetchCollector";

/// One partition's data from a fetch response.
#[derive(Clone, Debug)]
pub(crate) struct CompletedFetch {
    pub(crate) partition: TopicPartition,
    pub(super) offset: i64,
    pub(super) error: ErrorCode,
    preferred_replica: i32,
    log_start_offset: i64,
    records: Bytes,
    /// The first offset and producer ID of each aborted transaction, sorted by offset.
    aborted: Vec<(i64, i64)>,
    parsed: Option<ParsedRecords>,
    source: FetchSource,
}

/// Records that are ready to be returned to the application.
#[derive(Clone, Debug, Default)]
struct ParsedRecords {
    records: VecDeque<ConsumerRecord>,
    /// The uncompressed size of `records`.
    bytes: usize,
    /// The offset after the last fetched batch.
    next_offset: i64,
    last_epoch: Option<i32>,
    parse_error: Option<JavaError>,
}

impl CompletedFetch {
    pub(super) fn new(target: &FetchTarget, topic_id: Uuid, data: &PartitionData) -> CompletedFetch {
        let mut aborted: Vec<(i64, i64)> = data
            .aborted_transactions
            .iter()
            .flatten()
            .map(|aborted| (aborted.first_offset, aborted.producer_id.0))
            .collect();
        aborted.stable_sort();
        CompletedFetch {
            partition: target.partition.clone(),
            offset: target.offset,
            error: ErrorCode::from_code(data.error_code),
            log_start_offset: data.log_start_offset,
            preferred_replica: data.preferred_read_replica.0,
            records: data.records.clone().unwrap_or_default(),
            aborted,
            parsed: None,
            source: FetchSource { topic_id, requested_at: target.requested_at },
        }
    }

    /// Whether there are no records, no error and no preferred read replica.
    fn is_empty(&self) -> bool {
        self.error.is_none() && self.records.is_empty() && self.preferred_replica < 0
    }

    /// Parses the fetched data if necessary, and returns the record count and the size in bytes.
    pub(super) fn measure(&mut self, read_committed: bool, check_crcs: bool) -> (usize, usize) {
        let parsed = self.parse(read_committed, check_crcs);
        (parsed.records.len(), parsed.bytes)
    }

    fn parse(&mut self, read_committed: bool, check_crcs: bool) -> &mut ParsedRecords {
        let CompletedFetch { partition, offset, records, aborted, parsed, source, .. } = self;
        parsed.get_or_insert_with(|| {
            let mut parsed = ParsedRecords { next_offset: *offset, ..ParsedRecords::default() };
            let mut aborted_producers: OrderedSet<i64> = OrderedSet::new();
            let mut aborted = aborted.iter().peekable();
            for batch in Batches::new(records.clone()) {
                let batch = match batch {
                    Ok(batch) if !check_crcs || batch.verify_crc().is_ok() => batch,
                    _ => {
                        parsed.parse_error = Some(corrupt_batch_error(partition, parsed.next_offset));
                        break;
                    }
                };
                let producer = batch.header.producer_id;
                if read_committed && batch.header.has_producer_id() {
                    while let Some((_, id)) = aborted.next_if(|(first, _)| *first <= batch.header.last_offset()) {
                        aborted_producers.insert(*id);
                    }
                }
                let is_abort = batch.header.is_control() && is_abort_marker(&batch);
                let skipped = batch.header.is_control()
                    || (read_committed && batch.header.is_transactional() && aborted_producers.contains(&producer));
                if is_abort {
                    aborted_producers.remove(&producer);
                }
                match batch.records(&mut Limits::default()) {
                    Ok(records) if !skipped => parsed.add_batch(partition, &batch, records, *offset),
                    Ok(_) => {}
                    Err(_) => {
                        parsed.parse_error = Some(corrupt_batch_error(partition, parsed.next_offset));
                        break;
                    }
                }
                parsed.next_offset = parsed.next_offset.max(batch.header.next_offset());
                parsed.last_epoch = batch_leader_epoch(&batch).or(parsed.last_epoch);
            }
            for record in &mut parsed.records {
                record.source = *source;
            }
            parsed
        })
    }
}

impl ParsedRecords {
    fn add_batch(&mut self, partition: &TopicPartition, batch: &Batch, records: Vec<Record>, fetch_offset: i64) {
        let unread = records.into_iter().filter(|record| record.offset >= fetch_offset);
        let unread = unread.inspect(|record| self.bytes += record.size_in(&batch.header));
        self.records.extend(unread.map(|record| ConsumerRecord::read(partition, batch, record)));
    }
}

fn is_abort_marker(batch: &Batch) -> bool {
    let records = batch.records(&mut Limits::default()).unwrap_or_default();
    let control = records.first().map(|record| ControlType::parse_key(record.key.as_deref()));
    matches!(control, Some(Ok(ControlType::Abort)))
}

fn corrupt_batch_error(partition: &TopicPartition, offset: i64) -> JavaError {
    JavaError::new(
        "org.apache.kafka.common.KafkaException",
        format!("Record batch for partition {partition} at offset {offset} is invalid, cause: Record is corrupt"),
    )
}

impl Consumer {
    /// Removes up to `max.poll.records` records from the buffer and returns them in fetch order.
    pub(super) fn collect(&mut self, cx: &mut Context<'_>) -> Vec<ConsumerRecord> {
        let mut records: Vec<ConsumerRecord> = Vec::new();
        while !self.subscription.pending_revocation && (records.len() as u64) < self.config.max_poll_records {
            let Some(mut fetched) = self.buffered.pop_front() else { break };
            if !self.is_current(&fetched) {
                continue;
            }
            if !fetched.error.is_none() {
                self.handle_fetch_error(cx, &fetched);
                continue;
            }
            let remaining = self.config.max_poll_records - records.len() as u64;
            if self.drain_records(cx, &mut fetched, remaining, &mut records) {
                self.buffered.push_front(fetched);
                break;
            }
        }
        records
    }

    /// Discards empty fetch results so that the next fetch can be sent.
    pub(super) fn drop_empty(&mut self, _cx: &mut Context<'_>) {
        self.buffered.retain(|fetched| !fetched.is_empty());
    }

    /// Whether the partition is still being fetched and its position matches the buffered data.
    pub(super) fn is_current(&self, fetched: &CompletedFetch) -> bool {
        let state = self.subscription.partitions.get(&fetched.partition);
        let position = state.filter(|s| s.state == FetchState::Fetching).and_then(|s| s.position);
        position.is_some_and(|position| position.offset == fetched.offset)
    }

    /// Moves up to `max_records` records into `records` and advances the position. Returns true if more remain.
    pub(super) fn drain_records(
        &mut self,
        cx: &mut Context<'_>,
        fetched: &mut CompletedFetch,
        max_records: u64,
        records: &mut Vec<ConsumerRecord>,
    ) -> bool {
        if fetched.preferred_replica >= 0 {
            let until = cx.now().plus_millis(self.metadata_max_age_ms);
            if let Some(state) = self.subscription.partitions.get_mut(&fetched.partition) {
                state.preferred_replica = Some((fetched.preferred_replica, until));
            }
        }
        let parsed = fetched.parse(self.config.read_committed, self.config.check_crcs);
        let count = parsed.records.len().min(usize::try_from(max_records).unwrap_or(usize::MAX));
        // If only some records are drained, estimate their size proportionally. The total is exact once all are drained.
        let bytes = (parsed.bytes as u64 * count as u64).checked_div(parsed.records.len() as u64).unwrap_or(0);
        parsed.bytes -= bytes as usize;
        let drained: Vec<ConsumerRecord> = parsed.records.drain(..count).collect();
        let has_more = !parsed.records.is_empty();
        let (next, epoch) = match drained.last().filter(|_| has_more) {
            Some(last) => (last.offset + 1, last.leader_epoch),
            None => (parsed.next_offset, parsed.last_epoch),
        };
        let parse_error = parsed.parse_error.clone().filter(|_| !has_more && drained.is_empty());
        let position = self.subscription.partitions.get_mut(&fetched.partition).and_then(|s| s.position.as_mut());
        if let Some(position) = position {
            position.offset = next;
            position.offset_epoch = epoch.or(position.offset_epoch);
        }
        fetched.offset = next;
        self.record_consumed(&fetched.partition, count, bytes);
        self.record_position(&fetched.partition, next, fetched.log_start_offset);
        records.extend(drained);
        if let Some(error) = parse_error {
            self.fail(error);
        }
        has_more
    }

    pub(super) fn handle_fetch_error(&mut self, cx: &mut Context<'_>, fetched: &CompletedFetch) {
        let partition = &fetched.partition;
        let backoff_until = cx.now().plus_millis(self.config.retry.initial_ms);
        let mut had_preferred = false;
        if let Some(state) = self.subscription.partitions.get_mut(partition) {
            state.retry_at = backoff_until;
            had_preferred = state.preferred_replica.take().is_some();
        }
        self.network.log.warn_if_unknown_topic(LOGGER, partition, fetched.error);
        match fetched.error {
            ErrorCode::OffsetOutOfRange if had_preferred => {}
            ErrorCode::OffsetOutOfRange => self.handle_offset_out_of_range(fetched),
            ErrorCode::UnknownLeaderEpoch => {}
            ErrorCode::UnknownServerError => {
                let text = format!(
                    "Unknown server error while fetching offset {} for topic-partition {partition}",
                    fetched.offset
                );
                self.network.log.warn(LOGGER, text);
            }
            ErrorCode::CorruptMessage => {
                let text = format!(
                    "Encountered corrupt message when fetching offset {} for topic-partition {partition}",
                    fetched.offset
                );
                self.fail(JavaError::new("org.apache.kafka.common.KafkaException", text));
            }
            ErrorCode::TopicAuthorizationFailed => {
                self.network.log.warn(LOGGER, format!("Not authorized to read from partition {partition}."));
                self.fail(crate::authorization::topic_error([partition.topic.as_str()]));
            }
            _ => {
                self.network.metadata.request_update();
            }
        }
    }

    fn handle_offset_out_of_range(&mut self, fetched: &CompletedFetch) {
        if self.subscription.request_reset(&fetched.partition, None, Origin::OutOfRange) {
            return self.events.push(ConsumerEvent::OutOfRange { partition: fetched.partition.clone() });
        }
        let CompletedFetch { partition, offset, .. } = fetched;
        let position = self.subscription.partitions.get(partition).and_then(|state| state.position);
        let optional =
            |value: Option<String>| value.map_or("Optional.empty".to_owned(), |value| format!("Optional[{value}]"));
        let offset_epoch = optional(position.and_then(|position| position.offset_epoch).map(|epoch| epoch.to_string()));
        let leader = optional(self.network.metadata.leader(partition).map(|(node, _)| node.to_string()));
        let epoch =
            position.and_then(|position| position.leader_epoch).map_or("absent".to_owned(), |epoch| epoch.to_string());
        let text = format!(
            "Fetch position FetchPosition{{offset={offset}, offsetEpoch={offset_epoch}, \
             currentLeader=LeaderAndEpoch{{leader={leader}, epoch={epoch}}}}} is out of range for partition {partition}"
        );
        self.fail(JavaError::new("org.apache.kafka.clients.consumer.OffsetOutOfRangeException", text));
    }
}
