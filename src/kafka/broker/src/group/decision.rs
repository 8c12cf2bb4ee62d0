//! The result of a group coordinator operation. The broker appends its records, then sends the responses and runs the follow-up
//! action once they are committed.

pub(super) use crate::refusal::RequestError;

use super::{record::GroupRecord, share::StateWork, streams::HeartbeatResult};
use crate::connections::RequestId;
use bytes::Bytes;
use ottla_collections::OrderedMap;
use ottla_fact::{MemberFact, MissedDeadline};
use ottla_wire::ResponseKind;

/// Records to append and the responses that depend on them.
#[derive(Clone, Debug)]
pub(crate) struct Decision {
    /// The partition of `__consumer_offsets`.
    pub(crate) partition: i32,
    pub(crate) records: Vec<GroupRecord>,
    /// The responses to send once the records are committed, or immediately if there are no records.
    pub(crate) replies: Vec<(RequestId, ResponseKind)>,
    /// A follow-up action to run when the write commits or fails.
    pub(crate) after_write: Option<AfterWrite>,
    /// Messages for `server.log`, in Kafka's wording.
    pub(crate) log: Vec<String>,
}

/// An action that follows a write.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum AfterWrite {
    /// Send the leader's assignment to the members.
    Assignment { partition: i32, group: String, generation: i32, assignments: OrderedMap<String, Bytes> },
    /// Complete a downgrade to a classic group: start the sessions, and rebalance if needed.
    Downgrade { partition: i32, group: String, rebalances: bool },
    /// Send requests to share coordinators.
    States(StateWork),
    /// Respond to a StreamsGroupHeartbeat, and create the missing internal topics.
    StreamsHeartbeat(RequestId, Box<HeartbeatResult>),
}

/// The accumulated effects of an operation on a group.
#[derive(Debug, Default)]
pub(super) struct Outcome {
    pub(super) records: Vec<GroupRecord>,
    pub(super) replies: Vec<(RequestId, ResponseKind)>,
    pub(super) after_write: Option<AfterWrite>,
    pub(super) log: Vec<String>,
    /// Members that were removed for missing a deadline.
    pub(super) missed_deadlines: Vec<MemberFact>,
}

impl Outcome {
    /// Records that a member missed a deadline.
    pub(super) fn note_missed_deadline(&mut self, group: &str, member: &str, missed: MissedDeadline, allowed_ms: i32) {
        let allowed_ms = u64::try_from(allowed_ms).unwrap_or(0);
        self.missed_deadlines.push(MemberFact {
            group: group.to_owned(),
            member: member.to_owned(),
            missed,
            allowed_ms,
        });
    }

    pub(super) fn reply(&mut self, id: RequestId, response: ResponseKind) {
        self.replies.push((id, response));
    }

    /// Converts the outcome into a decision for a partition of `__consumer_offsets`. Returns `None` if it has no records,
    /// responses or log messages.
    pub(super) fn decision(self, partition: i32) -> Option<Decision> {
        let Outcome { records, replies, after_write, log, .. } = self;
        let has_effects = !records.is_empty() || !replies.is_empty() || !log.is_empty();
        has_effects.then_some(Decision { partition, records, replies, after_write, log })
    }
}
