//! Turns write requests into transactions on the leader or standalone server (`PrepRequestProcessor`, `SessionTracker`).
//!
//! Requests are validated against a tree that includes uncommitted proposals. Zxids are assigned here, without gaps.

use super::config::{Release, ServerConfig};
use crate::ZkError;
use crate::acl::Id;
use crate::jute::Reader;
use crate::message::{Op, Request};
use crate::sessions::Sessions;
use crate::tree::{Requester, Tree};
use crate::txn::{Change, Txn};
use bytes::Bytes;
use ottla_world::Time;

/// A write request submitted to the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Submission {
    /// The server that received the request.
    pub(crate) server: u32,
    pub(crate) session: i64,
    /// The client's xid.
    pub(crate) cxid: i32,
    pub(crate) op: Op,
    /// The encoded request body.
    pub(crate) body: Bytes,
    /// The client's authenticated identities.
    pub(crate) ids: Vec<Id>,
}

/// The write processor of the leader or standalone server.
#[derive(Clone, Debug)]
pub(crate) struct Primary {
    /// The tree with all proposals applied, including uncommitted ones.
    tree: Tree,
    pub(crate) sessions: Sessions,
    release: Release,
}

impl Primary {
    /// Starts from `tree` and restarts the timeouts of all its sessions.
    pub(crate) fn new(tree: Tree, config: &ServerConfig, now: Time) -> Primary {
        let mut sessions = Sessions::new(config.tick_ms);
        for (id, timeout_ms) in tree.sessions() {
            sessions.track(now, *id, *timeout_ms, config.id);
        }
        Primary { tree, sessions, release: config.release }
    }

    /// Converts a request to a transaction. A failed request also consumes a zxid.
    pub(crate) fn decide(&mut self, now: Time, wall_ms: i64, submission: &Submission) -> Txn {
        let Submission { session, cxid, .. } = *submission;
        let zxid = self.tree.zxid() + 1;
        let mut txn = Txn { session, cxid, zxid, time: wall_ms, change: Change::Failed(ZkError::SystemError) };
        txn.change = self.change(now, submission, &txn).unwrap_or_else(Change::Failed);
        self.tree.apply(&txn);
        txn
    }

    fn change(&mut self, now: Time, submission: &Submission, header: &Txn) -> Result<Change, ZkError> {
        let mut fields = Reader::new(submission.body.clone());
        if submission.op == Op::CreateSession {
            let timeout_ms = fields.int().map_err(|_| ZkError::MarshallingError)?;
            self.sessions.track(now, submission.session, timeout_ms, submission.server);
            return Ok(Change::CreateSession { timeout_ms });
        }
        let mut request = Request::read(submission.op, &mut fields)?;
        if request == Request::CloseSession {
            self.sessions.close(submission.session);
            return Ok(Change::CloseSession);
        }
        match self.sessions.server_of(submission.session) {
            // The leader itself deletes empty containers, without a session.
            None if submission.session == 0 && submission.op == Op::DeleteContainer => {}
            None => return Err(ZkError::SessionExpired),
            Some(server) if server != submission.server => return Err(ZkError::SessionMoved),
            Some(_) => {}
        }
        if let Request::Multi(parts) = &mut request
            && self.release < Release::V3_8
        {
            parts.iter_mut().for_each(omit_stat);
        }
        let requester = Requester { session: submission.session, ids: &submission.ids };
        match &request {
            Request::Multi(parts) => Ok(self.tree.decide_multi(requester, parts, header)),
            _ => self.tree.decide(requester, &request),
        }
    }

    /// The container znodes that once had children and are now empty.
    pub(crate) fn empty_containers(&self) -> Vec<String> {
        let is_empty_container = |node: &crate::tree::Node| {
            node.stored.ephemeral_owner == crate::tree::CONTAINER_OWNER
                && node.stored.cversion > 0
                && node.children().len() == 0
        };
        self.tree.nodes().filter(|(_, node)| is_empty_container(node)).map(|(path, _)| path.to_owned()).collect()
    }
}

/// Makes a create request return no stat, as ZooKeeper 3.5 does inside a multi.
fn omit_stat(part: &mut Request) {
    if let Request::Create { with_stat, .. } = part {
        *with_stat = false;
    }
}
