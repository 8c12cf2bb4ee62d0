//! A pending update to a consumer group. It collects records and applies them to a private copy; the shard's group changes only
//! when they are appended to the log.

use super::{
    super::{
        AfterWrite, UpdateContext,
        decision::Outcome,
        metadata_hash::metadata_hash,
        record::GroupRecord,
        timers::{TimerChange, TimerKind},
    },
    ConsumerGroup, ConsumerRecord,
    record::StoredEpoch,
};
use std::{borrow::Cow, ops::Deref};

/// The records and timer changes of one operation. Dereferences to the updated group.
pub(in crate::group) struct GroupUpdate<'a> {
    pub(in crate::group) env: UpdateContext<'a>,
    group: Cow<'a, ConsumerGroup>,
    pub(super) out: Outcome,
    pub(in crate::group) timers: Vec<TimerChange>,
}

impl Deref for GroupUpdate<'_> {
    type Target = ConsumerGroup;

    fn deref(&self) -> &ConsumerGroup {
        &self.group
    }
}

impl<'a> GroupUpdate<'a> {
    /// Starts an update of an existing group.
    pub(in crate::group) fn for_group(env: UpdateContext<'a>, group: &'a ConsumerGroup) -> GroupUpdate<'a> {
        GroupUpdate { env, group: Cow::Borrowed(group), out: Outcome::default(), timers: Vec::new() }
    }

    /// Starts a new group. `before` holds the tombstones of any group that it replaces.
    pub(in crate::group) fn first(env: UpdateContext<'a>, id: &str, before: Vec<GroupRecord>) -> GroupUpdate<'a> {
        let out = Outcome { records: before, ..Outcome::default() };
        GroupUpdate { env, group: Cow::Owned(ConsumerGroup::new(id)), out, timers: Vec::new() }
    }

    pub(super) fn write(&mut self, record: ConsumerRecord) {
        self.out.records.push(GroupRecord::Consumer { group: self.group.id.clone(), record: record.clone() });
        self.group.to_mut().replay(record);
    }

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

    /// Adds a message about this group to `server.log`.
    pub(super) fn log(&mut self, message: &str) {
        let message = format!("[GroupId {}] {message}", self.id);
        self.out.log.push(message);
    }

    pub(super) fn start(&mut self, member: &str, due: TimerKind, after_ms: i32) {
        self.timers.push(TimerChange::Start(member.to_owned(), due, after_ms));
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

    /// Returns the outcome and the timer changes to apply.
    pub(in crate::group) fn finish(self) -> (Outcome, Vec<TimerChange>) {
        (self.out, self.timers)
    }
}
