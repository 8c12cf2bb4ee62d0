//! What a request would change, or why it changes nothing (`PrepRequestProcessor`). Serves whoever leads; invariant: deciding changes
//! nothing that stays.

use super::{OWN_NODES, Tree};
use crate::ZkError;
use crate::acl::{self, Acl, Id, perms};
use crate::message::{CreateMode, Request};
use crate::path::{check_path, parent_of};
use crate::txn::{Change, NodeLifetime, Txn};
use bytes::Bytes;
use std::collections::BTreeMap;

/// Who asks.
#[derive(Clone, Copy, Debug)]
pub struct Requester<'a> {
    /// The session.
    pub session: i64,
    /// Who the client is known to be.
    pub ids: &'a [Id],
}

impl Tree {
    /// What a request that writes would change in this tree.
    ///
    /// # Errors
    /// It can't be done.
    pub fn decide(&self, asker: Requester<'_>, request: &Request) -> Result<Change, ZkError> {
        match request {
            Request::Create { path, data, acl, mode, with_stat } => {
                self.decide_create(asker, path, data.as_ref(), acl, *mode, *with_stat)
            }
            // Unless a server is told otherwise it keeps no nodes for a time.
            Request::CreateTtl { .. } => Err(ZkError::Unimplemented),
            Request::Delete { path, version } => {
                let parent = parent_for_delete(path)?;
                self.allowed(parent, perms::DELETE, asker)?;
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
                let now = self.checked(path, perms::WRITE, asker)?.stored.version;
                Ok(Change::SetData { path: path.clone(), data: data.clone(), version: next_version(now, *version)? })
            }
            Request::SetAcl { path, acl, version } => {
                check_path(path).map_err(|_| ZkError::BadArguments)?;
                let acl = acl::fixed(acl, asker.ids)?;
                let now = self.checked(path, perms::ADMIN, asker)?.stored.aversion;
                Ok(Change::SetAcl { path: path.clone(), acl, version: next_version(now, *version)? })
            }
            Request::Check { path, version } => {
                let now = self.checked(path, perms::READ, asker)?.stored.version;
                Ok(Change::Check { path: path.clone(), version: next_version(now, *version)? })
            }
            Request::Reconfig { .. } => Err(ZkError::ReconfigDisabled),
            Request::CloseSession => Ok(Change::CloseSession),
            _ => Err(ZkError::Unimplemented),
        }
    }

    /// Decides a multi part by part, each on what those before it leave, and leaves the tree as it was.
    pub(crate) fn decide_multi(&mut self, asker: Requester<'_>, parts: &[Request], number: &Txn) -> Change {
        let mut before = BTreeMap::new();
        let mut changes = Vec::new();
        let mut failed = None;
        for part in parts {
            match self.decide(asker, part) {
                _ if failed.is_some() => changes.push(Change::Failed(ZkError::RuntimeInconsistency)),
                Ok(change) => {
                    for path in
                        changed_path(&change).into_iter().flat_map(|path| [Some(path), parent_of(path)]).flatten()
                    {
                        before.entry(path.to_owned()).or_insert_with(|| self.shared(path));
                    }
                    drop(self.apply_change(number, &change, &mut Vec::new()));
                    changes.push(change);
                }
                Err(error) => {
                    failed = Some(error);
                    changes.push(Change::Failed(error));
                }
            }
        }
        // Children before their parents: a parent comes back with the list it had.
        for (path, node) in before.into_iter().rev() {
            self.put(&path, node);
        }
        Change::Multi(changes)
    }

    /// The node of a path, if the asker has this right there.
    fn checked(&self, path: &str, perm: i32, asker: Requester<'_>) -> Result<&super::Node, ZkError> {
        check_path(path).map_err(|_| ZkError::BadArguments)?;
        self.allowed(path, perm, asker)
    }

    /// A node, if it gives the asker this right.
    pub(crate) fn allowed(&self, path: &str, perm: i32, asker: Requester<'_>) -> Result<&super::Node, ZkError> {
        let node = self.node(path).ok_or(ZkError::NoNode)?;
        if acl::allows(&node.acl, perm, asker.ids) { Ok(node) } else { Err(ZkError::NoAuth) }
    }

    fn decide_create(
        &self,
        asker: Requester<'_>,
        path: &str,
        data: Option<&Bytes>,
        acl: &[Acl],
        mode: CreateMode,
        with_stat: bool,
    ) -> Result<Change, ZkError> {
        let slash = path.rfind('/').filter(|_| !path.contains('\0')).ok_or(ZkError::BadArguments)?;
        let parent = if slash == 0 { "/" } else { &path[..slash] };
        let acl = acl::fixed(acl, asker.ids)?;
        let above = self.allowed(parent, perms::CREATE, asker)?;
        let created = above.stored.cversion;
        let path = if mode.is_sequential() { format!("{path}{created:010}") } else { path.to_owned() };
        check_path(&path).map_err(|_| ZkError::BadArguments)?;
        if self.node(&path).is_some() {
            return Err(ZkError::NodeExists);
        }
        if above.is_ephemeral() {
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
    parent_of(path).filter(|_| !path.contains('\0') && !OWN_NODES.contains(&path)).ok_or(ZkError::BadArguments)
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

/// The version after this one, if it is the one that was wanted; -1 wants any.
fn next_version(now: i32, wanted: i32) -> Result<i32, ZkError> {
    if wanted == -1 || wanted == now { Ok(now.wrapping_add(1)) } else { Err(ZkError::BadVersion) }
}
