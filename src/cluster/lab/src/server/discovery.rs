//! Discovers the quorum for a broker that only has `controller.quorum.bootstrap.servers`. The voters come solely from a
//! controller's `DescribeQuorum` response.

use super::ServerPlan;
use ottla_controller::security::{Destinations, SecureConnections, SecuredServer};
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
    /// The login to the controllers, if the server has security.
    secure_connections: Option<Box<SecureConnections>>,
    /// The deadline (`initial.broker.registration.timeout.ms`).
    pub(super) until: Time,
}

impl Discovery {
    pub(super) fn new(plan: &ServerPlan, now: Time, timeout_ms: u64) -> Discovery {
        let secure_connections = plan.security.clone().map(|security| {
            // Kafka numbers the bootstrap servers from -2 downwards.
            let controllers = (2..).map(|number: i32| -number).zip(plan.bootstrap.iter().copied()).collect();
            let destinations = Destinations { controllers, ..Destinations::default() };
            Box::new(SecureConnections::new(security, plan.id, false, destinations))
        });
        let (ports, until) = (plan.bootstrap.clone(), now.plus_millis(timeout_ms));
        Discovery { ports, tries: 0, connection: None, next: Some(now), secure_connections, until }
    }

    fn port(&self) -> u16 {
        self.ports[self.tries % self.ports.len()]
    }

    pub(super) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> Found {
        let Some(mut connections) = self.secure_connections.take() else { return self.handle_input(cx, input) };
        let mut secured = Secured { discovery: self, found: Found::Nothing };
        connections.handle(cx, input.clone(), &mut secured);
        let found = secured.found;
        self.secure_connections = Some(connections);
        found
    }

    fn handle_input(&mut self, cx: &mut Context<'_>, input: &Input) -> Found {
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
        let login = self.secure_connections.as_ref().and_then(|connections| connections.next_wakeup());
        [self.next, login, Some(self.until)].into_iter().flatten().min()
    }
}

/// A discovery whose connections log in first.
struct Secured<'a> {
    discovery: &'a mut Discovery,
    found: Found,
}

impl SecuredServer for Secured<'_> {
    fn deliver(&mut self, cx: &mut Context<'_>, input: Input) {
        // A port whose login failed is not reported as unreachable, since the failure has its own log line.
        match self.discovery.handle_input(cx, &input) {
            Found::NobodyAt(_) if matches!(input, Input::Closed { .. }) => {}
            Found::Nothing => {}
            found => self.found = found,
        }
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
