//! A server among others: how it finds a leader, and what it does once one is found (`QuorumPeer`).

use super::role::Role;
use super::running::Running;
use crate::jute::{Reader, Record};
use crate::log::Epoch;
use crate::quorum::{Election, Follower, Leader, Learner, Notification, Packet, PeerState, Recipients, Stage, Vote};
use bytes::Bytes;
use ottla_world::{ConnectionId, Context, Input, Time};

impl Running {
    /// Takes its place among the others.
    pub(super) fn join(&mut self, cx: &mut Context<'_>) {
        if let Some(own) = self.config.members.iter().find(|member| member.id == self.config.id) {
            cx.listen(own.quorum_port);
            cx.listen(own.election_port);
        }
        self.look(cx);
    }

    /// Looks for a leader. Clients must find another server; what is in the log stays there until a leader says otherwise.
    pub(super) fn look(&mut self, cx: &mut Context<'_>) {
        let clients: Vec<ConnectionId> = self.clients.keys().copied().collect();
        clients.into_iter().for_each(|client| self.end(cx, Some(client)));
        match &self.role {
            Role::Following(follower) => cx.close(follower.connection),
            Role::Leading(leader) => leader.learners.keys().for_each(|learner| cx.close(*learner)),
            Role::Alone(_) | Role::Looking(_) => {}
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

    /// Takes an input that is between servers; false if it is for somebody else.
    pub(super) fn handle_quorum(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        if self.config.members.is_empty() || self.voters.handle(cx, input) {
            return !self.config.members.is_empty();
        }
        match input {
            Input::Accepted { connection, port, .. } if *port != self.config.client_port => {
                self.meet(cx, *connection, *port);
                true
            }
            Input::Connected { connection } => {
                if let Role::Following(follower) = &mut self.role
                    && follower.connection == *connection
                {
                    follower.is_open = true;
                    let epoch = self.storage.epoch(cx.disk(), Epoch::Accepted);
                    follower.tell(cx, &Packet::FollowerInfo { epoch, id: self.config.id });
                }
                true
            }
            Input::Frame { connection, frame } => self.read_other(cx, *connection, frame),
            Input::Closed { connection } | Input::ConnectFailed { connection, .. } => self.lose_other(cx, *connection),
            _ => false,
        }
    }

    fn meet(&mut self, cx: &mut Context<'_>, connection: ConnectionId, port: u16) {
        let is_election = self.config.members.iter().any(|member| member.election_port == port);
        match &mut self.role {
            _ if is_election => self.callers.push(connection),
            Role::Leading(leader) => {
                let learner = Learner { id: 0, stage: Stage::Silent, acked: 0, heard: cx.now() };
                leader.learners.insert(connection, learner);
            }
            // It may know better than this server that this one leads.
            Role::Looking(_) => _ = self.early.insert(connection, Vec::new()),
            Role::Alone(_) | Role::Following(_) => cx.close(connection),
        }
    }

    fn read_other(&mut self, cx: &mut Context<'_>, connection: ConnectionId, frame: &Bytes) -> bool {
        let mut reader = Reader::new(frame.clone());
        if self.callers.contains(&connection) {
            if let Ok(heard) = Notification::read(&mut reader) {
                self.hear(cx, &heard);
            }
            return true;
        }
        if let Some(said) = self.early.get_mut(&connection) {
            said.extend(Packet::read(&mut reader));
            return true;
        }
        match &self.role {
            Role::Following(follower) if follower.connection == connection => match Packet::read(&mut reader) {
                Ok(packet) => self.handle_leader(cx, packet),
                Err(_) => self.look(cx),
            },
            Role::Leading(leader) if leader.learners.contains_key(&connection) => match Packet::read(&mut reader) {
                Ok(packet) => self.handle_learner(cx, connection, packet),
                Err(_) => _ = self.lose_other(cx, connection),
            },
            _ => return false,
        }
        true
    }

    fn lose_other(&mut self, cx: &mut Context<'_>, connection: ConnectionId) -> bool {
        let callers = self.callers.len();
        self.callers.retain(|caller| *caller != connection);
        if self.callers.len() < callers || self.early.remove(&connection).is_some() {
            return true;
        }
        match &mut self.role {
            Role::Following(follower) if follower.connection == connection => {
                self.look(cx);
                true
            }
            Role::Leading(leader) => leader.learners.remove(&connection).is_some(),
            _ => false,
        }
    }

    /// Hears how another server votes.
    fn hear(&mut self, cx: &mut Context<'_>, heard: &Notification) {
        match &mut self.role {
            Role::Looking(election) => {
                let tell = election.hear(cx.now(), heard);
                let said = election.notification();
                match tell {
                    Some(Recipients::All) => self.voters.tell_all(cx, &said),
                    Some(Recipients::Sender) => self.voters.tell(cx, heard.from, &said),
                    None => {}
                }
            }
            role if heard.standing == PeerState::Looking => {
                let (round, vote) = self.vote;
                let said = Notification { from: self.config.id, standing: role.standing(), round, vote };
                self.voters.tell(cx, heard.from, &said);
            }
            _ => {}
        }
    }

    /// Does what time or others have made due.
    pub(super) fn poll_quorum(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        match &mut self.role {
            Role::Alone(_) => {}
            Role::Looking(election) => {
                if election.is_call_due(now) {
                    let said = election.notification();
                    self.voters.tell_all(cx, &said);
                }
                if let Some((leader, round)) = election.outcome(now) {
                    self.vote = (round, Vote { leader, ..election.notification().vote });
                    self.settle(cx, leader);
                }
            }
            Role::Following(follower) => {
                let limit = if follower.serves { self.config.sync_limit } else { self.config.init_limit };
                if now.millis_since(follower.heard) > limit * self.config.tick_ms {
                    return self.look(cx);
                }
                if let Some(epoch) = follower.unacknowledged.take_if(|_| self.disk.is_idle()) {
                    follower.tell(cx, &Packet::Ack { zxid: crate::quorum::first_zxid(epoch) });
                }
            }
            Role::Leading(_) => self.lead(cx),
        }
    }

    /// A leader is found.
    fn settle(&mut self, cx: &mut Context<'_>, leader: u32) {
        let now = cx.now();
        let early = std::mem::take(&mut self.early);
        if leader == self.config.id {
            let mut own = Leader::new(self.config.members.len(), now);
            for connection in early.keys() {
                own.learners.insert(*connection, Learner { id: 0, stage: Stage::Silent, acked: 0, heard: now });
            }
            self.role = Role::Leading(Box::new(own));
            for (connection, said) in early {
                said.into_iter().for_each(|packet| self.handle_learner(cx, connection, packet));
            }
            return self.lead(cx);
        }
        early.into_keys().for_each(|connection| cx.close(connection));
        let Some(member) = self.config.members.iter().find(|member| member.id == leader) else { return };
        let connection = cx.connect(&member.host, member.quorum_port);
        self.role = Role::Following(Follower::new(connection, now));
    }

    /// When time alone changes something between servers.
    pub(super) fn next_quorum_wakeup(&self) -> Option<Time> {
        match &self.role {
            Role::Alone(_) => None,
            Role::Looking(election) => Some(election.next_wakeup()),
            Role::Following(follower) => {
                let limit = if follower.serves { self.config.sync_limit } else { self.config.init_limit };
                Some(follower.heard.plus_millis(limit * self.config.tick_ms + 1))
            }
            Role::Leading(leader) => Some(leader.tick_at),
        }
    }
}
