//! A streams group (`StreamsGroup`, KIP-1071). The coordinator derives tasks from the application's topology and computes a
//! target assignment, and members reconcile towards it.

mod assignor;
mod commit;
mod config;
mod describe;
mod heartbeat;
mod reconcile;
pub(super) mod record;
mod response;
mod tasks;
mod timeouts;
mod topics;
mod topology;
mod validate;

pub(super) use config::StreamsGroupConfig;
pub(crate) use response::HeartbeatResult;

use super::{
    consumer::record::MemberState,
    record::GroupRecord,
    target_assignment::TargetAssignment,
    update::{RecordedGroup, Update},
};
use ottla_collections::OrderedMap;
use ottla_wire::streams::{MemberMetadata, Subtopology, Topology};
use record::{CurrentAssignment, GroupMetadata, StreamsRecord};
use std::sync::Arc;
use tasks::Tasks;

pub(super) const PROTOCOL_TYPE: &str = "streams";
/// The state of a group whose topics are missing or incorrectly partitioned.
pub(super) const NOT_READY: &str = "NotReady";

/// A pending update to a streams group.
pub(super) type StreamsUpdate<'a> = Update<'a, StreamsGroup>;

/// A member, which is one stream thread.
#[derive(Clone, Debug, Default)]
struct Member {
    metadata: MemberMetadata,
    current: CurrentAssignment,
}

impl Member {
    fn is_reconciled_to(&self, epoch: i32) -> bool {
        self.current.state == MemberState::Stable && self.current.epoch == epoch
    }
}

/// The state that has no records. As in Kafka, a coordinator failover resets it.
#[derive(Clone, Debug, Default)]
struct Transient {
    /// The first member that asked the application to shut down.
    shutdown_requester: Option<String>,
    /// A counter of changes to the tasks of members that have an endpoint.
    endpoint_epoch: i32,
}

/// The state of a streams group.
#[derive(Clone, Debug)]
pub(super) struct StreamsGroup {
    id: String,
    metadata: GroupMetadata,
    topology: Option<Arc<Topology>>,
    members: OrderedMap<String, Member>,
    target: TargetAssignment<Tasks>,
    transient: Transient,
}

impl RecordedGroup for StreamsGroup {
    type Record = StreamsRecord;
    const TYPE: &'static str = PROTOCOL_TYPE;

    fn empty(id: &str) -> StreamsGroup {
        StreamsGroup {
            id: id.to_owned(),
            metadata: GroupMetadata { epoch: 1, metadata_hash: 0, validated_topology_epoch: None, standby_replicas: 0 },
            topology: None,
            members: OrderedMap::new(),
            target: TargetAssignment::default(),
            transient: Transient::default(),
        }
    }

    fn id(&self) -> &str {
        &self.id
    }

    fn apply(&mut self, record: StreamsRecord) -> GroupRecord {
        self.replay(record.clone());
        GroupRecord::Streams { group: self.id.clone(), record }
    }
}

impl StreamsGroup {
    /// Applies a record. The shard handles the group's own tombstone.
    pub(super) fn replay(&mut self, record: StreamsRecord) {
        match record {
            StreamsRecord::Group(Some(metadata)) => self.metadata = metadata,
            StreamsRecord::Group(None) => {}
            StreamsRecord::Topology(topology) => self.topology = topology.map(Arc::new),
            StreamsRecord::Member(id, Some(metadata)) => self.members.entry(id).or_default().metadata = metadata,
            StreamsRecord::Member(id, None) => {
                self.members.remove(&id);
                if self.is_empty() {
                    self.transient.shutdown_requester = None;
                }
            }
            StreamsRecord::TargetEpoch(value) => self.target.replay_epoch(value),
            StreamsRecord::Target(id, tasks) => self.target.replay_member(id, tasks),
            StreamsRecord::Current(id, Some(current)) => self.members.entry(id).or_default().current = current,
            StreamsRecord::Current(id, None) => {
                self.members.entry(id).and_modify(|member| member.current = CurrentAssignment::default());
            }
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.members.is_empty()
    }

    pub(super) fn state_name(&self) -> &'static str {
        if self.is_empty() {
            "Empty"
        } else if self.metadata.validated_topology_epoch != Some(self.topology_epoch()) {
            NOT_READY
        } else if self.metadata.epoch > self.target.epoch {
            "Assigning"
        } else if self.members.values().all(|member| member.is_reconciled_to(self.target.epoch)) {
            "Stable"
        } else {
            "Reconciling"
        }
    }

    fn topology_epoch(&self) -> i32 {
        self.topology.as_ref().map_or(-1, |topology| topology.epoch)
    }

    fn subtopologies(&self) -> &[Subtopology] {
        self.topology.as_ref().map_or(&[], |topology| &topology.subtopologies)
    }

    /// Whether the group has members and its topology reads the topic.
    pub(super) fn is_subscribed(&self, topic: &str) -> bool {
        !self.is_empty() && self.subtopologies().iter().flat_map(topology::input_topics).any(|name| name == topic)
    }

    /// The tombstones that delete an empty group, in Kafka's order.
    pub(super) fn tombstones(&self) -> Vec<GroupRecord> {
        [StreamsRecord::TargetEpoch(None), StreamsRecord::Group(None), StreamsRecord::Topology(None)]
            .map(|record| GroupRecord::Streams { group: self.id.clone(), record })
            .into()
    }
}
