//! The server that decides: the one that is alone, or the leader (`PrepRequestProcessor`, `SessionTracker`).
//!
//! Serves `running`. Invariant: it decides on the tree as it will be once all that is decided is done; transactions get their numbers here,
//! without gaps.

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

/// A request that writes, as it comes to whoever decides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Submission {
    /// The server whose client asks.
    pub(crate) server: u32,
    pub(crate) session: i64,
    /// The request's number.
    pub(crate) cxid: i32,
    pub(crate) op: Op,
    /// Its fields as they came.
    pub(crate) body: Bytes,
    /// Who the client is known to be.
    pub(crate) ids: Vec<Id>,
}

/// Whoever decides.
#[derive(Clone, Debug)]
pub(crate) struct Primary {
    /// With all that is decided, also what is not committed yet.
    tree: Tree,
    pub(crate) sessions: Sessions,
    release: Release,
}

impl Primary {
    /// Decides from now on, on all that is in this tree; its sessions get their full time anew.
    pub(crate) fn new(tree: Tree, config: &ServerConfig, now: Time) -> Primary {
        let mut sessions = Sessions::new(config.tick_ms);
        for (id, timeout_ms) in tree.sessions() {
            sessions.track(now, *id, *timeout_ms, config.id);
        }
        Primary { tree, sessions, release: config.release }
    }

    /// The transaction that a request becomes; its number is used, also if it changes nothing.
    pub(crate) fn decide(&mut self, now: Time, wall_ms: i64, asked: &Submission) -> Txn {
        let Submission { session, cxid, .. } = *asked;
        let zxid = self.tree.zxid() + 1;
        let mut txn = Txn { session, cxid, zxid, time: wall_ms, change: Change::Failed(ZkError::SystemError) };
        txn.change = self.change(now, asked, &txn).unwrap_or_else(Change::Failed);
        self.tree.apply(&txn);
        txn
    }

    fn change(&mut self, now: Time, asked: &Submission, number: &Txn) -> Result<Change, ZkError> {
        let mut fields = Reader::new(asked.body.clone());
        if asked.op == Op::CreateSession {
            let timeout_ms = fields.int().map_err(|_| ZkError::MarshallingError)?;
            self.sessions.track(now, asked.session, timeout_ms, asked.server);
            return Ok(Change::CreateSession { timeout_ms });
        }
        let mut request = Request::read(asked.op, &mut fields)?;
        if request == Request::CloseSession {
            self.sessions.close(asked.session);
            return Ok(Change::CloseSession);
        }
        match self.sessions.server_of(asked.session) {
            None => return Err(ZkError::SessionExpired),
            Some(server) if server != asked.server => return Err(ZkError::SessionMoved),
            Some(_) => {}
        }
        if let Request::Multi(parts) = &mut request
            && self.release < Release::V3_8
        {
            parts.iter_mut().for_each(forget_stat);
        }
        let asker = Requester { session: asked.session, ids: &asked.ids };
        match &request {
            Request::Multi(parts) => Ok(self.tree.decide_multi(asker, parts, number)),
            _ => self.tree.decide(asker, &request),
        }
    }

    /// The containers that have had children and have none any more.
    pub(crate) fn empty_containers(&self) -> Vec<String> {
        let is_done = |node: &crate::tree::Node| {
            node.stored.ephemeral_owner == crate::tree::CONTAINER_OWNER
                && node.stored.cversion > 0
                && node.children().len() == 0
        };
        self.tree.nodes().filter(|(_, node)| is_done(node)).map(|(path, _)| path.to_owned()).collect()
    }
}

/// Old servers tell the stat of a new node only to who creates it by itself.
fn forget_stat(part: &mut Request) {
    if let Request::Create { with_stat, .. } = part {
        *with_stat = false;
    }
}
