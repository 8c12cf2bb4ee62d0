//! Group membership for Kafka Streams, under the classic protocol and the streams protocol (KIP-1071).
//!
//! Java's consumer calls the application's assignor and listener, which block. Here a rebalance stops at a [`RebalanceStep`] until
//! the application answers, and heartbeats continue in the meantime.

mod classic;
mod heartbeat;

pub use classic::{AssignorSubscription, PartitionsAndUserData};
pub use heartbeat::StreamsTasks;

pub(super) use classic::ASSIGNOR_NAME;
pub(super) use heartbeat::STREAMS_PROTOCOL;

use super::coordinator::MemberState;
use super::membership::Phase;
use super::{Consumer, ConsumerEvent, PendingRequest};
use crate::{ConsumerGroupMetadata, TopicPartition};
use ottla_wire::streams::{Status, Topology};
use ottla_world::Context;
use std::collections::{BTreeMap, BTreeSet};

/// A point at which a rebalance waits for the application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RebalanceStep {
    /// The member must join its classic group. Call [`Consumer::join_group`].
    Join,
    /// The member leads a classic group with these members. Call [`Consumer::sync_group`].
    Assign(BTreeMap<String, AssignorSubscription>),
    /// The leader of a classic group sent this assignment. Call [`Consumer::complete_rebalance`].
    PartitionsAssigned(PartitionsAndUserData),
    /// The coordinator of a streams group sent these tasks. Call [`Consumer::complete_rebalance`].
    TasksAssigned(StreamsTasks),
}

/// The state of a stream thread's main consumer.
#[derive(Clone, Debug, Default)]
pub(super) struct StreamsMember {
    step: Option<RebalanceStep>,
    /// The last generation or member epoch that the member reached. It is retained after the member is fenced. Without a
    /// generation, a transactional commit would look like a standalone consumer's, and the coordinator could accept it.
    pub(super) group_metadata: Option<ConsumerGroupMetadata>,
    /// The process ID and the topology, under the streams protocol.
    process: Option<(String, Topology)>,
    /// The local epoch of the target assignment in `step`.
    target_epoch: i32,
    statuses: Vec<Status>,
}

impl Consumer {
    /// The step at which a rebalance waits. It is always `None` unless the consumer was set up for Kafka Streams.
    pub fn rebalance_step(&self) -> Option<&RebalanceStep> {
        self.streams.as_ref()?.step.as_ref()
    }

    /// Replaces the assignment with `partitions` and pauses those that are new. Under the streams protocol, the member then
    /// acknowledges its tasks. Under the classic protocol, it rejoins if a partition was revoked.
    pub fn complete_rebalance(&mut self, partitions: &BTreeSet<TopicPartition>) {
        let Some(streams) = &mut self.streams else { return };
        let revoked: BTreeSet<_> =
            self.subscription.partitions.keys().filter(|owned| !partitions.contains(owned)).cloned().collect();
        match streams.step.take() {
            Some(RebalanceStep::PartitionsAssigned(_)) if revoked.is_empty() => {}
            Some(RebalanceStep::PartitionsAssigned(_)) => {
                self.coordinator.request_rejoin("need to revoke partitions and re-join");
            }
            Some(RebalanceStep::TasksAssigned(tasks)) => {
                self.membership.current.epoch = streams.target_epoch;
                self.membership.current.tasks = tasks;
                self.membership.phase = Phase::Acknowledging;
                self.network.sensors.finish_rebalance();
            }
            step => return self.set_rebalance_step(step),
        }
        let added: Vec<_> =
            partitions.iter().filter(|p| !self.subscription.partitions.contains_key(p)).cloned().collect();
        self.revoke_partitions(revoked, false);
        self.subscription.assign(partitions);
        self.pause(&added);
        if added.iter().any(|partition| self.network.metadata.leader(partition).is_none()) {
            self.network.metadata.request_update_without_backoff();
        }
        self.events.push(ConsumerEvent::Assigned { partitions: added });
    }

    /// Releases all partitions and leaves the group. The member joins again at the next poll.
    pub fn leave_and_rejoin(&mut self, cx: &mut Context<'_>) {
        self.lose_assignment();
        self.pending_requests.retain(|_, request| !matches!(request, PendingRequest::Join | PendingRequest::Sync(_)));
        self.leave(cx, "the consumer unsubscribed from all topics");
    }

    /// Whether the member stays in its group when it closes, so that a quick restart moves no task.
    pub(super) fn remains_in_group(&self) -> bool {
        self.streams.is_some() && !self.config.is_consumer_protocol
    }

    /// Cancels the waiting step and the commits of a Streams member whose partitions are about to be lost.
    pub(super) fn abandon_rebalance(&mut self) {
        let Some(streams) = &mut self.streams else { return };
        if streams.step.take().is_some() && self.subscription.partitions.is_empty() {
            self.events.push(ConsumerEvent::Lost { partitions: Vec::new() });
        }
        self.fail_pending_commits();
    }

    /// Stores the generation of a Streams member that has joined.
    pub(super) fn remember_generation(&mut self) {
        let Some(streams) = self.streams.as_mut().filter(|_| self.coordinator.state == MemberState::Stable) else {
            return;
        };
        streams.group_metadata = Some(ConsumerGroupMetadata {
            group_id: self.config.group_id.clone().unwrap_or_default(),
            generation_id: self.coordinator.generation,
            member_id: self.coordinator.member_id.clone(),
            group_instance_id: self.config.group_instance_id.clone(),
        });
    }

    fn set_rebalance_step(&mut self, step: Option<RebalanceStep>) {
        if let Some(streams) = &mut self.streams {
            streams.step = step;
        }
    }
}
