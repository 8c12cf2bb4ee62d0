//! The error that a broker reports if its `broker.id` is already registered in ZooKeeper.

use std::fmt;

/// Reports that another session owns `/brokers/ids/<id>`. The broker emits this just before it exits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DuplicateBrokerId {
    /// The session that owns the znode.
    pub owner: i64,
    /// This broker's session.
    pub session: i64,
}

impl fmt::Display for DuplicateBrokerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "broker.id is already registered by ZooKeeper session {:#x}", self.owner)
    }
}
