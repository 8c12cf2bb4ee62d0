//! One step of a share group: records, and the group as they make it. Serves heartbeats, leaving, tools; invariant: the group that others
//! see changes when the records are in the log, not before.

use super::{
    super::{AfterWrite, StepContext, decision::Outcome, metadata_hash::metadata_hash, record::GroupRecord},
    Continuation, CurrentAssignment, ShareGroup, ShareGroupRecord, StateWork, assign,
    states::{States, Topics, places},
};
use crate::{
    group::consumer::record::StoredEpoch,
    share::{ShareKey, StateOp, UNKNOWN},
};
use ottla_fact::MissedDeadline;
use std::{borrow::Cow, ops::Deref};

/// What is decided so far. It reads like the group that it will be.
pub(in crate::group) struct ShareStep<'a> {
    pub(super) scene: StepContext<'a>,
    group: Cow<'a, ShareGroup>,
    pub(super) out: Outcome,
}

impl Deref for ShareStep<'_> {
    type Target = ShareGroup;

    fn deref(&self) -> &ShareGroup {
        &self.group
    }
}

impl<'a> ShareStep<'a> {
    /// A step of a group that is there.
    pub(in crate::group) fn for_group(scene: StepContext<'a>, group: &'a ShareGroup) -> ShareStep<'a> {
        ShareStep { scene, group: Cow::Borrowed(group), out: Outcome::default() }
    }

    /// The first step of a group.
    pub(super) fn first(scene: StepContext<'a>, id: &str) -> ShareStep<'a> {
        ShareStep { scene, group: Cow::Owned(ShareGroup::new(id)), out: Outcome::default() }
    }

    pub(super) fn write(&mut self, record: ShareGroupRecord) {
        self.out.records.push(GroupRecord::Share { group: self.group.id.clone(), record: record.clone() });
        self.group.to_mut().replay(record);
    }

    /// A new target is needed, for this or because a topic is not as it was.
    pub(super) fn refresh(&mut self, has_changed: bool) {
        let hash = metadata_hash(&self.subscribed_topics(), self.scene.topics);
        if has_changed || hash != self.metadata_hash {
            let epoch = self.epoch.saturating_add(1);
            self.write(ShareGroupRecord::Group(Some(StoredEpoch { epoch, metadata_hash: hash })));
        }
    }

    /// A setting in milliseconds that groups can have of their own.
    pub(super) fn setting_ms(&self, key: &str, default: i32) -> i32 {
        let own = self.scene.topics.group_setting(&self.id, key);
        own.and_then(|value| value.trim().parse().ok()).unwrap_or(default)
    }

    /// Makes a new target if the group epoch asks for one, and the last is not too young.
    pub(super) fn maybe_assign(&mut self) {
        let interval_ms =
            self.setting_ms("share.assignment.interval.ms", self.scene.config.share.assignment_interval_ms);
        let wall_ms = self.scene.clock.wall_ms;
        let is_young = self.assigned_at_ms != 0 && wall_ms < self.assigned_at_ms.saturating_add(i64::from(interval_ms));
        if self.assignment_epoch >= self.epoch || (interval_ms != 0 && is_young) {
            return;
        }
        for (id, new) in assign::assign(&self.group, self.scene.topics) {
            if self.target.get(&id) != Some(&new) {
                self.write(ShareGroupRecord::Target(id, Some(new)));
            }
        }
        self.write(ShareGroupRecord::TargetEpoch(Some((self.epoch, wall_ms))));
    }

    /// Gives a member its target at once: nobody has to give anything back first.
    pub(super) fn reconcile(&mut self, id: &str) {
        let Some(member) = self.members.get(id) else { return };
        let mut assigned = self.target.get(id).cloned().unwrap_or_default();
        let reads = |topic| self.scene.topics.topic_name(topic).is_some_and(|name| member.about.topics.contains(&name));
        assigned.retain(|topic, partitions| !partitions.is_empty() && reads(*topic));
        let (epoch, before) = (self.assignment_epoch, &member.current);
        if epoch != before.epoch || assigned != before.assigned {
            let current = CurrentAssignment { epoch, previous_epoch: before.epoch, assigned };
            self.write(ShareGroupRecord::Current(id.to_owned(), Some(current)));
        }
    }

    /// Takes members out (`shareGroupFenceMember`).
    pub(in crate::group) fn fence(&mut self, id: &str) {
        if self.members.contains_key(id) {
            self.write(ShareGroupRecord::Current(id.to_owned(), None));
            self.write(ShareGroupRecord::Target(id.to_owned(), None));
            self.write(ShareGroupRecord::Member(id.to_owned(), None));
            self.refresh(true);
        }
    }

    /// A member gave no sign of life in time.
    pub(in crate::group) fn time_is_up(&mut self, id: &str) {
        if self.members.contains_key(id) {
            let allowed_ms = self.setting_ms("share.session.timeout.ms", self.scene.config.share.session_timeout_ms);
            self.out.note_missed_deadline(&self.group.id, id, MissedDeadline::Heartbeat, allowed_ms);
            self.fence(id);
        }
    }

    /// Has share coordinators begin states that are missing; `retries` says whether those on their way are taken for lost.
    pub(super) fn begin_states(&mut self, retries: bool) -> bool {
        let missing = self.states.missing(&self.subscribed_topics(), self.scene.topics, retries);
        if missing.is_empty() {
            return false;
        }
        self.announce(&missing);
        let begin = |place| {
            let op = StateOp::Initialize { state_epoch: self.epoch, start_offset: UNKNOWN };
            (ShareKey::new(&self.id, place), op)
        };
        let ops = places(&missing).map(begin).collect();
        self.out.ticket =
            Some(AfterWrite::States(StateWork { ops, then: Continuation::Begun { group: self.id.clone() } }));
        true
    }

    /// Writes down that states are being initialized.
    pub(super) fn announce(&mut self, topics: &Topics) {
        self.change_states(|states| states.begin(topics));
    }

    pub(super) fn change_states(&mut self, change: impl FnOnce(&mut States)) {
        let mut states = self.states.clone();
        change(&mut states);
        self.write(ShareGroupRecord::States(Some(states)));
    }

    /// What came of it.
    pub(in crate::group) fn finish(self) -> Outcome {
        self.out
    }
}
