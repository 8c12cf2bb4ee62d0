//! Znode metadata (`Stat`).

use crate::jute::{Malformed, Reader, Record, Writer};

/// The metadata of a znode.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Stat {
    /// The zxid of the transaction that created the znode.
    pub czxid: i64,
    /// The zxid of the last change to the znode's data.
    pub mzxid: i64,
    /// The creation time, in milliseconds since 1970.
    pub ctime: i64,
    /// The time of the last data change, in milliseconds since 1970.
    pub mtime: i64,
    /// The number of changes to the znode's data.
    pub version: i32,
    /// The number of changes to the znode's list of children.
    pub cversion: i32,
    /// The number of changes to the znode's ACL.
    pub aversion: i32,
    /// The owning session's ID if the znode is ephemeral, otherwise 0.
    pub ephemeral_owner: i64,
    /// The length of the znode's data in bytes.
    pub data_length: i32,
    /// The number of children.
    pub num_children: i32,
    /// The zxid of the last change to the znode's list of children.
    pub pzxid: i64,
}

impl Record for Stat {
    fn write(&self, to: &mut Writer) {
        to.long(self.czxid).long(self.mzxid).long(self.ctime).long(self.mtime);
        to.int(self.version).int(self.cversion).int(self.aversion).long(self.ephemeral_owner);
        to.int(self.data_length).int(self.num_children).long(self.pzxid);
    }

    fn read(from: &mut Reader) -> Result<Stat, Malformed> {
        Ok(Stat {
            czxid: from.long()?,
            mzxid: from.long()?,
            ctime: from.long()?,
            mtime: from.long()?,
            version: from.int()?,
            cversion: from.int()?,
            aversion: from.int()?,
            ephemeral_owner: from.long()?,
            data_length: from.int()?,
            num_children: from.int()?,
            pzxid: from.long()?,
        })
    }
}
