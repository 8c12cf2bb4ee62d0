//! What a leader does: it opens an epoch, tells each follower what it lacks, and commits what a majority has flushed.

use super::primary::Primary;
use super::role::Role;
use super::running::Running;
use crate::jute::Writer;
use crate::log::{Epoch, snapshot};
use crate::quorum::{Packet, Stage};
use ottla_world::{ConnectionId, Context};

impl Running {
    /// Goes as far as its followers let it.
    pub(super) fn lead(&mut self, cx: &mut Context<'_>) {
        self.open_epoch(cx);
        self.agree(cx);
        let Role::Leading(leader) = &mut self.role else { return };
        if !leader.serves && leader.is_established() && self.disk.is_idle() {
            leader.serves = true;
            leader.committed = leader.first_zxid();
            self.epoch_zxid = leader.committed;
            let zxid = leader.committed;
            leader.tell_all(cx, &Packet::UpToDate { zxid });
        }
        if leader.serves {
            let own = if self.disk.is_idle() { self.history.last().max(self.epoch_zxid) } else { self.disk.flushed };
            let zxid = leader.flushed_by_majority(own);
            if zxid > leader.committed {
                leader.committed = zxid;
                leader.tell_all(cx, &Packet::Commit { zxid });
            }
        }
        self.tick(cx);
    }

    /// Its epoch is later than all that a majority knows.
    fn open_epoch(&mut self, cx: &mut Context<'_>) {
        let Role::Leading(leader) = &mut self.role else { return };
        if leader.epoch == 0 && leader.has_majority(|learner| learner.stage > Stage::Silent) {
            let known = leader.learners.values().filter_map(|learner| match learner.stage {
                Stage::Known { epoch } => Some(epoch),
                _ => None,
            });
            let own = self.storage.epoch(cx.disk(), Epoch::Accepted);
            leader.epoch = known.chain([own]).max().unwrap_or(0) + 1;
            drop(self.storage.set_epoch(cx.disk(), Epoch::Accepted, leader.epoch));
        }
        if leader.epoch > 0 {
            let epoch = leader.epoch;
            for (connection, learner) in &mut leader.learners {
                if matches!(learner.stage, Stage::Known { .. }) {
                    learner.stage = Stage::EpochSent;
                    cx.send(*connection, Writer::record(&Packet::LeaderInfo { epoch }));
                }
            }
        }
    }

    /// Once a majority has agreed to the epoch, it decides, and tells each what it lacks.
    fn agree(&mut self, cx: &mut Context<'_>) {
        let Role::Leading(leader) = &mut self.role else { return };
        let agreed: Vec<(ConnectionId, (i64, i64))> = leader
            .learners
            .iter()
            .filter_map(|(connection, learner)| match learner.stage {
                Stage::Agreed { epoch, zxid } => Some((*connection, (epoch, zxid))),
                _ => None,
            })
            .collect();
        if leader.primary.is_none() && leader.epoch > 0 && leader.has_majority(|l| l.stage > Stage::EpochSent) {
            let own = (self.storage.epoch(cx.disk(), Epoch::Current), self.history.last());
            if agreed.iter().any(|(_, theirs)| *theirs > own) {
                // That one should lead.
                return self.look(cx);
            }
            drop(self.storage.set_epoch(cx.disk(), Epoch::Current, leader.epoch));
            let mut tree = self.tree.clone();
            tree.set_zxid(leader.first_zxid());
            leader.primary = Some(Primary::new(tree, &self.config, cx.now()));
        }
        if leader.primary.is_some() {
            agreed.into_iter().for_each(|(connection, (_, zxid))| self.synchronize(cx, connection, zxid));
        }
    }

    /// Tells a follower what it lacks, or has too much.
    fn synchronize(&mut self, cx: &mut Context<'_>, connection: ConnectionId, zxid: i64) {
        let mut tell = |packet: &Packet| cx.send(connection, Writer::record(packet));
        if let Some((shared, txns)) = self.history.since(zxid) {
            if shared != zxid {
                tell(&Packet::Trunc { zxid: shared });
            }
            txns.for_each(|txn| tell(&Packet::Proposal(txn.clone())));
        } else {
            tell(&Packet::Snap { zxid: self.applied, tree: snapshot::write(&self.tree) });
            self.outstanding.iter().for_each(|txn| tell(&Packet::Proposal(txn.clone())));
        }
        if let Role::Leading(leader) = &mut self.role
            && let Some(learner) = leader.learners.get_mut(&connection)
        {
            learner.stage = Stage::Syncing;
            tell(&Packet::NewLeader { epoch: leader.epoch });
        }
    }

    /// Shows that it is there, and looks whether enough followers are.
    fn tick(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        let Role::Leading(leader) = &mut self.role else { return };
        if leader.tick_at > now {
            return;
        }
        leader.tick_at = now.plus_millis(self.config.tick_ms / 2);
        leader.tell_all(cx, &Packet::Ping(Vec::new()));
        let is_there =
            |heard: ottla_world::Time| now.millis_since(heard) <= self.config.sync_limit * self.config.tick_ms;
        let is_late = now.millis_since(leader.since) > self.config.init_limit * self.config.tick_ms;
        let follow = leader.has_majority(|learner| learner.stage == Stage::Synced && is_there(learner.heard));
        if !follow && (leader.serves || is_late) {
            self.look(cx);
        }
    }

    /// Takes what a follower says.
    pub(super) fn handle_learner(&mut self, cx: &mut Context<'_>, connection: ConnectionId, packet: Packet) {
        let Role::Leading(leader) = &mut self.role else { return };
        let (serves, committed, first) = (leader.serves, leader.committed, leader.first_zxid());
        let Some(learner) = leader.learners.get_mut(&connection) else { return };
        learner.heard = cx.now();
        let server = learner.id;
        match packet {
            Packet::FollowerInfo { epoch, id } => {
                learner.id = id;
                learner.stage = Stage::Known { epoch };
            }
            Packet::AckEpoch { epoch, zxid } if learner.stage == Stage::EpochSent => {
                learner.stage = Stage::Agreed { epoch, zxid };
            }
            Packet::Ack { zxid } => {
                learner.acked = learner.acked.max(zxid);
                if learner.stage == Stage::Syncing && first > 0 && zxid >= first {
                    learner.stage = Stage::Synced;
                    if serves {
                        cx.send(connection, Writer::record(&Packet::UpToDate { zxid: committed }));
                    }
                }
            }
            Packet::Ping(sessions) => {
                if let Some(primary) = self.role.deciding() {
                    sessions.into_iter().for_each(|session| _ = primary.sessions.touch(cx.now(), session));
                }
            }
            Packet::Revalidate { session, .. } => {
                let goes_on = self.role.deciding().is_some_and(|primary| {
                    primary.sessions.move_to(session, server);
                    primary.sessions.touch(cx.now(), session)
                });
                cx.send(connection, Writer::record(&Packet::Revalidate { session, goes_on }));
            }
            Packet::Request(submission) => self.submit(cx, super::Submission { server, ..submission }),
            // What was committed before was sent before.
            Packet::Sync { .. } => cx.send(connection, Writer::record(&packet)),
            _ => {}
        }
    }
}
