//! A share group (`ShareGroup`, KIP-932), whose members can consume from the same partitions. The group coordinator tracks
//! membership and assignments; partition leaders track record delivery (`crate::share`).
//!
//! Only `replay` changes the fields. A partition is assigned only after a share coordinator has initialized its state.

mod assign;
mod config;
mod describe;
mod group_update;
mod heartbeat;
mod offsets;
pub(crate) mod record;
mod state_operations;
mod states;

pub(crate) use config::ShareGroupConfig;
pub(in crate::group) use group_update::ShareGroupUpdate;
pub(crate) use state_operations::{Continuation, StateWork};

use super::{record::GroupRecord, target_assignment::TargetAssignment};
use ottla_collections::OrderedMap;
use record::{CurrentAssignment, MemberMetadata, ShareGroupRecord};
use states::States;
use std::collections::BTreeSet;

/// Protocol type of all share groups (`ShareGroup.PROTOCOL_TYPE`).
pub(crate) const PROTOCOL_TYPE: &str = "share";

/// A member's metadata and current assignment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ShareMember {
    pub(crate) metadata: MemberMetadata,
    pub(crate) current: CurrentAssignment,
}

/// The state of a share group.
#[derive(Clone, Debug)]
pub(crate) struct ShareGroup {
    pub(crate) id: String,
    /// The group epoch, incremented when a new target assignment is needed.
    pub(crate) epoch: i32,
    pub(crate) metadata_hash: i64,
    pub(crate) members: OrderedMap<String, ShareMember>,
    pub(crate) target: TargetAssignment,
    pub(crate) states: States,
}

impl ShareGroup {
    pub(crate) fn new(id: &str) -> ShareGroup {
        ShareGroup {
            id: id.to_owned(),
            epoch: 1,
            metadata_hash: 0,
            members: OrderedMap::new(),
            target: TargetAssignment::default(),
            states: States::default(),
        }
    }

    /// Applies a record. The shard handles the group's own tombstone.
    pub(crate) fn replay(&mut self, record: ShareGroupRecord) {
        match record {
            ShareGroupRecord::Group(Some(stored)) => {
                self.epoch = stored.epoch;
                self.metadata_hash = stored.metadata_hash;
            }
            ShareGroupRecord::Group(None) => {}
            ShareGroupRecord::Member(id, Some(metadata)) => self.members.entry(id).or_default().metadata = metadata,
            ShareGroupRecord::Member(id, None) => drop(self.members.remove(&id)),
            ShareGroupRecord::TargetEpoch(value) => self.target.replay_epoch(value),
            ShareGroupRecord::Target(id, partitions) => self.target.replay_member(id, partitions),
            ShareGroupRecord::Current(id, Some(current)) => self.members.entry(id).or_default().current = current,
            ShareGroupRecord::Current(id, None) => {
                if let Some(member) = self.members.get_mut(&id) {
                    member.current = CurrentAssignment::default();
                }
            }
            ShareGroupRecord::States(states) => self.states = states.unwrap_or_default(),
        }
    }

    /// The name of the `ShareGroupState`. It is never `Dead`, because dead groups are removed.
    pub(crate) fn state_name(&self) -> &'static str {
        if self.members.is_empty() { "Empty" } else { "Stable" }
    }

    /// All topics that members subscribe to.
    pub(crate) fn subscribed_topics(&self) -> BTreeSet<String> {
        self.members.values().flat_map(|member| &member.metadata.topics).cloned().collect()
    }

    /// Whether a subscribed topic's initialized partitions differ from those in the target assignment
    /// (`initializedAssignmentPending`).
    fn has_unassigned(&self) -> bool {
        let subscribed = self.subscribed_topics();
        let initialized = self.states.initialized.iter().filter(|(_, topic)| subscribed.contains(&topic.name));
        let mut initialized = initialized.map(|(id, topic)| (id, &topic.partitions));
        initialized.any(|(id, partitions)| {
            let assigned: BTreeSet<i32> =
                self.target.members.values().filter_map(|entries| entries.get(id)).flatten().copied().collect();
            assigned != *partitions
        })
    }

    /// The tombstones that delete the group, in Kafka's order (`createGroupTombstoneRecords`).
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
