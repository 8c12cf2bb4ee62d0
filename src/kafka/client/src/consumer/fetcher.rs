//! Sends fetch requests and buffers the responses (Kafka's `Fetcher`, `AbstractFetch`). Each node has at most one fetch in
//! flight, and gets none while its records are still buffered.

use super::collect::CompletedFetch;
use super::session::to_fetch_topics;
use super::subscription::{FetchState, PartitionState};
use super::{Consumer, PendingRequest};
use crate::network::Outcome;
use crate::{Node, TopicPartition};
use ottla_collections::OrderedMap;
use ottla_wire::{
    ApiKey, ErrorCode, RequestKind, ResponseKind, Uuid, messages::FetchRequest,
    messages::fetch_request::FetchPartition, str_bytes,
};
use ottla_world::{Context, Time};
use std::collections::BTreeSet;

/// The highest Fetch version used, which identifies topics by ID.
const FETCH_VERSION: i16 = 17;
/// The highest Fetch version that identifies topics by name.
const FETCH_BY_NAME_VERSION: i16 = 12;

/// A partition and the offset to fetch from.
#[derive(Clone, Debug)]
pub(crate) struct FetchTarget {
    pub(crate) partition: TopicPartition,
    pub(crate) offset: i64,
    leader_epoch: Option<i32>,
    pub(super) requested_at: Time,
}

impl Consumer {
    /// The broker that a partition is fetched from, if it is known yet.
    pub fn fetches_from(&self, partition: &TopicPartition, now: Time) -> Option<i32> {
        select_read_replica(self.subscription.partitions.get(partition)?, now)
    }

    /// Sends a fetch to each ready node that has fetchable partitions, no fetch in flight and no buffered records. Skips paused
    /// partitions.
    pub(super) fn send_fetches(&mut self, cx: &mut Context<'_>) {
        if self.subscription.pending_revocation {
            return;
        }
        let now = cx.now();
        let buffered = self.buffered_nodes(now);
        let mut by_node: OrderedMap<i32, (Node, Vec<FetchTarget>)> = OrderedMap::new();
        let mut leaderless = false;
        for (partition, state) in &self.subscription.partitions {
            let Some(position) = state.position.filter(|_| state.state == FetchState::Fetching) else { continue };
            if state.retry_at > now
                || state.is_paused
                || self.lasting_pauses.contains(partition)
                || self.buffered.iter().any(|f| f.partition == *partition)
            {
                continue;
            }
            let node = select_read_replica(state, now).and_then(|id| self.network.metadata.nodes.get(&id));
            let Some(node) = node else {
                leaderless = true;
                continue;
            };
            if self.fetching.contains_key(&node.id) || buffered.contains(&node.id) {
                continue;
            }
            let is_backing_off = self.network.has_failed(node.id) && self.network.can_connect_at(node.id) > Some(now);
            if is_backing_off {
                self.reconnects.insert(node.id);
                continue;
            }
            let target = FetchTarget {
                partition: partition.clone(),
                offset: position.offset,
                leader_epoch: position.leader_epoch,
                requested_at: now,
            };
            by_node.entry(node.id).or_insert_with(|| (node.clone(), Vec::new())).1.push(target);
        }
        if leaderless {
            self.network.metadata.request_update();
        }
        for (node, targets) in by_node.into_values() {
            self.send_fetch(cx, &node, targets);
        }
    }

    /// The nodes that have buffered records for fetchable partitions (`AbstractFetch.bufferedNodes`).
    ///
    /// A fetch to such a node would omit the buffered partitions. That would remove them from the fetch session and, if the
    /// other partitions have no new records, delay them by `fetch.max.wait.ms`.
    fn buffered_nodes(&self, now: Time) -> BTreeSet<i32> {
        let states = self.buffered.iter().filter_map(|f| self.subscription.partitions.get(&f.partition));
        states.filter(|s| s.state == FetchState::Fetching).filter_map(|s| select_read_replica(s, now)).collect()
    }

    fn send_fetch(&mut self, cx: &mut Context<'_>, node: &Node, targets: Vec<FetchTarget>) {
        // Connect first: the negotiated version determines whether the request uses topic names or IDs.
        if !self.network.ready(cx, node) {
            return;
        }
        let topic_id_for = |topic: &str| self.network.metadata.topics.get(topic).map_or(Uuid::nil(), |t| t.id);
        let by_id = targets.iter().all(|f| !topic_id_for(&f.partition.topic).is_nil());
        let max_version = if by_id { FETCH_VERSION } else { FETCH_BY_NAME_VERSION };
        let Some(version) = self.network.version(node.id, ApiKey::Fetch, 4, max_version) else { return };
        let mut partitions = OrderedMap::new();
        for f in &targets {
            let mut fetch_partition = FetchPartition::default()
                .with_partition(f.partition.partition)
                .with_fetch_offset(f.offset)
                .with_log_start_offset(-1)
                .with_partition_max_bytes(self.config.max_partition_fetch_bytes);
            if version >= 9 {
                fetch_partition = fetch_partition.with_current_leader_epoch(f.leader_epoch.unwrap_or(-1));
            }
            let id = if version > FETCH_BY_NAME_VERSION { topic_id_for(&f.partition.topic) } else { Uuid::nil() };
            partitions.insert(f.partition.clone(), (id, fetch_partition));
        }
        let mut request = FetchRequest::default()
            .with_max_wait_ms(self.config.fetch_max_wait_ms)
            .with_min_bytes(self.config.fetch_min_bytes)
            .with_max_bytes(self.config.fetch_max_bytes)
            .with_isolation_level(i8::from(self.config.read_committed));
        if version >= 7 && self.uses_fetch_sessions {
            request = self.sessions.entry(node.id).or_default().build_request(request, partitions);
        } else {
            request.topics = to_fetch_topics(partitions);
        }
        if version >= 11 {
            request = request.with_rack_id(str_bytes(&self.config.client_rack));
        }
        let body = RequestKind::Fetch(request);
        let timeout_ms = self.config.request_timeout_ms;
        let tag = self.request_queue.send(cx, &mut self.network, node, body, (version, version), timeout_ms);
        self.fetching.insert(node.id, tag);
        self.pending_requests.insert(tag, PendingRequest::Fetch(node.id, targets));
    }

    /// Handles the outcome of a fetch and buffers its data for the next poll.
    pub(super) fn handle_fetch_response(
        &mut self,
        cx: &mut Context<'_>,
        node: i32,
        targets: &[FetchTarget],
        outcome: &Outcome,
    ) {
        self.fetching.remove(&node);
        let Outcome::Response(response) = outcome else {
            if let Some(session) = self.sessions.get_mut(&node) {
                session.force_full_fetch();
            }
            for f in targets {
                if let Some(state) = self.subscription.partitions.get_mut(&f.partition) {
                    state.preferred_replica = None;
                }
            }
            return;
        };
        let ResponseKind::Fetch(response) = response.as_ref() else { return };
        self.metrics.on_response(response.throttle_time_ms);
        if let Some(Err(error)) = self.sessions.get_mut(&node).map(|session| session.on_response(response)) {
            // An unknown session or an invalid session epoch needs only a new session. Other errors also need a backoff.
            if !matches!(error, ErrorCode::FetchSessionIdNotFound | ErrorCode::InvalidFetchSessionEpoch) {
                self.back_off_partitions(cx, targets);
            }
            return;
        }
        let first_new = self.buffered.len();
        for topic in &response.responses {
            let name = if topic.topic.is_empty() {
                let cached_name = self.network.metadata.topic_name_by_id(topic.topic_id).map(str::to_owned);
                cached_name.or_else(|| targets.first().map(|f| f.partition.topic.clone()))
            } else {
                Some(topic.topic.to_string())
            };
            let Some(name) = name else { continue };
            for data in &topic.partitions {
                let key = TopicPartition::new(name.as_str(), data.partition_index);
                let Some(target) = targets.iter().find(|f| f.partition == key) else { continue };
                if let Some(state) = self.subscription.partitions.get_mut(&key).filter(|_| data.error_code == 0) {
                    state.high_watermark = Some(data.high_watermark);
                    state.readable_end =
                        Some(if self.config.read_committed { data.last_stable_offset } else { data.high_watermark });
                }
                self.buffered.push_back(CompletedFetch::new(target, topic.topic_id, data));
            }
        }
        self.mark_omitted_as_caught_up(targets);
        self.record_fetch(first_new);
        self.drop_empty(cx);
        self.set_aside_paused_fetches();
    }

    /// Gives a lag of 0 to partitions whose lag is unknown and that an incremental response omits. This happens to a partition
    /// without new records that was revoked and assigned again between two fetches.
    fn mark_omitted_as_caught_up(&mut self, targets: &[FetchTarget]) {
        for target in targets {
            let Some(state) = self.subscription.partitions.get_mut(&target.partition) else { continue };
            if state.readable_end.is_none() && !self.buffered.iter().any(|f| f.partition == target.partition) {
                state.readable_end = Some(target.offset);
            }
        }
    }

    fn back_off_partitions(&mut self, cx: &Context<'_>, targets: &[FetchTarget]) {
        let retry_at = cx.now().plus_millis(self.config.retry.initial_ms);
        for f in targets {
            if let Some(state) = self.subscription.partitions.get_mut(&f.partition) {
                state.retry_at = retry_at;
            }
        }
        self.network.metadata.request_update();
    }
}

/// The node to fetch from: the preferred read replica until it expires, otherwise the leader.
fn select_read_replica(state: &PartitionState, now: Time) -> Option<i32> {
    let preferred = state.preferred_replica.filter(|(_, until)| *until > now).map(|(id, _)| id);
    preferred.or_else(|| state.position.and_then(|position| position.leader))
}
