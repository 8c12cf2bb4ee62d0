//! A consumer group (`ConsumerGroup`, KIP-848). The coordinator computes a target assignment, and members reconcile towards it.
//!
//! Only `replay` changes the fields. Derived state is computed on demand.

mod assign;
mod classic_members;
mod commit;
mod describe;
pub(super) mod group_update;
mod heartbeat;
mod leave;
pub(super) mod migration;
mod patterns;
mod reconcile;
pub(crate) mod record;

pub(crate) use commit::{CommitCheck, MEMBER_EPOCH_VERSION};

use super::{TopicLookup, record::GroupRecord, target_assignment::TargetAssignment};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::Uuid;
use record::{ConsumerRecord, CurrentAssignment, MemberState, Owned, Resolved, Subscription};
use std::collections::BTreeSet;

/// The member epoch that means leaving the group (`LEAVE_GROUP_MEMBER_EPOCH`).
const LEAVE_EPOCH: i32 = -1;
/// The member epoch of a static member that leaves temporarily (`LEAVE_GROUP_STATIC_MEMBER_EPOCH`).
pub(super) const STATIC_LEAVE_EPOCH: i32 = -2;

/// The group's state (`ConsumerGroupState`). There is no `Dead` state, because dead groups are removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ConsumerGroupState {
    Empty,
    Assigning,
    Reconciling,
    Stable,
}

impl ConsumerGroupState {
    pub(crate) fn name(self) -> &'static str {
        match self {
            ConsumerGroupState::Empty => "Empty",
            ConsumerGroupState::Assigning => "Assigning",
            ConsumerGroupState::Reconciling => "Reconciling",
            ConsumerGroupState::Stable => "Stable",
        }
    }
}

/// A member's subscription and current assignment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ConsumerMember {
    pub(crate) subscription: Subscription,
    pub(crate) current: CurrentAssignment,
}

impl ConsumerMember {
    /// A new member with no previous epoch.
    fn new_member() -> ConsumerMember {
        let current = CurrentAssignment { previous_epoch: -1, ..CurrentAssignment::default() };
        ConsumerMember { current, ..ConsumerMember::default() }
    }

    /// Whether the partition is assigned to the member or pending revocation.
    pub(crate) fn owns(&self, topic: Uuid, partition: i32) -> bool {
        let has = |owned: &Owned| owned.get(&topic).is_some_and(|partitions| partitions.contains_key(&partition));
        has(&self.current.assigned) || has(&self.current.revoking)
    }

    /// Whether the member uses the classic protocol.
    pub(crate) fn is_classic(&self) -> bool {
        self.subscription.classic.is_some()
    }

    /// Whether the member is stable at the given target assignment epoch (`isReconciledTo`).
    pub(crate) fn is_reconciled_to(&self, epoch: i32) -> bool {
        self.current.state == MemberState::Stable && self.current.epoch == epoch
    }
}

/// The state of a consumer group.
#[derive(Clone, Debug)]
pub(crate) struct ConsumerGroup {
    pub(crate) id: String,
    /// The group epoch, incremented when a new target assignment is needed.
    pub(crate) epoch: i32,
    pub(crate) metadata_hash: i64,
    pub(crate) members: OrderedMap<String, ConsumerMember>,
    pub(crate) target: TargetAssignment,
    pub(crate) regexes: OrderedMap<String, Resolved>,
}

impl ConsumerGroup {
    pub(crate) fn new(id: &str) -> ConsumerGroup {
        ConsumerGroup {
            id: id.to_owned(),
            epoch: 1,
            metadata_hash: 0,
            members: OrderedMap::new(),
            target: TargetAssignment::default(),
            regexes: OrderedMap::new(),
        }
    }

    /// Applies a record. The shard handles the group's own tombstone.
    pub(crate) fn replay(&mut self, record: ConsumerRecord) {
        match record {
            ConsumerRecord::Group(Some(stored)) => {
                self.epoch = stored.epoch;
                self.metadata_hash = stored.metadata_hash;
            }
            ConsumerRecord::Group(None) | ConsumerRecord::PartitionMetadata => {}
            ConsumerRecord::Member(id, Some(subscription)) => {
                self.members.entry(id).or_default().subscription = subscription;
            }
            ConsumerRecord::Member(id, None) => drop(self.members.remove(&id)),
            ConsumerRecord::TargetEpoch(value) => self.target.replay_epoch(value),
            ConsumerRecord::Target(id, partitions) => self.target.replay_member(id, partitions),
            ConsumerRecord::Current(id, Some(current)) => self.members.entry(id).or_default().current = current,
            ConsumerRecord::Current(id, None) => {
                if let Some(member) = self.members.get_mut(&id) {
                    let (epoch, previous_epoch) = (LEAVE_EPOCH, LEAVE_EPOCH);
                    member.current = CurrentAssignment { epoch, previous_epoch, ..CurrentAssignment::default() };
                }
            }
            ConsumerRecord::Regex(pattern, Some(resolved)) => drop(self.regexes.insert(pattern, resolved)),
            ConsumerRecord::Regex(pattern, None) => drop(self.regexes.remove(&pattern)),
        }
    }

    pub(crate) fn state(&self) -> ConsumerGroupState {
        if self.members.is_empty() {
            ConsumerGroupState::Empty
        } else if self.epoch > self.target.epoch {
            ConsumerGroupState::Assigning
        } else if self.members.values().all(|m| m.is_reconciled_to(self.target.epoch)) {
            ConsumerGroupState::Stable
        } else {
            ConsumerGroupState::Reconciling
        }
    }

    /// All topics that members subscribe to, by name or by a resolved regex.
    pub(crate) fn subscribed_topics(&self) -> BTreeSet<String> {
        let by_name = self.members.values().flat_map(|m| &m.subscription.topics);
        by_name.chain(self.regexes.values().flat_map(|resolved| &resolved.topics)).cloned().collect()
    }

    /// Whether any member subscribes to a topic.
    pub(crate) fn is_subscribed(&self, topic: &str) -> bool {
        let by_name = self.members.values().any(|m| m.subscription.topics.contains(topic));
        by_name || self.regexes.values().any(|resolved| resolved.topics.contains(topic))
    }

    /// The patterns that members subscribe to.
    pub(crate) fn patterns(&self) -> BTreeSet<String> {
        let patterns = self.members.values().map(|m| &m.subscription.regex);
        patterns.filter(|pattern| !pattern.is_empty()).cloned().collect()
    }

    /// The IDs of the existing topics in a subscription. An unresolved regex matches nothing.
    pub(crate) fn topics_of(&self, subscription: &Subscription, lookup: &dyn TopicLookup) -> OrderedSet<Uuid> {
        let by_pattern = self.regexes.get(&subscription.regex).into_iter().flat_map(|resolved| &resolved.topics);
        subscription.topics.iter().chain(by_pattern).filter_map(|name| lookup.topic_id(name)).collect()
    }

    /// The member ID of the static member with this instance ID.
    pub(crate) fn static_member(&self, instance_id: &str) -> Option<&str> {
        let has_instance =
            |(_, m): &(&String, &ConsumerMember)| m.subscription.instance_id.as_deref() == Some(instance_id);
        self.members.iter().find(has_instance).map(|(id, _)| id.as_str())
    }

    /// Whether any member owns the partition, including pending revocations.
    pub(crate) fn is_owned(&self, topic: Uuid, partition: i32) -> bool {
        self.members.values().any(|m| m.owns(topic, partition))
    }

    /// The assignor that most members request, if any. Ties are broken by name (`preferredServerAssignor`).
    pub(crate) fn preferred_assignor(&self) -> Option<&str> {
        let mut votes: OrderedMap<&str, usize> = OrderedMap::new();
        for name in self.members.values().filter_map(|m| m.subscription.assignor.as_deref()) {
            *votes.entry(name).or_default() += 1;
        }
        votes.into_iter().min_by_key(|(name, count)| (std::cmp::Reverse(*count), *name)).map(|(name, _)| name)
    }

    /// The tombstones that delete the group, in Kafka's order (`createGroupTombstoneRecords`).
    pub(crate) fn tombstones(&self) -> Vec<GroupRecord> {
        let ids = || self.members.keys().cloned();
        let mut parts: Vec<ConsumerRecord> = ids().map(|id| ConsumerRecord::Current(id, None)).collect();
        parts.extend(ids().map(|id| ConsumerRecord::Target(id, None)));
        parts.push(ConsumerRecord::TargetEpoch(None));
        parts.extend(ids().map(|id| ConsumerRecord::Member(id, None)));
        parts.extend(self.regexes.keys().map(|pattern| ConsumerRecord::Regex(pattern.clone(), None)));
        parts.extend([ConsumerRecord::PartitionMetadata, ConsumerRecord::Group(None)]);
        parts.into_iter().map(|record| GroupRecord::Consumer { group: self.id.clone(), record }).collect()
    }
}
