//! One step of a consumer group: records, and the group as they make it. Serves heartbeats, leaving, timers; invariant: the group that
//! others see changes when the records are in the log, not before.

use super::{
    super::{
        AfterWrite, StepContext,
        decision::Outcome,
        metadata_hash::metadata_hash,
        record::GroupRecord,
        timers::{Due, TimerChange},
    },
    ConsumerGroup, ConsumerRecord,
    record::StoredEpoch,
};
use std::{borrow::Cow, ops::Deref};

/// What is decided so far. It reads like the group that it will be.
pub(in crate::group) struct Step<'a> {
    pub(in crate::group) scene: StepContext<'a>,
    group: Cow<'a, ConsumerGroup>,
    pub(super) out: Outcome,
    pub(in crate::group) timers: Vec<TimerChange>,
}

impl Deref for Step<'_> {
    type Target = ConsumerGroup;

    fn deref(&self) -> &ConsumerGroup {
        &self.group
    }
}

impl<'a> Step<'a> {
    /// A step of a group that is there.
    pub(in crate::group) fn for_group(scene: StepContext<'a>, group: &'a ConsumerGroup) -> Step<'a> {
        Step { scene, group: Cow::Borrowed(group), out: Outcome::default(), timers: Vec::new() }
    }

    /// The first step of a group, after records that make room for it.
    pub(in crate::group) fn first(scene: StepContext<'a>, id: &str, before: Vec<GroupRecord>) -> Step<'a> {
        let out = Outcome { records: before, ..Outcome::default() };
        Step { scene, group: Cow::Owned(ConsumerGroup::new(id)), out, timers: Vec::new() }
    }

    pub(super) fn write(&mut self, record: ConsumerRecord) {
        self.out.records.push(GroupRecord::Consumer { group: self.group.id.clone(), record: record.clone() });
        self.group.to_mut().replay(record);
    }

    pub(super) fn current_hash(&self) -> i64 {
        metadata_hash(&self.subscribed_topics(), self.scene.topics)
    }

    /// A new target is needed, for this or because a topic is not as it was.
    pub(super) fn refresh(&mut self, has_changed: bool) {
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

    /// A setting in milliseconds that groups can have of their own.
    pub(super) fn setting_ms(&self, key: &str, default: i32) -> i32 {
        let own = self.scene.topics.group_setting(&self.id, key);
        own.and_then(|value| value.trim().parse().ok()).unwrap_or(default)
    }

    pub(super) fn start(&mut self, member: &str, due: Due, after_ms: i32) {
        self.timers.push(TimerChange::Start(member.to_owned(), due, after_ms));
    }

    /// How long a member may be silent.
    pub(super) fn session_timeout_ms(&self, member: &str) -> i32 {
        let default = self.scene.config.consumer.session_timeout_ms;
        match self.members.get(member).and_then(|m| m.subscription.classic.as_ref()) {
            Some(classic) => classic.session_timeout_ms,
            None => self.setting_ms("consumer.session.timeout.ms", default),
        }
    }

    /// The member gave a sign of life.
    pub(super) fn renew_session(&mut self, member: &str) {
        let timeout_ms = self.session_timeout_ms(member);
        self.start(member, Due::Session, timeout_ms);
    }

    /// Once the records are in the log the group is a classic one.
    pub(super) fn hand_over(&mut self, partition: i32, rebalances: bool) {
        self.out.ticket = Some(AfterWrite::Downgrade { partition, group: self.id.clone(), rebalances });
    }

    /// What came of it, and the timers to change now.
    pub(in crate::group) fn finish(self) -> (Outcome, Vec<TimerChange>) {
        (self.out, self.timers)
    }
}
