//! What a step of the coordinator comes to. Serves its handlers and the broker that carries decisions out; invariant: records come first,
//! answers and ticket follow once they are committed.

pub(super) use crate::refusal::Refusal;

use super::{record::GroupRecord, share::StateWork};
use crate::connections::RequestId;
use bytes::Bytes;
use ottla_fact::{MemberFact, MissedDeadline};
use ottla_wire::ResponseKind;
use std::collections::BTreeMap;

/// Records to write and answers that follow.
#[derive(Clone, Debug)]
pub(crate) struct Decision {
    /// The partition of `__consumer_offsets`.
    pub(crate) partition: i32,
    pub(crate) records: Vec<GroupRecord>,
    /// To be sent once the records are committed; at once if there are none.
    pub(crate) replies: Vec<(RequestId, ResponseKind)>,
    /// To be handed to `written` once the records are committed or could not be.
    pub(crate) ticket: Option<AfterWrite>,
    /// Messages for `server.log`, in Kafka's wording.
    pub(crate) log: Vec<String>,
}

/// What has to happen to a group once records are in the log.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum AfterWrite {
    /// Its leader's assignment reaches the members.
    Assignment { partition: i32, group: String, generation: i32, assignments: BTreeMap<String, Bytes> },
    /// It was a consumer group until now: sessions start, and members join anew if need be.
    Downgrade { partition: i32, group: String, rebalances: bool },
    /// Share coordinators are asked something.
    States(StateWork),
}

/// What a step of a group comes to.
#[derive(Debug, Default)]
pub(super) struct Outcome {
    pub(super) records: Vec<GroupRecord>,
    pub(super) replies: Vec<(RequestId, ResponseKind)>,
    pub(super) ticket: Option<AfterWrite>,
    pub(super) log: Vec<String>,
    /// Members that are put out because they did not do something in time.
    pub(super) late: Vec<MemberFact>,
}

impl Outcome {
    /// Records that a member missed a deadline.
    pub(super) fn note_missed_deadline(&mut self, group: &str, member: &str, missed: MissedDeadline, allowed_ms: i32) {
        let allowed_ms = u64::try_from(allowed_ms).unwrap_or(0);
        self.late.push(MemberFact { group: group.to_owned(), member: member.to_owned(), missed, allowed_ms });
    }

    pub(super) fn reply(&mut self, id: RequestId, response: ResponseKind) {
        self.replies.push((id, response));
    }

    /// As a decision on a partition of `__consumer_offsets`; none if nothing came of it.
    pub(super) fn decision(self, partition: i32) -> Option<Decision> {
        let Outcome { records, replies, ticket, log, .. } = self;
        let something = !records.is_empty() || !replies.is_empty() || !log.is_empty();
        something.then_some(Decision { partition, records, replies, ticket, log })
    }
}
