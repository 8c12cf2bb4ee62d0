//! The connections over which servers tell each other how they vote (`QuorumCnxManager`). Invariant: of what could not be said yet only the last
//! word is kept: an older vote helps nobody.

use super::Notification;
use crate::jute::Writer;
use crate::server::Member;
use bytes::Bytes;
use ottla_world::{ConnectionId, Context, Input, Time};
use std::collections::BTreeMap;

/// An attempt to connect is given up after so long, in milliseconds.
const CONNECT_TIMEOUT_MS: u64 = 5000;

#[derive(Clone, Debug)]
struct Voter {
    host: String,
    port: u16,
    connection: Option<(ConnectionId, Time)>,
    is_open: bool,
    unsaid: Option<Bytes>,
}

/// The other servers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Voters(BTreeMap<u32, Voter>);

impl Voters {
    /// All members but one's own.
    pub(crate) fn new(members: &[Member], own: u32) -> Voters {
        let voter = |member: &Member| {
            let (host, port) = (member.host.clone(), member.election_port);
            (member.id, Voter { host, port, connection: None, is_open: false, unsaid: None })
        };
        Voters(members.iter().filter(|member| member.id != own).map(voter).collect())
    }

    /// Tells all of them.
    pub(crate) fn tell_all(&mut self, cx: &mut Context<'_>, said: &Notification) {
        let ids: Vec<u32> = self.0.keys().copied().collect();
        ids.into_iter().for_each(|id| self.tell(cx, id, said));
    }

    /// Tells one of them.
    pub(crate) fn tell(&mut self, cx: &mut Context<'_>, id: u32, said: &Notification) {
        let Some(voter) = self.0.get_mut(&id) else { return };
        let frame = Writer::record(said);
        match voter.connection {
            Some((connection, _)) if voter.is_open => return cx.send(connection, frame),
            Some((connection, since)) if cx.now().millis_since(since) > CONNECT_TIMEOUT_MS => {
                cx.close(connection);
                voter.connection = None;
            }
            _ => {}
        }
        voter.unsaid = Some(frame);
        if voter.connection.is_none() {
            voter.connection = Some((cx.connect(&voter.host, voter.port), cx.now()));
        }
    }

    /// Takes an input; false if it is not for it.
    pub(crate) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        let (Input::Connected { connection } | Input::Closed { connection } | Input::ConnectFailed { connection, .. }) =
            input
        else {
            return false;
        };
        let is_its = |voter: &&mut Voter| voter.connection.is_some_and(|(own, _)| own == *connection);
        let Some(voter) = self.0.values_mut().find(is_its) else { return false };
        voter.is_open = matches!(input, Input::Connected { .. });
        if voter.is_open {
            voter.unsaid.take().into_iter().for_each(|frame| cx.send(*connection, frame));
        } else {
            voter.connection = None;
        }
        true
    }
}
