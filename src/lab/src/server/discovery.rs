//! Discovers the quorum for a broker that only has `controller.quorum.bootstrap.servers`. The voters come solely from a
//! controller's `DescribeQuorum` response.

use ottla_wire::{
    ApiKey, RequestKind, ResponseKind, decode_response, encode_request,
    messages::{
        DescribeQuorumRequest,
        describe_quorum_request::{PartitionData, TopicData},
    },
    topic_name,
};
use ottla_world::{ConnectionId, Context, Input, Time};

/// The version of the `DescribeQuorum` request.
const VERSION: i16 = 2;
/// The initial retry backoff, in milliseconds. It doubles with each attempt, up to the maximum below.
const PAUSE_MS: u64 = 1000;
const LONGEST_PAUSE_MS: u64 = 8000;

/// The result of handling an input.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Found {
    /// Nothing yet.
    Nothing,
    /// The connection to this port failed or was closed.
    NobodyAt(u16),
    /// The voters with their ports.
    Voters(Vec<(i32, u16)>),
}

/// The state of a broker's quorum discovery.
#[derive(Clone, Debug)]
pub(super) struct Discovery {
    ports: Vec<u16>,
    tries: usize,
    connection: Option<ConnectionId>,
    next: Option<Time>,
    /// The deadline (`initial.broker.registration.timeout.ms`).
    pub(super) until: Time,
}

impl Discovery {
    pub(super) fn new(ports: Vec<u16>, now: Time, timeout_ms: u64) -> Discovery {
        Discovery { ports, tries: 0, connection: None, next: Some(now), until: now.plus_millis(timeout_ms) }
    }

    fn port(&self) -> u16 {
        self.ports[self.tries % self.ports.len()]
    }

    pub(super) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> Found {
        match input {
            Input::Connected { connection } if self.connection == Some(*connection) => self.ask(cx, *connection),
            Input::Frame { connection, frame } if self.connection == Some(*connection) => {
                let voters = voters_in(frame);
                if !voters.is_empty() {
                    cx.close(*connection);
                    return Found::Voters(voters);
                }
                cx.close(*connection);
                self.pause(cx.now());
            }
            Input::ConnectFailed { connection, .. } | Input::Closed { connection }
                if self.connection == Some(*connection) =>
            {
                let port = self.port();
                self.pause(cx.now());
                return Found::NobodyAt(port);
            }
            _ => {}
        }
        if self.next.is_some_and(|at| at <= cx.now()) {
            self.next = None;
            self.connection = Some(cx.connect("localhost", self.port()));
        }
        Found::Nothing
    }

    fn ask(&self, cx: &mut Context<'_>, connection: ConnectionId) {
        let partition = PartitionData::default();
        let topic =
            TopicData::default().with_topic_name(topic_name("__cluster_metadata")).with_partitions(vec![partition]);
        let request = RequestKind::DescribeQuorum(DescribeQuorumRequest::default().with_topics(vec![topic]));
        if let Ok(frame) = encode_request(VERSION, 0, Some("raft-client"), &request) {
            cx.send(connection, frame);
        }
    }

    fn pause(&mut self, now: Time) {
        self.connection = None;
        let pause = (PAUSE_MS << self.tries.min(8)).min(LONGEST_PAUSE_MS);
        self.tries += 1;
        self.next = Some(now.plus_millis(pause));
    }

    pub(super) fn next_wakeup(&self) -> Option<Time> {
        Some(self.next.map_or(self.until, |next| next.min(self.until)))
    }
}

fn voters_in(frame: &bytes::Bytes) -> Vec<(i32, u16)> {
    let Ok((_, ResponseKind::DescribeQuorum(response))) = decode_response(ApiKey::DescribeQuorum, VERSION, frame)
    else {
        return Vec::new();
    };
    let port = |node: &ottla_wire::messages::describe_quorum_response::Node| {
        node.listeners.first().map(|listener| (node.node_id.0, listener.port))
    };
    response.nodes.iter().filter_map(port).collect()
}
