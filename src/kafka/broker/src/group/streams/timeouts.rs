//! Removes members that leave or time out, and ends the initial rebalance delay.

use super::{
    HeartbeatResult, StreamsUpdate,
    record::{GroupMetadata, StreamsRecord},
    topics::configure,
};
use crate::group::{
    RequestError,
    timers::{TimerChange, TimerKind},
};
use ottla_fact::MissedDeadline;
use ottla_wire::streams::{StreamsGroupHeartbeatRequest as Request, StreamsGroupHeartbeatResponse as Response};

impl StreamsUpdate<'_> {
    pub(super) fn leave(&mut self, r: &Request) -> Result<HeartbeatResult, RequestError> {
        let (member_id, member_epoch) = (r.member_id.clone(), r.member_epoch);
        if !self.members.contains_key(&member_id) {
            return Err(self.unknown_member(&member_id));
        }
        self.log_member(&member_id, &format!("Member {member_id} left the streams group."));
        self.fence(&member_id);
        let response = Response { member_id, member_epoch, status: Some(Vec::new()), ..Response::default() };
        Ok(HeartbeatResult { response, missing_topics: Vec::new() })
    }

    fn fence(&mut self, id: &str) {
        self.write(StreamsRecord::Current(id.to_owned(), None));
        self.write(StreamsRecord::Target(id.to_owned(), None));
        self.write(StreamsRecord::Member(id.to_owned(), None));
        let epoch = self.metadata.epoch.saturating_add(1);
        self.write(StreamsRecord::Group(Some(GroupMetadata { epoch, ..self.metadata })));
        self.timers.push(TimerChange::CancelAll(id.to_owned()));
    }

    /// Starts the members' timers after the group is loaded.
    pub(in crate::group) fn start_timers(&mut self) {
        for (id, member) in self.members.clone() {
            self.start(&id, TimerKind::Session, self.config().session_timeout_ms);
            if !member.current.revoking.is_empty() {
                let timer = TimerKind::Rebalance { epoch: member.current.epoch };
                self.start(&id, timer, member.metadata.rebalance_timeout_ms);
            }
        }
    }

    pub(in crate::group) fn on_timeout(&mut self, id: &str, timer: TimerKind) {
        let (missed, allowed_ms, message) = match (timer, self.members.get(id)) {
            (TimerKind::InitialRebalance, _) => return self.end_initial_delay(),
            (TimerKind::Session, Some(_)) => {
                // Kafka's message ends with two full stops.
                let message = format!("Streams member {id} fenced from the group because the member session expired..");
                (MissedDeadline::Heartbeat, self.config().session_timeout_ms, message)
            }
            (TimerKind::Rebalance { epoch }, Some(member)) if member.current.epoch == epoch => {
                let ms = member.metadata.rebalance_timeout_ms;
                let reason = format!("it failed to transition from epoch {epoch} within {ms}ms");
                (MissedDeadline::Rebalance, ms, format!("Member {id} fenced from the group because {reason}."))
            }
            _ => return,
        };
        self.log(&message);
        let group = self.id.clone();
        self.out.note_missed_deadline(&group, id, missed, allowed_ms);
        self.fence(id);
    }

    /// Computes the first assignment. If the topics have changed, the next heartbeat computes it for a new group epoch.
    fn end_initial_delay(&mut self) {
        if !self.is_empty()
            && self.current_hash(self.env.topics) == self.metadata.metadata_hash
            && let Ok(configured) = configure(self.subtopologies(), self.env.topics)
        {
            self.maybe_assign(&configured);
        }
    }
}
