//! Schedules metadata refreshes, one at a time, and sends them to the least loaded node (Kafka's
//! `NetworkClient.leastLoadedNode`, `DefaultMetadataUpdater`).

use super::{NetworkClient, RequestOrigin, State};
use crate::{JavaError, Node};
use ottla_wire::{ApiKey, RequestKind, messages::MetadataRequest};
use ottla_world::{Context, Time};

/// The highest Metadata version that the client uses.
pub(crate) const METADATA_VERSION: i16 = 13;

impl NetworkClient {
    /// Handles timeouts, then refreshes the metadata if necessary.
    pub(crate) fn poll(&mut self, cx: &mut Context<'_>) {
        self.sensors.advance(cx.now());
        self.expire(cx);
        let now = cx.now();
        self.metadata.expire(now);
        if self.config.auto_refresh {
            self.maybe_refresh(cx);
        }
        self.maybe_request_telemetry(now);
        self.wakeup = self.compute_wakeup(now);
    }

    pub(super) fn is_update_due(&self, now: Time) -> bool {
        self.config.auto_refresh && !self.metadata_in_flight && self.metadata.next_update_at() <= now
    }

    fn maybe_refresh(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        if let (Some(after_ms), Some(since)) = (self.config.rebootstrap_after_ms, self.metadata_attempt_start)
            && since.plus_millis(after_ms) <= now
        {
            self.metadata.rebootstrap();
            self.metadata_attempt_start = Some(now);
        }
        if !self.is_update_due(now) {
            return;
        }
        self.metadata_attempt_start.get_or_insert(now);
        let mut node = self.least_loaded(cx);
        if node.is_none() && self.config.rebootstrap_after_ms.is_some() && !self.has_ready_node() {
            self.metadata.rebootstrap();
            node = self.least_loaded(cx);
        }
        let Some(node) = node else { return };
        if self.can_send(now, node.id) {
            self.send_refresh(cx, &node);
        } else if !self.is_connecting() && self.can_connect_at(node.id).is_some_and(|at| at <= now) {
            self.connect(cx, &node);
        }
    }

    fn send_refresh(&mut self, cx: &mut Context<'_>, node: &Node) {
        let now = cx.now();
        let Some(version) = self.version(node.id, ApiKey::Metadata, 0, METADATA_VERSION) else {
            let text = "The node does not support METADATA";
            self.metadata.fatal = Some(JavaError::kafka("UnsupportedVersionException", text));
            self.metadata.failed_update(now, cx.rng());
            return;
        };
        let (request, pending) = self.metadata.new_request(now);
        let body = RequestKind::Metadata(downgrade_metadata_request(request, version));
        self.metadata_in_flight = self.send_internal(cx, node.id, version, body, RequestOrigin::Metadata(pending));
    }

    /// The least loaded node. Prefers the ready node with the fewest in-flight requests, then a connecting node, then the least
    /// recently tried one. Returns `None` if no node is available.
    pub(crate) fn least_loaded(&self, cx: &mut Context<'_>) -> Option<Node> {
        let now = cx.now();
        let nodes: Vec<&Node> = self.metadata.nodes.values().collect();
        let offset = usize::try_from(cx.rng().below(nodes.len() as u64)).unwrap_or(0);
        let mut ready: Option<(u64, &Node)> = None;
        let mut connecting: Option<&Node> = None;
        let mut idle: Option<(Time, &Node)> = None;
        for i in 0..nodes.len() {
            let node = nodes[(offset + i) % nodes.len()];
            if self.can_send(now, node.id) {
                let in_flight = self.in_flight(node.id);
                if ready.is_none_or(|(min, _)| in_flight < min) {
                    ready = Some((in_flight, node));
                }
            } else if self.nodes.get(&node.id).is_some_and(super::NodeConnection::is_connecting) {
                connecting = Some(node);
            } else if self.can_connect_at(node.id).is_some_and(|at| at <= now) {
                let last = self.nodes.get(&node.id).and_then(|n| n.last_attempt).unwrap_or(Time::ZERO);
                if idle.is_none_or(|(oldest, _)| last < oldest) {
                    idle = Some((last, node));
                }
            }
        }
        ready.map(|(_, n)| n).or(connecting).or(idle.map(|(_, n)| n)).cloned()
    }

    /// Whether any node in the metadata has a ready connection.
    pub(crate) fn has_ready_node(&self) -> bool {
        let ready = |id| self.nodes.get(id).is_some_and(|n| n.state == State::Ready);
        self.metadata.nodes.keys().any(ready)
    }

    fn is_connecting(&self) -> bool {
        self.nodes.values().any(super::NodeConnection::is_connecting)
    }

    /// Skips one correlation ID, as the Java client does when it tries to request a telemetry subscription. Brokers without a
    /// metrics receiver do not support that API, so no request is sent.
    fn maybe_request_telemetry(&mut self, now: Time) {
        let is_due = self.telemetry_due && !self.is_update_due(now);
        if is_due && self.metadata.nodes.keys().any(|id| self.can_send(now, *id)) {
            self.telemetry_due = false;
            self.next_correlation_id();
        }
    }

    fn compute_wakeup(&self, now: Time) -> Option<Time> {
        let mut times: Vec<Time> = self.nodes.values().filter_map(super::NodeConnection::deadline).collect();
        times.extend(self.nodes.values().filter_map(|n| n.idle_at(self.config.idle_ms)));
        times.extend(self.nodes.values().map(|n| n.throttled_until).filter(|until| *until > now));
        if self.config.auto_refresh && !self.metadata_in_flight {
            let due = self.metadata.next_update_at();
            if due > now {
                times.push(due);
            } else if !self.is_connecting() {
                // A refresh is due but no node is available, so wake up when the first reconnect backoff ends.
                let nodes = self.metadata.nodes.keys().filter_map(|id| self.can_connect_at(*id));
                times.extend(nodes.filter(|at| *at > now).min());
            }
        }
        times.into_iter().min()
    }
}

/// Resets the fields that `version` does not support.
pub(crate) fn downgrade_metadata_request(request: MetadataRequest, version: i16) -> MetadataRequest {
    if version < 4 { request.with_allow_auto_topic_creation(true) } else { request }
}
