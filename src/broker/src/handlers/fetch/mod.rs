//! Handles Fetch (`ReplicaManager.fetchMessages`). Consumers read up to the high watermark or last stable offset, and followers
//! up to the log end offset.
//!
//! A fetch waits in purgatory until it has `min_bytes`, has a result that cannot wait, or times out.

mod context;
mod read;
mod selector;

pub(crate) use context::{FetchParams, FetchScope, PartitionFetch, Reader};

use super::old_messages;
use crate::{connections::RequestId, node::Broker, purgatory::DelayedFetch, replica::TopicIdPartition};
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
    place: Option<TopicIdPartition>,
    topic: TopicName,
    id: Uuid,
    data: PartitionData,
    /// Whether the fetcher is caught up, so that the partition can become idle.
    settled: bool,
}

/// The read results of a fetch.
#[derive(Default)]
struct ReadResults {
    rows: Vec<PartitionResult>,
    bytes: u64,
    /// Whether to respond immediately, because of an error, a diverging epoch or a preferred read replica.
    urgent: bool,
}

impl ReadResults {
    fn add(&mut self, row: PartitionResult) {
        self.bytes += row.data.records.as_ref().map_or(0, |records| records.len() as u64);
        self.urgent |= row.data.error_code != 0
            || row.data.diverging_epoch.end_offset >= 0
            || row.data.preferred_read_replica.0 >= 0;
        self.rows.push(row);
    }
}

impl Broker {
    pub(crate) fn fetch(&mut self, cx: &mut Context<'_>, id: RequestId, version: i16, request: FetchRequest) {
        self.wake_sessions();
        let mut terms = FetchParams::from_request(&request, version);
        if terms.reader.follower.is_none() {
            terms.max_bytes = terms.max_bytes.min(self.max_fetch_bytes(id));
            terms.min_bytes = terms.min_bytes.min(terms.max_bytes);
        }
        let max_wait_ms = u64::try_from(request.max_wait_ms).unwrap_or(0);
        let what = match self.resolve_fetch_scope(cx, &terms, request) {
            Ok(what) => what,
            Err(error) => {
                let response = FetchResponse::default().with_error_code(error.code());
                return self.respond(cx, id, ResponseKind::Fetch(response));
            }
        };
        if let (FetchScope::Session(session), Some(connection)) = (&what, self.connections.connection_of(id)) {
            self.attach_session(connection, *session);
        }
        let found = self.read_partitions(cx, &terms, &what, true);
        if found.urgent || found.bytes >= terms.min_bytes || max_wait_ms == 0 || what.is_empty() {
            return self.send_fetch_response(cx, id, (&terms.reader, &what), found);
        }
        self.mark_caught_up_idle(&what, &found);
        let deadline = cx.now().plus_millis(max_wait_ms);
        self.purgatory.fetches.insert(id, DelayedFetch { deadline, terms, what });
    }

    /// Completes a delayed fetch if it is satisfied or has timed out.
    pub(crate) fn try_fetch(&mut self, cx: &mut Context<'_>, id: RequestId) {
        let Some(delayed) = self.purgatory.fetches.remove(&id) else { return };
        let found = self.read_partitions(cx, &delayed.terms, &delayed.what, false);
        if found.urgent || found.bytes >= delayed.terms.min_bytes || delayed.deadline <= cx.now() {
            self.send_fetch_response(cx, id, (&delayed.terms.reader, &delayed.what), found);
        } else {
            self.mark_caught_up_idle(&delayed.what, &found);
            self.purgatory.fetches.insert(id, delayed);
        }
    }

    /// Reads all partitions of a sessionless fetch, or the active ones of a session. On the first attempt (`fresh`), also
    /// records a follower's progress.
    fn read_partitions(
        &mut self,
        cx: &mut Context<'_>,
        terms: &FetchParams,
        what: &FetchScope,
        fresh: bool,
    ) -> ReadResults {
        let of_session;
        let all: &[PartitionFetch] = match what {
            FetchScope::Sessionless(all) => all,
            FetchScope::Session(id) => {
                self.sessions.clear_woken(*id);
                let active = self.sessions.get_mut(*id).map(|session| session.active()).unwrap_or_default();
                let wanted = |(place, partition, known): (TopicIdPartition, _, bool)| PartitionFetch {
                    place: Some(place),
                    topic: TopicName::default(),
                    id: place.0,
                    known,
                    partition,
                };
                of_session = active.into_iter().map(wanted).collect::<Vec<_>>();
                &of_session
            }
        };
        let max = self.config.number("fetch.max.bytes").max(1);
        let max = if terms.reader.follower.is_some() { terms.max_bytes.max(1) } else { terms.max_bytes.clamp(1, max) };
        let mut found = ReadResults::default();
        for wanted in all {
            let room = read::ReadLimit { bytes: max.saturating_sub(found.bytes), min_one: found.bytes == 0 };
            let (data, settled) = self.read_partition_or_error(cx, wanted, &terms.reader, room, fresh);
            let data = data.with_partition_index(wanted.partition.partition);
            found.add(PartitionResult {
                place: wanted.place,
                topic: wanted.topic.clone(),
                id: wanted.id,
                data,
                settled,
            });
        }
        found
    }

    /// Marks caught-up partitions as idle while the fetch waits in purgatory.
    fn mark_caught_up_idle(&mut self, what: &FetchScope, found: &ReadResults) {
        let FetchScope::Session(id) = what else { return };
        let Some(session) = self.sessions.get_mut(*id) else { return };
        for row in found.rows.iter().filter(|row| row.settled) {
            if let Some(place) = row.place {
                session.mark_idle(place, &row.data);
            }
        }
    }

    /// Sends the response. For a session, it includes only the partitions that changed.
    fn send_fetch_response(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        (reader, what): (&Reader, &FetchScope),
        found: ReadResults,
    ) {
        if reader.follower.is_none()
            && let Some(empty) = self.throttled_fetch(cx, id, found.bytes)
        {
            let session_id = self.throttled_session_id(what);
            return self.respond(cx, id, ResponseKind::Fetch(empty.with_session_id(session_id)));
        }
        let mut response = FetchResponse::default();
        let mut rows = found.rows;
        if let FetchScope::Session(session_id) = what {
            match self.sessions.get_mut(*session_id) {
                Some(session) => {
                    response.session_id = *session_id;
                    rows.retain(|row| {
                        let Some(place) = row.place else { return true };
                        let has_changes = session.has_changes(place, &row.data);
                        if has_changes {
                            session.mark_sent(place, &row.data);
                        }
                        if row.settled {
                            session.mark_idle(place, &row.data);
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
            self.record_bytes_out(cx, reader, &row);
            if let (Some(_), Some(place), Some(records)) = (reader.follower, row.place, &row.data.records) {
                self.replicas.throttles.leader.record(place, records.len() as u64, cx.now());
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
        if reader.follower.is_none() {
            response.node_endpoints = self.new_leaders(id, &response);
        }
        old_messages::down_convert_fetch(self.connections.version_of(id).unwrap_or(i16::MAX), &mut response);
        self.respond(cx, id, ResponseKind::Fetch(response));
    }

    /// Counts a partition of a response in the broker's metrics.
    fn record_bytes_out(&mut self, cx: &Context<'_>, reader: &Reader, row: &PartitionResult) {
        let Some(place) = row.place.filter(|_| row.data.error_code == 0) else { return };
        let bytes = row.data.records.as_ref().map_or(0, |records| records.len() as u64);
        match reader.follower {
            Some(_) => self.replicas.meters.replication_bytes_out.mark(cx.now(), bytes),
            None => self.replicas.meters.mark(cx.now(), place.0, crate::TopicMeter::BytesOut, bytes),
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
