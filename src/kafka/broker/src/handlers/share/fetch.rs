//! Handles ShareFetch (`KafkaApis.handleShareFetchRequest`), which acknowledges records and acquires new ones. Only records
//! below the high watermark are acquired, and they are locked before the response is sent.

use super::{
    acknowledge::{Acknowledgements, member_of},
    delayed::{Fetch, Kind, PartitionResult, ShareRequest},
};
use crate::{
    connections::RequestId,
    node::Broker,
    replica::TopicIdPartition,
    share::{
        RequestError, ShareKey,
        partition::{Acknowledgement, AcquireParams, Acquired, AcquisitionLock, Fetched},
        session::{FINAL_EPOCH, INITIAL_EPOCH, Member},
    },
};
use bytes::Bytes;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_records::{Batch, Batches};
use ottla_wire::{
    ApiKey, ErrorCode, ResponseKind,
    later::{IS_RENEW_ACK, SHARE_ACQUIRE_MODE},
    messages::{ShareFetchRequest, ShareFetchResponse},
};
use ottla_world::Context;

impl Broker {
    pub(crate) fn share_fetch(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        version: i16,
        request: &ShareFetchRequest,
    ) {
        match self.begin_share_fetch(cx, id, version, request) {
            Ok(request) => self.try_share_request(cx, id, request),
            Err(err) => {
                let response = ShareFetchResponse::default().with_error_code(err.error.code());
                self.respond(cx, id, ResponseKind::ShareFetch(response));
            }
        }
    }

    fn begin_share_fetch(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        version: i16,
        request: &ShareFetchRequest,
    ) -> Result<ShareRequest, RequestError> {
        let epoch = request.share_session_epoch;
        let member = member_of(request.group_id.as_ref().map(|id| id.as_str()), request.member_id.as_deref())?;
        let renews = version >= 2 && IS_RENEW_ACK.get(&request.unknown_tagged_fields) != 0;
        if renews {
            check_renewal(request)?;
        }
        let (requested, all_acks) = partitions_of(request);
        let is_first = epoch == INITIAL_EPOCH;
        if is_first {
            if !all_acks.is_empty() {
                return Err(ErrorCode::InvalidRequest.into());
            }
            let connection = self.connections.connection_of(id);
            self.shares.sessions.begin(&member, requested, connection)?;
        } else {
            self.shares.sessions.advance_epoch(&member, epoch)?;
            let forgotten = request.forgotten_topics_data.iter();
            let forgotten = forgotten.flat_map(|topic| topic.partitions.iter().map(|index| (topic.topic_id, *index)));
            self.shares.sessions.update(&member, &requested, &forgotten.collect::<OrderedSet<TopicIdPartition>>());
        }
        let mut topic_partitions = self.shares.sessions.partitions(&member).to_vec();
        let refused = self.refused_topics(cx, (id, ApiKey::ShareFetch), &topic_partitions, &all_acks);
        let acks = self.apply_acknowledgements(cx, &member, (all_acks, &refused), renews);
        let error = |topic| match self.image.topic_by_id(topic) {
            // The authorizer could not check this topic, so it must not be read if it appears while the fetch waits.
            None => self.authorization.is_some().then_some(ErrorCode::UnknownTopicOrPartition),
            Some(_) => refused.contains(&topic).then_some(ErrorCode::TopicAuthorizationFailed),
        };
        let failed = topic_partitions.iter().filter_map(|key| Some((*key, error(key.0)?.into()))).collect();
        let fetches = epoch != FINAL_EPOCH && !renews && request.max_records > 0 && request.max_bytes > 0;
        let fetch = (fetches && !topic_partitions.is_empty()).then(|| {
            // Rotate the partitions for fairness.
            let first = epoch.unsigned_abs() as usize % topic_partitions.len();
            topic_partitions.rotate_left(first);
            let unsigned = |n: i32| u64::try_from(n).unwrap_or(0);
            let max_bytes = unsigned(request.max_bytes).min(self.config.number("fetch.max.bytes"));
            Fetch {
                deadline: cx.now().plus_millis(unsigned(request.max_wait_ms)),
                topic_partitions,
                min_bytes: unsigned(request.min_bytes).min(max_bytes),
                max_bytes,
                records: i64::from(request.max_records),
                exact: version >= 2 && SHARE_ACQUIRE_MODE.get(&request.unknown_tagged_fields) == 1,
                batch_size: i64::from(request.batch_size).max(1),
                failed,
            }
        });
        let kind = Kind::Fetch { is_first };
        Ok(ShareRequest { kind, version, member, epoch, acks, fetch, result: OrderedMap::new() })
    }

    /// Reads and acquires the available records. Returns `None` if the fetch must wait for more.
    pub(super) fn read_share_partitions(
        &mut self,
        cx: &mut Context<'_>,
        member: &Member,
        fetch: &Fetch,
    ) -> Option<OrderedMap<TopicIdPartition, PartitionResult>> {
        let now = cx.now();
        let mut result: OrderedMap<TopicIdPartition, PartitionResult> = OrderedMap::new();
        let mut readable: Vec<(TopicIdPartition, i64)> = Vec::new();
        let error_result = |err: RequestError| PartitionResult { err: Some(err), ..PartitionResult::default() };
        for topic_partition in &fetch.topic_partitions {
            if let Some(err) = fetch.failed.get(topic_partition) {
                result.insert(*topic_partition, error_result(err.clone()));
                continue;
            }
            match self.share_partition(now, &ShareKey::new(&member.group, *topic_partition)) {
                Err(error) => drop(result.insert(*topic_partition, error_result(error.into()))),
                Ok(Some((partition, limits))) if partition.can_acquire(&limits) => {
                    readable.push((*topic_partition, partition.next_fetch_offset()));
                }
                // The share partition is still loading or has reached its in-flight limit.
                Ok(_) => {}
            }
        }
        let (mut read, mut bytes, mut is_urgent) = (Vec::new(), 0, result.len() == fetch.topic_partitions.len());
        let bytes_per_partition = fetch.max_bytes / (readable.len() as u64).max(1);
        for (topic_partition, offset) in readable {
            match self.read_for_share(cx, member, topic_partition, offset, bytes_per_partition) {
                Ok(records) => {
                    bytes += records.len() as u64;
                    read.push((topic_partition, offset, records));
                }
                Err(ErrorCode::OffsetOutOfRange) => {
                    // The log start offset has advanced. Advance the share partition too; the member will fetch again.
                    self.update_share_start_offset(member, topic_partition);
                    is_urgent = true;
                }
                Err(error) => {
                    result.insert(topic_partition, error_result(error.into()));
                    is_urgent = true;
                }
            }
        }
        if !is_urgent && bytes < fetch.min_bytes.max(1) && fetch.deadline > now {
            return None;
        }
        let mut remaining = fetch.records;
        for (topic_partition, offset, records) in read {
            let partition_result =
                self.acquire_records(cx, member, fetch, (topic_partition, offset, records, remaining));
            remaining -=
                partition_result.acquired.iter().map(|acquired| acquired.last - acquired.first + 1).sum::<i64>();
            result.insert(topic_partition, partition_result);
        }
        Some(result)
    }

    fn read_for_share(
        &self,
        cx: &mut Context<'_>,
        member: &Member,
        topic_partition: TopicIdPartition,
        offset: i64,
        max: u64,
    ) -> Result<Bytes, ErrorCode> {
        let partition = self.replicas.partitions.get(&topic_partition).filter(|p| p.is_leader());
        let log = &partition.ok_or(ErrorCode::NotLeaderOrFollower)?.log;
        let committed = self.share_config(&member.group).reads_committed();
        let bound = if committed { log.last_stable_offset() } else { log.high_watermark() };
        if offset >= bound && offset >= log.log_start_offset() {
            return Ok(Bytes::new());
        }
        log.read(cx.disk(), offset, max, bound, true).map_err(|error| error.error_code())
    }

    fn update_share_start_offset(&mut self, member: &Member, topic_partition: TopicIdPartition) {
        let start = self.replicas.partitions.get(&topic_partition).map_or(0, |p| p.log.log_start_offset());
        if let Some(partition) = self.shares.partitions.ready(&ShareKey::new(&member.group, topic_partition)) {
            partition.advance_to_log_start(start);
        }
    }

    fn acquire_records(
        &mut self,
        cx: &mut Context<'_>,
        member: &Member,
        fetch: &Fetch,
        (topic_partition, offset, records, remaining): (TopicIdPartition, i64, Bytes, i64),
    ) -> PartitionResult {
        let batches: Vec<Batch> = Batches::new(records.clone()).map_while(Result::ok).collect();
        let aborted = self.aborted_batches(member, topic_partition, offset, &batches);
        let (now, key) = (cx.now(), ShareKey::new(&member.group, topic_partition));
        let Ok(Some((partition, limits))) = self.share_partition(now, &key) else { return PartitionResult::default() };
        let lock = AcquisitionLock { member: member.id.as_str().into(), until: now.plus_millis(limits.lock_ms) };
        let params = AcquireParams { lock, records: remaining, exact: fetch.exact, batch_size: fetch.batch_size };
        let extents = batches.iter().map(|batch| (batch.header.base_offset, batch.header.last_offset()));
        let fetched = Fetched { offset, batches: extents.collect() };
        let mut acquired = partition.acquire(&params, &limits, &fetched);
        for (first, last) in aborted {
            partition.archive_aborted(first, last);
            acquired = acquired.into_iter().flat_map(|acquired| subtract_range(acquired, first, last)).collect();
        }
        PartitionResult { err: None, records: slice_acquired(records, &batches, &acquired), acquired }
    }

    /// The offset ranges of aborted batches, which `read_committed` groups skip.
    fn aborted_batches(
        &self,
        member: &Member,
        topic_partition: TopicIdPartition,
        offset: i64,
        batches: &[Batch],
    ) -> Vec<(i64, i64)> {
        let Some(last) = batches.last().map(|batch| batch.header.next_offset()) else { return Vec::new() };
        if !self.share_config(&member.group).reads_committed() {
            return Vec::new();
        }
        let Some(partition) = self.replicas.partitions.get(&topic_partition) else { return Vec::new() };
        let aborted = partition.log.aborted_transactions(offset, last);
        let is_aborted = |batch: &&Batch| {
            let header = &batch.header;
            header.is_transactional()
                && !header.is_control()
                && aborted.iter().any(|transaction| {
                    transaction.producer_id == header.producer_id
                        && (transaction.first_offset..=transaction.last_offset).contains(&header.base_offset)
                })
        };
        let extent = |batch: &Batch| (batch.header.base_offset, batch.header.last_offset());
        batches.iter().filter(is_aborted).map(extent).collect()
    }
}

/// The partitions to add to the session, and their acknowledgements.
fn partitions_of(request: &ShareFetchRequest) -> (Vec<TopicIdPartition>, Acknowledgements) {
    let (mut requested, mut all_acks) = (Vec::new(), Acknowledgements::new());
    for topic in &request.topics {
        for partition in &topic.partitions {
            let topic_partition = (topic.topic_id, partition.partition_index);
            let acks = partition.acknowledgement_batches.iter().map(|batch| Acknowledgement {
                first: batch.first_offset,
                last: batch.last_offset,
                types: batch.acknowledge_types.clone(),
            });
            let acks: Vec<Acknowledgement> = acks.collect();
            if !acks.is_empty() {
                all_acks.push((topic_partition, acks));
            }
            requested.push(topic_partition);
        }
    }
    (requested, all_acks)
}

/// Checks that a request that renews locks does not also fetch, because the locks could expire while it waits (KIP-1222).
fn check_renewal(request: &ShareFetchRequest) -> Result<(), RequestError> {
    let fields = [
        ("maxBytes", request.max_bytes),
        ("minBytes", request.min_bytes),
        ("maxRecords", request.max_records),
        ("maxWaitMs", request.max_wait_ms),
    ];
    let failures: String =
        fields.iter().filter(|(_, value)| *value != 0).map(|(name, _)| format!("{name} must be set to 0, ")).collect();
    match failures.is_empty() {
        true => Ok(()),
        false => Err(RequestError::new(ErrorCode::InvalidRequest, failures + "if isRenewAck is true.")),
    }
}

/// Removes `first..=last` from an acquired range.
fn subtract_range(acquired: Acquired, first: i64, last: i64) -> impl Iterator<Item = Acquired> {
    let before = Acquired { last: acquired.last.min(first - 1), ..acquired };
    let after = Acquired { first: acquired.first.max(last + 1), ..acquired };
    [before, after].into_iter().filter(|part| part.first <= part.last)
}

/// The batches that hold acquired records (`ShareFetchUtils.maybeSliceFetchRecords`).
fn slice_acquired(records: Bytes, batches: &[Batch], acquired: &[Acquired]) -> Bytes {
    let (Some(first), Some(last)) = (acquired.first(), acquired.last()) else { return Bytes::new() };
    let (mut start, mut end) = (0, 0);
    for batch in batches {
        let size = batch.bytes.len();
        if batch.header.last_offset() < first.first {
            start += size;
        }
        if batch.header.base_offset <= last.last {
            end += size;
        }
    }
    records.slice(start.min(end)..end)
}
