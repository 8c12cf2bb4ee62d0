//! Topics and partitions in the metadata image.
//!
//! Every partition change increments the partition epoch. A change that sets the leader also increments the leader epoch
//! (`PartitionRegistration.merge`).

use crate::record::{self, NO_LEADER, NO_LEADER_CHANGE, PartitionChange};
use ottla_world::mutation::{self, Mutation};
use std::collections::BTreeMap;
use uuid::Uuid;

/// State of one partition (`PartitionRegistration`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionState {
    /// The assigned replicas. The first is the preferred leader.
    pub replicas: Vec<i32>,
    /// The in-sync replicas, in the order stored in the metadata log.
    pub isr: Vec<i32>,
    /// The leader's broker ID, or [`NO_LEADER`].
    pub leader: i32,
    /// The leader epoch, incremented by every change that sets the leader.
    pub leader_epoch: i32,
    /// The partition epoch, incremented by every change.
    pub partition_epoch: i32,
    /// The leader recovery state: 1 (recovering) after an unclean election, and 0 once the leader has recovered.
    pub leader_recovery_state: i8,
    /// Eligible leader replicas (KIP-966).
    pub elr: Vec<i32>,
    /// The last known leader, recorded when the ISR becomes empty.
    pub last_known_elr: Vec<i32>,
    /// Replicas that a reassignment adds.
    pub adding: Vec<i32>,
    /// Replicas that a reassignment removes.
    pub removing: Vec<i32>,
    /// Log directory of each replica, in the order of `replicas`.
    pub directories: Vec<Uuid>,
}

impl PartitionState {
    /// Creates the state from a partition record.
    pub fn new(record: &record::Partition) -> PartitionState {
        PartitionState {
            replicas: record.replicas.clone(),
            isr: record.isr.clone(),
            leader: record.leader,
            leader_epoch: record.leader_epoch,
            partition_epoch: record.partition_epoch,
            leader_recovery_state: record.leader_recovery_state,
            elr: record.eligible_leader_replicas.clone(),
            last_known_elr: record.last_known_elr.clone(),
            adding: record.adding_replicas.clone(),
            removing: record.removing_replicas.clone(),
            directories: record.directories.clone(),
        }
    }

    /// Whether the partition has a leader.
    pub fn has_leader(&self) -> bool {
        self.leader != NO_LEADER
    }

    /// The first assigned replica, or [`NO_LEADER`] if there are no replicas.
    pub fn preferred_replica(&self) -> i32 {
        self.replicas.first().copied().unwrap_or(NO_LEADER)
    }

    /// Whether the preferred replica is the leader.
    pub fn has_preferred_leader(&self) -> bool {
        self.leader == self.preferred_replica()
    }

    /// The log directory of a replica, if one is known.
    pub fn directory(&self, id: i32) -> Option<Uuid> {
        let at = self.replicas.iter().position(|replica| *replica == id)?;
        self.directories.get(at).copied()
    }

    /// Whether a reassignment is in progress.
    pub fn is_reassigning(&self) -> bool {
        !self.adding.is_empty() || !self.removing.is_empty()
    }

    /// Returns a copy of the state with `change` applied.
    pub fn changed(&self, change: &PartitionChange) -> PartitionState {
        let mut next = self.clone();
        for (field, value) in [
            (&mut next.replicas, &change.replicas),
            (&mut next.isr, &change.isr),
            (&mut next.elr, &change.eligible_leader_replicas),
            (&mut next.last_known_elr, &change.last_known_elr),
            (&mut next.adding, &change.adding_replicas),
            (&mut next.removing, &change.removing_replicas),
        ] {
            if let Some(value) = value {
                field.clone_from(value);
            }
        }
        if let Some(directories) = &change.directories {
            next.directories.clone_from(directories);
        }
        if change.leader != NO_LEADER_CHANGE {
            next.leader = change.leader;
            next.leader_epoch += i32::from(!mutation::is(Mutation::LeaderEpochStands));
        }
        if change.leader_recovery_state != -1 {
            next.leader_recovery_state = change.leader_recovery_state;
        }
        next.partition_epoch += 1;
        next
    }
}

/// A topic and its partitions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TopicImage {
    /// The topic name.
    pub name: String,
    /// The topic ID.
    pub id: Uuid,
    /// The partitions by index.
    pub partitions: BTreeMap<i32, PartitionState>,
}

/// Running totals over the partitions of an image.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct PartitionCounts {
    pub(crate) all: u64,
    /// Those without a leader.
    pub(crate) offline: u64,
    /// Those whose leader is not the preferred replica.
    pub(crate) imbalanced: u64,
}

impl PartitionCounts {
    pub(super) fn add(&mut self, partition: &PartitionState) {
        self.all += 1;
        self.offline += u64::from(!partition.has_leader());
        self.imbalanced += u64::from(!partition.has_preferred_leader());
    }

    pub(super) fn remove(&mut self, partition: &PartitionState) {
        self.all -= 1;
        self.offline -= u64::from(!partition.has_leader());
        self.imbalanced -= u64::from(!partition.has_preferred_leader());
    }
}
