//! Queues consumer requests until their node is ready (Kafka's `ConsumerNetworkClient`). A queued request fails at its timeout,
//! or immediately if the connection fails.

use super::{Completion, NetworkClient, Outcome, Outgoing};
use crate::Node;
use ottla_collections::OrderedMap;
use ottla_wire::{RequestKind, request_api_key, streams::StreamsRequest};
use ottla_world::{Context, Time};

#[derive(Clone, Debug)]
enum Body {
    /// A request of the codec crate, with the lowest and highest API versions that can encode it.
    Codec(Box<RequestKind>, (i16, i16)),
    Streams(StreamsRequest),
}

/// A request that is not sent yet.
#[derive(Clone, Debug)]
struct UnsentRequest {
    tag: u64,
    node: Node,
    correlation_id: i32,
    body: Body,
    created: Time,
    timeout_ms: u64,
}

/// Queued and in-flight requests, identified by the tags that `send` returns.
#[derive(Clone, Debug, Default)]
pub(crate) struct UnsentRequests {
    unsent: Vec<UnsentRequest>,
    /// Maps the network client's tag of each sent request to the caller's tag.
    sent: OrderedMap<u64, u64>,
    completed: Vec<Completion>,
    next_tag: u64,
}

impl UnsentRequests {
    /// Queues a request and returns its tag. As in Java, the correlation ID is allocated now.
    pub(crate) fn send(
        &mut self,
        cx: &mut Context<'_>,
        network: &mut NetworkClient,
        node: &Node,
        body: RequestKind,
        versions: (i16, i16),
        timeout_ms: u64,
    ) -> u64 {
        self.queue(cx.now(), network, node, Body::Codec(Box::new(body), versions), timeout_ms)
    }

    /// Like `send`, for a streams group request.
    pub(crate) fn send_streams(
        &mut self,
        cx: &mut Context<'_>,
        network: &mut NetworkClient,
        node: &Node,
        body: StreamsRequest,
        timeout_ms: u64,
    ) -> u64 {
        self.queue(cx.now(), network, node, Body::Streams(body), timeout_ms)
    }

    fn queue(&mut self, created: Time, network: &mut NetworkClient, node: &Node, body: Body, timeout_ms: u64) -> u64 {
        let tag = self.next_tag;
        self.next_tag += 1;
        let correlation_id = network.next_correlation_id();
        let node = node.clone();
        self.unsent.push(UnsentRequest { tag, node, correlation_id, body, created, timeout_ms });
        tag
    }

    /// Sends requests whose node is ready, and fails those that timed out or lost their connection.
    pub(crate) fn poll(&mut self, cx: &mut Context<'_>, network: &mut NetworkClient) {
        let now = cx.now();
        for queued in std::mem::take(&mut self.unsent) {
            if network.ready(cx, &queued.node) {
                self.transmit(cx, network, queued);
            } else if queued.created.plus_millis(queued.timeout_ms) <= now {
                self.complete(queued, Outcome::TimedOut);
            } else if network.has_failed(queued.node.id) {
                self.complete(queued, Outcome::Disconnected);
            } else {
                self.unsent.push(queued);
            }
        }
    }

    fn transmit(&mut self, cx: &mut Context<'_>, network: &mut NetworkClient, queued: UnsentRequest) {
        let (node, correlation_id, timeout_ms) = (queued.node.id, Some(queued.correlation_id), queued.timeout_ms);
        let network_tag = match queued.body {
            Body::Streams(body) => network.send_streams(cx, node, &body, correlation_id, timeout_ms),
            Body::Codec(body, (min, max)) => {
                let Some(version) = network.version(node, request_api_key(&body), min, max) else {
                    let (tag, correlation_id) = (queued.tag, queued.correlation_id);
                    return self.completed.push(Completion {
                        tag,
                        node,
                        correlation_id,
                        outcome: Outcome::Unsupported,
                    });
                };
                let request = Outgoing { body: *body, version, correlation_id, timeout_ms, expects_response: true };
                network.send(cx, node, request)
            }
        };
        self.sent.insert(network_tag, queued.tag);
    }

    fn complete(&mut self, queued: UnsentRequest, outcome: Outcome) {
        let UnsentRequest { tag, node, correlation_id, .. } = queued;
        self.completed.push(Completion { tag, node: node.id, correlation_id, outcome });
    }

    /// Removes and returns the completed requests.
    pub(crate) fn take(&mut self, network: &mut NetworkClient) -> Vec<Completion> {
        let mut completed = std::mem::take(&mut self.completed);
        for completion in network.take_completions() {
            if let Some(tag) = self.sent.remove(&completion.tag) {
                completed.push(Completion { tag, ..completion });
            }
        }
        completed
    }

    /// Whether any request failed before being sent and has not been collected by `take`.
    pub(crate) fn has_completed_requests(&self) -> bool {
        !self.completed.is_empty()
    }

    /// Fails the unsent requests for this node.
    pub(crate) fn drop_unsent(&mut self, node: i32) {
        let (dropped, remaining) =
            std::mem::take(&mut self.unsent).into_iter().partition(|queued| queued.node.id == node);
        self.unsent = remaining;
        let dropped: Vec<UnsentRequest> = dropped;
        dropped.into_iter().for_each(|queued| self.complete(queued, Outcome::Disconnected));
    }

    /// The next reconnect attempt or request timeout.
    pub(crate) fn next_wakeup(&self, network: &NetworkClient, now: Time) -> Option<Time> {
        let times = self.unsent.iter().flat_map(|queued| {
            let connect = network.can_connect_at(queued.node.id).filter(|at| *at > now);
            [connect, Some(queued.created.plus_millis(queued.timeout_ms))]
        });
        times.flatten().min()
    }
}
