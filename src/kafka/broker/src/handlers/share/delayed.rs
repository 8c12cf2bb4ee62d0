//! Pending ShareFetch and ShareAcknowledge requests (`DelayedShareFetch`). A request completes once its acknowledgement writes
//! have finished and its fetch has read enough data, failed or timed out.

use crate::{
    connections::RequestId,
    node::Broker,
    replica::TopicIdPartition,
    share::{
        RequestError,
        partition::Acquired,
        session::{FINAL_EPOCH, Member},
    },
};
use bytes::Bytes;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::{
    BrokerId, ErrorCode, ResponseKind, StrBytes, Uuid,
    later::ACQUISITION_LOCK_TIMEOUT_MS,
    messages::{
        ShareAcknowledgeResponse, ShareFetchResponse, share_acknowledge_response as acknowledged,
        share_fetch_response as fetched,
    },
    str_bytes,
};
use ottla_world::{Context, Time};
use std::collections::BTreeMap;
use std::collections::BTreeSet;

/// The status of a partition's acknowledgements.
#[derive(Clone, Debug)]
pub(crate) enum AcknowledgeStatus {
    /// Waiting for the share coordinator write with this ID.
    Writing(u64),
    Done(Option<RequestError>),
}

/// The parameters of a share fetch.
#[derive(Clone, Debug)]
pub(crate) struct Fetch {
    pub(crate) deadline: Time,
    pub(crate) topic_partitions: Vec<TopicIdPartition>,
    pub(crate) min_bytes: u64,
    pub(crate) max_bytes: u64,
    pub(crate) records: i64,
    pub(crate) exact: bool,
    pub(crate) batch_size: i64,
    /// Partitions that the authorizer refused or could not check, or whose share state could not be loaded.
    pub(crate) failed: OrderedMap<TopicIdPartition, RequestError>,
}

/// The fetch result for one partition.
#[derive(Clone, Debug, Default)]
pub(crate) struct PartitionResult {
    pub(crate) err: Option<RequestError>,
    pub(crate) records: Bytes,
    pub(crate) acquired: Vec<Acquired>,
}

/// The request type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// A ShareFetch request. A session's first response includes empty results; later responses omit them.
    Fetch {
        is_first: bool,
    },
    Acknowledge,
}

/// A pending request.
#[derive(Clone, Debug)]
pub(crate) struct ShareRequest {
    pub(crate) kind: Kind,
    pub(crate) version: i16,
    pub(crate) member: Member,
    pub(crate) epoch: i32,
    pub(crate) acks: OrderedMap<TopicIdPartition, AcknowledgeStatus>,
    /// The pending fetch, or `None` if it has completed or there is nothing to fetch.
    pub(crate) fetch: Option<Fetch>,
    pub(crate) result: OrderedMap<TopicIdPartition, PartitionResult>,
}

impl ShareRequest {
    pub(crate) fn deadline(&self) -> Option<Time> {
        self.fetch.as_ref().map(|fetch| fetch.deadline)
    }

    /// The partitions for which the request is waiting for records.
    pub(crate) fn topic_partitions(&self) -> impl Iterator<Item = TopicIdPartition> {
        self.fetch.iter().flat_map(|fetch| fetch.topic_partitions.iter().copied())
    }

    fn is_writing(&self) -> bool {
        self.acks.values().any(|acks| matches!(acks, AcknowledgeStatus::Writing(_)))
    }
}

impl Broker {
    /// Retries pending requests after a state change or timeout.
    pub(crate) fn retry_share_requests(&mut self, cx: &mut Context<'_>) {
        let (now, needs_retry) = (cx.now(), std::mem::take(&mut self.shares.needs_retry));
        let due = |request: &ShareRequest| needs_retry || request.deadline().is_some_and(|at| at <= now);
        let due: Vec<RequestId> =
            self.shares.requests.iter().filter(|(_, request)| due(request)).map(|(id, _)| *id).collect();
        for id in due {
            if let Some(request) = self.shares.requests.remove(&id).filter(|_| self.connections.is_waiting(id)) {
                self.try_share_request(cx, id, request);
            }
        }
    }

    /// Tries the fetch, and responds if nothing is still pending.
    pub(crate) fn try_share_request(&mut self, cx: &mut Context<'_>, id: RequestId, mut request: ShareRequest) {
        if let Some(fetch) = &request.fetch
            && let Some(result) = self.read_share_partitions(cx, &request.member, fetch)
        {
            (request.result, request.fetch) = (result, None);
        }
        if request.fetch.is_some() || request.is_writing() {
            self.shares.requests.insert(id, request);
            return;
        }
        let (member, epoch) = (request.member.clone(), request.epoch);
        let response = match request.kind {
            Kind::Fetch { is_first } => self.build_share_fetch_response(id, request, is_first),
            Kind::Acknowledge => self.build_acknowledge_response(id, request),
        };
        self.respond(cx, id, response);
        if epoch == FINAL_EPOCH {
            self.end_share_session(cx, &member);
        }
    }

    fn build_share_fetch_response(&mut self, id: RequestId, request: ShareRequest, is_first: bool) -> ResponseKind {
        let lock_ms = self.share_config(&request.member.group).limits().lock_ms;
        let mut topic_partitions: OrderedSet<TopicIdPartition> = request.acks.keys().copied().collect();
        let must_include = |result: &PartitionResult| is_first || result.err.is_some() || !result.acquired.is_empty();
        topic_partitions.extend(
            request
                .result
                .iter()
                .filter(|(_, result)| must_include(result))
                .map(|(topic_partition, _)| *topic_partition),
        );
        let (mut topics, mut leaders) = (BTreeMap::<Uuid, Vec<_>>::new(), BTreeSet::new());
        for topic_partition in topic_partitions {
            let result = request.result.get(&topic_partition).cloned().unwrap_or_default();
            if !result.acquired.is_empty() {
                self.shares.sessions.move_to_end(&request.member, topic_partition);
            }
            let acquired = |acquired: &Acquired| {
                let row = fetched::AcquiredRecords::default().with_first_offset(acquired.first);
                row.with_last_offset(acquired.last).with_delivery_count(acquired.deliveries)
            };
            let (code, message) = error_fields(result.err.as_ref());
            let acks = request.acks.get(&topic_partition).and_then(acknowledge_error);
            let (acknowledge_code, acknowledge_message) = error_fields(acks);
            let mut row = fetched::PartitionData::default()
                .with_partition_index(topic_partition.1)
                .with_error_code(code)
                .with_error_message(message)
                .with_acknowledge_error_code(acknowledge_code)
                .with_acknowledge_error_message(acknowledge_message)
                .with_acquired_records(result.acquired.iter().map(acquired).collect())
                .with_records(Some(result.records));
            if let Some((leader, epoch)) = self.new_leader(topic_partition, [result.err.as_ref(), acks]) {
                let current = fetched::LeaderIdAndEpoch::default().with_leader_id(leader);
                row.current_leader = current.with_leader_epoch(epoch);
                leaders.insert(leader);
            }
            topics.entry(topic_partition.0).or_default().push(row);
        }
        let topic =
            |(id, rows)| fetched::ShareFetchableTopicResponse::default().with_topic_id(id).with_partitions(rows);
        let node = |(id, host, port): (i32, String, u16)| {
            let node = fetched::NodeEndpoint::default().with_node_id(BrokerId(id)).with_host(str_bytes(&host));
            node.with_port(i32::from(port))
        };
        let response = ShareFetchResponse::default()
            .with_acquisition_lock_timeout_ms(i32::try_from(lock_ms).unwrap_or(i32::MAX))
            .with_responses(topics.into_iter().map(topic).collect())
            .with_node_endpoints(self.addresses(id, &leaders).map(node).collect());
        ResponseKind::ShareFetch(response)
    }

    fn build_acknowledge_response(&self, id: RequestId, request: ShareRequest) -> ResponseKind {
        let (mut topics, mut leaders) = (BTreeMap::<Uuid, Vec<_>>::new(), BTreeSet::new());
        for (topic_partition, acks) in &request.acks {
            let acks = acknowledge_error(acks);
            let (code, message) = error_fields(acks);
            let row = acknowledged::PartitionData::default().with_partition_index(topic_partition.1);
            let mut row = row.with_error_code(code).with_error_message(message);
            if let Some((leader, epoch)) = self.new_leader(*topic_partition, [acks, None]) {
                let current = acknowledged::LeaderIdAndEpoch::default().with_leader_id(leader);
                row.current_leader = current.with_leader_epoch(epoch);
                leaders.insert(leader);
            }
            topics.entry(topic_partition.0).or_default().push(row);
        }
        let topic =
            |(id, rows)| acknowledged::ShareAcknowledgeTopicResponse::default().with_topic_id(id).with_partitions(rows);
        let node = |(id, host, port): (i32, String, u16)| {
            let node = acknowledged::NodeEndpoint::default().with_node_id(BrokerId(id)).with_host(str_bytes(&host));
            node.with_port(i32::from(port))
        };
        let mut response = ShareAcknowledgeResponse::default()
            .with_responses(topics.into_iter().map(topic).collect())
            .with_node_endpoints(self.addresses(id, &leaders).map(node).collect());
        if request.version >= 2 {
            let lock_ms = self.share_config(&request.member.group).limits().lock_ms;
            let lock_ms = i64::try_from(lock_ms).unwrap_or(0);
            ACQUISITION_LOCK_TIMEOUT_MS.set(&mut response.unknown_tagged_fields, lock_ms);
        }
        ResponseKind::ShareAcknowledge(response)
    }

    /// The current leader and its epoch, if either error shows that leadership has moved.
    fn new_leader(&self, topic_partition: TopicIdPartition, errors: [Option<&RequestError>; 2]) -> Option<(i32, i32)> {
        let moved =
            |err: &&RequestError| matches!(err.error, ErrorCode::NotLeaderOrFollower | ErrorCode::FencedLeaderEpoch);
        errors.into_iter().flatten().find(moved)?;
        self.image.partition_by_id(topic_partition.0, topic_partition.1).map(|state| (state.leader, state.leader_epoch))
    }

    fn addresses(&self, request: RequestId, brokers: &BTreeSet<i32>) -> impl Iterator<Item = (i32, String, u16)> {
        brokers.iter().filter_map(move |id| {
            let (host, port) = self.image.address(*id, &self.listener_of(request))?;
            Some((*id, host.to_owned(), port))
        })
    }
}

fn acknowledge_error(acks: &AcknowledgeStatus) -> Option<&RequestError> {
    match acks {
        AcknowledgeStatus::Done(err) => err.as_ref(),
        AcknowledgeStatus::Writing(_) => None,
    }
}

fn error_fields(err: Option<&RequestError>) -> (i16, Option<StrBytes>) {
    let message = err.filter(|err| err.error != ErrorCode::TopicAuthorizationFailed).map(|err| str_bytes(&err.text));
    (err.map_or(0, |err| err.error.code()), message)
}
