//! Collects records into batches and queues them per partition, in order (Kafka's `RecordAccumulator`). Memory use is limited
//! by `buffer.memory`.

use super::batch::{BatchId, ProducerBatch, SentRecord, UNCOMPRESSED_PPM};
use super::config::ProducerConfig;
use super::idempotence::IdempotenceState;
use super::partitioner::StickyPartitioner;
use super::transaction::Transaction;
use crate::TopicPartition;
use crate::network::metadata::Metadata;
use bytes::Bytes;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_records::{
    BatchBuilder, Batches, Compression, Limits, RecordHeader, TimestampType, increment_sequence,
    record_size_upper_bound,
};
use ottla_world::{Rng, Time};
use std::cmp::Ordering;
use std::collections::{BTreeSet, VecDeque};

/// A record that is ready to be appended to a batch.
#[derive(Clone, Debug)]
pub(crate) struct PendingRecord {
    pub(crate) sent: SentRecord,
    pub(crate) key: Option<Bytes>,
    pub(crate) value: Option<Bytes>,
    pub(crate) headers: Vec<RecordHeader>,
}

/// The result of checking which batches are ready to send.
#[derive(Clone, Debug, Default)]
pub(crate) struct ReadyCheckResult {
    /// Nodes that lead a partition with a batch to send.
    pub(crate) nodes: BTreeSet<i32>,
    /// Topics with a batch whose leader is not known.
    pub(crate) unknown_leaders: BTreeSet<String>,
    /// The earliest time at which another batch becomes ready.
    pub(crate) next: Option<Time>,
}

/// The idempotence and transaction state that determines whether a batch may be drained.
#[derive(Debug)]
pub(crate) struct DrainContext<'a> {
    pub(crate) idempotence: Option<&'a mut IdempotenceState>,
    pub(crate) transaction: Option<&'a Transaction>,
}

/// The per-partition batch queues.
#[derive(Clone, Debug, Default)]
pub(crate) struct Accumulator {
    /// All incomplete batches, both queued and in flight.
    pub(crate) batches: OrderedMap<BatchId, ProducerBatch>,
    queues: OrderedMap<TopicPartition, VecDeque<BatchId>>,
    pub(crate) sticky: OrderedMap<String, StickyPartitioner>,
    next_batch: u64,
    used_bytes: u64,
    /// Whether a send is waiting for memory. Overrides `linger.ms`.
    pub(crate) exhausted: bool,
    /// Whether the producer is closing. Overrides `linger.ms`.
    pub(crate) closing: bool,
    /// Whether the transaction is being committed or aborted. Overrides `linger.ms`.
    pub(crate) completing: bool,
    /// The batches that a flush is waiting for.
    flushing: OrderedSet<BatchId>,
    /// Partitions with a batch in flight, when `max.in.flight.requests.per.connection` is 1.
    pub(crate) muted: BTreeSet<TopicPartition>,
    /// For each node, the partition whose batch most recently did not fit in a request. Later drains start there.
    resume_at: OrderedMap<i32, TopicPartition>,
    /// Each topic's estimated compression ratio, in parts per million (`CompressionRatioEstimator`).
    ratios_ppm: OrderedMap<String, u64>,
}

impl Accumulator {
    /// Appends a record and returns the bytes added. If memory is exhausted, returns the record and the bytes it needs.
    pub(crate) fn append(
        &mut self,
        config: &ProducerConfig,
        now: Time,
        partition: &TopicPartition,
        record: PendingRecord,
    ) -> Result<u64, (Box<PendingRecord>, u64)> {
        let (key, value) = (record.key.as_deref(), record.value.as_deref());
        let tail = self.queues.get(partition).and_then(|queue| queue.back()).copied();
        let tail = tail.and_then(|id| self.batches.get_mut(&id));
        let batch = match tail.filter(|b| b.has_room(record.sent.timestamp_ms, key, value, &record.headers)) {
            Some(batch) => batch,
            None => {
                let needed = record_size_upper_bound(key, value, &record.headers) as u64;
                let bytes = needed.max(config.batch_size);
                // librdkafka does not allocate a batch in advance.
                let memory_bytes = if config.is_librdkafka() { needed } else { bytes };
                if self.used_bytes.saturating_add(memory_bytes) > config.buffer_memory {
                    return Err((Box::new(record), memory_bytes));
                }
                let id = self.open_batch(config, now, partition.clone(), bytes, memory_bytes);
                self.queues.entry(partition.clone()).or_default().push_back(id);
                let Some(batch) = self.batches.get_mut(&id) else { return Ok(0) };
                batch
            }
        };
        // A new batch's header counts too.
        let before = if batch.records.is_empty() { 0 } else { batch.size_bytes() };
        batch.append(record.sent, key, value, &record.headers);
        Ok(batch.size_bytes() - before)
    }

    /// Whether the record fits in the partition's open batch.
    pub(crate) fn has_room(&self, partition: &TopicPartition, record: &PendingRecord) -> bool {
        let tail = self.queues.get(partition).and_then(|queue| self.batches.get(queue.back()?));
        let (key, value) = (record.key.as_deref(), record.value.as_deref());
        tail.is_some_and(|batch| batch.has_room(record.sent.timestamp_ms, key, value, &record.headers))
    }

    fn open_batch(
        &mut self,
        config: &ProducerConfig,
        created: Time,
        partition: TopicPartition,
        limit_bytes: u64,
        memory_bytes: u64,
    ) -> BatchId {
        let id = BatchId(self.next_batch);
        self.next_batch += 1;
        self.used_bytes += memory_bytes;
        let ratio_ppm = match config.compression {
            Compression::None => UNCOMPRESSED_PPM,
            // Add a safety margin to the estimate (`COMPRESSION_RATE_ESTIMATION_FACTOR`).
            _ => self.ratios_ppm.get(&partition.topic).copied().unwrap_or(UNCOMPRESSED_PPM) * 105 / 100,
        };
        let builder = BatchBuilder::new(config.compression, config.compression_level, TimestampType::CreateTime);
        let batch = ProducerBatch {
            request: None,
            partition,
            builder,
            records: Vec::new(),
            limit_bytes,
            memory_bytes,
            created,
            closed: false,
            attempts: 0,
            retry_at: Time::ZERO,
            leader_epoch: None,
            producer: None,
            reset: false,
            is_split: false,
            largest_record_bytes: 0,
            ratio_ppm,
        };
        self.batches.insert(id, batch);
        id
    }

    /// The number of unused bytes of `buffer.memory`.
    pub(crate) fn free_bytes(&self, config: &ProducerConfig) -> u64 {
        config.buffer_memory.saturating_sub(self.used_bytes)
    }

    /// Whether the partition's last queued batch is full, or its queue is empty.
    pub(crate) fn is_tail_full(&self, partition: &TopicPartition) -> bool {
        let tail = self.queues.get(partition).and_then(|queue| queue.back());
        tail.and_then(|id| self.batches.get(id)).is_none_or(ProducerBatch::is_full)
    }

    /// The partition's last queued batch.
    pub(crate) fn tail_mut(&mut self, partition: &TopicPartition) -> Option<&mut ProducerBatch> {
        self.batches.get_mut(self.queues.get(partition)?.back()?)
    }

    /// Makes all current batches ready, regardless of `linger.ms`.
    pub(crate) fn flush(&mut self) {
        self.flushing.extend(self.batches.keys());
    }

    /// The number of records in incomplete batches.
    pub(crate) fn pending(&self) -> u64 {
        self.batches.values().map(|batch| batch.records.len() as u64).sum()
    }

    /// Finds the leaders that have batches ready to send, and updates the adaptive partitioner's load statistics
    /// (`RecordAccumulator.ready`).
    pub(crate) fn ready(&mut self, config: &ProducerConfig, metadata: &Metadata, now: Time) -> ReadyCheckResult {
        let mut ready = ReadyCheckResult::default();
        let skip_linger = self.exhausted || self.closing || self.completing || !self.flushing.is_empty();
        for (partition, queue) in &self.queues {
            let Some(batch) = queue.front().and_then(|id| self.batches.get(id)) else { continue };
            let Some((leader, epoch)) = metadata.leader(partition) else {
                ready.unknown_leaders.insert(partition.topic.clone());
                continue;
            };
            if self.muted.contains(partition) {
                continue;
            }
            let new_leader = batch.attempts > 0 && epoch.is_some() && batch.leader_epoch < epoch;
            let ready_at =
                if batch.attempts > 0 { batch.retry_at } else { batch.created.plus_millis(config.linger_ms) };
            let full = queue.len() > 1 || batch.is_full();
            let is_ready =
                if batch.attempts > 0 { ready_at <= now || new_leader } else { full || skip_linger || ready_at <= now };
            if is_ready {
                ready.nodes.insert(leader.id);
            } else {
                ready.next = [ready.next, Some(ready_at)].into_iter().flatten().min();
            }
        }
        if config.adaptive {
            self.update_loads(metadata);
        }
        ready
    }

    fn update_loads(&mut self, metadata: &Metadata) {
        for (topic, sticky) in &mut self.sticky {
            let Some(info) = metadata.topics.get(topic) else { continue };
            let has_queue = |id: &i32| self.queues.contains_key(&TopicPartition::new(topic.as_str(), *id));
            if !info.partitions.keys().all(has_queue) {
                // Queue lengths are not comparable until every partition has a queue.
                sticky.update_load_stats(&[]);
                continue;
            }
            let available = info.partitions.iter().filter(|(_, info)| info.leader.is_some());
            let queues: Vec<(i32, u64)> = available
                .map(|(id, _)| {
                    let queue = self.queues.get(&TopicPartition::new(topic.as_str(), *id));
                    (*id, queue.map_or(0, |queue| queue.len() as u64))
                })
                .collect();
            sticky.update_load_stats(&queues);
        }
    }

    /// Dequeues the batches to send to one node, at most one per partition (`RecordAccumulator.drain`).
    pub(crate) fn drain(
        &mut self,
        config: &ProducerConfig,
        metadata: &Metadata,
        drain_context: DrainContext<'_>,
        node: i32,
        now: Time,
    ) -> Vec<BatchId> {
        let DrainContext { mut idempotence, transaction } = drain_context;
        let mut drained: Vec<BatchId> = Vec::new();
        let mut size = 0;
        for partition in self.partitions_from(self.resume_at.get(&node).cloned()) {
            let partition = &partition;
            let Some((_, epoch)) = metadata.leader(partition).filter(|(leader, _)| leader.id == node) else {
                continue;
            };
            let Some(queue) = self.queues.get_mut(partition) else { continue };
            let Some(&id) = queue.front() else { continue };
            let Some(batch) = self.batches.get_mut(&id) else { continue };
            let new_leader = epoch.is_some() && batch.leader_epoch < epoch;
            let is_backing_off = batch.attempts > 0 && batch.retry_at > now && !new_leader;
            let is_disallowed = transaction.is_some_and(|transaction| !transaction.is_send_allowed(partition));
            if self.muted.contains(partition) || is_backing_off || is_disallowed {
                continue;
            }
            if size + batch.size_bytes() > config.max_request_size && !drained.is_empty() {
                self.resume_at.insert(node, partition.clone());
                break;
            }
            if let Some(idempotence) = idempotence.as_deref_mut() {
                if idempotence.should_stop_drain(id, batch) {
                    continue;
                }
                idempotence.assign(id, batch);
            }
            queue.pop_front();
            batch.closed = true;
            batch.leader_epoch = epoch;
            size += batch.size_bytes();
            drained.push(id);
        }
        drained
    }

    /// The partitions with queued batches, rotated to start at `first` so that none is starved.
    fn partitions_from(&self, first: Option<TopicPartition>) -> Vec<TopicPartition> {
        let non_empty = self.queues.iter().filter(|(_, queue)| !queue.is_empty()).map(|(partition, _)| partition);
        let mut partitions: Vec<TopicPartition> = non_empty.cloned().collect();
        if let Some(at) = first.and_then(|first| partitions.iter().position(|partition| *partition >= first)) {
            partitions.rotate_left(at);
        }
        partitions
    }

    /// The queues by partition, for the diagram.
    pub(crate) fn queues(&self) -> impl Iterator<Item = (&TopicPartition, &VecDeque<BatchId>)> {
        self.queues.iter()
    }

    /// Updates the topic's compression ratio estimate, which determines how many records fit in later batches. The estimate
    /// worsens quickly and improves slowly (`CompressionRatioEstimator.updateEstimation`).
    pub(crate) fn update_compression_ratio(&mut self, topic: &str, uncompressed_bytes: u64, bytes: u64) {
        let header = ottla_records::BATCH_OVERHEAD as u64;
        let uncompressed = uncompressed_bytes.saturating_sub(header).max(1);
        let observed = bytes.saturating_sub(header) * UNCOMPRESSED_PPM / uncompressed;
        let estimate = self.ratios_ppm.entry(topic.to_owned()).or_insert(UNCOMPRESSED_PPM);
        *estimate = match observed.cmp(estimate) {
            Ordering::Greater => observed.max(*estimate + 50_000),
            Ordering::Less => observed.max(estimate.saturating_sub(5000)),
            Ordering::Equal => observed,
        };
    }

    /// Requeues a batch for a retry at the front of its queue, after any batches with lower sequence numbers.
    pub(crate) fn reenqueue(&mut self, id: BatchId, backoff_ms: u64, now: Time) {
        let Some(batch) = self.batches.get_mut(&id) else { return };
        batch.attempts += 1;
        batch.retry_at = now.plus_millis(backoff_ms);
        let sequence = batch.base_sequence();
        let queue = self.queues.entry(batch.partition.clone()).or_default();
        let batches = &self.batches;
        let is_before = |other: &&BatchId| {
            let other = batches.get(other).and_then(ProducerBatch::base_sequence);
            matches!((other, sequence), (Some(other), Some(this_sequence)) if other < this_sequence)
        };
        let index = queue.iter().take_while(is_before).count();
        queue.insert(index, id);
    }

    /// The batches, queued or in flight, that have reached `delivery.timeout.ms`.
    pub(crate) fn expired(&self, config: &ProducerConfig, now: Time) -> Vec<BatchId> {
        let is_expired = |batch: &ProducerBatch| batch.created.plus_millis(config.delivery_timeout_ms) <= now;
        self.batches.iter().filter(|(_, batch)| is_expired(batch)).map(|(id, _)| *id).collect()
    }

    /// The time at which the next batch expires.
    pub(crate) fn next_expiry(&self, config: &ProducerConfig) -> Option<Time> {
        self.batches.values().map(|batch| batch.created.plus_millis(config.delivery_timeout_ms)).min()
    }

    /// Removes a batch and frees its memory.
    pub(crate) fn remove(&mut self, id: BatchId) -> Option<ProducerBatch> {
        let batch = self.batches.remove(&id)?;
        self.used_bytes -= batch.memory_bytes;
        self.flushing.remove(&id);
        if let Some(queue) = self.queues.get_mut(&batch.partition) {
            queue.retain(|other| *other != id);
        }
        Some(batch)
    }

    /// Splits a batch that the broker rejected as too large into batches of `batch.size`, preserving order and sequence
    /// numbers. A batch that came from an earlier split is halved.
    pub(crate) fn split(&mut self, config: &ProducerConfig, id: BatchId) -> Vec<BatchId> {
        let was_flushing = self.flushing.contains(&id);
        let Some(batch) = self.remove(id) else { return Vec::new() };
        let bytes = batch.encode();
        let decoded = Batches::new(bytes).next().and_then(Result::ok);
        let records = decoded.and_then(|b| b.records(&mut Limits::default()).ok()).unwrap_or_default();
        let half = batch.largest_record_bytes.max(batch.size_bytes() / 2);
        let target_bytes = if batch.is_split { half } else { config.batch_size };
        if config.compression != Compression::None {
            // The compression estimate was too optimistic. Reset it so that later batches are smaller.
            self.ratios_ppm.insert(batch.partition.topic.clone(), UNCOMPRESSED_PPM);
        }
        let mut parts: Vec<BatchId> = Vec::new();
        for (record, sent) in records.into_iter().zip(batch.records) {
            let (key, value) = (record.key.as_deref(), record.value.as_deref());
            let fits = parts
                .last()
                .and_then(|id| self.batches.get(id))
                .is_some_and(|part| part.has_room(record.timestamp, key, value, &record.headers));
            if !fits {
                let bytes = (record_size_upper_bound(key, value, &record.headers) as u64).max(target_bytes);
                // Java allocates split batches outside `buffer.memory`.
                parts.push(self.open_batch(config, batch.created, batch.partition.clone(), bytes, 0));
            }
            let part = parts.last().and_then(|id| self.batches.get_mut(id));
            if let Some(part) = part {
                part.append(sent, key, value, &record.headers);
            }
        }
        let mut producer = batch.producer;
        for id in &parts {
            let Some(part) = self.batches.get_mut(id) else { continue };
            part.closed = true;
            part.is_split = true;
            part.producer = producer;
            producer = producer.map(|(id, epoch, base)| (id, epoch, increment_sequence(base, part.count())));
        }
        let queue = self.queues.entry(batch.partition).or_default();
        parts.iter().rev().for_each(|id| queue.push_front(*id));
        if was_flushing {
            self.flushing.extend(&parts);
        }
        parts
    }

    /// Returns the topic's sticky partitioner, creating it if necessary.
    pub(crate) fn sticky_partitioner(&mut self, topic: &str) -> &mut StickyPartitioner {
        self.sticky.entry(topic.to_owned()).or_default()
    }

    /// Reports appended bytes to the sticky partitioner, which may switch partitions.
    pub(crate) fn update_sticky_partition(
        &mut self,
        config: &ProducerConfig,
        metadata: &Metadata,
        partition: &TopicPartition,
        bytes: u64,
        rng: &mut Rng,
    ) {
        let may_switch = self.is_tail_full(partition);
        let Some(info) = metadata.topics.get(&partition.topic) else { return };
        self.sticky_partitioner(&partition.topic).count_appended_bytes(bytes, config.batch_size, may_switch, info, rng);
    }
}
