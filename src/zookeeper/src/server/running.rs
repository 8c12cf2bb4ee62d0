//! A server that has started: what comes in goes to the client it came from, to whoever decides, to the log, and once it is committed to the
//! tree.
//!
//! Invariant: a transaction is applied when it is committed, in the order of its number; it is committed when it is flushed on the disks of a
//! majority.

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

/// Containers without children are looked for this often.
const CONTAINERS_MS: u64 = 60_000;

/// A started server.
#[derive(Clone, Debug)]
pub(super) struct Running {
    pub(super) config: ServerConfig,
    pub(super) storage: Storage,
    /// What is committed.
    pub(super) tree: Tree,
    /// The last transaction that the tree has. Its own number is later when a new leader has begun its epoch.
    pub(super) applied: i64,
    /// In the log and not committed yet, in order.
    pub(super) outstanding: VecDeque<Txn>,
    /// The end of the log, for followers that lack it.
    pub(super) history: History,
    pub(super) disk: DiskState,
    pub(super) clients: BTreeMap<ConnectionId, Client>,
    pub(super) watches: Watches,
    pub(super) role: Role,
    pub(super) voters: Voters,
    /// Connections over which others say how they vote.
    pub(super) callers: Vec<ConnectionId>,
    /// Followers that came before this server knew that it leads, with what they said.
    pub(super) early: BTreeMap<ConnectionId, Vec<Packet>>,
    /// How it voted last, and in which round.
    pub(super) vote: (i64, Vote),
    /// The number before the first transaction of the leader's epoch.
    pub(super) epoch_zxid: i64,
    pub(super) next_session: i64,
    pub(super) totals: Totals,
    pub(super) started: Time,
    containers_at: Time,
}

/// How far the log is on the disk.
#[derive(Clone, Debug, Default)]
pub(super) struct DiskState {
    /// The flush that is under way, and the last transaction it has.
    flushing: Option<(FlushId, i64)>,
    /// Written since that flush began, and the last transaction of it.
    written: Option<(String, i64)>,
    /// The last transaction that is safe.
    pub(super) flushed: i64,
}

impl DiskState {
    /// Whether all that was written is safe.
    pub(super) fn is_idle(&self) -> bool {
        self.flushing.is_none() && self.written.is_none()
    }
}

/// What the plain-text commands tell of the server.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Totals {
    pub(super) received: u64,
    pub(super) sent: u64,
    pub(super) latency: Latency,
}

impl Running {
    /// Reads the disk and listens.
    pub(super) fn start(cx: &mut Context<'_>, config: ServerConfig) -> Running {
        let storage = Storage::new(&config.data_dir, config.snap_count, cx.rng());
        let (tree, history) = storage.recover(cx.disk());
        cx.listen(config.client_port);
        let now = cx.now();
        let mut running = Running {
            // A server alone calls itself 1 in its sessions' names.
            next_session: first_id(config.id.max(1), now),
            disk: DiskState { flushed: tree.zxid(), ..DiskState::default() },
            role: Role::Alone(Box::new(Primary::new(tree.clone(), &config, now))),
            voters: Voters::new(&config.members, config.id),
            applied: tree.zxid(),
            storage,
            tree,
            history,
            outstanding: VecDeque::new(),
            clients: BTreeMap::new(),
            watches: Watches::default(),
            callers: Vec::new(),
            early: BTreeMap::new(),
            vote: (0, Vote::default()),
            epoch_zxid: 0,
            totals: Totals::default(),
            started: now,
            containers_at: now.plus_millis(CONTAINERS_MS),
            config,
        };
        if running.config.members.is_empty() {
            // What is in its log is committed. An error, if there is one, is found by the node, which ends.
            drop(running.storage.snapshot(cx.disk(), &running.tree));
        } else {
            running.join(cx);
        }
        running
    }

    /// Takes an input.
    pub(super) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        match input {
            _ if self.handle_quorum(cx, input) => {}
            Input::Accepted { connection, peer, .. } => {
                self.clients.insert(*connection, Client::new(*peer, cx.wall_ms()));
            }
            Input::Frame { connection, frame } => self.handle_client(cx, *connection, frame.clone()),
            Input::Closed { connection } => self.forget(*connection),
            Input::Flushed(flush) => self.handle_flushed(cx, *flush),
            // Of a flush that failed the disk remembers why; the node ends.
            _ => {}
        }
        self.poll_quorum(cx);
        self.expire(cx);
        self.commit(cx);
        self.flush(cx);
    }

    /// Ends the sessions of silent clients, and containers that are of no use any more.
    fn expire(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        let Some(primary) = self.role.deciding() else { return };
        let own = |session, op, body| {
            let server = self.config.id;
            Submission { server, session, cxid: 0, op, body, ids: Vec::new() }
        };
        let expired = primary.sessions.expired(now).into_iter();
        let mut due: Vec<Submission> = expired.map(|id| own(id, Op::CloseSession, Bytes::new())).collect();
        if self.containers_at <= now {
            self.containers_at = now.plus_millis(CONTAINERS_MS);
            let delete = |path: String| {
                let mut fields = Writer::default();
                fields.string(&path);
                own(0, Op::DeleteContainer, fields.finish())
            };
            due.extend(primary.empty_containers().into_iter().map(delete));
        }
        for submission in due {
            self.submit(cx, submission);
        }
    }

    /// Hands a request that writes to whoever decides.
    pub(super) fn submit(&mut self, cx: &mut Context<'_>, submission: Submission) {
        if let Some(primary) = self.role.deciding() {
            let txn = primary.decide(cx.now(), cx.wall_ms(), &submission);
            self.write(cx, txn);
        } else if let Role::Following(follower) = &self.role {
            follower.tell(cx, &Packet::Request(submission));
        }
    }

    /// Writes a transaction to the log. If the disk refuses, the node finds that and ends.
    pub(super) fn write(&mut self, cx: &mut Context<'_>, txn: Txn) {
        let Ok(path) = self.storage.append(cx.disk(), &txn) else { return };
        self.disk.written = Some((path, txn.zxid));
        if !self.config.members.is_empty() {
            self.history.push(txn.clone());
        }
        if let Role::Leading(leader) = &self.role {
            leader.tell_all(cx, &Packet::Proposal(txn.clone()));
        }
        self.outstanding.push_back(txn);
    }

    /// All that was written while a flush was under way goes with the next one.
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
                follower.tell(cx, &Packet::Ack { zxid });
            }
        }
    }

    /// Applies what is committed.
    fn commit(&mut self, cx: &mut Context<'_>) {
        let committed = match &self.role {
            Role::Alone(_) => self.disk.flushed,
            Role::Looking(_) => return,
            Role::Following(follower) if follower.serves => follower.committed,
            Role::Leading(leader) if leader.serves => leader.committed,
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
        let client = self.client_of(txn.session);
        if let Change::CreateSession { .. } = &txn.change {
            client.into_iter().for_each(|client| self.open(cx, client, true));
        } else if let Some(client) = client {
            self.answer_write(cx, client, txn, applied.answer);
        }
        if txn.change == Change::CloseSession {
            if let Some(primary) = self.role.deciding() {
                primary.sessions.remove(txn.session);
            }
            self.end(cx, client);
        }
        if self.storage.is_due() {
            self.storage.reset_snapshot_threshold(cx.rng());
            // Its error, if there is one, is found by the node, which ends.
            drop(self.storage.snapshot(cx.disk(), &self.tree));
        }
    }

    /// The connection of a session.
    pub(super) fn client_of(&self, session: i64) -> Option<ConnectionId> {
        let is_its = |client: &Client| client.session == session && client.stage != Stage::Silent;
        self.clients.iter().find(|(_, client)| is_its(client)).map(|(connection, _)| *connection)
    }

    /// Sends a frame to a client.
    pub(super) fn send(&mut self, cx: &mut Context<'_>, connection: ConnectionId, frame: Bytes) {
        if let Some(client) = self.clients.get_mut(&connection) {
            client.said.sent += 1;
            self.totals.sent += 1;
            cx.send(connection, frame);
        }
    }

    /// Closes a connection.
    pub(super) fn end(&mut self, cx: &mut Context<'_>, connection: Option<ConnectionId>) {
        if let Some(connection) = connection {
            cx.close(connection);
            self.forget(connection);
        }
    }

    fn forget(&mut self, connection: ConnectionId) {
        if self.clients.remove(&connection).is_some() {
            self.watches.forget(connection);
        }
    }

    /// When it wants to be woken.
    pub(super) fn next_wakeup(&self) -> Option<Time> {
        let containers = (self.role.primary().is_some()).then_some(self.containers_at);
        let sessions = self.role.primary().and_then(|primary| primary.sessions.next_wakeup());
        [containers, sessions, self.next_quorum_wakeup()].into_iter().flatten().min()
    }
}
