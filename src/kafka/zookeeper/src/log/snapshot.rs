//! The snapshot format (`FileSnap`, `DataTree.serialize`): sessions, ACLs, znodes and a checksum.

use crate::acl::{Acl, perms};
use crate::digest::adler32;
use crate::jute::{Malformed, Reader, Record, Writer};
use crate::stat::Stat;
use crate::tree::{Node, Tree};
use bytes::Bytes;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The magic number of a snapshot file: `ZKSN` in ASCII.
const MAGIC: i32 = 0x5a4b_534e;
const VERSION: i32 = 2;
/// The ACL reference that denotes `OPEN_ACL_UNSAFE`.
const OPEN: i64 = -1;

/// Serializes a tree.
pub(crate) fn write(tree: &Tree) -> Bytes {
    let mut to = Writer::default();
    to.int(MAGIC).int(VERSION).long(-1);
    let sessions: Vec<_> = tree.sessions().iter().collect();
    to.list(&sessions, |to, (id, timeout_ms)| {
        to.long(**id).int(**timeout_ms);
    });
    let acls = write_acls(&mut to, tree);
    for (path, node) in tree.nodes() {
        let stored = &node.stored;
        to.string(if path == "/" { "" } else { path }).buffer(node.data.as_deref());
        to.long(acls.get(&node.acl).copied().unwrap_or(OPEN));
        to.long(stored.czxid).long(stored.mzxid).long(stored.ctime).long(stored.mtime);
        to.int(stored.version)
            .int(stored.cversion)
            .int(stored.aversion)
            .long(stored.ephemeral_owner)
            .long(stored.pzxid);
    }
    to.string("/");
    let content = to.finish();
    let mut file = Writer::default();
    file.raw(&content).long(i64::from(adler32(&content))).string("/");
    file.finish()
}

fn write_acls(to: &mut Writer, tree: &Tree) -> BTreeMap<Arc<[Acl]>, i64> {
    let mut acls: BTreeMap<Arc<[Acl]>, i64> = BTreeMap::new();
    let open = Acl::world(perms::ALL);
    for (_, node) in tree.nodes() {
        let next = acls.len() as i64 + 1;
        if *node.acl != *open {
            acls.entry(node.acl.clone()).or_insert(next);
        }
    }
    let listed: Vec<_> = acls.iter().collect();
    to.list(&listed, |to, (acl, number)| {
        to.long(**number).list(acl, |to, entry| entry.write(to));
    });
    acls
}

/// Deserializes the snapshot taken at `zxid`. Returns `None` if it is truncated or corrupt.
pub(crate) fn read(file: Bytes, zxid: i64) -> Option<Tree> {
    let len = file.len();
    let mut from = Reader::new(file.clone());
    let mut tree = read_tree(&mut from).ok()?;
    let sum = adler32(&file[..len - from.left()]);
    let mut end = || Ok::<_, Malformed>((from.long()?, from.string()?));
    let is_intact = end().is_ok_and(|(written, mark)| written == i64::from(sum) && mark == "/");
    tree.set_zxid(zxid);
    is_intact.then_some(tree)
}

fn read_tree(from: &mut Reader) -> Result<Tree, Malformed> {
    if (from.int()?, from.int()?) != (MAGIC, VERSION) {
        return Err(Malformed);
    }
    from.long()?;
    let mut tree = Tree::empty();
    for (id, timeout_ms) in from.list(|from| Ok((from.long()?, from.int()?)))? {
        tree.put_session(id, timeout_ms);
    }
    let acls = from.list(|from| Ok((from.long()?, from.list(Acl::read)?.into())))?;
    let acls: BTreeMap<i64, Arc<[Acl]>> = acls.into_iter().collect();
    let open: Arc<[Acl]> = Acl::open().into();
    loop {
        let path = from.string()?;
        if path == "/" {
            return Ok(tree);
        }
        let data = from.buffer()?;
        let acl = match from.long()? {
            OPEN => open.clone(),
            number => acls.get(&number).cloned().ok_or(Malformed)?,
        };
        let node = Node::new(data, acl, read_stat(from)?);
        tree.put(if path.is_empty() { "/" } else { &path }, Some(Arc::new(node)));
    }
}

fn read_stat(from: &mut Reader) -> Result<Stat, Malformed> {
    Ok(Stat {
        czxid: from.long()?,
        mzxid: from.long()?,
        ctime: from.long()?,
        mtime: from.long()?,
        version: from.int()?,
        cversion: from.int()?,
        aversion: from.int()?,
        ephemeral_owner: from.long()?,
        pzxid: from.long()?,
        ..Stat::default()
    })
}
