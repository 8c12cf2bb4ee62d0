//! Delayed requests (`DelayedOperationPurgatory`). Each completes once, when its condition is met or it times out.

use crate::{
    HeldFetch,
    connections::RequestId,
    fetch_session::FetchSessions,
    handlers::{DelayedMarkers, FetchParams, FetchScope},
    replica::TopicIdPartition,
};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::messages::{DeleteRecordsResponse, ProduceResponse};
use ottla_world::Time;

/// A produce request with acks=all that waits for its replicas.
#[derive(Clone, Debug)]
pub(crate) struct DelayedProduce {
    pub(crate) deadline: Time,
    /// The high watermark each partition has to reach.
    pub(crate) pending_partitions: OrderedMap<TopicIdPartition, i64>,
    pub(crate) response: ProduceResponse,
    /// Each partition's topic index and partition index in the response.
    pub(crate) slots: OrderedMap<TopicIdPartition, (usize, usize)>,
}

/// A fetch that is waiting for `min_bytes` of data.
#[derive(Clone, Debug)]
pub(crate) struct DelayedFetch {
    pub(crate) deadline: Time,
    pub(crate) max_wait_ms: u64,
    pub(crate) params: FetchParams,
    pub(crate) scope: FetchScope,
    /// Whether its last read found no records, and withheld none. Only a partition that changes can then complete it.
    pub(crate) is_empty: bool,
}

/// A request to delete records that waits for the other replicas.
#[derive(Clone, Debug)]
pub(crate) struct DelayedDelete {
    pub(crate) deadline: Time,
    /// The log start offset that each partition must reach, and its topic index and partition index in the response.
    pub(crate) pending_partitions: OrderedMap<TopicIdPartition, (i64, usize, usize)>,
    pub(crate) response: DeleteRecordsResponse,
}

impl DelayedFetch {
    /// Whether any of the fetch's partitions changed.
    fn is_woken(&self, changed: &OrderedSet<TopicIdPartition>, sessions: &FetchSessions) -> bool {
        match &self.scope {
            FetchScope::Session(id) => sessions.is_woken(*id),
            FetchScope::Sessionless(_) => self.scope.topic_partitions().any(|partition| changed.contains(&partition)),
        }
    }
}

/// All delayed requests.
#[derive(Clone, Debug, Default)]
pub(crate) struct Purgatory {
    pub(crate) produces: OrderedMap<RequestId, DelayedProduce>,
    pub(crate) fetches: OrderedMap<RequestId, DelayedFetch>,
    pub(crate) deletes: OrderedMap<RequestId, DelayedDelete>,
    pub(crate) markers: OrderedMap<RequestId, DelayedMarkers>,
}

/// The delayed requests to retry.
#[derive(Debug)]
pub(crate) struct DueRequests {
    pub(crate) produces: Vec<RequestId>,
    pub(crate) fetches: Vec<RequestId>,
    pub(crate) deletes: Vec<RequestId>,
    pub(crate) markers: Vec<RequestId>,
}

impl Purgatory {
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        let produces = self.produces.values().map(|p| p.deadline);
        let deletes = self.deletes.values().map(|d| d.deadline);
        let markers = self.markers.values().map(|m| m.deadline);
        produces.chain(self.fetches.values().map(|f| f.deadline)).chain(deletes).chain(markers).min()
    }

    /// The newest fetch of a consumer that waits for more than one byte.
    pub(crate) fn held_fetch(&self) -> Option<HeldFetch> {
        let held = self.fetches.values().filter(|it| it.params.client.follower.is_none() && it.params.min_bytes > 1);
        let fetch = held.max_by_key(|it| it.deadline.as_micros().saturating_sub(it.max_wait_ms * 1_000))?;
        Some(HeldFetch { min_bytes: fetch.params.min_bytes, max_wait_ms: fetch.max_wait_ms, deadline: fetch.deadline })
    }

    /// Drops requests that are no longer pending.
    pub(crate) fn retain_pending(&mut self, is_waiting: impl Fn(RequestId) -> bool) {
        self.produces.retain(|id, _| is_waiting(*id));
        self.fetches.retain(|id, _| is_waiting(*id));
        self.deletes.retain(|id, _| is_waiting(*id));
        self.markers.retain(|id, _| is_waiting(*id));
    }

    /// The requests that wait for a partition in `changed` or have timed out.
    pub(crate) fn due(
        &self,
        changed: &OrderedSet<TopicIdPartition>,
        sessions: &FetchSessions,
        now: Time,
    ) -> DueRequests {
        let produces = self.produces.iter();
        let produces = produces.filter(|(_, p)| {
            p.deadline <= now || p.pending_partitions.keys().any(|partition| changed.contains(partition))
        });
        let fetches = self.fetches.iter();
        let fetches = fetches.filter(|(_, f)| f.deadline <= now || f.is_woken(changed, sessions));
        let deletes = self.deletes.iter();
        let deletes = deletes.filter(|(_, d)| {
            d.deadline <= now || d.pending_partitions.keys().any(|partition| changed.contains(partition))
        });
        let markers = self.markers.iter();
        let markers = markers.filter(|(_, m)| {
            m.deadline <= now || m.pending_partitions.iter().any(|(partition, ..)| changed.contains(partition))
        });
        DueRequests {
            produces: produces.map(|(id, _)| *id).collect(),
            fetches: fetches.map(|(id, _)| *id).collect(),
            deletes: deletes.map(|(id, _)| *id).collect(),
            markers: markers.map(|(id, _)| *id).collect(),
        }
    }
}
