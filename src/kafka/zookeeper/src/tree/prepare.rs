//! Validates write requests and converts them to changes (`PrepRequestProcessor`). The tree is left unchanged.

use super::{SYSTEM_NODES, Tree};
use crate::ZkError;
use crate::acl::{self, Acl, Id, perms};
use crate::message::{CreateMode, Request};
use crate::path::{check_path, parent_of};
use crate::txn::{Change, NodeLifetime, Txn};
use bytes::Bytes;
use std::collections::BTreeMap;

/// The client that sent a request.
#[derive(Clone, Copy, Debug)]
pub struct Requester<'a> {
    /// The session ID.
    pub session: i64,
    /// The client's authenticated identities.
    pub ids: &'a [Id],
}

impl Tree {
    /// Validates a write request and returns the change that it would make.
    ///
    /// # Errors
    /// Returns the error for the client, such as `NoNode`, `NoAuth` or `BadVersion`.
    pub fn decide(&self, requester: Requester<'_>, request: &Request) -> Result<Change, ZkError> {
        match request {
            Request::Create { path, data, acl, mode, with_stat } => {
                self.decide_create(requester, path, data.as_ref(), acl, *mode, *with_stat)
            }
            // TTL znodes are disabled by default in ZooKeeper.
            Request::CreateTtl { .. } => Err(ZkError::Unimplemented),
            Request::Delete { path, version } => {
                let parent = parent_for_delete(path)?;
                self.authorize(parent, perms::DELETE, requester)?;
                let node = self.node(path).ok_or(ZkError::NoNode)?;
                next_version(node.stored.version, *version)?;
                if node.children().len() > 0 {
                    Err(ZkError::NotEmpty)
                } else {
                    Ok(Change::Delete { path: path.clone() })
                }
            }
            Request::DeleteContainer { path } => {
                parent_for_delete(path)?;
                let node = self.node(path).ok_or(ZkError::NoNode)?;
                match node.is_ephemeral() {
                    _ if node.children().len() > 0 => Err(ZkError::NotEmpty),
                    true => Err(ZkError::BadVersion),
                    false => Ok(Change::Delete { path: path.clone() }),
                }
            }
            Request::SetData { path, data, version } => {
                let current = self.validate_and_authorize(path, perms::WRITE, requester)?.stored.version;
                Ok(Change::SetData {
                    path: path.clone(),
                    data: data.clone(),
                    version: next_version(current, *version)?,
                })
            }
            Request::SetAcl { path, acl, version } => {
                check_path(path).map_err(|_| ZkError::BadArguments)?;
                let acl = acl::fixup_acl(acl, requester.ids)?;
                let current = self.validate_and_authorize(path, perms::ADMIN, requester)?.stored.aversion;
                Ok(Change::SetAcl { path: path.clone(), acl, version: next_version(current, *version)? })
            }
            Request::Check { path, version } => {
                let current = self.validate_and_authorize(path, perms::READ, requester)?.stored.version;
                Ok(Change::Check { path: path.clone(), version: next_version(current, *version)? })
            }
            Request::Reconfig { .. } => Err(ZkError::ReconfigDisabled),
            Request::CloseSession => Ok(Change::CloseSession),
            _ => Err(ZkError::Unimplemented),
        }
    }

    /// Validates each operation of a multi against the result of the previous ones, then restores the tree.
    pub(crate) fn decide_multi(&mut self, requester: Requester<'_>, parts: &[Request], header: &Txn) -> Change {
        let mut before = BTreeMap::new();
        let mut changes = Vec::new();
        let mut failed = None;
        for part in parts {
            match self.decide(requester, part) {
                _ if failed.is_some() => changes.push(Change::Failed(ZkError::RuntimeInconsistency)),
                Ok(change) => {
                    for path in
                        changed_path(&change).into_iter().flat_map(|path| [Some(path), parent_of(path)]).flatten()
                    {
                        before.entry(path.to_owned()).or_insert_with(|| self.shared(path));
                    }
                    drop(self.apply_change(header, &change, &mut Vec::new()));
                    changes.push(change);
                }
                Err(error) => {
                    failed = Some(error);
                    changes.push(Change::Failed(error));
                }
            }
        }
        // Restore children before parents, so that each parent ends up with its original child list.
        for (path, node) in before.into_iter().rev() {
            self.put(&path, node);
        }
        Change::Multi(changes)
    }

    /// Like `authorize`, but validates the path first.
    fn validate_and_authorize(&self, path: &str, perm: i32, requester: Requester<'_>) -> Result<&super::Node, ZkError> {
        check_path(path).map_err(|_| ZkError::BadArguments)?;
        self.authorize(path, perm, requester)
    }

    /// Returns a znode if its ACL grants `perm` to the requester.
    pub(crate) fn authorize(&self, path: &str, perm: i32, requester: Requester<'_>) -> Result<&super::Node, ZkError> {
        let node = self.node(path).ok_or(ZkError::NoNode)?;
        if acl::allows(&node.acl, perm, requester.ids) { Ok(node) } else { Err(ZkError::NoAuth) }
    }

    fn decide_create(
        &self,
        requester: Requester<'_>,
        path: &str,
        data: Option<&Bytes>,
        acl: &[Acl],
        mode: CreateMode,
        with_stat: bool,
    ) -> Result<Change, ZkError> {
        let slash = path.rfind('/').filter(|_| !path.contains('\0')).ok_or(ZkError::BadArguments)?;
        let parent = if slash == 0 { "/" } else { &path[..slash] };
        let acl = acl::fixup_acl(acl, requester.ids)?;
        let parent_node = self.authorize(parent, perms::CREATE, requester)?;
        let created = parent_node.stored.cversion;
        let path = if mode.is_sequential() { format!("{path}{created:010}") } else { path.to_owned() };
        check_path(&path).map_err(|_| ZkError::BadArguments)?;
        if self.node(&path).is_some() {
            return Err(ZkError::NodeExists);
        }
        if parent_node.is_ephemeral() {
            return Err(ZkError::NoChildrenForEphemerals);
        }
        let life = match mode {
            CreateMode::Container => NodeLifetime::Container,
            _ if mode.is_ephemeral() => NodeLifetime::Ephemeral,
            _ => NodeLifetime::Persistent,
        };
        let parent_cversion = created.wrapping_add(1);
        Ok(Change::Create { path, data: data.cloned(), acl, life, parent_cversion, with_stat })
    }
}

fn parent_for_delete(path: &str) -> Result<&str, ZkError> {
    parent_of(path).filter(|_| !path.contains('\0') && !SYSTEM_NODES.contains(&path)).ok_or(ZkError::BadArguments)
}

fn changed_path(change: &Change) -> Option<&str> {
    match change {
        Change::Create { path, .. }
        | Change::Delete { path }
        | Change::SetData { path, .. }
        | Change::SetAcl { path, .. } => Some(path),
        _ => None,
    }
}

/// Checks the expected version and returns the next one. An expected version of -1 matches any.
fn next_version(current: i32, expected: i32) -> Result<i32, ZkError> {
    if expected == -1 || expected == current { Ok(current.wrapping_add(1)) } else { Err(ZkError::BadVersion) }
}
