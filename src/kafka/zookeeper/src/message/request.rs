//! Client requests and their encoding. Decoding checks the structure; paths and ACLs are validated later.

use super::op::{CreateMode, Op};
use crate::ZkError;
use crate::acl::Acl;
use crate::jute::{Malformed, Reader, Record, Writer};
use bytes::Bytes;

/// A request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the field names are self-explanatory")]
pub enum Request {
    /// Creates a znode. With `with_stat`, the response includes its stat.
    Create {
        path: String,
        data: Option<Bytes>,
        acl: Vec<Acl>,
        mode: CreateMode,
        with_stat: bool,
    },
    /// Creates a znode that expires if it is not modified for `ttl_ms`.
    CreateTtl {
        path: String,
        data: Option<Bytes>,
        acl: Vec<Acl>,
        mode: CreateMode,
        ttl_ms: i64,
    },
    /// Deletes a znode. Version -1 matches any version.
    Delete {
        path: String,
        version: i32,
    },
    /// Deletes an empty container znode.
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
    /// Sets a znode's data. Version -1 matches any version.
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
    /// Lists a znode's children. With `with_stat`, the response includes its stat.
    GetChildren {
        path: String,
        watch: bool,
        with_stat: bool,
    },
    /// Waits until the server has caught up with the leader.
    Sync {
        path: String,
    },
    /// Checks a znode's version within a multi.
    Check {
        path: String,
        version: i32,
    },
    /// Applies the operations atomically.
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
    /// Adds a persistent watch. With `recursive`, it also covers all descendants.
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
    /// Authenticates the client. For `digest`, the credentials are `user:password`.
    Auth {
        scheme: String,
        auth: Bytes,
    },
    /// Restores watches after reconnecting.
    SetWatches(Watched),
    /// Changes the ensemble's membership.
    Reconfig {
        joining: Option<String>,
        leaving: Option<String>,
        members: Option<String>,
        version: i64,
    },
    Ping,
    CloseSession,
}

/// The type of watch to check or remove.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WatcherKind {
    /// Child watches.
    Children,
    /// Data and existence watches.
    Data,
    /// Watches of any type.
    Any,
}

/// The watches in a SetWatches request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Watched {
    /// The last zxid that the client has seen. Watches fire immediately for later changes.
    pub since: i64,
    /// Paths with data watches.
    pub data: Vec<String>,
    /// Watched paths that did not exist.
    pub missing: Vec<String>,
    /// Paths with child watches.
    pub children: Vec<String>,
    /// Paths with persistent watches.
    pub lasting: Vec<String>,
    /// Paths with persistent recursive watches.
    pub recursive: Vec<String>,
}

impl Request {
    /// A request to create a znode with the open ACL and return its stat.
    pub fn create(path: impl Into<String>, data: Option<Bytes>, mode: CreateMode) -> Request {
        Request::Create { path: path.into(), data, acl: Acl::open(), mode, with_stat: true }
    }

    /// A request to delete a znode. Version -1 matches any version.
    pub fn delete(path: impl Into<String>, version: i32) -> Request {
        Request::Delete { path: path.into(), version }
    }

    /// A request for a znode's stat.
    pub fn exists(path: impl Into<String>, watch: bool) -> Request {
        Request::Exists { path: path.into(), watch }
    }

    /// A request for a znode's data.
    pub fn get(path: impl Into<String>, watch: bool) -> Request {
        Request::GetData { path: path.into(), watch }
    }

    /// A request to set a znode's data. Version -1 matches any version.
    pub fn set(path: impl Into<String>, data: impl Into<Bytes>, version: i32) -> Request {
        Request::SetData { path: path.into(), data: Some(data.into()), version }
    }

    /// A request for a znode's children and stat.
    pub fn children(path: impl Into<String>, watch: bool) -> Request {
        Request::GetChildren { path: path.into(), watch, with_stat: true }
    }

    /// The request's opcode.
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

    /// Encodes the request body.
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
            Request::Multi(parts) | Request::MultiRead(parts) => write_multi(to, parts),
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

    /// Decodes the request body for `op`.
    ///
    /// # Errors
    /// Fails if the body is malformed, an argument is invalid or the operation is unsupported.
    pub fn read(op: Op, from: &mut Reader) -> Result<Request, ZkError> {
        match op {
            Op::Create | Op::Create2 | Op::CreateContainer | Op::CreateTtl => read_create(op, from),
            Op::Multi => read_multi(from).map(Request::Multi),
            Op::MultiRead => read_multi(from).map(Request::MultiRead),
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

/// Encodes a multi: a header and body for each operation, then a terminating header.
fn write_multi(to: &mut Writer, parts: &[Request]) {
    for part in parts {
        to.int(part.op().code()).bool(false).int(-1);
        part.write(to);
    }
    to.int(-1).bool(true).int(-1);
}

fn read_multi(from: &mut Reader) -> Result<Vec<Request>, ZkError> {
    let mut parts = Vec::new();
    loop {
        let mut header = || Ok::<_, Malformed>((from.int()?, from.bool()?, from.int()?));
        let (code, done, _) = header().map_err(|_| ZkError::MarshallingError)?;
        if done {
            return Ok(parts);
        }
        let op = Op::from_code(code).filter(|op| op.is_allowed_in_multi()).ok_or(ZkError::MarshallingError)?;
        parts.push(Request::read(op, from)?);
    }
}

impl Op {
    /// Whether the operation may appear in a Multi or MultiRead.
    fn is_allowed_in_multi(self) -> bool {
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

    fn read(from: &mut Reader, with_persistent: bool) -> Result<Watched, Malformed> {
        let mut watched = Watched {
            since: from.long()?,
            data: from.list(Reader::string)?,
            missing: from.list(Reader::string)?,
            children: from.list(Reader::string)?,
            ..Watched::default()
        };
        if with_persistent {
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
    fn requests_round_trip() {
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
