//! Runs a server as an ensemble member: elections and the transitions to leading or following (`QuorumPeer`).

use super::role::Role;
use super::running::Running;
use crate::jute::{Reader, Record};
use crate::log::Epoch;
use crate::quorum::{Election, Follower, Leader, Learner, Notification, Packet, PeerState, Recipients, Stage, Vote};
use bytes::Bytes;
use ottla_world::{ConnectionId, Context, Input, Time};

impl Running {
    /// Listens on the quorum and election ports and starts an election.
    pub(super) fn join(&mut self, cx: &mut Context<'_>) {
        if let Some(own) = self.config.members.iter().find(|member| member.id == self.config.id) {
            cx.listen(own.quorum_port);
            cx.listen(own.election_port);
        }
        self.start_election(cx);
    }

    /// Disconnects all clients, applies the outstanding transactions to the tree and starts an election. The next leader may
    /// still truncate those transactions.
    pub(super) fn start_election(&mut self, cx: &mut Context<'_>) {
        let clients: Vec<ConnectionId> = self.clients.keys().copied().collect();
        clients.into_iter().for_each(|client| self.close_client(cx, Some(client)));
        match &self.role {
            Role::Following(follower) => cx.close(follower.connection),
            Role::Leading(leader) => leader.learners.keys().for_each(|learner| cx.close(*learner)),
            Role::Standalone(_) | Role::Looking(_) => {}
        }
        for txn in std::mem::take(&mut self.outstanding) {
            self.tree.apply(&txn);
            self.applied = txn.zxid;
        }
        let epoch = self.storage.epoch(cx.disk(), Epoch::Current);
        let own = Vote { epoch, zxid: self.history.last(), leader: self.config.id };
        let round = self.vote.0 + 1;
        self.vote = (round, own);
        self.role = Role::Looking(Election::new(cx.now(), round, own, self.config.members.len()));
    }

    /// Handles an input from another server. Returns false for any other input.
    pub(super) fn handle_quorum(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        if self.config.members.is_empty() || self.voters.handle(cx, input) {
            return !self.config.members.is_empty();
        }
        match input {
            Input::Accepted { connection, port, .. } if *port != self.config.client_port => {
                self.accept_peer(cx, *connection, *port);
                true
            }
            Input::Connected { connection } => {
                if let Role::Following(follower) = &mut self.role
                    && follower.connection == *connection
                {
                    follower.is_open = true;
                    let epoch = self.storage.epoch(cx.disk(), Epoch::Accepted);
                    follower.send_message(cx, &Packet::FollowerInfo { epoch, id: self.config.id });
                }
                true
            }
            Input::Frame { connection, frame } => self.handle_peer_frame(cx, *connection, frame),
            Input::Closed { connection } | Input::ConnectFailed { connection, .. } => {
                self.handle_peer_closed(cx, *connection)
            }
            _ => false,
        }
    }

    fn accept_peer(&mut self, cx: &mut Context<'_>, connection: ConnectionId, port: u16) {
        let is_election = self.config.members.iter().any(|member| member.election_port == port);
        match &mut self.role {
            _ if is_election => self.election_connections.push(connection),
            Role::Leading(leader) => {
                let learner = Learner { id: 0, stage: Stage::Initial, acked: 0, last_received: cx.now() };
                leader.learners.insert(connection, learner);
            }
            // The peer may have finished the election first, with this server as the leader.
            Role::Looking(_) => _ = self.pending_learners.insert(connection, Vec::new()),
            Role::Standalone(_) | Role::Following(_) => cx.close(connection),
        }
    }

    fn handle_peer_frame(&mut self, cx: &mut Context<'_>, connection: ConnectionId, frame: &Bytes) -> bool {
        let mut reader = Reader::new(frame.clone());
        if self.election_connections.contains(&connection) {
            if let Ok(received) = Notification::read(&mut reader) {
                self.handle_notification(cx, &received);
            }
            return true;
        }
        if let Some(packets) = self.pending_learners.get_mut(&connection) {
            packets.extend(Packet::read(&mut reader));
            return true;
        }
        match &self.role {
            Role::Following(follower) if follower.connection == connection => match Packet::read(&mut reader) {
                Ok(packet) => self.handle_leader(cx, packet),
                Err(_) => self.start_election(cx),
            },
            Role::Leading(leader) if leader.learners.contains_key(&connection) => match Packet::read(&mut reader) {
                Ok(packet) => self.handle_learner(cx, connection, packet),
                Err(_) => _ = self.handle_peer_closed(cx, connection),
            },
            _ => return false,
        }
        true
    }

    fn handle_peer_closed(&mut self, cx: &mut Context<'_>, connection: ConnectionId) -> bool {
        let election_connections = self.election_connections.len();
        self.election_connections.retain(|caller| *caller != connection);
        if self.election_connections.len() < election_connections || self.pending_learners.remove(&connection).is_some()
        {
            return true;
        }
        match &mut self.role {
            Role::Following(follower) if follower.connection == connection => {
                self.start_election(cx);
                true
            }
            Role::Leading(leader) => leader.learners.remove(&connection).is_some(),
            _ => false,
        }
    }

    /// Handles a peer's election notification.
    fn handle_notification(&mut self, cx: &mut Context<'_>, received: &Notification) {
        match &mut self.role {
            Role::Looking(election) => {
                let recipients = election.handle_notification(cx.now(), received);
                let own_vote = election.notification();
                match recipients {
                    Some(Recipients::All) => self.voters.broadcast(cx, &own_vote),
                    Some(Recipients::Sender) => self.voters.send_message(cx, received.from, &own_vote),
                    None => {}
                }
            }
            role if received.peer_state == PeerState::Looking => {
                let (round, vote) = self.vote;
                let own_vote = Notification { from: self.config.id, peer_state: role.peer_state(), round, vote };
                self.voters.send_message(cx, received.from, &own_vote);
            }
            _ => {}
        }
    }

    /// Advances the current role and checks its timers.
    pub(super) fn poll_quorum(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        match &mut self.role {
            Role::Standalone(_) => {}
            Role::Looking(election) => {
                if election.poll_notification_timer(now) {
                    let own_vote = election.notification();
                    self.voters.broadcast(cx, &own_vote);
                }
                if let Some((leader, round)) = election.outcome(now) {
                    self.vote = (round, Vote { leader, ..election.notification().vote });
                    self.finish_election(cx, leader);
                }
            }
            Role::Following(follower) => {
                let limit = if follower.is_serving { self.config.sync_limit } else { self.config.init_limit };
                if now.millis_since(follower.last_received) > limit * self.config.tick_ms {
                    return self.start_election(cx);
                }
                if let Some(epoch) = follower.unacknowledged.take_if(|_| self.disk.is_idle()) {
                    follower.send_message(cx, &Packet::Ack { zxid: crate::quorum::first_zxid(epoch) });
                }
            }
            Role::Leading(_) => self.lead(cx),
        }
    }

    /// Becomes the leader or a follower after an election.
    fn finish_election(&mut self, cx: &mut Context<'_>, leader: u32) {
        let now = cx.now();
        let pending_learners = std::mem::take(&mut self.pending_learners);
        if leader == self.config.id {
            let mut state = Leader::new(self.config.members.len(), now);
            for connection in pending_learners.keys() {
                state
                    .learners
                    .insert(*connection, Learner { id: 0, stage: Stage::Initial, acked: 0, last_received: now });
            }
            self.role = Role::Leading(Box::new(state));
            for (connection, packets) in pending_learners {
                packets.into_iter().for_each(|packet| self.handle_learner(cx, connection, packet));
            }
            return self.lead(cx);
        }
        pending_learners.into_keys().for_each(|connection| cx.close(connection));
        let Some(member) = self.config.members.iter().find(|member| member.id == leader) else { return };
        let connection = cx.connect(&member.host, member.quorum_port);
        self.role = Role::Following(Follower::new(connection, now));
    }

    /// The next deadline of the current role.
    pub(super) fn next_quorum_wakeup(&self) -> Option<Time> {
        match &self.role {
            Role::Standalone(_) => None,
            Role::Looking(election) => Some(election.next_wakeup()),
            Role::Following(follower) => {
                let limit = if follower.is_serving { self.config.sync_limit } else { self.config.init_limit };
                Some(follower.last_received.plus_millis(limit * self.config.tick_ms + 1))
            }
            Role::Leading(leader) => Some(leader.tick_at),
        }
    }
}
