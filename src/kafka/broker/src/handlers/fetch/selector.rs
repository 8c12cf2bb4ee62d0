//! Selects a consumer's preferred read replica (`ReplicaManager.findPreferredReadReplica`, KIP-392). Only in-sync followers
//! that have the fetch offset are candidates.

use super::FetchClient;
use crate::{
    node::Broker,
    replica::{FollowerState, Partition, Role},
};

/// The only supported value of `replica.selector.class`.
const RACK_AWARE: &str = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

impl Broker {
    /// The most caught-up follower in the consumer's rack, unless the leader is in that rack (`RackAwareReplicaSelector`).
    pub(super) fn preferred_read_replica(
        &self,
        partition: &Partition,
        offset: i64,
        client: &FetchClient,
    ) -> Option<i32> {
        let rack = client.rack.as_deref().filter(|rack| !rack.is_empty())?;
        if self.config.setting("replica.selector.class") != Some(RACK_AWARE) {
            return None;
        }
        let Role::Leader(leader_state) = &partition.role else { return None };
        let in_rack = |id: i32| self.image.broker(id).is_some_and(|b| !b.fenced && b.rack.as_deref() == Some(rack));
        if in_rack(self.config.node_id) {
            return None;
        }
        let candidates = leader_state.followers.iter().filter(|(id, follower)| {
            partition.state.isr.contains(id)
                && in_rack(**id)
                && follower.log_end_offset >= offset
                && (0..=offset).contains(&follower.log_start_offset)
        });
        // Prefer the highest log end offset, then the latest caught-up time, then the highest ID.
        let topic_partition = (partition.topic_id, partition.index);
        let rank = |(id, follower): &(&i32, &FollowerState)| {
            let idle = self.sessions.idle_fetch_time(**id, topic_partition).unwrap_or_default();
            (follower.log_end_offset, follower.last_caught_up.max(idle), **id)
        };
        candidates.max_by_key(rank).map(|(id, _)| *id)
    }
}
