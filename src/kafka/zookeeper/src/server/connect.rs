//! The server side of the session handshake: creates or resumes a session, or reports that it has expired.

use super::client::Stage;
use super::primary::Submission;
use super::role::Role;
use super::running::Running;
use crate::jute::{Reader, Record, Writer};
use crate::message::{ConnectRequest, ConnectResponse, Op};
use crate::quorum::Packet;
use crate::sessions::password;
use bytes::Bytes;
use ottla_world::{ConnectionId, Context};

impl Running {
    /// Handles a ConnectRequest.
    pub(super) fn handle_connect(&mut self, cx: &mut Context<'_>, connection: ConnectionId, frame: Bytes) {
        let Ok(request) = ConnectRequest::read(&mut Reader::new(frame)) else {
            return self.close_client(cx, Some(connection));
        };
        // Reject a client that has seen a later zxid than this server, so that it never reads older state.
        if !self.role.is_serving() || request.last_zxid > self.tree.zxid() {
            return self.close_client(cx, Some(connection));
        }
        let old_connection = self.session_connection(request.session).filter(|_| request.session != 0);
        self.close_client(cx, old_connection);
        let timeout_ms = self.config.timeout_ms(request.timeout_ms);
        let Some(client) = self.clients.get_mut(&connection) else { return };
        client.stage = Stage::Opening;
        client.timeout_ms = timeout_ms;
        client.read_only = request.read_only;
        client.session = request.session;
        if request.session == 0 {
            client.session = self.next_session;
            self.next_session += 1;
            let mut fields = Writer::default();
            fields.int(timeout_ms);
            let (session, body) = (client.session, fields.finish());
            let server = self.config.id;
            self.submit(cx, Submission { server, session, cxid: 0, op: Op::CreateSession, body, ids: Vec::new() });
        } else if request.password != password(request.session) {
            self.finish_session_init(cx, connection, false);
        } else {
            self.revalidate(cx, connection, request.session);
        }
    }

    /// Revalidates a reconnecting client's session. A valid session is moved to this server and its timeout is restarted. A
    /// follower forwards the check to the leader.
    fn revalidate(&mut self, cx: &mut Context<'_>, connection: ConnectionId, session: i64) {
        if let Role::Following(follower) = &self.role {
            return follower.send_message(cx, &Packet::Revalidate { session, is_valid: false });
        }
        let server = self.config.id;
        let is_valid = self.role.primary_mut().is_some_and(|primary| {
            primary.sessions.move_to(session, server);
            primary.sessions.touch(cx.now(), session)
        });
        self.finish_session_init(cx, connection, is_valid);
    }

    /// Sends the ConnectResponse, and closes the connection if the session is not valid.
    pub(super) fn finish_session_init(&mut self, cx: &mut Context<'_>, connection: ConnectionId, is_valid: bool) {
        let Some(client) = self.clients.get_mut(&connection) else { return };
        // This server never runs in read-only mode.
        let read_only = client.read_only.map(|_| false);
        let (session, timeout_ms) = (client.session, client.timeout_ms);
        let response = match is_valid {
            true => ConnectResponse { timeout_ms, session, password: password(session), read_only },
            false => ConnectResponse::over(read_only),
        };
        client.stage = Stage::Open;
        self.send(cx, connection, Writer::record(&response));
        if is_valid {
            self.process_queue(cx, connection);
        } else {
            self.close_client(cx, Some(connection));
        }
    }
}
