//! Transactions: the changes that the leader logs and replicates.
//!
//! Applying a transaction is deterministic. A failed request also becomes a transaction, which has a zxid but changes nothing.

use crate::ZkError;
use crate::acl::Acl;
use crate::jute::{Malformed, Reader, Record, Writer};
use crate::message::Op;
use bytes::Bytes;

/// A transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Txn {
    /// The session that sent the request.
    pub session: i64,
    /// The client's xid.
    pub cxid: i32,
    /// The transaction ID: the leader's epoch in the high 32 bits and a counter in the low 32 bits.
    pub zxid: i64,
    /// The leader's clock, in milliseconds since 1970.
    pub time: i64,
    /// The change to apply.
    pub change: Change,
}

/// The lifetime of a znode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeLifetime {
    /// The znode exists until it is explicitly deleted.
    Persistent,
    /// The znode is deleted when the session that created it ends.
    Ephemeral,
    /// The znode becomes eligible for deletion once its last child is deleted.
    Container,
}

/// The body of a transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the field names are self-explanatory")]
pub enum Change {
    /// Creates a znode. `parent_cversion` counts the children ever created under the parent, including this one. With
    /// `with_stat`, the response includes the stat.
    Create {
        path: String,
        data: Option<Bytes>,
        acl: Vec<Acl>,
        life: NodeLifetime,
        parent_cversion: i32,
        with_stat: bool,
    },
    Delete {
        path: String,
    },
    /// Sets a znode's data. `version` is the new data version.
    SetData {
        path: String,
        data: Option<Bytes>,
        version: i32,
    },
    /// Sets a znode's ACL. `version` is the new ACL version.
    SetAcl {
        path: String,
        acl: Vec<Acl>,
        version: i32,
    },
    /// A version check in a multi that passed.
    Check {
        path: String,
        version: i32,
    },
    Multi(Vec<Change>),
    CreateSession {
        timeout_ms: i32,
    },
    /// Closes the session and deletes its ephemeral znodes.
    CloseSession,
    Failed(ZkError),
}

/// The opcode of a failed transaction in the log.
const FAILED: i32 = -1;

impl Change {
    fn code(&self) -> i32 {
        let op = match self {
            Change::Create { life: NodeLifetime::Container, .. } => Op::CreateContainer,
            Change::Create { with_stat: true, .. } => Op::Create2,
            Change::Create { .. } => Op::Create,
            Change::Delete { .. } => Op::Delete,
            Change::SetData { .. } => Op::SetData,
            Change::SetAcl { .. } => Op::SetAcl,
            Change::Check { .. } => Op::Check,
            Change::Multi(_) => Op::Multi,
            Change::CreateSession { .. } => Op::CreateSession,
            Change::CloseSession => Op::CloseSession,
            Change::Failed(_) => return FAILED,
        };
        op.code()
    }

    fn write(&self, to: &mut Writer) {
        match self {
            Change::Create { path, data, acl, life, parent_cversion, .. } => {
                to.string(path).buffer(data.as_deref()).list(acl, |to, entry| entry.write(to));
                if *life != NodeLifetime::Container {
                    to.bool(*life == NodeLifetime::Ephemeral);
                }
                to.int(*parent_cversion);
            }
            Change::Delete { path } => {
                to.string(path);
            }
            Change::SetData { path, data, version } => {
                to.string(path).buffer(data.as_deref()).int(*version);
            }
            Change::SetAcl { path, acl, version } => {
                to.string(path).list(acl, |to, entry| entry.write(to)).int(*version);
            }
            Change::Check { path, version } => {
                to.string(path).int(*version);
            }
            Change::Multi(parts) => {
                to.list(parts, |to, part| {
                    let mut inner = Writer::default();
                    part.write(&mut inner);
                    to.int(part.code()).buffer(Some(&inner.finish()));
                });
            }
            Change::CreateSession { timeout_ms } => {
                to.int(*timeout_ms);
            }
            Change::CloseSession => {}
            Change::Failed(error) => {
                to.int(error.code());
            }
        }
    }

    fn read(code: i32, from: &mut Reader) -> Result<Change, Malformed> {
        if code == FAILED {
            return Ok(Change::Failed(ZkError::from_code(from.int()?)));
        }
        Ok(match Op::from_code(code).ok_or(Malformed)? {
            op @ (Op::Create | Op::Create2 | Op::CreateContainer) => {
                let (path, data, acl) = (from.string()?, from.buffer()?, from.list(Acl::read)?);
                let life = match op {
                    Op::CreateContainer => NodeLifetime::Container,
                    _ if from.bool()? => NodeLifetime::Ephemeral,
                    _ => NodeLifetime::Persistent,
                };
                Change::Create { path, data, acl, life, parent_cversion: from.int()?, with_stat: op != Op::Create }
            }
            Op::Delete | Op::DeleteContainer => Change::Delete { path: from.string()? },
            Op::SetData => Change::SetData { path: from.string()?, data: from.buffer()?, version: from.int()? },
            Op::SetAcl => Change::SetAcl { path: from.string()?, acl: from.list(Acl::read)?, version: from.int()? },
            Op::Check => Change::Check { path: from.string()?, version: from.int()? },
            Op::Multi => Change::Multi(from.list(|from| {
                let (code, fields) = (from.int()?, from.buffer()?.ok_or(Malformed)?);
                match code == Op::Multi.code() {
                    true => Err(Malformed),
                    false => Change::read(code, &mut Reader::new(fields)),
                }
            })?),
            Op::CreateSession => Change::CreateSession { timeout_ms: from.int()? },
            // Newer versions list the ephemeral znodes here. The tree already tracks them.
            Op::CloseSession => Change::CloseSession,
            _ => return Err(Malformed),
        })
    }
}

impl Record for Txn {
    fn write(&self, to: &mut Writer) {
        to.long(self.session).int(self.cxid).long(self.zxid).long(self.time).int(self.change.code());
        self.change.write(to);
    }

    fn read(from: &mut Reader) -> Result<Txn, Malformed> {
        let (session, cxid, zxid, time) = (from.long()?, from.int()?, from.long()?, from.long()?);
        let code = from.int()?;
        Ok(Txn { session, cxid, zxid, time, change: Change::read(code, from)? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn transactions_round_trip() {
        let create = |life| Change::Create {
            path: "/a".into(),
            data: None,
            acl: Acl::open(),
            life,
            parent_cversion: 3,
            with_stat: life == NodeLifetime::Container,
        };
        let changes = [
            create(NodeLifetime::Container),
            create(NodeLifetime::Ephemeral),
            Change::SetAcl { path: "/a".into(), acl: Acl::open(), version: 1 },
            Change::Multi(vec![
                create(NodeLifetime::Persistent),
                Change::Failed(ZkError::NoNode),
                Change::Delete { path: "/b".into() },
            ]),
            Change::CreateSession { timeout_ms: 6000 },
            Change::CloseSession,
        ];
        for change in changes {
            let txn = Txn { session: 1, cxid: 2, zxid: 3, time: 4, change };
            assert_eq!(Txn::read(&mut Reader::new(Writer::record(&txn))), Ok(txn));
        }
    }
}
