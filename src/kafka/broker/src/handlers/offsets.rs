//! Handles ListOffsets and OffsetForLeaderEpoch. For a consumer, the latest offset is the high watermark, or the last stable
//! offset under `read_committed`.

use super::order::by_topic;
use crate::{
    connections::RequestId,
    node::Broker,
    replica::{Partition, Role},
};
use ottla_collections::OrderedMap;
use ottla_log::{Lookup, SegmentView};
use ottla_wire::{
    ErrorCode, ResponseKind,
    messages::{
        ListOffsetsRequest, ListOffsetsResponse, OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse,
        list_offsets_response::{ListOffsetsPartitionResponse, ListOffsetsTopicResponse},
        offset_for_leader_epoch_response::{EpochEndOffset, OffsetForLeaderTopicResult},
    },
};
use ottla_world::Context;

impl Broker {
    /// Returns the partition if this broker is its leader. Debugging requests set `any_replica` to accept a follower too.
    fn leader_partition(
        &self,
        topic: &str,
        index: i32,
        epoch: i32,
        any_replica: bool,
    ) -> Result<&Partition, ErrorCode> {
        let Some(state) = self.image.partition(topic, index) else { return Err(ErrorCode::UnknownTopicOrPartition) };
        let partition = self.replicas.by_name(&self.image, topic, index);
        let known = partition.map_or(state.leader_epoch, |p| p.state.leader_epoch);
        if epoch >= 0 && epoch < known {
            return Err(ErrorCode::FencedLeaderEpoch);
        }
        if epoch > known {
            return Err(ErrorCode::UnknownLeaderEpoch);
        }
        match partition {
            Some(p) if p.is_leader() || (any_replica && !matches!(p.role, Role::Offline)) => Ok(p),
            Some(Partition { role: Role::Offline, .. }) => Err(ErrorCode::KafkaStorageError),
            _ => Err(ErrorCode::NotLeaderOrFollower),
        }
    }

    pub(crate) fn list_offsets(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        version: i16,
        request: &ListOffsetsRequest,
    ) {
        let (committed, is_client) = (request.isolation_level == 1, request.replica_id.0 == CONSUMER);
        let is_debugging = request.replica_id.0 == DEBUGGING;
        let mut topics = Vec::new();
        for topic in &request.topics {
            let mut rows = Vec::new();
            let mut occurrences: OrderedMap<i32, usize> = OrderedMap::new();
            topic
                .partitions
                .iter()
                .for_each(|requested| *occurrences.entry(requested.partition_index).or_default() += 1);
            for requested in &topic.partitions {
                // A duplicated partition appears only once in the response.
                let Some(occurrences) = occurrences.remove(&requested.partition_index) else { continue };
                let found = match () {
                    () if occurrences > 1 => Err(ErrorCode::InvalidRequest),
                    () if !is_supported_timestamp(requested.timestamp, version) => Err(ErrorCode::UnsupportedVersion),
                    () => self.leader_partition(
                        &topic.name,
                        requested.partition_index,
                        requested.current_leader_epoch,
                        is_debugging,
                    ),
                };
                let found = found.and_then(|p| {
                    let bound = match () {
                        () if !is_client => p.log.log_end_offset(),
                        () if committed => p.log.last_stable_offset(),
                        () => p.log.high_watermark(),
                    };
                    match requested.timestamp {
                        time @ 0.. if version == 0 => Ok((time, last_segment_before(p, time), -1)),
                        time => lookup(cx, p, time, bound, is_client),
                    }
                });
                let row = ListOffsetsPartitionResponse::default().with_partition_index(requested.partition_index);
                rows.push(match found {
                    Ok((timestamp, offset, epoch)) => {
                        row.with_timestamp(timestamp).with_offset(offset).with_leader_epoch(epoch)
                    }
                    Err(error) => row.with_error_code(error.code()).with_timestamp(-1).with_offset(-1),
                });
            }
            topics.push(ListOffsetsTopicResponse::default().with_name(topic.name.clone()).with_partitions(rows));
        }
        let topics = by_topic(topics, |topic| &topic.name, |topic| &mut topic.partitions, |row| row.partition_index);
        self.respond(cx, id, ResponseKind::ListOffsets(ListOffsetsResponse::default().with_topics(topics)));
    }

    pub(crate) fn offset_for_leader_epoch(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        request: &OffsetForLeaderEpochRequest,
    ) {
        let row =
            |topic: &str,
             requested: &ottla_wire::messages::offset_for_leader_epoch_request::OffsetForLeaderPartition| {
                let row = EpochEndOffset::default().with_partition(requested.partition);
                match self.leader_partition(topic, requested.partition, requested.current_leader_epoch, false) {
                    Ok(p) => {
                        let end = p.log.end_offset_for_epoch(requested.leader_epoch);
                        row.with_leader_epoch(end.epoch).with_end_offset(end.end_offset)
                    }
                    Err(error) => row.with_error_code(error.code()).with_leader_epoch(-1).with_end_offset(-1),
                }
            };
        let topic = |t: &ottla_wire::messages::offset_for_leader_epoch_request::OffsetForLeaderTopic| {
            let rows = t.partitions.iter().map(|p| row(&t.topic, p)).collect();
            OffsetForLeaderTopicResult::default().with_topic(t.topic.clone()).with_partitions(rows)
        };
        let response = OffsetForLeaderEpochResponse::default().with_topics(request.topics.iter().map(topic).collect());
        self.respond(cx, id, ResponseKind::OffsetForLeaderEpoch(response));
    }
}

/// The replica ID that consumers send. Requests with any other ID can see offsets up to the log end offset.
const CONSUMER: i32 = -1;
/// The replica ID that allows querying followers too (`ListOffsetsRequest.DEBUGGING_REPLICA_ID`).
const DEBUGGING: i32 = -2;

/// Whether a request version supports a special timestamp: latest, earliest, max timestamp or one for tiered storage
/// (`ReplicaManager.timestampMinSupportedVersion`).
fn is_supported_timestamp(timestamp: i64, version: i16) -> bool {
    match timestamp {
        -2.. => true,
        -3 => version >= 7,
        -4 => version >= 8,
        -5 => version >= 9,
        -6 => version >= 11,
        _ => false,
    }
}

/// The base offset of the last non-empty segment with no records after `time`, or -1 (`legacyFetchOffsetsBefore`).
fn last_segment_before(p: &Partition, time: i64) -> i64 {
    let is_before = |segment: &SegmentView| segment.size_bytes > 0 && segment.max_timestamp <= time;
    p.log.segments().filter(is_before).last().map_or(-1, |segment| segment.base_offset)
}

/// Looks up an offset by timestamp (`Partition.fetchOffsetForTimestamp`). Returns the timestamp, offset and leader epoch, using
/// -1 for missing values.
fn lookup(
    cx: &mut Context<'_>,
    p: &Partition,
    timestamp: i64,
    bound: i64,
    is_client: bool,
) -> Result<(i64, i64, i32), ErrorCode> {
    // A new leader's high watermark may be stale until it reaches the start of the leader's epoch.
    let lags = is_client && matches!(&p.role, Role::Leader(l) if l.epoch_start_offset > p.log.high_watermark());
    let lookup = match timestamp {
        -1 if lags => return Err(ErrorCode::OffsetNotAvailable),
        -1 => return Ok((-1, bound, p.log.latest_epoch().unwrap_or(-1))),
        -2 | -4 => Lookup::Earliest,
        -3 => Lookup::MaxTimestamp,
        // Tiered storage is not supported.
        -5 | -6 => return Ok((-1, -1, -1)),
        time if time >= 0 => Lookup::At(time),
        _ => return Err(ErrorCode::UnsupportedVersion),
    };
    let found = p.log.offset_for_timestamp(cx.disk(), lookup).map_err(|e| e.error_code())?;
    match found.filter(|f| f.offset < bound || matches!(lookup, Lookup::Earliest)) {
        Some(f) => Ok((f.timestamp, f.offset, f.leader_epoch.unwrap_or(-1))),
        None if lags => Err(ErrorCode::OffsetNotAvailable),
        None => Ok((-1, -1, -1)),
    }
}
