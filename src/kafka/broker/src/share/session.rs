//! Share sessions (`ShareSessionCache`), which list the partitions that each member fetches from this broker. A member has at
//! most one session, and each request must have the next session epoch.

use crate::replica::TopicIdPartition;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::ErrorCode;
use ottla_world::ConnectionId;

/// The epoch that opens a session.
pub(crate) const INITIAL_EPOCH: i32 = 0;
/// The epoch that closes a session.
pub(crate) const FINAL_EPOCH: i32 = -1;

/// A member of a group.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Member {
    pub(crate) group: String,
    pub(crate) id: String,
}

#[derive(Clone, Debug)]
struct Session {
    /// The epoch expected in the next request.
    epoch: i32,
    partitions: Vec<TopicIdPartition>,
    connection: Option<ConnectionId>,
}

/// A broker's share sessions, by member.
#[derive(Clone, Debug)]
pub(crate) struct ShareSessions {
    max_sessions: u64,
    sessions: OrderedMap<Member, Session>,
}

fn next_epoch(epoch: i32) -> i32 {
    epoch.checked_add(1).unwrap_or(1)
}

impl ShareSessions {
    pub(crate) fn new(max_sessions: u64) -> ShareSessions {
        ShareSessions { max_sessions, sessions: OrderedMap::new() }
    }

    /// Opens a session, replacing any existing one.
    pub(crate) fn begin(
        &mut self,
        member: &Member,
        partitions: Vec<TopicIdPartition>,
        connection: Option<ConnectionId>,
    ) -> Result<(), ErrorCode> {
        self.sessions.remove(member);
        if self.sessions.len() as u64 >= self.max_sessions {
            return Err(ErrorCode::ShareSessionLimitReached);
        }
        self.sessions.insert(member.clone(), Session { epoch: next_epoch(INITIAL_EPOCH), partitions, connection });
        Ok(())
    }

    /// Validates a request's epoch and advances the session's, unless it is the final request.
    pub(crate) fn advance_epoch(&mut self, member: &Member, epoch: i32) -> Result<(), ErrorCode> {
        let session = self.sessions.get_mut(member).ok_or(ErrorCode::ShareSessionNotFound)?;
        match epoch {
            FINAL_EPOCH => Ok(()),
            epoch if epoch == session.epoch => {
                session.epoch = next_epoch(epoch);
                Ok(())
            }
            _ => Err(ErrorCode::InvalidShareSessionEpoch),
        }
    }

    /// Adds and removes partitions.
    pub(crate) fn update(
        &mut self,
        member: &Member,
        added: &[TopicIdPartition],
        forgotten: &OrderedSet<TopicIdPartition>,
    ) {
        if let Some(session) = self.sessions.get_mut(member) {
            let new = added.iter().filter(|topic_partition| !session.partitions.contains(topic_partition)).copied();
            let new: Vec<TopicIdPartition> = new.collect();
            session.partitions.extend(new);
            session.partitions.retain(|topic_partition| !forgotten.contains(topic_partition));
        }
    }

    /// A session's partitions, in fetch order.
    pub(crate) fn partitions(&self, member: &Member) -> &[TopicIdPartition] {
        self.sessions.get(member).map_or(&[], |session| &session.partitions)
    }

    /// Moves a partition that returned records to the end, for fairness.
    pub(crate) fn move_to_end(&mut self, member: &Member, topic_partition: TopicIdPartition) {
        if let Some(session) = self.sessions.get_mut(member)
            && let Some(at) = session.partitions.iter().position(|other| *other == topic_partition)
        {
            session.partitions.remove(at);
            session.partitions.push(topic_partition);
        }
    }

    /// Closes a session and returns its partitions.
    pub(crate) fn end(&mut self, member: &Member) -> Vec<TopicIdPartition> {
        self.sessions.remove(member).map(|session| session.partitions).unwrap_or_default()
    }

    /// The members whose sessions were opened on a connection.
    pub(crate) fn members_on(&self, connection: ConnectionId) -> Vec<Member> {
        let matching = self.sessions.iter().filter(|(_, session)| session.connection == Some(connection));
        matching.map(|(member, _)| member.clone()).collect()
    }

    /// Whether a member of the group has a session.
    pub(crate) fn has_group(&self, group: &str) -> bool {
        self.sessions.keys().any(|member| member.group == group)
    }
}
