//! The basic steps of an update to a consumer group.

use super::{
    super::{
        AfterWrite,
        metadata_hash::metadata_hash,
        record::GroupRecord,
        timers::TimerKind,
        update::{RecordedGroup, Update},
    },
    ConsumerGroup, ConsumerRecord,
    record::StoredEpoch,
};

/// A pending update to a consumer group.
pub(in crate::group) type GroupUpdate<'a> = Update<'a, ConsumerGroup>;

impl RecordedGroup for ConsumerGroup {
    type Record = ConsumerRecord;
    const TYPE: &'static str = "consumer";

    fn empty(id: &str) -> ConsumerGroup {
        ConsumerGroup::new(id)
    }

    fn id(&self) -> &str {
        &self.id
    }

    fn apply(&mut self, record: ConsumerRecord) -> GroupRecord {
        self.replay(record.clone());
        GroupRecord::Consumer { group: self.id.clone(), record }
    }
}

impl GroupUpdate<'_> {
    pub(super) fn current_hash(&self) -> i64 {
        metadata_hash(&self.subscribed_topics(), self.env.topics)
    }

    /// Bumps the group epoch if `has_changed` is set or the subscribed topics' metadata changed.
    pub(super) fn maybe_bump_epoch(&mut self, has_changed: bool) {
        let hash = self.current_hash();
        if has_changed || hash != self.metadata_hash {
            let epoch = self.epoch.saturating_add(1);
            self.log(&format!("Bumped group epoch to {epoch} with metadata hash {hash}."));
            self.write(ConsumerRecord::Group(Some(StoredEpoch { epoch, metadata_hash: hash })));
        }
    }

    /// The member's session timeout.
    pub(super) fn session_timeout_ms(&self, member: &str) -> i32 {
        let default = self.env.config.consumer.session_timeout_ms;
        match self.members.get(member).and_then(|m| m.subscription.classic.as_ref()) {
            Some(classic) => classic.session_timeout_ms,
            None => self.env.setting_ms(&self.id, "consumer.session.timeout.ms", default),
        }
    }

    /// Restarts the member's session timer.
    pub(super) fn renew_session(&mut self, member: &str) {
        let timeout_ms = self.session_timeout_ms(member);
        self.start(member, TimerKind::Session, timeout_ms);
    }

    /// Schedules the downgrade to complete once the records are committed.
    pub(super) fn schedule_downgrade(&mut self, partition: i32, rebalances: bool) {
        self.out.after_write = Some(AfterWrite::Downgrade { partition, group: self.id.clone(), rebalances });
    }
}
