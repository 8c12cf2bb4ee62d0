//! Validates offset commits and fetches. A member with a stale epoch can commit only for the active tasks that it has owned
//! since that epoch.

use super::{StreamsGroup, tasks::Role};
use crate::group::{
    TopicLookup,
    consumer::{CommitCheck, MEMBER_EPOCH_VERSION, record::Owned},
};
use ottla_wire::ErrorCode;

impl StreamsGroup {
    /// Validates an offset commit. Admin clients send a negative epoch.
    pub(in crate::group) fn validate_commit(
        &self,
        id: &str,
        epoch: i32,
        version: i16,
        topics: &dyn TopicLookup,
    ) -> Result<CommitCheck, ErrorCode> {
        if epoch < 0 && self.is_empty() {
            return Ok(CommitCheck::All);
        }
        let current = &self.members.get(id).ok_or(ErrorCode::UnknownMemberId)?.current;
        if version < MEMBER_EPOCH_VERSION {
            return Err(ErrorCode::UnsupportedVersion);
        }
        CommitCheck::for_epoch(epoch, current.epoch, ErrorCode::StaleMemberEpoch, || {
            let mut owned = Owned::new();
            let tasks = current.assigned.iter().chain(&current.revoking);
            for (task, since) in tasks.filter(|(task, _)| task.role == Role::Active) {
                for topic in self.topics_of(task, topics).filter_map(|name| topics.topic_id(name)) {
                    owned.entry(topic).or_default().insert(task.partition, *since);
                }
            }
            vec![owned]
        })
    }

    /// Validates the member ID and epoch of an OffsetFetch.
    pub(in crate::group) fn validate_fetch(&self, id: &str, epoch: i32) -> Result<(), ErrorCode> {
        let member = self.members.get(id).ok_or(ErrorCode::UnknownMemberId)?;
        if member.current.epoch == epoch { Ok(()) } else { Err(ErrorCode::StaleMemberEpoch) }
    }
}
