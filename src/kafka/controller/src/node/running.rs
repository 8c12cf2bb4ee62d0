//! A running controller: a quorum voter that replicates the metadata, and is the active controller while it is the Raft leader.
//!
//! It becomes active only after replaying everything committed before its epoch, and stays active only for that epoch.

use super::active::Active;
use super::requests::send_error;
use super::startup::{bootstrap_records, registration_record, registration_request};
use crate::answers::{Loggers, has_authorizer};
use crate::authorization::Authorization;
use crate::config::ControllerConfig;
use crate::controller::MutationQuotas;
use crate::idle::IdleConnections;
use crate::image::MetadataImage;
use crate::quorum::{Committed, Quorum, QuorumConfig, SnapshotSettings};
use crate::raft::{LogSettings, RaftConfig, Role};
use crate::record::BatchContent;
use crate::rpc::{PeerResponse, PeerState, Peers, PeersEvent};
use crate::security::ServerSecurity;
use crate::{Meter, is_unclean_election};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_fact::{ControllerFact, Fact, Reason};
use ottla_security::{KafkaPrincipal, authorization::Server};
use ottla_wire::config::{ConfigKind, number_of};
use ottla_wire::{ErrorCode, RequestKind, ResponseKind, Uuid};
use ottla_world::{ConnectionId, Context, Input, Signal, Time};
use std::sync::Arc;

/// How long a stopping leader waits for the voters to acknowledge its resignation.
const STOP_TIMEOUT_MS: u64 = 300;

/// The state of a running controller.
#[derive(Clone, Debug)]
pub(super) struct Running {
    pub(super) config: ControllerConfig,
    pub(super) quorum: Quorum,
    /// The image of the committed metadata.
    pub(super) committed: Arc<MetadataImage>,
    pub(super) active: Option<Active>,
    pub(super) loggers: Loggers,
    pub(super) authorization: Option<Authorization>,
    /// The client that sends ControllerRegistration requests to the leader.
    registration_client: Peers<()>,
    incarnation_id: Uuid,
    pub(super) mutations: MutationQuotas,
    /// Tracks idle inbound connections.
    idle: IdleConnections,
    /// `socket.request.max.bytes`.
    max_request_bytes: u64,
    /// The principals of the inbound connections, if the listener is secured.
    pub(super) principals: OrderedMap<ConnectionId, KafkaPrincipal>,
    security: Option<Arc<ServerSecurity>>,
    stop: Option<(Signal, Time)>,
    pub(super) unclean_elections: Meter,
    /// The log end offset at startup. Unclean elections below this offset are not counted again on replay.
    initial_end_offset: i64,
    has_caught_up: bool,
    /// The connections from the broker of the same process.
    pub(super) own_broker: OrderedSet<ConnectionId>,
}

impl Running {
    /// Opens the metadata log. On failure, exits the process and returns `None`.
    pub(super) fn start(
        cx: &mut Context<'_>,
        config: ControllerConfig,
        security: Option<Arc<ServerSecurity>>,
    ) -> Option<Running> {
        let raft = RaftConfig {
            node_id: config.node_id,
            voters: config.voters.iter().map(|(id, _)| *id).collect(),
            dir: format!("{}/__cluster_metadata-0", config.log_dir),
            election_timeout_ms: config.number("controller.quorum.election.timeout.ms").max(1),
            fetch_timeout_ms: config.number("controller.quorum.fetch.timeout.ms").max(1),
            election_backoff_max_ms: config.number("controller.quorum.election.backoff.max.ms"),
            log: LogSettings::from_properties(&config.settings),
        };
        let quorum_config = QuorumConfig {
            raft,
            cluster_id: config.cluster_id.clone(),
            voters: config.voters.clone(),
            directory_id: Uuid::nil(),
            snapshots: SnapshotSettings::from_properties(&config.settings),
        };
        let authorization = match has_authorizer(&config.settings) {
            true => Some(Authorization::start(cx, Server::Controller, &config.settings)?),
            false => None,
        };
        let quorum = Quorum::open(cx, quorum_config)?.with_voter_hosts(cx, &config.settings);
        let id = config.node_id;
        let others = config.voters.iter().copied().filter(|(other, _)| *other != id);
        let mut registration_client = Peers::new(format!("controller-{id}-to-controller-registration"), 2000, others);
        registration_client.use_voter_hosts(&config.settings, cx.resolver());
        let incarnation_id = Uuid::from_bytes(cx.rng().uuid_bytes());
        let mutations = MutationQuotas::new(&config);
        let idle_ms = number_of(ConfigKind::Broker, &config.settings, "connections.max.idle.ms");
        Some(Running {
            unclean_elections: Meter::new(cx.now()),
            initial_end_offset: quorum.raft().log().end_offset(),
            has_caught_up: false,
            own_broker: OrderedSet::new(),
            max_request_bytes: config.number("socket.request.max.bytes"),
            config,
            quorum,
            committed: Arc::default(),
            active: None,
            loggers: Loggers::default(),
            authorization,
            registration_client,
            incarnation_id,
            mutations,
            idle: IdleConnections::new(idle_ms),
            principals: OrderedMap::new(),
            security,
            stop: None,
        })
    }

    /// Handles one input.
    pub(super) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        if !self.quorum.handle(cx, input) && !self.handle_registration_input(cx, input) {
            match input {
                Input::Accepted { connection, .. } => self.idle.touch(*connection, cx.now()),
                Input::Frame { connection, frame } => {
                    self.idle.touch(*connection, cx.now());
                    match frame.len() as u64 > self.max_request_bytes {
                        true => self.disconnect(cx, *connection),
                        false => self.handle_frame(cx, *connection, frame),
                    }
                }
                Input::Closed { connection } => self.forget(*connection),
                Input::Signal(signal) => self.stop(cx, *signal),
                _ => {}
            }
        }
        self.poll(cx);
    }

    /// Whether this controller has, at some time since its start, replayed all that the quorum had committed.
    pub(super) fn has_caught_up(&self) -> bool {
        self.has_caught_up
    }

    fn disconnect(&mut self, cx: &mut Context<'_>, connection: ConnectionId) {
        cx.close(connection);
        self.forget(connection);
    }

    fn forget(&mut self, connection: ConnectionId) {
        self.principals.remove(&connection);
        self.own_broker.remove(&connection);
        self.idle.forget(connection);
        self.quorum.handle_closed(connection);
    }

    fn handle_registration_input(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        match self.registration_client.handle(cx, input) {
            PeersEvent::Unhandled => false,
            PeersEvent::Handled => true,
            PeersEvent::Completion(completion) => {
                let succeeded = matches!(&completion.response, Some(PeerResponse::Kind(ResponseKind::ControllerRegistration(r))) if r.error_code == 0);
                if !succeeded {
                    self.registration_client.back_off(cx.now(), completion.from);
                }
                true
            }
        }
    }

    fn poll(&mut self, cx: &mut Context<'_>) {
        for connection in self.idle.take_expired(cx.now()) {
            self.disconnect(cx, connection);
        }
        self.quorum.poll(cx);
        self.replay_committed(cx);
        let (replayed, target) = (self.committed.offset(), self.quorum.raft().leader_high_watermark());
        self.has_caught_up |= replayed >= self.initial_end_offset && target.is_some_and(|end| replayed + 1 >= end);
        self.claim_or_renounce(cx);
        self.register(cx);
        if let Some(active) = &mut self.active {
            let end = self.quorum.raft().log().end_offset();
            active.poll(cx, &mut self.quorum);
            active.complete(cx, self.quorum.raft().high_watermark());
            if self.quorum.raft().log().end_offset() != end {
                // Flush the new records and complete the delayed fetches.
                self.quorum.poll(cx);
            }
        }
        self.finish_stop(cx);
    }

    fn replay_committed(&mut self, cx: &mut Context<'_>) {
        let committed = self.quorum.take_committed(cx);
        if committed.is_empty() {
            return;
        }
        for batch in committed {
            match batch.content {
                Committed::Snapshot(records) => {
                    self.committed = Arc::new(MetadataImage::from_records(&records, batch.last_offset));
                }
                Committed::Batch(content) => {
                    let image = Arc::make_mut(&mut self.committed);
                    if let BatchContent::Records(records) = &content {
                        for (offset, record) in records.iter() {
                            if *offset >= self.initial_end_offset && is_unclean_election(image, record) {
                                self.unclean_elections.mark(cx.now(), 1);
                            }
                            image.replay(*offset, record);
                        }
                    }
                    image.advance(batch.last_offset);
                }
            }
        }
        self.quorum.snapshot_if_due(cx, &self.committed);
    }

    fn claim_or_renounce(&mut self, cx: &mut Context<'_>) {
        let raft = self.quorum.raft();
        let epoch = raft.epoch();
        let is_leader = raft.leader().is_some();
        if self.active.as_ref().is_some_and(|active| !is_leader || active.epoch != epoch) {
            cx.note(Fact::Controller(self.config.node_id, ControllerFact::NoLongerActive));
            for (reply, request) in self.active.take().map(Active::into_pending_requests).unwrap_or_default() {
                send_error(cx, reply, &request, ErrorCode::NotController);
            }
        }
        // Once the epoch's first record is committed, all earlier records are committed and have been replayed.
        let ready = raft.leader().is_some_and(|leader| leader.high_watermark.is_some());
        if self.active.is_some() || !ready {
            return;
        }
        cx.note(Fact::Controller(self.config.node_id, ControllerFact::Active { epoch }));
        let next_offset = raft.log().end_offset();
        super::server_log::activated(cx, self.config.node_id, epoch, next_offset);
        let mut active = Active::new(&self.config, self.committed.clone(), epoch, next_offset, cx.now());
        if self.committed.features().is_empty() {
            let users =
                self.security.as_ref().map(|security| security.initial_credentials(cx.rng())).unwrap_or_default();
            let records = bootstrap_records(cx.disk(), &self.config, users);
            active.schedule(cx, Reason::Housekeeping, records);
        }
        self.active = Some(active);
    }

    /// Registers this incarnation of the controller if necessary (`ControllerRegistrationManager`).
    fn register(&mut self, cx: &mut Context<'_>) {
        let _ = self.registration_client.expire(cx);
        let image = self.active.as_ref().map_or(&self.committed, |active| active.controller.image());
        let registered_id = image.controllers().get(&self.config.node_id).map(|controller| controller.incarnation_id);
        // Wait for the bootstrap records, whose metadata version enables controller registration.
        if registered_id == Some(self.incarnation_id) || self.committed.features().is_empty() {
            return;
        }
        if let Some(active) = &mut self.active {
            let record = registration_record(&self.config, cx.resolver(), self.incarnation_id);
            return active.schedule(cx, Reason::Housekeeping, vec![record]);
        }
        let leader = self.quorum.raft().leader_id();
        if let Some(leader) = leader.filter(|id| self.registration_client.state(*id, cx.now()) == PeerState::Ready) {
            let request = RequestKind::ControllerRegistration(registration_request(
                &self.config,
                cx.resolver(),
                self.incarnation_id,
            ));
            self.registration_client.send(cx, leader, (0, &request), (), None);
        }
    }

    /// Starts a graceful shutdown. A leader resigns first.
    fn stop(&mut self, cx: &mut Context<'_>, signal: Signal) {
        super::server_log::server(cx, self.config.node_id, "shutting down");
        self.quorum.resign(cx);
        self.stop.get_or_insert((signal, cx.now().plus_millis(STOP_TIMEOUT_MS)));
    }

    fn finish_stop(&mut self, cx: &mut Context<'_>) {
        let Some((signal, deadline)) = self.stop else { return };
        let acknowledged = match self.quorum.raft().role() {
            Role::Resigned { unacknowledged, .. } => unacknowledged.is_empty(),
            _ => true,
        };
        if acknowledged || deadline <= cx.now() {
            cx.exit(128 + signal.number());
        }
    }

    /// The time of the next wakeup.
    pub(super) fn next_wakeup(&self) -> Option<Time> {
        let active = self.active.as_ref().and_then(Active::next_wakeup);
        let stop = self.stop.map(|(_, deadline)| deadline);
        let wakeups =
            [self.quorum.next_wakeup(), self.registration_client.next_wakeup(), self.idle.next_wakeup(), active, stop];
        wakeups.into_iter().flatten().min()
    }
}
