//! A pending update to a share group. It collects records and applies them to a private copy; the shard's group changes only
//! when they are appended to the log.

use super::{
    super::{AfterWrite, UpdateContext, decision::Outcome, metadata_hash::metadata_hash, record::GroupRecord},
    Continuation, CurrentAssignment, ShareGroup, ShareGroupRecord, StateWork, assign,
    states::{States, Topics, topic_partitions},
};
use crate::{
    group::consumer::record::StoredEpoch,
    share::{ShareKey, StateOp, UNKNOWN},
};
use ottla_fact::MissedDeadline;
use std::{borrow::Cow, ops::Deref};

/// The records of one operation. Dereferences to the updated group.
pub(in crate::group) struct ShareGroupUpdate<'a> {
    pub(super) env: UpdateContext<'a>,
    group: Cow<'a, ShareGroup>,
    pub(super) out: Outcome,
}

impl Deref for ShareGroupUpdate<'_> {
    type Target = ShareGroup;

    fn deref(&self) -> &ShareGroup {
        &self.group
    }
}

impl<'a> ShareGroupUpdate<'a> {
    /// Starts an update of an existing group.
    pub(in crate::group) fn for_group(env: UpdateContext<'a>, group: &'a ShareGroup) -> ShareGroupUpdate<'a> {
        ShareGroupUpdate { env, group: Cow::Borrowed(group), out: Outcome::default() }
    }

    /// Starts a new group.
    pub(super) fn first(env: UpdateContext<'a>, id: &str) -> ShareGroupUpdate<'a> {
        ShareGroupUpdate { env, group: Cow::Owned(ShareGroup::new(id)), out: Outcome::default() }
    }

    pub(super) fn write(&mut self, record: ShareGroupRecord) {
        self.out.records.push(GroupRecord::Share { group: self.group.id.clone(), record: record.clone() });
        self.group.to_mut().replay(record);
    }

    /// Bumps the group epoch if `has_changed` is set or the subscribed topics' metadata changed.
    pub(super) fn maybe_bump_epoch(&mut self, has_changed: bool) {
        let hash = metadata_hash(&self.subscribed_topics(), self.env.topics);
        if has_changed || hash != self.metadata_hash {
            let epoch = self.epoch.saturating_add(1);
            self.write(ShareGroupRecord::Group(Some(StoredEpoch { epoch, metadata_hash: hash })));
        }
    }

    /// Computes a new target assignment if the group epoch has advanced and the assignment interval has elapsed.
    pub(super) fn maybe_assign(&mut self) {
        let interval_ms =
            self.env.setting_ms(&self.id, "share.assignment.interval.ms", self.env.config.share.assignment_interval_ms);
        let wall_ms = self.env.clock.wall_ms;
        if !self.target.is_due(self.epoch, interval_ms, wall_ms) {
            return;
        }
        for (id, new) in assign::assign(&self.group, self.env.topics) {
            if self.target.members.get(&id) != Some(&new) {
                self.write(ShareGroupRecord::Target(id, Some(new)));
            }
        }
        self.write(ShareGroupRecord::TargetEpoch(Some((self.epoch, wall_ms))));
    }

    /// Applies a member's target assignment immediately, since share groups have no revocation phase.
    pub(super) fn reconcile(&mut self, id: &str) {
        let Some(member) = self.members.get(id) else { return };
        let mut assigned = self.target.members.get(id).cloned().unwrap_or_default();
        let is_subscribed =
            |topic| self.env.topics.topic_name(topic).is_some_and(|name| member.metadata.topics.contains(&name));
        assigned.retain(|topic, partitions| !partitions.is_empty() && is_subscribed(*topic));
        let (epoch, before) = (self.target.epoch, &member.current);
        if epoch != before.epoch || assigned != before.assigned {
            let current = CurrentAssignment { epoch, previous_epoch: before.epoch, assigned };
            self.write(ShareGroupRecord::Current(id.to_owned(), Some(current)));
        }
    }

    /// Removes a member (`shareGroupFenceMember`).
    pub(in crate::group) fn fence(&mut self, id: &str) {
        if self.members.contains_key(id) {
            self.write(ShareGroupRecord::Current(id.to_owned(), None));
            self.write(ShareGroupRecord::Target(id.to_owned(), None));
            self.write(ShareGroupRecord::Member(id.to_owned(), None));
            self.maybe_bump_epoch(true);
        }
    }

    /// Fences a member whose session has expired.
    pub(in crate::group) fn on_timeout(&mut self, id: &str) {
        if self.members.contains_key(id) {
            let allowed_ms =
                self.env.setting_ms(&self.id, "share.session.timeout.ms", self.env.config.share.session_timeout_ms);
            self.out.note_missed_deadline(&self.group.id, id, MissedDeadline::Heartbeat, allowed_ms);
            self.fence(id);
        }
    }

    /// Requests initialization for partitions that have no share state, and returns whether there were any. With `retries`,
    /// this includes partitions that are already initializing.
    pub(super) fn initialize_states(&mut self, retries: bool) -> bool {
        let missing = self.states.missing(&self.subscribed_topics(), self.env.topics, retries);
        if missing.is_empty() {
            return false;
        }
        self.mark_initializing(&missing);
        let begin = |topic_partition| {
            let op = StateOp::Initialize { state_epoch: self.epoch, start_offset: UNKNOWN };
            (ShareKey::new(&self.id, topic_partition), op)
        };
        let ops = topic_partitions(&missing).map(begin).collect();
        self.out.after_write =
            Some(AfterWrite::States(StateWork { ops, then: Continuation::Initialized { group: self.id.clone() } }));
        true
    }

    /// Records that these partitions are initializing.
    pub(super) fn mark_initializing(&mut self, topics: &Topics) {
        self.update_states(|states| states.begin(topics));
    }

    pub(super) fn update_states(&mut self, change: impl FnOnce(&mut States)) {
        let mut states = self.states.clone();
        change(&mut states);
        self.write(ShareGroupRecord::States(Some(states)));
    }

    /// Returns the outcome.
    pub(in crate::group) fn finish(self) -> Outcome {
        self.out
    }
}
