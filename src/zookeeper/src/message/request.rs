//! What clients ask. Serves client sessions, which write requests, and servers, which read them; invariant: a request that was read is whole,
//! only its paths and rights are still to be looked at.

use super::op::{CreateMode, Op};
use crate::ZkError;
use crate::acl::Acl;
use crate::jute::{Malformed, Reader, Record, Writer};
use bytes::Bytes;

/// A request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are named for what they are")]
pub enum Request {
    /// `with_stat`: the answer has the new node's stat, not only its name.
    Create {
        path: String,
        data: Option<Bytes>,
        acl: Vec<Acl>,
        mode: CreateMode,
        with_stat: bool,
    },
    /// A node that goes when nothing happened to it for `ttl_ms`.
    CreateTtl {
        path: String,
        data: Option<Bytes>,
        acl: Vec<Acl>,
        mode: CreateMode,
        ttl_ms: i64,
    },
    /// Version -1: whichever it has.
    Delete {
        path: String,
        version: i32,
    },
    /// A container without children is to go.
    DeleteContainer {
        path: String,
    },
    Exists {
        path: String,
        watch: bool,
    },
    GetData {
        path: String,
        watch: bool,
    },
    /// Version -1: whichever it has.
    SetData {
        path: String,
        data: Option<Bytes>,
        version: i32,
    },
    GetAcl {
        path: String,
    },
    SetAcl {
        path: String,
        acl: Vec<Acl>,
        version: i32,
    },
    /// `with_stat`: the answer has the node's stat, too.
    GetChildren {
        path: String,
        watch: bool,
        with_stat: bool,
    },
    /// Wait until this server has what the leader has.
    Sync {
        path: String,
    },
    /// Of a multi: the node has this version.
    Check {
        path: String,
        version: i32,
    },
    /// All of them or none.
    Multi(Vec<Request>),
    MultiRead(Vec<Request>),
    CheckWatches {
        path: String,
        kind: WatcherKind,
    },
    RemoveWatches {
        path: String,
        kind: WatcherKind,
    },
    /// A watch that lasts; `recursive`: for all below the node, too.
    AddWatch {
        path: String,
        recursive: bool,
    },
    GetEphemerals {
        prefix: String,
    },
    CountDescendants {
        path: String,
    },
    WhoAmI,
    /// Who the client is: for `digest`, `user:password`.
    Auth {
        scheme: String,
        auth: Bytes,
    },
    /// What the client watches, on a new connection.
    SetWatches(Watched),
    /// Other members for the quorum.
    Reconfig {
        joining: Option<String>,
        leaving: Option<String>,
        members: Option<String>,
        version: i64,
    },
    Ping,
    CloseSession,
}

/// Which watches of a node are meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WatcherKind {
    /// Of its children.
    Children,
    /// Of its data and its being there.
    Data,
    /// All.
    Any,
}

/// What a client watches.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Watched {
    /// The last transaction it has seen: what happened since is told at once.
    pub since: i64,
    /// Nodes whose data it watches.
    pub data: Vec<String>,
    /// Nodes that were not there.
    pub missing: Vec<String>,
    /// Nodes whose children it watches.
    pub children: Vec<String>,
    /// Nodes that it watches until it says otherwise.
    pub lasting: Vec<String>,
    /// The same with all below them.
    pub recursive: Vec<String>,
}

impl Request {
    /// A new node that everybody may use; the answer has its stat.
    pub fn create(path: impl Into<String>, data: Option<Bytes>, mode: CreateMode) -> Request {
        Request::Create { path: path.into(), data, acl: Acl::open(), mode, with_stat: true }
    }

    /// A node is to go; version -1: whichever it has.
    pub fn delete(path: impl Into<String>, version: i32) -> Request {
        Request::Delete { path: path.into(), version }
    }

    /// About a node.
    pub fn exists(path: impl Into<String>, watch: bool) -> Request {
        Request::Exists { path: path.into(), watch }
    }

    /// A node's data.
    pub fn get(path: impl Into<String>, watch: bool) -> Request {
        Request::GetData { path: path.into(), watch }
    }

    /// Other data; version -1: whichever it has.
    pub fn set(path: impl Into<String>, data: impl Into<Bytes>, version: i32) -> Request {
        Request::SetData { path: path.into(), data: Some(data.into()), version }
    }

    /// The names of a node's children, with its stat.
    pub fn children(path: impl Into<String>, watch: bool) -> Request {
        Request::GetChildren { path: path.into(), watch, with_stat: true }
    }

    /// The operation it is on the wire.
    pub fn op(&self) -> Op {
        match self {
            Request::Create { mode: CreateMode::Container, .. } => Op::CreateContainer,
            Request::Create { with_stat: true, .. } => Op::Create2,
            Request::Create { .. } => Op::Create,
            Request::CreateTtl { .. } => Op::CreateTtl,
            Request::Delete { .. } => Op::Delete,
            Request::DeleteContainer { .. } => Op::DeleteContainer,
            Request::Exists { .. } => Op::Exists,
            Request::GetData { .. } => Op::GetData,
            Request::SetData { .. } => Op::SetData,
            Request::GetAcl { .. } => Op::GetAcl,
            Request::SetAcl { .. } => Op::SetAcl,
            Request::GetChildren { with_stat: true, .. } => Op::GetChildren2,
            Request::GetChildren { .. } => Op::GetChildren,
            Request::Sync { .. } => Op::Sync,
            Request::Check { .. } => Op::Check,
            Request::Multi(_) => Op::Multi,
            Request::MultiRead(_) => Op::MultiRead,
            Request::CheckWatches { .. } => Op::CheckWatches,
            Request::RemoveWatches { .. } => Op::RemoveWatches,
            Request::AddWatch { .. } => Op::AddWatch,
            Request::GetEphemerals { .. } => Op::GetEphemerals,
            Request::CountDescendants { .. } => Op::CountDescendants,
            Request::WhoAmI => Op::WhoAmI,
            Request::Auth { .. } => Op::Auth,
            Request::SetWatches(watched) if watched.lasting.is_empty() && watched.recursive.is_empty() => {
                Op::SetWatches
            }
            Request::SetWatches(_) => Op::SetWatches2,
            Request::Reconfig { .. } => Op::Reconfig,
            Request::Ping => Op::Ping,
            Request::CloseSession => Op::CloseSession,
        }
    }

    /// Writes its fields.
    pub fn write(&self, to: &mut Writer) {
        match self {
            Request::Create { path, data, acl, mode, .. } => {
                write_create(to, path, data.as_ref(), acl, *mode);
            }
            Request::CreateTtl { path, data, acl, mode, ttl_ms } => {
                write_create(to, path, data.as_ref(), acl, *mode);
                to.long(*ttl_ms);
            }
            Request::Delete { path, version } | Request::Check { path, version } => {
                to.string(path).int(*version);
            }
            Request::Exists { path, watch }
            | Request::GetData { path, watch }
            | Request::GetChildren { path, watch, .. } => {
                to.string(path).bool(*watch);
            }
            Request::SetData { path, data, version } => {
                to.string(path).buffer(data.as_deref()).int(*version);
            }
            Request::SetAcl { path, acl, version } => {
                to.string(path).list(acl, |to, entry| entry.write(to)).int(*version);
            }
            Request::GetAcl { path }
            | Request::Sync { path }
            | Request::DeleteContainer { path }
            | Request::GetEphemerals { prefix: path }
            | Request::CountDescendants { path } => {
                to.string(path);
            }
            Request::Multi(parts) | Request::MultiRead(parts) => write_parts(to, parts),
            Request::CheckWatches { path, kind } | Request::RemoveWatches { path, kind } => {
                to.string(path).int(*kind as i32 + 1);
            }
            Request::AddWatch { path, recursive } => {
                to.string(path).int(i32::from(*recursive));
            }
            Request::Auth { scheme, auth } => {
                to.int(0).string(scheme).buffer(Some(auth));
            }
            Request::SetWatches(watched) => watched.write(to),
            Request::Reconfig { joining, leaving, members, version } => {
                for text in [joining, leaving, members] {
                    to.buffer(text.as_deref().map(str::as_bytes));
                }
                to.long(*version);
            }
            Request::WhoAmI | Request::Ping | Request::CloseSession => {}
        }
    }

    /// Reads the fields of an operation.
    ///
    /// # Errors
    /// They can't be read, or can't be.
    pub fn read(op: Op, from: &mut Reader) -> Result<Request, ZkError> {
        match op {
            Op::Create | Op::Create2 | Op::CreateContainer | Op::CreateTtl => read_create(op, from),
            Op::Multi => read_parts(from).map(Request::Multi),
            Op::MultiRead => read_parts(from).map(Request::MultiRead),
            Op::CheckWatches | Op::RemoveWatches => read_watcher(op, from),
            Op::CreateSession => Err(ZkError::Unimplemented),
            _ => read_plain(op, from).map_err(|_| ZkError::MarshallingError),
        }
    }
}

fn read_plain(op: Op, from: &mut Reader) -> Result<Request, Malformed> {
    Ok(match op {
        Op::Delete => Request::Delete { path: from.string()?, version: from.int()? },
        Op::DeleteContainer => Request::DeleteContainer { path: from.string()? },
        Op::Exists => Request::Exists { path: from.string()?, watch: from.bool()? },
        Op::GetData => Request::GetData { path: from.string()?, watch: from.bool()? },
        Op::SetData => Request::SetData { path: from.string()?, data: from.buffer()?, version: from.int()? },
        Op::GetAcl => Request::GetAcl { path: from.string()? },
        Op::SetAcl => Request::SetAcl { path: from.string()?, acl: from.list(Acl::read)?, version: from.int()? },
        Op::GetChildren | Op::GetChildren2 => {
            let with_stat = op == Op::GetChildren2;
            Request::GetChildren { path: from.string()?, watch: from.bool()?, with_stat }
        }
        Op::Sync => Request::Sync { path: from.string()? },
        Op::Check => Request::Check { path: from.string()?, version: from.int()? },
        Op::AddWatch => Request::AddWatch { path: from.string()?, recursive: from.int()? == 1 },
        Op::GetEphemerals => Request::GetEphemerals { prefix: from.string()? },
        Op::CountDescendants => Request::CountDescendants { path: from.string()? },
        Op::Auth => {
            let _type = from.int()?;
            Request::Auth { scheme: from.string()?, auth: from.buffer()?.unwrap_or_default() }
        }
        Op::SetWatches | Op::SetWatches2 => Request::SetWatches(Watched::read(from, op == Op::SetWatches2)?),
        Op::Reconfig => {
            let mut text = || -> Result<Option<String>, Malformed> {
                let bytes = from.buffer()?;
                bytes.map(|bytes| String::from_utf8(bytes.into()).map_err(|_| Malformed)).transpose()
            };
            let (joining, leaving, members) = (text()?, text()?, text()?);
            Request::Reconfig { joining, leaving, members, version: from.long()? }
        }
        Op::WhoAmI => Request::WhoAmI,
        Op::Ping => Request::Ping,
        Op::CloseSession => Request::CloseSession,
        _ => return Err(Malformed),
    })
}

fn write_create(to: &mut Writer, path: &str, data: Option<&Bytes>, acl: &[Acl], mode: CreateMode) {
    to.string(path).buffer(data.map(AsRef::as_ref)).list(acl, |to, entry| entry.write(to)).int(mode.flag());
}

fn read_create(op: Op, from: &mut Reader) -> Result<Request, ZkError> {
    let mut fields = || Ok::<_, Malformed>((from.string()?, from.buffer()?, from.list(Acl::read)?, from.int()?));
    let (path, data, acl, flag) = fields().map_err(|_| ZkError::MarshallingError)?;
    let mode = CreateMode::from_flag(flag).ok_or(ZkError::BadArguments)?;
    Ok(match op {
        Op::CreateTtl => {
            let ttl_ms = from.long().map_err(|_| ZkError::MarshallingError)?;
            Request::CreateTtl { path, data, acl, mode, ttl_ms }
        }
        _ => Request::Create { path, data, acl, mode, with_stat: op != Op::Create },
    })
}

fn read_watcher(op: Op, from: &mut Reader) -> Result<Request, ZkError> {
    let mut fields = || Ok::<_, Malformed>((from.string()?, from.int()?));
    let (path, kind) = fields().map_err(|_| ZkError::MarshallingError)?;
    let kind = match kind {
        1 => WatcherKind::Children,
        2 => WatcherKind::Data,
        3 => WatcherKind::Any,
        _ => return Err(ZkError::MarshallingError),
    };
    Ok(match op {
        Op::CheckWatches => Request::CheckWatches { path, kind },
        _ => Request::RemoveWatches { path, kind },
    })
}

/// Each part has its operation before it, and a last header says that there are no more.
fn write_parts(to: &mut Writer, parts: &[Request]) {
    for part in parts {
        to.int(part.op().code()).bool(false).int(-1);
        part.write(to);
    }
    to.int(-1).bool(true).int(-1);
}

fn read_parts(from: &mut Reader) -> Result<Vec<Request>, ZkError> {
    let mut parts = Vec::new();
    loop {
        let mut header = || Ok::<_, Malformed>((from.int()?, from.bool()?, from.int()?));
        let (code, done, _) = header().map_err(|_| ZkError::MarshallingError)?;
        if done {
            return Ok(parts);
        }
        let op = Op::from_code(code).filter(|op| op.is_part()).ok_or(ZkError::MarshallingError)?;
        parts.push(Request::read(op, from)?);
    }
}

impl Op {
    /// Whether a multi, or a question of several parts, can have it.
    fn is_part(self) -> bool {
        let writes = self.writes() && !matches!(self, Op::Multi | Op::Reconfig | Op::CreateSession | Op::CloseSession);
        writes || matches!(self, Op::GetData | Op::GetChildren)
    }
}

impl Watched {
    fn write(&self, to: &mut Writer) {
        to.long(self.since);
        let lasting: &[_] =
            if self.lasting.is_empty() && self.recursive.is_empty() { &[] } else { &[&self.lasting, &self.recursive] };
        for paths in [&self.data, &self.missing, &self.children].into_iter().chain(lasting.iter().copied()) {
            to.list(paths, |to, path| {
                to.string(path);
            });
        }
    }

    fn read(from: &mut Reader, with_lasting: bool) -> Result<Watched, Malformed> {
        let mut watched = Watched {
            since: from.long()?,
            data: from.list(Reader::string)?,
            missing: from.list(Reader::string)?,
            children: from.list(Reader::string)?,
            ..Watched::default()
        };
        if with_lasting {
            watched.lasting = from.list(Reader::string)?;
            watched.recursive = from.list(Reader::string)?;
        }
        Ok(watched)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_request_is_read_as_it_was_written() {
        let path = || "/a".to_owned();
        let watched = Watched { since: 4, data: vec![path()], ..Watched::default() };
        let parts =
            vec![Request::create("/a", None, CreateMode::Ephemeral), Request::Check { path: path(), version: 1 }];
        let requests = [
            Request::create("/a", Some("x".into()), CreateMode::Container),
            Request::set("/a", "y", 2),
            Request::SetAcl { path: path(), acl: Acl::open(), version: -1 },
            Request::children("/a", true),
            Request::Multi(parts),
            Request::RemoveWatches { path: path(), kind: WatcherKind::Any },
            Request::SetWatches(Watched { recursive: vec![path()], ..watched.clone() }),
            Request::SetWatches(watched),
            Request::Auth { scheme: "digest".into(), auth: "u:p".into() },
            Request::Reconfig { joining: None, leaving: Some("1".into()), members: None, version: -1 },
            Request::CloseSession,
        ];
        for request in requests {
            let mut writer = Writer::default();
            request.write(&mut writer);
            let mut reader = Reader::new(writer.finish());
            assert_eq!((Request::read(request.op(), &mut reader), reader.left()), (Ok(request), 0));
        }
    }
}
