//! Handles Fetch (`ReplicaManager.fetchMessages`). Consumers read up to the high watermark or last stable offset, and followers
//! up to the log end offset.
//!
//! A fetch waits in purgatory until it has `min_bytes` or times out. An error, a diverging epoch or a preferred read replica
//! completes it immediately.

mod context;
mod read;
mod selector;

pub(crate) use context::{FetchClient, FetchParams, FetchScope, PartitionFetch};

use super::old_messages;
use crate::{
    authorization, connections::RequestId, fetch_session::Session, node::Broker, purgatory::DelayedFetch,
    replica::TopicIdPartition,
};
use ottla_wire::Uuid;
use ottla_wire::{
    BrokerId, ErrorCode, ResponseKind,
    messages::{
        FetchRequest, FetchResponse, TopicName,
        fetch_response::{FetchableTopicResponse, NodeEndpoint, PartitionData},
    },
    str_bytes,
};
use ottla_world::Context;
use std::collections::BTreeSet;

/// The read result for one partition.
struct PartitionResult {
    topic_partition: Option<TopicIdPartition>,
    topic: TopicName,
    id: Uuid,
    data: PartitionData,
    /// Whether the fetcher is caught up, so that the partition can become idle.
    caught_up: bool,
}

/// The read results of a fetch.
#[derive(Default)]
struct ReadResults {
    rows: Vec<PartitionResult>,
    bytes: u64,
    /// Whether to respond immediately, because of an error, a diverging epoch or a preferred read replica.
    respond_now: bool,
}

impl ReadResults {
    fn add(&mut self, row: PartitionResult) {
        self.bytes += row.data.records.as_ref().map_or(0, |records| records.len() as u64);
        // A refused partition must not make the fetch return before the others have records.
        self.respond_now |= ![0, ErrorCode::TopicAuthorizationFailed.code()].contains(&row.data.error_code)
            || row.data.diverging_epoch.end_offset >= 0
            || row.data.preferred_read_replica.0 >= 0;
        self.rows.push(row);
    }
}

impl Broker {
    pub(crate) fn fetch(&mut self, cx: &mut Context<'_>, id: RequestId, version: i16, request: FetchRequest) {
        self.wake_sessions();
        let mut params = FetchParams::from_request(&request, version);
        if params.client.follower.is_none() {
            params.max_bytes = params.max_bytes.min(self.max_fetch_bytes(id));
            params.min_bytes = params.min_bytes.min(params.max_bytes);
        }
        let max_wait_ms = u64::try_from(request.max_wait_ms).unwrap_or(0);
        let mut scope = match self.resolve_fetch_scope(cx, &params, request) {
            Ok(scope) => scope,
            Err(error) => {
                let response = FetchResponse::default().with_error_code(error.code());
                return self.respond(cx, id, ResponseKind::Fetch(response));
            }
        };
        if let (FetchScope::Session(session), Some(connection)) = (&scope, self.connections.connection_of(id)) {
            self.attach_session(connection, *session);
        }
        if self.authorization.is_some() {
            authorization::fetch::authorize_topics(self, cx, id, &mut params, &mut scope);
        }
        let results = self.read_partitions(cx, &params, &scope, true);
        if results.respond_now || results.bytes >= params.min_bytes || max_wait_ms == 0 || scope.is_empty() {
            return self.send_fetch_response(cx, id, (&params.client, &scope), results);
        }
        self.mark_caught_up_idle(&scope, &results);
        let deadline = cx.now().plus_millis(max_wait_ms);
        let is_empty = self.is_empty_fetch(&params, &results);
        self.purgatory.fetches.insert(id, DelayedFetch { deadline, max_wait_ms, params, scope, is_empty });
    }

    /// Completes a delayed fetch if it is satisfied or has timed out.
    pub(crate) fn try_fetch(&mut self, cx: &mut Context<'_>, id: RequestId) {
        let Some(mut delayed) = self.purgatory.fetches.remove(&id) else { return };
        if self.remains_empty(cx, &delayed) {
            self.purgatory.fetches.insert(id, delayed);
            return;
        }
        if self.authorization.is_some() && matches!(delayed.scope, FetchScope::Session(_)) {
            authorization::fetch::authorize_topics(self, cx, id, &mut delayed.params, &mut delayed.scope);
        }
        let results = self.read_partitions(cx, &delayed.params, &delayed.scope, false);
        if results.respond_now || results.bytes >= delayed.params.min_bytes || delayed.deadline <= cx.now() {
            self.send_fetch_response(cx, id, (&delayed.params.client, &delayed.scope), results);
        } else {
            self.mark_caught_up_idle(&delayed.scope, &results);
            delayed.is_empty = self.is_empty_fetch(&delayed.params, &results);
            self.purgatory.fetches.insert(id, delayed);
        }
    }

    /// See [`DelayedFetch::is_empty`]. ACLs, quotas and a consumer's preferred replica change while a partition does not.
    fn is_empty_fetch(&self, params: &FetchParams, results: &ReadResults) -> bool {
        let may_withhold = self.authorization.is_some() || self.replicas.throttles.leader.is_limited();
        results.bytes == 0 && params.client.follower.is_some() && !may_withhold
    }

    /// Whether an empty fetch stays in the purgatory. This reads only the changed partitions, because all partitions of a
    /// restarted follower are active, and it joins their ISRs one by one.
    fn remains_empty(&mut self, cx: &mut Context<'_>, delayed: &DelayedFetch) -> bool {
        let FetchScope::Session(id) = delayed.scope else { return false };
        if !delayed.is_empty || delayed.deadline <= cx.now() {
            return false;
        }
        let Some(woken) = self.sessions.get_mut(id).and_then(Session::read_few_woken) else { return false };
        let results = self.read_each(cx, &delayed.params, &woken, false);
        let is_waiting = !results.respond_now && self.is_empty_fetch(&delayed.params, &results);
        if is_waiting {
            self.mark_caught_up_idle(&delayed.scope, &results);
        }
        is_waiting
    }

    /// Reads all partitions of a sessionless fetch, or the active ones of a session. If `first_attempt` is set, also records a
    /// follower's progress.
    fn read_partitions(
        &mut self,
        cx: &mut Context<'_>,
        params: &FetchParams,
        scope: &FetchScope,
        first_attempt: bool,
    ) -> ReadResults {
        match scope {
            FetchScope::Sessionless(partitions) => self.read_each(cx, params, partitions, first_attempt),
            FetchScope::Session(id) => {
                let active = self.sessions.get_mut(*id).map(Session::read_active).unwrap_or_default();
                self.read_each(cx, params, &active, first_attempt)
            }
        }
    }

    fn read_each(
        &mut self,
        cx: &mut Context<'_>,
        params: &FetchParams,
        partitions: &[PartitionFetch],
        first_attempt: bool,
    ) -> ReadResults {
        let max = self.config.number("fetch.max.bytes").max(1);
        let max =
            if params.client.follower.is_some() { params.max_bytes.max(1) } else { params.max_bytes.clamp(1, max) };
        let mut results = ReadResults::default();
        for fetch in partitions {
            let limit = read::ReadLimit { bytes: max.saturating_sub(results.bytes), min_one: results.bytes == 0 };
            let (data, caught_up) = self.read_partition_or_error(cx, fetch, &params.client, limit, first_attempt);
            let data = data.with_partition_index(fetch.partition.partition);
            results.add(PartitionResult {
                topic_partition: fetch.topic_partition,
                topic: fetch.topic.clone(),
                id: fetch.id,
                data,
                caught_up,
            });
        }
        results
    }

    /// Marks caught-up partitions as idle while the fetch waits in purgatory.
    fn mark_caught_up_idle(&mut self, scope: &FetchScope, results: &ReadResults) {
        let FetchScope::Session(id) = scope else { return };
        let Some(session) = self.sessions.get_mut(*id) else { return };
        for row in results.rows.iter().filter(|row| row.caught_up) {
            if let Some(topic_partition) = row.topic_partition {
                session.mark_idle(topic_partition, &row.data);
            }
        }
    }

    /// Sends the response. For a session, it includes only the partitions that changed.
    fn send_fetch_response(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        (client, scope): (&FetchClient, &FetchScope),
        results: ReadResults,
    ) {
        if client.follower.is_none()
            && let Some(empty) = self.throttled_fetch(cx, id, results.bytes)
        {
            let session_id = self.throttled_session_id(scope);
            return self.respond(cx, id, ResponseKind::Fetch(empty.with_session_id(session_id)));
        }
        let mut response = FetchResponse::default();
        let mut rows = results.rows;
        if let FetchScope::Session(session_id) = scope {
            match self.sessions.get_mut(*session_id) {
                Some(session) => {
                    response.session_id = *session_id;
                    rows.retain(|row| {
                        let Some(topic_partition) = row.topic_partition else { return true };
                        let has_changes = session.has_changes(topic_partition, &row.data);
                        if has_changes {
                            session.mark_sent(topic_partition, &row.data);
                        }
                        if row.caught_up {
                            session.mark_idle(topic_partition, &row.data);
                        }
                        has_changes
                    });
                }
                None => {
                    // The session was evicted while the fetch waited.
                    response.error_code = ErrorCode::FetchSessionIdNotFound.code();
                    rows.clear();
                }
            }
        }
        for row in rows {
            self.record_bytes_out(cx, client, &row);
            if let (Some(_), Some(topic_partition), Some(records)) =
                (client.follower, row.topic_partition, &row.data.records)
            {
                self.replicas.throttles.leader.record(topic_partition, records.len() as u64, cx.now());
            }
            match response.responses.last_mut() {
                Some(last) if last.topic_id == row.id && last.topic == row.topic => last.partitions.push(row.data),
                _ => response.responses.push(
                    FetchableTopicResponse::default()
                        .with_topic(row.topic)
                        .with_topic_id(row.id)
                        .with_partitions(vec![row.data]),
                ),
            }
        }
        if client.follower.is_none() {
            response.node_endpoints = self.new_leaders(id, &response);
        }
        old_messages::down_convert_fetch(self.connections.version_of(id).unwrap_or(i16::MAX), &mut response);
        self.respond(cx, id, ResponseKind::Fetch(response));
    }

    /// Adds the size of a partition's fetched records to the broker's outgoing byte metrics.
    fn record_bytes_out(&mut self, cx: &Context<'_>, client: &FetchClient, row: &PartitionResult) {
        let Some(topic_partition) = row.topic_partition.filter(|_| row.data.error_code == 0) else { return };
        let bytes = row.data.records.as_ref().map_or(0, |records| records.len() as u64);
        match client.follower {
            Some(_) => self.replicas.meters.replication_bytes_out.mark(cx.now(), bytes),
            None => self.replicas.meters.mark(cx.now(), topic_partition.0, crate::TopicMeter::BytesOut, bytes),
        }
    }

    /// The endpoints of the new leaders named in a response (KIP-951).
    fn new_leaders(&self, request: RequestId, response: &FetchResponse) -> Vec<NodeEndpoint> {
        let rows = response.responses.iter().flat_map(|topic| &topic.partitions);
        let leaders: BTreeSet<i32> = rows.map(|row| row.current_leader.leader_id.0).filter(|id| *id >= 0).collect();
        let node = |id: i32| {
            let broker = self.image.broker(id).filter(|broker| !broker.fenced)?;
            let (host, port) = broker.address_on(&self.listener_of(request))?;
            let node = NodeEndpoint::default().with_node_id(BrokerId(id)).with_host(str_bytes(host));
            Some(node.with_port(i32::from(port)).with_rack(broker.rack.as_deref().map(str_bytes)))
        };
        leaders.into_iter().filter_map(node).collect()
    }
}
