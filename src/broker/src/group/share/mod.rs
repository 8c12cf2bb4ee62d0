//! One share group (`ShareGroup`, KIP-932): members that read the same partitions, record by record. Serves the coordinator, which knows
//! who reads what; the records themselves are with the partitions' leaders (`crate::share`).
//!
//! Invariant: the fields change by `replay` alone; only partitions whose state a share coordinator keeps are assigned.

mod assign;
mod config;
mod describe;
mod heartbeat;
mod offsets;
pub(crate) mod record;
mod states;
mod step;
mod work;

pub(crate) use config::ShareGroupConfig;
pub(in crate::group) use step::ShareStep;
pub(crate) use work::{Continuation, StateWork};

use super::{partitions::Partitions, record::GroupRecord};
use record::{CurrentAssignment, MemberMetadata, ShareGroupRecord};
use states::States;
use std::collections::{BTreeMap, BTreeSet};

/// Protocol type of all share groups (`ShareGroup.PROTOCOL_TYPE`).
pub(crate) const PROTOCOL_TYPE: &str = "share";

/// A member: what it said of itself, and what it has.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ShareMember {
    pub(crate) about: MemberMetadata,
    pub(crate) current: CurrentAssignment,
}

/// A group.
#[derive(Clone, Debug)]
pub(crate) struct ShareGroup {
    pub(crate) id: String,
    /// Grows when a new target assignment is needed.
    pub(crate) epoch: i32,
    pub(crate) metadata_hash: i64,
    pub(crate) members: BTreeMap<String, ShareMember>,
    /// The group epoch that the target assignment was made for.
    pub(crate) assignment_epoch: i32,
    pub(crate) assigned_at_ms: i64,
    pub(crate) target: BTreeMap<String, Partitions>,
    pub(crate) states: States,
}

impl ShareGroup {
    pub(crate) fn new(id: &str) -> ShareGroup {
        ShareGroup {
            id: id.to_owned(),
            epoch: 1,
            metadata_hash: 0,
            members: BTreeMap::new(),
            assignment_epoch: 1,
            assigned_at_ms: 0,
            target: BTreeMap::new(),
            states: States::default(),
        }
    }

    /// Takes in a record. The group's own tombstone is not for it but for who keeps it.
    pub(crate) fn replay(&mut self, record: ShareGroupRecord) {
        match record {
            ShareGroupRecord::Group(Some(stored)) => {
                self.epoch = stored.epoch;
                self.metadata_hash = stored.metadata_hash;
            }
            ShareGroupRecord::Group(None) => {}
            ShareGroupRecord::Member(id, Some(about)) => self.members.entry(id).or_default().about = about,
            ShareGroupRecord::Member(id, None) => drop(self.members.remove(&id)),
            ShareGroupRecord::TargetEpoch(value) => {
                (self.assignment_epoch, self.assigned_at_ms) = value.unwrap_or((-1, 0));
            }
            ShareGroupRecord::Target(id, Some(target)) => drop(self.target.insert(id, target)),
            ShareGroupRecord::Target(id, None) => drop(self.target.remove(&id)),
            ShareGroupRecord::Current(id, Some(current)) => self.members.entry(id).or_default().current = current,
            ShareGroupRecord::Current(id, None) => {
                if let Some(member) = self.members.get_mut(&id) {
                    member.current = CurrentAssignment::default();
                }
            }
            ShareGroupRecord::States(states) => self.states = states.unwrap_or_default(),
        }
    }

    /// `ShareGroupState`; a dead group is not there.
    pub(crate) fn state_name(&self) -> &'static str {
        if self.members.is_empty() { "Empty" } else { "Stable" }
    }

    /// All topics that members read.
    pub(crate) fn subscribed_topics(&self) -> BTreeSet<String> {
        self.members.values().flat_map(|member| &member.about.topics).cloned().collect()
    }

    /// Whether partitions got a state that nobody was given yet (`initializedAssignmentPending`).
    fn has_unassigned(&self) -> bool {
        let subscribed = self.subscribed_topics();
        let read = self.states.initialized.iter().filter(|(_, topic)| subscribed.contains(&topic.name));
        let mut read = read.map(|(id, topic)| (id, &topic.partitions));
        read.any(|(id, partitions)| {
            let given: BTreeSet<i32> = self.target.values().filter_map(|all| all.get(id)).flatten().copied().collect();
            given != *partitions
        })
    }

    /// The records that forget it, in the order in which Kafka writes them (`createGroupTombstoneRecords`).
    pub(crate) fn tombstones(&self) -> Vec<GroupRecord> {
        let ids = || self.members.keys().cloned();
        let mut parts: Vec<ShareGroupRecord> = ids().map(|id| ShareGroupRecord::Current(id, None)).collect();
        parts.extend(ids().map(|id| ShareGroupRecord::Target(id, None)));
        parts.push(ShareGroupRecord::TargetEpoch(None));
        parts.extend(ids().map(|id| ShareGroupRecord::Member(id, None)));
        parts.extend([ShareGroupRecord::States(None), ShareGroupRecord::Group(None)]);
        parts.into_iter().map(|record| GroupRecord::Share { group: self.id.clone(), record }).collect()
    }
}
