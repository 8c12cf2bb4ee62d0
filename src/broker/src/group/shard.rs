//! The groups of one partition of `__consumer_offsets` (`GroupCoordinatorShard`). Serves the coordinator; invariant: a group that has
//! offsets is there, and of one name there is one group, of one kind.

use super::{
    Refusal, StepContext,
    classic::ClassicGroup,
    committed::Offsets,
    consumer::{ConsumerGroup, migration::check_upgrade, record::ConsumerRecord, step::Step},
    decision::Outcome,
    kinds::Group,
    pending::PendingOffsets,
    record::GroupRecord,
    share::{ShareGroup, record::ShareGroupRecord},
    timers::{Due, TimerChange, Timers},
};
use crate::connections::RequestId;
use ottla_wire::{ErrorCode, ResponseKind};
use ottla_world::{
    Time,
    mutation::{self, Mutation},
};
use std::collections::BTreeMap;

type Replies = Vec<(RequestId, ResponseKind)>;

/// A partition of `__consumer_offsets` that this broker leads.
#[derive(Clone, Debug, Default)]
pub(super) struct Shard {
    pub(super) groups: BTreeMap<String, Group>,
    pub(super) offsets: Offsets,
    /// What open transactions have committed.
    pub(super) pending: PendingOffsets,
    /// What members of groups without a leader have to do in time.
    pub(super) timers: Timers,
    /// When states that share groups wait for are asked for again.
    pub(super) states_due: BTreeMap<String, Time>,
    /// When outdated offsets are looked for; `None` while loading.
    pub(super) next_cleanup: Option<Time>,
}

impl Shard {
    /// Whether all its records are replayed.
    pub(super) fn is_loaded(&self) -> bool {
        self.next_cleanup.is_some()
    }

    /// The group if it is a classic one.
    pub(super) fn classic_mut(&mut self, id: &str) -> Option<&mut ClassicGroup> {
        match self.groups.get_mut(id) {
            Some(Group::Classic(group)) => Some(group),
            _ => None,
        }
    }

    /// All records are replayed: sessions start now.
    pub(super) fn loaded(&mut self, scene: StepContext<'_>) {
        for (id, group) in &mut self.groups {
            match group {
                Group::Classic(group) => group.members.values_mut().for_each(|member| member.renew(scene.clock)),
                Group::Share(group) => {
                    let timeout_ms = scene.config.share.session_timeout_ms;
                    for member in group.members.keys() {
                        let change = TimerChange::Start(member.clone(), Due::Session, timeout_ms);
                        self.timers.apply(id, change, scene.clock.now);
                    }
                }
                Group::Consumer(group) => {
                    let mut step = Step::for_group(scene, group);
                    step.start_timers();
                    step.finish().1.into_iter().for_each(|change| self.timers.apply(id, change, scene.clock.now));
                }
            }
        }
    }

    /// Whether it is a consumer group.
    pub(super) fn is_of_consumers(&self, id: &str) -> bool {
        matches!(self.groups.get(id), Some(Group::Consumer(_)))
    }

    /// A member of the consumer protocol wants to join: a classic group with members may have to change its protocol. Those who wait
    /// there are sent away, to join again.
    pub(super) fn make_way_for_consumers(&mut self, id: &str, scene: StepContext<'_>) -> Result<Replies, Refusal> {
        let mut out = Outcome::default();
        if let Some(group) = self.classic_mut(id).filter(|group| !group.is_empty()) {
            check_upgrade(group, scene.config)?;
            group.send_away(ErrorCode::RebalanceInProgress, &mut out);
        }
        Ok(out.replies)
    }

    /// Takes in a record. Those of classic groups count while loading, and when a group becomes a classic one: a living one knows more.
    pub(super) fn replay(&mut self, record: GroupRecord, loading: bool) {
        match record {
            GroupRecord::Offset { .. } if loading && mutation::is(Mutation::OffsetsNotLoaded) => {}
            GroupRecord::Offset { group, topic, partition, value } => {
                let place = (topic, partition);
                match &value {
                    Some(committed) => {
                        self.ensure_group(&group, committed.timestamp_ms);
                        self.pending.overtake(&group, &place, u64::MAX);
                    }
                    None => self.pending.forget(&group, &place),
                }
                self.offsets.replay(&group, place, value);
            }
            GroupRecord::Classic { group, value: Some(stored) } if loading || !self.groups.contains_key(&group) => {
                let restored = ClassicGroup::restored(&group, stored);
                self.groups.insert(group, Group::Classic(restored));
            }
            GroupRecord::Classic { value: Some(_), .. } => {}
            // A group of another kind may have taken its place already.
            GroupRecord::Classic { group, value: None } => {
                if self.classic_mut(&group).is_some() {
                    self.groups.remove(&group);
                }
            }
            GroupRecord::Consumer { group, record: ConsumerRecord::Group(None) } => {
                if self.is_of_consumers(&group) {
                    self.groups.remove(&group);
                }
            }
            GroupRecord::Share { group, record } => self.replay_shares(group, record),
            GroupRecord::Consumer { group, record } => {
                if let Some(consumers) = self.consumer_group(&group, !record.is_tombstone()) {
                    consumers.replay(record);
                }
            }
        }
    }

    /// A group that has offsets is there.
    pub(super) fn ensure_group(&mut self, id: &str, wall_ms: i64) {
        if !self.groups.contains_key(id) {
            self.groups.insert(id.to_owned(), Group::Classic(ClassicGroup::new(id, wall_ms)));
        }
    }

    /// Takes in a record of a share group.
    fn replay_shares(&mut self, id: String, record: ShareGroupRecord) {
        let is_share = matches!(self.groups.get(&id), Some(Group::Share(_)));
        if record == ShareGroupRecord::Group(None) {
            if is_share {
                self.groups.remove(&id);
                self.states_due.remove(&id);
            }
            return;
        }
        if !is_share && !record.is_tombstone() {
            // What is there for its offsets only makes room for it.
            if self.groups.get(&id).is_some_and(|group| !matches!(group, Group::Classic(group) if group.is_simple())) {
                return;
            }
            self.groups.insert(id.clone(), Group::Share(ShareGroup::new(&id)));
        }
        if let Some(Group::Share(group)) = self.groups.get_mut(&id) {
            group.replay(record);
        }
    }

    /// The consumer group that a record is for. What is there for its offsets only makes room for it
    /// (`getOrMaybeCreatePersistedConsumerGroup`).
    fn consumer_group(&mut self, id: &str, create: bool) -> Option<&mut ConsumerGroup> {
        let vacant = match self.groups.get(id) {
            None => true,
            Some(Group::Classic(group)) => group.is_simple(),
            Some(Group::Consumer(_) | Group::Share(_)) => false,
        };
        if vacant && create {
            self.groups.insert(id.to_owned(), Group::Consumer(ConsumerGroup::new(id)));
        }
        match self.groups.get_mut(id) {
            Some(Group::Consumer(group)) => Some(group),
            _ => None,
        }
    }
}
