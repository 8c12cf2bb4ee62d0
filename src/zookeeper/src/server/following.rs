//! What a follower does with what its leader says.

use super::client::PendingRequest;
use super::role::Role;
use super::running::Running;
use crate::log::{Epoch, snapshot};
use crate::message::{Answer, Request};
use crate::quorum::{History, Packet, first_zxid};
use bytes::Bytes;
use ottla_world::Context;

impl Running {
    /// Takes what the leader says.
    pub(super) fn handle_leader(&mut self, cx: &mut Context<'_>, packet: Packet) {
        let Role::Following(follower) = &mut self.role else { return };
        follower.heard = cx.now();
        match packet {
            Packet::LeaderInfo { epoch } => {
                if epoch < self.storage.epoch(cx.disk(), Epoch::Accepted) {
                    return self.look(cx);
                }
                drop(self.storage.set_epoch(cx.disk(), Epoch::Accepted, epoch));
                let current = self.storage.epoch(cx.disk(), Epoch::Current);
                follower.tell(cx, &Packet::AckEpoch { epoch: current, zxid: self.history.last() });
            }
            Packet::Trunc { zxid } => self.truncate(cx, zxid),
            Packet::Snap { zxid, tree } => self.take_tree(cx, zxid, tree),
            Packet::Proposal(txn) => self.write(cx, txn),
            Packet::Commit { zxid } => follower.committed = follower.committed.max(zxid),
            Packet::NewLeader { epoch } => {
                drop(self.storage.set_epoch(cx.disk(), Epoch::Current, epoch));
                self.epoch_zxid = first_zxid(epoch);
                follower.unacknowledged = Some(epoch);
            }
            Packet::UpToDate { zxid } => {
                follower.committed = follower.committed.max(zxid);
                follower.serves = true;
            }
            Packet::Ping(_) => {
                let touched = std::mem::take(&mut follower.touched).into_iter().collect();
                follower.tell(cx, &Packet::Ping(touched));
            }
            Packet::Revalidate { session, goes_on } => {
                self.client_of(session).into_iter().for_each(|client| self.open(cx, client, goes_on));
            }
            Packet::Sync { session, cxid } => self.synced(cx, session, cxid),
            _ => {}
        }
    }

    /// Forgets what the leader does not have.
    fn truncate(&mut self, cx: &mut Context<'_>, zxid: i64) {
        match self.storage.truncate(cx.disk(), zxid) {
            Ok(true) => {}
            // A snapshot has it, too: the leader sends all once this server has nothing.
            Ok(false) => self.storage.clear(cx.disk()),
            // The node ends.
            Err(_) => return,
        }
        self.outstanding.clear();
        (self.tree, self.history) = self.storage.recover(cx.disk());
        self.applied = self.tree.zxid();
        if self.history.last() != zxid {
            self.look(cx);
        }
    }

    /// Takes the whole tree of the leader.
    fn take_tree(&mut self, cx: &mut Context<'_>, zxid: i64, tree: Bytes) {
        let Some(tree) = snapshot::read(tree, zxid) else { return self.look(cx) };
        // Its error, if there is one, is found by the node, which ends.
        drop(self.storage.replace_all(cx.disk(), &tree));
        self.outstanding.clear();
        self.history = History::after(zxid);
        self.applied = zxid;
        self.tree = tree;
    }

    /// A client that wanted to see all that is committed can.
    fn synced(&mut self, cx: &mut Context<'_>, session: i64, cxid: i32) {
        let Some(connection) = self.client_of(session) else { return };
        let Some(client) = self.clients.get_mut(&connection) else { return };
        let Some(asked) = client.queue.pop_front_if(|asked| asked.waits && asked.xid == cxid) else { return };
        if let PendingRequest { request: Ok(Request::Sync { path }), .. } = &asked {
            let answer = Ok(Answer::Synced { path: path.clone() });
            self.answer(cx, connection, &asked, &answer);
        }
        self.serve(cx, connection);
    }
}
