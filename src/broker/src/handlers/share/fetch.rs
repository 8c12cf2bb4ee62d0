//! Handles ShareFetch (`KafkaApis.handleShareFetchRequest`), which acknowledges records and acquires new ones. Only records
//! below the high watermark are acquired, and they are locked before the response is sent.

use super::{
    acknowledge::{Acknowledgements, member_of},
    waiting::{Fetch, Found, Kind, ShareRequest},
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
use ottla_records::{Batch, Batches};
use ottla_wire::{
    ErrorCode, ResponseKind,
    later::{IS_RENEW_ACK, SHARE_ACQUIRE_MODE},
    messages::{ShareFetchRequest, ShareFetchResponse},
};
use ottla_world::Context;
use std::collections::{BTreeMap, BTreeSet};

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
            Err(refusal) => {
                let response = ShareFetchResponse::default().with_error_code(refusal.error.code());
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
        let (wanted, all_acks) = partitions_of(request);
        let is_first = epoch == INITIAL_EPOCH;
        if is_first {
            if !all_acks.is_empty() {
                return Err(ErrorCode::InvalidRequest.into());
            }
            let connection = self.connections.connection_of(id);
            self.shares.sessions.begin(&member, wanted, connection)?;
        } else {
            self.shares.sessions.advance_epoch(&member, epoch)?;
            let forgotten = request.forgotten_topics_data.iter();
            let forgotten = forgotten.flat_map(|topic| topic.partitions.iter().map(|index| (topic.topic_id, *index)));
            self.shares.sessions.update(&member, &wanted, &forgotten.collect::<BTreeSet<TopicIdPartition>>());
        }
        let acks = self.apply_acknowledgements(cx, &member, all_acks, renews);
        let mut places = self.shares.sessions.partitions(&member).to_vec();
        let fetches = epoch != FINAL_EPOCH && !renews && request.max_records > 0 && request.max_bytes > 0;
        let fetch = (fetches && !places.is_empty()).then(|| {
            // Rotate the partitions for fairness.
            let first = epoch.unsigned_abs() as usize % places.len();
            places.rotate_left(first);
            let bytes = |n: i32| u64::try_from(n).unwrap_or(0);
            let max_bytes = bytes(request.max_bytes).min(self.config.number("fetch.max.bytes"));
            Fetch {
                deadline: cx.now().plus_millis(bytes(request.max_wait_ms)),
                places,
                min_bytes: bytes(request.min_bytes).min(max_bytes),
                max_bytes,
                records: i64::from(request.max_records),
                exact: version >= 2 && SHARE_ACQUIRE_MODE.get(&request.unknown_tagged_fields) == 1,
                batch_size: i64::from(request.batch_size).max(1),
                failed: BTreeMap::new(),
            }
        });
        let kind = Kind::Fetch { is_first };
        Ok(ShareRequest { kind, version, member, epoch, acks, fetch, found: BTreeMap::new() })
    }

    /// Reads and acquires the available records. Returns `None` if the fetch must wait for more.
    pub(super) fn read_shared(
        &mut self,
        cx: &mut Context<'_>,
        member: &Member,
        fetch: &Fetch,
    ) -> Option<BTreeMap<TopicIdPartition, Found>> {
        let now = cx.now();
        let mut found: BTreeMap<TopicIdPartition, Found> = BTreeMap::new();
        let mut open: Vec<(TopicIdPartition, i64)> = Vec::new();
        let refused = |refusal: RequestError| Found { refusal: Some(refusal), ..Found::default() };
        for place in &fetch.places {
            if let Some(refusal) = fetch.failed.get(place) {
                found.insert(*place, refused(refusal.clone()));
                continue;
            }
            match self.share_partition(now, &ShareKey::new(&member.group, *place)) {
                Err(error) => drop(found.insert(*place, refused(error.into()))),
                Ok(Some((partition, rules))) if partition.has_room(&rules) => {
                    open.push((*place, partition.next_fetch_offset()));
                }
                // The share partition is still loading or has reached its in-flight limit.
                Ok(_) => {}
            }
        }
        let (mut read, mut bytes, mut is_urgent) = (Vec::new(), 0, found.len() == fetch.places.len());
        let each = fetch.max_bytes / (open.len() as u64).max(1);
        for (place, offset) in open {
            match self.read_for_share(cx, member, place, offset, each) {
                Ok(records) => {
                    bytes += records.len() as u64;
                    read.push((place, offset, records));
                }
                Err(ErrorCode::OffsetOutOfRange) => {
                    // The log start offset has advanced. Advance the share partition too; the member will fetch again.
                    self.shared_log_moved(member, place);
                    is_urgent = true;
                }
                Err(error) => {
                    found.insert(place, refused(error.into()));
                    is_urgent = true;
                }
            }
        }
        if !is_urgent && bytes < fetch.min_bytes.max(1) && fetch.deadline > now {
            return None;
        }
        let mut left = fetch.records;
        for (place, offset, records) in read {
            let got = self.acquire_records(cx, member, fetch, (place, offset, records, left));
            left -= got.acquired.iter().map(|acquired| acquired.last - acquired.first + 1).sum::<i64>();
            found.insert(place, got);
        }
        Some(found)
    }

    fn read_for_share(
        &self,
        cx: &mut Context<'_>,
        member: &Member,
        place: TopicIdPartition,
        offset: i64,
        max: u64,
    ) -> Result<Bytes, ErrorCode> {
        let partition = self.replicas.partitions.get(&place).filter(|p| p.is_leader());
        let log = &partition.ok_or(ErrorCode::NotLeaderOrFollower)?.log;
        let committed = self.share_config(&member.group).reads_committed();
        let bound = if committed { log.last_stable_offset() } else { log.high_watermark() };
        if offset >= bound && offset >= log.log_start_offset() {
            return Ok(Bytes::new());
        }
        log.read(cx.disk(), offset, max, bound, true).map_err(|error| error.error_code())
    }

    fn shared_log_moved(&mut self, member: &Member, place: TopicIdPartition) {
        let start = self.replicas.partitions.get(&place).map_or(0, |p| p.log.log_start_offset());
        if let Some(partition) = self.shares.partitions.ready(&ShareKey::new(&member.group, place)) {
            partition.log_starts_at(start);
        }
    }

    fn acquire_records(
        &mut self,
        cx: &mut Context<'_>,
        member: &Member,
        fetch: &Fetch,
        (place, offset, records, left): (TopicIdPartition, i64, Bytes, i64),
    ) -> Found {
        let batches: Vec<Batch> = Batches::new(records.clone()).map_while(Result::ok).collect();
        let aborted = self.aborted_batches(member, place, offset, &batches);
        let (now, key) = (cx.now(), ShareKey::new(&member.group, place));
        let Ok(Some((partition, rules))) = self.share_partition(now, &key) else { return Found::default() };
        let hold = AcquisitionLock { member: member.id.as_str().into(), until: now.plus_millis(rules.lock_ms) };
        let params = AcquireParams { hold, records: left, exact: fetch.exact, batch_size: fetch.batch_size };
        let extents = batches.iter().map(|batch| (batch.header.base_offset, batch.header.last_offset()));
        let fetched = Fetched { offset, batches: extents.collect() };
        let mut acquired = partition.acquire(&params, &rules, &fetched);
        for (first, last) in aborted {
            partition.withhold(first, last);
            acquired = acquired.into_iter().flat_map(|acquired| without(acquired, first, last)).collect();
        }
        Found { refusal: None, records: sliced(records, &batches, &acquired), acquired }
    }

    /// The offset ranges of aborted batches, which `read_committed` groups skip.
    fn aborted_batches(
        &self,
        member: &Member,
        place: TopicIdPartition,
        offset: i64,
        batches: &[Batch],
    ) -> Vec<(i64, i64)> {
        let Some(last) = batches.last().map(|batch| batch.header.next_offset()) else { return Vec::new() };
        if !self.share_config(&member.group).reads_committed() {
            return Vec::new();
        }
        let Some(partition) = self.replicas.partitions.get(&place) else { return Vec::new() };
        let aborted = partition.log.aborted_transactions(offset, last);
        let is_aborted = |batch: &&Batch| {
            let header = &batch.header;
            header.is_transactional()
                && !header.is_control()
                && aborted.iter().any(|of| {
                    of.producer_id == header.producer_id
                        && (of.first_offset..=of.last_offset).contains(&header.base_offset)
                })
        };
        let extent = |batch: &Batch| (batch.header.base_offset, batch.header.last_offset());
        batches.iter().filter(is_aborted).map(extent).collect()
    }
}

/// The partitions to add to the session, and their acknowledgements.
fn partitions_of(request: &ShareFetchRequest) -> (Vec<TopicIdPartition>, Acknowledgements) {
    let (mut wanted, mut all_acks) = (Vec::new(), Acknowledgements::new());
    for topic in &request.topics {
        for partition in &topic.partitions {
            let place = (topic.topic_id, partition.partition_index);
            let acks = partition.acknowledgement_batches.iter().map(|batch| Acknowledgement {
                first: batch.first_offset,
                last: batch.last_offset,
                types: batch.acknowledge_types.clone(),
            });
            let acks: Vec<Acknowledgement> = acks.collect();
            if !acks.is_empty() {
                all_acks.push((place, acks));
            }
            wanted.push(place);
        }
    }
    (wanted, all_acks)
}

/// A request that renews locks must not fetch, because the locks could expire again while it waits (KIP-1222).
fn check_renewal(request: &ShareFetchRequest) -> Result<(), RequestError> {
    let fields = [
        ("maxBytes", request.max_bytes),
        ("minBytes", request.min_bytes),
        ("maxRecords", request.max_records),
        ("maxWaitMs", request.max_wait_ms),
    ];
    let wrong: String =
        fields.iter().filter(|(_, value)| *value != 0).map(|(name, _)| format!("{name} must be set to 0, ")).collect();
    match wrong.is_empty() {
        true => Ok(()),
        false => Err(RequestError::new(ErrorCode::InvalidRequest, wrong + "if isRenewAck is true.")),
    }
}

/// Removes `first..=last` from an acquired range.
fn without(acquired: Acquired, first: i64, last: i64) -> impl Iterator<Item = Acquired> {
    let before = Acquired { last: acquired.last.min(first - 1), ..acquired };
    let after = Acquired { first: acquired.first.max(last + 1), ..acquired };
    [before, after].into_iter().filter(|part| part.first <= part.last)
}

/// The batches that hold acquired records (`ShareFetchUtils.maybeSliceFetchRecords`).
fn sliced(records: Bytes, batches: &[Batch], acquired: &[Acquired]) -> Bytes {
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
