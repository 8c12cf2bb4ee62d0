//! The leader's protocol: establishes an epoch, synchronizes followers and commits transactions that a majority has flushed.

use super::primary::Primary;
use super::role::Role;
use super::running::Running;
use crate::jute::Writer;
use crate::log::{Epoch, snapshot};
use crate::quorum::{Packet, Stage};
use ottla_world::{ConnectionId, Context};

impl Running {
    /// Advances epoch negotiation, synchronization and the commit point.
    pub(super) fn lead(&mut self, cx: &mut Context<'_>) {
        self.propose_epoch(cx);
        self.process_epoch_acks(cx);
        let Role::Leading(leader) = &mut self.role else { return };
        if !leader.is_serving && leader.is_established() && self.disk.is_idle() {
            leader.is_serving = true;
            leader.committed = leader.first_zxid();
            self.epoch_zxid = leader.committed;
            let zxid = leader.committed;
            leader.broadcast(cx, &Packet::UpToDate { zxid });
        }
        if leader.is_serving {
            let own = if self.disk.is_idle() { self.history.last().max(self.epoch_zxid) } else { self.disk.flushed };
            let zxid = leader.flushed_by_majority(own);
            if zxid > leader.committed {
                leader.committed = zxid;
                leader.broadcast(cx, &Packet::Commit { zxid });
            }
        }
        self.tick(cx);
    }

    /// Once a majority has reported its accepted epochs, chooses a higher epoch and proposes it to the followers.
    fn propose_epoch(&mut self, cx: &mut Context<'_>) {
        let Role::Leading(leader) = &mut self.role else { return };
        if leader.epoch == 0 && leader.has_majority(|learner| learner.stage > Stage::Initial) {
            let accepted_epochs = leader.learners.values().filter_map(|learner| match learner.stage {
                Stage::InfoReceived { epoch } => Some(epoch),
                _ => None,
            });
            let own = self.storage.epoch(cx.disk(), Epoch::Accepted);
            leader.epoch = accepted_epochs.chain([own]).max().unwrap_or(0) + 1;
            drop(self.storage.set_epoch(cx.disk(), Epoch::Accepted, leader.epoch));
        }
        if leader.epoch > 0 {
            let epoch = leader.epoch;
            for (connection, learner) in &mut leader.learners {
                if matches!(learner.stage, Stage::InfoReceived { .. }) {
                    learner.stage = Stage::EpochSent;
                    cx.send(*connection, Writer::record(&Packet::LeaderInfo { epoch }));
                }
            }
        }
    }

    /// Once a majority has accepted the epoch, creates the write processor and synchronizes the followers.
    fn process_epoch_acks(&mut self, cx: &mut Context<'_>) {
        let Role::Leading(leader) = &mut self.role else { return };
        let epoch_acks: Vec<(ConnectionId, (i64, i64))> = leader
            .learners
            .iter()
            .filter_map(|(connection, learner)| match learner.stage {
                Stage::EpochAcked { epoch, zxid } => Some((*connection, (epoch, zxid))),
                _ => None,
            })
            .collect();
        if leader.primary.is_none() && leader.epoch > 0 && leader.has_majority(|l| l.stage > Stage::EpochSent) {
            let own = (self.storage.epoch(cx.disk(), Epoch::Current), self.history.last());
            if epoch_acks.iter().any(|(_, follower_state)| *follower_state > own) {
                // A follower is ahead of this server and should be the leader.
                return self.start_election(cx);
            }
            drop(self.storage.set_epoch(cx.disk(), Epoch::Current, leader.epoch));
            let mut tree = self.tree.clone();
            tree.set_zxid(leader.first_zxid());
            leader.primary = Some(Primary::new(tree, &self.config, cx.now()));
        }
        if leader.primary.is_some() {
            epoch_acks.into_iter().for_each(|(connection, (_, zxid))| self.synchronize(cx, connection, zxid));
        }
    }

    /// Sends a follower its missing transactions, preceded by a truncation or a snapshot if necessary.
    fn synchronize(&mut self, cx: &mut Context<'_>, connection: ConnectionId, zxid: i64) {
        let mut send_message = |packet: &Packet| cx.send(connection, Writer::record(packet));
        if let Some((common_zxid, txns)) = self.history.since(zxid) {
            if common_zxid != zxid {
                send_message(&Packet::Trunc { zxid: common_zxid });
            }
            txns.for_each(|txn| send_message(&Packet::Proposal(txn.clone())));
        } else {
            send_message(&Packet::Snap { zxid: self.applied, tree: snapshot::write(&self.tree) });
            self.outstanding.iter().for_each(|txn| send_message(&Packet::Proposal(txn.clone())));
        }
        if let Role::Leading(leader) = &mut self.role
            && let Some(learner) = leader.learners.get_mut(&connection)
        {
            learner.stage = Stage::Syncing;
            send_message(&Packet::NewLeader { epoch: leader.epoch });
        }
    }

    /// Pings the followers every half tick. Starts an election if the leader has lost its quorum, or has not reached one within
    /// `initLimit`.
    fn tick(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        let Role::Leading(leader) = &mut self.role else { return };
        if leader.tick_at > now {
            return;
        }
        leader.tick_at = now.plus_millis(self.config.tick_ms / 2);
        leader.broadcast(cx, &Packet::Ping(Vec::new()));
        let is_alive = |last_received: ottla_world::Time| {
            now.millis_since(last_received) <= self.config.sync_limit * self.config.tick_ms
        };
        let init_timed_out = now.millis_since(leader.since) > self.config.init_limit * self.config.tick_ms;
        let has_quorum =
            leader.has_majority(|learner| learner.stage == Stage::Synced && is_alive(learner.last_received));
        if !has_quorum && (leader.is_serving || init_timed_out) {
            self.start_election(cx);
        }
    }

    /// Handles a packet from a follower.
    pub(super) fn handle_learner(&mut self, cx: &mut Context<'_>, connection: ConnectionId, packet: Packet) {
        let Role::Leading(leader) = &mut self.role else { return };
        let (is_serving, committed, first) = (leader.is_serving, leader.committed, leader.first_zxid());
        let Some(learner) = leader.learners.get_mut(&connection) else { return };
        learner.last_received = cx.now();
        let server = learner.id;
        match packet {
            Packet::FollowerInfo { epoch, id } => {
                learner.id = id;
                learner.stage = Stage::InfoReceived { epoch };
            }
            Packet::AckEpoch { epoch, zxid } if learner.stage == Stage::EpochSent => {
                learner.stage = Stage::EpochAcked { epoch, zxid };
            }
            Packet::Ack { zxid } => {
                learner.acked = learner.acked.max(zxid);
                if learner.stage == Stage::Syncing && first > 0 && zxid >= first {
                    learner.stage = Stage::Synced;
                    if is_serving {
                        cx.send(connection, Writer::record(&Packet::UpToDate { zxid: committed }));
                    }
                }
            }
            Packet::Ping(sessions) => {
                if let Some(primary) = self.role.primary_mut() {
                    sessions.into_iter().for_each(|session| _ = primary.sessions.touch(cx.now(), session));
                }
            }
            Packet::Revalidate { session, .. } => {
                let is_valid = self.role.primary_mut().is_some_and(|primary| {
                    primary.sessions.move_to(session, server);
                    primary.sessions.touch(cx.now(), session)
                });
                cx.send(connection, Writer::record(&Packet::Revalidate { session, is_valid }));
            }
            Packet::Request(submission) => self.submit(cx, super::Submission { server, ..submission }),
            // All earlier commits have already been sent on this connection.
            Packet::Sync { .. } => cx.send(connection, Writer::record(&packet)),
            _ => {}
        }
    }
}
