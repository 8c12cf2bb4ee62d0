//! Outgoing connections for leader election (`QuorumCnxManager`).
//!
//! Only the latest unsent notification is queued for each peer, because it supersedes earlier votes.

use super::Notification;
use crate::jute::Writer;
use crate::server::Member;
use bytes::Bytes;
use ottla_world::{ConnectionId, Context, Input, Time};
use std::collections::BTreeMap;

/// The connect timeout in milliseconds.
const CONNECT_TIMEOUT_MS: u64 = 5000;

#[derive(Clone, Debug)]
struct Voter {
    host: String,
    port: u16,
    connection: Option<(ConnectionId, Time)>,
    is_open: bool,
    pending: Option<Bytes>,
}

/// The election connections to the other servers, by server ID.
#[derive(Clone, Debug, Default)]
pub(crate) struct Voters(BTreeMap<u32, Voter>);

impl Voters {
    /// Creates an entry for every member except this server.
    pub(crate) fn new(members: &[Member], own: u32) -> Voters {
        let voter = |member: &Member| {
            let (host, port) = (member.host.clone(), member.election_port);
            (member.id, Voter { host, port, connection: None, is_open: false, pending: None })
        };
        Voters(members.iter().filter(|member| member.id != own).map(voter).collect())
    }

    /// Sends a notification to all peers.
    pub(crate) fn broadcast(&mut self, cx: &mut Context<'_>, notification: &Notification) {
        let ids: Vec<u32> = self.0.keys().copied().collect();
        ids.into_iter().for_each(|id| self.send_message(cx, id, notification));
    }

    /// Sends a notification to one peer, connecting first if necessary.
    pub(crate) fn send_message(&mut self, cx: &mut Context<'_>, id: u32, notification: &Notification) {
        let Some(voter) = self.0.get_mut(&id) else { return };
        let frame = Writer::record(notification);
        match voter.connection {
            Some((connection, _)) if voter.is_open => return cx.send(connection, frame),
            Some((connection, since)) if cx.now().millis_since(since) > CONNECT_TIMEOUT_MS => {
                cx.close(connection);
                voter.connection = None;
            }
            _ => {}
        }
        voter.pending = Some(frame);
        if voter.connection.is_none() {
            voter.connection = Some((cx.connect(&voter.host, voter.port), cx.now()));
        }
    }

    /// Handles a connection event. Returns false if it does not belong to one of these connections.
    pub(crate) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        let (Input::Connected { connection } | Input::Closed { connection } | Input::ConnectFailed { connection, .. }) =
            input
        else {
            return false;
        };
        let is_match = |voter: &&mut Voter| voter.connection.is_some_and(|(own, _)| own == *connection);
        let Some(voter) = self.0.values_mut().find(is_match) else { return false };
        voter.is_open = matches!(input, Input::Connected { .. });
        if voter.is_open {
            voter.pending.take().into_iter().for_each(|frame| cx.send(*connection, frame));
        } else {
            voter.connection = None;
        }
        true
    }
}
