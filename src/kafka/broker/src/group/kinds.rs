//! The operations common to all group types (`Group`, `GroupType`).

use super::{
    Clock, Outcome, TopicLookup,
    classic::ClassicGroup,
    config::GroupConfig,
    consumer::ConsumerGroup,
    record::{Committed, GroupRecord},
    share::{self, ShareGroup},
    streams::{self, StreamsGroup},
};
use crate::{GroupKind, GroupView};
use ottla_wire::ErrorCode;
use ottla_world::Time;

/// A group, with one variant per protocol.
#[derive(Clone, Debug)]
pub(super) enum Group {
    /// The group leader computes the assignment. Also used for simple groups, which only store offsets.
    Classic(ClassicGroup),
    /// The coordinator computes the assignment (KIP-848).
    Consumer(ConsumerGroup),
    /// Members consume from the same partitions and acknowledge records individually (KIP-932).
    Share(ShareGroup),
    /// The coordinator assigns the tasks of a Kafka Streams application (KIP-1071).
    Streams(StreamsGroup),
}

impl Group {
    /// The group's type (`GroupType`).
    pub(super) fn kind(&self) -> GroupKind {
        match self {
            Group::Classic(_) => GroupKind::Classic,
            Group::Consumer(_) => GroupKind::Consumer,
            Group::Share(_) => GroupKind::Share,
            Group::Streams(_) => GroupKind::Streams,
        }
    }

    /// The name of the group's state, such as `Stable`.
    pub(super) fn state_name(&self) -> &'static str {
        match self {
            Group::Classic(group) => group.state.name(),
            Group::Consumer(group) => group.state().name(),
            Group::Share(group) => group.state_name(),
            Group::Streams(group) => group.state_name(),
        }
    }

    /// The name that selects the group's state in a ListGroups filter, ignoring case.
    pub(super) fn state_filter_name(&self) -> &'static str {
        match self.state_name() {
            streams::NOT_READY => "not_ready",
            name => name,
        }
    }

    /// The protocol type, such as `consumer`. It is empty for a classic group that has never had a member.
    pub(super) fn protocol_type(&self) -> &str {
        match self {
            Group::Classic(group) => &group.protocol_type,
            Group::Consumer(_) => super::consumer_protocol::PROTOCOL_TYPE,
            Group::Share(_) => share::PROTOCOL_TYPE,
            Group::Streams(_) => streams::PROTOCOL_TYPE,
        }
    }

    /// Whether the group subscribes to a topic (`isSubscribedToTopic`).
    pub(super) fn is_subscribed(&self, topic: &str) -> bool {
        match self {
            Group::Classic(group) => group.is_subscribed(topic),
            Group::Consumer(group) => group.is_subscribed(topic),
            Group::Share(group) => group.members.values().any(|member| member.metadata.topics.contains(topic)),
            Group::Streams(group) => group.is_subscribed(topic),
        }
    }

    /// Checks that the group is empty and so may be deleted (`validateDeleteGroup`).
    pub(super) fn check_delete(&self) -> Result<(), ErrorCode> {
        let empty = match self {
            Group::Classic(group) => group.is_empty(),
            Group::Consumer(group) => group.members.is_empty(),
            Group::Share(group) => group.members.is_empty(),
            Group::Streams(group) => group.is_empty(),
        };
        if empty { Ok(()) } else { Err(ErrorCode::NonEmptyGroup) }
    }

    /// Whether the group can be removed once it has no offsets (`shouldExpire`).
    pub(super) fn may_expire(&self) -> bool {
        !matches!(self, Group::Share(_)) && self.check_delete().is_ok()
    }

    /// Checks that the group allows OffsetDelete (`validateOffsetDelete`).
    pub(super) fn check_offset_delete(&self) -> Result<(), ErrorCode> {
        match self {
            Group::Classic(group) if !group.is_empty() && !group.is_consumer_type() => Err(ErrorCode::NonEmptyGroup),
            Group::Classic(_) | Group::Consumer(_) | Group::Streams(_) => Ok(()),
            // Share groups commit no offsets; share coordinators store their progress.
            Group::Share(_) => Err(ErrorCode::GroupIdNotFound),
        }
    }

    /// Whether an offset has expired (`offsetExpirationCondition`).
    pub(super) fn is_offset_expired(&self, committed: &Committed, wall_ms: i64, config: &GroupConfig) -> bool {
        let start_ms = match self {
            Group::Classic(group) => group.retention_start_ms(committed),
            Group::Consumer(_) | Group::Streams(_) => Some(committed.timestamp_ms),
            Group::Share(_) => None,
        };
        let Some(start_ms) = start_ms else { return false };
        match committed.expire_timestamp_ms {
            Some(expires) => wall_ms >= expires,
            None => wall_ms.saturating_sub(start_ms) >= config.offsets_retention_ms,
        }
    }

    /// A classic group's earliest timer deadline. The shard holds the timers of other group types.
    pub(super) fn next_deadline(&self) -> Option<Time> {
        match self {
            Group::Classic(group) => group.next_deadline(),
            Group::Consumer(_) | Group::Share(_) | Group::Streams(_) => None,
        }
    }

    /// Runs a classic group's expired timers.
    pub(super) fn expire(&mut self, clock: Clock, config: &GroupConfig, out: &mut Outcome) {
        match self {
            Group::Classic(group) => group.expire(clock, config.initial_rebalance_delay_ms, out),
            Group::Consumer(_) | Group::Share(_) | Group::Streams(_) => {}
        }
    }

    /// The tombstones that delete an empty group, excluding its offsets (`createGroupTombstoneRecords`).
    pub(super) fn tombstones(&self) -> Vec<GroupRecord> {
        match self {
            Group::Classic(group) => vec![GroupRecord::Classic { group: group.id.clone(), value: None }],
            Group::Consumer(group) => group.tombstones(),
            Group::Share(group) => group.tombstones(),
            Group::Streams(group) => group.tombstones(),
        }
    }

    /// Fails all pending requests with `NOT_COORDINATOR`.
    pub(super) fn fail_pending(mut self, out: &mut Outcome) {
        match &mut self {
            Group::Classic(group) => group.fail_pending_requests(ErrorCode::NotCoordinator, out),
            Group::Consumer(_) | Group::Share(_) | Group::Streams(_) => {}
        }
    }

    /// A snapshot of the group, without offsets.
    pub(super) fn view(&self, topics: &dyn TopicLookup) -> GroupView {
        match self {
            Group::Classic(group) => group.view(),
            Group::Consumer(group) => group.view(topics),
            Group::Share(group) => group.view(topics),
            Group::Streams(group) => group.view(topics),
        }
    }
}
