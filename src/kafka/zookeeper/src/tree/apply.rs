//! Applies transactions to the tree, producing a response and watch events.

use super::{CONTAINER_OWNER, Node, Tree};
use crate::ZkError;
use crate::message::{Answer, EventKind, WatchedEvent};
use crate::path::parent_of;
use crate::stat::Stat;
use crate::txn::{Change, NodeLifetime, Txn};
use std::sync::Arc;

/// The result of applying a transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Applied {
    /// The response for the client.
    pub answer: Result<Answer, ZkError>,
    /// The watch events, in order.
    pub events: Vec<WatchedEvent>,
}

impl Tree {
    /// Applies a transaction.
    pub fn apply(&mut self, txn: &Txn) -> Applied {
        let mut events = Vec::new();
        let answer = self.apply_change(txn, &txn.change, &mut events);
        self.set_zxid(txn.zxid);
        Applied { answer, events }
    }

    /// Applies one change of a transaction.
    pub(super) fn apply_change(
        &mut self,
        txn: &Txn,
        change: &Change,
        events: &mut Vec<WatchedEvent>,
    ) -> Result<Answer, ZkError> {
        match change {
            Change::Create { path, .. } => self.create(txn, path, change, events),
            Change::Delete { path } => self.delete(txn, path, events),
            Change::SetData { path, data, version } => {
                let stat = self.alter(path, |node| {
                    node.data = data.clone();
                    node.stored = Stat { version: *version, mzxid: txn.zxid, mtime: txn.time, ..node.stored };
                })?;
                events.push(WatchedEvent { kind: EventKind::NodeDataChanged, path: path.clone() });
                Ok(Answer::Stat(stat))
            }
            Change::SetAcl { path, acl, version } => {
                let stat = self.alter(path, |node| {
                    node.acl = acl.as_slice().into();
                    node.stored.aversion = *version;
                })?;
                Ok(Answer::Stat(stat))
            }
            Change::Check { .. } => Ok(Answer::Checked),
            Change::Multi(parts) => {
                // If any operation failed, the earlier ones are still in the transaction but must not be applied.
                let failed = parts.iter().any(|part| matches!(part, Change::Failed(_)));
                let part = |part: &Change| match part {
                    Change::Failed(error) => Err(*error),
                    _ if failed => Err(ZkError::RolledBack),
                    part => self.apply_change(txn, part, events),
                };
                Ok(Answer::Multi(parts.iter().map(part).collect()))
            }
            Change::CreateSession { timeout_ms } => {
                self.put_session(txn.session, *timeout_ms);
                Ok(Answer::Done)
            }
            Change::CloseSession => {
                let paths: Vec<String> = self.ephemerals_of(txn.session).map(str::to_owned).collect();
                for path in paths {
                    self.delete(txn, &path, events)?;
                }
                self.sessions.remove(&txn.session);
                Ok(Answer::Done)
            }
            Change::Failed(error) => Err(*error),
        }
    }

    fn alter(&mut self, path: &str, alter: impl FnOnce(&mut Node)) -> Result<Stat, ZkError> {
        self.change(path, alter);
        self.node(path).map(Node::stat).ok_or(ZkError::NoNode)
    }

    fn create(
        &mut self,
        txn: &Txn,
        path: &str,
        change: &Change,
        events: &mut Vec<WatchedEvent>,
    ) -> Result<Answer, ZkError> {
        let Change::Create { data, acl, life, parent_cversion, with_stat, .. } = change else {
            return Err(ZkError::SystemError);
        };
        let parent = parent_of(path).ok_or(ZkError::BadArguments)?;
        if self.node(path).is_some() {
            // Real ZooKeeper's snapshots are fuzzy, so the log may repeat a change that the snapshot includes.
            return Err(ZkError::NodeExists);
        }
        let ephemeral_owner = match life {
            NodeLifetime::Persistent => 0,
            NodeLifetime::Ephemeral => txn.session,
            NodeLifetime::Container => CONTAINER_OWNER,
        };
        let (zxid, time) = (txn.zxid, txn.time);
        let stored = Stat {
            czxid: zxid,
            mzxid: zxid,
            pzxid: zxid,
            ctime: time,
            mtime: time,
            ephemeral_owner,
            ..Stat::default()
        };
        // Most znodes have the same ACL as their parent, so share the allocation.
        let parent_acl = self.node(parent).ok_or(ZkError::NoNode)?.acl.clone();
        let acl = if *parent_acl == **acl { parent_acl } else { acl.as_slice().into() };
        self.put(path, Some(Arc::new(Node::new(data.clone(), acl, stored))));
        self.change(parent, |parent| {
            parent.stored.cversion = parent.stored.cversion.max(*parent_cversion);
            parent.stored.pzxid = parent.stored.pzxid.max(zxid);
        });
        events.push(WatchedEvent { kind: EventKind::NodeCreated, path: path.to_owned() });
        events.push(WatchedEvent { kind: EventKind::NodeChildrenChanged, path: parent.to_owned() });
        let stat = self.node(path).map(Node::stat).filter(|_| *with_stat);
        Ok(Answer::Created { path: path.to_owned(), stat })
    }

    fn delete(&mut self, txn: &Txn, path: &str, events: &mut Vec<WatchedEvent>) -> Result<Answer, ZkError> {
        if self.node(path).is_none() {
            return Err(ZkError::NoNode);
        }
        self.put(path, None);
        events.push(WatchedEvent { kind: EventKind::NodeDeleted, path: path.to_owned() });
        if let Some(parent) = parent_of(path) {
            self.change(parent, |parent| parent.stored.pzxid = parent.stored.pzxid.max(txn.zxid));
            events.push(WatchedEvent { kind: EventKind::NodeChildrenChanged, path: parent.to_owned() });
        }
        Ok(Answer::Deleted)
    }
}
