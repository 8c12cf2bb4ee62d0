//! What becomes of a client's requests: those that write go to whoever decides, the others are answered from this server's tree in their turn
//! (`FinalRequestProcessor`).

use super::client::{PendingRequest, Stage};
use super::config::Release;
use super::primary::Submission;
use super::role::Role;
use super::running::Running;
use crate::ZkError;
use crate::acl::{Id, perms};
use crate::jute::{Reader, Writer};
use crate::message::{Answer, EventKind, Op, ReplyHeader, Request, Watched, WatchedEvent, answer_frame, event_frame};
use crate::quorum::Packet;
use crate::tree::{Node, Requester};
use crate::txn::Txn;
use bytes::Bytes;
use ottla_world::{ConnectionId, Context};

impl Running {
    /// Takes a client's frame.
    pub(super) fn handle_client(&mut self, cx: &mut Context<'_>, connection: ConnectionId, frame: Bytes) {
        let Some(client) = self.clients.get_mut(&connection) else { return };
        client.said.received += 1;
        self.totals.received += 1;
        match client.stage {
            _ if frame.len() as u64 > self.config.max_request_bytes => self.end(cx, Some(connection)),
            // `echo ruok | nc` sends the line's end, too.
            Stage::Silent if frame.trim_ascii_end().len() == 4 => self.handle_word(cx, connection, &frame),
            Stage::Silent => self.handle_connect(cx, connection, frame),
            Stage::Opening | Stage::Open => self.handle_request(cx, connection, frame),
        }
    }

    fn handle_request(&mut self, cx: &mut Context<'_>, connection: ConnectionId, frame: Bytes) {
        let mut reader = Reader::new(frame);
        let (Ok(xid), Ok(code)) = (reader.int(), reader.int()) else { return self.end(cx, Some(connection)) };
        let knows = |op: &Op| *op != Op::CreateSession && (self.config.release >= Release::V3_8 || !op.is_later());
        let Some(op) = Op::from_code(code).filter(knows) else {
            let error = ReplyHeader { xid, zxid: -1, err: ZkError::Unimplemented.code() };
            self.send(cx, connection, Writer::record(&error));
            return self.end(cx, Some(connection));
        };
        let body = reader.raw(reader.left()).unwrap_or_default();
        if op == Op::Auth {
            return self.handle_auth(cx, connection, xid, body);
        }
        let at = cx.now();
        let server = self.config.id;
        let Some(client) = self.clients.get_mut(&connection) else { return };
        client.said.last_cxid = xid;
        let session = client.session;
        match &mut self.role {
            Role::Following(follower) => _ = follower.touched.insert(session),
            role => _ = role.deciding().map(|primary| primary.sessions.touch(at, session)),
        }
        if op.writes() {
            client.queue.push_back(PendingRequest { xid, op, request: Ok(Request::Ping), waits: true, at });
            let ids = client.ids.clone();
            self.submit(cx, Submission { server, session, cxid: xid, op, body, ids });
        } else {
            let request = Request::read(op, &mut Reader::new(body));
            // Only the leader knows what is committed by now.
            let asks = if let Role::Following(follower) = &self.role {
                Some(follower).filter(|_| op == Op::Sync)
            } else {
                None
            };
            client.queue.push_back(PendingRequest { xid, op, request, waits: asks.is_some(), at });
            match asks {
                Some(follower) => follower.tell(cx, &Packet::Sync { session, cxid: xid }),
                None => self.serve(cx, connection),
            }
        }
    }

    /// A client says who it is. It is answered at once, out of turn.
    fn handle_auth(&mut self, cx: &mut Context<'_>, connection: ConnectionId, xid: i32, body: Bytes) {
        let id = match Request::read(Op::Auth, &mut Reader::new(body)) {
            Ok(Request::Auth { scheme, auth }) if scheme == "digest" => {
                String::from_utf8(auth.into()).ok().map(|auth| Id::digest(&auth))
            }
            // Its address is known without its saying so.
            Ok(Request::Auth { scheme, .. }) if scheme == "ip" => Some(Id::new("ip", "127.0.0.1")),
            _ => None,
        };
        let err = if id.is_some() { 0 } else { ZkError::AuthFailed.code() };
        self.send(cx, connection, Writer::record(&ReplyHeader { xid, zxid: 0, err }));
        let Some(id) = id else { return self.end(cx, Some(connection)) };
        if let Some(client) = self.clients.get_mut(&connection)
            && !client.ids.contains(&id)
        {
            client.ids.push(id);
        }
    }

    /// Answers what is next in turn, up to the first request that waits for its transaction.
    pub(super) fn serve(&mut self, cx: &mut Context<'_>, connection: ConnectionId) {
        loop {
            let Some(client) = self.clients.get_mut(&connection).filter(|client| client.stage == Stage::Open) else {
                return;
            };
            let Some(asked) = client.queue.pop_front_if(|asked| !asked.waits) else { return };
            let answer = asked.request.clone().and_then(|request| self.read(cx, connection, &request));
            self.answer(cx, connection, &asked, &answer);
        }
    }

    /// Answers a request that wrote, and what stood behind it.
    pub(super) fn answer_write(
        &mut self,
        cx: &mut Context<'_>,
        connection: ConnectionId,
        txn: &Txn,
        answer: Result<Answer, ZkError>,
    ) {
        let Some(client) = self.clients.get_mut(&connection) else { return };
        // Another connection of the same session may have asked; its client has given up on the answer.
        let Some(asked) = client.queue.pop_front_if(|asked| asked.waits && asked.xid == txn.cxid) else { return };
        // A server that was slow has taken up a connection that the client gave up long ago. Only by connecting again does the client get its
        // session back (ZOOKEEPER-710).
        if matches!(answer, Err(ZkError::SessionMoved)) {
            return self.end(cx, Some(connection));
        }
        self.answer(cx, connection, &asked, &answer);
        self.serve(cx, connection);
    }

    pub(super) fn answer(
        &mut self,
        cx: &mut Context<'_>,
        connection: ConnectionId,
        asked: &PendingRequest,
        answer: &Result<Answer, ZkError>,
    ) {
        let zxid = self.tree.zxid();
        let took = cx.now().millis_since(asked.at);
        self.totals.latency.add(took);
        if let Some(client) = self.clients.get_mut(&connection) {
            client.said.latency.add(took);
            client.said.last_op = Some(asked.op);
            client.said.last_zxid = zxid;
            client.said.last_answer_ms = cx.now().as_millis();
        }
        self.send(cx, connection, answer_frame(asked.xid, zxid, answer));
    }

    fn read(&mut self, cx: &mut Context<'_>, client: ConnectionId, request: &Request) -> Result<Answer, ZkError> {
        let (session, ids) = self.clients.get(&client).map(|c| (c.session, c.ids.clone())).unwrap_or_default();
        let asker = Requester { session, ids: &ids };
        match request {
            Request::Exists { path, watch } => {
                if path.contains('\0') {
                    return Err(ZkError::BadArguments);
                }
                // Old servers tell everybody that a node is there.
                if self.config.release >= Release::V3_8 && self.tree.node(path).is_some() {
                    self.tree.allowed(path, perms::READ, asker)?;
                }
                if *watch {
                    self.watches.watch_data(path, client);
                }
                self.tree.node(path).map(|node| Answer::Stat(node.stat())).ok_or(ZkError::NoNode)
            }
            Request::GetData { path, watch } => {
                let node = self.tree.allowed(path, perms::READ, asker)?;
                let answer = Answer::Data { data: node.data.clone(), stat: node.stat() };
                if *watch {
                    self.watches.watch_data(path, client);
                }
                Ok(answer)
            }
            Request::GetChildren { path, watch, with_stat } => {
                let node = self.tree.allowed(path, perms::READ, asker)?;
                let names = node.children().map(str::to_owned).collect();
                let stat = with_stat.then(|| node.stat());
                if *watch {
                    self.watches.watch_children(path, client);
                }
                Ok(Answer::Children { names, stat })
            }
            Request::GetAcl { path } => {
                let node = self.tree.allowed(path, perms::READ | perms::ADMIN, asker)?;
                let may_see = self.tree.allowed(path, perms::ADMIN, asker).is_ok();
                Ok(Answer::Acl { acl: shown_acl(node, may_see), stat: node.stat() })
            }
            Request::MultiRead(parts) => {
                Ok(Answer::Multi(parts.iter().map(|part| self.read_part(cx, client, part)).collect()))
            }
            Request::SetWatches(watched) => {
                self.set_watches(cx, client, watched);
                Ok(Answer::Done)
            }
            Request::Sync { path } => Ok(Answer::Synced { path: path.clone() }),
            Request::WhoAmI => Ok(Answer::Identities(ids.iter().map(shown_id).collect())),
            Request::GetEphemerals { prefix } => {
                let paths = self.tree.ephemerals_of(session).filter(|path| path.starts_with(prefix.as_str()));
                Ok(Answer::Ephemerals(paths.map(str::to_owned).collect()))
            }
            _ => self.read_about_watches(client, request),
        }
    }

    fn read_about_watches(&mut self, client: ConnectionId, request: &Request) -> Result<Answer, ZkError> {
        match request {
            Request::CheckWatches { path, kind } => {
                if self.watches.has(path, *kind, client) {
                    Ok(Answer::Done)
                } else {
                    Err(ZkError::NoWatcher)
                }
            }
            Request::RemoveWatches { path, kind } => {
                if self.watches.remove(path, *kind, client) {
                    Ok(Answer::Done)
                } else {
                    Err(ZkError::NoWatcher)
                }
            }
            Request::AddWatch { path, recursive } => {
                self.watches.watch_always(path, *recursive, client);
                Ok(Answer::Watching)
            }
            Request::CountDescendants { path } => {
                let node = self.tree.node(path).ok_or(ZkError::NoNode)?;
                let count = if node.children().len() == 0 { 0 } else { self.tree.below(path).count() };
                Ok(Answer::Count(count as i32))
            }
            Request::Ping => Ok(Answer::Done),
            _ => Err(ZkError::Unimplemented),
        }
    }

    fn read_part(&mut self, cx: &mut Context<'_>, client: ConnectionId, part: &Request) -> Result<Answer, ZkError> {
        match part {
            Request::GetData { .. } | Request::GetChildren { .. } => self.read(cx, client, part),
            _ => Err(ZkError::MarshallingError),
        }
    }

    /// A client has come back and says what it watches: what it has missed is told at once.
    fn set_watches(&mut self, cx: &mut Context<'_>, client: ConnectionId, watched: &Watched) {
        let mut missed = Vec::new();
        let mut tell = |kind, path: &String| missed.push(WatchedEvent { kind, path: path.clone() });
        for path in &watched.data {
            match self.tree.node(path) {
                None => tell(EventKind::NodeDeleted, path),
                Some(node) if node.stored.mzxid > watched.since => tell(EventKind::NodeDataChanged, path),
                Some(_) => self.watches.watch_data(path, client),
            }
        }
        for path in &watched.missing {
            match self.tree.node(path) {
                None => self.watches.watch_data(path, client),
                Some(_) => tell(EventKind::NodeCreated, path),
            }
        }
        for path in &watched.children {
            match self.tree.node(path) {
                None => tell(EventKind::NodeDeleted, path),
                Some(node) if node.stored.pzxid > watched.since => tell(EventKind::NodeChildrenChanged, path),
                Some(_) => self.watches.watch_children(path, client),
            }
        }
        for (paths, recursive) in [(&watched.lasting, false), (&watched.recursive, true)] {
            paths.iter().for_each(|path| self.watches.watch_always(path, recursive, client));
        }
        for event in missed {
            self.send(cx, client, event_frame(&event));
        }
    }
}

/// A node's rights for somebody who may read it: passwords are only for those who may change them.
fn shown_acl(node: &Node, may_see: bool) -> Vec<crate::Acl> {
    let mut acl = node.acl.to_vec();
    for entry in acl.iter_mut().filter(|entry| !may_see && entry.id.scheme == "digest") {
        let user = entry.id.id.split(':').next().unwrap_or_default();
        entry.id.id = format!("{user}:x");
    }
    acl
}

/// Somebody by name, without the password.
fn shown_id(id: &Id) -> Id {
    Id::new(&id.scheme, id.id.split(':').next().unwrap_or_default())
}
