//! A follower's handling of packets from the leader.

use super::role::Role;
use super::running::Running;
use crate::log::{Epoch, snapshot};
use crate::message::Op;
use crate::quorum::{History, Packet, first_zxid};
use bytes::Bytes;
use ottla_world::Context;

impl Running {
    /// Handles a packet from the leader.
    pub(super) fn handle_leader(&mut self, cx: &mut Context<'_>, packet: Packet) {
        let Role::Following(follower) = &mut self.role else { return };
        follower.last_received = cx.now();
        match packet {
            Packet::LeaderInfo { epoch } => {
                if epoch < self.storage.epoch(cx.disk(), Epoch::Accepted) {
                    return self.start_election(cx);
                }
                drop(self.storage.set_epoch(cx.disk(), Epoch::Accepted, epoch));
                let current = self.storage.epoch(cx.disk(), Epoch::Current);
                follower.send_message(cx, &Packet::AckEpoch { epoch: current, zxid: self.history.last() });
            }
            Packet::Trunc { zxid } => self.truncate(cx, zxid),
            Packet::Snap { zxid, tree } => self.install_snapshot(cx, zxid, tree),
            Packet::Proposal(txn) => self.write(cx, txn),
            Packet::Commit { zxid } => follower.committed = follower.committed.max(zxid),
            Packet::NewLeader { epoch } => {
                drop(self.storage.set_epoch(cx.disk(), Epoch::Current, epoch));
                self.epoch_zxid = first_zxid(epoch);
                follower.unacknowledged = Some(epoch);
            }
            Packet::UpToDate { zxid } => {
                follower.committed = follower.committed.max(zxid);
                follower.is_serving = true;
            }
            Packet::Ping(_) => {
                let touched = std::mem::take(&mut follower.touched).into_iter().collect();
                follower.send_message(cx, &Packet::Ping(touched));
            }
            Packet::Revalidate { session, is_valid } => {
                self.session_connection(session)
                    .into_iter()
                    .for_each(|client| self.finish_session_init(cx, client, is_valid));
            }
            Packet::Sync { session, cxid } => self.complete_sync(cx, session, cxid),
            _ => {}
        }
    }

    /// Discards the transactions after `zxid`, which the leader does not have.
    fn truncate(&mut self, cx: &mut Context<'_>, zxid: i64) {
        match self.storage.truncate(cx.disk(), zxid) {
            Ok(true) => {}
            // A snapshot already includes later transactions. Delete all logs and snapshots, so that the leader does a full
            // sync.
            Ok(false) => self.storage.clear(cx.disk()),
            // `ServerNode` detects the disk error and exits.
            Err(_) => return,
        }
        self.outstanding.clear();
        (self.tree, self.history) = self.storage.recover(cx.disk());
        self.applied = self.tree.zxid();
        if self.history.last() != zxid {
            self.start_election(cx);
        }
    }

    /// Replaces the local state with the leader's snapshot.
    fn install_snapshot(&mut self, cx: &mut Context<'_>, zxid: i64, tree: Bytes) {
        let Some(tree) = snapshot::read(tree, zxid) else { return self.start_election(cx) };
        // `ServerNode` detects any disk error and exits.
        drop(self.storage.replace_all(cx.disk(), &tree));
        self.outstanding.clear();
        self.history = History::after(zxid);
        self.applied = zxid;
        self.tree = tree;
    }

    /// Completes a client's Sync request when the leader echoes it. Its response still waits for the writes before it.
    fn complete_sync(&mut self, cx: &mut Context<'_>, session: i64, cxid: i32) {
        let Some(connection) = self.session_connection(session) else { return };
        let Some(client) = self.clients.get_mut(&connection) else { return };
        let sync = client.queue.iter_mut().find(|pending| pending.op == Op::Sync && pending.xid == cxid);
        sync.into_iter().for_each(|pending| pending.is_blocked = false);
        self.process_queue(cx, connection);
    }
}
