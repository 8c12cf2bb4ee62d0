//! The state and main loop of a running server. A write is proposed by the leader, logged, committed and then applied to the
//! tree.
//!
//! A transaction commits when a majority has flushed it. Committed transactions are applied in zxid order.

use super::client::{Client, Latency, Stage};
use super::config::ServerConfig;
use super::primary::{Primary, Submission};
use super::role::Role;
use crate::jute::Writer;
use crate::log::Storage;
use crate::message::{Op, event_frame};
use crate::quorum::{History, Packet, Vote, Voters};
use crate::sessions::first_id;
use crate::tree::Tree;
use crate::txn::{Change, Txn};
use crate::watches::Watches;
use bytes::Bytes;
use ottla_world::{ConnectionId, Context, FlushId, Input, Time};
use std::collections::{BTreeMap, VecDeque};

/// The interval between checks for empty container znodes.
const CONTAINER_CHECK_INTERVAL_MS: u64 = 60_000;

/// The state of a running server.
#[derive(Clone, Debug)]
pub(super) struct Running {
    pub(super) config: ServerConfig,
    pub(super) storage: Storage,
    /// The data tree. It holds committed state while the server is serving, but may include uncommitted transactions during an
    /// election or synchronization.
    pub(super) tree: Tree,
    /// The last applied zxid. The tree's own zxid is higher at the start of a new epoch.
    pub(super) applied: i64,
    /// Logged but uncommitted transactions, in order.
    pub(super) outstanding: VecDeque<Txn>,
    /// Recent transactions, for synchronizing followers.
    pub(super) history: History,
    pub(super) disk: DiskState,
    pub(super) clients: BTreeMap<ConnectionId, Client>,
    pub(super) watches: Watches,
    pub(super) role: Role,
    pub(super) voters: Voters,
    /// Incoming connections on the election port.
    pub(super) election_connections: Vec<ConnectionId>,
    /// Followers that connected before this server finished the election, with their buffered packets.
    pub(super) pending_learners: BTreeMap<ConnectionId, Vec<Packet>>,
    /// The last election round and this server's vote in it.
    pub(super) vote: (i64, Vote),
    /// The zxid that precedes the first transaction of the leader's epoch.
    pub(super) epoch_zxid: i64,
    pub(super) next_session: i64,
    pub(super) server_stats: ServerStats,
    pub(super) started: Time,
    next_container_check: Time,
}

/// The flush progress of the transaction log.
#[derive(Clone, Debug, Default)]
pub(super) struct DiskState {
    /// The flush in progress and the last zxid that it covers.
    flushing: Option<(FlushId, i64)>,
    /// The file and last zxid written since that flush began.
    written: Option<(String, i64)>,
    /// The last durable zxid.
    pub(super) flushed: i64,
}

impl DiskState {
    /// Whether all writes have been flushed.
    pub(super) fn is_idle(&self) -> bool {
        self.flushing.is_none() && self.written.is_none()
    }
}

/// Server-wide statistics for the four-letter commands.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ServerStats {
    pub(super) received: u64,
    pub(super) sent: u64,
    pub(super) latency: Latency,
}

impl Running {
    /// Recovers from disk and starts listening.
    pub(super) fn start(cx: &mut Context<'_>, config: ServerConfig) -> Running {
        let storage = Storage::new(&config.data_dir, config.snap_count, cx.rng());
        let (tree, history) = storage.recover(cx.disk());
        cx.listen(config.client_port);
        let now = cx.now();
        let mut running = Running {
            // A standalone server uses server ID 1 in its session IDs.
            next_session: first_id(config.id.max(1), now),
            disk: DiskState { flushed: tree.zxid(), ..DiskState::default() },
            role: Role::Standalone(Box::new(Primary::new(tree.clone(), &config, now))),
            voters: Voters::new(&config.members, config.id),
            applied: tree.zxid(),
            storage,
            tree,
            history,
            outstanding: VecDeque::new(),
            clients: BTreeMap::new(),
            watches: Watches::default(),
            election_connections: Vec::new(),
            pending_learners: BTreeMap::new(),
            vote: (0, Vote::default()),
            epoch_zxid: 0,
            server_stats: ServerStats::default(),
            started: now,
            next_container_check: now.plus_millis(CONTAINER_CHECK_INTERVAL_MS),
            config,
        };
        if running.config.members.is_empty() {
            // A standalone server's whole log is committed. `ServerNode` detects any disk error and exits.
            drop(running.storage.snapshot(cx.disk(), &running.tree));
        } else {
            running.join(cx);
        }
        running
    }

    /// Handles an input.
    pub(super) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        match input {
            _ if self.handle_quorum(cx, input) => {}
            Input::Accepted { connection, peer, .. } => {
                self.clients.insert(*connection, Client::new(*peer, cx.wall_ms()));
            }
            Input::Frame { connection, frame } => self.handle_client(cx, *connection, frame.clone()),
            Input::Closed { connection } => self.remove_client(*connection),
            Input::Flushed(flush) => self.handle_flushed(cx, *flush),
            // The disk records a failed flush, and `ServerNode` then exits.
            _ => {}
        }
        self.poll_quorum(cx);
        self.expire(cx);
        self.commit(cx);
        self.flush(cx);
    }

    /// Submits CloseSession requests for expired sessions and, periodically, DeleteContainer requests for empty container
    /// znodes.
    fn expire(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        let Some(primary) = self.role.primary_mut() else { return };
        let internal_request = |session, op, body| {
            let server = self.config.id;
            Submission { server, session, cxid: 0, op, body, ids: Vec::new() }
        };
        let expired = primary.sessions.expired(now).into_iter();
        let mut due: Vec<Submission> = expired.map(|id| internal_request(id, Op::CloseSession, Bytes::new())).collect();
        if self.next_container_check <= now {
            self.next_container_check = now.plus_millis(CONTAINER_CHECK_INTERVAL_MS);
            let delete = |path: String| {
                let mut fields = Writer::default();
                fields.string(&path);
                internal_request(0, Op::DeleteContainer, fields.finish())
            };
            due.extend(primary.empty_containers().into_iter().map(delete));
        }
        for submission in due {
            self.submit(cx, submission);
        }
    }

    /// Proposes a write request, or forwards it to the leader.
    pub(super) fn submit(&mut self, cx: &mut Context<'_>, submission: Submission) {
        if let Some(primary) = self.role.primary_mut() {
            let txn = primary.decide(cx.now(), cx.wall_ms(), &submission);
            self.write(cx, txn);
        } else if let Role::Following(follower) = &self.role {
            follower.send_message(cx, &Packet::Request(submission));
        }
    }

    /// Logs a transaction and, on the leader, broadcasts the proposal. `ServerNode` detects any disk error and exits.
    pub(super) fn write(&mut self, cx: &mut Context<'_>, txn: Txn) {
        let Ok(path) = self.storage.append(cx.disk(), &txn) else { return };
        self.disk.written = Some((path, txn.zxid));
        if !self.config.members.is_empty() {
            self.history.push(txn.clone());
        }
        if let Role::Leading(leader) = &self.role {
            leader.broadcast(cx, &Packet::Proposal(txn.clone()));
        }
        self.outstanding.push_back(txn);
    }

    /// Starts a flush unless one is in progress. Writes made in the meantime are batched into the next flush.
    fn flush(&mut self, cx: &mut Context<'_>) {
        if self.disk.flushing.is_none()
            && let Some((path, zxid)) = self.disk.written.take()
        {
            self.disk.flushing = Some((cx.flush(vec![path]), zxid));
        }
    }

    fn handle_flushed(&mut self, cx: &mut Context<'_>, flush: FlushId) {
        if let Some((_, zxid)) = self.disk.flushing.take_if(|(id, _)| *id == flush) {
            self.disk.flushed = zxid;
            if let Role::Following(follower) = &self.role {
                follower.send_message(cx, &Packet::Ack { zxid });
            }
        }
    }

    /// Applies the committed transactions.
    fn commit(&mut self, cx: &mut Context<'_>) {
        let committed = match &self.role {
            Role::Standalone(_) => self.disk.flushed,
            Role::Looking(_) => return,
            Role::Following(follower) if follower.is_serving => follower.committed,
            Role::Leading(leader) if leader.is_serving => leader.committed,
            Role::Following(_) | Role::Leading(_) => return,
        };
        while let Some(txn) = self.outstanding.pop_front_if(|txn| txn.zxid <= committed) {
            self.apply(cx, &txn);
        }
        if self.tree.zxid() < self.epoch_zxid {
            self.tree.set_zxid(self.epoch_zxid);
        }
    }

    fn apply(&mut self, cx: &mut Context<'_>, txn: &Txn) {
        let applied = self.tree.apply(txn);
        self.applied = txn.zxid;
        for event in &applied.events {
            for client in self.watches.take(event) {
                self.send(cx, client, event_frame(event));
            }
        }
        let client = self.session_connection(txn.session);
        if let Change::CreateSession { .. } = &txn.change {
            client.into_iter().for_each(|client| self.finish_session_init(cx, client, true));
        } else if let Some(client) = client {
            self.respond_to_write(cx, client, txn, applied.answer);
        }
        if txn.change == Change::CloseSession {
            if let Some(primary) = self.role.primary_mut() {
                primary.sessions.remove(txn.session);
            }
            self.close_client(cx, client);
        }
        if self.storage.should_snapshot() {
            self.storage.reset_snapshot_threshold(cx.rng());
            // `ServerNode` detects any disk error and exits.
            drop(self.storage.snapshot(cx.disk(), &self.tree));
        }
    }

    /// The connection of a session.
    pub(super) fn session_connection(&self, session: i64) -> Option<ConnectionId> {
        let is_match = |client: &Client| client.session == session && client.stage != Stage::Initial;
        self.clients.iter().find(|(_, client)| is_match(client)).map(|(connection, _)| *connection)
    }

    /// Sends a frame to a client.
    pub(super) fn send(&mut self, cx: &mut Context<'_>, connection: ConnectionId, frame: Bytes) {
        if let Some(client) = self.clients.get_mut(&connection) {
            client.stats.sent += 1;
            self.server_stats.sent += 1;
            cx.send(connection, frame);
        }
    }

    /// Closes a connection.
    pub(super) fn close_client(&mut self, cx: &mut Context<'_>, connection: Option<ConnectionId>) {
        if let Some(connection) = connection {
            cx.close(connection);
            self.remove_client(connection);
        }
    }

    fn remove_client(&mut self, connection: ConnectionId) {
        if self.clients.remove(&connection).is_some() {
            self.watches.remove_client(connection);
        }
    }

    /// The earliest timer deadline.
    pub(super) fn next_wakeup(&self) -> Option<Time> {
        let containers = (self.role.primary().is_some()).then_some(self.next_container_check);
        let sessions = self.role.primary().and_then(|primary| primary.sessions.next_wakeup());
        [containers, sessions, self.next_quorum_wakeup()].into_iter().flatten().min()
    }
}
