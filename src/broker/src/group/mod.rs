//! The group coordinator of a broker (`GroupCoordinator`). Serves consumers; pure: it gets requests and moments, and gives records and
//! answers. Groups of all kinds stand in one map a shard: `classic/`, `consumer/`,
//! `share/`.
//!
//! Invariant: what must outlive this broker is a record first; offsets change by `replay` alone, and a group that is loaded is
//! what its records say.

mod assignor;
mod classic;
pub(crate) mod codec;
mod committed;
mod config;
mod consumer;
mod consumer_protocol;
mod decision;
mod describe;
mod expiry;
mod kinds;
mod lookup;
mod metadata_hash;
mod offset_fetch;
mod offsets;
mod partitions;
mod pending;
pub(crate) mod record;
mod shard;
mod share;
#[cfg(test)]
mod tests;
mod timers;

pub(crate) use decision::{AfterWrite, Decision};
pub(crate) use lookup::TopicLookup;
pub(crate) use share::{Continuation, StateWork};

use crate::{BrokerConfig, GroupView, connections::RequestId};
use bytes::Bytes;
use config::GroupConfig;
use decision::{Outcome, Refusal};
use ottla_wire::{ErrorCode, RequestKind, ResponseKind, java};
use ottla_world::{Rng, Time};
use record::GroupRecord;
use shard::Shard;
use std::collections::BTreeMap;

/// Who asks, and when.
pub(crate) struct RequestContext<'a> {
    pub(crate) id: RequestId,
    pub(crate) now: Time,
    pub(crate) wall_ms: i64,
    pub(crate) rng: &'a mut Rng,
    pub(crate) client_id: &'a str,
    pub(crate) version: i16,
    /// By whose rules it is answered.
    pub(crate) kafka: ottla_wire::KafkaVersion,
    pub(crate) topics: &'a dyn TopicLookup,
}

impl RequestContext<'_> {
    fn clock(&self) -> Clock {
        Clock { now: self.now, wall_ms: self.wall_ms }
    }
}

/// A moment: of the run, for timers, and of the calendar, for what is stored.
#[derive(Clone, Copy, Debug)]
struct Clock {
    now: Time,
    wall_ms: i64,
}

/// What a step of a group may look at.
#[derive(Clone, Copy)]
struct StepContext<'a> {
    clock: Clock,
    topics: &'a dyn TopicLookup,
    config: &'a GroupConfig,
}

/// The coordinator.
#[derive(Clone, Debug)]
pub(crate) struct GroupCoordinator {
    config: GroupConfig,
    shards: BTreeMap<i32, Shard>,
}

/// Where all clients are.
pub(crate) const CLIENT_HOST: &str = "/127.0.0.1";

impl GroupCoordinator {
    pub(crate) fn new(config: &BrokerConfig) -> GroupCoordinator {
        GroupCoordinator { config: GroupConfig::from(config), shards: BTreeMap::new() }
    }

    /// The partition whose leader coordinates a group.
    pub(crate) fn partition_for(&self, group: &str) -> i32 {
        java::partition_for(group, self.config.offsets_topic_partitions)
    }

    /// Leads a partition from now on; its records are replayed next, then `loaded`.
    pub(crate) fn load(&mut self, partition: i32) {
        self.shards.insert(partition, Shard::default());
    }

    /// All records are replayed: sessions start now.
    pub(crate) fn loaded(&mut self, partition: i32, now: Time, wall_ms: i64, topics: &dyn TopicLookup) {
        let Some(shard) = self.shards.get_mut(&partition) else { return };
        shard.next_cleanup = Some(now.plus_millis(self.config.retention_check_interval_ms));
        shard.loaded(StepContext { clock: Clock { now, wall_ms }, topics, config: &self.config });
    }

    /// Leads it no more: those who wait are sent away.
    pub(crate) fn unload(&mut self, partition: i32) -> Vec<(RequestId, ResponseKind)> {
        let mut out = Outcome::default();
        let groups = self.shards.remove(&partition).map(|shard| shard.groups).unwrap_or_default();
        groups.into_values().for_each(|group| group.abandon(&mut out));
        out.replies
    }

    /// Takes in a record of a partition's log; Kafka passes over keys that it does not know, too.
    pub(crate) fn replay(&mut self, partition: i32, key: &Bytes, value: Option<&Bytes>, loading: bool) {
        if let (Some(shard), Ok(record)) = (self.shards.get_mut(&partition), GroupRecord::decode(key, value)) {
            shard.replay(record, loading);
        }
    }

    /// Works on a request of one group, whose coordinator this broker is or is not.
    pub(crate) fn handle(&mut self, mut asked: RequestContext<'_>, body: &RequestKind) -> Option<Vec<Decision>> {
        Some(match body {
            RequestKind::JoinGroup(r) => self.join(asked, r),
            RequestKind::SyncGroup(r) => self.sync(&mut asked, r),
            RequestKind::Heartbeat(r) => self.heartbeat(&mut asked, r),
            RequestKind::LeaveGroup(r) => self.leave(&mut asked, r),
            RequestKind::OffsetCommit(r) => self.commit(&asked, r),
            RequestKind::OffsetFetch(r) => self.fetch_offsets(&asked, r),
            RequestKind::OffsetDelete(r) => self.delete_offsets(&asked, r),
            RequestKind::ListGroups(r) => self.list(&asked, r),
            RequestKind::DescribeGroups(r) => self.describe(&asked, r),
            RequestKind::DeleteGroups(r) => self.delete(&asked, r),
            RequestKind::ConsumerGroupDescribe(r) => self.describe_consumer_groups(&asked, r),
            RequestKind::ConsumerGroupHeartbeat(r) => self.consumer_heartbeat(&mut asked, r),
            RequestKind::ShareGroupHeartbeat(r) => self.share_heartbeat(&asked, r),
            RequestKind::ShareGroupDescribe(r) => self.describe_share_groups(&asked, r),
            RequestKind::AlterShareGroupOffsets(r) => self.alter_share_offsets(&asked, r),
            RequestKind::DeleteShareGroupOffsets(r) => self.delete_share_offsets(&asked, r),
            _ => return None,
        })
    }

    /// Why a group can't be described as a streams group: there are none.
    pub(crate) fn no_streams_group(&self, group: &str) -> (ErrorCode, Option<String>) {
        match self.shards.get(&self.partition_for(group)) {
            _ if group.is_empty() => (ErrorCode::InvalidGroupId, None),
            None => (ErrorCode::NotCoordinator, None),
            Some(shard) if shard.groups.contains_key(group) => {
                (ErrorCode::GroupIdNotFound, Some(format!("Group {group} is not a streams group.")))
            }
            Some(_) => (ErrorCode::GroupIdNotFound, Some(format!("Group {group} not found."))),
        }
    }

    /// An answer without records.
    fn answer(partition: i32, id: RequestId, response: ResponseKind) -> Vec<Decision> {
        vec![Decision { partition, records: Vec::new(), replies: vec![(id, response)], ticket: None, log: Vec::new() }]
    }

    /// Group, topic and partition, next offset to read.
    pub(crate) fn committed_offsets(&self) -> impl Iterator<Item = (&str, &(String, i32), i64)> {
        let groups = self.shards.values().flat_map(|shard| shard.offsets.groups());
        groups.flat_map(|(id, offsets)| offsets.iter().map(|(place, at)| (id.as_str(), place, at.offset)))
    }

    /// The partition of a group, if its records are all replayed here.
    pub(crate) fn loaded_partition_of(&self, group: &str) -> Option<i32> {
        let partition = self.partition_for(group);
        self.shards.get(&partition).filter(|shard| shard.is_loaded()).map(|_| partition)
    }

    /// What pictures show: groups whose records are not all replayed are not there yet.
    pub(crate) fn views(&self, topics: &dyn TopicLookup) -> Vec<GroupView> {
        let of_shard = |shard: &Shard| {
            let view = |(id, group): (&String, &kinds::Group)| GroupView {
                offsets: shard.offsets.for_group(id).iter().map(|(place, c)| (place.clone(), c.offset)).collect(),
                ..group.view(topics)
            };
            shard.groups.iter().map(view).collect::<Vec<_>>()
        };
        self.shards.values().filter(|shard| shard.is_loaded()).flat_map(of_shard).collect()
    }
}
