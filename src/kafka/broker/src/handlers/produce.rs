//! Handles Produce (`ReplicaManager.appendRecords`). With `acks=all`, a request is rejected before the append if the ISR is too
//! small, and acknowledged once the high watermark has passed its records.

use super::{metadata::is_internal, transactions::Verified};
use crate::{
    AppendedBatch, BatchContent, DuplicateBatch,
    connections::{InFlightRequest, RequestId},
    node::Broker,
    purgatory::DelayedProduce,
    replica::{Partition, Role, TopicIdPartition},
    server_log,
};
use bytes::Bytes;
use ottla_collections::{OrderedMap, OrderedSet, StableSort};
use ottla_fact::{Fact, LogFact};
use ottla_log::{AppendInfo, AppendOptions, AppendOrigin, LogError, Verification, VerificationGuard};
use ottla_records::{BatchHeader, Compression, Limits};
use ottla_wire::{
    BrokerId, ErrorCode, ResponseKind, Uuid,
    messages::{
        ProduceRequest, ProduceResponse,
        produce_request::TopicProduceData,
        produce_response::{BatchIndexAndErrorMessage, NodeEndpoint, PartitionProduceResponse, TopicProduceResponse},
    },
    str_bytes,
};
use ottla_world::Context;
use ottla_world::mutation::{self, Mutation};

/// The first Produce version that uses topic IDs (KIP-516).
const BY_ID_VERSION: i16 = 13;

impl Broker {
    /// Appends a request's batches, except for partitions that failed transaction verification.
    pub(crate) fn produce_verified(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        (version, request): (i16, ProduceRequest),
        verified: &Verified,
    ) {
        let (acks, by_id) = (request.acks, version >= BY_ID_VERSION);
        let unknown = if by_id { ErrorCode::UnknownTopicId } else { ErrorCode::UnknownTopicOrPartition };
        let (mut pending_partitions, mut slots) = (OrderedMap::new(), OrderedMap::new());
        let (mut responses, mut limits) = (Vec::new(), Limits::default());
        for topic in self.known_first(request.topic_data, by_id) {
            let known = if by_id { self.image.topic_by_id(topic.topic_id) } else { self.image.topic(&topic.name) };
            let topic_id = known.map(|t| t.id);
            // Clients cannot produce to internal topics (`ReplicaManager.appendRecordsToLocalLog`).
            let internal = known.is_some_and(|topic| is_internal(&topic.name));
            let injected = known.and_then(|topic| self.faults.rejection(id, &topic.name));
            let mut rows = Vec::new();
            for data in topic.partition_data {
                let topic_partition = topic_id.map(|id| (id, data.index));
                let error = check_batch(version, data.records.as_deref().unwrap_or_default()).err().or(injected);
                let appended = match topic_partition {
                    Some(topic_partition)
                        if self.image.partition_by_id(topic_partition.0, topic_partition.1).is_none() =>
                    {
                        Err(Box::new(error_response(ErrorCode::UnknownTopicOrPartition)))
                    }
                    Some(_) if let Some(error) = error => Err(Box::new(error_response(error))),
                    _ if !matches!(acks, -1..=1) => Err(Box::new(error_response(ErrorCode::InvalidRequiredAcks))),
                    Some(_) if internal => Err(Box::new(error_response(ErrorCode::InvalidTopicException))),
                    Some(topic_partition) if verified.errors.contains_key(&topic_partition) => {
                        Err(Box::new(error_response(verified.errors[&topic_partition])))
                    }
                    Some(topic_partition) => {
                        let params = (acks, verified.guards.get(&topic_partition).copied(), &mut limits);
                        self.append_metered(cx, id, topic_partition, data.records.unwrap_or_default(), params)
                    }
                    None => Err(Box::new(error_response(unknown))),
                };
                let row = match appended {
                    Ok((row, required)) => {
                        if let Some(topic_partition) = topic_partition {
                            pending_partitions.insert(topic_partition, required);
                            slots.insert(topic_partition, (responses.len(), rows.len()));
                        }
                        row
                    }
                    Err(row) => *row,
                };
                rows.push(row.with_index(data.index));
            }
            let row = TopicProduceResponse::default().with_name(topic.name).with_topic_id(topic.topic_id);
            responses.push(row.with_partition_responses(rows));
        }
        let response = ProduceResponse::default().with_responses(responses);
        let failed = |topic: &TopicProduceResponse| topic.partition_responses.iter().any(|row| row.error_code != 0);
        let is_partial = || self.authorization.as_ref().is_some_and(|authorization| authorization.has_item_errors(id));
        match acks {
            // With `acks=0`, closing the connection is the only way to report an error (`KafkaApis.handleProduceRequest`).
            0 if response.responses.iter().any(failed) || is_partial() => self.connections.reject(cx, id),
            0 => self.no_response(cx, id),
            -1 if !pending_partitions.is_empty() && !mutation::is(Mutation::AcksAllAfterLeaderAppend) => {
                let deadline = cx.now().plus_millis(u64::try_from(request.timeout_ms).unwrap_or(0));
                let delayed = DelayedProduce { deadline, pending_partitions, response, slots };
                self.purgatory.produces.insert(id, delayed);
                self.try_produce(cx, id);
            }
            _ => self.respond_produce(cx, id, response),
        }
    }

    /// Moves unknown topics to the end.
    fn known_first(&self, mut topics: Vec<TopicProduceData>, by_id: bool) -> Vec<TopicProduceData> {
        if topics.len() > 1 {
            topics.stable_sort_by_key(|topic| match by_id {
                true => self.image.topic_by_id(topic.topic_id).is_none(),
                false => self.image.topic(&topic.name).is_none(),
            });
        }
        topics
    }

    /// Sends the response, adding the current leader and its endpoint to `NOT_LEADER_OR_FOLLOWER` errors (KIP-951).
    fn respond_produce(&mut self, cx: &mut Context<'_>, id: RequestId, mut response: ProduceResponse) {
        let mut leaders = OrderedSet::new();
        let moved = |row: &PartitionProduceResponse| row.error_code == ErrorCode::NotLeaderOrFollower.code();
        for topic in response.responses.iter_mut().filter(|topic| topic.partition_responses.iter().any(moved)) {
            let known = match topic.topic_id.is_nil() {
                true => self.image.topic(&topic.name),
                false => self.image.topic_by_id(topic.topic_id),
            };
            for row in topic.partition_responses.iter_mut().filter(|row| moved(row)) {
                let Some(state) = known.and_then(|topic| topic.partitions.get(&row.index)) else { continue };
                row.current_leader.leader_id = BrokerId(state.leader);
                row.current_leader.leader_epoch = state.leader_epoch;
                leaders.insert(state.leader);
            }
        }
        let node = |leader: i32| {
            let broker = self.image.broker(leader).filter(|broker| !broker.fenced)?;
            let (host, port) = broker.address_on(&self.listener_of(id))?;
            let node = NodeEndpoint::default().with_node_id(BrokerId(leader)).with_host(str_bytes(host));
            Some(node.with_port(i32::from(port)).with_rack(broker.rack.as_deref().map(str_bytes)))
        };
        response.node_endpoints = leaders.into_iter().filter_map(node).collect();
        self.respond(cx, id, ResponseKind::Produce(response));
    }

    /// Rejects every partition of a request.
    pub(crate) fn reject_produce(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        request: &ProduceRequest,
        error: ErrorCode,
    ) {
        let topic = |topic: &TopicProduceData| {
            let rows = topic.partition_data.iter().map(|data| error_response(error).with_index(data.index)).collect();
            let row = TopicProduceResponse::default().with_name(topic.name.clone()).with_topic_id(topic.topic_id);
            row.with_partition_responses(rows)
        };
        let responses = request.topic_data.iter().map(topic).collect();
        match request.acks {
            0 => self.connections.reject(cx, id),
            _ => self.respond(cx, id, ResponseKind::Produce(ProduceResponse::default().with_responses(responses))),
        }
    }

    /// Appends to one partition, and counts the outcome in the broker's metrics.
    fn append_metered(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        topic_partition: TopicIdPartition,
        records: Bytes,
        params: (i16, Option<VerificationGuard>, &mut Limits),
    ) -> Result<(PartitionProduceResponse, i64), Box<PartitionProduceResponse>> {
        let bytes = records.len() as u64;
        let appended = self.append(cx, id, topic_partition, records, params);
        let outcome = match &appended {
            Ok((row, end_offset)) => Ok(end_offset - row.base_offset),
            Err(row) => Err(ErrorCode::from_code(row.error_code)),
        };
        self.replicas.meters.record_append(cx.now(), topic_partition.0, bytes, outcome);
        appended
    }

    /// Appends to one partition. Returns its response and the high watermark that `acks=all` must wait for.
    fn append(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        topic_partition: TopicIdPartition,
        records: Bytes,
        (acks, guard, limits): (i16, Option<VerificationGuard>, &mut Limits),
    ) -> Result<(PartitionProduceResponse, i64), Box<PartitionProduceResponse>> {
        let Some(partition) = self.replicas.partitions.get_mut(&topic_partition) else {
            let exists = self.image.partition_by_id(topic_partition.0, topic_partition.1).is_some();
            let error = if exists { ErrorCode::NotLeaderOrFollower } else { ErrorCode::UnknownTopicOrPartition };
            return Err(Box::new(error_response(error)));
        };
        match partition.role {
            Role::Leader(_) => {}
            Role::Follower => return Err(Box::new(error_response(ErrorCode::NotLeaderOrFollower))),
            Role::Offline => return Err(Box::new(error_response(ErrorCode::KafkaStorageError))),
        }
        // `acks=all` waits for the ISR, which can shrink to the leader alone. `min.insync.replicas` refuses writes
        // then. It is checked before the append, so that a refused batch is not in the log and a retry cannot duplicate it.
        if acks == -1 && partition.state.isr.len() < partition.min_isr(self.config.version) {
            let (isr, needed) = (partition.state.isr.clone(), partition.min_isr(self.config.version));
            cx.explain(|| ottla_fact::Rule::TooFewReplicas { in_sync: isr.len(), needed });
            let fact = Fact::Log(partition.name(), LogFact::UnderMinIsr { isr, needed });
            server_log::append_failed(cx, self.config.node_id, partition, ErrorCode::NotEnoughReplicas, &fact);
            cx.note(fact);
            let start = partition.log.log_start_offset();
            return Err(Box::new(error_response(ErrorCode::NotEnoughReplicas).with_log_start_offset(start)));
        }
        // Clients would retry KAFKA_STORAGE_ERROR for minutes and then report only a timeout.
        if let Some(message) = cx.own_disk().memory_error() {
            return Err(Box::new(
                error_response(ErrorCode::PolicyViolation).with_error_message(Some(str_bytes(message))),
            ));
        }
        let (leader_epoch, wall_ms) = (partition.state.leader_epoch, cx.wall_ms());
        let verification = match self.config.verifies_transactions() {
            true => Verification::Needed(guard),
            false => Verification::Off,
        };
        let options = AppendOptions { leader_epoch, wall_ms, origin: AppendOrigin::Client, verification };
        let info = match partition.log.append_as_leader(cx.disk(), records.clone(), options, limits) {
            Ok(info) => info,
            Err(error) => {
                let name = format!("{}-{}", partition.topic, partition.index);
                let start = partition.log.log_start_offset();
                server_log::append_failed(cx, self.config.node_id, partition, error.error_code(), &error);
                self.replicas.note_error(cx, &name, &error);
                return Err(Box::new(append_error_response(&error, start)));
            }
        };
        report_append(cx, (topic_partition.0, partition), self.connections.waiting(id), &records, &info);
        server_log::segment_rolled(cx, &partition.log, info.rolled_segment);
        let row = PartitionProduceResponse::default()
            .with_base_offset(info.first_offset)
            .with_log_append_time_ms(info.log_append_time_ms)
            .with_log_start_offset(info.log_start_offset);
        self.replicas.moved.insert(topic_partition);
        // If the leader is the only in-sync replica, no follower's fetch will advance the high watermark.
        self.replicas.advance(topic_partition, cx.now());
        Ok((row, info.last_offset + 1))
    }

    /// Completes a delayed produce once every partition has succeeded or failed.
    pub(crate) fn try_produce(&mut self, cx: &mut Context<'_>, id: RequestId) {
        let Some(delayed) = self.purgatory.produces.get_mut(&id) else { return };
        let timed_out = delayed.deadline <= cx.now();
        let mut errors = Vec::new();
        delayed.pending_partitions.retain(|topic_partition, required| {
            let error = match self.replicas.partitions.get(topic_partition) {
                // A follower's high watermark proves nothing: the new leader may have other records at these offsets.
                Some(p) if !p.is_leader() => ErrorCode::NotLeaderOrFollower,
                Some(p) if p.log.high_watermark() >= *required => {
                    // In 2.8, the high watermark also advances when the ISR shrinks below `min.insync.replicas`, so the
                    // records may be on too few replicas. Later versions get here only if it has shrunk since.
                    if p.state.isr.len() >= p.min_isr(self.config.version) {
                        return false;
                    }
                    ErrorCode::NotEnoughReplicasAfterAppend
                }
                // The records stay in the log and may be committed later. Only idempotence makes a retry safe.
                Some(_) if timed_out => ErrorCode::RequestTimedOut,
                Some(_) => return true,
                None => ErrorCode::UnknownTopicOrPartition,
            };
            errors.push((*topic_partition, error));
            false
        });
        for (topic_partition, error) in errors {
            if let Some((topic, row)) = delayed.slots.get(&topic_partition) {
                // Keep the offsets in the response, because the records were appended.
                delayed.response.responses[*topic].partition_responses[*row].error_code = error.code();
            }
        }
        if delayed.pending_partitions.is_empty()
            && let Some(done) = self.purgatory.produces.remove(&id)
        {
            self.respond_produce(cx, id, done.response);
        }
    }
}

/// Reports where the log has a request's batch.
fn report_append(
    cx: &mut Context<'_>,
    (topic_id, partition): (Uuid, &Partition),
    request: Option<&InFlightRequest>,
    records: &[u8],
    info: &AppendInfo,
) {
    let Ok(header) = BatchHeader::parse(records) else { return };
    if info.is_duplicate {
        let (topic, partition, producer_id) = (partition.topic.clone(), partition.index, header.producer_id);
        return cx.note(DuplicateBatch { topic, partition, base_offset: info.first_offset, producer_id });
    }
    let content = BatchContent::Records {
        request: request.map(|request| (request.connection, request.correlation_id)),
        crc: header.crc,
        transaction: header.is_transactional().then_some(header.producer_id),
    };
    let (leader_epoch, offsets) = (partition.state.leader_epoch, info.first_offset..info.last_offset + 1);
    cx.note(AppendedBatch { partition: partition.name(), topic_id, leader_epoch, offsets, content });
}

/// The first Produce version that supports zstd (KIP-110).
const ZSTD_VERSION: i16 = 7;
/// The byte position of the length field in a batch.
const SIZE_AT: usize = 8;
const MAGIC_AT: usize = 16;
const CODEC_AT: usize = 22;
/// The combined size of a batch's offset and length fields.
const LOG_OVERHEAD: usize = 12;
const MIN_MESSAGE_SIZE: i32 = 14;

/// Checks that there is exactly one batch, in a format that the request version allows (`ProduceRequest.validateRecords`).
fn check_batch(version: i16, records: &[u8]) -> Result<(), ErrorCode> {
    let end = end_of_batch(records)?.ok_or(ErrorCode::InvalidRecord)?;
    let codec = records.get(CODEC_AT).map(|attributes| i16::from(attributes & 7));
    match records[MAGIC_AT] {
        2 if version < ZSTD_VERSION && codec == Some(Compression::Zstd.id()) => {
            Err(ErrorCode::UnsupportedCompressionType)
        }
        2 if end_of_batch(&records[end..])?.is_none() => Ok(()),
        _ => Err(ErrorCode::InvalidRecord),
    }
}

/// The end position of the first batch, or `None` if it is incomplete (`ByteBufferLogInputStream.nextBatch`).
fn end_of_batch(records: &[u8]) -> Result<Option<usize>, ErrorCode> {
    let Some(size) = records.get(SIZE_AT..LOG_OVERHEAD) else { return Ok(None) };
    let size = i32::from_be_bytes([size[0], size[1], size[2], size[3]]);
    if size < MIN_MESSAGE_SIZE || records.get(MAGIC_AT).is_some_and(|magic| *magic > 2) {
        return Err(ErrorCode::CorruptMessage);
    }
    let end = LOG_OVERHEAD + size as usize;
    Ok((records.len() >= end).then_some(end))
}

fn error_response(error: ErrorCode) -> PartitionProduceResponse {
    PartitionProduceResponse::default().with_error_code(error.code()).with_base_offset(-1).with_log_append_time_ms(-1)
}

/// The response for a failed append (`ReplicaManager.appendRecordsToLocalLog`). Only record-level errors include a message.
fn append_error_response(error: &LogError, log_start_offset: i64) -> PartitionProduceResponse {
    let rows = error.record_errors().iter().map(|r| {
        BatchIndexAndErrorMessage::default()
            .with_batch_index(r.batch_index)
            .with_batch_index_error_message(Some(str_bytes(&r.message)))
    });
    let code = error.error_code();
    let row = error_response(code).with_record_errors(rows.collect());
    let row = match code {
        ErrorCode::MessageTooLarge
        | ErrorCode::RecordListTooLarge
        | ErrorCode::CorruptMessage
        | ErrorCode::KafkaStorageError => row,
        _ => row.with_log_start_offset(log_start_offset),
    };
    match error {
        LogError::RecordsRejected { .. } => row.with_error_message(Some(str_bytes(&error.to_string()))),
        _ => row,
    }
}
