//! The history of a lab, built from the frames that clients and brokers exchange and from the events that they report.
//! The diagram, the delivery ledger and lesson predicates read it.

mod behavior;
mod bounded_log;
mod cached;
mod causes;
mod client_history;
mod connection;
mod coordination;
mod diagnostics;
mod event_kind;
mod events;
mod groups;
mod http;
mod in_flight;
mod injected;
mod lags;
mod members;
mod outside;
mod partitions;
mod producers;
mod record_history;
mod rejections;
mod routes;
mod samples;
mod secured;
mod services;
mod share_groups;
mod streams;
mod streams_groups;
mod truncated;

use crate::{
    machines::{Cluster, metadata::led_by},
    observers::ledger::Ledger,
};
pub use behavior::{Behavior, ClientSetup, FetchStart, SentRecord};
pub use bounded_log::BoundedLog;
pub(crate) use causes::link_state;
pub use client_history::{ClientHistory, EmptyFetch, Refusal, TopicCreation};
pub(crate) use connection::FrameKind;
use connection::ObservedConnection;
use diagnostics::DiagnosticLog;
pub use diagnostics::LoggedDiagnostic;
use events::Events;
pub(crate) use groups::CoordinatedGroup;
use groups::Groups;
pub use http::HttpCall;
use in_flight::FramesInFlight;
pub(crate) use in_flight::{FrameInFlight, TLS_FRAME};
use lags::{GroupPositions, Lags};
pub(crate) use members::PartitionKey;
pub use members::{AssignmentSpan, FetchStats, Generation, Member, MemberEvent, MemberStep, Members};
use ottla_client::flow::FlowFact;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_fact::{BrokerChange, Change, ControllerFact, Fact, LogFact};
use ottla_records::Batch;
use ottla_view::{ClientRoute, EventLine, LAPTOP, NodeState, OffsetHistory, ProducerHistory};
use ottla_world::{ConnectionId, Pid, Time, TraceEvent, World};
use partitions::Partitions;
pub use partitions::{PartitionAt, PartitionStep};
use producers::ProducerHistories;
pub use record_history::{
    Deletion, ObservedRecord, RecordHistory, SegmentDeletion, SegmentDeletionReason, TimestampLookup,
};
use rejections::Rejections;
pub use samples::{Sampled, Samples};
pub(crate) use secured::{OpenConnection, has_secured_broker};
pub use share_groups::{AcknowledgeType, AcknowledgedRecord, AcquiredRecord, LastDelivery, ShareHistory};
use std::{collections::BTreeMap, sync::Arc};
use truncated::TruncatedTails;

/// A program that was started on the laptop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// When it started.
    pub at: Time,
    /// Its process.
    pub pid: Pid,
    /// Its command line.
    pub line: String,
    /// The ports of the nodes that were not running when it started.
    pub down: Vec<u16>,
    /// Its exit time and exit code, once it has exited.
    pub ended: Option<(Time, u8)>,
}

/// A truncation of a replica's log where it diverged from the leader's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Truncation {
    /// When the log was truncated.
    pub at: Time,
    /// The broker.
    pub node: i32,
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The log end offset before the truncation.
    pub from: i64,
    /// The log end offset after the truncation.
    pub to: i64,
}

/// A signal or power cut that hit a node, with the node's leaderships at that time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeFault {
    /// When the fault was injected.
    pub at: Time,
    /// The node.
    pub node: i32,
    /// The fault.
    pub fault: ottla_world::Fault,
    /// The partitions that the node led, according to the metadata at that time.
    pub led: Vec<(String, i32)>,
    /// The controller epoch, if the node was the active controller.
    pub active_epoch: Option<i32>,
}

/// Which kinds of request a process has sent.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct RequestsSeen {
    pub(crate) has_produced: bool,
    pub(crate) has_fetched: bool,
}

/// The maximum number of commands and of truncations to store.
const MAX_HISTORY_ENTRIES: usize = 20_000;

/// The observed history of a lab.
#[derive(Clone, Debug, Default)]
pub struct Activity {
    connections: OrderedMap<ConnectionId, ObservedConnection>,
    frames_in_flight: FramesInFlight,
    topic_names: OrderedMap<[u8; 16], String>,
    /// The brokers whose registration the controller has removed, and that have not registered again.
    pub(crate) unregistered: Vec<i32>,
    positions: OrderedMap<Pid, OrderedMap<(String, i32), i64>>,
    requests_seen: OrderedMap<Pid, RequestsSeen>,
    groups: OrderedMap<Pid, String>,
    commands: Vec<Command>,
    behaviors: behavior::Behaviors,
    node_faults: Vec<NodeFault>,
    client_history: ClientHistory,
    rejections: Rejections,
    routes: routes::Routes,
    record_history: RecordHistory,
    share_history: ShareHistory,
    diagnostics: DiagnosticLog,
    partitions: Partitions,
    lags: Lags,
    members: Members,
    producer_histories: ProducerHistories,
    truncations: Vec<Truncation>,
    truncated_tails: TruncatedTails,
    coordinated_groups: Groups,
    /// The node id and epoch of the controller that became active most recently.
    active_controller: Option<(i32, i32)>,
    errors_seen: BTreeMap<String, u64>,
    ledger: Ledger,
    events: Events,
    services: Arc<services::Services>,
    streams_instances: OrderedSet<Pid>,
    record_formats: streams::RecordFormats,
    source_topics: OrderedMap<Pid, streams_groups::SourceTopics>,
    fault_hits: Vec<injected::LoggedHit>,
    /// The real clients of `ottla serve`. `None` until `Lab::watch_outside_clients` is called.
    outside: Option<Box<outside::Outside>>,
}

impl Activity {
    /// The records delivered to consumers, once per consumer, in order.
    pub fn reads(&self) -> &BoundedLog<ObservedRecord> {
        self.record_history.delivered()
    }

    /// Programs started on the laptop.
    pub fn commands(&self) -> &[Command] {
        &self.commands
    }

    /// What a recent program on the laptop did.
    pub fn behavior(&self, pid: Pid) -> Option<&Behavior> {
        self.behaviors.get(pid)
    }

    /// Faults that hit nodes.
    pub fn node_faults(&self) -> &[NodeFault] {
        &self.node_faults
    }

    /// The clients' rejected requests, topic creations and empty fetches.
    pub fn client_history(&self) -> &ClientHistory {
        &self.client_history
    }

    /// The history of consumer group membership.
    pub fn members(&self) -> &Members {
        &self.members
    }

    /// The warnings and errors that programs reported, in order.
    pub fn diagnostics(&self) -> &[LoggedDiagnostic] {
        self.diagnostics.lines()
    }

    /// The addresses that the latest clients of a Docker lab used, oldest first.
    pub fn routes(&self) -> &[ClientRoute] {
        self.routes.all()
    }

    /// The history of individual records.
    pub fn record_history(&self) -> &RecordHistory {
        &self.record_history
    }

    /// The history of records in share groups.
    pub fn share_history(&self) -> &ShareHistory {
        &self.share_history
    }

    /// The state changes of the partitions of non-internal topics, in order.
    pub fn partition_steps(&self) -> &[PartitionStep] {
        self.partitions.steps()
    }

    /// The most recent events that can be part of an explanation, in order.
    pub(crate) fn recent_events(&self) -> impl Iterator<Item = &EventLine> {
        self.events.recent_events()
    }

    /// The nodes that are not responding to a client, or that it lost its connection to, each with the time this began.
    pub(crate) fn unresponsive_nodes(&self, now: Time, pid: Pid) -> Vec<(i32, Time)> {
        unresponsive_nodes(&self.connections, &self.client_history, now, pid)
    }

    /// The node id and epoch of the controller that became active most recently.
    pub fn active_controller(&self) -> Option<(i32, i32)> {
        self.active_controller
    }

    /// The log truncations, in order.
    pub fn truncations(&self) -> &[Truncation] {
        &self.truncations
    }

    /// How often clients received each error, by Kafka's error name.
    pub fn errors_seen(&self) -> &BTreeMap<String, u64> {
        &self.errors_seen
    }

    /// What each of the latest programs did.
    pub(crate) fn behaviors(&self) -> impl Iterator<Item = (Pid, &Behavior)> {
        self.behaviors.all()
    }

    pub(crate) fn ledger(&self) -> &Ledger {
        &self.ledger
    }

    pub(crate) fn frames_in_flight(&self) -> &FramesInFlight {
        &self.frames_in_flight
    }

    /// The number of records that a process has consumed, or has produced successfully.
    pub fn records_of(&self, pid: Pid) -> u64 {
        self.ledger.produced_by(pid) + self.ledger.fetched_by(pid)
    }

    /// A consumer's position in each partition that it has read from.
    pub(crate) fn positions_of(&self, pid: Pid) -> impl Iterator<Item = (&(String, i32), &i64)> {
        self.positions.get(&pid).into_iter().flatten()
    }

    pub(crate) fn requests_seen(&self, pid: Pid) -> RequestsSeen {
        self.requests_seen.get(&pid).copied().unwrap_or_default()
    }

    /// The producers' metrics over time.
    pub(crate) fn producer_histories(&self) -> Vec<ProducerHistory> {
        self.producer_histories.rows()
    }

    /// A group's offsets over time, by partition.
    pub(crate) fn offset_history(&self, group: &str) -> Vec<OffsetHistory> {
        self.lags.for_group(group)
    }

    /// A group's committed offset for a partition.
    pub(crate) fn committed(&self, group: &str, topic_partition: &(String, i32)) -> Option<i64> {
        self.lags.committed(group, topic_partition)
    }

    /// The groups by id, as their current or last coordinator has them.
    pub(crate) fn coordinated_groups(&self, world: &World, cluster: &Cluster) -> OrderedMap<String, CoordinatedGroup> {
        self.coordinated_groups.current(world, cluster)
    }

    /// The groups of the live page: those with members, the empty ones that changed last, and `chosen`.
    pub(crate) fn live_groups(
        &self,
        world: &World,
        cluster: &Cluster,
        chosen: Option<&String>,
    ) -> OrderedMap<String, CoordinatedGroup> {
        self.coordinated_groups.brief(world, cluster, chosen)
    }

    /// The batches that a broker recently truncated from a partition's log.
    pub(crate) fn truncated_batches(&self, now: Time, node: i32, partition: &str) -> Vec<Batch> {
        self.truncated_tails.batches(now, node, partition)
    }

    pub(crate) fn group_of(&self, pid: Pid) -> Option<&str> {
        self.groups.get(&pid).map(String::as_str)
    }

    /// The processes a process has connections to.
    pub(crate) fn peers_of(&self, pid: Pid) -> OrderedSet<Pid> {
        self.connections.values().filter(|observed| observed.client == pid).map(|observed| observed.server).collect()
    }

    /// Takes the periodic samples that are due.
    fn poll(&mut self, world: &World, cluster: &Cluster, event: &TraceEvent) {
        self.partitions.poll(world, cluster);
        if matches!(event, TraceEvent::Exited { pid, .. } if self.positions.contains_key(pid)) {
            self.lags.force_sample();
        }
        self.lags.poll(world, cluster, &GroupPositions { groups: &self.groups, positions: &self.positions });
        self.coordinated_groups.poll(world, cluster);
        self.producer_histories
            .poll(world, self.requests_seen.iter().filter(|(_, seen)| seen.has_produced).map(|(pid, _)| *pid));
    }

    /// Records a trace event and returns the event log lines that it produces.
    pub(crate) fn observe(&mut self, world: &World, cluster: &Cluster, event: &TraceEvent) -> Vec<EventLine> {
        self.poll(world, cluster, event);
        self.behaviors.observe(world, cluster, event);
        match event {
            TraceEvent::Note { at, pid, note } => self.observe_note(world, cluster, (*at, *pid), note),
            TraceEvent::Opened { connection, client, server, port, .. } => {
                self.opened(world, cluster, *connection, (*client, *server), *port)
            }
            TraceEvent::Closed { at, connection } => {
                let observed = self.connections.remove(connection);
                if let Some((client, node)) = observed.and_then(|observed| Some((observed.client, observed.node()?))) {
                    self.client_history.record_disconnect(*at, client, node);
                }
            }
            TraceEvent::Sent { at, arrives, connection, from, to, frame } => {
                if let Some(observed) = self.connections.get_mut(connection) {
                    let (key, is_response) = observed.api_of(*at, *from, frame);
                    if let Some(arrives) = arrives {
                        self.frames_in_flight.push(*at, *arrives, *from, *to, key, is_response);
                    }
                }
            }
            TraceEvent::Delivered { at, connection, from, frame, .. } => self.delivered(*at, *connection, *from, frame),
            TraceEvent::Started { at, pid, host, command, .. }
                if *host == cluster.laptop() && self.commands.len() < MAX_HISTORY_ENTRIES =>
            {
                let down = cluster.nodes.iter().filter(|(id, _)| cluster.state(world, **id) != NodeState::Running);
                let down = down.map(|(_, node)| node.port).collect();
                self.commands.push(Command { at: *at, pid: *pid, line: command.clone(), down, ended: None });
            }
            TraceEvent::Exited { at, pid, status } => {
                if let Some(command) = self.commands.iter_mut().rev().find(|c| c.pid == *pid) {
                    command.ended = Some((*at, status.map_or(137, ottla_world::ExitStatus::shell_code)));
                }
                self.members.record_exit(*at, *pid, status.map_or(137, ottla_world::ExitStatus::shell_code));
                self.ledger.exited(*at, *pid);
                self.forget(*at, *pid);
            }
            TraceEvent::Connecting { pid, address, error, .. }
                if world.resolver(*pid).has_containers() && ottla_shell::clients_of(world, *pid).is_some() =>
            {
                self.routes.connecting(world, *pid, address, *error);
            }
            TraceEvent::Cut { at, host, path, data } => {
                self.truncated_tails.record_removed_bytes(*at, *host, path, data)
            }
            TraceEvent::Fault { at, fault } => self.record_fault(*at, world, cluster, fault),
            _ => {}
        }
        self.events.observe(world, cluster, event);
        let lines =
            if self.outside.is_some() { outside::observe(self, world, cluster, event) } else { self.events.take() };
        lines.iter().for_each(|line| self.ledger.handle_event(world, cluster, line));
        lines
    }

    /// Lets the ledger compare its facts with the world, once it has all events up to now.
    pub(crate) fn settle(&mut self, world: &World, cluster: &Cluster) {
        self.ledger.explain(self.partitions.steps());
        self.ledger.settle(world, cluster, |pid| {
            // A connection that both ends close at once is not traced as closed.
            let own =
                self.connections.iter().filter(|(id, observed)| observed.client == pid && world.has_connection(**id));
            own.filter_map(|(_, observed)| observed.produce_in_transit()).min()
        });
    }

    pub(crate) fn observe_append(&mut self, fact: &ottla_broker::AppendedBatch) {
        self.ledger.appended(fact);
    }

    /// Counts the records of a client's fact. A framework's consumers without a group only restore its state.
    pub(crate) fn observe_flow(&mut self, world: &World, cluster: &Cluster, caller: (Time, Pid), fact: &FlowFact) {
        if let FlowFact::Positioned { reader, .. } | FlowFact::Read { reader, .. } = fact
            && reader.group.is_none()
            && (self.is_service(caller.1) || self.is_streams_instance(caller.1))
        {
            return;
        }
        self.ledger.observe_flow(world, cluster, caller, fact);
    }

    fn observe_note(&mut self, world: &World, cluster: &Cluster, (at, pid): (Time, Pid), note: &ottla_world::Note) {
        let node = || world.process_info(pid).map_or(LAPTOP, |info| cluster.node_of(info));
        if let Some(fact) = note.fact() {
            self.record_fact(at, cluster, node(), fact);
        }
        if let Some(hit) = note.fact() {
            self.fault_hit(at, node(), hit);
        }
        if let Some(fact) = note.fact() {
            self.streams_fact(world, (at, pid), fact);
        }
        if let Some(fact) = note.fact() {
            self.connect_fact(world, (at, pid), fact);
        }
        if let Some(fact) = note.fact() {
            self.schema_fact(at, pid, fact);
        }
        if let Some(diagnostics) = note.fact() {
            let (connections, client_history) = (&self.connections, &self.client_history);
            self.diagnostics
                .reported(at, pid, diagnostics, || unresponsive_nodes(connections, client_history, at, pid));
        }
    }

    fn opened(&mut self, world: &World, cluster: &Cluster, id: ConnectionId, (client, server): (Pid, Pid), port: u16) {
        let Some(open) = OpenConnection::new(world, cluster, id, (client, server), port) else { return };
        if ottla_shell::streams::is_instance(world, client) {
            self.streams_instances.insert(client);
        }
        self.register_service(world, client);
        self.client_history.record_connect(client, open.node);
        self.connections.insert(id, ObservedConnection::new(open, server));
    }

    /// Drops what is tracked only while a process runs.
    fn forget(&mut self, at: Time, pid: Pid) {
        self.producer_histories.ended(at, pid);
        self.requests_seen.remove(&pid);
        self.positions.remove(&pid);
        self.groups.remove(&pid);
        self.source_topics.remove(&pid);
        self.client_history.forget(pid);
    }

    fn record_fault(&mut self, at: Time, world: &World, cluster: &Cluster, fault: &ottla_world::Fault) {
        use ottla_world::Fault;
        let node = match fault {
            Fault::Signal { pid, .. } => cluster.nodes.iter().find(|(_, n)| n.pid == Some(*pid)).map(|(id, _)| *id),
            Fault::PowerCut { host } => cluster.node_owning(*host),
            _ => None,
        };
        let Some(node) = node else { return };
        let led = led_by(world, cluster, node);
        let active_epoch = self.active_controller.filter(|(active, _)| *active == node).map(|(_, epoch)| epoch);
        self.node_faults.push(NodeFault { at, node, fault: fault.clone(), led, active_epoch });
    }

    /// Records a fact that a node reported.
    fn record_fact(&mut self, at: Time, cluster: &Cluster, node: i32, fact: &Fact) {
        match fact {
            Fact::MetadataChanged(decision) => {
                self.partitions.start_polling(at);
                for change in &decision.changes {
                    match change {
                        Change::Broker(id, BrokerChange::Unregistered) => self.unregistered.push(*id),
                        Change::Broker(id, BrokerChange::Registered(_)) => {
                            self.unregistered.retain(|other| other != id)
                        }
                        _ => {}
                    }
                }
            }
            Fact::Controller(id, ControllerFact::Active { epoch }) => self.active_controller = Some((*id, *epoch)),
            Fact::Log(name, LogFact::SegmentsDeleted { segments, log_start_offset, .. }) => {
                self.record_history.record_deleted_segments(at, name, segments, *log_start_offset)
            }
            Fact::Log(name, LogFact::Truncated { from, to, .. }) => {
                if let Some(host) = cluster.host(node) {
                    self.truncated_tails.truncated(at, (node, host), &name.to_string());
                }
                if self.truncations.len() < MAX_HISTORY_ENTRIES {
                    let (topic, partition) = (name.topic.clone(), name.partition);
                    self.truncations.push(Truncation { at, node, topic, partition, from: *from, to: *to });
                }
            }
            _ => {}
        }
    }
}

fn unresponsive_nodes(
    connections: &OrderedMap<ConnectionId, ObservedConnection>,
    client_history: &ClientHistory,
    now: Time,
    pid: Pid,
) -> Vec<(i32, Time)> {
    let own_connections = || connections.values().filter(|observed| observed.client == pid);
    let lost = client_history
        .disconnects(pid)
        .filter(|(node, _)| own_connections().all(|observed| observed.node() != Some(*node)));
    own_connections().filter_map(|observed| observed.overdue_request(now)).chain(lost).collect()
}
